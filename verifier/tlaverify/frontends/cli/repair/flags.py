"""The flags of ``verify repair``."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated

from tlaverify.frontends.cli.flags import ProofFlags

if TYPE_CHECKING:
    import typer


@dataclass(frozen=True, slots=True)
class RepairFlags(ProofFlags):
    """The flags of ``verify repair``."""

    UNLISTED = ("keywords", "fail_fast")

    write: Annotated[bool, typer.Option("--write", help="Change the files (default: print a diff).")] = False
    rename: Annotated[
        list[str] | None,
        typer.Option("--rename", metavar="OLD=NEW", help="A renaming to follow; may be repeated."),
    ] = None
    assume: Annotated[
        list[str] | None,
        typer.Option(
            "--assume", metavar="FORMULA", help="An assumption that a repair may add; may be repeated."
        ),
    ] = None
    max_states: Annotated[
        int | None, typer.Option("--max-states", metavar="N", help="Explore this many states of a model.")
    ] = None
