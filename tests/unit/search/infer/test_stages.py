"""The ways to a proof that need no search, or that come after it, each with a false twin."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow

MODELS = Path(__file__).parents[3] / "data" / "models"
BOSS = r"""---- MODULE Boss ----
CONSTANT Worker
VARIABLE pc
ProcSet == Worker \cup {0}
Init == pc = [p \in ProcSet |-> CASE p \in Worker -> "work" [] p = 0 -> "watch"]
Next == \E w \in Worker : pc' = [pc EXCEPT ![w] = "rest"]
Watches == pc[0] = "watch"
====
"""
STAIRS = r"""---- MODULE Stairs ----
EXTENDS Integers, NaturalsInduction
CONSTANTS N, Lit
ASSUME N \in Nat /\ Lit \subseteq 0..N
ASSUME 0 \in Lit /\ \A k \in Lit : k < N => k + 1 \in Lit
VARIABLE lit
Init == lit = Lit
Next == lit' = lit \cup {0}
AllLit == lit = Lit /\ \A k \in 0..N : k \in Lit
====
"""
FEES = r"""---- MODULE Fees ----
EXTENDS Integers, NaturalsInduction
CONSTANT N
ASSUME N \in Nat
VARIABLE paid
Fee[n \in Nat] == IF n = 0 THEN 0 ELSE Fee[n - 1] + 3
Init == paid = FALSE
Next == paid' = TRUE
Enough == paid \in BOOLEAN /\ \A k \in 0..N : Fee[k] >= 2 * k
====
"""
JOINED = r"""---- MODULE Joined ----
EXTENDS Words, TLC
VARIABLE word
Init == word \in {w \in Word : w # <<>>}
Next == word' = [word EXCEPT ![1] = RandomElement({"a", "b"})]
Short == DOMAIN word \subseteq {1, 2}
Few == {0, 1, 2}
THEOREM Absurd == FALSE BY Unproved
====
---- MODULE Words ----
LOCAL INSTANCE Naturals
Word == UNION {[1..n -> {"a", "b"}] : n \in Nat}
THEOREM Unproved == FALSE
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def infer(text: str, name: str, *flags: str) -> int:
    file = Path(f"{text.split()[2]}.tla")
    file.write_text(text, encoding="utf-8")
    return run(
        ["infer", str(file), "--property", name, "--verbose", "--jobs", "1", "--write", "Proof.tla", *flags]
    )


@pytest.mark.parametrize(
    ("module", "name", "words"), [("Peers", "NeverNext", "IndInv => NeverNext\n  BY DEF IndInv, ")]
)
def test_without_a_search(module: str, name: str, words: str) -> None:
    text = (MODELS / f"{module}.tla").read_text(encoding="utf-8")
    assert infer(text, name, "--budget", "0.01") == 0  # the budget of its twin
    assert words in Path("Proof.tla").read_text(encoding="utf-8")
    assert run(["all", "Proof.tla", "--jobs", "1", "--no-cache"]) == 0


@pytest.mark.parametrize(
    ("module", "name", "right", "wrong", "budget", "code"),
    [
        ("Mailbox", "TypeOK", "box[c].item", "box[c]", "0.03", 10),
        ("Peers", "NeverNext", "@ + 1", "IF @ > 1000 THEN @ - 1 ELSE @ + 1", "0.01", 11),
    ],
)
def test_their_false_twins_fail(
    module: str, name: str, right: str, wrong: str, budget: str, code: int
) -> None:
    text = (MODELS / f"{module}.tla").read_text(encoding="utf-8")
    assert infer(text.replace(right, wrong), name, "--budget", budget) == code


def test_that_processes_differ_is_taken_from_the_model(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Boss.cfg").write_text("INIT Init NEXT Next CONSTANT Worker = {a, b}", encoding="utf-8")
    assert infer(BOSS, "Watches") == 0
    assert r"ASSUME 0 \notin Worker" in capsys.readouterr().out
    Path("Boss.cfg").write_text("INIT Init NEXT Next CONSTANT Worker = {0, 1}", encoding="utf-8")
    assert infer(BOSS, "Watches") != 0


def test_an_open_step_goes_to_the_search_for_proofs() -> None:
    assert infer(STAIRS, "AllLit", "--budget", "0.4") == 0
    assert "NatInduction" in Path("Proof.tla").read_text(encoding="utf-8")


def test_an_open_step_cites_no_theorem_of_the_module(capsys: pytest.CaptureFixture[str]) -> None:
    # A large numeral would suggest the constant that shows the violation.
    false = FEES.replace(">= 2 * k", "# 6 * 5 * 5 * 5 * 4\nTHEOREM Lie == Init => Enough")
    assert infer(false, "Enough", "--budget", "0.2") == 11
    assert "searching for proofs of the open steps" in capsys.readouterr().err


def test_a_file_with_two_modules_is_listed_as_by_tlc(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Joined.cfg").write_text("INIT Init NEXT Next CONSTANT Nat <- [Words]Few", encoding="utf-8")
    assert infer(JOINED, "Short", "--budget", "0.05", "--without", "ic3") == 11  # it would find a longer word
    assert "Short is true in all 6 states" in capsys.readouterr().out
    assert run(["all", "Joined.tla", "--jobs", "1", "--no-cache"]) == 11  # Unproved has no proof


def test_a_violation_under_replaced_definitions_is_reported(capsys: pytest.CaptureFixture[str]) -> None:
    text = "---- MODULE Up ----\nEXTENDS Naturals\nVARIABLE x\nLimit == 3\nBig == 9\nInit == x = 0\n"
    Path("Up.cfg").write_text("INIT Init NEXT Next CONSTANT Limit <- Big", encoding="utf-8")
    assert infer(text + "Next == x < Limit /\\ x' = x + 1\nLow == x <= 5\n====\n", "Low") == 10
    said = capsys.readouterr()
    assert "but Low is false in a state of the model in Up.cfg" in said.out and "is true in" not in said.err
