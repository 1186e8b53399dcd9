"""Lemmas name terms instead of the bound numbers that stand for them."""

from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.scope import Defined
from tlaverify.search.infer.clauses.without_numbers import eliminate_numbers

ALL = r"\A i \in Nat : "


def said(folder: Path, body: str, holds: bool = True) -> str:
    text = f"---- MODULE M ----\nEXTENDS Naturals\nVARIABLES x, y, S\nFormula == {ALL}{body}\n====\n"
    (folder / "M.tla").write_text(text, encoding="utf-8")
    found = load_module(folder / "M.tla").main.scope.lookup("Formula")
    assert isinstance(found, Defined)
    return show(eliminate_numbers(found.definition.body, lambda _: holds), 1000)


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (r"x = i => i \in S", r"x \in S"),
        ("i <= x => i <= y", "x <= y"),
        ("x <= i => y <= i", "y <= x"),
        (r"S # {} => x <= i \/ i <= y", "S # {} => x <= y + 1"),
        (r"~((\A s \in S : s <= i) /\ i < x)", r"~(\A s \in S : s < x)"),
        (r"(\A s \in S : s <= i) => x <= i", r"~(\A s \in S : s < x)"),
        (r"~(y < i /\ 1 \in DOMAIN x /\ x[1] = i)", r"~(1 \in DOMAIN x /\ y < x[1])"),
    ],
)
def test_the_number_is_replaced(tmp_path: Path, body: str, expected: str) -> None:
    assert said(tmp_path, body) == expected


@pytest.mark.parametrize("body", [r"i <= x => i \in S", "i <= x => y <= i", r"x[i] = i => i \in S"])
def test_a_lemma_gets_no_weaker(tmp_path: Path, body: str) -> None:
    assert said(tmp_path, body) == ALL + body


def test_a_lemma_stays_true(tmp_path: Path) -> None:
    assert said(tmp_path, r"x = i => i \in S", holds=False) == ALL + r"x = i => i \in S"
