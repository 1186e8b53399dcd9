"""The output streams: standard output for results, standard error for everything else."""

import os
import shutil
import sys
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from typing import TYPE_CHECKING, Final, TextIO

from msgspec import Struct, field

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.output.streams import write_line
from tlaverify.frontends.cli.signals import check_stop
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.escapes import Escaped, as_inert, as_one_line
from tlaverify.kernel.words import plural
from tlaverify.report.diagnostics import Lines, render_diagnostic, source_lines
lazy from tlaverify.api.settings import Settings

if TYPE_CHECKING:
    from tlaverify.frontends.cli.output.waiting import Waiting

_TEXT_WIDTH: Final = 96
STATUS_SECONDS: Final = 60.0
"""Off a terminal, the status is printed this often.  Some CI services end a job that is silent for long."""
MAX_REMARKS: Final = 2
"""The number of warnings, and of notes, that a command prints if ``--verbose`` can show the others."""


class Console(Struct):
    """Writes to the two streams.

    machine  whether standard output contains a single machine-readable document; text then goes to standard
             error.
    colour   whether to use colours for text.
    width    the width of the terminal; None if text goes to a file or pipe.
    """

    machine: bool = False
    quiet: bool = False
    colour: bool = False
    width: int | None = None
    _waiting: Waiting | None = None
    _silent_since: float | None = None
    _max_remarks: int | None = None
    _remarks: Counter[str] = field(default_factory=Counter)

    @property
    def text_stream(self) -> TextIO:
        return sys.stderr if self.machine else sys.stdout

    @property
    def live(self) -> bool:
        """Whether text goes to a terminal that can redraw itself."""
        return self.width is not None and os.environ.get("TERM", "") != "dumb" and not self.quiet

    @property
    def text_width(self) -> int:
        """The width at which tables and traces are wrapped."""
        return min(self.width or _TEXT_WIDTH, _TEXT_WIDTH)

    def text(self, line: str = "") -> None:
        self._write(self.text_stream, line)

    def lines(self, lines: Iterable[str]) -> None:
        for line in lines:
            self.text(line)

    def progress(self, line: str) -> None:
        """Print a progress message on standard error, so that a pipe contains only the result."""
        if self._waiting is not None:
            self._waiting.print(line if isinstance(line, Escaped) else as_inert(line))
        elif not self.quiet:
            self._write(sys.stderr, line)

    def status(self, line: str = "", above: Iterable[str] = ()) -> None:
        """Show on a terminal what a search does now, and for how long; an empty line ends that.

        Off a terminal, the line goes to standard error once a minute.

        above  lines to show above it.  They are not computed off a terminal.

        The cursor is hidden until then, also after an error.
        """
        if not line:
            if self._waiting is not None:
                self._waiting.end()
            self._waiting = None
            self._silent_since = None
        elif not self.quiet and sys.stderr.isatty() and os.environ.get("TERM", "") != "dumb":
            if self._waiting is None:
                from tlaverify.frontends.cli.output.waiting import Waiting

                self._waiting = Waiting()
            self._waiting.show(as_one_line(line), [*map(as_one_line, above)])
        elif self._silent_since is None:
            self._silent_since = time.monotonic()
        elif time.monotonic() - self._silent_since >= STATUS_SECONDS:
            self._silent_since = time.monotonic()
            self.progress(line)

    def activity(self, line: str, above: Iterable[str] = ()) -> None:
        """Like ``status``, for work that can be stopped here.  Raises KeyboardInterrupt if it should be."""
        check_stop()
        self.status(line, above)

    @contextmanager
    def during(self, what: str) -> Iterator[None]:
        """Show this as the status inside the ``with``."""
        self.status(what)
        try:
            yield
        finally:
            self.status()

    def document(self, text: str) -> None:
        """Print the machine-readable document on standard output.  In JSON, the escapes change no value."""
        self._write(sys.stdout, text)

    def diagnostics(self, diagnostics: Iterable[Diagnostic]) -> None:
        """Print diagnostics on standard error, each followed by an empty line."""
        shown = [*filter(self._admit, diagnostics)]
        for diagnostic, text in zip(shown, self.rendered(shown, sys.stderr), strict=True):
            brief = diagnostic.severity == "note" and self._max_remarks is not None
            self._write(sys.stderr, f"note[{diagnostic.code}]: {diagnostic.message}" if brief else text)

    def limit_remarks(self, count: int | None = None) -> None:
        """Print at most ``count`` warnings, and as many one-line notes; none in quiet mode.

        The command must then end with ``conclude``, which mentions those that were left out.
        """
        self._max_remarks = 0 if self.quiet else count

    def _admit(self, diagnostic: Diagnostic) -> bool:
        if diagnostic.severity == "error" or self._max_remarks is None:
            return True
        self._remarks[diagnostic.severity] += 1
        return self._remarks[diagnostic.severity] <= self._max_remarks

    def conclude(self, lines: Sequence[str], remedy: str = "") -> None:
        """Print the last lines of a result, and count the warnings and notes that were left out.

        remedy  what shows them, such as ``--verbose``.  Quiet mode counts only warnings, in the last line.
        """
        hidden = {kind: n - (self._max_remarks or 0) for kind, n in self._remarks.items()}
        self._remarks.clear()
        if not self.quiet:
            counts = " and ".join(plural(n, f"more {kind}") for kind, n in hidden.items() if n > 0)
            lines = [f"{counts}: see {remedy}", *lines] if counts else lines
        elif hidden.get("warning"):
            mention = f"({plural(hidden['warning'], 'warning')} hidden by --quiet)"
            lines = [*lines[:-1], " ".join([*lines[-1:], mention])]
        self.lines(lines)

    def rendered(
        self, diagnostics: Iterable[Diagnostic], stream: TextIO | None = None, source: Lines = source_lines
    ) -> list[str]:
        """Render diagnostics as text for ``stream``, each followed by an empty line.

        By default, this is the stream for text.

        source  returns the lines of a file.
        """
        lines = cache(source)
        terminal = (stream or self.text_stream).isatty()
        width = self.width if terminal else None
        texts = (render_diagnostic(d, lines, width, self.colour and terminal) for d in diagnostics)
        return [Escaped(f"{text}\n") for text in texts]

    def _write(self, stream: TextIO, text: str) -> None:
        write_line(stream, text if isinstance(text, Escaped) else as_inert(text))


def make_console(machine: bool = False, quiet: bool = False, colour: bool = True) -> Console:
    """The console for this process.

    colour  whether colours are allowed.  They are used on a terminal, unless NO_COLOR is set.
    """
    for stream in (sys.stdout, sys.stderr):
        reconfigure = getattr(stream, "reconfigure", None)
        if reconfigure is not None:
            reconfigure(errors="replace")
    target = sys.stderr if machine else sys.stdout
    terminal = target.isatty()
    wanted = colour and not os.environ.get("NO_COLOR") and os.environ.get("TERM", "") != "dumb"
    return Console(
        machine=machine,
        quiet=quiet,
        colour=terminal and wanted,
        width=max(20, shutil.get_terminal_size().columns) if terminal else None,
    )


def open_console(settings: Settings, *formats: str) -> Console:
    """The console for these settings.  Raises UsageProblem if the command supports only other ``formats``."""
    chosen = settings.output_format
    if formats and chosen not in formats:
        raise UsageProblem(f"this command cannot print {chosen}", f"formats: {', '.join(formats)}")
    return make_console(chosen not in ("text", "github"), settings.quiet, settings.color)
