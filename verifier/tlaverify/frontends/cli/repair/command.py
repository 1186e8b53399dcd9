"""``verify repair [PATH...]``: mend the proofs that fail after a change of a specification."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from tlaverify.frontends.cli.flags import ProofFlags, option, switch


@dataclass(frozen=True, slots=True)
class RepairFlags(ProofFlags):
    """The flags of ``verify repair``."""

    UNLISTED = ("keywords", "fail_fast")

    write: bool = switch("Change the files (default: print a diff).")
    rename: list[str] | None = option("OLD=NEW", "A renaming to follow; may be repeated.")
    assume: list[str] | None = option("FORMULA", "An assumption that a repair may add; may be repeated.")
    max_states: int | None = option("N", "Explore this many states of a model.")


def verify_repair(selectors: Sequence[str], flags: RepairFlags) -> int:
    """Repair failing proofs with small edits in place; show a trace if a property is false.

    The exit code is 0 after a full repair, 10 if a property is false, 11 if a step stays open.
    """
    from tlaverify.frontends.cli.config import read_settings
    from tlaverify.frontends.cli.repair.run import repair_paths

    settings = read_settings(flags.settings())
    return repair_paths(selectors, settings, flags.rename or (), flags.assume or (), write=flags.write)
