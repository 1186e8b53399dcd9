"""Identify the inputs of a run other than the modules: this program, the solvers and the options.

All of it is computed without loading a solver or a parser.  An identity that cannot be determined is empty;
the caller must then not use it as a cache key.
"""

import hashlib
import importlib.machinery
import importlib.util
import json
import os
import shutil
import sys
from functools import cache
from pathlib import Path
from typing import Final
lazy from importlib import metadata

import tlaverify
from tlaverify.kernel.structs import list_fields
from tlaverify.kernel.verdict import text_digest
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.portfolio import drivers_of, load_portfolio, select
lazy from tlaverify.solvers.command_engine import read_version

PACKAGES: Final = {
    "z3": "z3_solver",
    "cvc5": "cvc5",
    "tree_sitter": "tree_sitter",
    "tree_sitter_tlaplus": "tree_sitter_tlaplus",
}
"""The packages on which verdicts depend: import name -> distribution name."""

VERDICT_NEUTRAL: Final = frozenset(
    {"jobs", "fail_fast", "recheck", "cluster", "hints", "hint_files", "learn"}
)
"""Options that cannot change the verdict of an obligation whose run was not cut short.  All others can."""

_LIBRARIES: Final = tuple(importlib.machinery.EXTENSION_SUFFIXES) + (".so", ".dylib", ".dll")
_ENVIRONMENT: Final = ("Z3_LIBRARY_PATH", "LD_LIBRARY_PATH", "LD_PRELOAD", "DYLD_LIBRARY_PATH")


@cache
def program_identity() -> str:
    """A digest of this program's files (with the TLA+ library), of Python and of the packages.

    Empty if it cannot be determined, for instance in a zipped installation.
    """
    try:
        parts = [*_list_roots(), _digest_files(), sys.version, sys.platform]
    except OSError:
        return ""
    parts += (f"{name}={os.environ.get(name, '')}" for name in _ENVIRONMENT)
    for module, distribution in PACKAGES.items():
        identity = package_identity(module, distribution)
        if not identity:
            return ""
        parts.append(identity)
    return text_digest(json.dumps(parts))


def _list_roots() -> list[str]:
    return sorted({str(Path(folder).resolve()) for folder in tlaverify.__path__})


def _digest_files() -> str:
    """Of this program's files, wherever it is installed.  Paths are strings: Path objects are much slower."""
    mark = hashlib.sha256()
    for root in _list_roots():
        for place, below, names in os.walk(root):
            below[:] = sorted(name for name in below if name != "__pycache__")
            inside = place.removeprefix(root).replace(os.sep, "/")
            for name in sorted(names):
                mark.update(f"{inside}/{name}\0".encode("utf-8", "surrogatepass"))
                mark.update(_content(f"{place}/{name}"))
    return mark.hexdigest()


def _content(path: str) -> bytes:
    """A digest of the file's content."""
    descriptor = os.open(path, os.O_RDONLY | getattr(os, "O_BINARY", 0))
    try:
        mark = hashlib.sha256()
        while part := os.read(descriptor, 1 << 20):
            mark.update(part)
        return mark.digest()
    finally:
        os.close(descriptor)


@cache
def versions() -> tuple[tuple[str, str], ...]:
    """The names and versions that must agree on two machines for them to reach the same verdicts.

    This program is identified by a digest of its files, because two states of the source may have one
    version.
    """
    versions = [("tlaverify", _digest_files()[:16]), ("python", ".".join(map(str, sys.version_info[:2])))]
    for distribution in PACKAGES.values():
        try:
            versions.append((distribution, metadata.version(distribution)))
        except metadata.PackageNotFoundError:
            versions.append((distribution, "not installed"))
    return tuple(versions)


def package_identity(module: str, distribution: str) -> str:
    """The installer's list of a package's files with their digests.

    For compiled libraries it adds size and time, which change when a library is built locally.  Empty if the
    package that Python would import has no such list.
    """
    try:
        spec = importlib.util.find_spec(module)
        if spec is None or spec.origin is None:
            return ""
        home = Path(spec.origin).parent.parent
        lists = sorted(home.glob(f"{distribution}-*.dist-info/RECORD"))
        if len(lists) != 1:
            return ""
        mark = hashlib.sha256(str(lists[0]).encode("utf-8", "surrogatepass"))
        listed = lists[0].read_bytes()
        mark.update(listed)
        for line in listed.decode("utf-8", "replace").splitlines():
            name = line.partition(",")[0]
            if name.endswith(_LIBRARIES):
                status = (home / name).stat()
                mark.update(f"{name} {status.st_size} {status.st_mtime_ns}".encode())
    except OSError, ImportError, ValueError:
        return ""
    return mark.hexdigest()


def options_identity(options: Options) -> str:
    """A digest of all settings that ``options`` lead to, with the texts of the portfolio and the drivers.

    Empty if a solver does not report its version.  Raises ValueError (PortfolioError, DriverError).
    """
    portfolio = select(load_portfolio(options.portfolio), options)
    drivers = drivers_of(portfolio)
    versions = [_command_identity(d) for d in drivers.values() if d.engine == "command"]
    if not all(versions):
        return ""
    chosen = [
        (name, repr(getattr(options, name))) for name in list_fields(options) if name not in VERDICT_NEUTRAL
    ]
    parts = [chosen, repr(portfolio), [repr(d) for d in drivers.values()], versions]
    return text_digest(json.dumps(parts))


def _command_identity(driver: Driver) -> str:
    """The identity of the program that a driver starts: its file and the version that it prints."""
    version = read_version(driver)
    program = shutil.which(driver.command[0])
    if version == "unknown" or program is None:
        return ""
    status = Path(program).stat()
    return f"{version} {program} {status.st_size} {status.st_mtime_ns}"
