"""The nodes of a tree of steps.  This file does not import the parser, so that stored reports load fast."""

from collections.abc import Iterator

from msgspec import Struct

from tlaverify.kernel.sequent import Place


class StepOutline(Struct, frozen=True):
    """A theorem or step.

    id        ``Module!Theorem`` or ``Module!Theorem!<1>2``.
    name      the last part of the id: the theorem's name, ``<1>2``, ``<1>#3``, ``<1>QED``.
    alias     the label of a named QED step, which is a second name for it.
    keyword   LEMMA, THEOREM ... for a theorem; SUFFICES, CASE, PICK, QED ... for a step, "" for an assertion.
    head      the place of its statement, without the proof; for a step, it begins at ``<1>2``.
    place     the place of the statement with its proof.
    """

    id: str
    name: str
    keyword: str
    head: Place
    place: Place
    alias: str | None = None
    children: tuple[StepOutline, ...] = ()

    @property
    def last_line(self) -> int:
        """The last line with text.  A place that ends in the first column does not cover that line."""
        place = self.place
        return place.end_line - (place.end_column <= 1 and place.end_line > place.line)

    def walk(self) -> Iterator[StepOutline]:
        """This node and all nodes below it, in the order of the text."""
        yield self
        for child in self.children:
            yield from child.walk()


def theorem_id(name: str) -> str:
    """The theorem of a step's or an obligation's name: ``M!T`` of ``M!T!<1>2/goal``."""
    return "!".join(name.split("/")[0].split("!")[:2])
