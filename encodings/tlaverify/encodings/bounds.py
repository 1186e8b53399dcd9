"""Integer bounds from comparisons with literals, for example to see that a sequence is not empty."""

from tlaverify.encodings.smt import Expr


class Bounds:
    """Known facts of the forms ``n <= e``, ``e <= n``, ``e = n`` and their negations, with a literal n."""

    def __init__(self) -> None:
        self._facts: dict[Expr, list[tuple[str, int]]] = {}

    def note(self, term: Expr, kind: str, value: int) -> None:
        """Add a fact, in the form of ``Expr.compares``."""
        self._facts.setdefault(term, []).append((kind, value))

    def forget(self, term: Expr, kind: str, value: int) -> None:
        """Remove a fact; facts may be removed in any order."""
        self._facts[term].remove((kind, value))

    def decide(self, term: Expr, kind: str, value: int) -> bool | None:
        """Whether the comparison is true or false by the known bounds; None if they do not decide it."""
        if not self._facts.get(term):
            return None
        low, high, others = self._range(term)
        if low is not None and high is not None and low > high:
            return None  # the facts are contradictory: leave that to the solver
        match kind:
            case ">=":
                return _order(low, high, value)
            case "<=":
                above = _order(low, high, value + 1)
                return None if above is None else not above
        equal: bool | None = None
        if low == high == value:
            equal = True
        elif value in others or (low is not None and value < low) or (high is not None and high < value):
            equal = False
        return equal if kind == "=" or equal is None else not equal

    def _range(self, term: Expr) -> tuple[int | None, int | None, set[int]]:
        facts = self._facts[term]
        low = max((v for k, v in facts if k in (">=", "=")), default=None)
        high = min((v for k, v in facts if k in ("<=", "=")), default=None)
        others = {v for k, v in facts if k == "#"}
        while low is not None and low in others:
            low += 1
        while high is not None and high in others:
            high -= 1
        return low, high, others


def _order(low: int | None, high: int | None, value: int) -> bool | None:
    """Whether a term between ``low`` and ``high`` is at least ``value``; None if the bounds do not decide."""
    if low is not None and low >= value:
        return True
    if high is not None and high < value:
        return False
    return None
