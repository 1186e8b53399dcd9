"""Time each command through each interface: ``python -m bench interfaces CHECKOUTS [COMMAND...]`` (Linux).

Every run has one job, no cache, and its own copy of the files.  The *useful work* of a command is its CPU
time in a process that has just run it on another copy.  The command line and the API start a new process.
The MCP server and the editor are running, and have checked a trivial theorem.  All times include reading.
"""

import argparse
import json
import os
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, Final

from outcomes import VERIFY
from processes import cost_of, cpu_so_far

from tlaverify.frontends.mcp.answers import name_tool

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tests/unit/frontends/lsp"))

from wire import Editor  # type: ignore[import-not-found]

_SETTINGS: Final = {"TLAVERIFY_CACHE": "no", "TLAVERIFY_JOBS": "1"}
_INVARIANT: Final = "TypeOK"
_CHECK: Final = "tlaplus.tlaps.check-step.lsp"
_TABLE: Final = "tlaverify.checkInductive"
_TRIVIAL: Final = "---- MODULE Start ----\nEXTENDS Naturals\nTHEOREM Sum == 1 + 1 = 2 OBVIOUS\n===="
_ANSWERS: Final = (0, 10, 11)
_REST_SECONDS: Final = 1.0
"""A server that uses no CPU for so long has finished."""
_TWICE: Final = """
import os, sys, time
from tlaverify import api
lazy from tlaverify.frontends.cli.start import run
job = api.Job(api.Options(jobs=1))
for folder in sys.argv[1:]:
    os.chdir(folder)
    {call}
    print("used", time.process_time() + sum(os.times()[2:4]), file=sys.stderr)
"""


@dataclass(frozen=True, slots=True)
class Subject:
    """A folder of tlaplus/Examples.

    line       that of the step's BY.  The step fails with ``broken`` in its place.
    algorithm  a module with PlusCal, from any folder.
    """

    folder: str
    proof: str
    step: str
    line: int
    broken: str
    model: str
    algorithm: str


SUBJECTS: Final = {
    "small": Subject(
        folder="locks_auxiliary_vars",
        proof="Lock.tla",
        step="MutualExclusion!<1>2!<2>2",
        line=105,
        broken="BY <2>2 DEF ProcSet, TypeOK",
        model="Lock.tla",
        algorithm="locks_auxiliary_vars/Lock.tla",
    ),
    "large": Subject(
        folder="lamport_mutex",
        proof="LamportMutex_proofs.tla",
        step="BoundedNetworkInv!<1>1!<2>2",
        line=939,
        broken="BY DEF BasicInv",
        model="LamportMutex.tla",
        algorithm="byzpaxos/BPConProof.tla",
    ),
}


@dataclass(frozen=True, slots=True)
class Question:
    """One question in the words of each interface that has it.

    api   the arguments between the file and the job.  MCP has the same commands as the API.
    leaf  replaces the proof of the step.
    """

    command: str
    file: str
    words: tuple[str, ...]
    api: tuple[object, ...] | None = None
    mcp: dict[str, Any] = field(default_factory=dict)
    editor: str = ""
    leaf: str = ""


def list_questions(subject: Subject) -> Iterator[Question]:
    about_step = partial(
        Question,
        file=subject.proof,
        words=(f"{Path(subject.proof).stem}!{subject.step}",),
        api=(subject.step,),
        mcp={"selector": subject.step},
    )
    yield about_step("check", editor=_CHECK)
    yield about_step("explain", leaf=subject.broken)
    yield about_step("prove", editor="tlaverify.findProof", leaf="OMITTED")
    about_module = partial(Question, file=subject.proof, words=(subject.proof,))
    yield about_module("repair", api=(), editor="tlaverify.repair", leaf=subject.broken)
    about_model = partial(Question, file=subject.model, words=(subject.model, "-p", _INVARIANT))
    yield about_model("inductive", api=([_INVARIANT],), mcp={"invariants": [_INVARIANT]}, editor=_TABLE)
    yield about_model("infer", api=(_INVARIANT,), mcp={"properties": [_INVARIANT]})
    yield Question("eval", subject.proof, ("1 + 1", subject.proof))
    yield Question("translate", subject.proof, (Path(subject.algorithm).name,))
    yield about_module("ledger update")


class Assistant(Editor):  # type: ignore[misc]
    """A client of ``verify mcp``, whose messages are lines."""

    def _listen(self) -> None:
        for line in self.process.stdout:
            self._messages.put(json.loads(line))

    def send(self, message: dict[str, Any]) -> None:
        self.process.stdin.write(json.dumps({"jsonrpc": "2.0", **message}).encode() + b"\n")
        self.process.stdin.flush()


def time_server(server: Editor, work: Callable[[], object]) -> float:
    before = cpu_so_far(server.process.pid)
    work()
    last = -1.0
    while (now := cpu_so_far(server.process.pid)) > last + 0.02:
        last = now
        time.sleep(_REST_SECONDS)
    return now - before


class Bench:
    """The servers and the copies for one subject."""

    def __init__(self, subject: Subject, examples: Path, scratch: Path) -> None:
        self._subject: Final = subject
        self._source: Final = examples / subject.folder
        self._scratch: Final = scratch
        self._assistant: Final = Assistant([VERIFY, "mcp", "-j", "1"], scratch, _SETTINGS)
        client = {"name": "bench", "version": "1"}
        self._assistant.request(
            "initialize", {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client}
        )
        self._assistant.notify("notifications/initialized", {})
        self._editor: Final = Editor([VERIFY, "lsp"], scratch, _SETTINGS)
        self._editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": {}})
        self._editor.notify("initialized", {})

    def close(self) -> None:
        self._editor.leave()
        self._assistant.process.stdin.close()
        self._assistant.process.wait()

    def start(self) -> list[float]:
        """The CPU seconds of both servers, up to the end of a trivial check."""
        path = self._scratch / "Start.tla"
        path.write_text(_TRIVIAL, encoding="utf-8")
        time_server(self._assistant, partial(self._call_tool, "check", {"path": str(path)}))
        self._time_editor(_CHECK, path, 1)
        path.unlink()
        return [cpu_so_far(server.process.pid) for server in (self._assistant, self._editor)]

    def measure(self, question: Question) -> Iterator[float | None]:
        """The useful work, the command line, the API, MCP and the editor."""
        words = [*question.command.split(), *question.words]
        in_api = f"api.{question.command}(os.path.abspath({question.file!r}), *{question.api!r}, job=job)"
        script = _TWICE.format(call=f"run({words!r})" if question.api is None else in_api)
        with self._copy(question) as one, self._copy(question) as other:
            errors = cost_of([sys.executable, "-c", script, str(one), str(other)], self._scratch).errors
        first, both = (float(line.split()[1]) for line in errors.splitlines() if line.startswith("used "))
        yield both - first
        with self._copy(question) as folder:
            cost = cost_of([VERIFY, *words], folder)
        assert cost.code in _ANSWERS, cost.errors
        yield cost.cpu
        yield None if question.api is None else first
        with self._copy(question) as folder:
            arguments = question.mcp | {"path": str(folder / question.file)}
            call = partial(self._call_tool, name_tool(question.command), arguments)
            yield None if question.api is None else time_server(self._assistant, call)
        with self._copy(question) as folder:
            line = self._subject.line if question.file == self._subject.proof else 1
            path = folder / question.file
            yield self._time_editor(question.editor, path, line) if question.editor else None

    def _call_tool(self, name: str, arguments: dict[str, Any]) -> None:
        answer = self._assistant.request("tools/call", {"name": name, "arguments": arguments})
        assert answer["structuredContent"]["exit"] in _ANSWERS, answer

    def _time_editor(self, command: str, path: Path, line: int) -> float:
        document = {"uri": path.as_uri(), "version": 1}
        at = {"line": line - 1, "character": 8}
        arguments = [document, {"start": at, "end": at}, *([[_INVARIANT], {}] if command == _TABLE else [])]

        def work() -> None:
            self._editor.open(path, path.read_text(encoding="utf-8"))
            self._editor.request("workspace/executeCommand", {"command": command, "arguments": arguments})

        seconds = time_server(self._editor, work)
        self._editor.notify("textDocument/didClose", {"textDocument": document})
        return seconds

    @contextmanager
    def _copy(self, question: Question) -> Iterator[Path]:
        with tempfile.TemporaryDirectory(dir=self._scratch) as name:
            folder = Path(shutil.copytree(self._source, name, dirs_exist_ok=True))
            if question.command == "translate":
                shutil.copy(self._source.parent / self._subject.algorithm, folder)
            if question.leaf:
                lines = (folder / question.file).read_text(encoding="utf-8").split("\n")
                lines[self._subject.line - 1] = f"      {question.leaf}"
                (folder / question.file).write_text("\n".join(lines), encoding="utf-8")
            yield folder


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("commands", nargs="*")
    flags = parser.parse_args()
    os.environ.update(_SETTINGS)
    examples = flags.checkouts.resolve() / "tlaplus+Examples/specifications"
    print(f"| Command | Input | Useful work | Command line | API | MCP | Editor |\n|---|---|{'---:|' * 5}")
    for size, subject in SUBJECTS.items():
        with (
            tempfile.TemporaryDirectory() as scratch,
            closing(Bench(subject, examples, Path(scratch))) as bench,
        ):
            print_row("start and first check", size, [None, None, None, *bench.start()])
            for question in list_questions(subject):
                if question.command in (flags.commands or [question.command]):
                    print_row(f"`{question.command}`", size, bench.measure(question))


def print_row(name: str, size: str, times: Iterable[float | None]) -> None:
    cells = ("" if seconds is None else f"{seconds:.2f}" for seconds in times)
    print("|", " | ".join((name, size, *cells)), "|", flush=True)


if __name__ == "__main__":
    main()
