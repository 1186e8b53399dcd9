"""The folders and archives in which an editor looks for modules."""

import zipfile
from collections.abc import Sequence
from pathlib import Path
from tempfile import mkdtemp
from typing import Final
from urllib.parse import unquote

from tlaverify.kernel.writing import write_atomically
from tlaverify.language.semantics.load import library_modules

OWN_MODULES: Final = (
    "Apalache",
    "BagsTheorems",
    "FiniteSetTheorems",
    "NaturalsInduction",
    "Option",
    "Quorum",
    "QuorumTheorems",
    "SequenceTheorems",
    "Sets",
    "TLAPS",
    "Variants",
    "WellFoundedInduction",
)
"""Modules of the package library that neither TLC nor the community modules contain."""


def own_modules(folder: Path) -> Path:
    """Copy ``OWN_MODULES`` to ``folder``, for an editor's parser and model checker, and return the folder.

    Other modules of the library are left out.  They would hide TLC's own versions, which TLC can execute.
    """
    folder.mkdir(parents=True, exist_ok=True)
    known = library_modules()
    for name in OWN_MODULES:
        Path(known[name]).copy(folder / f"{name}.tla")
    return folder


class SearchPaths:
    """Converts an editor's search paths to folders.

    folder  the folder for copies; the caller removes it.
    """

    def __init__(self, folder: Path) -> None:
        self._folder: Final = folder
        self._made: Final[dict[str, Path]] = {}

    def folders(self, paths: Sequence[str]) -> tuple[Path, ...]:
        """Folders with the modules of ``paths``.

        A path is a folder, or an archive such as ``jarfile:/a/x.jar!/inner``, also with ``jar:file:`` or
        ``jar:``.

        Missing paths are left out, and so are modules that the package library contains.
        """
        for text in paths:
            if text not in self._made and (made := self._folder_of(text)):
                self._made[text] = made
        return tuple(dict.fromkeys(self._made[text] for text in paths if text in self._made))

    def _folder_of(self, text: str) -> Path | None:
        known = library_modules()
        for prefix in ("jarfile:", "jar:file:", "jar:"):
            if text.startswith(prefix):
                archive, _, inner = text.removeprefix(prefix).partition("!")
                return self._unpack_archive(Path(unquote(archive)), inner.strip("/"), set(known))
        folder = Path(unquote(text.removeprefix("file://")))
        if not folder.is_dir():
            return None
        own = [f for f in folder.glob("*.tla") if f.stem not in known]
        if len(own) == len([*folder.glob("*.tla")]):
            return folder
        out = Path(mkdtemp(dir=self._folder))
        for file in own:
            file.copy_into(out)
        return out

    def _unpack_archive(self, archive: Path, inner: str, known: set[str]) -> Path | None:
        try:
            with zipfile.ZipFile(archive) as opened:
                out = Path(mkdtemp(dir=self._folder))
                for name in opened.namelist():
                    folder, _, file = name.rpartition("/")
                    module = file.removesuffix(".tla")
                    if folder == inner and module != file and module.isidentifier() and module not in known:
                        write_atomically(out / file, opened.read(name))
                return out
        except OSError, zipfile.BadZipFile, RuntimeError:
            return None
