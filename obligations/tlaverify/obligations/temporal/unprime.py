"""Remove a prime from a term."""

from tlaverify.kernel.levels import Levels
from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import children, map_children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Kind, Level, Symbol, Term, is_builtin


def unprime(term: Term, definitions: Definitions) -> Term | None:
    """The state-level term e with ``e' = term``, or None if no such e is found.

    ``term`` is of action level, and its primes are distributed.  It has the form ``e'`` if all its
    state-dependent parts are primed, and all operators around them commute with priming.  For example,
    ``\\E i \\in S : f'[i] = c`` is ``(\\E i \\in S : f[i] = c)'``.
    """
    levels = Levels()

    def is_primed(t: Term) -> bool:
        if levels.of(t) is Level.CONSTANT:
            return True
        if is_builtin(t, "'"):
            return levels.of(t.args[0]) <= Level.STATE
        if isinstance(t, Apply):
            return _commutes(t.op, definitions) and all(map(is_primed, t.args))
        return isinstance(t, Bind) and not t.binder.temporal and all(map(is_primed, children(t)))

    def remove_primes(t: Term) -> Term:
        if levels.of(t) is Level.CONSTANT:
            return t
        return t.args[0] if is_builtin(t, "'") else map_children(t, remove_primes)

    return remove_primes(term) if is_primed(term) else None


def _commutes(op: Symbol, definitions: Definitions) -> bool:
    """Whether ``op(e')`` equals ``op(e)'``."""
    if op.kind is Kind.BUILTIN:
        return op.name not in OPERATOR_LEVEL
    if op.level is not Level.CONSTANT:
        return False
    if op.kind is Kind.DEFINED:
        definition = definitions.get(op)
        return definition is not None and all(definition.leibniz)
    return op.kind is Kind.CONSTANT
