"""A module of generated definitions and theorems, as a value."""

from __future__ import annotations

from dataclasses import dataclass
from textwrap import indent
from typing import Final

from tlaverify.check.proofs.draft import Draft, lines

WIDTH: Final = 100


@dataclass(frozen=True, slots=True)
class ModuleUnit:
    """``keyword name == statement``: a definition if ``keyword`` is empty, else an ASSUME or a THEOREM.

    statement  TLA+ text whose lines are indented relative to its first column.
    comment    is printed on the line above.
    """

    keyword: str
    name: str
    statement: str
    proof: Draft | None = None
    comment: str = ""

    def text(self) -> str:
        head = f"{self.keyword} {self.name} ==".lstrip()
        inline = self.proof is not None and "\n" not in self.statement
        body = f" {self.statement}" if inline else "\n" + indent(self.statement, "  ")
        proof = [] if self.proof is None else lines(self.proof)
        return "\n".join([*([rf"\* {self.comment}"] if self.comment else []), head + body, *proof])


@dataclass(frozen=True, slots=True)
class ProofModule:
    """A module that extends a specification with definitions and theorems."""

    name: str
    extends: tuple[str, ...]
    units: tuple[ModuleUnit, ...]

    def text(self) -> str:
        head = f" MODULE {self.name} ".center(WIDTH, "-") + f"\nEXTENDS {', '.join(self.extends)}"
        return "\n\n".join([head, *(unit.text() for unit in self.units)]) + f"\n{'=' * WIDTH}\n"
