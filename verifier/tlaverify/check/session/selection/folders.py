"""The folders in which modules are searched for."""

from collections.abc import Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.language.semantics.files import named_path


class Folders(Struct, frozen=True):
    """The folders of a project.

    paths  the modules and folders that a command uses if nothing is selected; empty: the working directory.
    roots  the folders that are searched for extended and instantiated modules, after the module's own folder.
    """

    paths: tuple[Path, ...] = ()
    roots: tuple[Path, ...] = ()


def is_inside(file: Path, paths: Sequence[Path]) -> bool:
    """Whether the file is one of the paths, or lies below one."""
    return any(named_path(file).is_relative_to(named_path(path)) for path in paths)
