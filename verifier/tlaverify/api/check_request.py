"""How proofs and models are to be checked.  A cached run imports this, but not the exploration."""

import os
from collections.abc import Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.check.session.selection.project import Project
from tlaverify.models.modelcheck.resources import Simulation
from tlaverify.solvers.schedule.options import Options


class ModelTask(Struct, frozen=True):
    """What ``verify check`` is to do with a model.  By default, it explores until every check is settled.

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


class CheckRequest(Struct, frozen=True):
    """``options`` are for the solvers; the explorations use their jobs, memory and cluster.

    confirm        whether another solver or encoding proves each obligation again.
    confirm_tlapm  whether tlapm does.
    strict         whether a proof counts as incomplete if it is unconfirmed, or its premise in doubt.
    advise         whether to look for missing citations and false theorems.
    reuse_models   whether the cache may answer a model.  It knows only saved texts, and keeps no states.
    checkpoints    the folder for those of long explorations; None for none.
    width          the width of the tables and traces of models.
    """

    options: Options
    task: ModelTask
    confirm: bool = False
    confirm_tlapm: bool = False
    strict: bool = False
    advise: bool = False
    reuse_models: bool = True
    checkpoints: Path | None = None
    width: int = 96
