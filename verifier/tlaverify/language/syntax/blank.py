"""Replace everything in a file that is not TLA+ by blanks: comments, tabs, the text around the module.

Before and after (columns are kept, ``.`` shows a blank)::

    x == 1 \\* one         x == 1 ......
    (* a (* nested *) *)  ....................

Otherwise, the grammar would parse PlusCal inside comments, and a comment that only mentions ``--algorithm``
would make a module unreadable.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator
from contextlib import suppress

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import FOREIGN, refuse_foreign
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.source import Source

#: SANY's tab stops: a tab moves to the next multiple of eight.
TAB = 8

_HEADER = re.compile(r"-{4,}[ \t]*MODULE\b")
_TOKEN = re.compile(
    r'"(?P<string>(?:[^"\\\n]|\\[^\n])*")'
    r'|"(?P<quote>)'
    r"|\\(?P<line>\*[^\n]*)"
    r"|\((?P<block>\*)"
    r"|-(?P<header>-{3,}[ \t\n]*MODULE\b)"
    r"|=(?P<end>={3,})"
)
"""The first characters stand outside the groups, so that ``re`` skips all others at once."""
_COMMENT_EDGE = re.compile(r"\(\*|\*\)")
# SANY counts columns in UTF-16 units, so a character such as an emoji takes two.
_WIDE = re.compile("[\t\U00010000-\U0010ffff]")


class Blanked(Struct, frozen=True):
    """The text of the module, with everything else replaced by blanks.

    ``text`` has the same lines as the source.  Tabs and wide characters are padded with spaces.  For lines
    with these, ``tabs`` maps the columns back (line -> the source column for each column in ``text``).
    ``starts`` are the offsets of the lines.  ``blocks`` has the spans of the ``(* *)`` comments, and
    ``pragmas`` the offset and the content of each ``(*{ ... }*)``.
    """

    source: Source
    text: str
    starts: tuple[int, ...]
    tabs: dict[int, list[int]]
    blocks: tuple[Span, ...] = ()
    pragmas: tuple[tuple[int, str], ...] = ()

    def position(self, offset: int) -> tuple[int, int]:
        """The line and column in the source, from 1."""
        line = bisect_right(self.starts, offset)
        column = offset - self.starts[line - 1]
        moved = self.tabs.get(line)
        if moved is not None:
            column = moved[min(column, len(moved) - 1)]
        return line, column + 1

    def span(self, start: int, end: int) -> Span:
        """The source span of a range of offsets."""
        line, column = self.position(start)
        end_line, end_column = self.position(end)
        return Span(line, column, end_line, end_column)

    def refuse(self, start: int, end: int, message: str, hint: str, code: str = "syntax") -> DiagnosticError:
        """An error at a range of offsets; the caller raises it."""
        return error_at(code, message, self.source.place(self.span(start, end)), hints=(hint,))


def blank(source: Source, unended: list[tuple[int, Diagnostic]] | None = None) -> Blanked:
    """Blank out everything in a file except its first module.

    unended  if given, a string that does not end on its line is accepted.  The rest of its line is blanked,
             and its offset and the diagnostic are appended to this list.

    Raises DiagnosticError (code ``syntax``) for a file without a module header, an unclosed comment or
    string, or a module without its ``====`` line.
    """
    text, tabs = _expand_tabs(source.text)
    view = Blanked(source, text, find_line_starts(text), tabs)
    header = _HEADER.search(text)
    if header is None:
        if foreign := FOREIGN.search(source.text):  # as in a file in UTF-16
            raise refuse_foreign(source.path, source.text, foreign.start())
        raise view.refuse(
            0,
            0,
            "this file has no module",
            "a module starts with a line such as ---- MODULE Name ---- and ends with ====",
        )
    pieces = [to_blanks(text[: header.start()])]
    pragmas: list[tuple[int, str]] = []
    blocks: list[Span] = []
    depth = 0
    at = header.start()
    while True:
        match = _TOKEN.search(text, at)
        if match is None:
            last = len(text.rstrip())
            raise view.refuse(last - 1, last, "unterminated module", "a module ends with a line ====")
        start, end = match.span()
        kind = match.lastgroup
        pieces.append(text[at:start])
        if kind == "quote":
            end = text.find("\n", start)
            end = end if end >= 0 else len(text)
            problem = view.refuse(
                start,
                end,
                "unterminated string",
                'a string is written "..." on one line; a quote inside it is \\"',
            )
            if unended is None:
                raise problem
            unended.append((start, problem.diagnostics[0]))
        if kind == "block":
            if not (end := comment_end(text, start)):
                hint = "comments (* ... *) nest: each (* needs its own *)"
                raise view.refuse(start, start + 2, "unterminated comment", hint)
            blocks.append(view.span(start, end))
            if text.startswith("(*{", start) and text.endswith("}*)", start, end) and end - start >= 6:
                pragmas.append((start, text[start + 3 : end - 3].strip()))
        if kind in ("block", "line", "quote"):
            pieces.append(to_blanks(text[start:end]))
        else:
            pieces.append(text[start:end])
        at = end
        if kind == "header":
            depth += 1
        elif kind == "end":
            depth -= 1
            if depth == 0:
                break
    pieces.append(to_blanks(text[at:]))
    return replace(view, text="".join(pieces), blocks=tuple(blocks), pragmas=tuple(pragmas))


def require_utf8(blanked: Blanked) -> None:
    """Raises DiagnosticError (code ``not-utf8``) for a foreign byte in the module, outside its comments."""
    if foreign := FOREIGN.search(blanked.text):
        source = blanked.source
        line, column = blanked.position(foreign.start())
        raise refuse_foreign(source.path, source.text, find_line_starts(source.text)[line - 1] + column - 1)


def to_blanks(text: str) -> str:
    """Replace all characters but line feeds by blanks."""
    return "\n".join([" " * len(line) for line in text.split("\n")])


def appended_modules(source: Source) -> Iterator[tuple[str, Source]]:
    """The modules that follow the first one in a file, by name; the lines before each are empty."""
    with suppress(DiagnosticError):  # there is no further module
        text = blank(source, []).text
        while True:
            done = text.rstrip().count("\n") + 1
            source = Source(source.path, "\n" * done + "\n".join(source.text.split("\n")[done:]))
            text = blank(source).text
            if name := re.search(r"MODULE\s+(\w+)", text):
                yield name[1], source


def _expand_tabs(text: str) -> tuple[str, dict[int, list[int]]]:
    if not _WIDE.search(text):
        return text, {}
    lines = text.split("\n")
    tabs: dict[int, list[int]] = {}
    for index, line in enumerate(lines):
        if not _WIDE.search(line):
            continue
        out: list[str] = []
        origin: list[int] = []
        for column, char in enumerate(line):
            if char == "\t":
                out.append(" " * (TAB - len(origin) % TAB))
            else:
                out.append(f"{char} " if _WIDE.match(char) else char)
            origin.extend([column] * len(out[-1]))
        origin.append(len(line))
        lines[index] = "".join(out)
        tabs[index + 1] = origin
    return "\n".join(lines), tabs


def comment_end(text: str, start: int) -> int:
    """The offset at which the comment that begins at ``start`` ends, or else 0.  Comments can be nested."""
    depth = 0
    for edge in _COMMENT_EDGE.finditer(text, start):
        depth += 1 if edge.group() == "(*" else -1
        if depth == 0:
            return edge.end()
    return 0


def find_line_starts(text: str) -> tuple[int, ...]:
    """The offset of each line."""
    return (0, *(match.end() for match in re.finditer(r"\n", text)))
