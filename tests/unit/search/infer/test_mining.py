"""Lemmas from random walks and the plain proof, through ``infer``.  Each model has a false twin."""

from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.models.modelcheck.results import Status
from tlaverify.search.answers.answer import CheckAnswer

pytestmark = pytest.mark.mostly_slow(2)

# The lemmas compare numbers inside sequences of records and inside sets.
STAMPS = r"""
EXTENDS Naturals, Sequences
CONSTANTS Shop, Most
VARIABLES next, open, paid
Init == next = 1 /\ open = [s \in Shop |-> <<>>] /\ paid = {}
Order(s) == /\ Len(open[s]) < Most /\ next < 5 + Most /\ next' = next + 1
            /\ open' = [open EXCEPT ![s] = Append(@, [id |-> next, late |-> FALSE])] /\ UNCHANGED paid
Pay(s) == /\ open[s] # <<>> /\ paid' = paid \cup {Head(open[s]).id}
          /\ open' = [open EXCEPT ![s] = Tail(@)] /\ UNCHANGED next
Next == \E s \in Shop : Order(s) \/ Pay(s)
Spec == Init /\ [][Next]_<<next, open, paid>>
Inv == next \notin paid
"""
# No type describes `peers` well, but the shapes of its values are enough.
PEERS = r"""
EXTENDS Naturals, TLC
CONSTANT Host
VARIABLES host, tick
Init == tick = 0 /\ host = [h \in Host |-> [peers |-> <<>>, at |-> 0]]
Meet(a, b) == /\ a # b /\ UNCHANGED tick
              /\ host' = [host EXCEPT ![a].peers = (b :> tick) @@ @]
Note(a) == host' = [host EXCEPT ![a].at = tick] /\ UNCHANGED tick
Next == (tick' = tick + 1 /\ UNCHANGED host) \/ \E a, b \in Host : Meet(a, b) \/ Note(a)
Spec == Init /\ [][Next /\ tick' < 2]_<<host, tick>>
Inv == \A h \in Host : h \notin DOMAIN host[h].peers
"""
# Written out at each use, the tables make the query too large.
TABLES = r"""
EXTENDS Naturals
CONSTANTS Clerk, Form, Tray, None
VARIABLES read, first
TrayOf(f) == CASE f \in {"p", "q"} -> "in" [] f \in {"r", "s"} -> "out"
              [] f \in {"t", "u"} -> "hold" [] OTHER -> "in"
Urgency(f) == CASE f = "p" -> 3 [] f = "q" -> 6 [] f = "r" -> 1
               [] f = "s" -> 5 [] f = "t" -> 2 [] f = "u" -> 4 [] OTHER -> 0
Init == read = [c \in Clerk |-> {}] /\ first = [c \in Clerk |-> [t \in Tray |-> None]]
Read(c, f) == LET old == first[c][TrayOf(f)]
                  new == IF old = None \/ Urgency(f) > Urgency(old) THEN f ELSE old
              IN read' = [read EXCEPT ![c] = @ \cup {f}] /\ first' = [first EXCEPT ![c][TrayOf(f)] = new]
Spec == Init /\ [][\E c \in Clerk, f \in Form : Read(c, f)]_<<read, first>>
Inv == \A c \in Clerk : \A f \in read[c] :
          TrayOf(f) \in Tray => first[c][TrayOf(f)] # None /\ Urgency(f) <= Urgency(first[c][TrayOf(f)])
"""
# The proof must cite that two majorities meet.
VOTES = r"""
EXTENDS Naturals, FiniteSets
CONSTANT Voter
VARIABLES yes, no, passed, failed
Init == yes = {} /\ no = {} /\ passed = FALSE /\ failed = FALSE
Wins(S) == 2 * Cardinality(S) > Cardinality(Voter)
For(v) == v \notin no /\ yes' = yes \cup {v} /\ UNCHANGED <<no, passed, failed>>
Against(v) == v \notin yes /\ no' = no \cup {v} /\ UNCHANGED <<yes, passed, failed>>
Count == passed' = Wins(yes) /\ failed' = Wins(no) /\ UNCHANGED <<yes, no>>
Spec == Init /\ [][Count \/ \E v \in Voter : For(v) \/ Against(v)]_<<yes, no, passed, failed>>
Inv == ~(passed /\ failed)
"""
# True with few resets.  The tag repeats after six of them.
EPOCHS = r"""
EXTENDS Naturals
CONSTANT Resets
VARIABLES epoch, sent, stale
Init == epoch = 0 /\ sent = {} /\ stale = FALSE
Reset == epoch < Resets /\ epoch' = epoch + 1 /\ UNCHANGED <<sent, stale>>
Send == sent' = sent \cup {epoch} /\ UNCHANGED <<epoch, stale>>
Accept == \E e \in sent : e % 6 = epoch % 6 /\ stale' = (e # epoch) /\ UNCHANGED <<epoch, sent>>
Spec == Init /\ [][Reset \/ Send \/ Accept]_<<epoch, sent, stale>>
Inv == ~stale
"""
MODELS = {
    "stamps": (
        STAMPS,
        "Shop = {s1} Most = 1",
        ("next' = next + 1", "next' = IF Most > 2 THEN next ELSE next + 1"),
    ),
    "peers": (PEERS, "Host = {h1, h2}", ("a # b", r"(a # b \/ \E c, d \in Host \ {a} : c # d)")),
    "tables": (
        TABLES,
        'Clerk = {c1} Form = {"p", "q"} Tray = {"in"} None = None',
        ("Urgency(f) > Urgency(old)", r'Urgency(f) > Urgency(old) \/ f = "t"'),
    ),
    "votes": (VOTES, "Voter = {v1, v2, v3}", ("> Cardinality(Voter)", ">= Cardinality(Voter)")),
}
"""Each model with its constants, and an edit that makes it false, but only for other constants."""


def answer(folder: Path, text: str, constants: str, budget: float = 1.0, jobs: int = 1) -> CheckAnswer:
    (folder / "Model.tla").write_text(f"---- MODULE Model ----{text}====\n", encoding="utf-8")
    configuration = f"SPECIFICATION Spec CONSTANTS {constants} INVARIANT Inv CHECK_DEADLOCK FALSE"
    (folder / "Model.cfg").write_text(configuration, encoding="utf-8")
    job = api.Job(options=api.Options(jobs=jobs, budget=budget))
    return api.infer(folder / "Model.tla", job=job).answers["Inv"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", [pytest.param(n, marks=pytest.mark.slow) if n == "stamps" else n for n in MODELS]
)
def test_the_invariant_is_proved_for_every_size(name: str, tmp_path: Path) -> None:
    text, constants, _ = MODELS[name]
    found = answer(tmp_path, text, constants)
    assert found.status is Status.PROVED
    assert found.attempt is not None and found.attempt.proof is not None
    if name == "tables":
        assert "THEOREM UrgencyDefinition" in found.attempt.proof


@pytest.mark.slow
@pytest.mark.parametrize("name", MODELS)
def test_a_twin_that_is_false_for_other_constants_is_never_proved_for_them(name: str, tmp_path: Path) -> None:
    text, constants, (old, new) = MODELS[name]
    assert text.count(old) == 1
    found = answer(tmp_path, text.replace(old, new), constants, budget=0.1)
    assert found.finding.status is Status.TRUE_IN_ALL
    assert found.attempt is not None and not found.attempt.proved


@pytest.mark.slow
def test_a_violation_with_larger_constants_is_reported_with_them(tmp_path: Path) -> None:
    found = answer(tmp_path, EPOCHS, "Resets = 2")
    assert found.finding.status is Status.TRUE_IN_ALL
    assert found.violation is not None and found.violation.certain
    (resets,) = found.violation.trace.instance.constants.values()
    assert isinstance(resets, int) and resets >= 6


@pytest.mark.slow
def test_the_proof_does_not_depend_on_the_number_of_jobs(tmp_path: Path) -> None:
    text, constants, _ = MODELS["votes"]
    one, two = (answer(tmp_path, text, constants, jobs=jobs).attempt for jobs in (1, 2))
    assert one is not None and two is not None and one.proof is not None
    assert one.proof == two.proof


def test_a_table_is_not_assumed_to_be_injective(tmp_path: Path) -> None:
    """That assumption would hide that the invariant is false with three keys."""
    text = r"""
EXTENDS Naturals, FiniteSets
CONSTANT Key
VARIABLES used, owners
Owner(k) == CASE k = "a" -> 1 [] k = "b" -> 2 [] OTHER -> 2
Init == used = {} /\ owners = {}
Spec == Init /\ [][\E k \in Key : used' = used \cup {k} /\ owners' = owners \cup {Owner(k)}]_<<used, owners>>
Inv == \A j, k \in used : Owner(j) = Owner(k) => j = k
"""
    assert answer(tmp_path, text, 'Key = {"a", "b"}', budget=0.1).status is Status.VIOLATED


SHELVES = r"""
CONSTANTS Item, Shelf
VARIABLE stored
ShelfOf(i) == CASE i = "a" -> "top" [] i = "b" -> "low" [] OTHER -> "nowhere"
Spec == stored = {} /\ [][\E i \in Item : stored' = stored \cup {i}]_stored
Inv == \A i, j \in stored : ShelfOf(i) \in Shelf /\ (ShelfOf(i) = ShelfOf(j) => i = j)
"""


def test_a_table_with_a_dummy_for_other_keys_bounds_its_keys_only_by_an_assume(tmp_path: Path) -> None:
    """The bound hides behaviours, so it is only offered (ADR 089)."""
    constants, bound = 'Item = {"a", "b"} Shelf = {"top", "low"}', r'Item \subseteq {"a", "b"}'
    assert answer(tmp_path, SHELVES, constants).status is Status.VIOLATED
    assumed = f"ASSUME {bound}\nASSUME \\A i \\in Item : ShelfOf(i) \\in Shelf\n"
    found = answer(tmp_path, SHELVES + assumed, constants)
    assert found.status is Status.PROVED
    assert found.attempt is not None and bound in (found.attempt.proof or "")


@pytest.mark.slow
def test_a_table_with_a_real_value_for_other_keys_does_not_bound_them(tmp_path: Path) -> None:
    text = SHELVES.replace('"nowhere"', '"low"')
    assert answer(tmp_path, text, 'Item = {"a", "b"} Shelf = {"top", "low"}').status is Status.VIOLATED


@pytest.mark.slow
def test_a_smaller_set_of_values_does_not_make_the_other_value_a_dummy(tmp_path: Path) -> None:
    text = SHELVES.replace("Item, Shelf", "Item, Shelf, Near").replace(
        "Inv == ", r"Inv == Near \subseteq Shelf /\ "
    )
    constants = 'Item = {"a", "b"} Shelf = {"top", "low", "nowhere"} Near = {"top", "low"}'
    assert answer(tmp_path, text, constants, budget=0.2).status is not Status.PROVED


@pytest.mark.slow
def test_a_choice_that_cannot_influence_the_goal_gets_no_lemma(tmp_path: Path) -> None:
    spec = r"""vars == <<next, open, paid, spare, desk>>
Start == Init /\ spare = {1, 2} /\ desk = 1
Move == desk' = (CHOOSE d \in spare : d * d > 2 * desk - 1) /\ UNCHANGED <<next, open, paid, spare>>
Step == Move \/ (Next /\ UNCHANGED <<spare, desk>>)
Spec == Start /\ [][Step]_vars
"""
    text = STAMPS.replace("VARIABLES", "VARIABLES spare, desk,").replace("Spec ==", f"{spec}Unused ==")
    found = answer(tmp_path, text, "Shop = {s1, s2} Most = 1", budget=0.25)
    assert found.status is Status.PROVED
    assert found.attempt is not None and found.attempt.proof is not None
    assert "desk" not in found.attempt.proof
