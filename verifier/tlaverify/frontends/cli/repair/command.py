"""``verify repair [PATH...]``: mend the proofs that fail after a change of a specification."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.frontends.cli.repair.flags import RepairFlags


def verify_repair(selectors: Sequence[str], flags: RepairFlags) -> int:
    """Repair failing proofs with small edits in place; show a trace if a property is false.

    The exit code is 0 after a full repair, 10 if a property is false, 11 if a step stays open.
    """
    from tlaverify.frontends.cli.repair.run import repair_paths

    return repair_paths(selectors, flags)
