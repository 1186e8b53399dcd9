"""A behaviour as a picture: a column for each process, from top to bottom in time, messages as arrows.

The picture is one SVG element, alone in a file or in a page that can be sent to others.
"""

import textwrap
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Final

from msgspec import Struct

from tlaverify.check.session.outcome.transcript import Transcript
from tlaverify.kernel.picture import Message, Picture, Row
from tlaverify.kernel.structs import replace
from tlaverify.report.diagnostics import cut_text
from tlaverify.report.html.frame import badge, checks_section, footer, resource, whole_page
from tlaverify.report.html.markup import Html, arrowhead, tag

_CHAR_WIDTH_PX: Final = 7.85
"""The width of a letter in pixels."""
_LINE_HEIGHT_PX: Final = 18
_PAGE_LETTERS: Final = 120
"""Total width of the columns in characters. Longer values wrap."""
_MIN_COLUMN_LETTERS: Final = 36
_MIN_COLUMN_PX: Final = 104
_GAP_PX: Final = 14


class _Columns(Struct, frozen=True):
    """The left edge and the width of each column, in pixels."""

    left: tuple[int, ...]
    width: tuple[int, ...]

    def middle(self, column: int) -> int:
        return self.left[column] + self.width[column] // 2

    @property
    def end(self) -> int:
        """The width of the whole picture."""
        return self.left[-1] + self.width[-1] + _GAP_PX


def behaviour_page(run: Transcript, picture: Picture) -> str:
    """Render a page for a violated property. ``run`` describes how the violation was found."""
    shape = "A column for each process, from" if len(picture.columns) > 1 else "From"
    arrows = "; an arrow is a message" if any(row.messages for row in picture.rows) else ""
    return whole_page(
        f"{picture.headline} – verify",
        tag(
            "header",
            tag("p", tag("code", run.made.command), class_="eyebrow"),
            tag("h1", badge("refuted"), picture.headline),
            tag(
                "p", f"{shape} top to bottom in time{arrows}. Each step's changes are marked.", class_="lead"
            ),
            class_="top",
        ),
        tag("main", checks_section(run.models), *show_behaviour(picture), class_="beside"),
        footer(run, run.made.command),
    )


def show_behaviour(picture: Picture) -> tuple[Html, Html]:
    """The drawing and the whole text, for an element of the class ``beside``."""
    name, formula = picture.goal
    text = tag(
        "div",
        tag("h2", "What should hold"),
        tag("pre", f"{name} ==\n{textwrap.indent(formula, '  ')}" if name != formula else formula),
        tag("h2", "Step by step"),
        tag("pre", "\n".join(picture.text)),
    )
    return tag("div", behaviour_picture(picture), class_="wide", tabindex=0), text


def behaviour_picture(picture: Picture) -> Html:
    """The picture as an SVG element, which can also stand alone in a file."""
    steps, picture = len(picture.rows), _wrap_values(picture)
    columns = _columns(picture)
    parts: list[Html] = []
    y = 34
    for number, row in enumerate(picture.rows):
        drawn, y = _row(row, columns, y, first=number == 0, changes=0 < number < steps)
        parts += drawn
    end = y + 8
    name = cut_text(picture.verdict, int(columns.end / _CHAR_WIDTH_PX) - 4)
    lives = [
        tag("line", x1=x, y1=26, x2=x, y2=end, class_="life")
        for x in map(columns.middle, range(len(columns.left)))
    ]
    others = "shared" if len(picture.columns) > 1 else "state"
    heads = [
        tag("text", heading or others, x=columns.middle(n), y=18, class_="head")
        for n, heading in enumerate(picture.columns)
    ]
    last = [
        tag("rect", x=_GAP_PX, y=end, width=columns.end - 2 * _GAP_PX, height=28, rx=6, class_="end"),
        tag("text", name, x=columns.end // 2, y=end + 19, class_="false"),
    ]
    width, height = columns.end, end + 40
    return tag(
        "svg",
        tag("style", resource("behaviour.css")),
        arrowhead("message"),
        tag("rect", width=width, height=height, rx=8, class_="paper"),
        *lives,
        *heads,
        *parts,
        *last,
        viewBox=f"0 0 {width} {height}",
        width=width,
        height=height,
        role="img",
        class_="behaviour",
        aria_label=picture.headline,
        xmlns="http://www.w3.org/2000/svg",
    )


def _letters(picture: Picture) -> int:
    """The number of letters in a line of a column."""
    return max(_MIN_COLUMN_LETTERS, _PAGE_LETTERS // len(picture.columns))


def _wrap_values(picture: Picture) -> Picture:
    """The picture with long values on several lines, and with the final values as a row."""

    def lines(cell: Sequence[str]) -> tuple[str, ...]:
        indent = "\N{NO-BREAK SPACE}" * 2
        return tuple(*textwrap.wrap(line, _letters(picture), subsequent_indent=indent) for line in cell)

    rows = (*picture.rows, *filter(None, [picture.final]))
    return replace(picture, rows=tuple(replace(r, cells=tuple(map(lines, r.cells))) for r in rows))


def _columns(picture: Picture) -> _Columns:
    lines = [
        (heading, *(line for row in picture.rows for line in row.cells[n]))
        for n, heading in enumerate(picture.columns)
    ]
    widths = [max(_MIN_COLUMN_PX, *(_pixel_width(line) + 20 for line in own)) for own in lines]
    for message in (m for row in picture.rows for m in row.messages if abs(m.sender - m.receiver) == 1):
        for column in (message.sender, message.receiver):
            widths[column] = max(widths[column], _pixel_width(message.label[: _letters(picture)]) + 12)
    texts = (picture.verdict, *(row.title for row in picture.rows))
    titles = max(_pixel_width(text[:_PAGE_LETTERS]) for text in texts) + 4 * _GAP_PX
    missing = titles - sum(widths) - _GAP_PX * (len(widths) + 1)
    if missing > 0:
        widths = [w + missing // len(widths) + 1 for w in widths]
    left = accumulate((width + _GAP_PX for width in widths[:-1]), initial=_GAP_PX)
    return _Columns(tuple(left), tuple(widths))


def _pixel_width(text: str) -> int:
    """The width of a text in pixels."""
    return round(_CHAR_WIDTH_PX * len(text))


def _row(row: Row, columns: _Columns, y: int, first: bool, changes: bool) -> tuple[list[Html], int]:
    """The parts of a row, and the position below it."""
    out: list[Html] = []
    if not first:
        out.append(tag("line", x1=_GAP_PX, y1=y, x2=columns.end - _GAP_PX, y2=y, class_="between"))
    title = cut_text(row.title, int(columns.end / _CHAR_WIDTH_PX) - 4)
    out += [
        tag("rect", x=_GAP_PX, y=y + 4, width=_pixel_width(title) + 4, height=18, class_="paper"),
        tag("text", title, x=_GAP_PX, y=y + 17, class_="step"),
    ]
    y += 28
    if row.actor is not None:
        out.append(tag("circle", cx=columns.middle(row.actor), cy=y - 2, r=5, class_="actor"))
        y += 8
    for message in row.messages:
        out += _arrow(message, columns, y)
        y += 32
    height = max((len(lines) for lines in row.cells), default=0) * _LINE_HEIGHT_PX + 10
    for column, lines in enumerate(row.cells):
        if lines:
            out += _cell(lines, columns, column, y, "box changed" if changes else "box")
    return out, y + (height + 10 if any(row.cells) else 4)


def _cell(lines: Sequence[str], columns: _Columns, column: int, y: int, kind: str) -> Iterator[Html]:
    x = columns.left[column]
    height = len(lines) * _LINE_HEIGHT_PX + 8
    yield tag("rect", x=x, y=y, width=columns.width[column], height=height, rx=6, class_=kind)
    for n, line in enumerate(lines):
        yield tag("text", line, x=x + 9, y=y + 18 + n * _LINE_HEIGHT_PX)


def _arrow(message: Message, columns: _Columns, y: int) -> Iterator[Html]:
    start, end = columns.middle(message.sender), columns.middle(message.receiver)
    room = int(abs(end - start) / _CHAR_WIDTH_PX) - 2
    title = tag("title", message.text)
    yield tag(
        "text", title, cut_text(message.label, max(room, 8)), x=(start + end) // 2, y=y + 12, class_="said"
    )
    yield tag("line", x1=start, y1=y + 19, x2=end, y2=y + 19, class_="message", marker_end="url(#message)")
