"""States as integers, and functions of states that remember their results.

Each distinct value of a variable is stored once and has a number.  A state's *key* has these numbers in bit
fields, so a mask selects the variables that an action or a formula uses.  Results are kept under the masked
key.

Sources: G. Holzmann, "State compression in SPIN" (1997), for the numbering; S. Blom, J. van de Pol and
M. Weber, "LTSmin: distributed and symbolic reachability" (2010), for caching on projections.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, Final, TypeAlias

from tlaverify.kernel.rewrite import children, expand_call, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Let, Symbol, Term, is_builtin, is_builtin_of
from tlaverify.models.evaluate.values import Function, Value
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import components

Bindings: TypeAlias = tuple[tuple[Symbol, Value], ...]
"""Values for the free variables of a term."""
_CompiledAction: TypeAlias = tuple[int, dict[int, tuple[int, ...]], Callable[[int], tuple[int, ...]]]
"""The mask of an action's variables, the changes known for masked keys, and the function that finds them."""

BITS: Final = 26
"""The width of a variable's field in a key."""
FIELD: Final = (1 << BITS) - 1
MAX_CACHED: Final = 2048
"""The number of results that one action or formula keeps.  Breadth-first search often needs recent ones."""


class StateSpace:
    """Numbers the values of an instance's variables, and computes the successors of keys.

    level_of  gives ``TLCGet("level")`` for a key.  Without it, an action that reads the level fails.
    """

    def __init__(self, instance: Instance, level_of: Callable[[int], int] | None = None) -> None:
        self.instance: Final = instance
        self._level_of: Final = level_of
        variables = instance.system.variables
        self.values: Final[list[list[Value]]] = [[] for _ in variables]
        self._numbers: Final[list[dict[Value, int]]] = [{} for _ in variables]
        self._fields: Final = [(values, i * BITS) for i, values in enumerate(self.values)]
        self.stored = 0
        """The number of elements in all stored values, as a measure of the memory that they take."""
        self._recent: dict[int, State] = {}
        self._actions: list[_CompiledAction] = []

    def number(self, variable: int, value: Value) -> int:
        """The number of a value of the variable with this index."""
        values = self.values[variable]
        number = self._numbers[variable].setdefault(value, len(values))
        if number == len(values):
            if number > FIELD:
                raise NotExplored("a variable has too many values")
            values.append(value)
            self.instance.note_value(value)
            if isinstance(value, frozenset | tuple | Function):
                self.stored += len(value)
        return number

    def key(self, state: State) -> int:
        return sum(self.number(i, value) << i * BITS for i, value in enumerate(state))

    def state(self, key: int) -> State:
        state = self._recent.get(key)
        if state is None:
            if len(self._recent) > 64:
                self._recent.clear()
            state = self._recent[key] = tuple([values[key >> at & FIELD] for values, at in self._fields])
        return state

    def mask(self, variables: Iterable[Symbol]) -> int:
        """The bits of these variables in a key."""
        wanted = set(variables)
        return sum(FIELD << i * BITS for i, v in enumerate(self.instance.system.variables) if v in wanted)

    def successors(self, key: int, failed: Callable[[int, NotExplored], None] | None = None) -> list[int]:
        """The successors in the order of the actions; some may occur twice.

        failed  called with the key and the error if an action cannot be evaluated; by default, the error
                is raised.
        """
        out: list[int] = []
        for mask, cache, compute in self._actions or self._compiled():
            changes = cache.get(key & mask)
            if changes is None:
                try:
                    changes = compute(key)
                except NotExplored as error:
                    if failed is None:
                        raise
                    failed(key, error)
                    continue
                if len(cache) >= MAX_CACHED:
                    cache.clear()
                cache[key & mask] = changes
            for change in changes:
                out.append(key + change)
        return out

    def action_between(self, before: int, after: int) -> int:
        """The index of the first action that has this step."""
        for number, (_, _, compute) in enumerate(self._actions):
            try:
                if after - before in compute(before):
                    return number
            except NotExplored:
                continue
        raise AssertionError("no action has this step")

    def _compiled(self) -> list[_CompiledAction]:
        actions = self.instance.system.actions
        used = [set(_active(a.closed, self.instance.definitions, set())) for a in actions]
        self._actions = [self._compile_action(number, own) for number, own in enumerate(used)]
        return self._actions

    def _compile_action(self, number: int, active: set[Symbol]) -> _CompiledAction:
        instance, level_of, compute = self.instance, self._level_of, self._changes(number, active)
        if level_of is None or not instance.reads_level(instance.system.actions[number].closed):
            return self.mask(active), {}, compute

        def compute_at_level(key: int) -> tuple[int, ...]:
            with instance.at_level(level_of(key)):
                return compute(key)

        return self.mask(instance.system.variables), {}, compute_at_level  # the level is of the whole state

    def _changes(self, number: int, active: set[Symbol]) -> Callable[[int], tuple[int, ...]]:
        """A function that gives the differences between a key and its successors under one action."""
        steps, state_of, number_of = self.instance.action(number), self.state, self.number
        variables = self.instance.system.variables
        fields = [(i, i * BITS, self._numbers[i].get) for i, v in enumerate(variables) if v in active]

        def compute(key: int) -> tuple[int, ...]:
            before = state_of(key)
            changes = []
            for after in steps(before):
                change = 0
                for i, at, known in fields:
                    value = after[i]
                    if value is not before[i]:
                        new = known(value)
                        change += (number_of(i, value) if new is None else new) - (key >> at & FIELD) << at
                changes.append(change)
            return tuple(changes)

        return compute

    def evaluator(
        self, term: Term, bindings: Bindings = (), formula: bool = True, size: int = MAX_CACHED
    ) -> Callable[[int, int], Any]:
        """A function that evaluates the term on a step from one key to another.  Raises NotExplored.

        It ignores the second key if the term is a state function.  The result for a ``formula`` is a bool.

        size  the number of results that it keeps.
        """
        instance, state_of = self.instance, self.state
        params, values = [s for s, _ in bindings], [v for _, v in bindings]
        function = (instance.steady_predicate if formula else instance.function)(term, params)
        reads = instance.reads(term)
        now, after, width = self.mask(reads.now), self.mask(reads.after), BITS * len(self.values)
        cache: dict[int, Any] = {}
        on_stuttering = is_builtin(term, "[]_") if is_builtin_of(term, ("[]_", "<<>>_")) else None

        def of_state(key: int, _: int) -> Any:
            found = cache.get(key & now)
            if found is None:
                if len(cache) >= size:
                    cache.clear()
                found = cache[key & now] = instance.call(function, state_of(key), *values)
            return found

        def of_step(key: int, following: int) -> Any:
            if on_stuttering is not None and not (key ^ following) & after:
                return on_stuttering
            both = key & now | (following & after) << width
            found = cache.get(both)
            if found is None:
                if len(cache) >= size:
                    cache.clear()
                found = cache[both] = instance.call(function, state_of(key), state_of(following), *values)
            return found

        evaluate = of_step if reads.after else of_state

        def afresh(key: int, following: int) -> Any:
            cache.clear()
            return evaluate(key, following)

        return afresh if instance.reads_level(term) else evaluate  # the states do not determine the level


def _active(action: Term, definitions: Mapping[Symbol, Definition], seen: set[Symbol]) -> Iterator[Symbol]:
    """The variables that the action mentions, other than in its UNCHANGED conjuncts.

    Every step leaves the others as they are, and their values do not affect it.

    seen  the definitions whose variables were all yielded.
    """
    steps: Iterable[Term] = ()
    tests: Iterable[Term] = ()
    definition = definitions.get(action.op) if isinstance(action, Apply) else None
    if isinstance(action, Apply) and definition is not None and not definition.recursive:
        steps = (expand_call(definition, action.args),)
    elif is_builtin_of(action, ("/\\", "\\/")):
        steps = action.args
    elif is_builtin(action, "IF"):
        tests, steps = action.args[:1], action.args[1:]
    elif isinstance(action, Let) or (isinstance(action, Bind) and action.binder is Binder.EXISTS):
        tests, steps = [c for c in children(action) if c is not action.body], (action.body,)
    elif is_builtin(action, "UNCHANGED"):
        parts = components(action.args[0], definitions)
        tests = [p for p in parts if not (isinstance(p, Apply) and p.op.kind is Kind.VARIABLE)]
    elif not (is_builtin(action, "=") and _is_copy(*action.args)):
        tests = (action,)
    for step in steps:
        yield from _active(step, definitions, seen)
    todo = list(tests)
    while todo:
        for op in (t.op for t in subterms(todo.pop()) if isinstance(t, Apply)):
            if op.kind is Kind.VARIABLE:
                yield op
            elif op in definitions and op not in seen:
                seen.add(op)
                todo.append(definitions[op].body)


def _is_copy(left: Term, right: Term) -> bool:
    """Whether the sides are those of ``x' = x``."""
    variable = isinstance(right, Apply) and right.op.kind is Kind.VARIABLE
    return variable and is_builtin(left, "'") and left.args[0] == right
