"""Lemmas that say the same for several labels are one, and simple lemmas have a sentence."""

import json
import subprocess
from collections.abc import Callable
from pathlib import Path

from commands import Finished

MODULE = r"""---- MODULE Lock ----
CONSTANT Proc
VARIABLES pc, owner
vars == <<pc, owner>>
Init == pc = [i \in Proc |-> "start"] /\ owner = {}
Start(i) == pc[i] = "start" /\ owner = {} /\ owner' = {i} /\ pc' = [pc EXCEPT ![i] = "read"]
Read(i) == pc[i] = "read" /\ pc' = [pc EXCEPT ![i] = "write"] /\ UNCHANGED owner
Write(i) == pc[i] = "write" /\ pc' = [pc EXCEPT ![i] = "free"] /\ UNCHANGED owner
Free(i) == pc[i] = "free" /\ owner' = {} /\ pc' = [pc EXCEPT ![i] = "done"]
Next == \E i \in Proc : Start(i) \/ Read(i) \/ Write(i) \/ Free(i)
Spec == Init /\ [][Next]_vars
Alone == \A i, j \in Proc : pc[i] = "write" /\ pc[j] = "write" => i = j
====
"""
ONLY_LEARNER = ("--without", "ic3", "--without", "mining")


def test_the_general_engine_joins_labels(run_verify: Callable[[str], Finished], tmp_path: Path) -> None:
    (tmp_path / "Lock.tla").write_text(MODULE, encoding="utf-8")
    lemmas = run_verify("infer Lock.tla --property Alone --json").json["lemmas"]
    (joined,) = (lemma for lemma in lemmas if "owner" in lemma["formula"])
    assert joined["formula"] == r'\A i \in Proc : pc[i] \in {"read", "write", "free"} => i \in owner'
    assert {need["against"] for need in joined["needed"]} == {"Start"}


def test_one_lemma_for_several_labels(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Lock.tla").write_text(MODULE, encoding="utf-8")
    done = subprocess.run(
        [loaded, "infer", "Lock.tla", "--property", "Alone", "--json", "--report", "page.html",
         *ONLY_LEARNER],
        cwd=tmp_path, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    formulas = [lemma["formula"] for lemma in json.loads(done.stdout)["lemmas"]]
    joined = [f for f in formulas if 'pc[p] \\in {"' in f]
    assert len(joined) == 1 and joined[0].endswith("=> p \\in owner")
    assert all(f'"{label}"' in joined[0] for label in ("read", "write", "free"))
    page = (tmp_path / "page.html").read_text(encoding="utf-8")
    assert "At most one Proc has pc " in page and len(formulas) == 2
    assert "Each Proc that has pc " in page and " is in owner." in page
