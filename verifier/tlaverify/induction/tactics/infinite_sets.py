"""Find the sets that a cell counts, or takes a maximum of, although nothing says that they are finite.

No circuit shows such a gap, because all its sets are finite.
"""

from collections.abc import Iterator
from typing import Final

from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.graph.cells import AND, CellKey, CellPlan, deduplicate
from tlaverify.induction.problem.finiteness import CARDINALITY, IS_FINITE
from tlaverify.induction.problem.sites import find_sites
from tlaverify.induction.tactics.notation import Notation
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.shapes import is_choose, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, is_builtin_of

_MAX_SETS: Final = 4
"""Each takes a query, and the user mends one at a time."""


def list_missing_finiteness(notation: Notation, key: CellKey) -> Iterator[str]:
    """Formulas such as ``IsFiniteSet(DOMAIN files)`` that do not follow quickly from the rows."""
    builder = notation.builder
    rows = builder.graph.rows
    sites = find_sites(builder.list_terms(key, CellPlan()), notation.system.own, _find_measured_set)
    sets = [(site, members) for site in sites if (members := _find_measured_set(site.term)) is not None]
    doubtful = [
        (site, s) for site, s in sets if not (notation.is_constant(s) or is_builtin_of(s, ("{}", "..")))
    ]
    for site, members in doubtful[:_MAX_SETS]:
        claim = site.close(Apply(IS_FINITE, (members,)))
        cited = notation.cite_assumptions([claim, *(row.formula for row in rows.values())])
        proof = replace(cited, definitions=deduplicate((*rows, *cited.definitions)))
        name = notation.add_lemma(
            "Finite", f"{AND.join(rows)} => ({notation.print(claim)})", proof, "FiniteSets"
        )
        obligations = notation.read_lemma(name)
        del builder.outline.above[name]
        if not all(notation.check(obligation, [FIRST_PASSES])[0].proved for obligation in obligations):
            yield notation.print(claim)


def _find_measured_set(term: Term) -> Term | None:
    r"""S for ``Cardinality(S)``, and for ``CHOOSE x \in S : \A y \in S : ...``."""
    if isinstance(term, Apply) and term.op == CARDINALITY:
        return term.args[0]
    if is_choose(term) and term.domains:
        (members,) = term.domains
        if any(is_universal(part) and members in part.domains for part in subterms(term.body)):
            return members
    return None
