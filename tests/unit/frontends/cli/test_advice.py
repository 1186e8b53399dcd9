"""What is suggested for a step holds: nothing refuted or contradictory, and what is unproved is named so."""

import json
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(4)

BRIEF = ("--budget", "0.2")
"""Each failing step uses up its budget, and the search for a hint gets a fixed share of that."""

FACTS = """\
---- MODULE Advice ----
EXTENDS Integers, FiniteSetTheorems
CONSTANTS a, b, c, d, f
ASSUME Known == c \\in {7}
LEMMA Bad == a = 1 OBVIOUS
LEMMA OnBad == d = 5 => a = 1 BY Bad
LEMMA Left == b = 2 OMITTED
LEMMA Fine == c = 7 BY Known
LEMMA Never == \\A n \\in Nat : f[n] = 1 /\\ f[n] = 2 OMITTED
THEOREM ByNever == \\A n \\in Nat : f[n] > 0 OBVIOUS
THEOREM ByBad == a < 3 OBVIOUS
THEOREM ByOnBad == d = 5 => a < 3 OBVIOUS
THEOREM ByLeft == b < 3 OBVIOUS
THEOREM ByFine == c < 9 OBVIOUS
THEOREM ByLibrary == ASSUME NEW S, IsFiniteSet(S), \\A T \\in S : IsFiniteSet(T)
PROVE IsFiniteSet(UNION S) OBVIOUS
THEOREM Steps == ASSUME NEW x \\in Int PROVE x > 0
<1>1. x > 1 OBVIOUS
<1>2. x > 0 OBVIOUS
<1> QED BY <1>2
====
"""

ABSURD = """\
---- MODULE Absurd ----
EXTENDS Integers
CONSTANT a
AXIOM Wrong == \\E n \\in Int : n = n + 1 /\\ a = n
THEOREM T == a = a + 1 OBVIOUS
====
"""


ROOT = """\
---- MODULE Root ----
EXTENDS Integers
LEMMA Bad == \\E m, n \\in Int : n * n = m * m * m + 7 OBVIOUS
THEOREM T == \\E i, k \\in Int : k * k = i * i * i + 7 /\\ i = i
====
"""


@pytest.fixture
def missing(loaded: str, tmp_path: Path):  # type: ignore[no-untyped-def]
    """What ``verify explain`` finds missing in each theorem or step of a module."""

    def explain(name: str, text: str) -> dict[str, object]:
        (tmp_path / f"{name}.tla").write_text(text, encoding="utf-8")
        done = subprocess.run(
            [loaded, "explain", f"{name}.tla", "--json", "--budget", "0.1", "--jobs", "1"],
            cwd=tmp_path, capture_output=True, text=True, timeout=300, check=False,
        )  # fmt: skip
        explained = json.loads(done.stdout)["explanations"]
        assert done.returncode == (10 if any(e["verdict"] == "refuted" for e in explained) else 11), (
            done.stderr
        )
        return {e["step"].partition("!")[2]: e["missing"] and (e["missing"], e["text"]) for e in explained}

    return explain


@pytest.mark.slow
def test_facts_that_do_not_hold_are_not_suggested(missing) -> None:  # type: ignore[no-untyped-def]
    found = missing("Advice", FACTS)
    assert [found[name] for name in ("ByBad", "ByOnBad", "Steps!<1>2", "ByNever")] == [None] * 4
    left, output = found["ByLeft"]
    assert (left["facts"], left["unproved"]) == (["Left"], {"Left": "omitted"})
    assert output.endswith("add: Left (but Left is omitted)")
    trusted, output = found["ByLibrary"]
    assert len(trusted["facts"]) == 1 and trusted["unproved"] == {}
    fine, output = found["ByFine"]
    assert (fine["facts"], fine["unproved"]) in ((["Fine"], {}), (["Known"], {}))
    assert "but" not in output.rpartition("hint:")[2]


@pytest.mark.slow
def test_a_proof_is_not_found_by_what_does_not_hold(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Root.tla").write_text(ROOT, encoding="utf-8")
    done = subprocess.run(
        [loaded, "prove", "Root!T", "--budget", "0.1", "--jobs", "1"],
        cwd=tmp_path, capture_output=True, text=True, timeout=300, check=False,
    )  # fmt: skip
    assert done.returncode == 11
    assert "Root!T: proved, if Bad holds, which is unknown" in done.stdout
    assert "0 of 1 theorems proved" in done.stdout


@pytest.mark.slow
def test_facts_that_contradict_are_not_suggested(missing) -> None:  # type: ignore[no-untyped-def]
    assert missing("Absurd", ABSURD) == {"T": None}
    consistent = ABSURD.replace("n = n + 1 /\\ a = n", "n = 3 /\\ a = n").replace("a = a + 1", "a < 4")
    found, _ = missing("Absurd", consistent)["T"]
    assert (found["facts"], found["unproved"]) == (["Wrong"], {}), "the true twin"


@pytest.mark.slow
def test_each_of_many_steps_gets_its_hint(loaded: str, tmp_path: Path) -> None:
    steps = "".join(f"D{n} == {n}\nTHEOREM T{n} == D{n} = {n} OBVIOUS\n" for n in range(4))
    (tmp_path / "Many.tla").write_text(f"---- MODULE Many ----\n{steps}====\n", encoding="utf-8")
    done = subprocess.run(
        [loaded, "check", "Many.tla", "--no-cache", "--jobs", "1", *BRIEF],
        cwd=tmp_path, capture_output=True, text=True, timeout=300, check=False,
    )  # fmt: skip
    assert done.returncode == 11
    for n in range(4):
        assert f"hint: Many!T{n} is proved with this cited too, add: DEF D{n}" in done.stdout


@pytest.mark.slow
def test_a_lemma_is_suggested_although_many_steps_come_before(loaded: str, tmp_path: Path) -> None:
    steps = "".join(f"<1>{n}. {n} = {n} OBVIOUS\n" for n in range(1, 16))
    text = f"B == 1\nA == B\nLEMMA One == A = 1 BY DEF A, B\nTHEOREM T == A = 1\n{steps}<1> QED OBVIOUS"
    (tmp_path / "Long.tla").write_text(f"---- MODULE Long ----\n{text}\n====\n", encoding="utf-8")
    done = subprocess.run(
        [loaded, "check", "Long.tla", "--no-cache", "--jobs", "1", *BRIEF],
        cwd=tmp_path, capture_output=True, text=True, timeout=300, check=False,
    )  # fmt: skip
    assert done.returncode == 11 and "is proved with this cited too, add: One" in done.stdout


def test_a_suggested_step_may_cite_a_theorem(loaded: str, tmp_path: Path) -> None:
    steps = "<1>1. <<A>> = <<B>> BY Same\n<1>2. B = A OBVIOUS\n<1> QED BY <1>2"
    text = f"A == 1\nB == 1\nLEMMA Same == A = B BY DEF A, B\nTHEOREM T == B = A\n{steps}"
    (tmp_path / "Cites.tla").write_text(f"---- MODULE Cites ----\n{text}\n====\n", encoding="utf-8")
    done = subprocess.run(
        [loaded, "check", "Cites!T!<1>2", "--no-cache", "--jobs", "1"],
        cwd=tmp_path, capture_output=True, text=True, timeout=300, check=False,
    )  # fmt: skip
    assert done.returncode == 11, done.stderr
    assert "add: <1>1" in done.stdout


def check_text(
    loaded: str, folder: Path, body: str, selector: str = "M.tla", *flags: str
) -> subprocess.CompletedProcess[str]:
    (folder / "M.tla").write_text(
        f"---- MODULE M ----\nEXTENDS Naturals, TLAPS\n{body}\n====\n", encoding="utf-8"
    )
    command = [loaded, "check", selector, "--no-cache", "--jobs", "1", *flags]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=300, check=False)


def test_a_step_that_nothing_cites_is_tried_first(loaded: str, tmp_path: Path) -> None:
    chain = "<1>2. 2 = 2 OBVIOUS\n" + "".join(f"<1>{n}. {n} = {n} BY <1>{n - 1}\n" for n in range(3, 30))
    text = f"B == 1\nA == B\nTHEOREM T == A = 1\n<1>1. A = 1 BY DEF A, B\n{chain}<1> QED BY <1>29"
    assert "cited too, add: <1>1\n" in check_text(loaded, tmp_path, text).stdout


@pytest.mark.slow
def test_a_definition_is_found_behind_a_folded_and_an_expanded_one(loaded: str, tmp_path: Path) -> None:
    text = "One == 1\nFolded == One\nOpen == One\nTHEOREM T == <<Folded, Open>> = <<Folded, 1>> BY DEF Open"
    assert "cited too, add: DEF One\n" in check_text(loaded, tmp_path, text, "M.tla", *BRIEF).stdout


@pytest.mark.slow
def test_expanding_enabled_is_suggested(loaded: str, tmp_path: Path) -> None:
    text = "VARIABLE x\nTHEOREM T == ENABLED (x' = x + 1) OBVIOUS"
    assert "cited too, add: ExpandENABLED\n" in check_text(loaded, tmp_path, text, "M.tla", *BRIEF).stdout


@pytest.mark.slow
def test_a_false_fact_outside_the_selection_is_not_suggested(loaded: str, tmp_path: Path) -> None:
    text = "B == 1\nA == B\nLEMMA Two == A = 2 BY DEF A, B\nTHEOREM T == A > 0 OBVIOUS"
    done = check_text(loaded, tmp_path, text, "M!T")
    assert done.returncode == 11 and "add: Two" not in done.stdout
    assert "add: Two" not in check_text(loaded, tmp_path, text).stdout


def test_a_small_counterexample_comes_before_a_hint(loaded: str, tmp_path: Path) -> None:
    text = "CONSTANT S\nLEMMA Bad == S # {} OBVIOUS\nTHEOREM T == \\E a \\in S : TRUE OBVIOUS"
    done = check_text(loaded, tmp_path, text, "M!T")
    assert done.returncode == 10 and "add: Bad" not in done.stdout


def test_a_hint_does_not_rely_on_a_solver_that_was_left_out(loaded: str, tmp_path: Path) -> None:
    text = "CONSTANT c\nLEMMA Junk == c = c OBVIOUS\n"
    text += "THEOREM T == c \\in Nat => \\A a \\in Nat : c*c + a*a >= 2*a*c OBVIOUS"
    done = check_text(loaded, tmp_path, text, "M.tla", "--solver", "cvc5", "--budget", "0.2")
    assert done.returncode == 11 and "add: Junk" not in done.stdout + done.stderr
