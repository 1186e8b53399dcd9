"""The checks that an editor asks for, and hints for the obligations that fail."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.check.proofs.draft import ByProof, level_below
from tlaverify.check.proofs.elaborate import parse_proof
from tlaverify.check.proofs.write import node_of
from tlaverify.check.session.advice.fact_checker import FactChecker
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.project import Project
from tlaverify.explain.citations.missing import MissingCitations, first_hints
from tlaverify.explain.citations.needed import replace_proofs
from tlaverify.frontends.lsp.reading import whole_module
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.portfolio import probing

_MAX_HINTS: Final = 3
"""If more obligations fail, the reason is hardly a single missing citation."""


class ModuleTask(Struct):
    """A task for a module; ``token`` cancels it.

    tokens  for each remaining obligation, by digest, the token that cancels it alone.
    total   the number of obligations; 0 if the task is not a check.
    """

    path: Path
    total: int = 0
    token: Cancellation = field(default_factory=Cancellation)
    tokens: dict[str, Cancellation] = field(default_factory=dict)


def hints_for(
    failed: Sequence[tuple[str, Obligation]], snapshot: Snapshot, prover: Prover
) -> dict[str, MissingCitations]:
    """The missing citations of failed obligations, by digest; empty if many have failed.

    The obligations are also proved in the form that they will have with the new citations.  So their results
    are known as soon as the citations are added.
    """
    if not failed or len(failed) > _MAX_HINTS:
        return {}
    quick = probing(prover.options)
    standing = FactChecker(Project((whole_module(snapshot),)), prover.options, prover.pool)
    hints = first_hints([o for _, o in failed], lambda tries: prover.proved(tries, quick), standing)
    cited = [*_obligations_with_citations(snapshot, o.step, hints[o.id]) for _, o in failed if o.id in hints]
    prover.proved(cited)
    return {digest: hints[o.id] for digest, o in failed if o.id in hints}


def _obligations_with_citations(snapshot: Snapshot, step: str, missing: MissingCitations) -> list[Obligation]:
    """The obligations of a step after the citations have been added."""
    theorem = next((t.context for t in snapshot.theorems.values() if covers(t.id, step)), None)
    node = theorem and node_of(theorem, step)
    if not theorem or not node or not isinstance(node.proof, ast.By | ast.Obvious):
        return []
    try:
        proof = parse_proof(ByProof(missing.facts, missing.definitions), level_below(step))
    except DiagnosticError:
        return []
    assert isinstance(theorem.unit, TheoremUnit) and isinstance(proof, ast.By)
    if isinstance(old := node.proof, ast.By):
        proof = replace(old, facts=(*old.facts, *proof.facts), defs=(*old.defs, *proof.defs))
    made, _ = theorem.prove(replace_proofs(theorem.unit.node.proof, theorem.id, {step: proof}))
    return [o for o in made.obligations if o.step == step]
