r"""Atoms from comparisons that are nested in terms, or that mention elements of sets in the state.

\E v \in msgs : known' = [known EXCEPT ![n] = [m \in Node |-> Max(@[m], v[m])]]
gives   \E v \in msgs : known[n][m] < v[m]
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.kernel.binders import exists
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.operators import RELATIONS
from tlaverify.kernel.term import Apply, Bound, Term, builtin, is_builtin_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.grammar.walk import walk
from tlaverify.search.infer.problem.atoms import Template, read_off

_MAX_CHOSEN: Final = 2
"""The largest number of existential variables in an atom.  Its circuit grows exponentially with them."""


def propose_elements(system: TransitionSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The comparisons in the formulas, also inside terms.

    A variable that ranges over a set in the state is bound by an existential quantifier.  Others become
    parameters.
    """
    definitions = system.definitions

    def unfold(call: Apply) -> bool:
        return call.op in system.own and bool(call.free or variables_in(call, definitions))

    for term, sorts in walk(texts, definitions, unfold, lambda _: True, domains=True):
        if is_builtin_of(term, RELATIONS) and not mentions_next(term, definitions):
            used = _find_used_bounds(
                term, tuple(Bound(s, d) for s, d in sorts.items() if variables_in(d, definitions))
            )
            if len(used) > _MAX_CHOSEN:
                continue
            for comparison in _compare_both_ways(term):
                yield from read_off(exists(used, comparison), sorts, definitions)


def _compare_both_ways(term: Apply) -> Iterator[Term]:
    """The comparison and its negation; for numbers, also the other of ``<`` and ``<=``."""
    yield term
    yield builtin("~", term)
    if term.op.name in ("<", "<="):
        left, right = term.args
        other = builtin("<=" if term.op.name == "<" else "<", left, right)
        yield other
        yield builtin("~", other)


def _find_used_bounds(term: Term, chosen: tuple[Bound, ...]) -> tuple[Bound, ...]:
    """The bounds on which the term depends, directly or through another bound's domain."""
    out: list[Bound] = []
    free = set(term.free)
    for bound in reversed(chosen):
        if bound.symbol in free and bound.domain is not None:
            out.insert(0, bound)
            free |= bound.domain.free
    return tuple(out)
