"""Which instances come first: those that the search can reach with the fewest new terms.

An instance costs the sum of its *sources*, the terms that the search has created on the way to it.  Each
counts once.  So a long chain of witnesses, as in most proofs, is cheaper than a mix of unrelated terms.
"""

from collections.abc import Collection
from typing import Final, NamedTuple

from tlaverify.encodings import smt
from tlaverify.encodings.instantiation import GroundInstance, GroundProblem
from tlaverify.encodings.smt import Expr
from tlaverify.solvers.instantiation.terms import CASTS

ZERO: Final = smt.integer(0)
"""The value of a variable whose class has no term."""

_WITNESS: Final = 1
_SUM: Final = 1
_APPLICATION: Final = 2
_BOUND: Final = 3
"""For a number that is only compared, such as 1 or ``Len(s)``.  Proofs seldom need such an instance."""
_REPETITION: Final = 6
"""For a symbol that its own sources have, too.  That is the mark of a matching loop."""


class _Source(NamedTuple):
    term: Expr
    symbol: str
    cost: int


class Costs:
    """The sources of all expressions that the search has met.  Those of the problem have none."""

    def __init__(self, problem: GroundProblem) -> None:
        self._quantifiers: Final = problem.quantifiers
        self._sources: Final = dict.fromkeys((smt.TRUE, smt.FALSE, ZERO), frozenset[_Source]())
        self._totals: Final = dict.fromkeys(self._sources, 0)
        self._witnesses: Final[set[Expr]] = set()
        self._keys: Final[set[Expr]] = set()
        """The terms to which a formula applies a function or a set, not just because they were put there."""

    def __len__(self) -> int:
        return len(self._sources)

    def of(self, e: Expr) -> int:
        return self._totals[e]

    def rank(self, term: Expr) -> tuple[int, bool, bool]:
        """Of the terms with one value, the least is the best for an instance.

        Models give most numbers the value 0, but an instance for the numeral says nothing about the others.
        """
        cost = self._totals[term] + (_BOUND if self._is_bound(term) else 0)
        return cost, term.op is smt.LITERAL, term not in self._witnesses

    def predict(self, instance: GroundInstance) -> int:
        sources = self._list_sources(instance)
        cost = sum(source.cost for source in sources)
        if instance.terms:
            return cost
        return cost + _make_source(self._list_witnesses(instance)[0], sources, _WITNESS).cost

    def enter_assertion(self, assertion: Expr) -> list[Expr]:
        """Returns the subexpressions that are new."""
        new: list[Expr] = []
        self._enter(assertion, None, (), new)
        return new

    def enter_instance(self, instance: GroundInstance, body: Expr, is_free: bool) -> list[Expr]:
        """Returns the subexpressions that are new.  If the instance is free, they count as the problem's."""
        sources, new = self._list_sources(instance), list[Expr]()
        if not instance.terms:  # several witnesses are the fields of one record, and count as one
            witnesses = self._list_witnesses(instance)
            own = sources if is_free else sources | {_make_source(witnesses[0], sources, _WITNESS)}
            self._witnesses.update(witnesses)
            for witness in witnesses:
                self._set(witness, own)
        # An axiom speaks of both ends of each sequence, whether they matter or not.
        is_axiom = bool(self._quantifiers[instance.atom.name].trigger)
        self._enter(body, None if is_free else sources, None if is_axiom else instance.terms, new)
        return new

    def _list_witnesses(self, instance: GroundInstance) -> tuple[Expr, ...]:
        return self._quantifiers[instance.atom.name].list_witnesses(instance.atom)

    def _list_sources(self, instance: GroundInstance) -> frozenset[_Source]:
        bounds = (_Source(term, "", _BOUND) for term in instance.terms if self._is_bound(term))
        return self._sources[instance.atom].union(bounds, *(self._sources[term] for term in instance.terms))

    def _is_bound(self, term: Expr) -> bool:
        return term.sort == smt.INT and term not in self._keys and term not in self._witnesses

    def _enter(
        self, e: Expr, sources: frozenset[_Source] | None, chosen: Collection[Expr] | None, new: list[Expr]
    ) -> None:
        """Give the expression and its parts their sources, and append those that had none to ``new``.

        sources  those of the instance that has the expression; None if its terms are free.
        chosen   the terms that the search has put there, which become no keys; None if no term does.
        """
        if e in self._sources:
            return
        for argument in e.args:
            self._enter(argument, sources, chosen, new)
        new.append(e)
        # The encoder's own symbols end in "!".  Of those, only application and membership look something up.
        is_lookup = e.name in ("app!", "in!") or not ("!" in e.name or e.name in self._quantifiers)
        if chosen is not None and e.op is smt.APPLY and is_lookup:
            arguments = (a.args[0] if a.name == "i2u!" else a for a in e.args)
            self._keys.update(argument for argument in arguments if argument not in chosen)
        if sources is None or e.sort == smt.BOOL:
            self._set(e, sources or frozenset())
            return
        below = frozenset[_Source]().union(*(self._sources[argument] for argument in e.args))
        if smt.is_arithmetic(e):
            sources |= {_Source(e, "", _SUM)}
        elif e.op is smt.APPLY and e.name not in CASTS:
            sources |= {_make_source(e, below, _APPLICATION)}
        self._set(e, sources | below)

    def _set(self, e: Expr, sources: frozenset[_Source]) -> None:
        self._sources[e], self._totals[e] = sources, sum(source.cost for source in sources)


def _make_source(term: Expr, earlier: Collection[_Source], cost: int) -> _Source:
    symbol = term.name
    if symbol == "app!":  # each field of a record, and each function that is a value, is a symbol of its own
        function, key = term.args
        symbol = key.name if key.name.startswith('"') else function.name
    is_repeated = any(source.symbol == symbol for source in earlier)
    return _Source(term, symbol, cost + (_REPETITION if is_repeated else 0))
