"""``verify prove THEOREM``: find a proof and write it as TLA+ text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Annotated, Final

from tlaverify.cli.exits import exit_for
from tlaverify.cli.flags import ProofFlags
from tlaverify.kernel.diagnostic import Diagnostic

if TYPE_CHECKING:
    import typer

    from tlaverify.api.proving import FoundProof
    from tlaverify.cli.console import Console

_WIDTH: Final = 100


@dataclass(frozen=True, slots=True)
class FindFlags(ProofFlags):
    """The flags of ``verify prove``."""

    write: Annotated[
        bool,
        typer.Option("--write", help="Write the proofs into the files, in place of missing or failing ones."),
    ] = False
    depth: Annotated[
        int, typer.Option(metavar="N", help="How deep steps may nest: 1 for a mere decomposition, 0 for BY.")
    ] = 4


def verify_find(selectors: Sequence[str], flags: FindFlags) -> int:
    """Find proofs of theorems, check them, and print them as TLA+ text."""
    from tlaverify.api.proving import prove_project
    from tlaverify.cli.config import UsageProblem
    from tlaverify.cli.prove import caches_of, options_of
    from tlaverify.cli.selected import open_selected
    from tlaverify.schedule.worker_pool import WorkerPool

    if flags.depth < 0:
        raise UsageProblem("--depth must not be negative")
    settings, console, project = open_selected(selectors, flags, "a theorem, or FILE:LINE")
    options = replace(options_of(settings), fail_fast=False)
    sought: list[FoundProof] = []
    caches = caches_of(settings, options, console)
    outcomes = None if caches is None else caches.outcomes
    with WorkerPool(options) as pool:
        try:
            for one in prove_project(
                project, options, pool, flags.depth, console.status, outcomes, flags.write
            ):
                console.status()
                sought.append(one)
                console.lines(_lines(one, flags.write))
                console.diagnostics(one.diagnostics)
        finally:
            console.status()
    if outcomes is not None:
        outcomes.checkpoint()
    found = sum(s.proved for s in sought)
    console.text(f"{found} of {len(sought)} theorems proved")
    if console.machine:
        _document(console, [*project.diagnostics, *(d for s in sought for d in s.diagnostics)], sought)
    return exit_for(
        project,
        interrupted=any(s.attempt.interrupted for s in sought),
        failed=not all(s.confirmed for s in sought),
        incomplete=found < len(sought),
        nothing=not sought,
    )


def _lines(one: FoundProof, write: bool) -> Iterator[str]:
    from tlaverify.proofs.draft import level_below, lines

    attempt = one.attempt
    left = attempt.open(one.step)
    if one.confirmed:
        state = "proved" + (f" with {' and '.join(one.extends)} in EXTENDS" if one.extends else "")
        state += "".join(f", if {name} holds, which is {how}" for name, how in one.unproved)
        state += (", written" if one.written else f", not written: {one.not_written}" if write else "")
    elif attempt.interrupted:
        state = "interrupted"
    else:
        why = "it follows from a contradiction" if one.diagnostics else "the whole proof does not pass"
        why = next((d.message for d in one.diagnostics if d.code == "other-question"), why)
        state = f"not proved, {len(left)} open" if left else f"not proved: {why}"
    yield f"{one.step}: {state}"
    yield from lines(attempt.draft, level_below(one.step))
    for step, refuted in left.items():
        if refuted is not None:
            yield f"{step} fails:"
            yield from (f"  {line}" for line in refuted.lines(_WIDTH))
    yield ""


def _document(console: Console, diagnostics: Sequence[Diagnostic], sought: Sequence[FoundProof]) -> None:
    from tlaverify.report.json_report import document_with

    console.document(document_with(
        diagnostics,
        proofs=[
            {
                "theorem": s.step,
                "proved": s.proved,
                "unproved": dict(s.unproved),
                "written": s.written,
                "extends": list(s.extends),
                "proof": s.text,
                "open": [
                    {"step": step, "counterexample": None if refuted is None else refuted.lines(_WIDTH)}
                    for step, refuted in s.attempt.open(s.step).items()
                ],
            }
            for s in sought
        ],
    ))  # fmt: skip
