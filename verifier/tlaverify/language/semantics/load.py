"""Load a module with all modules that it EXTENDS or INSTANCEs.

A program has one module for each name.  Whichever file names it, it is searched for in TLC's order: in the
main module's folder, in the roots, in the library, and after the end of the main module (ADR 060).
"""

import os
import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cache, lru_cache, partial
from importlib import resources
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, Severity, error_at
from tlaverify.kernel.identity import Identity
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.clashes import COPY
from tlaverify.language.semantics.copies import differences, replace_stubs, with_copies
from tlaverify.language.semantics.depth import MAX_MODULE_CHAIN
from tlaverify.language.semantics.files import DISK, Files, file_state, stays_inside
from tlaverify.language.semantics.modules import elaborate_module
from tlaverify.language.semantics.pluscal import with_translation
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import InstanceUnit, ModuleInfo, Program
from tlaverify.language.semantics.scope import Scope, place_of
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import appended_modules, blank
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import Source

_THEOREM: Final = re.compile(r"\b(THEOREM|LEMMA|PROPOSITION|COROLLARY)\b")
_NAME: Final = re.compile(r"\w*[A-Za-z]\w*", re.ASCII)
_UNREAD: Final = ("fix the module, or move it to a file of its own",)
_RENAME: Final = ("rename or remove one of them",)
_BUILT_IN: Final = frozenset({"Naturals", "Integers", "Sequences"})
"""TLC and tlapm both ignore how a project's module of such a name defines the standard operators."""
_IN_TLC: Final = _BUILT_IN | {
    "Reals",
    "FiniteSets",
    "Bags",
    "RealTime",
    "TLC",
    "TLCExt",
    "Json",
    "Randomization",
    "Toolbox",
}
"""The library modules that TLC finds whatever its class path is."""


class _Reading(Struct, frozen=True):
    """A project's module that is being read, or has been.

    found  for each module that it names, the place of the name and the result of the search.
    """

    name: str
    source: Source
    found: dict[str, tuple[ast.Span, ModuleInfo]] = field(default_factory=dict)


class KnownModules:
    """A cache of modules.  Pass it to all loads of a run or session, so that each module is read only once.

    The meaning of a library module is always the same, because it can use library modules only.  The meaning
    of another module depends on its text and on the modules that are found for the names in it.  So it is
    reused only if the search gives the same modules again.
    For each file, only the last reading is kept.
    parsed  syntax trees of texts that were parsed in advance, until their modules are loaded.
    """

    def __init__(self) -> None:
        self.library: dict[str, ModuleInfo] = {}
        self.files: dict[tuple[Path, tuple[Path, ...]], tuple[str, _Reading, ModuleInfo]] = {}
        self.with_copies = lru_cache(32)(with_copies)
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
                  main module and before the package library.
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
            raise error_at("redefinition", message, module.place, hints=_RENAME)


def own_folders(file: Path) -> tuple[Path, ...]:
    """The folders that are searched first for modules if the file holds the main module.

    The Toolbox copies a specification into ``Spec.toolbox/Model`` before each run.  These copies may be out
    of date, so the folder of the originals comes first.  A snapshot records a past run, and keeps its copies.
    """
    folder = Path(os.path.abspath(file)).parent  # noqa: PTH100 -- links are not followed
    if folder.parent.suffix != ".toolbox" or re.search(r"_SnapShot_\d+$", folder.name):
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


class _Loader:
    """The modules of one call of ``load_module``."""

    def __init__(self, roots: Sequence[Path], known: KnownModules, files: Files) -> None:
        self._roots = tuple(map(Path, roots))
        self._folders = self._roots
        self._files = files
        self._library = library_modules()
        self._known = known
        self._loaded: dict[str, ModuleInfo] = {}
        self._used: dict[str, ModuleInfo] = {}
        self._stack: list[_Reading] = []
        self.states: dict[Path, str] = {}
        self.unread: list[Diagnostic] = []

    def main(self, path_or_name: str | Path) -> ModuleInfo:
        text = str(path_or_name)
        is_path = isinstance(path_or_name, Path) or text.endswith(".tla") or "/" in text
        if path := Path(text) if is_path else self._search(text):
            self._folders = (*own_folders(path), *self._roots)
            return self._file(path)
        if text in self._library:
            return self._library_module(text)
        message = f"there is no module {text} in the roots or the library"
        hints = did_you_mean(text, self._library)
        raise error_at("missing-module", message, Place("", 1, 1, 1, 1), hints=hints)

    def with_appended(self, main: ModuleInfo) -> ModuleInfo:
        """The main module with the later modules of its file: those that it uses or that have theorems."""
        if main.library or main.source.text.count("MODULE") < 2:
            return main

        def appended() -> tuple[ModuleInfo, ...]:
            return tuple(m for m in self._loaded.values() if m.path == main.path and m is not main)

        used = len(appended())
        for name, text in appended_modules(main.source):
            if _THEOREM.search(blank(text).text):
                self._read_unused(name, text, (main, *appended()))
        if not appended():
            return main
        self._loaded[main.name] = replace(main, appended=appended(), before=used)
        return self._loaded[main.name]

    def _read_unused(self, name: str, text: Source, known: Sequence[ModuleInfo]) -> None:
        """Read an appended module that is not in ``known``.

        TLA+ tools ignore text after the first module, so an error here goes to ``unread`` and loading
        continues.
        """
        source = known[0].source
        before = dict(self._loaded)
        line = text.text.count("\n", 0, text.text.index("MODULE")) + 1
        try:
            node = parse_module(text)
            line = node.span.line
            if any(m.name == name and m.node.span.line == line for m in known[1:]):
                return
            if name in {*self._library, *(m.name for top in before.values() for m in top.with_nested)}:
                raise error_at("module-name", "another module has its name", source.place(node.span))
            _refuse_namesakes((*known, self._read_appended(node, source)))
        except DiagnosticError as error:
            self._loaded = before  # forget the modules that only the unreadable one has used
            place = Annotation(Place(source.path, line, 1, line, 1))
            message = f"the theorems of module {name} are not checked: it cannot be read"
            notes = tuple(d.message for d in error.diagnostics[:1])
            severity: Severity = "warning" if name == known[0].name else "error"  # an old copy of the module
            self.unread.append(Diagnostic("unread-module", message, (place,), severity, notes, hints=_UNREAD))

    def by_name(self) -> dict[str, ModuleInfo]:
        """All modules by name; a library module hidden by a file of the same name is ``library:M``."""
        library = {f"library:{name}" if name in self._loaded else name: m for name, m in self._used.items()}
        return self._loaded | library

    def _find(self, name: str, span: ast.Span, scope: Scope) -> ModuleInfo:
        """The module named in the text of ``scope``, recorded as a dependency of the module being read."""
        if scope.library:  # it can use library modules only, because its theorems are about those
            return self._library_module(name)
        info = self._own_module(name, span, scope)
        if info is None and name in self._library:
            info = self._library_with_copies(name, span, scope)
        if info is None:
            known = {module for folder in self._folders for module in self._files.modules(folder)}
            hint = "its folder can be named with -I, or as a root in the configuration"
            hints = did_you_mean(name, {*known, *self._library}) or (hint,)
            above = Path(scope.source.path).parent / ".."
            if self._files.is_file(above / f"{name}.tla"):
                hints = (f"it is in the folder above: add -I {above}",)
            raise scope.refuse("missing-module", f"there is no module {name}", span, *hints)
        self._stack[-1].found[name] = span, info
        return info

    def _own_module(self, name: str, span: ast.Span, scope: Scope) -> ModuleInfo | None:
        """The project's module of this name, if it has one."""
        stack = [reading.name for reading in self._stack]
        if name in stack:
            chain = " -> ".join([*stack[stack.index(name) :], name])
            raise scope.refuse("cyclic-module", f"module {name} depends on itself: {chain}", span)
        if len(stack) > MAX_MODULE_CHAIN:
            message = f"this ends a chain of more than {MAX_MODULE_CHAIN} modules that use each other"
            raise scope.refuse("nesting", message, span, "join some of them")
        path = self._search(name)
        if path is None:
            return None if name in _IN_TLC else self._appended(name)
        if not stays_inside(path, self._folders):
            message = f"{path.name} is a link that points outside the project"
            hint = "add the folder that it leads to as a root, with -I"
            raise scope.refuse("outside-roots", message, span, hint)
        return self._loaded.get(name) or self._file(path)

    def _search(self, name: str) -> Path | None:
        for folder in self._folders:
            path = folder / f"{name}.tla"
            if path not in self.states:  # a missing file counts, too: creating it would change the result
                self.states[path] = self._files.state(path)
            if self._files.is_file(path):
                return path
        return None

    def _appended(self, name: str) -> ModuleInfo | None:
        """The module of this name after the end of a module that is being read.

        TLC looks in the main file only.  But the proof for such a file is in a module that extends it.
        """
        known = self._loaded.get(name)
        for source in (r.source for r in self._stack if r.source.text.count("MODULE") > 1):
            text = next((text for other, text in appended_modules(source) if other == name), None)
            if text is None:
                continue
            if known is None:
                return self._read_appended(parse_module(text), source)
            if known.path != source.path and (node := parse_module(text)) != known.node:
                places = known.place, source.place(node.span)
                raise _two_modules(name, *places, "a program has one module for each name")
            break
        return known

    def _read_appended(self, node: ast.Module, source: Source) -> ModuleInfo:
        info = self._elaborate(node, _Reading(node.name, source))
        if node.name in self._library:
            for ours, own, _ in differences([(self._library_module(node.name), info)]):
                note = f"they differ in `{ours.symbol.name}`, and a tool's library decides which one it reads"
                raise _two_modules(node.name, place_of(own), ours.place, note)
        self._loaded[node.name] = info
        return info

    def _file(self, path: Path) -> ModuleInfo:
        info = self._reuse(path) or self._read(path)
        self._loaded[info.name] = info
        return info

    def _read(self, path: Path) -> ModuleInfo:
        source, name = self._files.read(path), path.stem
        self.states[path] = file_state(source.digest, path.resolve())
        node = self._known.parsed.pop(source, None) or parse_readable(source)
        if node.name != name and not _NAME.fullmatch(name):
            message = f"the file {path.name} holds module {node.name}"
            hint = f"rename the file to {node.name}.tla"
            raise error_at("module-name", message, source.place(node.span), "this module", (hint,))
        if node.name != name and any(other == name for other, _ in appended_modules(source)):
            message = f"module {name} is not the first one in {path.name}"
            hint = f"move {node.name} below the end of {name}, or to a file of its own"
            raise error_at("module-name", message, source.place(node.span), "this comes first", (hint,))
        reading = _Reading(name, source)
        info = self._elaborate(replace(node, name=name), reading)  # as in tlapm, the file's name counts
        if node.name != name:
            info = replace(info, header=node.name)
        self._known.files[self._key_of(path)] = self.states[path], reading, info
        return info

    def _key_of(self, path: Path) -> tuple[Path, tuple[Path, ...]]:
        """A generated proof has the folder of its specification as a root, and should not read it again."""
        return path, tuple(root for root in self._roots if root != path.parent)

    def _reuse(self, path: Path) -> ModuleInfo | None:
        """The module in the file from an earlier load, if a new load would give the same result."""
        if (known := self._known.files.get(self._key_of(path))) is None:
            return None
        state, before, info = known
        if state != (self.states.get(path) or self._files.state(path)):
            return None
        self.states[path] = state
        self._stack.append(_Reading(info.name, info.source))
        try:
            same = all(self._find(name, span, info.scope) is m for name, (span, m) in before.found.items())
        finally:
            self._stack.pop()
        return info if same else None

    def _elaborate(self, node: ast.Module, reading: _Reading) -> ModuleInfo:
        origin = node.name + COPY if node.name in self._library else node.name
        scope = Scope(node.name, reading.source, origin)
        built_in = self._library_module(node.name) if node.name in _BUILT_IN else None
        if node.name == "Apalache":
            node = replace_stubs(node, self._library_module(node.name).node)
        self._stack.append(reading)
        try:
            elaborate = partial(elaborate_module, scope=scope, find=self._find, built_in=built_in)
            return with_translation(node, reading.source, elaborate)
        finally:
            self._stack.pop()

    def _library_with_copies(self, name: str, span: ast.Span, scope: Scope) -> ModuleInfo:
        """A library module, with the project's copies of the modules that it uses."""
        info = self._library_module(name)
        # A project's module may build on a library module that uses the original of its name.
        skipped = {name, *(reading.name for reading in self._stack)}
        originals = (m for m in self._dependencies(info).values() if m.name not in skipped)
        copies = tuple((m, own) for m in originals if (own := self._own_module(m.name, span, scope)))
        return self._known.with_copies(info, copies) if copies else info

    def _library_module(self, name: str) -> ModuleInfo:
        if name not in self._known.library:
            file = resources.files("tlaverify.language.library").joinpath(f"{name}.tla")
            source = Source(self._library[name], file.read_text(encoding="utf-8"))
            node = parse_module(source)
            scope = Scope(node.name, source, name, library=True)
            self._known.library[name] = elaborate_module(node, scope, self._find)
        if name not in self._used:
            self._used |= self._dependencies(self._known.library[name])
        return self._used[name]

    def _dependencies(self, info: ModuleInfo) -> dict[str, ModuleInfo]:
        """A library module and all that it uses, each after those that it uses."""
        found: dict[str, ModuleInfo] = {}
        for name in (*info.extends, *(u.module for u in info.units if isinstance(u, InstanceUnit))):
            if name not in found:
                found |= self._dependencies(self._known.library[name])
        return found | {info.name: info}


def _two_modules(name: str, first: Place | None, second: Place | None, note: str) -> DiagnosticError:
    marks = tuple(map(Annotation, filter(None, (first, second)), ("this one", "and this one")))
    message = f"two different modules are called {name}"
    return DiagnosticError([Diagnostic("module-name", message, marks, notes=(note,), hints=_RENAME)])
