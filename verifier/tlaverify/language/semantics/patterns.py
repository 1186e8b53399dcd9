"""Recover the tuple patterns of a function, to print it.  ``binders.function`` has expanded them."""

from tlaverify.kernel.binders import fresh, open_bind
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.term import Bind, Binder, Num, Term, builtin, is_builtin, ref
from tlaverify.language.semantics.binders import Group


def tuple_patterns(term: Bind) -> tuple[list[Group], Term] | None:
    r"""The groups and the body of ``[<<x, y>> \in S, ... |-> e]``; None if the term has no such pattern."""
    if term.binder is not Binder.FUNCTION or not _tests_pattern(term.body):
        return None
    bounds, body = open_bind(term)
    groups: list[Group] = []
    for bound in reversed(bounds):  # the test of the last pattern is the outermost one
        whole = ref(bound.symbol)
        parts = _components(body, whole)
        if not parts:
            groups.append(Group((bound.symbol,), bound.domain))
            continue
        assert is_builtin(body, "IF")
        # The variable of <<a, b>> is called a_b_.
        names = bound.symbol.name.split("_")[:-1]
        symbols = tuple(map(fresh, names if len(names) == len(parts) and all(names) else "x" * len(parts)))
        group = Group(symbols, bound.domain, tupled=True)
        values: dict[Term, Term] = dict(zip(parts, map(ref, symbols), strict=True))
        body = replace_terms(body.args[1], values | {whole: group.tuple()})
        groups.append(group)
    return (groups[::-1], body) if any(group.tupled for group in groups) else None


def _tests_pattern(body: Term) -> bool:
    return is_builtin(body, "IF") and is_builtin(body.args[2], "UNSPECIFIED")


def _components(body: Term, whole: Term) -> tuple[Term, ...]:
    """``p[1]``, ..., ``p[n]`` if the body begins with the test that p matches a pattern; else none."""
    if not is_builtin(body, "IF") or not _tests_pattern(body):
        return ()
    test = body.args[0]
    if not is_builtin(test, "=") or test.args[0] != whole or not is_builtin(test.args[1], "<<>>"):
        return ()
    parts = test.args[1].args
    return parts if all(p == builtin("APPLY", whole, Num(n)) for n, p in enumerate(parts, 1)) else ()
