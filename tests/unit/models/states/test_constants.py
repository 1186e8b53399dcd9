"""Constants for small instances, from what the module says of them."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import read_system

Small = Callable[..., tuple[Instance, ...]]


@pytest.fixture
def small(tmp_path: Path) -> Small:
    def make(body: str, size: int) -> tuple[Instance, ...]:
        path = tmp_path / "M.tla"
        path.write_text(f"---- MODULE M ----\n{body}\n====\n", encoding="utf-8")
        return small_instances(read_system(load_module(path).main), size)

    return make


def shown(instance: Instance) -> dict[str, str]:
    return {s.name: to_text(v) for s, v in instance.constants.items()}


VOTES = """EXTENDS Naturals, FiniteSets
CONSTANTS Node, Quorum, Value, None
ASSUME /\\ Quorum \\subseteq SUBSET Node
       /\\ MEET
ASSUME None \\notin Value
VARIABLES vote
Init == vote = [n \\in Node |-> None]
Next == \\E n \\in Node, v \\in Value : vote[n] = None /\\ vote' = [vote EXCEPT ![n] = v]
Chosen(v) == \\E Q \\in Quorum : \\A n \\in Q : vote[n] = v
"""


def test_quorums_are_the_largest_families_that_the_assumptions_allow(small: Small) -> None:
    majorities, centred = small(VOTES.replace("MEET", "\\A P, Q \\in Quorum : P \\cap Q # {}"), 3)
    assert shown(majorities) == {
        "Node": "{n1, n2, n3}",
        "Quorum": "{{n1, n2}, {n1, n3}, {n2, n3}, {n1, n2, n3}}",
        "Value": "{v1, v2, v3}",
        "None": "None",
    }
    assert shown(centred)["Quorum"] == "{{n1}, {n1, n2}, {n1, n3}, {n1, n2, n3}}"
    assert len(majorities.explore(1000).states) == 64


def test_what_is_left_unsaid_shows(small: Small) -> None:
    """Nothing says that quorums meet."""
    every, _ = small(VOTES.replace("MEET", "TRUE"), 2)
    assert shown(every)["Quorum"] == "{{}, {n1}, {n2}, {n1, n2}}"


def test_numbers_elements_functions_and_relations(small: Small) -> None:
    (instance,) = small(
        """EXTENDS Naturals
CONSTANTS N, T, Root, Proc, Id, Edge, Fast
ASSUME N \\in Nat /\\ T \\in Nat /\\ N > 3 * T
ASSUME Edge \\subseteq Proc \\X Proc /\\ (\\A p \\in Proc : <<p, p>> \\notin Edge)
ASSUME Id \\in [Proc -> Nat] /\\ \\A p, q \\in Proc : Id[p] = Id[q] => p = q
ASSUME Fast \\in BOOLEAN
VARIABLE at
Init == at = Root
Next == \\E p \\in Proc : <<at, p>> \\in Edge /\\ Id[at] < Id[p] + T /\\ (Fast => N > 1) /\\ at' = p
""",
        3,
    )
    values = shown(instance)
    assert (values["N"], values["T"], values["Fast"]) == ("4", "1", "TRUE")
    assert values["Root"] in values["Proc"] == "{p1, p2, p3}"
    assert values["Edge"].count("<<") == 6
    assert values["Id"] == "(p1 :> 1 @@ p2 :> 2 @@ p3 :> 3)"


@pytest.mark.parametrize(
    ("names", "domain"),
    [
        ("1 .. N", "Id \\in Seq(Nat) /\\ Len(Id) = N"),
        ("1 .. N", "Id \\in [Node -> Nat]"),
        ("0 .. N - 1", "Id \\in [Node -> Nat]"),
    ],
)
def test_one_number_for_each_of_n_processes(small: Small, names: str, domain: str) -> None:
    """As in every ring election."""
    body = f"""EXTENDS Naturals, Sequences
CONSTANTS N, Id
Node == {names}
ASSUME N \\in Nat /\\ N > 0 /\\ {domain} /\\ \\A m, n \\in Node : m # n => Id[m] # Id[n]
VARIABLE x
Init == x \\in Node
Next == x' \\in Node /\\ Id[x'] > Id[x]"""
    (instance,) = small(body, 3)
    assert shown(instance)["N"] == "3"
    assert len(instance.explore(100).states) == 3


def test_infinite_sets_are_tried_in_part(small: Small) -> None:
    (instance,) = small(
        b"EXTENDS Naturals, Sequences\\nCONSTANT D\\nVARIABLES q, n\\nInit == q \\\\in Seq(D) /\\\\ n = 0\\n"
        b"Next == n = 0 /\\\\ n' \\\\in Nat /\\\\ UNCHANGED q\\n".decode("unicode_escape"), 2,
    )  # fmt: skip
    reached = instance.explore(100)
    assert reached.complete and reached.cut
    assert len(reached.states) == 7 + 7


def test_a_value_for_none_among_numbers_and_records_is_neither(small: Small) -> None:
    """It marks a missing number and a missing record."""
    (instance,) = small(
        """EXTENDS Naturals
CONSTANT Nil
VARIABLES term, value
Init == term = Nil /\\ value = Nil
Next == \\/ term = Nil /\\ term' = 1 /\\ value' = [size |-> 3]
        \\/ term # Nil /\\ term < 2 /\\ value.size = 3 /\\ term' = term + 1 /\\ value' = value
""".replace("\\\\", "\\"), 2,
    )  # fmt: skip
    assert shown(instance) == {"Nil": "Nil"}
    assert len(instance.explore(10).states) == 3


def test_constants_for_which_there_are_no_values(small: Small) -> None:
    system = "VARIABLE x\nInit == x = N\nNext == x' = x\n"
    with pytest.raises(NotExplored, match="no small values for N satisfy the ASSUMEs"):
        small(f"EXTENDS Naturals\nCONSTANT N\nASSUME N \\in Nat /\\ N > N\n{system}", 2)


ASSUMED = """EXTENDS Naturals, FiniteSets
CONSTANT C
ASSUME {assumed}
VARIABLE x
Init == x = 0
Next == x' = 1"""


@pytest.mark.parametrize(
    ("assumed", "value"),
    [
        ('C = "fast"', '"fast"'),
        ('C \\in {"slow", "fast"}', '"fast"'),
        ("C \\in 10..20", "10"),
        ("C > 9", "10"),
        ("C = 100", "100"),
        ('C = {"a", "b"}', '{"a", "b"}'),
        ('C \\subseteq {"a", "b"} /\\ C # {}', '{"a", "b"}'),
        ("C = [a |-> 1]", "[a |-> 1]"),
        ("C \\in SUBSET (1..9) /\\ Cardinality(C) = 4", "{1, 2, 3, 4}"),
        ("IsFiniteSet(C) /\\ Cardinality(C) = 5", "{C_1, C_2, C_3, C_4, C_5}"),
    ],
)
def test_values_that_the_assumptions_name(small: Small, assumed: str, value: str) -> None:
    (instance,) = small(ASSUMED.replace("{assumed}", assumed), 2)
    assert shown(instance) == {"C": value}


def test_elements_that_stand_beside_numbers_are_no_numbers(small: Small) -> None:
    """A guest is in a room or on floor 1 or 2."""
    (instance,) = small(
        "CONSTANTS Guest, Room\nVARIABLE at\nInit == at \\in [Guest -> {1, 2}]\n"
        "Next == \\E g \\in Guest, r \\in Room : at' = [at EXCEPT ![g] = r]", 2,
    )  # fmt: skip
    assert shown(instance) == {"Guest": "{g1, g2}", "Room": "{r1, r2}"}


@pytest.mark.parametrize("step", ["\\in BOOLEAN", "= [now |-> 1, old |-> None]", "= {None}", "= <<None>>"])
def test_a_constant_that_is_only_compared_is_a_value_of_its_own(small: Small, step: str) -> None:
    (instance,) = small(
        f"CONSTANT None\nVARIABLE answer\nInit == answer = None\nNext == answer = None /\\ answer' {step}", 2
    )
    assert shown(instance) == {"None": "None"}


def test_a_choice_of_many_constants_ends(small: Small) -> None:
    names = [f"S{i}" for i in range(1, 11)]
    chosen, job = ", ".join(f"x{n} \\in {n}" for n in names), ", ".join(f"x{n}" for n in names)
    (instance,) = small(
        f"CONSTANTS None, {', '.join(names)}\nVARIABLE job\nInit == job = None\n"
        f"Next == \\E {chosen} : job = None /\\ job' = [now |-> <<{job}>>, before |-> None]", 2,
    )  # fmt: skip
    assert shown(instance)["None"] == "None"


def test_elements_that_a_variable_has_beside_sets_of_them(small: Small) -> None:
    (instance,) = small(
        "CONSTANT Node\nVARIABLE x\nInit == x \\in Node\n"
        "Rest(n) == x \\notin Node /\\ n \\in x /\\ x' = x \\ {n}\n"
        "Next == \\E n \\in Node : x' = n \\/ x' = Node \\ {n} \\/ Rest(n)", 2,
    )  # fmt: skip
    assert shown(instance) == {"Node": "{n1, n2}"}


def test_functions_of_the_elements_of_two_sets(small: Small) -> None:
    (instance,) = small(
        "CONSTANTS Reader, Writer, Door, Own\nASSUME \\A p \\in Reader \\cup Writer : Own[p] \\in Door\n"
        "VARIABLE open\nInit == open = {}\n"
        "Next == \\E p \\in Reader \\cup Writer : Own[p] \\notin open /\\ open' = open \\cup {Own[p]}", 2,
    )  # fmt: skip
    assert shown(instance)["Own"] == "(r1 :> d1 @@ r2 :> d2 @@ w1 :> d1 @@ w2 :> d2)"


def test_two_families_of_quorums_that_meet_each_other(small: Small) -> None:
    (instance, *_) = small(
        "CONSTANTS Node, Read, Write\nASSUME Read \\subseteq SUBSET Node /\\ Write \\subseteq SUBSET Node\n"
        "ASSUME \\A R \\in Read, W \\in Write : R \\cap W # {}\nVARIABLE up\nInit == up = {}\n"
        "Next == \\E n \\in Node : up' = up \\cup {n} /\\ \\E Q \\in Read \\cup Write : Q # up", 3,
    )  # fmt: skip
    values = shown(instance)
    assert values["Read"] == values["Write"] == "{{n1, n2}, {n1, n3}, {n2, n3}, {n1, n2, n3}}"


def test_an_operator_gets_a_plain_meaning(small: Small) -> None:
    (instance,) = small(
        "EXTENDS Naturals\nCONSTANTS Node, Ok(_), Weight(_)\nVARIABLE on\nInit == on = {}\n"
        "Next == \\E n \\in Node : Ok(n) /\\ Weight(n) > 0 /\\ on' = on \\cup {n}", 2,
    )  # fmt: skip
    assert len(instance.explore(100).states) == 4


TWICE = "RECURSIVE F(_) F(n) == IF n = 0 THEN 1 ELSE F(n - 1) + F(n - 1)"


@pytest.mark.parametrize("step", [f"{TWICE}\nNext == x' = F(x)", f"Next == LET {TWICE} IN x' = F(x)"])
def test_a_long_recursion_counts_against_the_limit_of_a_sample(small: Small, step: str) -> None:
    (instance,) = small(f"EXTENDS Naturals\nVARIABLE x\nInit == x = 20\n{step}", 2)
    reached = instance.explore(2)
    assert len(reached.states) == 1 and not reached.complete
