"""Find the TLC configurations that belong to a specification."""

import os
import re
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.files import (
    may_be_file,
    named_path,
    project_folder,
    require_open,
    walk_files,
)
from tlaverify.models.states.tlc.project import declared_configurations, record_of
lazy from tlaverify.models.states.tlc.configuration import Configuration, read_configuration

_EXTENDS: Final = re.compile(r"^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)", re.MULTILINE)
_INSTANCE: Final = re.compile(r"\bINSTANCE\s+(\w+)")
_DEFINED: Final = re.compile(r"\b(\w+)\s*(?:\([^()]*\)\s*)?(?:==|≜)")
_MAX_FOLDERS: Final = 5000
"""A search for related files ends here, because the working directory may be a whole disk."""
_COMMENT: Final = re.compile(r"\\\*[^\n]*|\(\*.*?\*\)", re.DOTALL)
_INI: Final = re.compile(r"(\s*#.*\n)*\s*\[")
_SPECIFIES: Final = re.compile(r"\b(SPECIFICATION|INIT|INVARIANTS?|PROPERTY|PROPERTIES)\s+\w")
_EMBEDDED: Final = re.compile(r"^-{4,}\s*CONFIG\s+(\w+)\s*-{4,}(.*?)(?:^={4,}|\Z)", re.MULTILINE | re.DOTALL)
"""A configuration in the module's own file, which ``tlc -config M.tla`` reads."""
TOOLBOX_NAME: Final = re.compile(r"\b[a-z_]+_\d{13,}\b")
"""A kind, such as ``inv`` or ``action_constr``, followed by a time in milliseconds and a counter."""


def toolbox_specification(module: Path) -> str | None:
    """The user's specification, if the TLA+ Toolbox has generated this module for a model of it."""
    text = _code(module)
    is_generated = TOOLBOX_NAME.search(text) and "VARIABLE" not in text
    found = _EXTENDS.search(text) if is_generated else None
    names = (name.strip() for name in found[1].split(",")) if found else ()
    return next((name for name in names if module.with_name(f"{name}.tla").is_file()), None)


def configurations_of(file: Path) -> Iterator[Path]:
    """The files with a configuration for the specification in ``file``, the most likely first.

    For ``Queue.tla`` they are ``Queue.cfg``; the file itself if it has a CONFIG part; ``MCQueue.cfg`` and
    other configurations whose module extends Queue; and those that ``module_for`` assigns to Queue or to a
    module that extends it, such as ``Queue_small.cfg`` and ``models/Queue.cfg``.  If the settings name
    the module of a configuration, they decide.  Raises DiagnosticError if a closed folder may hide one.
    """
    declared = declared_configurations(file, "module")
    for config in {named_path(c): c for c in (*_configurations_near(file), *declared)}.values():
        module = record_of(config).module
        if module is None or module.resolve() == file.resolve() or _extends_file(module, file):
            yield config


def own_configurations(file: Path) -> list[Path]:
    """The configurations that are no guess: the module's namesakes, and those of the settings."""
    own = (file.with_suffix(".cfg"), file)
    return [c for c in configurations_of(file) if c in own or record_of(c).module == named_path(file)]


def _configurations_near(file: Path) -> Iterator[Path]:
    own = file.with_suffix(".cfg")
    if may_be_file(own):
        yield own
    if file.is_file() and _may_embed(file):
        yield file
    require_open(folder := file.parent)
    others = [c for c in sorted(file.parent.glob("*.cfg")) if c != own and may_be_file(c.with_suffix(".tla"))]
    others.sort(key=lambda c: (c.stem != f"MC{file.stem}", not c.stem.startswith("MC")))
    yield from (c for c in others if _extends(c.with_suffix(".tla"), file.stem))
    for entry in sorted(folder.glob("[!.]*")):  # not only folders: a link may hide what it is
        if entry.is_dir() or entry.suffix not in (".tla", ".cfg"):
            require_open(entry)
    below = (c for c in sorted(file.parent.glob("*/*.cfg")) if not c.parent.name.startswith("."))
    rest = (c for c in (*sorted(file.parent.glob("*.cfg")), *below) if c != own and c not in others)
    modules = {c: m for c in rest if (m := module_for(c)).parent == file.parent and is_model(c)}
    yield from (c for c, module in modules.items() if module == file)
    yield from (c for c, m in modules.items() if m != file and may_be_file(m) and _extends(m, file.stem))


def configurations_using(files: Sequence[Path]) -> Iterator[Path]:
    """The configurations anywhere in the project that may depend on one of these modules."""
    wanted = {file.resolve() for file in files}

    @cache
    def mentions_one(folder: Path) -> bool:
        """A quick test, which rules out most folders."""
        texts = (m.read_bytes() for m in folder.glob("*.tla") if m.is_file() and os.access(m, os.R_OK))
        return any(os.fsencode(file.stem) in text for text in texts for file in wanted)

    def may_depend(config: Path) -> bool:
        if not may_be_file(module := module_for(config)):
            return any(file.parent in config.parents or config.stem.startswith(file.stem) for file in wanted)
        used = used_modules(module) if mentions_one(module.parent) else ()
        return any(
            _may_be(one, file) and not _has_namesake_below(one, file) for one in used for file in wanted
        )

    for top in dict.fromkeys(map(project_folder, files)):
        yield from (c for c in files_below(top, (".cfg",)) if may_depend(c) and is_model(c))


def files_below(top: Path, endings: tuple[str, ...]) -> Iterator[Path]:
    """The files whose names have one of the endings, the nearest first.  Hidden folders are skipped."""
    folders = [str(top)]
    for folder in folders:  # grows during the iteration
        _, inner, names = next(os.walk(folder), ("", [], []))
        yield from (Path(folder, name) for name in sorted(names) if name.endswith(endings))
        if len(folders) < _MAX_FOLDERS:
            shown = (
                Path(folder, name) for name in sorted(inner) if name[0] != "." and name != "node_modules"
            )
            folders += (str(path) for path in shown if not path.is_symlink())


def linked_folders(top: Path) -> Iterator[Path]:
    """The links below ``top`` to other folders with modules or configurations.  No search follows them."""
    for place, folders, _ in os.walk(top):
        folders[:] = sorted(name for name in folders if not name.startswith("."))
        for link in (Path(place, name) for name in folders):
            leaves = link.is_symlink() and not link.resolve().is_relative_to(top.resolve())
            if leaves and any(files_below(link, (".tla", ".cfg"))):
                yield link


def imported_names(module: Path) -> list[str]:
    """The modules that the file EXTENDS or INSTANCEs, as far as that shows without a parser."""
    text = _code(module)
    return [*re.findall(r"\w+", " ".join(_EXTENDS.findall(text))), *_INSTANCE.findall(text)]


def used_modules(module: Path) -> list[Path]:
    """The module and all that it uses, as files in its folder.  Those from elsewhere do not exist."""
    names = reachable([module.stem], lambda name: imported_names(module.with_name(f"{name}.tla")))
    return [module.with_name(f"{name}.tla") for name in names]


def _may_be(used: Path, file: Path) -> bool:
    return used.name == file.name and (not used.exists() or used.resolve() == file.resolve())


def _has_namesake_below(used: Path, file: Path) -> bool:
    """Whether a model more likely gets this module from one of its own subfolders than from ``file``."""
    below = {other.resolve() for other in used.parent.glob(f"*/{used.name}")}
    return not used.exists() and bool(below) and file not in below


def _extends_file(module: Path, file: Path) -> bool:
    return may_be_file(module) and _extends(module, file.stem) and _may_be(module.with_name(file.name), file)


def _code(module: Path) -> str:
    """The text without most comments; empty if it cannot be read."""
    try:
        return _COMMENT.sub(" ", read_text(module)) if module.is_file() else ""
    except OSError:
        return ""


def configurations_in(folder: Path, strict: bool = True) -> list[Path]:
    """Find the configurations below the folder. Skip hidden folders and the files of other tools."""
    search = walk_files if strict else files_below  # only the first refuses a closed folder
    files = (p for p in search(folder, (".cfg", ".tla")) if may_be_file(p) and not p.name.startswith("."))
    return [p for p in sorted(files) if (is_model(p) if p.suffix == ".cfg" else _may_embed(p))]


def is_model(file: Path) -> bool:
    """Whether the file may be a TLC configuration.

    An INI file such as ``setup.cfg`` is none.  In a folder without modules, it must name a specification or
    a check.
    """
    try:
        text = read_text(file)
    except OSError:
        return may_be_file(file)  # the caller reports that it cannot be read
    specifies = _SPECIFIES.search(_COMMENT.sub(" ", text)) is not None
    return not _INI.match(text) and (specifies or any(file.parent.glob("*.tla")))


def module_for(configuration: Path) -> Path:
    """Find the module file for a configuration.

    It is the one that the settings name, or the one with the same name.  Otherwise guess: the longest module
    name that is a prefix of the configuration's name, the only module in the folder that has no proof of
    another, or the only one nearby that defines the configuration's names. A folder without modules uses
    those of its parent. If all fail, return the same-named path, which does not exist.
    """
    if known := _known_module(configuration):
        return known
    folder = configuration.parent
    require_open(folder)
    above = folder.parent if folder.name not in ("", "..") else folder / ".."
    modules = sorted([*folder.glob("*.tla")] or above.glob("*.tla"), key=lambda m: (-len(m.stem), m.stem))
    if named := next((m for m in modules if configuration.stem.startswith(m.stem)), None):
        return named
    specifications = [m for m in modules if len(modules) == 1 or not _only_proves(m)]
    if len(specifications) != 1:
        specifications = fitting_modules(configuration, specifications or _modules_around(configuration))
    return specifications[0] if len(specifications) == 1 else configuration.with_suffix(".tla")


def is_guessed(configuration: Path) -> bool:
    """Whether neither the settings nor the file's name tell the module."""
    return _known_module(configuration) is None


def _known_module(configuration: Path) -> Path | None:
    namesake = configuration.with_suffix(".tla")
    try:
        named = record_of(configuration).module
    except DiagnosticError as error:
        # A search for models also passes those of other projects.  Loading this one reports its settings.
        if any(problem.code == "unreadable-file" for problem in error.diagnostics):
            raise
        named = None
    return named or (namesake if namesake.is_file() else None)


def _modules_around(configuration: Path) -> list[Path]:
    """The modules in the nearest folder of the project above the file, or in its subfolders."""
    top = project_folder(configuration)
    for folder in (f for f in configuration.resolve().parents if f.is_relative_to(top)):
        if found := [*folder.glob("*.tla")] or [*folder.glob("[!.]*/*.tla")]:
            return sorted(m if configuration.is_absolute() else Path(os.path.relpath(m)) for m in found)
    return []


def fitting_modules(configuration: Path, modules: Sequence[Path]) -> list[Path]:
    """The modules that define all that the configuration names, and do not use another such module."""
    try:
        read = load_configuration(configuration)[0]
    except DiagnosticError:
        return []
    names = {*read.places, *read.replaced.values()} - {"TRUE", "FALSE"}
    used = {module: used_modules(module) for module in modules}
    defined = {file: _DEFINED.findall(_code(file)) for file in {f for own in used.values() for f in own}}
    fitting = [m for m in modules if names and names <= {name for file in used[m] for name in defined[file]}]
    stems = {module.stem for module in fitting}
    return [module for module in fitting if stems.isdisjoint(file.stem for file in used[module][1:])]


def _only_proves(module: Path) -> bool:
    """Whether the module has theorems, and declares no variables."""
    words = set(re.findall(r"[A-Z]+\b", _code(module)))
    return "THEOREM" in words and words.isdisjoint(("VARIABLE", "VARIABLES"))


def module_of(configuration: Path, file: Path) -> Path:
    """The module whose names the configuration uses: ``file``, or a module that extends it."""
    own = module_for(configuration)
    return own if own != file and may_be_file(own) and _extends(own, file.stem) else file


def load_configuration(path: Path) -> tuple[Configuration, Place]:
    """Read a ``.cfg`` file, or the CONFIG part of a module's file.  Raises DiagnosticError."""
    try:
        text = _embedded(path) if path.suffix == ".tla" else read_text(path)
    except OSError as error:
        is_absent = isinstance(error, FileNotFoundError | NotADirectoryError)
        message = f"there is no file {path}" if is_absent else f"cannot read {path}: {error.strerror}"
        raise error_at("configuration", message) from None
    if text is None:
        raise error_at("configuration", f"{path} has no part ---- CONFIG {path.stem} ----")
    return read_configuration(text, str(path)), Place(str(path), 1, 1, 1, 1)


def _embedded(file: Path) -> str | None:
    """The CONFIG part named after the file, preceded by empty lines so that it keeps its line numbers."""
    text = read_text(file)
    found = next((m for m in _EMBEDDED.finditer(text) if m[1] == file.stem), None)
    return None if found is None else "\n" * text.count("\n", 0, found.start(2)) + found[2]


def _may_embed(file: Path) -> bool:
    """Whether the module has a CONFIG part, or cannot be read.  Loading its model then reports that."""
    return not os.access(file, os.R_OK) or _embedded(file) is not None


def _extends(module: Path, name: str, depth: int = 3) -> bool:
    """Whether the module extends the module ``name``, directly or through modules in the same folder."""
    found = _EXTENDS.search(_COMMENT.sub(" ", read_text(module)))
    names = re.split(r"\s*,\s*", found[1]) if found else []
    others = (module.with_name(f"{n}.tla") for n in names)
    return name in names or any(depth and may_be_file(o) and _extends(o, name, depth - 1) for o in others)
