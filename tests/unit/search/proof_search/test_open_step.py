"""The facts that the search for an open step may cite."""

from pathlib import Path

import pytest

from tlaverify.check.proofs.draft import lines
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import proof_contexts
from tlaverify.search.proof_search.open_step import prove_step
from tlaverify.search.proof_search.prover import BudgetedProver
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

MODULE = """---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME N = 3
LEMMA Named == N = 3 BY N = 3
THEOREM Large == N > 2
===="""


@pytest.mark.parametrize("unproved", [set(), {"Named"}])
def test_a_lemma_that_names_an_assumption_is_cited_only_if_it_is_proved(
    tmp_path: Path, unproved: set[str]
) -> None:
    (tmp_path / "M.tla").write_text(MODULE, encoding="utf-8")
    program, options = load_module(tmp_path / "M.tla"), Options(jobs=1)
    *_, theorem = proof_contexts(program.main)
    with WorkerPool(options) as pool:
        prover = BudgetedProver(options, pool, 1.0)
        proof = prove_step(program, theorem, theorem.id, prover, depth=0, unproved=unproved)
    cited = proof is not None and "Named" in "".join(lines(proof))
    assert cited == (not unproved)
