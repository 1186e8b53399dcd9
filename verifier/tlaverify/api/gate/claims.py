"""Describe the answer of a table in the terms of the earliest ledgers (``ledger/first_format.py``)."""

from tlaverify.check.ledger.first_format import ClaimLine
from tlaverify.check.ledger.model import InductiveLine
from tlaverify.check.ledger.models import list_settings
from tlaverify.induction.table.table import InductionTable
from tlaverify.kernel.term import builtin, conjunction
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.models.states.tlc.record import InductiveRecord


def describe_claim(record: InductiveRecord, table: InductionTable, strength: str) -> InductiveLine:
    """The line that such a ledger would have for the table."""
    subject = table.subject
    formulas = [check.formula for check in sorted(subject.checks, key=lambda c: c.name) if check.formula]
    claim = builtin("=>", subject.system.formula, builtin("[]", conjunction(formulas)))
    assumed = sorted({f"ASSUME {p.name} ({p.meaning})" for p in table.record if p.kind == "assumption"})
    constants = [
        f"{part.name}: {'; '.join(assumed)}" if part.origin else part.name
        for part in table.record
        if part.kind == "constants"
    ]
    limits = assumed
    if table.scope.only_model:
        settings = () if subject.model is None else list_settings(subject.model)
        limits = [f"{s.setting} {s.value}" for s in settings if s.setting.endswith(("<-", "(...)"))]
        limits += table.bounds
    return ClaimLine(
        check=record.title,
        statement=statement_digest(claim, subject.system.definitions.get),
        strength=strength,
        invariants=record.invariants,
        constants=tuple(constants),
        limits=tuple(limits),
    ).as_line()
