"""Counterexamples that something else in the step could hide, found by the quick search of every run."""

import pytest

from tlaverify.explain.refute import refute
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of

TEXT = r"""
---- MODULE Hidden ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS P, none, T
VARIABLES held, at, clock, owner, calls
Apart == /\ held \in [P -> BOOLEAN] /\ at \in [P -> Nat] /\ clock \in Nat
         /\ \A a, b \in P : a # b /\ held[a] /\ held[b] => at[a] # clock \/ at[b] # clock
Tick(p) == ~held[p] /\ clock' = clock + 1 /\ UNCHANGED <<held, at>>
Typed == /\ owner \in [P -> P \cup {none}]
         /\ calls \in [P -> Seq([name : {"lock", "free"}, by : P \cup {none}])]
         /\ \A p \in P : owner[p] # p
Take(p, q) == owner' = [owner EXCEPT ![p] = q] /\ UNCHANGED calls
Low == CHOOSE n \in 3 .. 5 : TRUE
THEOREM ThirdElement == ASSUME Apart, NEW p \in P, Tick(p) PROVE Apart' BY DEF Apart, Tick
THEOREM UnusedStack == ASSUME Typed, NEW p \in P, NEW q \in P, Take(p, q) PROVE Typed' BY DEF Typed, Take
THEOREM OtherChoice == Low = 3 BY DEF Low
THEOREM ChoiceOfSet == ASSUME T = {1, 2, 3} PROVE (CHOOSE m \in T : m > 1) = 2 OBVIOUS
THEOREM KnownPoints == ASSUME NEW f \in [Int -> Int], f[1] = 2, f[5] = 3 PROVE f[2] = 2 OBVIOUS
THEOREM Growing == ASSUME NEW f \in [Nat -> Nat], \A i \in Nat : f[i] <= f[i + 1] PROVE f[0] < f[3] OBVIOUS
THEOREM Updated == ASSUME NEW f \in [Int -> Int], NEW g, g = [f EXCEPT ![2] = 7] PROVE g[3] # 7 OBVIOUS
====
"""
TRUE = r"""
---- MODULE Holds ----
EXTENDS Integers
Low == CHOOSE n \in 3 .. 5 : TRUE
THEOREM Chosen == Low > 2 /\ Low = Low BY DEF Low
THEOREM Kept == ASSUME NEW f \in [Nat -> Nat], \A i \in Nat : f[i] = f[0] PROVE f[3] = f[5] OBVIOUS
THEOREM Same == ASSUME NEW f \in [Int -> Int], NEW g \in [Int -> Int], \A i \in Int : f[i] = g[i] PROVE f = g
                OBVIOUS
THEOREM Ever == ASSUME NEW f \in [Nat -> Nat], \A i \in Nat : f[i] < f[i + 1] PROVE f[1] < f[4] OBVIOUS
====
"""


@pytest.fixture(scope="module")
def steps(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Obligation]:
    folder = tmp_path_factory.mktemp("hidden")
    found = {}
    for name, text in (("Hidden", TEXT), ("Holds", TRUE)):
        (folder / f"{name}.tla").write_text(text.strip() + "\n", encoding="utf-8")
        program = load_module(folder / f"{name}.tla")
        found |= {o.id: o for t in obligations_of(program.main, program) for o in t.obligations}
    return found


@pytest.mark.parametrize(
    "name", ["ThirdElement", "UnusedStack", "OtherChoice", "ChoiceOfSet", "KnownPoints", "Growing", "Updated"]
)
def test_it_is_found_at_once(steps: dict[str, Obligation], name: str) -> None:
    assert refute(steps[f"Hidden!{name}/goal"]) is not None


@pytest.mark.parametrize("name", ["Chosen", "Kept", "Same", "Ever"])
def test_there_is_none_to_what_holds(steps: dict[str, Obligation], name: str) -> None:
    assert refute(steps[f"Holds!{name}/goal"]) is None


def test_the_values_between_known_points_are_reported(steps: dict[str, Obligation]) -> None:
    refutation = refute(steps["Hidden!KnownPoints/goal"])
    assert refutation is not None
    assert "f = [x \\in Int |-> IF x < " in "\n".join(refutation.lines(200))
