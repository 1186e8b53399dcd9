"""Invariants about folds, choices, counters and queues, each with a false twin and in another spelling."""

import json
import re
import shutil
import tomllib
from collections.abc import Container
from pathlib import Path
from typing import Any

import pytest
import sampling
from sampling import sample

from tlaverify.frontends.cli.start import run

MODELS = Path(__file__).parents[3] / "data" / "open"
TWINS = tomllib.loads((MODELS / "twins.toml").read_text(encoding="utf-8"))
Capture = pytest.CaptureFixture[str]
CHEAPEST = {"Backoff", "Feed", "Routes", "Shipper"}

ORBIT = r"""---- MODULE Orbit ----
EXTENDS Naturals, TLC
VARIABLES x, y
Factor == 4
Init == x = 1 /\ y = 0
Next == x' = (x * Factor) % 211 /\ y' = y
Spec == Init /\ [][Next]_<<x, y>>
Inv == x # 2 /\ y = 0
Small == x < 50
Parity == x % 2
====
"""
ARMS = r"""---- MODULE Arms ----
CONSTANT Proc
VARIABLE owner
Enter(p) == owner' = owner \cup {p}
Leave(p) == owner' = owner \ {p}
Wait(p) == UNCHANGED owner
Next == \E p \in Proc : CASE p \in owner -> Leave(p) [] owner # {} -> Wait(p) [] TRUE -> Enter(p)
Spec == owner = {} /\ [][Next]_owner
Mutex == \A p, q \in owner : p = q
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(MODELS, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)


def list_models(in_ci: Container[str]) -> list[Any]:
    """These models, or all of them with ``--all-cases``."""
    return [pytest.param(m, marks=pytest.mark.slow) for m in TWINS if m in in_ci or sampling.all_cases]


def edit(module: str, old: str, new: str, suffix: str = "tla") -> None:
    file = Path(f"{module}.{suffix}")
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new), encoding="utf-8")


def infer(capsys: Capture, module: str, *words: str) -> tuple[int, dict[str, Any]]:
    code = run(["infer", f"{module}.tla", "--jobs", "1", "--max-states", "2000", "--json", *words])
    return code, json.loads(capsys.readouterr().out)


def write_orbit(configuration: str = "") -> None:
    Path("Orbit.tla").write_text(ORBIT, encoding="utf-8")
    Path("Orbit.cfg").write_text(f"SPECIFICATION Spec INVARIANT Inv {configuration}", encoding="utf-8")


@pytest.mark.parametrize("module", list_models(CHEAPEST))
def test_the_written_proof_is_accepted(capsys: Capture, module: str) -> None:
    assert infer(capsys, module, "--write", "Proof.tla")[0] == 0
    assert run(["check", "Proof.tla", "--jobs", "1"]) == 0


@pytest.mark.parametrize("module", list_models(CHEAPEST | {"Board", "Payments"}))
def test_the_spelling_does_not_matter(capsys: Capture, module: str) -> None:
    edit(module, *TWINS[module]["respelled"])
    assert infer(capsys, module)[0] == 0


@pytest.mark.parametrize("module", sample(list_models(TWINS), every=4))
def test_the_model_is_proved_within_the_budget_of_its_twin(capsys: Capture, module: str) -> None:
    assert infer(capsys, module, "--budget", str(TWINS[module]["budget"]))[0] == 0


@pytest.mark.slow
@pytest.mark.parametrize("module", TWINS)
def test_a_twin_is_false(module: str) -> None:
    edit(module, *TWINS[module]["bug"])
    if "larger" in TWINS[module]:
        old, new = TWINS[module]["larger"]
        edit(module, old, new, suffix="cfg")
    assert run(["check", f"{module}.cfg", "--fail-fast", "--jobs", "1"]) == 10


@pytest.mark.parametrize("module", list_models(TWINS))
def test_a_false_twin_is_not_proved(capsys: Capture, module: str) -> None:
    """Most of these bugs need larger constants than the model has, so the search has to meet them."""
    edit(module, *TWINS[module]["bug"])
    assert infer(capsys, module, "--budget", str(TWINS[module]["budget"]))[0] in (10, 11)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("module", "assumption"),
    [
        ("Routes", r"Route \in [Path -> [attempts : Nat, backend : Backend]]"),
        ("Backoff", r"Delays \in Seq(Nat)"),
    ],
)
def test_the_type_of_a_nested_constant_is_listed(capsys: Capture, module: str, assumption: str) -> None:
    code, found = infer(capsys, module)
    assert (code, [each["formula"] for each in found["assumptions"]]) == (0, [assumption])


def test_a_model_without_constants_is_settled_by_exploration(capsys: Capture) -> None:
    write_orbit()
    code, found = infer(capsys, "Orbit", "--budget", "0.001")
    assert (code, found["result"]) == (0, "explored")
    assert "settled by exploration" in found["checks"][0]["summary"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "configuration"),
    [
        ("Factor == 4", "CONSTANT Factor", "CONSTANT Factor = 4"),
        ("Factor == 4", "Factor == 3", "CONSTANT Factor = 4"),
        ("Factor == 4", "Factor == 3", "CONSTRAINT Small"),
        ("Factor == 4", "Factor == 3", "ACTION_CONSTRAINT Small"),
        ("Factor == 4", "Factor == 3", "VIEW Parity"),
        ("Factor == 4", r"Factor == CHOOSE n \in {4, 213} : TRUE", ""),
        ("Factor == 4", "Factor == CASE x > 0 -> 4 [] x < 9 -> 2", ""),
        ("_<<x, y>>", "_x", ""),
        ("y' = y", r"\E n \in Nat : y' = n \div 100000", ""),
        ("y' = y", 'y\' = y /\\ TLCGet("level") < 900', ""),
        ("(x * Factor) % 211", "(x + 3) % 300001", ""),
    ],
)
def test_an_exploration_that_may_miss_behaviours_settles_nothing(
    capsys: Capture, old: str, new: str, configuration: str
) -> None:
    write_orbit(configuration)
    edit("Orbit", old, new)
    code, found = infer(capsys, "Orbit", "--budget", "0.001")
    assert code in (10, 11)
    assert found["result"] != "explored"


@pytest.mark.slow
def test_inductive_finds_a_counterexample_near_a_reachable_state(capsys: Capture) -> None:
    assert run(["inductive", "Batcher.tla", "--jobs", "1"]) == 10
    assert "full = {}" in capsys.readouterr().out


@pytest.mark.slow
def test_an_open_check_is_a_place_to_continue(capsys: Capture) -> None:
    assert run(["infer", "Credits.tla", "-j", "1", "-p", "Inv", "--budget", "0.0005", "--write"]) == 11
    printed = capsys.readouterr().out
    assert "Arrive is not known to preserve it" in printed
    assert "a lemma must exclude: " in printed
    assert "OMITTED" in Path("CreditsProof_Inv.tla").read_text(encoding="utf-8")
    parts = "sender[s].credit + wire[s].data + wire[s].grant + receiver[s].held + receiver[s].owed"
    lemma = rf"\A s \in Stream : {parts} = receiver[s].window"
    table = ["inductive", "CreditsProof_Inv.tla", "--invariant", "IndInv", "-j", "1"]
    assert run(table) == 10
    assert run([*table, "--lemma", lemma]) == 0
    capsys.readouterr()
    assert infer(capsys, "CreditsProof_Inv", "--config", "Credits.cfg", "--hint", lemma)[0] == 0


@pytest.mark.slow
def test_prove_uses_the_same_sources_without_a_configuration() -> None:
    Path("Spool.cfg").unlink()
    edit("Spool", "EXTENDS Integers", "EXTENDS TLAPS, Integers")
    edit("Spool", "t) <= Quota\n", "t) <= Quota\nTHEOREM Fair == Spec => []Inv\n")
    assert run(["prove", "Spool!Fair", "--budget", "0.5", "--jobs", "1", "--write"]) == 0
    assert run(["check", "Spool.tla", "--jobs", "1"]) == 0


@pytest.mark.slow
def test_a_costly_model_is_searched_in_a_smaller_instance() -> None:
    assert run(["infer", "Rebalance.tla", "--property", "Inv", "--jobs", "1"]) == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        (r"Blockers(S) \subseteq S", r"S \cup Blockers(S) = S", 0),
        (r'Closure({owner[r]} \ {"none"})', "{owner[r]}", 10),
    ],
)
def test_the_twins_of_an_explored_model(capsys: Capture, old: str, new: str, code: int) -> None:
    edit("Deadlocks", old, new)
    assert infer(capsys, "Deadlocks", "--budget", "0.01")[0] == code


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        (r"{s \in Shard : l[s] = n}", r"Shard \ {s \in Shard : l[s] # n}", 0),
        ("posted' = epoch", "posted' = epoch + 1", 10),
    ],
)
def test_the_twins_of_a_costly_model(capsys: Capture, old: str, new: str, code: int) -> None:
    """With all eight shards, the 2,000 states would take a minute."""
    edit("Rebalance", old, new)
    file = Path("Rebalance.cfg")
    file.write_text(
        file.read_text(encoding="utf-8").replace(", s3, s4, s5, s6, s7, s8", ""), encoding="utf-8"
    )
    assert infer(capsys, "Rebalance")[0] == code


def test_a_run_ends_soon_after_a_violation_and_proofs_of_the_rest(capsys: Capture) -> None:
    assert run(["infer", "Stalls.tla", "--jobs", "1"]) == 10
    explored = re.search(r"only the first (\d+) states", capsys.readouterr().err)
    assert explored and int(explored[1]) < 50_000


def test_a_failed_run_takes_only_a_first_look_for_deadlock(capsys: Capture) -> None:
    edit("Stalls", "CHECK_DEADLOCK FALSE", "", suffix="cfg")
    assert run(["infer", "Stalls.tla", "--jobs", "1"]) == 10
    explored = re.search(r"no deadlock +true in the first (\d+) states", capsys.readouterr().out)
    assert explored and int(explored[1]) < 50_000


def test_a_trace_with_other_constants_waits_for_the_model(capsys: Capture) -> None:
    text = r"""---- MODULE Lanes ----
EXTENDS Naturals
CONSTANTS Lane, Length
ASSUME Length \in Nat
VARIABLE at
Init == at = [l \in Lane |-> 0]
Next == \E l \in Lane : at' = [at EXCEPT ![l] = IF @ < Length THEN @ + 1 ELSE @]
NotAllThrough == \E l \in Lane : at[l] < Length
====
"""
    Path("Lanes.tla").write_text(text, encoding="utf-8")
    model = "INIT Init NEXT Next CONSTANTS Lane = {a, b, c, d, e} Length = 8 INVARIANT NotAllThrough"
    Path("Lanes.cfg").write_text(model, encoding="utf-8")
    assert run(["infer", "Lanes.tla", "--jobs", "1"]) == 10
    printed = capsys.readouterr().out
    assert printed.count("is false in a reachable state") == 1
    assert "after 40 steps" in printed and "other constants" not in printed


@pytest.mark.slow
def test_an_open_check_gets_a_whole_state_and_only_useful_lemmas(capsys: Capture) -> None:
    """The search knows no cubes.  ``Ticks`` says nothing about the counterexample, but holds in it."""
    text = r"""---- MODULE Cubes ----
EXTENDS Naturals
CONSTANT Limit
ASSUME Limit \in Nat
VARIABLES n, cube, ticks, lamp
Init == n = 0 /\ cube = 0 /\ ticks = 7 /\ lamp = "off"
Next == /\ n < Limit /\ n' = n + 1 /\ cube' = cube + 3 * n * n + 3 * n + 1
        /\ ticks' = ticks + 1 /\ lamp' \in {"on", "off"}
NotTwo == cube % 7 # 2 \/ n > n + ticks
Ticks == ticks >= 7
====
"""
    Path("Cubes.tla").write_text(text, encoding="utf-8")
    model = "INIT Init NEXT Next CONSTANT Limit = 9 INVARIANTS Ticks NotTwo CHECK_DEADLOCK FALSE"
    Path("Cubes.cfg").write_text(model, encoding="utf-8")
    assert run(["infer", "Cubes.tla", "--jobs", "1", "--budget", "0.2"]) == 11
    printed = capsys.readouterr().out
    state = re.search(r"(?:must exclude|begins in): (.*)", printed)
    assert state and "lamp = " in state[1]
    ticks = re.search(r"ticks = (\d+)", state[1])
    assert ticks and int(ticks[1]) >= 7
    assert "proved so far" not in printed


def test_an_expected_violation_does_not_end_the_search_for_errors(capsys: Capture) -> None:
    text = r"""---- MODULE Far ----
EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == \/ x < 150 /\ x' = x + 1 /\ y' = y
        \/ y < 150 /\ y' = y + 1 /\ x' = x
        \/ x = 140 /\ y = 140 /\ <<TRUE>>[x] /\ UNCHANGED <<x, y>>
Types == x \in Nat /\ y \in Nat
Small == x < 2
====
"""
    Path("Far.tla").write_text(text, encoding="utf-8")
    Path("Far.cfg").write_text("INIT Init NEXT Next INVARIANTS Types Small CHECK_DEADLOCK FALSE", "utf-8")
    settings = """[[tool.tlaverify.models]]
config = "Far.cfg"
properties = ["Small", "Types"]
expect_violation = "Small"
"""
    Path("pyproject.toml").write_text(settings, encoding="utf-8")
    assert run(["infer", "Far.tla", "--jobs", "1"]) == 10
    assert "no undefined value" in capsys.readouterr().out


def test_a_set_that_is_only_tested_may_have_an_element_of_its_own() -> None:
    text = r"""---- MODULE Login ----
CONSTANTS Root, Admin, User
ASSUME Root \in Admin /\ Root \notin User
VARIABLES who, isFirst
Init == who = Root /\ isFirst = TRUE
Next == who' \in User /\ isFirst' = FALSE
Inv == isFirst => who \in Admin
====
"""
    Path("Login.tla").write_text(text, encoding="utf-8")
    assert run(["infer", "Login.tla", "--property", "Inv", "--jobs", "1"]) == 0


def test_a_reason_names_the_same_action_as_the_table(capsys: Capture) -> None:
    r"""Next has the form ``(A \/ B) /\ UNCHANGED v``."""
    assert run(["infer", "Pager.tla", "-j", "1", "-p", "Uniform", "--budget", "0.001"]) == 11
    assert "Validate is not known to preserve it" in capsys.readouterr().out


def test_no_violation_takes_a_later_arm_of_a_case(capsys: Capture) -> None:
    """The table has a column for each arm, but TLC takes only the first one that applies."""
    Path("Arms.tla").write_text(ARMS, encoding="utf-8")
    Path("Arms.cfg").write_text("SPECIFICATION Spec INVARIANT Mutex CONSTANT Proc = {a, b}", encoding="utf-8")
    assert infer(capsys, "Arms", "--budget", "0.01")[0] == 11
