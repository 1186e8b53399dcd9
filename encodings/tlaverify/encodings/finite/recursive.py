r"""Ground recursive functions: ``f[x \in S] == e`` means ``CHOOSE f : f = [x \in S |-> e]``."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from tlaverify.encodings.finite.circuit import TRUE, Lit
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicFunction
from tlaverify.kernel.term import Bind
from tlaverify.models.evaluate.values import Value

if TYPE_CHECKING:
    from tlaverify.encodings.finite.ground import Grounder


class _Lazy(SymbolicFunction):
    """A function whose values are computed on demand.  A value that depends on itself is undefined."""

    __slots__ = ("_cache", "_find")

    def __init__(self, guards: dict[Value, Lit], find: Callable[[Value], Symbolic | None]) -> None:
        super().__init__({}, guards)
        self._find = find
        self._cache: dict[Value, Symbolic | None] = {}

    def at(self, key: Value) -> Symbolic | None:
        if key not in self._cache:
            self._cache[key] = None
            self._cache[key] = self._find(key)
        return self._cache[key]


def recursive_function(
    grounder: Grounder,
    term: Bind,
    constructor: Bind,
    domain: dict[tuple[Value, ...], Lit],
    env: Env,
    frame: SymbolicFrame,
) -> Symbolic | None:
    """The unique function that satisfies the equation; None if its recursion does not end.

    domain  the possible elements of the domain, with their guards.
    """
    symbols = [b.symbol for b in constructor.bounds]
    rows = {row[0] if len(row) == 1 else tuple(row): (row, guard) for row, guard in domain.items()}

    def find(key: Value) -> Symbolic | None:
        if key not in rows:
            return None
        inner = {**env, term.bounds[0].symbol: itself, **dict(zip(symbols, rows[key][0], strict=True))}
        return grounder.value(constructor.body, inner, frame)

    guards = {key: guard for key, (_, guard) in rows.items() if guard != TRUE}
    itself = _Lazy(guards, find)
    table = {key: value for key in rows if (value := itself.at(key)) is not None}
    return SymbolicFunction(table, guards) if len(table) == len(rows) else None
