"""The steps of small instances, and the truth of formulas on them as bit vectors."""

import operator
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache, reduce
from itertools import islice
from typing import Any, Final, NamedTuple

from tlaverify.kernel.meter import Operation, charge, checkpoint
from tlaverify.kernel.term import Bound, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import STEPS_PER_STATE, State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import FAILURES, NotExplored, OutOfSteps
from tlaverify.models.states.walks import spread
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.samples.columns import make_tuple_getter

_SIZES: Final = (2, 3, 4)
"""A ranking that fits two processes often fails for three or four."""
_MAX_STATES: Final = 400
_MAX_SUCCESSORS: Final = 40
_MAX_STEPS: Final = 4_000
"""Limits for one instance.

Random walks add as many states again if it has more.  Each candidate is evaluated on all steps.
"""
_MAX_ROWS: Final = 64
"""The number of values of the bound variables that are tried in one instance.

Each value repeats all steps in the table.
"""
_SPARE_STATES: Final = 100
"""An evaluation gets the steps of so many more states, or one costly state would end it in a small graph."""
_MAX_SLOW_VALUES: Final = 200
"""How often one term may need the slow evaluator, which decides formulas about infinite sets.

One such term must not use up the budget.
"""

type Values = Mapping[Symbol, Value]

_WALK_STARTS: Final = 20
"""Walks from different explored states reach more phases than walks from the initial ones."""


class Truth(NamedTuple):
    """The steps on which a formula is true, and those on which it is false. On the others it has no value."""

    true: int
    false: int

    @property
    def negated(self) -> Truth:
        return Truth(self.false, self.true)


class StateGraph:
    """Reachable states of an instance with their steps. Each state also has a stuttering step.

    steps     pairs of indices of states. Step i is the stuttering step of state i.
    actions   for each action of the system, the indices of its steps.
    expanded  the indices of the states whose successors are all in the graph.
    complete  whether the graph has all reachable states.

    The constructor raises NotExplored.
    """

    def __init__(self, instance: Instance, seeds: Sequence[State] = ()) -> None:
        self.instance: Final = instance
        reached = instance.explore(_MAX_STATES)
        self.complete = reached.complete
        states = [*seeds, *reached.states]
        self.expanded: Final[set[int]] = set()
        numbers: dict[State, int] = {}
        moves: dict[tuple[int, int], set[int]] = {}
        instance.allow(STEPS_PER_STATE * _MAX_STEPS)
        try:
            if not reached.complete and states:
                walked = spread(
                    instance, _MAX_STATES, lambda _: True, states[:: len(states) // _WALK_STARTS + 1]
                )
                states = [*seeds, *(s for pair in zip(states, reversed(walked), strict=False) for s in pair)]
            for state in dict.fromkeys(states):
                if len(moves) >= _MAX_STEPS:
                    self.complete = False
                    break
                number = numbers.setdefault(state, len(numbers))
                following = list(dict.fromkeys(instance.steps(state)))
                stride = len(following) // _MAX_SUCCESSORS + 1
                for action, after in following[number % stride :: stride]:
                    moves.setdefault((number, numbers.setdefault(after, len(numbers))), set()).add(action)
                if stride == 1:  # otherwise some successors were skipped
                    self.expanded.add(number)
        except OutOfSteps:
            self.complete = False
        finally:
            instance.allow(None)
        self.states: Final = list(numbers)
        self.steps: Final = list(dict.fromkeys([*((i, i) for i in range(len(numbers))), *moves]))
        self.actions: Final = [
            [i for i, step in enumerate(self.steps) if action in moves.get(step, ())]
            for action, _ in enumerate(instance.system.actions)
        ]
        self._truths: Final[dict[tuple[object, ...], Truth]] = {}
        self._get_classes, self._get_projection = cache(self._group_alike), cache(self._project)

    def evaluate(
        self, term: Term, given: Values, places: Sequence[tuple[State, ...]], formula: bool = True
    ) -> list[Any]:
        """Evaluate a term in states, or an action in pairs of states; None where it has no value."""
        instance, free = self.instance, _list_free(term)
        arguments, out = [given[s] for s in free], list[Any]()
        instance.allow(STEPS_PER_STATE * (len(places) + _SPARE_STATES), _MAX_SLOW_VALUES)
        with suppress(NotExplored, OutOfSteps, RecursionError):
            function = (instance.predicate if formula else instance.function)(term, free)
            count = function.__code__.co_argcount - len(free)
            instance.count_calls(function, len(places))
            for place in places:
                try:
                    out.append(function(*place[:count], *arguments))
                except FAILURES:
                    out.append(None)
        instance.allow(None)
        return out + [None] * (len(places) - len(out))

    def compute_truth(self, formula: Term, given: Values) -> Truth:
        """Evaluate a state predicate or an action on all steps."""
        key = formula, *(given[s] for s in _list_free(formula))
        if key not in self._truths:
            checkpoint()
            reads = self.instance.reads(formula)
            classes = self._get_classes(reads.now, reads.after)
            charge(Operation.TRANSITION, len(classes))
            values = self._compute_on_steps(formula, given, [step for step, _ in classes])
            found = [(value, bits) for value, (_, bits) in zip(values, classes, strict=True)]
            true, false = (sum(bits for value, bits in found if value is truth) for truth in (True, False))
            self._truths[key] = Truth(true, false)
        return self._truths[key]

    def _compute_on_steps(
        self, formula: Term, given: Values, steps: Sequence[tuple[State, State]]
    ) -> list[Any]:
        """Evaluate ``P'`` and ``e' <= e`` with the code for P and e, because compiling takes time."""
        if is_builtin(formula, "'"):
            return self.evaluate(formula.args[0], given, [step[1:] for step in steps])
        if is_builtin_of(formula, ("=", "<=")) and formula.args[0] == builtin("'", formula.args[1]):
            values = self.evaluate(
                formula.args[1], given, [(s,) for step in steps for s in step], formula=False
            )
            compare = operator.eq if is_builtin(formula, "=") else operator.le
            if all(isinstance(v, int) for v in values):
                return list(map(compare, values[1::2], values[::2]))
        return self.evaluate(formula, given, steps)

    def _group_alike(
        self, now: frozenset[Symbol], after: frozenset[Symbol]
    ) -> list[tuple[tuple[State, State], int]]:
        """The classes of steps that agree on these variables, each as one of its steps and a bit vector."""
        before, later = self._get_projection(now), self._get_projection(after)
        bits: dict[tuple[int, int], int] = {}
        for i, (source, target) in enumerate(self.steps):
            key = before[source], later[target]
            bits[key] = bits.get(key, 0) | 1 << i
        return [((self.states[s], self.states[t]), b) for (s, t), b in bits.items()]

    def _project(self, variables: frozenset[Symbol]) -> list[int]:
        """For each state, the index of the first one that agrees with it on these variables."""
        select = make_tuple_getter(
            [i for i, v in enumerate(self.instance.system.variables) if v in variables]
        )
        first: dict[State, int] = {}
        return [first.setdefault(select(state), i) for i, state in enumerate(self.states)]

    def list_rows(self, bounds: Sequence[Bound], given: Values) -> Iterator[Values]:
        """Extend ``given`` by values of the bound variables. Raises NotExplored."""
        if not bounds:
            yield given
            return
        bound, instance = bounds[0], self.instance
        assert bound.domain is not None
        free = _list_free(bound.domain)
        for value in instance.call(instance.members(bound.domain, free), (), *(given[s] for s in free)):
            yield from self.list_rows(bounds[1:], {**given, bound.symbol: value})


def explore_small_graphs(system: TransitionSystem) -> list[StateGraph]:
    """The graphs of instances of growing size, up to the first large one. Raises NotExplored."""
    graphs: list[StateGraph] = []
    for size in _SIZES:
        try:
            instance = small_instances(system, size)[0]
            if all(g.instance.constants != instance.constants or g.instance.reach.cut for g in graphs):
                graphs.append(StateGraph(instance))
        except NotExplored:
            if not graphs and size == _SIZES[-1]:
                raise
        if len(graphs) > 1 and not graphs[-1].complete:
            break
    return [g for g in graphs if g.states]


class StepTable:
    """A bit for each step of the graphs and each value of some variables.

    every  the vector with all bits set.
    """

    def __init__(self, cells: Iterable[tuple[StateGraph, Values, int]]) -> None:
        """Each cell has a graph, values of the variables, and its first bit in the parent table."""
        self._cells: Final[list[tuple[StateGraph, Values, int, int]]] = []
        size = 0
        for graph, values, outer in cells:
            self._cells.append((graph, values, size, outer))
            size += len(graph.steps)
        self.every: Final = (1 << size) - 1
        self._truths: Final[dict[Term, Truth]] = {}
        self.extend: Final = cache(self._add_variables)

    @classmethod
    def of(cls, graphs: Iterable[StateGraph]) -> StepTable:
        return cls((graph, {}, 0) for graph in graphs)

    def _add_variables(self, bounds: tuple[Bound, ...]) -> StepTable:
        """The table with more variables. Raises NotExplored if a domain cannot be enumerated."""
        return StepTable(
            (graph, row, start)
            for graph, values, start, _ in self._cells
            for row in islice(graph.list_rows(bounds, values), _MAX_ROWS)
        )

    def to_parent(self, bits: int) -> int:
        """The steps of the parent table whose bit is set for some value of this table's own variables."""
        moved = ((bits >> at & (1 << len(g.steps)) - 1) << outer for g, _, at, outer in self._cells)
        return reduce(operator.or_, moved, 0) if bits else 0

    def from_parent(self, bits: int) -> int:
        return sum((bits >> outer & (1 << len(g.steps)) - 1) << at for g, _, at, outer in self._cells)

    def holds(self, formula: Term) -> bool:
        """Whether the formula is true on all steps."""
        return self.compute_truth(formula).true == self.every

    def holds_initially(self, formula: Term) -> bool:
        """Whether the formula is true in the first state of each graph. This is a cheap test."""
        return all(g.evaluate(formula, values, [(g.states[0],)])[0] for g, values, _, _ in self._cells)

    def is_enabled(self, guard: Term, action: Term) -> bool:
        """Whether the action has a step from each expanded state that satisfies the guard."""
        for graph, values, _, _ in self._cells:
            taken = f"{graph.compute_truth(action, values).true:0{len(graph.steps)}b}"[::-1]
            sources = {source for (source, _), bit in zip(graph.steps, taken, strict=True) if bit == "1"}
            false = graph.compute_truth(guard, values).false
            if any(not false >> i & 1 for i in graph.expanded - sources):
                return False
        return True

    def compute_truth(self, formula: Term) -> Truth:
        """Evaluate a state predicate or an action. The connectives follow Kleene's three-valued logic."""
        if is_builtin(formula, "~"):
            return self.compute_truth(formula.args[0]).negated
        if is_builtin(formula, "/\\"):
            return self._conjoin(map(self.compute_truth, formula.args))
        if is_builtin(formula, "\\/"):
            return self._conjoin(self.compute_truth(a).negated for a in formula.args).negated
        if is_builtin(formula, "=>"):
            premise, conclusion = map(self.compute_truth, formula.args)
            return self._conjoin((premise, conclusion.negated)).negated
        if is_builtin(formula, "<=>"):
            a, b = map(self.compute_truth, formula.args)
            return Truth(a.true & b.true | a.false & b.false, a.true & b.false | a.false & b.true)
        if is_builtin(formula, "'") and is_builtin_of(inner := formula.args[0], ("~", "/\\")):
            return self.compute_truth(builtin(inner.op.name, *(builtin("'", a) for a in inner.args)))
        if formula not in self._truths:
            own = [(graph.compute_truth(formula, values), at) for graph, values, at, _ in self._cells]
            self._truths[formula] = Truth(
                sum(t.true << at for t, at in own), sum(t.false << at for t, at in own)
            )
        return self._truths[formula]

    def _conjoin(self, parts: Iterable[Truth]) -> Truth:
        true, false = self.every, 0
        for part in parts:
            true, false = true & part.true, false | part.false
        return Truth(true, false)


def _list_free(term: Term) -> list[Symbol]:
    return sorted(term.free, key=lambda s: s.name)
