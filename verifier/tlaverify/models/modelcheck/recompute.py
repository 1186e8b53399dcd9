"""The evaluator's second opinion: on each lasso, and on a sample of the exploration before a model passes.

A violation comes with a trace that people can check, but a pass rests on generated code and its caches.  The
evaluator shares neither.  Where it finds no value, it says nothing.
"""

from collections.abc import Callable, Iterator
from contextlib import nullcontext
from functools import cache, partial
from itertools import islice
from random import Random
from typing import Final

from tlaverify.kernel.meter import METER, SECOND
from tlaverify.kernel.rewrite import with_symbols
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Symbol, Term, builtin, declared_symbol, is_builtin
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.enabled import solutions
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Truth, Undefined, is_lazy
from tlaverify.models.evaluate.work import OutOfFuel, Work
from tlaverify.models.modelcheck.checks import Checks
from tlaverify.models.modelcheck.ground import Bindings
from tlaverify.models.modelcheck.liveness import StateLasso
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.step_tests import StepTest
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom, always, both, truth_on_lasso
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.states.compile.exact import has_own_rule
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance

_STATES: Final = 32
_STEPS_PER_STATE: Final = 4
_MAX_INITIAL: Final = 200
"""A model with more initial states is not searched for missing ones."""
_BASE_BUDGET: Final = 12_000
"""Steps of the evaluator: a few hundredths of a second, which is less than a tenth of the program's start."""
_NODES_PER_STEP: Final = 300
"""The budget grows by a step for so much work of generated code.  That keeps its share at a few per cent."""
_MAX_SECONDS: Final = 2
"""The nominal seconds for listing the steps of the sample again.  A single state may take one."""
_SHARES: Final = 3
"""One comparison gets this fraction of the budget, so that a costly formula leaves some for others."""


class Disagreement(Exception):
    """The evaluator contradicts the exploration.  This is an internal error."""


def recompute_sample(checks: Checks) -> None:
    """Compare initial states, steps, constraints and checks.  Raises Disagreement and NotExplored."""
    model, space, graph = checks.model, checks.space, checks.graph
    comparison, chance = _Comparison(model, space), Random(0)
    limits = [
        StepAtom(term, ()) for term in (*model.constraints.values(), *model.action_constraints.values())
    ]
    predicates = [atom for check in checks.liveness for atom in checks.predicates[check]]
    tests = {atom: checks.tests(atom) for atom in (*limits, *predicates)}
    tests |= {test.atom: test.holds for test in (*checks.state_tests, *checks.step_tests)}
    keys = graph.sample(_STATES)
    chance.shuffle(keys)  # the budget may end early, and the first states are the least typical
    if graph.is_started and len(graph.roots) <= _MAX_INITIAL:
        comparison.attempt("Init", comparison.compare_initial)
    # If no state has left the queue and no walk was taken, no result rests on the code of the actions.
    # To compile them only for this comparison would take a third of such a run on a large specification.
    has_steps = space.has_compiled_actions or len(graph.queue) < len(graph.parents)
    actions = model.instance.system.actions if has_steps else ()
    deadline = METER.spent + _MAX_SECONDS * SECOND
    for key in keys:
        if comparison.budget <= 0 or METER.spent > deadline:
            return
        steps = space.transitions.steps(key) if has_steps else []
        chosen = chance.sample(steps, min(len(steps), _STEPS_PER_STATE))
        for atom, holds in tests.items():
            following = [key ^ change for _, change in chosen] if checks.tests.is_action(atom) else [key]
            for after in following:
                comparison.attempt(atom, partial(comparison.compare_truth, atom, holds, key, after))
        for number, _ in enumerate(actions):
            following = [key ^ change for action, change in steps if action == number]
            comparison.attempt(number, partial(comparison.compare_steps, number, key, following))


class _Comparison:
    def __init__(self, model: FiniteModel, space: StateSpace) -> None:
        self._name, self._space, self._instance = model.name, space, model.instance
        self._evaluator = _ModelEvaluator(model.instance)
        self.budget = _BASE_BUDGET + model.instance.work.nodes // _NODES_PER_STEP
        self._share = self.budget // _SHARES
        self._too_costly: set[object] = set()

    def attempt(self, subject: object, compare: Callable[[Work], None]) -> None:
        if self.budget <= 0 or subject in self._too_costly:
            return
        work = Work(steps=self._share, size=self._share, order=self._instance.order)
        try:
            compare(work)
        except OutOfFuel, RecursionError:
            self._too_costly.add(subject)
        self.budget -= self._share - work.steps

    def compare_truth(self, atom: StepAtom, holds: StepTest, key: int, after: int, work: Work) -> None:
        if not self._instance.is_trackable(atom.term):
            return
        states = self._space.state(key), self._space.state(after)
        value = self._evaluator.truth_within(work, atom.term, atom.bindings, *states)
        if isinstance(value, bool) and (value == atom.positive) != holds(key, after):
            raise self._disagree(f"the value of {show(atom.term)}", *dict.fromkeys(states))

    def compare_initial(self, work: Work) -> None:
        init = self._instance.system.init
        if not self._instance.is_trackable(init):
            return
        explored = [*islice(self._instance.initial(), _MAX_INITIAL + 1)]
        if len(explored) <= _MAX_INITIAL:
            self._compare_states(work, "Init", init, None, explored)

    def compare_steps(self, number: int, key: int, following: list[int], work: Work) -> None:
        action, state = self._instance.system.actions[number], self._space.state
        if self._instance.is_trackable(action.closed):
            work.spend(len(following))
            self._compare_states(work, action.name, action.closed, state(key), [*map(state, following)])

    def _compare_states(
        self, work: Work, name: str, formula: Term, before: State | None, explored: list[State]
    ) -> None:
        start = () if before is None else (before,)
        known, unconfirmed = set(explored), dict.fromkeys(explored)
        for state in self._evaluator.states(work, formula, before):
            if state not in known and not self._instance.reach.cut:
                raise self._disagree(f"a state that {name} allows", *start, state)
            unconfirmed.pop(state, None)
        for state in unconfirmed:
            if self._evaluator.truth_within(work, formula, (), before or state, state) is False:
                raise self._disagree(f"a state that {name} forbids", *start, state)

    def _disagree(self, subject: str, *states: State) -> Disagreement:
        message = f"the evaluator and the exploration of {self._name} disagree about {subject}"
        return Disagreement("\n".join([message, *map(self._instance.show_state, states)]))


def unconfirmed(space: StateSpace, lasso: StateLasso, formula: Ltl) -> str | None:
    """Why the evaluator does not confirm that the lasso is a behaviour that satisfies ``formula``; None if
    it does.

    The evaluator checks the initial state, every step, and the formula with its fairness conditions.
    """
    system, evaluator = space.instance.system, _ModelEvaluator(space.instance)
    keys = lasso.keys if lasso.loop < len(lasso.keys) - 1 else (*lasso.keys, lasso.keys[-1])
    states = [space.state(key) for key in keys]

    def atom(part: StepAtom, step: int) -> Truth:
        if keys[step] == keys[step + 1] and (is_builtin(part.term, "[]_") or is_builtin(part.term, "<<>>_")):
            return is_builtin(part.term, "[]_")
        with space.instance.run.at(space.moment_of(keys[step])) if space.moment_of else nullcontext():
            return evaluator.truth(part.term, part.bindings, states[step], states[step + 1])

    steps = always(StepAtom(builtin("[]_", system.next, system.subscript), ()))
    holds = truth_on_lasso(both([StepAtom(system.init, ()), steps, formula]), len(keys) - 1, lasso.loop, atom)
    if isinstance(holds, Undefined):
        return holds.reason
    return None if holds else "it finds that the behaviour is not a violation"


class _ModelEvaluator:
    """Evaluates terms on the states of an instance, with its replacements and overrides."""

    def __init__(self, instance: Instance) -> None:
        self._variables, self._values = instance.system.variables, instance.by_variable
        self._meaning, new = _rename_replaced(instance)
        self._renamed: Final = cache(lambda term: with_symbols(term, new))

    def truth(self, term: Term, bindings: Bindings, before: State, after: State) -> Truth:
        """The truth of a formula on a step, with the evaluator's full budget."""
        here = replace(
            self._meaning, state=self._values(before), next_state=self._values(after), bound=dict(bindings)
        )
        return truth(self._renamed(term), here)

    def truth_within(self, work: Work, term: Term, bindings: Bindings, before: State, after: State) -> Truth:
        """Like ``truth``, but it spends ``work``.  Raises OutOfFuel."""
        frame = Frame(self._values(before), Frame(self._values(after), None))
        return Machine(self._meaning, work).truth(self._renamed(term), dict(bindings), frame)

    def states(self, work: Work, formula: Term, before: State | None) -> Iterator[State]:
        """States that an action allows after ``before``, or else an initial predicate.  Raises OutOfFuel.

        Some may be missing, where the evaluator finds no value.
        """
        known = None if before is None else self._values(before)
        for values in solutions(Machine(self._meaning, work), self._renamed(formula), known):
            if len(values) == len(self._variables):
                state = tuple(
                    values[v] if known and values[v] is known[v] else tabulate(values[v])
                    for v in self._variables
                )
                if not is_lazy(state):
                    yield state


def _rename_replaced(instance: Instance) -> tuple[Interpretation, dict[Symbol, Symbol]]:
    """The interpretation, with new symbols for those whose replacements the evaluator would ignore."""
    meaning = instance.interpretation

    def needs_new_symbol(symbol: Symbol) -> bool:
        """The evaluator has its own rules for Nat and Cardinality, and expands no constant."""
        if symbol.kind is Kind.DEFINED:
            return symbol in instance.replaced and has_own_rule(symbol)
        return has_own_rule(symbol) or symbol in meaning.definitions

    given = (*meaning.constants, *meaning.definitions)
    kind = {True: Kind.DEFINED, False: Kind.CONSTANT}
    new = {
        s: declared_symbol(f"{s.name}!replaced", kind[s in meaning.definitions], s.arity, Level.CONSTANT)
        for s in given
        if needs_new_symbol(s)
    }
    if new:
        meaning = replace(
            meaning,
            constants={new.get(s, s): v for s, v in meaning.constants.items()},
            definitions={
                new.get(s, s): replace(d, symbol=new.get(s, s), body=with_symbols(d.body, new))
                for s, d in meaning.definitions.items()
            },
        )
    return meaning, new
