"""Read a module although some theorems have syntax errors, for instance while a user is typing.

Each such theorem is left out, or only its proof if its statement can be read.  Everything else is read
normally.  In the syntax tree, ``ast.Unreadable`` marks such a proof and ``ast.RefusedTheorem`` such a
theorem.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import Blanked, blank, to_blanks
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
    """A theorem with a syntax error. ``stated`` is true if the error is in the proof, not the statement."""

    region: Region
    stated: bool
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
    broken = [b for region in regions if (b := _broken(source, blanked, region, unended)) is not None]
    if not broken:
        return None
    text = blanked.text
    for one in broken:
        start, end = one.region.proof if one.stated else one.region.start, one.region.end
        text = text[:start] + to_blanks(text[start:end]) + text[end:]
    problems = tuple(problem for one in broken for problem in one.problems)
    try:
        module = parse_blanked(source, replace(blanked, text=text))
    except DiagnosticError as error:
        raise DiagnosticError((*problems, *error.diagnostics)) from None
    return replace(_marked(module, [(one, _span(blanked, one)) for one in broken]), problems=problems)


def _span(blanked: Blanked, broken: _Broken) -> ast.Span:
    """The theorem's span, without trailing blanks."""
    region = broken.region
    return blanked.span(region.start, region.start + len(blanked.text[region.start : region.end].rstrip()))


def _broken(
    source: Source, blanked: Blanked, region: Region, unended: Sequence[tuple[int, Diagnostic]]
) -> _Broken | None:
    problems = tuple(problem for at, problem in unended if region.start <= at < region.end)
    problems = problems or _problems(source, blanked, region.start, region.end)
    if not problems:
        return None
    before_proof = any(region.start <= at < region.proof for at, _ in unended)
    stated = region.proof < region.end and not before_proof
    stated = stated and not _problems(source, blanked, region.start, region.proof)
    return _Broken(region, stated, problems)


def _problems(source: Source, blanked: Blanked, start: int, end: int) -> tuple[Diagnostic, ...]:
    """The errors in a part of the text.  It is parsed as the only unit of a module, on the same lines."""
    line = bisect_right(blanked.starts, start)
    column = start - blanked.starts[line - 1]
    above = "\n" * (line - 2)
    text = f"{above}{_HEADER}{' ' * column}{blanked.text[start:end].rstrip()}\n===="
    starts = (0, *(match.end() for match in re.finditer(r"\n", text)))
    try:
        parse_blanked(source, Blanked(text, (), starts, blanked.tabs))
    except DiagnosticError as error:
        return error.diagnostics
    return ()


def _marked(module: ast.Module, broken: Sequence[tuple[_Broken, ast.Span]]) -> ast.Module:
    """Add marks to the module for the theorems and proofs that were left out."""
    units: list[ast.Unit] = []
    todo = list(broken)
    for unit in module.units:
        while todo and not todo[0][0].stated and todo[0][1] < unit.span:
            units.append(_refused(*todo.pop(0)))
        inside = []
        while todo and (todo[0][1].line, todo[0][1].column) < (unit.span.end_line, unit.span.end_column):
            inside.append(todo.pop(0))
        if isinstance(unit, ast.Module):
            unit = _marked(unit, inside)
        elif isinstance(unit, ast.Theorem) and inside:
            span = inside[0][1]
            rest = ast.Span(unit.span.end_line, unit.span.end_column, span.end_line, span.end_column)
            unit = replace(unit, proof=ast.Unreadable(span=rest), span=span)
        units.append(unit)
    units.extend(_refused(*one) for one in todo)
    return replace(module, units=tuple(units))


def _refused(broken: _Broken, span: ast.Span) -> ast.RefusedTheorem:
    return ast.RefusedTheorem(broken.region.keyword, broken.region.name, span=span)
