"""Replace subterms that are not first-order by new uninterpreted ("opaque") symbols.

``ENABLED A(i)`` becomes ``enabled$1(i)``.  The symbol belongs to the pattern ``ENABLED A(_)``. Its arguments
are the largest rigid subterms, which have the same value in every state of the behaviour.

This is sound: for given values of these arguments, the value of the pattern only depends on the behaviour,
which is the same for all formulas of one obligation.  Terms with the same pattern share the symbol.

For ``Sent(p, m) == m \\in box(p)'``, the call ``Sent(c, x)`` depends only on the present value of x.  So x is
an argument, too, although it is flexible.
"""

from contextlib import suppress

from tlaverify.kernel.binders import ScopeError, abstract_subterms, fresh
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.operators import OPERATOR_LEVEL, is_formula, is_operator
from tlaverify.kernel.rewrite import canonical, map_children, substitute
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Bind, Kind, Let, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.obligations.prime import distribute_prime
from tlaverify.obligations.replace import symbols_of

BOOLEAN = "boolean$"  # not a legal module name
"""The scope of opaque symbols that replace formulas: their values are TRUE or FALSE."""
OTHER = "opaque$"
"""The scope of all other opaque symbols, whose values are unknown."""

_OPERATORS = (Kind.DEFINED, Kind.OPAQUE)
_WORDS = {
    "[]": "always",
    "<>": "eventually",
    "~>": "leadsto",
    "-+->": "guarantees",
    "\\cdot": "cdot",
    "WF_": "WF",
    "SF_": "SF",
    "\\EE": "EE",
    "\\AA": "AA",
    "'": "next",
}


class Opaque:
    """The opaque symbols of one obligation.  Their names only depend on the given terms and their order."""

    def __init__(self, definitions: Definitions) -> None:
        self._definitions = definitions
        self._symbols: dict[Term, Symbol] = {}
        self._hides: dict[Symbol, frozenset[Symbol]] = {}
        self._done: dict[Term, Term] = {}

    def hidden_in(self, symbol: Symbol) -> frozenset[Symbol]:
        """The declared symbols inside the term that ``symbol`` replaced."""
        return self._hides.get(symbol, frozenset())

    @checked_pass(keeps_level=False)
    def hide(self, term: Term) -> Term:
        """``term`` with all subterms that are not first-order replaced; primes must have been distributed."""
        known = self._done.get(term)
        if known is None:
            known = self._done[term] = self._hide(term)
        return known

    def _hide(self, term: Term) -> Term:
        if isinstance(term, Let) or (isinstance(term, Bind) and term.binder.temporal):
            return self._abstract(term)
        if isinstance(term, Apply):
            if is_builtin(term, "'"):
                return self._hide_primed(term)
            if term.op.kind is Kind.BUILTIN:
                if term.op.name in OPERATOR_LEVEL:
                    return self._abstract(term)
            elif not self._is_function(term):
                return self._abstract_call(term)
        return map_children(term, self.hide)

    def _hide_primed(self, term: Apply) -> Term:
        inner = term.args[0]
        if is_variable(inner):
            return term
        if isinstance(inner, Apply) and inner.op.kind in _OPERATORS and self._is_function(inner):
            op = inner.op
            primed = Symbol(f"{op.name}'", Kind.OPAQUE, op.arity, Level.ACTION, op.scope)
            self._hides[primed] = frozenset((op,))
            with suppress(DiagnosticError):  # an argument that the definition ignores may be an action
                args = [distribute_prime(builtin("'", a), self._definitions) for a in inner.args]
                return Apply(primed, tuple(self.hide(a) for a in args))
        return self._abstract(term)

    def _is_function(self, term: Apply) -> bool:
        """Whether the application is a function of the values of its arguments."""
        if term.op.arity != len(term.args) or any(map(is_operator, term.args)):
            return False
        if not term.args:
            return True
        if term.op.kind is Kind.OPAQUE and term.op.level is not Level.CONSTANT:
            return all(is_rigid(a) for a in term.args)  # the operator may be ``P(e) == e' = 0``
        if term.op.kind is not Kind.DEFINED:
            return True
        definition = self._definitions.get(term.op)
        if definition is None:
            return term.op.level is Level.CONSTANT
        return len(definition.leibniz) == len(term.args) and all(definition.leibniz)

    def _abstract_call(self, call: Apply) -> Term:
        """Like ``_abstract``.  An argument that the operator reads only in this state may be flexible."""
        definition = self._definitions.get(call.op) if call.op.kind is Kind.DEFINED else None
        if definition is None or definition.recursive or any(map(is_operator, call.args)):
            return self._abstract(call)
        if len(definition.leibniz) != len(call.args):
            return self._abstract(call)
        values: dict[Symbol, Term] = {}
        args = list(call.args)
        for n, (argument, is_leibniz) in enumerate(zip(call.args, definition.leibniz, strict=True)):
            if is_leibniz and not is_rigid(argument):
                values[variable := fresh("v")] = self.hide(argument)
                args[n] = ref(variable)
        return substitute(self._abstract(Apply(call.op, tuple(args))), values)

    def _abstract(self, term: Term) -> Term:
        operator, args = abstract_subterms(term, _is_rigid_value, shared=False)
        if operator.free:
            raise ScopeError("an opaque symbol would hide a flexible variable")
        pattern = canonical(operator)
        symbol = self._symbols.get(pattern)
        if symbol is None:
            boolean = is_formula(term)
            name = f"{_head(term)}${len(self._symbols) + 1}"
            level = Level.TEMPORAL if boolean else Level.ACTION
            symbol = Symbol(name, Kind.OPAQUE, len(args), level, BOOLEAN if boolean else OTHER)
            self._symbols[pattern] = symbol
            self._hides[symbol] = symbols_of(operator)
        return Apply(symbol, tuple(self.hide(a) for a in args))


def _is_rigid_value(term: Term) -> bool:
    return not is_formula(term) and is_rigid(term)


def _head(term: Term) -> str:
    if isinstance(term, Apply):
        return _WORDS.get(term.op.name, term.op.name)
    if isinstance(term, Bind):
        return _WORDS.get(term.binder.value, term.binder.value)
    return "LET"
