"""``verify explain STEP``: explain why a step fails, with a checked counterexample or a missing citation
if possible."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from tlaverify.cli.exits import exit_for
from tlaverify.cli.flags import ProofFlags, with_flags
from tlaverify.cli.traces import check_module_file, write_file, write_module, write_trace

if TYPE_CHECKING:
    from tlaverify.cli.console import Console
    from tlaverify.kernel.sequent import Obligation
    from tlaverify.schedule.result import Result
    from tlaverify.session.explanation import Explainer, Explanation


@dataclass(frozen=True, slots=True)
class ExplainFlags(ProofFlags):
    """The flags of ``verify explain``."""

    itf: Annotated[
        Path | None,
        typer.Option("--itf", metavar="FILE", help="Write the first counterexample as an ITF trace."),
    ] = None
    tla: Annotated[
        Path | None,
        typer.Option(
            "--tla", metavar="FILE",
            help="Write the first counterexample as a module for TLC, and its .cfg beside it.",
        ),
    ] = None


_WIDTH: Final = 80
_WIDEST: Final = 100
"""The default width if there is no terminal, and the largest width that is easy to read."""


def verify_explain(selectors: Sequence[str], flags: ExplainFlags) -> int:
    """Explain why the selected steps are not proved."""
    from tlaverify.cli.prove import options_of
    from tlaverify.cli.selected import open_selected
    from tlaverify.cli.suggest_infer import infer_hints
    from tlaverify.kernel.verdict import Error, Omitted, Proved
    from tlaverify.report.explanations import conditions, explanations_json
    from tlaverify.report.tree import plural
    from tlaverify.schedule.worker_pool import WorkerPool
    from tlaverify.session.explanation import Explainer

    check_module_file(flags.tla, "--tla")
    example = "a theorem, a step, an obligation or FILE:LINE"
    settings, console, project = open_selected(selectors, flags, example)
    width = min(console.width or _WIDTH, _WIDEST)
    options = replace(options_of(settings), refuter="")  # the search below is wider than that of the workers
    with WorkerPool(options) as pool:
        explainer = Explainer(project, options, pool)
        chosen = project.obligations
        with console.during(f"proving {plural(len(chosen), 'obligation')}"):
            results = explainer.results()
        explained: list[Explanation] = []
        for obligation, result in zip(chosen, results, strict=True):
            if isinstance(result.verdict, Proved):
                if not settings.quiet:
                    console.text(f"{obligation.id}: proved")
            elif isinstance(result.verdict, Omitted | Error):
                console.text(f"{obligation.id}: {result.verdict.reason}")
                claim = explainer.claim(obligation)
                console.lines(() if claim is None else claim.lines(width))
            else:
                wanted = flags if all(e.counterexample is None for e in explained) else None
                explained.append(_explained(wanted, explainer, obligation, result, console, width))
        broken = [e.obligation.step for e in explained if e.reading is not None and e.reading.lacks_lemmas]
        false = any(e.claim is not None and e.claim.search.trace is not None for e in explained)
        console.lines(() if false else infer_hints(project.modules, broken))
        absurd = explainer.contradictory()
        for name in absurd:
            console.text(f"warning: {name}: FALSE follows from what it may use, so anything does")
        proved = bool(results) and all(r.proved for r in results)
        run = explainer.run_dependencies(results) if proved else None
        open_ = [] if run is None else conditions(run)
    console.diagnostics(open_)
    if console.machine:
        console.document(explanations_json([*project.diagnostics, *open_], explained, absurd))
    if any(e.claim and e.claim.search.trace for e in explained) or not any(e.reading for e in explained):
        _write_files(flags, explained, console)
    return exit_for(
        project,
        failed=bool(explained or absurd) or any(isinstance(r.verdict, Error) for r in results)
        or (run is not None and run.contradictory),
        incomplete=bool(open_) or any(isinstance(r.verdict, Omitted) for r in results),
        nothing=not chosen,
    )


def _explained(
    flags: ExplainFlags | None, explainer: Explainer, obligation: Obligation, result: Result,
    console: Console, width: int,
) -> Explanation:
    """Explain one unproved obligation, and print each finding at once: the quick ones come first.

    flags  the flags that name files for a counterexample; None if they have one already.
    """
    from tlaverify.report.explanations import advice_lines, found_lines, heading

    console.lines(("", *heading(obligation)))
    with console.during("trying the nearest citations"):
        quick = None if console.machine else explainer.quickly(obligation, result)
    console.lines(() if quick is None else (f"hint: {quick.advice()}", ""))
    with console.during("looking for a counterexample"):
        one = replace(explainer.refuted(obligation, result), missing=quick)
    if flags is not None and one.counterexample is not None:
        _write_files(flags, [one], console)
    console.lines(found_lines(one, width))
    with console.during("looking for what is missing, and for a behaviour that breaks the theorem"):
        one = explainer.advised(one)
    console.lines(advice_lines(one, width, told=quick is not None))
    return one


command = with_flags(
    ExplainFlags, verify_explain, "SELECTOR", "MODULE!THEOREM!<1>2, one obligation's id, FILE:LINE ..."
)


def _write_files(flags: ExplainFlags, explained: Sequence[Explanation], console: Console) -> None:
    """Write the first counterexample to the requested files.

    If a theorem is violated in a reachable state, write the behaviour that leads there.  It says more than a
    single step.
    """
    import json

    from tlaverify.explain.render.itf import itf_object
    from tlaverify.explain.render.tlc import tlc_module

    if flags.itf is None and flags.tla is None:
        return
    way = next((e.claim.search.trace for e in explained if e.claim and e.claim.search.trace), None)
    one = next((e for e in explained if e.counterexample is not None), None)
    if way is None and (one is None or one.counterexample is None):
        console.text("no counterexample was found: no file was written")
        return
    if way is not None:
        write_trace(way, flags.itf, flags.tla, console)
        return
    if one is None or one.counterexample is None:
        return
    if flags.itf is not None:
        found = itf_object(one.obligation, one.counterexample)
        write_file(flags.itf, json.dumps(found, indent=1, ensure_ascii=False) + "\n")
    if flags.tla is not None:
        write_module(flags.tla, tlc_module(one.obligation, one.counterexample, flags.tla.stem), console)
