"""Modules that ``verify`` writes: each proof at its own theorem, and nothing lost that others wrote."""

import subprocess
from pathlib import Path

import pytest

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.session.module_files import edited, replace_file, require_generated, write_generated
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.project import open_project
from tlaverify.check.session.usage import UsageProblem
from tlaverify.search.proof_search.insert import insert_proof

pytestmark = pytest.mark.mostly_slow(3)

TWICE = """\
---- MODULE Twice ----
EXTENDS Integers, TLAPS
CONSTANTS K, L
ASSUME Kt == K \\in Nat
THEOREM First == K >= 0
THEOREM Second == K >= 0
THEOREM K >= 0

THEOREM K >= 0
====
"""


def verify(loaded: str, folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [loaded, *words, "--no-cache", "--jobs", "1"],
        cwd=folder, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
    )  # fmt: skip


@pytest.mark.parametrize(("theorem", "line"), [("Twice!Second", 6), ("Twice.tla:9", 9)])
def test_of_theorems_that_say_the_same_the_one_that_was_named(
    loaded: str, tmp_path: Path, theorem: str, line: int
) -> None:
    path = tmp_path / "Twice.tla"
    path.write_text(TWICE, encoding="utf-8")
    path.chmod(0o640)
    said = verify(loaded, tmp_path, "prove", theorem, "--write")
    assert said.returncode == 0 and "proved, written" in said.stdout, said.stdout + said.stderr
    lines = path.read_text(encoding="utf-8").split("\n")
    assert "BY Kt" in lines.pop(line), "below its theorem"
    assert "\n".join(lines) == TWICE
    assert path.stat().st_mode & 0o777 == 0o640


def test_all_of_them_in_turn(loaded: str, tmp_path: Path) -> None:
    path = tmp_path / "Twice.tla"
    path.write_text(TWICE, encoding="utf-8")
    assert verify(loaded, tmp_path, "prove", "Twice.tla", "--write").returncode == 0
    assert path.read_text(encoding="utf-8").count("BY Kt") == 4
    assert verify(loaded, tmp_path, "all", "Twice.tla").returncode == 0


SYSTEM = """\
---- MODULE Ticks ----
EXTENDS Naturals
VARIABLE x
TypeOK == x \\in Nat
Init == x = 0
Next == x' = x + 1
Spec == Init /\\ [][Next]_x
====
"""


@pytest.mark.slow
def test_infer_replaces_only_what_it_wrote(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Ticks.tla").write_text(SYSTEM, encoding="utf-8")
    ask = ("infer", "Ticks.tla", "-p", "TypeOK", "--write")
    refused = verify(loaded, tmp_path, *ask, "Ticks.tla")
    assert refused.returncode == 2 and "was not written by verify" in refused.stderr
    assert (tmp_path / "Ticks.tla").read_text(encoding="utf-8") == SYSTEM
    configuration = tmp_path / "Trace.cfg"
    configuration.write_text("INIT Init\n", encoding="utf-8")
    refused = verify(loaded, tmp_path, "infer", "Ticks.tla", "-p", "TypeOK", "--tla", "Trace.tla")
    assert refused.returncode == 2 and "Trace.cfg was not written by verify" in refused.stderr
    proof = tmp_path / "TicksProof.tla"
    for _ in range(2):
        assert verify(loaded, tmp_path, *ask, "TicksProof.tla").returncode == 0
        assert verify(loaded, tmp_path, "all", "TicksProof.tla").returncode == 0
    mine = proof.read_text(encoding="utf-8").replace("THEOREM", "\\* my own words\nTHEOREM", 1)
    proof.write_text(mine, encoding="utf-8")
    kept = verify(loaded, tmp_path, *ask, "TicksProof.tla")
    assert kept.returncode == 0 and "unchanged: TicksProof.tla" in kept.stdout
    assert proof.read_text(encoding="utf-8") == mine


@pytest.mark.parametrize("before", [
    b"a\r\nb\nc\r\nd", b"\xef\xbb\xbfa\rb\rc\rd\r", b"a\nb\nc\nd\n", b"a\nb\nc\nd",
])  # fmt: skip
def test_what_did_not_change_keeps_its_bytes(before: bytes) -> None:
    text = before.removeprefix(b"\xef\xbb\xbf").decode().replace("\r\n", "\n").replace("\r", "\n")
    assert edited(before, text) == before
    after = edited(before, text.replace("b\n", "b\nnew\n"))
    head, _, tail = after.partition(b"new")
    end = b"\r\n" if b"\r\n" in before else b"\r" if b"\r" in before else b"\n"
    assert tail.startswith(end) and head + tail.removeprefix(end) == before


def test_a_file_that_was_changed_is_left_alone(tmp_path: Path) -> None:
    path = tmp_path / "M.tla"
    path.write_bytes(b"mine")
    with pytest.raises(UsageProblem, match="changed in the meantime"):
        replace_file(path, b"old", b"new")
    with pytest.raises(UsageProblem, match="not written by verify"):
        write_generated(path, "new")
    assert path.read_bytes() == b"mine" and [*tmp_path.iterdir()] == [path]
    link = tmp_path / "Link.tla"
    link.symlink_to(path)
    replace_file(link, b"mine", b"new")
    assert link.is_symlink() and path.read_bytes() == b"new"
    require_generated(tmp_path / "None.tla")


def test_what_was_typed_while_a_proof_was_looked_for_stays(tmp_path: Path) -> None:
    path = tmp_path / "Twice.tla"
    path.write_text(TWICE, encoding="utf-8")
    (module,) = open_project([str(path)], Folders((), ())).modules
    assert module.snapshot is not None
    theorems = {t.outline.name: t.context for t in module.snapshot.theorems.values()}
    draft = ByProof(("Kt",))

    def put(name: str) -> str:
        return insert_proof(module, theorems[name], theorems[name].id, draft, (), lambda made: bool(made))

    typed = TWICE.replace("THEOREM First", "\\* typed meanwhile\nLEMMA L = L\n\nTHEOREM First")
    path.write_text(typed, encoding="utf-8")
    assert put("Second") == ""
    assert put("line 9") == ""
    end = "THEOREM K >= 0\n====\n"
    mine = typed.replace("Second == K >= 0\n", "Second == K >= 0\n  BY Kt\n")
    assert path.read_text(encoding="utf-8") == mine.replace(end, "THEOREM K >= 0\n  BY Kt\n====\n")
    assert put("Second") == "it already has a proof"
    path.write_text(typed.replace("First == K >= 0", "First == K > 0"), encoding="utf-8")
    assert put("First") == "the theorem was changed in the meantime"
