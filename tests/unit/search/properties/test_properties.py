"""``verify infer`` proves the PROPERTYs of a configuration. Each way to prove has false twins."""

import json
import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from sampling import long_search

from tlaverify import api
from tlaverify.api.job import Job
from tlaverify.api.proving import FoundProof
from tlaverify.frontends.cli.start import run
from tlaverify.induction.engine.turns import BudgetSpent
from tlaverify.induction.question.context import QuestionContext
from tlaverify.search.properties import certify
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.mostly_slow(19)

ROOT = Path(__file__).parents[4]
Ask = Callable[..., dict[str, Any]]


@pytest.fixture
def ask(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Ask:
    """Runs ``verify infer`` among the modules. Returns the checks by name, ``exit`` and ``text``."""
    shutil.copytree(ROOT / "tests/data/properties", tmp_path, dirs_exist_ok=True)
    shutil.copytree(ROOT / "specs/protocols", tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)

    def infer(*words: str) -> dict[str, Any]:
        code = run(["infer", *words, "--verbose", "--json", "--jobs", "1", "--max-states", "2000"])
        printed = capsys.readouterr()
        checks = {check["name"]: check for check in json.loads(printed.out)["checks"]}
        return {**checks, "exit": code, "text": " ".join(printed.err.split())}

    return infer


def change(file: str, old: str, new: str) -> None:
    text = Path(file).read_text(encoding="utf-8")
    assert text.count(old) == 1
    Path(file).write_text(text.replace(old, new), encoding="utf-8")


def assumed(check: dict[str, Any]) -> list[str]:
    return [a["formula"] for a in check["assumptions"]]


def test_a_refinement_has_a_step_map_and_an_action_property_gets_its_lemma(ask: Ask) -> None:
    answer = ask("Buffered.tla")
    assert answer["exit"] == 0
    assert answer["Refines"]["temporal"]["step_map"] == [
        {"action": "Flush(k)", "abstract": "stutters"},
        {"action": "Write(k, v)", "abstract": "implements Abstract!Put(k, v)"},
    ]
    assert "NeverErased is proved for constants of every size, with 1 lemma" in answer["text"]


def test_a_wrong_mapping_is_violated(ask: Ask) -> None:
    change("Buffered.tla", "THEN buffer[k] ELSE disk[k]", "THEN buffer[k] ELSE {}")
    answer = ask("Buffered.tla", "-p", "Refines")
    assert (answer["exit"], answer["Refines"]["status"]) == (10, "violated")


def test_the_fairness_of_an_abstract_specification_is_a_liveness_goal(ask: Ask) -> None:
    refines = ask("Minutes.tla", "-p", "Refines")["Refines"]
    assert (refines["status"], assumed(refines)) == ("proved", ["N \\in Nat"])
    (mapped,), (ranking,) = refines["temporal"]["step_map"], refines["temporal"]["rankings"]
    assert mapped["abstract"] == "implements Hours!Tick if ~minute < N; else stutters"
    assert ranking["components"] == ["decreases: N - minute", "helpful: WF_vars(Next)"]
    change("Minutes.tla", " /\\ WF_vars(Next)", "")
    assert ask("Minutes.tla", "-p", "Refines")["Refines"]["status"] == "violated"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["Bounded", "Short"])
def test_neither_the_constraint_nor_the_size_of_the_model_is_assumed(ask: Ask, name: str) -> None:
    answer = ask("Minutes.tla", "-p", name, "--budget", "0.05")
    assert answer["exit"] != 0
    assert answer[name]["status"] != "proved"


def test_a_finite_set_is_assumed_and_listed_only_if_the_configuration_has_one(ask: Ask) -> None:
    done = ask("Copy.tla")["Done"]
    assert (done["status"], assumed(done)) == ("proved", ["IsFiniteSet(Files)"])
    Path("Copy.cfg").unlink()
    answer = ask("Copy.tla", "-p", "Done", "--budget", "0.03")
    assert (answer["exit"], answer["Done"]["temporal"]["missing"]) == (11, "needs a finite set Files")
    assert ask("Copy.tla", "-p", "Done", "--assume", "IsFiniteSet(Files)")["exit"] == 0


@pytest.mark.parametrize(
    ("module", "function"), [(certify, "check_module"), (QuestionContext, "find_objection")]
)
def test_a_complete_proof_survives_the_end_of_the_budget(
    ask: Ask, monkeypatch: pytest.MonkeyPatch, module: object, function: str
) -> None:
    """The budget ends in the first call after the proof is complete.  No ``--budget`` hits that reliably."""

    def end_budget(*_: object) -> None:
        monkeypatch.setattr(module, function, original)
        ended.append(function)
        raise BudgetSpent

    original, ended = getattr(module, function), []
    monkeypatch.setattr(certify, "note_progress", lambda: monkeypatch.setattr(module, function, end_budget))
    done = ask("Copy.tla", "-p", "Done")["Done"]
    assert ended
    assert (done["status"], assumed(done)) == ("proved", ["IsFiniteSet(Files)"])


@pytest.mark.parametrize(
    ("old", "new", "missing"),
    [
        (" /\\ WF_vars(Toggle)", "", "needs fairness of Toggle"),
        ("SF_vars(Send)", "WF_vars(Send)", "needs strong fairness of Send"),
    ],
)
def test_without_enough_fairness_there_is_a_lasso(ask: Ask, old: str, new: str, missing: str) -> None:
    change("Copy.tla", old, new)
    answer = ask("Copy.tla")
    assert (answer["exit"], answer["Done"]["temporal"]["missing"]) == (10, missing)
    assert "violated by a behaviour that" in answer["Done"]["summary"]


def test_a_replacement_in_the_configuration_outweighs_the_proof(ask: Ask) -> None:
    change("Copy.tla", "TypeOK ==", "Idle == FALSE /\\ UNCHANGED vars\nTypeOK ==")
    change("Copy.cfg", "PROPERTY", "CONSTANT Toggle <- Idle\nCHECK_DEADLOCK FALSE\nPROPERTY")
    answer = ask("Copy.tla")
    assert (answer["exit"], answer["Done"]["status"]) == (10, "violated")


@pytest.mark.slow
@pytest.mark.usefixtures("ask")
def test_the_written_proof_is_ordinary_and_fails_for_each_false_twin() -> None:
    job = Job(options=Options(jobs=1, budget=0.03))
    attempt = api.infer(Path("Copy.tla"), job=Job(options=Options(jobs=1))).answers["Done"].attempt
    assert attempt is not None and attempt.proof is not None
    proof = Path("CopyInductive.tla")
    proof.write_text(attempt.proof, encoding="utf-8")
    assert api.check(proof, job=job).proved
    twins = [
        ("Copy.tla", "SF_vars(Send)", "WF_vars(Send)"),
        ("Copy.tla", "WF_vars(Toggle)", "WF_up(Send)"),
        (str(proof), "== IsFiniteSet(Files)", "== Files # {}"),
    ]
    for file, old, new in twins:
        change(file, old, new)
        result = api.check(proof, job=job)
        assert not result.proved
        assert all(d.severity != "error" or d.code == "unproved" for d in result.diagnostics)
        change(file, new, old)


CLASSICS = {
    "TicketLockLiveness": ("NoStarvation", " /\\ WF_vars(Leave(p))", "", "needs fairness of Leave(p)"),
    "AlternatingBitLiveness": (
        "Delivery",
        "SF_vars(Receive)",
        "WF_vars(Receive)",
        "needs strong fairness of Receive",
    ),
    "TerminationLiveness": ("Detection", "WF_vars(Probe)", "WF_vars(Start)", "needs fairness of Pass(n)"),
}
"""For each module: its property, a fairness condition with its replacement in the mutant, and the advice."""


@long_search
@pytest.mark.parametrize("name", CLASSICS)
def test_the_classics_are_proved(ask: Ask, name: str) -> None:
    assert ask(f"{name}.tla")["exit"] == 0


@pytest.mark.parametrize("name", CLASSICS)
def test_the_mutants_of_the_classics_have_lassos(ask: Ask, name: str) -> None:
    goal, old, new, missing = CLASSICS[name]
    change(f"{name}.tla", old, new)
    answer = ask(f"{name}.tla", "-p", goal)
    assert (answer["exit"], answer[goal]["temporal"]["missing"]) == (10, missing)
    assert "violated by a behaviour that" in answer[goal]["summary"]


def prove(module: str, name: str, folder: Path) -> FoundProof:
    """Run ``verify prove`` on a copy of the module that has no other theorem."""
    text = (ROOT / "tests/data/properties" / f"{module}.tla").read_text(encoding="utf-8")
    (path := folder / f"{module}.tla").write_text(re.sub(rf"THEOREM (?!{name} ).*\n", "", text), "utf-8")
    (proof,) = api.prove(path, name, job=Job(options=Options(jobs=1))).proofs
    return proof


@pytest.mark.parametrize(
    ("module", "name"),
    [
        ("Ring", "Turn"),
        pytest.param("Ring", "EachTurn", marks=pytest.mark.slow),
        pytest.param("Rounds", "EachEnds", marks=pytest.mark.slow),
    ],
)
def test_prove_finds_rankings_too(module: str, name: str, tmp_path: Path) -> None:
    assert prove(module, name, tmp_path).proved


@pytest.mark.parametrize(
    ("module", "name", "hint"),
    [("Rounds", "LazyEnds", "it needs fairness of Up"), ("Ring", "Stuck", "it needs fairness of Pass(p)")],
)
def test_prove_shows_the_lasso_of_a_false_theorem(module: str, name: str, hint: str, tmp_path: Path) -> None:
    proof = prove(module, name, tmp_path)
    assert not proof.proved and "the theorem is false" in proof.text
    assert [d.hints for d in proof.diagnostics if d.code == "refuted"] == [(hint,)]


@pytest.mark.slow
def test_a_ranking_that_holds_only_in_small_instances_proves_nothing(tmp_path: Path) -> None:
    assert not prove("Rounds", "ShortEnds", tmp_path).proved


def test_each_form_of_temporal_formula_is_proved_and_its_false_twin_is_violated(ask: Ask) -> None:
    text = Path("Forms.tla").read_text("utf-8")
    names = re.findall(r"^(\w+) ==", text[text.index("Ticks ==") :], re.MULTILINE)
    answer = ask("Forms.tla", *(word for name in names for word in ("-p", name)))
    assert len(names) == 16
    assert {n: answer[n]["status"] for n in names} == {
        name: "violated" if name.startswith("Not") else "proved" for name in names
    }


def test_the_size_of_a_finite_set_is_a_measure(ask: Ask) -> None:
    drains = ask("Drain.tla", "-p", "Drains")["Drains"]
    assert drains["status"] == "proved"
    assert "decreases: the size of open" in drains["temporal"]["rankings"][0]["components"]


@pytest.mark.slow
def test_an_infinite_set_is_never_drained(ask: Ask) -> None:
    change("Drain.tla", "VARIABLES", "CONSTANT Backlog\nASSUME Backlog \\subseteq Nat\nVARIABLES")
    change("Drain.tla", "Init == open = {}", "Init == open = Backlog")
    assert ask("Drain.tla", "-p", "Drains", "--budget", "0.03")["exit"] == 11


def test_a_mapping_may_be_a_function_on_a_filtered_product(ask: Ask) -> None:
    pairs = "Pairs == {p \\in Key \\X Key : p[1] = p[2]}\nSeen == [p \\in Pairs |-> buffer[p[1]]]\n"
    claims = "Same == [][Seen' = Seen]_vars\nFlushes == [][buffer' = buffer => Seen' = Seen]_vars\n"
    change("Buffered.tla", "Refines ==", f"{pairs}{claims}Refines ==")
    answer = ask("Buffered.tla", "-p", "Same", "-p", "Flushes")
    assert (answer["Same"]["status"], answer["Flushes"]["status"]) == ("violated", "proved")
    assert answer["Flushes"]["model"]["complete"]


def test_contradictory_assumptions_prove_no_property(ask: Ask, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", "Forms.tla", "-p", "Ticks", "--assume", "N < 1", "--jobs", "1"]) == 10
    printed = capsys.readouterr()
    assert "contradict" in printed.out + printed.err


@pytest.mark.slow
@pytest.mark.parametrize(
    "model", ["paxos/MCPaxosHistVar", "bakery/MCBakeryDeconstructed", "bakery/MCBakeryRefinement"]
)
def test_paxos_and_the_bakery_are_proved_from_their_configurations(model: str) -> None:
    assert run(["infer", str(ROOT / "specs" / f"{model}.tla"), "--jobs", "1", "--max-states", "5000"]) == 0


def test_an_action_may_filter_a_queue(ask: Ask) -> None:
    assert ask("Waiters.tla")["exit"] == 0
    change("Waiters.tla", "x # c) /\\ UNCHANGED owner", "x = c) /\\ owner' = c")
    assert ask("Waiters.tla", "-p", "NotWaiting")["NotWaiting"]["status"] == "violated"


@pytest.mark.parametrize(
    ("model", "component"),
    [
        pytest.param("Turns", "advances: turn", marks=pytest.mark.slow),
        ("Spin", "holds throughout: \\E q \\in Proc"),
        pytest.param("Pipeline", "m <= ", marks=pytest.mark.slow),
    ],
)
def test_rankings_for_listed_processes_for_some_process_and_along_a_line(
    ask: Ask, model: str, component: str
) -> None:
    progress = ask(f"{model}.tla")["Progress"]
    assert progress["status"] == "proved"
    assert any(component in c for r in progress["temporal"]["rankings"] for c in r["components"])


@pytest.mark.parametrize(
    ("model", "old", "new"),
    [
        ("Turns", "turn' = 1 - p", "turn' = turn"),
        ("Spin", "lock' = FALSE", "lock' = TRUE"),
        ("Pipeline", "![n + 1] =", "![1] ="),
    ],
)
def test_the_false_twins_of_these_rankings_are_violated(ask: Ask, model: str, old: str, new: str) -> None:
    change(f"{model}.tla", old, new)
    assert ask(f"{model}.tla")["Progress"]["status"] == "violated"


@pytest.mark.slow
def test_the_named_cases_of_an_action_get_rows_of_their_own(ask: Ask) -> None:
    change("Minutes.tla", "Next ==", "Old ==")
    cases = "Count == minute < N /\\ Old\nCarry == minute = N /\\ Old\n"
    change("Minutes.tla", "\nSpec ==", f"\n{cases}Next == N \\in Nat /\\ (Count \\/ Carry)\nSpec ==")
    refines = ask("Minutes.tla", "-p", "Refines")["Refines"]
    assert refines["status"] == "proved"
    assert [tuple(row.values()) for row in refines["temporal"]["step_map"]] == [
        ("Count", "stutters"),
        ("Carry", "implements Hours!Tick"),
    ]


def test_the_specification_may_bind_the_name_of_a_variable_of_the_property(ask: Ask) -> None:
    answer = ask("Parcels.tla", "-p", "Arrives")
    assert answer["exit"] == 0
    assert answer["Arrives"]["temporal"]["rankings"]  # the reduction has written the proof, not its fallback


def test_an_open_refinement_names_the_steps_that_are_not_covered(ask: Ask) -> None:
    """The abstract variable never changes, but only parity shows that.  Rest needs no lemma."""
    Path("Still.tla").write_text(
        "---- MODULE Still ----\nEXTENDS Naturals\nVARIABLE d\n"
        "Spec == d \\in {0, 1} /\\ [][d' = d + 7]_d\n====\n",
        encoding="utf-8",
    )
    Path("Pairs.tla").write_text(
        r"""---- MODULE Pairs ----
EXTENDS Naturals
CONSTANT Max
VARIABLES here, away, quiet
Init == here = 0 /\ away = 0 /\ quiet = FALSE
Come == here + away < Max /\ here' = here + 2 /\ UNCHANGED <<away, quiet>>
Go == here > 1 /\ here' = here - 2 /\ away' = away + 2 /\ UNCHANGED quiet
Rest == quiet' = ~quiet /\ UNCHANGED <<here, away>>
Spec == Init /\ [][Come \/ Go \/ Rest]_<<here, away, quiet>>
Abstract == INSTANCE Still WITH d <- IF here = away + 1 THEN 1 ELSE 0
Refines == Abstract!Spec
====
""",
        encoding="utf-8",
    )
    Path("Pairs.cfg").write_text("SPECIFICATION Spec CONSTANT Max = 8 PROPERTY Refines", encoding="utf-8")
    answer = ask("Pairs.tla", "--property", "Refines", "--budget", "0.01")
    missing = "the steps of Come, Go are not known to be abstract steps, or to stutter"
    assert (answer["exit"], answer["Refines"]["temporal"]["missing"]) == (11, missing)
    assert missing in answer["text"]


@pytest.mark.slow
def test_each_conjunct_of_a_definition_of_fairness_can_be_used(ask: Ask) -> None:
    assert ask("Harbour.tla")["exit"] == 0
    change("Harbour.tla", "  /\\ PilotsWork\n", "")
    assert ask("Harbour.tla")["exit"] == 10


@pytest.mark.slow
def test_a_ranking_that_needs_a_large_null_value_is_replaced(ask: Ask) -> None:
    """In the model, the debt also falls from None to Max.  That is false for a negative None."""
    answer = ask("Debts.tla")
    assert answer["exit"] == 0
    assert not any("<" in formula for formula in assumed(answer["Settled"]))
    change("Debts.tla", "  /\\ \\A t \\in Tenants : WF_vars(Bill(t))\n", "")
    assert ask("Debts.tla")["exit"] == 10


@pytest.mark.slow
def test_a_box_around_leads_to_is_ignored(ask: Ask) -> None:
    change("Harbour.tla", '(place[s] = "waiting") ~> (place[s] = "moored")', "[](Waits(s) ~> ~Waits(s))")
    change("Harbour.tla", "Served ==", 'Waits(s) == place[s] = "waiting"\nServed ==')
    assert ask("Harbour.tla")["exit"] == 0
    change("Harbour.tla", "  /\\ WF_vars(OpenGate)\n", "")
    assert ask("Harbour.tla")["exit"] == 10
