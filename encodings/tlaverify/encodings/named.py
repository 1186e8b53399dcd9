"""Mark the equations among the hypotheses that should also hold for the symbols of sets.

By default, ``X = Y \\ Z`` is encoded as "both sides have the same elements", which suffices for most proofs.
But a lemma about the *value*, such as ``Cardinality(S \\ T) = ...``, needs an equation between values of sort
U, so that both sides are the same argument of Cardinality.

``NAMED_EQUAL`` marks an equation that a hypothesis asserts. It is encoded in both ways if one side is a plain
value without a form.  If both sides have a form, as in ``{x \\in S : P(x)} = f[p]``, few proofs
need the second equation; ``EQUAL_VALUES`` states it nevertheless.
"""

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Final

from tlaverify.kernel.operators import SET_OPERATIONS
from tlaverify.kernel.rewrite import map_parts, subterms
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Symbol, Term, is_builtin, is_builtin_of

NAMED_EQUAL: Final = Symbol("= by name", Kind.BUILTIN, 2)
EQUAL_VALUES: Final = Symbol("= as values", Kind.BUILTIN, 2)


@lru_cache(1024)
def name_equations(t: Term) -> Term:
    """Mark each ``=`` that the hypothesis ``t`` asserts, also below quantifiers and premises.

    Before: ``\\A x \\in S : P(x) => F(x) = {x}``.  After: the same with the mark.  Equations in ``P(x)`` get
    none.
    """
    return _marked(t, lambda e: Apply(NAMED_EQUAL, e.args))


def equate_values(hypotheses: Sequence[Term], goal: Term) -> tuple[Term, ...]:
    """Mark the asserted equations between two sets that may be the arguments of an operator.

    These are explicit sets, and ``f[p]`` if the sequent has a call such as ``Quorums(f[q])``.  Extensionality
    cannot replace the mark under a quantifier, because only closed terms are compared.
    """

    def may_be_argument(side: Term) -> bool:
        if is_builtin(side, "APPLY"):
            return any(side.args[0] in _list_passed_functions(t) for t in (*hypotheses, goal))
        return is_written_out(side)

    def mark(e: Apply) -> Term:
        return Apply(EQUAL_VALUES, e.args) if all(map(may_be_argument, e.args)) else e

    return tuple(_marked(hypothesis, mark) for hypothesis in hypotheses)


@lru_cache(1024)
def _list_passed_functions(t: Term) -> frozenset[Term]:
    """Each ``f`` for which some ``f[p]`` is the argument of an operator that is not built in."""
    calls = (call for call in subterms(t) if isinstance(call, Apply) and call.op.kind is not Kind.BUILTIN)
    return frozenset(a.args[0] for call in calls for a in call.args if is_builtin(a, "APPLY"))


def is_written_out(t: Term) -> bool:
    """Whether it is a set comprehension, a function constructor or a union, intersection or difference."""
    if isinstance(t, Bind):
        return t.binder in (Binder.FILTER, Binder.MAP, Binder.FUNCTION)
    return is_builtin_of(t, SET_OPERATIONS)


def _marked(t: Term, mark: Callable[[Apply], Term]) -> Term:
    if isinstance(t, Bind):
        if t.binder not in (Binder.FORALL, Binder.EXISTS):
            return t
        return map_parts(t, lambda body: _marked(body, mark))
    if is_builtin(t, "="):
        return mark(t)
    if is_builtin_of(t, ("/\\", "\\/")):
        return _rebuilt(t, tuple(_marked(a, mark) for a in t.args))
    if is_builtin(t, "=>"):
        return _rebuilt(t, (t.args[0], _marked(t.args[1], mark)))
    return t


def _rebuilt(t: Apply, args: tuple[Term, ...]) -> Term:
    return t if all(a is b for a, b in zip(args, t.args, strict=True)) else Apply(t.op, args)
