"""What Z3, cvc5 and external programs say of a query, and that no failure looks like ``unsat``."""

import subprocess
import sys
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Cause, Outcome
from tlaverify.solvers.driver import (
    Driver,
    DriverError,
    ReasonPattern,
    driver_names,
    load_driver,
    read_driver,
)
from tlaverify.solvers.request import Engine, Request, request_key, why_invalid
from tlaverify.solvers.schedule.tools import make_engine

pytestmark = pytest.mark.mostly_slow(5)

FAKE = Path(__file__).with_name("fake_solver.py")

DIVERGES = """
(set-logic ALL)
(declare-sort U 0)
(declare-fun f (U U) U)
(declare-fun p (U) Bool)
(declare-const a U)
(assert (forall ((x U) (y U)) (! (= (f x (f y x)) (f (f x y) x)) :pattern ((f x y)))))
(assert (forall ((x U)) (! (=> (p x) (p (f x x))) :pattern ((p x)))))
(assert (p a))
(assert (not (p (f a (f a (f a a))))))
"""


@pytest.fixture(scope="module", params=["z3", "cvc5"])
def engine(request: pytest.FixtureRequest) -> Engine:
    return make_engine(load_driver(request.param))


def test_an_engine_answers_sat_and_unsat(engine: Engine) -> None:
    assert engine.ask(Request("(declare-const x Int)(assert (< x x))")).answer is Answer.UNSAT
    assert engine.ask(Request("(declare-const x Int)(assert (< x 3))")).answer is Answer.SAT
    assert engine.ask(Request(DIVERGES, budget=50_000)).answer is Answer.UNKNOWN


def test_outcome_names_solver_and_version(engine: Engine) -> None:
    outcome = engine.ask(Request("(assert false)"))
    assert outcome.solver in driver_names()
    assert outcome.version == engine.version
    assert outcome.version[0].isdigit()


@pytest.mark.parametrize(
    "text",
    [
        "(declare-const x Int)(assert (> y 0))(assert false)",
        "(assert (> y 0))",
        "(assert (",
        "(assert false))",
        "(foo)(assert false)",
        "(assert false)(set-option :nonsense 3)",
        '(declare-const x Int)(assert (= x "one"))(assert false)',
        "(assert false)(check-sat)",
        '(assert false)(echo "unsat")',
        "(assert false)(exit)",
        "(assert false)(reset-assertions)",
        "(assert false)(push 1)(assert false)",
        "(assert false) ( pop 1)",
        "(assert false)(get-info :version)",
        "(assert false)\0(assert (",
        "(assert false)\ud800",
    ],
)
def test_a_script_that_is_not_accepted_is_an_error(engine: Engine, text: str) -> None:
    outcome = engine.ask(Request(text))
    assert outcome.answer is Answer.ERROR
    assert outcome.reason.startswith("refused the query: ")
    assert "\n" not in outcome.reason


def test_a_bad_option_is_an_error(engine: Engine) -> None:
    assert engine.ask(Request("(assert false)", options=(("bogus", 1),))).answer is Answer.ERROR


def test_budget_is_counted_in_resources_and_repeats(engine: Engine) -> None:
    first = engine.ask(Request(DIVERGES, budget=60_000))
    assert first.reason == "resource budget used up"
    assert 60_000 <= first.resources <= 66_000
    again = engine.ask(Request(DIVERGES, budget=60_000))
    assert (again.answer, again.reason, again.resources) == (first.answer, first.reason, first.resources)


@pytest.mark.parametrize(
    ("fact", "count", "cause"),
    [
        ("(p x y)", 100, Cause.INCOMPLETE),
        ("(and (q (next (* 2 x))) (q (next (+ (* 2 x) 1))))", 1, Cause.BUDGET),
    ],
    ids=["ten thousand pairs", "a matching loop"],
)
@pytest.mark.parametrize("timeout", [None, 600.0])
def test_only_deep_instances_spend_the_budget(
    fact: str, count: int, cause: Cause, timeout: float | None
) -> None:
    """At ``smt.qi.max_instances``, Z3 5.5.0 gives the same reason as after a timeout: "canceled"."""
    text = f"""(declare-fun p (Int Int) Bool)(declare-fun q (Int) Bool)(declare-fun next (Int) Int)
        (assert (forall ((x Int) (y Int)) (! (=> (and (q x) (q y)) {fact}) :pattern ((q x) (q y)))))"""
    text += "".join(f"(assert (q {n}))" for n in range(count))
    request = Request(text, budget=2_500_000, options=(("smt.auto_config", False), ("smt.mbqi", False)))
    assert make_engine(load_driver("z3")).ask(replace(request, timeout=timeout)).cause is cause


def test_nothing_of_a_query_is_left_for_the_next(engine: Engine) -> None:
    """Z3's set-option writes global parameters: a budget once set would limit the queries after it."""
    before = engine.ask(Request(DIVERGES, budget=100_000))
    engine.ask(Request(DIVERGES, budget=20_000, seed=11, timeout=0.05))
    if engine.ask(Request("(assert false)")).solver == "z3":
        text = "(set-option :rlimit 1000)(set-option :timeout 1)(set-option :smt.relevancy 0)(assert true)"
        engine.ask(Request(text, options=(("smt.random_seed", 3),), memory=64))
    after = engine.ask(Request(DIVERGES, budget=100_000))
    assert (after.reason, after.resources) == (before.reason, before.resources)


def test_safety_timeout_is_told_from_the_budget(engine: Engine) -> None:
    outcome = engine.ask(Request(DIVERGES, timeout=0.2))
    assert (outcome.answer, outcome.reason) == (Answer.UNKNOWN, "safety timeout")


def test_z3_memory_limit() -> None:
    """Z3 counts the memory of all its contexts, so those of earlier tests would change where the query ends.

    Z3 can crash when it runs out of memory.  The program, too, asks it in another process.
    """
    program = f"""
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Request
from tlaverify.solvers.schedule.tools import make_engine
outcome = make_engine(load_driver("z3")).ask(Request({DIVERGES!r}, memory=64))
print(outcome.answer.name, outcome.reason, sep=": ")
"""
    assert subprocess.check_output([sys.executable, "-c", program], text=True) == "UNKNOWN: memory limit\n"


def test_cvc5_without_memory_has_not_refused_the_query(monkeypatch: pytest.MonkeyPatch) -> None:
    """cvc5 1.4.2 raises this RuntimeError.  A real shortage may end the process, so the test injects it."""

    def fail(*_: object) -> None:
        raise RuntimeError("std::bad_alloc")

    monkeypatch.setattr("cvc5.InputParser", fail)
    outcome = make_engine(load_driver("cvc5")).ask(Request("(assert false)"))
    assert (outcome.answer, outcome.reason) == (Answer.UNKNOWN, "memory limit")


def test_core_and_model(engine: Engine) -> None:
    text = (
        "(declare-const x Int)(assert (! (> x 0) :named h1))"
        "(assert (! (< x 9) :named h2))(assert (! (< x 1) :named |h 3|))"
    )
    outcome = engine.ask(Request(text, core=True))
    assert outcome.answer is Answer.UNSAT
    assert set(outcome.core) == {"h1", "h 3"}


def test_incomplete_is_no_budget() -> None:
    text = "(declare-fun f (Int) Int)(assert (forall ((x Int)) (! (> (f x) x) :pattern ((f x)))))"
    options = (("smt.auto_config", False), ("smt.mbqi", False))
    outcome = make_engine(load_driver("z3")).ask(Request(text, options=options, budget=1_000_000))
    assert outcome.answer is Answer.UNKNOWN
    assert outcome.reason.startswith("gave up")


@given(st.text(alphabet='()| "\n;xassertfalsecheck-unsat01:=', max_size=60))
@settings(max_examples=60, deadline=None)
def test_no_prefix_turns_an_error_into_an_answer(junk: str) -> None:
    """Whatever stands before ``(assert (undeclared))``, the outcome is no ``unsat``."""
    for name in ("z3", "cvc5"):
        outcome = make_engine(load_driver(name)).ask(Request(f"{junk}\n(assert (= undeclared 1))\n"))
        quoted = junk.count("|") % 2 or junk.count('"') % 2 or ";" in junk or "(assert" in junk
        assert outcome.answer is Answer.ERROR or quoted
        assert outcome.answer is not Answer.UNSAT or "(assert false" in junk


# -- external programs ---------------------------------------------------------------------------------


def fake(mode: str, *arguments: str) -> Driver:
    return Driver(
        name="fake",
        engine="command",
        units_per_second=100,
        version="0.1",
        command=("{python}", str(FAKE), mode, *arguments),
        reasons=(ReasonPattern("resource limit", Cause.BUDGET),),
    )


def ask(mode: str, text: str = "(assert true)", **limits: float) -> Outcome:
    timeout, memory = limits.get("timeout", 60.0), int(limits.get("memory", 0))
    return make_engine(fake(mode)).ask(Request(text, timeout=timeout, memory=memory))


def test_external_solver_that_behaves() -> None:
    assert ask("honest", "(assert false)").answer is Answer.UNSAT
    assert ask("honest", "(assert true)").answer is Answer.UNKNOWN


@pytest.mark.parametrize("mode", ["crash", "garbage", "error", "late-error", "code", "silent"])
def test_external_solver_that_fails(mode: str) -> None:
    outcome = ask(mode, "(assert false)")
    assert outcome.answer is Answer.ERROR
    assert outcome.reason


def test_external_solver_that_hangs() -> None:
    outcome = ask("hang", timeout=0.3)
    assert (outcome.answer, outcome.reason) == (Answer.UNKNOWN, "safety timeout")


def test_external_solver_that_prints_without_end() -> None:
    assert ask("flood").answer is not Answer.UNSAT


@pytest.mark.skipif(sys.platform != "linux", reason="needs a limit on the address space, or a quick look")
def test_external_solver_that_eats_memory() -> None:
    assert ask("memory", memory=200).answer in (Answer.UNKNOWN, Answer.ERROR)


def test_external_solver_out_of_resources() -> None:
    assert ask("resources").reason == "resource budget used up"


def test_external_solver_gets_budget_and_seed() -> None:
    engine = make_engine(fake("arguments", "{budget}", "{seed}"))
    assert engine.ask(Request("(assert true)", budget=500, seed=7, timeout=60)).answer is Answer.UNSAT


def test_external_solver_that_is_not_there() -> None:
    driver = Driver("gone", "command", 1, command=("no-such-solver-anywhere",))
    outcome = make_engine(driver).ask(Request("(assert false)"))
    assert outcome.answer is Answer.ERROR
    assert "cannot be started" in outcome.reason


# -- drivers -------------------------------------------------------------------------------------------


def test_shipped_drivers_load() -> None:
    assert driver_names() == ("cvc5", "z3")
    for name in driver_names():
        driver = load_driver(name)
        assert driver.name == name
        assert driver.units(2.0) == 2 * driver.units_per_second


@pytest.mark.parametrize(
    "text",
    [
        "name = 'x'",
        "name = 'x'\nengine = 'magic'",
        "name = 'x'\nengine = 'command'",
        "name = 'x'\nengine = 'z3'\ncommand = ['z3']",
        "name = 'x'\nengine = 'z3'\nunits_per_second = 0",
        "name = 'x'\nengine = 'z3'\ntypo = 1",
        "name = 'x'\nengine = 'z3'\n[answers]\nmaybe = 'maybe'",
        "name = 'x'\nengine = 'z3'\n[[reasons]]\nsays = 'a'\nmeans = 'b'",
        "name = ",
    ],
)
def test_bad_drivers_are_refused(tmp_path: Path, text: str) -> None:
    path = tmp_path / "bad.toml"
    path.write_text(text, encoding="utf-8")
    with pytest.raises(DriverError):
        read_driver(path)


def test_an_unknown_driver_is_refused() -> None:
    with pytest.raises(DriverError, match="unknown solver 'z4'"):
        load_driver("z4")


def test_driver_from_a_file(tmp_path: Path) -> None:
    path = tmp_path / "mine.toml"
    path.write_text(
        "name = 'mine'\nengine = 'command'\ncommand = ['mine', '{budget}']\nunits_per_second = 10\n"
        "[answers]\nunsat = 'VALID'\n",
        encoding="utf-8",
    )
    driver = load_driver(str(path))
    assert driver.answer("VALID") is Answer.UNSAT
    assert driver.answer("unsat") is None


# -- keys ----------------------------------------------------------------------------------------------


def test_request_key_covers_what_decides_the_answer() -> None:
    driver = load_driver("z3")
    base = Request("(assert false)", budget=10)
    keys = {
        request_key(request, used, version)
        for request, used, version in [
            (base, driver, "1"),
            (Request("(assert true)", budget=10), driver, "1"),
            (Request("(assert false)", budget=11), driver, "1"),
            (Request("(assert false)", budget=10, seed=1), driver, "1"),
            (Request("(assert false)", budget=10, options=(("a", 1),)), driver, "1"),
            (Request("(assert false)", budget=10, options=(("a", True),)), driver, "1"),
            (base, load_driver("cvc5"), "1"),
            (base, driver, "2"),
        ]
    }
    assert len(keys) == 8
    timed = Request("(assert false)", budget=10, timeout=5.0)
    assert request_key(timed, driver, "1") == request_key(base, driver, "1")


def test_names_that_merely_begin_like_commands_are_fit() -> None:
    assert not why_invalid("(declare-fun exit_code () Int)(assert (= (+ exit_code (pop_ 1)) (getter 2)))")


def _declared(sort: str) -> list[str]:
    """Scripts that declare the same names; whether their assertions contradict one another differs."""
    low, high = ("0", "1") if sort == "Int" else ("false", "true")
    return [
        f"(declare-fun f ({sort}) {sort})(declare-fun c () {sort})(assert (= (f c) {value}))(assert {more})"
        for value in (low, high)
        for more in (f"(= c {low})", f"(= (f c) {low})", "(forall ((x Int)) (! (> x 0) :named all))")
    ]


@pytest.mark.slow
@given(st.lists(st.sampled_from(["(assert false)", *_declared("Int"), *_declared("Bool")]), max_size=25))
@settings(max_examples=30, deadline=None)
def test_a_shared_context_keeps_nothing_of_earlier_queries(texts: list[str]) -> None:
    z3 = make_engine(load_driver("z3"))
    options = (("smt.auto_config", False), ("smt.mbqi", False), ("tactic.default_tactic", "smt"))
    for text in texts:
        request = Request(f"(set-logic ALL)\n{text}", budget=100_000, options=options, shared=True)
        shared = z3.ask(request)
        alone = make_engine(load_driver("z3")).ask(replace(request, shared=False))
        assert (shared.answer is Answer.UNSAT) == (alone.answer is Answer.UNSAT), text
        assert shared.asked == alone.asked


def test_a_shared_context_keeps_its_options_while_another_query_sets_others() -> None:
    z3 = make_engine(load_driver("z3"))
    # No term matches the trigger, so only instances from models refute this.
    text = """(set-logic ALL)(declare-fun f (Int) Int)(declare-fun g (Int) Int)
    (assert (forall ((x Int)) (! (> (f x) 0) :pattern ((g x)))))(assert (< (f 1) 0))"""
    plain = (("smt.auto_config", False), ("tactic.default_tactic", "smt"))
    with_models = Request(text, budget=100_000, options=(*plain, ("smt.mbqi", True)))
    without = Request(text, budget=100_000, options=(*plain, ("smt.mbqi", False)), shared=True)
    answers = [z3.ask(request).answer for request in (without, with_models, without, with_models)]
    assert answers == [Answer.UNKNOWN, Answer.UNSAT] * 2
