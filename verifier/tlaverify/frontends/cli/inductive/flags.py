"""The flags of ``verify inductive``."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from tlaverify.frontends.cli.flags import ModelFlags, ProofFlags, option, switch


@dataclass(frozen=True, slots=True)
class InductiveFlags(ModelFlags, ProofFlags):
    """The flags of ``verify inductive``."""

    UNLISTED = ("keywords", "expect_violation")

    invariant: list[str] | None = option(
        "NAME",
        "A state predicate; may be repeated (default: the configuration's invariants).",
        "--invariant --property -p --inv",
    )
    lemma: list[str] | None = option(
        "FORMULA", "A further conjunct, optionally as 'Name == formula'; may be repeated."
    )
    spec: str | None = option("NAME", "The specification (default: detected).")
    assume: list[str] | None = option("FORMULA", "An additional assumption; may be repeated.")
    fixed_constants: bool = switch("Decide the cells only for the model's constants.")
    only: list[str] | None = option("ROW/ACTION", "Check only this row, action or cell; may be repeated.")
    write: Path | None = option(
        "[FILE]", "Write the proof, with a LEMMA for each open cell (default: MODULEInductive.tla)."
    )
    records: bool = switch("Add the invariant to the settings, for the gate to check.", "--record")
    reports: list[Path] | None = option(
        "FILE", "Write the table as .html or .json too; may be repeated.", "--report"
    )
    verbose: bool = switch("Explain every open cell, not only the first three.", "--verbose -v")
    max_states: int | None = option(
        "N", "Explore this many states (default: 5,000, or a million once all cells are proved)."
    )
