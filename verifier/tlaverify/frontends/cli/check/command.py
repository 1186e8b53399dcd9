"""``verify all`` and ``verify check``: turn the flags into a request, and print its result."""

import os
from collections.abc import Sequence

from tlaverify.api.check_request import CheckRequest
from tlaverify.api.checking import check_selection
from tlaverify.api.selection import select_paths
from tlaverify.api.settings import Settings
from tlaverify.check.session.caching import user_cache_folder
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.outcome.transcript import Transcript
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.check.printer import CheckPrinter
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.cli.diagnoses import list_diagnoses
from tlaverify.frontends.cli.flags import Flags, RunFlags
from tlaverify.frontends.cli.output.console import Console, open_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.output.reports import formats_of, sequents_of, transcript_of, write_text
from tlaverify.frontends.cli.signals import final_exit, reporting, stop_requested
from tlaverify.kernel.structs import replace
from tlaverify.report.confirmed import confirmation_lines, tested_lines
from tlaverify.report.formats import document
from tlaverify.report.not_proved import not_proved
from tlaverify.report.tree import rests_on_lines, result_lines, should_fold
lazy from tlaverify.check.session.second_opinion.tlapm import find_tlapm
lazy from tlaverify.report.json_report import run_document, summary_json_line


def verify_all(selectors: Sequence[str], flags: RunFlags) -> int:
    """Check all proofs and TLC models of the project."""
    if flags.only not in (None, "proofs", "models"):
        raise UsageProblem(f"--only takes proofs or models, not {flags.only!r}")
    if flags.only == "models" and flags.keywords is not None:
        raise UsageProblem("-k selects proof steps, so it cannot be combined with --only models")
    flags.require_one_task()
    only = "models" if flags.simulate or flags.symbolic or flags.reach else flags.only
    settings = read_settings(flags.settings())
    return run_checks(selectors, flags, settings, only=only)


def verify_check(selectors: Sequence[str], flags: RunFlags) -> int:
    """Check the proofs and TLC models of files, or single lemmas.

    No proofs are searched for. The exit code is 0 only if every proof passes, and every check of every model
    holds in all states or is covered by a theorem. `verify Spec.tla` means `verify check Spec.tla`.
    """
    if not selectors and flags.keywords is None and flags.config is None:
        raise UsageProblem("nothing is selected", "name a file, a folder or a theorem, or run `verify all`")
    return verify_all(selectors, flags)


def run_checks(
    texts: Sequence[str],
    flags: Flags,
    settings: Settings,
    *,
    only: str | None = None,
    with_remarks: bool = False,
) -> int:
    """Check the selected steps and TLC models, and report the results; returns the exit code.

    texts       the selectors; if empty, everything in the configured paths, or else in the working directory.
    only        "proofs" or "models"; None for both.
    with_remarks  whether warnings and notes are printed even in quiet mode.
    """
    run_flags = flags if isinstance(flags, RunFlags) else RunFlags()
    wanted = formats_of(run_flags.reports or ())
    console = open_console(settings)
    if not with_remarks:
        console.limit_remarks()
    request = _make_request(run_flags, settings, console.text_width)
    caches = settings.open_caches(request.options, console.diagnostics)
    selection = select_paths(
        texts,
        settings.folders,
        keywords=flags.keywords,
        only=only,
        skip_models=settings.skip_models,
        given=run_flags.record(),
    )
    files = (run_flags.itf, run_flags.graph, *(run_flags.reports or ()))
    outputs = [os.path.realpath(file) for file in files if file]
    if len(set(outputs)) < len(outputs):
        raise UsageProblem("two of --itf, --graph and --report name the same file")
    if (run_flags.itf or run_flags.graph) and (count := len(selection.models)) != 1:
        raise UsageProblem(f"--itf and --graph need one model, not {count}", "name its .cfg file")
    if caches is not None:
        request = replace(request, checkpoints=(settings.cache_dir or user_cache_folder()) / "checkpoints")
    with console.during(""):
        result = check_selection(selection, request, CheckPrinter(settings, run_flags, console), caches)
    diagnoses = [] if settings.fail_fast else [*list_diagnoses(result.run, settings.roots, settings, console)]
    with reporting():
        console.lines(console.rendered(diagnoses))
        run, project = replace(result.run, interrupted=result.interrupted or stop_requested()), result.project
        code = final_exit(result.exit_code, [result.exit_so_far])
        transcript = transcript_of(replace(result, run=run), settings, code)
        transcript = replace(transcript, diagnostics=(*transcript.diagnostics, *diagnoses))
        if settings.output_format == "json":
            reply(run_document(transcript, lambda: sequents_of(project, settings)))
        print_conclusion(run, transcript, settings, console, result.advice)
        for name, file in wanted:
            write_text(file, document(name, transcript, lambda: sequents_of(project, settings)))
    return code


def _make_request(flags: RunFlags, settings: Settings, width: int) -> CheckRequest:
    """Raises UsageProblem."""
    if flags.confirm_tlapm:
        find_tlapm()
    if flags.require_confirmed and not (settings.confirm or flags.confirm_tlapm):
        raise UsageProblem("--require-confirmed needs a second opinion", "add --confirm, or --confirm tlapm")
    return CheckRequest(
        settings.make_options(parts=True),
        flags.task(settings.max_states, settings.fail_fast),
        confirm=settings.confirm,
        confirm_tlapm=flags.confirm_tlapm,
        strict=settings.strict,
        advise=settings.output_format in ("text", "json"),
        reuse_models=not (flags.itf or flags.graph),
        width=width,
    )


def print_conclusion(
    run: Run, transcript: Transcript, settings: Settings, console: Console, hints: Sequence[str]
) -> None:
    """Print the end of the output: the requested document, the dependencies, the unproved steps, and the
    summary."""
    if settings.output_format == "jsonl":
        console.document(summary_json_line(transcript))
    elif settings.output_format not in ("text", "json"):
        console.document(document(settings.output_format, transcript))
    notes = [d.message for d in transcript.diagnostics if d.code == "model-selection"]
    if not run.results and not transcript.models:
        console.conclude(["nothing was checked", *notes])
        console.lines(hints)
        return
    if not settings.quiet:
        console.lines([""] if transcript.models else [])
        console.lines(rests_on_lines(run, should_fold(run.modules)))
    if run.interrupted:
        console.text("interrupted: the results are incomplete")
    elif run.stopped:
        console.text("stopped at the first obligation that is not proved (--fail-fast)")
    console.lines(hints)
    console.lines(confirmation_lines(transcript.obligations))
    console.lines(() if settings.quiet else tested_lines(transcript))
    for failed in not_proved(transcript):
        console.text(failed.text(console.width, console.colour))
    console.conclude([*result_lines(transcript), *(["; ".join(notes)] if notes else [])])
