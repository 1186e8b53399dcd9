"""Count the confirmed proofs and the tested theorems.  All reports use these figures."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct

from tlaverify.check.session.outcome.transcript import CheckedObligation, Transcript
from tlaverify.kernel.words import plural
from tlaverify.solvers.schedule.result import Confirmation


class ConfirmedProofs(Struct, frozen=True):
    """The result of ``--confirm``.

    proofs          the number of proofs by solvers or by the temporal decision procedure.
    by_solver       for each other solver, how many of them it confirmed.
    by_encoding     for each other encoding, how many were also proved from it.
    without_other   how many have the same text in all encodings.
    unconfirmed     the ids of the others, with the missing confirmation and the reason.
    """

    proofs: int
    by_solver: dict[str, int]
    by_encoding: dict[str, int]
    without_other: int
    unconfirmed: dict[str, str]


class TestedTheorems(Struct, frozen=True):
    """How many theorems are proved, how many of them were tested, and the ids of the others."""

    proved: int
    tested: int
    untested: list[str]


def count_confirmed(obligations: Iterable[CheckedObligation]) -> ConfirmedProofs | None:
    """None if no confirmation was requested."""
    confirmations = {o.id: o.confirmation for o in obligations if o.confirmation is not None}
    if not confirmations:
        return None
    found = {name: c for name, c in confirmations.items() if c.solver or c.encoding or c.reason}
    return ConfirmedProofs(
        proofs=len(found),
        by_solver=dict(Counter(c.solver for c in found.values() if c.solver).most_common()),
        by_encoding=dict(Counter(c.encoding for c in found.values() if c.encoding).most_common()),
        without_other=sum(c.alike for c in found.values()),
        unconfirmed={name: f"{_missing(c)}: {c.reason}" for name, c in found.items() if c.reason},
    )


def confirmation_lines(obligations: Sequence[CheckedObligation]) -> Iterator[str]:
    """The figures as text, with a line for each unconfirmed proof and the reason."""
    figures = count_confirmed(obligations)
    if figures is None:
        return
    for name, why in figures.unconfirmed.items():
        yield f"{name} is not confirmed by {why}"
    if checker := max(o.confirmation.checker for o in obligations if o.confirmation):
        agreed = figures.by_solver.get(checker, 0)
        yield f"{checker} agrees with {agreed} of {plural(figures.proofs, 'proved obligation')}"
        return
    alike = f", {figures.without_other} have no other" if figures.without_other else ""
    yield (
        f"of {figures.proofs} proofs, {_format_counts(figures.by_solver)} are confirmed by another solver "
        f"and {_format_counts(figures.by_encoding)} from another encoding{alike}"
    )


def count_tested(run: Transcript) -> TestedTheorems | None:
    """None if no test was requested.  A USE between theorems has no statement, so it is never tested."""
    if run.tested is None:
        return None
    proved = [theorem.root.id for theorem in run.theorems if theorem.verdict == "proved"]
    untested = [name for name in proved if name not in run.tested]
    return TestedTheorems(len(proved), len(run.tested), untested)


def tested_lines(run: Transcript) -> Iterator[str]:
    """The number of tested theorems as text; nothing if no theorem is proved."""
    figures = count_tested(run)
    if figures is not None and figures.proved:
        theorems = plural(figures.proved, "proved theorem")
        yield f"{figures.tested} of {theorems} tested in small interpretations"


def _format_counts(by: dict[str, int]) -> str:
    named = ", ".join(f"{name} {count}" for name, count in by.items())
    return f"{sum(by.values())}{f' ({named})' if named else ''}"


def _missing(confirmation: Confirmation) -> str:
    has = {"solver": confirmation.solver, "encoding": confirmation.encoding or confirmation.alike}
    return confirmation.checker or f"another {' or '.join(what for what, by in has.items() if not by)}"
