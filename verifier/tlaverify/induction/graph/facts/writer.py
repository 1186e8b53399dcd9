"""Write the theorems about one use of an operator, from a text in ``proofs/``.

In those texts, a word in capitals stands for a formula that the caller supplies.  ``Recursion`` lists the
definitions that unfold the operator, and ``HELPERS`` those that its facts need while it stays folded.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from functools import cache
from importlib.resources import files
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.template import template_units
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import Site
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import (
    Apply,
    Kind,
    Symbol,
    Term,
    builtin,
    conjunction,
    free_name,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, called, show
from tlaverify.models.systems.unfold import all_conjuncts

_GLOBAL: Final = (
    "Facts Value Change Rules Folds Total Term Range Summable Bounds Part Split Induction Frame Difference"
)
_LOCAL: Final = "Of Unfolded Law LawOfRest P S T U a b i n q x"
"""The names that the texts define or bind.  The global ones get the operator's name as a prefix."""
_MARK: Final = "_of_the_proof"
"""The printer renames all that has a name of the text.  This suffix exempts the text's own variables."""


class OperatorFacts(Struct, frozen=True):
    """The definitions and theorems about one use of an operator.  Their proofs need no assumption.

    value, change  the names of the theorems that a cell about one state, or about a step, cites.
    definitions    what the cell expands to read them.
    folded         the operator, if the cell should not expand it.
    extends        the library modules that the units need.
    """

    site: Site
    units: tuple[ModuleUnit, ...]
    value: str
    change: str
    definitions: tuple[str, ...]
    folded: Symbol | None
    extends: tuple[str, ...]


class FactWriter:
    """Prints formulas about a site, inside a proof that has declared the variables of its scope.

    taken  the names that the module has.
    """

    def __init__(self, problem: Problem, site: Site, taken: Container[str]) -> None:
        self.problem, self.site = problem, site
        self._scope_names = NamesAt(problem.system.module.scope)
        self.operator: Final = site.term.op if isinstance(site.term, Apply) else None
        word = self.operator.name.rpartition("!")[2] if self.operator else "Choice"
        prefix = free_name(
            word if word.isidentifier() else "Operator",
            lambda p: any(p + n in taken for n in _GLOBAL.split()),
            first=2,
        )
        self.names: Final = {name: prefix + name for name in _GLOBAL.split()}

        def take(key: str, preferred: str) -> Term:
            self.names[key] = free_name(preferred, lambda n: n in taken or n in self.names.values(), first=2)
            return self.refer(key)

        self._declared = {
            b.symbol: take(f"SCOPE{n}", b.symbol.name.partition("$")[0]) for n, b in enumerate(site.scope)
        }
        for name in _LOCAL.split():
            take(name, name)

    def refer(self, name: str) -> Term:
        """A variable of the text, as a term."""
        return ref(Symbol(self.names[name] + _MARK, Kind.CONSTANT, scope="draft"))

    def print(self, term: Term) -> str:
        """The term in one line, as an operand."""
        avoid = frozenset(self.names.values())
        text = show(substitute(term, self._declared), ONE_LINE, avoid=avoid, names=self._scope_names)
        text = text.replace(_MARK, "")
        is_closed = " " not in text or (
            isinstance(term, Apply) and term.op.kind is Kind.DEFINED and term.op.name.isidentifier()
        )
        return text if is_closed else f"({text})"

    def name_symbol(self, symbol: Symbol) -> str:
        return called(symbol, self._scope_names)

    def list_definitions(self, terms: Iterable[Term], folded: Symbol | None = None) -> list[str]:
        """The definitions under the terms, except the folded one and those that have axioms."""
        every = self.problem.system.definitions.items()
        usable = {s: d for s, d in every if s != folded and s.scope not in ("FiniteSets", "Sequences")}
        used = (symbol for term in terms for symbol in symbols_in(term, usable) if symbol in usable)
        return list(dict.fromkeys(name for symbol in used if (name := called(symbol, self._scope_names))))

    def list_hypotheses(self, terms: Sequence[Term], finite: bool = False) -> list[Term]:
        """The types of the variables and of the constants in the terms.  ``finite`` adds that sets are."""
        system, types = self.problem.system, self.problem.typing.types
        terms = [*terms, *(bound.domain for bound in self.site.scope if bound.domain)]
        read = variables_in(conjunction(terms), system.definitions)
        found: list[Term] = [builtin("\\in", ref(v), types[v]) for v in read if v in types]
        constants = set(map(ref, symbols_in(conjunction([*terms, *found]), system.definitions)))
        for part in (part for assumed in system.assumed for part in all_conjuncts(assumed, system.own)):
            if isinstance(part, Apply) and part.args and part.args[0] in constants:
                is_finite = finite and part.op.name == "IsFiniteSet"
                found += [part] if is_finite or is_builtin_of(part, ("\\in", "\\subseteq")) else []
        return list(dict.fromkeys(found))

    def write(
        self,
        template: str,
        given: Sequence[Term],
        claim: Term,
        words: Mapping[str, Term | str],
        *,
        rules: Mapping[str, str],
        folded: Symbol | None,
        in_step: Term | None = None,
    ) -> OperatorFacts:
        """State that ``given`` implies ``claim``, in this state and in the next.

        rules  for names of instances in the text, their library modules.  EXTENDS could cause clashes.
        in_step  an instance of the claim for a term of the next state.
        """
        names = self.names
        statement = self.site.close(builtin("=>", conjunction(given), claim) if given else claim)
        helpers = (names["Facts"], *self.list_definitions([statement], folded))
        declared = (
            f"NEW {self.print(ref(b.symbol))} \\in {self.print(b.domain)}"
            for b in self.site.scope
            if b.domain
        )
        texts = {word: text if isinstance(text, str) else self.print(text) for word, text in words.items()}
        texts["GIVEN"] = ", ".join([*declared, *map(self.print, given)]) or "TRUE"
        texts["CLAIM"] = self.print(claim)
        texts["HELPERS"] = ", ".join(helpers)
        texts["UNFOLDED_SETS"] = texts.get("UNFOLDED_SETS") or texts["HELPERS"]
        texts.setdefault("STEP_DEFINITIONS", f"DEF {texts['HELPERS']}")
        texts["Recursion"] = ", ".join(self.list_definitions([self.site.term]) or helpers)
        units = [
            ModuleUnit("", names[n], f"INSTANCE {module}", instance_of=module) for n, module in rules.items()
        ]
        units.append(ModuleUnit("", names["Facts"], show(statement, WIDTH - 4, names=self._scope_names)))
        units += template_units(read_template(template), names | texts)
        if units[-1].name != names["Change"]:
            both = f"{names['Facts']} /\\ {names['Facts']}'"
            proof: Draft = ByProof((names["Value"], "PTL"))
            if in_step is not None:
                proof = StepsProof(
                    (DraftStep("1", both, proof), DraftStep("", "QED", ByProof(("<1>1",), (names["Facts"],))))
                )
                instance = self.site.close(builtin("=>", conjunction(given), in_step) if given else in_step)
                both += f" /\\ {self.print(instance)}"
            units.append(ModuleUnit("THEOREM", names["Change"], both, proof))
        formulas = [statement, *(word for word in words.values() if isinstance(word, Term))]
        scopes = {symbol.scope for symbol in symbols_in(conjunction(formulas))}
        extends = ("Integers", "FiniteSets") if "FiniteSets" in scopes else ("Integers",)
        return OperatorFacts(
            self.site, tuple(units), names["Value"], names["Change"], helpers, folded=folded, extends=extends
        )


@cache
def read_template(name: str) -> str:
    return (files(__package__) / "proofs" / f"{name}.txt").read_text(encoding="utf-8")
