"""Undo the expansion of tuple patterns in quantifiers (``semantics/binders.py``)."""

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.rewrite import children, conjuncts
from tlaverify.kernel.term import Bind, Binder, Bound, is_builtin, ref
from tlaverify.language.semantics.binders import Group, project_pattern


def bound_patterns(term: Bind) -> Bind:
    """Give the variables of tuple patterns a domain, so that they can be enumerated.

    \\A x, y : <<x, y>> \\in S => P    becomes  \\A p \\in {p \\in S : p = <<p[1], p[2]>>} : P
    """
    if all(bound.domain for bound in term.bounds):
        return term
    opened, body = open_bind(term)
    if not is_builtin(body, "=>" if term.binder is Binder.FORALL else "/\\") or len(body.args) != 2:
        return term
    guard, body = body.args
    bounds = [bound for bound in opened if bound.domain]
    unbounded = {bound.symbol for bound in opened if not bound.domain}
    own = {bound.symbol for bound in opened}
    for test in conjuncts(guard):
        if not (is_builtin(test, "\\in") and is_builtin(test.args[0], "<<>>")):
            return term
        pattern, domain = test.args
        symbols = tuple(symbol for part in children(pattern) for symbol in part.free if part == ref(symbol))
        if len({*symbols} & unbounded) != len([*children(pattern)]) or own & domain.free:
            return term
        unbounded -= {*symbols}
        p, shape, body = project_pattern(Group(symbols, domain, tupled=True), body)
        bounds.append(Bound(p, bind(Binder.FILTER, (Bound(p, domain),), shape)))
    return term if unbounded else bind(term.binder, bounds, body)
