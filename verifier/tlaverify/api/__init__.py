r"""The Python interface: the commands as functions.

Each function takes a path or a ``ModuleText``, prints nothing, and returns a frozen result. Errors in a
module are among the result's ``diagnostics``. A ``Job`` gives the options, receives progress, and cancels.

>>> text = "---- MODULE M ----\nEXTENDS Naturals\nTHEOREM Sum == 1 + 1 = 2 OBVIOUS\n===="
>>> from tlaverify import api
>>> api.check(api.ModuleText("M.tla", text), job=api.Job(api.Options(jobs=1))).verdicts
{'M!Sum': 'proved'}
"""

from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tlaverify.api.checking import CheckResult as CheckResult
    from tlaverify.api.checking import check as check
    from tlaverify.api.explaining import ExplainResult as ExplainResult
    from tlaverify.api.explaining import explain as explain
    from tlaverify.api.induction import InductiveResult as InductiveResult
    from tlaverify.api.induction import inductive as inductive
    from tlaverify.api.inferring import InferResult as InferResult
    from tlaverify.api.inferring import infer as infer
    from tlaverify.api.job import Job as Job
    from tlaverify.api.job import ModuleText as ModuleText
    from tlaverify.api.proving import FoundProof as FoundProof
    from tlaverify.api.proving import ProveResult as ProveResult
    from tlaverify.api.proving import prove as prove
    from tlaverify.api.repairing import repair as repair
    from tlaverify.api.trying import TriedProof as TriedProof
    from tlaverify.api.trying import TryResult as TryResult
    from tlaverify.api.trying import try_proofs as try_proofs
    from tlaverify.search.repair.run import ModuleRepair as ModuleRepair
    from tlaverify.solvers.schedule.cancel import Cancellation as Cancellation
    from tlaverify.solvers.schedule.options import Options as Options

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
__all__ = [name for names in _HOMES.values() for name in names]

if not TYPE_CHECKING:

    def __getattr__(name):
        """Import on first use, so that a run from the cache does not load the searches."""
        for home, names in _HOMES.items():
            if name in names:
                return getattr(import_module(f"tlaverify.{home}"), name)
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
