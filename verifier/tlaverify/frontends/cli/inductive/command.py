"""``verify inductive MODULE``: check a candidate invariant for each of its conjuncts and each action."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.frontends.cli.inductive.flags import InductiveFlags
from tlaverify.kernel.garbage import uncollected


def verify_inductive(selectors: Sequence[str], flags: InductiveFlags) -> int:
    """Check a candidate invariant: a proof or a counterexample for each conjunct and each action."""
    with uncollected():  # imports leave no garbage, and take half of a short run
        from tlaverify.frontends.cli.inductive.run import run_inductive

    return run_inductive(selectors, flags)
