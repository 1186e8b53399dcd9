"""A pass answers the question that the user has asked, and the model checker confirms it."""

import re
import shutil
from pathlib import Path
from typing import Any

import pytest
from random_circuits import CAPTURE, planted

pytestmark = pytest.mark.mostly_slow(19)

Folder = Any
CASES = Path(__file__).parents[3] / "data" / "asked"
FIXED = "--fixed-constants"
WINDOW = "check Window.tla --symbolic --cinit ConstInit --depth 3"


def copy(case: str) -> None:
    shutil.copytree(CASES / case, ".", dirs_exist_ok=True)


@pytest.mark.parametrize(
    ("case", "command", "code", "words"),
    [
        ("captured-parameter", f"inductive Token.tla --inv Logged {FIXED}", 10, "Logged is false"),
        ("captured-parameter", "inductive Token.tla --inv Counted", 10, "is false in a reachable state"),
        ("captured-parameter", "inductive Token.tla --next NextOfOne --inv First", 0, "is inductive"),
        (
            "init-not-checked",
            f"inductive Window.tla --init IndInit --inv IndInv {FIXED}",
            10,
            "initial state",
        ),
        ("order-in-symbolic", "check Pair.tla --symbolic --inv FirstIsA", 10, "after 1 step"),
        ("order-in-symbolic", "check Jobs.tla --symbolic --inv Fifo", 11, "evaluate SortSeq"),
        (
            "order-in-symbolic",
            "check Replay.tla --symbolic --inv FirstWins --depth 3",
            11,
            "evaluate FoldSeq",
        ),
        ("order-in-symbolic", "check Replay.tla --symbolic --inv LastWins --depth 3", 11, "evaluate FoldSeq"),
        ("order-in-symbolic", f"inductive Slice.tla --inv Inv {FIXED}", 11, "evaluate SelectInSubSeq"),
        ("excluded-constants", f"inductive Leader.tla --cinit ConstInit --inv Inv {FIXED}", 0, "Leader = 3"),
        ("false-bound", f"inductive Path.tla --inv Near {FIXED}", 10, "Next breaks Near"),
        ("borrowed-bound", f"inductive Backlog.tla --init InitLoaded --inv Inv {FIXED}", 10, "is false"),
        ("all-skips-tables", "all", 10, "the invariant is not inductive"),
        ("all-skips-tables", "check Steps.tla", 10, "the invariant is not inductive"),
        ("all-skips-tables", "all --only models", 0, "`Inv` of Steps.tla left out"),
        ("assert-without-model", "inductive Stock.tla --inv Inv", 10, "oversold"),
        ("assert-without-model", f"inductive Stock.tla --inv Inv {FIXED}", 10, "oversold"),
        ("assert-without-model", "infer Stock.tla -p Inv", 10, "oversold"),
        ("other-config", "check Heater.tla --symbolic --init Init --next Next --inv Inv", 10, "heat' = 6"),
        ("other-config", "check Heater --init Init --next Next --inv Inv", 10, "heat' = 6"),
        ("other-config", f"inductive Heater.tla --init Init --next Next --inv Inv {FIXED}", 10, "heat' = 6"),
        ("other-config", "check Heater.tla --symbolic --inv Inv", 10, "heat' = 6"),
        ("deadlock", "check Doors.tla --symbolic --inv Inv --depth 5", 10, "no step is possible"),
        ("deadlock", "check Doors.tla --symbolic --inv Inv --depth 2", 0, "within 2 steps"),
        ("deadlock", "check Doors.tla --symbolic --inv Inv --no-deadlock", 0, "has more than 2 steps"),
        ("many-constants", "check Lease.tla --symbolic --cinit ConstInit --inv Inv", 10, "Drift = 2"),
        ("many-constants", "check Lease.tla --cinit ConstInit --inv Inv", 4, "--symbolic searches all"),
        ("unbounded-cinit", f"{WINDOW} --inv Below", 10, "Below is false"),
        ("unbounded-cinit", f"{WINDOW} --inv Inside", 0, "for all constants that ConstInit and the"),
        ("action-invariant", "check Term.tla --symbolic --inv Grows", 10, "Grows is false after 3 steps"),
        ("action-invariant", "check Term.tla --symbolic --inv Grows --depth 2", 0, "within 2 steps"),
        ("action-invariant", "check Term.tla --symbolic --inv AlwaysGrows", 10, "is false after 3 steps"),
        ("no-variables", "check Median.tla --symbolic --inv AllTests --depth 0", 10, "Middle(1, 2)"),
        ("wrong-tag", "check Reply.tla --symbolic --inv Inv", 10, "(Reply.tla:9)"),
        ("wrong-tag", "check Reply.tla --inv Inv", 10, 'VariantGetUnsafe("Ok", reply)'),
        ("fold-order", "check Pick.tla --symbolic --inv Inv", 0, "folds choose as TLC does"),
        ("fold-order", f"inductive Pick.tla --inv Inv {FIXED}", 11, "folds choose as TLC does"),
        ("narrowing-history", "inductive M.tla", 10, "x = 5"),
        ("forgotten-variable", "inductive M.tla --init IndInit --next Next --inv Inv", 10, "Inv_2"),
        ("split-init", "inductive M.tla -p Inv", 0, "is inductive"),
        ("prophecy", "inductive M.tla", 0, "is checked only if it can satisfy p \\in pending"),
        ("chosen-history", "inductive M.tla -p Inv", 0, "is inductive"),
        ("guarded-history", "inductive M.tla -p Inv --init HInit --next HNext", 10, "N = 0"),
        ("empty-history", "inductive M.tla -p Inv --init HInit --next HNext", 0, "is checked only if"),
        ("renamed-next", "inductive M.tla -p Inv --init IndInit --next Step", 10, "y = undefined"),
        ("variables-apart", "inductive M.tla -p Inv --init IndInit --next Next", 10, "y = undefined"),
        ("late-var", "inductive M.tla -p Inv --init IndInit --next Next", 10, "y = undefined"),
        ("spec-narrows", "inductive M.tla -p Inv --init IndInit --next Next", 10, "x = -5"),
        ("empty-init", "inductive M.tla -p Inv", 11, "no state satisfies the initial predicate"),
        ("helper-action", "inductive M.tla", 10, "N = 0"),
        ("borrowed-action", "inductive M.tla", 10, "N = 0"),
        ("wrapped-instance", "inductive M.tla", 10, "add ASSUME 0 < N"),
        ("helper-instance", "inductive M.tla", 10, "N = 0"),
        pytest.param("large-quorum", "check M.tla", 0, "vacuity is not ruled out", marks=pytest.mark.slow),
        ("unused-instance", "inductive M.tla", 10, "N = 0"),
        ("operator-constant", "inductive M.tla", 11, "the ASSUMEs allow more"),
        ("excluded-label", "infer M.tla", 0, 'with Mode = "safe"'),
        ("excluded-label", "infer M.tla --set Mode=fast", 10, "x' = -1"),
        ("spelled-out-fairness", "check M.tla", 11, "is vacuous"),
        ("spelled-out-init", "check M.tla", 11, "no state satisfies the initial predicate"),
        pytest.param("large-init", "check M.tla", 0, "vacuity is not ruled out", marks=pytest.mark.slow),
        ("two-instances", "inductive S.tla", 10, "is false"),
        ("no-faults", "check M.tla", 0, "1 theorem"),
        pytest.param("error-after-the-proof", "infer Reply.tla", 11, "<<0, 0>>", marks=pytest.mark.slow),
    ],
)
def test_the_answer_is_about_the_question(
    folder: Folder, case: str, command: str, code: int, words: str
) -> None:
    copy(case)
    assert folder.verify(command) == code, folder.output
    assert words in folder.output


@pytest.mark.parametrize(
    ("case", "file", "old", "new", "code"),
    [
        ("weaker-gate", "Queue.tla", "Gen(6)", "Gen(1)", 13),
        ("weaker-gate", "Queue.tla", "Gen(6) /\\ done = Gen(1)", "Gen(1) /\\ done = Gen(6)", 13),
        ("weaker-gate", "tlaverify.toml", 'set = { Fault = "<- Crash" }', "", 13),
        ("init-without-conjuncts", "Pool.tla", "used = 0", "used = 1", 10),
    ],
)
def test_the_gate_notices_another_question(
    folder: Folder, case: str, file: str, old: str, new: str, code: int
) -> None:
    copy(case)
    assert folder.verify("ledger update") == folder.verify("ledger check") == 0, folder.output
    folder.edit(file, old, new)
    assert folder.verify("ledger check") == code, folder.output


def test_a_moved_assume_is_no_change(folder: Folder) -> None:
    copy("all-skips-tables")
    folder.edit("Steps.tla", "n + 2", "n + 1")
    assert folder.verify("ledger update") == 0, folder.output
    folder.edit("Steps.tla", "ASSUME", "\n\nASSUME")
    assert folder.verify("ledger check") == folder.verify("all") == 0, folder.output


@pytest.mark.parametrize("flags", [f"--inv Logged {FIXED}", "--inv Counted"])
def test_the_last_check_alone_rejects_a_captured_parameter(folder: Folder, flags: str) -> None:
    copy("captured-parameter")
    with planted(CAPTURE):
        assert folder.verify(f"inductive Token.tla {flags}") == 10, folder.output
    assert "CTI" not in folder.output


def test_the_last_check_also_steps_from_unreachable_states(folder: Folder) -> None:
    copy("captured-parameter")
    folder.edit("Token.tla", "Take(n) == ", "Take(n) == holder = 2 /\\ ")
    with planted(CAPTURE):
        assert folder.verify(f"inductive Token.tla --inv Logged {FIXED}") == 11, folder.output
    assert "the step from holder = 2, log = 2 to holder = 1, log = 2 breaks" in folder.output


def test_the_replay_on_next_alone_rejects_a_step_of_a_wrong_column(folder: Folder) -> None:
    copy("captured-parameter")
    with planted(CAPTURE):
        assert folder.verify(f"inductive Token.tla --next NextOfOne --inv First {FIXED}") == 11, folder.output


@pytest.mark.parametrize(
    ("action", "words"),
    [
        (r"\E n : n = x + 1 /\ x' = n", r"cannot compute \E n :"),
        (r"x' = (CHOOSE n : n = x + 1)", "cannot compute CHOOSE n :"),
        (r"x' > x", "cannot compute x'"),
    ],
)
def test_what_the_encoder_cannot_compute_is_no_bound(folder: Folder, action: str, words: str) -> None:
    folder.module("M", f"VARIABLE x\nInit == x = 0\nNext == {action}\nInv == x \\in Nat")
    assert folder.verify(f"inductive M.tla --inv Inv {FIXED}") == 11
    assert words in folder.output and "bound:" not in folder.output


@pytest.mark.parametrize(("last", "code"), [(2, 0), (3, 10)])
def test_a_tuple_pattern_has_a_domain(folder: Folder, last: int, code: int) -> None:
    text = rf"""VARIABLES x, seen
Edge == {{<<0, 1>>, <<1, 2>>, <<2, {last}>>}}
Init == x = 0 /\ seen = {{}}
Next == \E <<a, b>> \in Edge \ seen : x = a /\ x' = b /\ seen' = seen \cup {{<<a, b>>}}
Inv == x \in 0..2 /\ seen \subseteq Edge /\ \A <<a, b>> \in seen : a <= b"""
    folder.module("M", text)
    assert folder.verify(f"inductive M.tla --inv Inv {FIXED}") == code, folder.output
    assert folder.verify("check M.tla --symbolic --inv Inv --depth 3") == code, folder.output


def test_a_named_specification_keeps_its_own_start(folder: Folder) -> None:
    text = "VARIABLE x\nInit == x = 0\nNext == x' = x\nLate == x = 1 /\\ [][Next]_x\nInv == x \\in {1}"
    folder.module("M", text)
    assert folder.verify("inductive M.tla --spec Late --inv Inv") == 0
    assert "Init is not checked" in folder.output
    Path("tlaverify.toml").write_text('[[inductive]]\nmodule="M.tla"\ninvariants=["Inv"]\nspec="Late"\n')
    assert folder.verify("all") == 0, folder.output


@pytest.mark.parametrize(("first", "code"), [(9, 10), (0, 0)])
def test_init_is_checked_behind_a_wrapped_next(folder: Folder, first: int, code: int) -> None:
    text = rf"""VARIABLE x
Init == x = {first}
Next == x < 3 /\ x' = x + 1
Spec == Init /\ [][Next]_x
Inv == x \in 0..9 /\ x <= 3
Wider == Next \/ x' = 0
Step == x \in 0..3 /\ [][Wider]_x"""
    folder.module("M", text)
    Path("M.cfg").write_text("SPECIFICATION Step INVARIANT Inv")
    assert folder.verify("inductive M.tla") == code, folder.output


@pytest.mark.parametrize(("first", "code"), [(9, 10), (0, 0)])
def test_init_is_checked_with_a_history_variable(folder: Folder, first: int, code: int) -> None:
    folder.module("Base", f"VARIABLE x\nInit == x = {first}\nNext == x < 3 /\\ x' = x + 1")
    text = r"""EXTENDS Base
VARIABLE old
Inv == x \in 0..3 /\ old \in 0..x
Start == x \in 0..3 /\ old = x
Step == Next /\ old' = x"""
    Path("MC.tla").write_text(f"---- MODULE MC ----\n{text}\n====\n")
    assert folder.verify("inductive MC.tla --init Start --next Step --inv Inv") == code, folder.output


def test_the_last_check_walks_beyond_a_bound(folder: Folder) -> None:
    text = r"""EXTENDS Integers, Sequences, Apalache
VARIABLE
  \* @type: Seq(Int);
  q
TypeOK == q \in Seq(Nat) /\ \A i \in DOMAIN q : q[i] < 10
Init == q = <<>>
Loaded == q = Gen(1) /\ TypeOK
Next == \E v \in 0..4 : q' = Append(q, IF Len(q) < 6 THEN v ELSE 9)
Inv == \A i \in DOMAIN q : i > 1 => q[i] < 5"""
    Path("M.tla").write_text(f"---- MODULE M ----\n{text}\n====\n")
    assert folder.verify(f"inductive M.tla --init Loaded --next Next -p TypeOK -p Inv {FIXED}") == 10


@pytest.mark.parametrize(
    ("step", "more", "code", "words"),
    [
        ("TRUE", r'Assert(x < 2, "many") \/ TRUE', 10, "an Assert fails"),
        ('Assert(x < 50, "many")', "TRUE", 0, "; the calls of Assert are not proved ("),
    ],
)
def test_each_assert_counts(folder: Folder, step: str, more: str, code: int, words: str) -> None:
    text = rf"""EXTENDS Integers, TLC
CONSTANT N
ASSUME N \in Nat /\ N > 1
VARIABLE x
Init == x = 0
Next == x < N /\ x' = x + 1 /\ {step}
Inv == x \in 0..N /\ ({more})"""
    Path("M.tla").write_text(f"---- MODULE M ----\n{text}\n====\n")
    assert folder.verify("inductive M.tla --inv Inv") == code, folder.output
    assert words in folder.output


@pytest.mark.parametrize(
    "text",
    [
        r"Idle == \E a, b, c, d \in 1..40 : a + b + c + d = 1000 /\ x' = x",
        "AXIOM \\A n \\in Nat : n * n >= n\nIdle == x' = x",
        r"Idle == \E a, b : <<a, b>> \in Nat \X Nat /\ a \in 0..2 /\ b \in 0..1 /\ x' = a + b",
    ],
    ids=["a costly action", "an axiom without a value", "an infinite set of tuples"],
)
def test_the_replay_keeps_a_real_counterexample(folder: Folder, text: str) -> None:
    rest = "Init == x = 0\nBad == x = 2 /\\ x' = 7\nNext == Idle \\/ Bad\nInv == x \\in 0..3"
    folder.module("M", f"VARIABLE x\n{text}\n{rest}")
    assert folder.verify(f"inductive M.tla --inv Inv {FIXED}") == 10, folder.output
    assert "Bad breaks Inv" in folder.output and "cannot compute" not in folder.output


def test_some_behaviour_ends_in_a_deadlock(folder: Folder) -> None:
    copy("deadlock")
    folder.edit("Doors.tla", 'door = "opened"', 'door = "opening"')
    assert folder.verify("check Doors.tla --symbolic --inv Inv --depth 5") == 0
    assert "deadlock after 2 steps" in folder.output
    assert folder.verify("check Doors.tla --symbolic --inv Inv --depth 5 --no-deadlock") == 0
    assert "deadlock after" not in folder.output
    assert folder.verify("check Doors.tla --symbolic --inv Inv -p deadlock --depth 5") == 10


class TestWriting:
    COMMAND, FILE = "inductive Stock.tla --inv Inv --write", Path("StockInductive.tla")

    @pytest.fixture(autouse=True)
    def written(self, folder: Folder) -> None:
        copy("lost-assumption")
        assert folder.verify(f"{self.COMMAND} --assume 'Batch > 0'") == 0

    @pytest.mark.parametrize("flags", ["", "--assume 'Batch > 5'"])
    def test_other_assumptions_do_not_replace_a_finished_proof(self, folder: Folder, flags: str) -> None:
        before = self.FILE.read_bytes()
        assert folder.verify(f"{self.COMMAND} {flags}") != 0
        assert "is not replaced" in folder.output and self.FILE.read_bytes() == before

    def test_the_assumption_may_move_into_the_module(self, folder: Folder) -> None:
        folder.edit("Stock.tla", "VARIABLE", "ASSUME Batch > 0\nVARIABLE")
        assert folder.verify(self.COMMAND) == 0, folder.output
        assert "Batch > 0" in self.FILE.read_text(encoding="utf-8").partition("\n====")[2]

    def test_a_comment_that_looks_like_a_digest_stays(self, folder: Folder) -> None:
        self.FILE.write_text(self.FILE.read_text(encoding="utf-8") + "\\* 3fa2b1c9d0e4\n", encoding="utf-8")
        assert folder.verify(f"{self.COMMAND} --assume 'Batch > 0'") == 0
        assert "3fa2b1c9d0e4" in self.FILE.read_text(encoding="utf-8")


def test_a_named_specification_or_a_folder_gets_no_guessed_configuration(folder: Folder) -> None:
    copy("other-config")
    folder.edit("Heater.tla", "Inv ==", "Spec == Init /\\ [][Next]_heat\nInv ==")
    assert folder.verify(f"inductive Heater.tla --spec Spec --inv Inv {FIXED}") == 10, folder.output
    assert folder.verify("check . --init Init --next Next --inv Inv") == 2, folder.output
    assert folder.verify("infer . --spec Spec -p Inv") == 2, folder.output
    assert "Heater_gentle.cfg is only a guess" in folder.output


@pytest.mark.parametrize(("command", "is_edited"), [("inductive", False), ("infer", False), ("infer", True)])
def test_write_names_each_change_of_the_question(folder: Folder, command: str, is_edited: bool) -> None:
    copy("lost-assumption")
    folder.edit("Stock.tla", "\\in Int", "\\in Nat")
    write = f"{command} Stock.tla -p Inv --write Proof.tla"
    assert folder.verify(write) == folder.verify(write) == 0, folder.output
    assert "another question" not in folder.output and "for constants of every size" in folder.output
    if is_edited:
        folder.edit("Proof.tla", "\nEXTENDS", "\n\\* a remark\nEXTENDS")
    for old, new, changed in [
        ("stock = 0", "stock = 1", "Init"),
        ("+ Batch", "+ 2 * Batch", "Next"),
        ("Batch \\in Nat", "Batch \\in Nat /\\ Batch < 9", "assumption"),
    ]:
        before = Path("Proof.tla").read_text(encoding="utf-8")
        folder.edit("Stock.tla", old, new)
        assert folder.verify(write) == 0, folder.output
        assert f"review what has changed: {changed} " in folder.output
        assert Path("Proof.tla").read_text(encoding="utf-8") != before


@pytest.mark.slow
def test_write_follows_added_properties_and_fairness(folder: Folder) -> None:
    copy("lost-assumption")
    folder.edit("Stock.tla", "\\in Int", "\\in Nat \\ {0}")
    folder.edit("Stock.tla", "_stock\n", "_stock /\\ WF_stock(Next)\nLive == <>(stock > 0)\n")
    write = "infer Stock.tla --write Proof.tla -p "
    assert folder.verify(write + "Inv") == folder.verify(write + "Live") == 0, folder.output
    assert "review what has changed: Live, fairness " in folder.output
    folder.edit("Stock.tla", "WF_", "SF_")
    assert folder.verify(write + "Inv") == 0, folder.output
    assert "review what has changed: fairness " in folder.output


@pytest.mark.parametrize(
    ("file", "old", "new"),
    [
        ("Helper.tla", "ASSUME K > 5", "ASSUME K > 5\nASSUME K \\in Nat"),
        ("S.tla", "Init ==", "D == INSTANCE Core WITH K <- 7\nInit =="),
        ("S.tla", "C!Next", "C!Next \\/ UNCHANGED x"),
    ],
)
def test_no_instance_narrows_another(folder: Folder, file: str, old: str, new: str) -> None:
    copy("two-instances")
    folder.edit(file, old, new)
    assert folder.verify("inductive S.tla") == 10, folder.output


@pytest.mark.parametrize("command", ["inductive", "infer"])
def test_a_remark_beside_the_digests_stays_and_hides_nothing(folder: Folder, command: str) -> None:
    copy("lost-assumption")
    folder.edit("Stock.tla", "\\in Int", "\\in Nat")
    write, proof = f"{command} Stock.tla -p Inv --write Proof.tla", Path("Proof.tla")
    assert folder.verify(write) == 0, folder.output
    text = re.sub("(Digests of the question.*)", r"\1 (seen by Ann)", proof.read_text(encoding="utf-8"))
    proof.write_text(text, encoding="utf-8")
    folder.edit("Stock.tla", "stock = 0", "stock = 1")
    assert folder.verify(write) == 0 and "review what has changed: Init " in folder.output, folder.output
    assert "(seen by Ann)" in proof.read_text(encoding="utf-8")
