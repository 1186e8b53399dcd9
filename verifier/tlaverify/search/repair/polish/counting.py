r"""Cite lemmas about cardinalities that tlapm can instantiate.

Before: ``BY ReadersFinite, FS_EmptySet, PartIsFinite, OneElementMore``
After:  ``BY ReadersFinite, EqualSizes, SubsetSizes``

Our encodings compare the sets that a step counts. tlapm does not, and it applies a theorem about
``S \cup {x}`` only if that term occurs. The lemmas in ``counting_proof.txt`` speak of elements instead.
"""

from __future__ import annotations

from dataclasses import replace
from importlib.resources import files
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.template import template_units
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term, conjunction
from tlaverify.search.infer.problem.counting import counts_state
from tlaverify.search.invariance.certify.finite_sets import COUNTING_FACTS
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.polish.trim import leaf_obligations
from tlaverify.search.repair.workbench import Workbench

_MAX_FAILURES: Final = 2
"""After this many steps have failed with the whole portfolio, the others get only its first passes."""


def cite_counting_lemmas(bench: Workbench, joined: JoinedProofs) -> None:
    """Change the steps of the inductions that count a set in the state, if they stay proved."""
    if "FiniteSetTheorems" not in joined.context().extends:
        return
    names = {name: joined.new_name(name) for name in ("EqualSizes", "SubsetSizes")}
    variables = {name: joined.bound_name(name) for name in "STUxy"}
    template = (files(__package__) / "counting_proof.txt").read_text(encoding="utf-8")
    for unit in template_units(template, names | variables):
        joined.above[unit.name] = replace(unit, comment=Comment.COUNTING)
    old, new = {}, {}
    for obligation, leaf in leaf_obligations(bench, joined):
        if obligation.step.split("!")[1] not in joined.below and (
            proof := _with_lemmas(obligation, leaf, *names.values())
        ):
            old[obligation.step], new[obligation.step] = leaf, proof
    joined.shorten(new, {})
    changed, failures = [o for o, _ in leaf_obligations(bench, joined) if o.step in new], 0
    for obligation, is_easy in zip(changed, bench.quickly(changed), strict=True):
        if is_easy or (failures < _MAX_FAILURES and bench.result(obligation).proved):
            del old[obligation.step]
        else:
            failures += 1
    joined.shorten(old, {})


def _with_lemmas(obligation: Obligation, leaf: ByProof, equal: str, subsets: str) -> ByProof | None:
    """None if the step counts no set in the state."""
    visible = {s: d for s, d in obligation.definitions.items() if s in obligation.visible}
    if not counts_state(obligation.goal, visible):
        return None
    kept = [fact for fact in leaf.facts if fact not in COUNTING_FACTS]
    stated = (h.statement for h in obligation.hypotheses if h.name in kept)
    whole = conjunction([obligation.goal, *(s for s in stated if isinstance(s, Term))])
    operators = {symbol.name for symbol in symbols_in(whole, visible)}
    if "IsFiniteSet" in operators:
        kept.append(subsets)
    elif ".." in operators and "FS_Interval" in leaf.facts:
        kept += ("FS_Interval", subsets)
    elif not mentions_next(obligation.goal, visible):
        kept.append("FS_EmptySet")
    return replace(leaf, facts=(*kept, equal))
