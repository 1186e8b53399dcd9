"""Links, patterns and unusual markers do not hide a file or a stale translation."""

import re
from pathlib import Path
from typing import Any

import pytest

from tlaverify.language.semantics.load import library_modules

pytestmark = pytest.mark.mostly_slow(7)

Folder = Any
PLAIN = "INIT Init NEXT Next INVARIANT Inv"
STILL = "VARIABLE x\nInit == x = 0\nNext == x' = x\nInv == x = {}"
ALGORITHM = "(* --algorithm A { variable x = 0; { a: x := 1; } } *)"


@pytest.mark.slow
def test_a_linked_configuration_is_a_model_of_its_own(folder: Folder) -> None:
    folder.module("a/M", STILL.format(0), PLAIN)
    for name, value in (("b", 1), ("c", 0)):
        folder.module(f"{name}/M", STILL.format(value))
        Path(name, "M.cfg").symlink_to("../a/M.cfg")
    assert folder.verify("check .") == 10
    assert "3 models" in folder.output
    assert folder.gate() == 10
    folder.edit("b/M.tla", "x = 1", "x = 0")
    assert folder.gate() == 0
    assert "3 models" in folder.output


@pytest.mark.parametrize(("value", "code"), [(1, 0), (2, 4)])
def test_a_linked_module_may_have_other_neighbours(folder: Folder, value: int, code: int) -> None:
    folder.module("a/Lem", "EXTENDS Defs\nTHEOREM L == K = 1 BY DEF K")
    folder.module("a/Defs", "K == 1")
    folder.module("b/Defs", f"K == {value}")
    Path("b/Lem.tla").symlink_to("../a/Lem.tla")
    assert folder.verify("check .") == code


def test_a_linked_module_has_a_ledger(folder: Folder) -> None:
    folder.module("b/Lem", "THEOREM L == 1 + 1 = 2 OBVIOUS")
    Path("Lem.tla").symlink_to("b/Lem.tla")
    assert folder.gate() == 0
    assert folder.verify("ledger check b") == 0


def test_a_linked_folder_is_named(folder: Folder) -> None:
    folder.module("p/M", STILL.format(0), PLAIN)
    folder.module("q/M", STILL.format(1), PLAIN)
    Path("p/link").symlink_to("../q")
    assert folder.verify("check p") == 0
    assert "1 model left out: q/M.cfg" in folder.output


def test_each_match_of_a_pattern_is_checked(folder: Folder) -> None:
    folder.module("M", STILL.format(0), PLAIN)
    folder.module("N", STILL.format(1))
    assert folder.verify("check *.tla") == 12
    assert "N.tla was not checked" in folder.output


def test_a_model_may_replace_a_module_of_an_include_folder(folder: Folder) -> None:
    folder.module("lib/Params", "K == 1")
    folder.module("lib/Spec", f"EXTENDS Params\n{STILL.format('K')}\nTHEOREM Init => Inv")
    folder.module("app/Params", "K == 0")
    folder.module("app/MC", "EXTENDS Spec", PLAIN)
    assert folder.verify("check app/MC.cfg -I lib") == 0


@pytest.mark.parametrize(("meaning", "code"), [("TRUE", 0), ("FALSE", 4)])
def test_a_copy_of_the_library_beside_an_include_folder(folder: Folder, meaning: str, code: int) -> None:
    folder.module("lib/Lem", "EXTENDS TLAPS\nTHEOREM L == SMT BY DEF SMT")
    folder.module("app/TLAPS", f"\\* EXTENDS nothing\nSMT == {meaning}")
    folder.module("app/MC", f"EXTENDS Lem\n{STILL.format(0)}", PLAIN)
    assert folder.verify("check app/MC.cfg -I lib") == 0, "the model cites no theorem"
    folder.module("app/User", "EXTENDS Lem\nTHEOREM SMT BY L")
    assert folder.verify("check app/User.tla lib/Lem.tla -I lib --only proofs") == code


def test_a_configuration_cannot_use_an_ambiguous_name(folder: Folder) -> None:
    folder.module("A", "Bound == TRUE")
    folder.module("B", "Bound == FALSE")
    folder.module("M", f"EXTENDS A, B\n{STILL.format(0)}", f"{PLAIN} CONSTRAINT Bound")
    assert folder.verify("check M.cfg") == 4
    assert "`Bound` has two different meanings --> M.cfg" in folder.output


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("BEGIN TRANS", "generated: BEGIN TRANS"),
        (ALGORITHM, f"(*\nBEGIN TRANSLATION\nvars == 1\nInit == 1\nEND TRANSLATION\n*)\n{ALGORITHM}"),
        ("---- MODULE", "BEGIN TRANSLATION marks generated code\n---- MODULE"),
        (ALGORITHM, f"(*\n\\* {ALGORITHM[3:-3]}\n*)"),
        ("MODULE M ----", "MODULE M ----\nEXTENDS Other\n====\n---- MODULE Other ----"),
    ],
)
def test_unusual_markers(folder: Folder, old: str, new: str) -> None:
    folder.module("M", f"{ALGORITHM}\nInv == x < 2", PLAIN)
    assert folder.verify("translate M.tla") == 0
    folder.edit("M.tla", old, new)
    assert folder.verify("check M.tla") == 0
    folder.edit("M.tla", "x := 1", "x := 2")
    assert folder.verify("check M.tla") == 4
    assert "stale" in folder.output


@pytest.mark.parametrize(("model", "code"), [("Model_1", 0), ("Model_1_SnapShot_1573827165045", 10)])
def test_only_a_snapshot_of_the_toolbox_keeps_its_copies(folder: Folder, model: str, code: int) -> None:
    folder.module("M", STILL.format(0))
    folder.module(f"M.toolbox/{model}/M", STILL.format(1))
    folder.module(f"M.toolbox/{model}/MC", "EXTENDS M", PLAIN)
    assert folder.verify(f"check M.toolbox/{model}/MC.cfg") == code


@pytest.mark.parametrize("between", ["", "\nMine == 1\n\\*"])
def test_a_sentence_about_markers_is_none(folder: Folder, between: str) -> None:
    sentence = f"\\* It goes between BEGIN TRANSLATION {between} and END TRANSLATION."
    folder.module("M", f"{ALGORITHM}\n{sentence}\nInv == x < 2", PLAIN)
    assert folder.verify("check M.tla") == folder.verify("translate M.tla") == 0
    assert sentence in Path("M.tla").read_text(encoding="utf-8")


def test_a_copy_cannot_change_a_theorem_that_is_used_as_a_formula(folder: Folder) -> None:
    folder.module("lib/H", "EXTENDS FiniteSetTheorems\nF == FS_EmptySet!1")
    folder.module("lib/L", "EXTENDS H\nTHEOREM T == F BY FS_EmptySet DEF F")
    folder.module("s/FiniteSetTheorems", "FS_EmptySet == FALSE /\\ FALSE")
    folder.module("s/M", "EXTENDS L\nTHEOREM FALSE BY T DEF F")
    assert folder.verify("check . -I lib") == 4


def test_two_data_files_of_one_name_are_refused(folder: Folder) -> None:
    folder.module("spec/M", "EXTENDS Json\n" + STILL.format('JsonDeserialize("d.json")[1]'), PLAIN)
    Path("spec/d.json").write_text("[0]", encoding="utf-8")
    assert folder.verify("check spec/M.tla") == 0
    Path("d.json").write_text("[1]", encoding="utf-8")
    assert folder.verify("check spec/M.tla") != 0
    assert "which differ" in folder.output


@pytest.mark.parametrize(
    ("claim", "more", "code"), [("1 < 2", "", 0), ("2 < 1", "", 10), ("1 < 2", "INVARIANT Inv", 11)]
)
def test_a_toolbox_model_without_behaviours(folder: Folder, claim: str, more: str, code: int) -> None:
    generated = "\\* INIT definition @modelBehaviorNoSpec:0\ninit_1 ==\nFALSE/\\x = 0"
    folder.module("MC", f"{STILL.format(0)}\nASSUME {claim}\n{generated}", f"INIT init_1 NEXT Next {more}")
    assert folder.verify("check MC.cfg") == code


def test_declarations_in_another_order_are_not_stale(folder: Folder) -> None:
    folder.module("M", f"{ALGORITHM.replace('x = 0', 'x = 0, y = 1')}\nInv == x < 2", PLAIN)
    assert folder.verify("translate M.tla") == 0
    folder.edit("M.tla", "x = 0, y = 1", "y = 1, x = 0")
    assert folder.verify("check M.tla") == 0


def test_a_comment_does_not_remove_the_behaviours(folder: Folder) -> None:
    comment = "(* @modelBehaviorNoSpec:0\nInit ==\nFALSE/\\x = 0 *)"
    folder.module(
        "M", f"{comment}\nVARIABLE x\nInit == x = 0\nNext == x = 0 /\\ x' = 1", "INIT Init NEXT Next"
    )
    assert folder.verify("check M.cfg") == 10


def test_a_selector_tells_a_faithful_copy_from_the_library(folder: Folder) -> None:
    text = Path(library_modules()["Functions"]).read_text(encoding="utf-8")
    reworded = "Ne(a, b) == a # {}\nExistsInjection(S, T) == Ne(Injection(S, T), {1})"
    folder.module("lib/Z", "EXTENDS Functions\nTHEOREM L == ExistsInjection({}, {})!2 = {} OBVIOUS")
    folder.module("app/U", "EXTENDS Functions, Z\nTHEOREM FALSE BY L")
    Path("app/Functions.tla").write_text(re.sub(r"(?m)^ExistsInjection.*", reworded, text), encoding="utf-8")
    assert folder.verify("check app/U.tla lib/Z.tla -I lib") == 4
    assert "Functions.tla" in folder.output and "error[module-name]" in folder.output
    assert "1 of 2 theorems" in folder.output
