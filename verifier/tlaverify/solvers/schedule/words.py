"""Messages that explain unknown verdicts."""

from collections.abc import Iterable
from typing import Final

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Cause, Outcome
from tlaverify.language.semantics.printing import show
from tlaverify.obligations.temporal.present import facts_of_the_present
from tlaverify.obligations.temporal.substituted import mistaken_fairness
from tlaverify.solvers.schedule.result import Attempt


def summary(attempts: Iterable[Attempt]) -> str:
    """One line for an Unknown: the reasons of each solver, then the encodings that did not apply.

    >>> summary([])
    'no pass of the portfolio applies'
    """
    by_solver: dict[str, list[str]] = {}
    notes: dict[str, list[str]] = {}
    for attempt in attempts:
        outcome = attempt.outcome
        if outcome is None:
            notes.setdefault(attempt.note, []).append(attempt.encoding)
        elif outcome.answer is not Answer.UNSAT:
            sat = outcome.answer is Answer.SAT
            if sat and attempt.weakened:
                continue
            reason = "sat (a candidate counterexample, not checked)" if sat else outcome.reason
            reasons = by_solver.setdefault(outcome.solver, [])
            if reason not in reasons:
                reasons.append(reason)
    if by_solver:
        return "; ".join(f"{solver}: {', '.join(reasons)}" for solver, reasons in by_solver.items())
    if len(notes) == 1:  # the names of the encodings do not matter
        return next(iter(notes)).removeprefix("not applicable: ")
    lines = (f"{', '.join(encodings)}: {note}" for note, encodings in notes.items())
    return "; ".join(lines) or "no pass of the portfolio applies"


def record_death(attempt: Attempt, cause: Cause, words: str) -> Attempt:
    """The attempt during which a worker died, with the cause of death as its outcome."""
    if not attempt.solver:
        return replace(attempt, note=f"the encoder failed: {words}", cause=cause)
    answer = Answer.ERROR if cause is Cause.NONE else Answer.UNKNOWN
    return replace(attempt, outcome=Outcome(answer, attempt.solver, "unknown", words, cause=cause))


_MAX_TABLEAU_STEPS: Final = 2_000
"""Notes of the temporal decision procedure; each attempt adds what is missing."""


def current_state_note(obligation: Obligation) -> str:
    """Return a note like ``; it would be if <1>2 held at all times`` for non-temporal facts."""
    names = [h.name or "an assumption" for h in facts_of_the_present(obligation, _MAX_TABLEAU_STEPS)]
    if not names:
        return ""
    return (
        f"; it would be if {' and '.join(dict.fromkeys(names))} held at all times, not just now: "
        "prove it without assumptions about the present state"
    )


def instance_fairness_note(obligation: Obligation) -> str:
    """Explain a temporal step that uses ``WF_v(A)`` where an INSTANCE needs its own fairness; else ""."""
    found = mistaken_fairness(obligation)
    if not found:
        return ""
    taken = " and ".join(" ".join(show(term).split()) for term in found)
    return (
        f"{taken} is not the fairness that the instance asks for: its ENABLED is evaluated before "
        "expressions replace the variables; give that ENABLED a name in the instantiated module, and say "
        "what it implies (docs/verdicts.md, fairness in instances)"
    )
