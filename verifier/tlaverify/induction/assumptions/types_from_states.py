"""Infer a type invariant from the reachable states of small instances, if the module has none.

The result is a conjecture.  Like the lemmas, it is only used if it is proved.

A function whose domain equals a constant set in each instance gets that domain: ``pc`` with values such as
``(p1 :> "idle" @@ p2 :> "busy")`` is in ``[Proc -> {"idle", "busy"}]``.

Numbers are in Nat or Int.  There are two exceptions: the numbers are exactly a set that the module mentions,
or they are the same few in all instances, as ``{0, 1}`` for a bit.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from operator import le
from typing import Final, NamedTuple

from tlaverify.induction.problem.formulas import list_bounds, unite
from tlaverify.induction.problem.types import (
    INDICES,
    Typing,
    extract_typing,
    make_typing,
    write_partial_functions,
)
from tlaverify.kernel.mentions import reached, reached_subterms
from tlaverify.kernel.meter import METER, SECOND
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import (
    Apply,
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
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.evaluate.values import ORDER, Boolean, FiniteFunction, Model, Value, pairs
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_SIZES: Final = (2, 3)
"""With two sizes, a set that grows with a constant differs from one that is fixed."""
_MAX_STATES: Final = 2_000
_MAX_WORK: Final = 0.2 * SECOND
"""Every goal waits for the types, and the shapes of values show early."""
_MAX_STEPS: Final = 5_000
_MAX_ANSWERS: Final = 20
"""The limits for evaluating one constant set.  A larger one, such as all messages, is of no use as a name."""
_KINDS: Final = 4
"""The largest enumeration of numbers, and the longest tuple.  More suggest a counter or a sequence."""

type Seen = tuple[int, Value]
"""A value, after the index of the instance in which it occurs."""


class _NoType(Exception):
    """The module has no name for some of the values."""


class SampledTypes(NamedTuple):
    """``is_whole``: whether all states of the instances were listed."""

    types: Mapping[Symbol, Term]
    is_whole: bool = False


def read_typing(system: TransitionSystem, declared: Mapping[Symbol, Term] | None = None) -> Typing | None:
    """The sampled types as a type invariant; None if no variable has one."""
    types = sample_types(system, declared).types
    return make_typing(types) if types else None


def sample_types(system: TransitionSystem, declared: Mapping[Symbol, Term] | None = None) -> SampledTypes:
    """For each variable, a set that contains all its values in small instances.

    declared  types from the module. A declared type, or else the set of initial values, is preferred if it
              contains all sampled values.

    A variable is left out if its values do not fit a common type, or if no instance can be listed.
    """
    instances: list[Instance] = []
    states: list[tuple[int, tuple[Value, ...]]] = []
    whole = True
    for instance in _list_instances(system):
        divisor = 2 if instances else 1  # the others mostly tell the sets apart
        try:
            end = METER.spent + _MAX_WORK / divisor
            found = instance.explore(_MAX_STATES // divisor, until=partial(_is_late, end))
        except NotExplored:
            continue
        whole = whole and found.complete and not found.cut
        states += [(len(instances), state) for state in found.states]
        instances.append(instance)
    if not instances:
        return SampledTypes({})
    sets = ConstantSets(system, instances, whole)
    types: dict[Symbol, Term] = {}
    starting = extract_typing(system, system.init, "")
    for place, variable in enumerate(system.variables):
        known = (t.get(variable) for t in (declared or {}, starting.types if starting else {}))
        named = [t for t in known if t is not None and not mentions_strings(t)]
        within = (t for t in named if _has_all(builtin("\\in", ref(variable), t), instances, states))
        try:
            term = next(within, None) or _type_values(((i, state[place]) for i, state in states), sets)
        except _NoType, RecursionError:  # values may be nested ever more deeply
            continue
        if is_builtin(term, "Nat") and not any(state[place] == 0 for _, state in states):
            term = INDICES  # sequences have no element 0
        types[variable] = term
    return SampledTypes(types, whole)


def _is_late(end: float, _: object) -> bool:
    return METER.spent > end


def _list_instances(system: TransitionSystem) -> Iterator[Instance]:
    """Instances of several sizes, and with each value of constants that are Booleans or strings."""
    seen: list[Mapping[Symbol, Value]] = []
    sizes: list[tuple[int, dict[Symbol, int]]] = [(size, {}) for size in _SIZES]
    for size, others in sizes:  # grows during the iteration
        try:
            instance = small_instances(system, size, sizes=others)[0]
        except NotExplored:
            continue
        if not seen:
            either = (c for c, v in instance.constants.items() if isinstance(v, Boolean | str))
            sizes += [(size, {c: n}) for c in either for n in (1, 2)]
            # If all constants had the same size, `1 .. Rooms` could be mistaken for `1 .. Pupils`.
            numbers = [c for c, v in instance.constants.items() if isinstance(v, int)]
            if len(numbers) > 1:
                sizes.append((size, {c: 2 + i % 3 for i, c in enumerate(numbers)}))
        if not others or instance.constants not in seen:
            yield instance
        seen.append(instance.constants)
    # Made-up constants may disable actions that the user's model takes.
    if isinstance(system, SystemWithExamples) and system.examples and system.examples not in seen:
        with suppress(NotExplored):
            yield small_instances(system, _SIZES[0], given=system.examples, explores=False)[0]


def mentions_strings(type_: Term) -> bool:
    r"""Whether the type only says that a value is a string, as ``pc \in [Proc -> STRING]`` does."""
    return any(is_builtin(t, "STRING") for t in subterms(type_))


def _has_all(
    formula: Term, instances: Sequence[Instance], states: Iterable[tuple[int, tuple[Value, ...]]]
) -> bool:
    """Whether the formula is true in all the states."""
    try:
        holds = [i.predicate(formula) for i in instances]
        return all(instances[i].call(holds[i], state) for i, state in states)
    except NotExplored:
        return False


class ConstantSets:
    """The constant sets that the module mentions, with their elements in each instance.

    whole  whether all states of the instances were listed.
    fixed  whether no constant is a number.  Then the numbers in states cannot depend on the constants.
    """

    def __init__(self, system: TransitionSystem, instances: Sequence[Instance], whole: bool) -> None:
        self.whole: Final = whole
        self.of_constant = False
        self.subtracts = _subtracts(system)
        terms = [*reached_subterms([system.init, system.next], system.own)]
        self._literals: Final = {term.value for term in terms if isinstance(term, Str)}
        self._builds_strings: Final = any(map(_builds_string, terms))
        self.fixed: Final = not any(isinstance(v, int) for i in instances for v in i.constants.values())
        self.known: Final[list[tuple[Term, tuple[frozenset[Value], ...]]]] = []
        self.single: Final[list[tuple[Term, tuple[Value, ...]]]] = []
        for term in dict.fromkeys(_list_constant_terms(system)):
            try:
                values = tuple(_evaluate_constant(i, term) for i in instances)
            except NotExplored, OutOfSteps:
                continue
            name = (Model, str) if term in [*map(ref, system.constants)] else Model
            if all(isinstance(v, frozenset) for v in values):
                self.known.append((term, tuple(v for v in values if isinstance(v, frozenset))))
            elif all(isinstance(v, name) for v in values):
                self.single.append((term, values))

    def keep_for_constant(self, is_usable: Callable[[Term], bool]) -> None:
        """Prepare for the type of a constant, which may only mention the usable terms."""
        self.of_constant, self.subtracts = True, False
        self.known[:] = [(term, sets) for term, sets in self.known if is_usable(term)]
        self.single[:] = [(term, values) for term, values in self.single if is_usable(term)]

    def find_equal(self, seen: Iterable[Seen]) -> Term | None:
        """The first constant set that equals each of the given sets in its instance."""
        wanted = list(seen)
        return next((t for t, sets in self.known if all(sets[i] == v for i, v in wanted)), None)

    def list_supersets(self, subset: Term | None) -> list[Term]:
        """The constant sets that contain this one in each instance."""
        own = [sets for term, sets in self.known if term == subset][:1]
        return [term for term, sets in self.known for parts in own if all(map(le, parts, sets))]

    def cover(self, atoms: Iterable[Seen]) -> list[Term]:
        """Sets that together contain all the given model values and strings.

        Raises _NoType if the module has no name for one of the model values, or computes one of the strings.
        """
        left = dict.fromkeys(atoms)
        out: list[Term] = []
        for term, sets in self.known:
            names_only = all(isinstance(e, (Model, str)) for s in sets for e in s)
            if names_only and any(v in sets[i] for i, v in left):
                out.append(term)
                left = dict.fromkeys((i, v) for i, v in left if v not in sets[i])
        for term, values in self.single:
            if any(values[i] == v for i, v in left):
                out.append(builtin("{}", term))
                left = dict.fromkeys((i, v) for i, v in left if values[i] != v)
        names = sorted({v for _, v in left if isinstance(v, str)})
        if any(not isinstance(v, str) for _, v in left):
            raise _NoType
        if self._builds_strings and not self._literals.issuperset(names):  # there are always further ones
            raise _NoType
        return [*out, builtin("{}", *map(Str, names))] if names else out


def _builds_string(term: Term) -> bool:
    is_joined = is_builtin(term, "\\o") and any(isinstance(part, Str) for part in term.args)
    return is_joined or (isinstance(term, Apply) and term.op.name == "ToString")


def _evaluate_constant(instance: Instance, term: Term) -> Value:
    """The value of a constant term. Raises OutOfSteps for a large set, such as that of all messages."""
    instance.allow(_MAX_STEPS, _MAX_ANSWERS)
    try:
        if not is_builtin_of(unfold_head(term, instance.definitions), ("RECSET", "[->]", "SUBSET", "\\X")):
            return instance.value(term)
        # Listing a product takes no counted steps, so its size is computed first.
        if (elements := instance.constant_elements(term, {}, _MAX_STEPS)) is None:
            raise OutOfSteps
        return frozenset(elements)
    finally:
        instance.allow(None)


def _subtracts(system: TransitionSystem) -> bool:
    """Whether a step subtracts a value in the state from a number, as in ``x' = x - y``.

    A difference that is only compared, as in ``Len(log) - head < Capacity``, does not count.
    """

    def subtracts(term: Term) -> bool:
        if is_builtin(term, "-") and level_of(term.args[1], system.definitions) is Level.STATE:
            return True
        return not is_builtin_of(term, ("<", "<=")) and any(map(subtracts, children(term)))

    return any(map(subtracts, reached([system.next], system.own)))


def _list_constant_terms(system: TransitionSystem) -> Iterator[Term]:
    """Yield the constants, the constant definitions, and the constant domains of quantifiers."""
    yield from (ref(c) for c in system.constants if not c.arity)
    own = [d for d in system.own.values() if not d.recursive]
    for definition in own:
        if not definition.params and level_of(ref(definition.symbol), system.definitions) is Level.CONSTANT:
            yield ref(definition.symbol)
    for definition in own:
        for domain in (bound.domain for bound in list_bounds(subterms(definition.body))):
            if domain and not domain.free and level_of(domain, system.definitions) is Level.CONSTANT:
                yield domain


def infer_type(seen: Iterable[Seen], sets: ConstantSets) -> Term | None:
    """A set that contains all these values."""
    try:
        return _type_values(seen, sets)
    except _NoType:
        return None


def _type_values(seen: Iterable[Seen], sets: ConstantSets) -> Term:
    sorts: dict[str, list[Seen]] = {}
    for i, value in dict.fromkeys(seen):
        sorts.setdefault(_classify(value), []).append((i, value))
    parts = [part for kind, found in sorts.items() for part in _FORMS[kind](found, sets)]
    return unite(parts) or builtin("{}")


def _classify(value: Value) -> str:
    if isinstance(value, Boolean):
        return "truth"
    if isinstance(value, int):
        return "number"
    if isinstance(value, (Model, str)):
        return "name"
    return "set" if isinstance(value, frozenset) else "function"


def _type_numbers(seen: Sequence[Seen], sets: ConstantSets) -> list[Term]:
    if sets.of_constant:
        for name, values in sets.known:
            if is_declared(name) and all(number in values[i] for i, number in seen):
                return [name]  # the model numbers its nodes
    places = sorted({i for i, _ in seen})
    found = [frozenset(number for i, number in seen if i == place) for place in places]
    if sets.whole and (known := sets.find_equal(zip(places, found, strict=True))):
        return [known]
    if sets.whole and sets.fixed and len(found) > 1 and len(set(found)) == 1 and len(found[0]) <= _KINDS:
        return [builtin("{}", *(Num(v) for v in ORDER.sorted(found[0]) if isinstance(v, int)))]
    natural = not sets.subtracts and all(isinstance(v, int) and v >= 0 for _, v in seen)
    return [builtin("Nat" if natural else "Int")]


def _type_subsets(seen: Sequence[Seen], sets: ConstantSets) -> list[Term]:
    elements = [(i, e) for i, v in seen if isinstance(v, frozenset) for e in ORDER.sorted(v)]
    return [builtin("SUBSET", _type_values(elements, sets))]


def _type_functions(seen: Sequence[Seen], sets: ConstantSets) -> list[Term]:
    tables = [(i, pairs(v)) for i, v in seen if isinstance(v, FiniteFunction)]
    values = [(i, v) for i, t in tables for v in t.values()]
    domain = sets.find_equal((i, frozenset(t)) for i, t in tables)
    names = all(t and all(isinstance(k, str) for k in t) for _, t in tables)
    if names and (domain is None or len({_classify(v) for _, v in values}) > 1):
        return _type_records(tables, sets)
    if domain is not None and (values or sets.of_constant):
        return [builtin("[->]", domain, _type_values(values, sets))]
    if any(set(t) != set(range(1, len(t) + 1)) for _, t in tables):
        keys = _type_values(((i, k) for i, t in tables for k in t), sets)
        return [write_partial_functions(builtin("SUBSET", keys), _type_values(values, sets))]
    lengths = {len(t) for _, t in tables}
    if len(lengths) == 1 and 2 <= (length := lengths.pop()) <= _KINDS:
        factors = (_type_values(((i, t[n]) for i, t in tables), sets) for n in range(1, length + 1))
        return [builtin("\\X", *factors)]
    return [builtin("Seq", _type_values(values, sets))]


def _type_records(tables: Sequence[tuple[int, Mapping[Value, Value]]], sets: ConstantSets) -> list[Term]:
    """A set of records for each combination of fields."""
    groups: dict[tuple[str, ...], list[tuple[int, Mapping[Value, Value]]]] = {}
    for i, table in tables:
        groups.setdefault(tuple(sorted(map(str, table))), []).append((i, table))
    out: list[Term] = []
    for fields, members in groups.items():
        parts: list[Term] = []
        for field in fields:
            parts += [Str(field), _type_values(((i, t[field]) for i, t in members), sets)]
        out.append(builtin("RECSET", *parts))
    return out


_FORMS: Final = {
    "truth": lambda seen, sets: [builtin("BOOLEAN")],
    "number": _type_numbers,
    "name": lambda seen, sets: sets.cover(seen),
    "set": _type_subsets,
    "function": _type_functions,
}
