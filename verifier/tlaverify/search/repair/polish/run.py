"""Write found proofs as one module, and check that it proves what they prove."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.check.session.certificate import certify_module, mismatch
from tlaverify.search.repair.polish.consequences import derive_properties, drop_implied_lemmas
from tlaverify.search.repair.polish.counting import cite_counting_lemmas
from tlaverify.search.repair.polish.found import ProofOfCheck, simpler_lemmas
from tlaverify.search.repair.polish.guards import use_common_guard
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.polish.needs import drop_weaker_types, explain_lemmas
from tlaverify.search.repair.polish.trim import drop_unreached_definitions, trim_steps
from tlaverify.search.repair.workbench import Version, Workbench

_ATTEMPTS: Final = ((True, True, True), (False, True, True), (False, False, True), (False, False, False))
"""Whether to simplify the lemmas, to shorten the steps, and to share one invariant."""


def polished(
    bench: Workbench, proofs: Sequence[ProofOfCheck], finish: Callable[[Version], Version] | None = None
) -> Version | None:
    """The most readable module that is fully proved and has the theorem of each proof; None if there is none.

    finish  makes further edits before the first check.  Without it, the module is for a repair, which looks
            for the property among the conjuncts of the invariant.
    """
    proofs = sorted(proofs, key=lambda proof: proof.attempt.temporal is not None)
    for proof in proofs:
        bench.learn(proof.checked.obligations, proof.checked.results)
    for simpler, shorter, shared in _ATTEMPTS:
        forms = [replace(proof, abbreviated=shorter) for proof in proofs]
        joined = JoinedProofs(forms, simpler_lemmas(bench, proofs) if simpler else {}, shared)
        if shorter:
            _shorten(bench, joined, is_final=finish is not None, restate=simpler)
        else:
            explain_lemmas(bench, joined, prune=False)
        version = bench.read(joined.module().text())
        version = finish(version) if finish and shorter and not version.errors else version
        if proves_all(bench, version, proofs):
            return version
    return None


def _shorten(bench: Workbench, joined: JoinedProofs, is_final: bool, restate: bool) -> None:
    """``restate``: whether to make the changes that a later theorem may not survive."""
    joined.drop_repeated_assumptions()
    drop_weaker_types(bench, joined)
    if restate:
        use_common_guard(bench, joined)
    drop_implied_lemmas(bench, joined, properties=is_final and restate)
    trim_steps(bench, joined)
    explain_lemmas(bench, joined, prune=True)
    cite_counting_lemmas(bench, joined)
    if is_final:
        derive_properties(joined)
    drop_unreached_definitions(bench, joined)
    joined.nest_facts()


def proves_all(bench: Workbench, version: Version, proofs: Sequence[ProofOfCheck]) -> bool:
    """Whether each step is proved, and the certificate finds each proof's theorem and no new ASSUME."""
    if not version.readable or version.errors:
        return False
    assumed = tuple(formula for proof in proofs for _, formula in proof.attempt.assumptions)
    for proof in proofs:
        asked = replace(proof.conjecture, assumptions=assumed)
        if all(mismatch(asked, version.module, t.statement) for t in reversed(version.module.theorems)):
            return False
    if not all(bench.result(obligation).proved for obligation in bench.suspects(version)):
        return False
    # This audits the citations of all theorems, and compares the last one again.
    results = [bench.result(obligation) for obligation in version.obligations]
    questions = (replace(proof.conjecture, assumptions=assumed) for proof in reversed(proofs))
    return any(
        certify_module(q, version.snapshot, results, bench.prover).objection is None for q in questions
    )
