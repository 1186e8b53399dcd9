"""Each kind of fold gets its facts as instances of ``Folding.tla``."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.graph.facts.operators import OperatorTheorems
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.language.semantics.load import load_module
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.slow

MODULE = r"""---- MODULE Folded ----
EXTENDS Integers, Sequences, FiniteSets
VARIABLES q, S
Max(a, b) == IF a > b THEN a ELSE b
Front(s) == SubSeq(s, 1, Len(s) - 1)
Any(T) == CHOOSE y \in T : TRUE
RECURSIVE OfHead(_), OfLast(_), OfSet(_), Digits(_, _), Onto(_, _), Doubled(_), Reset(_)
RECURSIVE Sliced(_), Larger(_, _)
OfHead(s) == IF s = <<>> THEN 0 ELSE Max(Head(s), OfHead(Tail(s)))
OfLast(s) == IF Len(s) = 0 THEN 0 ELSE Max(s[Len(s)], OfLast(Front(s)))
OfSet(T) == IF T = {} THEN 0 ELSE Max(Any(T), OfSet(T \ {Any(T)}))
Digits(s, a) == IF s = <<>> THEN a ELSE Digits(Tail(s), 2 * a + Head(s))
Onto(T, a) == IF T = {} THEN a ELSE Onto(T \ {Any(T)}, Max(a, Any(T)))
Doubled(s) == IF s = <<>> THEN <<>> ELSE <<2 * Head(s)>> \o Doubled(Tail(s))
Reset(s) == IF s = <<>> THEN 0 ELSE IF Head(s) > 9 THEN 0 ELSE Max(Head(s), Reset(Tail(s)))
Empty == <<>>
Zero == 0
RECURSIVE Named(_)
Named(s) == IF Len(s) = Zero THEN 0 ELSE Max(s[1], Named(Tail(s)))
Sliced(s) == IF s = Empty THEN 0 ELSE Max(s[1], Sliced(SubSeq(s, 2, Len(s))))
Larger(s, a) ==
  IF Len(s) < 1 THEN a ELSE IF Head(s) > a THEN Larger(Tail(s), Head(s)) ELSE Larger(Tail(s), a)
Init == q = <<>> /\ S = {}
Next == \E n \in 0..3 : Len(q) < 4 /\ q' = Append(q, n) /\ S' = S \cup {n}
Spec == Init /\ [][Next]_<<q, S>>
TypeOK == q \in Seq(Nat) /\ S \in SUBSET Nat
Inv == CALL = CALL
====
"""


def find_proved_facts(call: str, folder: Path, module: str = MODULE) -> str:
    file = folder / "Folded.tla"
    file.write_text(module.replace("CALL", call), encoding="utf-8")
    problem = read_problem(load_module(file).main, "Inv")
    with Prover(Options(jobs=1)) as prover:
        trials = CellTrials(Checker(prover), Workspace(), folder / "Proof.tla", (folder,))
        (facts,) = OperatorTheorems(trials).find(problem, [problem.goal]).values()
    return "" if facts is None else next(u.statement for u in facts.units if u.name.endswith("Facts"))


@pytest.mark.parametrize(
    ("call", "law"),
    [
        ("OfHead(q)", "OfHead(Append(q, e)) = Max(e, OfHead(q))"),
        ("OfLast(q)", "OfLast(q) = Max(Head(q), OfLast(Tail(q)))"),
        ("OfSet(S)", r"OfSet(S \cup {e}) = Max(e, OfSet(S))"),
        ("Digits(q, 0)", "Digits(Append(q, e), 0) = 2 * Digits(q, 0) + e"),
        ("Onto(S, 0)", r"Onto(S \cup {e}, 0) = Max(Onto(S, 0), e)"),
        ("Sliced(q)", "Sliced(Append(q, e)) = Max(e, Sliced(q))"),
        ("Named(q)", "Named(Append(q, e)) = Max(e, Named(q))"),
        ("Larger(q, 0)", "Larger(Append(q, e), 0) ="),
        ("Doubled(q)", "Len(Doubled(q)) <= Len(q)"),
    ],
)
def test_the_law_is_proved(call: str, law: str, tmp_path: Path) -> None:
    assert law in find_proved_facts(call, tmp_path)


def test_a_fold_may_be_called_cardinality(tmp_path: Path) -> None:
    module = MODULE.replace(", FiniteSets", "").replace("OfHead", "Cardinality")
    assert "Cardinality(Append(q, e))" in find_proved_facts("Cardinality(q)", tmp_path, module)


def test_a_law_that_only_fits_the_reachable_states_is_not(tmp_path: Path) -> None:
    facts = find_proved_facts("Reset(q)", tmp_path)
    assert r"Reset(q) \in" in facts and "Append" not in facts
