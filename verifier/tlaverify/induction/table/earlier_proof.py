"""Read the claim of a generated proof module, so that a new proof does not erase another claim.

The earlier module is not elaborated, because the specification may have changed since it was written.
"""

from __future__ import annotations

import re
from typing import Final

from tlaverify.induction.graph.outline import THEOREMS
from tlaverify.induction.table.table import InvarianceClaim

_DEFINITION: Final = re.compile(r"^(\w+) ==(.*(?:\n .*)*)", re.MULTILINE)
_THEOREM: Final = re.compile(r"^THEOREM (\w+) ==(.*(?:\n (?! *(?:BY|OBVIOUS|OMITTED)\b).*)*)", re.MULTILINE)
_INVARIANT: Final = re.compile(rf"{THEOREMS[0]}\d*")


def find_lost_claim(earlier: str, new: InvarianceClaim) -> str:
    """A statement or a conjunct that only the earlier proof has; empty if the new proof may replace it.

    The new proof may replace it if their last theorems are the same, or if both are about the same
    specification and the new invariant has every conjunct of the earlier one.
    """
    claim, new_claim = _read_last_theorem(earlier), " ".join(f"{new.specification} => []{new.goal}".split())
    if claim == new_claim:
        return ""
    conjuncts = _read_conjuncts(earlier)
    kept = {name: " ".join(text.split()) or name for name, text in new.definitions.items()}
    if not conjuncts or claim.partition(" => []")[0] != " ".join(new.specification.split()):
        return claim or "something else"
    # A name that stands for itself is a definition of the specification. A lemma may have moved there.
    lost = (text for name, text in conjuncts.items() if text not in kept.values() and kept.get(name) != name)
    return next(lost, "")


def _read_last_theorem(text: str) -> str:
    """The theorem about the whole invariant.  Those about its properties may follow it."""
    theorems = {name: " ".join(statement.split()) for name, statement in _THEOREM.findall(text)}
    whole = (statement for name, statement in theorems.items() if name.rstrip("0123456789") == THEOREMS[-1])
    return ["", *theorems.values(), *whole][-1]


def _read_conjuncts(text: str) -> dict[str, str]:
    """For each conjunct of the inductive invariant, its formula if the text defines it, or else its name."""
    bodies = {name: " ".join(body.split()) for name, body in _DEFINITION.findall(text)}
    parts = (p.strip() for n, body in bodies.items() if _INVARIANT.fullmatch(n) for p in body.split("/\\"))
    return {name: bodies.get(name, name) for name in parts if name}
