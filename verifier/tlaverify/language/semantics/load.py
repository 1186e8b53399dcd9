"""Load a module with all modules that it EXTENDS or INSTANCEs."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import field, replace
from functools import cache
from importlib import resources
from pathlib import Path
from typing import Final
from weakref import WeakKeyDictionary

from tlaverify.kernel.dataclass import dataclass
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, Severity, error_at
from tlaverify.kernel.identity import Identity
from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.files import DISK, Files, file_state
from tlaverify.language.semantics.modules import elaborate_module
from tlaverify.language.semantics.pluscal import with_translation
from tlaverify.language.semantics.problems import did_you_mean, refuse
from tlaverify.language.semantics.program import InstanceUnit, ModuleInfo, Program
from tlaverify.language.semantics.scope import Scope
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import appended_modules, blank
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import Source

_THEOREM: Final = re.compile(r"\b(THEOREM|LEMMA|PROPOSITION|COROLLARY)\b")
_UNREAD: Final = ("fix the module, or move it to a file of its own",)
_RENAME: Final = ("rename or remove one of them",)


@dataclass(frozen=True, slots=True)
class _Needs:
    """Everything that a module's meaning depends on besides its text.

    file     the module's path with links resolved.
    modules  the modules that it depends on, in the order in which they are read, with their files (None for
             library modules).
    states   the states of all paths that were checked for these files and its own.
    """

    file: Path
    modules: Mapping[ModuleInfo, Path | None]
    states: Mapping[Path, str]


class KnownModules:
    """A cache of modules.  Pass it to all loads of a run or session, so that each module is read only once.

    The meaning of a library module is always the same, because it can use library modules only.  The meaning
    of another module depends on its text and on the files that are found for the names in it.  So it is
    cached by its path and the roots, and reused only if the same files would be found (``_Loader._reuse``).
    For each file, only the last reading is kept.
    parsed  syntax trees of texts that were parsed in advance, until their modules are loaded.
    """

    def __init__(self) -> None:
        self.paths = library_modules()
        self.library: dict[str, ModuleInfo] = {}
        self.files: dict[tuple[str, tuple[str, ...]], ModuleInfo] = {}
        self.needs: WeakKeyDictionary[ModuleInfo, _Needs] = WeakKeyDictionary()
        self.parsed: dict[Source, ast.Module] = {}


def load_module(
    path_or_name: str | Path,
    roots: Sequence[Path] = (),
    known: KnownModules | None = None,
    files: Files = DISK,
    *,
    refused: bool = False,
) -> Program:
    """Read and elaborate a module.

    path_or_name  a file ``.../M.tla``, or a module's name, which is searched for in ``roots`` and then in the
                  package library.
    roots         folders that are searched for extended and instantiated modules, after the folder of the
                  file that names them and before the package library.
    known         the modules of earlier loads; new ones are added to it.
    files         the access to module files; no other files are read.
    refused       accept errors in theorems; the program's ``refused`` contains them.

    Raises DiagnosticError with all errors: unreadable or missing files, cyclic EXTENDS, and everything that
    ``syntax`` and the elaboration refuse.
    """
    loader = _Loader(roots, known if known is not None else KnownModules(), files)
    main = loader.with_appended(loader.main(path_or_name))
    program = Program(loader.by_name(), main, loader.states, tuple(loader.unread))
    _refuse_namesakes(program.modules.values())
    others = (top for top in program.modules.values() if not (top.library or top is main))
    if loader.hidden and any(m.theorems for top in others for m in top.with_nested):
        # these theorems are checked when their own module is read, which may then see the other module
        used, other = loader.hidden[0]
        raise error_at(
            "module-name",
            f"two different modules are called {used.name}: this one, and one in {other}",
            used.source.place(used.node.span),
            hints=_RENAME,
        )
    if program.refused and not refused:
        raise DiagnosticError(program.refused)
    return program


def _refuse_namesakes(modules: Iterable[ModuleInfo]) -> None:
    """Raises DiagnosticError if two modules in one file have one name: their theorems would share ids."""
    seen: dict[tuple[str, str], Identity] = {}
    for module in (m for top in modules if not top.library for m in top.with_nested):
        own = module.identity
        if seen.setdefault((own.file, own.name), own) != own:
            message = f"another module in this file is called {module.name}"
            raise error_at("redefinition", message, module.source.place(module.node.span), hints=_RENAME)


def own_folders(file: Path) -> tuple[Path, ...]:
    """The folders that are searched first for the modules that a file names.

    The Toolbox copies a specification into ``Spec.toolbox/Model`` before each run.  These copies may be out
    of date, so the folder of the originals comes first.
    """
    above = Path(os.path.abspath(file)).parent.parent  # noqa: PTH100 -- links are not followed
    if above.suffix != ".toolbox":
        return (file.parent,)
    return Path(os.path.normpath(file.parent / ".." / "..")), file.parent


@cache
def library_modules() -> Mapping[str, str]:
    """The modules of the package library: name -> path for messages."""
    folder = resources.files("tlaverify.language.library")
    return {
        f.name.removesuffix(".tla"): str(f)
        for f in sorted(folder.iterdir(), key=lambda f: f.name)
        if f.name.endswith(".tla")
    }


@dataclass(frozen=True, slots=True)
class _Reading:
    """A module that is being read; ``modules`` and ``states`` as in ``_Needs``, up to now."""

    name: str
    library: bool
    modules: dict[ModuleInfo, Path | None] = field(default_factory=dict)
    states: dict[Path, str] = field(default_factory=dict)


class _Loader:
    """The modules of one call of ``load_module``.

    mixed  a name led to a module that had already been read under another path.  From then on, the result
           depends on the order of reading, so modules are not cached.
    hidden  modules that were used in place of a different one of the same name, with the file of that one.
    """

    def __init__(self, roots: Sequence[Path], known: KnownModules, files: Files) -> None:
        self._roots = [Path(r) for r in roots]
        self._files = files
        self._library = known.paths
        self._loaded: dict[Path, ModuleInfo] = {}
        self._from_library = known.library
        self._known_modules = known
        self._used: dict[str, None] = {}
        self._stack: list[_Reading] = []
        self._mixed = False
        self.hidden: list[tuple[ModuleInfo, str]] = []
        self.states: dict[Path, str] = {}
        self.unread: list[Diagnostic] = []

    def main(self, path_or_name: str | Path) -> ModuleInfo:
        text = str(path_or_name)
        if isinstance(path_or_name, Path) or text.endswith(".tla") or "/" in text:
            return self._file(Path(path_or_name), None)
        for root in self._roots:
            candidate = root / f"{text}.tla"
            if self._is_file(candidate):
                return self._file(candidate, None)
        if text in self._library:
            return self._library_module(text)
        raise DiagnosticError(
            [
                _nowhere(
                    f"there is no module {text} in the roots or the library",
                    did_you_mean(text, self._library),
                )
            ]
        )

    def with_appended(self, main: ModuleInfo) -> ModuleInfo:
        """The main module with the later modules of its file: those that it uses or that have theorems."""
        if main.library or main.source.text.count("MODULE") < 2:
            return main
        file = _real(main.path)

        def appended() -> tuple[ModuleInfo, ...]:
            return tuple(m for key, m in self._loaded.items() if key.parent == file)

        used = len(appended())
        for name, text in appended_modules(main.source):
            if _THEOREM.search(blank(text).text):
                self._read_unused(name, text, (main, *appended()))
        if not appended():
            return main
        self._loaded[file] = replace(main, appended=appended(), before=used)
        return self._loaded[file]

    def _read_unused(self, name: str, text: Source, known: Sequence[ModuleInfo]) -> None:
        """Read an appended module that is not in ``known``.

        TLA+ tools ignore text after the first module, so an error here goes to ``unread`` and loading
        continues.
        """
        source = known[0].source
        before, hidden = dict(self._loaded), len(self.hidden)
        line = text.text.count("\n", 0, text.text.index("MODULE")) + 1
        try:
            node = parse_module(text)
            line = node.span.line
            if any(m.name == name and m.node.span.line == line for m in known[1:]):
                return
            if name in {*self._library, *(m.name for top in before.values() for m in top.with_nested)}:
                raise error_at("module-name", "another module has its name", source.place(node.span))
            info = self._appended(name, source)
            _refuse_namesakes((*known, *filter(None, (info,))))
        except DiagnosticError as error:
            self._loaded, self.hidden = before, self.hidden[:hidden]
            place = Annotation(Place(source.path, line, 1, line, 1))
            message = f"the theorems of module {name} are not checked: it cannot be read"
            notes = tuple(d.message for d in error.diagnostics[:1])
            severity: Severity = "warning" if name == known[0].name else "error"  # an old copy of the module
            self.unread.append(
                Diagnostic(
                    code="unread-module",
                    message=message,
                    annotations=(place,),
                    severity=severity,
                    notes=notes,
                    hints=_UNREAD,
                )
            )

    def by_name(self) -> dict[str, ModuleInfo]:
        """All modules by name; a library module hidden by a file of the same name is ``library:M``."""
        out = {info.name: info for info in self._loaded.values()}
        for name in self._used:
            info = self._from_library[name]
            out[name if name not in out else f"library:{name}"] = info
        return out

    def _find(self, name: str, span: ast.Span, scope: Scope) -> ModuleInfo:
        """The module named in the text of ``scope``, recorded as a dependency of the module being read."""
        info = self._found(name, span, scope)
        if self._stack:
            reading = self._stack[-1]
            needs = self._known_modules.needs.get(info)
            if needs is not None:
                reading.modules.update((m, k) for m, k in needs.modules.items() if m not in reading.modules)
                reading.states.update(needs.states)
            reading.modules.setdefault(info, None if needs is None else needs.file)
        return info

    def _found(self, name: str, span: ast.Span, scope: Scope) -> ModuleInfo:
        stack = [(r.name, r.library) for r in self._stack]
        if (name, scope.library) in stack:
            chain = [n for n, _ in stack[stack.index((name, scope.library)) :]] + [name]
            raise refuse(
                "cyclic-module", f"module {name} depends on itself: {' -> '.join(chain)}", scope, span
            )
        if not scope.library:
            for folder in (*own_folders(Path(scope.source.path)), *self._roots):
                candidate = folder / f"{name}.tla"
                if self._is_file(candidate):
                    self._stay_inside(candidate, folder, span, scope)
                    return self._file(candidate, name)
                if name not in self._library and (appended := self._appended(name, scope.source)) is not None:
                    return appended
        # A library module can use library modules only, because its theorems are about those.
        if name in self._library:
            if (name, True) in stack:
                raise refuse("cyclic-module", f"library module {name} depends on itself", scope, span)
            return self._library_module(name)
        folders = (Path(scope.source.path).parent, *self._roots)
        known = {module for folder in folders for module in self._files.modules(folder)}
        raise refuse(
            "missing-module",
            f"there is no module {name}",
            scope,
            span,
            hints=did_you_mean(name, {*known, *self._library})
            or ("its folder can be named with -I, or as a root in the configuration",),
        )

    def _appended(self, name: str, source: Source) -> ModuleInfo | None:
        """The module of this name that follows the first one in the same file, where TLC finds it, too."""
        own = next((text for other, text in appended_modules(source) if other == name), None)
        if own is None:
            return None
        self._mixed = True  # the cache has one module for each file
        key = _real(source.path) / name
        known = next((m for m in self._loaded.values() if m.name == name), None)
        if known is None:
            known = self._loaded[key] = self._elaborate(parse_module(own), source, name, False)[0]
        elif key not in self._loaded:
            self.hidden.append((known, source.path))
        return known

    def _is_copy(self, path: Path, known: ModuleInfo) -> bool:
        """Whether the file and all its dependencies have the same texts as ``known`` and its dependencies."""
        if self._files.read(path).text != known.source.text:
            return False

        def texts(file: Path) -> dict[str, tuple[bool, str]] | None:
            loader = _Loader(self._roots, self._known_modules, self._files)
            try:
                loader.main(file)
            except DiagnosticError:
                return None
            for other in loader.states:
                self._is_file(other)  # this load depends on those files, too
            modules = loader.by_name().items()
            return None if loader.hidden else {name: (m.library, m.source.text) for name, m in modules}

        own = texts(path)
        return own is not None and own == texts(Path(known.path))

    def _stay_inside(self, candidate: Path, folder: Path, span: ast.Span, scope: Scope) -> None:
        real = candidate.resolve()
        allowed = [folder.resolve(), *(r.resolve() for r in self._roots)]
        if not any(real.is_relative_to(root) for root in allowed):
            raise refuse(
                "outside-roots",
                f"{candidate.name} is a link that points outside the roots",
                scope,
                span,
                hints=("add the folder that it leads to as a root, with -I",),
            )

    def _is_file(self, candidate: Path) -> bool:
        if candidate not in self.states:
            self.states[candidate] = self._files.state(candidate)
        if self._stack:
            self._stack[-1].states[candidate] = self.states[candidate]
        return self._files.is_file(candidate)

    def _file(self, path: Path, name: str | None) -> ModuleInfo:
        key = _real(path)
        # If several files contain modules of one name, the first one found is always used.
        known = self._loaded.get(key) or next((m for m in self._loaded.values() if m.name == name), None)
        if known is not None:
            self._mixed = self._mixed or known.path != str(path)
            if key not in self._loaded and not self._is_copy(path, known):
                self.hidden.append((known, str(path)))
            return known
        again = self._reuse(path, key)
        if again is not None:
            return again
        source = self._files.read(path)
        self.states[path] = file_state(source.digest, key)
        node = self._known_modules.parsed.pop(source, None) or parse_readable(source)
        wanted = name if name is not None else path.stem
        if node.name != wanted:
            raise error_at(
                "module-name",
                f"the file {path.name} holds module {node.name}, not {wanted}",
                source.place(node.span),
                "this module",
                (f"rename the file to {node.name}.tla or the module to {wanted}",),
            )
        # A file may hide a library module.  Its symbols must differ from those of the library.
        origin = f"{node.name} (file)" if node.name in self._library else node.name
        info, reading = self._elaborate(node, source, origin, False)
        self._loaded[key] = info
        if not self._mixed:
            self._known_modules.files[self._place(path)] = info
            states = {**reading.states, path: self.states[path]}
            self._known_modules.needs[info] = _Needs(key, reading.modules, states)
        return info

    def _place(self, path: Path) -> tuple[str, tuple[str, ...]]:
        """The cache key of a module file: its path and the search roots, which determine its dependencies."""
        return str(path), tuple(map(str, self._roots))

    def _reuse(self, path: Path, key: Path) -> ModuleInfo | None:
        """The module in the file ``path`` from an earlier load, if a new load would give the same result.

        It would not if a file has changed, or if this load uses another module for one of the names.
        """
        info = self._known_modules.files.get(self._place(path))
        if info is None or self._mixed:
            return None
        needs = self._known_modules.needs[info]
        if needs.file != key:
            return None
        if any((self.states.get(p) or self._files.state(p)) != state for p, state in needs.states.items()):
            return None
        modules = {**needs.modules, info: key}
        taken = {r.name for r in self._stack} | {m.name for m in self._loaded.values()}
        for module, file in modules.items():
            here = None if file is None else self._loaded.get(file, None if module.name in taken else module)
            if file is not None and here is not module:
                return None
        for module, file in modules.items():
            if file is None:
                self._use(module)
            else:
                self._loaded[file] = module
        self.states.update(needs.states)
        return info

    def _library_module(self, name: str) -> ModuleInfo:
        known = self._from_library.get(name)
        if known is not None:
            self._use(known)
            return known
        text = (
            resources.files("tlaverify.language.library").joinpath(f"{name}.tla").read_text(encoding="utf-8")
        )
        source = Source(self._library[name], text)
        info, _ = self._elaborate(parse_module(source), source, name, True)
        self._from_library[name] = info
        self._use(info)
        return info

    def _use(self, info: ModuleInfo) -> None:
        """Add a library module and its dependencies to the modules of this load."""
        if info.name not in self._used:
            self._used[info.name] = None
            instances = [u.module for u in info.units if isinstance(u, InstanceUnit)]
            for name in (*info.extends, *instances):
                if name in self._from_library:
                    self._use(self._from_library[name])

    def _elaborate(
        self, node: ast.Module, source: Source, origin: str, library: bool
    ) -> tuple[ModuleInfo, _Reading]:
        reading = _Reading(node.name, library)
        self._stack.append(reading)
        try:
            info = with_translation(
                node, source, lambda n: elaborate_module(n, source, self._find, origin, library)
            )
            return info, reading
        finally:
            self._stack.pop()


def _real(path: str | Path) -> Path:
    """The path with links resolved.  Unlike ``Path.resolve``, it accepts a link that leads to itself."""
    return Path(os.path.realpath(path))


def _nowhere(message: str, hints: tuple[str, ...]) -> Diagnostic:
    return Diagnostic("missing-module", message, (Annotation(Place("", 1, 1, 1, 1)),), hints=hints)
