"""Translate an algorithm to the text of TLA+, and to syntax trees that point into the algorithm."""

from collections.abc import Callable, Iterator
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, error_at, warn_of
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.pluscal.boxes import TextBox, above
from tlaverify.language.syntax.pluscal.control import may_end, needs_pc, reentrant_tail_calls
from tlaverify.language.syntax.pluscal.labels import add_labels
from tlaverify.language.syntax.pluscal.locate import OPTIONS, Located
from tlaverify.language.syntax.pluscal.macros import expand_macros
from tlaverify.language.syntax.pluscal.names import rename
from tlaverify.language.syntax.pluscal.parse import NotPlusCal, parse
from tlaverify.language.syntax.pluscal.specification import SpecificationWriter
from tlaverify.language.syntax.pluscal.tree import Algorithm, Unit, statements_in
from tlaverify.language.syntax.pluscal.validate import validate
from tlaverify.language.syntax.source import Source
from tlaverify.language.syntax.walk import move_spans

_LABEL_HINTS: Final = (
    "a step begins at the start, at a loop, at a second assignment to a variable, and after a jump or a call",
    "with the comment `PlusCal options (-label)`, missing labels are added",
)
_DROPS_PC: Final = "pcal.trans leaves out the variable pc, although this reads it"
_KEEPS_LABEL: Final = "pcal.trans renames the label after this call, but still jumps to its old name"
_LOSES_PARAMETERS: Final = "pcal.trans does not restore the caller's parameters at this call before a return"
_LOSES_STACK: Final = "pcal.trans takes this variable for its own stack, and assigns to stack[self]"
_SHARES_SET: Final = "pcal.trans lets all processes choose from the set of one of them"
_FOLLOWED: Final = "our translation follows the algorithm; TLC may differ on that of pcal.trans"


class Translation(Struct, frozen=True, dict=True):
    """The translation of an algorithm.

    text        the lines between BEGIN TRANSLATION and END TRANSLATION.
    parsed      the text, with spans in the box ``module``.
    departures  a warning for each place that the official translator gets wrong, or that may surprise.
    renamed     a sentence for each name that had to change.
    """

    text: str
    parsed: tuple[ast.Unit, ...]
    departures: tuple[Diagnostic, ...]
    renamed: tuple[str, ...]
    module: TextBox

    @cached_property
    def units(self) -> tuple[ast.Unit, ...]:
        """The parsed text, with spans in the algorithm."""
        return tuple(move_spans(unit, self.module.origin_of) for unit in self.parsed)


def translate(
    source: Source, located: Located, is_omitted: Callable[[str, TextBox], bool] = lambda *_: False
) -> Translation:
    """Translate the algorithm that ``locate`` has found in the source.  Raises DiagnosticError.

    is_omitted  tells from its name and its definition whether to leave out the action of a label.
    """
    try:
        return _translate(source, located, is_omitted)
    except NotPlusCal as problem:
        place = source.place(problem.span if problem.span.line else located.span)
        raise error_at("pluscal", str(problem), place, hints=problem.hints) from None
    except RecursionError:
        raise error_at("nesting", "the algorithm is nested too deeply", source.place(located.span)) from None


def _translate(source: Source, located: Located, is_omitted: Callable[[str, TextBox], bool]) -> Translation:
    options = located.options
    if options.mistake:
        raise NotPlusCal(options.mistake, options.span, f"give one list, out of: {', '.join(OPTIONS)}")
    algorithm = parse(located.text)
    surprises = expand_macros(algorithm)
    _complete_labels(algorithm, located)
    surprises += _foreign_variables(algorithm)
    second = f"this module has two algorithms, and only the one in line {located.span.line} is checked"
    surprises += ((span, second) for span in located.others)
    returns = {s: s.names[1] for s in statements_in(*algorithm.bodies) if s.kind == "callGoto"}
    renamed = tuple(
        f"{old} of {unit or algorithm.name} is called {new}" for unit, old, new in rename(algorithm)
    )
    defects = [(s.origin, _KEEPS_LABEL) for s, label in returns.items() if s.names[1] != label]
    defects += ((s.origin, _LOSES_PARAMETERS) for s in reentrant_tail_calls(algorithm))
    defects += ((span, _LOSES_STACK) for span in _assignments_to_stack(algorithm))
    defects += ((d.origin, _SHARES_SET) for unit in algorithm.processes for d in unit.own_choices)
    with_pc = options.keep_pc or needs_pc(algorithm)
    if not with_pc and (mention := _mention_of_pc(algorithm)):
        with_pc = True
        defects.append((mention, _DROPS_PC))
    ends = with_pc and (options.keep_end or may_end(algorithm))
    body = SpecificationWriter(algorithm, options, with_pc=with_pc, ends=ends).write(is_omitted)
    box = above(*(f"\\* {sentence}" for sentence in renamed), body)
    departures = tuple(
        warn_of("pluscal", message, source.place(span), note)
        for found, note in ((defects, _FOLLOWED), (surprises, ""))
        for span, message in dict.fromkeys(found)
    )
    module = above("---- MODULE Translation ----", box, "====").at(located.span)
    return Translation(box.text + "\n", _parse_units(module, source), departures, renamed, module=module)


def _complete_labels(algorithm: Algorithm, located: Located) -> None:
    is_sequential = not algorithm.processes and not any(s.label for s in statements_in(*algorithm.bodies))
    added = add_labels(algorithm, located.options.root)
    validate(algorithm)
    if added and not (is_sequential or located.options.add_labels):
        raise NotPlusCal("this statement needs a label", added[0].label_origin, *_LABEL_HINTS)


def _assignments_to_stack(algorithm: Algorithm) -> Iterator[ast.Span]:
    """Where a process assigns to the user's own variable ``stack``, which has no entry for each process."""
    for unit in () if algorithm.procedures else algorithm.processes:
        if not (unit.is_set and "stack" in unit.declared):
            assignments = (s for s in statements_in(unit.body) if s.kind == "assignment")
            yield from (s.origin for s in assignments if "stack" in s.names)


def _foreign_variables(algorithm: Algorithm) -> Iterator[tuple[ast.Span, str]]:
    """Warn where a unit uses a process's variable, and the translation selects the wrong one."""
    owners: dict[str, list[Unit]] = {}
    for process in algorithm.processes:
        for name in process.declared:
            owners.setdefault(name, []).append(process)
    for unit in algorithm.units:
        foreign = owners.keys() - unit.declared
        for statement in statements_in(unit.body):
            for name in sorted(statement.mentioned(foreign)):
                *others, last = owners[name]
                if others:
                    yield statement.origin, f"several processes declare {name}; this is that of {last.name}"
                elif last.is_set and unit.identity is not None:
                    yield statement.origin, f"{name} belongs to {last.name}, and has no entry for {unit.name}"


def _mention_of_pc(algorithm: Algorithm) -> ast.Span | None:
    if any(declaration.name == "pc" for declaration in algorithm.variables):
        return None
    values = (algorithm.definitions, *(v for s in statements_in(*algorithm.bodies) for v in s.values))
    return min((token.origin for value in values for token in value.named(["pc"])), default=None)


def _parse_units(module: TextBox, source: Source) -> tuple[ast.Unit, ...]:
    def move(annotation: Annotation) -> Annotation:
        at = annotation.place
        span = module.origin_of(ast.Span(at.line, at.column, at.end_line, at.end_column))
        return replace(annotation, place=source.place(span))

    try:
        return parse_module(Source(source.path, module.text)).units
    except DiagnosticError as error:
        moved = [replace(d, annotations=tuple(map(move, d.annotations))) for d in error.diagnostics]
        raise DiagnosticError(moved) from None
