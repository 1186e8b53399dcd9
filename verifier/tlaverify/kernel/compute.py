"""Evaluate operators on explicit numbers, tuples, sets and functions.

Before: ``IF 3 = 0 THEN 0 ELSE 3 + Sum(3 - 1)``, ``Len(Tail(<<a, b>>))``,
``\\A x \\in {a} : P(x, {a} \\ {x})``, ``\\A x \\in S : [y \\in S |-> F(y)][x] > 0``.
After:  ``3 + Sum(2)``, ``1``, ``P(a, {})``, ``\\A x \\in S : F(x) > 0``.
"""

from collections.abc import Callable
from typing import Final

from tlaverify.kernel.binders import instantiate, map_body
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rigidity import is_modal, occurs_under_modality
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.substitution import map_in_place, with_body
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)

_ARITHMETIC: Final[dict[str, Callable[[int, int], int]]] = {
    "+": int.__add__,
    "-": int.__sub__,
    "*": int.__mul__,
}
_MAX_ELEMENTS: Final = 4
"""A quantifier over an explicit set with more elements than this is not expanded."""
_COMPARISONS: Final[dict[str, Callable[[int, int], bool]]] = {
    "=": int.__eq__,
    "<": int.__lt__,
    "<=": int.__le__,
}


def fold_constants(term: Term) -> Term:
    """An equivalent term in which all operators that can be evaluated are replaced by their values."""
    if isinstance(term, Bind):
        term = _for_each(_beta_reduced(term))
    out = map_in_place(term, fold_constants)
    if not isinstance(out, Apply) or out.op.kind is not Kind.BUILTIN or not out.args:
        return out
    name, args = out.op.name, out.args
    if name == "IF":
        if is_builtin(args[0], "TRUE"):
            return args[1]
        return args[2] if is_builtin(args[0], "FALSE") else out
    if name == "~" and args[0] in (_truth(True), _truth(False)):
        return _truth(args[0] == _truth(False))
    if name == "\\":
        return _difference(out)
    if name == "\\in":
        return _in_function_set(out)
    numbers = tuple(map(_number, args))
    if len(numbers) == 2 and numbers[0] is not None and numbers[1] is not None:
        if name in _ARITHMETIC:
            return _numeral(_ARITHMETIC[name](numbers[0], numbers[1]))
        if name in _COMPARISONS:
            return _truth(_COMPARISONS[name](numbers[0], numbers[1]))
    return _of_tuple(out, name)


def is_literal(term: Term) -> bool:
    """Whether the term is a number, a tuple or an explicit set."""
    return _number(term) is not None or is_builtin_of(term, ("<<>>", "{}"))


def _for_each(term: Bind) -> Term:
    """Replace ``\\A x \\in {a, b} : P(x)`` by ``P(a) /\\ P(b)``."""
    domain = term.bounds[0].domain
    if term.binder is not Binder.FORALL or len(term.bounds) > 1:
        return term
    if not is_builtin(domain, "{}"):
        return term
    if not 0 < len(domain.args) <= _MAX_ELEMENTS:
        return term
    if occurs_under_modality({term.bounds[0].symbol}, term.body):
        return term
    each = [instantiate(term, (e,)) for e in domain.args]
    if len(each) == 1 and is_formula(each[0]):  # a quantified formula is Boolean even if its body is not
        return each[0]
    return builtin("/\\", *each, *(() if len(each) > 1 else (_truth(True),)))


def _beta_reduced(term: Bind) -> Bind:
    """Replace ``[y \\in S |-> e][x]`` by the value at x, in the body of a quantifier over ``x \\in S``."""
    if term.binder not in (Binder.FORALL, Binder.EXISTS):
        return term
    body = term.body
    for b in term.bounds:
        if b.domain is not None and not b.domain.free:
            body = _applied(body, b.symbol, b.domain)
    return with_body(term, body)


def _applied(term: Term, argument: Symbol, domain: Term) -> Term:
    """``term`` with ``[y \\in domain |-> e][argument]`` replaced by the value at ``argument``."""
    if argument not in term.free or is_modal(term):
        return term
    if isinstance(term, Bind) and any(b.symbol == argument for b in term.bounds):
        return term
    out = map_in_place(term, lambda t: _applied(t, argument, domain))
    if not is_builtin(out, "APPLY") or out.args[1] != ref(argument):
        return out
    function = out.args[0]
    if not is_function(function) or len(function.bounds) > 1:
        return out
    (bound,) = function.bounds
    return instantiate(function, (out.args[1],)) if bound.domain == domain else out


def _in_function_set(term: Apply) -> Term:
    """Replace ``[x \\in S |-> e] \\in [S -> T]`` by ``\\A x \\in S : e \\in T``."""
    function, functions = term.args
    if not is_function(function) or len(function.bounds) > 1:
        return term
    if not is_builtin(functions, "[->]"):
        return term
    domain, codomain = functions.args
    (bound,) = function.bounds
    if bound.domain != domain:
        return term
    return map_body(function, lambda value: builtin("\\in", value, codomain), Binder.FORALL)


def _difference(term: Apply) -> Term:
    """Remove equal elements: ``{a, b} \\ {a}`` becomes ``{b} \\ {a}``, and ``{a} \\ {a}`` becomes ``{}``."""
    a, b = term.args
    if not (is_builtin(a, "{}") and is_builtin(b, "{}")):
        return term
    left = [e for e in a.args if e not in b.args]
    return builtin("\\", builtin("{}", *left), b) if left and b.args else builtin("{}", *left)


def _of_tuple(term: Apply, name: str) -> Term:
    whole = term.args[0]
    if not is_builtin(whole, "<<>>"):
        return term
    items = whole.args
    if name == "Len":
        return Num(len(items))
    if name == "Head" and items:
        return items[0]
    if name == "Tail" and items:
        return builtin("<<>>", *items[1:])
    if name == "=" and is_builtin(term.args[1], "<<>>") and len(items) != len(term.args[1].args):
        return _truth(False)
    if name == "=" and term.args[0] == term.args[1]:
        return _truth(True)
    place = _number(term.args[1]) if name == "APPLY" else None
    return term if place is None or not 0 < place <= len(items) else items[place - 1]


def _truth(value: bool) -> Term:
    return builtin("TRUE" if value else "FALSE")


def _number(term: Term) -> int | None:
    if isinstance(term, Num):
        return term.value
    if is_builtin(term, "-.") and isinstance(term.args[0], Num):
        return -term.args[0].value
    return None


def _numeral(value: int) -> Term:
    return Num(value) if value >= 0 else builtin("-.", Num(-value))
