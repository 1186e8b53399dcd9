"""Atoms that have no value in some instances, and types that are a part of a larger set."""

from pathlib import Path

from named_problems import read_problem

from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.states.constants import small_instances
from tlaverify.models.systems.read import read_system
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis

RING = r"""---- MODULE Ring ----
EXTENDS Naturals
CONSTANT N
ASSUME N \in Nat \ {0}
VARIABLES x, pc
TypeOK == x \in [0 .. N - 1 -> (SUBSET {0, 1}) \ {{}}] /\ pc \in [0 .. N - 1 -> {"a", "b", "c"}]
Init == x = [i \in 0 .. N - 1 |-> {0}] /\ pc = [i \in 0 .. N - 1 |-> "a"]
Write(i) == pc[i] = "a" /\ x' = [x EXCEPT ![i] = {0, 1}] /\ pc' = [pc EXCEPT ![i] = "b"]
Settle(i) == pc[i] = "b" /\ x' = [x EXCEPT ![i] = {1}] /\ pc' = [pc EXCEPT ![i] = "c"]
Next == \E i \in 0 .. N - 1 : Write(i) \/ Settle(i)
Spec == Init /\ [][Next]_<<x, pc>>
Written == \A i \in 0 .. N - 1 : pc[i] = "c" => 1 \in x[i]
====
"""


def test_an_atom_about_a_process_that_an_instance_lacks(tmp_path: Path) -> None:
    """``pc[1]`` has no value where N is 1: it does not hold there."""
    (tmp_path / "Ring.tla").write_text(RING, encoding="utf-8")
    synthesis = Synthesis(
        read_problem(load_module(tmp_path / "Ring.tla").main, "Written"), STRATEGIES["general"]
    )
    (atom,) = [a for a in synthesis.state.grammar.table.atoms if show(a.term) == 'pc[1] = "a"']
    instances = synthesis.instances
    sizes = (instances.largest.resize({s: 1}) for s, _ in instances.largest.constants)
    (single,) = [s for size in sizes if (s := instances.sample(size)) is not None]
    synthesis.state.grammar.table.join(single, [])
    assert single.columns[single.index[atom.index, ()]] == 0


ABSENT = r"""---- MODULE Absent ----
EXTENDS Naturals
CONSTANT NoTime
VARIABLE due
Init == due \in {1, 2} \cup {NoTime}
Next == due # NoTime /\ due' \in {0, NoTime}
Spec == Init /\ [][Next]_due
TypeOK == due \in Nat \cup {NoTime}
====
"""


def test_what_is_added_to_the_numbers_is_none(tmp_path: Path) -> None:
    (tmp_path / "Absent.tla").write_text(ABSENT, encoding="utf-8")
    (instance,) = small_instances(read_system(load_module(tmp_path / "Absent.tla").main, "Spec"), 2)
    assert [repr(v) for v in instance.constants.values()] == ["NoTime"]
