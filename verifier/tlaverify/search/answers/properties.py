"""Search for the proof of a temporal property of a subject, and check the result against the question."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final

from msgspec import Struct

from tlaverify.induction.assumptions.consistency import require_consistent
from tlaverify.induction.assumptions.constants import Strength
from tlaverify.induction.assumptions.model_assumptions import locate_instantiated_assumptions
from tlaverify.induction.engine.turns import BudgetSpent, Cost, note_progress, pause
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.induction.problem.problem import NotSearched, Problem, SafetyGoal
from tlaverify.induction.question.context import NO_GOAL, QuestionContext
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, conjunction, ref
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, Finding, Status, Violation
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.answers.answer import OpenAttempt, ProofAttempt, RefutedAttempt, UnstartedAttempt
from tlaverify.search.answers.ask import InvariantSearch, finish, run_search
from tlaverify.search.invariance.outcome import Falsified, Synthesised, is_open
from tlaverify.search.invariance.partial_proof import list_open_premises
from tlaverify.search.properties.certify import check_property, prove_as_theorem
from tlaverify.search.properties.graphs import StateGraph, explore_small_graphs
from tlaverify.search.properties.outcome import PropertyOutcome
from tlaverify.search.properties.parts import Liveness
from tlaverify.search.properties.proof.module import PropertyPlan
from tlaverify.search.properties.ranking.rules import Shrinking
from tlaverify.search.properties.reduction import Reduced, Reducer

_MAX_ROUNDS: Final = 4
"""The first search, and one each for another instance, another assumption, and no step map."""
_SMALL_STATES: Final = 5_000
"""This search for a violation runs in each round, and the TLC model has its own, so it stays short."""


class PropertySearch(Struct):
    """The search for one property. It shares types, assumptions and proved lemmas with the invariants.

    finding   what the TLC model has shown about the property.
    progress  is called with a message for each stage.
    """

    invariants: InvariantSearch
    check: Check
    finding: Finding
    progress: Callable[[str], None] = lambda _: None
    _so_far: ProofAttempt = UnstartedAttempt()
    """What to report if the budget ends now."""

    def attempt(self) -> ProofAttempt:
        """Search for a proof; for a property that the model violates, only for the missing fairness.

        Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory.
        """
        attempt = self.prove_by_reduction()
        settled = attempt.proved or attempt.interrupted or attempt.violation or self.finding.violation
        if not settled and not (attempt.temporal and attempt.temporal.finite):
            try:
                pause(Cost.LONG_SEARCH)
                attempt = self._prove_by_strategies() or attempt
            except KeyboardInterrupt:
                attempt = replace(attempt, interrupted=True)
            except BudgetSpent:
                pass  # the reduction says what is missing
        if settled or attempt.proved or attempt.interrupted:
            return attempt
        return finish(lambda: self._add_uncovered_actions(attempt))

    def prove_by_reduction(self, assumed: tuple[Term, ...] = ()) -> ProofAttempt:
        """Like ``attempt``, but without the strategies of ``verify prove``, and with further assumptions."""
        if self.finding.status is Status.VIOLATED:
            return run_search(self._explain_violation) or self._so_far
        return run_search(lambda: self._search_proof(assumed)) or self._so_far

    def _add_uncovered_actions(self, attempt: ProofAttempt) -> ProofAttempt:
        """Name the actions of an open refinement whose steps are not known to be abstract steps."""
        temporal, outcome = attempt.temporal, attempt.outcome
        if temporal is None or temporal.checked is not None or outcome is None:
            return attempt
        mapped = [action for part in temporal.parts for action in part.mapped]
        try:
            unproved = list_open_premises(outcome, [a.premise for a in mapped])
        except KeyboardInterrupt:
            return replace(attempt, interrupted=True)
        names = dict.fromkeys(a.action.name for a in mapped if a.premise in unproved)
        return replace(attempt, temporal=replace(temporal, uncovered=tuple(names)))

    def _prove_by_strategies(self) -> ProofAttempt | None:
        """State the property as a theorem under the model's assumptions, and let ``verify prove`` search."""
        self.progress("searching for a proof as verify prove does")
        with suppress(NotExplored, NotSearched, *TOO_LARGE):
            problem = self.invariants.make_problem(NO_GOAL, self._context.assumptions)
            require_consistent(problem, self._context.prover)
            if checked := prove_as_theorem(problem, self._formula, self._context.trials):
                stated = tuple(problem.list_assumptions(checked.unused_assumptions))
                temporal = PropertyOutcome(checked=checked)
                attempt = OpenAttempt(problem=problem, assumptions=stated, temporal=temporal)
                return self.invariants.compare_with_question(attempt, checked, self._formula)
        return None

    @property
    def _context(self) -> QuestionContext:
        return self.invariants.context

    @property
    def _formula(self) -> Term:
        assert self.check.formula is not None
        return self.check.formula

    @property
    def _true_in_model(self) -> bool:
        return self.finding.status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR, Status.WITHIN_CONSTRAINT)

    def _make_reducer(self, assumed: tuple[Term, ...]) -> Reducer:
        problem = self.invariants.make_problem(NO_GOAL, (*self._context.assumptions, *assumed))
        self._context.status("exploring small instances")
        graphs: list[StateGraph] = []
        with suppress(NotExplored):  # the prover may not need them
            known = self.invariants.small_graphs
            known[problem.system] = known.get(problem.system) or explore_small_graphs(problem.system)
            graphs += known[problem.system]
        with suppress(NotExplored):
            if len(graphs) < 2 and problem.model is not None:
                own = StateGraph(Instance(problem.system, problem.model.constants, in_order=True))
                is_new = all(graph.states != own.states for graph in graphs)
                if own.states and is_new:
                    graphs.append(own)
        return Reducer(problem.system, self._formula, problem.typing.types, graphs)

    def _explain_violation(self) -> ProofAttempt:
        violation = self.finding.violation
        if violation is None or violation.trace.loop is None:
            return OpenAttempt()
        reducer = self._make_reducer(())
        live = (p for p in reducer.parts if isinstance(p.claim, Liveness) and reducer.reduce(p) is None)
        fairness = dict.fromkeys(f for part in live for f in reducer.find_missing_fairness(part))
        return OpenAttempt(temporal=PropertyOutcome(fairness=tuple(fairness)))

    def _search_proof(self, assumed: tuple[Term, ...]) -> ProofAttempt:
        reducer, mapped = self._make_reducer(assumed), True
        attempt: ProofAttempt = OpenAttempt()
        self._so_far = OpenAttempt(temporal=PropertyOutcome(spent=self.invariants.budget))
        for _ in range(_MAX_ROUNDS):
            self._context.status("reducing the property to premises")
            reduced = {part: reducer.reduce(part, mapped) for part in reducer.parts}
            parts = tuple(filter(None, reduced.values()))
            unranked = next((part for part, found in reduced.items() if found is None), None)
            is_doubtful = unranked or any(map(reducer.is_false, parts))
            violation = self._find_violation(reducer) if is_doubtful else None
            if violation is not None and self._true_in_model:
                more = self._context.constants.exclude(violation.trace.instance.constants, Strength.CHOICE)
                if not {*more} <= {*assumed}:
                    reducer = self._make_reducer(assumed := (*assumed, *more))
                    continue
            if violation or unranked:
                repeating = reducer.list_unranked_actions(unranked) if unranked else ()
                fairness = reducer.find_missing_fairness(unranked) if unranked and violation else ()
                temporal = PropertyOutcome(parts, unranked, tuple(fairness), repeating=repeating)
                if violation is None:
                    return OpenAttempt(temporal=temporal)
                return RefutedAttempt(violation=violation, temporal=temporal)
            attempt = self._prove_from_premises(parts, reducer, assumed)
            if attempt.outcome is None:  # the reducer has a new instance
                continue
            premises_open = attempt.temporal is not None and attempt.temporal.checked is None
            if attempt.interrupted or not premises_open:
                break
            if not mapped:  # the attempt with a step map tells more about the failure
                return self._so_far
            if not any(a.targets for r in parts for a in r.mapped):
                break
            mapped, self._so_far = False, attempt
            pause(Cost.LONG_SEARCH)
        return attempt

    def _prove_from_premises(
        self, parts: tuple[Reduced, ...], reducer: Reducer, assumed: tuple[Term, ...]
    ) -> ProofAttempt:
        """Prove the premises, and then the property.

        A false premise need not violate the property, because the ranking may be wrong. Its instance is
        added to the reducer, and the attempt has no outcome.
        """
        states = conjunction([state for part in parts for state in part.states])
        steps = [step for part in parts for step in part.steps]
        conjectures = reducer.guess_holders() if any(r.ranking for r in parts) else ()
        if _counts_sets(parts):
            finite = self._context.constants.propose_finiteness()
            assumed += tuple(formula for formula in finite if formula not in reducer.system.assumed)
        goal = SafetyGoal(states, "", tuple(steps), tuple(conjectures))
        problem, outcome = self.invariants.search(goal, lambda: self._true_in_model, self.progress, assumed)
        problem = replace(problem, title=f"a premise of {self.check.name}")
        unproved = OpenAttempt(temporal=PropertyOutcome(parts))
        if isinstance(outcome, Falsified):
            seeds = [tuple(state[v] for v in problem.system.variables) for state in outcome.trace.states]
            reducer.graphs.append(StateGraph(outcome.trace.instance, seeds))
            return unproved
        if isinstance(outcome, Synthesised) and not outcome.checked.unproved:
            attempt = self._derive_property(problem, outcome, parts, reducer)
            return replace(attempt, interrupted=outcome.interrupted)
        return replace(unproved, problem=problem, outcome=outcome, interrupted=not is_open(outcome))

    def _find_violation(self, reducer: Reducer) -> Violation | None:
        """A behaviour of one of the small instances that violates the property."""
        instances = [graph.instance for graph in reducer.graphs]
        (finding,) = check_small_instances(
            reducer.system, [self.check], _SMALL_STATES, instances, only_given=bool(instances)
        )
        return finding.violation

    def _derive_property(
        self, problem: Problem, outcome: Synthesised, parts: tuple[Reduced, ...], reducer: Reducer
    ) -> ProofAttempt:
        """Derive the property from its premises."""
        finite = _list_finite_constants(parts, reducer)
        system, unused = problem.system, outcome.unused_assumptions
        given = self._context.constants.admit(finite)
        assumed = tuple(dict.fromkeys([*(f for f in problem.from_model if f in unused), *given]))
        exact = tuple(a.exact for r in parts for a in r.mapped if a.exact and a.exact != a.premise)
        self.progress("deriving the property from its premises")
        note_progress()  # all premises are proved, so the verdict is near
        model = self._context.subject.model
        names, origin = tuple(reducer.variables.names), model.name if model else ""
        plan = PropertyPlan(
            self._formula, parts, outcome.checked.proof, names, assumed, origin=origin, exact=exact
        )
        plan, checked = check_property(plan, self._context.trials)
        stated = list(problem.list_assumptions(unused))
        places = locate_instantiated_assumptions(system.module)
        stated += [(places.get(f, plan.origin), f) for f in plan.assumed if all(f != g for _, g in stated)]
        temporal = PropertyOutcome(parts, plan=plan, checked=checked)
        attempt = OpenAttempt(problem=problem, outcome=outcome, assumptions=tuple(stated), temporal=temporal)
        if checked.unproved:
            results = zip(checked.obligations, checked.results, strict=True)
            goals = (obligation.goal for obligation, result in results if not result.proved)
            open_ = any(isinstance(c, Apply) and c.op == IS_FINITE for goal in goals for c in conjuncts(goal))
            unsaid = tuple(f.args[0] for f in finite if open_ and f not in (*given, *system.assumed))
            return replace(attempt, temporal=replace(temporal, finite=unsaid))
        return finish(lambda: self.invariants.compare_with_question(attempt, checked, self._formula))


def _list_finite_constants(parts: Sequence[Reduced], reducer: Reducer) -> list[Apply]:
    """``IsFiniteSet(S)`` for the constant sets from which the rankings' finite sets are built."""
    used = symbols_in(conjunction([s for r in parts for s in r.finite_sets]), reducer.system.definitions)
    values = reducer.graphs[0].instance.constants if reducer.graphs else {}
    return [Apply(IS_FINITE, (ref(c),)) for c in used if isinstance(values.get(c), frozenset)]


def _counts_sets(parts: Sequence[Reduced]) -> bool:
    """Whether a ranking counts a set of the state."""
    rankings = (part.ranking for part in parts if part.ranking)
    return any(isinstance(component, Shrinking) for ranking in rankings for component in ranking.components)
