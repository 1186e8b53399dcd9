"""A second opinion by tlapm, which shares no code with this program.

tlapm splits a step into other obligations than we do, so the two are compared by place: it agrees with a step
if it has finished its run, has an obligation in the step's text, and has proved all of those.
"""

import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.second_opinion.confirm import with_confirmations
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import encode_text, read_text
from tlaverify.language.syntax import ast
from tlaverify.obligations.outline import walk_steps
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Confirmation

NAME: Final = "tlapm"
_MESSAGE: Final = re.compile(r"^@!!BEGIN\n(.*?)^@!!END$", re.DOTALL | re.MULTILINE)
_FIELD: Final = re.compile(r"^@!!(\w+):(.*?)\n(?=@!!|\Z)", re.DOTALL | re.MULTILINE)
_SUMMARY: Final = re.compile(
    r"^\[\w+\]: (?:All (\d+) obligations? proved|(\d+)/(\d+) obligations? failed)", re.MULTILINE
)


class TlapmObligation(Struct, frozen=True):
    """An obligation by its start, with the last status that tlapm has reported for it."""

    line: int
    column: int
    status: str

    @property
    def accepted(self) -> bool:
        return self.status in ("proved", "trivial")


class TlapmReport(Struct, frozen=True):
    """What tlapm has said about one file.  A ``problem`` says why the whole run does not count."""

    obligations: tuple[TlapmObligation, ...] = ()
    problem: str = ""

    def objection(self, step: ast.Span) -> str:
        """Why tlapm does not agree with the step at this place; empty if it does.  Columns count bytes."""
        start, end = (step.line, step.column), (step.end_line, step.end_column)
        own = [o for o in self.obligations if start <= (o.line, o.column) < end]
        if self.problem or not own:
            return self.problem or "it has no obligation for this step"
        return next((f'its status in line {o.line} is "{o.status}"' for o in own if not o.accepted), "")


def read_report(output: str) -> TlapmReport:
    """Read what ``tlapm --toolbox`` prints to its standard error."""
    messages = [dict(_FIELD.findall(text)) for text in _MESSAGE.findall(output)]
    latest = {m.get("id"): m for m in messages if m.get("type") == "obligation"}
    obligations = []
    for message in latest.values():
        if not (start := re.match(r"(\d+):(\d+):", message.get("loc", ""))):
            return TlapmReport(problem="its report cannot be read")
        obligations.append(TlapmObligation(int(start[1]), int(start[2]), message.get("status", "")))
    if (summary := _SUMMARY.search(output)) is None:
        said = [m["msg"] for m in messages if "msg" in m] or output.strip().splitlines()[-1:]
        return TlapmReport(problem=" ".join(": ".join(["it did not finish", *said[:1]]).split()))
    total, failed = int(summary[1] or summary[3]), int(summary[2] or 0)
    if total > len(obligations) or failed > sum(not o.accepted for o in obligations):
        return TlapmReport(problem="its report is incomplete")
    return TlapmReport(tuple(obligations))


def find_tlapm() -> str:
    """The path of the program.  Raises UsageProblem."""
    if (program := shutil.which(NAME)) is None:
        hint = "install it from https://github.com/tlaplus/tlapm/releases, and add its folder bin to PATH"
        raise UsageProblem("--confirm tlapm needs tlapm, which is not on PATH", hint)
    return str(Path(program).absolute())


def confirmed_by_tlapm(run: Run, project: Project, options: Options) -> Run:
    """The run with tlapm's opinion of each proved result.  After Ctrl-C, it is marked as interrupted."""
    found = {}
    for module in project.modules:
        proved = [r for r in run.results if r.proved and r.step.startswith(f"{module.name}!")]
        proved = [r for r in proved if module.info and r.place.path == module.info.source.path]
        if module.info is None or not proved:
            continue
        steps = {
            name: node.span
            for t in module.info.theorems
            for name, node in walk_steps(f"{module.name}!{t.id}", t.node)
        }
        lines = module.info.source.text.split("\n")
        spans = [_in_bytes(steps.get(r.step, r.place), lines) for r in proved]
        last = max(span.end_line - (span.end_column == 1) for span in spans)
        try:
            report = _ask(module, min(span.line for span in spans), last, options)
        except KeyboardInterrupt:
            return replace(run, interrupted=True)
        if _text_of(module.path) != module.info.source.text:
            report = TlapmReport(problem="the file has changed during the run")
        for result, own in zip(proved, spans, strict=True):
            reason = report.objection(own)
            by = "" if reason else NAME
            second = Confirmation(by, by, reason=reason, checker=NAME)
            earlier = result.confirmation  # tlapm's agreement must not hide another solver's doubt
            found[result.id, result.place] = (
                earlier if earlier and (earlier.reason or earlier.disagrees) else second
            )
    return with_confirmations(run, found)


def _in_bytes(span: ast.Span | Place, lines: Sequence[str]) -> ast.Span:
    """The span with columns as tlapm counts them."""

    def column(line: int, characters: int) -> int:
        return len(encode_text(lines[line - 1][: characters - 1])) + 1

    return ast.Span(
        span.line, column(span.line, span.column), span.end_line, column(span.end_line, span.end_column)
    )


def _text_of(path: Path) -> str:
    with suppress(OSError):
        return read_text(path)
    return ""


def _ask(module: SelectedModule, first: int, last: int, options: Options) -> TlapmReport:
    """Run tlapm on these lines, with an empty cache.  Raises KeyboardInterrupt."""
    with tempfile.TemporaryDirectory() as cache:
        words = [
            find_tlapm(),
            "--toolbox",
            str(first),
            str(last),
            "--cache-dir",
            cache,
            "--stretch",
            str(options.budget),
        ]
        words += ["--threads", str(options.jobs)] if options.jobs else []
        words += (word for root in module.roots for word in ("-I", str(root.absolute())))
        try:
            process = subprocess.Popen(
                [*words, module.path.name],
                cwd=module.path.parent,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.PIPE,
                encoding="utf-8",
                errors="replace",
                start_new_session=True,
                preexec_fn=_restore_sighup if _ignores_sighup() else None,
            )
        except OSError as error:
            return TlapmReport(problem=f"it cannot be started: {error.strerror}")
        with process:
            try:
                output = process.communicate()[1]
            finally:
                _stop(process)
    return read_report(output) if process.returncode >= 0 else TlapmReport(problem="it was killed")


def _ignores_sighup() -> bool:
    """Whether this process runs under ``nohup`` or the like.  Its children would inherit that."""
    return sys.platform != "win32" and signal.getsignal(signal.SIGHUP) is signal.SIG_IGN


def _restore_sighup() -> None:
    """tlapm stops a prover with SIGHUP.  Provers that ignore it pile up, and make later ones time out."""
    if sys.platform != "win32":
        signal.signal(signal.SIGHUP, signal.SIG_DFL)


def _stop(process: subprocess.Popen[str]) -> None:
    """End tlapm and the provers that it has started."""
    with suppress(OSError):
        if sys.platform == "win32":
            process.kill()
        else:
            os.killpg(process.pid, signal.SIGKILL)
