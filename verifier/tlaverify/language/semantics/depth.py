"""Limit how deep a definition is once the definitions that it uses are expanded.

The passes recurse through definitions, so a long chain of them is as deep as one nested expression.
"""

from collections.abc import Mapping
from typing import Final

from tlaverify.kernel.rewrite import children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Kind, Let, Symbol, Term

MAX_EXPANDED_DEPTH: Final = 4_000
"""Each operator and each use of a definition is one level.  Real modules stay below 200."""

MAX_LOCAL_DEFINITIONS: Final = 500
"""In one LET.  Each is substituted into all later ones, so the time grows with the square of their number."""

MAX_MODULE_CHAIN: Final = 200
"""Of modules that each use the next.  Each has a copy of the names of all that follow."""

FRAMES_PER_LEVEL: Final = 12
"""The calls of Python that the compiler of a model, the deepest pass, needs for one level."""


class ExpandedDepths:
    """Measures terms, and remembers the depths of the definitions."""

    def __init__(self) -> None:
        self._known: Final[dict[Symbol, int]] = {}

    def measure(
        self, term: Term, definitions: Definitions, local: Mapping[Symbol, int] = frozendict()
    ) -> int:
        """The number of levels.  ``local`` has the depths of the definitions of the enclosing LETs."""
        if isinstance(term, Let):
            inner = dict(local)
            for definition in term.defs:
                inner[definition.symbol] = self.measure(definition.body, definitions, inner)
            return 1 + self.measure(term.body, definitions, inner)
        depth = 0
        if isinstance(term, Apply):
            is_defined = term.op.kind is Kind.DEFINED
            depth = self._measure_definition(term.op, definitions) if is_defined else local.get(term.op, 0)
        for part in children(term):
            depth = max(depth, self.measure(part, definitions, local))
        return 1 + depth

    def _measure_definition(self, symbol: Symbol, definitions: Definitions) -> int:
        if symbol not in self._known and symbol in definitions:
            self._known[symbol] = 0  # a recursive call adds nothing
            self._known[symbol] = self.measure(definitions[symbol].body, definitions)
        return self._known.get(symbol, 0)
