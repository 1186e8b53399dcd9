"""Search for proofs of the steps that stay open in a generated proof."""

from collections.abc import Sequence
from typing import Final

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.session import prove
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.obligations.generate import proof_contexts
lazy from tlaverify.search.proof_search.open_step import prove_step
lazy from tlaverify.search.proof_search.prover import BudgetedProver

_STEP_LIMITS: Final = 8.0, 3
"""Nominal seconds and depth for each step.  All open steps together get about half a theorem's time."""
_THEOREM_LIMITS: Final = 60.0, 4
"""The same for a whole claim: the defaults of ``verify prove``."""


def prove_open_steps(
    proof_module: Snapshot, steps: Sequence[str], prover: prove.Prover
) -> dict[str, Draft] | None:
    """Proofs of the steps with these ids; None if one is not found.  Raises KeyboardInterrupt."""
    program = proof_module.program
    assert program is not None
    theorems = {t.id: t for t in proof_contexts(program.main)}
    proofs: dict[str, Draft] = {}
    for step in dict.fromkeys(reversed(steps)):
        module, name, *_ = step.split("!")
        theorem = theorems[f"{module}!{name}"]
        seconds, depth = _THEOREM_LIMITS if step == [*theorems][-1] else _STEP_LIMITS
        within = BudgetedProver(prover.options, prover.pool, seconds * prover.options.budget)
        if (proof := prove_step(program, theorem, step, within, depth)) is None:
            return None
        proofs[step] = proof
    return proofs
