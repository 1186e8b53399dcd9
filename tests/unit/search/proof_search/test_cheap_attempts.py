"""Short proofs that need only a small budget, each with a false twin."""

from pathlib import Path

import pytest

from tlaverify.check.proofs.draft import lines
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import proof_contexts
from tlaverify.search.proof_search.find import find_proof
from tlaverify.search.proof_search.prover import BudgetedProver
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool

pytestmark = pytest.mark.slow

PRINTER = r"""
CONSTANTS User, Doc, None, Logs(_, _, _), Full(_)
VARIABLES pc, held, out, log
vars == <<pc, held, out, log>>
Init == pc = [u \in User |-> "idle"] /\ held = [u \in User |-> None] /\ out = {} /\ log = 0
Take(u) == /\ pc[u] = "idle" /\ pc' = [pc EXCEPT ![u] = "send"] /\ out' = out
           /\ \E d \in Doc : held' = [held EXCEPT ![u] = d] /\ Logs(d, log, log')
Send(u) == /\ pc[u] = "send" /\ pc' = [pc EXCEPT ![u] = "idle"] /\ UNCHANGED <<held, log>>
           /\ IF Full(log) THEN out' = out ELSE out' = out \cup {held[u]}
Next == \E u \in User : Take(u) \/ Send(u)
Spec == Init /\ [][Next]_vars /\ \A u \in User : WF_vars(Send(u))
"""
SAFETY = PRINTER + r"THEOREM Goal == Spec => [](out \subseteq Doc)"
LIVENESS = PRINTER + r"""THEOREM Goal == Spec => \A w \in User : (pc[w] = "send") ~> (pc[w] = "idle")"""
CONSERVED = r"""
CONSTANTS A, B, Weight(_)
VARIABLES left, right
Total(S, T) == Weight(S \cup T)
Init == left = A /\ right = B
Next == \E e \in left : left' = left \ {e} /\ right' = right \cup {e}
Spec == Init /\ [][Next]_<<left, right>>
THEOREM Goal == Spec => [](left = {} => Weight(right) = Total(A, B))"""
FAIRNESS = r"""
VARIABLE door
Open == door # "open" /\ door' = "open"
THEOREM Goal == SF_door(Open) <=> (<>[](door = "open") \/ []<><<Open>>_door)"""
COMPOSITION = r"""
CONSTANTS K, V
Shuffle == {f \in [K -> K] : \A a \in K : \E b \in K : f[b] = a}
Same(s, t) == \E f \in Shuffle : t = [k \in K |-> s[f[k]]]
THEOREM Goal == \A s, t, u \in [K -> V] : Same(s, t) /\ Same(t, u) => Same(s, u)"""
SORTER = r"""
CONSTANTS Belt, Item, Broken, Nothing, Mix(_, _)
VARIABLES step, item, boxed, noise
Init == step = [b \in Belt |-> "load"] /\ item = [b \in Belt |-> Nothing] /\ boxed = {} /\ noise = 0
Load(b) == /\ step[b] = "load" /\ step' = [step EXCEPT ![b] = "test"] /\ UNCHANGED <<boxed, noise>>
           /\ \E i \in Item : item' = [item EXCEPT ![b] = i]
Test(b) == /\ step[b] = "test" /\ step' = [step EXCEPT ![b] = IF item[b] \in Broken THEN "load" ELSE "box"]
           /\ noise' = Mix(noise, item[b]) /\ UNCHANGED <<item, boxed>>
Box(b) == /\ step[b] = "box" /\ step' = [step EXCEPT ![b] = "load"] /\ boxed' = boxed \cup {item[b]}
          /\ UNCHANGED <<item, noise>>
Spec == Init /\ [][\E b \in Belt : Load(b) \/ Test(b) \/ Box(b)]_<<step, item, boxed, noise>>
THEOREM Goal == Spec => [](boxed \cap Broken = {})"""
MAILBOX = r"""
CONSTANTS Clerk, Name, Text, Posts(_, _)
VARIABLES busy, tray, filed, mail
Letter == [to : Name, text : Text]
Init == busy = {} /\ tray \in [Clerk -> Text] /\ filed = {} /\ mail = 0
Get(c) == /\ busy' = busy \cup {c} /\ Posts(mail, mail') /\ filed' = filed
          /\ \E l \in Letter : tray' = [tray EXCEPT ![c] = l]
File(c) == /\ c \in busy /\ busy' = busy \ {c} /\ filed' = filed \cup {tray[c].to} /\ mail' = mail
           /\ tray' = [tray EXCEPT ![c] = @.text]
Spec == Init /\ [][\E c \in Clerk : Get(c) \/ File(c)]_<<busy, tray, filed, mail>>
THEOREM Goal == Spec => [](filed \subseteq Name /\ tray \in [Clerk -> Letter \cup Text])"""
SIGNED = r"""
CONSTANTS Low, High, Score(_)
ASSUME Low \in Int /\ High \in Int
VARIABLES a, b
Total(x, y) == Score(x + y)
Spec == a = Low /\ b = High /\ [][a' = a + 1 /\ b' = b - 1]_<<a, b>>
THEOREM Goal == Spec => [](b = 0 => Score(a) = Total(Low, High))"""

CASES = {
    "a slice": (SAFETY, r"=> held[u] \in Doc", ('/\\ pc[u] = "send" /\\', "/\\")),
    "a domain": (LIVENESS, "DOMAIN pc = User", ("WF_vars(Send(u))", "WF_vars(Take(u))")),
    "a conserved value": (CONSERVED, r"left \cup right = A \cup B", (r"right \cup {e}", "{e}")),
    "a set that is only tested": (SORTER, r"item[b] \in Broken =>", ('THEN "load"', 'THEN "box"')),
    "a part of a union": (MAILBOX, r"tray[c] \in Letter", (r"/\ c \in busy /\ busy'", r"/\ busy'")),
    "a wider type": (SIGNED, r"a \in Int", ("b - 1", "b - 2")),
    "fairness": (FAIRNESS, "ENABLED", ("SF_", "WF_")),
    "a composition": (COMPOSITION, "DEFINE h", (r"\E b \in K : f[b] = a", "f[a] # a")),
}
"""A module, a part of its proof, and the edit that makes the theorem false."""


def search(text: str, folder: Path, kept: float) -> str:
    """The checked proof, or nothing.  ``kept`` is the share of the budget that the search must not use."""
    path, options = folder / "M.tla", Options(jobs=1)
    path.write_text(f"---- MODULE M ----\nEXTENDS Integers, TLAPS{text}\n====\n", encoding="utf-8")
    (theorem,) = proof_contexts(load_module(path).main)
    with WorkerPool(options) as pool:
        prover = BudgetedProver(options, pool, 15.0)
        prover.spent = kept * prover.budget
        draft = find_proof(theorem, prover).draft
        results = run_or_raise(obligations_of_draft(theorem, draft), options, pool=pool)
    return "\n".join(lines(draft)) if all(result.proved for result in results) else ""


@pytest.mark.parametrize("name", CASES)
def test_a_short_proof_is_found_early_and_none_of_its_twin(name: str, tmp_path: Path) -> None:
    text, part, edit = CASES[name]
    assert part in search(text, tmp_path, 0.65)
    assert not search(text.replace(*edit), tmp_path, 0.78)
