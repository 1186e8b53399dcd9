"""Give a module the translation of its PlusCal algorithm.

The translator is imported only when it is needed, because most modules have no algorithm.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.redefinitions import list_redefinitions
from tlaverify.language.semantics.translations import point_into_algorithm
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.pluscal.locate import algorithm_of, only_quotes, written_translation
from tlaverify.language.syntax.source import Source
lazy from tlaverify.language.syntax.pluscal.translate import translate


def with_translation(
    node: ast.Module, source: Source, elaborate: Callable[[ast.Module], ModuleInfo]
) -> ModuleInfo:
    """Elaborate a module.  If its algorithm has no translation, translate it first.  Raises DiagnosticError.

    A module that has a next-state relation anyway only quotes the algorithm.
    """
    located = algorithm_of(node, source)
    if located is None:
        return elaborate(node)
    if (written := written_translation(node, located)) or only_quotes(node):
        try:
            return _refuse_captures(elaborate(node), written)
        except DiagnosticError as error:
            raise DiagnosticError([point_into_algorithm(d, source) for d in error.diagnostics]) from None
    with suppress(DiagnosticError):
        extended = elaborate(replace(node, units=()))
        if extended.variables and "Next" in extended.exports:
            return elaborate(node)
    line = located.begin or located.span.line
    at = sum(unit.span.line < line for unit in node.units)
    added = translate(source, located).units
    module = elaborate(replace(node, units=(*node.units[:at], *added, *node.units[at:]), translated=True))
    return _refuse_captures(module, added)


def _refuse_captures(module: ModuleInfo, translation: Sequence[ast.Unit]) -> ModuleInfo:
    """Raise DiagnosticError if a bound name in the translation hides another, as SANY does.

    The translator moves text under binders, such as a macro's arguments, and renames variables by their
    spelling.  That keeps the meaning only if no name has two.
    """
    spans = {unit.span for unit in translation}
    note = "in the translation of an algorithm, it would capture the uses of that name"
    for own in module.with_nested:
        for unit, error in list_redefinitions(own):
            if unit.span in spans:
                raise DiagnosticError([replace(error, notes=(note,))])
    return module
