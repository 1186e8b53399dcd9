"""Account for every file of a command: none is passed over in silence."""

import os
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from tlaverify.api.configurations import configurations, named_modules
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.project import Project
from tlaverify.check.session.selection.selectors import PathSelector, parse_selector
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import expand_pattern, named_path
from tlaverify.models.states.tlc.find import configurations_in, configurations_using, linked_folders
from tlaverify.models.states.tlc.project import settings_above

_MAX_NAMED: Final = 8


def unchecked_arguments(
    texts: Sequence[str], project: Project, used: Iterable[str]
) -> Iterator[tuple[str, Diagnostic]]:
    """Each named module or folder that has no part in any selected proof or model, with its error.

    used  the files of the selected models: their configurations, and all their modules.
    """
    proofs = (file for m in project.modules if m.theorems or not m.readable for file in m.files)
    reached = {Path(os.path.realpath(file)) for file in (*used, *proofs)}
    for text in texts if reached else ():  # otherwise the command fails, because it has selected nothing
        if text in project.unmatched or not isinstance(parse_selector(text), PathSelector):
            continue
        for name in expand_pattern(text):
            path = Path(os.path.realpath(name))
            is_meant = name == text or path.suffix == ".tla"
            if is_meant and not any(file.is_relative_to(path) for file in reached):
                config = next((t for t in texts if t.endswith(".cfg")), "FILE.cfg")
                hint = f"to give it a model: verify check {quote_path(name)} --config {quote_path(config)}"
                message = f"{name} was not checked: no selected proof or model uses it"
                yield text, Diagnostic("nothing-selected", message, hints=() if path.is_dir() else (hint,))


def left_out_models(texts: Sequence[str], folders: Folders, selected: Iterable[Path]) -> list[Path]:
    """The configurations that belong to the named modules and folders, but are not among the selected."""
    paths = named_modules(texts, folders)
    found = [*configurations_using([Path(path) for path in paths if Path(path).is_file()])]
    with suppress(DiagnosticError):  # a command that needs these models has already refused a closed folder
        found += configurations(paths, folders, ()).values() if paths or not texts else ()
    if not texts:  # the settings may describe a model outside their paths
        found += (config for settings in settings_above(Path("tlaverify.toml")) for config in settings.models)
    for top in map(Path, paths) if texts else folders.paths or (Path(),):
        found += (config for link in linked_folders(top) for config in configurations_in(link, strict=False))
    return sorted({*map(named_path, found)} - {*map(named_path, selected)})


def selection_notes(left_out: Collection[Path], guessed: Collection[tuple[Path, Path]]) -> list[Diagnostic]:
    """The notes for a summary.  ``guessed`` has each configuration whose module is a guess, with that."""
    names = [shown_path(file) for file in left_out]
    pairs = [f"{shown_path(module)} for {shown_path(config)}" for config, module in guessed]
    notes = []
    for title, items in (
        (f"{plural(len(names), 'model')} left out", names),
        (f"{plural(len(pairs), 'module')} guessed", pairs),
    ):
        if items:
            rest = tuple(items[_MAX_NAMED:])
            message = f"{title}: {', '.join(items[:_MAX_NAMED])}" + (f" and {len(rest)} more" if rest else "")
            notes.append(Diagnostic("model-selection", message, severity="note", notes=rest))
    return notes
