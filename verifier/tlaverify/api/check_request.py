"""How proofs and models are to be checked."""

from __future__ import annotations

from pathlib import Path

from msgspec import Struct

from tlaverify.api.model_task import ModelTask
from tlaverify.solvers.schedule.options import Options


class CheckRequest(Struct, frozen=True):
    """``options`` are for the solvers; the explorations use their jobs, memory and cluster.

    confirm        whether another solver or encoding proves each obligation again.
    confirm_tlapm  whether tlapm does.
    strict         whether an unconfirmed proof counts as incomplete.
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
