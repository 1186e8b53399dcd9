"""Tell the user's text in a proof file from the generated text, and write the file again.

A file is cut into *pieces* of whole lines: units, comments and empty lines.  Its last lines list a digest for
each generated piece.  Every other piece is the user's, and appears again in the next version.
"""

import re
from collections.abc import Container, Iterable, Sequence
from itertools import pairwise, takewhile
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.digests import (
    FORMAT,
    read_digest_test,
    read_format,
    remove_digests,
    remove_first_header,
    write_digests,
)
from tlaverify.check.proofs.module import ProofModule
from tlaverify.check.proofs.rename import words_in
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.sequent import start_of
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.blank import blank
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source

_RETIRED: Final = "\\* No longer part of the proof:"


class Piece(Struct, frozen=True):
    """Lines of a module.

    code    the text without comments.
    stated  the code without the proof.
    name    what it defines or proves, if it is one named unit.
    above   for a comment of the user's, the name of the generated unit that follows it.
    """

    text: str
    code: str = ""
    stated: str = ""
    name: str = ""
    is_theorem: bool = False
    is_generated: bool = False
    above: str = ""


class ProofFile(Struct, frozen=True):
    """``head`` ends with the EXTENDS, and ``tail`` begins with the line that ends the module."""

    head: Piece = Piece("", is_generated=True)
    extends: tuple[str, ...] = ()
    pieces: tuple[Piece, ...] = ()
    tail: str = "=" * WIDTH + "\n"

    @property
    def own_text(self) -> str:
        """All that the user has written."""
        return "\n".join([*(p.text for p in (self.head, *self.pieces) if not p.is_generated), self.tail])

    def write(self, module: ProofModule, own: Container[str], retired: Iterable[str]) -> str:
        """The text of the next version.

        own      the texts of the user's pieces among the module's units.
        retired  the user's texts that are not in the module.  They move behind its end.
        """
        generated: list[str] = []
        for unit in (unit for unit in module.units if unit.verbatim not in own):
            lines = unit.text().split("\n")
            comments = list(takewhile(lambda line: line.startswith("\\*"), lines))
            generated += (*comments, "\n".join(lines[len(comments) :]))
        texts = [unit.text() for unit in module.units]
        return self._assemble(module.head, module.extends, texts, generated, retired)

    def write_after(self, source: Source) -> tuple[str, list[str]]:
        """Like ``write``, for a finished module that has not used the user's pieces.  They follow it.

        Also returns the names of those that have moved behind the end, as the module defines them anew.
        """
        new = read_proof_file(source)
        reserved = {piece.name for piece in new.pieces if piece.name}
        kept = select_kept(self.pieces, reserved)
        retired = [p for p in kept if p.name in reserved and f"\n{p.text}\n" not in source.text]
        body = source.text.removeprefix(new.head.text).removesuffix(new.tail).strip("\n")
        texts = [body, *(piece.text for piece in kept if piece.name not in reserved)]
        generated = [piece.text for piece in new.pieces]
        text = self._assemble(new.head.text, new.extends, texts, generated, (old.text for old in retired))
        return text, [piece.name for piece in retired]

    def _assemble(
        self,
        head: str,
        extends: Sequence[str],
        texts: list[str],
        generated: list[str],
        retired: Iterable[str],
    ) -> str:
        if self.head.is_generated:
            generated = [head, *generated]
        else:
            missing = [name for name in extends if name not in self.extends]
            joint = "      , " if self.extends else "EXTENDS "
            head = self.head.text + (f"\n{joint}{', '.join(missing)}" if missing else "")
        tail = self.tail + "".join(f"{_RETIRED}\n{old}\n" for old in retired if f"\n{old}\n" not in self.tail)
        body = "\n\n".join(texts)
        for name in dict.fromkeys(piece.above for piece in self.pieces if piece.above):
            unit = re.search(rf"^(?:[A-Z]+ )?{re.escape(name)}(?:\(.*\))? ==", body, re.MULTILINE)
            remarks = [piece.text for piece in self.pieces if piece.above == name]
            at = unit.start() if unit else 0
            body = body[:at] + "\n".join([*remarks, body[at:]])
        return f"{head}\n\n{body}\n{tail}" + write_digests(generated)


def select_kept(pieces: Sequence[Piece], reserved: Container[str]) -> list[Piece]:
    """The user's pieces with their comments, and the generated ones that they use."""
    kept: list[Piece] = []
    used: set[str] = set()
    for piece in reversed(pieces):
        is_needed = piece.name in used and piece.name not in reserved and not piece.code.startswith("ASSUME")
        if piece.above or (piece.is_generated and not is_needed):
            continue
        if kept and not piece.code.strip():
            kept[0] = replace(kept[0], text=f"{piece.text}\n{kept[0].text}")
        else:
            kept.insert(0, piece)
        used.update(() if piece.name in reserved else words_in(piece.code))
    return kept


def list_changed_meanings(before: Source, after: Source) -> list[str]:
    """The generated definitions that the user's statements use, and that ``after`` defines otherwise."""
    old, new = read_proof_file(before).pieces, {piece.name: piece for piece in read_proof_file(after).pieces}
    used = {word for piece in old if not piece.is_generated for word in words_in(piece.stated)}
    for piece in reversed(old):
        used.update(words_in(piece.code) if piece.name in used and not piece.is_theorem else ())
    defined = (p for p in old if p.is_generated and not p.is_theorem and p.name in used and p.name in new)
    return [piece.name for piece in defined if piece.code.split() != new[piece.name].code.split()]


def mark_generated(before: Source, after: Source) -> str:
    """The text of ``after``, whose edited and new pieces count as generated, unless they were the user's.

    Raises DiagnosticError for a syntax error.
    """
    old, new = read_proof_file(before), read_proof_file(after)
    own = {piece.name or piece.text for piece in old.pieces if not piece.is_generated}
    earlier = {piece.name for piece in old.pieces if piece.name}
    # A repair may rename a piece of the user's, or turn it into a comment.  Any new piece may then be theirs.
    are_new_ours = own <= {piece.name or piece.text for piece in new.pieces}
    generated = [new.head.text] if old.head.is_generated else []
    for piece in new.pieces:
        is_ours = (piece.name or piece.text) not in own and (are_new_ours or piece.name in earlier)
        if piece.is_generated or is_ours:
            generated.append(piece.text)
    return remove_digests(after.text) + write_digests(generated)


def read_proof_file(source: Source) -> ProofFile:
    """Raises DiagnosticError for a syntax error, and for a newer format."""
    is_listed = read_digest_test(source.text)
    if (number := read_format(source.text)) > FORMAT:
        message = f"this proof has format {number}; this version of verify reads formats up to {FORMAT}"
        raise error_at(
            "unreadable-file", message, start_of(source.path), hints=("install the version that wrote it",)
        )
    tree = parse_module(source)
    blanked = blank(source)
    lines = source.text.split("\n")
    code = [line.rstrip() for line in blanked.text.split("\n")]
    head_end = max([tree.span.line, *(span.end_line for _, span in tree.extends)])
    spans = (Span(1, 1, head_end, 1), *(unit.span for unit in tree.units), *blanked.blocks)
    continued = {number for span in spans for number in range(span.line, span.end_line)}
    end = max(number for number, line in enumerate(code, 1) if line)
    if end - 1 in continued or code[end - 1].strip("= ") or any(u.span.line <= head_end for u in tree.units):
        message = "EXTENDS and the end of this module need lines of their own"
        raise error_at("syntax", message, source.place(Span(end, 1, end, 2)))
    pieces = []
    for first, last in pairwise(number for number in range(end) if number not in continued):
        text = "\n".join(lines[first:last])
        own = "\n".join(code[first:last])
        piece = Piece(text, own, own, is_generated=is_listed(text))
        units = [unit for unit in tree.units if first < unit.span.line <= last]
        unit = units[0] if len(units) == 1 else None
        piece = replace(piece, name=getattr(unit, "name", "") or "", is_theorem=isinstance(unit, ast.Theorem))
        if isinstance(unit, ast.Theorem) and unit.proof:
            start = unit.proof.span
            stated = (*lines[first : start.line - 1], lines[start.line - 1][: start.column - 1])
            piece = replace(piece, stated=re.sub(r"\bPROOF\s*\Z", "", "\n".join(stated)))
        pieces += [piece] if text.strip() else []
    following = ""
    for number, piece in reversed([*enumerate(pieces)]):
        if piece.code.strip():
            following = piece.name if piece.is_generated else ""
        elif not piece.is_generated:
            pieces[number] = replace(piece, above=following)
    tail = remove_digests("\n".join(lines[end - 1 :]))
    head = replace(pieces[0], text=remove_first_header(pieces[0].text))
    return ProofFile(head, tuple(name for name, _ in tree.extends), tuple(pieces[1:]), tail)
