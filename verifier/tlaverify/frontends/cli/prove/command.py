"""``verify prove THEOREM``: find a proof and write it as TLA+ text."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.api.documents.prove import prove_document, prove_exit
from tlaverify.api.proving import FoundProof, collect_proofs, prove_project
from tlaverify.check.proofs.draft import level_below, lines
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import SearchFlags, option, switch
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_WIDTH: Final = 100


@dataclass(frozen=True, slots=True)
class FindFlags(SearchFlags):
    """The flags of ``verify prove``."""

    UNLISTED = ("fail_fast",)

    write: bool = switch("Write the proofs into the files, in place of missing or failing ones.")
    depth: int = option("N", "How deep steps may nest: 1 only splits the goal, 0 for BY.", default=4)


def verify_find(selectors: Sequence[str], flags: FindFlags) -> int:
    """Find proofs of theorems, check them, and print them as TLA+ text."""
    if flags.depth < 0:
        raise UsageProblem("--depth must not be negative")
    settings, console, project = open_selected(selectors, flags, "a theorem, or FILE:LINE")
    options = replace(settings.make_options(), fail_fast=False)
    caches = settings.open_caches(options, console.diagnostics)
    outcomes = None if caches is None else caches.outcomes

    def show(one: FoundProof) -> None:
        console.status()
        console.lines(_lines(one, flags.write))
        console.diagnostics(one.diagnostics)

    with WorkerPool(options) as pool, console.during(""):
        search = prove_project(
            project, options, pool, flags.depth, on_status=console.status, cache=outcomes, write=flags.write
        )
        result = collect_proofs(project, search, show)
    if outcomes is not None:
        outcomes.checkpoint()
    console.diagnostics(result.diagnostics[len(project.diagnostics) :])
    sought = [proof.step for proof in result.proofs]  # two modules may have one name
    asked = [*sought, *(step for step in result.unsought if step not in sought)]
    console.text(f"{sum(proof.proved for proof in result.proofs)} of {len(asked)} theorems proved")
    return reply(prove_document(result)) if console.machine else prove_exit(result)


def _lines(one: FoundProof, write: bool) -> Iterator[str]:
    attempt = one.attempt
    left = attempt.open(one.step)
    if one.confirmed:
        state = "proved" + (f" with {' and '.join(one.extends)} in EXTENDS" if one.extends else "")
        state += "".join(f", if {name} holds, which is {how}" for name, how in one.unproved)
        if one.written:
            state += ", written"
        elif write:
            state += f", not written: {one.not_written}"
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
