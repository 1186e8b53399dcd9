"""A CHOOSE of a greatest element needs a bounded or finite set.  Each model has a false twin."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

Capture = pytest.CaptureFixture[str]

MAX = "Max(S) == CHOOSE x \\in S : \\A y \\in S : y <= x\n"
POSTS = r"""VARIABLES posts, last
NextId == IF posts = {} THEN 0 ELSE Max({p.id : p \in posts}) + 1
Init == posts = {} /\ last = 0
Post(u) == posts' = posts \cup {[id |-> NextId, by |-> u]} /\ last' = NextId
Drop == \E p \in posts : posts' = posts \ {p} /\ UNCHANGED last
Next == Drop \/ \E u \in User : Post(u)
TypeOK == posts \subseteq [id : Nat, by : User] /\ last \in Nat
Inv == \A p, q \in posts : p.id = q.id => p = q
"""
JOBS = r"""VARIABLES jobs, last
NextId == IF DOMAIN jobs = {} THEN 0 ELSE Max(DOMAIN jobs) + 1
Init == jobs = [j \in {} |-> 0] /\ last = 0
Post(u) == jobs' = jobs @@ (NextId :> [id |-> NextId, by |-> u, done |-> FALSE]) /\ last' = NextId
Finish == \E j \in DOMAIN jobs : jobs' = [jobs EXCEPT ![j].done = TRUE] /\ UNCHANGED last
Drop == jobs' = [j \in {k \in DOMAIN jobs : ~jobs[k].done} |-> jobs[j]] /\ UNCHANGED last
Next == Drop \/ Finish \/ \E u \in User : Post(u)
TypeOK == DOMAIN jobs \subseteq Nat /\ last \in Nat /\ \A j \in DOMAIN jobs : jobs[j].by \in User
Inv == \A j \in DOMAIN jobs : jobs[j].id = j
"""
DRAFTS = r"""VARIABLES drafts, last
Latest == CHOOSE d \in drafts : d.time = Max({e.time : e \in drafts})
Init == drafts = {} /\ last = 0
Save(U, t) == drafts' = drafts \cup [by : U, time : {t}] /\ UNCHANGED last
Publish == drafts # {} /\ last' = Latest.time /\ drafts' = {}
Next == Publish \/ \E U \in SUBSET User, t \in 0..3 : Save(U, t)
TypeOK == drafts \subseteq [by : User, time : 0..3] /\ last \in 0..3
Inv == last < 4
"""
SUMS = r"""VARIABLES sizes, last
Least(S) == CHOOSE u \in S : \A y \in S \ {u} : u + 1 <= y
Init == sizes = {1} /\ last = 1
Add == \E k \in 1..3 : sizes' = sizes \cup {k} /\ UNCHANGED last
Pick == last' = Least({a + b : a \in sizes, b \in sizes}) /\ UNCHANGED sizes
Next == Add \/ Pick
TypeOK == sizes \subseteq 1..3 /\ 1 \in sizes /\ last \in Nat
Inv == last > 0
"""
MODELS = {
    "a condition that needs types": (SUMS, "a + b", "a - 1"),
    "a growing set": (POSTS, ") + 1", ")"),
    "a set that never shrinks": (POSTS.replace("Drop \\/ ", ""), ") + 1", ")"),
    "a growing domain": (JOBS, "id |-> NextId", "id |-> last"),
    "an infinite set of bounded numbers": (DRAFTS, "Latest.time", "Latest.time + 1"),
}


def infer(folder: Path, text: str) -> int:
    head = "---- MODULE M ----\nEXTENDS Naturals, TLC\nCONSTANT User\n"
    (folder / "M.tla").write_text(f"{head}{MAX}{text}Small == last < 4\n====\n", encoding="utf-8")
    checks = "INVARIANTS TypeOK Inv CONSTRAINT Small CHECK_DEADLOCK FALSE"
    (folder / "M.cfg").write_text(f"INIT Init NEXT Next CONSTANT User = {{a, b}} {checks}", encoding="utf-8")
    return run(["infer", str(folder / "M.tla"), "--jobs", "1", "--budget", "0.4"])


@pytest.mark.slow
@pytest.mark.parametrize("name", MODELS)
def test_it_is_proved_without_a_guess_and_its_twin_is_refuted(
    tmp_path: Path, capsys: Capture, name: str
) -> None:
    text, right, wrong = MODELS[name]
    assert infer(tmp_path, text) == 0
    assert capsys.readouterr().out.count("proved for every size") == 2
    assert infer(tmp_path, text.replace(right, wrong)) == 10
