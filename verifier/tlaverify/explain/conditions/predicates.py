r"""Build predicates from the terms of a case, for conditions that say when the case fails.

    b = m.bal    m.bal < maxBal[a]    a \in Q    pc[i] = "cs"    VotedForIn(a, v, b)

The predicates are only about the state before the step.  So they explain the failure instead of repeating the
goal.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain, combinations, islice, product
from typing import Final

from tlaverify.explain.conditions.samples import CaseSample
from tlaverify.explain.counterexample.focus import FailingCase
from tlaverify.explain.counterexample.names import reached_in
from tlaverify.kernel.operators import NUMBERS
from tlaverify.kernel.rewrite import map_children, replace_terms, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.values import (
    Boolean,
    FiniteFunction,
    Function,
    LazySet,
    Model,
    Undefined,
    Value,
    pairs,
)

_MAX_TERMS: Final = 28
"""Predicates compare pairs of terms, so their number grows with the square of this one."""
_MAX_PREDICATES: Final = 140
"""Each predicate is grounded in every scope, and is evaluated in every sample."""
_MAX_TRIED: Final = 1_000
_MAX_FREE: Final = 3
_MAX_INSTANCES_PER_TERM: Final = 6
_FEWEST: Final = 3
_MAX_INSTANCES: Final = 24
_MAX_STRINGS: Final = 6


def terms_in_play(case: FailingCase) -> list[Term]:
    """The terms of the action and the goal, evaluated in the state before the step."""
    out: dict[Term, None] = {}
    for symbol, _ in (*case.of_action, *case.of_goal):
        out[ref(symbol)] = None
    found = [
        t
        for whole in (case.obligation.goal, *case.steps, *_own_facts(case))
        for t in subterms(_remove_primes(whole))
        if isinstance(t, Apply) and _is_data(t)
    ]
    out.update(dict.fromkeys(t for t in found if not t.free))
    for symbol in case.obligation.declared:
        if symbol.arity == 0 and symbol.scope != "case":
            out.setdefault(ref(symbol))
    # for ``num[i][j]`` under ``\A j``: with the constants of the case in place of j
    for t in found:
        if t.free:
            out.update(dict.fromkeys(_instances_of(t, [ref(s) for s in _subjects(case)], loosely=True)))
    return list(out)


def _subjects(case: FailingCase) -> list[Symbol]:
    """The case's own constants: its Skolem constants and the constants that the proof declares."""
    own = [s for s, _ in (*case.of_action, *case.of_goal)]
    home = case.obligation.id.split("!", 1)[0]
    constants = [s for s in case.obligation.declared if s.kind is Kind.CONSTANT]
    return own + [s for s in constants if s.scope not in ("case", home)]


def _instances_of(term: Term, values: Sequence[Term], loosely: bool = False) -> Iterator[Term]:
    """Replace the term's free variables by values with similar names: ``v_1`` or ``m.val`` for ``v``.

    loosely  whether to take any values if a variable has no value with a similar name.
    """
    free = sorted(term.free, key=lambda s: s.name)
    if len(free) > _MAX_FREE or any(s.arity for s in free):
        return
    columns = [[v for v in values if _similar_names(_base_name(v), s.name)] for s in free]
    if loosely and not all(columns):
        columns = [list(values) for _ in free]
    for row in islice(product(*columns), _MAX_INSTANCES):
        yield replace_terms(term, dict(zip(map(ref, free), row, strict=True)))


def _base_name(term: Term) -> str:
    """The name of a constant or record field, without a numeric suffix."""
    if is_builtin(term, "APPLY"):
        field = term.args[1]
        return field.value if isinstance(field, Str) else _base_name(term.args[0])
    return term.op.name.split("_")[0] if isinstance(term, Apply) else ""


def _similar_names(one: str, other: str) -> bool:
    """Whether one name is a prefix of the other, like ``b`` and ``bal``, ignoring numeric suffixes."""
    one, other = one.rstrip("0123456789").lower(), other.rstrip("0123456789").lower()
    return bool(one and other) and (one.startswith(other) or other.startswith(one))


def _own_facts(case: FailingCase) -> Iterator[Term]:
    r"""The facts ``x \in S`` among the hypotheses."""
    for h in case.obligation.hypotheses:
        if isinstance(h.statement, Term) and is_builtin(h.statement, "\\in"):
            yield h.statement


def _is_data(t: Apply) -> bool:
    if t.op.kind is Kind.BUILTIN:
        is_part = t.op.name in NUMBERS or t.op.name == "APPLY"
        return is_part and not any(is_builtin(s, "'") for s in subterms(t))
    return t.op.kind in (Kind.CONSTANT, Kind.VARIABLE) and not t.args


def _remove_primes(term: Term) -> Term:
    if is_builtin(term, "'"):
        return _remove_primes(term.args[0])
    return map_children(term, _remove_primes)


def predicates_of(case: FailingCase, samples: Sequence[CaseSample]) -> list[Term]:
    """The predicates defined in all samples, shortest first. Subformulas of the goal are excluded."""
    values = {}
    for t in terms_in_play(case):
        worth = [s.value(t) for s in samples]
        known = [v for v in worth if not isinstance(v, Undefined)]
        if len(known) == len(worth):
            values[t] = known
        if len(values) >= _MAX_TERMS:
            break
    goal = set(_unprimed_parts(case.obligation.goal))
    out: dict[Term, None] = {}
    kinds = (_equalities(values), _comparisons(case, values), _memberships(values), _instances(case, values))
    found = dict.fromkeys(islice(chain(*kinds), _MAX_TRIED))
    for p in sorted(found, key=_size):
        if p in goal or len(out) >= _MAX_PREDICATES:
            continue
        if all(s.truth(p) is not None for s in samples):
            out[p] = None
    return list(out)


def _size(term: Term) -> int:
    return sum(1 for _ in subterms(term))


def _unprimed_parts(goal: Term) -> Iterator[Term]:
    """The parts of the goal that are about the state before, and other comparisons of the same terms.

    As a condition, these would only repeat the goal.
    """
    if is_builtin(goal, "'"):
        return
    yield goal
    if is_builtin_of(goal, ("=", "<", "<=")):
        for a, b in (goal.args, goal.args[::-1]):
            yield from (builtin(op, a, b) for op in ("=", "<"))
    if isinstance(goal, Apply):
        for arg in goal.args:
            yield from _unprimed_parts(arg)


Values = dict[Term, list[Value]]


def _kind(values: Sequence[Value]) -> type[Value] | None:
    """The common type of the values, if equations between such values are informative."""
    kinds = {type(v) for v in values}
    if len(kinds) != 1:
        return None
    kind = next(iter(kinds))
    return kind if kind in (int, Model, str, Boolean, Function) else None


def _equalities(values: Values) -> Iterator[Term]:
    kinds = {t: _kind(v) for t, v in values.items()}
    for a, b in combinations(values, 2):
        if kinds[a] is not None and kinds[a] is kinds[b] and not (_whole(a) and _whole(b)):
            yield builtin("=", a, b)
    for t, found in values.items():
        if kinds[t] is str:
            for v in list(dict.fromkeys(found))[:_MAX_STRINGS]:
                assert isinstance(v, str)
                yield builtin("=", t, Str(v))


def _whole(t: Term) -> bool:
    """Whether the term is a variable."""
    return isinstance(t, Apply) and t.op.kind is Kind.VARIABLE


def _comparisons(case: FailingCase, values: Values) -> Iterator[Term]:
    numbers = [t for t, v in values.items() if _kind(v) is int]
    for a, b in combinations(numbers, 2):
        yield builtin("<", a, b)
        yield builtin("<", b, a)
    for t in numbers:
        for n in _numerals(case):
            yield builtin("=", t, n)
            yield builtin("<", t, n)


def _numerals(case: FailingCase) -> list[Num]:
    wholes = (case.obligation.goal, *case.steps)
    found = (t for whole in wholes for t in subterms(whole) if isinstance(t, Num))
    return list(dict.fromkeys((Num(0), *found)))[:_FEWEST]


def _memberships(values: Values) -> Iterator[Term]:
    sets = [t for t, v in values.items() if all(isinstance(x, (frozenset, LazySet)) for x in v)]
    for s in sets:
        for t, found in values.items():
            members = {_sort(e) for v in values[s] if isinstance(v, frozenset) for e in v}
            if t is not s and members & {_sort(v) for v in found}:
                yield builtin("\\in", t, s)
    for s in sets:
        yield builtin("=", s, builtin("{}"))
    for a, b in combinations([s for s in sets if not _whole(s)], 2):
        if _similar_names(_base_name(a), _base_name(b)):
            yield builtin("=", builtin("\\cap", a, b), builtin("{}"))


def _sort(value: Value) -> object:
    """The sort of a value; for a model value, the set that it is named after."""
    if isinstance(value, Model):
        return value.name.rstrip("0123456789")
    if isinstance(value, FiniteFunction):
        return frozenset(pairs(value))
    return type(value)


def _instances(case: FailingCase, values: Values) -> Iterator[Term]:
    """Apply the module's state predicates, first as in the goal and action, then to other arguments."""
    for whole in (case.obligation.goal, *case.steps):
        for t in subterms(_remove_primes(whole)):
            if isinstance(t, Apply) and _is_state_predicate(t.op) and not t.free:
                yield t
    used: dict[Symbol, None] = {}
    quantified: dict[Term, None] = {}
    for whole in reached_in(case.obligation):
        for t in subterms(whole):
            if isinstance(t, Apply) and _is_state_predicate(t.op):
                used[t.op] = None
            elif isinstance(t, Bind) and t.binder in (Binder.EXISTS, Binder.FORALL) and t.free:
                quantified[t] = None
    kinds = (int, Model, str, Function)
    scalars = [t for t, v in values.items() if _kind(v) in kinds and not _whole(t)]
    for op in sorted(used, key=lambda s: (s.arity, s.name)):
        definition = case.obligation.definitions.get(op)
        if definition is not None and 0 < op.arity <= _MAX_FREE:
            whole = Apply(op, tuple(ref(p) for p in definition.params))
            yield from _instances_of(whole, scalars, loosely=op.arity <= _FEWEST - 1)
    for t in quantified:
        if not any(is_builtin(s, "'") for s in subterms(t)):
            yield from islice(_instances_of(t, [ref(s) for s in _subjects(case)]), _MAX_INSTANCES_PER_TERM)


def _is_state_predicate(op: Symbol) -> bool:
    return op.kind is Kind.DEFINED and op.level is Level.STATE
