"""TLC's configuration files, read as TLC reads them."""

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from configured_instances import configured

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Apply, Term
from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.states.tlc.configuration import read_configuration

MODULE = r"""---- MODULE M ----
EXTENDS Naturals, TLC, Levels
CONSTANTS Number, Name, Word, Path, Flag, Node, Nested, Op(_), Odd
VARIABLE x
MCOp(n) == n + 1
MCLow == 7
Init == x = 0
Next == x' = x
ASSUME PrintT(<<"values", Number, Name, Path, Flag, Node, Nested, Op(3), Low, High, Odd>>)
ASSUME PrintT(<<"kept", Word = "a\\b", Word = "a\\\\b">>)
====
"""
LEVELS = "---- MODULE Levels ----\nLow == 1\nHigh == Low\n====\n"
CFG = r"""\* a line (* that opens nothing
(* a comment (* in another *) INIT Nothing *)
CONSTANTS Number = 3 Name = Name
  Word = "a\\b"   Path = "(* no comment *)"
  Flag = TRUE Node = {n1, n2} Nested = {{1}, {}}
  Op <- MCOp Low <- [Levels] MCLow
INIT Init NEXT Next CONSTANT Odd = 1a
"""


@pytest.mark.slow
def test_values_are_those_of_tlc(tmp_path: Path, tlc: Callable[..., str]) -> None:
    for name, text in {"M.tla": MODULE, "Levels.tla": LEVELS, "M.cfg": CFG}.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    said = tlc(tmp_path / "M.tla")
    module = load_module(tmp_path / "M.tla").main
    found = configured(module, read_configuration(CFG, "M.cfg"), Place("M.cfg", 1, 1, 1, 1)).instance
    printed = [a.statement.args[0] for a in module.assumes if isinstance(a.statement, Apply)]
    ours = [found.value(term) for term in printed if isinstance(term, Term)]
    flat = re.sub(r"\s", "", said)
    assert [re.sub(r"\s", "", to_text(v)) in flat for v in ours] == [True, True], (ours, said)


def test_an_operator_by_cases(tmp_path: Path) -> None:
    cfg = 'CONSTANTS Cost("a") = 3 Cost("b") = 4 Near(1, Home) = {Home, "x"} INIT Init NEXT Next'
    (tmp_path / "M.tla").write_text(
        '---- MODULE M ----\nCONSTANTS Cost(_), Near(_, _)\nVARIABLE x\nInit == x = Cost("b")\n'
        "Next == x' = Near(1, CHOOSE h \\in Near(1, x) : TRUE)\n"
        'Sum == <<Cost("a"), Cost("b")>>\n====\n',
        encoding="utf-8",
    )
    module = load_module(tmp_path / "M.tla").main
    found = configured(module, read_configuration(cfg, "M.cfg"), Place("M.cfg", 1, 1, 1, 1)).instance
    assert list(found.initial()) == [(4,)]


def test_a_constant_may_stand_for_another(tmp_path: Path) -> None:
    (tmp_path / "M.tla").write_text(
        "---- MODULE M ----\nCONSTANTS Leader, First\nVARIABLE x\nInit == x = Leader\nNext == x' = x\n====\n",
        encoding="utf-8",
    )
    cfg = read_configuration("CONSTANTS First = First Leader <- First INIT Init NEXT Next", "M.cfg")
    found = configured(load_module(tmp_path / "M.tla").main, cfg, Place("M.cfg", 1, 1, 1, 1)).instance
    assert [repr(x) for (x,) in found.initial()] == ["First"]


@pytest.mark.parametrize(
    ("text", "message", "line"),
    [
        ("CONSTANT N = 3\nM <- \n", "expected a name, found the end", 3),
        ("INIT Init\nINIT Other", "INIT occurs twice", 2),
        ("SPECIFICATION Spec Other", "expected a keyword such as CONSTANTS, found Other", 1),
        ("CONSTANT\nN = {1, 2", "expected , or }, found the end", 2),
        ("\n(* (* *)", "unterminated comment", 2),
        ("INVARIANT A ; B", "unexpected ;", 1),
        ("CONSTANT N = ;", "unexpected ;", 1),
        ("CHECK_DEADLOCK no", "expected TRUE or FALSE, found no", 1),
    ],
)
def test_what_cannot_be_read_is_said_with_its_line(text: str, message: str, line: int) -> None:
    with pytest.raises(DiagnosticError) as raised:
        read_configuration(text, "M.cfg")
    (output,) = raised.value.diagnostics
    assert (output.message, output.annotations[0].place.line) == (message, line)
