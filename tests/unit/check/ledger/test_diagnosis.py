"""The gate tells a bug from a stale proof."""

import json
import shutil
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(13)

Capture = pytest.CaptureFixture[str]
TANK = r"""---- MODULE Tank ----
EXTENDS Integers, TLAPS
CONSTANT Size
ASSUME Large == Size \in Nat /\ Size > 0
VARIABLES level, clock
Init == level = 0 /\ clock = 0
Fill == level < Size /\ level' = level + 1 /\ UNCHANGED clock
Tick == clock' = clock + 1 /\ UNCHANGED level
Next == Fill \/ Tick
Spec == Init /\ [][Next]_<<level, clock>>
Safe == level < 2 * Size
Inv == level \in Nat /\ clock \in Nat /\ level <= Size
THEOREM Safety == Spec => []Safe
<1>1. Init => Inv BY Large DEF Init, Inv
<1>2. Inv /\ [Next]_<<level, clock>> => Inv' BY Large DEF Inv, Next, Fill, Tick
<1>3. Inv => Safe BY Large DEF Inv, Safe
<1> QED BY <1>1, <1>2, <1>3, PTL DEF Spec
====
"""
LATE_BUG = "Fill == level < Size", r"Fill == (level < Size \/ clock > 100000)"


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new, 1), encoding="utf-8")


def record_and_edit(name: str, old: str, new: str, capsys: Capture) -> None:
    assert run(["ledger", "update", "--jobs", "1"]) == 0
    edit(name, old, new)
    capsys.readouterr()


@pytest.mark.parametrize(
    ("old", "new", "code", "outcome", "words"),
    [
        (*LATE_BUG, 13, "not inductive", "Fill no longer preserves Inv"),
        (
            "Tick ==",
            "Step == 2\nTick == Step > 0 /\\ clock' = clock + Step /\\ UNCHANGED level\nOld ==",
            13,
            "stale",
            "still preserved by Tick",
        ),
        (", Fill, Tick", ", Fill", 13, "stale", "is still preserved by each step"),
        ("Fill == level < Size /\\", "Fill ==", 10, "false", "Safe is now false"),
        (" /\\ Size > 0", "", 10, "false", "ASSUME Tank!Large has changed"),
        ("level < 2 * Size", "level < 2 * Size /\\ clock < 100000", 13, "not inductive", "Tick no longer"),
    ],
)
@pytest.mark.parametrize("name", ["Safety ==", ""])
def test_the_gate_names_the_reason(
    capsys: Capture, name: str, old: str, new: str, code: int, outcome: str, words: str
) -> None:
    Path("Tank.tla").write_text(TANK.replace("Safety ==", name), encoding="utf-8")
    record_and_edit("Tank.tla", old, new, capsys)
    assert run(["ledger", "check", "--jobs", "1", "--json", "--budget", "0.2"]) == code
    printed = capsys.readouterr().out
    assert json.loads(printed)["outcome"] == outcome and words in printed, printed


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Spec == Init /\\", "Spec == Late /\\"),
        ("Spec => []Safe", "Spec => []Early"),
        ("vars == <<level, clock>>", "vars == <<level>>"),
    ],
)
def test_a_harmless_edit_hides_no_other(capsys: Capture, old: str, new: str) -> None:
    more = "vars == <<level, clock>>\nLate == level = 0 /\\ clock = -1\nEarly == clock < 100000\nSpec =="
    Path("Tank.tla").write_text(TANK.replace("_<<level, clock>>", "_vars").replace("Spec ==", more), "utf-8")
    edit("Tank.tla", ", Fill, Tick", ", Fill, Tick, vars")
    record_and_edit("Tank.tla", old, new, capsys)
    edit("Tank.tla", "level < Size /\\", "level + 1 <= Size /\\")
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) in (10, 13)
    assert "stale" not in capsys.readouterr().out


@pytest.mark.parametrize(
    "command", ["ledger check", "check Tank.tla", "explain Tank!Safety", "repair --budget 0.1"]
)
def test_each_command_shows_the_counterexample(capsys: Capture, command: str) -> None:
    Path("Tank.tla").write_text(TANK, encoding="utf-8")
    record_and_edit("Tank.tla", *LATE_BUG, capsys)
    assert run([*command.split(), "--jobs", "1"]) in (10, 11, 13)
    printed = capsys.readouterr().out
    assert "this may be a bug" in printed and "Fill breaks Inv" in printed, printed
    assert "no trace was found in" in printed and "stale" not in printed


@pytest.mark.parametrize(
    ("lemma", "old", "new"),
    [
        (r"Inv => clock >= 0 BY DEF Inv", "clock >= 0", "clock < 1000000"),
        (
            r"Inv /\ Tick => clock' = clock + 1 BY DEF Tick",
            "Tick == clock' = clock + 1",
            "Tick == clock' = clock + 2",
        ),
    ],
)
def test_a_false_lemma_is_no_stale_proof(capsys: Capture, lemma: str, old: str, new: str) -> None:
    text = TANK.replace("THEOREM", f"LEMMA Mine == {lemma}\nTHEOREM").replace("<1>3, PTL", "<1>3, Mine, PTL")
    Path("Tank.tla").write_text(text, encoding="utf-8")
    record_and_edit("Tank.tla", old, new, capsys)
    edit("Tank.tla", "Fill == level < Size", "Room == level < Size\nFill == Room")
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) in (10, 13)
    printed = capsys.readouterr().out
    assert "stale" not in printed and "says nothing about Mine" in printed, printed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("step", "words"),
    [
        ("Again == clock' = clock + 1\nTick == Again", "so only the proof is stale"),
        ("Tick == clock' = clock + (IF clock > 100000 THEN 2 ELSE 1)", "Tick no longer satisfies [Up]_clock"),
    ],
)
def test_the_step_of_a_refinement_gets_a_diagnosis(capsys: Capture, step: str, words: str) -> None:
    refinement = r"""Up == clock' = clock + 1
THEOREM Counts == Spec => [][Up]_clock
<1>1. Inv /\ [Next]_<<level, clock>> => [Up]_clock BY DEF Inv, Next, Fill, Tick, Up
<1> QED BY <1>1, Always, PTL DEF Spec
===="""
    text = TANK.replace("Safety == Spec => []Safe", "Always == Spec => []Inv").replace("====", refinement)
    Path("Tank.tla").write_text(text, encoding="utf-8")
    record_and_edit("Tank.tla", "Tick == clock' = clock + 1", step, capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 13
    printed = capsys.readouterr().out
    assert words in printed and ("stale" in printed) == ("stale" in words), printed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("case", "old", "new", "absent"),
    [
        ("Rewired", "Add(1)", "Add(3)", "stale"),
        ("Stable", "Done == x = 1", "Last == 1\nDone == x = Last", "may be a bug"),
        ("Pooled", "x' = x + 1", "x' = x + 1 + y", "stale"),
    ],
)
def test_the_table_says_only_what_it_has_decided(
    capsys: Capture, case: str, old: str, new: str, absent: str
) -> None:
    shutil.copy(Path(__file__).parents[3] / "data" / "diagnoses" / f"{case}.tla", ".")
    record_and_edit(f"{case}.tla", old, new, capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) in (10, 13)
    assert absent not in capsys.readouterr().out


@pytest.mark.slow
def test_a_cited_invariant_is_not_taken_for_granted(capsys: Capture) -> None:
    Path("Tank.tla").write_text(TANK.replace("Spec => []Safe", "Spec => []Inv"), encoding="utf-8")
    steps = r"""---- MODULE Steps ----
EXTENDS Tank
THEOREM Bounded == Spec => [][level <= Size]_level
<1>1. Inv /\ [Next]_<<level, clock>> => [level <= Size]_level BY DEF Inv, Next, Fill, Tick
<1> QED BY <1>1, Safety, PTL DEF Spec
===="""
    Path("Steps.tla").write_text(steps, encoding="utf-8")
    record_and_edit("Tank.tla", "Fill == level < Size /\\", "Fill ==", capsys)
    edit("Steps.tla", "BY DEF Inv,", "BY DEF")
    assert run(["check", "Steps.tla", "--jobs", "1", "--budget", "0.2"]) in (10, 11)
    assert "says nothing about Safety" in capsys.readouterr().out


@pytest.mark.slow
def test_a_new_action_is_the_only_column(capsys: Capture) -> None:
    Path("Tank.tla").write_text(TANK[: TANK.index("THEOREM")] + "====", encoding="utf-8")
    assert run(["inductive", "Tank.tla", "-p", "Inv", "--write", "--jobs", "1"]) == 0
    record_and_edit(
        "Tank.tla", "Next == Fill", "Drain == level' = 0 /\\ clock' = clock\nNext == Drain \\/ Fill", capsys
    )
    assert run(["ledger", "check", "--jobs", "1"]) == 13
    assert "still preserved by Drain, so only" in capsys.readouterr().out
    assert run(["repair", "--jobs", "1"]) == 0
    assert "the table has proved Inv again" in capsys.readouterr().out


@pytest.mark.slow
def test_a_premise_outside_the_table_is_not_taken_for_granted(capsys: Capture) -> None:
    step = r"<1>4. Inv /\ [Next]_<<level, clock>> => (Early => Early') BY DEF Inv, Next, Fill, Tick, Early"
    text = TANK.replace("Tick == ", "Tick == clock < 5000 /\\ ").replace("<1>3, PTL", "<1>3, <1>4, PTL")
    text = text.replace("Safe == level < 2 * Size", "Early == clock <= 5000\nSafe == ~(clock > 5000)")
    text = text.replace("Init => Inv BY Large DEF", "Init => Inv /\\ Early BY Large DEF Early,")
    text = text.replace(
        "<1>3. Inv => Safe BY Large DEF", f"{step}\n<1>3. Inv /\\ Early => Safe BY DEF Early,"
    )
    Path("Tank.tla").write_text(text, encoding="utf-8")
    record_and_edit("Tank.tla", "clock < 5000", "clock < 6000", capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) in (10, 13)
    assert "stale" not in capsys.readouterr().out


@pytest.mark.slow
def test_a_generated_proof_is_only_stale(capsys: Capture) -> None:
    Path("Tank.tla").write_text(TANK[: TANK.index("THEOREM")] + "====", encoding="utf-8")
    assert run(["inductive", "Tank.tla", "-p", "Inv", "--write", "--jobs", "1"]) == 0
    record_and_edit("Tank.tla", "Fill == level < Size", "Room == level < Size\nFill == Room", capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 13
    assert "still preserved by Fill, so only the proof is stale" in capsys.readouterr().out


@pytest.mark.slow
def test_a_counterexample_guides_the_search_to_a_third_ballot(capsys: Capture) -> None:
    shutil.copy(Path(__file__).parents[4] / "specs" / "paxos" / "PaxosHistVar.tla", ".")
    record_and_edit("PaxosHistVar.tla", "/\\ \\A m \\in S : m.maxVBal =< c", "/\\ TRUE", capsys)
    assert run(["ledger", "check", "--jobs", "1"]) == 10
    printed = capsys.readouterr().out
    assert "the property Inv is now false" in printed and "Phase2a(2)" in printed


def test_a_step_that_the_gate_skips_for_a_trace_gets_no_verdict_in_the_cache(
    capsys: Capture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("TLAVERIFY_CACHE", raising=False)
    Path("Tank.tla").write_text(TANK, encoding="utf-8")
    record_and_edit("Tank.tla", "level < Size /\\ level' = level + 1", "level' = level + 1", capsys)
    edit("Tank.tla", "Init == level = 0", "Init == level \\in {0}")
    edit("Tank.tla", "level < 2 * Size", "level < Size + Size")
    flags = ["--jobs", "1", "--cache-dir", "cache"]
    assert run(["ledger", "check", "--trust-cache", *flags]) == 10
    assert "(1 unknown)" in capsys.readouterr().out
    run(["check", "Tank.tla", *flags])
    assert "(1 refuted)" in capsys.readouterr().out


JOB = r"""---- MODULE Job ----
EXTENDS Integers, TLAPS
VARIABLES n, crashed
vars == <<n, crashed>>
Init == n = 0 /\ crashed = FALSE
Next == (n' = n + 1 /\ UNCHANGED crashed) \/ (crashed' = TRUE /\ UNCHANGED n)
Up == crashed # TRUE
Spec == Init /\ [][Next]_vars /\ []<>Up
Inv == n \in Nat
Halves == \E k \in 0..n : n = 2 * k \/ n = 2 * k + 1
Safe == Up /\ Halves
THEOREM Safety == Spec => []Safe
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_vars => Inv' BY DEF Inv, Next, vars
<1>3. ~Up /\ [Next]_vars => (~Up)' BY DEF Up, Next, vars
<1>4. Inv => Halves BY DEF Inv, Halves
<1> QED BY <1>1, <1>2, <1>3, <1>4, PTL DEF Spec, Safe
====
"""


@pytest.mark.parametrize("flags", [[], ["--solver", "cvc5"]])
def test_a_trace_that_liveness_excludes_does_not_stop_a_late_pass(flags: list[str], capsys: Capture) -> None:
    Path("Job.tla").write_text(JOB, encoding="utf-8")
    record_and_edit("Job.tla", r"Inv == n \in Nat", r"Inv == n \in Int /\ n >= 0", capsys)
    assert run(["ledger", "check", "--jobs", "1", *flags]) == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "old", "new"),
    [
        ("Core", "x < K", "x <= K"),
        ("M", "<- 500", "<- 501"),
        ("M", "C!Inc", "Other!Inc"),
        ("M", "A!Most", "B!Most"),
    ],
)
def test_a_harmless_edit_hides_no_change_of_an_instance(
    capsys: Capture, file: str, old: str, new: str
) -> None:
    core = r"""CONSTANT K VARIABLE x
Inc == x < K /\ x' = x + 1"""
    own = r"""VARIABLES x, y
C == INSTANCE Core WITH K <- 500
Other == INSTANCE Core WITH K <- 501
A == INSTANCE One
B == INSTANCE Two
Init == x = 0 /\ y = 0
Count == (C!Inc \/ x' = A!Most) /\ y' = y
Flip == y' = 1 - y /\ x' = x
Next == Count \/ Flip
Spec == Init /\ [][Next]_<<x, y>>
Inv == x \in 0..500 /\ y \in 0..1"""
    for name, body in (("Core", core), ("One", "Most == 500"), ("Two", "Most == 501"), ("M", own)):
        Path(f"{name}.tla").write_text(f"---- MODULE {name} ----\nEXTENDS Integers\n{body}\n====", "utf-8")
    assert run(["inductive", "M.tla", "-p", "Inv", "--write", "--jobs", "1"]) == 0
    record_and_edit(f"{file}.tla", old, new, capsys)
    edit("M.tla", "y' = 1 - y", "y' = 1")
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) in (10, 13)
    assert "stale" not in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "absent"),
    [
        (*LATE_BUG, "stale"),
        (
            "Fill == level < Size /\\ level' = level + 1 /\\ UNCHANGED clock",
            "Keep == UNCHANGED clock\n"
            "Fill == (level < Size \\/ clock > 100000) /\\ level' = level + 1 /\\ Keep",
            "stale",
        ),
        ("Tick == ", "Step == 1\nTick == clock' = clock + Step /\\ level' = level\nOld == ", "bug"),
    ],
)
def test_a_theorem_that_was_never_proved_is_no_premise(
    capsys: Capture, old: str, new: str, absent: str
) -> None:
    unfinished = r"""Early == clock < 100000
THEOREM Unfinished == Spec => []Early
<1>1. Init => Early BY DEF Init, Early
<1>2. Early /\ [Next]_<<level, clock>> => Early'
  <2>1. Early /\ Fill => Early' BY DEF Early, Fill
  <2> QED OMITTED
<1> QED BY <1>1, <1>2, PTL DEF Spec
===="""
    Path("Tank.tla").write_text(TANK.replace("====", unfinished), encoding="utf-8")
    run(["ledger", "update", "--jobs", "1"])
    edit("Tank.tla", old, new)
    capsys.readouterr()
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 13
    output = capsys.readouterr().out
    assert absent not in output and ("no longer preserves Inv" in output or "still preserved" in output)


@pytest.mark.slow
@pytest.mark.parametrize("asked", ["Safety", "Step"])
def test_explain_diagnoses_the_specification_that_was_asked_about(capsys: Capture, asked: str) -> None:
    other = r"""Idle == Init /\ [][Tick]_<<level, clock>>
THEOREM Rest == Idle => []Inv
<1>1. Init => Inv BY Large DEF Init, Inv
<1>2. Inv /\ [Tick]_<<level, clock>> => Inv' BY DEF Inv, Tick
<1> QED BY <1>1, <1>2, PTL DEF Idle
LEMMA Step == Inv /\ [Next]_<<level, clock>> => Inv' BY Large DEF Inv, Next, Fill, Tick
THEOREM Safety"""
    text = TANK.replace("<1>3, PTL", "<1>3, Step, PTL").replace("THEOREM Safety", other)
    Path("Tank.tla").write_text(text, encoding="utf-8")
    record_and_edit("Tank.tla", *LATE_BUG, capsys)
    run(["explain", f"Tank!{asked}", "--jobs", "1", "--budget", "0.2"])
    assert "Fill no longer preserves Inv" in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.parametrize("has_others", [False, True])
def test_a_trace_does_not_wait_for_the_proofs_of_other_modules(capsys: Capture, has_others: bool) -> None:
    # The table comes before the proofs only if many obligations have changed.
    steps = "".join(f"<1>{n}. Fill => level' = level + 1 BY DEF Fill\n" for n in range(4, 7))
    text = TANK.replace("=> []Safe", "=> []Inv").replace("<1> QED", f"{steps}<1> QED")
    Path("Tank.tla").write_text(text, encoding="utf-8")
    if has_others:
        Path("Other.tla").write_text("---- MODULE Other ----\nTHEOREM Plain == TRUE OBVIOUS\n====", "utf-8")
    record_and_edit("Tank.tla", "Fill == level < Size /\\", "Fill ==", capsys)
    assert run(["ledger", "check", "--jobs", "1"]) == 10
    printed = capsys.readouterr()
    assert printed.out.count("is now false") == 1
    assert ("is now false" in printed.err) == has_others


@pytest.mark.slow
@pytest.mark.parametrize("label", ["<2>0.", "<2>"])
def test_a_case_that_cites_a_changed_step_is_decided_again(capsys: Capture, label: str) -> None:
    cases = rf"""
 <2> SUFFICES ASSUME Inv, [Next]_<<level, clock>> PROVE Inv' OBVIOUS
 {label} ~Spill BY Large DEF Next, Spill, Fill, Tick, Inv
 <2>1. Inv /\ Spill => Inv' {"OBVIOUS" if label == "<2>" else "BY <2>0"}
 <2>2. Inv /\ Fill => Inv' BY Large DEF Inv, Fill
 <2>3. Inv /\ Tick => Inv' BY Large DEF Inv, Tick
 <2> QED BY <2>1, <2>2, <2>3 DEF Inv, Next"""
    spill = r"Spill == level >= Size /\ clock > 100000 /\ level' = level + 1 /\ UNCHANGED clock"
    text = TANK.replace(" BY Large DEF Inv, Next, Fill, Tick", cases).replace("Next ==", f"{spill}\nNext ==")
    Path("Tank.tla").write_text(text, encoding="utf-8")
    record_and_edit("Tank.tla", "Fill \\/ Tick", "Fill \\/ Tick \\/ Spill", capsys)
    edit("Tank.tla", "clock + 1", "1 + clock")
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 13
    assert "Spill no longer preserves Inv" in capsys.readouterr().out


def break_tank_with(conjunct: str, capsys: Capture, more: str = "") -> None:
    text = TANK.replace("[][Next]_<<level, clock>>", rf"[][Next]_<<level, clock>> /\ {conjunct}")
    Path("Tank.tla").write_text(text.replace("====", f"{more}===="), encoding="utf-8")
    record_and_edit("Tank.tla", "Fill == level < Size /\\", "Fill ==", capsys)


@pytest.mark.slow
@pytest.mark.parametrize(
    "conjunct",
    [
        "<>[](level <= Size)",
        r"WF_level(level > Size /\ level' = 0 /\ UNCHANGED clock)",
        r"WF_level(Fill) /\ WF_level(level > 2 * Size + 2 /\ level' = 0 /\ UNCHANGED clock)",
    ],
)
def test_a_trace_that_the_specification_excludes_refutes_nothing(conjunct: str, capsys: Capture) -> None:
    break_tank_with(conjunct, capsys)
    for command in ("ledger check", "ledger update", "check Tank.tla", "repair Tank.tla"):
        assert run([*command.split(), "--jobs", "1", "--budget", "0.2"]) != 0
        said = "".join(capsys.readouterr())
        assert "the actions now violate Safe; this may be a bug" in said
        assert not any(words in said for words in ("is now false", "Safe is false", "no violation", "stale"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "conjunct", ["WF_clock(<<Tick>>_clock)", r"WF_level(Next /\ level < 3)", r"SF_level(Fill /\ Tick)"]
)
def test_fairness_of_steps_of_next_leaves_a_trace_its_force(conjunct: str, capsys: Capture) -> None:
    break_tank_with(conjunct, capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 10
    assert "Safe is now false" in capsys.readouterr().out


@pytest.mark.slow
def test_a_doubtful_trace_hides_no_false_theorem(capsys: Capture) -> None:
    proof = TANK[TANK.index("<1>1") : TANK.index("====")].replace("DEF Spec", "DEF Plain")
    more = f"Plain == Init /\\ [][Next]_<<level, clock>>\nTHEOREM Plain => []Safe\n{proof}"
    break_tank_with("<>[](level <= Size)", capsys, more)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 10


@pytest.mark.slow
def test_a_change_above_an_action_reaches_its_column(capsys: Capture) -> None:
    text = r"""---- MODULE Steps ----
EXTENDS Integers, TLAPS
VARIABLE x
Up(n) == x < 500 /\ x' = x + n
Move(k) == \E n \in 1..k : Up(n)
Next == Move(1) \/ (x < 100 /\ Move(5))
Spec == x = 0 /\ [][Next]_x
Inv == x \in 0..500
THEOREM Safety == Spec => []Inv
<1>1. x = 0 => Inv BY DEF Inv
<1>2. Inv /\ [Next]_x => Inv' BY DEF Inv, Next, Move, Up
<1> QED BY <1>1, <1>2, PTL DEF Spec
===="""
    Path("Steps.tla").write_text(text, encoding="utf-8")
    record_and_edit("Steps.tla", "1..k", "1..(k + 1)", capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) in (10, 13)
    assert "stale" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("more", "fair", "code"),
    [
        # An action that gives the same state 600 times must not hide the step to x = 2.
        (r"\E i \in 1..600 : x = 1 /\ x' = 1 + 0 * i /\ s' = s", r"x = 2 /\ x' = 0 /\ s' = s", 13),
        # The states grow exponentially, so the comparison must end long before 500 of them.
        (r"x = 1 /\ x' = x /\ s' = s \o s", r"x = 1 /\ Len(s) > 0 /\ x' = 2 /\ s' = s", 10),
    ],
)
def test_the_states_after_a_trace_show_if_fairness_excludes_it(more: str, fair: str, code: int) -> None:
    text = rf"""---- MODULE Late ----
EXTENDS Integers, Sequences, TLAPS
VARIABLES x, s
Init == x = 0 /\ s = <<0>>
Next == ({more}) \/ (x = 0 /\ x' \in {{5}} /\ s' = s) \/ (x = 1 /\ x' = 2 /\ s' = s)
Spec == Init /\ [][Next]_<<x, s>> /\ WF_x(Next) /\ WF_x({fair})
Safe == x \in {{0, 5}}
THEOREM Safety == Spec => []Safe
<1>1. Init => Safe BY DEF Init, Safe
<1>2. Safe /\ [Next]_<<x, s>> => Safe' BY DEF Safe, Next
<1> QED BY <1>1, <1>2, PTL DEF Spec
===="""
    Path("Late.tla").write_text(text, encoding="utf-8")
    assert run(["ledger", "update", "--jobs", "1"]) == 0
    Path("Late.tla").write_text(text.replace("{5}", "{1, 5}"), encoding="utf-8")
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == code


@pytest.mark.parametrize("asserted", ["[]Bounds", "Always"])
def test_what_the_specification_asserts_is_no_conjunct_to_preserve(asserted: str, capsys: Capture) -> None:
    text = r"""---- MODULE Held ----
EXTENDS Integers, TLAPS
VARIABLE x
Next == x' = x + 1
Low == x < 5
Bounds == Low /\ x > -1
Always == []Bounds
Spec == x = 0 /\ [][Next]_x /\ ASSERTED
Safe == x \in 0..5
THEOREM Safety == Spec => []Safe
<1>1. x = 0 => Safe BY DEF Safe
<1>2. Safe /\ Low /\ [Next]_x => Safe' BY DEF Safe, Low, Next
<1> QED BY <1>1, <1>2, PTL DEF Spec, Always, Bounds
===="""
    Path("Held.tla").write_text(text.replace("ASSERTED", asserted), encoding="utf-8")
    record_and_edit("Held.tla", "Next == x' = x + 1", "One == 1\nNext == x' = x + One", capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.2"]) == 13
    said = capsys.readouterr().out
    assert "no longer preserves" not in said and "is now false" not in said


@pytest.mark.parametrize(("cited", "code"), [("", 0), ("Given", 13)])
def test_an_unnamed_theorem_keeps_its_entry_if_an_operator_is_renamed(cited: str, code: int) -> None:
    text = "---- MODULE M ----\nEXTENDS Integers\nCONSTANT N\nAXIOM Given == N = 1\n{0} == 1 > 0\n"
    text += "THEOREM {0} BY {1} DEF {0}\n===="
    Path("M.tla").write_text(text.format("Pos", ""), encoding="utf-8")
    assert run(["ledger", "update", "--jobs", "1"]) == 0
    Path("M.tla").write_text(text.format("Positive", cited), encoding="utf-8")
    assert run(["ledger", "check", "--jobs", "1"]) == code
    assert run(["ledger", "update", "--jobs", "1"]) == code


LONG_FILL = """Fill ==
        /\\ clock >= 0
        /\\ level < Size
\t/\\ level' = level + 1 \\* a tab, and a comment
        /\\ UNCHANGED clock"""


@pytest.mark.parametrize(
    ("old", "new", "marked", "label"),
    [
        ("level + 1", "level + 9", "/\\ level' = level + 9", "this has changed"),
        ("/\\ level < Size", "", "/\\ level' = level + 1", "something before this was removed"),
        (
            "0\n        /\\ level < Size",
            "\n (* a, b, c *) 0\n        /\\ level # -1",
            "/\\ level # -1",
            "changed",
        ),
    ],
)
def test_the_gate_marks_the_changed_line(
    capsys: Capture, old: str, new: str, marked: str, label: str
) -> None:
    fill = next(line for line in TANK.split("\n") if line.startswith("Fill"))
    Path("Tank.tla").write_text(TANK.replace(fill, LONG_FILL), encoding="utf-8")
    record_and_edit("Tank.tla", old, new, capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.1"]) == 10
    lines = capsys.readouterr().out.split("\n")
    (number,) = (n for n, line in enumerate(lines) if line.endswith(label))
    assert marked in lines[number - 1] and lines[number].count("^") == len(marked)


def test_the_page_of_a_failure_has_the_whole_trace_and_no_bar(capsys: Capture) -> None:
    name = "a_variable_with_a_long_name_" * 4
    Path("Tank.tla").write_text(TANK.replace("clock", name), encoding="utf-8")
    record_and_edit("Tank.tla", "Fill == level < Size /\\", "Fill ==", capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.1", "--report", "page.html"]) == 10
    assert " ...\n" in capsys.readouterr().out
    page = Path("page.html").read_text(encoding="utf-8")
    assert f"{name} = 0\n" in page and " ...\n" not in page
    assert 'class="behaviour"' in page and 'class="meter"' not in page


def test_no_hint_has_an_absolute_path(capsys: Capture) -> None:
    Path("Tank.tla").write_text(TANK, encoding="utf-8")
    Path("tlaverify.toml").write_text('paths = ["."]\n', encoding="utf-8")
    record_and_edit("Tank.tla", *LATE_BUG, capsys)
    assert run(["ledger", "check", "--jobs", "1", "--budget", "0.1"]) == 13
    printed = capsys.readouterr().out
    assert "verify inductive Tank.tla " in printed and str(Path.cwd()) not in printed
