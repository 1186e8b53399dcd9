"""Replace ENABLED by a quantifier over the next state, so that expressions can be substituted in it.

``ENABLED A`` binds the primed variables of A.  So replacing ``x`` by ``e`` in ``ENABLED (x' = 1)`` must not
give ``ENABLED (e' = 1)``.

``ENABLED (x > 0 /\\ x' = y)`` becomes ``\\E x$next : x > 0 /\\ x$next = y``.

In the result, the unprimed variables can be replaced.  INSTANCE and ExpandENABLED both use
``quantify_next_state``; they differ only in the definitions that they expand first.

Source: "Specifying Systems", sections 16.2.3 and 17.6.
"""

from collections.abc import Callable, Sequence, Set
from contextlib import suppress

from tlaverify.kernel.binders import (
    exists,
    fresh,
    inline_first,
    lambda_,
    let,
    open_first,
    open_lambda,
    open_let,
)
from tlaverify.kernel.instantiation import BINDS_VARIABLES
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.operators import OPERATOR_LEVEL, is_formula
from tlaverify.kernel.rewrite import beta, expand_call, map_children, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Level,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)


class CannotUnfold(Exception):
    """The formula mentions an operator that cannot be expanded."""


def unfold_enabled(term: Term, definitions: Definitions, binding: Set[Symbol]) -> Term:
    """An equivalent term without ENABLED, WF and SF.  Those that cannot be expanded stay.

    binding  the operators that may put an argument under ENABLED; their calls are expanded.
    """

    def binds(part: Term) -> bool:
        return is_builtin_of(part, BINDS_VARIABLES) or (isinstance(part, Apply) and part.op in binding)

    def unfold(part: Term) -> Term:
        with suppress(CannotUnfold):
            if is_builtin(part, "ENABLED"):
                action = expand_all(part.args[0], definitions, keep_recursive=True)
                return quantify_next_state(action, definitions)
            if is_builtin_of(part, ("WF_", "SF_")):
                sub, action = part.args
                changes = builtin("~", builtin("=", builtin("'", sub), sub))
                step = expand_all(builtin("/\\", action, changes), definitions, keep_recursive=True)
                disabled = builtin("~", quantify_next_state(step, definitions))
                return _fairness(part.op.name, disabled, builtin("<<>>_", unfold(action), unfold(sub)))
            if isinstance(part, Apply) and part.op in binding and not definitions[part.op].recursive:
                return unfold(expand_call(definitions[part.op], part.args))
            # The definitions of a LET may prime the variables that ENABLED binds.
            if isinstance(part, Let) and any(map(binds, subterms(part))):
                return unfold(without_let(part))
        return map_children(part, unfold)

    return unfold(term)


def _fairness(name: str, disabled: Term, step: Term) -> Term:
    """The definition of WF or SF."""
    again = builtin("[]", builtin("<>", step))
    outer, inner = ("[]", "<>") if name == "WF_" else ("<>", "[]")
    return builtin("\\/", builtin(outer, builtin(inner, disabled)), again)


def expand_all(term: Term, definitions: Definitions, *, keep_recursive: bool = False) -> Term:
    """Expand all definitions and LETs.  Raises CannotUnfold at a recursive one, unless it is to be kept."""

    def expand(part: Term) -> Term:
        if isinstance(part, Let) and not part.defs[0].recursive:
            return expand(inline_first(part))
        if isinstance(part, Let):
            if not keep_recursive:
                raise CannotUnfold(part.defs[0].symbol.name)
            first, rest = open_first(part)
            return let((LetDef(first.symbol, first.params, expand(first.body), True),), expand(rest))
        if not is_call(part):
            return map_children(part, expand)
        d = definitions.get(part.op)
        if d is None or (d.recursive and not keep_recursive):
            raise CannotUnfold(part.op.name)
        if d.recursive:
            return map_children(part, expand)
        operator = expand(d.operator)
        assert isinstance(operator, Lambda)
        return beta(operator, tuple(map(expand, part.args)))

    return expand(term)


def without_let(term: Let) -> Term:
    """Expand the definitions of a LET.  Raises CannotUnfold if one is recursive."""
    out: Term = term
    for d in term.defs:
        if d.recursive:
            raise CannotUnfold(d.symbol.name)
        assert isinstance(out, Let)
        out = inline_first(out)
    return out


def _exists(variables: Sequence[Symbol], body: Term) -> Term:
    return exists((Bound(v, None) for v in variables), body)


def quantify_next_state(
    action: Term,
    definitions: Definitions,
    quantify: Callable[[Sequence[Symbol], Term], Term] = _exists,
    suffix: str = "$next1",
) -> Term:
    """A Boolean formula that equals ``ENABLED action``: new bound variables replace the primed ones.

    quantify  makes the existential formula, and may simplify it.
    suffix    ends the names of the new variables; the default marks the ENABLED of an instance.

    Raises CannotUnfold if a definition or a parameter may hide a primed variable.
    """

    def without_enabled(term: Term) -> Term:
        """Replace inner ENABLEDs first, because each binds the primed variables of its own action."""
        if is_builtin(term, "ENABLED"):
            return quantify_next_state(term.args[0], definitions, quantify, suffix)
        return map_children(term, without_enabled)

    step = _Step(definitions, suffix)
    body = step.read(without_enabled(action), primed=False)
    variables = sorted(step.next_values, key=lambda v: (v.name, v.scope))
    out = quantify([step.next_values[v] for v in variables], body)
    # ENABLED x is Boolean even if x is not.
    return out if is_formula(out) else builtin("/\\", builtin("TRUE"), out)


class _Step:
    """Replaces the primed variables of an action by bound variables, which it collects in ``next_values``."""

    def __init__(self, definitions: Definitions, suffix: str) -> None:
        self._suffix = suffix
        self.next_values: dict[Symbol, Symbol] = {}
        self._definitions = definitions
        # For the parameters and operators that the action binds: whether their binder is under a prime.
        self._bound: dict[Symbol, bool] = {}

    def read(self, term: Term, primed: bool) -> Term:
        """The term without primes; ``primed`` tells whether it is under a prime.  Raises CannotUnfold."""
        if isinstance(term, Lambda):
            params, body = open_lambda(term)
            self._bound |= dict.fromkeys(params, primed)
            return lambda_(params, self.read(body, primed))
        if isinstance(term, Let):
            defs, body = open_let(term)
            self._bound |= dict.fromkeys((s for d in defs for s in (d.symbol, *d.params)), primed)
            read = [LetDef(d.symbol, d.params, self.read(d.body, primed), d.recursive) for d in defs]
            return let(read, self.read(body, primed))
        if isinstance(term, Bind) and term.binder.temporal:
            raise CannotUnfold(term.binder.value)
        if isinstance(term, Apply):
            op = term.op
            if op.kind is Kind.VARIABLE:
                return self._next_value(op) if primed else term
            if is_builtin_of(term, OPERATOR_LEVEL):
                return self._action(term, primed)
            if not self._is_function(term, primed):
                raise CannotUnfold(op.name)
        return map_children(term, lambda part: self.read(part, primed))

    def _next_value(self, variable: Symbol) -> Term:
        if variable not in self.next_values:
            self.next_values[variable] = fresh(variable.name + self._suffix)
        return ref(self.next_values[variable])

    def _is_function(self, call: Apply, primed: bool) -> bool:
        """Whether the operator, at this place, reads the next state only through its arguments."""
        op = call.op
        if not op.rigid:  # an argument or a definition that was read in one state is wrong in the other
            return self._bound.get(op) is primed
        if op.level is Level.CONSTANT:
            return True
        if primed or op.level is not Level.STATE:
            return False
        definition = self._definitions.get(op)
        if definition is not None and all(definition.leibniz):
            return True
        return Levels().of(call) is Level.STATE and all(v.rigid for v in call.free)

    def _action(self, term: Apply, primed: bool) -> Term:
        name = term.op.name
        if primed or name not in ("'", "UNCHANGED", "[]_", "<<>>_"):
            raise CannotUnfold(name)
        later = term.args[-1]
        if name == "'":
            return self.read(later, True)
        same = builtin("=", self.read(later, True), self.read(later, False))
        if name == "UNCHANGED":
            return same
        action = self.read(term.args[0], False)
        return builtin("\\/", action, same) if name == "[]_" else builtin("/\\", action, builtin("~", same))
