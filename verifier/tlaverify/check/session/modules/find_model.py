"""Find and load the TLC model of a specification."""

from collections.abc import Sequence
from pathlib import Path

from tlaverify.check.session.modules.translations import require_current_translations
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.memory import count_processors
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.files import may_be_file
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.resources import Cluster, Resources
from tlaverify.models.states.tlc.apply_record import apply_record
from tlaverify.models.states.tlc.configuration import Configuration
from tlaverify.models.states.tlc.find import configurations_of, load_configuration, module_of
from tlaverify.models.states.tlc.project import record_of, settings_above
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
lazy from tlaverify.solvers.schedule.cluster import ClusterPool


def find_record(file: Path, named: Path | None = None, overrides: ModelRecord = NO_OVERRIDES) -> ModelRecord:
    """The record of the first model for the specification in ``file`` (``configurations_of``).

    named      the configuration to use, if the user named one.
    overrides  what the flags say.  If there is no configuration, they alone may describe a model.

    Without a model, its ``config`` is None.  Raises DiagnosticError.
    """
    config = named or next(configurations_of(file), None if overrides == NO_OVERRIDES else file)
    if config is None:
        return NO_OVERRIDES
    for settings in settings_above(config):
        settings.require_files()
    record = replace(record_of(config), module=module_of(config, file))
    if overrides.selected and record.deadlock:  # the flags name all the checks to make
        record = replace(record, deadlock=None)
    return record.overridden_by(overrides)


def find_model(
    workspace: Workspace,
    file: Path,
    roots: Sequence[Path],
    named: Path | None = None,
    overrides: ModelRecord = NO_OVERRIDES,
) -> TlcModel | None:
    """Load the model of ``find_record``; None if there is none.

    Raises DiagnosticError if the configuration or its module cannot be read, or a translation is stale.
    """
    record = find_record(file, named, overrides)
    if record.config is None or record.module is None:
        return None
    if record.config == file and file not in configurations_of(file) and overrides != NO_OVERRIDES:
        configuration, place = Configuration(), Place(str(file), 1, 1, 1, 1)
    else:
        configuration, place = load_configuration(record.config)
    target, roots = record.module, tuple(dict.fromkeys((*record.include, *roots)))
    snapshot = workspace.snapshot(target, roots if target == file else (file.parent, *roots))
    if snapshot.program is None and not may_be_file(target) and target == record.config.with_suffix(".tla"):
        config = quote_path(str(record.config))
        hint = f"name it: MODULE.tla --config {config}, or in a [[models]] table of the settings"
        raise error_at("configuration", f"no module was found for {record.config}", place, hints=(hint,))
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
    require_current_translations(snapshot.program)
    configuration = apply_record(configuration, record, snapshot.program.main)
    return TlcModel(snapshot.program, configuration, place, record)


def _has_text_of(module: ModuleInfo, program: Program | None) -> bool:
    return program is None or module.source.text.split() == program.main.source.text.split()


def resources_of(jobs: int | None, memory: int, cluster: str = "") -> Resources:
    """An exploration gets as many processes, as much memory for each, and the same cluster as the solvers."""

    def connect() -> Cluster:
        return ClusterPool(cluster, None)

    return Resources(jobs or count_processors(), memory, cluster=connect if cluster else None)
