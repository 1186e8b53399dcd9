"""``verify infer MODULE --property P``: find an inductive invariant and prove it for all constants."""

from __future__ import annotations

import shlex
import signal
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from types import FrameType
from typing import TYPE_CHECKING, Annotated, Any, Final

from tlaverify.cli.exits import Exit
from tlaverify.cli.flags import ProofFlags
from tlaverify.cli.traces import check_module_file, write_trace
from tlaverify.session.module_files import write_own

if TYPE_CHECKING:
    import typer

    from tlaverify.cli.config import Settings
    from tlaverify.cli.console import Console
    from tlaverify.infer.ask import Answer
    from tlaverify.infer.certify.check import Checked
    from tlaverify.infer.outcome import Inference
    from tlaverify.kernel.diagnostic import Diagnostic
    from tlaverify.proofs.draft import Draft

_WIDTH: Final = 96


@dataclass(frozen=True, slots=True)
class InferFlags(ProofFlags):
    """The flags of ``verify infer``."""

    property: Annotated[
        str | None,
        typer.Option(
            "--property",
            "-p",
            metavar="NAME",
            help="A state predicate, or a theorem Spec => []P (default: each INVARIANT "
            "of the configuration, or else the first theorem without a proof).",
        ),
    ] = None
    spec: Annotated[
        str | None, typer.Option("--spec", metavar="NAME", help="The specification (default: the one found).")
    ] = None
    types: Annotated[
        str | None,
        typer.Option("--types", metavar="NAME", help="The type invariant (default: the one found)."),
    ] = None
    config: Annotated[
        Path | None,
        typer.Option("--config", metavar="FILE", help="TLC's configuration (default: the one found)."),
    ] = None
    assume: Annotated[
        list[str] | None,
        typer.Option(
            "--assume", metavar="FORMULA",
            help="An additional assumption; may be given several times.",
        ),
    ] = None
    hint: Annotated[
        list[str] | None,
        typer.Option(
            "--hint", metavar="FORMULA", help="A predicate that lemmas may use; may be given several times."
        ),
    ] = None
    write: Annotated[
        Path | None,
        typer.Option("--write", metavar="FILE", help="Write the module with the proof, once it is proved."),
    ] = None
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


def verify_infer(selectors: Sequence[str], flags: InferFlags) -> int:
    """Find an inductive invariant that implies a safety property, and prove it."""
    from tlaverify.cli.config import UsageProblem, read_settings
    from tlaverify.cli.console import make_console
    from tlaverify.cli.reports import ENDINGS, PICTURE, formats_of
    from tlaverify.infer.output.json_object import answer_object
    from tlaverify.kernel.diagnostic import DiagnosticError
    from tlaverify.session.grounds import CONTRADICTORY

    if len(selectors) != 1 or not selectors[0].endswith(".tla"):
        raise UsageProblem("one module's file is wanted", "verify infer specs/Lock.tla --property Mutex")
    check_module_file(flags.write, "--write")
    check_module_file(flags.tla, "--tla")
    formats_of(flags.reports or (), ENDINGS | PICTURE)
    settings = read_settings(flags.settings())
    if settings.output_format not in ("text", "json"):
        raise UsageProblem(f"verify infer has no format {settings.output_format}", "text or json")
    machine = settings.output_format == "json"
    console = make_console(machine, settings.quiet, settings.color)
    found: list[tuple[Exit, dict[str, Any]]] = []
    odd: list[Diagnostic] = []
    try:
        with _stopped_by_limits():
            for answer, count in _answers(Path(selectors[0]), flags, settings, console):
                if found:
                    console.text("")
                code, written = _tell(selectors[0], flags, settings, console, answer, count)
                news = [d for d in _odd(answer) if d not in odd]
                console.diagnostics(news)
                odd += news
                found.append((code, {**answer_object(answer), "written": written} if machine else {}))
                if code == Exit.INTERRUPTED:
                    break
    except DiagnosticError as error:
        console.diagnostics(error.diagnostics)
        absurd = any(d.code == CONTRADICTORY for d in error.diagnostics)
        code = Exit.FAILED if absurd else Exit.UNREADABLE
        if machine:
            _document(console, code, error.diagnostics, {})
        return code
    code = max((c for c, _ in found), default=Exit.PROVED)
    if machine:
        objects = [o for _, o in found]
        whole = objects[0] if len(objects) == 1 else {"answers": objects}
        _document(console, code, odd, whole)
    return code


@contextmanager
def _stopped_by_limits() -> Iterator[None]:
    """Treat signals that limit the run time like Ctrl-C, so that the results found so far are printed."""
    signals = (signal.SIGTERM, signal.SIGXCPU)

    def stop(number: int, _frame: FrameType | None) -> None:
        signal.signal(number, signal.SIG_IGN)  # the kernel repeats SIGXCPU every second
        raise KeyboardInterrupt

    before = [signal.signal(s, stop) for s in signals]
    try:
        yield
    finally:
        for s, handler in zip(signals, before, strict=True):
            signal.signal(s, handler)


def _answers(
    file: Path, flags: InferFlags, settings: Settings, console: Console
) -> Iterator[tuple[Answer, int]]:
    """Yield each answer with the total number of answers.

    Raises DiagnosticError if an input cannot be read, and UsageProblem if a single file is requested for
    several answers.
    """
    from tlaverify.cli.config import UsageProblem
    from tlaverify.cli.prove import options_of
    from tlaverify.infer.ask import Asker, Question
    from tlaverify.infer.certify.check import ProofChecker
    from tlaverify.session.prove import Prover
    from tlaverify.session.workspace import Workspace

    question = Question(
        file, flags.property or "", flags.spec or "", flags.types or "", tuple(flags.assume or ()),
        tuple(flags.hint or ()), flags.config,
    )
    target = flags.write or file.with_name(f"{file.stem}Inductive.tla")
    with Prover(options_of(settings)) as prover:
        numbers = count(1)

        def complete(checked: Checked) -> Mapping[str, Draft] | None:
            from tlaverify.proof_search.complete import completed

            return completed(checked, prover)

        checker = ProofChecker(
            target, (file.parent, *settings.folders.roots), Workspace(), prover,
            lambda _: console.status(f"obligations checked: {next(numbers)}"), complete,
        )
        asker = Asker(question, checker, console.progress, console.status, settings.budget)
        several = len(asker.properties)
        if several > 1 and (flags.write or flags.reports or flags.itf or flags.tla):
            names = ", ".join(asker.properties)
            message = "a file holds the proof or behaviour of one property"
            raise UsageProblem(message, f"name it with --property: {names}")
        try:
            for name in asker.properties:
                answer = asker.answer(name)
                console.status()
                yield answer, several
        finally:
            console.status()


def _tell(
    file: str, flags: InferFlags, settings: Settings, console: Console, answer: Answer, several: int
) -> tuple[Exit, str | None]:
    """Print the answer and write the requested files; returns the exit code and the path of the written
    module."""
    from tlaverify.cli.reports import ENDINGS, PICTURE, formats_of
    from tlaverify.infer.outcome import Falsified, Synthesised
    from tlaverify.infer.output.answer_text import answer_lines

    console.status()
    named = ["--property", answer.goal.name] if several > 1 else []
    command = shlex.join(["verify", "infer", file, *named, *_repeated(flags)])
    width = min(console.width or _WIDTH, _WIDTH)
    console.lines(answer_lines(answer, command, width, settings.quiet))
    code = Exit.INTERRUPTED if answer.interrupted else _exit(answer.outcome)
    written = _write(flags, answer, console)
    every = formats_of(flags.reports or (), ENDINGS | PICTURE)
    if not every:
        return code, written
    from tlaverify.cli.infer_report import write_behaviour_reports, write_infer_reports

    wanted = [(name, report) for name, report in every if name not in PICTURE.values()]
    if isinstance(answer.outcome, Falsified):
        write_behaviour_reports(every, answer.outcome.trace, answer.seconds, settings, code, console, command)
    elif wanted and answer.problem is not None and isinstance(answer.outcome, Synthesised):
        write_infer_reports(
            wanted, answer.problem, answer.outcome, answer.seconds, settings, code, console, _odd(answer)
        )
    else:
        console.text("there is no proof to report" if wanted else "there is no behaviour to draw")
    return code, written


def _odd(answer: Answer) -> list[Diagnostic]:
    """Warnings that a proof may say less than it seems to."""
    from tlaverify.explain.vacuity.dead_actions import idle_actions
    from tlaverify.infer.outcome import Synthesised
    from tlaverify.semantics.readings import guesses
    from tlaverify.session.grounds import nothing_satisfies

    if answer.problem is None or not isinstance(answer.outcome, Synthesised):
        return []
    unmet = answer.outcome.unmet
    out = [nothing_satisfies(None, unmet)] if unmet else []
    system = answer.problem.system
    out += guesses(system.module, {symbol.scope for symbol in system.own})
    with suppress(KeyboardInterrupt):  # the answer itself is complete
        out += idle_actions(system)
    return out


def _repeated(flags: InferFlags) -> Iterator[str]:
    """The given flags that determine the question, for a command line that repeats it."""
    for name in ("property", "spec", "types", "config"):
        if (value := getattr(flags, name)) is not None:
            yield from (f"--{name}", str(value))
    for name in ("assume", "hint"):
        for value in getattr(flags, name) or ():
            yield from (f"--{name}", value)


def _exit(outcome: Inference | None) -> Exit:
    from tlaverify.infer.outcome import Falsified, Inconclusive, Synthesised

    if isinstance(outcome, Falsified) and outcome.trace.given:
        return Exit.INCOMPLETE
    if isinstance(outcome, Synthesised):
        if outcome.checked.interrupted or outcome.interrupted:
            return Exit.INTERRUPTED
        return Exit.FAILED if outcome.checked.unproved else Exit.PROVED
    return Exit.INTERRUPTED if isinstance(outcome, Inconclusive) and outcome.interrupted else Exit.FAILED


def _write(flags: InferFlags, answer: Answer, console: Console) -> str | None:
    """Write the requested files; the module only if it is proved.  Returns the path of the module if it
    was written."""
    from tlaverify.infer.outcome import Falsified, Synthesised

    outcome = answer.outcome
    if flags.itf is not None or flags.tla is not None:
        if isinstance(outcome, Falsified):
            extended = answer.problem.additions.module if answer.problem else ""
            write_trace(outcome.trace, flags.itf, flags.tla, console, extended)
        else:
            console.text("the property is not refuted: no trace was written")
    if flags.write is None:
        return None
    if not isinstance(outcome, Synthesised) or outcome.checked.unproved:
        console.text(f"{flags.write} is not written, because the property is not proved")
        return None
    write_own(flags.write, outcome.checked.text)
    console.text(f"written to {flags.write}")
    return str(flags.write)


def _document(
    console: Console, code: Exit, diagnostics: Sequence[Diagnostic], outcome: Mapping[str, Any]
) -> None:
    from tlaverify.report.json_report import FORMAT, diagnostic_object, to_json

    told = [diagnostic_object(d) for d in diagnostics]
    console.document(to_json({"format": FORMAT, "exit": int(code), "diagnostics": told, **outcome}))
