"""Compare a written PlusCal translation with its algorithm: is it stale, and what comes from where.

The translator is imported only when it is needed, because most modules have no algorithm.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Final
from weakref import WeakKeyDictionary

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.pluscal.locate import Located, algorithm_of, locate, written_translation
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import Source
lazy from tlaverify.language.syntax.pluscal.boxes import TextBox
lazy from tlaverify.language.syntax.pluscal.compare import (
    INLINED,
    Difference,
    counterpart,
    differences,
    is_same_text,
)
lazy from tlaverify.language.syntax.pluscal.translate import Translation, translate

STALE: Final = "stale-translation"
_WARNINGS: Final[WeakKeyDictionary[ModuleInfo, tuple[Diagnostic, ...]]] = WeakKeyDictionary()
"""A run asks once for each model and each module that uses the algorithm."""


@lru_cache(maxsize=256)
def place_in_algorithm(place: Place, source: Source) -> Place:
    """The origin of a place in the module's written translation; any other place stays as it is."""
    located = locate(source.text) if place.path == source.path else None
    if located is None or not located.begin < place.line < located.end:
        return place
    span = ast.Span(place.line, place.column, place.end_line, place.end_column)
    with suppress(DiagnosticError):
        written = written_translation(parse_readable(source), located)
        if origin := counterpart(span, translate(source, _in_style_of(written, located)).units, written):
            return source.place(origin)
    return place


def point_into_algorithm(error: Diagnostic, source: Source) -> Diagnostic:
    moved = (replace(a, place=place_in_algorithm(a.place, source)) for a in error.annotations)
    return replace(error, annotations=tuple(moved))


def translation_warnings(program: Program) -> Iterator[Diagnostic]:
    """The warnings about the algorithms in all of the user's modules.  ``STALE`` ones must fail a check."""
    for module in program.modules.values():
        if not module.library:
            if module not in _WARNINGS:
                _WARNINGS[module] = check_translation(module.node, module.source)
            yield from _WARNINGS[module]


def check_translation(node: ast.Module, source: Source) -> tuple[Diagnostic, ...]:
    """The warnings about the module's algorithm: with the code ``STALE`` if the translation differs."""
    located = algorithm_of(node, source)
    if located is None:
        return ()
    where = (Annotation(source.place(located.span)),)
    if node.translated:
        translation = translate(source, located)
        renamed = Diagnostic("pluscal", "shared names were renamed", where, "note", notes=translation.renamed)
        return (*translation.departures, renamed) if translation.renamed else translation.departures
    written = written_translation(node, located)
    if not written:
        message = (
            "this algorithm is not checked: the module has its own definitions, and no marked translation"
        )
        return (Diagnostic("pluscal", message, where, "warning"),)
    try:
        return _compare(written, source, located)
    except DiagnosticError as error:
        cause = error.diagnostics[0]
        message = f"the PlusCal algorithm cannot be translated any more: {cause.message}"
        return (replace(cause, code=STALE, message=message, severity="warning"),)


def _in_style_of(written: Sequence[ast.Unit], located: Located, keep_end: bool = False) -> Located:
    """Choose the options of the written translation, which may be old or come from the flag -label."""
    declared = {name.name for unit in written if isinstance(unit, ast.VariableDecl) for name in unit.names}
    options = replace(located.options, add_labels=True, keep_pc="pc" in declared, keep_end=keep_end)
    return replace(located, options=options)


def _find_differences(
    written: Sequence[ast.Unit], source: Source, located: Located
) -> tuple[Translation, list[Difference]]:
    """Most actions have the very text that we would write, so they need not be parsed again."""
    lines, same = source.text.split("\n"), set[str]()
    definitions = [unit for unit in written if isinstance(unit, ast.OpDef)]
    spans = {unit.name: unit.span for unit in definitions if unit.span.column == 1}

    def is_written(name: str, definition: TextBox) -> bool:
        if INLINED in definition.text:
            return False
        span = spans.get(name)
        if span and is_same_text(definition.text, "\n".join(lines[span.line - 1 : span.end_line])):
            same.add(name)
        return name in same

    translation = translate(source, located, is_written)
    others = [unit for unit in written if not (isinstance(unit, ast.OpDef) and unit.name in same)]
    return translation, differences(translation.parsed, others)


def _compare(written: Sequence[ast.Unit], source: Source, located: Located) -> tuple[Diagnostic, ...]:
    translation, found = _find_differences(written, source, _in_style_of(written, located))
    found = [d for d in found if d.expected or located.end]
    if found:  # old translators speak of termination even if it is impossible
        _, older = _find_differences(written, source, _in_style_of(written, located, keep_end=True))
        found = [d for d in found if any(d.name == other.name for other in older)]
    if not found:
        return translation.departures
    names, first = [difference.name for difference in found], found[0]
    origin = translation.module.origin_of(first.expected) if first.expected else located.span
    places = [Annotation(source.place(origin), "the algorithm")]
    if first.actual:
        places.append(Annotation(source.place(first.actual), "the translation"))
    notes = [f"they differ in {', '.join(names[:5])}" + (" and more" if names[5:] else "")]
    notes += (f"line {d.annotations[0].place.line}: {d.message}" for d in translation.departures)
    hints = [f"verify translate {quote_path(source.path)}"]
    if names == ["Spec"]:
        notes[0] += ", which states the fairness"
        hints.append("if a flag of the translator gave the fairness, add the comment `PlusCal options (-wf)`")
    message = "the translation is stale: it differs from the PlusCal algorithm"
    return (Diagnostic(STALE, message, tuple(places), "warning", notes=tuple(notes), hints=tuple(hints)),)
