"""A module of generated definitions and theorems, as a value.

``as_one_proof`` turns it into the proof of its last theorem.
Before: ``Inv == ...  THEOREM A == ... BY DEF Inv  THEOREM B == ... BY A``.
After:  ``<1> DEFINE Inv == ...  <1> HIDE DEF Inv  <1>1. ... BY DEF Inv  <1> QED BY <1>1``.
"""

import re
from collections.abc import Mapping, Sequence
from textwrap import wrap
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, DraftStep, StepsProof, lines
from tlaverify.check.proofs.wrap import WIDTH, wrapped
from tlaverify.kernel.structs import replace

_STEP_NAME: Final = re.compile(r"<(\d+)>(\w+)\Z")


class ModuleUnit(Struct, frozen=True):
    """``keyword name == statement``: a definition if ``keyword`` is empty, else an ASSUME or a theorem.

    statement  TLA+ text whose lines are indented relative to its first column.
    comment    is printed on the line above.
    title      a name that says more, for the module that people read.
    instance_of  the name of the module, if the unit defines an instance.
    verbatim   for a unit that a person has written, its whole text.  ``statement`` then has its code.
    """

    keyword: str
    name: str
    statement: str
    proof: Draft | None = None
    comment: str = ""
    title: str = ""
    instance_of: str = ""
    verbatim: str = ""

    @property
    def identifier(self) -> str:
        """The name without its parameters."""
        return self.name.partition("(")[0]

    def text(self) -> str:
        if self.verbatim:
            return self.verbatim
        head = f"{self.keyword} {self.name} ==".lstrip()
        body = [f"{head} {self.statement}"]
        if not self.keyword or "\n" in self.statement or len(body[0]) > WIDTH:
            body = [head, *(f"  {line}" for line in wrapped(self.statement, WIDTH - 2))]
        comment = (
            rf"\* {line}" for sentence in self.comment.split("\n") for line in wrap(sentence, WIDTH - 3)
        )
        return "\n".join([*comment, *body, *([] if self.proof is None else lines(self.proof))])


class ProofModule(Struct, frozen=True):
    """A module that extends a specification with definitions and theorems."""

    name: str
    extends: tuple[str, ...]
    units: tuple[ModuleUnit, ...]

    @property
    def head(self) -> str:
        return f" MODULE {self.name} ".center(WIDTH, "-") + f"\nEXTENDS {', '.join(self.extends)}"

    def text(self) -> str:
        return "\n\n".join([self.head, *(unit.text() for unit in self.units)]) + f"\n{'=' * WIDTH}\n"


def as_one_proof(units: Sequence[ModuleUnit]) -> StepsProof:
    """A module's units as steps.  An assumption must have a proof."""
    steps: list[DraftStep] = []
    labels: dict[str, str] = {}
    for unit in units:
        if not unit.keyword:
            body = unit.statement.replace("\n", "\n  ")
            is_instance = body.startswith("INSTANCE ")
            steps.append(
                DraftStep("", f"{unit.name} == {body}" if is_instance else f"DEFINE {unit.name} ==\n  {body}")
            )
            steps += [] if is_instance else [DraftStep("", f"HIDE DEF {unit.identifier}")]
            continue
        proof = _deeper(unit.proof or OBVIOUS, labels)
        last = unit is units[-1]
        steps.append(
            DraftStep("" if last else str(len(labels) + 1), "QED" if last else unit.statement, proof)
        )
        labels[unit.name] = f"<1>{len(labels) + 1}"
    return StepsProof(tuple(steps))


def _deeper(draft: Draft, labels: Mapping[str, str]) -> Draft:
    """The proof one level down, citing steps in place of theorems."""

    def cited(fact: str) -> str:
        step = _STEP_NAME.match(fact)
        return f"<{int(step[1]) + 1}>{step[2]}" if step else labels.get(fact, fact)

    if isinstance(draft, StepsProof):
        return StepsProof(tuple(replace(s, proof=s.proof and _deeper(s.proof, labels)) for s in draft.steps))
    return replace(draft, facts=tuple(map(cited, draft.facts))) if isinstance(draft, ByProof) else draft
