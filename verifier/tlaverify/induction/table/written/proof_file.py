"""Tell the user's text in a proof file from the generated text, and write the file again (ADR 102).

A file is cut into *pieces* of whole lines: units, comments and empty lines.  Its last lines list a digest for
each generated piece.  Every other piece is the user's, and appears again in the next version.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Container, Iterable
from dataclasses import dataclass, replace
from itertools import pairwise, takewhile
from textwrap import wrap
from typing import Final

from tlaverify.check.proofs.module import ProofModule
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.kernel.diagnostic import error_at
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.blank import blank
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source

_MARK: Final = "\\* verify inductive rewrites only the parts with these digests:"
_END: Final = "\\* (end of the digests)"
"""Without it, a comment of the user with a commit's hash would look like one more line of digests."""
_DIGESTS: Final = re.compile(
    rf"{re.escape(_MARK)} *$((?:\n\\\*(?: [0-9a-f]{{12}})+ *$)*)(?:\n{re.escape(_END)} *$)?\n?", re.MULTILINE
)
_RETIRED: Final = "\\* No longer part of the proof:"


@dataclass(frozen=True, slots=True)
class Piece:
    """Lines of a module.

    code    the text without comments.
    stated  the code without the proof.
    name    what it defines or proves, if it is one named unit.
    """

    text: str
    code: str = ""
    stated: str = ""
    name: str = ""
    is_theorem: bool = False
    is_generated: bool = False


@dataclass(frozen=True, slots=True)
class ProofFile:
    """``head`` ends with the EXTENDS, and ``tail`` begins with the line that ends the module."""

    head: Piece = Piece("", is_generated=True)
    extends: tuple[str, ...] = ()
    pieces: tuple[Piece, ...] = ()
    tail: str = "=" * WIDTH + "\n"

    def write(self, module: ProofModule, own: Container[str], retired: Iterable[str]) -> str:
        """The text of the next version.

        own      the texts of the user's pieces among the module's units.
        retired  the user's texts that are not in the module.  They move behind its end.
        """
        head, missing = module.head, [name for name in module.extends if name not in self.extends]
        if not self.head.is_generated:
            joint = "      , " if self.extends else "EXTENDS "
            head = self.head.text + (f"\n{joint}{', '.join(missing)}" if missing else "")
        tail = self.tail + "".join(f"{_RETIRED}\n{old}\n" for old in retired if f"\n{old}\n" not in self.tail)
        text = "\n\n".join([head, *(unit.text() for unit in module.units)]) + f"\n{tail}"
        generated = [head] if self.head.is_generated else []
        for unit in (unit for unit in module.units if unit.verbatim not in own):
            lines = unit.text().split("\n")
            comments = list(takewhile(lambda line: line.startswith("\\*"), lines))
            generated += (*comments, "\n".join(lines[len(comments) :]))
        digests = wrap(
            " ".join(dict.fromkeys(map(_digest, generated))),
            WIDTH,
            initial_indent="\\* ",
            subsequent_indent="\\* ",
        )
        return text + "\n".join([_MARK, *digests, _END, ""])


def is_proof_file(text: str) -> bool:
    """Whether ``verify inductive --write`` has written the text, even if it has been edited since."""
    return f"\n{_MARK}" in text


def read_proof_file(source: Source) -> ProofFile:
    """Raises DiagnosticError for a syntax error."""
    digests = {digest for found in _DIGESTS.findall(source.text) for digest in found.split()}
    tree, blanked = parse_module(source), blank(source)
    lines, code = source.text.split("\n"), [line.rstrip() for line in blanked.text.split("\n")]
    head_end = max([tree.span.line, *(span.end_line for _, span in tree.extends)])
    spans = (Span(1, 1, head_end, 1), *(unit.span for unit in tree.units), *blanked.blocks)
    continued = {number for span in spans for number in range(span.line, span.end_line)}
    end = max(number for number, line in enumerate(code, 1) if line)
    if end - 1 in continued or code[end - 1].strip("= ") or any(u.span.line <= head_end for u in tree.units):
        message = "EXTENDS and the end of this module need lines of their own"
        raise error_at("syntax", message, source.place(Span(end, 1, end, 2)))
    pieces = []
    for first, last in pairwise(number for number in range(end) if number not in continued):
        text, own = "\n".join(lines[first:last]), "\n".join(code[first:last])
        piece = Piece(text, own, own, is_generated=_digest(text) in digests)
        units = [unit for unit in tree.units if first < unit.span.line <= last]
        if len(units) == 1:
            piece = replace(
                piece, name=getattr(units[0], "name", "") or "", is_theorem=isinstance(units[0], ast.Theorem)
            )
        if len(units) == 1 and isinstance(units[0], ast.Theorem) and (proof := units[0].proof):
            stated = (
                *lines[first : proof.span.line - 1],
                lines[proof.span.line - 1][: proof.span.column - 1],
            )
            piece = replace(piece, stated=re.sub(r"\bPROOF\s*\Z", "", "\n".join(stated)))
        pieces += [piece] if text.strip() else []
    tail = _DIGESTS.sub("", "\n".join(lines[end - 1 :])).rstrip("\n") + "\n"
    return ProofFile(pieces[0], tuple(name for name, _ in tree.extends), tuple(pieces[1:]), tail)


def _digest(text: str) -> str:
    return hashlib.sha256("\n".join(map(str.rstrip, text.split("\n"))).encode()).hexdigest()[:12]
