"""The file of ``verify inductive --write``: with the user's edits, other commands, and a change."""

import json
import shlex
import shutil
from collections import Counter
from collections.abc import Callable
from itertools import count
from pathlib import Path

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from interrupts import call_at, press_ctrl_c

from tlaverify import api
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.start import run
from tlaverify.induction.table.written.target import ProofTarget
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import read_source

pytestmark = pytest.mark.slow

DATA = Path(__file__).parents[3] / "data" / "induction"
PROOF = Path("BridgeInductive.tla")
TYPES = r'Types == at \in [Car -> {"away", "on"}] /\ green \in BOOLEAN'
RED = r'Red == \A c \in Car : at[c] = "on" => ~green'
WRITE = ("inductive", "Bridge.tla", "--write", "--lemma", TYPES, "--lemma", RED)
CORRECTED = tuple(word.replace('"away",', '"away", "waits",') for word in WRITE)
Verify = Callable[..., str]


@pytest.fixture
def verify(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Verify:
    """``verify(code, *words)`` runs a command beside the bridge, and returns its output."""
    monkeypatch.chdir(tmp_path)
    for name in ("Bridge.tla", "Bridge.cfg"):
        shutil.copy(DATA / name, name)

    def command(code: int, *words: str) -> str:
        found, printed = run([*words, "--jobs", "1"]), capsys.readouterr()
        assert found == code, printed.out + printed.err
        return printed.out if "--json" in words else printed.out + printed.err

    return command


def edit(file: Path | str, old: str, new: str) -> None:
    text = Path(file).read_text("utf-8")
    assert old in text
    Path(file).write_text(text.replace(old, new, 1), "utf-8")


def let_cars_wait() -> None:
    arrive = r"""Arrive(c) == at[c] = "away" /\ green' = green /\ at' = [at EXCEPT ![c] = "waits"]"""
    edit("Bridge.tla", 'Enter(c) == at[c] = "away"', f'{arrive}\nEnter(c) == at[c] = "waits"')
    edit("Bridge.tla", ": Enter(c)", r": Arrive(c) \/ Enter(c)")


@pytest.mark.parametrize("in_module", [False, True])
def test_a_stale_lemma_is_named_and_repaired(verify: Verify, in_module: bool) -> None:
    if in_module:
        text = (
            f"---- MODULE Lemmas ----\nEXTENDS Bridge\n{TYPES}\n{RED}\nInv == OneCar /\\ Types /\\ Red\n===="
        )
        Path("Lemmas.tla").write_text(text, "utf-8")
    verify(0, *(("inductive", "Lemmas.tla", "-p", "Inv", "--write", str(PROOF)) if in_module else WRITE))
    mine = "\\* My remark.\nLEMMA Mine == Init => green\n  BY DEF Init"
    edit(PROOF, "\n====", f"\n{mine}\n====")
    verify(0, "ledger", "update")
    let_cars_wait()
    said = verify(13, "ledger", "check")
    assert f"the lemma {'Types' if in_module else 'Types_1'} is now false after Arrive(" in said
    assert (
        "Arrive no longer preserves Types" in said and "verify repair" in said and "needs a fix" not in said
    )
    verify(0, "repair", "--write")
    verify(0, "ledger", "update")
    if not in_module:
        verify(0, *CORRECTED)
        verify(0, "ledger", "update")
    verify(0, "ledger", "check")
    assert mine in PROOF.read_text("utf-8")


def test_a_stale_lemma_can_be_corrected_by_hand(verify: Verify) -> None:
    verify(0, *WRITE)
    verify(0, "ledger", "update")
    let_cars_wait()
    verify(0, *CORRECTED)
    verify(0, "ledger", "update")
    assert '{"away", "on"}' in PROOF.read_text("utf-8").partition("\n====")[2]


def test_spaces_behind_the_digests_do_not_make_the_proof_the_users(verify: Verify) -> None:
    verify(0, *WRITE)
    before = PROOF.read_text("utf-8")
    module, end, digests = before.partition("\n====")
    PROOF.write_text(module + end + digests.replace("\n\\*", " \n\\*").rstrip() + " \n", "utf-8")
    verify(0, *WRITE)
    assert PROOF.read_text("utf-8").split() == before.split()


@pytest.mark.parametrize("has_model", [True, False])
def test_a_false_property_is_not_repaired(verify: Verify, has_model: bool) -> None:
    if not has_model:
        Path("Bridge.cfg").unlink()
    verify(0, *WRITE, "-p", "OneCar")
    verify(0, "ledger", "update")
    before = PROOF.read_bytes()
    edit("Bridge.tla", r"/\ green /\ ", r"/\ ")
    assert "the property OneCar is now false" in verify(10, "ledger", "check")
    verify(10, "repair", "--write")
    assert PROOF.read_bytes() == before


def test_a_finished_proof_survives_infer_and_a_partial_run(verify: Verify) -> None:
    verify(0, *WRITE)
    before = PROOF.read_bytes()
    assert "keeps its finished proof" in verify(11, *WRITE, "--only", "Red", "--no-cache")
    verify(2, "infer", "Bridge.tla", "--write", str(PROOF))
    assert PROOF.read_bytes() == before


def test_an_open_cell_fails_until_it_is_proved(verify: Verify) -> None:
    verify(
        11,
        *WRITE,
        "--no-cache",
        *(f"--only={part}" for part in ("OneCar", "Types", "Init", "Enter", "stuttering")),
    )
    lemma = f"{PROOF.stem}!Red_Leave"
    verify(11, "check", str(PROOF))
    verify(11, "all")
    assert "Red_Leave" in verify(11, "explain", lemma)
    verify(11, "ledger", "update")
    verify(11, "ledger", "check")
    verify(0, "prove", lemma, "--write")
    verify(0, "all")
    verify(0, *WRITE)
    assert "LEMMA Red_Leave" in PROOF.read_text("utf-8")


def test_a_false_cell_is_explained(verify: Verify) -> None:
    verify(10, *WRITE[:-2])
    assert "green" in verify(10, "explain", f"{PROOF.stem}!OneCar_Enter")


def test_a_cell_that_needs_an_assumption_is_not_refuted(verify: Verify) -> None:
    edit("Bridge.tla", "VARIABLES", "ASSUME Single == \\A a, b \\in Car : a = b\nVARIABLES")
    Path("Bridge.cfg").unlink()
    verify(11, *WRITE[:-2], "-p", "OneCar", "--only", "Init")
    verify(11, "explain", f"{PROOF.stem}!OneCar_Enter")


def test_a_proof_by_hand_is_repaired_and_a_bug_is_found(verify: Verify) -> None:
    for name in ("ViewChange.tla", "ViewChange.cfg", "Lemmas.tla", "ByHand.tla"):
        shutil.copy(DATA / name, name)
    verify(0, "check", "ByHand.tla", "--only", "proofs")
    restart = "Restart(r) == commit' = [commit EXCEPT ![r] = 0]"
    restart += r" /\ UNCHANGED <<view, status, lastNormal, log, msgs>>"
    edit("ViewChange.tla", "\nNext ==", f"\n{restart}\nNext ==")
    edit("ViewChange.tla", r"\/ Elect(r)", r"\/ Elect(r) \/ Restart(r)")
    assert "Restart" in verify(0, "repair", "ByHand.tla", "--write")
    shutil.copy(DATA / "ViewChange.tla", ".")
    edit("ViewChange.tla", "a.lastNormal > b.lastNormal", "Len(a.log) >= Len(b.log)")
    assert "13 steps" in verify(10, "check", "ViewChange.tla")


def test_infer_hands_over_and_the_open_part_is_named(verify: Verify) -> None:
    text = r"""---- MODULE Cubes ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = x + 1
Spec == Init /\ [][Next]_x
TypeOK == x \in Nat
Inv == \A a, b \in Nat : a > 0 /\ b > 0 => a + x > 0 /\ a*a*a + b*b*b # x*x*x
===="""
    Path("Cubes.tla").write_text(text, "utf-8")
    cheap = ("--budget", "0.05", "--max-states", "10")
    steps = json.loads(verify(11, "infer", "Cubes.tla", "-p", "Inv", "--json", *cheap))["next"]
    (command,) = (step["command"] for step in steps if "lemmas of your own" in step["text"])
    said = verify(11, *shlex.split(command)[1:], *cheap, "--write")
    (goal,) = (line for line in said.split("\n") if line.lstrip().startswith("PROVE"))
    assert "x * x * x" in goal and "a + x" not in goal
    (suggested,) = (line.split()[1:] for line in said.split("\n") if line.startswith("  verify prove"))
    assert "CubesInductive!Inv_" in verify(11, *suggested, "--depth", "0", "--budget", "0.01")


UNITS = (
    "\\* mine@",
    "(* mine@\n\n   (* mine@ *) ====\nmine@ *)",
    "mine@ == green \\* é",
    "mine@(x) ==\n\t/\\ x \\* mine@\n\t/\\ Red \\* mine@",
    "LEMMA mine@ == Red => Red\n  (* mine@ *) OBVIOUS",
    "LEMMA mine@ == TRUE BY Safe",
    "THEOREM TRUE OBVIOUS \\* mine@",
    "mine@ == Unknown",
    "mine@ == 1  mine@b == 2",
    "---- \\* mine@",
    "USE TRUE \\* mine@",
)
EDITS = st.tuples(
    st.sampled_from([*UNITS, *["line", "suffix", "proof"] * 3, "extends", "before", "after", "broken"]),
    st.integers(0, 200),
)
ROUNDS = st.tuples(
    st.lists(EDITS, min_size=2, max_size=6),
    st.sampled_from([(TYPES,), (TYPES, RED), (TYPES, "Red == green \\/ ~green"), (RED,)]),
    st.none() | st.integers(1, 20),
    st.sampled_from(["\n", "\r\n"]),
)


def apply_edit(text: str, kind: str, place: int, number: int) -> str:
    """Each line that the user writes or changes has the word "mine"."""
    lines, comment = text.split("\n"), f"\\* mine{number}"
    if kind in ("line", "suffix"):
        lines[place % len(lines)] += f"\n{comment}" if kind == "line" else f" (* mine{number} *)"
    elif kind in ("before", "after"):
        lines.insert(0 if kind == "before" else len(lines), f"mine{number}")
    elif kind == "extends":
        return text.replace("EXTENDS ", f"EXTENDS Naturals, (* mine{number} *) ", 1)
    elif kind == "proof":
        return text.replace("OneCar'\n\n", f"OneCar'\n  BY DEF OneCar {comment}\n\n", 1)
    else:
        gaps = [i for i, line in enumerate(lines) if not line]
        unit = "mine@ == (" if kind == "broken" else kind
        lines.insert(gaps[place % len(gaps)], unit.replace("@", str(number)))
    return "\n".join(lines)


def write(lemmas: tuple[str, ...], stop: int | None) -> bool:
    """Interrupt the run at the ``stop``-th report of progress.  Returns whether the file was written."""
    job = api.Job(api.Options(jobs=1, budget=0.1), on_progress=call_at(stop, press_ctrl_c))
    try:
        target = ProofTarget.read(PROOF)
        table = api.inductive("Bridge.tla", (), lemmas, proof_file=PROOF, cache=Path("cache"), job=job).table
        if table is None or not (table.proof or table.draft):
            return False
        target.write(table)
    except UsageProblem:
        return False
    return True


@settings(max_examples=20, deadline=None, suppress_health_check=list(HealthCheck), phases=[Phase.generate])
@given(rounds=st.lists(ROUNDS, min_size=2, max_size=3))
def test_no_line_of_the_user_is_lost(verify: Verify, rounds) -> None:
    PROOF.unlink(missing_ok=True)
    assert write((TYPES,), None)
    numbers = count()
    for edits, lemmas, stop, newline in rounds:
        text = PROOF.read_text("utf-8")
        for kind, place in edits:
            text = apply_edit(text, kind, place, next(numbers))
        PROOF.write_text(text, "utf-8", newline=newline)
        before = PROOF.read_bytes()
        if write(lemmas, stop):
            parse_module(read_source(PROOF))
            mine = Counter(line for line in text.split("\n") if "mine" in line)
            assert not mine - Counter(PROOF.read_text("utf-8").split("\n"))
        else:
            assert PROOF.read_bytes() == before


def test_a_conjunct_in_the_specification_is_no_lemma(verify: Verify) -> None:
    edit("Bridge.tla", "====", f"{TYPES}\n{RED}\nInv == OneCar /\\ Types /\\ Red\n====")
    verify(0, "inductive", "Bridge.tla", "-p", "Inv", "--write")
    verify(0, "ledger", "update")
    let_cars_wait()
    assert "the property Inv is now false" in verify(10, "ledger", "check")
