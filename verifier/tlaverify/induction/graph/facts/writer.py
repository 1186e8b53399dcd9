"""Write the theorems about one use of an operator: ``Facts`` states them, and ``Value`` proves it."""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import words_in
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.induction.graph.cells import join_steps
from tlaverify.induction.graph.graph import read_exported_names
from tlaverify.induction.graph.outline import write_instance
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import Site
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.shapes import build_implication, is_call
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
from tlaverify.language.semantics.printing import ONE_LINE, called, show
from tlaverify.models.systems.unfold import all_conjuncts

_GLOBAL: Final = ("Facts", "Value", "Change", "Rules", "Folds")
"""The names of the units.  They get the operator's name as a prefix."""
_MARK: Final = "_of_the_proof"
"""The printer renames all that has a name of the proof.  This suffix exempts the proof's own variables."""

type Prove = Callable[[tuple[str, ...]], Sequence[DraftStep]]
"""Gives the steps that prove a claim, from the definitions to expand while the operator is folded."""


class OperatorFacts(Struct, frozen=True):
    """The definitions and theorems about one use of an operator.  Their proofs need no assumption.

    value, change  the names of the theorems that a cell about one state, or about a step, cites.
    definitions    what the cell expands to read them.
    folded         the operator, if the cell should not expand it.
    extends        the library modules that the units need.
    """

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
        self.problem, self.site, self._taken = problem, site, taken
        self._scope_names = read_exported_names(problem.system)
        self.operator: Final = site.term.op if isinstance(site.term, Apply) else None
        word = self.operator.name.rpartition("!")[2] if self.operator else "Choice"
        word = word if word.isidentifier() else "Operator"
        prefix = free_name(word, lambda p: any(p + name in taken for name in _GLOBAL), first=2)
        self.names: Final = {name: prefix + name for name in _GLOBAL}
        self._declared = {
            b.symbol: self.refer(f"SCOPE{n}", b.symbol.name.partition("$")[0])
            for n, b in enumerate(site.scope)
        }

    def refer(self, key: str, preferred: str = "") -> Term:
        """A variable of the proof.  Its name is chosen at the first call, which must precede any printing."""
        if key not in self.names:
            taken, own = self._taken, self.names.values()
            self.names[key] = free_name(preferred or key, lambda n: n in taken or n in own, first=2)
        return ref(Symbol(self.names[key] + _MARK, Kind.CONSTANT, scope="draft"))

    def print(self, term: Term) -> str:
        """The term in one line, as an operand."""
        avoid = frozenset(self.names.values())
        text = show(substitute(term, self._declared), ONE_LINE, avoid=avoid, names=self._scope_names)
        text = text.replace(_MARK, "")
        is_closed = " " not in text or (is_call(term) and term.op.name.isidentifier())
        return text if is_closed else f"({text})"

    def name_symbol(self, symbol: Symbol) -> str:
        return called(symbol, self._scope_names)

    def list_definitions(self, terms: Iterable[Term], folded: Symbol | None = None) -> list[str]:
        """The definitions under the terms, except the folded one and those that have axioms."""
        every = self.problem.system.definitions.items()
        usable = {s: d for s, d in every if s != folded and s.scope not in ("FiniteSets", "Sequences")}
        used = (symbol for term in terms for symbol in symbols_in(term, usable) if symbol in usable)
        return list(dict.fromkeys(name for symbol in used if (name := called(symbol, self._scope_names))))

    def list_hypotheses(self, terms: Sequence[Term]) -> list[Term]:
        """The types of the variables and of the constants in the terms."""
        system, types = self.problem.system, self.problem.typing.types
        terms = [*terms, *(bound.domain for bound in self.site.scope if bound.domain)]
        read = variables_in(conjunction(terms), system.definitions)
        found: list[Term] = [builtin("\\in", ref(v), types[v]) for v in read if v in types]
        constants = set(map(ref, symbols_in(conjunction([*terms, *found]), system.definitions)))
        for part in (part for assumed in system.assumed for part in all_conjuncts(assumed, system.own)):
            if is_builtin_of(part, ("\\in", "\\subseteq")) and part.args[0] in constants:
                found.append(part)
        return list(dict.fromkeys(found))

    def write(
        self,
        given: Sequence[Term],
        claim: Term,
        prove: Prove,
        *,
        rules: Mapping[str, str],
        folded: Symbol | None,
        in_step: Term | None = None,
    ) -> OperatorFacts:
        """State that ``given`` implies ``claim``, in this state and in the next.

        rules  for names of instances in the proof, their library modules.  EXTENDS could cause clashes.
        in_step  an instance of the claim for a term of the next state.
        """
        names = self.names
        statement = self.site.close(build_implication(given, claim))
        helpers = (names["Facts"], *self.list_definitions([statement], folded))
        bounds = ((self.print(ref(b.symbol)), self.print(b.domain)) for b in self.site.scope if b.domain)
        assumed = ", ".join(
            [*(rf"NEW {name} \in {domain}" for name, domain in bounds), *map(self.print, given)]
        )
        opening = f"SUFFICES ASSUME {assumed or 'TRUE'} PROVE {self.print(claim)}"
        steps = DraftStep("", opening, ByProof((), (names["Facts"],))), *prove(helpers)
        value = ModuleUnit("THEOREM", names["Value"], names["Facts"], StepsProof(steps))

        both = f"{names['Facts']} /\\ {names['Facts']}'"
        proof: Draft = ByProof((names["Value"], "PTL"))
        if in_step is not None:
            proof = join_steps([DraftStep("1", both, proof)], [names["Facts"]])
            instance = self.site.close(build_implication(given, in_step))
            both += f" /\\ {self.print(instance)}"
        units = (
            *(write_instance(names[key], module) for key, module in rules.items()),
            ModuleUnit("", names["Facts"], show(statement, WIDTH - 4, names=self._scope_names)),
            value,
            ModuleUnit("THEOREM", names["Change"], both, proof),
        )
        scopes = {symbol.scope for symbol in symbols_in(statement)}  # the user may have an own Cardinality
        counts = "FiniteSets" in scopes or "IsFiniteSet" in words_in(value.text())
        extends = ("Integers", "FiniteSets") if counts else ("Integers",)
        return OperatorFacts(units, names["Value"], names["Change"], helpers, folded=folded, extends=extends)
