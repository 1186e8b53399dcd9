"""The flags of ``verify infer``."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from tlaverify.frontends.cli.flags import ModelFlags, ProofFlags

if TYPE_CHECKING:
    import typer


@dataclass(frozen=True, slots=True)
class InferFlags(ModelFlags, ProofFlags):
    """The flags of ``verify infer``."""

    UNLISTED = ("cinit", "keywords", "fail_fast")

    property: Annotated[
        list[str] | None,
        typer.Option(
            "--property",
            "-p",
            "--invariant",
            metavar="NAME",
            help="A property, or a theorem Spec => P; may be repeated (default: each check "
            "of the configuration, or else the first theorem without a proof).",
        ),
    ] = None
    spec: Annotated[
        str | None, typer.Option("--spec", metavar="NAME", help="The specification (default: detected).")
    ] = None
    types: Annotated[
        str | None, typer.Option("--types", metavar="NAME", help="The type invariant (default: detected).")
    ] = None
    assume: Annotated[
        list[str] | None,
        typer.Option("--assume", metavar="FORMULA", help="An additional assumption; may be repeated."),
    ] = None
    hint: Annotated[
        list[str] | None,
        typer.Option("--hint", metavar="FORMULA", help="A predicate that lemmas may use; may be repeated."),
    ] = None
    write: Annotated[
        Path | None,
        typer.Option(
            "--write",
            metavar="[FILE]",
            help="Write one module with a theorem for each proved check (default: one beside each model).",
        ),
    ] = None
    partial: Annotated[
        bool, typer.Option("--partial", help="With --write: also keep unfinished proofs, with steps OMITTED.")
    ] = False
    reports: Annotated[
        list[Path] | None,
        typer.Option(
            "--report",
            metavar="FILE",
            help="Write a report of the proof or of the violating behaviour: .html (with a picture), .svg "
            "(the picture alone) and others; may be repeated.",
        ),
    ] = None
    itf: Annotated[
        Path | None,
        typer.Option("--itf", metavar="FILE", help="Write the violating behaviour as an ITF trace."),
    ] = None
    tla: Annotated[
        Path | None,
        typer.Option("--tla", metavar="FILE", help="Write this behaviour as a module and .cfg for TLC."),
    ] = None
    verbose: Annotated[
        bool,
        typer.Option("--verbose", "-v", help="Print lemmas, coverage, and the states that block a proof."),
    ] = False
    max_states: Annotated[
        int | None,
        typer.Option(
            "--max-states",
            metavar="N",
            help="Explore this many states, then use random walks (default: a million, within the budget).",
        ),
    ] = None
