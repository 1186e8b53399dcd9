"""Prove a theorem ``Spec => Property`` with the search of ``verify infer``. No TLC configuration is used."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.proofs.inline import as_one_proof
from tlaverify.check.proofs.rename import numbered
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.workspace import Workspace
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.models.modelcheck.results import CheckKind, Finding, Status
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.answers.answer import ProofAttempt
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.answers.properties import PropertySearch
from tlaverify.search.answers.subject import Question, Subject, named_check
from tlaverify.search.properties.proof.module import build_property_proof


@dataclass(frozen=True, slots=True)
class PropertyProof:
    """``draft`` is None without a proof. It needs the library modules ``extends``."""

    attempt: ProofAttempt
    draft: Draft | None = None
    extends: tuple[str, ...] = ()


def prove_property(
    theorem: ProofContext, path: Path, roots: Sequence[Path], prover: Prover, on_status: Callable[[str], None]
) -> PropertyProof | None:
    """Search for a proof of a theorem in the file ``path``; None unless it claims a temporal property."""
    assert isinstance(theorem.unit, TheoremUnit)
    end, lines = theorem.unit.node.span, theorem.module.source.text.split("\n")
    before = [*lines[: end.end_line - 1], lines[end.end_line - 1][: end.end_column - 1], "===="]
    workspace = Workspace()
    program = workspace.change(path, "\n".join(before), roots).program  # later definitions are out of scope
    if program is None:
        return None
    try:
        check, system = named_check(program.main, theorem.unit.id)
        if system is None or check.kind is not CheckKind.PROPERTY:
            return None
        invariants = InvariantSearch(
            question=Question(path),
            subject=Subject(program, system, None, (check,)),
            workspace=workspace,
            prover=prover,
            roots=tuple(roots),
            proof_file=None,
            status=on_status,
        )
        search = PropertySearch(
            invariants, check, Finding(Status.NOT_CHECKED), prover.options.budget, on_status
        )
        attempt = search.by_reduction()
    except DiagnosticError:
        return None
    found = attempt.temporal
    if not attempt.proved or found is None or found.plan is None or found.checked is None:
        return PropertyProof(attempt)
    module = build_property_proof(replace(found.plan, exact=()))[0]
    extends = tuple(name for name in module.extends[1:] if _adds_names(name, theorem))
    return PropertyProof(attempt, numbered(as_one_proof(module)), extends)


def _adds_names(library: str, theorem: ProofContext) -> bool:
    return any(theorem.context.scope.lookup(name) is None for name in load_module(library).main.exports)
