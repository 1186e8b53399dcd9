"""Assumptions that a module leaves unsaid."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show

MODULE = r"""---- MODULE M ----
CONSTANTS Node, Key{more}
VARIABLE owner
TypeOK == owner \in [Key -> Node \cup {"none"}]
Init == owner = [k \in Key |-> "none"]
Next == \E k \in Key, n \in Node : owner[k] = "none" /\ owner' = [owner EXCEPT ![k] = n]
Spec == Init /\ [][Next]_owner
Taken == TRUE
====
"""


TANK = r"""---- MODULE Tank ----
EXTENDS Naturals
CONSTANT Start{more}
VARIABLE water
TypeOK == water \in Nat
Init == water = Start
Next == water' = water + 1
Spec == Init /\ [][Next]_water
====
"""


@pytest.mark.parametrize(
    ("assumed", "expected"), [("", ["Start \\in Nat"]), ("\nASSUME Start \\in 1..3", [])]
)
def test_a_constant_that_a_variable_begins_with(assumed: str, expected: list[str], tmp_path: Path) -> None:
    (tmp_path / "Tank.tla").write_text(TANK.replace("{more}", assumed), encoding="utf-8")
    problem = read_problem(load_module(tmp_path / "Tank.tla").main, "TypeOK")
    assert [show(formula) for formula in guess_assumptions(problem)] == expected


@pytest.mark.parametrize(
    ("assumed", "expected"), [("", ['"none" \\notin Node']), ('\nASSUME "none" \\notin Node', [])]
)
def test_a_value_beside_a_declared_set(assumed: str, expected: list[str], tmp_path: Path) -> None:
    (tmp_path / "M.tla").write_text(MODULE.replace("{more}", assumed), encoding="utf-8")
    problem = read_problem(load_module(tmp_path / "M.tla").main, "Taken")
    assert [show(formula) for formula in guess_assumptions(problem)] == expected


def test_nothing_is_assumed_of_a_numeral(tmp_path: Path) -> None:
    module = TANK.replace("Naturals", "Integers").replace("water \\in Nat", "water \\in Nat \\cup {-1}")
    (tmp_path / "Tank.tla").write_text(module.replace("{more}", "\nASSUME Start \\in Nat"), encoding="utf-8")
    assert guess_assumptions(read_problem(load_module(tmp_path / "Tank.tla").main, "TypeOK")) == []
