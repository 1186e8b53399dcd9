"""``verify infer``: what people and programs are told of a search for an invariant."""

import json
import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import jsonschema
import pytest
from interrupts import call_at, press_ctrl_c
from named_problems import read_problem

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.frontends.cli.start import run
from tlaverify.induction.engine.trace import tracing
from tlaverify.induction.problem.additions import open_module
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.subject import Question, read_subject
from tlaverify.report.answers.property_text import attempt_lines
from tlaverify.report.answers.text import outcome_lines
from tlaverify.report.schemas import read_schema
from tlaverify.search.answers.answer import Conclusion, InferReport
from tlaverify.search.answers.options import Listener
from tlaverify.search.answers.run import answer_question
from tlaverify.search.invariance.outcome import Inference
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.search import SystemSearches
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.slow

LOCK = r"""---- MODULE Lock ----
CONSTANT Proc
VARIABLES pc, free
vars == <<pc, free>>
TypeOK == pc \in [Proc -> {"idle", "critical"}] /\ free \in BOOLEAN
Init == pc = [p \in Proc |-> "idle"] /\ free = TRUE
Inductive(p) == pc[p] = "idle" /\ free /\ free' = FALSE /\ pc' = [pc EXCEPT ![p] = "critical"]
Leave(p) == pc[p] = "critical" /\ free' = TRUE /\ pc' = [pc EXCEPT ![p] = "idle"]
Next == \E p \in Proc : Inductive(p) \/ Leave(p)
Spec == Init /\ [][Next]_vars
Safe == \A p, q \in Proc : pc[p] = "critical" /\ pc[q] = "critical" => p = q
====
"""
"""Some of its names are those that proofs of invariants mostly have."""

PAIRS = r"""---- MODULE Pairs ----
EXTENDS Naturals
CONSTANT Most
ASSUME MostIsNat == Most \in Nat
VARIABLES here, away
TypeOK == here \in Nat /\ away \in Nat
Init == here = 0 /\ away = 0
Come == here < Most /\ here' = here + 2 /\ away' = away
Go == here > 0 /\ here' = here - 2 /\ away' = away + 2
Next == Come \/ Go
Spec == Init /\ [][Next]_<<here, away>>
NobodyAlone == here # away + 1
====
"""

KEYS = r"""---- MODULE Keys ----
CONSTANTS Node, Key
VARIABLES owner, sent
Init == owner \in [Key -> Node] /\ sent = {}
Give(n, m, k) == /\ owner[k] = n /\ m # n
                 /\ sent' = sent \cup {<<m, k>>} /\ owner' = [owner EXCEPT ![k] = "none"]
Take(n, k) == <<n, k>> \in sent /\ sent' = sent \ {<<n, k>>} /\ owner' = [owner EXCEPT ![k] = n]
Next == \E n, m \in Node, k \in Key : Give(n, m, k) \/ Take(n, k)
Spec == Init /\ [][Next]_<<owner, sent>>
Single == \A k \in Key, m, n \in Node : <<m, k>> \in sent /\ <<n, k>> \in sent => m = n
====
"""

VOTE = r"""---- MODULE Vote ----
CONSTANTS Node, Value, Quorum
ASSUME \A Q \in Quorum : Q \subseteq Node
VARIABLES votes, decided
Init == votes = {} /\ decided = {}
Vote(n, v) == /\ \A w \in Value : <<n, w>> \notin votes
              /\ votes' = votes \cup {<<n, v>>} /\ decided' = decided
Decide(v) == /\ \E Q \in Quorum : \A n \in Q : <<n, v>> \in votes
             /\ decided' = decided \cup {v} /\ votes' = votes
Next == \E n \in Node, v \in Value : Vote(n, v) \/ Decide(v)
Spec == Init /\ [][Next]_<<votes, decided>>
Agree == \A v, w \in decided : v = w
====
"""


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The working directory, with the modules."""
    for name, text in {"Lock": LOCK, "Pairs": PAIRS, "Keys": KEYS}.items():
        (tmp_path / f"{name}.tla").write_text(text, encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def asked(capsys: pytest.CaptureFixture[str], *words: str) -> tuple[int, dict[str, Any]]:
    """The exit code and the document, which fits its schema."""
    code = run(["infer", *words, "--json", "--jobs", "1"])
    found = json.loads(capsys.readouterr().out)
    schema = read_schema("infer")
    jsonschema.Draft202012Validator(schema).validate(found)
    assert found["exit"] == code
    return code, found


def test_a_proof_is_written_and_says_what_each_lemma_is_for(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    code, found = asked(capsys, "Lock.tla", "-p", "Safe", "--write", "Proof.tla")
    assert (code, found["result"], found["written"]) == (0, "proved", "Proof.tla")
    (lemma,) = found["lemmas"]
    assert lemma["name"] == "CriticalImpliesNotFree"
    assert lemma["needed"] == [{"for": "Safe", "against": "Inductive"}]
    assert run(["all", "Proof.tla", "--jobs", "1", "--no-cache"]) == 0


def test_a_false_property_comes_with_a_behaviour(
    folder: Path, capsys: pytest.CaptureFixture[str], tlc: Callable[..., str]
) -> None:
    (folder / "Lock.tla").write_text(LOCK.replace(r"/\ free /\ ", r"/\ "), encoding="utf-8")
    words = ("--itf", "trace.json", "--tla", "Shown.tla", "--write", "Proof.tla")
    code, found = asked(capsys, "Lock.tla", "-p", "Safe", *words)
    assert (code, found["result"], found["written"]) == (10, "false", None)
    assert [a["name"] for a in found["trace"]["actions"]] == ["Inductive", "Inductive"]
    assert len(json.loads((folder / "trace.json").read_text())["states"]) == 3
    assert re.search(r"Invariant \w+ is violated", tlc(folder / "Shown.tla"))
    assert not (folder / "Proof.tla").exists()


def test_a_property_that_is_false_far_from_the_start(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Beyond the numbers at which the search cuts a system off."""
    text = "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 13\nNever == x # 39"
    (folder / "Jump.tla").write_text(f"---- MODULE Jump ----\n{text}\n====\n", encoding="utf-8")
    code, found = asked(capsys, "Jump.tla", "-p", "Never")
    assert (code, found["result"], found["trace"]["states"][-1]) == (10, "false", {"x": "39"})


def test_an_assumption_that_cannot_be_decided(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """N = 2 may be excluded: nothing is refuted, but for the case that it is not."""
    text = r"""EXTENDS Integers
CONSTANT N
ASSUME Far == N \in Nat /\ \A k \in Nat : k % 1000 # N + 900
VARIABLE x
Init == x = 0
Next == x < N /\ x' = x + 1
Safe == x # 1"""
    (folder / "Doubt.tla").write_text(f"---- MODULE Doubt ----\n{text}\n====\n", encoding="utf-8")
    code, found = asked(capsys, "Doubt.tla", "-p", "Safe")
    assert (code, found["result"]) == (11, "not known")
    assert run(["infer", "Doubt.tla", "-p", "Safe"]) == 11
    assert "if ASSUME Far holds for N = 2: Safe is false in a reachable state" in capsys.readouterr().out


def test_what_tla_leaves_open_is_reported(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Whether 1 is the string "a" decides the property: that is not a counterexample."""
    text = 'EXTENDS Naturals\nVARIABLE x\nInit == x = 1\nNext == x\' = x\nInv ==\n  x = "a"'
    (folder / "Open.tla").write_text(f"---- MODULE Open ----\n{text}\n====\n", encoding="utf-8")
    assert run(["infer", "Open.tla", "-p", "Inv"]) != 0
    reported = "".join(capsys.readouterr())
    assert "is false" not in reported
    assert 'TLA+ does not say whether 1 = "a"' in reported and "Open.tla:6" in reported
    assert 'declare a constant in place of "a"' in reported


@pytest.mark.slow
def test_a_hint_goes_on_where_the_search_gave_up(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", "Pairs.tla", "-p", "NobodyAlone", "--write", "Proof.tla", "-j", "1", "-v"]) == 11
    said = capsys.readouterr().out
    assert "--hint 'PREDICATE'" in said
    assert not (folder / "Proof.tla").exists(), "only what is proved is written"
    hint = ("--hint", r"here % 2 = 0 /\ away % 2 = 0")
    assert run(["infer", "Pairs.tla", "-p", "NobodyAlone", *hint, "--jobs", "1", "--verbose"]) == 0
    said = capsys.readouterr().out
    assert r"MostIsNat: Most \in Nat" in said, "what is assumed is repeated"


def test_a_missing_assumption_is_suggested_with_the_trace(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    code, found = asked(capsys, "Keys.tla", "-p", "Single")
    missing = r'"none" \notin Node'
    assert (code, found["result"], found["unsaid"]) == (10, "false", [missing])
    assert '"none"' in found["trace"]["constants"]["Node"]
    code, found = asked(capsys, "Keys.tla", "-p", "Single", "--assume", missing)
    assert (code, found["assumptions"]) == (0, [{"name": "--assume", "formula": missing}])


def test_quorums_that_need_not_meet(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "Vote.tla").write_text(VOTE, encoding="utf-8")
    code, found = asked(capsys, "Vote.tla", "-p", "Agree")
    missing = r"\A Q, R \in Quorum : Q \cap R # {}"
    assert (code, found["result"], found["unsaid"]) == (10, "false", [missing])
    assert asked(capsys, "Vote.tla", "-p", "Agree", "--assume", missing)[0] == 0


def test_assumptions_that_nothing_satisfies_are_named(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    words = ("--assume", "Node # {}", "--assume", "Node = {} /\\ Node # {}")
    code, found = asked(capsys, "Keys.tla", "-p", "Single", *words)
    (said,) = found["diagnostics"]
    assert code == 4
    assert said["message"] == "no small constants satisfy this assumption"
    assert said["notes"] == [r"--assume Node = {} /\ Node # {}"]


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (("Lock.tla",), "hint: name a state predicate with --property: TypeOK, Safe"),
        ((), "name a module, a .cfg file or a folder"),
        (("Lock.tla", "-p", "Safe", "--hint", "free = "), "--hint free = : it is incomplete"),
        (("Lock.tla", "-p", "Safe", "--assume", "free = TRUE"), "--assume free = TRUE: an assumption may be"),
        (("Lock.tla", "-p", "Safer"), "did you mean `Safe`?"),
        (("Lock.tla", "-p", "Safe", "--spec", "Specs"), "did you mean `Spec`?"),
        (("Lock.tla", "-p", "Safe", "--hint", "TRUE\nASSUME 1 = 1"), "a formula contains an ASSUME"),
        (("Lock.tla", "-p", "Safe", "--assume", "TRUE AXIOM 1 = 1"), "a formula contains an ASSUME"),
        (("Lock.tla", "--config", "None.cfg"), "there is no file None.cfg"),
    ],
)
def test_an_invalid_question_is_a_usage_error(
    words: tuple[str, ...], expected: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["infer", *words]) == 2
    assert expected in capsys.readouterr().err


@pytest.mark.slow
def test_ctrl_c_keeps_what_was_found(folder: Path) -> None:
    def describe_search(reported: Callable[[str], None]) -> str:
        workspace = Workspace()
        question = Question(folder / "Lock.tla", ("Safe",))
        subject = read_subject(question, workspace, ())
        module, additions = open_module(workspace, folder / "Lock.tla", (), (), ())
        problem = read_problem(module, "Safe", additions=additions)
        with Prover(Options(jobs=1)) as prover:
            context = QuestionContext(question, subject, workspace, prover, (), None, reported)
            searches = SystemSearches(context, GraphView(problem, context.trials))
            outcome: Inference = searches.infer(problem, reported)
        return "\n".join(outcome_lines(problem, outcome, 96))

    def interrupt_everywhere(*without: str) -> list[str]:
        reports: list[str] = []
        with tracing(None, without):
            describe_search(reports.append)
            said = [describe_search(call_at(number + 1, press_ctrl_c)) for number in range(len(reports))]
        assert all("interrupted" in text or "unfinished" in text for text in said)
        return said

    assert any(" ==\n" in text and "neither proved nor refuted" in text for text in interrupt_everywhere())
    said = interrupt_everywhere("ic3", "mining")
    assert any(
        "interrupted; Safe holds in this state, and the next step makes Safe false:" in s for s in said
    )
    with_lemma = [text for text in said if "CriticalImpliesNotFree ==" in text]
    assert any("interrupted; Safe is neither proved nor refuted" in text for text in with_lemma)
    assert any("obligations unfinished" in text for text in with_lemma)


def test_ctrl_c_during_the_proof_leaves_the_property_open(folder: Path) -> None:
    def ask(status: Callable[[str], None]) -> InferReport:
        with Prover(Options(jobs=1)) as prover:
            question = Question(folder / "Lock.tla", ("Safe",))
            return answer_question(question, prover, None, Listener(status=status))

    reports: list[str] = []
    ask(reports.append)
    report = ask(call_at(len(reports) - 1, press_ctrl_c))  # the last reports count the checked obligations
    (answer,) = report.answers
    assert (report.conclusion, answer.holds) == (Conclusion.INTERRUPTED, False)
    assert list(attempt_lines(answer, "verify infer Lock.tla", 96))[-1].endswith("obligations unfinished")


def test_a_search_ends_when_its_budget_is_spent(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", str(folder / "Lock.tla"), "-p", "Safe", "--jobs", "1", "--budget", "1e-7"]) == 11
    said = capsys.readouterr().out
    assert "Safe is not proved: the budget ran out" in said and said.count("  next: ") == 1
    assert "--property Safe --budget 4e-07" in said


def test_the_answer_depends_on_neither_hashing_nor_workers(folder: Path, loaded: str) -> None:
    def answer(seed: int) -> str:
        words = [loaded, "infer", "Lock.tla", "-p", "Safe", "--jobs", str(seed)]
        environment = os.environ | {"PYTHONHASHSEED": str(seed)}
        return subprocess.run(words, capture_output=True, text=True, check=True, env=environment).stdout

    assert answer(1) == answer(2)


TYPES_TAKE_A_LEMMA = {
    "BusyWithOne": r"""---- MODULE Jobs ----
EXTENDS Naturals, Sequences
CONSTANT Job
VARIABLES queue, busy
Init == queue = <<>> /\ busy = FALSE
Put(j) == queue' = Append(queue, j) /\ UNCHANGED busy
Start == ~busy /\ queue # <<>> /\ busy' = TRUE /\ UNCHANGED queue
Finish == busy /\ busy' = FALSE /\ queue' = Tail(queue)
Next == Start \/ Finish \/ \E j \in Job : Put(j)
Spec == Init /\ [][Next]_<<queue, busy>>
BusyWithOne == busy => Len(queue) > 0
====
""",
    "NeverNegative": r"""---- MODULE Jobs ----
EXTENDS Integers
VARIABLES balance, hold
Init == balance = 0 /\ hold = 0
Deposit == \E n \in 1 .. 2 : balance' = balance + n /\ UNCHANGED hold
Reserve == hold < balance /\ hold' = hold + 1 /\ UNCHANGED balance
Settle == balance' = balance - hold /\ hold' = 0
Next == Deposit \/ Reserve \/ Settle
Spec == Init /\ [][Next]_<<balance, hold>>
NeverNegative == balance >= 0
====
""",
}


@pytest.mark.parametrize("goal", TYPES_TAKE_A_LEMMA)
def test_types_that_hold_only_with_a_lemma(goal: str, tmp_path: Path) -> None:
    """The last element is taken from a sequence that is not empty; what is reserved is there."""
    (tmp_path / "Jobs.tla").write_text(TYPES_TAKE_A_LEMMA[goal], encoding="utf-8")
    assert run(["infer", str(tmp_path / "Jobs.tla"), "--property", goal, "--jobs", "1", "--no-cache"]) == 0
