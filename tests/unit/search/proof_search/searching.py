"""Search for the proof of a theorem in a text."""

import os
from pathlib import Path

from tlaverify import api
from tlaverify.check.proofs.draft import lines
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import proof_contexts
from tlaverify.search.proof_search.find import find_proof
from tlaverify.search.proof_search.prover import BudgetedProver
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.worker_pool import WorkerPool

BUDGET = float(os.environ.get("TLAVERIFY_SEARCH_BUDGET", "8"))
"""Nominal seconds for a theorem; ``bench/long_tests.py`` gives them 20, for what must not be proved."""
SMALL_BUDGET = float(os.environ.get("TLAVERIFY_SEARCH_BUDGET", "4"))
EASY = {"Census", "Equal", "Finite", "Inductive", "Naming"}
"""The small budget suffices for the true theorems of these modules.  Their false twins use up any budget."""


def found(path: Path, name: str, answers: SqliteCache) -> tuple[str, bool]:
    """The proof found for a theorem, and whether all of it is proved by the default portfolio."""
    theorem = next(t for t in proof_contexts(load_module(path).main) if t.id == f"{path.stem}!{name}")
    options, budget = Options(jobs=1), SMALL_BUDGET if path.stem in EASY else BUDGET
    with WorkerPool(options) as pool:
        attempt = find_proof(theorem, BudgetedProver(options, pool, budget, answers))
        made = obligations_of_draft(theorem, attempt.draft)
        proved = all(r.proved for r in run_or_raise(made, options, answers, pool))
    assert proved == (not attempt.open(theorem.id))
    return "\n".join(lines(attempt.draft)), proved


def is_proved_by_whole_search(path: Path, name: str) -> bool:
    """Whether ``verify prove`` finds a proof.  Unlike ``found``, it also searches in ``properties/``."""
    (proof,) = api.prove(path, name, job=api.Job(Options(jobs=1))).proofs
    return proof.confirmed
