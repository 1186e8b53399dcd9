"""Models in which a cache or a lazy value could change the answer."""

import subprocess

import pytest

pytestmark = pytest.mark.mostly_slow(5)


@pytest.mark.parametrize(
    ("name", "code", "words"),
    [
        ("PrimedArgument", 10, "P violated after 1 step"),
        ("UnusedValue", 10, "Inv violated after 650 steps"),
        ("EmptyDomain", 10, "no undefined value violated after 651 steps"),
        ("RecursiveUnion", 0, "true in all 2 states"),
        ("UnionInCase", 0, "true in all 1 state"),
    ],
)
def test_the_answer_is_that_of_plain_evaluation(folder, name: str, code: int, words: str) -> None:
    folder.copy("caches")
    assert folder.verify(f"check {name}.tla --max-states 2000") == code and words in folder.output


@pytest.mark.slow
def test_the_memory_limit_counts_nested_values(folder, installed: str) -> None:
    folder.copy("caches")
    command = [installed, "check", "NestedValues.tla", "--memory", "64"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 11 and "true in the first" in done.stdout


MESSAGES = r"""VARIABLES net, log
Init == net = {} /\ log = <<>>
Next == /\ Len(log) < 3
        /\ \E m \in {[to |-> 1, n |-> 1], [to |-> 2, n |-> 0], [to |-> 3]} :
              net' = net \cup {m} /\ log' = Append(log, m)
Inv == """
HOLDS, FALSE, UNDEFINED = "Inv true in all 40 states", "Inv violated", "no undefined value violated"


@pytest.mark.parametrize(
    ("invariant", "words"),
    [
        (r"\A p \in 1..2 : \A m \in net : m.to = p => m.n = 2 - p", HOLDS),
        (r"\A p \in 1..2 : \A m \in net : m.to = p => m.n = 1", FALSE),
        (r"\A p \in 1..3 : {m \in net : m.to = p /\ m.n > 1} = {}", UNDEFINED),
        (r"~\E m \in net : m.to = 1 /\ m.n = Len(log) - 2", FALSE),
        (r"~\E m \in net : m.n > 1 /\ m.to = Len(log)", UNDEFINED),
        (r"\E k \in {Len(log), 99} : \A a, b, c, d, e \in 1..k : a + b + c + d + e > 0", HOLDS),
        (r"\A m \in {log[i] : i \in DOMAIN log} : m.to = 1 => log[1] = m", FALSE),
        # The witness comes first, so the division by zero is never reached.
        (r"\E k \in {0, Len(log)} \cup {1} : 1 \div (1 - k) = 1", HOLDS),
        (r"\A i, j \in DOMAIN log : log[i].to = 1 /\ log[j].to = 2 => log[i].n > log[j].n", HOLDS),
        (r"\A i, j \in DOMAIN log : log[i].to = 1 /\ log[j].to = 2 => i < j", FALSE),
        (r"\A i \in DOMAIN log, j \in {} : log[i].n = 1 /\ j = 1 => FALSE", HOLDS),
        (r"{log[i] : i \in DOMAIN log} = net", HOLDS),
    ],
)
def test_a_shortened_loop_has_the_same_value_and_errors(folder, invariant: str, words: str) -> None:
    folder.module("M", MESSAGES + invariant, "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE")
    assert folder.verify("check M.cfg") == (0 if words == HOLDS else 10)
    assert words in folder.output


TEAMS = r"""VARIABLES node, team
Init == node = [p \in 1..2 |-> [role |-> "idle", load |-> 0]] /\ team = {}
Change == \E p \in 1..2, r \in {"idle", "busy", "dead"}, n \in 0..1 :
             team = {} /\ node' = [node EXCEPT ![p] = [role |-> r, load |-> n]] /\ team' = team
Pick == \E S \in SUBSET (DOMAIN node) : (\A p \in S : GUARD) /\ team' = S /\ node' = node
Next == Change \/ Pick
Inv == \A p \in team : GUARD"""


@pytest.mark.parametrize(
    ("guard", "states"),
    [('node[p].role # "dead"', 100), ("node[p].load > 0", 81), ('node[node[p].load + 1].role = "busy"', 68)],
)
def test_a_selection_of_subsets_follows_what_its_guard_observes(folder, guard: str, states: int) -> None:
    folder.module("M", TEAMS.replace("GUARD", guard), "INIT Init NEXT Next INVARIANT Inv")
    assert folder.verify("check M.cfg") == 0 and f"all {states} states" in folder.output
