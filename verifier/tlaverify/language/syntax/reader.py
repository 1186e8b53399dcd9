"""Run tree-sitter, and read its tree: the texts and spans of nodes, identifiers, errors."""

import re
import warnings
from collections.abc import Callable
from functools import cache
from sys import intern
from typing import Final, NoReturn

import tree_sitter_tlaplus
from tree_sitter import Language, LogType, Node, Parser

from tlaverify.kernel.diagnostic import error_at
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.blank import Blanked
from tlaverify.language.syntax.layout import Insertions
from tlaverify.language.syntax.limits import MAX_DEPTH
from tlaverify.language.syntax.operators import CANONICAL, LONGEST_SYMBOL, RESERVED
from tlaverify.language.syntax.rewrite import boxed_keywords

_IDENTIFIER = re.compile(r"[0-9_]*[A-Za-z][A-Za-z0-9_]*")


@cache
def load_grammar() -> Language:
    # The grammar's package returns a plain address, which tree-sitter deprecates.
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        return Language(tree_sitter_tlaplus.language())


def parse_tree(text: str, logger: Callable[[LogType, str], None] | None = None) -> Node:
    """The root of the concrete syntax tree of a text."""
    parser = Parser(load_grammar(), logger=logger)
    return parser.parse(text.encode("utf-16-le", "surrogatepass"), encoding="utf16le").root_node


class Reader:
    """A source and its blanked text, accessed through the nodes of tree-sitter's concrete syntax tree.

    The tree was created from UTF-16 text.  So a byte offset is twice an offset into ``blanked.text`` with
    ``inserted``.
    """

    def __init__(self, blanked: Blanked, inserted: Insertions) -> None:
        self.source = blanked.source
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
            self.fail(node, message, hint, code="reserved-word")
        if _IDENTIFIER.fullmatch(text):
            if text.startswith(("WF_", "SF_")):
                self.fail(node, f"{text} is not an identifier: names do not begin with {text[:3]}")
            return intern(text)  # a module uses few names, but each many times
        name = _NUMBER_SETS.get(text) or CANONICAL.get(text)
        if name is None and text != "@":
            self.fail(node, f"{text!r} is not an identifier")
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
            self.fail(node, f"unexpected {match[0]}", f"put a blank after {text} if that was meant")

    def fail(
        self, at: Node | Span, message: str, hint: str = "", code: str = "syntax", label: str = ""
    ) -> NoReturn:
        """Raise a DiagnosticError for the node or span."""
        span = self.span(at) if isinstance(at, Node) else at
        raise error_at(code, message, self.source.place(span), label, (hint,) if hint else ())

    def enter(self, node: Node) -> None:
        """Enter a nested construct.  Refuses text that is nested too deeply."""
        self.depth += 1
        if self.depth > MAX_DEPTH:
            start = self.blanked.span(self.start(node), self.start(node) + 1)
            self.fail(
                start,
                f"this is nested more than {MAX_DEPTH} levels deep",
                "split it into smaller definitions",
                code="nesting",
            )

    def leave(self) -> None:
        self.depth -= 1


def _indent(line: str) -> int:
    stripped = line.lstrip()
    return len(line) - len(stripped) if stripped else -1


_NUMBER_SETS: Final = {"ℕ": "Nat", "ℤ": "Int", "ℝ": "Real"}
