"""Choose a hypothesis for a case analysis.

Before: ``J \\in (W \\ {I}) \\cup {a..b, c..d}``, ``\\A K \\in W : P(K)`` |- ``P(J)``.
After:  a sequent with ``J \\in W \\ {I}``, one with ``J = a..b`` and one with ``J = c..d``.

A solver also splits cases by itself.  But the syntactic matching (``matching``) only works with facts that
certainly hold. And the terms of all cases together may be too many for a solver, even if each case is simple.
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.kernel import rules
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Symbol, Term, is_builtin, is_builtin_of

_MAX_CASES: Final = 4
"""The largest number of cases; a hypothesis with more is left to the solver."""


def hypothesis_to_split(hypotheses: Sequence[Term], goal: Term) -> tuple[Term, Fact] | None:
    """A hypothesis with few cases that shares symbols with the goal, and the disjunction of its cases."""
    sought = _symbols(goal)
    equal = equal_sets(hypotheses)
    best: tuple[Term, Fact] | None = None
    limit = _MAX_CASES
    for h in hypotheses:
        either, cases = rules.cases(rules.assume(h), equal)
        if 1 < len(cases) <= limit and not sought.isdisjoint(_symbols(_subject(h))):
            best, limit = (h, either), len(cases) - 1
    return best


def equal_sets(hypotheses: Sequence[Term]) -> list[Fact]:
    """The equations among the hypotheses whose right side can be ``{a, b, ...}`` or a union."""
    equations = (rules.assume(h) for h in hypotheses if is_builtin(h, "="))
    turned = (f for equation in equations for f in (equation, rules.symmetric(equation)))
    return [f for f in turned if is_builtin(f.term, "=") and is_builtin_of(f.term.args[1], ("{}", "\\cup"))]


def _subject(h: Term) -> Term:
    """The part of a hypothesis that is compared with the goal: x for ``x \\in S``, otherwise all of it."""
    return h.args[0] if is_builtin(h, "\\in") else h


def _symbols(t: Term) -> frozenset[Symbol]:
    """The constants and variables without parameters that occur in the term."""
    return frozenset(s for s in symbols_in(t) if s.kind in (Kind.CONSTANT, Kind.VARIABLE) and not s.arity)


def _determines(t: Term) -> bool:
    """Whether a disjunct contains an equation that determines a primed variable."""
    if isinstance(t, Bind):
        return t.binder is Binder.EXISTS and _determines(t.body)
    if not isinstance(t, Apply) or t.op.kind is not Kind.BUILTIN:
        return False
    if t.op.name in ("/\\", "\\/", "IF"):
        return any(_determines(a) for a in t.args)
    sides = (part for a in t.args for part in (a.args if is_builtin(a, "<<>>") else [a]))
    return t.op.name == "=" and any(is_builtin(side, "'") for side in sides)


def count_actions(h: Term) -> int:
    """The number of cases of a disjunction or IF that determines a primed variable; else 0."""
    if not is_builtin_of(h, ("\\/", "IF")) or not _determines(h):
        return 0
    return 2 if h.op.name == "IF" else len(h.args)
