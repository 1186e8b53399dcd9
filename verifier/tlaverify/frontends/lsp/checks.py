"""The checks that an editor asks for, and hints for the obligations that fail."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.advice.fact_checker import FactChecker
from tlaverify.check.session.prove import Cancellation, Prover
from tlaverify.check.session.selection.project import Project
from tlaverify.explain.citations.missing import MissingCitations, first_hints
from tlaverify.frontends.lsp.fixes import with_citations
from tlaverify.frontends.lsp.reading import ReadText, whole_module
from tlaverify.kernel.sequent import Obligation
from tlaverify.obligations.generate import ProofContext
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
    failed: Sequence[tuple[str, Obligation]], reading: ReadText, roots: Sequence[Path], prover: Prover
) -> dict[str, MissingCitations]:
    """The missing citations of failed obligations, by digest; empty if many have failed.

    The obligations are also proved in the form that they will have with the new citations.  So their results
    are known as soon as the citations are added.
    """
    if not failed or len(failed) > _MAX_HINTS:
        return {}
    quick = probing(prover.options)
    standing = FactChecker(Project((whole_module(reading.snapshot, roots),)), prover.options, prover.pool)
    hints = first_hints([o for _, o in failed], lambda tries: prover.proved(tries, quick), standing)
    found = {digest: hints[o.id] for digest, o in failed if o.id in hints}
    contexts = {theorem.id: theorem.context for theorem in reading.snapshot.theorems.values()}
    prover.proved(
        [
            other
            for digest, obligation in failed
            if digest in found
            for other in _obligations_with_citations(contexts, obligation, found[digest])
        ]
    )
    return found


def _obligations_with_citations(
    contexts: dict[str, ProofContext], obligation: Obligation, missing: MissingCitations
) -> list[Obligation]:
    """The obligations of a step after the citations have been added."""
    name = next((name for name in contexts if f"{obligation.step}!".startswith(f"{name}!")), None)
    made = () if name is None else with_citations(contexts[name], obligation.step, missing)
    return [o for o in made if o.step == obligation.step]
