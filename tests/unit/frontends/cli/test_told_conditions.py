"""What ``verify explain`` says that the prover confirms is a theorem, with all that it assumes."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

DEFINITIONS = ("Typed", "Step", "Guarded", "Bump", "Low", "Set", "AllLow")
MODULE = r"""---- MODULE Told ----
EXTENDS Integers
CONSTANT P
VARIABLES a, b, f
Typed == a \in Int /\ b \in Int
Step == a' = a + 1 /\ b' = b
(* the invariant speaks of b only where a is large *)
Guarded == a > 10 => b = 3
THEOREM Premise == Typed /\ Guarded /\ Step => Guarded' BY DEF Typed, Guarded, Step
(* the same under a quantifier *)
Bump(p) == f' = [f EXCEPT ![p] = f[p] + 1] /\ a' = a
Low == f \in [P -> Int] /\ a \in Int
AllLow == \A p \in P : f[p] > 10 => a = 3
THEOREM Each == Low /\ AllLow /\ (\E p \in P : Bump(p)) => AllLow' BY DEF Low, AllLow, Bump
(* with constants of the proof *)
Set(k) == a' = k /\ b' = b
THEOREM Inner == ASSUME NEW k \in Int, Guarded PROVE Set(k) => Guarded'
<1>1. ASSUME Set(k) PROVE Guarded' BY <1>1 DEF Guarded, Set
<1> QED BY <1>1
====
"""


@pytest.mark.slow
def test_the_sentence_is_what_was_proved(loaded: str, tmp_path: Path) -> None:
    def verify(*words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [loaded, *words, "--no-cache", "--budget", "0.1"], cwd=tmp_path, capture_output=True, text=True,
            check=False, stdin=subprocess.DEVNULL,
        )  # fmt: skip

    (tmp_path / "Told.tla").write_text(MODULE, encoding="utf-8")
    said = verify("explain", "Told", "--json")
    output = {e["step"]: e for e in json.loads(said.stdout)["explanations"]}
    assert all(output[f"Told!{step}"]["condition"] for step in ("Premise", "Each", "Inner!<1>1"))
    again = [f"---- MODULE Again ----\nEXTENDS Told\nUSE DEF {', '.join(DEFINITIONS)}"]
    for one in output.values():
        if one["condition"]:
            theorem = one["condition"]["theorem"]
            assert "".join(theorem.split()) in "".join(one["text"].split())
            again.append(f"THEOREM {theorem} OBVIOUS")
    (tmp_path / "Again.tla").write_text("\n".join([*again, "====\n"]), encoding="utf-8")
    proved = verify("check", "Again")
    assert proved.returncode == 0, proved.stdout
