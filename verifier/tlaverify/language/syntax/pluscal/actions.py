"""Write the steps of an algorithm as TLA+ actions.

Example: x := x + 1; y := x     gives     /\\ x' = x + 1 /\\ y' = x' /\\ UNCHANGED z
"""

import re
from collections.abc import Collection, Sequence
from typing import Final

from tlaverify.language.syntax.pluscal.boxes import Part, TextBox, above, beside, bullets, listed
from tlaverify.language.syntax.pluscal.control import AtomicStep
from tlaverify.language.syntax.pluscal.expressions import Expression, expression, expression_of
from tlaverify.language.syntax.pluscal.parse import LEFT, RIGHT, NotPlusCal
from tlaverify.language.syntax.pluscal.tokens import Token
from tlaverify.language.syntax.pluscal.tree import Block, Statement

AND: Final = "/\\"
OR: Final = "\\/"
_BINDS_TIGHTLY: Final = re.compile(r"""[\w"].*|[-+*%^.'!~\\]|\.\.|\\o|\\X|@@""")
_SHORT_NAME: Final = 5
"""``pcal.trans`` writes ``x' = x`` for a name up to this length, and ``UNCHANGED x`` for a longer one."""


class ActionWriter:
    """Writes the steps of one process or procedure.

    variables  all variables, in the order of ``vars``.
    local      those with one value for each process.
    control    ``pc`` and ``stack``, if the translation adds them.
    process    the text of the process's identifier; empty if the algorithm has no processes.
    """

    def __init__(
        self, variables: Sequence[str], local: Collection[str], control: Collection[str], process: str
    ) -> None:
        self._variables, self._local, self._control = variables, local, control
        self._index = f"[{process}]" if process else ""

    def action(self, step: AtomicStep) -> TextBox:
        """The body of the step's definition.  Raises NotPlusCal."""
        changed: set[str] = set()
        guard = [self.value(expression_of(f'pc = "{step.label}"'))] if step.label else []
        parts = [*guard, *self._block(step.block, changed)]
        return _conjunction([*parts, *self._unchanged(set(self._variables) - changed)])

    def value(self, written: Expression, changed: Collection[str] = ()) -> Expression:
        """Prime the variables that the step has changed, and select the process's part of local ones."""
        # The user's own mentions of pc and stack mean the whole functions.
        added = {token.text for token in written.named(self._control) if not token.origin.line}
        given = {}
        for name in set(written.words):
            prime = "'" if name in changed else ""
            index = self._index if name in self._local or name in added else ""
            if prime or index:
                given[name] = expression([Token(name + prime + index, 0)])
        value = written.copy()
        value.replace(given)
        return value

    def _block(self, block: Block, changed: set[str]) -> list[Part]:
        """One conjunct for each statement.  The assigned variables are added to ``changed``."""
        return [self._statement(statement, changed).at(statement.origin) for statement in block] or ["TRUE"]

    def _statement(self, statement: Statement, changed: set[str]) -> TextBox:
        values = [self.value(value, changed) for value in statement.values]
        match statement.kind:
            case "assignment":
                return self._assignment(statement, values, changed)
            case "if":
                then, other = self._branches(statement.blocks, changed)
                return beside("IF ", above(values[0], beside("THEN ", then), beside("ELSE ", other)))
            case "either":
                return bullets(OR, self._branches(statement.blocks, changed))
            case "with":
                name, sign = statement.names
                before, after = (f"LET {name} == ", " IN") if sign == "=" else (f"\\E {name} \\in ", ":")
                body = _conjunction(self._block(statement.blocks[0], changed))
                return above(beside(before, values[0], after), beside("  ", body))
            case _:
                return _simple_statement(statement, values)

    def _branches(self, blocks: Sequence[Block], changed: set[str]) -> list[TextBox]:
        """Each branch leaves unchanged what only the others assign."""
        branches = []
        for block in blocks:
            own = set(changed)
            branches.append((self._block(block, own), own))
        changed.update(*(own for _, own in branches))
        return [bullets(AND, [*parts, *self._unchanged(changed - own)]) for parts, own in branches]

    def _unchanged(self, names: Collection[str]) -> list[Part]:
        ordered = [name for name in self._variables if name in names]
        if len(ordered) > 1:
            return [beside("UNCHANGED << ", listed(ordered), " >>")]
        return [f"UNCHANGED {name}" if len(name) > _SHORT_NAME else f"{name}' = {name}" for name in ordered]

    def _assignment(self, statement: Statement, values: Sequence[Expression], changed: set[str]) -> TextBox:
        updates: dict[str, list[tuple[Expression, Expression]]] = {}
        for name, path, value in zip(statement.names, values[::2], values[1::2], strict=True):
            updates.setdefault(name, []).append((path, value))
        for name, own in updates.items():
            if name not in self._variables:
                raise NotPlusCal(f"{name} is not a variable of the algorithm", statement.origin)
            if name in changed or (len(own) > 1 and not all(path.lines for path, _ in own)):
                hint = "put a label between the assignments"
                raise NotPlusCal(f"{name} is assigned twice in one step", statement.origin, hint)
        changed.update(updates)
        return _conjunction([self._update(name, updates[name]) for name in sorted(updates)])

    def _update(self, name: str, updates: Sequence[tuple[Expression, Expression]]) -> TextBox:
        index = self._index if name in self._local or name in self._control else ""
        path, value = updates[0]
        if not index and not path.lines:
            return beside(f"{name}' = ", operand(value))
        *first, last = (beside(f"!{index}", path, " = ", value) for path, value in updates)
        return beside(f"{name}' = [{name} EXCEPT ", above(*(beside(part, ",") for part in first), last), "]")


def operand(value: Expression) -> TextBox:
    """The value as the right side of ``=``: in parentheses if one of its operators may bind less tightly."""
    depth = 0
    for word in value.words:
        if word in LEFT or word in RIGHT:
            depth += 1 if word in LEFT else -1
        elif not depth and not _BINDS_TIGHTLY.fullmatch(word):
            return beside("(", value, ")")
    return beside(value)


def _conjunction(parts: Sequence[Part]) -> TextBox:
    return beside(parts[0]) if len(parts) == 1 else bullets(AND, parts)


def _simple_statement(statement: Statement, values: Sequence[Expression]) -> TextBox:
    match statement.kind:
        case "when":
            return beside(values[0])
        case "print":
            return beside("PrintT(", values[0], ")")
        case "assert":
            spans = (span for span in (statement.origin, statement.called_at) if span.line)
            where = " of macro called at ".join(f"line {s.line}, column {s.column}" for s in spans)
            return beside("Assert(", above(beside(values[0], ","), f'"Failure of assertion at {where}.")'))
        case "skip":
            return beside("TRUE")
    raise NotPlusCal("the statement after this one needs a label", statement.origin)
