"""Find the TLC configurations that a command is about."""

from __future__ import annotations

import os
from collections.abc import Sequence
from glob import glob
from pathlib import Path

from tlaverify.check.session.find_modules import find_modules
from tlaverify.check.session.folders import Folders, is_inside
from tlaverify.check.session.selectors import IdSelector, PathSelector, parse_selector


def configurations(texts: Sequence[str], folders: Folders, skipped: Sequence[Path]) -> dict[Path, Path]:
    """The TLC configurations in the paths, or else in the configured ones, by real path.

    skipped  the configurations, or folders with them, to leave out.
    """
    paths = [*map(Path, texts)] or folders.paths or (Path(),)
    if not any(map(_may_have_configuration, paths)):
        return {}  # the next import is slow
    from tlaverify.models.states.tlc.find import configurations_in, configurations_of, is_model

    found: dict[Path, Path] = {}
    for path in paths:
        if path.is_dir():
            own = configurations_in(path)
        else:
            own = [path] if path.suffix == ".cfg" else list(configurations_of(path))
        found.update((c.resolve(), c) for c in own if is_model(c) and not is_inside(c, skipped))
    return found


def selected_models(texts: Sequence[str], folders: Folders, skipped: Sequence[Path]) -> dict[str, list[Path]]:
    """For each selector of ``verify check``, its TLC configurations.  Without selectors, the key is "".

    A configuration that is named is selected even if it is skipped or missing, so that it cannot pass
    unread.  A theorem or step selects no model, and neither does a file in which its id is looked up.
    """
    if not texts:
        return {"": [*configurations((), folders, skipped).values()]}
    has_ids = any(isinstance(parse_selector(t), IdSelector) and not is_configuration(t) for t in texts)
    found: dict[str, list[Path]] = {}
    for text in texts:
        paths = _expand(text)
        if is_configuration(text):
            found[text] = [Path(path) for path in paths or [text]]
        elif isinstance(parse_selector(text), PathSelector) and not (has_ids and Path(text).is_file()):
            found[text] = [*configurations(paths, folders, skipped).values()] if paths else []
        elif modules := _modules_named(text, texts, folders):
            found[text] = [*configurations(modules, folders, skipped).values()]
        else:
            found[text] = []
    return found


def is_configuration(selector: str) -> bool:
    return selector.endswith(".cfg") and not Path(selector).is_dir()


def _modules_named(text: str, texts: Sequence[str], folders: Folders) -> list[str]:
    """The files of the modules that an id selects as a whole.  The other selectors decide where to look."""
    selector = parse_selector(text)
    if not isinstance(selector, IdSelector) or "!" in text:
        return []
    files = find_modules([parse_selector(t) for t in texts if not is_configuration(t)], folders).files
    return [str(file.path) for file in files if selector.names_module(file.path.stem)]


def _expand(text: str) -> list[str]:
    """The path itself if it exists, or else the paths that match it as a pattern."""
    return [text] if Path(text).exists() else sorted(glob(text, recursive=True))  # noqa: PTH207 -- may be absolute


def _may_have_configuration(path: Path) -> bool:
    if not path.is_dir():
        return any(path.parent.glob("*.cfg")) or any(path.parent.glob("*/*.cfg")) or _has_config_part(path)
    for folder, folders, names in os.walk(path):
        folders[:] = [name for name in folders if not name.startswith(".")]
        if any(n.endswith(".cfg") or _has_config_part(Path(folder, n)) for n in names):
            return True
    return False


def _has_config_part(file: Path) -> bool:
    readable = file.suffix == ".tla" and file.is_file() and os.access(file, os.R_OK)
    return readable and b"CONFIG" in file.read_bytes()
