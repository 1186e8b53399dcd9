"""What an engine for lemmas says to the table, and what it hears back.

An engine owns its state, and knows no other engine.  It never sees how a cell is proved.
Source: the interface ``Prover`` of Pono (M. Mann et al., CAV 2021).
"""

from collections.abc import Mapping, Sequence
from enum import Enum, auto
from typing import Protocol

from msgspec import Struct, field

from tlaverify.induction.problem.types import Typing
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import Value
from tlaverify.models.traces.trace import Trace


class Lemmas(Struct, frozen=True):
    """A guess that the goal, the types and these lemmas are inductive together.  A false one only costs time.

    premises   for the goal (None) and each new lemma, the lemmas that it seems to need.
    is_stable  whether the engine has found no instance in which the guess fails.  It is worth more effort.
    families   for each family of sets such as quorums, conjectures about it by their preferred names.
    """

    typing: Typing
    premises: Mapping[Term | None, Sequence[Term]]
    is_stable: bool = False
    families: Mapping[Term, Mapping[str, Term]] = field(default_factory=dict)

    @property
    def formulas(self) -> list[Term]:
        """The new lemmas, and the proved ones that they need."""
        return list(dict.fromkeys(premise for own in self.premises.values() for premise in own))


class Pause(Enum):
    """Why an engine returns without a result."""

    PAUSED = auto()
    EXHAUSTED = auto()


class Engine(Protocol):
    """A resumable search for one goal."""

    @property
    def progress(self) -> str:
        """Where the search stands, for the progress line."""

    def advance(self, proved: Sequence[Term], seconds: float) -> Lemmas | Trace | Pause:
        """Go on for about so many nominal seconds.  A trace violates the goal.

        proved  the invariants that lemmas may rest on.
        """

    def reject(self, constants: Mapping[Symbol, Value] | None) -> None:
        """The table has not proved the last lemmas.  It may have a counterexample with these constants."""
