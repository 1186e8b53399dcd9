"""Expand definitions: ``Op(e)`` becomes the body of ``Op`` with ``e`` for its parameter.

Bound variables are renamed to avoid capture.  LET is expanded, too.  RECURSIVE operators are not.
"""

from collections.abc import Set
from typing import Final

from tlaverify.kernel.binders import lambda_, let, open_let
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.rewrite import beta, map_children, substitute
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Lambda, Let, LetDef, Symbol, Term
from tlaverify.kernel.work import at_most

MAX_STEPS: Final = 200_000
"""The largest number of steps for expanding one term or one definition."""
WRITE_OUT: Final = "write out the definitions; cite fewer of them after DEF"


class Expander:
    """Expands the operators in ``visible`` and all non-recursive LETs, at every depth of terms.

    With ``P(x) == \\E y : x = y`` visible, ``P(y)`` becomes ``\\E y$1 : y = y$1``.
    """

    def __init__(self, definitions: Definitions, visible: Set[Symbol]) -> None:
        self._definitions = definitions
        self._visible = visible
        self._done: dict[Term, Term] = {}
        self._bodies: dict[Symbol, Lambda | None] = {}

    @checked_pass()
    def expand(self, term: Term) -> Term:
        """Raises OutOfWork if this takes more than ``MAX_STEPS`` steps, counted for this term alone."""
        before, self._done = self._done, {}
        try:
            with at_most(MAX_STEPS, WRITE_OUT):
                return self._expand_cached(term)
        finally:
            self._done = before

    def _expand_cached(self, term: Term) -> Term:
        known = self._done.get(term)
        if known is None:
            known = self._done[term] = self._expand(term)
        return known

    def _expand(self, term: Term) -> Term:
        if is_call(term):
            body = self._body(term.op)
            if body is not None:
                if not term.args:
                    return body if body.params else body.body
                return beta(body, tuple(self._expand_cached(a) for a in term.args))
        if isinstance(term, Let):
            return self._expand_let(term)
        return map_children(term, self._expand_cached)

    def _body(self, symbol: Symbol) -> Lambda | None:
        """The expanded body of a definition; None if it must not be expanded."""
        if symbol in self._bodies:
            return self._bodies[symbol]
        definition = self._definitions.get(symbol)
        if definition is None or definition.recursive or symbol not in self._visible:
            self._bodies[symbol] = None
            return None
        body = self.expand(definition.operator)
        assert isinstance(body, Lambda)
        self._bodies[symbol] = body
        return body

    def _expand_let(self, term: Let) -> Term:
        """Expand ``LET F(a) == e IN b``: in b, F is replaced by the operator LAMBDA a: e."""
        defs, body = open_let(term)
        values: dict[Symbol, Term] = {}
        for n, d in enumerate(defs):
            value = substitute(self._expand_cached(d.body), values)
            if d.recursive:  # this LET stays, with all later definitions inside it
                rest = substitute(self._expand_cached(let(defs[n + 1 :], body)), values)
                return let((LetDef(d.symbol, d.params, value, True),), rest)
            values[d.symbol] = lambda_(d.params, value) if d.params else value
        return substitute(self._expand_cached(body), values)
