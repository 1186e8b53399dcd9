"""The obligations of an unfinished proof, made by the ordinary parser and obligation generator."""

from typing import Final

from tlaverify.check.proofs.draft import Draft, level_below, lines
from tlaverify.explain.citations.needed import replace_proofs
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source
from tlaverify.obligations.generate import ProofContext

_HEAD: Final = "---- MODULE Draft ----\nTHEOREM TRUE\n"


def obligations_of_draft(theorem: ProofContext, draft: Draft, step: str = "") -> tuple[Obligation, ...]:
    """The obligations of the draft; those of open leaves are marked as omitted.

    step  the id of the step in the theorem's present proof that the draft proves; empty for the theorem.

    Raises DiagnosticError if the draft is not a valid proof there.
    """
    proof = parse_proof(draft, level_below(step))
    if step in ("", theorem.id):
        made, wrong = theorem.prove(proof)
        if wrong:
            raise DiagnosticError(wrong)
        return made.obligations
    assert isinstance(theorem.unit, TheoremUnit)
    made, wrong = theorem.prove(replace_proofs(theorem.unit.node.proof, theorem.id, {step: proof}))
    own = tuple(o for o in made.obligations if f"{o.step}!".startswith(f"{step}!"))
    if any(o.refused for o in own):
        raise DiagnosticError(wrong)
    return own


def parse_proof(draft: Draft, level: int) -> ast.Proof | None:
    """Raises DiagnosticError."""
    source = Source("draft", _HEAD + "\n".join(lines(draft, level)) + "\n====\n")
    (unit,) = parse_module(source).units
    assert isinstance(unit, ast.Theorem)
    return unit.proof
