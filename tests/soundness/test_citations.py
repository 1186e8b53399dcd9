"""A citation means what was proved, and a theorem rests on no contradiction (ADR 088)."""

import shutil
from pathlib import Path

import pytest
from random_citations import check_project

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(12)

DATA = Path(__file__).parent.parent / "data/unsound"
GATE = "ledger check --strict --confirm"
LARGE_AND_SMALL = """EXTENDS Naturals
CONSTANT N
ASSUME Large == N \\in Nat /\\ N > 3
ASSUME Small == N \\in 0..1
"""


@pytest.fixture(autouse=True)
def _in_a_new_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def verify(command: str) -> int:
    return run([*command.split(), "-j", "1", *(["-I", "lib"] if Path("lib").exists() else [])])


def copy(case: str) -> None:
    shutil.copytree(next(DATA.glob(f"{case}-*")), ".", dirs_exist_ok=True)


def write(name: str, body: str) -> None:
    Path(name).parent.mkdir(exist_ok=True)
    Path(f"{name}.tla").write_text(f"---- MODULE {Path(name).name} ----\n{body}\n====\n", encoding="utf-8")


@pytest.mark.parametrize(
    ("case", "commands", "code", "words"),
    [
        ("01", ["check App.tla", "check App.tla"], 4, "Sizes.tla and lib/Sizes.tla"),
        ("02", ["ledger update"], 4, "no ledger was written"),
        ("02", [GATE], 10, "Serial!Safe means something else"),
        ("03", ["check Pool.tla", "ledger update"], 11, "omitted"),
        ("04", ["check Split.tla", "ledger update"], 10, "Many and Few cannot both hold"),
        ("06", ["check Anon.tla"], 10, "N < 2 cannot both hold"),
        ("07", ["check Phase.tla"], 10, "cannot both hold"),
        ("13", ["check Named.tla --budget 0.1"], 11, "add: InRange"),
        ("14", ["all"], 4, "Reals.tla and the library's"),
        ("15", ["check Main.tla"], 4, "not the first one"),
    ],
)
def test_project(
    case: str, commands: list[str], code: int, words: str, capsys: pytest.CaptureFixture[str]
) -> None:
    copy(case)
    for command in commands:
        assert verify(command) == code
        assert words in "".join(capsys.readouterr())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("folder", "command", "code"),
    [
        ("prove-learned", "prove lib/Ring.tla Z.tla", 11),
        ("prove-step-vacuous", "prove S!T!<1>2", 10),
        ("own-hidden", "check A.tla", 10),
        *(("start", f"inductive {module}.tla", 10) for module in "ACD"),
        ("bound-by-constant", "inductive B.tla", 10),
        ("equal-sets-by-type", "inductive A.tla", 10),
        ("leader-bound", "inductive A.tla", 10),
        ("leader-variable", "inductive A.tla", 10),
        ("guard-as-domain", "inductive A.tla", 10),
        ("guard-on-state", "inductive A.tla", 10),
        ("role-other-label", "inductive A.tla", 10),
        ("set", "check A.cfg --set Level=Two", 2),
        ("guess", "check B.tla", 11),
        ("pcal", "check B.tla", 4),
    ],
)
def test_variant(folder: str, command: str, code: int) -> None:
    shutil.copytree(DATA / "variants" / folder, ".", dirs_exist_ok=True)
    assert verify(f"{command} --budget 0.1") == code


@pytest.mark.slow
def test_the_gate_passes_no_contradiction() -> None:
    copy("04")
    verify("ledger update")
    assert verify(GATE) != 0


@pytest.mark.slow
def test_repair_writes_no_vacuous_proof() -> None:
    copy("05")
    before = Path("Mend.tla").read_bytes()
    assert verify("repair Mend.tla --write --budget 0.2") == 10
    assert Path("Mend.tla").read_bytes() == before


def test_prove_writes_no_vacuous_proof() -> None:
    lemmas = "LEMMA A == N \\in Nat /\\ N > 2 BY Large\nLEMMA B == N < 2 BY Small\n"
    write("M", f"{LARGE_AND_SMALL}{lemmas}THEOREM T == N = 77")
    before = Path("M.tla").read_bytes()
    assert verify("prove M!T --write --budget 0.1") == 10
    assert Path("M.tla").read_bytes() == before


@pytest.mark.parametrize("is_linked", [False, True])
def test_a_cached_theorem_follows_the_proof_of_its_lemma(is_linked: bool) -> None:
    for cited, code in (("Large", 0), ("Small", 10), ("Large", 0)):
        proof = f"N \\in Nat BY {cited}"
        if is_linked:
            write("M_proofs", f"EXTENDS M\nLEMMA Proved == {proof}")
        lemma = "N \\in Nat" if is_linked else proof
        write("M", f"{LARGE_AND_SMALL}LEMMA L == {lemma}\nTHEOREM T == N > 1 BY L, Large")
        assert verify("check M.tla") == code


@pytest.mark.parametrize(("size", "code"), [(5, 0), (1, 4)])
def test_an_instance_needs_the_assumptions_that_were_used(size: int, code: int) -> None:
    write("lib/H", "Least == 5")
    write("lib/B", "EXTENDS H, Naturals\nCONSTANT N\nASSUME A == N = Least\nLEMMA L == N > 4 BY A DEF Least")
    write("H", f"Least == {size}\nUnused == 0")
    write("M", f"EXTENDS Naturals\nI == INSTANCE B WITH N <- {size}\nTHEOREM {size} > 4 BY I!L DEF I!Least")
    assert verify("check M.tla") == code


@pytest.mark.parametrize(("domain", "code"), [("3..3", 0), ("3..2", 10)])
def test_a_new_symbol_needs_a_value(domain: str, code: int) -> None:
    write("M", f"EXTENDS Naturals\nTHEOREM ASSUME NEW i \\in {domain} PROVE i = 3 OBVIOUS")
    assert verify("check M.tla") == code


@pytest.mark.parametrize("seed", range(20))
def test_random_project(seed: int, tmp_path: Path) -> None:
    assert check_project(seed, tmp_path) in ("proved", "rejected")
