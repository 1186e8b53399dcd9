"""Transition systems read from the formulas that specify them."""

from collections.abc import Callable

import pytest

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.read import claims, read_system, specifications

Load = Callable[..., ModuleInfo]

LOCK = """EXTENDS Naturals
CONSTANT P
ASSUME Some == P # {}
VARIABLES holder, count
vars == <<holder, count>>
Init == holder = {} /\\ count = 0
Take(p) == holder = {} /\\ holder' = {p} /\\ count' = count + 1
Drop(p) == \\E q \\in P : p = q /\\ holder = {p} /\\ holder' = {} /\\ UNCHANGED count
Use(p) == Take(p) \\/ Drop(p)
Next == \\/ \\E p \\in P : Use(p)
        \\/ LET all == count > 3 IN
           /\\ all
           /\\ count' = 0 /\\ holder' = {}
Fair == \\A p \\in P : WF_vars(Drop(p))
Spec == /\\ Init /\\ [][Next]_vars
        /\\ Fair
Mutex == \\A p, q \\in holder : p = q
Safe == []Mutex
THEOREM Safety == Spec => Safe
THEOREM Spec => <>(holder = {})
"""


def test_parts_and_actions_with_their_names(load: Load) -> None:
    system = read_system(load(LOCK))
    assert [show(t) for t in (system.init, system.next, system.subscript)] == ["Init", "Next", "vars"]
    assert [show(t) for t in system.fairness] == ["Fair"]
    assert [s.name for s in system.variables] == ["holder", "count"]
    assert [f.hypothesis.name for f in system.assumptions] == ["Some"]
    assert [(a.name, show(a.closed), a.place.line) for a in system.actions[:2]] == [
        ("Take", "\\E p \\in P : Take(p)", 8),
        ("Drop", "\\E p \\in P : Drop(p)", 9),
    ]
    assert (system.actions[2].name, system.actions[2].parameters) == ("Next", ())
    assert system.covers_all


def test_claims_are_theorems_about_all_reachable_states(load: Load) -> None:
    (claim,) = claims(load(LOCK))
    assert (claim.theorem.id, show(claim.specification), show(claim.invariant)) == ("Safety", "Spec", "Mutex")


def test_a_formula_without_a_name_has_its_own_place(load: Load) -> None:
    next_state = "\n  \\/ x' = 1\n  \\/ \\E y \\in {2, 3} : x' = y"
    named = read_system(load(f"VARIABLE x\nNext =={next_state}\nSpec == x = 0 /\\ [][Next]_x\n"))
    assert [a.place.line for a in named.actions] == [4, 5]
    system = read_system(load(f"VARIABLE x\nSpec == x = 0 /\\ [][{next_state}]_x\n"))
    assert [show(a.closed) for a in system.actions] == ["x' = 1", "\\E y \\in {2, 3} : x' = y"]


def test_conditions_around_a_named_action(load: Load) -> None:
    """What follows needs a name that says what happens."""
    module = load(
        "VARIABLE x\nPut(a, b) == x' = <<a, b>>\nInit == x = 0\n"
        "Next == \\E a \\in {1, 2} : (a = 2 /\\ \\E b \\in {a} : Put(b, a)) \\/ (x = a /\\ x' = a)\n"
    )
    found = [(a.name, show(a.formula), len(a.parameters)) for a in read_system(module).actions]
    assert found == [("Put", "a = 2 /\\ (\\E b \\in {a} : Put(b, a))", 1), ("Next", "x = a /\\ x' = a", 1)]


def test_bound_variables_of_one_name_stay_apart(load: Load) -> None:
    module = load("VARIABLE x\nA(p) == x' = p\nB(q) == \\E p \\in {3} : x' = <<p, q>> /\\ A(p)\n"
                  "C(p) == \\E r \\in {p} : A(r)\nNext == \\E p \\in {1}, r \\in {2} : B(p) \\/ C(r)\n"
                  "Init == x = 0\n")  # fmt: skip
    shown = [show(a.closed) for a in read_system(module).actions]
    assert shown[0] == "\\E p \\in {1} : \\E r \\in {2} : B(p)"
    assert shown[1] == "\\E p \\in {1} : \\E r \\in {2} : \\E r_1 \\in {r} : A(r_1)"


def test_instances_and_several_boxes(load: Load) -> None:
    other = "VARIABLE v\nInit == v = 0\nNext == v' = 1 - v\nSpec == Init /\\ [][Next]_v\n"
    module = load("VARIABLES x, y\nX == INSTANCE Bit WITH v <- x\nY == INSTANCE Bit WITH v <- y\n"
                  "Both == X!Spec /\\ Y!Spec\n", Bit="EXTENDS Naturals\n" + other)  # fmt: skip
    system = read_system(module)
    assert show(system.init) == "X!Init /\\ Y!Init"
    assert show(system.next) == "[X!Next]_x /\\ [Y!Next]_y"
    assert not read_system(module, "X!Spec").covers_all


@pytest.mark.parametrize(
    ("spec", "why"),
    [
        ("Init /\\ []Inv", "has no next-state relation"),
        ("[][Next]_x", "initial"),
        ("Init /\\ <>Inv", "has no next-state relation"),
        ("\\EE y : (y = x /\\ [][Next]_x)", "neither"),
    ],
)
def test_what_is_no_transition_system(load: Load, spec: str, why: str) -> None:
    module = load(f"VARIABLE x\nInit == x = 0\nInv == x # 1\nNext == x' = x\nF == {spec}\n")
    assert specifications(module) == ()
    with pytest.raises(DiagnosticError, match=why) as refused:
        read_system(module, "F")
    assert refused.value.diagnostics[0].annotations[0].place.line == 6


def test_a_name_that_is_not_there(load: Load) -> None:
    with pytest.raises(DiagnosticError) as refused:
        read_system(load(LOCK), "Spek")
    assert "`Spec`" in refused.value.diagnostics[0].hints[0]
