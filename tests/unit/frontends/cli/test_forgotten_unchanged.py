"""An action that leaves a variable open is told so, and no other is."""

import re
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(2)

INNER = """---- MODULE Inner ----
EXTENDS Integers
VARIABLES p, q
More == p' = p + 1
====
"""

MODULE = r"""---- MODULE Forgot ----
EXTENDS Integers, Sequences, TLAPS
CONSTANT P
VARIABLES a, b, on, pc, f, msgs, seq
I == INSTANCE Inner WITH p <- a, q <- b
Up == a' = a + 1
Num == a \in Nat /\ b \in Nat
THEOREM Numbers == Num /\ Up => Num' BY DEF Num, Up
Flag == a \in Nat /\ on \in BOOLEAN
THEOREM Booleans == Flag /\ Up => Flag' BY DEF Flag, Up
Text == a \in Nat /\ pc \in {"idle", "busy"} /\ (pc = "busy" => a > 0)
THEOREM Strings == Text /\ Up => Text' BY DEF Text, Up
Low == a \in Nat /\ f \in [P -> Nat] /\ \A p \in P : f[p] <= a
THEOREM Functions == Low /\ Up => Low' BY DEF Low, Up
Short == a \in Nat /\ seq \in Seq(Nat) /\ Len(seq) <= a
THEOREM Sequences == Short /\ Up => Short' BY DEF Short, Up
Sent == a \in Nat /\ msgs \subseteq Nat
THEOREM Sets == Sent /\ Up => Sent' BY DEF Sent, Up
Take(p) == f[p] > 0 /\ f' = [f EXCEPT ![p] = f[p] - 1]
Held == a \in Nat /\ f \in [P -> Nat]
THEOREM Parameters == Held /\ (\E p \in P : Take(p)) => Held' BY DEF Held, Take
Reset == \/ a' = a + 1 /\ b' = b
         \/ a > 7 /\ a' = 0
THEOREM Branch == Num /\ Reset => Num' BY DEF Num, Reset
THEOREM Boxed == Num /\ [Reset \/ Up]_<<a, b>> => Num' BY DEF Num, Reset, Up
THEOREM Instance == Num /\ I!More => Num' BY DEF Num, I!More

(* false for other reasons *)
Down == a' = a - 1
THEOREM Lower == Num /\ Down => Num' BY DEF Num, Down
Fall == b' = b - 1
THEOREM Apart == Num /\ Up /\ Fall => Num' BY DEF Num, Up, Fall
Send(m) == msgs' = msgs \cup {m}
Whole == Send(1) /\ a' = a + 1 /\ b' = b
THEOREM Part == ASSUME Num, Sent, Whole PROVE Num'
<1>1. Send(1) BY DEF Whole
<1>2. Num' BY <1>1 DEF Num, Send
<1> QED BY <1>2

(* true *)
THEOREM Said == Num /\ Up /\ UNCHANGED b => Num' BY DEF Num, Up
THEOREM Silent == Num /\ Up => a' \in Nat BY DEF Num, Up
====
"""

ENABLED = r"""---- MODULE Able ----
EXTENDS Integers, Sequences, TLAPS
VARIABLES x, q
Typed == x \in Nat /\ q \in Seq(1..2)
Both == \A n \in {1, 2} : q' = Append(q, n)
THEOREM Never == Typed => ENABLED Both BY ExpandENABLED DEF Typed, Both
Down == x > 0 /\ x' = x - 1
THEOREM Always == Typed => ENABLED Down BY ExpandENABLED DEF Typed, Down
THEOREM Not == Typed => ~ENABLED Down BY ExpandENABLED DEF Typed, Down
THEOREM Grows == Typed => ~ENABLED (x' > x) BY ExpandENABLED DEF Typed
THEOREM Idle == Typed => ENABLED <<x' = x>>_x BY ExpandENABLED DEF Typed
THEOREM Right == Typed /\ x > 0 => ENABLED Down BY ExpandENABLED DEF Typed, Down
THEOREM More == Typed => ENABLED (x' > x) BY ExpandENABLED DEF Typed
====
"""


COUNT = r"""---- MODULE Count ----
EXTENDS Integers
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == y' = y + 1
Spec == Init /\ [][Next]_<<x, y>>
Inv == x = 0 /\ y \in Nat
THEOREM Kept == Inv /\ [Next]_<<x, y>> => Inv' BY DEF Inv, Next
====
"""

SAID = {
    "Numbers": "Up says nothing of b' (add UNCHANGED b)",
    "Booleans": "Up says nothing of on' (add UNCHANGED on)",
    "Strings": "Up says nothing of pc' (add UNCHANGED pc)",
    "Functions": "Up says nothing of f' (add UNCHANGED f)",
    "Sequences": "Up says nothing of seq' (add UNCHANGED seq)",
    "Sets": "Up says nothing of msgs' (add UNCHANGED msgs)",
    "Parameters": "Take says nothing of a' (add UNCHANGED a)",
    "Branch": "Reset says nothing of b' in one of its cases (add UNCHANGED b there)",
    "Instance": "I!More says nothing of b' (add UNCHANGED b)",
}


def run(loaded: str, folder: Path, name: str, text: str) -> dict[str, tuple[str, str]]:
    """By theorem that is not proved, its verdict and what the summary says of it."""
    (folder / f"{name}.tla").write_text(text, encoding="utf-8")
    said = subprocess.run(
        [loaded, "check", name, "--no-cache", "--budget", "0.05"],
        cwd=folder, capture_output=True, text=True, check=False,
    ).stdout  # fmt: skip
    found = re.findall(rf"^  (\w+) {name}\.tla:\d+  (.*?) *(?:<\S+ of )?THEOREM (\w+)$", said, re.MULTILINE)
    return {theorem: (verdict, why) for verdict, why, theorem in found}


@pytest.mark.slow
def test_what_an_action_says_nothing_of_is_reported(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Inner.tla").write_text(INNER, encoding="utf-8")
    found = run(loaded, tmp_path, "Forgot", MODULE)
    assert {name: found[name] for name in SAID} == {name: ("refuted", why) for name, why in SAID.items()}
    assert "says nothing of" in found["Boxed"][1]
    assert found["Lower"] == ("refuted", "Down breaks Num")
    assert found["Apart"][0] == "refuted" and "says nothing" not in found["Apart"][1] + found["Part"][1]
    assert not {"Said", "Silent"} & found.keys()


def test_no_lemmas_are_to_be_looked_for(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Count.tla").write_text(COUNT, encoding="utf-8")
    for words in (("all",), ("explain", "Count!Kept")):
        said = subprocess.run(
            [loaded, *words, "--no-cache", "--budget", "0.1"],
            cwd=tmp_path, capture_output=True, text=True, check=False,
        ).stdout  # fmt: skip
        assert "Next says nothing of x' (add UNCHANGED x)" in said and "verify infer" not in said


def test_false_claims_about_enabled_are_refuted(loaded: str, tmp_path: Path) -> None:
    found = run(loaded, tmp_path, "Able", ENABLED)
    refuted = {name for name, (verdict, _) in found.items() if verdict == "refuted"}
    assert refuted == {"Never", "Always", "Not", "Grows", "Idle"}
