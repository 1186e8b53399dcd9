"""Sorts, built sets and instances from models prove cells, and their steps check again without the table."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(2)

Ask = Callable[[str], Any]


@pytest.mark.slow
@pytest.mark.parametrize("module", ["Lineage", "Shuffle", "Junction", "Gossip"])
def test_a_set_or_function_that_no_term_names_is_built(ask: Ask, module: str) -> None:
    found = ask(f"{module}.tla -p Inv --write")
    assert found["exit"] == 0
    assert run(["check", found["written"], "--only", "proofs", "--jobs", "1", "--no-cache"]) == 0


BATCHES = r"""---- MODULE Batches ----
EXTENDS Integers, FiniteSets
CONSTANTS Job, First
ASSUME First \subseteq Job /\ IsFiniteSet(First)
VARIABLES waiting, started
Init == waiting = First /\ started = 0
Start == \E batch \in SUBSET waiting : waiting' = waiting \ batch /\ started' = started + Cardinality(batch)
Add == \E job \in Job : waiting' = waiting \cup {job} /\ UNCHANGED started
Next == Start \/ Add
Types == waiting \subseteq Job /\ started \in Int
Finite == IsFiniteSet(waiting)
Inv == Types /\ Finite
===="""


@pytest.mark.slow
def test_a_cell_that_counts_assumes_the_finite_sets(ask: Ask) -> None:
    """No core for fixed constants has them.  Only the last tactic would add all conjuncts."""
    Path("Batches.tla").write_text(BATCHES, encoding="utf-8")
    found = ask("Batches.tla -p Inv")
    assert found["exit"] == 0 and found["asked"] < 30  # it would take 44


@pytest.mark.slow
def test_a_model_with_sorts_gives_the_size_of_a_counterexample(ask: Ask) -> None:
    """It needs five nodes, which no fixed scope has."""
    found = ask("Relay.tla -p Inv")
    assert found["exit"] == 10 and found["false"] == {"Short/Connect"}


CHAIN = r"""---- MODULE Chain ----
CONSTANTS Node, Link, Start
ASSUME Given == Start \in Node /\ Link \subseteq Node \X Node
THEOREM Onwards == (\A a \in Node : \E b \in Node : <<a, b>> \in Link)
                     => \E b, c \in Node : <<Start, b>> \in Link /\ <<b, c>> \in Link
  BY Given
====
"""


@pytest.mark.parametrize("encoding", ["sorted", "instantiated"])
def test_each_method_is_a_pass_of_check(ask: Ask, encoding: str, capsys: pytest.CaptureFixture[str]) -> None:
    command = ["check", "Chain.tla", "--encoding", encoding, "--jobs", "1", "--no-cache", "--json"]
    Path("Chain.tla").write_text(CHAIN, encoding="utf-8")
    assert run(command) == 0
    assert f"{encoding}/" in json.dumps(json.loads(capsys.readouterr().out))
    Path("Chain.tla").write_text(CHAIN.replace("<<b, c>>", "<<c, Start>>"), encoding="utf-8")
    assert run(command) != 0


IMAGE = r"""ASSUME NEW S, NEW T, NEW s \in [S -> T] PROVE
  s \in {[x \in S |-> s[f[x]]] : f \in {g \in [S -> S] : \A y \in S : \E x \in S : g[x] = y}}"""
MAJORITY = r"""ASSUME NEW S, NEW P(_, _), NEW Q \in SUBSET S, 2 * Cardinality(Q) > Cardinality(S),
  \A a \in Q, n \in Nat : P(a, n) PROVE
  \A n \in Nat : \E R \in SUBSET S : 2 * Cardinality(R) > Cardinality(S) /\ \A a \in R : P(a, n)"""


@pytest.mark.parametrize(
    ("claim", "encoding", "old", "new"),
    [(IMAGE, "typed-built", "g[x] = y", "g[x] # y"), (MAJORITY, "instantiated", "in R :", "in S :")],
    ids=["the identity in an image", "a set that is known by its count"],
)
def test_a_witness_is_found(ask: Ask, claim: str, encoding: str, old: str, new: str) -> None:
    for theorem, is_true in ((claim, True), (claim.replace(old, new), False)):
        lines = "---- MODULE Claim ----", "EXTENDS Naturals, FiniteSets", f"THEOREM {theorem} OBVIOUS", "===="
        Path("Claim.tla").write_text("\n".join(lines), encoding="utf-8")
        code = run(["check", "Claim.tla", "--encoding", encoding, "--jobs", "1", "--no-cache"])
        assert (code == 0) is is_true


LAYERS = r"""---- MODULE Layers ----
EXTENDS Naturals
CONSTANTS Leaf, Wrap(_)
Layer[n \in Nat] == IF n = 0 THEN Leaf ELSE Wrap(Layer[n - 1])
THEOREM \A x \in Leaf : x \in UNION {Layer[n] : n \in Nat} BY DEF Layer
====
"""


@pytest.mark.parametrize(("numbers", "is_true"), [("Nat}", True), (r"Nat \ {0}}", False)])
def test_a_goal_gets_an_instance_whose_term_is_new(ask: Ask, numbers: str, is_true: bool) -> None:
    Path("Layers.tla").write_text(LAYERS.replace("Nat}", numbers), encoding="utf-8")
    code = run(["check", "Layers.tla", "--encoding", "instantiated", "--jobs", "1", "--no-cache"])
    assert (code == 0) is is_true


ACCORD = r"""---- MODULE Accord ----
EXTENDS GossipAccord
THEOREM ASSUME Inv, NEW n \in Node, NEW Q \in Quorum, NEW v \in Value, Propose(n, Q, v) PROVE VotesSafe'
  BY Given DEF Inv, TypeOK, ViewsHonest, OneValue, VotesSafe, VotesBounded, CardsHonest, Propose, Vote,
               Honest, Voted, Skipped, Less, Leq, Zero, Card, Ballot
====
"""


@pytest.mark.slow
def test_a_chain_leads_through_quorums_and_records(ask: Ask) -> None:
    command = ["check", "Accord.tla", "--encoding", "instantiated", "--jobs", "1", "--no-cache"]
    Path("Accord.tla").write_text(ACCORD, encoding="utf-8")
    assert run(command) == 0
    path = Path("GossipAccord.tla")
    path.write_text(
        path.read_text(encoding="utf-8").replace("v = view[n][top].val", "TRUE"), encoding="utf-8"
    )
    assert run(command) != 0


def test_an_unbounded_variable_gets_an_instance(ask: Ask) -> None:
    theorem = r"THEOREM ASSUME NEW F(_), NEW P(_), NEW a, \A x : F(x) = x, \A x : P(F(x)) PROVE P(a) OBVIOUS"
    Path("Open.tla").write_text(f"---- MODULE Open ----\n{theorem}\n====", encoding="utf-8")
    assert run(["check", "Open.tla", "--encoding", "instantiated", "--jobs", "1", "--no-cache"]) == 0


def test_a_boolean_variable_gets_an_instance(ask: Ask) -> None:
    theorem = r"THEOREM ASSUME NEW P(_), NEW Q, \A b \in BOOLEAN : P(b) => Q, P(TRUE) PROVE Q OBVIOUS"
    Path("Flag.tla").write_text(f"---- MODULE Flag ----\n{theorem}\n====", encoding="utf-8")
    assert run(["check", "Flag.tla", "--encoding", "instantiated", "--jobs", "1", "--no-cache"]) == 0


@pytest.mark.slow
def test_a_model_that_was_only_found_nearby_is_explored_briefly(ask: Ask) -> None:
    lines = ["EXTENDS Naturals", "VARIABLE x", "Bad == 0", "Init == x = 1", "Next == x' = x + 1"]
    lines += ["Spec == Init /\\ [][Next]_x", r"Inv == x \in Nat /\ x # Bad"]
    Path("Far.tla").write_text("\n".join(["---- MODULE Far ----", *lines, "===="]), encoding="utf-8")
    Path("MCFar.cfg").write_text("SPECIFICATION Spec CONSTANT Bad <- Other INVARIANT Inv", encoding="utf-8")
    wrapper = "---- MODULE MCFar ----\nEXTENDS Far\nOther == {}\n===="
    Path("MCFar.tla").write_text(wrapper.format(100), encoding="utf-8")
    assert ask("Far.tla -p Inv")["exit"] == 10
    Path("MCFar.tla").write_text(wrapper.format(10**9), encoding="utf-8")
    found = ask("Far.tla -p Inv")
    assert found["exit"] == 0 and "is true in the first" in found["notes"][-1]
    assert ask("Far.tla -p Inv --config MCFar.cfg --max-states 1000")["exit"] == 11


CHAMBERS = r"""---- MODULE Chambers ----
EXTENDS Integers, FiniteSets
CONSTANTS Lower, Upper, Bill
ASSUME IsFiniteSet(Lower) /\ IsFiniteSet(Upper)
VARIABLES low, up, sent, laws
Quorums(N, ties) == {S \in SUBSET N : 2 * Cardinality(S) + ties > Cardinality(N)}
Backs(Q, b, votes) == \A m \in Q : <<m, b>> \in votes
Vote(votes, m, b) == (\A c \in Bill : <<m, c>> \notin votes) /\ votes' = votes \cup {<<m, b>>}
Init == low = {} /\ up = {} /\ sent = {} /\ laws = {}
VoteLow == \E m \in Lower, b \in Bill : Vote(low, m, b) /\ UNCHANGED <<up, sent, laws>>
VoteUp == \E m \in Upper, b \in Bill : Vote(up, m, b) /\ UNCHANGED <<low, sent, laws>>
Send == \E Q \in Quorums(Lower, 0), b \in Bill :
            Backs(Q, b, low) /\ sent' = sent \cup {b} /\ UNCHANGED <<low, up, laws>>
Pass == \E Q \in Quorums(Upper, 0), b \in Bill :
            Backs(Q, b, up) /\ laws' = laws \cup {b} /\ UNCHANGED <<low, up, sent>>
Next == VoteLow \/ VoteUp \/ Send \/ Pass
Types == low \subseteq Lower \X Bill /\ up \subseteq Upper \X Bill
         /\ sent \subseteq Bill /\ laws \subseteq Bill
OnceLow == \A m \in Lower, b, c \in Bill : <<m, b>> \in low /\ <<m, c>> \in low => b = c
OnceUp == \A m \in Upper, b, c \in Bill : <<m, b>> \in up /\ <<m, c>> \in up => b = c
Sent == \A b \in sent : \E Q \in Quorums(Lower, 0) : Backs(Q, b, low)
Passed == \A b \in laws : \E Q \in Quorums(Upper, 0) : Backs(Q, b, up)
OneSent == \A b, c \in sent : b = c
OneLaw == \A b, c \in laws : b = c
Inv == Types /\ OnceLow /\ OnceUp /\ Sent /\ Passed /\ OneSent /\ OneLaw
===="""


@pytest.mark.slow
def test_two_families_of_one_operator_keep_their_own_theorems(ask: Ask) -> None:
    Path("Chambers.tla").write_text(CHAMBERS, encoding="utf-8")
    for _ in range(2):  # the second run updates the file
        found = ask("Chambers.tla -p Inv --write")
        assert found["exit"] == 0
        assert run(["check", found["written"], "--only", "proofs", "--jobs", "1", "--no-cache"]) == 0


@pytest.mark.slow
def test_the_overlap_of_one_family_says_nothing_about_the_other(ask: Ask) -> None:
    Path("Chambers.tla").write_text(CHAMBERS.replace("Upper, 0", "Upper, 1"), encoding="utf-8")
    found = ask("Chambers.tla -p Inv")
    assert found["exit"] == 10 and found["false"] == {"OneLaw/Pass"}


@pytest.mark.slow
def test_infer_shortens_proofs_that_name_two_families_in_another_order(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    two = r"Two == \A a, b, c \in sent \cup laws : a = b \/ a = c \/ b = c"
    text = CHAMBERS.replace("Lower, Upper,", "Lower,").replace("Upper, 0", "Upper, 0 - 1")
    text = text.replace("Upper", "Lower").replace("====", f"{two}\n====")
    (file := tmp_path / "Chambers.tla").write_text(text, encoding="utf-8")
    goals = ["-p", "Two", "-p", "OneSent", "-p", "OneLaw"]
    assert run(["infer", str(file), *goals, "--write", "--jobs", "1", "--no-cache"]) == 0
    assert "OneSent is proved for constants of every size, with 2 lemmas" in capsys.readouterr().out


@pytest.mark.slow
def test_equal_sets_of_two_witnesses_have_the_same_quorums(ask: Ask) -> None:
    assert ask("Lines.tla -p Inv")["exit"] == 0
    text = Path("Lines.tla").read_text(encoding="utf-8")
    Path("Lines.tla").write_text(
        text.replace(r"\notin opened \cup scrapped", r"\notin opened"), encoding="utf-8"
    )
    assert ask("Lines.tla -p Inv")["false"] == {"ScrappedByVote/Reappoint"}
