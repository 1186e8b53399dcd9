"""Split an algorithm into steps, and express its control flow with the variables ``pc`` and ``stack``.

Example: a: while x > 0 do x := x - 1 end while; b: ...
gives    a: if x > 0 then x := x - 1; pc := "a" else pc := "b" end if
"""

from collections.abc import Iterable
from itertools import pairwise

from msgspec import Struct

from tlaverify.kernel.structs import replace
from tlaverify.language.syntax.ast import NOWHERE, Span
from tlaverify.language.syntax.pluscal.expressions import Expression, expression_of
from tlaverify.language.syntax.pluscal.tree import (
    Algorithm,
    Block,
    Statement,
    Unit,
    before_label,
    statements_in,
    steps,
)


class AtomicStep(Struct, eq=False):
    """A step: its name, its process or procedure, its statements, and its label (empty without ``pc``)."""

    name: str
    unit: Unit | None
    block: Block
    label: str = ""
    origin: Span = NOWHERE


def add_control(algorithm: Algorithm, with_pc: bool) -> list[AtomicStep]:
    """Transform a valid algorithm with distinct names.  Returns its steps in the order of ``pcal.trans``."""
    control = _Control(algorithm)
    every: list[tuple[Unit | None, Block]] = [(unit, unit.body) for unit in algorithm.units]
    if not algorithm.processes:
        every.append((None, algorithm.body))
    for unit, body in every:
        control.unit = unit
        if with_pc:
            control.translate_steps(body, "Error" if unit in algorithm.procedures else "Done")
        else:
            name, loop = unit.name if unit else "Next", body[0]
            control.actions.append(AtomicStep(name, unit, loop.blocks[0], origin=loop.label_origin))
    return control.actions


def needs_pc(algorithm: Algorithm) -> bool:
    """Whether any process is more than a ``while TRUE`` loop with one step."""
    if algorithm.procedures or algorithm.jumps:
        return True
    bodies = _main_bodies(algorithm)
    return not all(_is_endless(b) and not any(s.label for s in statements_in(*b[0].blocks)) for b in bodies)


def may_end(algorithm: Algorithm) -> bool:
    """Whether all processes may reach "Done", as far as their form shows."""
    jumps = (s for s in statements_in(*algorithm.bodies) if s.kind in ("goto", "callGoto"))
    return any(s.names[-1] == "Done" for s in jumps) or not any(map(_is_endless, _main_bodies(algorithm)))


def reentrant_tail_calls(algorithm: Algorithm) -> list[Statement]:
    """Each ``call Q(); return`` in a procedure whose parameters an outer call of it may still need."""
    reached = {unit.name: {unit.name, *unit.called} for unit in algorithm.procedures}
    found: list[Statement] = []
    for unit in algorithm.procedures:
        body = list(statements_in(unit.body))
        calls = (s for s in body if s.kind in ("call", "callGoto"))
        if unit.parameters and any(unit.name in reached[call.names[0]] for call in calls):
            found += (s for s in body if s.kind == "callReturn" and s.names[0] != unit.name)
    return found


def _main_bodies(algorithm: Algorithm) -> list[Block]:
    return [unit.body for unit in algorithm.processes] or [algorithm.body]


def _is_endless(body: Block) -> bool:
    return len(body) == 1 and body[0].kind == "while" and body[0].values[0].words == ["TRUE"]


def _assignment(*pairs: tuple[str, str | Expression]) -> Statement:
    """Build the assignment of the values to the variables."""
    values = [expression_of(value) if isinstance(value, str) else value for _, value in pairs]
    with_subscripts = [part for value in values for part in (expression_of(""), value)]
    return Statement("assignment", [name for name, _ in pairs], with_subscripts)


class _Control:
    def __init__(self, algorithm: Algorithm) -> None:
        self._procedures = {unit.name: unit for unit in algorithm.procedures}
        self._reentrant = reentrant_tail_calls(algorithm)
        self.unit: Unit | None = None
        self.actions: list[AtomicStep] = []

    def translate_steps(self, block: Block, after: str) -> None:
        """Translate a sequence of steps.  The last one continues at the label ``after``."""
        for (label, statements), (following, _) in pairwise((*steps(block), (after, []))):
            step = AtomicStep(label, self.unit, [], label, statements[0].label_origin)
            self.actions.append(step)
            if statements[0].kind != "while":
                step.block = self._end_with_jump(statements, following)
                continue
            loop, *rest = statements
            self._translate_later_steps(loop.blocks[0], label)
            step.block = self._first_step(loop.blocks[0], label)
            if loop.values[0].words not in (["TRUE"], ["(", "TRUE", ")"]):
                branches = [step.block, self._end_with_jump(rest, following)]
                step.block = [Statement("if", values=loop.values, blocks=branches, origin=loop.origin)]

    def _first_step(self, block: Block, after: str) -> Block:
        """Translate the statements before the first label."""
        at = before_label(block)
        return self._end_with_jump(block[:at], block[at].label if at < len(block) else after)

    def _translate_later_steps(self, block: Block, after: str) -> None:
        self.translate_steps(block[before_label(block) :], after)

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
                block[-1:] = self._return()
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
        if statement.kind == "labelIf":
            for part in statement.blocks:
                self._translate_later_steps(part, after)
        for part in statement.blocks:
            kept.append(self._first_step(part, after))
            if statement.kind == "labelEither":
                self._translate_later_steps(part, after)
        return replace(statement, kind=statement.kind.removeprefix("label").lower(), blocks=kept)

    def _call(self, name: str, arguments: list[Expression], after: str, stack: str = "stack") -> Block:
        unit = self._procedures[name]
        local = [d.name for d in (*unit.variables, *unit.parameters)]
        fields = [f'procedure |-> "{name}"', f"pc |-> {after}", *(f"{name} |-> {name}" for name in local)]
        frame = "<<[" + ",\n   ".join(fields) + f"]>> \\o {stack}"
        return [_assignment(("stack", frame), *_arguments(unit, arguments)), *_begin(unit)]

    def _return(self) -> Block:
        unit = self.unit
        assert unit is not None
        local = [d.name for d in (*unit.variables, *unit.parameters)]
        back = [_assignment((name, f"Head(stack).{name}")) for name in ("pc", *local)]
        return [*back, _assignment(("stack", "Tail(stack)"))]

    def _call_and_return(self, statement: Statement) -> Block:
        """A call followed by a return: its stack frame replaces the current one."""
        to, own = statement.names[0], self.unit
        assert own is not None
        if own.name == to:
            given = [_assignment(*_arguments(own, statement.values))] if statement.values else []
            return [*given, *_begin(own)]
        restored = [*own.variables, *own.parameters] if statement in self._reentrant else own.variables
        back = _assignment(*((d.name, f"Head(stack).{d.name}") for d in restored))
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
