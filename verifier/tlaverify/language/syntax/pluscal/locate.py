"""Find the algorithm, its options and its translation in the text of a file."""

import re
from functools import lru_cache
from itertools import pairwise
from typing import Final

from msgspec import Struct

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.blank import comment_end
from tlaverify.language.syntax.source import Source

_ALGORITHM: Final = re.compile(r"--(fair\s+)?algorithm\b")
_HEAD: Final = re.compile(
    r"\s+\w+\s*(?:\{|\(\*|\\\*|\n|\b(?:variables?|define|macro|procedure|process|fair|begin)\b)"
)
"""What follows the word in an algorithm, but hardly in a sentence about one."""
_BEGIN: Final = re.compile(r"^(?:[^\w\n]*|.*\*\)[ \t]*\\\*+ *)BEGIN +TRANSLATION", re.MULTILINE)
_END: Final = re.compile(r"^[^\w\n]*END +TRANSLATION", re.MULTILINE)
_MARKER: Final = re.compile(r"BEGIN +TRANSLATION|END +TRANSLATION")
_TRANSLATED: Final = re.compile(r"^vars *(?:==|≜).*?^Init *(?:==|≜)", re.MULTILINE | re.DOTALL)
_OPTIONS: Final = re.compile(r"PlusCal(?<!\wPlusCal)\s+options\s*\(([^)]*)\)")
_FAIRNESS: Final = ("wf", "sf", "wfNext", "nof")
_SWITCHES: Final = (*_FAIRNESS, "termination", "label", "noDoneDisjunct", "nocfg")
_VALUES: Final = {"labelRoot": r"\w+", "version": r"1\.\d+", "lineWidth": r"\d+"}
OPTIONS: Final = (*_SWITCHES, *_VALUES)
_OUTSIDE: Final = re.compile(r'"(?:\\.|[^"\\\n])*"|\\\*[^\n]*|\(\*')


class PlusCalOptions(Struct, frozen=True):
    """How an algorithm is translated.

    fair        whether it is a ``--fair algorithm``.
    fairness    wf, sf, wfNext, nof, or empty.
    add_labels  whether missing labels are added; ``root`` is their prefix.
    keep_pc     whether there is a ``pc`` even if no process needs it, as before version 1.5.
    keep_end    the same for ``Terminating`` and ``Termination``.
    termination  whether ``Termination`` is to be checked; ``keep_cfg`` forbids adding it to the .cfg file.
    mistake     why the options cannot be used; ``span`` is where they stand.
    """

    fair: bool = False
    fairness: str = ""
    add_labels: bool = False
    root: str = "Lbl_"
    stutters_when_done: bool = True
    keep_pc: bool = False
    keep_end: bool = False
    termination: bool = False
    keep_cfg: bool = False
    mistake: str = ""
    span: Span = ast.NOWHERE


class Located(Struct, frozen=True):
    """An algorithm in a file.  Lines count from 1.

    text         the file, with blanks up to the name of the algorithm.
    span         the word ``--algorithm``.
    begin, end   the lines with BEGIN TRANSLATION and END TRANSLATION; 0 if there is none.
    comment_end  the line and the offset in it at which the comment around the algorithm ends.
    others       the word ``--algorithm`` of each further algorithm, which is not translated.
    """

    text: str
    span: Span
    options: PlusCalOptions
    begin: int
    end: int
    comment_end: tuple[int, int]
    others: tuple[Span, ...]


@lru_cache(maxsize=4)  # loading, warnings and models all ask, and each search reads the whole text
def locate(text: str, lines: Span | None = None) -> Located | None:
    """The first algorithm of the file, or of these lines; None if there is none."""
    if "algorithm" not in text:
        return None
    whole = text
    if lines is not None:
        text = "\n" * (lines.line - 1) + "\n".join(text.split("\n")[lines.line - 1 : lines.end_line])
    everywhere = list(_ALGORITHM.finditer(text))
    mentions = [m for m in everywhere if not _in_line_comment(text, m.start())]
    likely = [m for m in everywhere if _HEAD.match(text, m.end()) and _comment_end(text, m.start())]
    certain = [m for m in likely if m in mentions]
    word = next(iter(certain or likely or mentions), None)
    if word is None:
        return None
    begin, end = _markers(text)
    if not certain and not begin:
        return None
    return Located(
        re.sub(r"\S", " ", text[: word.end()]) + text[word.end() :],
        _span(word),
        _read_options(whole, fair=bool(word[1])),
        begin=_span(begin).end_line if begin else 0,
        end=_span(end).end_line if end else 0,
        comment_end=_position(text, _comment_end(text, word.start())),
        others=tuple(map(_span, certain[1:])),
    )


def _position(text: str, offset: int) -> tuple[int, int]:
    return text.count("\n", 0, offset) + 1, offset - text.rfind("\n", 0, offset) - 1


def _span(match: re.Match[str]) -> Span:
    (line, column), (end_line, end_column) = (_position(match.string, at) for at in match.span())
    return Span(line, column + 1, end_line, end_column + 1)


def _markers(text: str) -> tuple[re.Match[str] | None, re.Match[str] | None]:
    """The official translator accepts them anywhere in a line.  We do so only around a translation."""
    for first, second in pairwise(_MARKER.finditer(text)):
        is_pair = first[0].startswith("BEGIN") and second[0].startswith("END")
        translation = _TRANSLATED.search(text, first.end(), second.start()) if is_pair else None
        if translation and not _comment_end(text, translation.start()):
            return first, second
    begin = _BEGIN.search(text)
    return begin, begin and _END.search(text, begin.end())


def _in_line_comment(text: str, offset: int) -> bool:
    return text[text.rfind("\n", 0, offset) + 1 : offset].lstrip().startswith("\\*")


def _comment_end(text: str, offset: int) -> int:
    """The end of the outermost ``(* *)`` around the offset; 0 if there is none."""
    at = 0
    while (found := _OUTSIDE.search(text, at)) and found.end() <= offset:
        at = comment_end(text, found.start()) if found[0] == "(*" else found.end()
        if not at or at > offset:
            return at
    return 0


def _read_options(text: str, fair: bool) -> PlusCalOptions:
    matches = list(_OPTIONS.finditer(text))
    lists = [[word.lstrip("-") for word in re.findall(r"[^\s,]+", match[1])] for match in matches]
    words = lists[0] if lists else []
    mistake = _find_mistake(words)
    if any(set(other) - set(words) for other in lists):
        mistake = "the file has another list of options, which would be ignored"
    values = dict(pairwise(words))
    default = "wf" if "termination" in words else ""
    is_old = re.fullmatch(r"1\.[0-4]", values.get("version", "")) is not None
    return PlusCalOptions(
        fair,
        fairness=next((word for word in words if word in _FAIRNESS), default),
        add_labels="label" in words,
        root=values.get("labelRoot", "Lbl_"),
        stutters_when_done="noDoneDisjunct" not in words,
        keep_pc=is_old,
        keep_end=is_old,
        termination="termination" in words,
        keep_cfg="nocfg" in words,
        mistake=mistake,
        span=_span(matches[0]) if matches else ast.NOWHERE,
    )


def _find_mistake(words: list[str]) -> str:
    rest = iter(words)
    for word in rest:
        if word not in OPTIONS:
            return f"there is no option {word}"
        if word in _VALUES and (words.count(word) > 1 or not re.fullmatch(_VALUES[word], next(rest, ""))):
            return f"the option {word} needs one valid value"
    fairness = [word for word in words if word in _FAIRNESS]
    return f"the options {' and '.join(fairness)} exclude each other" if len(fairness) > 1 else ""


def algorithm_of(node: ast.Module, source: Source) -> Located | None:
    """The algorithm whose translation belongs in this module.  It may stand outside the module."""
    located = locate(source.text, node.span) or locate(source.text)
    is_inside = located and node.span.line <= (located.begin or located.span.line) <= node.span.end_line
    return located if is_inside else None


def only_quotes(node: ast.Module) -> bool:
    """Whether a module without a marked translation defines what a translation would."""
    return any(isinstance(unit, ast.OpDef) and unit.name in ("Init", "Next") for unit in node.units)


def written_translation(node: ast.Module, located: Located) -> list[ast.Unit]:
    """The units between BEGIN TRANSLATION and END TRANSLATION."""
    if not located.begin:
        return []
    for unit in node.units:
        if isinstance(unit, ast.Module) and unit.span.line < located.begin < unit.span.end_line:
            return written_translation(unit, located)
    return [
        unit for unit in node.units if located.begin < unit.span.line < (located.end or node.span.end_line)
    ]
