"""Ground formulas: a rule for each built-in operator whose result is a truth value."""

from collections.abc import Callable, Mapping
from typing import Final

from tlaverify.encodings.finite.choose import list_arms
from tlaverify.encodings.finite.circuit import TRUE
from tlaverify.encodings.finite.environment import Env, SymbolicFrame, SymbolicThunk
from tlaverify.encodings.finite.symbolic import ALWAYS, NEVER, UNDEFINED, Ternary, negate, two_valued
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Bind, Term, is_builtin
from tlaverify.obligations.enabled import expand_enabled
lazy from tlaverify.encodings.finite.ground import Grounder

Rule = Callable[["Grounder", Apply, Env, SymbolicFrame], Ternary]


def _junction(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    """Ground conjuncts or disjuncts from left to right, and stop when one decides the result."""
    is_conjunction = t.op.name == "/\\"
    parts: list[Ternary] = []
    for operand in t.args:
        part = g.formula(operand, env, frame)
        parts.append(part)
        if (part.fails if is_conjunction else part.holds) == TRUE:
            break
    return g.combine.all_of(parts) if is_conjunction else g.combine.any_of(parts)


def _not(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return negate(g.formula(t.args[0], env, frame))


def _implies(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    left = negate(g.formula(t.args[0], env, frame))
    return left if left.holds == TRUE else g.combine.any_of((left, g.formula(t.args[1], env, frame)))


def _iff(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    a, b = (g.formula(x, env, frame) for x in t.args)
    c = g.circuit
    if a.fails == -a.holds and b.fails == -b.holds:
        return two_valued(c.iff(a.holds, b.holds))
    return Ternary(
        c.or_((c.and_((a.holds, b.holds)), c.and_((a.fails, b.fails)))),
        c.or_((c.and_((a.holds, b.fails)), c.and_((a.fails, b.holds)))),
    )


def _equal(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return g.equal(g.value(t.args[0], env, frame), g.value(t.args[1], env, frame))


def _in(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return g.member(g.value(t.args[0], env, frame), g.value(t.args[1], env, frame))


def _subseteq(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return g.relations.subset(g.value(t.args[0], env, frame), g.value(t.args[1], env, frame))


def _if(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return g.combine.cases(
        [(guard, g.formula(arm, env, frame)) for guard, arm in list_arms(g, t, env, frame)]
    )


def _prime(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return UNDEFINED if frame.following is None else g.formula(t.args[0], env, frame.following)


def _ground_unchanged(g: Grounder, term: Term, env: Env, frame: SymbolicFrame) -> Ternary:
    if frame.following is None:
        return UNDEFINED
    return g.equal(g.value(term, env, frame.following), g.value(term, env, frame))


def _square(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    return g.combine.any_of((g.formula(t.args[0], env, frame), _ground_unchanged(g, t.args[1], env, frame)))


def _angle(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    same = _ground_unchanged(g, t.args[1], env, frame)
    return g.combine.all_of((g.formula(t.args[0], env, frame), negate(same)))


def _ground_enabled(g: Grounder, t: Apply, env: Env, frame: SymbolicFrame) -> Ternary:
    """Ground ENABLED A as an equivalent state formula. If none is found, the truth value is guessed."""
    if t not in g.written:
        written = expand_enabled(t, g.definitions)
        open_ = any(
            is_builtin(s, "ENABLED") or (isinstance(s, Bind) and any(b.domain is None for b in s.bounds))
            for s in subterms(written)
        )
        g.written[t] = None if open_ else written
    found = g.written[t]
    # The expansion takes the free variables for constants, but an argument may be an action.
    has_arguments = any(isinstance(a := env.get(symbol), SymbolicThunk) and a.mask for symbol in t.free)
    if found is None or has_arguments:
        g.give_up(t)
        return two_valued(g.circuit.new_input())
    return g.formula(found, env, frame)


RULES: Final[Mapping[str, Rule]] = {
    "TRUE": lambda g, t, env, frame: ALWAYS,
    "FALSE": lambda g, t, env, frame: NEVER,
    "/\\": _junction, "\\/": _junction, "~": _not, "=>": _implies, "<=>": _iff, "IF": _if, "CASE": _if,
    "=": _equal, "\\in": _in, "\\subseteq": _subseteq,
    "'": _prime,
    "UNCHANGED": lambda g, t, env, frame: _ground_unchanged(g, t.args[0], env, frame),
    "[]_": _square, "<<>>_": _angle, "ENABLED": _ground_enabled,
}  # fmt: skip
"""The rules by operator name.  All other operators have a value, which may be a Boolean."""
