"""Decide whether a proof is about anything at all.  Every command uses this check (ADR 012).

It looks for an example of three things in turn: constants with nonempty sets that satisfy the assumptions,
an initial state, and a fair behaviour.  An example is cheap, and usually ends the matter.  Without one, it
looks for evidence that there is none: a proof, or an exact evaluation.  With neither, it reports a doubt.

Source: Beer et al., "Efficient detection of vacuity in temporal model checking" (FMSD 2001).
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import nullcontext, suppress
from functools import partial
from typing import Final

from msgspec import Struct

from tlaverify.check.falsify.claim import split_sequent
from tlaverify.check.falsify.search import SearchOutcome, falsify_claim
from tlaverify.check.session.vacuity.consistency import (
    CONTRADICTORY,
    UNDECIDED,
    VACUOUS,
    ask_quickly,
    contradiction,
    name_facts,
    possibly_vacuous,
)
from tlaverify.check.session.vacuity.satisfiable import has_example
from tlaverify.explain.vacuity.assumptions import (
    EMPTY,
    depends_on_choice,
    list_constants,
    list_sets,
    with_boundary_cases,
    without_fixed_values,
)
from tlaverify.explain.vacuity.contradiction import context_of_assumptions
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.meter import METER
from tlaverify.kernel.premise import PremiseFindings
from tlaverify.kernel.sequent import Hypothesis, Obligation, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Num, Symbol, Term, builtin, negation, ref
from tlaverify.kernel.verdict import Refuted
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.modelcheck.machine_closure import looks_machine_closed
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.modelcheck.results import ASSUMPTIONS, FAIRNESS, INITIAL, Check
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.constants.choose import MAX_EXAMPLE_WORK
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.models.systems.verification_conditions import initiation
from tlaverify.obligations.replace import terms_of
from tlaverify.solvers.minimal import shrink
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.portfolio import load_portfolio
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.encodings.finite.scope import SearchBounds
lazy from tlaverify.explain.counterexample.finite_search import find_in_worker
lazy from tlaverify.models.modelcheck.fairness import (
    COMPARED_STATES,
    FAIRNESS_HINT,
    FairnessDoubt,
    check_fairness,
)

_SHARES: Final = (0.1, 0.3, 1.0)
"""The shares of the portfolio's budget for the last search.  It gets as much work as the proof took."""
_AXIOM_STEPS: Final = 20_000
"""The evaluator's steps for each assumption: about 50 ms."""
_MODEL_FORMULAS: Final = 20_000
"""The ground formulas for a small model: about 0.2 s."""
_LARGE_SIZE: Final = 6
"""With a faulty process, ``N > 3 * F`` needs four processes, and ``N > 5 * F`` six."""
_MAX_INITIAL_ITERATIONS: Final = 100_000
_UNEXPLORED: Final = (NotExplored, OutOfSteps, DiagnosticError, RecursionError)


class Vacuity(Struct, frozen=True):
    """Evidence that a proof is vacuous, or a doubt.

    code     CONTRADICTORY or VACUOUS for evidence, UNDECIDED for a doubt.
    lacking  ASSUMPTIONS, INITIAL or FAIRNESS: what has no example.
    facts    the assumptions that are to blame, or for which no constants were found.
    reason   a sentence about the specification or the constants; empty if ``facts`` say it all.
    notes    further lines, such as a counterexample.
    """

    code: str
    lacking: Check
    facts: tuple[Hypothesis, ...] = ()
    reason: str = ""
    hint: str = ""
    notes: tuple[str, ...] = ()

    @property
    def is_evidence(self) -> bool:
        return self.code != UNDECIDED

    def as_findings(self) -> PremiseFindings:
        names = name_facts(self.facts)
        if self.is_evidence:
            return PremiseFindings((self.reason or f"{names} cannot hold",), doubts=())
        return PremiseFindings(doubts=(self.reason or f"no constants were found for {names}",))

    def describe(self, what: str, place: Place) -> Diagnostic:
        """An error for evidence, and a warning for a doubt.  ``what`` is the theorem or specification."""
        here = Annotation(place)
        if self.code == CONTRADICTORY:
            error = contradiction(what, here, self.facts)
            return replace(error, notes=(*error.notes, *self.notes))
        if not self.reason:
            return possibly_vacuous(here, self.facts)
        marks = tuple(Annotation(h.place, "assumed here") for h in self.facts if h.place not in (None, place))
        if self.is_evidence:
            message = f"a proof about {what} is vacuous: {self.reason}"
            return Diagnostic(VACUOUS, message, marks or (here,), hints=(self.hint,))
        notes = ("a property may hold vacuously",)
        return Diagnostic(UNDECIDED, self.reason, (here,), "warning", notes=notes, hints=(self.hint,))


class VacuityCheck:
    """Checks the premises of proofs in one module.  Its methods raise KeyboardInterrupt.

    work  the nominal seconds of the hardest proof step; 0 if that is not known.
    is_brief  whether to leave a doubt instead of searching long.  That suffices before there is a proof.
    """

    def __init__(
        self,
        options: Options,
        pool: WorkerPool | None,
        work: float = 0.0,
        resources: Resources = ONE_PROCESS,
        is_brief: bool = False,
    ) -> None:
        self._options, self._pool, self._resources, self._is_brief = options, pool, resources, is_brief
        whole = load_portfolio(options.portfolio).total * options.budget
        self._share = next((share for share in _SHARES if work <= share * whole), _SHARES[-1])
        self._assumptions: dict[frozenset[Term | Sequent], Vacuity | None] = {}
        self._initial: dict[Term, Vacuity | None] = {}
        self._fairness: dict[tuple[Term, bool], Vacuity | None] = {}

    def check(
        self, assumptions: Obligation | None, system: TransitionSystem | None, needs_fairness: bool = False
    ) -> Vacuity | None:
        """The first evidence, else the first doubt; None if there are examples of everything.

        assumptions     ``ASSUMEs and AXIOMs |- FALSE``, for those that the proof rests on.
        system          the specification that the proof is about.
        needs_fairness  whether the proved property is more than safety.
        """
        found = None if assumptions is None else self.check_assumptions(assumptions, system)
        if system is None or (found and found.is_evidence):
            return found
        if system.init not in self._initial:
            self._initial[system.init] = self._check_initial_state(system)
        initial = self._initial[system.init]
        if initial and initial.is_evidence:
            return initial
        key = system.specification, needs_fairness
        if key not in self._fairness:
            self._fairness[key] = self._check_fairness(system, needs_fairness)
        fairness = self._fairness[key]
        return fairness if fairness and fairness.is_evidence else found or initial or fairness

    def check_assumptions(self, context: Obligation, system: TransitionSystem | None) -> Vacuity | None:
        """The first part of ``check``.  A set of assumptions answers for its subsets, so ask for it first."""
        asked = frozenset(h.statement for h in context.hypotheses)
        for known, found in self._assumptions.items():
            if found is None and asked <= known:
                return None
            if found is not None and found.is_evidence and asked >= {h.statement for h in found.facts}:
                return found
            if found is not None and not found.is_evidence and asked <= known:
                own = tuple(h for h in found.facts if h.statement in asked)
                return replace(found, facts=own) if own else None
        found = self._test_axioms(context)
        if not (found and found.is_evidence):
            has_instance = partial(_has_constants, system, asked)
            found = self._satisfy(_without_axioms(context), has_instance) or found
        self._assumptions[asked] = found
        return found

    def _test_axioms(self, context: Obligation) -> Vacuity | None:
        """An assumption without constants is simply true or false, so it is tested like a theorem."""
        definitions, doubted = context.definitions, []
        closed = [h for h in context.hypotheses if not list_constants([h], definitions)]
        for fact in closed:
            outcome = _test_fact(fact, context)
            if outcome.counterexample and not depends_on_choice([*terms_of([fact.statement])], definitions):
                values = ", ".join(outcome.counterexample.lines())
                notes = (f"it is false for {values}",) if values else ()
                return Vacuity(CONTRADICTORY, ASSUMPTIONS, (fact,), notes=notes)
            if outcome.counterexample or not outcome.tested:
                doubted.append(fact)
        axioms = [h for h in closed if h not in _without_axioms(context).hypotheses]
        if axioms and self._ask(context, axioms, thoroughly=False).proved:
            return Vacuity(CONTRADICTORY, ASSUMPTIONS, self._minimise(context, axioms, thoroughly=False))
        doubted = [h for h in doubted if h in axioms]
        return Vacuity(UNDECIDED, ASSUMPTIONS, tuple(doubted)) if doubted else None

    def _satisfy(
        self, context: Obligation, has_instance: Callable[[Sequence[Symbol]], bool]
    ) -> Vacuity | None:
        """Look for values that satisfy the hypotheses, with nonempty sets, or else for the reason.

        has_instance  whether a small instance is an example in which these sets are not empty.
        """
        facts, definitions = context.hypotheses, context.definitions
        used_as_sets = deeply(partial(list_sets, facts, definitions))
        nonempty = {assume(negation(builtin("=", ref(s), EMPTY)), definitions): s for s in used_as_sets}
        while facts:
            wanted = [*nonempty, *facts]
            example = replace(context, hypotheses=tuple(wanted))
            if has_example(example, self._options, self._pool) or self._has_small_model(example):
                break
            if has_instance([*nonempty.values()]):  # this comes last, as it may list many relations in vain
                break
            thoroughly = not self._ask(context, wanted, thoroughly=False).proved
            if thoroughly and self._is_brief:
                return Vacuity(UNDECIDED, ASSUMPTIONS, facts)
            if thoroughly and not (result := self._ask(context, wanted, thoroughly)).proved:
                return None if isinstance(result.verdict, Refuted) else Vacuity(UNDECIDED, ASSUMPTIONS, facts)
            core = self._minimise(context, wanted, thoroughly)
            sets, blamed = [h for h in core if h in nonempty], tuple(h for h in core if h not in nonempty)
            if not sets:
                return Vacuity(CONTRADICTORY, ASSUMPTIONS, blamed)
            general = [without_fixed_values(h, definitions) for h in facts]
            if len(sets) == 1 and self._ask(context, [*sets, *general], thoroughly).proved:
                name = nonempty[sets[0]].name
                reason = f"{name} must be empty, because of {name_facts(blamed)}"
                hint = f"correct that, or write ASSUME {name} = {{}} if the set is meant to be empty"
                if not any(_states_emptiness(h, nonempty[sets[0]], context) for h in facts):
                    return Vacuity(VACUOUS, ASSUMPTIONS, blamed, reason, hint)
            # The module wants this set to be empty, or one of these sets.
            del nonempty[sets[0]]
        return None

    def _has_small_model(self, context: Obligation) -> bool:
        """A solver finds relations such as an order or a ring, of which there are too many to list."""
        scopes = [SearchBounds(size, 2, steps=_MODEL_FORMULAS) for size in (1, *SIZES)]
        with nullcontext(self._pool) if self._pool else WorkerPool(self._options) as pool:
            return find_in_worker(pool, context, scopes, is_wide=False) is not None

    def _check_initial_state(self, system: TransitionSystem) -> Vacuity | None:
        whole = initiation(system, builtin("FALSE"))
        context = context_of_assumptions(whole, whole.hypotheses, whole.step)
        assert context is not None
        context = _without_axioms(replace(context, level=whole.level))
        found = self._satisfy(context, partial(_has_initial_state, system))
        if found is None:
            return None
        hint = "check that some state satisfies the initial predicate"
        if not found.is_evidence and not _lacks_initial_state(system):
            return Vacuity(UNDECIDED, INITIAL, (), "no initial state was found", hint)
        if found.code == VACUOUS:
            return replace(found, lacking=INITIAL, facts=())
        where = "" if found.is_evidence or not system.constants else " in small instances"
        return Vacuity(VACUOUS, INITIAL, (), f"no state satisfies the initial predicate{where}", hint)

    def _check_fairness(self, system: TransitionSystem, is_needed: bool) -> Vacuity | None:
        """A doubt is evidence only if all sizes show it.  A safety proof needs only some fair behaviour."""
        if not system.fairness or looks_machine_closed(Instance(system, {})):
            return None

        def check_size(size: int) -> Iterator[FairnessDoubt | None]:
            with suppress(*_UNEXPLORED):
                # An instance that an undecided ASSUME may exclude is neither an example nor evidence.
                if _satisfies_assumptions(instance := small_instances(system, size)[0]):
                    states = partial(_list_states, instance, COMPARED_STATES)
                    doubt = check_fairness(instance, states, self._resources, has_liveness=is_needed)
                    yield doubt if doubt and (is_needed or doubt.is_certain) else None

        doubts = [doubt for size in SIZES for doubt in check_size(size)]
        if not doubts and is_needed:
            reason = "there is no small instance in which to check the fairness"
            return Vacuity(UNDECIDED, FAIRNESS, (), reason, FAIRNESS_HINT)
        if (first := next(filter(None, doubts), None)) is None:
            return None
        # One process may never reach the action that Next lacks, so it cannot excuse a dead end.
        alone = () if first.is_dead_end else check_size(1)
        if all(doubt and doubt.is_fatal for doubt in (*doubts, *alone)):
            return Vacuity(VACUOUS, FAIRNESS, (), f"in small instances, {first.reason}", FAIRNESS_HINT)
        return Vacuity(UNDECIDED, FAIRNESS, (), f"in some small instances, {first.reason}", FAIRNESS_HINT)

    def _ask(self, context: Obligation, facts: Sequence[Hypothesis], thoroughly: bool) -> Result:
        """Try to derive FALSE from the facts.  A thorough search also looks for a model of them."""
        if not thoroughly:
            facts = [with_boundary_cases(fact, context.definitions) for fact in facts]
        question = replace(context, hypotheses=tuple(facts))
        if not thoroughly:
            return ask_quickly([question], self._options, self._pool)[question.id]
        options = replace(self._options, refuter=REFUTER, parts=False, fail_fast=False, recheck=0.0)
        limited = replace(options, budget=options.budget * self._share)
        return run_or_raise([question], limited, pool=self._pool)[0]

    def _minimise(
        self, context: Obligation, facts: Sequence[Hypothesis], thoroughly: bool
    ) -> tuple[Hypothesis, ...]:
        """A small contradictory part of the facts.  The first ones are left out first."""
        core = shrink(facts, lambda kept: bool(kept) and self._ask(context, kept, thoroughly).proved)
        return tuple(h for h in facts if h in core)


def _without_axioms(context: Obligation) -> Obligation:
    """Leave out the AXIOMs without constants.  No example decides them, as most are about all sets."""
    axioms = {cited.place for cited in context.rests_on if cited.kind == "axiom"}
    kept = (
        h for h in context.hypotheses if h.place not in axioms or list_constants([h], context.definitions)
    )
    return replace(context, hypotheses=tuple(kept))


def _states_emptiness(fact: Hypothesis, constant: Symbol, context: Obligation) -> bool:
    """Whether the fact has the conjunct ``constant = {}``."""
    if not isinstance(fact.statement, Term):
        return False
    return builtin("=", ref(constant), EMPTY) in all_conjuncts(fact.statement, context.definitions)


def _test_fact(fact: Hypothesis, context: Obligation) -> SearchOutcome:
    claim = split_sequent(fact.statement, (), (), context.definitions)
    return deeply(partial(falsify_claim, claim, _AXIOM_STEPS, (1, 2, 2, 3)))


def _list_states(instance: Instance, limit: int) -> Sequence[State]:
    return instance.explore(limit).states


def _list_instances(system: TransitionSystem, sets: Sequence[Symbol]) -> Iterator[Instance]:
    """The TLC model's constants and small ones, if no ASSUME is false and none of the sets is empty."""

    def list_candidates() -> Iterator[Instance]:
        has_some = False
        for size in (1, *SIZES, _LARGE_SIZE):
            began = METER.spent
            try:
                yield from small_instances(system, size, explores=False)
                has_some = True
            except _UNEXPLORED:
                # A search that has reached its limit would take even longer for the next size.
                if has_some or METER.spent - began > MAX_EXAMPLE_WORK:
                    break
        if isinstance(system, SystemWithExamples) and system.examples:
            yield Instance(system, {**system.examples, **system.atoms})

    return (i for i in list_candidates() if all(i.constants.get(s) != frozenset() for s in sets))


def _has_constants(
    system: TransitionSystem | None, asked: frozenset[Term | Sequent], sets: Sequence[Symbol]
) -> bool:
    if system is None or not asked <= {fact.hypothesis.statement for fact in system.assumptions}:
        return False
    return any(map(_satisfies_assumptions, _list_instances(system, sets)))


def _satisfies_assumptions(instance: Instance) -> bool:
    """Whether all assumptions are known to be true, apart from the AXIOMs without constants."""
    system = instance.system
    needed = _without_axioms(initiation(system, builtin("FALSE"))).hypotheses
    facts = (fact.hypothesis.statement for fact in system.assumptions if fact.hypothesis in needed)
    given = {symbol: own for symbol, own in instance.replaced.items() if symbol.kind is Kind.CONSTANT}
    meaning = Interpretation(
        instance.constants, definitions={**system.definitions, **given}, steps=_AXIOM_STEPS
    )
    return all(truth(fact, meaning) is True for fact in facts if isinstance(fact, Term))


def _has_initial_state(system: TransitionSystem, sets: Sequence[Symbol]) -> bool:
    for instance in _list_instances(system, sets):
        with suppress(*_UNEXPLORED), instance.allowing(_MAX_INITIAL_ITERATIONS):
            if next(instance.initial(), None) is not None:
                return True
    return False


def _lacks_initial_state(system: TransitionSystem) -> bool:
    """Whether some small instance satisfies the assumptions, and all candidates for a state fail in each."""

    def is_empty(instance: Instance) -> bool:
        with suppress(*_UNEXPLORED), instance.allowing(_MAX_INITIAL_ITERATIONS):
            return next(instance.initial(), None) is None and not instance.reach.cut
        return False

    parts = [*reached_subterms([system.init], system.own)] if system.constants else []
    if any(isinstance(part, Num) and part.value > max(SIZES) for part in parts):  # it may need so many
        return False
    instances = [*filter(_satisfies_assumptions, _list_instances(system, ()))]
    # A threshold such as ``Cardinality(S) > 3 * F`` may need more than any small instance has.
    numbers = {ref(c) for i in instances for c, value in i.constants.items() if isinstance(value, int)}
    counts = any(isinstance(part, Apply) and part.op.name in ("Cardinality", "*", "^") for part in parts)
    if counts and not numbers.isdisjoint(parts):
        return False
    return bool(instances) and all(map(is_empty, instances))
