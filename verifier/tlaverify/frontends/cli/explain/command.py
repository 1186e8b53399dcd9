"""``verify explain STEP``: explain why a step fails, with a checked counterexample or a missing citation
if possible."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tlaverify.api.diagnosis import list_related
from tlaverify.api.documents.explain import explain_document, explain_exit
from tlaverify.api.explaining import ExplainResult, explain_project
from tlaverify.api.settings import Settings
from tlaverify.check.session.advice.explanation import Explanation
from tlaverify.check.session.exits import Exit
from tlaverify.explain.render.itf import itf_object
from tlaverify.frontends.cli.diagnoses import diagnose_module
from tlaverify.frontends.cli.explain.findings import ShownFindings
from tlaverify.frontends.cli.flags import ProofFlags, option, switch
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.output.traces import check_module_file, write_file, write_trace
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.frontends.cli.signals import final_exit
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.worker_pool import WorkerPool


@dataclass(frozen=True, slots=True)
class ExplainFlags(ProofFlags):
    """The flags of ``verify explain``."""

    verbose: bool = switch("Print more than one screen.", "--verbose -v")
    itf: Path | None = option("FILE", "Write the first counterexample as an ITF trace.")
    tla: Path | None = option(
        "FILE", "Write a behaviour that violates the theorem as a module and .cfg for TLC."
    )


_WIDTH: Final = 80
_MAX_WIDTH: Final = 100
"""The default width if there is no terminal, and the largest width that is easy to read."""


def verify_explain(selectors: Sequence[str], flags: ExplainFlags) -> int:
    """Explain why the selected steps are not proved."""
    check_module_file(flags.tla, "--tla")
    example = "a theorem, a step, an obligation or FILE:LINE"
    settings, console, project = open_selected(selectors, flags, example, with_cited=True)
    width = min(console.width or _WIDTH, _MAX_WIDTH)
    shown = ShownFindings(
        console, project, width, lambda one: _write_files(flags, [one], console), verbose=flags.verbose
    )
    options = replace(settings.make_options(), refuter="")  # the search is wider than that of the workers
    with WorkerPool(options) as pool, console.during(""):
        found = explain_project(project, options, pool, shown, quick_citations=not console.machine)
    explained = found.explanations
    for name in found.contradictory:
        console.text(f"warning: {name}: its facts are contradictory, so they prove anything")
    console.diagnostics(found.conditions)
    if not (console.machine or found.interrupted):
        _diagnose(found, settings, console)
    if console.machine:
        reply(explain_document(found))
    if found.interrupted:
        console.text("interrupted: the other steps were not examined")
    elif any(e.claim and e.claim.trace for e in explained) or not any(e.reading for e in explained):
        _write_files(flags, explained, console)
    elif flags.tla is not None:
        console.text(
            f"{flags.tla} was not written: --tla needs a whole behaviour; --itf writes a single step"
        )
    return final_exit(explain_exit(found), [Exit.FAILED] if found.has_counterexample else [])


def _diagnose(found: ExplainResult, settings: Settings, console: Console) -> None:
    """Say what the gate would say, if a change has broken the proof."""
    steps = [e.obligation.step.split("!") for e in found.explanations if not e.lacks_only_definitions]
    for module in found.project.modules:
        failing = {theorem for name, theorem, *_ in steps if name == module.name}
        if failing and module.info is not None:
            # The theorems that are not selected may be broken, too.
            every = list_related(module.info, failing)
            console.lines(
                console.rendered(diagnose_module(module.path, every, module.roots, settings, console))
            )


def _write_files(flags: ExplainFlags, explained: Sequence[Explanation], console: Console) -> None:
    """Write the first counterexample to the requested files.

    If a theorem is violated in a reachable state, write the behaviour that leads there.  It says more than a
    single step.
    """

    if flags.itf is None and flags.tla is None:
        return
    way = next((e.claim.trace for e in explained if e.claim and e.claim.trace), None)
    one = next((e for e in explained if e.counterexample is not None), None)
    if way is not None:
        write_trace(way, flags.itf, flags.tla)
    elif one is None or one.counterexample is None:
        console.text("no counterexample was found: no file was written")
    elif flags.itf is not None:
        found = itf_object(one.obligation, one.counterexample)
        write_file(flags.itf, json.dumps(found, indent=1, ensure_ascii=False) + "\n")
