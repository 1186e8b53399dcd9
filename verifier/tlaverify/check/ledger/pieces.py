r"""Find the changed line of a definition, although a ledger does not have its old text.

The text is cut before each connective and comma, and the ledger has a short digest of each piece::

    Send(m) == /\ m \notin sent /\ sent' = sent \cup {m}
    |          |                |

Comments and layout do not count.  The digests only place a mark, so no verdict depends on them.
"""

import re
from base64 import urlsafe_b64encode
from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
from difflib import SequenceMatcher
from hashlib import sha256
from itertools import pairwise
from typing import Final

from tlaverify.check.ledger.model import DefinitionPiece, DefinitionRecord
from tlaverify.kernel.diagnostic import Annotation
from tlaverify.kernel.sequent import Place
from tlaverify.language.syntax.blank import Blanked

_CHANGED: Final = "this has changed"
_LETTERS: Final = 2
"""Of one digest.  One changed piece in 4,096 then looks like the old one, and the mark is at the head."""
_CUT: Final = re.compile(
    r'"(?:[^"\\]|\\.)*"'
    r"|(/\\|\\/|(?<!<)=>|[\u2227\u2228\u21d2\u25a1]|\[\]|\b(?:THEN|ELSE|IN)\b)"
    r"|(==|\u225c|,|:(?![:>=]))"
)
"""A string, a word that begins a piece, or one that ends a piece."""


def cut_definition(text: Blanked, place: Place) -> tuple[DefinitionPiece, ...]:
    """The pieces of the definition at this place of the text."""
    if place.end_line > len(text.starts):  # the translation of an algorithm may not be in the file
        return ()
    start = _find_offset(text, place.line, place.column)
    end = _find_offset(text, place.end_line, place.end_column)
    found = _CUT.finditer(text.text, start, end)
    cuts = [start, *(m.start() if m[1] else m.end() for m in found if m[1] or m[2]), end]
    pieces = []
    for first, last in pairwise(cuts):
        if code := text.text[first:last].lstrip():
            span = text.span(last - len(code), last - len(code) + len(code.partition("\n")[0].rstrip()))
            digest = urlsafe_b64encode(sha256(ascii("".join(code.split())).encode()).digest())
            pieces.append(DefinitionPiece(digest[:_LETTERS].decode(), text.source.place(span)))
    return tuple(pieces)


def _find_offset(text: Blanked, line: int, column: int) -> int:
    columns = text.tabs.get(line)
    return text.starts[line - 1] + (bisect_left(columns, column - 1) if columns else column - 1)


def join_digests(pieces: Sequence[DefinitionPiece]) -> str:
    """What the ledger keeps."""
    return "".join(piece.digest for piece in pieces)


def mark_changes(
    names: Iterable[str],
    listed: Iterable[DefinitionRecord],
    places: Mapping[str, Place],
    pieces: Mapping[str, Sequence[DefinitionPiece]],
) -> dict[str, Annotation]:
    """A mark for each of the changed definitions ``names`` that still exists; for a new one, at its head."""
    old = {record.definition: record.pieces for record in listed}
    return {
        name: _mark_piece(old.get(name, ""), pieces.get(name, ())) or mark_head(places[name])
        for name in names
        if name in places
    }


def mark_head(place: Place) -> Annotation:
    return Annotation(first_line(place), _CHANGED)


def first_line(place: Place) -> Place:
    """The beginning of a place that spans several lines."""
    if place.line == place.end_line:
        return place
    return Place(place.path, place.line, place.column, place.line, place.column + 1)


def _mark_piece(listed: str, pieces: Sequence[DefinitionPiece]) -> Annotation | None:
    """The first piece that the ledger does not list, or else one beside a piece that is gone."""
    old = [listed[at : at + _LETTERS] for at in range(0, len(listed), _LETTERS)]
    if not old or not pieces:
        return None
    edits = SequenceMatcher(None, old, [piece.digest for piece in pieces], autojunk=False).get_opcodes()
    for kind, _, _, at, _ in edits:
        if kind in ("replace", "insert"):
            return Annotation(pieces[at].place, _CHANGED)
    for at in (at for kind, _, _, at, _ in edits if kind == "delete"):
        if at < len(pieces):
            return Annotation(pieces[at].place, "something before this was removed")
        return Annotation(pieces[-1].place, "something after this was removed")
    return None
