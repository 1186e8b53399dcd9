"""Find the module files that the selectors name."""

import re
from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import Path

from msgspec import Struct, field

from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.selectors import IdSelector, LineSelector, PathSelector, Selector
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, warn_of
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.files import DISK, expand_pattern, named_path, stays_inside, walk_files
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.models.states.tlc.find import linked_folders, used_modules
from tlaverify.models.states.tlc.project import include_folders


class ModuleFile(Struct):
    """A module's file with the selectors that lead to it.

    whole      whether a file or folder selector matches the module, which selects all its theorems.
    roots      the folders that are searched for the modules it EXTENDS or INSTANCEs, after its own folder.
    selectors  the selectors of parts of the module.
    """

    path: Path
    whole: bool = False
    roots: list[Path] = field(default_factory=list)
    selectors: list[LineSelector | IdSelector] = field(default_factory=list)


class ModuleFiles(Struct):
    """The selected files and any problems.  Files are in selector order, and sorted within a folder."""

    files: list[ModuleFile] = field(default_factory=list)
    diagnostics: list[Diagnostic] = field(default_factory=list)
    unmatched: list[str] = field(default_factory=list)
    modules: frozenset[str] = frozenset()  # the names of all modules, if a selector matches none


def find_modules(selectors: Sequence[Selector], folders: Folders) -> ModuleFiles:
    """The files that ``selectors`` lead to; without selectors, those in the configured paths, or else in the
    working directory.  If both files and ids are given, ids are sought in the files."""
    finder = _Finder(folders)
    files = [s for s in selectors if isinstance(s, PathSelector) and Path(s.text).is_file()]
    named = [s for s in selectors if isinstance(s, IdSelector)]
    if files and named:
        for path in (Path(s.text) for s in files):
            finder.add(path, path.parent).selectors += [IdSelector(s.text, within=True) for s in named]
        selectors = [s for s in selectors if s not in files and s not in named]
    if not selectors and not finder.found.files:
        for place in folders.paths or (Path(),):
            finder.whole(str(place), place)
        return finder.found
    for selector in selectors:
        match selector:
            case PathSelector():
                finder.whole(selector.text, Path(selector.text))
            case LineSelector():
                path = Path(selector.path)
                finder.add(path, path.parent).selectors.append(selector)
            case IdSelector():
                finder.by_id(selector)
    return finder.found


class _Finder:
    def __init__(self, folders: Folders) -> None:
        self._folders = folders
        self.found = ModuleFiles()
        self._by_path: dict[Path, ModuleFile] = {}

    def add(self, path: Path, root: Path) -> ModuleFile:
        key = path.resolve()
        file = self._by_path.get(key)
        if file is None:
            file = self._by_path[key] = ModuleFile(path, roots=[*self._folders.roots, *include_folders(path)])
            self.found.files.append(file)
        elif named_path(path) != named_path(file.path) and _neighbours(path) != _neighbours(file.path):
            self.found.diagnostics.append(_two_readings(path, file.path))
        if root not in file.roots:
            file.roots.append(root)
        return file

    def whole(self, text: str, path: Path) -> None:
        """Apply a path selector: a file, a folder or a pattern."""
        if path.is_dir():
            for file in self.below(path):
                self.add(file, path).whole = True
            self.found.diagnostics += map(_not_followed, linked_folders(path))
            return
        files = [path]  # a missing file is reported when it is read
        if not path.exists() and any(c in text for c in "*?["):
            files = [Path(hit) for hit in expand_pattern(text) if hit.endswith(".tla")]
        if not files:
            self.found.unmatched.append(text)
        for file in files:
            self.add(file, file.parent).whole = True

    def below(self, folder: Path) -> Iterator[Path]:
        """The module files below a folder, without hidden folders and links that leave the project."""
        for file in walk_files(folder, (".tla",)):
            if file.is_symlink() and not stays_inside(file, (folder,)):
                self.found.diagnostics.append(_outside(file))
            else:
                yield file

    def by_id(self, selector: IdSelector) -> None:
        """Find the files of a module by the file's name, or else by the text (a nested module, a theorem)."""
        modules = self.known
        fits = [(f, top) for f, top in modules if _fits(f.stem, selector)]
        if not fits and not selector.pattern:
            fits = [(f, top) for f, top in modules if _declares(f, "MODULE", selector.module)]
        if not fits and not selector.pattern:
            keywords = "THEOREM|LEMMA|PROPOSITION|COROLLARY"
            fits = [(f, top) for f, top in modules if _declares(f, keywords, selector.module)]
            selector = IdSelector(selector.text, within=True)
        for file, top in fits:
            self.add(file, top).selectors.append(selector)
        if not fits:
            self.found.unmatched.append(selector.text)
            self.found.modules = frozenset(f.stem for f, _ in modules)

    @cached_property
    def known(self) -> list[tuple[Path, Path]]:
        """All module files below the configured paths, or else below the working directory."""
        files: list[tuple[Path, Path]] = []
        for path in self._folders.paths or (Path(),):
            if path.is_dir():
                files.extend((file, path) for file in self.below(path))
            else:
                files.append((path, path.parent))
        return files


def _fits(name: str, selector: IdSelector) -> bool:
    if not selector.pattern:
        return name == selector.module
    # "*" also matches "!", so a pattern without "!" may match in any module.
    pattern = selector.module if "!" in selector.text else f"{selector.module}*"
    return fnmatchcase(name, pattern.replace("[", "[[]"))


def _declares(file: Path, keywords: str, name: str) -> bool:
    text = read_text(file) if DISK.is_file(file) else ""
    return re.search(rf"\b(?:{keywords})\s+{re.escape(name)}\b", text) is not None


def _neighbours(module: Path) -> list[str]:
    """The digests of the files beside the module that it uses."""
    return [DISK.state(file).partition(" ")[0] for file in used_modules(module)]


def _two_readings(path: Path, other: Path) -> Diagnostic:
    message = f"{path} was not checked: it is the same file as {other}, but uses other modules"
    place = Annotation(Place(str(path), 1, 1, 1, 1))
    return Diagnostic("module-name", message, (place,), hints=("check each folder with its own command",))


def _not_followed(link: Path) -> Diagnostic:
    message = f"{link} was not searched, because it is a link to another folder"
    return warn_of("unread-module", message, hint="name it on the command line")


def _outside(file: Path) -> Diagnostic:
    return Diagnostic(
        "outside-roots",
        f"{file} links outside the project: {file.resolve()}",
        (Annotation(Place(str(file), 1, 1, 1, 1)),),
        hints=("name the file itself on the command line",),
    )


def unmatched_diagnostics(texts: Iterable[str], names: Iterable[str]) -> list[Diagnostic]:
    """An error for each selector that selects nothing.  ``names`` are the possible names, for suggestions."""
    known = sorted(set(names))
    return [
        Diagnostic(
            "nothing-selected",
            f"nothing matches {text!r}",
            hints=(
                *did_you_mean(text, known),
                "verify check --list prints all ids; "
                "select by MODULE!THEOREM!<1>2, FILE, FILE:LINE or a * pattern",
            ),
        )
        for text in texts
    ]
