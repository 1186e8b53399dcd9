"""An order on terms that depends only on their text.  ``normal`` sorts with it; any order would be sound."""

from __future__ import annotations

import hashlib

from tlaverify.kernel.term import Apply, Bind, Decimal, Lambda, Let, Num, Str, Symbol, Term


class TermOrder:
    """Computes and caches the keys for sorting."""

    def __init__(self) -> None:
        self._digests: dict[Term, bytes] = {}

    def digest(self, term: Term) -> bytes:
        """A hash that only depends on the text of the term."""
        known = self._digests.get(term)
        if known is None:
            known = self._digests[term] = hashlib.sha256(self._digest(term)).digest()
        return known

    def _digest(self, term: Term) -> bytes:
        if isinstance(term, Apply):
            head = ["a", _label(term.op)]
            parts: list[Term] = list(term.args)
        elif isinstance(term, Bind):
            domains = [b.domain for b in term.bounds if b.domain is not None]
            head = ["b", term.binder.value]
            head += [_label(b.symbol) + ("" if b.domain is None else "!") for b in term.bounds]
            parts = [*domains, term.body]
        elif isinstance(term, Lambda):
            head = ["l", *map(_label, term.params)]
            parts = [term.body]
        elif isinstance(term, Let):
            head = ["t"]
            for d in term.defs:
                head += [_label(d.symbol), str(d.recursive), *map(_label, d.params)]
            parts = [*(d.body for d in term.defs), term.body]
        elif isinstance(term, Num):
            head, parts = ["n", str(term.value)], []
        elif isinstance(term, Str):
            head, parts = ["s", term.value], []
        else:
            assert isinstance(term, Decimal)
            head, parts = ["d", term.text], []
        return repr(head).encode() + b"".join(self.digest(p) for p in parts)


def _label(symbol: Symbol) -> str:
    return repr((symbol.kind.value, symbol.name, symbol.arity, "" if symbol.is_fresh else symbol.scope))
