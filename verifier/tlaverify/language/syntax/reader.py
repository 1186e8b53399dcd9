"""The common base of the conversion to abstract syntax: texts and spans of nodes, identifiers, errors."""

from __future__ import annotations

import re
from sys import intern
from typing import Final, NoReturn

from tree_sitter import Node

from tlaverify.kernel.diagnostic import error_at
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.blank import Blanked
from tlaverify.language.syntax.layout import NOTHING, Insertions
from tlaverify.language.syntax.operators import CANONICAL, LONGEST_SYMBOL, RESERVED
from tlaverify.language.syntax.rewrite import boxed_keywords
from tlaverify.language.syntax.source import Source

#: The maximal nesting of expressions, definitions and proofs; real modules stay below 60.
MAX_DEPTH: Final = 300

_IDENTIFIER = re.compile(r"[0-9_]*[A-Za-z][A-Za-z0-9_]*")


class Reader:
    """A source and its blanked text, accessed through the nodes of tree-sitter's concrete syntax tree.

    The tree was created from UTF-16 text.  So a byte offset is twice an offset into ``blanked.text`` with
    ``inserted``.
    """

    def __init__(self, source: Source, blanked: Blanked, inserted: Insertions = NOTHING) -> None:
        self.source = source
        self.blanked = blanked
        self._inserted = inserted
        self.boxed = boxed_keywords(blanked.text)
        self.depth = 0
        #: For each line, the column of its first non-blank character, from 0; -1 for a blank line.
        self.indents = [_indent(line) for line in blanked.text.split("\n")]
        #: The line numbers as shared objects, because creating one for each span would cost memory.
        self._lines = tuple(range(1, len(self.indents) + 1))

    def start(self, node: Node) -> int:
        """The offset into the blanked text at which a node begins."""
        return self._inserted.original(node.start_byte >> 1)

    def end(self, node: Node) -> int:
        """The offset into the blanked text at which a node ends."""
        return self._inserted.original(node.end_byte >> 1)

    def text(self, node: Node) -> str:
        """The text of a node, as in the source."""
        return self.blanked.text[self.start(node) : self.end(node)]

    def span(self, node: Node) -> Span:
        if self.blanked.tabs or self._inserted:
            return self.blanked.span(self.start(node), self.end(node))
        row, column = node.start_point
        end_row, end_column = node.end_point
        return Span(self._lines[row], (column >> 1) + 1, self._lines[end_row], (end_column >> 1) + 1)

    def identifier(self, node: Node) -> str:
        """The name in a node: an identifier that is not reserved, or the name of an operator.

        An operator symbol occurs here only if ``rewrite`` has hidden it from the grammar (``DEF I!\\ll``).
        """
        text = self.text(node)
        if text in RESERVED:
            hint = "choose another name; reserved words are in capitals"
            message = f"{text} is a reserved word and cannot be a name"
            self.fail("reserved-word", message, self.span(node), hint=hint)
        if _IDENTIFIER.fullmatch(text):
            if text.startswith(("WF_", "SF_")):
                self.fail(
                    "syntax",
                    f"{text} is not an identifier: names do not begin with {text[:3]}",
                    self.span(node),
                )
            return intern(text)  # a module uses few names, but each many times
        name = _NUMBER_SETS.get(text) or CANONICAL.get(text)
        if name is None and text != "@":
            self.fail("syntax", f"{text!r} is not an identifier", self.span(node))
        return name or text

    def field_name(self, node: Node) -> str:
        """The name of a record field, which may be a reserved word: ``r.NEW``."""
        text = self.text(node)
        return text if text in RESERVED else self.identifier(node)

    def operator_name(self, node: Node) -> str:
        """The canonical name of an operator symbol that is used as a name; ``-.`` is unary minus."""
        text = self.text(node)
        self.check_longest(node, text)
        return text if text == "-." else CANONICAL[text]

    def check_longest(self, node: Node, text: str) -> None:
        """Refuse a symbol that is only a prefix of a longer symbol.

        The grammar's lexer prefers tokens that it expects.  It reads ``x\\A`` as ``x \\ A``, although ``\\A``
        is one symbol.
        """
        match = LONGEST_SYMBOL.match(self.blanked.text, self.start(node))
        if match is not None and len(match[0]) > len(text):
            self.fail(
                "syntax",
                f"unexpected {match[0]}",
                self.span(node),
                hint=f"put a blank after {text} if that was meant",
            )

    def fail(
        self, code: str, message: str, span: Span, *, label: str = "", hint: str | None = None
    ) -> NoReturn:
        """Raise a DiagnosticError for the span."""
        raise error_at(code, message, self.source.place(span), label, () if hint is None else (hint,))

    def enter(self, node: Node) -> None:
        """Enter a nested construct.  Refuses text that is nested too deeply."""
        self.depth += 1
        if self.depth > MAX_DEPTH:
            start = self.blanked.span(self.start(node), self.start(node) + 1)
            self.fail(
                "nesting",
                f"this is nested more than {MAX_DEPTH} levels deep",
                start,
                hint="split it into smaller definitions",
            )

    def leave(self) -> None:
        self.depth -= 1


def _indent(line: str) -> int:
    stripped = line.lstrip()
    return len(line) - len(stripped) if stripped else -1


_NUMBER_SETS: Final = {"ℕ": "Nat", "ℤ": "Int", "ℝ": "Real"}
