r"""The Python interface: the commands as functions.

Each function takes a path or a ``ModuleText``, prints nothing, and returns a frozen result. Errors in a
module are among the result's ``diagnostics``. A ``Job`` gives the options, receives progress, and cancels.

>>> text = "---- MODULE M ----\nEXTENDS Naturals\nTHEOREM Sum == 1 + 1 = 2 OBVIOUS\n===="
>>> from tlaverify import api
>>> api.check(api.ModuleText("M.tla", text), job=api.Job(api.Options(jobs=1))).verdicts
{'M!Sum': 'proved'}
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tlaverify.api.checking import CheckResult, check
    from tlaverify.api.explaining import ExplainResult, explain
    from tlaverify.api.induction import InductiveResult, inductive
    from tlaverify.api.inferring import InferResult, infer
    from tlaverify.api.job import Job, ModuleText
    from tlaverify.api.proving import FoundProof, ProveResult, prove
    from tlaverify.api.repairing import repair
    from tlaverify.api.trying import TriedProof, TryResult, try_proofs
    from tlaverify.search.repair.run import ModuleRepair
    from tlaverify.solvers.schedule.cancel import Cancellation
    from tlaverify.solvers.schedule.options import Options

__all__ = [
    "Cancellation",
    "CheckResult",
    "ExplainResult",
    "FoundProof",
    "InductiveResult",
    "InferResult",
    "Job",
    "ModuleRepair",
    "ModuleText",
    "Options",
    "ProveResult",
    "TriedProof",
    "TryResult",
    "check",
    "explain",
    "inductive",
    "infer",
    "prove",
    "repair",
    "try_proofs",
]

_HOMES = {
    "api.checking": ("CheckResult", "check"),
    "api.explaining": ("ExplainResult", "explain"),
    "api.induction": ("InductiveResult", "inductive"),
    "api.inferring": ("InferResult", "infer"),
    "api.job": ("Job", "ModuleText"),
    "api.proving": ("FoundProof", "ProveResult", "prove"),
    "api.repairing": ("repair",),
    "api.trying": ("TriedProof", "TryResult", "try_proofs"),
    "search.repair.run": ("ModuleRepair",),
    "solvers.schedule.cancel": ("Cancellation",),
    "solvers.schedule.options": ("Options",),
}

if not TYPE_CHECKING:

    def __getattr__(name):
        """Import on first use, so that a run from the cache does not load the searches."""
        for home, names in _HOMES.items():
            if name in names:
                return getattr(import_module(f"tlaverify.{home}"), name)
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
