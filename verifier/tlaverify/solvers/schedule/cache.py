"""Which solver outcomes ``sqlite_cache`` may store, and when a stored one may be used."""

from typing import Final

from tlaverify.kernel.verdict import Answer, Cause, Outcome

DISAGREES: Final = "the cache disagrees"
"""The first words of the note on an attempt whose outcome differs from the cached one."""


def is_cacheable(outcome: Outcome) -> bool:
    """Whether the outcome is reproducible. False after errors, timeouts and memory limits."""
    if outcome.answer is Answer.UNKNOWN:
        return outcome.cause in (Cause.BUDGET, Cause.INCOMPLETE)
    return outcome.answer in (Answer.UNSAT, Answer.SAT)


def is_reusable(kept: Outcome, solver: str, version: str, timeout: float | None) -> bool:
    """Whether a cached outcome can replace a new call of ``solver``.

    It must be ``is_cacheable``, come from the same solver and version, and have taken no longer than this
    run's
    safety timeout (wall seconds).  The timeout is not part of the key, but a run without a cache would have
    to meet it.
    """
    return (
        is_cacheable(kept)
        and version != "unknown"
        and (kept.solver, kept.version) == (solver, version)
        and (timeout is None or kept.seconds <= timeout)
    )


def disagreement(kept: Outcome, asked: Outcome) -> str:
    """The note for an attempt whose outcome contradicts the cached one; empty if it does not.

    A timeout, a memory limit or a crash contradicts nothing.
    """
    if not is_cacheable(asked) or kept.answer is asked.answer:
        return ""
    return f"{DISAGREES}: it holds {kept.answer.value}, {asked.solver} says {asked.answer.value}"
