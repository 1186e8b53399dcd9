"""The iterations of generated code are charged and limited."""

from collections.abc import Callable

import pytest

from tlaverify.kernel.meter import METER, Operation
from tlaverify.models.evaluate.values import Unlisted
from tlaverify.models.states.iterations import WorkCounter
from tlaverify.models.states.problems import OutOfSteps


def iterate(step: Callable[[], None], count: int) -> None:
    for _ in range(count):
        step()


def test_a_limit_is_exact_and_lasts() -> None:
    step = WorkCounter(is_bounded=True).make_step(4_321)
    iterate(step, 4_321)
    for _ in range(2):
        with pytest.raises(OutOfSteps):
            step()


def test_a_long_loop_is_charged_without_a_limit() -> None:
    before = METER.spent
    iterate(WorkCounter(is_bounded=False).make_step(None), 100_000)
    assert METER.spent - before == 100_000 * Operation.COMPILED_NODE


@pytest.mark.slow
def test_an_endless_call_fails_and_the_next_one_does_not() -> None:
    work = WorkCounter(is_bounded=True)
    step = work.make_step(None)
    with pytest.raises(Unlisted, match="iterations"):
        iterate(step, 10**8)
    work.count_nodes(1)
    iterate(step, 100_000)
