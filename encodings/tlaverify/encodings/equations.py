"""Use the equations of a sequent as rewrite rules in the rest of the sequent.

Before: ``f(s) = [i \\in 1..Len(g(s)) |-> s[i]]``, ``Len(g(s)) = n`` |- ``f(s) = [i \\in 1..n |-> s[i]]``.
After:  ``f(s)`` in the goal is replaced by the function, with ``1..n`` as domain on both sides.

A solver could find this by congruence, if the encoder did not encode equal terms differently: ``Len(g(s))``
depends on whether ``g(s)`` is known to be a sequence, and explicit functions are compared value by value.
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.encodings.instances import new_facts
from tlaverify.kernel import rules
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Bind, Kind, Term, builtin, is_builtin

_MAX_REWRITE_RULES: Final = 32
"""The largest number of rewrite rules made; a rule that others have simplified counts again."""

_MAX_RHS_SIZE: Final = 1000
"""The largest size of a right-hand side: equations that use one another can make terms ever larger."""

_CONSTRUCTORS: Final = frozenset(("<<>>", "REC", "{}", "EXCEPT", ".."))


def rewritten(hypotheses: Sequence[Term], goal: Term) -> tuple[list[Fact], Fact]:
    """The hypotheses that the equations change, in their new form, and the rewritten negation of the goal."""
    equations = _oriented(hypotheses)
    denied = rules.assume(builtin("~", goal))
    if not equations:
        return [], denied
    pairs = ((h, rules.rewrite(rules.assume(h), equations)) for h in hypotheses)
    changed = (now for h, now in pairs if now.term != h and not _trivial(now.term))
    return new_facts(changed), rules.rewrite(denied, equations)


def _oriented(hypotheses: Sequence[Term]) -> list[Fact]:
    """The equations as rewrite rules, from left to right; no left side occurs in any other side."""
    done: list[Fact] = []
    todo = [rules.assume(h) for h in hypotheses if is_builtin(h, "=")]
    for _ in range(_MAX_REWRITE_RULES):
        if not todo:
            break
        new = rules.rewrite(todo.pop(0), done)
        if not is_builtin(new.term, "=") or _trivial(new.term):
            continue
        if _rank(new.term.args[0]) < _rank(new.term.args[1]):
            new = rules.symmetric(new)
        if not _is_usable_rule(*children(new.term)):
            continue
        kept = []
        for old in done:
            now = rules.rewrite(old, (new,))
            if not is_builtin(now.term, "=") or now.term.args[0] != next(children(old.term)):
                todo.append(old)  # the new rule applies to its left side: orient it again
            elif now is old or _rank(now.term.args[1])[1] <= _MAX_RHS_SIZE:
                kept.append(now)
        done = [*kept, new]
    return done


def _rank(t: Term) -> tuple[int, int]:
    """Orders the sides of equations: terms of higher rank are replaced by terms of lower rank.

    Applications of uninterpreted operators rank highest, then those of built-in operators, then explicit
    values and symbols.  Within each of these, larger terms rank higher.
    """
    return _kind(t), sum(1 for _ in subterms(t))


def _kind(t: Term) -> int:
    if not _compound(t) or isinstance(t, Bind) or (isinstance(t, Apply) and t.op.name in _CONSTRUCTORS):
        return 0
    return 1 if isinstance(t, Apply) and t.op.kind is Kind.BUILTIN else 2


def _is_usable_rule(left: Term, right: Term) -> bool:
    """Whether ``left = right`` can be used as a rewrite rule."""
    if not (_compound(left) or _unchanged(left, right)) or _rank(right)[1] > _MAX_RHS_SIZE:
        return False
    return left not in set(subterms(right))


def _compound(t: Term) -> bool:
    """Whether the term is neither a symbol, a literal nor a primed variable.

    ``confine`` uses the equations of symbols and primed variables.
    """
    return isinstance(t, Bind) or (isinstance(t, Apply) and bool(t.args) and not is_builtin(t, "'"))


def _unchanged(a: Term, b: Term) -> bool:
    """Whether a is a primed variable and b a symbol: ``x' = c``."""
    return is_builtin(a, "'") and isinstance(b, Apply) and not b.args


def _trivial(t: Term) -> bool:
    return is_builtin(t, "=") and t.args[0] == t.args[1]
