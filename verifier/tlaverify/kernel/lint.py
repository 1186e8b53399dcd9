"""Check the scopes, arities and levels of terms after each trusted pass.

The checks run if the environment variable TLAVERIFY_LINT is 1, as in the test suite.  Otherwise they cost
nothing.

Source: S. Peyton Jones and S. Marlow, "The Glasgow Haskell Compiler", 2012, section 5.2 (Core Lint).
"""

import os
from collections.abc import Callable, Iterable
from functools import wraps
from typing import Final

from tlaverify.kernel.operators import OPERATOR_LEVEL, OPERATORS, is_operator
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.rigidity import is_modal
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Let, Level, Symbol, Term, is_builtin

ENABLED: Final = os.environ.get("TLAVERIFY_LINT") == "1"


_MAX_CACHED_TERMS: Final = 50_000
_checked: Final[dict[int, tuple[Term, Level, bool]]] = {}
"""Maps id(term) to (term, level, is first-order).  Holding the term prevents reuse of its id."""


class IllFormed(Exception):
    """A pass made a term with a wrong scope, arity or level."""


def checked_pass[**P](*, keeps_level: bool = True) -> Callable[[Callable[P, Term]], Callable[P, Term]]:
    """Decorate a term-to-term pass.  The result must be well-formed; no variable may escape its binder.

    keeps_level  whether the result's level may not exceed that of the pass's first term argument.
    """

    def decorate(function: Callable[P, Term]) -> Callable[P, Term]:
        @wraps(function)
        def run(*args: P.args, **kwargs: P.kwargs) -> Term:
            before = next((a for a in args if isinstance(a, Term)), None)
            after = function(*args, **kwargs)
            if after is not before:
                level = check(after)
                new = after.free if before is None else after.free - before.free
                if any(not variable.is_fresh for variable in new):
                    raise IllFormed(f"{function.__name__} released a bound variable: {after!r}")
                if keeps_level and before is not None and level > check(before):
                    raise IllFormed(f"{function.__name__} raised the level of {before!r}")
            return after

        return run if ENABLED else function

    return decorate


def check_first_order(terms: Iterable[Term]) -> None:
    """Raises IllFormed unless the terms are closed and well-formed, and only variables are primed in them."""
    for term in terms if ENABLED else ():
        check(term)
        if term.free or not _checked[id(term)][2]:
            raise IllFormed(f"not a closed first-order term: {term!r}")


def check(term: Term) -> Level:
    """An upper bound for the level of a term.  Raises IllFormed for a wrong arity or a malformed binder."""
    if len(_checked) > _MAX_CACHED_TERMS:
        _checked.clear()
    todo = [term]
    while todo:  # no recursion: terms may be deep
        t = todo.pop()
        if id(t) in _checked:
            continue
        parts = t.args if isinstance(t, Apply) else tuple(children(t))
        for part in parts:
            if id(part) not in _checked:
                todo += (t, *parts)
                break
        else:
            _checked[id(t)] = _check_node(t, parts)
    return _checked[id(term)][1]


def _check_node(term: Term, parts: tuple[Term, ...]) -> tuple[Term, Level, bool]:
    """The entry of ``_checked`` for a term whose parts are checked."""
    highest, first_order = Level.CONSTANT, True
    for part in parts:
        _, level, plain = _checked[id(part)]
        if level > highest:
            highest = level
        first_order &= plain
    if problem := _problem(term, () if first_order else parts):  # no first-order part is an operator
        raise IllFormed(f"{problem}: {term!r}")
    return term, _level(term, highest), first_order and _is_first_order(term)


def _level(term: Term, inner: Level) -> Level:
    if isinstance(term, Apply):
        op = term.op
        return OPERATOR_LEVEL.get(op.name, inner) if op.kind is Kind.BUILTIN else max(op.level, inner)
    return Level.TEMPORAL if isinstance(term, Bind) and term.binder.temporal else inner


def _is_first_order(term: Term) -> bool:
    if not is_modal(term):
        return not is_operator(term)
    return is_builtin(term, "'") and isinstance(term.args[0], Apply) and term.args[0].op.kind is Kind.VARIABLE


def _problem(term: Term, parts: tuple[Term, ...]) -> str | None:
    """What is wrong with the outermost node of a term."""
    takes_operators = isinstance(term, Apply) and term.op.kind is not Kind.BUILTIN
    if not takes_operators and any(map(is_operator, parts)):
        return "an operator is used as a value"
    if isinstance(term, Apply):
        if term.args and len(term.args) != term.op.arity:
            return "wrong number of arguments"
        known = None if takes_operators else OPERATORS.get(term.op.name)
        if known is not None and not known.repeated and len(term.args) != len(known.takes):
            return "wrong number of operands"
    elif isinstance(term, Bind):
        single = term.binder in (Binder.CHOOSE, Binder.FILTER)
        bounded = term.binder in (Binder.FILTER, Binder.MAP, Binder.FUNCTION)
        if not term.bounds or (single and len(term.bounds) > 1) or any(b.symbol.arity for b in term.bounds):
            return "wrong variables for this binder"
        if bounded and any(b.domain is None for b in term.bounds):
            return "a domain is missing"
        return _binding([b.symbol for b in term.bounds], rigid=not term.binder.temporal)
    elif isinstance(term, Lambda):
        return _binding(term.params, rigid=False)
    elif isinstance(term, Let):
        if any(len(d.params) != d.symbol.arity for d in term.defs):
            return "wrong number of parameters"
        lists = (p for d in term.defs for p in ((d.symbol,), d.params))
        return next(filter(None, (_binding(p, rigid=False) for p in lists)), None)
    return None


def _binding(variables: Iterable[Symbol], *, rigid: bool) -> str | None:
    own = list(variables)
    if len(set(own)) < len(own):
        return "a variable is bound twice"
    if any(v.kind is not Kind.BOUND or v.is_fresh or v.rigid != rigid for v in own):
        return "a binder binds a symbol of the wrong kind"
    return None
