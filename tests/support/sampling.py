"""CI runs a sample of the cases of a long test; ``python -m bench long_tests cases`` runs them all."""

from collections.abc import Iterable

all_cases = False
"""Whether pytest has the option ``--all-cases``.  It is set before the tests are collected."""


def sample[Case](cases: Iterable[Case], every: int) -> list[Case]:
    """One of ``every`` cases, always the same ones.  Never use this for false twins."""
    return list(cases)[:: 1 if all_cases else every]
