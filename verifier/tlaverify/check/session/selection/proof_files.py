"""Guess which files prove the theorems that a module only states.  ``selection.cited`` checks each guess."""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from itertools import takewhile
from pathlib import Path
from typing import Final

from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.files import stays_inside

_THEOREM: Final = re.compile(r"\b(?:THEOREM|LEMMA|PROPOSITION|COROLLARY)\s+(\w+)\b(?!\s*=>)")
_IMPORTS: Final = re.compile(r"\b(?:EXTENDS|INSTANCE)\s+((?:\w+\s*,\s*)*\w+)")
_PROOF: Final = re.compile(r"\b(?:BY|OBVIOUS)\b")


class ProofFiles:
    """Searches folders, and the ``selected`` files.  It reads each file once, without a parser."""

    def __init__(self, selected: Iterable[Path]) -> None:
        self._selected: Final = tuple(selected)
        self._names: Final = cache(_names_in)
        self._files: Final = cache(_files_in)

    def candidates(self, path: Path, roots: Sequence[Path], theorem: str) -> Iterator[Path]:
        """The files with proofs that name the theorem or its module in ``path``, the likeliest first."""
        near = (file for folder in (path.parent, *roots) for file in self._files(folder))
        files = list(dict.fromkeys((*near, *self._selected)))
        files.sort(key=lambda file: -sum(takewhile(bool, map(str.__eq__, file.stem, path.stem))))
        files.sort(key=lambda file: not file.stem.lower().startswith(f"{path.stem}_proof".lower()))
        for file in files:
            names = self._names(file)
            if names is not None and (file.stem.startswith(path.stem) or names & {theorem, path.stem}):
                yield file


def is_meant_for(file: Path, name: str, stating: Path, stated: str) -> bool:
    """Whether the names suggest that a theorem of ``file`` proves the stated one."""
    is_for_proofs = file.stem.startswith(stating.stem) or "proof" in file.stem.lower()
    return is_for_proofs or name == stated or name.startswith("line ")


def _files_in(folder: Path) -> list[Path]:
    return [f for f in sorted(folder.glob("*.tla")) if not f.is_symlink() or stays_inside(f, (folder,))]


def _names_in(file: Path) -> frozenset[str] | None:
    """The file's theorems and, for a file called proof, its imports; None if it has no proof."""
    with suppress(OSError):
        if file.is_file() and _PROOF.search(text := read_text(file)):
            imported = re.findall(r"\w+", " ".join(_IMPORTS.findall(text)))
            return frozenset((*_THEOREM.findall(text), *(imported if "proof" in file.stem.lower() else ())))
    return None
