"""Write terms as TLA+ text on several lines if one line would be too long.

Conjunctions and disjunctions become bulleted lists.  The body of a quantifier, IF or LET gets its own lines.
"""

from collections.abc import Callable, Sequence
from typing import Final

from tlaverify.kernel.sequent import Path
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Let, Symbol, Term
from tlaverify.language.semantics.one_line import PREFIX, SEVERAL, Names, OneLine, field_name, range_of

_SHORT: Final = 30
_INSIDE: Final = frozenset({Binder.FILTER, Binder.MAP, Binder.FUNCTION})


def _prefix(head: str, lines: Sequence[str]) -> list[str]:
    """The lines with ``head`` before the first one."""
    return [head + lines[0], *lines[1:]]


class ManyLines(OneLine):
    """Writes terms in lines of up to ``width`` columns (longer if a term cannot be broken)."""

    def __init__(self, path: Callable[[Symbol], Path], taken: Callable[[str], bool], width: int) -> None:
        super().__init__(path, taken)
        self._width = width

    def lines(self, term: Term, names: Names, indent: int) -> list[str]:
        """The lines of the term if it starts in column ``indent``.  The first line is not indented."""
        flat = self.flat(term, names)
        if self._fits(flat, indent):
            return [flat]
        if isinstance(term, Apply) and term.op.kind is Kind.BUILTIN and self._named(term.op, names)[1:] == ():
            return self._long(term, names, indent) or [flat]
        if isinstance(term, Bind) and term.binder not in _INSIDE:
            inner, shown = self.fresh([b.symbol for b in term.bounds], names)
            return [self.quantifier(term, shown, names), *self._below(term.body, inner, indent + 3)]
        if isinstance(term, Let):
            inner, defs = self.definitions(term, names)
            pad = " " * (indent + 4)
            return [
                f"LET {defs[0]}",
                *(pad + d for d in defs[1:]),
                " " * indent + "IN",
                *self._below(term.body, inner, indent + 3),
            ]
        return [flat]

    def clause_lines(self, term: Term, names: Names, indent: int) -> list[str]:
        """Like ``lines``, but leading universal quantifiers share a line instead of forming a staircase."""
        heads: list[str] = []
        while is_universal(term):
            if self._fits(self.flat(term, names), indent + 3 if heads else indent):
                break
            inner, shown = self.fresh([b.symbol for b in term.bounds], names)
            head = self.quantifier(term, shown, names)
            if heads and not self._fits(" ".join([*heads, head]), indent):
                break
            heads.append(head)
            term, names = term.body, inner
        if not heads:
            return self.lines(term, names, indent)
        return [" ".join(heads), *self._below(term, names, indent + 3)]

    def pick_lines(self, term: Term, names: Names, indent: int) -> list[str]:
        """The step ``PICK x \\in S : P`` for ``\\E x \\in S : P``."""
        if not isinstance(term, Bind):  # it has a LET for symbols without a name, so the step will be refused
            return [f"PICK {self.flat(term, names)}"]
        inner, shown = self.fresh([b.symbol for b in term.bounds], names)
        head = self.quantifier(term, shown, names, keyword="PICK")
        if self._fits(self.flat(term, names), indent):
            return [f"{head} {self.flat(term.body, inner)}"]
        return [head, *self._below(term.body, inner, indent + 3)]

    def _fits(self, line: str, indent: int) -> bool:
        return indent + len(line) <= self._width or len(line) <= _SHORT

    def _long(self, term: Apply, names: Names, indent: int) -> list[str] | None:
        """A built-in operator on several lines; None if it cannot be broken."""
        op, args = term.op.name, term.args
        if op in ("/\\", "\\/") and args:
            return self._bullets(op, args, names, indent)
        if op in ("=>", "<=>") and len(args) == 2:
            return self._arrow(op, args, names, indent)
        if op == "IF":
            return self._branches(args, names, indent)
        if op in SEVERAL and len(args) == 2:
            return self._chain(term, names, indent)
        if op in ("=", "\\in", "<", "<=", "\\subseteq") and len(args) == 2:
            left = self.flat(args[0], names, 5)
            right = self._enclosed(args[1], names, indent + 3, 5)
            return [f"{left} {op}", *_prefix(" " * (indent + 3), right)]
        if op in ("~", "[]", "<>", "ENABLED"):
            head = "ENABLED " if op == "ENABLED" else op
            return _prefix(head, self._enclosed(args[0], names, indent + len(head), PREFIX[op][1]))
        if op in ("REC", "RECSET"):
            sign = "|->" if op == "REC" else ":"
            out = []
            for i in range(0, len(args), 2):
                head = f"{field_name(args[i])} {sign} "
                first, *rest = self.lines(args[i + 1], names, indent + 1 + len(head))
                out += [f"{' ' * (indent + 1) if i else '['}{head}{first}", *rest]
                out[-1] += "," if i + 2 < len(args) else "]"
            return out
        return None

    def _chain(self, term: Apply, names: Names, indent: int) -> list[str]:
        """``a \\cup b \\cup c`` with one operand on each line."""
        op, operands = term.op.name, [term.args[1]]
        left = term.args[0]
        while isinstance(left, Apply) and left.op == term.op:
            operands.append(left.args[1])
            left = left.args[0]
        high = range_of(op)[1]
        out = self._enclosed(left, names, indent, high)
        for operand in reversed(operands):
            out += _prefix(f"{' ' * indent}{op} ", self._enclosed(operand, names, indent + len(op) + 1, high))
        return out

    def _enclosed(self, term: Term, names: Names, indent: int, least: int) -> list[str]:
        """The lines of an operand, in parentheses if its precedence is not higher than ``least``."""
        if self.one(term, names)[1] > least:
            return self.lines(term, names, indent)
        return self._parenthesise(term, names, indent)

    def _parenthesise(self, term: Term, names: Names, indent: int) -> list[str]:
        found = _prefix("(", self.lines(term, names, indent + 1))
        found[-1] += ")"
        return found

    def _below(self, term: Term, names: Names, indent: int) -> list[str]:
        return _prefix(" " * indent, self.lines(term, names, indent))

    def _bullets(self, op: str, items: Sequence[Term], names: Names, indent: int) -> list[str]:
        out: list[str] = []
        for item in items:
            out += _prefix(f"{' ' * indent if out else ''}{op} ", self.lines(item, names, indent + 3))
        return out

    def _arrow(self, op: str, args: Sequence[Term], names: Names, indent: int) -> list[str]:
        left = self._operand(args[0], names, indent, op)
        right = self._operand(args[1], names, indent + len(op) + 1, op)
        return [*left, *_prefix(f"{' ' * indent}{op} ", right)]

    def _operand(self, term: Term, names: Names, indent: int, op: str) -> list[str]:
        """One side of an arrow.  A list needs no parentheses, because the indentation ends it."""
        high = range_of(op)[1]
        _, low = self.one(term, names)
        if low > high and not isinstance(term, Bind):
            found = self.lines(term, names, indent + 2)
            if len(found) == 1:
                return found
        return self._parenthesise(term, names, indent)

    def _branches(self, args: Sequence[Term], names: Names, indent: int) -> list[str]:
        test = self.lines(args[0], names, indent + 3)
        then = self.lines(args[1], names, indent + 7)
        other = self.lines(args[2], names, indent + 7)
        pad = " " * (indent + 2)
        return [*_prefix("IF ", test), *_prefix(f"{pad}THEN ", then), *_prefix(f"{pad}ELSE ", other)]
