"""Avoid the cost of Python's cycle collector."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def uncollected() -> Iterator[None]:
    """Disable the cycle collector, for work that creates many small objects and few cycles.

    Reference counting still frees objects.  This only avoids repeated cycle collections, whose cost grows
    with the number of live objects.  Objects that are alive at the end are moved to the oldest generation,
    which is rarely collected.

    Measured: it saves 0.11 of 2.5 s in reading a module with 565 obligations.
    """
    enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if enabled:
            gc.freeze()
            gc.unfreeze()
            gc.enable()


@contextmanager
def rarely_collected() -> Iterator[None]:
    """Collect cycles rarely, and not at all when the process ends afterwards; for a whole command.

    Python looks for cycles after 2,000 new objects.  Imports alone create thirty times as many, and
    they all stay alive.

    Measured: it saves 0.10 s in checking the proofs of Paxos, and 0.22 s in reading a large module.
    """
    gc.set_threshold(100_000)
    try:
        yield
    finally:
        gc.freeze()
