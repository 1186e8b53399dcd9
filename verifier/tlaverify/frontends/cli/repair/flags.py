"""The flags of ``verify repair``."""

from __future__ import annotations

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
