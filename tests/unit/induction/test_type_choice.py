"""The candidates for a variable's type, and what replaces one that fails."""

from pathlib import Path

from tlaverify.induction.question.types import TypeCandidates, TypeChoice, TypeFact
from tlaverify.kernel.term import builtin, ref
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.systems.read import read_system

MODULE = r"""---- MODULE M ----
EXTENDS Integers
VARIABLES n, on
Init == n = 0 /\ on = FALSE
Next == n' = n + 1 /\ on' = ~on
Spec == Init /\ [][Next]_<<n, on>>
Stated == n \in 0..3 /\ on \in BOOLEAN
====
"""


def read_candidates(folder: Path) -> TypeCandidates:
    (folder / "M.tla").write_text(MODULE, encoding="utf-8")
    system = read_system(load_module(folder / "M.tla").main)
    return TypeCandidates(system, next(ref(s) for s in system.own if s.name == "Stated"), seen={})


def test_a_variable_gets_ever_weaker_types_and_the_others_keep_theirs(tmp_path: Path) -> None:
    candidates = read_candidates(tmp_path)
    choice = TypeChoice([fact for v in candidates.system.variables for fact in candidates.begin(v)])
    for type_ in ("0..3", "Nat", "Int"):
        assert [*map(show, choice.formulas)] == [rf"n \in {type_}", r"on \in BOOLEAN"]
        choice.replace_false(choice.formulas[:1])
    assert [*map(show, choice.formulas)] == [r"on \in BOOLEAN"]


def test_an_unproved_shape_takes_the_types_of_its_parts_with_it(tmp_path: Path) -> None:
    n, on = read_candidates(tmp_path).system.variables
    shape, part = builtin("DOMAIN", ref(n)), builtin("Head", ref(n))
    choice = TypeChoice([TypeFact(n, shape), TypeFact(n, part, shapes=(shape,)), TypeFact(on, ref(on))])
    choice.replace_unproved([shape])
    assert choice.formulas == [ref(on)]
