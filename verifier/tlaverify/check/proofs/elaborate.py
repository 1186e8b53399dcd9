"""The obligations of an unfinished proof, made by the ordinary parser and obligation generator."""

from __future__ import annotations

from typing import Final

from tlaverify.check.proofs.draft import Draft, level_below, lines
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source
from tlaverify.obligations.generate import ProofContext
from tlaverify.obligations.outline import step_names

_HEAD: Final = "---- MODULE Draft ----\nTHEOREM TRUE\n"


def obligations_of_draft(theorem: ProofContext, draft: Draft, step: str = "") -> tuple[Obligation, ...]:
    """The obligations of the draft; those of open leaves are marked as omitted.

    step  the id of the step in the theorem's present proof that the draft proves; empty for the theorem.

    Raises DiagnosticError if the draft is not a valid proof there.
    """
    proof = _proof(draft, level_below(step))
    if step in ("", theorem.id):
        made, wrong = theorem.prove(proof)
        if wrong:
            raise DiagnosticError(wrong)
        return made.obligations
    assert isinstance(theorem.unit, TheoremUnit)
    path = step.removeprefix(f"{theorem.id}!").split("!")
    made, wrong = theorem.prove(_replace_subproof(theorem.unit.node.proof, path, proof))
    own = tuple(o for o in made.obligations if f"{o.step}!".startswith(f"{step}!"))
    if any(o.refused for o in own):
        raise DiagnosticError(wrong)
    return own


def _replace_subproof(whole: ast.Proof | None, path: list[str], proof: ast.Proof | None) -> ast.Proof | None:
    """The proof ``whole`` with a new proof for the step at ``path``, a list of step names."""
    if not path:
        return proof
    if not isinstance(whole, ast.Steps):
        raise KeyError(path[0])
    names = step_names(whole.steps)
    steps = tuple(
        replace(s, proof=_replace_subproof(s.proof, path[1:], proof)) if name == path[0] else s
        for name, s in zip(names, whole.steps, strict=True)
    )
    return replace(whole, steps=steps)


def _proof(draft: Draft, level: int) -> ast.Proof | None:
    source = Source("draft", _HEAD + "\n".join(lines(draft, level)) + "\n====\n")
    (unit,) = parse_module(source).units
    assert isinstance(unit, ast.Theorem)
    return unit.proof
