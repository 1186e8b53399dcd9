"""Shorten the paths of files for messages."""

import os
from pathlib import Path

from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.files import named_path


def shown_path(path: str | Path) -> str:
    """``path`` relative to the working directory, if it is inside."""
    return _shorten(path, Path())


def _shorten(path: str | Path, folder: Path) -> str:
    try:
        return named_path(Path(path)).relative_to(folder.resolve()).as_posix()
    except ValueError, OSError:
        return str(path)


def repository_path(path: str | Path) -> str:
    """``path`` relative to the root of the working directory's repository, where GitHub looks for it.

    Outside a repository, it is ``shown_path``.
    """
    here = Path.cwd().resolve()
    root = next((folder for folder in (here, *here.parents) if os.path.lexists(folder / ".git")), here)
    return _shorten(path, root)


def shown_place(place: Place) -> str:
    """``specs/Lock.tla:12``."""
    return f"{shown_path(place.path)}:{place.line}"
