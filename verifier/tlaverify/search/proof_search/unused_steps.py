"""Remove the uncited steps of a generated proof, and renumber the rest.

Before: ``<1>1. A``, ``<1>2. B``, ``<1> QED BY <1>2``.  After: ``<1>1. B``, ``<1> QED BY <1>1``.
"""

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, DraftStep, OpenLeaf, StepsProof, leaves
from tlaverify.check.proofs.rename import numbered
from tlaverify.kernel.structs import replace


def drop_unused_steps(draft: Draft, level: int) -> Draft:
    """Remove the uncited steps from a proof at ``level``. Steps are kept if an open step may need them."""
    if not isinstance(draft, StepsProof):
        return draft
    steps = [replace(s, proof=s.proof and drop_unused_steps(s.proof, level + 1)) for s in draft.steps]
    if any(isinstance(leaf, OpenLeaf) for _, leaf in leaves(draft, "")):
        return StepsProof(tuple(steps))
    kept: list[DraftStep] = []
    cited: set[str] = set()
    for step in reversed(steps):
        if not step.label or f"<{level}>{step.label}" in cited or step.keyword in ("SUFFICES", "PICK"):
            kept.insert(0, step)
            proofs = (leaf for _, leaf in leaves(step.proof or OBVIOUS, "") if isinstance(leaf, ByProof))
            cited.update(name for proof in proofs for name in proof.facts)
    if len(kept) == 1 and isinstance(kept[0].proof, ByProof):
        return kept[0].proof
    return numbered(StepsProof(tuple(kept)), level)
