"""Print values and formulas within a number of columns."""

import textwrap
from collections.abc import Mapping, Sequence

from msgspec import Struct, field

from tlaverify.kernel.sequent import Naming
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.values import ORDER, Function, Value, to_text


def wrap_text(text: str, width: int, indent: int = 4, further: int = 0) -> list[str]:
    """The text in lines of at most ``width`` columns; further lines are indented more."""
    return textwrap.wrap(
        text,
        width,
        initial_indent=" " * indent,
        subsequent_indent=" " * (indent + further),
        break_long_words=False,
        break_on_hyphens=False,
    )


def wrapped_formula(text: str, width: int) -> list[str]:
    """Like ``wrap_text``, but each line of the formula keeps its own indentation."""
    lines = text.split("\n")
    return [*wrap_text(line.strip(), width, 7 + len(line) - len(line.lstrip()), 4) for line in lines]


def enumerated(words: Sequence[str], last: str = "and") -> str:
    """``a, b and c``."""
    return f" {last} ".join(filter(None, (", ".join(words[:-1]), *words[-1:])))


class Layout(Struct, frozen=True):
    """The format of values and formulas.

    width   the number of columns.
    fields  the rank of each record field, in the order of the module.
    names   the names of symbols in the scope where the formulas are read.
    """

    width: int = 80
    fields: Mapping[str, int] = field(default_factory=dict)
    names: Naming | None = None

    def formula(self, term: Term, width: int = 96) -> str:
        """The term as TLA+, broken into lines of at most ``width`` columns where possible."""
        return show(term, width, names=self.names)

    def assigned(self, head: str, value: Value, indent: int, tail: str = "") -> list[str]:
        """The lines of ``head value tail``, indented by ``indent``.  Uses as few lines as possible."""
        start = " " * indent + head
        lines = self._lines(value, len(start), len(tail))
        if len(lines) > 1 and len(start) > indent + 12:
            # beside a long head there is little room, so the value may be on the next line
            below = self._lines(value, indent + 4, len(tail))
            if len(below) < len(lines):
                below[0] = " " * (indent + 4) + below[0]
                below[-1] += tail
                return [start.rstrip(), *below]
        lines[0] = start + lines[0]
        lines[-1] += tail
        return lines

    def flat(self, value: Value) -> str:
        opening, items, closing = self._items(value)
        if items is None:
            return opening
        glue = " @@ " if opening == "(" else ", "
        return opening + glue.join(head + self.flat(v) for head, v in items) + closing

    def _items(self, value: Value) -> tuple[str, list[tuple[str, Value]] | None, str]:
        """The brackets of a compound value, and its items with their prefixes, such as ``f |->``."""
        if isinstance(value, frozenset):
            return "{", [("", v) for v in ORDER.sorted(value)], "}"
        if isinstance(value, tuple):
            return "<<", [("", v) for v in value], ">>"
        if not isinstance(value, Function):
            return to_text(value), None, ""
        if to_text(value).startswith("["):
            names = [(k, v) for k, v in value.items() if isinstance(k, str)]
            names.sort(key=lambda kv: (self.fields.get(kv[0], len(self.fields)), kv[0]))
            return "[", [(f"{k} |-> ", v) for k, v in names], "]"
        keys = ORDER.sorted(frozenset(value))
        return "(", [(f"{self.flat(k)} :> ", value[k]) for k in keys], ")"

    def _lines(self, value: Value, column: int, after: int) -> list[str]:
        """The lines of the value if it starts in ``column``, with room for ``after`` more columns at the end.

        The first line is not indented.
        """
        flat = self.flat(value)
        opening, items, closing = self._items(value)
        if column + len(flat) + after <= self.width or not items:
            return [flat]
        inner = column + len(opening)
        glue, pad = (" @@" if opening == "(" else ","), " " * inner
        out: list[str] = []
        line = ""
        for i, (head, v) in enumerate(items):
            end = glue if i + 1 < len(items) else closing
            need = len(end) + (after if i + 1 == len(items) else 0)
            text = head + self.flat(v)
            fits = inner + len(line) + bool(line) + len(text) + need <= self.width
            scalar = opening != "{" or not isinstance(v, (tuple, Function, frozenset))
            if line and fits and scalar:
                line += f" {text}{end}"
                continue
            if line:
                out.append(line)
            first, *rest = self._lines(v, inner + len(head), need)
            deep = [head + first, *(d[inner:] for d in rest)]
            deep[-1] += end
            out += deep[:-1]
            line = deep[-1]
            if rest:
                out.append(line)
                line = ""
        if line:
            out.append(line)
        return [opening + out[0], *(pad + o for o in out[1:])]
