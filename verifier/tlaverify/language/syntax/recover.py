"""Read a module although some theorems have syntax errors, for instance while a user is typing.

Each such theorem is left out, or only its proof if its statement can be read.  Everything else is read
normally.  In the syntax tree, ``ast.Unreadable`` marks such a proof and ``ast.RefusedTheorem`` such a
theorem.
"""

from bisect import bisect_right
from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import Blanked, blank, find_line_starts, to_blanks
from tlaverify.language.syntax.parse import parse_blanked, parse_module
from tlaverify.language.syntax.regions import Region, theorem_regions
from tlaverify.language.syntax.source import Source

_HEADER: Final = "---- MODULE Alone ----\n"


def parse_readable(source: Source) -> ast.Module:
    """Parse the first module in the text.  Syntax errors in theorems are in its ``problems``.

    Raises DiagnosticError for any other error, see ``parse_module``.  Also raises it if the end of an
    incomplete theorem is unclear, because the text after it could then get another meaning.
    """
    try:
        return parse_module(source)
    except DiagnosticError:
        module = _without_broken_theorems(source)
        if module is None:
            raise
        return module


class _Broken(Struct, frozen=True):
    """A theorem with a syntax error.

    span  that of the theorem, without trailing blanks.
    cut   the offset from which it is left out: that of its proof if the statement can be read.
    """

    region: Region
    span: ast.Span
    cut: int
    problems: tuple[Diagnostic, ...]


def _without_broken_theorems(source: Source) -> ast.Module | None:
    """Parse the module without the theorems that have syntax errors; None if there are errors elsewhere."""
    unended: list[tuple[int, Diagnostic]] = []
    try:
        blanked = blank(source, unended)
    except DiagnosticError:
        return None
    regions = theorem_regions(blanked.text)
    if regions is None or "\n" not in blanked.text[: regions[0].start if regions else 0]:
        return None
    broken = [b for region in regions if (b := _broken(blanked, region, unended)) is not None]
    if not broken:
        return None
    text = blanked.text
    for one in broken:
        start, end = one.cut, one.region.end
        text = text[:start] + to_blanks(text[start:end]) + text[end:]
    problems = tuple(problem for one in broken for problem in one.problems)
    try:
        module = parse_blanked(replace(blanked, text=text))
    except DiagnosticError as error:
        raise DiagnosticError((*problems, *error.diagnostics)) from None
    return replace(_marked(module, broken), problems=problems)


def _broken(blanked: Blanked, region: Region, unended: Sequence[tuple[int, Diagnostic]]) -> _Broken | None:
    start, proof, end = region.start, region.proof, region.end
    problems = tuple(problem for at, problem in unended if start <= at < end)
    problems = problems or _problems(blanked, start, end)
    if not problems:
        return None
    span = blanked.span(start, start + len(blanked.text[start:end].rstrip()))
    if proof is None or proof >= end or any(start <= at < proof for at, _ in unended):
        return _Broken(region, span, start, problems)
    return _Broken(region, span, start if _problems(blanked, start, proof) else proof, problems)


def _problems(blanked: Blanked, start: int, end: int) -> tuple[Diagnostic, ...]:
    """The errors in a part of the text.  It is parsed as the only unit of a module, on the same lines."""
    line = bisect_right(blanked.starts, start)
    column = start - blanked.starts[line - 1]
    above = "\n" * (line - 2)
    text = f"{above}{_HEADER}{' ' * column}{blanked.text[start:end].rstrip()}\n===="
    try:
        parse_blanked(Blanked(blanked.source, text, find_line_starts(text), blanked.tabs))
    except DiagnosticError as error:
        return error.diagnostics
    return ()


def _marked(module: ast.Module, broken: Sequence[_Broken]) -> ast.Module:
    """Add marks to the module for the theorems and proofs that were left out."""
    units: list[ast.Unit] = []
    todo = list(broken)
    for unit in module.units:
        while todo and todo[0].cut == todo[0].region.start and todo[0].span < unit.span:
            units.append(_refused(todo.pop(0)))
        inside = []
        while todo and (todo[0].span.line, todo[0].span.column) < (unit.span.end_line, unit.span.end_column):
            inside.append(todo.pop(0))
        if isinstance(unit, ast.Module):
            unit = _marked(unit, inside)
        elif isinstance(unit, ast.Theorem) and inside:
            span = inside[0].span
            rest = ast.Span(unit.span.end_line, unit.span.end_column, span.end_line, span.end_column)
            unit = replace(unit, proof=ast.Unreadable(span=rest), span=span)
        units.append(unit)
    units.extend(_refused(one) for one in todo)
    return replace(module, units=tuple(units))


def _refused(broken: _Broken) -> ast.RefusedTheorem:
    return ast.RefusedTheorem(broken.region.keyword, broken.region.name, span=broken.span)
