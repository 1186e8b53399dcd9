"""Remove a prime from a term."""

from __future__ import annotations

from collections.abc import Mapping

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Level, Symbol, Term, is_builtin


def unprime(term: Term, definitions: Mapping[Symbol, Definition]) -> Term | None:
    """The state-level term e with ``e' = term``, or None if no such e is found.

    ``term`` is of action level, and its primes are distributed.  It has the form ``e'`` if all its
    state-dependent parts are primed, and all operators around them commute with priming.  For example,
    ``\\E i \\in S : f'[i] = c`` is ``(\\E i \\in S : f[i] = c)'``.
    """
    return _Unprimer(definitions).visit(term)


class _Unprimer:
    def __init__(self, definitions: Mapping[Symbol, Definition]) -> None:
        self._definitions = definitions
        self._levels = Levels()

    def visit(self, term: Term) -> Term | None:
        if self._levels.of(term) is Level.CONSTANT:
            return term
        if isinstance(term, Apply):
            if is_builtin(term, "'"):
                return term.args[0] if self._levels.of(term.args[0]) <= Level.STATE else None
            if not self._commutes(term.op):
                return None
            args = self._all(term.args)
            return None if args is None else Apply(term.op, args)
        if isinstance(term, Bind) and not term.binder.temporal:
            bounds, inside = open_bind(term)
            parts = self._all((inside, *(b.domain for b in bounds if b.domain is not None)))
            if parts is not None:
                domains = iter(parts[1:])
                before = [Bound(b.symbol, b.domain and next(domains)) for b in bounds]
                return bind(term.binder, before, parts[0])
        return None  # a Lambda or a recursive LET

    def _all(self, terms: tuple[Term, ...]) -> tuple[Term, ...] | None:
        out = []
        for t in terms:
            before = self.visit(t)
            if before is None:
                return None
            out.append(before)
        return tuple(out)

    def _commutes(self, op: Symbol) -> bool:
        """Whether ``op(e')`` equals ``op(e)'``."""
        if op.kind is Kind.BUILTIN:
            return op.name not in OPERATOR_LEVEL
        if op.level is not Level.CONSTANT:
            return False
        if op.kind is Kind.DEFINED:
            definition = self._definitions.get(op)
            return definition is not None and all(definition.leibniz)
        return op.kind is Kind.CONSTANT
