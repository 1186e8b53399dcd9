"""Turn a generated module into the proof of its last theorem.

Before: ``Inv == ...  THEOREM A == ... BY DEF Inv  THEOREM B == ... BY A``.
After:  ``<1> DEFINE Inv == ...  <1> HIDE DEF Inv  <1>1. ... BY DEF Inv  <1> QED BY <1>1``.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.kernel.structs import replace

_STEP_NAME: Final = re.compile(r"<(\d+)>(\w+)\Z")


def as_one_proof(units: Sequence[ModuleUnit]) -> StepsProof:
    """A module's units as steps.  An assumption must have a proof."""
    steps: list[DraftStep] = []
    labels: dict[str, str] = {}
    for unit in units:
        if not unit.keyword:
            body = unit.statement.replace("\n", "\n  ")
            is_instance = body.startswith("INSTANCE ")
            steps.append(
                DraftStep("", f"{unit.name} == {body}" if is_instance else f"DEFINE {unit.name} ==\n  {body}")
            )
            steps += [] if is_instance else [DraftStep("", f"HIDE DEF {unit.identifier}")]
            continue
        proof = _deeper(unit.proof or OBVIOUS, labels)
        last = unit is units[-1]
        steps.append(
            DraftStep("" if last else str(len(labels) + 1), "QED" if last else unit.statement, proof)
        )
        labels[unit.name] = f"<1>{len(labels) + 1}"
    return StepsProof(tuple(steps))


def _deeper(draft: Draft, labels: Mapping[str, str]) -> Draft:
    """The proof one level down, citing steps in place of theorems."""

    def cited(fact: str) -> str:
        step = _STEP_NAME.match(fact)
        return f"<{int(step[1]) + 1}>{step[2]}" if step else labels.get(fact, fact)

    if isinstance(draft, StepsProof):
        return StepsProof(tuple(replace(s, proof=s.proof and _deeper(s.proof, labels)) for s in draft.steps))
    return replace(draft, facts=tuple(map(cited, draft.facts))) if isinstance(draft, ByProof) else draft
