"""The table is the output: details need ``--verbose``, and ``--quiet`` is quiet."""

import io
import sys
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

LOCK = r"""---- MODULE Lock ----
EXTENDS Naturals
CONSTANT Proc
ASSUME Some == Proc # {}
VARIABLES busy, free
Init == busy = {} /\ free = TRUE
Enter(p) == free /\ busy' = busy \cup {p} /\ free' = FALSE
Leave(p) == p \in busy /\ busy' = busy \ {p} /\ free' = TRUE
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_<<busy, free>>
Mutex == \A p, q \in busy : p = q
Known == busy \subseteq Proc
constr_170000000000006000 == free
====
"""
MODEL = "SPECIFICATION Spec CONSTANT Proc = {a, b} INVARIANTS Mutex Known"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Lock.tla").write_text(LOCK, encoding="utf-8")
    Path("Lock.cfg").write_text(MODEL, encoding="utf-8")


@pytest.fixture
def verify(capsys):
    def lines(command: str, code: int = 0) -> list[str]:
        assert run([*command.split(), "--jobs", "1"]) == code
        return "".join(capsys.readouterr()).splitlines()

    return lines


@pytest.mark.slow
def test_from_the_first_proof_to_a_harmless_edit(verify):
    lines = verify("infer Lock.tla --write --report page.html")
    assert sorted(line.partition(" for ")[0] for line in lines[:2]) == ["Known is proved", "Mutex is proved"]
    assert len(lines) <= 12 and sum("Proc # {}" in line for line in lines) == 1
    page = Path("page.html").read_text(encoding="utf-8").partition("<main>")[2]
    table = page.partition("</section>")[0]
    assert all(f'<th scope="row">{name}</th>' in table for name in ("Mutex", "Known", "no deadlock"))

    for command in ("infer Lock.tla", "all", "ledger update", "ledger check"):
        assert len(verify(f"{command} --quiet")) <= 3

    edited = LOCK.replace("Leave", "Exit").replace("Next == ", "Next == UNCHANGED <<busy, free>> \\/ ")
    Path("Lock.tla").write_text(edited, encoding="utf-8")
    brief = verify("ledger check", 13)
    assert len(brief) <= 15 and "`Leave` is not declared" in brief[0]
    assert "the invariants still hold, and only their proofs are stale: verify repair" in brief


def test_quiet_counts_the_warnings(verify):
    Path("Lock.tla").write_text(LOCK.replace("ASSUME Some == Proc # {}", "AXIOM Proc = {}"), encoding="utf-8")
    assert verify("check Lock.cfg --quiet") == ["1 model, 3 checks: 3 passed (1 warning hidden by --quiet)"]


def test_a_name_of_the_toolbox_is_shown_once_as_its_expression(verify):
    Path("Lock.cfg").write_text(f"{MODEL} CONSTRAINT constr_170000000000006000", encoding="utf-8")
    text = "\n".join(verify("check Lock.cfg"))
    assert text.count("within `free`") == 1 and "constr_" not in text


def test_a_trace_has_long_arguments(verify):
    name = "a_process_with_a_name_of_more_than_forty_letters"
    Path("Lock.cfg").write_text(
        f"SPECIFICATION Spec CONSTANT Proc = {{{name}}} INVARIANT Init", encoding="utf-8"
    )
    assert f"  1. Enter({name})" in verify("check Lock.cfg", 10)


def test_the_table_is_live_on_a_terminal(monkeypatch):
    class Terminal(io.StringIO):
        def isatty(self) -> bool:
            return True

    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setattr(sys, "stderr", terminal := Terminal())
    assert run(["infer", "Lock.tla", "--jobs", "1"]) == 0
    assert "  Mutex  open" in terminal.getvalue() and "  Known  proved" in terminal.getvalue()
