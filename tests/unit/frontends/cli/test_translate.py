"""PlusCal on the command line: ``verify translate``, and the translation in memory."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(5)

FILE = Path("M.tla")
COUNT = "variable x = 0; {\na: while (x < 2) x := x + 1 }"
MARKERS = "\\* BEGIN TRANSLATION\n\\* END TRANSLATION\n"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write(body: str, rest: str = "Inv == x < 3") -> None:
    head = "---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n"
    FILE.write_text(f"{head}(* --algorithm A {{ {body} }} *)\n{rest}\n====\n", encoding="utf-8")
    Path("M.cfg").write_text("SPECIFICATION Spec INVARIANT Inv", encoding="utf-8")


def edit(old: bytes, new: bytes) -> None:
    assert old in FILE.read_bytes()
    FILE.write_bytes(FILE.read_bytes().replace(old, new))


def check() -> int:
    return run(["check", "M.tla", "-j1"])


def translate() -> int:
    return run(["translate", "M.tla"])


@pytest.mark.parametrize("markers", ["", MARKERS])
def test_an_algorithm_is_checked_without_a_translation(markers, capsys):
    write(COUNT, f"{markers}Inv == x < 3")
    assert check() == 0
    edit(b"x + 1", b"x + 3")
    assert (check(), run(["infer", "M.tla", "-j1"])) == (10, 10)
    assert b"VARIABLE" not in FILE.read_bytes()
    edit(b"x + 3", b"x + step")
    assert check() == 4
    assert "M.tla:4:27" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("value", "code", "place"), [(b"step", 4, "M.tla:4:27"), (b"<<1>>[x]", 10, "(M.tla:4)")]
)
def test_errors_in_a_written_translation_point_into_the_algorithm(value, code, place, capsys):
    write(COUNT)
    edit(b"x + 1", b"x + " + value)
    assert (translate(), check()) == (0, code)
    assert place in "".join(capsys.readouterr())


def test_a_module_may_quote_an_algorithm():
    write("pseudo code", "VARIABLE x\nNext == x' = x\nSpec == x = 0 /\\ [][Next]_x\nInv == x = 0")
    assert (check(), translate()) == (0, 4)


def test_all_other_bytes_stay():
    write(COUNT, "Inv ==\tx < 3  \\* é \f")
    before = b"\xef\xbb\xbf" + FILE.read_bytes().replace(b"\n", b"\r\n") + b"history"
    FILE.write_bytes(before)
    assert (translate(), check()) == (0, 0)
    after = FILE.read_bytes()
    assert after.partition(b"\\* BEGIN")[0] + after.partition(b"END TRANSLATION\r\n")[2] == before
    assert after.count(b"\n") == after.count(b"\r\n")
    edit(b"x := x + 1", b"x := x + 3")
    assert (check(), translate(), check()) == (4, 0, 10)
    assert not Path("M.old").exists()


def test_an_edited_translation_is_never_lost():
    write(COUNT, f"{MARKERS}Inv == x < 3")
    assert translate() == 0
    assert b"\\* BEGIN TRANSLATION\n" in FILE.read_bytes()  # a bare marker gets no checksums
    edit(b"Init ==", b"\\* mine\nInit ==")
    assert translate() == 0
    assert b"mine" in FILE.read_bytes()
    for backup in ("M.old", "M.2.old"):
        edit(b"Init ==", b"Mine == 1\nInit ==")
        edited = FILE.read_bytes()
        assert translate() == 0
        assert Path(backup).read_bytes() == edited != FILE.read_bytes()


@pytest.mark.parametrize(("body", "rest"), [(COUNT, "\\* BEGIN TRANSLATION\nMine == 1"), ("{ x := }", "")])
def test_a_failure_changes_nothing(body, rest):
    write(body, rest)
    before = FILE.read_bytes()
    assert (translate(), FILE.read_bytes()) == (4, before)


@pytest.mark.parametrize("process", ["variable x = self; { a: skip }", "variable x = 0; { a: call Q(self) }"])
def test_a_single_process_has_no_self(process, capsys):
    write(f'procedure Q(v = 0) {{ q: return }}\nprocess (P = "p") {process}')
    assert check() == 4
    assert f"M.tla:4:{19 + process.index('self')}" in capsys.readouterr().err


DEFECTS = {
    "leaves out the variable pc": 'define { Inv == pc = "a" } { a: while (TRUE) x := 1 - x }',
    "jumps to its old name": """define { Inv == pc[1] = "Done" => x = 1 }
        procedure P() { p: return }
        process (One = 1) { s: call P(); goto a; a: x := 1 }
        process (Two = 2) { a: skip }""",
    "does not restore": """define { Inv == pc = "Done" => x = 1 }
        procedure Q() { q: return }
        procedure P(n = 0) { p: if (n = 0) { call Q(); return } else call P(0); r: x := n; return }
        { s: call P(1) }""",
}


@pytest.mark.parametrize("warning", DEFECTS)
def test_defects_of_the_official_translator_get_the_right_answer_and_a_warning(warning, capsys):
    write(f"variable x = 0; {DEFECTS[warning]}", "")
    assert check() == 0
    assert warning in capsys.readouterr().err
    assert (translate(), check()) == (0, 0)
