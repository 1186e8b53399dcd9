"""Lemmas about records in a set, as lemmas about the set's elements."""

from __future__ import annotations

from pathlib import Path

import pytest

from tlaverify.kernel.term import Term
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.scope import Defined
from tlaverify.search.invariance.of_elements import of_elements

MODULE = r"""---- MODULE Sent ----
EXTENDS Integers
CONSTANTS Node, Value
VARIABLES sent, on
Formula == {}
====
"""


def said(folder: Path, formula: str, always: str = "") -> str:
    (folder / "Sent.tla").write_text(MODULE.format(formula))
    found = load_module(folder / "Sent.tla").main.scope.lookup("Formula")
    assert isinstance(found, Defined)

    def holds(predicate: Term) -> bool:
        return bool(always) and always in show(predicate, 1000)

    return show(of_elements(found.definition.body, holds), 1000)


@pytest.mark.parametrize(
    ("formula", "expected"),
    [
        (
            r'\A n \in Node : [type |-> "a", from |-> n] \in sent => n \in on',
            r'\A m \in sent : m.type = "a" /\ m.from \in Node => m.from \in on',
        ),
        (
            r"\A n \in Node, v \in Value : "
            r"~([from |-> n, val |-> v] \in sent /\ [from |-> n, val |-> 0] \in sent)",
            r"\A m1, m2 \in sent : "
            r"~(m1.from \in Node /\ m1.val \in Value /\ m2.from = m1.from /\ m2.val = 0)",
        ),
        (
            r"\A n, k \in Node : (\E v \in Value : [from |-> n, val |-> v] \in sent) /\ k # n => k \in on",
            r"\A m \in sent, k \in Node : m.from \in Node /\ m.val \in Value /\ k # m.from => k \in on",
        ),
        (r"\A n \in Node : n \in on => [from |-> n] \in sent", ""),
        (r"\A n \in Node, T \in SUBSET sent : [from |-> n] \in T => n \in on", ""),
    ],
)
def test_records_become_elements(tmp_path: Path, formula: str, expected: str) -> None:
    assert said(tmp_path, formula) == (expected or formula)


def test_what_is_true_of_all_elements_is_left_out(tmp_path: Path) -> None:
    formula = r'\A n \in Node, v \in Value : [type |-> "a", from |-> n, val |-> v] \in sent => v = 0'
    assert said(tmp_path, formula, r"m.from \in Node") == (
        r'\A m \in sent : m.type = "a" /\ m.val \in Value => m.val = 0'
    )
