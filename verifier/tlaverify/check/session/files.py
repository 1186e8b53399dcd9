"""Write files atomically or without overwriting, and shorten their paths for messages."""

import os
from pathlib import Path

from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.files import named_path


def write_atomically(file: Path, data: bytes) -> None:
    """Write all data, or leave the file unchanged.  It keeps its permissions.  Raises OSError."""
    part = file.with_name(f".{file.name}.{os.urandom(4).hex()}.part")
    try:
        part.touch(exist_ok=False)
        with part.open("wb") as stream:
            if file.is_file() and not file.is_symlink():
                part.chmod(file.stat().st_mode & 0o7777)
            stream.write(data)
            stream.flush()
            os.fsync(stream.fileno())
        part.replace(file)
    finally:
        part.unlink(missing_ok=True)


def write_new(file: Path, text: str) -> bool:
    """Create ``file`` and its folder, unless the file exists. Returns whether it was written.

    An existing file or dangling link is never replaced. Raises OSError.
    """
    if os.path.lexists(file):
        return False
    file.parent.mkdir(parents=True, exist_ok=True)
    try:
        with file.open("xb") as new:
            new.write(text.encode())
    except FileExistsError:
        return False
    return True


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
