"""A trial asks each query as soon as it is written, and proves no more than an ordinary run."""

from pathlib import Path

import pytest

from tlaverify.encodings.encode import encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Query
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run

MODULE = r"""---- MODULE Cases ----
EXTENDS Integers
VARIABLE x
THEOREM x \in Nat /\ (x' = x + 1 \/ x' = x + 2 \/ x' = x + 3) => x' \in Nat OBVIOUS
THEOREM x \in Nat /\ (x' = x - 1 \/ x' = x + 2 \/ x' = x + 3) => x' \in Nat OBVIOUS
THEOREM x \in Nat /\ (x' = x + 1 \/ x' = x + 2 \/ x' = x - 3) => x' \in Nat OBVIOUS
====
"""


@pytest.fixture
def obligations(tmp_path: Path) -> list[Obligation]:
    (tmp_path / "Cases.tla").write_text(MODULE, encoding="utf-8")
    program = load_module(tmp_path / "Cases.tla")
    return [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]


def test_an_early_failure_saves_work_and_a_late_one_is_noticed(obligations: list[Obligation]) -> None:
    ordinary = run(obligations, Options(jobs=1, portfolio="probe")).results
    trial = run(obligations, Options(jobs=1, portfolio="probe", trial=True)).results
    assert [r.proved for r in trial] == [r.proved for r in ordinary] == [True, False, False]
    assert [a.digest for a in trial[0].attempts] == [a.digest for a in ordinary[0].attempts]
    assert trial[1].work < ordinary[1].work


def test_an_abandoned_encoding_loses_no_case_later(obligations: list[Obligation]) -> None:
    def abandon(query: Query) -> None:
        assert not query.exact
        raise InterruptedError

    with pytest.raises(InterruptedError):
        encode(obligations[2], "typed-def", on_query=abandon)
    assert len(encode(obligations[2], "typed-def")) == 3
