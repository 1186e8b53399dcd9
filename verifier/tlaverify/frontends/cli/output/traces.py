"""Write a behaviour that violates a property to files for Apalache and TLC."""

import json
from pathlib import Path

from tlaverify.check.session.module_files import check_module_name, require_generated, write_generated
from tlaverify.check.session.usage import writing
from tlaverify.explain.render.trace_text import trace_itf
from tlaverify.kernel.writing import write_atomically
from tlaverify.models.traces.trace import Trace
lazy from tlaverify.explain.render.trace_tlc import trace_module


def check_module_file(path: Path | None, flag: str) -> None:
    """Check that a module can be written to this path, before a long search begins.

    Raises UsageProblem for an invalid module name, and if the module or its configuration would replace a
    file that this program did not write.
    """
    if path is None:
        return
    check_module_name(path, flag)
    for file in (path, path.with_suffix(".cfg")) if flag == "--tla" else (path,):
        require_generated(file)


def write_trace(trace: Trace, itf: Path | None, tla: Path | None, extended: str = "") -> None:
    """Write the trace to the requested files.  Raises UsageProblem if this is impossible."""
    if itf is not None:
        write_file(itf, json.dumps(trace_itf(trace), indent=1, ensure_ascii=False) + "\n")
    if tla is not None:
        module = trace_module(trace, tla.stem, extended)
        write_generated(tla, module.module)
        write_generated(tla.with_suffix(".cfg"), module.configuration)


def write_file(path: Path, text: str) -> None:
    """Write the file.  Raises UsageProblem if this is impossible."""
    with writing(path, "name another file"):
        data = text.encode("utf-8", "replace")
        if path.exists() and not path.is_file():  # a device or a pipe cannot be replaced
            path.write_bytes(data)
        else:
            write_atomically(path.resolve(), data)
