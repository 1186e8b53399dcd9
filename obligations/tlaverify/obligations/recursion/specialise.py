"""Give constant operators that take operators a first-order form.

``Sum(F(_), S) == IF S = {} THEN 0 ELSE ... F(x) + Sum(F, S \\ {x})`` passes F unchanged.  So for a given F,
it is a recursive operator of S alone.  ``Sum(LAMBDA i : f[i], S)`` becomes ``Sum$1(f, S)``, where

    Sum$1(v, S) == IF S = {} THEN 0 ELSE ... v[x] + Sum$1(v, S \\ {x})

The values that the LAMBDA uses become arguments.  So the sums before and after a step have one operator, and
are equal if f and S do not change.

A hidden operator that is not recursive gets a first-order form without a definition:
``SelectSeq(queue, LAMBDA m : m # x)`` becomes ``SelectSeq$$1(queue, x)``. A theorem about all sequences then
applies to the variable ``queue``.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Final

from tlaverify.kernel.binders import abstract_subterms, fresh, lambda_, open_lambda
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import canonical, children, map_children, substitute, subterms
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.shapes import without_prime
from tlaverify.kernel.term import Apply, Kind, Lambda, LetDef, Level, Symbol, Term, is_builtin, ref
from tlaverify.kernel.work import at_most
from tlaverify.obligations.expand import MAX_STEPS, WRITE_OUT
from tlaverify.obligations.opaque import BOOLEAN, OTHER
from tlaverify.obligations.prime import distribute_prime

_NAMES: Final = (Kind.VARIABLE, Kind.CONSTANT, Kind.BOUND)


class Specialiser:
    """The first-order forms that one obligation needs.

    definitions  their definitions.
    origins      the operator of the module that each of them comes from.
    """

    def __init__(self, definitions: Definitions) -> None:
        self.definitions: dict[Symbol, Definition] = {}
        self.origins: dict[Symbol, Symbol] = {}
        self._given = definitions
        self._specialised: dict[Term, Symbol] = {}

    @checked_pass()
    def specialise(self, term: Term) -> Term:
        """The term with first-order forms where they exist; its definitions must have been expanded."""
        if not _has_lambda_or_prime(term):
            return term
        out = map_children(term, self.specialise)
        if is_builtin(out, "'") and isinstance(out.args[0], Apply) and self._is_own(out.args[0].op):
            return distribute_prime(out, self._given)  # the prime stopped at the operator argument
        if not isinstance(out, Apply) or not any(isinstance(a, Lambda) for a in out.args):
            return out
        definition = self._given.get(out.op)
        if definition is None or out.op.level is not Level.CONSTANT:
            return out
        return (self._first_order if definition.recursive else self._uninterpreted)(out, definition) or out

    def _uninterpreted(self, call: Apply, definition: Definition) -> Term | None:
        """The call as a function of its value arguments, and of the values that its LAMBDAs use."""
        lifted = _lift_values(call)
        if lifted is None:
            return None
        key, values = lifted
        if key not in self._specialised:
            name = f"{call.op.name}$${len(self._specialised) + 1}"  # Opaque's names have one $
            scope = BOOLEAN if is_formula(definition.body) else OTHER
            self._specialised[key] = Symbol(name, Kind.OPAQUE, len(values), Level.CONSTANT, scope)
        return Apply(self._specialised[key], values)

    def list_uninterpreted(self) -> dict[Term, Symbol]:
        """The forms without a definition, by the operators that they stand for."""
        return {call: form for call, form in self._specialised.items() if form.kind is Kind.OPAQUE}

    def _is_own(self, symbol: Symbol) -> bool:
        return symbol in self._specialised.values()

    def _first_order(self, call: Apply, definition: Definition) -> Term | None:
        given = Apply(call.op, tuple(a for a in call.args if isinstance(a, Lambda)))
        lifted, values = abstract_subterms(given, _is_name)
        more, operators = open_lambda(lifted, rigid=True)
        assert isinstance(operators, Apply)
        if lifted.free or not all(map(_is_function_of_values, operators.args)):
            return None
        left = iter(operators.args)
        found = for_given_operators(
            definition, tuple(next(left) if isinstance(a, Lambda) else a for a in call.args)
        )
        if found is None:
            return None
        own, others = found
        key = canonical(lifted)  # operators that differ only in the names of their parameters share one form
        symbol = self._specialised.get(key)
        if symbol is None:
            name = f"{call.op.name}${len(self._specialised) + 1}"
            symbol = Symbol(name, Kind.DEFINED, len(more) + len(own.params), Level.CONSTANT, call.op.scope)
            self._specialised[key] = symbol
            self.origins[symbol] = call.op
            params = (*more, *own.params)
            itself = lambda_(own.params, Apply(symbol, tuple(map(ref, params))))
            body = substitute(own.body, {own.symbol: itself if own.params else itself.body})
            closed, leibniz = lambda_(params, body), (True,) * len(params)
            self.definitions[symbol] = Definition(symbol, closed.params, closed.body, leibniz, True)
        return Apply(symbol, (*values, *others))


def with_known_forms(term: Term, forms: Mapping[Term, Symbol]) -> Term:
    """Like ``Specialiser.specialise``, with the forms of ``list_uninterpreted`` and no new ones."""
    if not _has_lambda_or_prime(term):
        return term
    out = map_children(term, lambda part: with_known_forms(part, forms))
    if not isinstance(out, Apply) or not any(isinstance(a, Lambda) for a in out.args):
        return out
    lifted = _lift_values(out)
    return Apply(forms[lifted[0]], lifted[1]) if lifted and lifted[0] in forms else out


@lru_cache(20_000)
def _has_lambda_or_prime(term: Term) -> bool:
    return isinstance(term, Lambda) or is_builtin(term, "'") or any(map(_has_lambda_or_prime, children(term)))


@lru_cache(1024)  # the steps of a proof repeat the same calls
def _lift_values(call: Apply) -> tuple[Term, tuple[Term, ...]] | None:
    """The canonical pattern of a call of a constant operator, and the values that fill its holes.

    None if the call is no function of these.  Only a LAMBDA could evaluate an argument in another state.
    """
    with at_most(MAX_STEPS, WRITE_OUT):  # the caller's budget must not depend on what is cached
        lifted, values = abstract_subterms(call, is_value, shared=False)
        operators = open_lambda(lifted, rigid=True)[1]
        assert isinstance(operators, Apply)
        if lifted.free or not all(
            _is_function_of_values(a) if isinstance(a, Lambda) else is_rigid(a) for a in operators.args
        ):
            return None
        return canonical(lifted), values


def for_given_operators(
    definition: Definition, args: tuple[Term, ...]
) -> tuple[LetDef, tuple[Term, ...]] | None:
    """Specialise a recursive definition to the operator arguments in ``args``.

    Returns the first-order definition, whose symbol and parameters are fresh, and the value arguments.
    Returns None if a recursive call changes an operator argument.
    """
    operator = definition.symbol
    params, body = open_lambda(definition.operator)
    calls = [t for t in subterms(body) if isinstance(t, Apply) and t.op == operator]
    if not all(len(c.args) == len(params) and all(map(_is_eta_of_parameter, c.args, params)) for c in calls):
        return None
    kept = tuple(p for p in params if not p.arity)
    own = fresh(operator.name, len(kept), level=operator.level, rigid=False)
    values = {p: a for p, a in zip(params, args, strict=True) if p.arity}
    return (
        LetDef(own, kept, substitute(_with_values_alone(body, operator, own), values), True),
        tuple(a for p, a in zip(params, args, strict=True) if not p.arity),
    )


def _is_eta_of_parameter(arg: Term, param: Symbol) -> bool:
    """Whether an operator argument is just the parameter F, written as ``LAMBDA e : F(e)``."""
    if not param.arity:
        return True
    return isinstance(arg, Lambda) and arg.body == Apply(param, tuple(map(ref, arg.params)))


def _is_function_of_values(operator: Term) -> bool:
    assert isinstance(operator, Lambda)
    return is_rigid(open_lambda(operator, rigid=True)[1])


def _with_values_alone(term: Term, operator: Symbol, own: Symbol) -> Term:
    """Replace each call of ``operator`` by one of ``own``, without the arguments that are operators."""
    out = map_children(term, lambda t: _with_values_alone(t, operator, own))
    if isinstance(out, Apply) and out.op == operator:
        return Apply(own, tuple(a for a in out.args if not isinstance(a, Lambda)))
    return out


def is_value(term: Term) -> bool:
    return not isinstance(term, Lambda) and not is_formula(term)


def _is_name(term: Term) -> bool:
    """Whether the term is a constant, a variable or a bound variable, primed or not."""
    inner = without_prime(term)
    return isinstance(inner, Apply) and not inner.op.arity and inner.op.kind in _NAMES
