"""Find the invariant of a loop: replace a constant in its result by the variable that reaches the constant.

Before: ``i = N => sum = Sum(N)``, or ``pc = "done" => sum = Sum(N)`` with the guard ``i <= N``.
After:  ``sum = Sum(i)`` or ``sum = Sum(i - 1)``, and ``i <= N`` or ``i <= N + 1``.

Source: D. Gries, "The Science of Programming", 1981, chapter 16: "replacing a constant by a variable".
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import Final

from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import children, expand_call, replace_terms, subterms
from tlaverify.kernel.term import Apply, Kind, Num, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.proof_search.shapes import Definitions

_MAX_CANDIDATES: Final = 8
"""The largest number of candidates.  Each round of the selection has a query for each."""


def generalise_goals(
    goals: Iterable[Term], steps: Sequence[Term], definitions: Definitions
) -> Iterator[tuple[Term, ...]]:
    """Derive groups of candidate invariants from the conclusions of ``goals``. Candidates may be false.

    steps  the formulas that all steps satisfy, such as ``[Next]_vars``.
    """
    results = [unfold_head(part, definitions) for goal in goals for part in all_conjuncts(goal, definitions)]
    implied = [t for t in results if is_builtin(t, "=>")]
    pairs = dict.fromkeys(_find_compared_variables((*(t.args[0] for t in implied), *steps), definitions))
    one = Num(1)
    for before in (False, True):
        found: dict[Term, None] = {}
        for variable, end in pairs:
            for result in implied:
                conclusion = result.args[1]
                if end not in subterms(conclusion):
                    conclusion = unfold_head(conclusion, definitions)
                if end in subterms(conclusion):
                    reached = builtin("-", variable, one) if before else variable
                    last = builtin("+", end, one) if before else end
                    found[replace_terms(conclusion, {end: reached})] = None
                    found[builtin("<=", variable, last)] = None
        if found:
            yield tuple(islice(found, _MAX_CANDIDATES))


def guess_conserved(
    goals: Iterable[Term], initially: Iterable[Term], definitions: Definitions
) -> Iterator[Term]:
    """``F(x, y) = F(A, B)``, if a goal compares something with F(A, B), and x and y start at A and B.

    If F is defined as ``G(H(A, B))``, the equation for H comes first: it needs no reasoning about G.
    """
    starts = _find_starts(initially, definitions)
    parts = (unfold_head(part, definitions) for goal in goals for part in all_conjuncts(goal, definitions))
    sides = (side for part in parts for t in subterms(part) if is_builtin(t, "=") for side in t.args)
    for result in dict.fromkeys(s for s in sides if not s.free and not variables_in(s, definitions)):
        inner: Sequence[Term] = ()
        if isinstance(result, Apply) and result.op in definitions and not definitions[result.op].recursive:
            inner = [t for t in children(expand_call(definitions[result.op], result.args)) if not t.free]
        for value in (*inner, result):
            if value not in starts and (now := replace_terms(value, starts)) != value:
                yield builtin("=", now, value)


def guess_shrinking(
    types: Iterable[Term], initially: Iterable[Term], definitions: Definitions
) -> Iterator[Term]:
    r"""``x \in SUBSET A`` for each set x that starts at A.  In a sample, another constant may equal A."""
    sets = {t.args[0] for t in types if is_builtin(t, "\\in") and is_builtin(t.args[1], "SUBSET")}
    for start, variable in _find_starts(initially, definitions).items():
        if variable in sets:
            yield builtin("\\in", variable, builtin("SUBSET", start))


def _find_starts(initially: Iterable[Term], definitions: Definitions) -> dict[Term, Term]:
    """For some constants, a variable that has it as its initial value."""
    equations = (p for t in initially for p in all_conjuncts(t, definitions) if is_builtin(p, "="))
    return {
        value: variable
        for variable, value in (equation.args for equation in equations)
        if isinstance(value, Apply) and value.op.kind is Kind.CONSTANT and variables_in(variable, {})
    }


def _find_compared_variables(
    formulas: Iterable[Term], definitions: Definitions
) -> Iterator[tuple[Term, Term]]:
    """The variables that are compared with constant terms, each with this term; definitions are expanded."""
    for term in reached_subterms(formulas, definitions):
        for own, end in (term.args, term.args[::-1]) if is_builtin_of(term, ("=", "<", "<=")) else ():
            is_variable = isinstance(own, Apply) and own.op.kind is Kind.VARIABLE
            if is_variable and isinstance(end, Apply) and not end.free and not variables_in(end, definitions):
                yield own, end
