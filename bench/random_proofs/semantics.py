r"""The meaning of generated formulas, in thousands of interpretations at once.

An interpretation is a lasso of ``LENGTH`` states with values for all symbols.  Each suffix of a lasso is an
interpretation, too.  The value of a formula is an integer with one bit for each of them.  Other expressions
have values from 0 to 7, as three such bit planes.

Every interpretation is a real model of TLA+, so a counterexample is never an artefact of the small domain.
Symbols have the values 0, 1 and 2, and operators treat all values above 1 alike.  Values are only compared
for equality.  So an unbounded quantifier, or ENABLED, needs to try just the values in use and one new value.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache, reduce
from itertools import product
from operator import and_, or_
from random import Random
from typing import Final, NamedTuple

from random_proofs.trees import BINDERS, Declaration, Node, make_node

LASSOS: Final = 1024
LENGTH: Final = 4
WIDTH: Final = LASSOS * LENGTH
ALL: Final = (1 << WIDTH) - 1
CONSTANT, STATE, ACTION, TEMPORAL = range(4)
LEVELS: Final = {"CONSTANT": 0, "VARIABLE": 1, "STATE": 1, "ACTION": 2, "TEMPORAL": 3}

_LOOPS: Final = [sum(1 << n for n in range(start, LASSOS, LENGTH)) for start in range(LENGTH)]
"""For each position, the lassos whose last state is followed by the state at this position."""
_LITERALS: Final = [sum(ALL << (WIDTH * plane) for plane in range(3) if n >> plane & 1) for n in range(8)]


class IllFormed(Exception):
    """An expression uses an unknown name, violates the rules for levels, or nests too many quantifiers."""


def shift(bits: int) -> int:
    """The value of a formula one step later."""
    last = reduce(or_, (bits >> (LASSOS * start) & loops for start, loops in enumerate(_LOOPS)))
    return bits >> LASSOS | last << (WIDTH - LASSOS)


def always(bits: int) -> int:
    for _ in range(LENGTH - 1):
        bits &= shift(bits)
    return bits


def _eventually(bits: int) -> int:
    return ALL ^ always(ALL ^ bits)


def _equal(left: int, right: int) -> int:
    differ = left ^ right
    return ALL & ~(differ | differ >> WIDTH | differ >> 2 * WIDTH)


def _choose(test: int, then: int, otherwise: int) -> int:
    planes = test | test << WIDTH | test << 2 * WIDTH
    return then & planes | otherwise & ~planes


def _widen(low: int, high: int) -> int:
    """The value that is 2 where ``high`` is set, and elsewhere 0 or 1 as ``low`` says."""
    return low & ~high | high << WIDTH


@lru_cache(4096)
def _rigid_bits(seed: int, key: tuple[int, ...], wide: bool) -> int:
    """A random value for each lasso: 0 or 1, and sometimes 2 if it is ``wide``."""
    random = Random(f"{seed} {key}")
    rows = (random.getrandbits(LASSOS) for _ in range(3))
    low, first, second = (sum(row << (LASSOS * position) for position in range(LENGTH)) for row in rows)
    return _widen(low, first & second) if wide else low


@lru_cache(1024)
def _variable_bits(seed: int, primed: bool) -> int:
    """The values of a variable.  It often stutters, so that some behaviours satisfy ``[]P``."""
    random = Random(seed)
    low_row = high_row = low = high = 0
    for position in range(LENGTH):
        kept = random.getrandbits(LASSOS) if position else 0
        low_row = low_row & kept | random.getrandbits(LASSOS) & ~kept
        high_row = high_row & kept | random.getrandbits(LASSOS) & random.getrandbits(LASSOS) & ~kept
        low |= low_row << (LASSOS * position)
        high |= high_row << (LASSOS * position)
    return _widen(shift(low), shift(high)) if primed else _widen(low, high)


def _look_up(seed: int, args: Sequence[int], wide: bool) -> int:
    """The result of a random operator.  Each argument is 0, 1 or another value."""
    cases = []
    for arg in args:
        zero, one = _equal(arg, 0), _equal(arg, ALL)
        cases.append(enumerate((zero, one, ALL ^ zero ^ one)))
    result = 0
    for row in product(*cases):
        if where := reduce(and_, (bits for _, bits in row), ALL):
            result |= _choose(where, _rigid_bits(seed, tuple(case for case, _ in row), wide), 0)
    return result


class Value(NamedTuple):
    level: int
    bits: int


@dataclass(frozen=True, eq=False)
class Closure:
    """A definition, an argument or a named part of a statement, with the meanings of its names."""

    params: tuple[str, ...]
    body: Node
    env: Env


@dataclass(frozen=True, eq=False)
class Substituted:
    """A variable of an instantiated module.  An ENABLED inside this instance binds its next value."""

    value: Closure
    instance: str


type Meaning = Declaration | Closure | Substituted | Value | str
type Env = Mapping[str, Meaning]
INSTANCE: Final = "INSTANCE"
"""The key under which an environment has the name of the instance that it belongs to."""


@dataclass(frozen=True, eq=False)
class _Trial:
    """A next state that an ENABLED tries.  ``values`` has the variables that were needed so far."""

    values: Mapping[Meaning, int]
    instance: Meaning | None


class _Needed(Exception):
    def __init__(self, trial: _Trial, variable: Meaning) -> None:
        self.trial, self.variable = trial, variable


class _Time(NamedTuple):
    """The states that unprimed and primed variables refer to, and the number of values in use."""

    now: str | _Trial = "now"
    then: str | _Trial | None = "next"
    used: int = 3


_START: Final = _Time()


def evaluate(node: Node, env: Env, time: _Time = _START) -> Value:
    """The level and the value of an expression.  Raises IllFormed."""
    op = node.op
    if op == "name":
        return _apply(node, env, time)
    if op in BINDERS:
        return _bind(node, env, time)
    if op == "'":
        if time.then is None:
            raise IllFormed
        primed = evaluate(node.args[0], env, _Time(time.then, None, time.used))
        return Value(ACTION, _at_most(STATE, primed))
    if op == "ENABLED":
        return Value(STATE, _enabled(node.args[0], env, time, {}))
    if op == "UNCHANGED":
        return evaluate(make_node("=", make_node("'", *node.args), *node.args), env, time)
    if op in ("[][]_", "<><<>>_", "WF", "SF"):
        return Value(TEMPORAL, _about_steps(node, env, time))
    args = [evaluate(arg, env, time) for arg in node.args]
    levels = {arg.level for arg in args} | {TEMPORAL if op in ("[]", "<>", "~>") else CONSTANT}
    if TEMPORAL in levels and (ACTION in levels or op in ("=", "in", "IF")):
        raise IllFormed
    return Value(max(levels), _RULES[op](*(arg.bits for arg in args)))


_RULES: Final[dict[str, Callable[..., int]]] = {
    "TRUE": lambda: ALL,
    "FALSE": lambda: 0,
    "0": lambda: 0,
    "1": lambda: ALL,
    "label": lambda a: a,
    "~": lambda a: ALL ^ a,
    "/\\": and_,
    "\\/": or_,
    "=>": lambda a, b: (ALL ^ a) | b,
    "<=>": _equal,
    "=": _equal,
    "in": lambda a: _equal(a, a & ALL),
    "IF": _choose,
    "[]": always,
    "<>": _eventually,
    "~>": lambda a, b: always((ALL ^ a) | _eventually(b)),
}


def _at_most(level: int, value: Value) -> int:
    if value.level > level:
        raise IllFormed
    return value.bits


def _apply(node: Node, env: Env, time: _Time) -> Value:
    meaning = env.get(node.name)
    if isinstance(meaning, Value):
        return meaning
    if isinstance(meaning, Closure):
        given = {p: Closure((), arg, env) for p, arg in zip(meaning.params, node.args, strict=True)}
        for arg in node.args:  # an unused argument must be well-formed, too
            _at_most(CONSTANT if "!" in node.name else ACTION, evaluate(arg, env))
        return evaluate(meaning.body, {**meaning.env, **given} if given else meaning.env, time)
    if isinstance(meaning, Substituted):
        if isinstance(time.now, _Trial) and time.now.instance == meaning.instance:
            return Value(STATE, _read(meaning, 0, time.now))
        return Value(STATE, evaluate(meaning.value.body, meaning.value.env, time).bits)
    if not isinstance(meaning, Declaration):
        raise IllFormed
    args = [evaluate(arg, env, time) for arg in node.args]
    level = LEVELS[meaning.kind]
    # A flexible symbol depends on a variable of its own; an action also depends on its next value.
    states = [time.now, time.then][: (0, 1, 2, 1)[level]]
    own = [_read(meaning, meaning.seed, state) for state in states]
    if meaning.kind == "VARIABLE":
        return Value(STATE, own[0])
    wide = meaning.sort == "v" and not meaning.bounded
    bits = _look_up(meaning.seed, [*own, *(_at_most(ACTION, arg) for arg in args)], wide)
    levels = {level, *(arg.level for arg in args)}
    if {ACTION, TEMPORAL} <= levels:
        raise IllFormed
    return Value(max(levels), bits)


def _read(variable: Meaning, seed: int, state: str | _Trial | None) -> int:
    if state is None:
        raise IllFormed
    if isinstance(state, str):
        return _variable_bits(seed, state == "next")
    if variable not in state.values:
        raise _Needed(state, variable)
    return state.values[variable]


def _candidates(time: _Time) -> tuple[list[int], _Time]:
    """The values in use and a new one, and the time for the scope of the variable that ranges over them."""
    if time.used > 6:
        raise IllFormed
    return _LITERALS[: time.used + 1], time._replace(used=time.used + 1)


def _bind(node: Node, env: Env, time: _Time) -> Value:
    if node.name in env:
        raise IllFormed
    values, inner = _candidates(time) if node.op in ("\\A", "\\E") else (_LITERALS[:2], time)
    cases = [evaluate(node.args[0], {**env, node.name: Value(CONSTANT, value)}, inner) for value in values]
    if node.op == "CHOOSE":  # 1 if it is the only candidate, and otherwise 0
        return Value(cases[0].level, cases[1].bits & ~_at_most(ACTION, cases[0]))
    combine = and_ if node.op.startswith("\\A") else or_
    return Value(cases[0].level, reduce(combine, (case.bits for case in cases)))


def _enabled(action: Node, env: Env, time: _Time, chosen: Mapping[Meaning, int]) -> int:
    trial = _Trial(chosen, env.get(INSTANCE))
    try:
        return _at_most(ACTION, evaluate(action, env, time._replace(then=trial)))
    except _Needed as needed:
        if needed.trial is not trial:
            raise
        variable = needed.variable
    values, inner = _candidates(time)
    return reduce(or_, (_enabled(action, env, inner, {**chosen, variable: value}) for value in values))


def _about_steps(node: Node, env: Env, time: _Time) -> int:
    """``[][A]_v``, ``<><<A>>_v``, WF and SF."""
    action, stutters = node.args[0], make_node("UNCHANGED", node.args[1])
    if node.op == "[][]_":
        return always(_at_most(ACTION, evaluate(make_node("\\/", action, stutters), env, time)))
    step = make_node("/\\", action, make_node("~", stutters))
    taken = _eventually(_at_most(ACTION, evaluate(step, env, time)))
    if node.op == "<><<>>_":
        return taken
    possible = _enabled(step, env, time, {})
    demanded = _eventually(always(possible)) if node.op == "WF" else always(_eventually(possible))
    return (ALL ^ demanded) | always(taken)
