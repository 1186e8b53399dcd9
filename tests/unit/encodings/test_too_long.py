"""What has few parts can have any length when it is written out: that ends an encoding, not the machine."""

import tracemalloc
from pathlib import Path

import pytest

from tlaverify.encodings import smt
from tlaverify.encodings.encode import NotApplicable, encode
from tlaverify.encodings.smt import U
from tlaverify.encodings.statement import MAX_TEXT, TooLong, text
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Proved, Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run

pytestmark = pytest.mark.mostly_slow(5)

DOUBLINGS = 60


def test_an_expression_that_shares_its_parts() -> None:
    e = smt.app("a", (), U)
    for _ in range(DOUBLINGS):
        e = smt.app("f", (e, e), U)
    with pytest.raises(TooLong, match="million characters"):
        text(e)


def test_a_text_that_grows_slowly_is_refused_before_it_is_written() -> None:
    part = e = smt.app("a" * 20_000, (), U)
    for _ in range(410):
        e = smt.app("f", (e, part), U)
    tracemalloc.start()
    try:
        with pytest.raises(TooLong):
            text(e)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < MAX_TEXT


@pytest.fixture
def obligation(tmp_path: Path) -> Obligation:
    lets = "\n".join(f"  a{n + 1} == <<a{n}, a{n}>>" for n in range(DOUBLINGS))
    path = tmp_path / "Twice.tla"
    theorem = f"THEOREM ASSUME NEW a0 PROVE LET\n{lets}\n  IN a{DOUBLINGS} # a0\nOBVIOUS"
    path.write_text(f"---- MODULE Twice ----\n{theorem}\n====\n", encoding="utf-8")
    program = load_module(path)
    ((only,),) = (t.obligations for t in obligations_of(program.main, program))
    return only


def test_definitions_that_use_one_another_twice(obligation: Obligation) -> None:
    with pytest.raises(NotApplicable, match="more than a million subterms"):
        encode(obligation, "typed-def")


@pytest.mark.parametrize(("budget", "tried"), [(0.1, 4), (1.0, 6)])
def test_failed_encodings_use_up_the_budget(obligation: Obligation, budget: float, tried: int) -> None:
    (result,) = run([obligation], Options(jobs=1, budget=budget)).results
    assert isinstance(result.verdict, Unknown)
    assert "more than a million subterms" in result.verdict.reason
    encodings = [attempt.encoding for attempt in result.attempts]
    assert len(encodings) == tried
    assert {"typed-def", "uninterpreted", "typed-split"} <= set(encodings)


def test_a_numeric_goal_is_proved_beside_a_fact_that_is_too_large(tmp_path: Path) -> None:
    name = "c" * 1200
    lets = "\n".join(f"  a{n + 1} == <<a{n}, a{n}>>" for n in range(13))
    path = tmp_path / "Parity.tla"
    path.write_text(
        f"---- MODULE Parity ----\nEXTENDS Integers\nCONSTANT F(_), {name}\n"
        f"Large == LET a0 == {name}\n{lets}\n  IN F(a13)\n"
        "THEOREM ASSUME Large PROVE \\A k \\in Nat : \\E m \\in Nat : k = 2*m \\/ k = 2*m + 1\n"
        "BY DEF Large\n====\n",
        encoding="utf-8",
    )
    program = load_module(path)
    (theorem,) = obligations_of(program.main, program)
    (result,) = run(theorem.obligations, Options(jobs=1)).results
    assert isinstance(result.verdict, Proved)


def test_an_encoding_that_no_longer_exists_does_not_apply(tmp_path: Path) -> None:
    """A user's portfolio may still name it."""
    (file := tmp_path / "M.tla").write_text("---- MODULE M ----\nTHEOREM T == TRUE\nOBVIOUS\n====\n")
    program = load_module(file)
    (theorem,) = obligations_of(program.main, program)
    with pytest.raises(NotApplicable, match="no encoding untyped-horizon"):
        encode(theorem.obligations[0], "untyped-horizon")
