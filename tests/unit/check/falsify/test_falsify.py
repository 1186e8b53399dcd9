"""The test of a statement finds false ones, and never calls a true or an undetermined one false."""

from pathlib import Path

import pytest

from tlaverify.check.falsify.claim import split_theorem, theorems_in
from tlaverify.check.falsify.search import SearchOutcome, falsify_claim
from tlaverify.check.session.second_opinion.testing import GATE_STEPS
from tlaverify.language.semantics.load import load_module

MODULE = r"""---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANT N, Proc
ASSUME N \in Nat /\ N > 1
VARIABLES x, y
Tick == x' = (x + 1) % 7 /\ UNCHANGED y
Flip == x = 3 /\ y' = 1 - y /\ UNCHANGED x
Spec == x = 0 /\ y = 0 /\ [][Tick \/ Flip]_<<x, y>>
Take(p) == p \notin x /\ x' = x \cup {p} /\ y' = [y EXCEPT ![p] = @ + 1]
Takers == x = {} /\ y = [p \in Proc |-> 0] /\ [][\E p \in Proc : Take(p)]_<<x, y>>
RECURSIVE Endless(_)
Endless(n) == Endless(n)
---- MODULE Inner ----
VARIABLES u, v
Up == u' = u + 1
Apart == ENABLED (u' = 0 /\ v' = 1)
====
I == INSTANCE Inner WITH u <- x + 1, v <- x + 1
THEOREM """

# Each false statement has a true twin.
TWINS = [
    ("N > 2", "N > 1"),
    (r"Proc # {}", r"Proc \subseteq Proc \cup {}"),
    ("x' = x", "UNCHANGED x => x' = x"),
    (r"ASSUME NEW n \in Nat PROVE n * n > n", r"ASSUME NEW n \in Nat PROVE n * n >= n"),
    (r"\A s, t \in Seq({1, 2}) : s \o t = t \o s", r"\A s \in Seq({1, 2}) : s \o <<>> = s"),
    (r"\A S \in SUBSET Nat : Cardinality(S) < 2", r"\A S \in SUBSET (1..2) : Cardinality(S) < 3"),
    ("ASSUME NEW P(_), P(0) PROVE P(1)", "ASSUME NEW P(_), NEW c, P(c), c = 1 PROVE P(1)"),
    ("ASSUME NEW VARIABLE z, z = 0 PROVE [](z = 0)", "ASSUME NEW CONSTANT z, z = 0 PROVE [](z = 0)"),
    ("ASSUME NEW STATE F(_) PROVE F(0)' = F(0)", "ASSUME NEW F(_) PROVE F(0)' = F(0)"),
    ("ASSUME NEW ACTION A PROVE ENABLED A => A", "ASSUME NEW ACTION A PROVE A => ENABLED A"),
    ("ASSUME NEW TEMPORAL F PROVE []<>F => <>[]F", "ASSUME NEW TEMPORAL F PROVE <>[]F => []<>F"),
    (
        r"ASSUME NEW P(_), ASSUME NEW n \in {0, 1} PROVE P(n) PROVE P(2)",
        r"ASSUME NEW P(_), ASSUME NEW n \in {0, 1} PROVE P(n) PROVE P(1)",
    ),
    ("~[](x = 0)", "[](x = 0) => x = 0"),
    ("Spec => [](x < 6)", "Spec => [](x < 7)"),
    (r"Spec => [](y = 1 => x # 5)", r"Spec => [](y \in {0, 1})"),
    (r"Takers => [](Cardinality(x) < 2)", r"Takers => [](\A p \in x : y[p] = 1)"),
    (r"Spec /\ WF_x(Tick) => [](x < 6)", r"Spec /\ WF_x(Tick) => (x = 1 ~> x = 2)"),
    (r"Spec /\ WF_x(Tick) /\ WF_y(Flip) => <>(y = 1)", r"Spec /\ WF_x(Tick) /\ SF_y(Flip) => <>(y = 1)"),
    ("ENABLED Flip", "x = 3 /\\ y = 0 => ENABLED Flip"),
    ("~ENABLED (~(x = 0)')", "ENABLED (~(x = 0)')"),
    (r"x \in Nat /\ I!Up => x' = x", r"x \in Nat /\ x' = x + 1 => I!Up"),
    ("~I!Apart", "I!Apart"),
]
UNDETERMINED = [
    '1 = "a"',
    "<<1>>[2] = 0",
    "Endless(0)",
    "ENABLED Endless(0)",
    r"\EE z : z = x",
    "ASSUME ASSUME NEW P(_) PROVE P(0) PROVE x = 0",
    r"ASSUME \A f \in [Nat -> Nat] : \E n \in Nat : f[n] > 2 * f[n + 1] + 7 PROVE FALSE",
]


def outcome_of(text: str, folder: Path) -> SearchOutcome:
    """The outcome for the last theorem of a module."""
    (folder / "M.tla").write_text(f"{text}\n====\n", encoding="utf-8")
    *_, theorem = theorems_in(load_module(folder / "M.tla").main)
    return falsify_claim(split_theorem(theorem), GATE_STEPS)


@pytest.mark.parametrize(("false", "true"), TWINS)
def test_a_false_statement_fails_and_its_twin_passes(false: str, true: str, tmp_path: Path) -> None:
    assert outcome_of(MODULE + false, tmp_path).counterexample is not None
    assert outcome_of(MODULE + true, tmp_path) == SearchOutcome(tested=True)


@pytest.mark.parametrize("statement", UNDETERMINED)
def test_what_cannot_be_evaluated_is_not_tested(statement: str, tmp_path: Path) -> None:
    assert outcome_of(MODULE + statement, tmp_path) == SearchOutcome(tested=False)


@pytest.mark.parametrize(
    "statement",
    [
        r"(CHOOSE n \in Int : n \in {-1, 0}) = (CHOOSE n \in {-1, 0} : TRUE)",
        r"x = 2 /\ [][x' = x * x]_x => [](x > 1)",
        r"x = <<>> /\ [][x' = <<x, x>>]_x => [](Len(x) < 3)",
    ],
)
def test_choices_and_growing_values_cause_no_alarm(statement: str, tmp_path: Path) -> None:
    assert outcome_of(MODULE + statement, tmp_path).counterexample is None


def test_only_the_assumptions_in_scope_count(tmp_path: Path) -> None:
    head = "---- MODULE M ----\nCONSTANT c\n"
    nested = "---- MODULE Inner ----\nTHEOREM c = 1\n===="
    assert outcome_of(f"{head}AXIOM c = 1\n{nested}", tmp_path) == SearchOutcome(tested=True)
    assert outcome_of(f"{head}{nested}\nAXIOM c = 1", tmp_path).counterexample is not None
    undecided = outcome_of(f'{head}AXIOM 1 = "a"\nTHEOREM FALSE', tmp_path)
    assert not undecided.tested and undecided.counterexample is None
