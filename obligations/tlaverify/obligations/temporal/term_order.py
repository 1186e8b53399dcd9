"""An order on terms that depends only on their text.  ``normal`` sorts with it; any order would be sound."""

import hashlib

from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Bind, Lambda, Let, Symbol, Term


class TermOrder:
    """Computes and caches the keys for sorting."""

    def __init__(self) -> None:
        self._digests: dict[Term, bytes] = {}

    def digest(self, term: Term) -> bytes:
        """A hash that only depends on the text of the term."""
        known = self._digests.get(term)
        if known is None:
            parts = (_describe_top(term).encode(), *map(self.digest, children(term)))
            known = self._digests[term] = hashlib.sha256(b"".join(parts)).digest()
        return known


def _describe_top(term: Term) -> str:
    """All of the term but its subterms."""
    if isinstance(term, Apply):
        return _label(term.op)
    if isinstance(term, Bind):
        return repr((term.binder.value, [(_label(b.symbol), b.domain is None) for b in term.bounds]))
    if isinstance(term, Lambda):
        return repr([*map(_label, term.params)])
    if isinstance(term, Let):
        return repr([(_label(d.symbol), d.recursive, *map(_label, d.params)) for d in term.defs])
    return ascii(term)


def _label(symbol: Symbol) -> str:
    return repr((symbol.kind.value, symbol.name, symbol.arity, "" if symbol.is_fresh else symbol.scope))
