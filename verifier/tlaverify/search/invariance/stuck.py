"""Say where a search has got stuck: what is proved, and which step breaks the induction.

The values that distinguish its first state from all reachable states are a hint at the missing predicate.
"""

from collections.abc import Container, Mapping, Sequence
from contextlib import suppress
from itertools import chain, combinations
from typing import Final

from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.induction.evidence.instances import make_instance
from tlaverify.induction.evidence.splicing import TRIES, Splicer
from tlaverify.induction.finite.cells import FiniteResult
from tlaverify.induction.finite.constants import FixedConstants
from tlaverify.induction.finite.decider import CellDecider, CellDecision
from tlaverify.induction.graph.cells import INIT, NEXT, CellKey
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.table.columns import list_parts, with_finer_actions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import Value, boolean
from tlaverify.models.states.explore import State
from tlaverify.models.systems.system import Action
from tlaverify.models.traces.trace import Trace, breaking_step
from tlaverify.models.traces.walks import FAILURES, Walks
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.cti.oracle import CTI
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Apart, Inconclusive, OpenStep

_MAX_VARIABLES: Final = 3
"""All sets of up to so many variables are tried, and a hint about more would not help a reader."""
_MAX_STATES: Final = 5_000
"""These states only improve a hint, so the exploration stays short."""


_MAX_SUSPECTS: Final = 4
"""More names would not fit on the line of an open check."""
_JUDGEMENTS: Final = {
    FiniteResult.HOLDS: ": the solvers fail, although this step holds for fixed constants",
    FiniteResult.COUNTEREXAMPLE: ": this step has a counterexample, so a proof needs another lemma",
}


def explain_open_goal(goal: OpenGoal, found: Inconclusive) -> Inconclusive:
    """Complete the result of a search.  This does not pause, so it can follow BudgetSpent."""
    model = goal.proved
    problem = goal.problem
    known = goal.list_related_lemmas(problem.stated)
    lemmas = [*model.statements, *(lemma.formula for lemma in found.lemmas)]
    with suspend_checkpoints():
        step = found.open
        if mine := goal.find_mine():
            step = _choose_open_step(mine, problem, step, lemmas)
            known = _select_excluding(mine, problem, known)
        return replace(
            found,
            open=step and _name_column(step),
            proved=tuple(filter(None, map(model.find, known))),
            obstacle="" if step else describe_obstacle(goal) + _judge_failed_cell(goal, lemmas),
            proof=found.proof or model.propose_predicates(problem, [*known, *problem.additions.hints]),
        )


def _name_column(step: OpenStep) -> OpenStep:
    r"""Name the step as the table does, which also splits a disjunct such as ``(A \/ B) /\ UNCHANGED v``."""
    instance, system = step.way.instance, step.way.instance.system
    states = [tuple(state[variable] for variable in system.variables) for state in step.way.states]

    def takes_step(action: Action) -> bool:
        # Walks limit the work: in an unreachable state, a quantifier may have a huge domain.
        count = 2 if instance.reads(action.closed).after else 1
        return Walks(instance).compile_term(action.closed, ())(*states[:count]) is boolean(True)

    named = (a for a in system.actions if step.way.actions and a.name == step.action)
    with suppress(*FAILURES):
        action = next(filter(takes_step, named), None)
        for part in list_parts(action, system) if action else ():
            if part != action and takes_step(part):
                way = replace(step.way, actions=(ActionTaken(part.name),))
                return replace(step, way=way, action=part.name)
    return step


def _choose_open_step(
    mine: Mine, problem: Problem, learned: OpenStep | None, lemmas: list[Term]
) -> OpenStep | None:
    """A step from a state of all lemmas, and if possible of the model's other invariants, too.

    learned  the step of a learner, which has not seen what was proved after its turn.
    """
    others = [goal for goal in problem.related if goal != problem.goal and mine.is_true(goal)]
    for given in dict.fromkeys([(*lemmas, *others), tuple(lemmas)]):
        step = learned if learned and _begins_in(learned, given) else None
        if step is None or not step.way.actions:  # an undefined value is harder to understand
            step = _splice_open_step(mine, problem, given) or step
        if step:
            return step
    return None


def _begins_in(step: OpenStep, formulas: Sequence[Term]) -> bool:
    """A learner may work without some variables, so the formulas about those are left out."""
    walks, system = Walks(step.way.instance), step.way.instance.system
    state = tuple(step.way.states[0][variable] for variable in system.variables)
    return all(walks.test(formula)(state) for formula in formulas if system.has_variables_of(formula))


def _select_excluding(mine: Mine, problem: Problem, lemmas: list[Term]) -> list[Term]:
    """The lemmas that are false in a counterexample to the goal.  Their proofs bring those that they need."""
    if not lemmas:
        return []
    splicer, goal = mine.splicer, problem.goal
    actions = splicer.list_actions_on(goal)
    typed = splicer.splice([goal, problem.typing.formula], splicer.find_causes(goal, actions), TRIES)
    states = [state for action in actions for state in splicer.find_counterexamples(goal, typed, action)]
    if not states:  # splicing has missed them all, so it tells nothing
        return lemmas
    return [lemma for lemma in lemmas if splicer.select_satisfying([lemma], states) != states]


def _splice_open_step(mine: Mine, problem: Problem, lemmas: Sequence[Term]) -> OpenStep | None:
    """A counterexample to induction that differs as little as possible from a reachable state."""
    splicer, goal = Splicer(mine.evidence), problem.goal
    invariant = [goal, problem.typing.formula, *lemmas]
    actions = splicer.list_actions_on(goal)
    states = splicer.splice(invariant, splicer.find_causes(goal, actions), TRIES // 2)
    for action in actions:
        if not (broken := splicer.find_counterexamples(goal, states, action)):
            continue
        smallest = min(broken, key=lambda spliced: len(repr(spliced.state)))
        if way := breaking_step(goal, smallest.walks.instance, smallest.state):
            causes = splicer.find_causes(goal, [action])
            apart = _tell_apart(way.states[0], causes, smallest.walks.states, complete=False)
            return OpenStep(way, "", way.actions[0].name, apart)
    return None


def _find_failed_cell(goal: OpenGoal) -> tuple[Term, int] | None:
    """The part of the goal, and the column, at which the prover has failed most often."""
    model = goal.proved
    problem = goal.problem
    subjects = {model.whole.name_step_goal(step).name: step for step in problem.steps}
    subjects[model.whole.name_formula(problem.searched, "Property").name] = problem.searched
    keys = (key for key, _ in model.prover.blame.most_common() if key.column != NEXT)
    return next(((subjects[key.conjunct], key.column) for key in keys if key.conjunct in subjects), None)


def _judge_failed_cell(goal: OpenGoal, lemmas: list[Term]) -> str:
    """Decide the failed cell for the model's constants.  Returns who is to blame, if that shows it."""
    problem = goal.problem
    cell = _find_failed_cell(goal)
    if cell is None or cell[0] != problem.searched or problem.model is None:
        return ""
    found: dict[CellKey, CellDecision] = {}
    rows = {f"Row{n}": formula for n, formula in enumerate([problem.typing.formula, *lemmas])}
    with suppress(*FAILURES):
        constants = FixedConstants((make_instance(problem, problem.model.constants),))
        CellDecider(problem.system, constants, goal.context.trials.prover).decide(
            {**rows, "Goal": cell[0]}, [CellKey("Goal", cell[1])], found.__setitem__, is_brief=True
        )
    return next((_JUDGEMENTS.get(decision.answer.result, "") for decision in found.values()), "")


def describe_obstacle(goal: OpenGoal) -> str:
    """Name the action at which the prover has failed, or else those that change the goal."""
    model = goal.proved
    problem = goal.problem
    system = problem.system
    if (cell := _find_failed_cell(goal)) is not None:
        subject = "it" if cell[0] == problem.searched else "a premise about steps"
        if cell[1] == INIT:
            return f"{subject} is unproved for the initial states"
        return f"{subject} is unproved for {_join_names(list_parts(system.actions[cell[1] - 1], system))}"
    if goal.types.doubted and not model.rows:
        return "its types are not known to be inductive"
    own = system.find_variables(problem.stated)
    system = with_finer_actions(system, system.definitions)
    assigned = get_dependencies(system).assigned
    if not (changing := [action for action in system.actions if own & assigned[action.closed]]):
        return "it is not known to hold in the initial states"
    return f"it is unproved for the actions that change it: {_join_names(changing)}"


def _join_names(actions: Sequence[Action]) -> str:
    names = list(dict.fromkeys(action.name for action in actions))
    return ", ".join(names[:_MAX_SUSPECTS]) + (" and others" if len(names) > _MAX_SUSPECTS else "")


def open_step(cti: CTI, lemmas: Mapping[Lemma, str], goal: Term) -> OpenStep | None:
    """Replay the CTI with the evaluator. Returns None if a lemma excludes it. ``lemmas`` has their names."""
    if cti.list_violated(lemmas):
        return None
    instance, own = cti.oracle.sample.instance, cti.target
    names = dict[Lemma | None, str]([(None, ""), *lemmas.items()])
    if isinstance(own, TypeLemma):
        names[own] = f"the type of {own.variable.name}"
    state = dict(zip(instance.system.variables, cti.before, strict=True))
    reached = instance.explore(_MAX_STATES)
    known = [*reached.states, *cti.oracle.sample.states]
    apart = _tell_apart(state, state, known, reached.complete and not reached.cut)
    for target, name in names.items():
        if way := breaking_step(goal if target is None else state_lemma(target), instance, cti.before):
            return OpenStep(way, name, way.actions[0].name, apart)
    formula = goal if own is None else state_lemma(own)
    if own not in names or not (action := cti.oracle.find_breaking_action(cti, formula)):
        return None
    return OpenStep(Trace(instance, formula, (state,), ()), names[own], action, apart)


def _tell_apart(
    state: Mapping[Symbol, Value], among: Container[Symbol], known: Sequence[State], complete: bool
) -> Apart:
    """The values of those variables that distinguish ``state`` from the states ``known``."""
    own = [(place, v, explicit(value)) for place, (v, value) in enumerate(state.items()) if v in among]
    small = (chosen for size in range(1, _MAX_VARIABLES + 1) for chosen in combinations(own, size))
    for chosen in chain(small, [own]):
        if not any(all(row[place] == value for place, _, value in chosen) for row in known):
            return Apart({v: state[v] for _, v, _ in chosen}, complete)
    return Apart({}, complete)
