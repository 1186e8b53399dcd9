"""Which terms may stand for a variable, and which of them come first."""

from __future__ import annotations

from collections.abc import Hashable
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.instantiation import GroundProblem, Quantifier
from tlaverify.encodings.partition import Partition
from tlaverify.encodings.smt import INT, Expr

PENALTY: Final = 8
"""The cost of what is seldom needed.  It waits until witnesses and functions have been nested a few times."""
_CASTS: Final = ("i2u!", "u2i!")


class Classes:
    """Integers fall into classes, such as ballots and slots, by what the formulas compare with what.

    Source: Y. Ge and L. de Moura, "Complete instantiation for quantified formulas in SMT", CAV 2009.
    """

    def __init__(self, problem: GroundProblem) -> None:
        self._places: Final = Partition()
        for assertion in problem.assertions:
            self._visit(assertion, "")
        for quantifier in problem.quantifiers.values():
            self._visit(quantifier.body, quantifier.name)
            atom = smt.app(quantifier.name, quantifier.params, smt.BOOL)
            self._visit(atom, quantifier.name)
            for variable, witness in zip(quantifier.bound, quantifier.list_witnesses(atom), strict=True):
                self._places.join((quantifier.name, variable), witness.name)
        self._of_terms: Final[dict[Expr, tuple[tuple[Hashable, Expr], ...]]] = {}

    def of_variable(self, quantifier: Quantifier, variable: Expr) -> Hashable:
        return self._places.find((quantifier.name, variable)) if variable.sort == INT else variable.sort

    def list_members(self, e: Expr) -> tuple[tuple[Hashable, Expr], ...]:
        """The ground expression and its arguments, each with the class in which it stands here."""
        if e not in self._of_terms:
            own = self._find_place(e, "")
            is_symbol = e.op is smt.APPLY and e.name not in _CASTS
            places = [(e.name, n) if is_symbol else own for n in range(len(e.args))]
            pairs = (*zip(places, e.args, strict=True), (own, e))
            self._of_terms[e] = tuple(
                (self._places.find(place) if term.sort == INT else term.sort, term)
                for place, term in pairs
                if term.sort != smt.BOOL
            )
        return self._of_terms[e]

    def _find_place(self, e: Expr, quantifier: str) -> Hashable:
        """None for a literal.  A comparison has the place of its operands."""
        if e.op is smt.VARIABLE:
            return quantifier, e
        if e.name == "app!" and e.args[1].name.startswith('"'):
            return "field", e.args[1].name.strip('"')
        if e.op is smt.APPLY and e.name not in _CASTS:
            return e.name
        operands = (self._find_place(a, quantifier) for a in e.args if a.sort != smt.BOOL)
        return next(filter(None, operands), None)

    def _visit(self, e: Expr, quantifier: str) -> None:
        for n, argument in enumerate(e.args):
            self._visit(argument, quantifier)
            place = None if argument.sort == smt.BOOL else self._find_place(argument, quantifier)
            if place is None or e.name in (*_CASTS, "isint!"):  # all integers pass through these
                continue
            if e.name.startswith("rec! "):
                self._places.join(("field", e.name.split()[n + 1]), place)
            self._places.join((e.name, n) if e.op is smt.APPLY else self._find_place(e, quantifier), place)


class Ages:
    """The terms of the problem have the age 0, and each symbol that an instance applies adds to it.

    A symbol that repeats within a term adds much: that is the mark of a matching loop.
    """

    def __init__(self) -> None:
        self.of: Final[dict[Expr, int]] = {smt.TRUE: 0, smt.FALSE: 0}
        self._symbols: Final[dict[Expr, frozenset[str]]] = dict.fromkeys(self.of, frozenset())

    def enter(self, e: Expr, is_given: bool, found: list[Expr]) -> None:
        """Give the subterms their ages, and add those that had none to ``found``."""
        if e in self.of:
            return
        for argument in e.args:
            self.enter(argument, is_given, found)
        found.append(e)
        self.of[e], self._symbols[e] = (
            (0, frozenset()) if is_given or e.sort == smt.BOOL else self._measure(e)
        )

    def predict(self, e: Expr) -> int:
        """The age that an application of known terms would get."""
        return self._measure(e)[0]

    def _measure(self, e: Expr) -> tuple[int, frozenset[str]]:
        age = max((self.of[argument] for argument in e.args), default=0)
        symbols = frozenset[str]().union(*(self._symbols[argument] for argument in e.args))
        if smt.is_arithmetic(e):
            return age + 1, symbols
        if e.op is not smt.APPLY or e.name in _CASTS:
            return age, symbols
        # Each field of a record, and each function that is a value, counts as a symbol of its own.
        name = e.name
        if name == "app!":
            name = e.args[1].name if e.args[1].name.startswith('"') else e.args[0].name
        return age + 1 + (PENALTY if name in symbols else 0), symbols | {name}
