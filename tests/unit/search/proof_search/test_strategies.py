"""Proofs that take more than citations: other predicates, refinement; and none for what is false."""

from pathlib import Path

import pytest
from searching import found, is_proved_by_whole_search

from tlaverify.check.proofs.draft import DraftStep, OpenLeaf, StepsProof, lines
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import proof_contexts
from tlaverify.search.proof_search.facts import (
    collect_symbols,
    find_heads,
    list_citable_facts,
    select_relevant,
)
from tlaverify.search.proof_search.find import find_proof
from tlaverify.search.proof_search.problem import Strategy, Subgoal
from tlaverify.search.proof_search.prover import BudgetedProver
from tlaverify.search.proof_search.strategies.cases import split_into_disjuncts
from tlaverify.search.proof_search.strategies.instances import add_instances
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.worker_pool import WorkerPool

pytestmark = pytest.mark.slow


ABSTRACT = r"""---- MODULE Toggle ----
VARIABLE on
Init == on = FALSE
Next == on' = ~on
Spec == Init /\ [][Next]_on
====
"""

MODULE = r"""---- MODULE Gate ----
EXTENDS Integers, TLAPS
CONSTANT P
VARIABLES free, in, n
vars == <<free, in, n>>
Init == free = TRUE /\ in = {} /\ n = 0
Enter(p) == free /\ in' = in \cup {p} /\ free' = FALSE /\ n' = n + 1
Leave(p) == p \in in /\ in' = in \ {p} /\ free' = TRUE /\ n' = n + 1
Next == \E p \in P : Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_vars
Alone == \A p, q \in in : p = q
Counted == n \in Nat /\ (free <=> n % 2 = 0)
Even == n % 2 = 0
Inv == free \in BOOLEAN /\ (free => in = {}) /\ Alone
T == INSTANCE Toggle WITH on <- ~free
THEOREM Exclusion == Spec => []Alone
THEOREM Refinement == Spec => T!Spec
THEOREM Wrong == Spec => []Even
====
"""

INDUCTIVE = r"""---- MODULE Inductive ----
EXTENDS Integers, FiniteSetTheorems, NaturalsInduction
THEOREM Double == ASSUME NEW f, f[0] = 0, \A n \in Nat : f[n + 1] = f[n] + 2, NEW m \in Nat PROVE f[m] = 2 * m
THEOREM Triple == ASSUME NEW f, f[0] = 0, \A n \in Nat : f[n + 1] = f[n] + 2, NEW m \in Nat PROVE f[m] = 3 * m
THEOREM Max == ASSUME NEW S \in SUBSET Int, IsFiniteSet(S), S # {} PROVE \E m \in S : \A x \in S : x <= m
THEOREM MaxOfAny == ASSUME NEW S \in SUBSET Int, IsFiniteSet(S) PROVE \E m \in S : \A x \in S : x <= m
RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
THEOREM Natural == ASSUME NEW S, IsFiniteSet(S), NEW f \in [S -> Nat] PROVE Sum(f, S) \in Nat
====
"""

OPAQUE = r"""---- MODULE Opaque ----
EXTENDS Integers, TLAPS
CONSTANT Rest(_)
VARIABLE x
Init == x = 0
Next == x' = x + 2
Spec == Init /\ [][Next]_x
Inv == Rest(x) = Rest(0)
Safe == Rest(x) # 3
LEMMA Start == Init => Inv
  OMITTED
LEMMA Kept == Inv /\ Next => Inv'
  OMITTED
LEMMA Tells == Inv => Safe
  OMITTED
THEOREM Always == Spec => []Safe
====
"""

FINITE = r"""---- MODULE Finite ----
EXTENDS Integers, FiniteSetTheorems
CONSTANTS D, E
ASSUME Few == IsFiniteSet(D) /\ IsFiniteSet(E)
VARIABLE msgs
Sent == {m \in msgs : m[1] \in D}
FewSent == IsFiniteSet(Sent)
THEOREM OneMore == ASSUME NEW m, FewSent, msgs' = msgs \cup {m} PROVE FewSent'
THEOREM SomeMore == ASSUME NEW T, FewSent, msgs' = msgs \cup T PROVE FewSent'
====
"""


@pytest.fixture(scope="module")
def gate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("gate")
    (folder / "Toggle.tla").write_text(ABSTRACT, encoding="utf-8")
    (folder / "Gate.tla").write_text(MODULE, encoding="utf-8")
    return folder / "Gate.tla"


def test_an_invariant_that_is_not_inductive_is_proved_with_one_that_is(
    gate: Path, answers: SqliteCache
) -> None:
    text, proved = found(gate, "Exclusion", answers)
    assert proved
    assert "Inv /\\ [Next]_vars => Inv'" in text
    assert "Inv => Alone" in text


@pytest.mark.parametrize(("more", "true"), [("", True), ("x < 9 /\\ ", False)])
def test_an_invariant_that_only_theorems_speak_of(
    tmp_path: Path, more: str, true: bool, answers: SqliteCache
) -> None:
    """That it is inductive takes a theorem about ``Next``, and one that holds of some steps does not do."""
    path = tmp_path / "Opaque.tla"
    path.write_text(OPAQUE.replace("Inv /\\ Next", f"Inv /\\ {more}Next"), encoding="utf-8")
    text, proved = found(path, "Always", answers)
    assert proved == true
    assert not true or "BY Kept DEF Inv" in text


def test_refinement_is_proved_with_an_invariant_of_the_module(gate: Path, answers: SqliteCache) -> None:
    text, proved = found(gate, "Refinement", answers)
    assert proved
    assert "[T!Next]_" in text


def test_what_some_step_breaks_is_not_proved(gate: Path, answers: SqliteCache) -> None:
    _, proved = found(gate, "Wrong", answers)
    assert not proved


def test_ctrl_c_leaves_what_is_proved(gate: Path) -> None:
    theorem = next(t for t in proof_contexts(load_module(gate).main) if t.id == "Gate!Wrong")

    def watch(step: str) -> None:
        if "!<1>" in step and "QED" not in step:
            raise KeyboardInterrupt

    options = Options(jobs=1)
    with WorkerPool(options) as pool:
        attempt = find_proof(theorem, BudgetedProver(options, pool, budget=20.0), watch=watch)
    assert attempt.interrupted
    assert list(attempt.open(theorem.id)) == ["Gate!Wrong!<1>2"]
    assert "Init => Even" in "\n".join(lines(attempt.draft))


LAMP = r"""---- MODULE Lamp ----
EXTENDS TLAPS
VARIABLE on
Switch == ~on /\ on' = TRUE
Unfair == on = FALSE /\ [][Switch]_on
Fair == Unfair /\ WF_on(Switch)
THEOREM Lit == Fair => <>on
THEOREM Burns == Unfair => [](on => []on)
THEOREM Dark == Unfair => <>on
CONSTANT Node
VARIABLE at
Go(n) == at[n] = 0 /\ at' = [at EXCEPT ![n] = 1]
Moving == at \in [Node -> {0, 1}] /\ [][\E n \in Node : Go(n)]_at
Typed == at \in [Node -> {0, 1}]
THEOREM Types == Moving => []Typed
THEOREM Each == Moving /\ (\A n \in Node : WF_at(Go(n))) => \A n \in Node : at[n] = 0 ~> at[n] = 1
THEOREM Stuck == Moving /\ (\E n \in Node : WF_at(Go(n))) => \A n \in Node : at[n] = 0 ~> at[n] = 1
Blink == on' = ~on /\ UNCHANGED at
Serve == on /\ at = 0 /\ at' = 1 /\ on' = on
Busy == on \in BOOLEAN /\ at \in {0, 1} /\ [][Blink \/ Serve]_<<on, at>>
THEOREM Blinks == Busy /\ WF_<<on, at>>(Blink) => []<>on
THEOREM Strong == Busy /\ WF_<<on, at>>(Blink) /\ SF_<<on, at>>(Serve) => (at = 0 ~> at = 1)
====
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "true"),
    [("Lit", True), ("Burns", True), ("Dark", False), ("Each", True), ("Stuck", False), ("Strong", True)],
)
def test_liveness_takes_fairness(tmp_path: Path, name: str, true: bool, answers: SqliteCache) -> None:
    path = tmp_path / "Lamp.tla"
    path.write_text(LAMP, encoding="utf-8")
    assert found(path, name, answers)[1] == true


ROCKET = r"""---- MODULE Rocket ----
EXTENDS TLAPS
VARIABLES fuel, lit, up
vars == <<fuel, lit, up>>
Fill == ~fuel /\ fuel' = TRUE /\ UNCHANGED <<lit, up>>
Light == fuel /\ ~lit /\ lit' = TRUE /\ UNCHANGED <<fuel, up>>
Start == lit /\ ~up /\ up' = TRUE /\ UNCHANGED <<fuel, lit>>
Leak == fuel /\ ~lit /\ fuel' = FALSE /\ UNCHANGED <<lit, up>>
Next == Fill \/ Light \/ Start
Typed == fuel \in BOOLEAN /\ lit \in BOOLEAN /\ up \in BOOLEAN /\ (lit => fuel)
Ready == fuel = FALSE /\ lit = FALSE /\ up = FALSE
Spec == Ready /\ [][Next]_vars /\ WF_vars(Next)
Leaking == Ready /\ [][Next \/ Leak]_vars /\ WF_vars(Next \/ Leak)
THEOREM Types == Spec => []Typed
  OMITTED
THEOREM LeakingTypes == Leaking => []Typed
  OMITTED
THEOREM Flies == Spec => <>up
THEOREM FliesThough == Leaking => <>up
CONSTANT Pad
VARIABLE at
Move(p) == \/ at[p] = "hall" /\ at' = [at EXCEPT ![p] = "ramp"]
           \/ at[p] = "ramp" /\ at' = [at EXCEPT ![p] = "sky"]
OnPads == at \in [Pad -> {"hall", "ramp", "sky"}]
Moving == OnPads /\ [][\E p \in Pad : Move(p)]_at
THEOREM Places == Moving => []OnPads
  OMITTED
THEOREM Every == Moving /\ (\A p \in Pad : WF_at(Move(p))) => \A p \in Pad : <>(at[p] = "sky")
THEOREM Leads == Moving /\ (\A p \in Pad : WF_at(Move(p))) => \A p \in Pad : at[p] = "hall" ~> at[p] = "sky"
THEOREM EveryThough == Moving /\ (\E p \in Pad : WF_at(Move(p))) => \A p \in Pad : <>(at[p] = "sky")
====
"""


@pytest.mark.parametrize(
    ("name", "true"),
    [("Flies", True), ("FliesThough", False), ("Every", True), ("Leads", True), ("EveryThough", False)],
)
def test_fair_steps_lead_on_in_stages(tmp_path: Path, name: str, true: bool) -> None:
    path = tmp_path / "Rocket.tla"
    path.write_text(ROCKET, encoding="utf-8")
    assert is_proved_by_whole_search(path, name) == true


LOCK = r"""---- MODULE Lock ----
EXTENDS TLAPS
CONSTANT Proc
VARIABLES in, free
vars == <<in, free>>
Enter(p) == ~in[p] /\ free /\ free' = FALSE /\ in' = [in EXCEPT ![p] = TRUE]
Leave(p) == in[p] /\ free' = TRUE /\ in' = [in EXCEPT ![p] = FALSE]
Runs == in = [p \in Proc |-> FALSE] /\ free = TRUE /\ [][\E p \in Proc : Enter(p) \/ Leave(p)]_vars
Inv == in \in [Proc -> BOOLEAN] /\ free \in BOOLEAN /\ (free <=> \A p \in Proc : ~in[p])
       /\ \A p, q \in Proc : in[p] /\ in[q] => p = q
THEOREM Always == Runs => []Inv
  OMITTED
THEOREM Frees == Runs /\ (\A p \in Proc : WF_vars(Leave(p))) => []<>free
THEOREM FreesThough == Runs /\ (\A p \in Proc : WF_vars(Enter(p))) => []<>free
====
"""


@pytest.mark.parametrize(("name", "true"), [("Frees", True), ("FreesThough", False)])
def test_it_is_always_some_process_that_leads_on(tmp_path: Path, name: str, true: bool) -> None:
    path = tmp_path / "Lock.tla"
    path.write_text(LOCK, encoding="utf-8")
    assert is_proved_by_whole_search(path, name) == true


@pytest.mark.parametrize(
    ("name", "rule", "true"),
    [
        pytest.param("Double", "NatInduction", True, marks=pytest.mark.slow),
        ("Triple", "NatInduction", False),
        pytest.param("Max", "FS_Induction", True, marks=pytest.mark.slow),
        ("MaxOfAny", "FS_Induction", False),
        pytest.param("Natural", "DEF Sum", True, marks=pytest.mark.slow),
    ],
)
def test_induction(tmp_path: Path, name: str, rule: str, true: bool, answers: SqliteCache) -> None:
    path = tmp_path / "Inductive.tla"
    path.write_text(INDUCTIVE, encoding="utf-8")
    text, proved = found(path, name, answers)
    assert proved == true
    assert rule in text or not true


@pytest.mark.parametrize(
    ("name", "true"), [pytest.param("OneMore", True, marks=pytest.mark.slow), ("SomeMore", False)]
)
def test_sets_are_finite_by_what_they_are_made_of(
    tmp_path: Path, name: str, true: bool, answers: SqliteCache
) -> None:
    path = tmp_path / "Finite.tla"
    path.write_text(FINITE, encoding="utf-8")
    assert found(path, name, answers)[1] == true


EQUAL = r"""---- MODULE Equal ----
EXTENDS Integers, Sequences
THEOREM Rests == \A S : \A s, t, u \in Seq(S) : s \o t = s \o u => t = u
THEOREM Swapped == \A S : \A s, t, u \in Seq(S) : s \o t = u \o s => t = u
====
"""


@pytest.mark.parametrize(("name", "true"), [("Rests", True), ("Swapped", False)])
def test_equal_by_their_elements(tmp_path: Path, name: str, true: bool, answers: SqliteCache) -> None:
    path = tmp_path / "Equal.tla"
    path.write_text(EQUAL, encoding="utf-8")
    assert found(path, name, answers)[1] == true


QUEUES = r"""---- MODULE Queues ----
EXTENDS Integers, Sequences, TLAPS
CONSTANTS P, D, Elems(_)
VARIABLE inbox
Sent(p, d) == [inbox EXCEPT ![p] = Append(@, d)]
Send(p) == \E d \in D : inbox' = Sent(p, d)
SendAll(d) == inbox' = [p \in P |-> Append(inbox[p], d)]
Clear(p) == inbox' = [inbox EXCEPT ![p] = << >>]
Stray(p) == \E n \in Int : inbox' = Sent(p, n)
Next == \E p \in P : Send(p) \/ Clear(p) \/ \E d \in D : SendAll(d)
TypeOK == inbox \in [P -> Seq(D)]
Good == \A p \in P : 0 \notin Elems(inbox[p])
LEMMA Longer == \A s \in Seq(D), d \in D : Elems(Append(s, d)) = Elems(s) \cup {d}  OMITTED
THEOREM Kept == ASSUME 0 \notin D, TypeOK, Good, [Next]_inbox PROVE Good'
====
"""


@pytest.mark.parametrize(
    ("action", "expected"),
    [
        ("Send(p)", [r"\A d \in D : Elems(Append(inbox[p], d)) = Elems(inbox[p]) \cup {d}", "QED"]),
        ("SendAll(e)", [r"\A p_1 \in P : Elems(Append(inbox[p_1], e)) = Elems(inbox[p_1]) \cup {e}", "QED"]),
        ("Clear(p)", []),
        ("Stray(p)", []),  # what is sent there need not be in D
    ],
)
def test_lemmas_are_used_for_the_terms_of_an_action(tmp_path: Path, action: str, expected: list[str]) -> None:
    """The values that an action makes, also those under its quantifiers."""
    path = tmp_path / "Queues.tla"
    path.write_text(QUEUES, encoding="utf-8")
    theorem = next(t for t in proof_contexts(load_module(path).main) if t.id == "Queues!Kept")
    case = DraftStep("1", f"ASSUME NEW p \\in P, NEW e \\in D, {action} PROVE Good'", OpenLeaf())
    options = Options(jobs=1)
    with WorkerPool(options) as pool:
        made = obligations_of_draft(theorem, StepsProof((case, DraftStep("", "QED", OpenLeaf()))))
        obligation = next(o for o in made if o.step == "Queues!Kept!<1>1")
        facts = list_citable_facts(theorem.context)
        problem = Subgoal(theorem, obligation, facts, BudgetedProver(options, pool, budget=20.0), level=2)
        assert [s.statement for steps in add_instances(problem) for s in steps.steps] == expected


SET = r"""---- MODULE Set ----
CONSTANT D
VARIABLE set
Add(x) == set' = set \cup {x}
Drop(x) == set' = set \ {x}
Next == \E x \in D : Add(x) \/ Drop(x)
====
"""

TABLE = r"""---- MODULE Table ----
EXTENDS Integers, TLAPS
CONSTANT D
VARIABLE rows
H == INSTANCE Set WITH set <- {r[1] : r \in rows}
Put(x) == \E n \in Nat : rows' = rows \cup {<<x, n>>}
Remove(x) == rows' = {r \in rows : r[1] # x}
Keep(x) == rows' = {r \in rows : r[1] = x}
Change(x) == rows # {} /\ (Put(x) \/ Remove(x))
Add(x) == rows' = rows \cup {<<x, 0>>}
Drop(x) == rows' = {}
Maybe(x) == rows' \in {rows, rows \cup {<<x, 0>>}}
Again(x) == <<x, 0>> \in rows /\ rows' = rows \cup {<<x, 1>>}
Next == \E x \in D : Put(x) \/ Remove(x) \/ Keep(x)
THEOREM Map == Next => [H!Next]_({r[1] : r \in rows})
====
"""


@pytest.mark.parametrize(
    ("action", "strategy", "expected"),
    [
        ("Change", split_into_disjuncts, ["CASE Put(x)", "CASE Remove(x)", "QED"]),
        ("Remove", split_into_disjuncts, []),
    ],
)
def test_a_step_is_one_of_another_specification(
    tmp_path: Path, action: str, strategy: Strategy, expected: list[str]
) -> None:
    (tmp_path / "Set.tla").write_text(SET, encoding="utf-8")
    path = tmp_path / "Table.tla"
    path.write_text(TABLE, encoding="utf-8")
    theorem = next(t for t in proof_contexts(load_module(path).main) if t.id == "Table!Map")
    goal = r"[H!Next]_({r[1] : r \in rows})"
    case = DraftStep("1", f"ASSUME NEW x \\in D, {action}(x) PROVE {goal}", OpenLeaf())
    options = Options(jobs=1)
    with WorkerPool(options) as pool:
        made = obligations_of_draft(theorem, StepsProof((case, DraftStep("", "QED", OpenLeaf()))))
        obligation = next(o for o in made if o.step == "Table!Map!<1>1")
        problem = Subgoal(theorem, obligation, (), BudgetedProver(options, pool, budget=20.0), level=2)
        assert [s.statement for steps in strategy(problem) for s in steps.steps] == expected


NAMING = r"""---- MODULE Naming ----
EXTENDS Integers, TLAPS
VARIABLE v
Onto(S, T) == {f \in [S -> T] : \A t \in T : \E s \in S : f[s] = t}
Covers(S, T) == \E f \in Onto(S, T) : TRUE
Diagonal == \A S : ~ \E f \in [S -> SUBSET S] : \A A \in SUBSET S : \E s \in S : f[s] = A
THEOREM NoneCovers == Diagonal
THEOREM SomeCovers == ~ Diagonal
THEOREM Composed == ASSUME NEW S, NEW T, NEW U, Covers(S, T), Covers(T, U) PROVE Covers(S, U)
THEOREM Reversed == ASSUME NEW S, NEW T, NEW U, Covers(S, T), Covers(S, U) PROVE Covers(T, U)
LEMMA Fermat == v \in Nat /\ v > 2 => \A a, b, c \in Nat \ {0} : a^v + b^v # c^v
THEOREM Later == v' \in Nat /\ v' > 2 => \A a, b, c \in Nat \ {0} : a^(v') + b^(v') # c^(v')
THEOREM Never == v' \in Nat /\ v' > 2 => \A a, b, c \in Nat \ {0} : a^v + b^v # c^v
====
"""


@pytest.mark.parametrize(
    ("name", "true"),
    [
        pytest.param("NoneCovers", True, marks=pytest.mark.slow),
        ("SomeCovers", False),
        pytest.param("Composed", True, marks=pytest.mark.slow),
        ("Reversed", False),
        pytest.param("Later", True, marks=pytest.mark.slow),
        ("Never", False),
    ],
)
def test_what_no_solver_names_is_named(tmp_path: Path, name: str, true: bool, answers: SqliteCache) -> None:
    path = tmp_path / "Naming.tla"
    path.write_text(NAMING, encoding="utf-8")
    text, proved = found(path, name, answers)
    assert proved == true
    assert "1. " in text or not true


COUNT = r"""---- MODULE Count ----
EXTENDS Integers, NaturalsInduction, TLAPS
CONSTANT N
ASSUME NType == N \in Nat
VARIABLES x, on
Init == x = 0 /\ on = FALSE
Up == x < N /\ x' = x + 1 /\ on' = on
Down == x > 0 /\ x' = x - 1 /\ on' = on
Blink == on' = ~on /\ x' = x
Fair(Next) == Init /\ [][Next]_<<x, on>> /\ WF_<<x, on>>(Up)
TypeOK == x \in 0..N /\ on \in BOOLEAN
LEMMA Typed == Fair(Up \/ Blink) => []TypeOK
THEOREM Ends == Fair(Up \/ Blink) => <>(x = N)
LEMMA TypedToo == Fair(Up \/ Down) => []TypeOK
THEOREM Endless == Fair(Up \/ Down) => <>(x = N)
====
"""


@pytest.mark.parametrize(("name", "true"), [("Ends", True), ("Endless", False)])
def test_a_number_that_gets_smaller_ends(tmp_path: Path, name: str, true: bool, answers: SqliteCache) -> None:
    path = tmp_path / "Count.tla"
    path.write_text(COUNT, encoding="utf-8")
    text, proved = found(path, name, answers)
    assert proved == true
    assert "NatInduction" in text or not true


def test_facts_that_conclude_the_relation_of_the_goal_are_nearer(tmp_path: Path) -> None:
    path = tmp_path / "Near.tla"
    path.write_text(
        r"""---- MODULE Near ----
EXTENDS Integers
CONSTANTS Size(_), Part(_)
AXIOM Same == \A s : Part(s) = s => Size(Part(s)) = Size(s)
THEOREM Type == \A s : Size(Part(s)) \in Nat
THEOREM Smaller == \A s : Part(s) # s => Size(Part(s)) < Size(s)
THEOREM Goal == \A s : Part(Part(s)) # s => Size(Part(Part(s))) < Size(s)
====
""",
        encoding="utf-8",
    )
    module = load_module(path).main
    theorem = next(t for t in proof_contexts(module) if t.id == "Near!Goal")
    facts = list_citable_facts(theorem.context)
    goal = theorem.context.goal
    (nearest,) = select_relevant(facts, collect_symbols([goal]), 1, find_heads(goal))
    assert nearest.name == "Smaller"


def test_a_quoted_assumption_does_not_bind_the_name_of_a_new_constant(
    tmp_path: Path, answers: SqliteCache
) -> None:
    (path := tmp_path / "Stairs.tla").write_text(
        "---- MODULE Stairs ----\nEXTENDS Integers, NaturalsInduction\nCONSTANT Lit\n"
        "ASSUME 0 \\in Lit /\\ \\A k \\in Lit : k + 1 \\in Lit\n"
        "THEOREM All == \\A k \\in Nat : k \\in Lit\n====\n"
    )
    proof, proved = found(path, "All", answers)
    assert proved, proof
