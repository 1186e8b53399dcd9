"""A project is read as TLC reads it, or it is refused."""

import json
from pathlib import Path

import pytest
from random_projects import compare

from tlaverify.frontends.cli.start import run
from tlaverify.language.semantics.load import library_modules

pytestmark = pytest.mark.mostly_slow(8)

DATA = Path(__file__).parent.parent / "data/reading"
ANSWERS = json.loads((DATA / "tlc_answers.json").read_text(encoding="utf-8"))


def check(*arguments: str) -> int:
    roots = ["-I", "lib"] if Path("lib").exists() else []
    return run(["check", *arguments, *roots, "--no-cache", "-j", "1", "--budget", "0.2"])


def write(**modules: str) -> None:
    for name, body in modules.items():
        path = Path(f"{name.replace('_', '/')}.tla")
        path.parent.mkdir(exist_ok=True)
        path.write_text(f"---- MODULE {path.stem} ----\n{body}\n====\n", encoding="utf-8")


@pytest.fixture(autouse=True)
def _in_a_new_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("file", "code", "words"),
    [
        ("own-module-loses/Main", 10, ""),
        ("search-order/Main", 10, ""),
        ("search-order/Model", 10, ""),
        ("appended-module-loses/Main", 4, "two different modules are called Option"),
        ("appended-module-wins/Main", 10, ""),
        ("inner-module-loses/Main", 10, ""),
        ("nested-extends/Main", 4, "Sizes.tla:2"),
        ("variable-twice/Main", 4, "Left.tla:2"),
        ("variable-twice/Model", 4, "Right.tla:2"),
        ("wide-character/Main", 10, ""),
        ("argument-captured/Main", 4, "I!CanAlso"),
        ("argument-captured/Model", 4, "I!CanAlso"),
        ("enabled-of-value/Main", 11, ""),
        ("copy-without-definition/Main", 10, ""),
        ("primed-parameter/Still", 4, "primes its parameter `v`"),
        ("instance-in-let/Digits", 10, ""),
        ("instance-in-let/Guarded", 10, "too large"),
        ("shadowed-name/Seats", 0, "`Row` hides another"),
        ("file-name/Stamps", 0, "holds module Stamps_Draft"),
        ("after-the-end/Coins", 0, "theorem Odd"),
    ],
)
def test_project(
    file: str, code: int, words: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir((DATA / file).parent)
    assert check(f"{Path(file).name}.tla") == code
    assert words in "".join(capsys.readouterr())


@pytest.mark.parametrize("seed", ANSWERS)
def test_random_project(seed: str, tmp_path: Path) -> None:
    digest, value = ANSWERS[seed]
    assert compare(int(seed), digest, value, tmp_path) in ("agree", "only we refuse")


def test_a_wrong_value_shows_in_a_random_project(tmp_path: Path) -> None:
    digest, value = ANSWERS["0"]
    assert compare(0, digest, value, tmp_path) == "agree"
    assert compare(0, digest, "<<>>", tmp_path).startswith("WRONG")


@pytest.mark.parametrize("extends", ["FiniteSetsExt", "FiniteSetsExt, Folds", "Folds, FiniteSetsExt"])
@pytest.mark.parametrize(("base", "code"), [("base", 0), ("LET b == base IN b", 0), ("{}", 4)])
def test_a_copy_of_a_library_module(extends: str, base: str, code: int) -> None:
    text = Path(library_modules()["Folds"]).read_text(encoding="utf-8")
    Path("Folds.tla").write_text(text.replace("THEN base", f"THEN {base}"), encoding="utf-8")
    write(Main=f"EXTENDS {extends}\nTHEOREM SumSet({{1}}) = SumSet({{1}}) OBVIOUS")
    assert check("Main.tla") == code
    write(Main=f"EXTENDS {extends}\nTHEOREM Max({{1}}) = 1 BY DEF Max")
    assert check("Main.tla") == 0


@pytest.mark.parametrize(("total", "code"), [(3, 0), (1, 10)])
def test_own_arithmetic_is_ignored(total: int, code: int) -> None:
    write(Naturals="a + b == a", Main=f"EXTENDS Naturals\nTHEOREM 1 + 2 = {total} BY DEF +")
    assert check("Main.tla") == code


@pytest.mark.parametrize(("value", "code"), [("<<1, 7>>", 0), ("<<2, 7>>", 10)])
@pytest.mark.parametrize(
    "use",
    [
        "I == INSTANCE Pair WITH k <- n IN I!Both",
        "I(p) == INSTANCE Pair WITH k <- p IN <<I(n)!Both!1, I(0)!Seven>>",
    ],
)
def test_an_instance_in_a_let_needs_no_def(use: str, value: str, code: int) -> None:
    write(Pair="CONSTANT k\nSeven == 7\nLOCAL Own == k\nBoth == <<Own, Seven>>")
    write(Main=f"THEOREM \\A n \\in {{1}} : (LET {use}) = {value} OBVIOUS")
    assert check("Main.tla") == code


def test_a_module_has_the_name_of_its_file() -> None:
    write(Old="V == 1")
    Path("Old.tla").rename("New.tla")
    write(Old="V == 2", Main="A == INSTANCE New\nB == INSTANCE Old\nTHEOREM A!V = B!V BY DEF A!V, B!V")
    assert check("Main.tla") == 10


@pytest.mark.parametrize("selected", ["proofs/Top.tla", "proofs"])
def test_a_link_within_the_project(selected: str) -> None:
    write(common_Base="V == 1", proofs_Top="EXTENDS Base\nTHEOREM V = 1 BY DEF V")
    Path("proofs/Base.tla").symlink_to("../common/Base.tla")
    assert check(selected) == 0
    Path("proofs/.git").mkdir()
    assert check(selected) == 4


def test_a_theorem_behind_a_link_has_other_neighbours() -> None:
    write(common_H="V == 1", common_Base="EXTENDS H\nTHEOREM One == V = 1 BY DEF V")
    write(proofs_H="V == 2", proofs_Top="EXTENDS Base\nTHEOREM FALSE BY One DEF V")
    Path("proofs/Base.tla").symlink_to("../common/Base.tla")
    assert check(".") == 4
    assert check("common/Base.tla", "proofs/Top.tla") == 4


def test_with_replaces_an_inherited_constant() -> None:
    """TLC passes this model (findings/tlc-inherited-constant-ignores-with.sh)."""
    write(Base="CONSTANT K\nHelper == K\nGiven == Helper", Heir="EXTENDS Base")
    system = "VARIABLE x\nInit == x = I!Given\nNext == x' = x\nWrong == x = 1"
    write(Main=f"EXTENDS Heir\nI == INSTANCE Heir WITH K <- 2\n{system}")
    Path("Main.cfg").write_text("CONSTANT K = 1 INIT Init NEXT Next INVARIANT Wrong", encoding="utf-8")
    assert check("Main.tla") == 10
