"""Answer calls of tools, one at a time.  This runs in a process of its own, and does not import the SDK."""

import _thread
import json
import os
import pickle
import signal
import sys
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, Final, TextIO

from tlaverify import api
from tlaverify.api.job import Module
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.internal import internal_error
from tlaverify.check.session.selection.find_modules import find_modules
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.mcp.request import KEEP, CallCache, ServedFolder, ToolCall
from tlaverify.kernel.confinement import confine, is_below
from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.garbage import rarely_collected
from tlaverify.kernel.memory import resident
from tlaverify.kernel.structs import replace
from tlaverify.models.states.tlc.record import ModelRecord
from tlaverify.report.document import Document, unanswered_document
lazy from tlaverify.api.configurations import configured_checks
lazy from tlaverify.api.documents.audit import audit_document
lazy from tlaverify.api.documents.check import check_document
lazy from tlaverify.api.documents.explain import explain_document
lazy from tlaverify.api.documents.inductive import inductive_document
lazy from tlaverify.api.documents.infer import infer_document
lazy from tlaverify.api.documents.prove import prove_document
lazy from tlaverify.api.documents.repair import repair_document
lazy from tlaverify.api.documents.show import show_document
lazy from tlaverify.api.documents.try_proofs import try_document
lazy from tlaverify.check.session.module_files import check_module_name
lazy from tlaverify.induction.table.written.target import ProofTarget
lazy from tlaverify.models.modelcheck.exploration import MAX_STATES
lazy from tlaverify.solvers.schedule.worker_pool import import_for_workers

_NOTICE_SECONDS: Final = 4.0
"""The time that the work gets to notice its cancelled token, before it is interrupted as by Ctrl-C.

An interrupt loses a partial result that is being written, which can take seconds on a busy machine.
"""
_MAX_KEPT_MIB: Final = 1024
"""A larger process ends after its call, so that an idle server does not hold the memory of a search."""


def serve() -> None:
    """For each call, read a pickled ``ToolCall`` with the documents of the cache, and write lines of JSON.

    A string reports progress, a pair is a new entry of the cache, and the last line is the answer.
    The byte ``STOP`` asks for a partial result.  After the answer, ``KEEP`` announces further calls.
    The end of the input ends all work at once.
    """
    call, remembered = pickle.load(sys.stdin.buffer)
    replies = os.fdopen(os.dup(1), "w", encoding="utf-8", buffering=1)
    os.dup2(2, 1)
    more_recursion()
    os.chdir(call.folders[0].path)  # all calls of a server have the same folders
    confine([folder.path for folder in call.folders])
    with rarely_collected(), suppress(EOFError):
        _serve_call(call, remembered, replies)
        import_for_workers()
        while (resident(os.getpid()) or 0) < _MAX_KEPT_MIB:
            call, remembered = pickle.load(sys.stdin.buffer)
            _serve_call(call, remembered, replies)


def _serve_call(call: ToolCall, remembered: Mapping[str, str], replies: TextIO) -> None:
    """Returns when the server has said that it keeps this process."""
    token, watching = api.Cancellation(), _thread.allocate_lock()
    signal.signal(signal.SIGINT, signal.default_int_handler)

    def send(message: object) -> None:
        replies.write(json.dumps(message) + "\n")

    # ``threading`` does not count this thread, so the workers are still forked.  They need no lock of it.
    watching.acquire()
    _thread.start_new_thread(_watch, (token, watching.release))
    send("started")  # the server sends nothing more before this, so the buffer of the input is empty
    cache = CallCache(remembered, lambda key, text: send([key, text]))
    document = _run_call(call, api.Job(on_progress=send, token=token, cache=cache))
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    send(document.as_object())
    watching.acquire()


def _watch(token: api.Cancellation, on_kept: Callable[[], None]) -> None:
    if (byte := os.read(0, 1)) == KEEP:
        on_kept()
        return
    if byte:
        token.cancel()
        time.sleep(_NOTICE_SECONDS)
        _thread.interrupt_main()
        os.read(0, 1)
    if sys.platform != "win32":
        os.killpg(os.getpid(), signal.SIGKILL)  # this process leads the group of its workers
    os._exit(1)


def _run_call(call: ToolCall, job: api.Job) -> Document:
    try:
        return _answer(call, job)
    except DiagnosticError as problem:
        found = problem.diagnostics
        code = Exit.USAGE if isinstance(problem, UsageProblem) else Exit.UNREADABLE
    except PermissionError as error:
        said = f"cannot read {error.filename}: {error.strerror}"
        found, code = (Diagnostic("unreadable-file", said),), Exit.UNREADABLE
    except KeyboardInterrupt:
        found, code = (), Exit.INTERRUPTED
    except Exception as error:
        found, code = (internal_error(error, f"in the tool {call.schema}"),), Exit.INTERNAL
    return unanswered_document(call.schema, code, found, call.asked)


def _answer(call: ToolCall, job: api.Job) -> Document:
    given = dict(call.arguments)
    path, folder = _locate_path(given.pop("path"), call)
    if path.suffix != ".tla":
        raise UsageProblem(f"{path} is not a module's file", "name a file that ends with .tla")
    for name in (name for name in ("configuration", "proof_file") if name in given):
        given[name] = _locate_path(given[name], call)[0] if given[name] else None
    text = given.pop("text")
    module = path if text is None else api.ModuleText(path, text)
    tops = (top for top in folder.paths or (folder.path,) if top.is_dir() and is_below(path, [top.resolve()]))
    roots = [Path(shown_path(root)) for root in (*folder.roots, *tops)]
    options = api.Options(jobs=call.jobs, budget=folder.budget, seed=folder.seed)
    return _run_tool(call.schema, module, replace(job, options=options, roots=roots), folder, given)


def _locate_path(text: str, call: ToolCall) -> tuple[Path, ServedFolder]:
    """The path, and the innermost served folder that contains it.  Raises UsageProblem if there is none."""
    around = [] if "\0" in text else [folder for folder in call.folders if is_below(text, [folder.path])]
    if not around:
        served = ", ".join(str(folder.path) for folder in call.folders)
        raise UsageProblem(f"{text} is outside the folders of the MCP server", f"they are: {served}")
    return Path(text), max(around, key=lambda folder: len(folder.path.parts))


def _run_tool(
    schema: str, module: Module, job: api.Job, folder: ServedFolder, given: dict[str, Any]
) -> Document:
    """A tool imports only its own document, because its call may be the first of the process."""
    match schema:
        case "check":
            given |= {"max_states": folder.max_states, "skip_models": folder.skip_models}
            # Proved steps are only counted, because a large proof would fill the assistant's context.
            return check_document(api.check(module, advise=True, job=job, **given), with_proved=False)
        case "show":
            return show_document(job.project(module, given["selector"]))
        case "explain":
            return explain_document(api.explain(module, given["selector"], job=job))
        case "audit":
            return audit_document(api.check(module, given["selector"], only="proofs", job=job))
        case "try-proofs":
            return try_document(api.try_proofs(module, given["step"], given["proofs"], job=job))
        case "prove":
            return prove_document(api.prove(module, given["selector"], depth=given["depth"], job=job))
        case "infer":
            names = given.pop("properties")
            given["overrides"] = ModelRecord(init=given.pop("init"), next=given.pop("next"))
            return infer_document(api.infer(module, *names, max_states=folder.max_states, job=job, **given))
        case "inductive":
            return _inductive(module, job, **given)
        case "repair":
            return _repair(module, job, folder, **given)
    raise AssertionError(f"no tool has the schema {schema}")


def _inductive(module: Module, job: api.Job, **given: Any) -> Document:
    if file := given.get("proof_file"):
        if given["fixed_constants"]:
            raise UsageProblem("fixed_constants gives no proof", "leave it out, or leave out proof_file")
        check_module_name(file, "proof_file")
    is_finished = file is not None and ProofTarget.read(file).is_finished
    path = job.workspace(module)[0]
    asked = [*given["invariants"], *given["lemmas"]] or configured_checks(path, given["configuration"])
    result = api.inductive(module, job=job, **given)
    if result.table and is_finished and (result.interrupted or given["only"] or given["fail_fast"]):
        result = replace(result, table=replace(result.table, draft=None))
    return inductive_document(result, asked)


def _repair(module: Module, job: api.Job, folder: ServedFolder, **rest: Any) -> Document:
    others = [file.path for file in find_modules([], Folders(folder.paths or (folder.path,), ())).files]
    result = api.repair(
        module,
        max_states=folder.max_states or MAX_STATES,
        ledgers=folder.ledgers,
        others=others,
        skip_models=folder.skip_models,
        job=job,
        **rest,
    )
    return repair_document([result])
