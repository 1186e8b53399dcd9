"""Find the TLC configurations that belong to a specification."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.models.states.tlc.configuration import Configuration, read_configuration

_EXTENDS: Final = re.compile(r"^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)", re.MULTILINE)
_COMMENT: Final = re.compile(r"\\\*[^\n]*|\(\*.*?\*\)", re.DOTALL)
_INI: Final = re.compile(r"(\s*#.*\n)*\s*\[")
_SPECIFIES: Final = re.compile(r"\b(SPECIFICATION|INIT|INVARIANTS?|PROPERTY|PROPERTIES)\s+\w")
_EMBEDDED: Final = re.compile(r"^-{4,}\s*CONFIG\s+(\w+)\s*-{4,}(.*?)(?:^={4,}|\Z)", re.MULTILINE | re.DOTALL)
"""A configuration in the module's own file, which ``tlc -config M.tla`` reads."""
TOOLBOX_NAME: Final = re.compile(r"\b[a-z_]+_\d{13,}\b")
"""A kind, such as ``inv`` or ``action_constr``, followed by a time in milliseconds and a counter."""


def toolbox_specification(module: Path) -> str | None:
    """The user's specification, if the TLA+ Toolbox has generated this module for a model of it."""
    text = _COMMENT.sub(" ", _text(module)) if module.is_file() else ""
    is_generated = TOOLBOX_NAME.search(text) and "VARIABLE" not in text
    found = _EXTENDS.search(text) if is_generated else None
    names = (name.strip() for name in found[1].split(",")) if found else ()
    return next((name for name in names if module.with_name(f"{name}.tla").is_file()), None)


def configurations_of(file: Path) -> Iterator[Path]:
    """The files with a configuration for the specification in ``file``, the most likely first.

    For ``Queue.tla`` they are ``Queue.cfg``; the file itself if it has a CONFIG part; ``MCQueue.cfg`` and
    other configurations whose module extends Queue; and those that ``module_for`` assigns to Queue or to a
    module that extends it, such as ``Queue_small.cfg`` and ``models/Queue.cfg``.
    """
    own = file.with_suffix(".cfg")
    if own.is_file():
        yield own
    if file.is_file() and _embedded(file) is not None:
        yield file
    others = [c for c in sorted(file.parent.glob("*.cfg")) if c != own and c.with_suffix(".tla").is_file()]
    others.sort(key=lambda c: (c.stem != f"MC{file.stem}", not c.stem.startswith("MC")))
    yield from (c for c in others if _extends(c.with_suffix(".tla"), file.stem))
    below = (c for c in sorted(file.parent.glob("*/*.cfg")) if not c.parent.name.startswith("."))
    rest = (c for c in (*sorted(file.parent.glob("*.cfg")), *below) if c != own and c not in others)
    modules = {c: m for c in rest if (m := module_for(c)).parent == file.parent and is_model(c)}
    yield from (c for c, module in modules.items() if module == file)
    yield from (c for c, m in modules.items() if m != file and m.is_file() and _extends(m, file.stem))


def configurations_in(folder: Path) -> list[Path]:
    """Find the configurations below the folder. Skip hidden folders and the files of other tools."""
    files = (p for p in sorted(folder.rglob("*")) if p.suffix in (".cfg", ".tla") and p.is_file())
    shown = (p for p in files if not any(part.startswith(".") for part in p.relative_to(folder).parts))
    return [p for p in shown if (is_model(p) if p.suffix == ".cfg" else _embedded(p) is not None)]


def is_model(file: Path) -> bool:
    """Whether the file may be a TLC configuration.

    An INI file such as ``setup.cfg`` is none.  In a folder without modules, it must name a specification or
    a check.
    """
    try:
        text = _text(file)
    except OSError:
        return file.is_file()  # the caller reports that it cannot be read
    specifies = _SPECIFIES.search(_COMMENT.sub(" ", text)) is not None
    return not _INI.match(text) and (specifies or any(file.parent.glob("*.tla")))


def module_for(configuration: Path) -> Path:
    """Find the module file for a configuration.

    Try in order: the module with the same name, the longest module name that is a prefix of the
    configuration's name, and the only module in the folder that has no proof of another. A folder without
    modules uses those of its parent. If all fail, return the same-named path, which does not exist.
    """
    folder = configuration.parent
    above = folder.parent if folder.name not in ("", "..") else folder / ".."
    modules = sorted([*folder.glob("*.tla")] or above.glob("*.tla"), key=lambda m: (-len(m.stem), m.stem))
    if named := next((m for m in modules if configuration.stem.startswith(m.stem)), None):
        return named
    specifications = [m for m in modules if len(modules) == 1 or not _only_proves(m)]
    return specifications[0] if len(specifications) == 1 else configuration.with_suffix(".tla")


def _only_proves(module: Path) -> bool:
    """Whether the module has theorems, and declares no variables."""
    words = set(re.findall(r"[A-Z]+\b", _COMMENT.sub(" ", _text(module)))) if module.is_file() else set()
    return "THEOREM" in words and words.isdisjoint(("VARIABLE", "VARIABLES"))


def module_of(configuration: Path, file: Path) -> Path:
    """The module whose names the configuration uses: ``file``, or a module that extends it."""
    own = module_for(configuration)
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
