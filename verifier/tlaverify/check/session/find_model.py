"""Find and load the TLC model of a specification."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from tlaverify.check.session.workspace import Workspace
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.resources import Resources
from tlaverify.models.states.tlc.find import configurations_of, load_configuration, module_of


def find_model(
    workspace: Workspace, file: Path, roots: Sequence[Path], named: Path | None = None
) -> TlcModel | None:
    """The first TLC model for the specification in ``file`` (``configurations_of``); None if there is none.

    named  the configuration to use, if the user named one.

    Raises DiagnosticError if the configuration or its module cannot be read.
    """
    found = named or next(configurations_of(file), None)
    if found is None:
        return None
    configuration, place = load_configuration(found)
    target = module_of(found, file)
    snapshot = workspace.snapshot(target, roots if target == file else (file.parent, *roots))
    if snapshot.program is None:
        raise DiagnosticError(snapshot.diagnostics)
    used = snapshot.program.modules.get(file.stem)
    if (
        target != file
        and used is not None
        and not _has_text_of(used, workspace.snapshot(file, roots).program)
    ):
        message = f"{target} extends {used.path}, which differs from {file}"
        raise error_at("configuration", message, place, hints=("remove or update the copy",))
    return TlcModel(snapshot.program, configuration, place)


def _has_text_of(module: ModuleInfo, program: Program | None) -> bool:
    return program is None or module.source.text.split() == program.main.source.text.split()


def resources_of(jobs: int | None, memory: int) -> Resources:
    """An exploration gets as many processes, and as much memory for each, as the solvers."""
    return Resources(jobs or os.cpu_count() or 1, memory)
