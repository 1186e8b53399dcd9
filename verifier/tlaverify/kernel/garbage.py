"""Avoid the cost of Python's cycle collector."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager

_SETTLING: list[None] = []
"""An entry for each open ``settled`` block.  ``gc.get_freeze_count`` would visit every frozen object."""


@contextmanager
def uncollected() -> Iterator[None]:
    """Disable the cycle collector, for work that creates many small objects and few cycles.

    Reference counting still frees objects.  This only avoids repeated cycle collections, whose cost grows
    with the number of live objects.  Objects that are alive at the end are moved to the oldest generation,
    which is rarely collected.
    """
    enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if enabled:
            if not _SETTLING:
                gc.freeze()
                gc.unfreeze()
            gc.enable()


@contextmanager
def settled() -> Iterator[None]:
    """Exclude all present objects from cycle collection, for work during which they stay alive.

    New objects are collected as usual.
    """
    gc.freeze()
    _SETTLING.append(None)
    try:
        yield
    finally:
        _SETTLING.pop()
        gc.unfreeze()


@contextmanager
def rarely_collected() -> Iterator[None]:
    """Collect cycles rarely, and not at all when the process ends afterwards; for a whole command.

    Python looks for cycles after 700 new objects.  Imports alone create a hundred times as many, and
    they all stay alive.
    """
    gc.set_threshold(100_000)
    try:
        yield
    finally:
        gc.freeze()
