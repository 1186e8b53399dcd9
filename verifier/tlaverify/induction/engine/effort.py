"""How hard the solvers try to prove an obligation."""

from typing import Final

from msgspec import Struct

from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.options import Options


class Effort(Struct, frozen=True):
    """The solver settings and the budget of one query.

    portfolio  the name of the portfolio to run; empty for the user's.
    factor     multiplies the portfolio's budgets.
    encodings  the encodings to use; None for the user's.
    """

    portfolio: str
    factor: float
    encodings: tuple[str, ...] | None = None

    def apply(self, options: Options) -> Options:
        """Return the options for an attempt with this effort.  It looks for no counterexample."""
        if self.portfolio == "first" and ("z3" not in options.solvers or options.encodings is not None):
            return Effort("", min(self.factor, 1.0)).apply(options)  # the user may have excluded those passes
        return replace(
            options,
            portfolio=self.portfolio or options.portfolio,
            budget=self.factor * options.budget,
            encodings=self.encodings or options.encodings,
            refuter="",
            parts=False,
            fail_fast=False,
        )


FIRST_PASSES: Final = Effort("first", 1.0)
"""These passes prove most steps, and fail quickly."""
ALL_PASSES_BRIEFLY: Final = Effort("", 0.1)
"""For a step that needs another encoding or solver, but little time."""
ALL_PASSES: Final = Effort("", 1.0)
