"""What a reviewer reads: the verdict's words, the entry for the gate, and the written proof."""

import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

import pytest
from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(10)

Verify = Callable[..., str]
COUNT = r"""---- MODULE Count ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == x' = x + 1
Spec == Init /\ [][Next]_x
Inv == x \in Nat
Signed == x >= 0
===="""
ROUNDS = st.sampled_from(["-p TypeOK", "-p Newest", "-p Newest -p TypeOK", "--only Write", "-x", ""])


@pytest.fixture
def verify(ask: object, capsys: pytest.CaptureFixture[str]) -> Verify:
    """``verify(code, line)`` runs a command beside the modules, and returns its output."""

    def command(code: int, line: str) -> str:
        capsys.readouterr()
        found, printed = run([*line.split(), "--jobs", "1"]), capsys.readouterr()
        assert found == code, printed.out + printed.err
        return printed.out + printed.err

    return command


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text("utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new, 1), "utf-8")


def keep_only(*names: str) -> None:
    for file in Path().iterdir():
        if file.is_file() and file.stem not in names:
            file.unlink()


@pytest.mark.slow
def test_a_literal_range_limits_no_constant(verify: Verify) -> None:
    assert "inductive for every Node and the indices 1..2" in verify(0, "inductive Marks.tla")


def test_a_constant_of_an_assumption_is_not_called_arbitrary(verify: Verify) -> None:
    edit("Marks.tla", "CONSTANT Node", 'CONSTANT Node, Mode\nASSUME Mode = "safe"')
    edit("Marks.cfg", "CONSTANT Node", 'CONSTANT Mode = "safe" Node')
    assert "inductive for every Node and the indices 1..2" in verify(0, "inductive Marks.tla")


def test_two_names_for_one_null_value_are_a_condition(verify: Verify) -> None:
    edit("Rounds.tla", "====", "Nil == CHOOSE v : v \\notin Value\nSame == None = Nil \\/ decided = {}\n====")
    edit("Rounds.cfg", "INVARIANT Agreement", "CONSTANT Nil = Nil INVARIANT Same")
    assert verify(10, "check Rounds.cfg").startswith("if ")


def test_a_recorded_theorem_keeps_its_specification(verify: Verify) -> None:
    keep_only("Marks")
    other = "Other == Init /\\ [][Next \\/ FALSE]_<<owner, last>>\nTHEOREM Typed == Other => []TypeOK"
    edit("Marks.tla", "====", f"{other}\n====")
    assert 'invariants = ["Typed"]' in verify(0, "inductive Marks.tla -p Typed --record")


def test_an_unnamed_theorem_is_not_recorded_by_its_line(verify: Verify) -> None:
    keep_only("Marks")
    Path("Marks.cfg").unlink()
    edit("Marks.tla", "====", "THEOREM Spec => []TypeOK\n====")
    assert 'invariants = ["TypeOK"]\n  spec = "Spec"' in verify(0, "inductive Marks.tla --record")


@pytest.mark.slow
def test_no_command_replaces_the_claims_of_another(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT, "utf-8")
    table, infer = "inductive Count.tla --write P.tla", "infer Count.tla --write P.tla"
    verify(0, f"{infer} -p Inv")
    assert "with theorems for Inv, Signed" in verify(0, f"{infer} -p Signed")
    assert "it proves Spec => []Inv" in verify(2, f"{table} -p Signed")
    verify(0, f"{table} -p Inv -p Signed")
    assert "the proof of a table" in verify(2, f"{infer} -p Signed")
    edit("P.tla", "\n====", "\n\\* Other modules say: BY Safe, PTL\n====")
    assert "it proves Inv" in verify(2, f"{table} -p Signed --lemma x\\in(Int)")


@pytest.mark.slow
@pytest.mark.parametrize("command", ["infer", "inductive"])
def test_each_command_keeps_the_text_of_the_user(verify: Verify, command: str) -> None:
    Path("Count.tla").write_text(COUNT, "utf-8")
    write, mine = (
        f"{command} Count.tla -p Inv --write P.tla",
        "\\* Mine.\nLEMMA Zero == Init => x = 0 BY DEF Init",
    )
    verify(0, write)
    edit("P.tla", "\n====", f"\n{mine}\n====")
    edit("Count.tla", "Next == x' = x + 1", "Up == x' = x + 1\nNext == Up \\/ x' = 0")
    verify(0, "repair P.tla --write")
    repaired = Path("P.tla").read_text("utf-8")
    verify(0, write)
    verify(0, "check P.tla")
    text = Path("P.tla").read_text("utf-8")
    assert mine in text.partition("\n====")[0] and "No longer part" not in text
    assert command == "infer" or text == repaired


@pytest.mark.slow
def test_infer_answers_a_new_property_as_it_was_asked(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT.replace("====", "Small == x < 2\n===="), "utf-8")
    Path("Count.cfg").write_text("SPECIFICATION Spec INVARIANT Signed", "utf-8")
    verify(0, "infer Count.tla --write P.tla --max-states 50")
    assert "Small is false" in verify(10, "infer Count.tla --write P.tla --max-states 50 -p Small")
    assert "it proves Spec => []Signed" in verify(2, "infer Count.tla --write P.tla --max-states 50 -p Inv")
    assert "SignedHolds" in Path("P.tla").read_text("utf-8")


def test_infer_changes_no_statement_of_the_user(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT, "utf-8")
    verify(0, "infer Count.tla -p Inv --write P.tla")
    edit("P.tla", "\n====", "\nTHEOREM Mine == Init => Signed BY DEF Init, Signed\n====")
    edit("Count.tla", "Signed == x >= 0", "Signed2 == x >= -1")
    before = Path("P.tla").read_bytes()
    assert "your own text" in verify(11, "infer Count.tla -p Inv --write P.tla")
    assert Path("P.tla").read_bytes() == before


def test_a_definition_that_a_repair_has_renamed_stays_the_users(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT, "utf-8")
    verify(0, "infer Count.tla -p Inv --write P.tla")
    edit("P.tla", "\n====", "\nMine == x + 4711\n====")
    edit("Count.tla", "====", "Mine == 0\n====")
    verify(0, "repair P.tla --write")
    verify(0, "infer Count.tla -p Inv --write P.tla")
    assert "x + 4711" in Path("P.tla").read_text("utf-8")


def test_an_action_without_letters_gets_a_label(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT, "utf-8")
    edit("Count.tla", "Next == x' = x + 1", "a ++ b == a' = a + b\nNext == (x ++ 1) \\/ x' = 0")
    verify(0, "inductive Count.tla -p Inv --write P.tla")
    verify(0, "check P.tla")


@pytest.mark.slow
def test_a_table_is_written_again_after_a_repair_with_a_search(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT, "utf-8")
    edit("Count.tla", "x + 1", "x + 2")
    verify(0, "inductive Count.tla -p Inv -p Signed --lemma x%2=0 --write P.tla")
    edit("Count.tla", "x + 2", "x + 3")
    verify(0, "repair P.tla --write")
    verify(0, "inductive Count.tla -p Inv -p Signed --write P.tla")
    verify(0, "check P.tla")


def test_a_theorem_that_only_a_line_names_is_not_recorded(verify: Verify) -> None:
    Path("Count.tla").write_text(COUNT.replace("====", "THEOREM Spec => [](x \\in Nat)\n===="), "utf-8")
    assert "that has a name" in verify(2, "inductive Count.tla --record")


@pytest.mark.slow
def test_the_greatest_of_some_indices_needs_no_finite_constant(verify: Verify) -> None:
    assert "for constants of every size" in verify(0, "inductive Mailbox.tla --write")
    assert "ASSUME" not in Path("MailboxInductive.tla").read_text("utf-8")
    edit("Mailbox.tla", "y <= x", "x <= y")
    assert "Post" in verify(10, "inductive Mailbox.tla")


def test_a_name_for_the_null_value_is_no_condition_of_a_violation(verify: Verify) -> None:
    assert verify(10, "check Rounds.cfg").startswith("Agreement is false")


@pytest.mark.slow
def test_the_gate_repeats_a_recorded_table(verify: Verify) -> None:
    keep_only("Marks")
    Path("tlaverify.toml").write_text("# mine\njobs = 1", "utf-8")
    assert "--record" in verify(0, "inductive Marks.tla")
    verify(0, "inductive Marks.tla --record")
    recorded = Path("tlaverify.toml").read_text("utf-8")
    assert recorded.startswith("# mine\njobs = 1\n\n[[inductive]]\n")
    assert "--record" not in verify(0, "inductive Marks.tla")
    assert "already have a table" in verify(2, "inductive Marks.tla --record")
    assert Path("tlaverify.toml").read_text("utf-8") == recorded
    assert "1 inductive check: 1 proved" in verify(0, "ledger update")
    edit("Marks.tla", "i > last[n]", "TRUE")
    assert "LastIsMax" in verify(10, "ledger check")


def test_a_failing_table_is_not_recorded(verify: Verify) -> None:
    assert "is not recorded" in verify(10, "inductive Kiln.tla --record")
    assert not Path("tlaverify.toml").exists()


@pytest.mark.slow
@settings(max_examples=4, deadline=None, suppress_health_check=list(HealthCheck), phases=[*Phase][:3])
@example(rounds=["-p TypeOK"])
@given(rounds=st.lists(ROUNDS, min_size=1, max_size=3))
def test_a_written_proof_does_not_depend_on_earlier_rounds(verify: Verify, rounds: list[str]) -> None:
    def write_after(earlier: list[str]) -> str:
        cache, proof = tempfile.mkdtemp(dir="."), Path("VersionsInductive.tla")
        for flags in earlier:
            run(["inductive", "Versions.tla", *flags.split(), "--cache-dir", cache, "--jobs", "1"])
        proof.unlink(missing_ok=True)
        verify(0, f"inductive Versions.tla --write --cache-dir {cache}")
        shutil.rmtree(cache)
        return proof.read_text("utf-8")

    assert write_after(rounds) == write_after([])
