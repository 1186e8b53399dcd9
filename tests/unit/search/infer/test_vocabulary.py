"""The predicates that a specification's own formulas give."""

from pathlib import Path

from tlaverify.induction.problem.types import find_typing
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.values import Model
from tlaverify.models.systems.read import read_system
from tlaverify.search.infer.clauses.lemma import Guard
from tlaverify.search.infer.grammar.from_text import (
    propose_computed_numbers,
    propose_from_text,
    propose_variants,
)
from tlaverify.search.infer.grammar.from_types import TypedSystem, propose_from_sequences

MODULE = r"""---- MODULE M ----
EXTENDS FiniteSets, Naturals
CONSTANT Node
VARIABLES voters, leaders
Majority == {Q \in SUBSET Node : Cardinality(Q) * 2 > Cardinality(Node)}
TypeOK == voters \in [Node -> SUBSET Node] /\ leaders \in SUBSET Node
Init == voters = [n \in Node |-> {}] /\ leaders = {}
Lead(n, Q) == voters[n] = Q /\ Q \in Majority /\ leaders' = leaders \cup {n} /\ UNCHANGED voters
Next == \E n \in Node, Q \in SUBSET Node : Lead(n, Q)
Spec == Init /\ [][Next]_<<voters, leaders>>
====
"""


def test_a_part_of_the_state_is_asked_what_a_parameter_is_asked(tmp_path: Path) -> None:
    (tmp_path / "M.tla").write_text(MODULE, encoding="utf-8")
    system = read_system(load_module(tmp_path / "M.tla").main, "Spec")
    typing = find_typing(system, "")
    assert typing is not None
    plain = [show(f.term) for f in propose_from_text(TypedSystem(system, typing.types), [system.next])]
    assert not any("Majority" in text for text in plain), "a constant formula tells no states apart"
    found = list(propose_variants(TypedSystem(system, typing.types), [system.next]))
    (asked,) = [f for f in found if show(f.term).endswith("\\in Majority") and "voters[" in show(f.term)]
    assert [show(b.domain) for b in asked.parameters if b.domain is not None] == ["Node"]


QUEUE = r"""---- MODULE Q ----
EXTENDS Naturals, Sequences
CONSTANTS Data, Delay
VARIABLES now, due, queue, latest
TypeOK == now \in Nat /\ due \in Nat /\ queue \in Seq(Data) /\ latest \in Data
Init == now = 0 /\ due = 0 /\ queue = <<>> /\ latest \in Data
Put(d) == queue' = Append(queue, d) /\ due' = now + Delay /\ latest' = d /\ UNCHANGED now
Next == \/ \E d \in Data : Put(d)
        \/ now' = now + 1 /\ UNCHANGED <<due, queue, latest>>
Spec == Init /\ [][Next]_<<now, due, queue, latest>>
====
"""


def test_sums_lengths_and_elements_of_sequences_are_compared_with_the_state(tmp_path: Path) -> None:
    (tmp_path / "Q.tla").write_text(QUEUE, encoding="utf-8")
    system = read_system(load_module(tmp_path / "Q.tla").main, "Spec")
    typing = find_typing(system, "")
    assert typing is not None
    typed = TypedSystem(system, typing.types)
    numbers = {show(f.term) for f in propose_computed_numbers(typed, [system.next])}
    assert {"due <= now + Delay", "now <= Len(queue)"} <= numbers
    elements = {show(f.term) for f in propose_from_sequences(typed)}
    assert any(text.endswith("] = latest") and "1..Len(queue)" in text for text in elements)


MESSAGES = r"""---- MODULE P ----
EXTENDS Naturals
CONSTANT Node
VARIABLE sent
Messages == [type : {"ask"}, bal : Nat] \cup [type : {"vote"}, bal : Nat, from : Node]
TypeOK == sent \subseteq Messages
Init == sent = {}
Ask(b) == sent' = sent \cup {[type |-> "ask", bal |-> b]}
Vote(n) == \E m \in sent :
  /\ m.type = "ask"
  /\ \A o \in sent : o.type = "vote" /\ o.from = n => o.bal < m.bal
  /\ sent' = sent \cup {[type |-> "vote", bal |-> m.bal, from |-> n]}
Next == (\E b \in Nat : Ask(b)) \/ (\E n \in Node : Vote(n))
Spec == Init /\ [][Next]_sent
====
"""


def test_what_is_asked_of_a_message_is_asked_of_any_number(tmp_path: Path) -> None:
    (tmp_path / "P.tla").write_text(MESSAGES, encoding="utf-8")
    system = read_system(load_module(tmp_path / "P.tla").main, "Spec")
    typing = find_typing(system, "")
    assert typing is not None
    found = propose_from_text(TypedSystem(system, typing.types), [system.next])
    (asked,) = [f for f in found if "o.bal <" in show(f.term)]
    assert {show(b.domain) for b in asked.parameters if b.domain is not None} == {"Node", "Nat"}


def test_model_values_have_no_order() -> None:
    """The elements of a set are numbers in the configuration, and values of their own in another instance."""
    assert Guard("<", 0, 1).holds((1, 2))
    assert not Guard("<", 0, 1).holds((Model("a"), Model("b")))
