"""The definitions and lemmas that structured proofs add to the module of a graph."""

import re
from collections.abc import Container, Iterable, Sequence
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, leaves, replaced
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.session.outcome.results import covers
from tlaverify.induction.engine.effort import FIRST_PASSES, Effort
from tlaverify.induction.graph.attempts import LONGER, UNTYPED
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellPlan
from tlaverify.induction.graph.minimise import ShrinkingLeaf, find_needed_assumptions, minimise
from tlaverify.induction.graph.trials import CellTrials, is_cut_short
from tlaverify.induction.graph.writer import write_fact
from tlaverify.induction.problem.finiteness import find_cardinality
from tlaverify.induction.problem.formulas import list_bounds
from tlaverify.induction.problem.fresh_names import is_keyword
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.rewrite import beta, canonical, expand_call, subterms
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Lambda,
    Let,
    Str,
    Symbol,
    Term,
    free_name,
    is_builtin,
    ref,
)
from tlaverify.language.semantics.clashes import COPY
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.recursion.facts import is_recursive_function
from tlaverify.solvers.schedule.result import Result

_MAX_TRIALS: Final = 30
"""For shortening one step.  Each is a query, so more would make ``--write`` slower than the proof."""
_SCOPE: Final = "ground"
_AXIOMATISED: Final = ("FiniteSets", "Sequences")
BRIEF_EFFORTS: Final = (FIRST_PASSES, UNTYPED, LONGER)
"""For the steps that only restate a formula, or apply a lemma."""


class Notation:
    """Declares names, prints terms with them, and checks lemmas.

    reserved   the names in other graphs that may share a module with this one.  It gets the new names.
    operators  the bodies of the added definitions.
    """

    def __init__(self, builder: CellBuilder, trials: CellTrials, reserved: set[str]) -> None:
        self.builder, self._scope = builder, builder.scope
        self.system: Final = builder.problem.system
        self.operators: Final[dict[Symbol, Lambda]] = {}
        self._trials, self._reserved = trials, reserved
        self._needed: Final[set[Term]] = set()
        self._symbols: Final[dict[Term, Symbol]] = {}
        self._proved: Final[dict[str, bool]] = {}
        self._bound: Final[set[str]] = set()
        self.move_to(builder)

    def move_to(self, builder: CellBuilder) -> None:
        """Go on in the module for another graph of the system, with all that was added so far."""
        old = self.builder.outline
        self.builder, self._scope = builder, builder.scope
        self._scope.adopt(old.list_with_libraries(old.above))
        system, rows = self.system, (row.formula for row in builder.graph.rows.values())
        terms = reached_subterms([system.init, system.next, *system.assumed, *rows], system.definitions)
        self._bound.update(bound.symbol.name for bound in list_bounds(terms))

    def take_name(self, preferred: str) -> str:
        name = self.pick_name(re.sub(r"\W", "", preferred))
        self._scope.taken.add(name)
        self._reserved.add(name)
        return name

    def pick_name(self, preferred: str, others: Container[str] = ()) -> str:
        """A name that neither the module nor one of its binders has."""
        groups = (self._scope.taken, self._reserved, self.builder.outline.above, self._bound, others)
        return free_name(preferred, lambda name: any(name in group for group in groups), first=2)

    def declare(self, name: str, arity: int) -> Symbol:
        """The symbol for a name that the proof module defines."""
        return Symbol(name, Kind.CONSTANT, arity, scope=_SCOPE)

    def define(self, preferred: str, operator: Lambda, arguments: Sequence[Term]) -> Symbol:
        """Add a definition, unless there is an equal one.  Its parameters are named after the arguments."""
        if (key := canonical(operator)) not in self._symbols:
            symbol = self._symbols[key] = self.declare(self.take_name(preferred), len(operator.params))
            self.operators[symbol] = operator
            params = self.make_parameters(arguments, [operator])
            body = self._scope.print_block(beta(operator, params))
            self.add_units([ModuleUnit("", self.print(Apply(symbol, params)), body)])
        return self._symbols[key]

    def make_parameters(
        self, arguments: Sequence[Term], texts: Sequence[Term] | None = None
    ) -> tuple[Apply, ...]:
        """A parameter for each argument, with a word of the user's.

        texts  those in whose scope the parameters stand; None if that may be any of the specification.
        """
        bounds = list_bounds(term for text in texts or () for term in subterms(text))
        taken = {*self._bound} if texts is None else {bound.symbol.name for bound in bounds}
        groups, params = (taken, self._scope.taken, self._reserved, self.builder.outline.above), []
        for argument in arguments:
            name = free_name(
                _choose_word(argument), lambda n: is_keyword(n) or any(n in g for g in groups), "_"
            )
            taken.add(name)
            self._bound.add(name)
            params.append(ref(placeholder(name)))
        return tuple(params)

    def add_units(self, units: Iterable[ModuleUnit], *libraries: str) -> None:
        """``libraries`` are the modules that they extend, as far as the user's names allow that."""
        usable = (name for name in libraries if name != "FiniteSets" or find_cardinality(self.system))
        self._scope.add_units(units, *usable)

    def add_lemma(self, preferred: str, statement: str, proof: Draft, *libraries: str) -> str:
        name = self.take_name(preferred)
        self.add_units([ModuleUnit("LEMMA", name, statement, proof)], *libraries)
        return name

    def print(self, term: Term) -> str:
        return self._scope.print_line(term)

    def print_new(self, bound: Bound) -> str:
        name = f"NEW {bound.symbol.name}"
        return rf"{name} \in {self.print(bound.domain)}" if bound.domain else name

    def expand_call(self, term: Term) -> Term | None:
        """The body of a call or a LET.  None for all else, and for what a proof cannot or need not unfold."""
        if isinstance(term, Let):
            return None if isinstance(body := unfold_head(term, {}), Let) else body
        if not isinstance(term, Apply) or len(term.args) != term.op.arity:
            return None
        if term.op in self.operators:
            return beta(self.operators[term.op], term.args)
        definition = self.system.definitions.get(term.op)
        if definition is None or definition.recursive or not self._scope.name_symbols([term.op]):
            return None
        if term.op.scope in _AXIOMATISED or any(map(is_recursive_function, subterms(definition.body))):
            return None
        return expand_call(definition, term.args)

    def unfold(self, term: Term) -> Term:
        while (body := self.expand_call(term)) is not None:
            term = body
        return term

    def list_symbols(self, terms: Iterable[Term], folded: Container[Symbol] = ()) -> list[Symbol]:
        """The symbols in the terms and in their definitions, without the folded ones."""
        texts, found = list(terms), dict[Symbol, None]()
        for text in texts:  # grows during the iteration
            for symbol in symbols_in(text):
                if symbol not in found and symbol not in folded:
                    found[symbol] = None
                    if symbol in self.operators:
                        texts.append(self.operators[symbol])
                    elif symbol in self.system.definitions and symbol.scope not in _AXIOMATISED:
                        texts.append(self.system.definitions[symbol].body)
        return list(found)

    def is_constant(self, term: Term) -> bool:
        return not term.free and all(symbol.kind is not Kind.VARIABLE for symbol in self.list_symbols([term]))

    def list_definitions(self, terms: Iterable[Term], folded: Container[Symbol] = ()) -> tuple[str, ...]:
        symbols = self.list_symbols(terms, folded)
        added = (symbol.name for symbol in symbols if symbol in self.operators)
        return (*added, *self._scope.name_definitions(symbols))

    def cite_assumptions(self, terms: Sequence[Term], folded: Container[Symbol] = ()) -> ByProof:
        """A proof from the ASSUMEs and the definitions of the terms."""
        plan = CellPlan(assumptions=frozenset(self._scope.optional), expanded=True)
        definitions = self.list_definitions([*terms, *self.system.assumed], folded)
        return self._scope.cite(plan, (), definitions, is_action=False)

    def read_lemma(self, name: str) -> list[Obligation]:
        """The obligations of one lemma; none if its text has an error."""
        # Without the other proofs, the module also loses all that only they cite.
        outline = self.builder.outline
        stated = {
            key: unit if key == name else replace(unit, proof=None) for key, unit in outline.above.items()
        }
        module = write_fact(self.builder.graph, replace(outline, above=stated), name)
        return [o for o in self._trials.read_obligations(module) if covers(f"{outline.name}!{name}", o.step)]

    def check(
        self, obligation: Obligation, efforts: Sequence[Effort] = BRIEF_EFFORTS
    ) -> tuple[Result, Effort]:
        """The result of the first effort that proves the obligation, or else of the last."""
        effort, *others = efforts
        result = self._trials.check([obligation], effort)[0]
        is_slow = is_cut_short(result)
        for other in others:
            # More resources help only a solver that has used up its own, and the untyped encoding is slower.
            if not result.proved and is_slow != (other.encodings == UNTYPED.encodings):
                result, effort = self._trials.check([obligation], other)[0], other
        return result, effort

    def drop_assumptions(self, proof: ByProof, obligation: Obligation, effort: Effort) -> ByProof:
        """Cite only those assumptions from the TLC model that this step or a proved cell needs."""
        graph, optional = self.builder.graph, self._scope.optional
        used = self._needed.union(*(graph.plans[key].assumptions for key in graph.proved))
        # A switch such as ``Lossy = FALSE`` narrows a theorem, so each step must need it for itself.
        used = {formula for formula in used if not is_builtin(formula, "=")}
        if not (new := [f for f, name in optional.items() if name in proof.facts and f not in used]):
            return proof
        needed = find_needed_assumptions(obligation, new, effort, self._trials)
        self._needed.update(needed)
        idle = {optional[formula] for formula in new if formula not in needed}
        return replace(proof, facts=tuple(fact for fact in proof.facts if fact not in idle))

    def minimise[T](self, leaf: ShrinkingLeaf[T]) -> None:
        """The limit counts trials, because their work depends on the cache, and the file must not."""

        def check(obligations: Sequence[Obligation], effort: Effort) -> list[Result]:
            return [replace(result, work=1.0) for result in self._trials.run(obligations, effort)]

        minimise([leaf], check, _MAX_TRIALS)

    def cite_lemma(self, plan: CellPlan, *lemmas: str) -> CellPlan:
        """The plan that cites only the lemmas.  It has the assumptions and units on which they rest."""
        outline = self.builder.outline
        used = {unit.identifier for unit in write_fact(self.builder.graph, outline, *lemmas).units}
        assumptions = frozenset(formula for formula, name in self._scope.optional.items() if name in used)
        return replace(
            plan, assumptions=assumptions, draft=ByProof(lemmas), units=outline.list_with_libraries(used)
        )

    def is_proved(self, lemma: str) -> bool:
        """Whether the lemma follows from those that it cites.  Its steps then lose their idle assumptions."""
        if lemma not in self._proved:
            self._proved[lemma] = self._prove(lemma)
        return self._proved[lemma]

    def _prove(self, lemma: str) -> bool:
        outline, obligations = self.builder.outline, self.read_lemma(lemma)
        unit, top = outline.above[lemma], f"{outline.name}!{lemma}"
        assert unit.proof is not None
        proofs = dict(leaves(unit.proof, top))
        for obligation in obligations:
            result, effort = self.check(obligation)
            if not result.proved:
                return False
            if isinstance(leaf := proofs.get(obligation.step), ByProof):
                proofs[obligation.step] = self.drop_assumptions(leaf, obligation, effort)
        outline.above[lemma] = replace(unit, proof=replaced(unit.proof, proofs, top))
        return bool(obligations)


def _choose_word(argument: Term) -> str:
    """``view`` for ``m.view``, for ``view[r] + 1`` and for the constant ``view0`` of a proof."""
    for term in subterms(argument):
        field = term.args[1] if is_builtin(term, "APPLY") else None
        if isinstance(field, Str) and field.value.isidentifier():
            return field.value
        if isinstance(term, Apply) and term.op.kind is not Kind.BUILTIN and not term.args:
            return re.sub(r"0\d*$|\W.*", "", term.op.name) or "x"
    return "x"


def find_module_name(symbol: Symbol) -> str:
    """The scope of a symbol also says if the user's file has replaced a module of the library."""
    return symbol.scope.removesuffix(COPY)
