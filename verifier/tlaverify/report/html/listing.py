"""A module's text; each line shows the verdict of the innermost step that contains it."""

import re
from collections.abc import Iterator, Mapping
from typing import Final

from tlaverify.check.session.outcome.transcript import CheckedModule, CheckedStep
from tlaverify.language.syntax.blank import comment_end
from tlaverify.language.syntax.operators import RESERVED
from tlaverify.report.html.frame import sign
from tlaverify.report.html.markup import Html, join, tag

_TOKEN: Final = re.compile(
    r'(?P<string>"(?:[^"\\\n]|\\[^\n])*")|(?P<comment>\\\*[^\n]*)|(?P<block>\(\*)'
    r"|(?P<label><\d+>[\w.*]*)|(?P<rule>-{4,}|={4,})|(?P<word>[A-Za-z_]\w*)"
)


def listing(module: CheckedModule, number: int, anchors: Mapping[str, str]) -> Html:
    """The text of module ``number`` of the report, with numbered lines.

    anchors  for each step's id, the anchor of its place in the proof tree.
    """
    lines = module.text.split("\n")
    if not lines[-1]:
        lines.pop()
    cover = _innermost(module, len(lines))
    starts = {step.head.line: step for step in reversed(_list_checked_steps(module))}
    coloured = _colour_lines(module.text, len(lines))
    rows = []
    for at, body in enumerate(coloured, 1):
        step = cover.get(at)
        begun = starts.get(at)
        mark = _mark(begun, anchors[begun.id]) if begun is not None else tag("span", class_="mark")
        verdict = f" v-{step.verdict}" if step is not None else ""
        rows.append(
            tag(
                "span",
                mark,
                tag("span", body, class_="text"),
                class_=f"line{verdict}",
                id=f"m{number}-L{at}",
                data_n=at,
            )
        )
    return tag("code", *rows)


def _mark(step: CheckedStep, anchor: str) -> Html:
    label = f"{step.verdict}: {step.title}"
    return tag("a", sign(step.verdict), class_="mark", href=f"#{anchor}", aria_label=label, title=label)


def _list_checked_steps(module: CheckedModule) -> list[CheckedStep]:
    """The steps with checked obligations, outer ones before inner ones."""
    return [step for theorem in module.theorems for step in theorem.root.walk() if step.verdict]


def _innermost(module: CheckedModule, last: int) -> dict[int, CheckedStep]:
    """Map each line of a proof to the innermost step that covers it."""
    cover: dict[int, CheckedStep] = {}
    for step in _list_checked_steps(module):
        place = step.place
        end = place.end_line - 1 if place.end_column <= 1 else place.end_line
        for line in range(place.line, min(end, last) + 1):
            cover[line] = step
    return cover


def _colour_lines(text: str, count: int) -> Iterator[Html]:
    """The lines, with markup for comments, strings, keywords and step names."""
    lines: list[list[str]] = [[]]
    for kind, piece in _pieces(text):
        for n, part in enumerate(piece.split("\n")):
            if n:
                lines.append([])
            if part:
                lines[-1].append(tag("span", part, class_=kind) if kind else part)
    return (join(parts) for parts in lines[:count])


def _pieces(text: str) -> Iterator[tuple[str, str]]:
    """Split the text into pieces with their CSS classes.  An unclosed comment extends to the end."""
    at = 0
    while (match := _TOKEN.search(text, at)) is not None:
        kind, end = match.lastgroup or "", match.end()
        if kind == "block":
            kind, end = "comment", comment_end(text, match.start()) or len(text)
        elif kind == "word":
            kind = "keyword" if match.group() in RESERVED else ""
        yield "", text[at : match.start()]
        yield kind, text[match.start() : end]
        at = end
    yield "", text[at:]
