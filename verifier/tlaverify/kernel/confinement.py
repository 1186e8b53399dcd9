"""Restrict a process to reading below the served folders.

Modules name other files in many ways: EXTENDS, INSTANCE, configurations, ledgers, links.  An audit hook (PEP
578) sees every file that Python opens, so no reader can forget the rule.  Forked workers inherit the hook,
and the others install it themselves.
It confines this program's handling of untrusted modules; it is no sandbox for untrusted Python code.
"""

import errno
import os
import re
import sys
from collections.abc import Iterable, Sequence
from importlib.machinery import all_suffixes
from pathlib import Path
from typing import Any, Final

import tlaverify

_WRITING: Final = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND
_FORBIDDEN: Final = frozenset({
    "os.chmod", "os.chown", "os.link", "os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.symlink",
    "os.truncate", "os.utime", "sqlite3.connect",
    "os.exec", "os.posix_spawn", "os.spawn", "os.startfile", "os.system", "subprocess.Popen",
    "socket.connect",
})  # fmt: skip
"""The audit events that change files, start programs, or use the network."""

_MEMORY_USE: Final = re.compile(r"/proc/\d+/statm")


class _Confined:
    folders: tuple[Path, ...] | None = None


def get_confinement() -> tuple[Path, ...] | None:
    """The folders to which this process is confined; None if it is not."""
    return _Confined.folders


def is_below(path: str | Path, folders: Iterable[Path]) -> bool:
    """Whether the path leads into one of the folders, after links and ``..`` are resolved."""
    real = Path(os.path.realpath(path))
    return any(real.is_relative_to(folder) for folder in folders)


def confine(folders: Sequence[Path]) -> None:
    """From now on, raise PermissionError for each write, each new program, and each read outside ``folders``.

    The installed program stays readable: its own package, and Python's code.  This cannot be undone.
    """
    package = [Path(os.path.realpath(part)) for part in tlaverify.__path__]
    python = [Path(os.path.realpath(part)) for part in sys.path if part]
    code = tuple(all_suffixes())

    def is_installed(name: str, listing: bool) -> bool:
        real = Path(os.path.realpath(name))
        is_code = listing or real.name.endswith(code) or real.parent.suffix == ".dist-info"
        return is_below(real, package) or (is_code and is_below(real, python))

    def hook(event: str, arguments: tuple[Any, ...]) -> None:
        if event in _FORBIDDEN:
            raise PermissionError(errno.EACCES, f"the MCP server does not allow {event}")
        if event not in ("open", "os.listdir", "os.scandir") or isinstance(arguments[0], int):
            return
        name = os.fsdecode(arguments[0] or ".")
        if name == os.devnull:
            return
        if event == "open" and arguments[2] & _WRITING:
            raise PermissionError(errno.EACCES, "the MCP server never writes files", name)
        if _MEMORY_USE.fullmatch(name) or is_below(name, folders) or is_installed(name, event != "open"):
            return
        raise PermissionError(errno.EACCES, "it is outside the folders of the MCP server", name)

    _Confined.folders = tuple(folders)
    sys.addaudithook(hook)
