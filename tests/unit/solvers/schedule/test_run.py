"""Verdicts, their order, and that no failure of one obligation stops, or proves, another."""

import os
import signal
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.kernel.hypotheses import theorem
from tlaverify.kernel.sequent import Definition, Obligation
from tlaverify.kernel.term import Kind, Num, Str, Symbol, Term, builtin
from tlaverify.kernel.verdict import Answer, Error, Omitted, Proved, Unknown
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.record import is_reproducible
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run

pytestmark = pytest.mark.mostly_slow(11)

Make = Callable[..., Obligation]
Settings = Callable[..., Options]

FAKE = Path(__file__).parents[1] / "fake_solver.py"


def test_verdicts_in_the_order_given(obligation: Make, options: Settings, diverges: str) -> None:
    goals = [
        diverges,
        "smt: (assert false)",
        "none",
        "smt: (assert true)",
        "raise",
        "only beta: (assert false)",
        "empty",
        "smt: (assert (",
    ]
    seen: list[str] = []
    outcome = run(
        [obligation(goal, f"o{n}") for n, goal in enumerate(goals)], options(), lambda r: seen.append(r.id)
    )
    assert [r.id for r in outcome.results] == [f"o{n}" for n in range(len(goals))]
    assert sorted(seen) == [r.id for r in outcome.results]
    verdicts = [r.verdict for r in outcome.results]
    assert [type(v) for v in verdicts] == [Unknown, Proved, Unknown, Unknown, Error, Proved, Error, Error]
    assert not outcome.interrupted and not outcome.stopped and outcome.restarts == 0
    assert isinstance(verdicts[0], Unknown) and "resource budget used up" in verdicts[0].reason
    assert isinstance(verdicts[2], Unknown) and "nothing applies" in verdicts[2].reason
    assert isinstance(verdicts[3], Unknown) and "not checked" in verdicts[3].reason
    for bad in (4, 6, 7):
        verdict = verdicts[bad]
        assert isinstance(verdict, Error) and verdict.reason.startswith("internal error")
    proved = verdicts[5]
    assert isinstance(proved, Proved)
    assert (proved.solver, proved.encoding, proved.version[0]) == ("z3", "beta/1", "5")


@pytest.mark.slow
def test_no_verdict_depends_on_the_words_of_a_reason(
    obligation: Make, options: Settings, diverges: str
) -> None:
    goals = [
        diverges,
        "smt: (assert false)",
        "none",
        "smt: (assert true)",
        "raise",
        "deep",
        "empty",
        "only beta: (assert false)",
        "smt: (assert (",
        f"{diverges} || (assert (",
    ]
    todo = [obligation(goal, f"o{n}") for n, goal in enumerate(goals)]
    usual = run(todo, options()).results
    other = run(todo, options(encoder="other_words:encode")).results
    assert {a.note for r in other for a in r.attempts} <= {"", "?"}

    def essence(result: Result) -> object:
        answers = [(a.cause, a.outcome and (a.outcome.answer, a.outcome.cause)) for a in result.attempts]
        return type(result.verdict), is_reproducible(result), answers

    assert [essence(r) for r in usual] == [essence(r) for r in other]


def test_a_budget_holds_for_what_is_written_too(obligation: Make, options: Settings) -> None:
    text = "smt: (declare-const x Int)(assert (< 0 x))"
    found = run([obligation(text, "o0"), obligation(text + " " * 1_500_000, "o1")], options()).results
    assert [[(a.encoding, a.note) for a in result.attempts if a.note] for result in found] == [
        [],
        [("beta", "not applicable: the queries of other encodings are too long to try another")],
    ]


@pytest.mark.slow
def test_the_same_verdicts_whatever_the_workers(obligation: Make, options: Settings, diverges: str) -> None:
    goals = [diverges, "smt: (assert false)", "only alpha: (assert true)", diverges, "none"] * 3
    obligations = [obligation(goal, f"o{n}") for n, goal in enumerate(goals)]

    def essence(result: Result) -> object:
        reason = result.verdict.reason if isinstance(result.verdict, Unknown) else ""
        said = [
            (a.name, a.part, a.outcome and (a.outcome.answer, a.outcome.resources)) for a in result.attempts
        ]
        return result.id, reason, said

    one, three = (run(obligations, options(jobs=jobs)) for jobs in (1, 3))
    assert [essence(r) for r in one.results] == [essence(r) for r in three.results]


def test_the_longest_first(obligation: Make, options: Settings) -> None:
    seen: list[str] = []
    obligations = [obligation("smt: (assert false)", name) for name in "abcd"]
    outcome = run(
        obligations, options(jobs=1), lambda r: seen.append(r.id), expected={"c": 9.0, "b": 3.0, "x": 99.0}
    )
    assert seen == ["c", "b", "a", "d"]
    assert [r.id for r in outcome.results] == ["a", "b", "c", "d"]


def test_an_internal_error_says_where(obligation: Make, options: Settings) -> None:
    (result,) = run([obligation("raise")], options()).results
    assert isinstance(result.verdict, Error)
    assert "KeyError: 'surprise' (stub_encoder.py:" in result.verdict.reason


def test_nothing_to_do(options: Settings) -> None:
    assert run([], options()).results == ()


def test_trivial_and_omitted_need_no_worker(obligation: Make, options: Settings) -> None:
    goal = Str("p")
    trivial = obligation("p", hypotheses=(theorem(goal),))
    omitted = obligation("smt: (assert false)", "q", omitted=True)
    results = run([trivial, omitted], options(encoder="no.such.module:f")).results
    assert isinstance(results[0].verdict, Proved) and results[0].verdict.solver == "trivial"
    assert isinstance(results[1].verdict, Omitted)


def test_an_encoder_that_is_not_there_proves_nothing(obligation: Make, options: Settings) -> None:
    (result,) = run([obligation("smt: (assert false)")], options(encoder="no_such_module:f")).results
    assert isinstance(result.verdict, Error)
    assert "no_such_module" in result.verdict.reason


# -- parts and exactness -------------------------------------------------------------------------------


def test_all_parts_are_needed(obligation: Make, options: Settings) -> None:
    both = obligation("smt: (assert false) || (assert (and true false))", "both")
    one = obligation("smt: (assert false) || (assert true)", "one")
    results = run([both, one], options()).results
    assert isinstance(results[0].verdict, Proved)
    assert isinstance(results[1].verdict, Unknown)


def test_an_inexact_query_proves_nothing(obligation: Make, options: Settings) -> None:
    (result,) = run([obligation("inexact: (assert false)")], options()).results
    assert not result.proved
    assert any(a.outcome is not None and a.outcome.answer is Answer.UNSAT for a in result.attempts)


def test_parts_may_be_proved_in_different_passes(obligation: Make, options: Settings, diverges: str) -> None:
    """cvc5's pass takes up the part that Z3's left; what Z3 has proved is not run again."""
    hard = diverges.removeprefix("smt: ")
    goal = f"only alpha: (assert false) || {hard} || (assert false)"
    (result,) = run([obligation(goal)], options()).results
    assert [(a.name, a.part) for a in result.attempts if a.outcome is not None] == [
        ("first", 0),
        ("first", 1),
        ("third", 1),
    ]
    assert isinstance(result.verdict, Unknown)


def test_the_same_text_is_not_asked_twice_alike(obligation: Make, options: Settings, diverges: str) -> None:
    """Encodings may make the same text: more budget, another seed or solver are reasons to ask again."""
    passes = "".join(
        f"[[pass]]\nname = 'p{n}'\nencoding = 'e{n}'\nsolver = '{solver}'\nseed = {seed}\nbudget = {budget}\n"
        for n, (solver, seed, budget) in enumerate(
            [
                ("z3", 0, 0.05),
                ("z3", 0, 0.05),
                ("z3", 0, 0.04),
                ("z3", 1, 0.05),
                ("z3", 0, 0.06),
                ("cvc5", 0, 0.05),
                ("cvc5", 0, 0.05),
            ]
        )
    )
    (result,) = run([obligation(diverges)], options(f"total = 9.0\n{passes}")).results
    assert [a.name for a in result.attempts if a.outcome is not None] == ["p0", "p3", "p4", "p5"]


def test_a_pass_may_wait_for_a_budget_that_is_used_up(
    obligation: Make, options: Settings, diverges: str
) -> None:
    portfolio = (
        "total = 9.0\n[[pass]]\nname = 'first'\nencoding = 'alpha'\nsolver = 'z3'\nbudget = 0.05\n"
        "[[pass]]\nname = 'late'\nencoding = 'beta'\nsolver = 'cvc5'\nbudget = 0.05\nafter_budget = true\n"
    )
    goals = obligation(diverges, "long"), obligation("only beta: (assert false)", "short")
    long, short = run(goals, options(portfolio)).results
    assert [a.name for a in long.attempts if a.outcome is not None] == ["first", "late"]
    assert not short.proved and all(a.outcome is None for a in short.attempts)


def test_a_sat_query_is_not_asked_again_in_another_pass(obligation: Make, options: Settings) -> None:
    (result,) = run([obligation("only alpha: (assert true)")], options()).results
    assert [a.name for a in result.attempts if a.outcome is not None] == ["first"]


# -- budgets, seeds, solvers ---------------------------------------------------------------------------


def test_the_total_bounds_what_a_false_obligation_costs(
    obligation: Make, options: Settings, diverges: str
) -> None:
    passes = "\n".join(
        f'[[pass]]\nname = "p{n}"\nencoding = "e{n}"\nsolver = "z3"\nseed = {n}\nbudget = 0.05'
        for n in range(20)
    )
    (result,) = run([obligation(diverges)], options(f"total = 0.12\n{passes}")).results
    assert len([a for a in result.attempts if a.outcome is not None]) == 2
    (result,) = run([obligation(diverges)], options(f"total = 0.12\n{passes}", budget=2.0)).results
    asked = [a for a in result.attempts if a.outcome is not None]
    assert len(asked) == 2
    assert asked[0].budget == asked[1].budget == 250_000


def test_solvers_and_encodings_can_be_chosen(obligation: Make, options: Settings, diverges: str) -> None:
    (result,) = run([obligation(diverges)], options(solvers=("cvc5",))).results
    assert {a.solver for a in result.attempts if a.outcome is not None} == {"cvc5"}
    (result,) = run([obligation(diverges)], options(encodings=("beta",))).results
    assert {a.encoding for a in result.attempts} == {"beta/1"}


@pytest.mark.parametrize(
    "settings",
    [
        {"solvers": ("z4",)},
        {"solvers": ()},
        {"encodings": ("gamma",)},
        {"jobs": 0},
        {"budget": 0.0},
        {"portfolio": "no-such-portfolio"},
        {"portfolio": "no-such-file.toml"},
    ],
)
def test_options_that_make_no_sense(obligation: Make, options: Settings, settings: dict[str, object]) -> None:
    with pytest.raises(ValueError):
        run([obligation("smt: (assert false)")], options(**settings))


@pytest.mark.parametrize(
    "text",
    [
        "total = 1",
        "total = 0\n[[pass]]\nname='a'\nencoding='e'\nsolver='z3'",
        "total = 1\n[[pass]]\nname='a'",
        "total = 1\n[[pass]]\nname='a'\nencoding='e'\nsolver='z3'\ntypo=1",
        "total = 1\n[[pass]]\nname='a'\nencoding='e'\nsolver='nobody'",
        "total = ",
        "total = 1" + 2 * "\n[[pass]]\nname='a'\nencoding='e'\nsolver='z3'",
    ],
)
def test_an_invalid_portfolio_is_refused(obligation: Make, options: Settings, text: str) -> None:
    with pytest.raises(ValueError):
        run([obligation("smt: (assert false)")], options(text, solvers=("z3", "nobody")))


# -- temporal ------------------------------------------------------------------------------------------


def test_temporal_obligations_get_their_own_encoding(obligation: Make, options: Settings) -> None:
    ptl = frozenset({"ptl"})
    goals = {
        "valid": ptl,
        "invalid": ptl,
        "smt: (assert false)": ptl,
        "raise": ptl,
        "only beta: (assert true)": ptl,
        "wrongly valid": ptl,
    }
    obligations = [obligation(g, f"o{n}", backends=b) for n, (g, b) in enumerate(goals.items())]
    results = run(obligations, options()).results
    verdicts = [r.verdict for r in results]
    assert isinstance(verdicts[0], Proved) and verdicts[0].encoding == "temporal/2"
    assert isinstance(verdicts[2], Proved) and verdicts[2].solver == "z3"
    assert isinstance(verdicts[3], Error)
    assert isinstance(verdicts[4], Unknown) and "propositional temporal logic" in verdicts[4].reason
    assert isinstance(verdicts[5], Error) and "rejects the certificate" in verdicts[5].reason
    (result,) = run([obligation("valid", backends=frozenset())], options()).results
    assert not result.proved


# -- failures ------------------------------------------------------------------------------------------


def portfolio_with(mode: str, tmp_path: Path) -> str:
    driver = tmp_path / f"{mode}.toml"
    driver.write_text(
        f"name = 'fake'\nengine = 'command'\nversion = '1'\n"
        f"command = ['{{python}}', {str(FAKE)!r}, {mode!r}]\nunits_per_second = 10\n",
        encoding="utf-8",
    )
    return (
        f"total = 9.0\n[[pass]]\nname = 'fake'\nencoding = 'a'\nsolver = {str(driver)!r}\n"
        "[[pass]]\nname = 'real'\nencoding = 'a'\nsolver = 'z3'\nbudget = 0.1\n"
    )


@pytest.mark.parametrize("mode", ["crash", "hang", "garbage", "error", "late-error", "silent"])
def test_a_bad_solver_does_not_stop_the_rest(
    obligation: Make, options: Settings, tmp_path: Path, mode: str, diverges: str
) -> None:
    portfolio = portfolio_with(mode, tmp_path)
    solvers = (str(tmp_path / f"{mode}.toml"), "z3")
    results = run(
        [obligation("smt: (assert false)", "easy"), obligation(diverges, "hard")],
        options(portfolio, solvers=solvers, timeout=0.5),
    ).results
    assert results[0].proved and results[0].verdict.solver == "z3"  # type: ignore[union-attr]
    assert isinstance(results[1].verdict, Unknown)
    assert "fake" in results[1].verdict.reason


def test_a_worker_that_dies_is_replaced(obligation: Make, options: Settings, tmp_path: Path) -> None:
    goals = ["crash", "smt: (assert false)", f"crash-once: {tmp_path / 'flag'}", "smt: (assert false)"]
    outcome = run([obligation(g, f"o{n}") for n, g in enumerate(goals)], options(jobs=1))
    verdicts = [r.verdict for r in outcome.results]
    assert isinstance(verdicts[0], Unknown)
    assert "ended with code 139" in verdicts[0].reason
    assert [r.proved for r in outcome.results] == [False, True, True, True]
    assert outcome.restarts >= 2


@pytest.mark.skipif(sys.platform != "linux", reason="needs a limit on the address space, or a quick look")
def test_memory_is_limited(obligation: Make, options: Settings) -> None:
    goals = ["hog", "smt: (assert false)"]
    outcome = run([obligation(g, f"o{n}") for n, g in enumerate(goals)], options(jobs=1, memory=300))
    assert isinstance(outcome.results[0].verdict, Unknown)
    assert "memory" in outcome.results[0].verdict.reason
    assert outcome.results[1].proved


def test_the_memory_of_the_parent_does_not_count(
    obligation: Make, options: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tlaverify.solvers.pool._POLL_INTERVAL_S", 0.0)  # measure during a short job, too
    ballast = b"x" * (400 << 20)
    (result,) = run([obligation("smt: (assert false)")], options(jobs=1, memory=300)).results
    del ballast
    assert result.proved


def test_endless_recursion_in_the_encoder(obligation: Make, options: Settings) -> None:
    obligations = [obligation("deep"), obligation("smt: (assert false)", "p")]
    (result, after) = run(obligations, options(jobs=1)).results
    assert not result.proved
    assert after.proved


def test_the_safety_timeout_gives_unknown(obligation: Make, options: Settings, diverges: str) -> None:
    portfolio = "total = 999.0\n[[pass]]\nname = 'p'\nencoding = 'a'\nsolver = '{}'\nbudget = 400.0\n"
    for solver in ("z3", "cvc5"):
        (result,) = run([obligation(diverges)], options(portfolio.format(solver), timeout=0.3)).results
        assert isinstance(result.verdict, Unknown)
        assert "safety timeout" in result.verdict.reason


def test_terms_too_deep_to_send(obligation: Make, options: Settings) -> None:
    term: Term = Num(0)
    for _ in range(30_000):
        term = builtin("NOT", term)
    deep = obligation("x", "deep", hypotheses=(theorem(term),))
    results = run([deep, obligation("smt: (assert false)", "p")], options(jobs=1)).results
    assert isinstance(results[0].verdict, Error)
    assert results[1].proved


def test_fail_fast_stops_at_the_first_unproved_obligation(obligation: Make, options: Settings) -> None:
    goals = ["smt: (assert false)", "none", *["smt: (assert false)"] * 20]
    outcome = run([obligation(g, f"o{n}") for n, g in enumerate(goals)], options(jobs=1, fail_fast=True))
    assert outcome.stopped
    assert outcome.results[0].proved
    last = outcome.results[-1].verdict
    assert isinstance(last, Unknown) and last.reason.startswith("not run")


@pytest.mark.skipif(sys.platform == "win32", reason="signals")
def test_ctrl_c_keeps_what_was_proved(obligation: Make, options: Settings) -> None:
    def stop(result: Result) -> None:
        if result.id == "o2":
            os.kill(os.getpid(), signal.SIGINT)

    goals = ["smt: (assert false)"] * 40
    outcome = run([obligation(g, f"o{n}") for n, g in enumerate(goals)], options(jobs=1), stop)
    assert outcome.interrupted
    assert len(outcome.results) == 40
    assert all(r.proved for r in outcome.results[:3])
    last = outcome.results[-1].verdict
    assert isinstance(last, Unknown) and last.reason == "interrupted"


def test_an_exception_in_the_callback_escapes(obligation: Make, options: Settings) -> None:
    def refuse(_: Result) -> None:
        raise LookupError("enough")

    with pytest.raises(LookupError):
        run([obligation("smt: (assert false)")], options(), refuse)


# -- what travels --------------------------------------------------------------------------------------


@pytest.mark.slow
def test_definitions_arrive_whole(obligation: Make, options: Settings) -> None:
    """Shared, separate, equal and empty scopes, more of them than a worker keeps."""
    symbols = [Symbol(f"D{n}", Kind.DEFINED, scope="M") for n in range(120)]
    definitions = [Definition(s, (), Num(n)) for n, s in enumerate(symbols)]
    other = Symbol("c", Kind.CONSTANT)
    obligations = []
    for n in range(120):
        scope = dict(zip(symbols[: n // 2], definitions, strict=False))
        if n % 3 == 0:
            scope = dict(reversed(scope.items()))
        visible = frozenset([*list(scope)[::2], *([other] if n % 2 else [])])
        text = f"{sorted(s.name for s in scope)} {sorted(s.name for s in visible)}"
        obligations.append(obligation(f"definitions: {text}", f"o{n}", definitions=scope, visible=visible))
    for jobs in (1, 2):
        for result in run(obligations + obligations[:5], options(jobs=jobs)).results:
            assert result.proved, result.id
