"""What Init says of variables that no step changes is known for ever, and of no others."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.induction.problem.dependencies import list_frozen_facts
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.systems.read import read_system

MODULE = r"""---- MODULE Linked ----
CONSTANT Node
VARIABLES link, on
Loopless == \A n \in Node : link[n] # n
Init == /\ link \in [Node -> Node] /\ Loopless
        /\ \A n \in Node : link[n] \notin on /\ on = {}
Put(v, e) == v' = e
Move(n) == on' = on \cup {n} /\ UNCHANGED
Next == \E n \in Node : Move(n)
Spec == Init /\ [][Next]_<<link, on>>
====
"""


@pytest.mark.parametrize(
    ("step", "expected"),
    [
        ("UNCHANGED link", ["Loopless"]),
        ("link' = link", ["Loopless"]),
        ("link' = [link EXCEPT ![n] = n]", []),
        ("link' = link /\\ (on = {} => link' = [m \\in Node |-> n])", []),
        ("link' \\in {link}", []),
        ("Put(link, [m \\in Node |-> n])", []),
    ],
)
def test_only_what_no_step_changes_is_frozen(tmp_path: Path, step: str, expected: list[str]) -> None:
    (tmp_path / "Linked.tla").write_text(MODULE.replace("UNCHANGED", step))
    system = read_system(load_module(tmp_path / "Linked.tla").main, "Spec")
    assert [show(fact) for fact in list_frozen_facts(system)] == expected


TWIN = r"""---- MODULE Twin ----
CONSTANT Node
VARIABLES link, on
Init == link \in [Node -> Node] /\ (\A n \in Node : link[n] # n) /\ on = {}
Next == \E n \in Node : on' = {n, link[n]} /\ link' = link
Spec == Init /\ [][Next]_SUBSCRIPT
Loopless == \A n \in Node : link[n] # n
====
"""


@pytest.mark.parametrize(("subscript", "code"), [("<<link, on>>", 0), ("on", 11)])
def test_what_a_stuttering_step_may_change_is_not_frozen(tmp_path: Path, subscript: str, code: int) -> None:
    (tmp_path / "Twin.tla").write_text(TWIN.replace("SUBSCRIPT", subscript))
    assert run(["infer", str(tmp_path / "Twin.tla"), "-p", "Loopless", "--jobs", "1"]) == code
