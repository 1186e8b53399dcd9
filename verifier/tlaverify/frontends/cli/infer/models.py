"""Run ``verify infer`` on all models of a folder or of several files, side by side.

Each model gets a process of its own, on this machine or on a worker of a Dask cluster.  Its text is printed
when it has ended, in the order of the files.
"""

import _thread
import io
import os
import pickle
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, chdir, redirect_stderr, redirect_stdout, suppress
from pathlib import Path
from typing import IO, Any

from msgspec import Struct, field

from tlaverify.api.accounting import selection_notes
from tlaverify.api.configurations import pair_module
from tlaverify.api.settings import Settings
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.internal import internal_error
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.infer.flags import InferFlags
from tlaverify.frontends.cli.infer.model import ModelResult, answer_model, failed_model
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.signals import listen, one_command, reporting
from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.garbage import rarely_collected
from tlaverify.kernel.memory import count_processors
from tlaverify.kernel.structs import replace
from tlaverify.kernel.writing import write_atomically
from tlaverify.models.states.tlc.find import (
    configurations_in,
    configurations_of,
    is_guessed,
    module_for,
    module_of,
    own_configurations,
)
from tlaverify.models.states.tlc.project import record_of, settings_above
lazy from tlaverify.solvers.schedule.cluster import ClusterPool, ClusterProblem


class _Task(Struct, frozen=True):
    """One model.  ``files`` has the texts to run it on, by absolute path, if another machine runs it."""

    file: Path
    flags: InferFlags
    settings: Settings
    folder: Path = field(default_factory=Path.cwd)
    files: Mapping[Path, bytes] | None = None

    @property
    def title(self) -> str:
        return str(self.flags.config or self.file)


def answer_models(
    paths: Sequence[Path], flags: InferFlags, settings: Settings, console: Console
) -> list[ModelResult]:
    """Answer every configuration in the folders, and every configuration of the files.

    Raises UsageProblem for flags that are about a single model, and if the cluster cannot be used.
    """
    if flags.write is not None and (settings.cluster or not flags.write.is_dir()):
        hint = "--write without a file, and without --cluster, writes a module beside each model"
        raise UsageProblem("--write FILE needs a single model", hint)
    for flag in ("config", "itf", "tla", "reports"):
        if getattr(flags, flag):
            raise UsageProblem(f"--{flag.removesuffix('s')} needs a single model", "name one .tla file")
    paired = {path: pair_module(path, [*map(str, paths)]) for path in paths if path.suffix == ".cfg"}
    found = (model for path in paths for model in _models(path, paired.get(path)))
    models = [
        (file, config) for file, config in dict.fromkeys(found) if config or file not in paired.values()
    ]
    guessed = [(c, file) for file, c in models if c and is_guessed(c) and not paired.get(c) and file.exists()]
    if flags.property and (flags.spec or flags.record().names_steps):
        for path in paths:
            for file, config in _models(path, paired.get(path)):
                named = file if path.is_dir() else path
                if config and config not in (path, *own_configurations(named)):
                    message = f"{config} is only a guess, and the flags name all that is checked"
                    raise UsageProblem(message, f"name only {named}, or the configuration itself")
    own = replace(settings, jobs=1, cluster="")
    tasks = [_Task(file, replace(flags, config=configuration), own) for file, configuration in models]
    jobs = min(settings.jobs or count_processors(), len(tasks))
    results: list[ModelResult] = []
    with suppress(KeyboardInterrupt):
        if jobs <= 1 and not settings.cluster:
            for task in tasks:
                console.lines(_heading(task, not results))
                results.append(_answer(replace(task, settings=settings), console))
                if results[-1].code is Exit.INTERRUPTED:
                    break
        else:
            for task, (result, text) in zip(tasks, _in_parallel(tasks, jobs, settings.cluster), strict=False):
                console.lines([*_heading(task, not results), *text.rstrip("\n").splitlines()])
                results.append(result)
    results += (_failure(task, Exit.INTERRUPTED, "interrupted") for task in tasks[len(results) :])
    with reporting():
        console.lines(_summary(tasks, results))
        console.lines([note.message for note in selection_notes((), guessed)])
    return results


def _heading(task: _Task, first: bool) -> list[str]:
    if task.settings.quiet:  # a model that holds prints nothing, and the others have a table with a title
        return []
    return [f"== {task.title}"] if first else ["", f"== {task.title}"]


def _models(path: Path, module: Path | None) -> Iterator[tuple[Path, Path | None]]:
    """The module and the configuration of each model.  A file without a configuration counts as one."""
    if path.is_dir():
        yield from ((module_for(c), c) for c in configurations_in(path))
    elif path.suffix == ".cfg" and path.is_file():
        yield module or module_for(path), path
    elif path.suffix == ".tla":
        configurations: list[Path | None] = [*configurations_of(path)] or [None]
        yield from ((module_of(c, path) if c else path, c) for c in configurations)
    else:
        raise UsageProblem(f"{path} is neither a module file nor a folder", "verify infer specs/")


def _summary(tasks: Sequence[_Task], results: Sequence[ModelResult]) -> Iterator[str]:
    if not results:
        yield "no TLC configuration was found"
        return
    words = {
        Exit.PROVED: "holds",
        Exit.FAILED: "violated",
        Exit.INCOMPLETE: "open",
        Exit.INTERRUPTED: "interrupted",
    }
    quiet = tasks[0].settings.quiet
    yield from () if quiet else ("",)
    yield f"{sum(r.code is Exit.PROVED for r in results)} of {len(results)} models hold"
    for task, result in zip(tasks, results, strict=True):
        word = words.get(result.code, "error")
        names = ", ".join(row.name for row in result.table.rows if row.effect == word)
        if not (quiet and word == "holds"):
            yield f"  {word:12}{task.title}" + (f": {names}" if names and word != "holds" else "")


def _failure(task: _Task, code: Exit, message: str) -> ModelResult:
    kind = "interrupted" if code is Exit.INTERRUPTED else "internal"
    return failed_model(task.file, task.flags, code, (Diagnostic(kind, f"{task.title}: {message}"),))


def _answer(task: _Task, console: Console) -> ModelResult:
    """The result of one model.  A defect that it meets does not keep the others from their answers."""
    try:
        return answer_model(task.file, task.flags, task.settings, console, alone=False)
    except KeyboardInterrupt:
        return _failure(task, Exit.INTERRUPTED, "interrupted")
    except UsageProblem as problem:
        console.diagnostics(problem.diagnostics)
        return failed_model(task.file, task.flags, Exit.USAGE, tuple(problem.diagnostics))
    except Exception as error:
        diagnostic = internal_error(error, f"while answering {task.title}")
        console.diagnostics([diagnostic])
        return failed_model(task.file, task.flags, Exit.INTERNAL, (diagnostic,))


def _in_parallel(tasks: Sequence[_Task], jobs: int, cluster: str) -> Iterator[tuple[ModelResult, str]]:
    """The result and the text of each task, in order.  After Ctrl-C, local tasks give what they have."""
    inputs: list[IO[bytes]] = []
    with ExitStack() as stack:
        futures: list[Future[Any]]
        if cluster:
            try:
                client = stack.enter_context(ClusterPool(cluster, None)).client
            except ClusterProblem as problem:
                raise UsageProblem(str(problem)) from None
            futures = [client.submit(run_apart, _with_files(task), pure=False) for task in tasks]
        else:
            threads = stack.enter_context(ThreadPoolExecutor(jobs))
            futures = [threads.submit(run_apart, task, inputs) for task in tasks]

        def stop() -> None:
            for future in futures:
                future.cancel()
            for pipe in inputs:
                pipe.close()

        stack.callback(stop)
        for task, future in zip(tasks, futures, strict=True):
            try:
                future.exception()
            except KeyboardInterrupt:
                stop()
            except Exception:  # it was cancelled
                return
            if future.cancelled():
                return
            error = future.exception()
            yield (_failure(task, Exit.INTERNAL, str(error)), str(error)) if error else future.result()


def _with_files(task: _Task) -> _Task:
    """The task with the modules that it may read: those beside its own, and those in the roots."""
    config = task.flags.config or task.file
    folders = (task.file.parent, *record_of(config).include, *task.settings.roots)
    paths = [*(p for folder in folders for p in folder.glob("*.tla")), *filter(None, [task.flags.config])]
    paths += (settings.file for settings in settings_above(config))
    return replace(task, files={Path(os.path.abspath(p)): p.read_bytes() for p in paths})  # noqa: PTH100


def run_apart(task: _Task, inputs: list[IO[bytes]] | None = None) -> tuple[ModelResult, str]:
    """Run a task in a new process; returns its result and its text.

    inputs  gets the standard input of the process.  Closing that interrupts it.
    """
    command = [sys.executable, "-P", "-c", f"from {__name__} import serve; serve()"]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True
    ) as child:
        assert child.stdin is not None and child.stdout is not None
        with suppress(OSError):
            pickle.dump(task, child.stdin)
            child.stdin.flush()
        if inputs is not None:
            inputs.append(child.stdin)
        try:
            reply: tuple[ModelResult, str] = pickle.load(child.stdout)
        except EOFError, pickle.UnpicklingError:
            message = f"its process exited with status {child.wait()}"
            return _failure(task, Exit.INTERNAL, message), message
    return reply


def serve() -> None:
    """The other end of ``run_apart``: read a task, and write its result."""
    task: _Task = pickle.load(sys.stdin.buffer)
    reply, text, running = os.fdopen(os.dup(1), "wb"), io.StringIO(), threading.Event()

    def watch() -> None:
        while os.read(0, 1):
            pass
        if running.is_set():
            _thread.interrupt_main()

    more_recursion()
    with ExitStack() as stack:
        for context in (redirect_stdout(text), redirect_stderr(text), one_command(), rarely_collected()):
            stack.enter_context(context)
        if task.files is not None:
            task = _unpack_task(task, Path(stack.enter_context(tempfile.TemporaryDirectory())))
        stack.enter_context(chdir(task.folder))
        listen()
        running.set()
        threading.Thread(target=watch, daemon=True).start()
        result = _answer(task, Console(quiet=task.settings.quiet))
        running.clear()
    pickle.dump((result, text.getvalue()), reply)
    reply.close()


def _unpack_task(task: _Task, root: Path) -> _Task:
    """Write the task's files below ``root``; returns the task that reads them there."""

    def moved(path: Path) -> Path:
        return root / path.relative_to(path.anchor) if path.is_absolute() else path

    for path, content in (task.files or {}).items():
        moved(path).parent.mkdir(parents=True, exist_ok=True)
        write_atomically(moved(path), content)
    moved(task.folder).mkdir(parents=True, exist_ok=True)
    flags = replace(task.flags, config=task.flags.config and moved(task.flags.config))
    settings = replace(task.settings, roots=tuple(map(moved, task.settings.roots)))
    return _Task(moved(task.file), flags, settings, moved(task.folder))
