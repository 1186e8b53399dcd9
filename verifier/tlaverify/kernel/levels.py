"""An upper bound for the level of a term ("Specifying Systems", section 17.2)."""

from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Bind, Kind, Level, Term


class Levels:
    """Computes and caches the levels of terms."""

    def __init__(self) -> None:
        self._cache: dict[Term, Level] = {}

    def of(self, term: Term) -> Level:
        """The level of a term; a term with ``\\EE`` or ``\\AA`` is temporal."""
        known = self._cache.get(term)
        if known is None:
            known = self._cache[term] = self._of(term)
        return known

    def has_constant_domains(self, term: Bind) -> bool:
        return all(b.domain is None or self.of(b.domain) is Level.CONSTANT for b in term.bounds)

    def _of(self, term: Term) -> Level:
        inner = max((self.of(c) for c in children(term)), default=Level.CONSTANT)
        if isinstance(term, Apply):
            op = term.op
            if op.kind is Kind.BUILTIN:
                return OPERATOR_LEVEL.get(op.name, inner)
            own = Level.STATE if op.kind is Kind.VARIABLE else op.level
            return max(own, inner)
        if isinstance(term, Bind) and term.binder.temporal:
            return Level.TEMPORAL
        return inner
