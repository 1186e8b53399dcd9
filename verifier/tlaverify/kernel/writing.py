"""Write files whole or not at all.  All functions raise OSError."""

import os
from contextlib import suppress
from pathlib import Path


def write_atomically(file: Path, data: bytes, *, is_new: bool = False) -> None:
    """Write all data, or leave the file unchanged.  It keeps its permissions.

    is_new  whether to raise FileExistsError instead of replacing a file.
    """
    part = file.with_name(f".{file.name[:50]}.{os.urandom(4).hex()}.part")
    try:
        with part.open("xb") as stream:
            if file.is_file() and not file.is_symlink():
                part.chmod(file.stat().st_mode & 0o7777)
            stream.write(data)
            stream.flush()
            os.fsync(stream.fileno())
        if is_new:
            file.touch(exist_ok=False)
        part.replace(file)
    finally:
        with suppress(OSError):  # it must not hide the error that has kept the part from being made
            part.unlink()


def write_new(file: Path, data: bytes) -> bool:
    """Create ``file`` and its folder, unless a file or a link has its name.  Returns whether it did."""
    if os.path.lexists(file):
        return False
    file.parent.mkdir(parents=True, exist_ok=True)
    try:
        write_atomically(file, data, is_new=True)
    except FileExistsError:
        return False
    return True


def append_whole(file: Path, data: bytes) -> None:
    """Add all data to a file, or none.  Replacing the file would lose what other programs add meanwhile."""
    if write_new(file, data):
        return
    with file.open("ab", buffering=0) as stream:
        written = 0
        try:
            while written < len(data):
                written += stream.write(data[written:])
        except OSError:
            if written:
                stream.truncate(stream.tell() - written)
            raise
