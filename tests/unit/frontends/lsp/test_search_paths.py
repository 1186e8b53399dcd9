"""Where an editor looks for modules: folders and archives, without what the package library has."""

import zipfile
from pathlib import Path

import pytest

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.frontends.lsp.search_paths import OWN_MODULES, SearchPaths, own_modules


@pytest.fixture
def jar(tmp_path: Path) -> Path:
    path = tmp_path / "with blank.jar"
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr("inner/Far.tla", "---- MODULE Far ----\nTwo == 2\n====\n")
        archive.writestr("inner/Integers.tla", "---- MODULE Integers ----\n====\n")
        archive.writestr("inner/deep/Deep.tla", "---- MODULE Deep ----\n====\n")
    return path


@pytest.mark.parametrize("written", ["jarfile:{}!/inner", "jar:file:{}!/inner/", "jar:{}!/inner"])
def test_modules_in_archives_are_found(jar: Path, tmp_path: Path, written: str) -> None:
    made = tmp_path / "made"
    made.mkdir()
    paths = SearchPaths(made)
    name = written.format(str(jar).replace(" ", "%20"))
    (folder,) = paths.folders([name, "jarfile:/not/there.jar!/", "/not/there"])
    assert [f.name for f in folder.iterdir()] == ["Far.tla"]
    assert paths.folders([name]) == (folder,)
    text = "---- MODULE Near ----\nEXTENDS Far, Integers\nLEMMA Two + 1 = 3 BY DEF Two\n====\n"
    assert not Workspace().change(tmp_path / "Near.tla", text, [folder]).refused


def test_the_editor_is_given_nothing_that_its_own_tools_have(tmp_path: Path) -> None:
    folder = own_modules(tmp_path / "modules")
    assert {f.stem for f in folder.iterdir()} == set(OWN_MODULES)
    assert "TLAPS" in OWN_MODULES and not {"Integers", "Sequences", "FiniteSets", "TLC"} & set(OWN_MODULES)
