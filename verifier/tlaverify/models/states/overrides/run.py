"""What a specification can see and change of a run: TLC's registers and statistics, and its output."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Final

from msgspec import Struct

from tlaverify.models.evaluate.values import (
    Function,
    NoValue,
    Order,
    Undecided,
    Unlisted,
    Value,
    function,
    to_text,
)
from tlaverify.models.states.overrides.draw import RandomChoices
from tlaverify.models.states.overrides.files import DataFiles
from tlaverify.models.states.problems import COUNTER, FAILURES, GENERATED, PRINTED, OnlyInTlc

FIXED_KEYS: Final = ("config", "duration", "exit", "pause")
"""The keys of TLCGet and TLCSet whose result is the same throughout a run."""
MAX_PRINTED: Final = 1000
"""The number of different lines that are kept.  A Print in an action can give millions."""
_STATISTICS: Final = ("diameter", "distinct", "generated", "queue")
_COMPOSITION: Final = "-Dtlc2.tool.impl.Tool.cdot"
"""The switch with which TLC composes actions.  Here that is always on."""
_NAMED: Final = "s:"
"""The prefix of a register with a name."""


class Moment(Struct, frozen=True):
    """The point of a run at which a term is evaluated.

    level  the number of states on the path to the current one.
    queue  for a look back at an expanded state, the length of the queue just after it; None for the present.
    """

    level: int
    queue: int | None = None


class TlcRun:
    """The surroundings of an instance.  All methods raise Unlisted for a value that only TLC knows.

    like_tlc  whether this is the run of a TLC model.  Any other prints and stores nothing.
    """

    def __init__(self, order: Order, like_tlc: bool) -> None:
        self.order: Final = order
        self.departures: Final[dict[str, None]] = {}
        """As in ``Instance``."""
        self.like_tlc: Final = like_tlc
        self.dice: Final = RandomChoices(order, self.departures)
        self.files = DataFiles()
        self.config: dict[Value, Value] = {}
        self.statistics: Callable[[], dict[Value, Value]] = dict
        self.moment: Moment | None = None
        self.registers: dict[Value, Value | None] = {}
        """None stands for a value that only TLC knows, such as JavaTime."""
        self.printed: dict[str, None] = {}
        """Each line once.  How often it would be printed depends on the caches."""
        self.is_observed = False
        """Whether a register or a statistic was read, so that another exploration would see other values."""
        self.only_shows_texts = False
        """Whether no check can depend on a result of ToString or ToJson (``texts.py``)."""
        self.ranked: dict[tuple[Path, object], bool] = {}
        """For each file that was read, with its format: whether it has added strings to ``order``."""
        self._counters: set[Value] = set()
        self._read_for_set: list[Value] | None = None

    @contextmanager
    def at(self, moment: Moment) -> Iterator[None]:
        before, self.moment = self.moment, moment
        try:
            yield
        finally:
            self.moment = before

    def at_next_level(self, find: Callable[[], Any]) -> Any:
        """Evaluate a primed term."""
        if self.moment is None:
            return find()
        with self.at(Moment(self.moment.level + 1, self.moment.queue)):
            return find()

    @contextmanager
    def without_effects(self) -> Iterator[None]:
        """Undo what terms store, print and write inside the ``with``.  TLC would not have evaluated them."""
        saved = self.registers, self.printed, self.files.written, self.statistics
        self.registers, self.printed = dict(self.registers), {}
        self.files.written = dict(self.files.written)
        try:
            yield
        finally:
            self.registers, self.printed, self.files.written, self.statistics = saved

    def get(self, key: Value) -> Value:
        """``TLCGet(key)``."""
        if key == "level" and self.moment is not None:
            return self.moment.level
        if key == "queue" and self.moment is not None and self.moment.queue is not None:
            return self.moment.queue
        if key == "duration" and self.like_tlc:
            return 0  # no verdict may depend on the speed of the machine
        if key == _COMPOSITION and self.like_tlc:
            return "true"
        if key == "config" and self.config:
            return function(self.config)
        self._observe(key)
        if key in _STATISTICS:
            return self.get_field("stats", key)
        if key == "stats" and (statistics := self.statistics()):
            return function(statistics)
        if key in ("all", "all:named"):  # a sequence with the value of each worker
            wanted = int if key == "all" else str
            return function({k: (self.get(k),) for k in self.registers if type(k) is wanted})
        if not _is_register(key):
            raise _unsupported(key)
        if key not in self.registers:
            raise Unlisted(f"TLCGet({to_text(key)}) reads a register that no TLCSet has written")
        if self._read_for_set is not None:
            self._read_for_set.append(key)
        elif key in self._counters:
            self.departures[COUNTER] = None
        if (value := self.registers[key]) is None:
            raise _unsupported(key)
        return value

    def _observe(self, key: Value) -> None:
        looks_back = self.moment is not None and self.moment.queue is not None
        if looks_back or not self.like_tlc:
            raise _unsupported(key)
        self.is_observed = True

    def get_field(self, key: str, field: Value) -> Value:
        """``TLCGet(key).field``.  TLC has more fields, so a missing one is no error of the specification."""
        record = self.get(key)
        if not isinstance(record, Function) or field not in record:
            raise OnlyInTlc(f"TLCGet({to_text(key)}).{field} depends on the run of TLC")
        if field == "generated":
            self.departures[GENERATED] = None
        return record[field]

    def get_or_default(self, key: Value, default: Value) -> Value:
        self._observe(key)
        return default if _is_register(key) and key not in self.registers else self.get(key)

    def store(self, key: Value, find: Callable[[], Value]) -> bool:
        """``TLCSet(key, value)``.  The exploration neither ends nor pauses on request."""
        if not self.like_tlc:
            return True
        if not _is_register(key):
            if key not in ("exit", "pause") and not str(key).startswith("-D"):
                raise Unlisted(f"TLCSet cannot write {to_text(key)}")
            self._describe(find)
            return True
        outer, self._read_for_set = self._read_for_set, []
        try:
            self.registers[key] = _value_if_known(find)
            if self._read_for_set and key not in self._counters and not self._is_idempotent(key, find):
                self._counters.add(key)
        finally:
            self._read_for_set = outer
        return True

    def _is_idempotent(self, key: Value, find: Callable[[], Value]) -> bool:
        """Whether repeating the latest TLCSet would change nothing, as for a maximum or a union."""
        first, self._read_for_set = self._read_for_set or [], []
        with self.without_effects(), suppress(*FAILURES):
            # Without a second read, the old value has come from a LET.
            return {*first} == {key} and find() == self.registers[key] and {*self._read_for_set} == {key}
        return False

    def get_and_set(self, key: Value, op: Callable[..., Value], operand: Value, default: Value) -> Value:
        old = self.get_or_default(key, default)
        self.store(key, lambda: op(self.get_or_default(key, default), operand))
        return old

    def print_true(self, find: Callable[[], Value]) -> bool:
        """``PrintT(value)``."""
        if self.like_tlc:
            self.add_line(self._describe(find))
        return True

    def print_and_return(self, find: Callable[[], Value], result: Value) -> Value:
        """``Print(value, result)``."""
        if self.like_tlc:
            self.add_line(f"{self._describe(find)}  {to_text(result)}")
        return result

    def add_line(self, line: str) -> None:
        if len(self.printed) <= MAX_PRINTED:
            self.printed[line] = None

    def _describe(self, find: Callable[[], Value]) -> str:
        """The text of a value on which no verdict depends, so that its departures from TLC do not count."""
        harmless = {PRINTED, COUNTER, GENERATED} - self.departures.keys()
        value = _value_if_known(find)
        for departure in harmless:
            self.departures.pop(departure, None)
        return "(a value that only TLC knows)" if value is None else to_text(value)

    def to_string(self, value: Value) -> str:
        if not _has_one_text(value):
            self.note_ambiguous_text(value)
        return to_text(value)

    def call_for_output(self, write: Callable[[Value], str], value: Value) -> str:
        """Call ToString or ToJson for a message, in a model that computes with other texts."""
        before, self.only_shows_texts = self.only_shows_texts, True
        try:
            return write(value)
        finally:
            self.only_shows_texts = before

    def note_ambiguous_text(self, value: Value) -> None:
        """Allow a text that may differ from TLC's, but only as output."""
        if not self.only_shows_texts:
            raise Unlisted(
                f"TLC's text for {to_text(value)} depends on how the value was built; "
                "use such a text only in Print, Assert or an ALIAS"
            )
        self.departures[PRINTED] = None


def _is_register(key: Value) -> bool:
    return (type(key) is int and key >= 0) or (type(key) is str and key.startswith(_NAMED))


def _unsupported(key: Value) -> Unlisted:
    return OnlyInTlc(f"TLCGet({to_text(key)}) depends on the run of TLC")


def _value_if_known(find: Callable[[], Value]) -> Value | None:
    """Raise the error of an undefined value, but return None for one such as JavaTime."""
    try:
        return find()
    except NoValue, Undecided:
        raise
    except Unlisted:
        return None


def _has_one_text(value: Value) -> bool:
    """Whether TLC prints the value in one way only.  It may print ``{1, 2}`` as ``1..2``, for example."""
    if isinstance(value, tuple):
        return all(map(_has_one_text, value))
    return not isinstance(value, frozenset | Function)
