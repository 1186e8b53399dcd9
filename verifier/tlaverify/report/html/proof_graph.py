"""Draw the proof graph: the conjuncts of an invariant in one column, with arcs to their supporting lemmas.

One column is readable on a phone and on a wide screen, however many lemmas there are.
"""

from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from tlaverify.kernel.words import plural
from tlaverify.report.html.markup import Html, arrowhead, tag

_ROW_HEIGHT_PX: Final = 46
"""The distance between two parts in pixels."""
_MIN_ARC_PX: Final = 20
"""The width of an arc to the next part.  Arcs to later parts are wider, up to ``_MAX_ARC_PX``."""
_MAX_ARC_PX: Final = 96
_CHAR_WIDTH_PX: Final = 7.9
"""An estimate, because the page is laid out without a browser that could measure the text."""


class GraphNode(Struct, frozen=True):
    """The property or a lemma, with its formula as TLA+ text.

    sentence  what it says in plain English; empty if it has no simple sentence.
    """

    name: str
    formula: str
    sentence: str = ""


class Need(Struct, frozen=True):
    """Without ``lemma``, a step of ``action`` could make ``part`` false.  ``action`` is "" if unknown."""

    part: str
    lemma: str
    action: str


class LemmaDiagram(Struct, frozen=True):
    """An inductive proof graph.

    parts  the property first; each lemma follows the first part that needs it.
    """

    parts: tuple[GraphNode, ...]
    needs: tuple[Need, ...]


def graph_section(graph: LemmaDiagram) -> Html:
    """The section of the page: the picture, and the formula and purpose of each part."""
    lemmas = len(graph.parts) - 1
    if lemmas:
        make = "makes" if lemmas == 1 else "make"
        words = f"{plural(lemmas, 'lemma')} {make} {graph.parts[0].name} inductive"
        lead = f"{words}. Arrows point from each part to the parts needed to preserve it."
    else:
        lead = f"{graph.parts[0].name} is inductive by itself."
    return tag(
        "section",
        tag("h2", "Why it holds"),
        tag("p", lead, class_="lead"),
        tag("div", _picture(graph), _list(graph), class_="graph"),
        id="graph",
    )


def _picture(graph: LemmaDiagram) -> Html:
    row = {part.name: _ROW_HEIGHT_PX // 2 + _ROW_HEIGHT_PX * i for i, part in enumerate(graph.parts)}
    needs = [n for n in graph.needs if n.part in row and n.lemma in row]
    gutter = max((_reach(row[n.part], row[n.lemma]) for n in needs), default=0) + 12
    widest = max(len(p.name) for p in graph.parts)
    actions = {name: _name_excluded_actions(graph, name) for name in row}
    widest = max(widest, *(round(0.87 * (len(text) + 6)) for text in actions.values()))
    width, height = round(gutter + 22 + _CHAR_WIDTH_PX * widest), _ROW_HEIGHT_PX * len(row)
    arcs = [_arc(n, row, gutter) for n in needs]
    nodes = []
    for i, (name, y) in enumerate(row.items()):
        purpose = f"stops {actions[name]}" if actions[name] else ""
        nodes += [
            tag("circle", cx=gutter, cy=y, r=5, class_="goal" if i == 0 else "lemma"),
            tag("text", name, x=gutter + 13, y=y + (0 if purpose else 5), class_="name"),
            tag("text", purpose, x=gutter + 13, y=y + 15, class_="stops") if purpose else None,
        ]
    words = f"Proof graph: {'; '.join(map(_words, needs)) or 'no lemma is needed'}"
    return tag(
        "svg",
        arrowhead("arrow"),
        *arcs,
        *nodes,
        viewBox=f"0 0 {width} {height}",
        width=width,
        height=height,
        role="img",
        aria_label=words,
        xmlns="http://www.w3.org/2000/svg",
    )


def _name_excluded_actions(graph: LemmaDiagram, lemma: str) -> str:
    return ", ".join(dict.fromkeys(n.action for n in graph.needs if n.lemma == lemma and n.action))


def _reach(start: int, end: int) -> int:
    return min(_MAX_ARC_PX, _MIN_ARC_PX + 9 * (abs(end - start) // _ROW_HEIGHT_PX - 1))


def _arc(need: Need, row: dict[str, int], x: int) -> Html:
    """An arc on the left to a later part; a dashed one to an earlier part."""
    start, end = row[need.part], row[need.lemma]
    out = x - 6 - _reach(start, end) * 4 / 3
    path = f"M{x - 6} {start}C{out:.0f} {start} {out:.0f} {end} {x - 8} {end}"
    return tag(
        "path",
        tag("title", _words(need)),
        d=path,
        class_="down" if end > start else "up",
        marker_end="url(#arrow)",
    )


def _words(need: Need) -> str:
    return f"{need.part} needs {need.lemma}" + (f" against {need.action}" if need.action else "")


def _list(graph: LemmaDiagram) -> Html:
    def reasons(name: str) -> Iterator[Html]:
        for need in graph.needs:
            if need.lemma == name:
                against = f" against {need.action}" if need.action else ""
                yield tag("li", f"for {need.part}{against}")

    return tag(
        "ol",
        *(
            tag(
                "li",
                tag("h3", part.name),
                tag("p", f"{part.sentence[0].upper()}{part.sentence[1:]}.") if part.sentence else None,
                tag("pre", part.formula),
                tag("ul", *reasons(part.name)) if any(n.lemma == part.name for n in graph.needs) else None,
            )
            for part in graph.parts
        ),
    )
