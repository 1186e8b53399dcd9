"""A false obligation ends with its counterexample; the expensive passes are not run for it."""

from itertools import takewhile

import pytest

from tlaverify.explain.refute import Refutation
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Proved, Refuted, Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.portfolio import load_portfolio
from tlaverify.solvers.schedule.run import run

pytestmark = pytest.mark.slow

MODULE = """---- MODULE M ----
EXTENDS Integers
CONSTANT Low
ASSUME LowInt == Low \\in Int
VARIABLE x
Inv == x \\in Int /\\ x >= Low
Up == x' = x + 1
Down == x' = x - 1
THEOREM Kept == Inv /\\ Up => Inv'
  BY LowInt DEF Inv, Up
THEOREM Broken == Inv /\\ Down => Inv'
  BY LowInt DEF Inv, Down
THEOREM Hidden == Inv /\\ Up => Inv'
  BY LowInt DEF Inv
THEOREM Image == ASSUME NEW S, NEW f \\in [S -> S], NEW e \\in S PROVE f[e] \\in S
  OBVIOUS
====
"""

REFUTER = "tlaverify.explain.refute:refute"
CHEAP = {p.name for p in takewhile(lambda p: p.kind != "finite", load_portfolio("default").passes)}


@pytest.fixture(scope="module")
def obligations(tmp_path_factory: pytest.TempPathFactory) -> list[Obligation]:
    file = tmp_path_factory.mktemp("false") / "M.tla"
    file.write_text(MODULE, encoding="utf-8")
    program = load_module(file)
    return [o for t in obligations_of(program.main, program) for o in t.obligations]


def test_a_counterexample_ends_the_passes(obligations: list[Obligation]) -> None:
    kept, broken, hidden = run(obligations[:3], Options(jobs=1, refuter=REFUTER)).results
    assert isinstance(kept.verdict, Proved)
    assert isinstance(broken.verdict, Refuted)
    assert isinstance(broken.verdict.counterexample, Refutation)
    assert {a.name for a in broken.attempts} <= CHEAP
    # true, but not from what is cited: no counterexample, so all passes are tried, in vain
    assert isinstance(hidden.verdict, Unknown)
    assert not {a.name for a in hidden.attempts} <= CHEAP


def test_without_a_refuter_nothing_is_refuted(obligations: list[Obligation]) -> None:
    (broken,) = run(obligations[1:2], Options(jobs=1)).results
    assert isinstance(broken.verdict, Unknown)
    assert not {a.name for a in broken.attempts} <= CHEAP


def test_cvc5_alone_tries_its_passes_before_the_search(obligations: list[Obligation]) -> None:
    """The search took 90 s for the true steps of Paxos, which cvc5 proves in one."""
    options = Options(jobs=1, solvers=("cvc5",), refuter="builtins:id")  # this "refutes" everything
    (true,) = run(obligations[3:], options).results
    assert isinstance(true.verdict, Proved)
    assert true.attempts[-1].name == "typed cvc5"
    (broken,) = run(obligations[1:2], Options(jobs=1, solvers=("cvc5",), refuter=REFUTER)).results
    assert isinstance(broken.verdict, Refuted)


def test_one_encoding_alone_keeps_its_long_passes_behind_the_search(obligations: list[Obligation]) -> None:
    (broken,) = run(obligations[1:2], Options(jobs=1, encodings=("untyped",), refuter=REFUTER)).results
    assert isinstance(broken.verdict, Refuted)
    assert {a.name for a in broken.attempts} <= CHEAP
