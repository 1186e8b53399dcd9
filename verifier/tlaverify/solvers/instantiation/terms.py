"""Which terms may stand for a variable."""

from collections.abc import Hashable
from typing import Final, NamedTuple

from tlaverify.encodings import smt
from tlaverify.encodings.instantiation import GroundProblem, Quantifier
from tlaverify.encodings.partition import Partition
from tlaverify.encodings.smt import INT, Expr
from tlaverify.encodings.statement import list_subterms

CASTS: Final = ("i2u!", "u2i!")
_ON_NUMBERS: Final = (*CASTS, "isint!", "range!", "<=!", "+!", "-!", "*!", "div!", "mod!")
"""Numbers of all classes pass through these symbols."""


class _Part(NamedTuple):
    """The place of the elements, the keys or the values of whatever stands in another place."""

    kind: str
    whole: Hashable


class Classes:
    """Integers fall into classes, such as ballots and slots, by what the formulas compare with what.

    All sets share one symbol for membership, and all functions one for application.  So those places belong
    to the set or function, or else all classes would become one.

    Source: Y. Ge and L. de Moura, "Complete instantiation for quantified formulas in SMT", CAV 2009.
    """

    def __init__(self, problem: GroundProblem) -> None:
        self._places: Final = Partition()
        self._parts: Final[dict[_Part, None]] = {}
        self._generic: Final = {q.name for q in problem.quantifiers.values() if _is_generic(q)}
        for assertion in problem.assertions:
            self._visit(assertion, "")
        # An axiom serves all classes, and takes its terms from its trigger.
        for quantifier in (own for own in problem.quantifiers.values() if not own.trigger):
            self._visit(quantifier.body, quantifier.name)
            atom = smt.app(quantifier.name, quantifier.params, smt.BOOL)
            self._visit(atom, quantifier.name)
            for variable, witness in zip(quantifier.bound, quantifier.list_witnesses(atom), strict=True):
                self._places.join((quantifier.name, variable), witness.name)
        # Places of one class have parts of one class.
        while apart := [part for part in self._parts if self._places.find(part) != self._find_class(part)]:
            for part in apart:
                self._places.join(part, self._find_class(part))
        self._of_terms: Final[dict[Expr, tuple[tuple[Hashable, Expr], ...]]] = {}

    def of_variable(self, quantifier: Quantifier, variable: Expr) -> Hashable:
        return self._places.find((quantifier.name, variable)) if variable.sort == INT else variable.sort

    def list_members(self, e: Expr) -> tuple[tuple[Hashable, Expr], ...]:
        """The ground expression and its arguments, each with the class in which it stands here."""
        if e not in self._of_terms:
            pairs = (*zip(_list_places(e, ""), e.args, strict=True), (_find_place(e, ""), e))
            self._of_terms[e] = tuple(
                (self._find_class(place) if term.sort == INT else term.sort, term)
                for place, term in pairs
                if term.sort != smt.BOOL
            )
        return self._of_terms[e]

    def _find_class(self, place: Hashable) -> Hashable:
        if isinstance(place, _Part):
            place = _Part(place.kind, self._find_class(place.whole))
        return self._places.find(place)

    def _visit(self, e: Expr, quantifier: str) -> None:
        for argument, required in zip(e.args, _list_places(e, quantifier), strict=True):
            self._visit(argument, quantifier)
            own = argument.sort != smt.BOOL and _find_place(argument, quantifier)
            if own and e.name not in self._generic:
                self._places.join(required, own)
                self._parts.update((place, None) for place in (required, own) if isinstance(place, _Part))


def _is_generic(quantifier: Quantifier) -> bool:
    r"""Whether it only says something like ``S \subseteq T``.  Sets of all kinds share such a predicate."""
    return all(e.name == "in!" for e in list_subterms(quantifier.body) if e.op is smt.APPLY)


def _find_place(e: Expr, quantifier: str) -> Hashable:
    """None for a literal.  A comparison has the place of its operands."""
    if e.op is smt.VARIABLE:
        return quantifier, e
    if e.name == "app!":
        function, key = e.args
        if key.name.startswith('"'):
            return "field", key.name.strip('"')
        return _Part("values", _find_place(function, quantifier))
    if e.op is smt.APPLY and e.name not in _ON_NUMBERS:
        return e.name
    return next(filter(None, (_find_place(a, quantifier) for a in e.args if a.sort != smt.BOOL)), None)


def _list_places(e: Expr, quantifier: str) -> list[Hashable]:
    """Where the arguments of the expression stand."""
    if e.name in ("in!", "app!"):
        first, second = (_find_place(argument, quantifier) for argument in e.args)
        return [_Part("elements", second), second] if e.name == "in!" else [first, _Part("keys", first)]
    if e.name.startswith("rec! "):
        return [("field", name) for name in e.name.split()[1:]]
    if e.op is smt.APPLY and e.name not in _ON_NUMBERS:
        return [(e.name, n) for n in range(len(e.args))]
    return [_find_place(e, quantifier)] * len(e.args)
