"""Write the declarations and definitions of a translation, from ``VARIABLES`` to ``Termination``."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.pluscal.actions import AND, OR, ActionWriter, operand
from tlaverify.language.syntax.pluscal.boxes import Part, TextBox, above, beside, bullets, joined, listed
from tlaverify.language.syntax.pluscal.compare import flatten
from tlaverify.language.syntax.pluscal.control import add_control
from tlaverify.language.syntax.pluscal.expressions import Expression
from tlaverify.language.syntax.pluscal.locate import PlusCalOptions
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tree import Algorithm, Declaration, Unit
from tlaverify.language.syntax.source import Source

_WIDTH: Final = 64


class SpecificationWriter:
    """Writes a valid algorithm with distinct names.

    with_pc  whether there is a variable ``pc``.
    ends     whether ``Terminating`` and ``Termination`` are defined.
    """

    def __init__(self, algorithm: Algorithm, options: PlusCalOptions, *, with_pc: bool, ends: bool) -> None:
        self._algorithm, self._options, self._with_pc, self._ends = algorithm, options, with_pc, ends
        self._steps = add_control(algorithm, with_pc)
        self._global = [d.name for d in algorithm.variables]
        if with_pc:
            self._global.insert(0, "pc")
        if algorithm.procedures:
            self._global.append("stack")
        self._control = set(self._global) - {d.name for d in algorithm.variables}
        declared = [(unit, d.name) for unit in algorithm.units for d in (*unit.parameters, *unit.variables)]
        self._variables = [*self._global, *(name for _, name in declared)]
        self._local = {name for unit, name in declared if self._argument(unit)}

    def write(self, is_omitted: Callable[[str, TextBox], bool]) -> TextBox:
        """``is_omitted`` gets the name and the definition of each label's action.  Raises NotPlusCal."""
        if not self._variables:
            raise NotPlusCal("the algorithm has no variables")
        paragraphs = (*self._declarations(), *self._definitions(is_omitted))
        return above(*(line for paragraph in paragraphs for line in (paragraph, "")))

    def _argument(self, unit: Unit | None) -> str:
        """What follows the name of an action of the unit."""
        is_shared = unit and self._algorithm.processes and (unit.identity is None or unit.is_set)
        return "(self)" if is_shared else ""

    def _process(self, unit: Unit | None) -> str:
        """The process that takes the steps of the unit."""
        if self._argument(unit):
            return "self"
        return _one_line(_identity(unit)) if unit and unit.identity else ""

    def _writer(self, process: str) -> ActionWriter:
        return ActionWriter(self._variables, self._local, self._control, process)

    def _declarations(self) -> Iterator[Part]:
        algorithm = self._algorithm
        if algorithm.has_defaults:
            yield "CONSTANT defaultInitValue"
        early = self._global if algorithm.definitions.lines else self._variables
        if early:
            yield beside("VARIABLES ", listed(early))
        if algorithm.definitions.lines:
            yield algorithm.definitions
        if late := self._variables[len(early) :]:
            yield beside("VARIABLES ", listed(late))
        yield beside("vars == << ", listed(self._variables), " >>")
        if algorithm.processes:
            yield beside("ProcSet == ", joined(" \\cup ", map(_members, algorithm.processes)))

    def _definitions(self, is_omitted: Callable[[str, TextBox], bool]) -> Iterator[Part]:
        algorithm = self._algorithm
        yield beside("Init == ", bullets(AND, [*self._initial_values(), *self._initial_control()]))
        for unit in (*algorithm.units, None):
            writer, argument = self._writer(self._process(unit)), self._argument(unit)
            steps = [step for step in self._steps if step.unit is unit]
            for step in steps:
                definition = beside(f"{step.name}{argument} == ", writer.action(step)).at(step.origin)
                if not is_omitted(step.name, definition):
                    yield definition
            if unit and self._with_pc:
                actions = _disjunction([step.name + argument for step in steps])
                yield beside(f"{unit.name}{argument} == ", actions).at(unit.origin)
        done = '\\A self \\in ProcSet: pc[self] = "Done"' if algorithm.processes else 'pc = "Done"'
        choices = list(self._choices())
        if self._ends and self._options.stutters_when_done:
            yield beside("Terminating == ", bullets(AND, [done, "UNCHANGED vars"]))
            choices.append("Terminating")
        if self._with_pc or algorithm.processes:
            yield beside("Next == ", _disjunction(choices))
        safety, fairness = "Init /\\ [][Next]_vars", list(self._fairness())
        yield beside("Spec == ", bullets(AND, [safety, *fairness]) if fairness else safety)
        if self._ends:
            yield f"Termination == <>({done})"

    def _initial_values(self) -> Iterator[TextBox]:
        for declaration in self._algorithm.variables:
            yield self._initial_value(declaration, None).at(declaration.origin)
        for unit in self._algorithm.units:
            for declaration in (*unit.parameters, *unit.variables):
                yield self._initial_value(declaration, unit).at(declaration.origin)

    def _initial_value(self, declaration: Declaration, unit: Unit | None) -> TextBox:
        head = f"{declaration.name} {declaration.sign} "
        if unit is None or not self._argument(unit):
            return beside(head, operand(declaration.value))
        members: Part = _identity(unit) if unit.is_set else "ProcSet"
        value = self._writer("self").value(declaration.value)
        if declaration in unit.own_choices:
            choice, each = f"{declaration.name}_choice", f"self \\in {_one_line(members)}"
            functions = beside(f"{choice} \\in [", members, " -> UNION {(", value, f") : {each}}}] :")
            condition = beside(f"\\A {each} : {choice}[self] \\in (", value, ")")
            return beside(head + "{", above(functions, condition), "}")
        if declaration.sign == "=":
            return beside(f"{head}[self \\in ", members, " |-> ", value, "]")
        values = self._writer(f"CHOOSE self \\in {_one_line(members)} : TRUE").value(declaration.value)
        return beside(f"{head}[", members, " -> ", values, "]")

    def _initial_control(self) -> Iterator[Part]:
        processes = self._algorithm.processes
        if self._algorithm.procedures:
            yield "stack = [self \\in ProcSet |-> << >>]" if processes else "stack = << >>"
        if not self._with_pc:
            return
        if not processes:
            yield f'pc = "{self._algorithm.body[0].label}"'
        elif len(processes) == 1:
            yield f'pc = [self \\in ProcSet |-> "{processes[0].body[0].label}"]'
        else:
            first, *others = (
                beside("self \\in " if p.is_set else "self = ", _identity(p), f' -> "{p.body[0].label}"')
                for p in processes
            )
            cases = above(beside("CASE ", first), bullets("  []", others))
            yield beside("pc = [self \\in ProcSet |-> ", cases, "]")

    def _choices(self) -> Iterator[Part]:
        """The disjuncts of Next."""
        algorithm = self._algorithm
        yield from (unit.name for unit in algorithm.units if not self._argument(unit))
        yield from (step.name for step in self._steps if step.unit is None)
        if algorithm.processes and algorithm.procedures:
            calls = _disjunction([f"{unit.name}(self)" for unit in algorithm.procedures])
            yield beside("(\\E self \\in ProcSet: ", calls, ")")
        for unit in algorithm.processes:
            if unit.is_set:
                yield beside("(\\E self \\in ", _identity(unit), f": {unit.name}(self))").at(unit.origin)

    def _fairness(self) -> Iterator[Part]:
        algorithm, option = self._algorithm, "wf" if self._algorithm.fair else self._options.fairness
        if option == "nof" and (algorithm.processes or not self._options.fair):
            return
        if self._options.fair or option == "wfNext" or (option and not algorithm.processes):
            yield "WF_vars(Next)"
        procedures = {unit.name: unit for unit in algorithm.procedures}
        for process in algorithm.processes:
            if (kind := process.fair or option) not in ("wf", "sf"):
                continue
            units = (process, *(procedures[name] for name in process.called))
            parts = [part for unit in units for part in self._fair_steps(unit, kind, self._process(process))]
            formula = bullets(AND, parts) if len(parts) > 1 else beside(*parts)
            if process.is_set:
                formula = beside("\\A self \\in ", _identity(process), " : ", formula)
            yield formula.at(process.origin)

    def _fair_steps(self, unit: Unit, kind: str, process: str) -> Iterator[str]:
        argument, guard = f"({process})" if self._argument(unit) else "", ""
        if labels := ", ".join(f'"{label}"' for label in unit.minus):
            test = f"# {labels}" if len(unit.minus) == 1 else f"\\notin {{{labels}}}"
            guard = f"(pc[{process}] {test}) /\\ "
        yield f"{kind.upper()}_vars({guard}{unit.name}{argument})"
        if kind == "wf":
            yield from (f"SF_vars({label}{argument})" for label in unit.plus)


def _identity(process: Unit) -> Expression:
    assert process.identity is not None
    return process.identity[1]


def _members(process: Unit) -> TextBox:
    left, right = ("(", ")") if process.is_set else ("{", "}")
    return beside(left, _identity(process), right)


def _one_line(part: Part) -> str:
    """Raises NotPlusCal if that changes the meaning, as it may for a bulleted list."""
    text = beside(part).text
    line = " ".join(line.strip() for line in text.split("\n"))
    if line == text:
        return line
    with suppress(DiagnosticError):
        if _read_meaning(line) == _read_meaning(text):
            return line
    raise NotPlusCal("the identity of a process has a list on several lines; move it into a definition")


def _read_meaning(expression: str) -> object:
    return flatten(parse_module(Source("", f"---- MODULE M ----\nE ==\n{expression}\n====")).units)


def _disjunction(parts: Sequence[Part]) -> TextBox:
    line = joined(f" {OR} ", parts)
    return line if len(parts) == 1 or len(line.text) <= _WIDTH else bullets(OR, parts)
