"""Names in SMT-LIB: no two alike, none that a solver may know, and to be read back."""

import re
from pathlib import Path

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from tlaverify.encodings.encode import STRATEGIES, NotApplicable, encode
from tlaverify.encodings.names import symbol_text
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Answer
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Request
from tlaverify.solvers.schedule.tools import make_engine

NAMES = st.text(st.sampled_from('ab\\%|¦p.@ "'), min_size=1, max_size=5)


@given(NAMES, NAMES)
@example("\\", "%")
@example("|", "¦")
@example("%", "¦p")
@example("@a", "¦@a")
@example("a", "|a|")
def test_different_names_are_written_differently(one: str, two: str) -> None:
    assert (symbol_text(one) == symbol_text(two)) == (one == two)


@given(NAMES)
def test_a_name_is_written_as_no_theory_can(name: str) -> None:
    """Within bars, with what no symbol without bars has, and as SMT-LIB allows."""
    text = symbol_text(name)
    assert text.startswith("|") and text.endswith(":|")
    assert not {"|", "\\"} & set(text[1:-1]) and text[1] not in ".@"


@given(NAMES)
def test_a_name_can_be_read_back(name: str) -> None:
    """So different names have different symbols."""
    read = {"%": "\\", "¦p": "%", "¦b": "|", "¦¦": "¦", "¦.": ".", "¦@": "@"}
    assert re.sub("%|¦.", lambda found: read[found.group()], symbol_text(name)[1:-2]) == name


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("log", "|log:|"), ("x'", "|x':|"), ("I!Op", "|I!Op:|"), ("Op/2", "|Op/2:|"), ('"a b"', '|"a b":|'),
        ("\\o!", "|%o!:|"),
    ],
)  # fmt: skip
def test_the_reader_recognises_the_name(name: str, text: str) -> None:
    assert symbol_text(name) == text


def obligation(folder: Path, statement: str, constants: str = "f, _ %% _, _ || _") -> Obligation:
    body = f"EXTENDS Integers, Sequences\nCONSTANTS {constants}\nTHEOREM Th == {statement}\nOBVIOUS"
    (folder / "M.tla").write_text(f"---- MODULE M ----\n{body}\n====\n", encoding="utf-8")
    program = load_module(folder / "M.tla")
    (theorem,) = obligations_of(program.main, program)
    (made,) = theorem.obligations
    return made


@pytest.mark.slow
@pytest.mark.parametrize("solver", ["z3", "cvc5"])
@pytest.mark.parametrize(
    ("statement", "answer"),
    [
        (r'f["\\"] = f["%"] => "\\" # "%"', Answer.UNSAT),
        (r'f["|"] = 1 /\ f["¦"] = 2 => f["|"] # f["¦"]', Answer.UNSAT),
        (r'{"\\", "%", "|", "¦"} # {"\\", "|"}', Answer.UNSAT),
        (r"(1 %% 2 = 3) /\ (1 || 2 = 4) => (1 %% 2) # (1 || 2)", Answer.UNSAT),
        (r'f["\\"] = f["%"]', Answer.SAT),
    ],
)
def test_solvers_tell_them_apart(statement: str, answer: Answer, solver: str, tmp_path: Path) -> None:
    driver = load_driver(solver)
    engine = make_engine(driver)
    made = obligation(tmp_path, statement)
    for strategy in STRATEGIES:
        try:
            queries = encode(made, strategy)
        except NotApplicable:
            continue
        for query in queries:
            found = engine.ask(Request(query.text, budget=driver.units(1))).answer
            assert found is answer or (answer is Answer.SAT and found is Answer.UNKNOWN), query.text
