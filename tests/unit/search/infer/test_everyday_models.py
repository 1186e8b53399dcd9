"""Models as engineers write them: definedness, shared lemmas, procedures, queues and unfinished proofs."""

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
from interrupts import call_at, press_ctrl_c
from sampling import long_search

from tlaverify.check.session.prove import Prover
from tlaverify.frontends.cli.start import run
from tlaverify.induction.question.subject import Question
from tlaverify.search.answers.options import Listener
from tlaverify.search.answers.run import answer_question
from tlaverify.search.invariance import search
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.slow

MODELS = Path(__file__).parents[3] / "data" / "everyday"

PAIRS = r"""---- MODULE Pairs ----
EXTENDS Naturals
VARIABLES here, away, steps
Init == here = 0 /\ away = 0 /\ steps = 0
Come == here' = here + 2 /\ away' = away /\ steps' = 1
Go == here > 1 /\ here' = here - 2 /\ away' = away + 2 /\ steps' = steps
Next == Come \/ Go
Spec == Init /\ [][Next]_<<here, away, steps>>
NobodyAlone == here # away + 1
Counted == away > 0 => steps > 0
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(MODELS, tmp_path, dirs_exist_ok=True)
    (tmp_path / "Pairs.tla").write_text(PAIRS, encoding="utf-8")
    monkeypatch.chdir(tmp_path)


def infer(capsys: pytest.CaptureFixture[str], module: str, *words: str) -> dict[str, Any]:
    run(["infer", f"{module}.tla", "--jobs", "1", "--max-states", "3000", "--json", *words])
    found: dict[str, Any] = json.loads(capsys.readouterr().out)
    return found


def statuses(found: dict[str, Any]) -> dict[str, str]:
    return {c["name"]: c["status"] for c in found["checks"] if c["kind"] == "invariant" and c["selected"]}


def replace_in(file: str, old: str, new: str) -> None:
    text = Path(file).read_text(encoding="utf-8")
    assert old in text
    Path(file).write_text(text.replace(old, new), encoding="utf-8")


@pytest.mark.parametrize(
    ("module", "name", "needed"),
    [
        ("Relay", "TypeOK", "busy => q # <<>>"),
        ("CrashReports", "TypeOK", "unread <= Cardinality("),
        ("Invoices", "PaidWithinLimit", "\\in open"),
        ("ReleaseBallot", "SingleRelease", "MajoritiesOverlap"),
        ("WitnessFailover", "OnePrimary", "QuorumsOverlap"),
        pytest.param("Lookup", "TypeOK", '"blank"', marks=pytest.mark.slow),
        pytest.param("Shelf", "StillThere", "mark", marks=pytest.mark.slow),
        ("Calls", "Alone", '].pc = "'),  # either return address will do
        pytest.param("Plain2", "Right", "defaultInitValue", marks=pytest.mark.slow),
        ("Boxes", "Rest", "0 < Size"),
        ("Newest", "TypeOK", "CHOOSE"),
        ("Turnstile", "NeverStuck", "Proc # {}"),
        pytest.param("Pool", "NotOvercommitted", "Used(Tenants) = Pages", marks=pytest.mark.slow),
        pytest.param("Bank", "NoMoneyPrinted", "Amounts(wire)", marks=pytest.mark.slow),
        ("Unrelated", "Alone", "busy"),
    ],
)
def test_the_proof_has_the_needed_fact(
    capsys: pytest.CaptureFixture[str], module: str, name: str, needed: str
) -> None:
    found = infer(capsys, module, "-p", name)
    assert statuses(found) == {name: "proved"}
    assert needed in found["proof"]["text"]


@pytest.mark.parametrize(
    ("module", "name", "right", "wrong"),
    [
        ("Relay", "TypeOK", r"/\ q # <<>> /\ busy'", r"/\ busy'"),
        ("Lookup", "TypeOK", r'/\ card.owner # "blank"', r"/\ TRUE"),
        ("Shelf", "StillThere", "marked' = row[i]", "marked' = row[1]"),
        ("Calls", "Alone", r"/\ ~held /\ held'", r"/\ held'"),
        ("Plain2", "Right", "call add(3)", "call add(4)"),
        ("Boxes", "Rest", "THEN 0 ELSE", "THEN 1 ELSE"),
        ("Newest", "TypeOK", "IF old = {} THEN S", "IF S = {} THEN S"),
        ("Turnstile", "NeverStuck", "holder' = None /\\ pc'", "holder' = p /\\ pc'"),
        ("Pool", "NotOvercommitted", "free + leased[t]", "free + 2"),
        ("Bank", "NoMoneyPrinted", "![b] = @ + n", "![b] = @ + 2"),
        ("Unrelated", "Alone", r"~busy /\ at[d]", "at[d]"),
    ],
)
def test_its_false_twin_is_violated(
    capsys: pytest.CaptureFixture[str], module: str, name: str, right: str, wrong: str
) -> None:
    replace_in(f"{module}.tla", right, wrong)
    run(["translate", f"{module}.tla"])  # for the modules with PlusCal
    capsys.readouterr()
    twin = infer(capsys, module, "-p", name, "--budget", "0.02")
    assert statuses(twin)[name] != "proved"
    assert "violated" in {c["status"] for c in twin["checks"]}


@pytest.mark.slow
def test_invariants_share_lemmas_and_one_module_has_all_proofs(capsys: pytest.CaptureFixture[str]) -> None:
    names = ("TypeOK", "AtMostOnce", "NoPhantomCharge", "NothingLost")
    found = infer(
        capsys, "Outbox", *(word for name in names for word in ("-p", name)), "--write", "Proof.tla"
    )
    assert statuses(found) == dict.fromkeys(names, "proved")
    lemmas = [lemma for answer in found["answers"] for lemma in answer["lemmas"]]
    texts = [answer["proof"]["text"] for answer in found["answers"]]
    assert any(all(f"\n{lemma['name']} ==" in text for text in texts) for lemma in lemmas)
    assert not any(r"\in Nat" in lemma["formula"] or len(lemma["name"]) > 30 for lemma in lemmas)
    assert run(["all", "Proof.tla", "--jobs", "1"]) == 0


@long_search
@pytest.mark.parametrize("module", ["Fencing", "RWLock"])
def test_all_invariants_are_proved(capsys: pytest.CaptureFixture[str], module: str) -> None:
    assert set(statuses(infer(capsys, module)).values()) == {"proved"}


@pytest.mark.slow
def test_a_hard_invariant_does_not_delay_an_easy_one() -> None:
    """The run is interrupted as soon as it has an answer."""
    question = Question(Path("Pairs.tla"), ("NobodyAlone", "Counted"))
    with Prover(Options(jobs=1)) as prover:
        report = answer_question(question, prover, listener=Listener(answered=call_at(1, press_ctrl_c)))
    assert report.interrupted and [*report.proofs] == ["Counted"]


def test_an_order_between_constants_is_not_assumed(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Pool.tla").write_text(
        "---- MODULE Pool ----\nEXTENDS Naturals\nCONSTANTS Soft, Hard\nVARIABLE used\n"
        "Spec == used = 0 /\\ [][used < Soft /\\ used' = used + 1]_used\nFits == used <= Hard\n====\n"
    )
    Path("Pool.cfg").write_text("SPECIFICATION Spec\nCONSTANTS Soft = 2 Hard = 5\nINVARIANT Fits\n")
    assert statuses(infer(capsys, "Pool", "-p", "Fits")) == {"Fits": "violated"}
    found = infer(capsys, "Pool", "-p", "Fits", "--assume", "Soft <= Hard")
    assert statuses(found) == {"Fits": "proved"}
    assumed = {a["formula"] for a in found["assumptions"]}
    assert "Soft <= Hard" in assumed and not any(re.search(r"\d", formula) for formula in assumed)


def test_an_unfinished_proof_is_kept_and_never_counts_as_proved(capsys: pytest.CaptureFixture[str]) -> None:
    words = ["infer", "Pairs.tla", "-p", "NobodyAlone", "--verbose", "--jobs", "1", "--budget", "0.05"]
    assert run([*words, "--write", "Proof.tla", "--partial"]) == 11
    assert re.search(r"the open step: Inv /\\ (Come|Go) => P'", capsys.readouterr().out)
    assert not Path("Proof.tla").exists()
    text = Path("Proof_NobodyAlone.tla").read_text(encoding="utf-8")
    assert re.search(r"/\\ (Come|Go) => \w+'\n +OMITTED", text)
    assert run(["all", "Proof_NobodyAlone.tla", "--jobs", "1"]) not in (0, 2, 3, 4)


def test_an_unfinished_proof_has_no_guess_that_blocks_its_completion() -> None:
    """With a bound and a way back, the learner guesses lemmas that are false for larger constants."""
    text = PAIRS.replace("VARIABLES", "CONSTANT Max\nVARIABLES")
    text = text.replace("Come == ", r"Come == here + away < Max /\ ")
    back = r"Back == away > 1 /\ away' = away - 2 /\ UNCHANGED <<here, steps>>"
    Path("Pairs.tla").write_text(text.replace("Next == ", f"{back}\nNext == Back \\/ "), encoding="utf-8")
    Path("Pairs.cfg").write_text("SPECIFICATION Spec CONSTANT Max = 8", encoding="utf-8")
    assert run(["infer", "Pairs.tla", "-p", "NobodyAlone", "--write", "--budget", "0.05", "-j", "1"]) == 11
    table = ["inductive", "PairsProof_NobodyAlone.tla", "--invariant", "IndInv", "-j", "1"]
    assert run([*table, "--lemma", r"here % 2 = 0 /\ away % 2 = 0"]) == 0


def test_new_lemmas_are_handed_over_as_a_module(capsys: pytest.CaptureFixture[str]) -> None:
    cheap = ("--budget", "0.02", "--max-states", "500", "--jobs", "1")
    assert run(["infer", "Pairs.tla", "-p", "NobodyAlone", "--json", *cheap]) == 11
    steps = json.loads(capsys.readouterr().out)["next"]
    (command,) = (step["command"] for step in steps if "lemmas of your own" in step["text"])
    assert "--lemma" not in command
    assert run([*command.split()[1:], *cheap]) == 11
    assert "IndInv" in Path("PairsProof_NobodyAlone.tla").read_text(encoding="utf-8")


def test_a_proof_to_be_written_is_announced_if_the_run_goes_on(capsys: pytest.CaptureFixture[str]) -> None:
    words = ["infer", "Pairs.tla", "--jobs", "1", "--max-states", "500", "--budget", "0.03", "-p", "Counted"]
    assert run([*words, "-p", "NobodyAlone", "--write", "Both.tla"]) == 11
    printed = capsys.readouterr()
    assert printed.err.count("found a proof of Counted") == printed.out.count("Counted is proved") == 1
    assert run([*words, "--write", "One.tla"]) == 0
    assert "found a proof" not in capsys.readouterr().err


def test_a_hint_that_no_circuit_can_express_is_used(capsys: pytest.CaptureFixture[str]) -> None:
    hint = r"\E m, n \in Nat : here = 2 * m /\ away = 2 * n"
    assert statuses(infer(capsys, "Pairs", "-p", "NobodyAlone", "--hint", hint)) == {"NobodyAlone": "proved"}


@long_search
@pytest.mark.parametrize(
    ("model", "invariants"),
    [
        ("pool/ConnPool", "TypeOK WithinLimit NoSharing NoLeak"),
        ("lease/MC", "TypeOK AtMostOneLeader LeaderHoldsLease TokensAreUnique"),
    ],
)
def test_invariants_that_are_proved_alone_are_proved_together(
    capsys: pytest.CaptureFixture[str], model: str, invariants: str
) -> None:
    flags = [word for name in invariants.split() for word in ("-p", name)]
    # The ASSUME allows no skew, too.  The search finds lemmas only for some skew, and must not guess that.
    flags += ["--assume", "0 < MaxSkew"] if model == "lease/MC" else []
    found = infer(capsys, str(MODELS.parent / "reviews" / model), *flags)
    assert statuses(found) == dict.fromkeys(invariants.split(), "proved")


@pytest.mark.slow
def test_a_hint_gets_more_than_the_first_passes(capsys: pytest.CaptureFixture[str]) -> None:
    assert statuses(infer(capsys, "Parity", "-p", "Good", "--hint", "Even")) == {"Good": "proved"}


@pytest.mark.parametrize(
    ("module", "name", "old", "new"),
    [
        ("CrashReports", "TypeOK", '![p] = "reported"]', '![p] = "up"]'),
        ("WitnessFailover", "OnePrimary", "Cardinality(S) * 2 >", "Cardinality(S) * 2 >="),
    ],
)
def test_a_false_twin_is_refuted(
    capsys: pytest.CaptureFixture[str], module: str, name: str, old: str, new: str
) -> None:
    replace_in(f"{module}.tla", old, new)
    assert statuses(infer(capsys, module, "-p", name)) == {name: "violated"}


def test_the_table_keeps_the_rows_that_need_each_other(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """One row is false with five trains.  No engine searches for lemmas."""
    monkeypatch.setattr(search, "SEARCHES", {})
    few = "Few == running # {} => Cardinality(Trains) < 5"
    replace_in("SingleTrack.tla", "CONSTANT Trains", "EXTENDS FiniteSets, Naturals\nCONSTANT Trains")
    replace_in("SingleTrack.tla", "BoxConsistent ==", f"{few}\nBoxConsistent ==")
    replace_in("SingleTrack.cfg", "INVARIANT OneOffer", "INVARIANT OneOffer Few")
    found = statuses(infer(capsys, "SingleTrack"))
    assert found.pop("Few") != "proved"
    assert set(found.values()) == {"proved"}


STRINGS = r"""---- MODULE Strings ----
CONSTANT Valid(_)
VARIABLES sent, kept
Init == sent = {} /\ kept = {}
Write == \E text \in STRING : Valid(text) /\ sent' = sent \cup {text} /\ UNCHANGED kept
Swap == kept' = sent /\ sent' = kept
Spec == Init /\ [][Write \/ Swap]_<<sent, kept>>
Sent == \A text \in sent : Valid(text)
Kept == \A text \in kept : Valid(text)
====
"""


@pytest.mark.slow
def test_the_table_needs_neither_states_nor_types(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Strings.tla").write_text(STRINGS, encoding="utf-8")
    both = "-p", "Sent", "-p", "Kept"
    assert statuses(infer(capsys, "Strings", *both)) == {"Sent": "proved", "Kept": "proved"}
    replace_in("Strings.tla", "Valid(text) /\\ ", "")
    assert "proved" not in statuses(infer(capsys, "Strings", *both)).values()


@pytest.mark.slow
def test_the_table_drops_a_guessed_type_that_nothing_can_replace(capsys: pytest.CaptureFixture[str]) -> None:
    """Init suggests a type for one variable, and it is not inductive without a type for the other."""
    start = r"Init == sent \in SUBSET {text \in STRING : Valid(text)}"
    Path("Strings.tla").write_text(STRINGS.replace("Init == sent = {}", start), encoding="utf-8")
    assert set(statuses(infer(capsys, "Strings", "-p", "Sent", "-p", "Kept")).values()) == {"proved"}


@pytest.mark.slow
def test_a_proof_without_types_does_not_hide_an_evaluation_error(capsys: pytest.CaptureFixture[str]) -> None:
    text = STRINGS.replace("kept = {}", "kept = <<{}>>[2]").replace(
        "CONSTANT Valid(_)", "Valid(text) == TRUE"
    )
    Path("Strings.tla").write_text(text, encoding="utf-8")
    assert "proved" not in statuses(infer(capsys, "Strings", "-p", "Sent")).values()


def test_a_set_that_is_empty_in_the_model_gets_elements(capsys: pytest.CaptureFixture[str]) -> None:
    """A witness may vote twice, but the model has none."""
    replace_in("WitnessFailover.tla", 'votedFor[m] = "none"', '(votedFor[m] = "none" \\/ m \\in Witnesses)')
    replace_in("WitnessFailover.cfg", "{w1}", "{}")
    assert statuses(infer(capsys, "WitnessFailover", "-p", "OnePrimary")) == {"OnePrimary": "violated"}
