"""Replace sets and functions by applications of uninterpreted operators.

Before: ``f \\in [S -> T]``, ``\\A g \\in [S -> T] : P(g)`` |- ``P(f)``.
After:  ``f \\in value$1(S, T)``, ``\\A g \\in value$1(S, T) : P(g)`` |- ``P(f)``.

Other encodings expand such values.  A proof that only combines lemmas does not need this: there, the premise
of one lemma is literally the conclusion of another, which is hard to see after the expansion.

Soundness: each model of the original sequent gives a model of the new one.  A replaced operator is a function
of its arguments' values.  A replaced term with bound variables is a function of the values of its largest
subterms that contain none of these variables.
"""

from typing import Final

from tlaverify.encodings.sequent import OpenSequent
from tlaverify.kernel.binders import abstract_subterms
from tlaverify.kernel.operators import BUILDERS
from tlaverify.kernel.rewrite import canonical, map_children
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, is_builtin_of

_OPERATORS: Final = BUILDERS | {"EXCEPT"}


def without_values(sequent: OpenSequent) -> OpenSequent:
    """The sequent with function sets, functions and the like replaced; it is valid only if ``sequent`` is."""
    made = _Uninterpreted()
    return OpenSequent(tuple(map(made.of, sequent.hypotheses)), made.of(sequent.goal), sequent.constants)


class _Uninterpreted:
    """Assigns symbols to the replaced operators; their names only depend on the order of the terms."""

    def __init__(self) -> None:
        self._symbols: dict[Term | Symbol, Symbol] = {}
        self._done: dict[Term, Term] = {}

    def of(self, term: Term) -> Term:
        """The term with all such subterms replaced."""
        known = self._done.get(term)
        if known is None:
            known = self._done[term] = self._replaced(term)
        return known

    def _replaced(self, term: Term) -> Term:
        if is_builtin_of(term, _OPERATORS):
            return self._applied(term.op, term.args)
        if is_function(term):
            operator, args = abstract_subterms(term, lambda _: True)
            return self._applied(canonical(operator), args)
        return map_children(term, self.of)

    def _applied(self, pattern: Term | Symbol, args: tuple[Term, ...]) -> Term:
        symbol = self._symbols.get(pattern)
        if symbol is None:
            name = f"value${len(self._symbols) + 1}"  # not a legal TLA+ name, so no module can use it
            symbol = self._symbols[pattern] = Symbol(name, Kind.CONSTANT, len(args), scope="value")
        return Apply(symbol, tuple(self.of(a) for a in args))
