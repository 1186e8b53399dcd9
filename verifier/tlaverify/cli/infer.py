"""``verify infer MODULE``: check all of a TLC configuration, and prove the invariants for every size."""

from __future__ import annotations

import signal
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import FrameType
from typing import TYPE_CHECKING, Annotated

from tlaverify.cli.flags import ProofFlags
from tlaverify.cli.traces import check_module_file

if TYPE_CHECKING:
    import typer


@dataclass(frozen=True, slots=True)
class InferFlags(ProofFlags):
    """The flags of ``verify infer``."""

    property: Annotated[
        list[str] | None,
        typer.Option(
            "--property",
            "-p",
            metavar="NAME",
            help="A property, or a theorem Spec => P; may be given several times (default: each check "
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
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Print all lemmas of each proof, also those shown before.")
    ] = False
    max_states: Annotated[
        int,
        typer.Option("--max-states", metavar="N", help="Explore this many states, then only random walks."),
    ] = 1_000_000


def verify_infer(selectors: Sequence[str], flags: InferFlags) -> int:
    """Check all that a TLC configuration says, and prove its invariants for constants of every size."""
    from tlaverify.cli.config import UsageProblem, read_settings
    from tlaverify.cli.console import make_console
    from tlaverify.cli.infer_model import answer_model, print_document
    from tlaverify.cli.reports import ENDINGS, PICTURE, formats_of

    if not selectors:
        raise UsageProblem("a module's file or a folder is wanted", "verify infer specs/Lock.tla")
    if flags.max_states < 1:
        raise UsageProblem("--max-states must be at least 1")
    check_module_file(flags.write, "--write")
    check_module_file(flags.tla, "--tla")
    formats_of(flags.reports or (), ENDINGS | PICTURE)
    settings = read_settings(flags.settings())
    console = make_console(settings.output_format != "text", settings.quiet, settings.color)
    paths = [Path(selector) for selector in selectors]
    several = len(paths) > 1 or paths[0].suffix != ".tla"
    with stopped_by_limits():
        if several:
            from tlaverify.cli.infer_models import answer_models

            results = answer_models(paths, flags, settings, console)
        else:
            results = [answer_model(paths[0], flags, settings, console)]
    return print_document(results, several, settings, console)


@contextmanager
def stopped_by_limits() -> Iterator[None]:
    """Treat signals that limit the run time like Ctrl-C, so that the results found so far are printed."""
    main = threading.current_thread() is threading.main_thread()
    signals = [getattr(signal, name) for name in ("SIGTERM", "SIGXCPU") if main and hasattr(signal, name)]

    def stop(number: int, _frame: FrameType | None) -> None:
        signal.signal(number, signal.SIG_IGN)  # the kernel repeats SIGXCPU every second
        raise KeyboardInterrupt

    before = [signal.signal(s, stop) for s in signals]
    try:
        yield
    finally:
        for s, handler in zip(signals, before, strict=True):
            signal.signal(s, handler)
