"""CI runs a sample of the cases of a long test; ``python -m bench long_tests cases`` runs them all."""

from collections.abc import Callable, Iterable

import pytest

all_cases = False
"""Whether pytest has the option ``--all-cases``.  It is set before the tests are collected."""


def sample[Case](cases: Iterable[Case], every: int) -> list[Case]:
    """One of ``every`` cases, always the same ones.  Never use this for false twins."""
    return list(cases)[:: 1 if all_cases else every]


def long_search[Test: Callable[..., None]](test: Test) -> Test:
    """Leave a test out of CI.  Use this only for a successful search, which guards no verdict."""
    reason = "a long search: python -m bench long_tests cases"
    return pytest.mark.slow(pytest.mark.skipif(not all_cases, reason=reason)(test))
