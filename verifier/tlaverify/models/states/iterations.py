"""Count and limit the work of generated code.

A call of generated code is charged by the size of its term.  That says nothing about long loops and
recursions, so the code also calls a function ``step`` in each iteration.
"""

import operator
from collections.abc import Callable, Iterator
from itertools import chain, cycle, islice, repeat
from typing import Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.evaluate.values import Unlisted
from tlaverify.models.states.problems import OutOfSteps

_NODES_PER_CHARGE: Final = 20_000
"""A charge costs as much as a small evaluation, so the work of many is charged at once."""
_UNITS_PER_CHARGE: Final = 10_000 * Operation.COMPILED_NODE
"""Loops with their own price are charged every few nominal milliseconds."""
_BLOCK: Final = 2_000
"""Other loops are compared with the price of the calls after this many iterations."""
_MAX_PER_CALL: Final = 10_000_000
"""The iterations of one call, if the caller has set no limit.  They take a few seconds."""
_DO_NOTHING: Final = repeat(None).__next__


class WorkCounter:
    """The work of one instance.

    is_bounded  whether recursive calls are iterations, and no call may go on for ever.
    has_recursion  whether the generated code has a recursive definition.
    nodes       an estimate of the nodes that all calls have evaluated.
    """

    def __init__(self, is_bounded: bool) -> None:
        self.is_bounded = is_bounded
        self.has_recursion = False
        self.nodes = 0
        self._charged = 0

    def count_nodes(self, nodes: int) -> None:
        """Charge the meter for calls of this total size."""
        self.nodes += nodes
        if (due := self.nodes - self._charged) > _NODES_PER_CHARGE:
            self._charged = self.nodes
            charge(Operation.COMPILED_NODE, due)

    def make_step(
        self, limit: int | None, price: Operation | None = None, pulse: Callable[[], None] = _DO_NOTHING
    ) -> Callable[[], None]:
        """The function that generated code calls in each iteration.  It charges the meter, so it may pause.

        limit  the iterations after which it raises OutOfSteps.  Without one, it raises Unlisted if a single
               call of a bounded instance takes too long.
        price  the price of each iteration.  Without one, the price of the calls covers short loops.
        pulse  is called with each charge.
        """
        size = _BLOCK if price is None else _UNITS_PER_CHARGE // price
        earlier_nodes, in_this_call = self.nodes, 0

        def end_block() -> None:
            nonlocal earlier_nodes, in_this_call
            paid, earlier_nodes = self.nodes - earlier_nodes, self.nodes
            in_this_call = 0 if paid else in_this_call + size
            if price is None:
                charge(Operation.COMPILED_NODE, max(0, size - paid))
            else:
                charge(price, size)
            pulse()
            if limit is None and self.is_bounded and in_this_call > _MAX_PER_CALL:
                raise Unlisted(f"it takes more than {_MAX_PER_CALL:,} iterations")

        # An iterator's ``__next__`` is the cheapest kind of call in Python.  This one survives exceptions.
        calls: Iterator[Callable[[], None]] = cycle(chain(repeat(_DO_NOTHING, size - 1), [end_block]))
        if limit is not None:
            calls = chain(islice(calls, limit), repeat(_give_up))
        return map(operator.call, calls).__next__


def _give_up() -> None:
    raise OutOfSteps
