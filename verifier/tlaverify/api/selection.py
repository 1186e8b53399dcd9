"""Which proofs and TLC models a check is about."""

from collections.abc import Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.api.configurations import configurations, is_configuration, named_modules, selected_records
from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.api.tables import find_tables
from tlaverify.check.session.selection.cited import add_cited
from tlaverify.check.session.selection.find_modules import unmatched_diagnostics
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.project import Project
from tlaverify.check.session.selection.selectors import IdSelector, parse_selector
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.files import named_path
from tlaverify.models.states.tlc.find import files_below, own_configurations
from tlaverify.models.states.tlc.record import NO_OVERRIDES, InductiveRecord, ModelRecord


class CheckSelection(Struct, frozen=True):
    """What the selectors ``texts`` and the expression ``keywords`` select.

    only         "proofs" or "models"; None for both.
    proofs       the selectors of proofs; empty for all, and None for none.
    with_models  the selectors that select a model.
    unmatched    those that select nothing of the kind that ``only`` asks for.
    project      the selected proofs, if they are read already.  The cache cannot stand in for unsaved texts.
    tables       the ``[[inductive]]`` tables about the selected modules.
    left_out     those among them that the flags exclude.
    overrides    what the flags say about the models; None if nothing.
    """

    texts: Sequence[str]
    folders: Folders
    keywords: str | None = None
    only: str | None = None
    proofs: Sequence[str] | None = None
    models: Sequence[ModelRecord] = ()
    with_models: Sequence[str] = ()
    unmatched: Sequence[str] = ()
    project: Project | None = None
    tables: Sequence[InductiveRecord] = ()
    left_out: Sequence[InductiveRecord] = ()
    overrides: ModelRecord | None = None

    def judge_selectors(self, project: Project) -> Project:
        """Give the project an error for each selector that matches neither a theorem nor a model.

        It also gets one if there is nothing to check, so that such a report does not look like a success.
        """
        project = _accept_selectors(project, set(self.with_models))
        kind = "no proof" if self.only == "proofs" else "no TLC model"
        messages = [f"{text!r} selects {kind}" for text in self.unmatched]
        has_errors = any(d.severity == "error" for d in project.diagnostics)
        has_proofs = any(theorem.ids for theorem in project.theorems)
        if not (messages or has_errors or has_proofs):
            if self.keywords:
                messages = [f"no theorem or step matches -k {self.keywords!r}"]
            elif not (self.models or self.tables):
                messages = [f"no {self.only or 'proofs or TLC models'} were found"]
        errors = (Diagnostic("nothing-selected", message) for message in messages)
        unmatched = (*project.unmatched, *self.unmatched)
        return replace(project, diagnostics=(*project.diagnostics, *errors), unmatched=unmatched)


def select_paths(
    texts: Sequence[str],
    folders: Folders,
    *,
    keywords: str | None = None,
    only: str | None = None,
    skip_models: Sequence[Path] = (),
    given: ModelRecord = NO_OVERRIDES,
) -> CheckSelection:
    """Without ``texts``, select everything in the configured paths, or else in the working directory.

    given  overrides the settings of each model.

    Raises UsageProblem.
    """
    modules = [text for text in texts if not is_configuration(text)]
    proofs = None if only == "models" or ((texts or given.config) and not modules) else modules
    asked = texts if keywords is None or given.config else [*filter(is_configuration, texts)]
    found = {}
    if only != "proofs" and (asked or given.config or keywords is None):
        found = selected_records(asked, folders, skip_models, given)
    models = {named_path(Path(str(record.config))): record for own in found.values() for record in own}
    if given != NO_OVERRIDES and not models:
        raise UsageProblem("the flags are about a TLC model, but none is selected")
    if only == "proofs":
        unmatched = [*filter(is_configuration, texts)]
    else:
        unmatched = [text for text in texts if proofs is None and not found.get(text)]
    tables = _select_tables(texts, folders)
    is_narrowed = bool(keywords or only or given != NO_OVERRIDES)
    with_tables = [] if is_narrowed else [text for text, own in tables.items() if own]
    records = [*dict.fromkeys(record for own in tables.values() for record in own)]
    return CheckSelection(
        texts,
        folders,
        keywords,
        only,
        proofs=proofs,
        models=[*models.values()],
        with_models=[*(text for text, own in found.items() if own), *with_tables],
        unmatched=unmatched,
        tables=() if is_narrowed else records,
        left_out=records if is_narrowed else (),
        overrides=None if given == NO_OVERRIDES else given,
    )


def _select_tables(texts: Sequence[str], folders: Folders) -> dict[str, list[InductiveRecord]]:
    """For each selector, the tables about the modules that it names as a whole."""

    def list_files(paths: Sequence[Path]) -> list[Path]:
        """The paths, and a module of each folder below them.  Their settings lie above these."""
        below = (file for top in paths if top.is_dir() for file in files_below(top, (".tla",)))
        return [*paths, *{file.parent: file for file in below}.values()]

    if not texts:
        return {"": find_tables([Path("tlaverify.toml"), *list_files(folders.paths or (Path(),))], None)}
    if any(isinstance(parse_selector(text), IdSelector) and "!" in text for text in texts):
        return {}  # the files only say where to look for a theorem
    named = {text: [*map(Path, named_modules([text], folders))] for text in texts}
    return {text: find_tables(list_files(paths), paths) for text, paths in named.items()}


def select_module(
    module: Module,
    selector: str,
    job: Job,
    *,
    only: str | None = None,
    skip_models: Sequence[Path] = (),
    given: ModelRecord = NO_OVERRIDES,
) -> CheckSelection:
    """Select a module with its models, or some of its proofs.  Its file need not exist."""
    if only not in (None, "proofs", "models"):
        raise UsageProblem(f"only takes proofs or models, not {only!r}")
    if only == "models" and selector:
        raise UsageProblem("a selector selects proofs, so it cannot be combined with only models")
    path, workspace = job.workspace(module)
    texts, folders = [str(path)], Folders(roots=tuple(job.roots))
    found = {} if selector or only == "proofs" else configurations(texts, folders, skip_models)
    if found and given.needs_no_guess:
        found = {config: config for config in own_configurations(path) or [path]}
    if given != NO_OVERRIDES and not found:
        if selector or only == "proofs" or configurations(texts, folders, ()):
            raise UsageProblem("the arguments are about a TLC model, but none is selected")
        found = {path: path}
    unsaved = None if path.exists() else path  # the search for a model's module sees only files
    if only == "models":
        project = Project((), partial=True, workspace=lambda: workspace)
    else:
        project = add_cited(job.project(module, selector))
    tables = [] if selector else find_tables([path], [path])
    # A table reads the saved files.
    is_narrowed = bool(only or given != NO_OVERRIDES or job.texts or isinstance(module, ModuleText))
    return CheckSelection(
        texts,
        folders,
        only=only,
        proofs=None if only == "models" else texts,
        models=[replace(given, config=config, module=unsaved) for config in found.values()],
        project=project,
        tables=() if is_narrowed else tables,
        left_out=tables if is_narrowed else (),
    )


def _accept_selectors(project: Project, with_models: set[str]) -> Project:
    """Remove the errors for selectors that match no theorem, but a model."""
    messages = {error.message for error in unmatched_diagnostics(with_models, ())}
    return replace(
        project,
        diagnostics=tuple(d for d in project.diagnostics if d.message not in messages),
        unmatched=tuple(text for text in project.unmatched if text not in with_models),
    )
