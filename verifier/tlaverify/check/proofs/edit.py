"""Edit the text of a module in place.  No edit loses a person's comment or misaligns a bulleted list."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import accumulate
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.comments import is_generated_comment
from tlaverify.check.proofs.draft import Draft, StepsProof, lines
from tlaverify.check.proofs.rename import renamed_text
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import comment_end
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import Source
from tlaverify.language.syntax.walk import nodes

_TOKEN: Final = re.compile(r'"(?:[^"\\\n]|\\.)*"|(?P<line>\\\*[^\n]*)|(?P<block>\(\*)')


class Edit(Struct, frozen=True, order=True):
    """Replace the characters from offset ``start`` to before ``end`` by ``text``."""

    start: int
    end: int
    text: str = ""


class ModuleEditor:
    """The text of a module with its syntax tree.  The methods make edits; ``apply`` returns the new text.

    text  has plain line feeds.
    tree  the parsed text, if the caller has it.  Otherwise the attribute ``tree`` may raise DiagnosticError.
    """

    def __init__(self, text: str, tree: ast.Module | None = None) -> None:
        self.text: Final = text
        self._tree = tree
        self._starts: Final = [0, *accumulate(len(line) + 1 for line in text.split("\n"))]

    @property
    def tree(self) -> ast.Module:
        if self._tree is None:
            self._tree = deeply(lambda: parse_readable(Source("", self.text)))
        return self._tree

    @cached_property
    def _comments(self) -> list[tuple[int, int]]:
        found, at = [], 0
        while token := _TOKEN.search(self.text, at):
            at = token.end()
            if token["block"]:
                at = comment_end(self.text, token.start()) or at
            if token["line"] or token["block"]:
                found.append((token.start(), at))
        return found

    @cached_property
    def _personal(self) -> list[tuple[int, int]]:
        return [(a, b) for a, b in self._comments if not is_generated_comment(self.text[a:b])]

    @property
    def comments(self) -> list[str]:
        """All comments but the generated ones, in the order of the text."""
        return [self.text[start:end] for start, end in self._personal]

    @cached_property
    def code(self) -> str:
        """The text with blanks in place of its comments."""
        parts, at = [], 0
        for start, end in self._comments:
            parts += [self.text[at:start], re.sub(r"[^\n]", " ", self.text[start:end])]
            at = end
        return "".join(parts) + self.text[at:]

    def offset(self, line: int, column: int = 1) -> int:
        """The offset of a line and a column, both counted from 1."""
        return self._starts[line - 1] + column - 1

    def start(self, node: ast.Node) -> int:
        return self.offset(node.span.line, node.span.column)

    def start_with_comment(self, node: ast.Node) -> int:
        """The offset of the generated comment that introduces a step or a unit; without one, its start."""
        at = self.start(node)
        above = ((a, b) for a, b in self._comments if b <= at and self.text[b:at].strip(" ") == "\n")
        return next((a for a, b in above if is_generated_comment(self.text[a:b])), at)

    def end(self, node: ast.Node) -> int:
        """The offset after the node's last token."""
        start = self.start(node)
        return start + len(self.code[start : self.offset(node.span.end_line, node.span.end_column)].rstrip())

    def source(self, node: ast.Node) -> str:
        """The node's text without comments.  Later lines are indented relative to its first column.

        If some hang to the left of it, all move by the same amount.  So does a first line with a bullet.
        """
        text = " " * (node.span.column - 1) + self.code[self.start(node) : self.end(node)]
        rows = [line.rstrip() for line in text.split("\n") if line.strip()]
        margin = min((len(row) - len(row.lstrip(" ")) for row in rows), default=0)
        text = "\n".join(row[margin:] for row in rows)
        has_bullet = any(isinstance(n, ast.Junction) and n.span.line == node.span.line for n in nodes(node))
        return text if has_bullet else text.lstrip()

    def one_line(self, node: ast.Node) -> str:
        """The node's ``source`` on one line, for a message."""
        return " ".join(self.source(node).split())

    def quotation(self, node: ast.Expr) -> str:
        """The ``source`` of a formula; empty if it may be read differently in another place."""
        text = self.source(node)
        if "\t" in text or any(isinstance(n, ast.Label) for n in nodes(node)):
            return ""  # a tab's width depends on its column, and a label on the quantifiers around it
        try:
            (unit,) = ModuleEditor(f"---- MODULE Quoted ----\nASSUME\n{text}\n====").tree.units
        except DiagnosticError:
            return ""
        return text if isinstance(unit, ast.Assumption) and unit.body == node else ""

    def replace(self, start: int, end: int, text: str = "") -> Edit:
        """Replace a range.  Its comments move in front of the new text; lines that become empty go."""
        line = self.text.rfind("\n", 0, start) + 1
        pad = " " * (start - line)
        kept = "".join(f"{self.text[a:b]}\n{pad}" for a, b in self._personal if start <= a < end)
        stop = self._line_end(end)
        if text or self.text[line:start].strip() or self.text[end:stop].strip():
            return Edit(start, end, kept + text)
        return Edit(start, stop, kept.rstrip()) if kept else Edit(line, stop + 1)

    def remove(self, node: ast.Node) -> Edit:
        """Remove a step or a unit. If it stood between two blank lines, remove one of them, too."""
        edit = self.replace(self.start_with_comment(node), self.end(node))
        if edit.text:  # a kept comment needs its line end, or it would swallow the next line
            return edit
        spare = self.text.endswith("\n\n", 0, edit.start) and self.text.startswith("\n", edit.end)
        return Edit(edit.start, edit.end + spare)

    def rename_in_comments(self, names: Mapping[str, str]) -> Iterator[Edit]:
        """Keep the generated comments true after a renaming."""
        for start, end in self._comments:
            new = renamed_text(old := self.text[start:end], names)
            if new != old and is_generated_comment(old) and is_generated_comment(new):
                yield Edit(start, end, new)

    def remove_items(self, items: Sequence[ast.Node], gone: Collection[int]) -> Iterator[Edit]:
        """Remove the items with these indices, and their separators.  At least one item must remain."""
        return (self.replace(start, end) for start, end in self._item_ranges(items, gone))

    def before(self, node: ast.Node, text: str) -> Edit:
        """Insert lines above a step or a unit, at its column, and above the comments that introduce it."""
        at, pad = self.offset(node.span.line), " " * (node.span.column - 1)
        if self.code[at : self.start(node)].strip():
            return Edit(self.start(node), self.start(node), f"{_indent_lines(text, pad).lstrip()}\n{pad}")
        for start, end in reversed(self._comments):
            line = self.text.rfind("\n", 0, start) + 1
            is_alone = not self.code[line:start].strip()
            if is_alone and end <= at and re.fullmatch(r"[ \t]*\n", self.text[end:at]):
                at = line
        return Edit(at, at, f"{_indent_lines(text, pad)}\n")

    def after(self, node: ast.Node, text: str) -> Edit:
        """Insert lines below a step or a unit, at its column."""
        end = self.end(node)
        stop = self._line_end(end)
        while spanning := [b for a, b in self._comments if a < stop < b]:
            stop = self._line_end(spanning[0])
        at = end if self.code[end:stop].strip() else stop
        return Edit(at, at, "\n" + _indent_lines(text, " " * (node.span.column - 1)))

    def cite(
        self, proof: ast.By | ast.Obvious | ast.UseHide, facts: Sequence[str], definitions: Sequence[str]
    ) -> list[Edit]:
        """Add facts and definitions to a BY or a USE, or turn OBVIOUS into a BY."""
        new_facts, new_definitions = ", ".join(facts), ", ".join(definitions)
        if isinstance(proof, ast.Obvious):
            words = ["BY", new_facts, f"DEF {new_definitions}" if definitions else ""]
            return [self.replace(self.start(proof), self.end(proof), " ".join(filter(None, words)))]
        edits = []
        if facts and proof.facts:
            edits.append(self._append(proof.facts, new_facts))
        elif facts:
            at = self._def_keyword(proof)
            edits.append(Edit(at, at, f"{new_facts} "))
        if definitions and proof.defs:
            edits.append(self._append(proof.defs, new_definitions))
        elif definitions:
            edits.append(Edit(self.end(proof), self.end(proof), f" DEF {new_definitions}"))
        return edits

    def uncite(self, proof: ast.By | ast.UseHide, gone: Collection[int]) -> list[Edit]:
        """Remove facts and definitions, given by their ``id``.  An empty BY becomes OBVIOUS."""
        facts, defs = ([i for i, x in enumerate(part) if id(x) in gone] for part in (proof.facts, proof.defs))
        no_facts, no_defs = len(facts) == len(proof.facts), len(defs) == len(proof.defs)
        if no_facts and no_defs:
            return [self.replace(self.start(proof), self.end(proof), "OBVIOUS")]
        ranges: list[tuple[int, int]] = []
        if facts and no_facts:
            ranges.append((self.start(proof.facts[0]), self._def_keyword(proof)))
        elif facts:
            ranges += self._item_ranges(proof.facts, facts)
        if defs and no_defs:
            ranges.append((self.end(proof.facts[-1]), self.end(proof)))
        elif defs:
            ranges += self._item_ranges(proof.defs, defs)
        edits = [edit for start, end in ranges for edit in self._erase_code(start, end)]
        if not no_facts:  # words must stay apart, as in BY a,(b)DEF c
            edits += [
                Edit(end, end, " ") for _, end in ranges if re.match(r"DEFS?\b", self.text[end : end + 5])
            ]
        if 0 in facts and self.text[(first := self.start(proof.facts[0])) - 1].isalpha():  # BY<1>1
            edits.append(Edit(first, first, " "))
        return edits

    def prove(self, node: ast.Theorem | ast.Step, draft: Draft) -> Edit:
        """Give a theorem or step the draft as its proof."""
        return self.replace_proof(node, proof_text(node, draft))

    def replace_proof(self, node: ast.Theorem | ast.Step, text: str) -> Edit:
        """Give a theorem or step these lines as its proof."""
        if node.proof is None:
            return Edit(self.end(node), self.end(node), f"\n{text}")
        start, end = self.start(node.proof), self.end(node.proof)
        pad = " " * (len(text) - len(text.lstrip()))
        kept = "".join(f"\n{pad}{self.text[a:b]}" for a, b in self._personal if start <= a < end)
        return Edit(len(self.text[:start].rstrip()), end, f"{kept}\n{text}")

    def apply(self, edits: Iterable[Edit]) -> str:
        """The text after the edits.  An edit inside another one is dropped; insertions keep their order."""
        chosen: list[Edit] = []
        for edit in sorted(edits, key=lambda e: (e.start, e.start < e.end, -e.end)):
            reached = chosen[-1].end if chosen else 0
            if edit.start >= reached or edit.end > reached:
                chosen.append(Edit(max(edit.start, reached), edit.end, edit.text))
        parts, at = [], 0
        for edit in sorted((*self._realign_lists(chosen), *chosen), key=lambda e: e.start):
            parts += [self.text[at : edit.start], edit.text]
            at = max(at, edit.end)
        return "".join(parts) + self.text[at:]

    def _realign_lists(self, edits: Sequence[Edit]) -> Iterator[Edit]:
        """Move the later lines of each bulleted list whose first bullet the edits move."""
        lists = [n.span for n in nodes(self.tree) if isinstance(n, ast.Junction)]
        lists.sort(key=lambda span: span.line)
        shifts: dict[int, int] = {}
        previous_end = displacement = 0
        for edit in edits:
            old, stop = self.text[edit.start : edit.end], self._line_end(edit.end)
            line_start = self.text.rfind("\n", 0, edit.start) + 1
            carried = displacement if previous_end >= line_start else 0  # from earlier edits of this line
            column = edit.start - line_start
            displacement = _column_after(column + carried, edit.text) - _column_after(column, old)
            # The lists that begin on this very line have already been moved by the earlier edits.
            previous_end, shift = edit.end, displacement if "\n" in old else displacement - carried
            moved: set[int] = set()
            for span in lists:  # a list that begins on a moved line moves, too
                if span.line in moved or edit.end <= self.offset(span.line, span.column) < stop:
                    moved.update(range(span.line + 1, span.end_line + (span.end_column > 1)))
            for line in moved:
                shifts[line] = shifts.get(line, 0) + shift
        for line, shift in shifts.items():
            at = self.offset(line)
            text = self.text[at : self._line_end(at)]
            inside = any(a < at < b for a, b in (*self._comments, *((e.start, e.end) for e in edits)))
            if shift and text.strip() and not inside:
                blanks = len(text) - len(text.lstrip(" "))
                yield Edit(at, at + min(blanks, max(0, -shift)), " " * max(0, shift))

    def _item_ranges(self, items: Sequence[ast.Node], gone: Collection[int]) -> Iterator[tuple[int, int]]:
        """The offsets of the items with these indices, each with a separator."""
        first = next(i for i in range(len(items)) if i not in gone)
        if first:
            yield self.start(items[0]), self.start(items[first])
        for i in (i for i in gone if i > first):
            start, end = self.end(items[i - 1]), self.end(items[i])
            separator = end - len(self.code[start:end].lstrip())
            commented = self.text[start:end] != self.code[start:end]
            yield separator if commented else start, end

    def _erase_code(self, start: int, end: int) -> Iterator[Edit]:
        """Remove a range, but leave its comments in their places, with the space around them."""
        for first, last in [(a, b) for a, b in self._comments if start <= a < end]:
            yield Edit(start, start + len(self.text[start:first].rstrip()))
            start = end - len(self.text[last:end].lstrip())
        yield self.replace(start, end)

    def _append(self, items: Sequence[ast.Node], text: str) -> Edit:
        last = items[-1]
        wrap = last.span.end_column + len(text) + 1 > WIDTH
        gap = "\n" + " " * (items[0].span.column - 1) if wrap else " "
        return Edit(self.end(last), self.end(last), f",{gap}{text}")

    def _def_keyword(self, proof: ast.By | ast.UseHide) -> int:
        return self.code.rindex("DEF", self.start(proof), self.start(proof.defs[0]))

    def _line_end(self, offset: int) -> int:
        found = self.text.find("\n", offset)
        return len(self.text) if found < 0 else found


def proof_text(node: ast.Theorem | ast.Step, draft: Draft) -> str:
    """The lines of the draft as the proof of a theorem or step, with their levels and their indentation."""
    indent, level = node.span.column - 1, 1
    if isinstance(node, ast.Step):
        level = node.id.level + 1
        if isinstance(draft, StepsProof):
            indent += 2
    return "\n".join(lines(draft, level, indent))


def _indent_lines(text: str, pad: str) -> str:
    return "\n".join(pad + line if line else line for line in text.split("\n"))


def _column_after(column: int, text: str) -> int:
    """Where the text ends if it begins in this column.  Columns count from 0."""
    return len(text.rpartition("\n")[2]) if "\n" in text else column + len(text)
