"""The result *holds*, and the only function that creates it."""

from collections.abc import Collection

from msgspec import Struct

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.ground import GENERATED
from tlaverify.induction.finite.steps import Core


class Holds(Struct, frozen=True):
    """A cell has no counterexample for one choice of constants, whatever TLA+ leaves open.

    bounds  the user's own ``Gen(n)`` that limit the state before the step.
    """

    bounds: tuple[str, ...]


def conclude_holds(core: Core, violation: Lit, premises: Collection[Lit]) -> Holds | None:
    """``Holds`` if the circuit is exact, and the premises alone exclude the violation; else None."""
    has_own_cuts = any(not cut.startswith(GENERATED) for cut in core.cuts)
    if core.is_exact and not has_own_cuts and core.literals <= {violation, *premises}:
        return Holds(core.cuts)
    return None
