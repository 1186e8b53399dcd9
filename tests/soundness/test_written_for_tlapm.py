"""Projects in the style of tlapm's users pass unchanged, and their false twins do not."""

import json
import shutil
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(8)

DATA = Path(__file__).parent.parent / "data/written_for_tlapm"
Output = pytest.CaptureFixture[str]


def verify(*arguments: str) -> int:
    return run([*arguments, "--cache-dir", ".cache", "-j", "1", "--budget", "0.1"])


def write(**modules: str) -> None:
    for name, body in modules.items():
        Path(f"{name}.tla").write_text(f"---- MODULE {name} ----\n{body}\n====\n", encoding="utf-8")


@pytest.fixture(autouse=True)
def _in_a_new_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("folder", "argument", "code", "words"),
    [
        ("stated-apart", ".", 0, "5 theorems"),
        ("stated-apart", "TankSafety.tla", 0, "1 theorem"),
        ("proved-by-name", ".", 0, ""),
        ("cited-not-checked", "Tower.tla", 0, ""),
        ("old-library", "Journal.tla", 0, ""),
        ("infinite-constant", "Register.tla", 0, ""),
        ("ptl-lemma-with-new", "Votes.tla", 0, ""),
        ("side-condition", "Guests.tla", 11, "FS_Subset needs IsFiniteSet(Guest)"),
        ("short-sequences", "Packets.tla", 0, ""),
        ("equal-arguments", "Wages.tla", 0, ""),
        ("some-function", "Desks.tla", 0, ""),
        ("bare-name", "Heavier", 0, ""),
    ],
)
def test_project(folder: str, argument: str, code: int, words: str, capsys: Output) -> None:
    shutil.copytree(DATA / folder, ".", dirs_exist_ok=True)
    for _ in ("cold", "cached"):
        assert verify("check", argument) == code
        assert words in capsys.readouterr().out


@pytest.mark.parametrize(
    ("stated", "proved", "code"),
    [
        ("D == 1 THEOREM T == D = 1", "E == 1 THEOREM U == E = 1 BY DEF E", 0),
        ("D == 2 THEOREM T == D = 1", "D == 1 THEOREM T == D = 1 BY DEF D", 11),
        ("CONSTANT c ASSUME c THEOREM T == c", "CONSTANT c ASSUME A == c THEOREM T == c BY A", 0),
        ("CONSTANT c THEOREM T == c = c", "EXTENDS X ASSUME A == c THEOREM T OBVIOUS", 0),
        ("CONSTANT c THEOREM T == c", "EXTENDS X ASSUME A == c THEOREM T BY A", 11),
        ("CONSTANT c THEOREM T == c", "CONSTANT c AXIOM c THEOREM T == c BY c", 11),
        ("CONSTANT c THEOREM T == c", "EXTENDS X ASSUME A == c LEMMA L == ~~c BY A THEOREM T BY L", 11),
        ("CONSTANT c THEOREM T == c", "EXTENDS X ASSUME A == c USE A THEOREM T OBVIOUS", 11),
        ("CONSTANT c, d ASSUME d THEOREM T == c", "CONSTANT c ASSUME A == c THEOREM T == c BY A", 11),
        ("VARIABLE c THEOREM T == c' = c", "CONSTANT c THEOREM T == c' = c OBVIOUS", 11),
        ("THEOREM T == FALSE", "EXTENDS X THEOREM T BY T", 11),
        ("THEOREM T == 1 = 2 THEOREM U == 2 = 1", "EXTENDS X THEOREM T BY U THEOREM U BY T", 11),
        ("THEOREM T == 1 = 1 THEOREM U == 2 = 2", "EXTENDS X THEOREM T BY U THEOREM U OBVIOUS", 0),
        ("THEOREM T == FALSE", "THEOREM T == FALSE OBVIOUS", 11),
        ("THEOREM T == FALSE", "THEOREM T == FALSE <1>1. FALSE <1> QED BY <1>1", 11),
        (
            "THEOREM T == ASSUME NEW S, NEW x \\in S PROVE S",
            "THEOREM T == ASSUME NEW S, NEW x, S PROVE S OBVIOUS",
            11,
        ),
        ("THEOREM T == ASSUME 1 = 2 PROVE 1 = 3", "THEOREM T == ASSUME 1 = 2 PROVE 1 = 3 OBVIOUS", 10),
    ],
)
def test_link(stated: str, proved: str, code: int) -> None:
    write(X=stated, X_proofs=proved)
    assert [verify("check", "X.tla") for _ in ("cold", "cached")] == [code, code]
    assert verify("explain", "X.tla") == code


@pytest.mark.parametrize(
    ("first", "second", "code"),
    [("OBVIOUS", "BY FALSE", 0), ("BY FALSE", "OBVIOUS", 11), ("<1> QED OMITTED", "OBVIOUS", 0)],
)
def test_the_first_complete_proof_counts(first: str, second: str, code: int) -> None:
    theorem = "THEOREM T == 1 # 2"
    write(X=theorem, X_proofs=f"{theorem} {first}", X_proofs2=f"{theorem} {second}")
    assert [verify("check", "X.tla") for _ in ("cold", "cached")] == [code, code]


def test_explain_names_the_theorem_with_the_proof(capsys: Output) -> None:
    write(X="THEOREM T == 1 # 2", X_proofs="THEOREM U == 1 # 2 OBVIOUS")
    assert verify("explain", "X!T") == 0
    assert "X!T/goal: its proof is that of X_proofs!U (X_proofs.tla:2)" in capsys.readouterr().out
    assert verify("explain", "X!T", "--json") == 0
    assert json.loads(capsys.readouterr().out)["links"] == {"X!T": "X_proofs!U"}


@pytest.mark.slow
def test_explain_names_a_missing_premise_before_the_citation_that_gives_it(capsys: Output) -> None:
    write(
        M="EXTENDS Integers, FiniteSets, FiniteSetTheorems CONSTANT S ASSUME Few == IsFiniteSet(S)\n"
        "THEOREM T == ASSUME NEW s \\in SUBSET S PROVE Cardinality(s) <= Cardinality(S) BY FS_Subset"
    )
    assert verify("explain", "M!T") == 11
    said = capsys.readouterr().out
    assert said.index("not proved") < said.index("needs IsFiniteSet(S)") < said.index("add: Few")


def test_a_second_link_does_not_hide_an_assumption() -> None:
    write(
        X="CONSTANT c THEOREM T == c",
        X_proofs="EXTENDS Y THEOREM T == c BY L",
        Y="CONSTANT c ASSUME c LEMMA L == ~~c",
        Y_proofs="CONSTANT c ASSUME A == c LEMMA L == ~~c BY A",
    )
    assert (verify("check", "X_proofs.tla"), verify("check", "X.tla")) == (0, 11)


def test_a_second_copy_of_a_module_does_not_hide_an_assumption() -> None:
    write(A="CONSTANT N ASSUME One == N = 1", Z="EXTENDS A THEOREM L == 1 = N BY One")
    Path("lib").mkdir()
    shutil.copy("A.tla", "lib")
    shutil.move("Z.tla", "lib")
    write(X="CONSTANT N THEOREM T == N = 1", X_proofs="EXTENDS A, Z THEOREM T == N = 1 BY L")
    assert verify("check", "X_proofs.tla", "-I", "lib") == 0
    assert verify("check", "X.tla", "-I", "lib") == 11


def test_an_edit_may_move_an_appended_module() -> None:
    appended = "====\n---- MODULE A ----\nTHEOREM L == 2 = 2 OBVIOUS"
    for gap in " \n":
        write(M=f"EXTENDS A\nTHEOREM T == 2 = 2 BY L\nTHEOREM U == 1 = 1 BY{gap} TRUE\n{appended}")
        assert verify("check", "M.tla") == 0


def test_a_link_is_confirmed_only_with_its_proof() -> None:
    claim = "THEOREM T == \\A a, b : a = b => b = a"
    write(X=claim, X_old=f"{claim} BY FALSE", X_proofs=f"{claim} OBVIOUS")
    assert verify("check", "X.tla") == 0
    assert verify("check", "X.tla", "--confirm", "--require-confirmed") == 11
    assert verify("check", "X.tla", "X_proofs.tla", "--confirm", "--require-confirmed") == 0


def test_a_linked_theorem_covers_a_model() -> None:
    stated = """EXTENDS Naturals, TLAPS CONSTANT N ASSUME A == N \\in Nat VARIABLE x
Spec == x = N /\\ [][x' = x + 1]_x
Inv == x \\in Nat
THEOREM T == Spec => []Inv"""
    proof = """<1>1. x = N => Inv BY A DEF Inv
<1>2. Inv /\\ [x' = x + 1]_x => Inv' BY DEF Inv
<1> QED BY <1>1, <1>2, PTL DEF Spec"""
    write(X=stated, X_proofs=f"{stated}\n{proof}")
    model = "SPECIFICATION Spec CONSTANT N = 1 INVARIANT Inv CHECK_DEADLOCK FALSE"
    Path("X.cfg").write_text(model, encoding="utf-8")
    assert verify("check", "X.tla", "--max-states", "50") == 0


def test_a_link_is_shown_and_ends_with_its_proof(capsys: Output) -> None:
    write(X="THEOREM T == 1 = 1", X_proofs="THEOREM T == 1 = 1 OBVIOUS")
    assert verify("check", "X.tla") == verify("explain", "--audit", "X.tla") == 0
    assert "link X_proofs!T" in " ".join(capsys.readouterr().out.split())
    assert verify("ledger", "update", "X.tla") == verify("ledger", "check", "X.tla") == 0
    assert "link X_proofs!T" in next(Path().rglob("X.json")).read_text(encoding="utf-8")
    write(X_proofs="THEOREM T == 2 = 2 OBVIOUS")
    assert verify("check", "X.tla") == 11
    assert verify("ledger", "check", "X.tla") != 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        ("BY DEF D", "BY TRUE\n\n DEF D", 0),
        ("BY DEF D", "OBVIOUS", 11),
        ("BY L", "OBVIOUS", 11),
        ("D == 1", "D == 2", 10),
        ("E == 1", "E == 2", 10),
        ("USE DEF E", "USE DEF F", 11),
    ],
)
def test_an_edit_reaches_the_theorems_that_it_affects(old: str, new: str, code: int) -> None:
    texts = {
        "B": "E == 1 F == 1",
        "X": "EXTENDS B\nD == 1\nUSE DEF E\nLEMMA L == D = 1 BY DEF D\nLEMMA M == D = E BY L",
    }
    write(**texts)
    assert verify("check", "X.tla") == 0
    write(**{name: text.replace(old, new) for name, text in texts.items()})
    assert verify("check", "X.tla") == code


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("THEOREM FALSE => TRUE => FALSE OBVIOUS", 0),
        ("THEOREM FALSE /\\ TRUE \\/ TRUE OBVIOUS", 0),
        ("THEOREM TRUE \\/ TRUE /\\ FALSE OBVIOUS", 10),
        ("VARIABLE x THEOREM [TRUE]_x /\\ ([]x => <>x) OBVIOUS", 0),
        ("VARIABLE x THEOREM x' = x => [][FALSE]_x OBVIOUS", 11),
        ("D == FALSE => TRUE => FALSE", 4),
    ],
)
def test_a_theorem_is_read_as_tlapm_reads_it(text: str, code: int, capsys: Output) -> None:
    write(X=text)
    assert verify("check", "X.tla") == code
    assert code == 4 or "SANY and TLC reject it" in capsys.readouterr().err


def test_explain_begins_with_the_missing_premise(capsys: Output) -> None:
    write(
        X="EXTENDS FiniteSets CONSTANT S\n"
        "LEMMA Small == ASSUME NEW A, NEW B, IsFiniteSet(A) PROVE IsFiniteSet(A \\cap B) OBVIOUS\n"
        "THEOREM T == \\A R : IsFiniteSet(S \\cap R) BY Small"
    )
    assert run(["explain", "X!T", "-j", "1", "--budget", "0.1"]) == 11
    assert "Small needs IsFiniteSet(S)" in "".join(capsys.readouterr().out.splitlines()[:5])


def test_explain_fits_on_a_screen(capsys: Output) -> None:
    write(X="\n".join(f"THEOREM 0 = {n + 1} OBVIOUS" for n in range(8)))
    for flags, fits in (((), True), (("-v",), False)):
        assert run(["explain", "X.tla", "-j", "1", *flags]) == 10
        assert (len(capsys.readouterr().out.splitlines()) <= 40) == fits
