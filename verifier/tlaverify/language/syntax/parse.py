"""Parse a module's text to its abstract syntax."""

import re

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.garbage import uncollected
from tlaverify.kernel.sequent import Place
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import Blanked, blank, require_utf8
from tlaverify.language.syntax.labels import check_labels
from tlaverify.language.syntax.layout import NOTHING, end_lists
from tlaverify.language.syntax.limits import check_limits
from tlaverify.language.syntax.proofs import Lowering
from tlaverify.language.syntax.reader import parse_tree
from tlaverify.language.syntax.rewrite import rewrite
from tlaverify.language.syntax.source import Source
from tlaverify.language.syntax.steps import absolute_levels
lazy from tlaverify.language.syntax.explain import explain_error

_RELATIVE = re.compile(r"<[*+]>")
_LABEL = re.compile(r"::(?!=)|∷")


def parse_module(source: Source) -> ast.Module:
    """Parse the first module in the text: all of TLA+2, with proofs.

    Raises DiagnosticError (codes ``syntax``, ``reserved-word``, ``precedence``, ``proof-structure``,
    ``label``, ``nesting``, ``not-utf8``) with place and hint if the text is not TLA+.
    """
    return parse_blanked(blank(source))


def parse_blanked(blanked: Blanked) -> ast.Module:
    """Parse the module in a source whose other text has been blanked.

    Raises DiagnosticError, as ``parse_module``.
    """
    require_utf8(blanked)
    check_limits(blanked)
    rewritten = rewrite(blanked.text)
    root = parse_tree(rewritten)
    if root.has_error and _RELATIVE.search(rewritten):
        rewritten = absolute_levels(rewritten)
        root = parse_tree(rewritten)
    inserted = end_lists(rewritten) if root.has_error else NOTHING
    if inserted:
        rewritten = inserted.apply(rewritten)
        root = parse_tree(rewritten)
    if root.has_error:
        raise DiagnosticError([explain_error(blanked, inserted, rewritten, root)])
    node = next(child for child in root.named_children if child.type == "module")
    try:
        with uncollected():
            module = Lowering(blanked, inserted).module(node)
    except RecursionError:
        place = Place(blanked.source.path, 1, 1, 1, 1)
        raise error_at("nesting", "the module is nested too deeply to be read", place) from None
    if _LABEL.search(blanked.text):
        check_labels(module, blanked.source)
    return module
