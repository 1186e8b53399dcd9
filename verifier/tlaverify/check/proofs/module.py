"""A module of generated definitions and theorems, as a value."""

from __future__ import annotations

from textwrap import wrap

from msgspec import Struct

from tlaverify.check.proofs.draft import Draft, lines
from tlaverify.check.proofs.wrap import WIDTH, wrapped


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
