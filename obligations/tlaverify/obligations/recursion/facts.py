"""The consequences of a recursive definition, under its termination condition.

Before: ``Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)``.
After:  ``(\\A n \\in Nat : n # 0 => n - 1 \\in Nat /\\ n - 1 < n) => \\A n \\in Nat : Sum(n) = IF ...``.

The solver has to prove the premise, so soundness does not depend on how it was found.
"""

from collections.abc import Iterable, Iterator, Sequence

from tlaverify.kernel.binders import bind, fresh, lambda_, open_bind
from tlaverify.kernel.rewrite import map_children, substitute
from tlaverify.kernel.shapes import is_choose, is_function
from tlaverify.kernel.term import Apply, Bind, Bound, Symbol, Term, builtin, is_builtin, ref
from tlaverify.obligations.recursion.calls import Call, NotWellFounded, calls_in, conjoined, every
from tlaverify.obligations.recursion.definition import Axiom, Recursion, Unfolding, bounded
from tlaverify.obligations.recursion.guess import find_order
from tlaverify.obligations.recursion.order import ByInclusion, ByLength, ByNumber, Order
from tlaverify.obligations.recursion.results import results


def facts_of_operator(
    operator: Symbol, params: tuple[Symbol, ...], body: Term, finite: Symbol | None
) -> Unfolding:
    """The axioms of a RECURSIVE operator.

    params  fresh rigid variables.
    body    its definition, in which everything except the operator itself is expanded.
    finite  the operator IsFiniteSet, if it is defined.

    Raises NotWellFounded if no order is known along which the recursion descends.
    """
    calls = calls_in(body, operator)
    if not calls:
        applied = Apply(operator, tuple(map(ref, params)))
        bounds = tuple(Bound(p, None) for p in params)
        axiom = Axiom(applied, builtin("=", applied, body), unfolds=True).under(bounds, ())
        return _unfolding(operator.name, builtin("TRUE"), [axiom])
    order = _order(params, calls, finite)
    bounds, within = bounded(params, order.within())
    recursion = Recursion(operator, params, body, calls, order, bounds=bounds, within=within)
    axioms = [_equation(recursion), *results(recursion)]
    return _unfolding(operator.name, recursion.termination_condition(), axioms)


def _order(params: tuple[Symbol, ...], calls: tuple[Call, ...], finite: Symbol | None) -> Order:
    """The guessed order.  Raises NotWellFounded unless it is well-founded and about the parameters alone."""
    order = find_order(params, calls, finite)
    if isinstance(order, ByNumber):
        fits = all(order.measure.free.isdisjoint(call.inner) for call in calls)
    else:
        fits = order.parameter in params and (isinstance(order, ByLength) or order.finite == finite)
    if not fits:
        raise NotWellFounded("the order that was found does not fit its parameters")
    return order


def _equation(recursion: Recursion) -> Axiom:
    equation = builtin("=", recursion.applied, recursion.body)
    return Axiom(recursion.applied, equation, unfolds=True).under(recursion.bounds, recursion.within)


def _unfolding(
    name: str,
    termination: Term,
    axioms: Sequence[Axiom],
    more: Iterable[Axiom] = (),
    whole: Term | None = None,
) -> Unfolding:
    """Combine the axioms with the termination condition.

    more   axioms that are only instantiated for single terms.
    whole  for a function, the equation ``f = [x \\in S |-> e]``; it replaces the first axiom in ``always``.
    """
    statements = tuple(axiom.statement for axiom in axioms)
    always = statements if whole is None else (whole, *statements[1:])
    return Unfolding(name, termination, builtin("=>", termination, conjoined(always)), (*axioms, *more))


def is_recursive_function(term: Term) -> bool:
    """Whether the term is ``CHOOSE f : f = [x \\in S |-> e]``, the meaning of ``f[x \\in S] == e``."""
    if not is_choose(term) or not is_builtin(term.body, "="):
        return False
    (bound,) = term.bounds
    left, right = term.body.args
    is_recursive = is_function(right) and bound.symbol in right.free
    return bound.domain is None and left == ref(bound.symbol) and is_recursive


def facts_of_function(choice: Bind, finite: Symbol | None) -> Unfolding:
    """The axioms of a recursive function, a term for which ``is_recursive_function`` holds.

    Its free variables are fresh.

    Side condition: the domain does not depend on the function, and the function only occurs in applications.
    Then ``[x \\in S |-> e]`` only depends on the function's values for its calls.  If these descend
    (``Recursion.termination_condition``), some f satisfies the equation, and so does the CHOOSE.

    Raises NotWellFounded if no order is known along which the recursion descends.
    """
    (chosen,), equation = open_bind(choice)
    assert isinstance(equation, Apply)
    own, function = chosen.symbol, equation.args[1]
    assert isinstance(function, Bind)
    if any(b.domain is not None and own in b.domain.free for b in function.bounds):
        raise NotWellFounded("its domain depends on itself")
    bounds, body = open_bind(function)
    params = tuple(b.symbol for b in bounds)
    operator = fresh("recursive function", len(params))
    body = _applications(body, own, operator)
    if own in body.free:
        raise NotWellFounded("it is used as a whole, not only applied")
    calls = calls_in(body, operator)
    order = _order(params, calls, finite)
    recursion = Recursion(operator, params, body, calls, order, bounds=bounds, within=())
    termination = recursion.termination_condition()
    if isinstance(order, ByInclusion):
        termination = builtin("/\\", _finite(bounds, order), termination)
    values = {operator: lambda_(params, builtin("APPLY", choice, _argument(params)))}
    general = (_equation(recursion), *results(recursion))
    axioms = [axiom.mapped(lambda t: substitute(t, values)) for axiom in general]
    whole = builtin("=", choice, substitute(function, {own: choice}))
    more = _restriction_axioms(choice, own, function, order)
    return _unfolding(own.name, substitute(termination, values), axioms, more, whole)


def _restriction_axioms(choice: Bind, own: Symbol, function: Bind, order: Order) -> Iterator[Axiom]:
    """For T in SUBSET S, a function on ``SUBSET S`` has the same value at T as the one on ``SUBSET T``.

    So ``LET f[T \\in SUBSET S] == .. IN f[S]`` can be treated as an operator with the parameter S.

    Side condition: the domain is ``SUBSET S``, and each call is for a proper subset
    (``Recursion.termination_condition``).  Then all calls that start from a subset of T are for subsets of T,
    where both functions have the same equation.
    """
    domain = function.bounds[0].domain
    if not isinstance(order, ByInclusion) or len(function.bounds) > 1 or not is_builtin(domain, "SUBSET"):
        return
    part = fresh("T")
    (argument,), body = open_bind(function)
    less = bind(function.binder, (Bound(argument.symbol, builtin("SUBSET", ref(part))),), body)
    other = bind(choice.binder, (Bound(own, None),), builtin("=", ref(own), less))
    value = builtin("APPLY", choice, ref(part))
    same = builtin("=", value, builtin("APPLY", other, ref(part)))
    yield Axiom(value, same).under((Bound(part, domain),), ())


def _finite(bounds: tuple[Bound, ...], order: ByInclusion) -> Term:
    """The function's arguments are finite sets; for the domain ``SUBSET S``, this means that S is finite."""
    domain = next(b.domain for b in bounds if b.symbol == order.parameter)
    if is_builtin(domain, "SUBSET"):
        return Apply(order.finite, (domain.args[0],))
    return every(bounds, (), order.within()[0])


def _applications(term: Term, function: Symbol, operator: Symbol) -> Term:
    """Replace ``f[a, b]`` by ``operator(a, b)``."""
    if is_builtin(term, "APPLY") and term.args[0] == ref(function):
        arg = term.args[1]
        values: tuple[Term, ...] = (arg,)
        if operator.arity > 1:
            if not is_builtin(arg, "<<>>") or len(arg.args) != operator.arity:
                return term
            values = arg.args
        return Apply(operator, tuple(_applications(v, function, operator) for v in values))
    return map_children(term, lambda t: _applications(t, function, operator))


def _argument(params: tuple[Symbol, ...]) -> Term:
    return ref(params[0]) if len(params) == 1 else builtin("<<>>", *map(ref, params))
