"""Access to module files.  Changes of files are detected without a parser."""

import errno
import hashlib
import os
from collections.abc import Iterable, Iterator, Mapping
from glob import glob
from pathlib import Path
from stat import S_ISREG
from typing import Final

from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.verdict import text_digest
from tlaverify.language.syntax.source import Source, read_source, source_of


def file_state(digest: str, resolved: Path) -> str:
    """The state of a path to the file ``resolved``; digest: sha256 of the file's bytes, hexadecimal."""
    return f"{digest} {resolved}"


def may_be_file(path: Path) -> bool:
    """Whether ``path`` is a file, or a closed folder hides what it is.  Reading it then reports the error.

    ``Path.is_file`` is false in that case, so a run would skip the file, or use a namesake, and pass.
    """
    try:
        return S_ISREG(path.stat().st_mode)
    except (OSError, ValueError) as error:
        return isinstance(error, PermissionError)


def require_open(folder: Path, listed: bool = True) -> None:
    """Raises DiagnosticError if we may not enter the folder, or not list it.  It need not exist.

    ``glob`` and ``os.walk`` take a closed folder as empty, so a run would skip its files and pass.
    """
    is_hidden = may_be_file(folder) and not folder.is_file()
    if (folder.is_dir() or is_hidden) and not os.access(folder, os.X_OK | os.R_OK if listed else os.X_OK):
        _refuse_folder(PermissionError(errno.EACCES, os.strerror(errno.EACCES), folder))


def _refuse_folder(error: OSError) -> None:
    if not isinstance(error, FileNotFoundError | NotADirectoryError):
        message = f"the folder {error.filename} cannot be searched: {error.strerror}"
        raise error_at("unreadable-file", message, hints=("make it readable, or name only the other paths",))


def walk_files(top: Path, endings: tuple[str, ...], hidden: bool = False) -> Iterator[Path]:
    """The files below ``top`` with one of the endings.  Raises DiagnosticError for a closed folder.

    A folder's own files come first, in sorted order.  Links to folders are not followed.

    hidden  whether to search the folders whose names begin with a dot.
    """
    for place, folders, names in os.walk(top, onerror=_refuse_folder):
        folders[:] = sorted(name for name in folders if hidden or not name.startswith("."))
        yield from (Path(place, name) for name in sorted(names) if name.endswith(endings))


def expand_pattern(text: str) -> list[str]:
    """The path itself if it exists, or else the sorted paths that match it as a pattern.

    Raises DiagnosticError if a closed folder may hide a match.
    """
    if Path(text).exists():
        return [text]
    for start in Path(text), *Path(text).parents:
        searched = start if start.name == "**" else start.parent
        for folder in glob(f"{searched}/", recursive=True):  # noqa: PTH207 -- the pattern may be absolute
            require_open(Path(folder), listed=any(c in start.name for c in "*?["))
    return sorted(glob(text, recursive=True))  # noqa: PTH207


def named_path(path: Path) -> Path:
    """An absolute path that identifies a model's file.  Only links to folders are resolved.

    A link to a file keeps its name and folder, because they decide which modules it is about.
    """
    if path.is_dir():
        return path.resolve()
    return Path(os.path.normpath(path.parent.resolve() / path.name))


def project_folder(file: Path) -> Path:
    """The nearest folder with settings or a repository; else the working directory, or the file's own."""
    above = (file.parent.resolve() / file.name).parents
    marked = (f for f in above if (f / "tlaverify.toml").is_file() or (f / ".git").exists())
    return next(marked, Path.cwd() if Path.cwd() in above else above[0])


def stays_inside(path: Path, folders: Iterable[Path]) -> bool:
    """Whether a module's path, which may be a link, leads into one of the folders or stays in its project."""
    real = path.resolve()
    if any(real.is_relative_to(folder.resolve()) for folder in folders):
        return True
    return real.suffix == ".tla" and real.is_relative_to(project_folder(path))


class Files:
    """The files on the disk.  ``texts`` replace some of them, for instance with unsaved texts of an editor.

    texts  by the path with links resolved (``os.path.realpath``); the file need not exist on the disk.
    """

    def __init__(self, texts: Mapping[str, str] | None = None) -> None:
        self._texts: Final = dict(texts or {})
        self._found: Final[dict[Path, str | None]] = {}

    def is_file(self, path: Path) -> bool:
        """Whether the file exists, readable or not."""
        return self._text(path) is not None or may_be_file(path)

    def state(self, path: Path) -> str:
        """A string that changes with the file's content and the target of links; "" if there is no file."""
        text = self._text(path)
        try:
            if text is not None:
                return file_state(text_digest(text), path.resolve())
            if not may_be_file(path):
                return ""
            return file_state(hashlib.sha256(path.read_bytes()).hexdigest(), path.resolve())
        except PermissionError:
            return "closed"  # not "", or a cached result would survive a namesake that cannot be read
        except OSError, ValueError:
            return ""

    def read(self, path: Path) -> Source:
        """The file's text.  Raises DiagnosticError, see ``syntax.source.read_source``."""
        text = self._text(path)
        return read_source(path) if text is None else source_of(path, text, text_digest(text))

    def modules(self, folder: Path) -> Iterator[str]:
        """The names of the modules with files in a folder."""
        yield from sorted(f.stem for f in folder.glob("*.tla") if f.is_file())
        top = os.path.realpath(folder)
        yield from sorted(Path(p).stem for p in self._texts if os.path.dirname(p) == top)  # noqa: PTH120

    def _text(self, path: Path) -> str | None:
        if self._texts and path not in self._found:  # resolving links is slow, and a load asks several times
            self._found[path] = self._texts.get(os.path.realpath(path))
        return self._found.get(path)


DISK: Final = Files()
"""The files on the disk, without replacements."""
