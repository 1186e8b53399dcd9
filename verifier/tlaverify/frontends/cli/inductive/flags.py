"""The flags of ``verify inductive``."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from tlaverify.frontends.cli.flags import ModelFlags, ProofFlags

if TYPE_CHECKING:
    import typer


@dataclass(frozen=True, slots=True)
class InductiveFlags(ModelFlags, ProofFlags):
    """The flags of ``verify inductive``."""

    UNLISTED = ("keywords", "expect_violation")

    invariant: Annotated[
        list[str] | None,
        typer.Option(
            "--invariant",
            "--property",
            "-p",
            "--inv",
            metavar="NAME",
            help="A state predicate; may be repeated (default: the configuration's invariants).",
        ),
    ] = None
    lemma: Annotated[
        list[str] | None,
        typer.Option(
            "--lemma",
            metavar="FORMULA",
            help="A further conjunct, optionally as 'Name == formula'; may be repeated.",
        ),
    ] = None
    spec: Annotated[
        str | None, typer.Option("--spec", metavar="NAME", help="The specification (default: detected).")
    ] = None
    assume: Annotated[
        list[str] | None,
        typer.Option("--assume", metavar="FORMULA", help="An additional assumption; may be repeated."),
    ] = None
    fixed_constants: Annotated[
        bool, typer.Option("--fixed-constants", help="Decide the cells only for the model's constants.")
    ] = False
    only: Annotated[
        list[str] | None,
        typer.Option(
            "--only", metavar="ROW/ACTION", help="Check only this row, action or cell; may be repeated."
        ),
    ] = None
    write: Annotated[
        Path | None,
        typer.Option(
            "--write",
            metavar="[FILE]",
            help="Write the proof, with a LEMMA for each open cell (default: MODULEInductive.tla).",
        ),
    ] = None
    records: Annotated[
        bool, typer.Option("--record", help="Add the invariant to the settings, for the gate to check.")
    ] = False
    reports: Annotated[
        list[Path] | None,
        typer.Option(
            "--report", metavar="FILE", help="Write the table as .html or .json too; may be repeated."
        ),
    ] = None
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Explain every open cell, not only the first three.")
    ] = False
    max_states: Annotated[
        int | None,
        typer.Option(
            "--max-states",
            metavar="N",
            help="Explore this many states (default: 5,000, or a million once all cells are proved).",
        ),
    ] = None
