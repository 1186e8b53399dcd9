"""How large the instances are that a search looks at."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.language.semantics.load import load_module
from tlaverify.search.infer.samples.instances import Instances

MODULE = r"""---- MODULE Pairs ----
CONSTANT Node
VARIABLES link, on
Init == link \in [Node -> Node] /\ (\A n \in Node : link[n] # n /\ link[link[n]] = n) /\ on = {}
Next == \E n \in Node : link[n] \notin on /\ on' = on \cup ADDED /\ link' = link
Spec == Init /\ [][Next]_<<link, on>>
Alone == \A n \in on : link[n] \notin on
====
"""


@pytest.mark.parametrize("added", ["{n}", r"{p[2] : p \in {<<a, b>> \in Node \X Node : a = n /\ b = n}}"])
def test_where_three_elements_have_no_state_there_are_four(tmp_path: Path, added: str) -> None:
    """The numbers that select a component of a tuple are none of the state's."""
    (tmp_path / "Pairs.tla").write_text(MODULE.replace("ADDED", added))
    instances = Instances(read_problem(load_module(tmp_path / "Pairs.tla").main, "Alone"))
    nodes = {len(sample.states[0][0]) for sample in instances.sample_first()}  # link is a function of them
    assert nodes == {2, 4}
