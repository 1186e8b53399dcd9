"""Express control flow with the variables ``pc`` and ``stack``, as the translator does before it writes TLA+.

This changes the tree as the translator does, because the checksum is computed afterwards.  The last statement
of a nested block is replaced by its translation; the statements at the top of each step are kept.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise

from tlaverify.language.syntax.pluscal.expressions import Expression, expression_of
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Statement, Unit, before_label, steps


@dataclass(slots=True, eq=False)
class AtomicStep:
    """A step: its name, its process or procedure, its statements, and its label (empty without ``pc``)."""

    name: str
    unit: Unit | None
    block: Block
    label: str = ""


def add_control(algorithm: Algorithm) -> list[AtomicStep]:
    """Transform the algorithm, whose names must be distinct.  Returns all its steps.  Raises NotPlusCal."""
    control = _Control(algorithm.procedures)
    units = (*algorithm.procedures, *algorithm.processes)
    every: list[tuple[Unit | None, Block]] = [(unit, unit.body) for unit in units]
    if not algorithm.processes:
        every.append((None, algorithm.body))
    if algorithm.procedures or algorithm.jumps or not all(_is_one_loop(body) for _, body in every):
        for control.unit, body in every:
            control.translate_steps(body, "Error" if control.unit in algorithm.procedures else "Done")
    else:
        loops = ((unit, body[0].blocks[0]) for unit, body in every if body)
        control.actions += (AtomicStep(unit.name if unit else "Next", unit, body) for unit, body in loops)
    for _, body in every:
        _sort_assignments(body)
    return control.actions


def _is_one_loop(body: Block) -> bool:
    """Whether the body is a ``while TRUE`` loop without labels inside, which needs no ``pc``."""
    return not body or (
        len(body) == 1
        and body[0].kind == "while"
        and _text(body[0].values[0]) == "TRUE"
        and not _has_label(body[0].blocks[0])
    )


def _has_label(block: Block) -> bool:
    return any(s.label or any(map(_has_label, s.blocks)) for s in block)


def _text(expression: Expression) -> str:
    return " ".join(token.text for line in expression.lines for token in line)


def _sort_assignments(block: Block) -> None:
    """Sort the parts of ``y := 1 || x := 2`` by variable, except in unreachable code after ``while TRUE``."""
    dead = False
    for statement in block:
        dead = dead and not statement.label
        if dead:
            continue
        if statement.kind == "assignment":
            pairs = zip(statement.values[::2], statement.values[1::2], strict=True)
            each = sorted(zip(statement.names, pairs, strict=True), key=lambda part: part[0])
            statement.names = [name for name, _ in each]
            statement.values = [value for _, pair in each for value in pair]
        for part in statement.blocks:
            _sort_assignments(part)
        dead = statement.kind == "while" and _is_true(statement)


def _is_true(statement: Statement) -> bool:
    return _text(statement.values[0]) in ("TRUE", "( TRUE )")


def _assignment(*pairs: tuple[str, str | Expression]) -> Statement:
    """Build the assignment of the values to the variables."""
    values = [expression_of(value) if isinstance(value, str) else value for _, value in pairs]
    with_subscripts = [part for value in values for part in (expression_of(""), value)]
    return Statement("assignment", [name for name, _ in pairs], with_subscripts)


class _Control:
    def __init__(self, procedures: Iterable[Unit]) -> None:
        self._procedures = {unit.name: unit for unit in procedures}
        self.unit: Unit | None = None
        self.actions: list[AtomicStep] = []

    def translate_steps(self, block: Block, after: str) -> None:
        """Translate a sequence of steps.  The last one continues at the label ``after``."""
        for (label, statements), (following, _) in pairwise((*steps(block), (after, []))):
            loop = statements.pop(0) if statements[0].kind == "while" else None
            does = self._end_with_jump(statements, following)
            if loop:
                body = loop.blocks[0]
                at = before_label(body)
                again = self._end_with_jump(body[:at], body[at].label if at < len(body) else label)
                branch = Statement("if", values=loop.values, blocks=[again, does])
                does = again if _is_true(loop) else [branch]
                self.translate_steps(body[at:], label)
            self.actions.append(AtomicStep(label, self.unit, does, label))

    def _end_with_jump(self, block: Block, after: str) -> Block:
        """Make every path through the block end with an assignment to ``pc``."""
        if self._end(block, after):
            block.append(_assignment(("pc", f'"{after}"')))
        return block

    def _end(self, block: Block, after: str) -> bool:
        """Translate the last statement of the block.  Returns whether ``pc`` is still unassigned after it."""
        if not block:
            return True
        last = block[-1]
        match last.kind:
            case "labelIf" | "labelEither":
                block[-1] = self._without_labels(last, after)
            case "goto":
                block[-1] = _assignment(("pc", f'"{last.names[0]}"'))
            case "call":
                block[-1:] = self._call(last.names[0], last.values, f'"{after}"')
            case "callGoto":
                block[-1:] = self._call(last.names[0], last.values, f'"{last.names[1]}"')
            case "callReturn":
                block[-1:] = self._call_and_return(last)
            case "return":
                if last.names[0] == "null" and self.unit:  # a return in a macro
                    last.names[0] = self.unit.name
                block[-1:] = self._return(last.names[0])
            case "if" | "either":
                open_ends = [self._end(part, after) for part in last.blocks]
                if not all(open_ends):
                    for part, is_open in zip(last.blocks, open_ends, strict=True):
                        if is_open:
                            part.append(_assignment(("pc", f'"{after}"')))
                return all(open_ends)
            case "with":
                return self._end(last.blocks[0], after)
            case _:
                return True
        return False

    def _without_labels(self, statement: Statement, after: str) -> Statement:
        """The statement without its labelled parts, which become separate steps."""
        kept = []
        for part in statement.blocks:
            at = before_label(part)
            self.translate_steps(part[at:], after)
            kept.append(self._end_with_jump(part[:at], part[at].label if at < len(part) else after))
            if at:
                part[:at] = kept[-1]
        return Statement(statement.kind.removeprefix("label").lower(), values=statement.values, blocks=kept)

    def _unit(self, name: str, arguments: int | None = None) -> Unit:
        unit = self._procedures.get(name)
        if unit is None or arguments not in (None, len(unit.parameters)):
            raise NotPlusCal(f"there is no such procedure: {name}")
        return unit

    def _call(self, name: str, arguments: list[Expression], after: str, stack: str = "stack") -> Block:
        unit = self._unit(name, len(arguments))
        local = [d.name for d in (*unit.variables, *unit.parameters)]
        fields = [f'procedure |-> "{name}"', f"pc |-> {after}", *(f"{name} |-> {name}" for name in local)]
        frame = "<<[" + ",\n".join(fields) + f"]>>\n\\o {stack}"
        return [_assignment(("stack", frame), *_arguments(unit, arguments)), *_begin(unit)]

    def _return(self, name: str) -> Block:
        unit = self._unit(name)
        local = [d.name for d in (*unit.variables, *unit.parameters)]
        back = [_assignment((name, f"Head(stack).{name}")) for name in ("pc", *local)]
        return [*back, _assignment(("stack", "Tail(stack)"))]

    def _call_and_return(self, statement: Statement) -> Block:
        """A call followed by a return: its stack frame replaces the current one."""
        to, own = statement.names
        unit = self._unit(to, len(statement.values))
        if own == to:
            return [_assignment(*_arguments(unit, statement.values)), *_begin(unit)]
        back = _assignment(*((d.name, f"Head(stack).{d.name}") for d in self._unit(own).variables))
        first, *others = self._call(to, statement.values, "Head(stack).pc", "Tail(stack)")
        return [Statement("assignment", back.names + first.names, back.values + first.values), *others]


def _arguments(unit: Unit, values: list[Expression]) -> Iterable[tuple[str, Expression]]:
    return zip((d.name for d in unit.parameters), values, strict=True)


def _begin(unit: Unit) -> Block:
    """Initialise the procedure's variables and go to its first label."""
    return [
        *(_assignment((d.name, d.value)) for d in unit.variables),
        _assignment(("pc", f'"{unit.body[0].label}"')),
    ]
