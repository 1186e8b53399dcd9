"""Infer types and lemmas on demand, for proofs that need more than the theorems state.

They come from the choice of types and the loop for lemmas that ``verify infer`` uses.  Both run on slices of
the system, so a variable that the goal does not read needs neither a type nor a value.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import chain, islice
from typing import Final, NamedTuple

from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.problem import Problem, SafetyGoal, make_problem
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.context import NO_GOAL
from tlaverify.induction.question.types import TypeCandidates, TypeChoice, TypeFact, choose_typing
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, symbols_in, variables_in
from tlaverify.kernel.term import Kind, Symbol, Term, builtin, conjunction, ref
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.models.systems.read import read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.models.systems.unread import list_slices
from tlaverify.models.traces.trace import Violated
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, has_cti
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.infer.mining.mine import WALK_SHARE, Mine
from tlaverify.search.infer.mining.oracles import CircuitOracle, RowOracle, SplicingOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, SupportSearch
from tlaverify.search.infer.mining.types import begin_with_domains, begin_with_types, weaken_by_splicing

_MAX_SLICES: Final = 3
"""Later slices are seldom much smaller than the whole system."""
_SECONDS: Final = {Supply.CLAUSES: 2.0, Supply.PREDECESSORS: 0.5}
"""The nominal seconds for each supply of lemmas in one slice.  The other strategies need time, too."""


class GuessedInvariant(NamedTuple):
    """Types that the prover may weaken, and lemmas that it may drop."""

    types: TypeChoice
    lemmas: Sequence[Term] = ()


class InferredInvariants:
    """Unproved candidate invariants for a theorem's specification.

    theorem  the theorem; without one, nothing is found.
    """

    def __init__(self, theorem: ProofContext | None = None) -> None:
        self._theorem = theorem
        self._domains: dict[tuple[Symbol, ...], list[TypeFact]] = {}
        self.offered: dict[Term, None] = {}
        """All results of ``offer_types``."""

    @cached_property
    def system(self) -> TransitionSystem | None:
        """The specification that the theorem assumes, if there is one."""
        if self._theorem is None or not isinstance(self._theorem.unit, TheoremUnit):
            return None
        try:
            return read_system(self._theorem.module, self._theorem.unit.id)
        except DiagnosticError:
            return None

    @cached_property
    def _typing(self) -> Typing | None:
        with suppress(DiagnosticError):
            return None if self.system is None else choose_typing(self.system, partial=True)
        return None

    @cached_property
    def types(self) -> tuple[Term, ...]:
        """The first types of the variables that have any, and their wider forms."""
        if self.system is None or self._typing is None:
            return ()
        candidates = TypeCandidates(self.system, self._typing.formula, seen={})
        return (*chain(*map(candidates.list_formulas, self._typing.types)), *self._typing.facts)

    def offer_types(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        """The types and domains that a proof of the formulas may assume, if it proves them afterwards."""
        types = (*self.types, *self.choose_domains(formulas).formulas)
        self.offered |= dict.fromkeys(types)
        return types

    def choose_domains(self, formulas: Sequence[Term]) -> TypeChoice:
        """``DOMAIN v = S`` for the functions that the formulas read."""
        if self.system is None:
            return TypeChoice()
        variables = variables_in(conjunction(formulas), self.system.definitions)
        if variables not in self._domains:  # many steps ask, and each answer takes random walks
            mines = self._mine_slices(builtin("<<>>", *map(ref, variables)))
            self._domains[variables] = next((begin_with_domains(mine, variables).facts for mine in mines), [])
        return TypeChoice([*self._domains[variables]])

    def choose_types(self, formulas: Sequence[Term]) -> TypeChoice:
        """The types of the variables that the formulas read, and of those from which they are computed."""
        mines = self._mine_slices(conjunction(formulas)) if self._can_evaluate(formulas) else ()
        return next(map(_choose_types, mines), TypeChoice())

    def guess_in_slices(self, always: Sequence[Term]) -> Iterator[GuessedInvariant]:
        """What may make ``always`` inductive, from growing parts of the system."""
        goal = conjunction(always)
        for mine in self._mine_slices(goal) if self._can_evaluate(always) else ():
            if not mine.is_true(goal):  # the slice lacks a guard
                continue
            yield GuessedInvariant(begin_with_domains(mine, mine.system.variables))
            types = _choose_types(mine)
            yield GuessedInvariant(types)
            with suppress(*TOO_LARGE):
                for lemmas in _choose_lemmas(mine, goal, types.formulas):
                    yield GuessedInvariant(types, lemmas)

    def _mine_slices(self, observed: Term) -> Iterator[Mine]:
        """The slices that can be explored, and then the whole system."""
        assert self.system is not None
        for part in chain(islice(list_slices(self.system, [observed]), _MAX_SLICES), [self.system]):
            with suppress(DiagnosticError):
                problem = make_problem(part, NO_GOAL, Typing({}, builtin("TRUE")))
                if walks := gather_evidence(problem, WALK_SHARE):
                    yield Mine(walks, [observed], ())

    def select_written(self, always: Sequence[Term]) -> tuple[Term, ...]:
        """Return types and module predicates that make ``always`` inductive in small instances."""
        system, typing = self.system, self._typing
        if system is None or typing is None or typing.missing or not self._can_evaluate(always):
            return ()
        actions = [formula for formula in always if mentions_next(formula, system.definitions)]
        goal = SafetyGoal(conjunction([p for p in always if p not in actions]), "", tuple(actions))
        with suppress(DiagnosticError, Violated):
            return _select_definitions(make_problem(system, goal, typing))
        return ()

    def _can_evaluate(self, formulas: Sequence[Term]) -> bool:
        """False without a specification, or if a formula mentions a symbol that a proof declares."""
        if (system := self.system) is None:
            return False
        mentioned = {s for s in symbols_in(conjunction(formulas)) if s.kind not in (Kind.BOUND, Kind.BUILTIN)}
        return mentioned <= {*system.constants, *system.variables, *system.definitions}


def _choose_types(mine: Mine) -> TypeChoice:
    choice = begin_with_types(mine, mine.system.variables)
    weaken_by_splicing(mine, choice)
    return choice


def _choose_lemmas(mine: Mine, goal: Term, types: Sequence[Term]) -> Iterator[list[Term]]:
    """Raises one of TOO_LARGE."""
    search = SupportSearch(mine, _choose_oracle(mine))
    for supply, seconds in _SECONDS.items():
        search.deadline = get_seconds_spent() - search.preparation + seconds
        with suppress(OutOfTime):
            if (support := search.find_support([goal], types, supply)) is None:
                continue
            if lemmas := [row for row in support if row != goal]:
                yield lemmas
                # A lemma may rely on what no ASSUME says, such as that None is in no set.  Another may not.
                yield [*filter(mine.is_true, search.premises)]
            return


def _choose_oracle(mine: Mine) -> RowOracle:
    types = {variable: root.types[-1] for variable, root in mine.paths.roots.items() if root.types}
    with suppress(*TOO_LARGE):
        circuits = CircuitOracle(mine, types)
        if len(types) == len(mine.system.variables) and circuits.add_instance():
            return circuits
    return SplicingOracle(mine)


def _select_definitions(problem: Problem) -> tuple[Term, ...]:
    system, strategy = problem.system, STRATEGIES["own-predicates"]
    space = SynthesisSpace(problem, strategy)
    defined = list_true_definitions(space.get_instances(problem))
    synthesis = Synthesis(problem, strategy, space=space)
    inductive = {_extract_formula(x): x for x in synthesis.state.lemmas}
    if not isinstance(found := synthesis.find_candidate(), LemmaProposal):
        return ()
    lost = {_extract_formula(x) for x in synthesis.state.written} - inductive.keys()
    parts = {d: {d, *all_conjuncts(d, system.definitions)} for d in defined}
    every = [d for d in defined if lost.isdisjoint(parts[d])]
    needed = [d for d in every if not parts[d].isdisjoint(map(_extract_formula, found.lemmas))]
    types = next((ref(s) for s in system.own if s.name == problem.typing.name), problem.typing.formula)
    for chosen in (needed, every):
        lemmas = [x for term, x in inductive.items() if any(term in parts[d] for d in chosen)]
        if not any(has_cti(synthesis.oracles, lemmas, x) for x in (None, *lemmas)):
            return types, *chosen
    return ()


def _extract_formula(written: Lemma) -> Term:
    return written.literals[0].atom.term
