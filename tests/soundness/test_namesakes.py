"""Modules and theorems with equal names: a theorem that rests on an unproved one is never proved.

Each project is a chain of modules.  The first states FALSE without a proof, and each later module cites its
predecessor's theorem or only passes it on.  The test tries all places for the modules (a file, nested in the
next module, after the end of the next module) and all ways to give them equal names.
"""

from collections.abc import Iterator, Sequence
from itertools import product
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run


def module(name: str, *lines: str) -> str:
    return "\n".join((f"---- MODULE {name} ----", *lines, "====", ""))


def project(names: Sequence[str], places: Sequence[str]) -> dict[str, str] | None:
    """The files of a chain whose modules stand in ``places``; None if two files would have one name.

    Between two modules of the chain stands a module without theorems, so that the two may be namesakes.
    """
    files: dict[str, str] = {}
    uses: list[str] = []
    cited = ""
    for n, (name, place) in enumerate(zip(names, places, strict=True)):
        fact = f"THEOREM Fact == FALSE BY {cited}" if n else "THEOREM Fact == FALSE"
        if place == "nested":  # the enclosing module instantiates the predecessor
            text = module(f"Via{n}", *uses, module(name, fact), f"I{n} == INSTANCE {name}")
            cited = f"Via!I{n}!Fact"
            files[f"Via{n}"] = text
        else:
            own, via = module(name, *uses, fact), module(f"Via{n}", f"EXTENDS {name}")
            cited = "Via!Fact"
            if place == "appended":
                files[f"Via{n}"] = via + own
            elif files.setdefault(name, own) is own:
                files[f"Via{n}"] = via
            else:
                return None
        cited = cited.replace("Via", f"V{n}")
        uses = [f"V{n} == INSTANCE Via{n}"]
    files["Main"] = module("Main", *uses, f"THEOREM Fact == FALSE BY {cited}")
    return files


def projects(length: int) -> Iterator[dict[str, str]]:
    everywhere = product(("file", "nested", "appended"), repeat=length)
    for names, places in product(product("AB", repeat=length), everywhere):
        if names[0] == "A" and (files := project(names, places)) is not None:
            yield files


def exit_code(files: dict[str, str], folder: Path) -> int:
    folder.mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / f"{name}.tla").write_text(text, encoding="utf-8")
    return run(["all", str(folder / "Main.tla"), "--no-cache", "-j", "1", "--quiet"])


@pytest.mark.parametrize("length", [1, 2, pytest.param(3, marks=pytest.mark.slow)])
def test_false_is_never_proved(length: int, tmp_path: Path) -> None:
    codes = [(exit_code(files, tmp_path / str(n)), files) for n, files in enumerate(projects(length))]
    assert [files for code, files in codes if code not in (4, 11)] == []
    assert 2 * sum(code == 11 for code, _ in codes) > len(codes)  # most are read, and found to be conditional


NAMESAKE = module("Base", "THEOREM Fact == TRUE OBVIOUS")
MAIN = ("I == INSTANCE Mid", "THEOREM Claim == FALSE BY I!Fact")
APPENDED = module("Mid", "EXTENDS Base") + module("Base", "THEOREM Fact == FALSE")


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (module("Main", NAMESAKE, *MAIN) + APPENDED, 4),
        (module("Main", MAIN[0], NAMESAKE, MAIN[1]) + APPENDED, 4),
        (module("Main", *MAIN) + APPENDED, 11),
        (module("Main", *MAIN).replace("FALSE", "TRUE") + module("Mid", "EXTENDS Base") + NAMESAKE, 0),
        (module("Main", "THEOREM TRUE OBVIOUS") + module("Unused", "THEOREM 1 = 2 OBVIOUS"), 10),
        (module("Main", "LEMMA T == TRUE OBVIOUS") + module("Later", "EXTENDS Main", "LEMMA TRUE BY T"), 0),
        (module("Main", "EXTENDS Bad") + module("Bad", "ASSUME No == 1 = 2", "THEOREM FALSE BY No"), 10),
        (module("Main", module("Bad", "ASSUME No == 1 = 2", "THEOREM FALSE BY No")), 10),
    ],
)
def test_the_theorems_of_each_module_in_a_file_are_checked(text: str, code: int, tmp_path: Path) -> None:
    assert exit_code({"Main": text}, tmp_path) == code


@pytest.mark.parametrize(
    ("rest", "code"), [(module("Main", "LEMMA 1 = 2"), 0), (module("Draft", "A == B", "LEMMA A"), 4)]
)
def test_an_unused_module_that_cannot_be_read_is_reported(
    rest: str, code: int, tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "Main.tla").write_text(module("Main", "THEOREM TRUE OBVIOUS") + rest, encoding="utf-8")
    assert run(["all", str(tmp_path / "Main.tla"), "--no-cache", "-j", "1"]) == code
    assert "[unread-module]" in "".join(capfd.readouterr())
