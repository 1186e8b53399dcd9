"""Finite parts of infinite sets, for searches that cannot try all elements."""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from random import Random

from tlaverify.models.evaluate.lazy import INT, NAT, REAL, STRING, RecordSet, Sequences
from tlaverify.models.evaluate.parts import BigUnion
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import ORDER, LazySet, Value, function

_MAX_ELEMENTS = 8
_MAX_RECORDS = 10_000
_SAMPLE = 60


class Reach:
    r"""Which elements of infinite sets a search tries, as in ``x' \in Nat``.

    numbers  the elements tried for Nat and Int; None: all of them, so that these sets stay infinite.
    longest  the length of the longest sequences tried for Seq(S); None for no limit.
    strings  the elements tried for STRING; None for all.
    samples  whether only some elements of a huge finite set of records are tried.
    cut      whether only a part of a set has been searched, so that something may be missing.
    """

    __slots__ = ("cut", "longest", "numbers", "samples", "strings")

    def __init__(
        self,
        numbers: Iterable[int] | None = None,
        longest: int | None = None,
        strings: Iterable[str] | None = None,
        samples: bool = False,
    ) -> None:
        self.samples = samples
        self.numbers = None if numbers is None else frozenset[Value](numbers)
        self.longest = longest
        self.strings = None if strings is None else frozenset[Value](strings)
        self.cut = False


def within(s: Value, reach: Reach) -> Value:
    """The elements that a search tries: some of an infinite set, and by default all of a finite one."""
    if reach.samples and isinstance(s, RecordSet) and (s.size() or 0) > _MAX_RECORDS:
        reach.cut = True
        return _sample_records(s)
    if not isinstance(s, LazySet) or s.size() is not None:
        return s
    if s == STRING:
        part = reach.strings
    elif s in (NAT, INT, REAL):
        part = reach.numbers
        if part is not None and s == NAT:
            part = frozenset(n for n in part if isinstance(n, int) and n >= 0)
    elif isinstance(s, Sequences):
        reach.cut = reach.cut or reach.longest is not None
        base = within(s.base, reach)
        return Sequences(base if reach.longest is None else _extremes(tabulate(base)), reach.longest)
    elif isinstance(s, BigUnion):
        return BigUnion(tabulate(within(s.family, reach))).map(lambda member: within(member, reach))
    else:
        return s.map(lambda part: within(part, reach))
    reach.cut = reach.cut or part is not None
    return s if part is None else part


@lru_cache(16)
def _sample_records(records: RecordSet) -> Value:
    fields = {name: tabulate(values) for name, values in records.fields}
    listed = {name: ORDER.sorted(values) for name, values in fields.items() if isinstance(values, frozenset)}
    if len(listed) < len(fields):
        return records
    chance = Random(0)
    return frozenset(
        function({name: chance.choice(values) for name, values in listed.items()}) for _ in range(_SAMPLE)
    )


def _extremes(s: Value) -> Value:
    """Reduce a large set to its first two and last two elements, to limit the sequences built from it."""
    if not isinstance(s, frozenset) or len(s) <= _MAX_ELEMENTS:
        return s
    ordered: Sequence[Value] = ORDER.sorted(s)
    return frozenset((*ordered[:2], *ordered[-2:]))
