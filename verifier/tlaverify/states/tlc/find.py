"""Find the TLC configurations that belong to a specification."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.states.tlc.configuration import Configuration, read_configuration

_EXTENDS: Final = re.compile(r"^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)", re.MULTILINE)
_COMMENT: Final = re.compile(r"\\\*[^\n]*|\(\*.*?\*\)", re.DOTALL)
_EMBEDDED: Final = re.compile(r"^-{4,}\s*CONFIG\s+(\w+)\s*-{4,}(.*?)(?:^={4,}|\Z)", re.MULTILINE | re.DOTALL)
"""A configuration in the module's own file, which ``tlc -config M.tla`` reads."""


def configurations_of(file: Path) -> Iterator[Path]:
    """The files with a configuration for the specification in ``file``, the most likely first.

    For ``Queue.tla`` they are ``Queue.cfg``; the file itself if it has a CONFIG part; ``MCQueue.cfg`` and
    other configurations whose module extends Queue; and those without a module that are named after Queue,
    such as ``Queue_small.cfg``.
    """
    own = file.with_suffix(".cfg")
    if own.is_file():
        yield own
    if file.is_file() and _embedded(file) is not None:
        yield file
    others = [c for c in sorted(file.parent.glob("*.cfg")) if c != own and c.with_suffix(".tla").is_file()]
    others.sort(key=lambda c: (c.stem != f"MC{file.stem}", not c.stem.startswith("MC")))
    yield from (c for c in others if _extends(c.with_suffix(".tla"), file.stem))
    yield from (c for c in sorted(file.parent.glob(f"{file.stem}[_-]*.cfg")) if c not in others)


def configurations_in(folder: Path) -> list[Path]:
    """Find the configurations below the folder. Skip hidden folders and configurations without a module."""
    files = (p for p in sorted(folder.rglob("*")) if p.suffix in (".cfg", ".tla") and p.is_file())
    shown = (p for p in files if not any(part.startswith(".") for part in p.relative_to(folder).parts))
    return [
        p for p in shown if (any(p.parent.glob("*.tla")) if p.suffix == ".cfg" else _embedded(p) is not None)
    ]


def module_for(configuration: Path) -> Path:
    """Find the module file for a configuration.

    Try in order: the module with the same name, the longest module name that is a prefix of the
    configuration's name, and the only module in the folder. If all fail, return the same-named path, which
    does not exist.
    """
    modules = sorted(configuration.parent.glob("*.tla"), key=lambda m: -len(m.stem))
    named = (m for m in modules if configuration.stem.startswith(m.stem) or len(modules) == 1)
    return next(named, configuration.with_suffix(".tla"))


def module_of(configuration: Path, file: Path) -> Path:
    """The module whose names the configuration uses: ``file``, or a module that extends it."""
    own = configuration.with_suffix(".tla")
    return own if own != file and own.is_file() and _extends(own, file.stem) else file


def load_configuration(path: Path) -> tuple[Configuration, Place]:
    """Read a ``.cfg`` file, or the CONFIG part of a module's file.  Raises DiagnosticError."""
    try:
        text = _embedded(path) if path.suffix == ".tla" else _text(path)
    except OSError as error:
        message = f"cannot read {path}: {error.strerror}" if path.exists() else f"there is no file {path}"
        raise DiagnosticError([Diagnostic("configuration", message)]) from None
    if text is None:
        message = f"{path} has no part ---- CONFIG {path.stem} ----"
        raise DiagnosticError([Diagnostic("configuration", message)])
    return read_configuration(text, str(path)), Place(str(path), 1, 1, 1, 1)


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8-sig", errors="replace")


def _embedded(file: Path) -> str | None:
    """The CONFIG part named after the file, preceded by empty lines so that it keeps its line numbers."""
    text = _text(file)
    found = next((m for m in _EMBEDDED.finditer(text) if m[1] == file.stem), None)
    return None if found is None else "\n" * text.count("\n", 0, found.start(2)) + found[2]


def _extends(module: Path, name: str, depth: int = 3) -> bool:
    """Whether the module extends the module ``name``, directly or through modules in the same folder."""
    found = _EXTENDS.search(_COMMENT.sub(" ", _text(module)))
    names = re.split(r"\s*,\s*", found[1]) if found else []
    others = (module.with_name(f"{n}.tla") for n in names)
    return name in names or any(depth and o.is_file() and _extends(o, name, depth - 1) for o in others)
