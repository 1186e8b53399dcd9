"""Diagnostics as text: the message, the place, the source line with carets, notes and hints."""

import textwrap
import unicodedata
from collections.abc import Callable, Sequence
from itertools import accumulate

from tlaverify.check.session.files import shown_place
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.escapes import as_inert, as_one_line
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.text_files import read_text

Lines = Callable[[str], Sequence[str]]
"""Returns the lines of a file, or none if it cannot be read."""

_TAB = 4
_MAX_COLUMNS = 500
_COLOURS = {"error": "31", "warning": "33", "note": "36"}


def source_lines(path: str) -> Sequence[str]:
    """The lines of a file as diagnostics count them; none if the file is not readable text."""
    try:
        text = read_text(path)
    except OSError, ValueError:
        return ()
    return text.split("\n")


def render_diagnostic(
    diagnostic: Diagnostic, lines: Lines = source_lines, width: int | None = None, colour: bool = False
) -> str:
    """The diagnostic as text for a terminal, without a final newline.

    lines   returns the source text (use a cache if many diagnostics are rendered).
    width   cut source lines around the carets to this many columns; None: the limit for files and pipes.
    colour  use ANSI colours.

    >>> render_diagnostic(Diagnostic("syntax", "no THEOREM", hints=("add one",)))
    'error[syntax]: no THEOREM\\n   = hint: add one'
    """
    code = _COLOURS[diagnostic.severity]
    gutter = max([3, *(len(str(a.place.line)) for a in diagnostic.annotations)])
    head = paint_text(f"{diagnostic.severity}[{diagnostic.code}]", f"1;{code}", colour)
    out = [f"{head}{paint_text(f': {as_inert(diagnostic.message)}', '1', colour)}"]
    previous = None
    for number, annotation in enumerate(diagnostic.annotations):
        place = annotation.place
        where = as_inert(as_one_line(f"{shown_place(place)}:{place.column}"))
        if previous != (place.path, place.line, place.column):
            out.append(f"  {paint_text('-->' if number == 0 else ':::', '1;34', colour)} {where}")
        out.extend(
            _excerpt(annotation, lines, gutter, width, code=code if number == 0 else "34", colour=colour)
        )
        previous = (place.path, place.line, place.column)
    for text in diagnostic.notes:
        out.extend(_attach_to_gutter(_wrap_note(text, width, gutter), gutter))
    for text in diagnostic.hints:
        out.extend(_attach_to_gutter(f"hint: {text}", gutter))
    return "\n".join(out)


def _wrap_note(text: str, width: int | None, gutter: int) -> str:
    """Wrap long lines of a note at the terminal's width.  Hints are not wrapped, because users copy them."""
    if width is None:
        return text
    room = max(20, width - gutter - 2)
    out: list[str] = []
    for line in text.split("\n"):
        fits = _cells(line) <= room
        out += [line] if fits else textwrap.wrap(line, room, break_long_words=False, break_on_hyphens=False)
    return "\n".join(out)


def _attach_to_gutter(text: str, gutter: int) -> list[str]:
    first, *rest = as_inert(text).split("\n")
    return [f"{' ' * gutter}= {first}", *(f"{' ' * gutter}  {line}".rstrip() for line in rest)]


def paint_text(text: str, codes: str, colour: bool) -> str:
    """The text with these ANSI codes, if ``colour`` is set."""
    return f"\x1b[{codes}m{text}\x1b[0m" if colour and text else text


def cut_text(text: str, most: int) -> str:
    """At most so many characters; the last one is "…" if something is cut off."""
    return text if len(text) <= most else f"{text[: most - 1]}…"


def _cells(text: str) -> int:
    """The number of terminal columns that the text takes."""
    spacing = (c for c in text if not unicodedata.combining(c))
    return sum(2 if unicodedata.east_asian_width(c) in "WF" else 1 for c in spacing)


def _plain(text: str) -> str:
    """Replace tabs by spaces, and other control characters by a replacement character.

    Control characters could move the terminal's cursor.
    """
    spaced = text.replace("\t", " " * _TAB)
    return "".join("\ufffd" if unicodedata.category(c) in ("Cc", "Cs") else c for c in spaced)


def _excerpt(
    annotation: Annotation, lines: Lines, gutter: int, width: int | None, code: str, colour: bool
) -> list[str]:
    place = annotation.place
    source = lines(place.path)
    if not 0 < place.line <= len(source):
        return [f"{' ' * gutter} = {as_inert(annotation.label)}"] if annotation.label else []
    text = source[place.line - 1]
    start, stop = _range(place, text)
    before, marked, after = _plain(text[:start]), _plain(text[start:stop]), _plain(text[stop:])
    before, marked, after = _fit(before, marked, after, max(12, (width or _MAX_COLUMNS) - gutter - 3))
    bar = paint_text("|", "1;34", colour)
    carets = "^" * max(1, _cells(marked))
    label = f" {as_inert(annotation.label)}" if annotation.label else ""
    return [
        f"{place.line:>{gutter}} {bar} {as_inert(before + marked + after)}".rstrip(),
        f"{'':>{gutter}} {bar} {' ' * _cells(before)}{paint_text(carets + label, code, colour)}",
    ]


def _range(place: Place, text: str) -> tuple[int, int]:
    """The columns to underline. A multi-line location is underlined to the end of its first line."""
    start = min(max(place.column - 1, 0), len(text))
    stop = place.end_column - 1 if place.end_line == place.line else len(text.rstrip())
    return start, min(max(stop, start), len(text))


def _fit(before: str, marked: str, after: str, room: int) -> tuple[str, str, str]:
    """Cut the text around the marked part so that the whole takes at most ``room`` columns."""
    if _cells(before + marked + after) <= room:
        return before, marked, after
    marked = _head(marked, max(1, room * 3 // 4))
    before = _head(before[::-1], max(1, room - _cells(marked) - min(_cells(after), room // 8)))[::-1]
    return before, marked, _head(after, room - _cells(before) - _cells(marked))


def _head(text: str, room: int) -> str:
    """The first ``room`` columns of the text; the last one is "…" if something is cut off."""
    if _cells(text) <= room:
        return text
    kept = sum(used < room for used in accumulate(map(_cells, text)))
    return f"{text[:kept]}…" if room > 0 else ""
