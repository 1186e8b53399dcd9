"""The builds and the commands that ``against.py`` compares."""

import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from processes import Cost


@dataclass(frozen=True)
class Build:
    """A revision that can be run."""

    commit: str
    folder: Path

    @property
    def python(self) -> str:
        own = "Scripts/python.exe" if sys.platform == "win32" else "bin/python"
        return str(self.folder / ".venv" / own)

    def verify(self, *arguments: object) -> list[str]:
        """The installed command."""
        return [str(Path(self.python).with_name("verify")), *map(str, arguments)]


@dataclass(frozen=True)
class Row:
    """A command that is measured.

    aims  by measure ("CPU s", "wall s", ...) the greatest ratio to the other revision.
    run   measures it once; the number is different in each round.
    """

    name: str
    aims: dict[str, float]
    run: Callable[[Build, int], dict[str, float]]
    long: bool = False


def figures_of(cost: Cost) -> dict[str, float]:
    return {"CPU s": cost.cpu, "wall s": cost.wall}
