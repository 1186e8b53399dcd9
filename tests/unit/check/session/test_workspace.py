"""A workspace: unsaved text before the file's, and obligations made only where a change reaches them."""

from pathlib import Path

import pytest

from tlaverify.check.session.modules.workspace import Workspace

MODULE = """---- MODULE Light ----
EXTENDS Naturals, TLAPS
VARIABLE on
Type == on \\in BOOLEAN
Off  == on = FALSE

LEMMA First == Off => Type
<1>1. ASSUME Off PROVE on \\in BOOLEAN
  BY <1>1 DEF Off
<1> QED
  BY <1>1 DEF Type

LEMMA Second == Type => Type
  OBVIOUS

LEMMA Third == Off => Type
  BY First
====
"""


@pytest.fixture
def path(tmp_path: Path) -> Path:
    file = tmp_path / "Light.tla"
    file.write_text(MODULE, encoding="utf-8")
    return file


def test_what_is_not_saved_counts_before_what_is(path: Path) -> None:
    workspace = Workspace()
    saved = workspace.snapshot(path)
    assert list(saved.theorems) == ["Light!First", "Light!Second", "Light!Third"]
    changed = workspace.change(path, MODULE.replace("Third", "Last"))
    assert list(changed.theorems) == ["Light!First", "Light!Second", "Light!Last"]
    assert list(saved.theorems) == ["Light!First", "Light!Second", "Light!Third"]
    assert list(workspace.change(path, None).theorems) == list(saved.theorems)


def test_a_module_that_was_never_saved_is_found_by_others(path: Path) -> None:
    workspace = Workspace()
    unsaved = "---- MODULE Extra ----\nEXTENDS Naturals\nTwo == 2\n====\n"
    text = MODULE.replace("EXTENDS Naturals", "EXTENDS Extra").replace("on = FALSE", "on = (Two = 1)")
    assert "missing-module" in {d.code for d in workspace.change(path, text).refused}
    workspace.change(path.with_name("Extra.tla"), unsaved)
    assert workspace.snapshot(path).program is not None


def test_typing_inside_a_proof_makes_only_that_theorems_obligations_anew(path: Path) -> None:
    workspace = Workspace()
    before = workspace.snapshot(path)
    kept = {name: before.obligations(name) for name in before.theorems}
    after = workspace.change(path, MODULE.replace("BY <1>1 DEF Off", "BY <1>1 DEF Off, Type"))
    assert after.obligations("Light!First") != kept["Light!First"]
    for name in ("Light!Second", "Light!Third"):
        assert after.obligations(name) is kept[name]


@pytest.mark.parametrize(
    ("old", "new", "same"),
    [
        ("on = FALSE", "on = TRUE ", ()),
        ("Second == Type => Type", "Second == Type => TRUE", ("Light!First",)),
        ("  OBVIOUS", "  OMITTED", ("Light!First", "Light!Third")),
        ("EXTENDS Naturals", "EXTENDS Integers", ()),
    ],
)
def test_what_a_change_reaches_is_made_anew(path: Path, old: str, new: str, same: tuple[str, ...]) -> None:
    workspace = Workspace()
    before = workspace.snapshot(path)
    kept = {name: before.obligations(name) for name in before.theorems}
    after = workspace.change(path, MODULE.replace(old, new))
    assert {name for name in kept if after.obligations(name) is kept[name]} == set(same)


def test_a_change_of_another_module_reaches_all(path: Path) -> None:
    other = path.with_name("Lamp.tla")
    lamp = "---- MODULE Lamp ----\nEXTENDS Light\nLEMMA Type => Type OBVIOUS\n====\n"
    other.write_text(lamp, encoding="utf-8")
    workspace = Workspace()
    before = workspace.snapshot(other)
    (name,) = before.theorems
    assert workspace.snapshot(other) is before
    kept = before.obligations(name)
    workspace.change(path, MODULE.replace("on \\in BOOLEAN\nOff", "on \\in {TRUE}\nOff"))
    assert workspace.snapshot(other).obligations(name) is not kept


def test_places_are_those_of_the_text_now(path: Path) -> None:
    workspace = Workspace()
    before = workspace.snapshot(path)
    lines = [o.place.line for o in before.obligations("Light!Third")]
    after = workspace.change(path, MODULE.replace("VARIABLE on", "\n\nVARIABLE on"))
    assert [o.place.line for o in after.obligations("Light!Third")] == [line + 2 for line in lines]


def test_nothing_is_proved_of_what_cannot_be_read(path: Path) -> None:
    snapshot = Workspace().change(path, "---- MODULE Light ----\nA == \n====\n")
    assert snapshot.program is None and not snapshot.theorems
    assert [d.code for d in snapshot.refused] == ["syntax"]


@pytest.mark.parametrize("moved", ["LEMMA First", "VARIABLE on"])
def test_an_indented_unit_leaves_no_stale_place(moved: str, path: Path) -> None:
    """A cited lemma is known by its place.  With a stale one, its failure would not count."""
    workspace = Workspace()
    assert workspace.snapshot(path).theorems["Light!Third"].obligations
    text = MODULE.replace(moved, f" {moved}")
    (kept,) = workspace.change(path, text).theorems["Light!Third"].obligations
    (fresh,) = Workspace().change(path, text).theorems["Light!Third"].obligations
    assert kept.rests_on and kept.rests_on == fresh.rests_on


def test_a_link_in_the_settings_may_get_a_new_target(tmp_path: Path) -> None:
    for folder, name in (("old", "Before"), ("new", "After")):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "Base.tla").write_text(f"---- MODULE Base ----\n{name} == 1\n====\n", "utf-8")
    user = tmp_path / "User.tla"
    user.write_text("---- MODULE User ----\nEXTENDS Base\nOne == After\n====\n", "utf-8")
    (tmp_path / "User.cfg").write_text("", "utf-8")
    (tmp_path / "tlaverify.toml").write_text('[[models]]\nconfig = "User.cfg"\ninclude = ["now"]\n', "utf-8")
    link = tmp_path / "now"
    link.symlink_to("old")
    workspace = Workspace()
    assert workspace.snapshot(user).diagnostics
    link.unlink()
    link.symlink_to("new")
    assert not workspace.snapshot(user).diagnostics
