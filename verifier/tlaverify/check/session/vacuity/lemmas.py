"""Find the theorems that may be about an impossible case.

A lemma whose own premise cannot hold says that a case does not arise.  A proof that cites it must establish
that premise, or argues by contradiction, so it does not become vacuous.  In this package, a *lemma* is a
theorem that a proved theorem cites.  Its own premise is not examined.
"""

from collections.abc import Container, Iterable, Sequence
from functools import cache

from tlaverify.check.audit.citations import LINK
from tlaverify.check.session.selection.cited import in_citation_order
from tlaverify.check.session.selection.project import SelectedModule, SelectedTheorem
from tlaverify.kernel.identity import Identity, identity_of
lazy from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
lazy from tlaverify.language.syntax import ast
lazy from tlaverify.language.syntax.walk import nodes


def list_lemmas(modules: Sequence[SelectedModule], proved: Container[str]) -> frozenset[str]:
    """The ids of the lemmas.  ``proved`` has the ids of the proved obligations."""
    identity = cache(identity_of)
    cited: set[Identity] = set()
    lemmas = set()
    for _, theorem in reversed([*in_citation_order(modules)]):
        outline = theorem.outline
        is_lemma = identity(outline.id, outline.place) in cited
        if is_lemma:
            lemmas.add(outline.id)
        # A link only states the same theorem again.
        is_link = any(leaf.kind == LINK for leaf in theorem.obligations or theorem.results)
        if is_lemma if is_link else is_proved(theorem, proved):
            cited.update(identity(c.fact, c.place) for c in theorem.rests_on if c.kind == "theorem")
    return frozenset(lemmas)


def is_proved(theorem: SelectedTheorem, proved: Container[str]) -> bool:
    """Whether all its own steps are proved."""
    return not theorem.left_out and all(name in proved for name in theorem.ids)


def select_cited_by_unchecked(module: SelectedModule, names: Iterable[str]) -> frozenset[str]:
    """Those of the theorems that the module cites in a proof which this run has not checked completely."""
    asked = frozenset(names)
    if not asked or module.snapshot is None:
        return frozenset()
    checked = {theorem.outline.id for theorem in module.known if not theorem.left_out}
    unchecked = (theorem for name, theorem in module.snapshot.theorems.items() if name not in checked)
    return asked & {cited.fact for theorem in unchecked for o in theorem.obligations for cited in o.rests_on}


def is_cited_in_text(module: ModuleInfo, theorem: TheoremUnit) -> bool:
    """Whether a proof or a USE of the module names the theorem.  That suffices while its proof is written."""
    others = (unit for unit in module.node.units if isinstance(unit, ast.Theorem | ast.UseHide))
    parts = (part for unit in others if unit is not theorem.node for part in nodes(unit))
    return any(isinstance(part, ast.Name) and part.name == theorem.name for part in parts)
