"""Infinite sets in guards, values and invariants: what was listed in part decides nothing."""

from collections.abc import Callable

import pytest
from configured_instances import Configured

from tlaverify.kernel.term import ref
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.states.problems import NotExplored

Listed = Callable[..., Configured]

COUNTER = """EXTENDS Integers, FiniteSets
VARIABLE x
Init == x = 0
Next == x < 8 /\\ x' = x + 2
Spec == Init /\\ [][Next]_x
Half(n) == CHOOSE k \\in Nat : n = 2 * k
P == """


@pytest.mark.parametrize(
    ("formula", "values"),
    [
        (r"x \in {2 * k : k \in Nat}", [True] * 5),
        (r"x \in {3 * k : k \in Nat}", [True, False, False, True, False]),
        (r"x + 100 \in {n \in Nat : n > 103}", [False, False, True, True, True]),
        (r"\E n \in Nat : n > x", [True] * 5),
        (r"\E n \in Nat : n > 6 /\ n < x", [False, False, False, False, True]),
        (r"{n \in Nat : n <= x} = 0..x", [True] * 5),
        (r"Int # Nat", [True] * 5),
        (r"\A S \in SUBSET {2, 4} : \E n \in Nat : n > x /\ n \notin S", [True] * 5),
        (r"Cardinality({n \in Int : n * n <= x}) = 5", [False, False, True, True, True]),
        (r"LET N == Nat IN \A n \in N : n + x >= x", [True] * 5),
        (r"LET N == Nat more(n) == n > x IN \E n \in N : more(n)", [True] * 5),
        (r"Half(x) = x \div 2", [True] * 5),
        (r"\A n \in Nat : \E k \in Nat : k > n", [True] * 5),
        (r"\E n \in Nat : \A k \in Nat : k <= n", [False] * 5),
        (r"\E n \in Int : \A k \in Nat : n < k", [True] * 5),
        (r"\A n \in Nat : \E k, m \in Nat : n < k /\ k < m /\ ~ \E j \in Nat : k < j /\ j < m", [True] * 5),
        (r"\E a, b, c \in Nat : 2 < a /\ a < b /\ b < c /\ c < x", [False, False, False, True, True]),
        (r"\E n \in Nat : <<n, 5>> \in {<<x, 5>>} \X {5} \/ <<n, 5>> \in {<<x, 5>>}", [True] * 5),
        (r"\E n \in Nat : n \in DOMAIN <<7, 7, 7>> /\ n > 2 /\ [i \in {n} |-> 1][n] = 1", [True] * 5),
        (r"ENABLED (\E n \in {k \in Nat : k <= x} : x' = n)", [True] * 5),
    ],
)
def test_formulas(listed: Listed, formula: str, values: list[bool]) -> None:
    instance = listed(COUNTER + formula).instance
    (symbol,) = [s for s in instance.system.definitions if s.name == "P"]
    holds = instance.predicate(ref(symbol))
    assert [instance.call(holds, state) for state in instance.explore(10).states] == values


def test_guards_and_values(listed: Listed) -> None:
    module = """EXTENDS Naturals
VARIABLES x, s
Init == x = 0 /\\ s = {}
Next == x < 9 /\\ (\\E k \\in Nat : x = 3 * k) /\\ x' = x + 3 /\\ s' = {n \\in Nat : n * n <= x}
Spec == Init /\\ [][Next]_<<x, s>>"""
    states = listed(module).instance.explore(10).states
    assert states == [(0, frozenset()), (3, frozenset({0})), (6, frozenset({0, 1})), (9, frozenset(range(3)))]


def test_a_search_goes_through_a_part_and_says_so(listed: Listed) -> None:
    module = COUNTER.replace("x' = x + 2", r"x' \in {n + 1 : n \in Nat} /\ x' > x")
    instance = listed(module + "TRUE").instance
    with pytest.raises(NotExplored, match="infinite"):
        instance.explore(10)
    instance.reach = Reach(range(3), 2)
    again = type(instance)(instance.system, {}, reach=Reach(range(3), 2)).explore(10)
    assert again.cut and {s[0] for s in again.states} == {0, 1, 2, 3}


def test_undecided_quantifier_over_nat_raises_not_explored(listed: Listed) -> None:
    instance = listed(COUNTER + r"\A n \in Nat : (n * n + n + x) % 2 = 0").instance
    (symbol,) = [s for s in instance.system.definitions if s.name == "P"]
    with pytest.raises(NotExplored, match="quantifier ranges over Nat"):
        instance.call(instance.predicate(ref(symbol)), (0,))
