"""Read the ledgers of format 1.

Format 1 has two shapes for an inductive check.  The later one is that of format 2.  The earlier one has a
single digest for the *claim* that the specification implies the invariants, and lists what *limits* the
answer.  A question cannot be computed from these.  So the gate describes its own answer in the same terms,
and compares that (``api/gate/claims.py``).
"""

from typing import Any, Final

from msgspec import Struct

from tlaverify.check.ledger.model import InductiveLedger, InductiveLine, QuestionPart
from tlaverify.kernel.escapes import WHITESPACE
from tlaverify.solvers.schedule.stored import structure

CLAIM: Final = "claim"
LIMIT: Final = "limit"


class ClaimLine(Struct, frozen=True):
    """An inductive check in the earlier shape.

    statement  the digest of the claim.
    constants  each choice of the constants for which it holds; none if it is proved.
    limits     the assumptions, the replaced definitions and the bounds on which the answer depends.
    """

    check: str
    statement: str
    strength: str
    invariants: tuple[str, ...]
    constants: tuple[str, ...]
    limits: tuple[str, ...]

    def as_line(self) -> InductiveLine:
        parts = (
            QuestionPart(CLAIM, "", self.statement),
            *(QuestionPart("invariant", name) for name in self.invariants),
            *(QuestionPart("constants", values.translate(WHITESPACE)) for values in self.constants),
            *map(_read_limit, self.limits),
        )
        return InductiveLine(self.check, self.strength, tuple(sorted(parts)) if self.statement else ())


class _ClaimLedger(Struct, frozen=True):
    format: int
    module: str
    path: str
    checks: tuple[ClaimLine, ...]


def _read_limit(text: str) -> QuestionPart:
    """An assumption ends with the digest of its meaning, in parentheses."""
    if not text.startswith("ASSUME "):
        return QuestionPart(LIMIT, text.translate(WHITESPACE))
    formula, _, digest = text.rpartition(" (")
    return QuestionPart(LIMIT, " ".join(formula.split()), digest.removesuffix(")"))


def is_claim(line: InductiveLine) -> bool:
    """Whether the line was read from the earlier shape."""
    return any(part.kind == CLAIM for part in line.question)


def read_claims(data: dict[str, Any]) -> InductiveLedger | None:
    """The ledger for parsed JSON in the earlier shape; None for another shape.  Raises ValueError."""
    checks = data.get("checks")
    if not isinstance(checks, list) or not any(isinstance(c, dict) and "limits" in c for c in checks):
        return None
    old = structure(data, _ClaimLedger)
    return InductiveLedger(old.module, old.path, tuple(line.as_line() for line in old.checks), format=1)


def escape_values(data: Any) -> Any:
    """Format 1 has the tabs and line ends of strings as they are, and format 2 has their escapes."""
    if isinstance(data, list):
        return [*map(escape_values, data)]
    if not isinstance(data, dict):
        return data
    if str(data.get("setting")).startswith("ENVIRONMENT "):  # it is no TLA+, and stays as it is
        return data
    key = "name" if data.get("kind") == "constants" else "value"
    if isinstance(data.get(key), str):
        return {**data, key: data[key].translate(WHITESPACE)}
    return {name: escape_values(part) for name, part in data.items()}
