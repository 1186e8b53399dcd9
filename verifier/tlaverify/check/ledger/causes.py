"""What has changed in a specification since its ledger was written."""

from collections.abc import Mapping

from msgspec import Struct, field

from tlaverify.check.ledger.compare import changed_definitions
from tlaverify.check.ledger.model import Ledger, ModelLedger, Recorded
from tlaverify.check.ledger.models import RecordedModel, model_assumptions
from tlaverify.check.ledger.pieces import mark_changes
from tlaverify.check.ledger.record import record_specification
from tlaverify.kernel.diagnostic import Annotation
from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.program import Program


class Causes(Struct, frozen=True):
    """``definitions`` and ``assumptions`` have the changed ones by name.  One that is gone has no place.

    proved    the digests of the obligations that the ledger lists as proved.
    theorems  the names of the theorems that it lists as proved.
    """

    definitions: Mapping[str, Annotation] = field(default_factory=dict)
    assumptions: Mapping[str, Place | None] = field(default_factory=dict)
    proved: frozenset[str] = frozenset()
    theorems: frozenset[str] = frozenset()

    @property
    def has_any(self) -> bool:
        return bool(self.definitions or self.assumptions)

    def describe_assumptions(self) -> list[str]:
        return [
            f"ASSUME {n} {'has changed' if place else 'is gone'}" for n, place in self.assumptions.items()
        ]


def list_causes(old: Ledger | ModelLedger | None, present: Recorded | RecordedModel) -> Causes:
    if old is None:
        return Causes()
    new, places = present.ledger, present.places
    marks = mark_changes(changed_definitions(old, new), old.definitions, places, present.pieces)
    definitions = {name.partition("!")[2]: mark for name, mark in marks.items()}
    before, now = _list_assumptions(old), _list_assumptions(new)
    changed = (name for name in before | now if before.get(name) != now.get(name))
    assumptions = {name: places.get(name) for name in changed}
    if isinstance(old, ModelLedger):
        return Causes(definitions, assumptions)
    proved = frozenset(line.statement for line in old.obligations if line.verdict == "proved")
    theorems = frozenset(line.theorem for line in old.theorems if line.verdict == "proved")
    return Causes(definitions, assumptions, proved, theorems)


def find_causes(old: Ledger, program: Program) -> Causes:
    """Like ``list_causes``, for a module that has not been recorded."""
    return list_causes(old, record_specification(program.main, program))


def _list_assumptions(ledger: Ledger | ModelLedger) -> dict[str, str]:
    if isinstance(ledger, ModelLedger):
        return dict(model_assumptions(ledger))
    return {record.assumption: record.statement for record in ledger.assumptions}
