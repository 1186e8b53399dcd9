"""A lock with a proof as a person writes it, for the tests of repairs."""

import difflib
from pathlib import Path

from tlaverify import api

SPEC = r"""---- MODULE Lock ----
EXTENDS Naturals
CONSTANT Proc
VARIABLES pc, free
vars == <<pc, free>>
Init == pc = [p \in Proc |-> "idle"] /\ free = TRUE
Enter(p) == pc[p] = "idle" /\ free /\ free' = FALSE /\ pc' = [pc EXCEPT ![p] = "critical"]
Leave(p) == pc[p] = "critical" /\ free' = TRUE /\ pc' = [pc EXCEPT ![p] = "idle"]
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_vars
Mutex == \A p, q \in Proc : pc[p] = "critical" /\ pc[q] = "critical" => p = q
====
"""
CONFIGURATION = "SPECIFICATION Spec\nCONSTANT Proc = {a, b}\nINVARIANT Mutex\n"
PROOF = r"""---- MODULE LockProof ----
(* Why the lock is safe. *)
EXTENDS Lock, TLAPS

Types == pc \in [Proc -> STRING] /\ free \in BOOLEAN
\* Nobody is inside while the lock is free.
Held == free => /\ \A p \in Proc : pc[p] # "critical"
                /\ TRUE
Inv == Types /\ Mutex /\ Held

THEOREM Safety == Spec => []Mutex
<1>1. Init => Inv
  BY DEF Init, Inv, Types, Mutex, Held
<1>2. Inv /\ [Next]_vars => Inv'
  <2> SUFFICES ASSUME Inv, [Next]_vars PROVE Inv'
    OBVIOUS
  <2> USE DEF Inv, Types, Mutex, Held
  <2>1. ASSUME NEW p \in Proc, Enter(p) PROVE Inv'
    BY <2>1 DEF Enter  \* the hard case
  <2>2. ASSUME NEW p \in Proc, Leave(p) PROVE Inv'
    (* Only one process was inside. *)
    BY <2>2 DEF Leave
  <2>3. CASE UNCHANGED vars
    BY <2>3 DEF vars
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Next
<1>3. Inv => Mutex
  BY DEF Inv
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
====
"""
JOB = api.Job(api.Options(jobs=1, budget=0.2))
CANCEL = (
    "Next == \\E p \\in Proc : ",
    (
        'Cancel(p) == pc[p] = "idle" /\\ pc\' = [pc EXCEPT ![p] = "gone"] /\\ UNCHANGED free\n'
        "Next == \\E p \\in Proc : Cancel(p) \\/ "
    ),
)
"""A harmless new action."""
NO_GUARD = ("/\\ free /\\ ", "/\\ ")
"""A bug."""
PICKY = ("/\\ free /\\ ", '/\\ (free \\/ \\E q \\in Proc : pc[q] = "vip") /\\ ')
"""A weaker guard that is harmless, because no process is ever a "vip".  The invariant lacks that lemma."""


def changed(text: str, *pairs: tuple[str, str]) -> str:
    for old, new in pairs:
        assert old in text, old
        text = text.replace(old, new)
    return text


def write_lock(
    folder: Path, *edits: tuple[str, str], proof: str = PROOF, configuration: str = CONFIGURATION
) -> Path:
    """Write the specification after the edits, its configuration if there is one, and the proof."""
    (folder / "Lock.tla").write_text(changed(SPEC, *edits), encoding="utf-8")
    if configuration:
        (folder / "Lock.cfg").write_text(configuration + "CHECK_DEADLOCK FALSE\n", encoding="utf-8")
    (folder / "LockProof.tla").write_text(proof, encoding="utf-8")
    return folder / "LockProof.tla"


def difference(result: api.ModuleRepair) -> list[str]:
    """The removed and the added lines, with their signs."""
    lines = difflib.unified_diff(result.before.split("\n"), result.after.split("\n"), n=0, lineterm="")
    return [line for line in list(lines)[2:] if not line.startswith("@@")]
