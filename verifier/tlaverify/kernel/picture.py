"""A behaviour as plain text in a table, which a report can draw without its values."""

from msgspec import Struct


class Message(Struct, frozen=True):
    """A message that a step sends; ``sender`` and ``receiver`` are numbers of columns.

    label  the fields other than sender and receiver: ``grant, term 3``.
    """

    sender: int
    receiver: int
    text: str
    label: str


class Row(Struct, frozen=True):
    """A state and the step that leads to it.

    title     ``1. Buy(p1, s1)``.
    actor     the column of the process that takes the step; None if that is not known.
    cells     for each column, the values that the step changes; in the first row, all values.
    messages  the messages that the step sends; they are not among the changes.
    """

    title: str
    actor: int | None
    cells: tuple[tuple[str, ...], ...]
    messages: tuple[Message, ...] = ()


class Picture(Struct, frozen=True):
    """The whole behaviour.

    headline   ``SoldOnce is false after 2 steps of Spec``.
    goal       the property's name or formula, and what it says.
    text       the behaviour as lines of text, with the values of the constants.
    verdict    the text under the last row: ``SoldOnce is false``.
    final      the last values of the variables that the property reads; None if they need no repetition.
    columns    their headings; the first is empty if some variables belong to no process.
    """

    headline: str
    goal: tuple[str, str]
    columns: tuple[str, ...]
    rows: tuple[Row, ...]
    text: tuple[str, ...]
    verdict: str
    final: Row | None
