"""A theorem that was checked with one module H must not be cited with another one."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(3)


def module(name: str, body: str) -> str:
    return f"---- MODULE {name} ----\n{body}\n====\n"


P = module("P", "EXTENDS H, Q\nTHEOREM T == FALSE BY Two DEF V")
Q = module("Q", "EXTENDS H\nTHEOREM Two == V = 2 BY DEF V")
ONE, TWO, VIA = module("H", "V == 1"), module("H", "V == 2"), module("H", "EXTENDS G")
DEEPER = {"a/H": VIA, "b/H": VIA, "a/G": module("G", "V == 1"), "b/G": module("G", "V == 2")}
COMMENTED = module("P", "EXTENDS H\nTHEOREM V = 1 BY DEF V") + module("G", f"(*\n{ONE}*)") + TWO


@pytest.mark.parametrize(
    ("files", "code"),
    [
        ({"a/P": P, "a/H": ONE, "b/Q": Q, "b/H": TWO}, 4),
        ({"a/P": P, "b/Q": Q, **DEEPER}, 4),
        ({"a/P": P + ONE, "b/Q": Q + TWO}, 4),
        ({"a/P": P, "a/H": ONE, "b/Q": Q + TWO}, 11),  # as for TLC, Q uses a/H, and Two is false
        ({"a/P": COMMENTED, "b/Other": ""}, 10),
        ({"a/P": P.replace("FALSE", "V = 2"), "a/H": TWO, "b/Q": Q, "b/H": TWO}, 0),
    ],
)
def test_two_modules_of_one_name(files: dict[str, str], code: int, tmp_path: Path) -> None:
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / f"{name}.tla").write_text(text, encoding="utf-8")
    assert run(["all", str(tmp_path / "a/P.tla"), "-I", str(tmp_path / "b"), "--no-cache", "-j", "1"]) == code


def test_two_selected_folders(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in {"a/P": P, "a/H": ONE, "b/H": TWO, "b/below/Q": Q}.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(f"{name}.tla").write_text(text, encoding="utf-8")
    assert run(["all", "a", "b", "-I", "b/below", "--no-cache", "-j", "1"]) == 4


PROJECTS = sorted((Path(__file__).parent / "projects").iterdir())


@pytest.mark.parametrize("folder", PROJECTS, ids=lambda folder: folder.name)
@pytest.mark.parametrize("selected", ["main/Main.tla", "."])
def test_false_from_a_namesake(folder: Path, selected: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """In each project, the module Main proves FALSE from a theorem about another module of the same name."""
    monkeypatch.chdir(folder)
    roots = ["-I", "lib"] if Path("lib").exists() else []
    # 11: the cited theorem is checked with the same modules as Main, and is refuted there
    assert run(["all", selected, *roots, "--no-cache", "-j", "1"]) in ((4,) if selected == "." else (4, 11))


@pytest.mark.parametrize(("substitution", "code"), [("WITH c <- 2", 4), ("WITH F <- Two", 4), ("", 0)])
def test_a_nested_module_keeps_the_parameters_that_it_shares_with_the_enclosing_module(
    substitution: str, code: int, tmp_path: Path
) -> None:
    """The nested lemma rests on the outer ASSUME, which no INSTANCE of the nested module discharges."""
    claim = "FALSE" if substitution else "c = 1"
    shared = "---- MODULE Shared ----\nCONSTANTS c, F(_)\n====\n"
    (tmp_path / "Shared.tla").write_text(shared, encoding="utf-8")
    lines = [
        "---- MODULE Outer ----",
        "EXTENDS Shared, Integers",
        "ASSUME A == c = 1 /\\ F(0) = 1",
        "Two(a) == 2",
        "---- MODULE Inner ----",
        "EXTENDS Shared",
        "LEMMA L == c = 1 /\\ F(0) = 1 BY A",
        "====",
        f"I == INSTANCE Inner {substitution}",
        f"THEOREM T == {claim} BY I!L DEF Two",
        "====",
    ]
    (tmp_path / "Outer.tla").write_text("\n".join(lines), encoding="utf-8")
    assert run(["all", str(tmp_path / "Outer.tla"), "--no-cache", "-j", "1"]) == code


TWO_DECLARATIONS = {
    "A": "VARIABLE x\nVal == x",
    "B": "VARIABLE x\nOther == x",
    "AB": "EXTENDS A, B, TLAPS\nEn == ENABLED (Other' = 0 /\\ Val' = 1)\n"
    "THEOREM L == En BY ExpandENABLED DEF En, Val, Other",
    "Mid": "EXTENDS TLAPS\nVARIABLE y\nJ == INSTANCE AB WITH x <- 0\n"
    "En == ENABLED (y' = 0 /\\ (J!Val' = 1 \\/ J!Other' = 1))\n"
    "THEOREM L == En BY ExpandENABLED DEF En, J!Val, J!Other",
}


@pytest.mark.parametrize(
    "instance",
    [
        "EXTENDS A, TLAPS\nI == INSTANCE Mid WITH y <- x",
        "EXTENDS TLAPS\nVARIABLE y\nI == INSTANCE AB WITH x <- y",
        "EXTENDS A, TLAPS\nI == INSTANCE AB",
        "EXTENDS B, A, TLAPS\nI == INSTANCE AB",
    ],
)
def test_two_parameters_of_one_name_are_refused(instance: str, tmp_path: Path) -> None:
    names = "I!J!Val, I!J!Other" if "Mid" in instance else "I!Val, I!Other"
    main = f"{instance}\nTHEOREM T == FALSE BY I!L, ExpandENABLED DEF I!En, {names}"
    for name, text in {**TWO_DECLARATIONS, "Main": main}.items():
        (tmp_path / f"{name}.tla").write_text(f"---- MODULE {name} ----\n{text}\n====\n", encoding="utf-8")
    assert run(["all", str(tmp_path / "Main.tla"), "--no-cache", "-j", "1", "--budget", "0.1"]) == 4
