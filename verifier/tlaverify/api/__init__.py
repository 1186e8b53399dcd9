r"""The Python interface: the commands as functions.

Each function takes a path or a ``ModuleText``, prints nothing, and returns a frozen result. Errors in a
module are among the result's ``diagnostics``. A ``Job`` gives the options, receives progress, and cancels.

>>> text = "---- MODULE M ----\nEXTENDS Naturals\nTHEOREM Sum == 1 + 1 = 2 OBVIOUS\n===="
>>> from tlaverify import api
>>> api.check(api.ModuleText("M.tla", text), job=api.Job(api.Options(jobs=1))).verdicts
{'M!Sum': 'proved'}
"""

# Lazy, so that a run from the cache does not load the searches.
lazy from tlaverify.api.checking import CheckResult, check
lazy from tlaverify.api.explaining import ExplainResult, explain
lazy from tlaverify.api.induction import InductiveResult, inductive
lazy from tlaverify.api.inferring import InferResult, infer
lazy from tlaverify.api.job import Job, ModuleText
lazy from tlaverify.api.proving import FoundProof, ProveResult, prove
lazy from tlaverify.api.repairing import repair
lazy from tlaverify.api.trying import TriedProof, TryResult, try_proofs
lazy from tlaverify.search.repair.records import ModuleRepair
lazy from tlaverify.solvers.schedule.cancel import Cancellation
lazy from tlaverify.solvers.schedule.options import Options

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
