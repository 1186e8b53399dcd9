"""Install other versions of Z3, each in its own virtual environment."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import tempfile
import venv
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Final

_VERSION: Final = re.compile(r"\d+(\.\d+){0,3}")
_PROBE: Final = """
import pathlib, z3
print(z3.get_version_string())
print(pathlib.Path(z3.__file__).parent.parent)
"""
_PIP_TIMEOUT_S: Final = 600
"""The timeout for pip in seconds."""


class VersionProblem(Exception):
    """A version of Z3 cannot be installed; the argument says why."""


@dataclass(frozen=True, slots=True)
class Z3Version:
    """An installed version.

    version  as Z3 reports it.
    library  the folder that contains the package ``z3``.
    """

    version: str
    library: str


def install_z3(wanted: str, folder: Path, announce: Callable[[str], None] | None = None) -> Z3Version:
    """Install the newest z3-solver of version ``wanted`` (``4.13`` means any 4.13.x) below ``folder``.

    An existing installation is used as it is.  Otherwise pip installs the package for this Python, with the
    user's pip settings.
    tell  called with a message before each slow step.
    Raises VersionProblem.
    """
    if not _VERSION.fullmatch(wanted):
        raise VersionProblem(f"{wanted!r} is not a version: use digits and dots, as in 4.13")
    python = ".".join(map(str, sys.version_info[:2]))
    home = folder / f"z3-{wanted}-python{python}"
    installed = _probe_version(home)
    if isinstance(installed, Z3Version):
        return installed
    if announce is not None:
        announce(f"pip installs z3-solver {wanted} into {home}")
    try:
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder, prefix="new-") as place:
            made = Path(place) / "venv"
            _install(wanted, made)
            if not home.exists():
                made.replace(home)
    except OSError as problem:
        raise VersionProblem(f"cannot make a virtual environment in {folder}: {problem}") from None
    installed = _probe_version(home)
    if isinstance(installed, str):
        raise VersionProblem(f"z3-solver {wanted} does not work with this Python: {installed}")
    return installed


def _install(wanted: str, home: Path) -> None:
    try:
        venv.create(home, with_pip=True, symlinks=os.name != "nt")
    except subprocess.CalledProcessError as problem:
        raise VersionProblem(f"cannot make a virtual environment with pip: {problem}") from None
    words = [
        _python(home),
        "-m",
        "pip",
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--only-binary=:all:",
        f"z3-solver=={wanted}.*" if wanted.count(".") < 3 else f"z3-solver=={wanted}",
    ]
    done = _run(words)
    if done.returncode:
        last = [line for line in done.stderr.splitlines() if line.startswith("ERROR")]
        why = last[-1].removeprefix("ERROR: ") if last else done.stderr.strip()[-300:]
        raise VersionProblem(f"pip cannot install z3-solver {wanted}: {why}")


def _probe_version(home: Path) -> Z3Version | str:
    """The version installed in ``home``, or the reason why there is none."""
    if not home.is_dir():
        return "it is not there"
    done = _run([_python(home), "-c", _PROBE])
    lines = done.stdout.splitlines()
    if done.returncode or len(lines) != 2:
        return (done.stderr.strip().splitlines() or ["no output"])[-1]
    return Z3Version(lines[0], lines[1])


def _python(home: Path) -> str:
    return str(home / "Scripts" / "python.exe" if os.name == "nt" else home / "bin" / "python")


def _run(words: list[str]) -> subprocess.CompletedProcess[str]:
    own = {k: v for k, v in os.environ.items() if k not in ("PYTHONPATH", "PYTHONHOME", "Z3_LIBRARY_PATH")}
    try:
        return subprocess.run(
            words,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=_PIP_TIMEOUT_S,
            check=False,
            env=own,
        )
    except (OSError, subprocess.SubprocessError) as problem:
        return subprocess.CompletedProcess(words, 1, "", str(problem))
