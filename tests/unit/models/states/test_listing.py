# ruff: noqa: E501 (the cases read better in long lines)
"""The states that a specification allows, however it is written."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from configured_instances import Configured

from tlaverify.kernel.term import ref
from tlaverify.models.evaluate.values import FALSE, TRUE, Function, Model
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import search_instance

Listed = Callable[..., Configured]
HEAD = "EXTENDS Integers, Sequences, FiniteSets, TLC, Bags\nVARIABLES x, y\nvars == <<x, y>>\n"

# Each: what comes before, Next, and the pairs <<x, y>> that are reachable from <<0, 0>>.
STEPS = [
    ("", "x' = x + 1 /\\ x < 2 /\\ y' = y", {(0, 0), (1, 0), (2, 0)}),
    ("", "y' = x' + 1 /\\ x' \\in {3, 4}", {(0, 0), (3, 4), (4, 5)}),
    ("", "x' > 3 /\\ x' \\in 1..5 /\\ 7 = y'", {(0, 0), (4, 7), (5, 7)}),
    ("", "<<x', y'>> = <<1, 2>>", {(0, 0), (1, 2)}),
    ("", "vars' = <<1, 2>>", {(0, 0), (1, 2)}),
    ("", "x' \\subseteq {1} /\\ y' = Cardinality(x')", {(0, 0), (frozenset(), 0), (frozenset({1}), 1)}),
    ("", "IF x = 0 THEN x' = 1 /\\ y' = 5 ELSE y' = 6 /\\ x' = x", {(0, 0), (1, 5), (1, 6)}),
    ("", "UNCHANGED y /\\ CASE x = 0 -> x' = 1 [] x = 1 -> x' = 2 [] OTHER -> x' = x", {(0, 0), (1, 0), (2, 0)}),
    ("", "(x' = 1 \\/ x' = 2) /\\ (y' = 3 \\/ y' = x')", {(0, 0), (1, 3), (1, 1), (2, 3), (2, 2)}),
    ("A(n) == x' = n", "(\\E n \\in {1, 2} : A(n)) /\\ y' = x", {(0, 0), *((a, b) for a in (1, 2) for b in (0, 1, 2))}),
    ("A(n) == x' = n /\\ y' = 1", "(x > 0 /\\ \\E n \\in {4 \\div x} : A(n)) \\/ (x = 0 /\\ x' = 2 /\\ y' = 0)",
     {(0, 0), (2, 0), (2, 1)}),
    ("", "\\E <<a, b>> \\in {<<1, 2>>, <<3, 4>>} : x' = a /\\ y' = b", {(0, 0), (1, 2), (3, 4)}),
    ("", "LET z == x + 1 IN x' = z /\\ z < 3 /\\ y' = IF z = 1 THEN 0 ELSE Head(<<z>>)", {(0, 0), (1, 0), (2, 2)}),
    ("", "LET go(n) == x' = n /\\ y' = 2 * n IN go(1) \\/ go(2)", {(0, 0), (1, 2), (2, 4)}),
    ("", "[x' = 1 /\\ y' = 2]_vars", {(0, 0), (1, 2)}),
    ("", "<<x' \\in {0, 1} /\\ y' = 0>>_vars /\\ x = 0", {(0, 0), (1, 0)}),
    ("", "\\A i \\in {1, 2} : (i = 1 => x' = 1) /\\ (i = 2 => y' = 4)", {(0, 0), (1, 4)}),
    ("", "\\A i \\in {1} : x' = i /\\ y' = i", {(0, 0), (1, 1)}),
    ("Put(v, e) == v' = e", "Put(x, 1) /\\ Put(y, 2)", {(0, 0), (1, 2)}),
    ("", "x' = 1 /\\ y' = x' /\\ ENABLED (x' = x + 1 /\\ x < 1)", {(0, 0), (1, 1)}),
    ("RECURSIVE Sum(_)\nSum(S) == IF S = {} THEN 0 ELSE LET a == CHOOSE a \\in S : TRUE IN a + Sum(S \\ {a})",
     "x' = Sum({1, 2, 3}) /\\ y' = Print(<<x>>, 1)", {(0, 0), (6, 1)}),
    ("", "x' = (CHOOSE s \\in SUBSET {1, 2} : 2 \\in s) /\\ y' = (CHOOSE f \\in [{1} -> SUBSET {1}] : TRUE)[1]",
     {(0, 0), (frozenset({2}), frozenset())}),
    ("f[n \\in Nat] == IF n = 0 THEN 1 ELSE n * f[n - 1]", "x' = f[5] /\\ y' = [n \\in 1..2 |-> f[n]]",
     {(0, 0), (120, (1, 2))}),
    ("", "x' = [a |-> TRUE, b |-> {}] /\\ y' = ([1..1 -> {FALSE}] \\cup {<<>>})",
     {(0, 0), (Function(a=TRUE, b=frozenset()), frozenset({(), (FALSE,)}))}),
    ("", "y = 0 /\\ y' = 1 /\\ x' \\in {s \\in SUBSET (1..40) : s # {} /\\ 39 = Cardinality(s) /\\ 2 \\notin s}",
     {(0, 0), (frozenset({1, *range(3, 41)}), 1)}),
    ("", "x' = SetToBag({7}) (+) SetToBag({7}) /\\ y' = BagCardinality(x')", {(0, 0), (Function({7: 2}), 2)}),
    ("", "x' = [i \\in {0, 1} |-> i] /\\ y' = [[x' EXCEPT ![0] = @ + 5, ![1] = @ + x'[0]] EXCEPT ![0] = @ + 1]",
     {(0, 0), (Function({0: 0, 1: 1}), Function({0: 6, 1: 1}))}),
]  # fmt: skip


@pytest.mark.parametrize(("before", "action", "expected"), STEPS, ids=[s[1] for s in STEPS])
def test_reachable_states(
    listed: Listed, before: str, action: str, expected: set[tuple[object, object]] | None
) -> None:
    module = f"{HEAD}{before}\nInit == x = 0 /\\ y = 0\nNext == {action}\nSpec == Init /\\ [][Next]_vars"
    if expected is None:
        with pytest.raises(NotExplored):
            listed(module).instance.explore(100)
        return
    reached = listed(module).instance.explore(100)
    assert reached.complete
    assert set(reached.states) == expected


def test_initial_states_in_any_order_of_conjuncts(listed: Listed) -> None:
    module = HEAD + "Init == y = x + 1 /\\ x \\in {1, 2} /\\ x # 2\nNext == UNCHANGED vars\n"
    assert list(listed(module).instance.initial()) == [(1, 2)]


def test_many_disjunctions_in_turn(listed: Listed) -> None:
    """The text of what follows them must not double with each."""
    choices = "\n".join(f"  /\\ (v{i} = 0 /\\ v{i}' = 0) \\/ (v{i} = 1 /\\ v{i}' = {i})" for i in range(24))
    names = ", ".join(f"v{i}" for i in range(24))
    zero = " /\\ ".join(f"v{i} = 0" for i in range(24))
    module = f"EXTENDS Naturals\nVARIABLES {names}\nInit == {zero}\nNext ==\n{choices}\n"
    assert len(listed(module).instance.explore(10).states) == 1


@pytest.mark.parametrize(
    ("action", "why", "line"),
    [
        ("x' = 1", "nothing gives y' a value", 6),
        ("x' = 1 /\\ y' \\in Nat", "infinite", 7),
        ("x' = 1\n  /\\ y' = <<1>>[x']\n  /\\ y' = Head(<<>>)", "Head(<<>>)", 9),
        ("x' = 1 /\\ y' = x + \"a\"", 'x + "a"', 7),
        ("x' > 1 /\\ y' = 0", "`1 < x'`", 7),
        ("x' = JavaTime /\\ y' = 0", "depends on the run", 7),
        ("x' = <<1>> /\\ y' = (LET r == x' IN r.a)", "operator to values of the wrong kind", 7),
    ],
)
def test_what_cannot_be_listed_is_reported_with_its_line(
    listed: Listed, action: str, why: str, line: int
) -> None:
    module = f"{HEAD}Init == x = 0 /\\ y = 0\nNext ==\n  {action}\nSpec == Init /\\ [][Next]_vars"
    with pytest.raises(NotExplored) as refused:
        listed(module).instance.explore(10)
    assert why in refused.value.reason and "tuple" not in refused.value.reason
    assert refused.value.place is not None and refused.value.place.line == line


def test_a_step_that_never_happens_may_leave_a_variable_open(listed: Listed) -> None:
    """TLC complains of a variable without a value when it comes to such a step, and not before."""
    module = f"{HEAD}Init == x = 0 /\\ y = 0\nNext == x' = 1 - x /\\ (IF x < 2 THEN y' = x ELSE y = 0)\n"
    assert set(listed(module).instance.explore(10).states) == {(0, 0), (1, 0), (0, 1)}


def test_actions_that_are_defined_by_recursion(listed: Listed) -> None:
    """Each call may take an element or leave it; the last one says what becomes of the variables."""
    module = (
        HEAD
        + """RECURSIVE Pick(_, _)
Pick(n, sum) == IF n = 0 THEN x' = sum /\\ y' = y + 1
                ELSE Pick(n - 1, sum) \\/ Pick(n - 1, sum + n)
Init == x = 0 /\\ y = 0
Next == y = 0 /\\ Pick(3, 0)
""".replace("\\\\", "\\")
    )
    assert {s[0] for s in listed(module).instance.explore(100).states if s[1] == 1} == set(range(7))


def test_case_takes_its_first_arm_that_applies(listed: Listed) -> None:
    """As in TLC: the test of the second arm has no value where the first one applies."""
    module = (
        HEAD
        + """Init == x = 0 /\\ y = <<3, 4>>
Next == CASE x = Len(y) -> x' = 0 /\\ y' = <<>> [] y[x + 1] > 0 -> x' = x + 1 /\\ y' = y [] OTHER -> FALSE
"""
    )
    reached = listed(module).instance.explore(100)
    assert reached.complete and set(reached.states) == {(0, (3, 4)), (1, (3, 4)), (2, (3, 4)), (0, ())}


def test_a_violation_that_depends_on_the_order_of_arms_says_so(listed: Listed) -> None:
    """TLA+ does not say which of the two arms counts."""
    module = (
        f"{HEAD}Init == x = 0 /\\ y = 0\nNext == y' = y /\\ x' = CASE x < 2 -> 1 [] x < 3 -> 2\nP == x # 1\n"
    )
    found = listed(module)
    goal = ref(found.instance.system.module.scope.names["P"].definition.symbol)
    search = search_instance(goal, found.instance, 100)
    assert search.trace is None and search.doubtful is not None
    assert search.doubtful.given == ("CASE takes the first of its arms that apply",)


def test_a_violation_that_depends_on_the_order_of_arguments_in_tlc_says_so(listed: Listed) -> None:
    """By its definition, FoldBag gives the element first."""
    module = """EXTENDS Naturals, Sequences, Bags, BagsExt
VARIABLES bag, all
Init == bag = EmptyBag /\\ all = <<>>
Next == /\\ BagCardinality(bag) < 2 /\\ bag' = bag (+) SetToBag({3})
        /\\ all' = FoldBag(LAMBDA found, e : Append(found, e), <<>>, bag')
P == Len(all) < 2
""".replace("\\\\", "\\")
    found = listed(module)
    assert found.instance.explore(100).states[-1][1] == (3, 3)
    goal = ref(found.instance.system.module.scope.names["P"].definition.symbol)
    search = search_instance(goal, found.instance, 100)
    assert search.trace is None and search.doubtful is not None
    assert search.doubtful.given == ("FoldBag calls its operator as TLC does, not as it is defined",)


QUEUE = """EXTENDS Naturals, Sequences
CONSTANTS Data, N
VARIABLES q, seen
Init == q = <<>> /\\ seen = {}
Put(d) == Len(q) < N /\\ q' = Append(q, d) /\\ UNCHANGED seen
Get == q # <<>> /\\ seen' = seen \\cup {Head(q)} /\\ q' = Tail(q)
Next == Get \\/ \\E d \\in Data : Put(d)
Spec == Init /\\ [][Next]_<<q, seen>>
Short == Len(q) < 2
"""


def test_shortest_ways_and_limits(listed: Listed) -> None:
    instance = listed(QUEUE, "CONSTANTS Data = {a, b} N = 3").instance
    reached = instance.explore(1000)
    assert reached.complete and len(reached.states) == 60
    number = reached.states.index(((), frozenset({Model("a"), Model("b")})))
    way = reached.path_to(number)
    assert len(way) == 5 and reached.states[way[0]] == ((), frozenset())
    assert [instance.system.actions[reached.actions[i]].name for i in way[1:]].count("Get") == 2
    cut = instance.explore(10)
    assert not cut.complete and list(cut.states) == list(reached.states)[:10]


def test_constraints_cut_what_is_explored(listed: Listed) -> None:
    found = listed(QUEUE, "CONSTANTS Data = {a} N = 9 CONSTRAINT Short INVARIANT Short")
    keep = found.instance.predicate(found.constraints[0])
    assert {len(s[0]) for s in found.instance.explore(100, keep).states} == {0, 1}


@pytest.mark.slow
def test_the_order_of_states_does_not_depend_on_hashing(tmp_path: Path) -> None:
    (tmp_path / "Q.tla").write_text(f"---- MODULE Q ----\n{QUEUE}\n====\n", encoding="utf-8")
    program = """
import sys
from tlaverify.models.evaluate.values import Model
from tlaverify.language.semantics.load import load_module
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.read import read_system
module = load_module(sys.argv[1]).main
values = (frozenset(map(Model, ("north", "south", "east"))), 2)
reached = Instance(read_system(module), dict(zip(module.constants, values))).explore(50)
print([(s[0], sorted(map(repr, s[1]))) for s in reached.states], reached.parents)
"""
    runs = {
        subprocess.run(
            [sys.executable, "-c", program, str(tmp_path / "Q.tla")],
            capture_output=True,
            text=True,
            check=True,
            env={**os.environ, "PYTHONHASHSEED": str(seed)},
        ).stdout
        for seed in (1, 2, 3)
    }
    assert len(runs) == 1


def test_sets_inside_of_recursive_functions_are_written_out(listed: Listed) -> None:
    """All orders of a set, as people define them."""
    found = listed(
        """EXTENDS Sequences
VARIABLE x
Orders(S) ==
  LET orders[T \\in SUBSET S] ==
        IF T = {} THEN {<<>>}
        ELSE LET shorter == [t \\in T |-> {Append(o, t) : o \\in orders[T \\ {t}]}]
             IN UNION {shorter[t] : t \\in T}
  IN orders[S]
Init == x = {}
Next == x' = Orders({1, 2})"""
    )
    assert found.instance.explore(10).states == [(frozenset(),), (frozenset({(1, 2), (2, 1)}),)]


def test_a_deeply_nested_formula_gets_only_the_states_that_it_reads(listed: Listed) -> None:
    def nest(name: str) -> str:
        return "(1 + " * 80 + name + ")" * 80

    found = listed(
        "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\nSpec == Init /\\ [][Next]_x\n"
        f"Plus(n) == {nest('n')}\nSmall == {nest('x')} < 83 /\\ Plus(x) < 83",
        "CONSTRAINT Small",
    )
    is_small = found.instance.predicate(found.constraints[0])
    assert is_small((2,)) and not is_small((3,))
