"""Each command that is suggested as a next step can be typed as it stands, and leads on."""

import inspect
import re
import shlex
import subprocess
from pathlib import Path

import pytest

from tlaverify.check.session import suggestions

pytestmark = pytest.mark.slow

COUNTER = r"""VARIABLE x
Init == x = 0
Next == x' = x + 1
Spec == Init /\ [][Next]_x
Pos == x >= 0
"""
OMITTED = "THEOREM Omitted == \\A n \\in Int : n + 1 > n\n"
REFUTED = "THEOREM Refuted == \\A n \\in Int : n * n > n\n  OBVIOUS\n"
USED = REFUTED + "THEOREM Uses == \\E n \\in Int : n * n > n\n  BY Refuted\n"
UNKNOWN = "THEOREM Unknown == \\E m, n \\in Int : n * n = m * m * m + 7\n  OBVIOUS\n"
NOT_INDUCTIVE = r"""VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = x + 1 /\ y' = y + x
Spec == Init /\ [][Next]_<<x, y>>
Big == x \in Int /\ y \in Int /\ y >= 0
THEOREM Kept == Big /\ Next => Big'
  BY DEF Big, Next
"""

PROOF = "THEOREM First == Init => x = 0\n  BY DEF Init\n"
CHANGES = {
    "repair_proofs": ("Init == x = 0", "Start == 0\nInit == x = Start"),
    "show_behaviour": ("+ 1", "- 1"),
}
"""The edits after which the gate makes a suggestion."""

LEADS_ON = {
    "explain_in_full": (REFUTED, "all", "explain", "n = "),
    "explain_failure": (UNKNOWN, "all", "explain", "Unknown/goal: not proved"),
    "check_fact": (USED, "all", "check", "Refuted"),
    "find_proof": (OMITTED, "all", "prove", "M!Omitted: proved"),
    "find_smaller_steps": (UNKNOWN, "explain M", "prove", "M!Unknown: "),
    "infer_lemmas": (NOT_INDUCTIVE, "all", "infer", "Big is proved for constants of every size"),
    "infer_property": (COUNTER, "all", "infer", "Pos is proved for constants of every size"),
    "new_module": (None, "all", "init --new", "wrote Tickets.tla"),
    "repair_proofs": (COUNTER + PROOF, "ledger check", "repair", "+  BY DEF Init, Start"),
    "show_behaviour": (COUNTER, "ledger check", "infer", "Pos is false in a reachable state"),
    "write_ledgers": (OMITTED, "ledger check", "ledger update", "wrote ledgers"),
}
"""For each suggestion: a module's text, the command that makes the suggestion, the suggested command, and a
part of what this prints."""


def test_every_suggestion_has_a_case() -> None:
    functions = inspect.getmembers(suggestions, inspect.isfunction)
    assert sorted(LEADS_ON) == [name for name, f in functions if f.__module__ == suggestions.__name__]


LONG = {"explain_failure", "find_smaller_steps"}


@pytest.mark.parametrize(
    "name", [pytest.param(n, marks=pytest.mark.slow) if n in LONG else n for n in LEADS_ON]
)
def test_a_suggested_command_leads_on(name: str, loaded: str, tmp_path: Path) -> None:
    text, command, suggested, expected = LEADS_ON[name]
    if text is not None:
        module = f"---- MODULE M ----\nEXTENDS Integers, TLAPS\n{text}====\n"
        (tmp_path / "M.tla").write_text(module, encoding="utf-8")

    def say(*words: str) -> str:
        done = subprocess.run(
            [loaded, *words], cwd=tmp_path, capture_output=True, text=True, check=False,
            stdin=subprocess.DEVNULL,
        )  # fmt: skip
        return done.stdout + done.stderr

    if name in CHANGES:
        (tmp_path / "M.cfg").write_text("SPECIFICATION Spec\nCONSTRAINT Init\nINVARIANT Pos\n")
        say("ledger", "update")
        (tmp_path / "M.tla").write_text((tmp_path / "M.tla").read_text().replace(*CHANGES[name]))
    output = say(*command.split(), "--budget", "0.1")
    found = re.search(rf"verify ({suggested}(?: [^\n]*?)?) (?:shows|looks|finds|searches|writes)\b", output)
    assert found, output
    assert expected in say(*shlex.split(found[1]))


STUTTERING = r"""Inv == x \in Nat
LEMMA First == Init => Inv
  BY DEF Init, Inv
LEMMA Step == Inv /\ Next => Inv'
  BY DEF Next, Inv
THEOREM Init /\ [][Next]_x => []Inv
  BY First, Step, PTL
"""


@pytest.mark.parametrize(
    ("old", "new", "suggests"),
    [
        ("", "", True),
        (r"Inv /\ Next => Inv'", r"ASSUME Inv, Next PROVE Inv'", True),
        (r"Inv /\ Next => Inv'", r"Inv /\ [Next]_x => Inv'", False),
        ("Inv == ", "VARIABLE y Inv == y = 0 /\\ ", False),
    ],
    ids=["a formula", "a sequent", "nothing is left out", "it would not hold"],
)
def test_an_open_stuttering_step_is_named(
    old: str, new: str, suggests: bool, loaded: str, tmp_path: Path
) -> None:
    text = COUNTER + STUTTERING.replace(old, new, 1)
    module = f"---- MODULE M ----\nEXTENDS Integers, TLAPS\n{text}====\n"
    (tmp_path / "M.tla").write_text(module, encoding="utf-8")
    for command in ("all", "explain"):
        done = subprocess.run(
            [loaded, command, "M", "--budget", "0.1"], cwd=tmp_path, capture_output=True, text=True,
            check=False,
        )  # fmt: skip
        said = "Step says nothing of stuttering steps: with [Next]_x there in place of Next"
        assert (said in done.stdout) is suggests, done.stdout
