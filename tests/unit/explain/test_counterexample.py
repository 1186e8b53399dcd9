"""Counterexamples: found where there is one, confirmed, small, and never for what holds."""

import multiprocessing
import shutil
from collections.abc import Sequence
from functools import cache, partial
from pathlib import Path

import pytest
from loaded_modules import read_theorems

from tlaverify.encodings.finite.scope import SearchBounds
from tlaverify.explain.counterexample.finite_search import (
    Counterexample,
    find_counterexample,
    find_in_worker,
    interpretation_of,
)
from tlaverify.explain.counterexample.reading import read_counterexample
from tlaverify.explain.render.text import reading_lines
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import prove_trivial
from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.evaluate.show import show_value
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

pytestmark = pytest.mark.mostly_slow(13)

ROOT = Path(__file__).parents[3]

COUNTER = """
---- MODULE Counter ----
EXTENDS Integers
CONSTANT Limit
ASSUME Positive == Limit \\in Nat /\\ Limit > 0
VARIABLES n, log
vars == <<n, log>>
Add(k) == n + k < Limit /\\ n' = n + k /\\ log' = log \\cup {k}
Reset == n' = -1 /\\ UNCHANGED log
Next == (\\E k \\in 1..2 : Add(k)) \\/ Reset
TypeOK == n \\in Int /\\ log \\in SUBSET Int
Inv == TypeOK /\\ n >= 0
Low == TypeOK /\\ n < Limit
THEOREM Kept == Inv /\\ [Next]_vars => Inv' BY DEF Inv, TypeOK, Next, Add, Reset, vars
THEOREM LowKept == Low /\\ (\\E k \\in 1..2 : Add(k)) => Low' BY DEF Low, TypeOK, Add
THEOREM NeedsAssumption == Limit # 0 OBVIOUS
THEOREM Opaque == Inv => n >= 0 OBVIOUS
====
"""

BOARD = """
---- MODULE Board ----
EXTENDS Integers
CONSTANTS Proc, Val
VARIABLES sent, owner
Msgs == [kind : {"ask"}, from : Proc] \\cup [kind : {"tell"}, from : Proc, val : Val]
TypeOK == sent \\in SUBSET Msgs /\\ owner \\in [Proc -> SUBSET Val]
Once == \\A m1, m2 \\in sent : m1.kind = "tell" /\\ m2.kind = "tell" /\\ m1.from = m2.from => m1 = m2
Tell(p, v) ==
  /\\ sent' = sent \\cup {[kind |-> "tell", from |-> p, val |-> v]}
  /\\ owner' = [owner EXCEPT ![p] = @ \\cup {v}]
Next == \\E p \\in Proc, v \\in Val : Tell(p, v)
THEOREM OnceKept == TypeOK /\\ Once /\\ Next => Once' BY DEF TypeOK, Once, Next, Tell, Msgs
THEOREM TypeKept == TypeOK /\\ Next => TypeOK' BY DEF TypeOK, Next, Tell, Msgs
THEOREM Owned == ASSUME TypeOK, NEW p \\in Proc PROVE owner[p] # {} BY DEF TypeOK
====
"""


GRID = """
---- MODULE Grid ----
EXTENDS Integers
CONSTANT N
ASSUME N \\in Nat /\\ N > 1
VARIABLES f, sent
Procs == 1 .. N
Others(i) == Procs \\ {i}
TypeOK == DOMAIN f = Procs /\\ \\A i \\in Procs : f[i] \\in [Others(i) -> 0 .. 3]
Clear(i) == f' = [f EXCEPT ![i] = [j \\in Others(i) |-> f[i][j] + 1]]
Msgs == [from : Procs, to : Procs, no : Nat, round : Nat]
THEOREM RowKept == ASSUME TypeOK, NEW p \\in Procs, Clear(p) PROVE TypeOK' BY DEF TypeOK, Clear, Others
THEOREM Covered ==
  ASSUME sent \\in SUBSET Msgs, sent # {}
  PROVE \\E S \\in SUBSET sent : \\A p \\in Procs : \\E m \\in S : m.to = p
  OBVIOUS
THEOREM Chosen ==
  ASSUME sent \\in SUBSET Msgs, \\A p \\in {1, 2} : \\E m \\in sent : m.to = p
  PROVE \\E S \\in SUBSET sent : \\A p \\in {1, 2} : \\E m \\in S : m.to = p
  OBVIOUS
====
"""


ACCOUNT = """
---- MODULE Account ----
EXTENDS Integers, Sequences
VARIABLES balance, log
vars == <<balance, log>>
Pay(k) == balance' = balance - k /\\ log' = Append(log, k)
Next == \\E k \\in 1..100 : balance > 0 /\\ Pay(k)
Inv == balance \\in Int /\\ balance >= 0 /\\ log \\in Seq(1..100)
THEOREM Kept == Inv /\\ [Next]_vars => Inv' BY DEF Inv, Next, Pay, vars
====
"""


def obligation(text: str, name: str, folder: Path) -> Obligation:
    module = text.split()[2]
    path = folder / f"{module}.tla"
    path.write_text(text.lstrip(), encoding="utf-8")
    program = load_module(path)
    return next(o for t in obligations_of(program.main, program) if t.name == name for o in t.obligations)


def check(found: Counterexample | None, about: Obligation) -> Counterexample:
    """The counterexample, confirmed once more."""
    assert found is not None
    meaning = interpretation_of(found, about)
    assert truth(about.goal, meaning) is False
    return found


def values(found: Counterexample) -> dict[str, str]:
    out = {s.name: show_value(v) for s, v in {**found.constants, **found.state}.items()}
    return out | {f"{s.name}'": show_value(v) for s, v in found.next_state.items()}


def test_a_step_that_is_not_inductive(tmp_path: Path) -> None:
    about = obligation(COUNTER, "Kept", tmp_path)
    found = check(find_counterexample(about), about)
    assert values(found)["n'"] == "-1"
    assert values(found)["log"] == "{}"  # as small as it can be
    text = "\n".join(reading_lines(read_counterexample(about, found)))
    assert "not inductive" in text
    assert "Reset leads to one that does not" in text
    assert "unchanged: log" in text
    assert all(len(line) <= 80 for line in text.split("\n"))


def test_sequences_over_many_values(tmp_path: Path) -> None:
    """Of the 10,101 sequences of at most two numbers of 1..100 some will do."""
    kept = obligation(ACCOUNT, "Kept", tmp_path)
    found = values(check(find_counterexample(kept, is_wide=False), kept))
    assert int(found["balance'"]) < 0 < int(found["balance"])


def test_the_action_s_parameters_are_named(tmp_path: Path) -> None:
    about = obligation(BOARD, "OnceKept", tmp_path)
    found = check(find_counterexample(about), about)
    assert len(values(found)["sent"].split("kind")) == 2  # one message suffices
    text = "\n".join(reading_lines(read_counterexample(about, found)))
    assert "Tell(p" in text
    assert '\n      + [kind |-> "tell", from |->' in text


def test_a_state_that_is_no_step(tmp_path: Path) -> None:
    about = obligation(BOARD, "Owned", tmp_path)
    found = check(find_counterexample(about), about)
    text = "\n".join(reading_lines(read_counterexample(about, found)))
    assert "not inductive" not in text
    assert "does not follow" in text


@pytest.mark.parametrize(("text", "name"), [(COUNTER, "LowKept"), (BOARD, "TypeKept")])
def test_none_for_what_holds(text: str, name: str, tmp_path: Path) -> None:
    assert find_counterexample(obligation(text, name, tmp_path)) is None


def test_none_where_only_an_assumption_was_not_cited(tmp_path: Path) -> None:
    assert find_counterexample(obligation(COUNTER, "NeedsAssumption", tmp_path)) is None


@pytest.mark.parametrize(
    "assume", [r"ASSUME N \in Nat /\ N > 1", "ASSUME IsLarge", "ASSUME Large == IsLarge"]
)
@pytest.mark.parametrize("lemmas", [0, 120])
@pytest.mark.parametrize("place", ["own", "extended", "extended by a nested module"])
def test_a_counterexample_satisfies_each_assume(assume: str, lemmas: int, place: str, tmp_path: Path) -> None:
    """Also an ASSUME without a name, in another module, or before more facts than the advice considers."""
    facts = ["EXTENDS Naturals", "CONSTANT N", r"IsLarge == N \in Nat /\ N > 1", assume]
    facts += (rf"LEMMA L{n} == {n} \in Nat" for n in range(lemmas))
    (tmp_path / "Base.tla").write_text("\n".join(["---- MODULE Base ----", *facts, "===="]), encoding="utf-8")
    body = [*facts] if place == "own" else ["EXTENDS Base"]
    body += ["THEOREM Holds == N # 0 OBVIOUS", "THEOREM Fails == N # 2 OBVIOUS"]
    if "nested" in place:
        body = ["---- MODULE Inner ----", *body, "===="]
    text = "\n".join(["---- MODULE Sizes ----", *body, "===="])
    assert find_counterexample(obligation(text, "Holds", tmp_path)) is None
    false = obligation(text, "Fails", tmp_path)
    assert values(check(find_counterexample(false), false)) == {"N": "2"}


@pytest.mark.parametrize(
    "assumes",
    [
        r"ASSUME N \in Nat /\ N >= 10",
        r"ASSUME IsFiniteSet(S) /\ N \in Nat /\ 2 * N > Cardinality(S)",
        r"ASSUME N = 1 /\ Q # {} /\ (\A q \in Q : q \subseteq S) /\ \A p, q \in Q : p \cap q # {}",
        "ASSUME S = S " * 12
        + r"ASSUME N \in Nat /\ N > 1 /\ Q \in SUBSET SUBSET (1..3) /\ Cardinality(Q) = 7",
    ],
)
def test_usual_assumes_leave_a_counterexample_only_for_the_false_step(assumes: str, tmp_path: Path) -> None:
    head = ["---- MODULE Usual ----", "EXTENDS Naturals, FiniteSets", "CONSTANTS N, S, Q", assumes]
    text = "\n".join([*head, "THEOREM Holds == N # 0 OBVIOUS", "THEOREM Fails == N = 0 OBVIOUS", "===="])
    assert find_counterexample(obligation(text, "Holds", tmp_path)) is None
    false = obligation(text, "Fails", tmp_path)
    assert check(find_counterexample(false), false).undecided == ()


LEASE_STEP = r"""
---- MODULE LeaseStep ----
EXTENDS LeaseElection
Inv == /\ TypeOK /\ LeaderHoldsLease
       /\ \A n \in Nodes : seen[n] # NULL /\ lease # seen[n] => lease.version # seen[n].version
       /\ \A n \in Nodes : deadline[n] <= lease.expires
       /\ lease.holder # NULL => lease.holder \in Nodes /\ lease.fence = token[lease.holder]
       /\ \A n \in Nodes : deadline[n] <= now + TTL
THEOREM Kept == ASSUME Inv, NEW n \in Nodes, AcquireOrRenew(n) PROVE LeaderHoldsLease'
  BY DEF Inv, TypeOK, LeaderHoldsLease, AcquireOrRenew, Acting, Clock, CanTake, LeaseRecord
====
"""


@pytest.mark.parametrize("naturals", [3, 4, 5])
def test_a_constant_without_a_type_can_be_compared_with_a_record(naturals: int, tmp_path: Path) -> None:
    """TLA+ does not say whether a record equals a number, so NULL must be a model value."""
    shutil.copy(Path(__file__).parents[2] / "data/reviews/lease/LeaseElection.tla", tmp_path)
    about = obligation(LEASE_STEP, "Kept", tmp_path)
    sizes = tuple((symbol, 1) for symbol in about.declared if symbol.name == "MaxSkew")
    found = check(find_counterexample(about, [SearchBounds(2, naturals, sizes=sizes)], is_wide=False), about)
    assert found.scope.naturals == naturals


def test_what_a_scope_may_take_is_counted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """To write a scope out can take longer than to solve it, and counts as well."""
    about = obligation(BOARD, "OnceKept", tmp_path)
    assert find_counterexample(about) is not None
    monkeypatch.setattr("tlaverify.explain.counterexample.finite_search._MAX_GATES", 100)
    assert find_counterexample(about) is None


def test_one_in_which_what_was_not_cited_cannot_be_decided_says_so(tmp_path: Path) -> None:
    text = COUNTER.replace("Limit > 0", 'Limit > 0 /\\ Limit \\notin {{"none"}}')
    assert find_counterexample(obligation(text, "NeedsAssumption", tmp_path)) is None
    text = COUNTER.replace("Limit > 0", '"none" \\notin {Limit}')
    about = obligation(text, "NeedsAssumption", tmp_path)
    found = check(find_counterexample(about), about)
    assert found.undecided == ("Positive",)
    assert "Positive" in "\n".join(reading_lines(read_counterexample(about, found)))


def test_functions_whose_domain_depends_on_the_step(tmp_path: Path) -> None:
    about = obligation(GRID, "RowKept", tmp_path)
    found = check(find_counterexample(about), about)
    assert values(found)["p"] in ("1", "2")


@pytest.mark.slow
def test_that_no_subset_will_do_is_learnt_from_models_that_fail(tmp_path: Path) -> None:
    about = obligation(GRID, "Covered", tmp_path)
    found = check(find_counterexample(about), about)
    assert len(values(found)["sent"].split("to")) == 2
    assert find_counterexample(obligation(GRID, "Chosen", tmp_path)) is None


def test_none_where_only_a_definition_was_not_cited(tmp_path: Path) -> None:
    assert find_counterexample(obligation(COUNTER, "Opaque", tmp_path)) is None


@pytest.mark.parametrize(("assumption", "false"), [("x = 0", False), ("x' = 0", True)])
def test_one_step_does_not_refute_what_follows_from_a_fact_about_all_steps(
    assumption: str, false: bool, tmp_path: Path
) -> None:
    path = tmp_path / "M.tla"
    path.write_text(
        f"""---- MODULE M ----
EXTENDS Integers, TLAPS
VARIABLE x
THEOREM T == ASSUME {assumption} PROVE ~ENABLED (x' = 1 /\\ x' = x)
<1>1. ~(x' = 1 /\\ x' = x) OBVIOUS
<1> QED BY ONLY <1>1, PTL
====""",
        encoding="utf-8",
    )
    program = load_module(path)
    (theorem,) = obligations_of(program.main, program)
    assert (find_counterexample(theorem.obligations[-1]) is not None) == false


@cache
def suite(folder: str) -> tuple[Obligation, ...]:
    paths = sorted((ROOT / "tests" / "soundness" / folder).glob("*.tla"))
    return tuple(o for path in paths for theorem in read_theorems(path) for o in theorem.obligations)


def refuted(obligations: Sequence[Obligation], models: bool) -> list[Obligation]:
    """What is refuted in small scopes; with ``models``, in those of exact queries, too, for longer."""
    small = partial(find_counterexample, is_wide=False)
    search = find_counterexample if models else small
    return [o for o in obligations if search(o) is not None]


@pytest.mark.slow
def test_nothing_valid_is_refuted(full_budget: bool) -> None:
    assert [o.id for o in refuted(suite("valid"), models=full_budget)] == []


@pytest.mark.slow
def test_most_of_what_is_false_is_refuted() -> None:
    false = suite("invalid")  # the share in a sample moves by 4 points whenever a case is added
    found = refuted(false, models=False)
    assert len(found) > 0.4 * len(false)
    assert [o.id for o in found if prove_trivial(o)] == []


SCHEMAS = r"""---- MODULE Schemas ----
EXTENDS NaturalsInduction
CONSTANT c
VARIABLE x
Zero == c = 0
LEMMA Everything == ASSUME NEW P(_) PROVE P(0)
THEOREM Assumed == ASSUME ASSUME NEW P(_) PROVE P(0) PROVE x = 0 OBVIOUS
THEOREM Flexible == ASSUME ASSUME NEW VARIABLE v PROVE v = 0 PROVE x = 0 OBVIOUS
THEOREM Defined == ASSUME ASSUME NEW P(_) PROVE Zero PROVE c = 0 OBVIOUS
THEOREM Cited == x = 0 BY Everything
THEOREM False == x = 0 BY NatInduction
====
"""


def test_only_a_schema_of_the_library_is_known_to_hold(tmp_path: Path) -> None:
    (tmp_path / "Schemas.tla").write_text(SCHEMAS, encoding="utf-8")
    program = load_module(tmp_path / "Schemas.tla")
    obligations = [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]
    assert [o.step for o in obligations if find_counterexample(o) is not None] == ["Schemas!False"]


RECURSION = r"""
---- MODULE Recursion ----
EXTENDS Integers
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
THEOREM Linear == ASSUME NEW k \in Nat PROVE Sum(k) = k BY DEF Sum
RECURSIVE Fib(_)
Fib(n) == IF n = 0 \/ n = 1 THEN 1 ELSE Fib(n - 1) + Fib(n - 2)
THEOREM Branching == ASSUME NEW k \in Nat PROVE Fib(k) = 1 BY DEF Fib
THEOREM Concrete == ASSUME NEW k \in 1..2 PROVE (IF k = 1 THEN 1 ELSE Sum(110)) = 1 BY DEF Sum
THEOREM Large == ASSUME NEW k \in 1..2 PROVE Sum(55 * k) = 1540 BY DEF Sum
THEOREM Wide == ASSUME NEW k \in {2, 200} PROVE Fib(k) = 1 BY DEF Fib
RECURSIVE Fac(_)
Fac(n) == IF n = 0 THEN 1 ELSE n * Fac(n - 1)
THEOREM Product == ASSUME NEW k \in {2, 110, 200} PROVE Fac(k) = 0 BY DEF Fac
THEOREM Gauss == ASSUME NEW k \in Nat PROVE 2 * Sum(k) = k * (k + 1) BY DEF Sum
THEOREM Deep == ASSUME NEW k \in Nat PROVE (IF k = 0 THEN 1 ELSE Sum(k + 110)) > 0 BY DEF Sum
====
"""


@pytest.mark.parametrize("name", ["Linear", "Branching", "Concrete", "Large", "Wide", "Product"])
def test_a_recursion_on_an_unknown_number_is_refuted(name: str, tmp_path: Path) -> None:
    about = obligation(RECURSION, name, tmp_path)
    assert values(deeply(lambda: check(find_counterexample(about), about))) == {"k": "2"}


@pytest.mark.parametrize("name", ["Gauss", "Deep"])
def test_a_recursion_that_is_cut_off_refutes_no_true_theorem(name: str, tmp_path: Path) -> None:
    about = obligation(RECURSION, name, tmp_path)
    assert deeply(lambda: find_counterexample(about)) is None


def test_the_death_of_a_worker_ends_only_its_search(tmp_path: Path) -> None:
    text = "---- MODULE Small ----\nTHEOREM Zero == ASSUME NEW n \\in {0, 1} PROVE n = 0 OBVIOUS\n===="
    about, others = obligation(text, "Zero", tmp_path), set(multiprocessing.active_children())
    with WorkerPool(Options(jobs=1)) as pool:
        assert values(check(find_in_worker(pool, about), about)) == {"n": "1"}
        (worker,) = set(multiprocessing.active_children()) - others
        worker.kill()
        worker.join()
        assert find_in_worker(pool, about) is None
        assert find_in_worker(pool, about) is not None
