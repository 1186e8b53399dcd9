"""Choose values for the constants of a small instance such that the ASSUMEs hold.

The sort of a constant (set, element, number, family of sets ...) follows from its uses (``sorts.py``,
``uses.py``), from a TLC configuration (``modelled.py``) and from the ASSUMEs.  ``candidates.py`` lists values
of this sort.  The search tries them in turn, and evaluates each ASSUME as soon as all its constants have
values.

Constant operators that have no definition get a simple one.
"""

import itertools
from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from math import inf
from typing import Final
from weakref import WeakKeyDictionary

from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.meter import METER, SECOND
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Num, Symbol, Term, builtin, ref
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import ORDER, Value
from tlaverify.models.states.constants.assumed import AssumedConstraints, Constants
from tlaverify.models.states.constants.candidates import Candidates
from tlaverify.models.states.constants.modelled import SystemWithExamples, with_examples
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem

SIZES: Final = (2, 3)
"""The numbers of elements in the constant sets of small instances.

Two show most races, and quorums that differ from the whole set need three.
"""
_MAX_CHECKS: Final = 10_000
_UNDECIDED_COST: Final = 100
"""Cost of an undecided ASSUME against ``_MAX_CHECKS``: the evaluator may have used all its steps on it."""
_MAX_WORK: Final = 2 * SECOND
"""If a choice fails so slowly, a set is too large, and the next choice will fail, too."""
MAX_EXAMPLE_WORK: Final = SECOND // 4
"""A search that needs no states ends much sooner, or lists the relations on a set in vain."""
_MAX_CHOICES: Final = 20
_PROBE_STATES: Final = 200
"""A choice of constants is accepted if this many states can be explored without an error."""
_CHOICE_CACHE: Final[WeakKeyDictionary[TransitionSystem, dict[Hashable, list[Constants]]]] = (
    WeakKeyDictionary()
)
"""Cache of the chosen constants, keyed by system and by the other arguments of ``small_instances``."""
_ACCEPTED: Final[WeakKeyDictionary[TransitionSystem, set[Hashable]]] = WeakKeyDictionary()
"""The choices that have passed their probe.  Different arguments often lead to the same constants."""

_DEFAULT_BODIES: Final[dict[str, Term]] = {
    "Boolean": builtin("TRUE"),
    "integer": Num(1),
    "set": builtin("{}"),
}


def small_instances(
    system: TransitionSystem,
    size: int,
    given: Constants | None = None,
    sizes: Mapping[Symbol, int] | None = None,
    *,
    explores: bool = True,
    is_patient: bool = False,
) -> tuple[Instance, ...]:
    """Instances with small constants under which no ASSUME is false: sets have ``size`` elements.

    given  the constants whose values are already known.
    sizes  other sizes for single constants: the number of elements of a set, or the value of a number.  For a
           constant with few possible values, it says which value comes first.
    explores  whether to prefer constants whose states can be explored.  If not, there is one instance.
    is_patient  whether the search for that one instance may take as long as one that explores.

    A family of sets, such as quorums, is chosen in two ways.  The first instance has the largest family that
    treats all elements alike.  In the second instance, all sets of the family share one element.

    States have ``size`` values from Nat and Int, and sequences of at most this length.  Raises NotExplored if
    no values satisfy the ASSUMEs, or if the states cannot be explored for any of them.
    """
    known = _CHOICE_CACHE.setdefault(system, {})
    key = size, tuple((given or {}).items()), tuple((sizes or {}).items()), explores, is_patient
    if known.get(key):
        return tuple(_with(with_operators(system), constants, size) for constants in known[key])
    chooser = _Chooser(with_operators(system), size, given or {}, sizes or {})
    if explores:
        found = _instances(chooser)
    elif key not in known:  # a search that fails takes longest, so it is not repeated
        chooser.deadline = METER.spent + (_MAX_WORK if is_patient else MAX_EXAMPLE_WORK)
        found = tuple(_with(chooser.system, first, size) for first in itertools.islice(chooser.choose(()), 1))
    else:
        found = ()
    known[key] = [instance.constants for instance in found]
    if not found:
        raise chooser.refuse()
    return found


def _with(system: TransitionSystem, constants: Constants, size: int) -> Instance:
    names = system.names if isinstance(system, SystemWithExamples) else ()
    return Instance(
        system, constants, reach=Reach(range(size) or None, size, samples=True), names=names, in_order=True
    )


def _instances(chooser: _Chooser) -> tuple[Instance, ...]:
    first = _instance(chooser, ())
    with suppress(NotExplored):
        if chooser.families and (second := _instance(chooser, chooser.families)).constants != first.constants:
            return first, second
    return (first,)


def are_satisfiable(system: TransitionSystem) -> bool:
    """Whether the search finds small constants under which no ASSUME is false."""
    return any(True for _ in _Chooser(with_operators(system), 2, {}, {}).choose(()))


def _instance(chooser: _Chooser, centred: Sequence[Symbol]) -> Instance:
    """The first instance whose states can be explored and that has more than one state.

    Other values may apply a function outside its domain, or allow no step.  If every choice has a single
    state, the first choice is taken.
    """
    refused: NotExplored | None = None
    still: Instance | None = None
    end = METER.spent + _MAX_WORK
    accepted = _ACCEPTED.setdefault(chooser.system, set())
    for constants in itertools.islice(chooser.choose(centred), _MAX_CHOICES):
        if METER.spent > end and (still or refused):
            break
        instance = _with(chooser.system, constants, chooser.size)
        choice = chooser.size, frozenset(constants.items())
        try:
            if choice in accepted or len(instance.explore(_PROBE_STATES).states) > 1:
                accepted.add(choice)
                return instance
            still = still or instance
        except NotExplored as error:
            refused = refused or error
    if still is not None:
        return still
    raise refused or chooser.refuse()


class _Chooser:
    """Chooses values for the constants.

    families  the constants whose elements are subsets of another constant.
    deadline  the meter's value at which the search ends.
    """

    def __init__(
        self, system: TransitionSystem, size: int, given: Constants, sizes: Mapping[Symbol, int]
    ) -> None:
        self.system, self.size, self._given = system, size, given
        self._assumed = AssumedConstraints(system)
        self._candidates = Candidates(system, self._assumed, size, sizes)
        self._atoms = system.atoms if isinstance(system, SystemWithExamples) else {}
        examples = system.examples if isinstance(system, SystemWithExamples) and not given else {}
        whole = examples and all(c in examples for c in self._open())
        self._model = {**examples, **self._atoms} if whole else None  # if no smaller constants are found
        self._left = _MAX_CHECKS // 10 if whole else _MAX_CHECKS
        self._centred: Sequence[Symbol] = ()
        self.deadline = inf
        self.families = tuple(c for c in self._open() if self._candidates.base(c) is not None)

    def choose(self, centred: Sequence[Symbol]) -> Iterator[Constants]:
        """Yield values for all constants; in each family in ``centred``, all sets share one element."""
        self._centred = centred
        order = sorted(self._open(), key=self._candidates.rank)
        for zero in (False, True):  # a number is zero only if no other value works
            self._candidates.zero = zero
            for found in self._search(order, {**self._atoms, **self._given}):
                yield {c: found[c] for c in (*self.system.constants, *self._atoms) if c in found}
        if self._model is not None and all(self._holds(c, self._model) for c in order):
            yield self._model

    def _open(self) -> list[Symbol]:
        return [c for c in self.system.constants if c not in self._given and not c.arity]

    def refuse(self) -> NotExplored:
        """The error to raise if there are no values."""
        names = ", ".join(c.name for c in self._open())
        why = f"no small values for {names} satisfy the ASSUMEs"
        hint = "give the constants values in a TLC configuration beside the module"
        return NotExplored(why, self.system.place, (hint,))

    def _search(self, order: Sequence[Symbol], chosen: dict[Symbol, Value]) -> Iterator[Constants]:
        if not order:
            yield chosen
            return
        first, *rest = order
        for value in self._values(first, chosen):
            if self._left <= 0 or METER.spent > self.deadline:
                return
            self._left -= 1
            now = {**chosen, first: value}
            if self._holds(first, now):
                yield from self._search(rest, now)

    def _holds(self, new: Symbol, chosen: Constants) -> bool:
        """Whether no ASSUME about the new constant is false. Skips those with unassigned constants."""
        for holds in self._assumed.verdicts(new, chosen):
            self._left -= 1 if holds is not None else _UNDECIDED_COST
            if holds is False:
                return False
        return True

    def _values(self, symbol: Symbol, chosen: Constants) -> Iterator[Value]:
        base = self._candidates.base(symbol) if symbol in self.families else None
        if base is not None and isinstance(chosen.get(base), frozenset):
            yield from self._family(symbol, chosen, chosen[base])
        yield from self._candidates.of(symbol, chosen)

    def _family(self, symbol: Symbol, chosen: Constants, base: Value) -> Iterator[Value]:
        """Choose the largest family that is symmetric in the elements of ``base`` and satisfies the ASSUMEs.

        If an ASSUME relates the family to another, unassigned family, try the majorities first: the largest
        family could force the other to be empty.
        """
        assert isinstance(base, frozenset)
        elements = ORDER.sorted(base)
        if symbol in self._centred:
            rest = [c for n in range(len(elements)) for c in itertools.combinations(elements[1:], n)]
            yield frozenset(frozenset((elements[0], *c)) for c in rest)
            return
        if self._assumed.related(symbol) & set(self.families) - chosen.keys():
            half = len(elements) // 2 + 1
            yield frozenset(s for n in range(half, len(elements) + 1) for s in _subsets(elements, n))
        family: frozenset[Value] = frozenset()
        for n in range(len(elements), -1, -1):
            more = family | set(_subsets(elements, n))
            if self._holds(symbol, {**chosen, symbol: frozenset(more)}):
                family = more
        if family:
            yield frozenset(family)


def _subsets(elements: Sequence[Value], size: int) -> Iterator[Value]:
    return map(frozenset, itertools.combinations(elements, size))


def with_operators(system: TransitionSystem) -> TransitionSystem:
    """Add a simple definition for each constant operator without one.

    The value is TRUE for a predicate, 1 for a number, the empty set for a set, and else the first argument.
    """
    known = system if isinstance(system, SystemWithExamples) else with_examples(system)
    missing = [c for c in system.constants if c.arity and c not in known.operators]
    if not missing:
        return system
    sorts = sorts_of(system)
    made = {}
    for symbol in missing:
        params = tuple(placeholder(f"p{i}") for i in range(1, symbol.arity + 1))
        made[symbol] = Definition(symbol, params, _DEFAULT_BODIES.get(sorts.of(symbol).shape, ref(params[0])))
    return with_examples(known, operators={**known.operators, **made})
