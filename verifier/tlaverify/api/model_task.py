"""What ``verify check`` is to do with a model.  A cached run imports this, but not the exploration."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.check.session.selection.project import Project
from tlaverify.models.modelcheck.resources import Simulation


class ModelTask(Struct, frozen=True):
    """By default, explore until every check is settled.

    max_states  as in ``Exploration.finish``.
    fail_fast   whether to stop soon after the first violation.
    simulation  random behaviours to check instead of all states.
    reach       predicates, as text, that replace the model's checks.  Each needs a behaviour that reaches it.
    symbolic_depth  the number of steps that a solver searches instead; None to list states.
    """

    max_states: int | None
    fail_fast: bool = False
    simulation: Simulation | None = None
    reach: tuple[str, ...] = ()
    symbolic_depth: int | None = None


def roots_beside(file: Path, project: Project, roots: Sequence[Path]) -> Sequence[Path]:
    """The roots of a module of the project in the file's folder, or else ``roots``."""
    folder = Path(os.path.realpath(file)).parent
    return next((m.roots for m in project.modules if Path(os.path.realpath(m.path)).parent == folder), roots)
