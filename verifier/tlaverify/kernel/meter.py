"""One meter for all work, so that a budget means the same in every part of the program.

Each part counts its own elementary steps, and the meter converts them into *nominal seconds*.  It never reads
a clock, so a budget ends at the same step on every machine.  ``bench/calibration.py`` measures the weights.

The scheduler (``engine/turns.py``) sets an alarm on the meter.  Without one, counting has no effect.
A scheduled job must not charge inside ``work.at_most``: that limit belongs to the thread, so it would also
apply to the job that runs during a pause.
"""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from enum import IntEnum, unique
from math import inf
from typing import Final

SECOND: Final = 1_000_000_000
"""The units in a nominal second.  They are integers, so their sum does not depend on its order."""


@unique
class Operation(IntEnum):
    """The elementary steps.  Each value is the step's weight in units."""

    COMPILED_NODE = 450
    """A node of a term, in one call of the generated code that evaluates it."""
    TRANSITION = 800
    """A successor of an explored state, or an edge of a graph in the search for lassos."""
    EVALUATION = 2_000
    """A step of the evaluator."""
    CODE_CHARACTER = 2_200
    """A character of generated code that is written and compiled."""
    GATE = 2_500
    """A gate of a circuit that is built, looked up or evaluated."""
    GROUND_FORMULA = 15_500
    """A formula that is added to a circuit."""
    SAT_PROPAGATION = 100
    """A literal that the SAT solver assigns."""
    LEARNER_NODE = 15_000
    """A node of the learner's search for a clause, or a ground instance of a clause."""
    SIMULATED_GATE = 350
    """A gate that is evaluated for a vector of states, or visited on the way to others."""
    WORD = 2
    """An operation of numpy on one element of an array."""
    PROOF_CHARACTER = 7_000
    """A character of a generated proof that is printed, parsed and turned into obligations."""
    SOLVER_MICROSECOND = 1_000
    """A nominal microsecond of the encoder and the SMT solvers (``Result.work``)."""


class Meter(threading.local):
    """The work of one thread.  A forked worker runs in a new thread, so it does not inherit the alarm.

    spent     the units so far.
    alarm     the reading from which ``on_alarm`` is called.
    on_alarm  gets whether the caller is at a checkpoint.  It may pause the caller, or raise an exception.
    """

    spent = 0
    alarm = inf

    def __init__(self) -> None:
        self.on_alarm: Callable[[bool], None] = lambda _: None
        self.steps = dict.fromkeys(Operation, 0)


METER: Final = Meter()


def charge(step: Operation, count: int = 1) -> None:
    """Count work.  Other work may run before this returns, but none that shares objects with the caller."""
    METER.steps[step] += count
    METER.spent += count * step
    if METER.spent >= METER.alarm:
        METER.on_alarm(False)


def checkpoint() -> None:
    """Declare that all shared objects are consistent, so that any other work may run now."""
    if METER.spent >= METER.alarm:
        METER.on_alarm(True)


@contextmanager
def uninterrupted() -> Iterator[None]:
    """Inside the ``with``, no other work runs.  This is for short work on an object that another job owns."""
    alarm, METER.alarm = METER.alarm, inf
    try:
        yield
    finally:
        METER.alarm = alarm
