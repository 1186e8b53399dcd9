"""The literals that make the formulas true in a model.  They form a small finite structure."""

from collections import defaultdict
from collections.abc import Callable, Hashable
from typing import Any, Final

from tlaverify.encodings import smt
from tlaverify.encodings.smt import Expr
from tlaverify.solvers.instantiation.costs import Costs
from tlaverify.solvers.instantiation.terms import Classes
from tlaverify.solvers.instantiation.z3_ground import Value

type Row = tuple[Value, ...]


class Structure:
    """One object serves for all models, so that the compiled quantifiers can keep its tables.

    tables   for each symbol, its known values.  A predicate is false elsewhere, and a function unknown.
    domains  for each class, its values, each with its cheapest term.
    live     the expressions that have been justified, in order.
    derived  what has been computed from the tables.  Each change empties it.
    steps    the work for all models so far.  Beyond ``max_steps``, no join yields another row.
    """

    def __init__(self, evaluate: Callable[[Expr], Value], classes: Classes, costs: Costs) -> None:
        self._evaluate, self._classes, self._rank = evaluate, classes, costs.rank
        self._values: Final[dict[Expr, Value]] = {}
        self.tables: Final[defaultdict[str, dict[Row, Value]]] = defaultdict(dict)
        self.domains: Final[defaultdict[Hashable, dict[Value, Expr]]] = defaultdict(dict)
        self.live: Final[dict[Expr, None]] = {}
        self.derived: Final[dict[Hashable, object]] = {}
        self.steps = self.max_steps = 0

    def clear(self) -> None:
        """Begin with the next model."""
        self.steps += 2 * (len(self._values) + len(self.live))
        tables: list[dict[Any, Any]] = [self._values, self.live, self.derived, *self.tables.values()]
        for table in (*tables, *self.domains.values()):
            table.clear()
        self.domains[smt.BOOL].update({True: smt.TRUE, False: smt.FALSE})

    def evaluate(self, e: Expr) -> Value:
        value = self._values.get(e)
        if value is None:
            op = e.op
            if op is smt.NOT:
                value = not self.evaluate(e.args[0])
            elif op is smt.OR:
                value = any(map(self.evaluate, e.args))
            elif op is smt.AND:
                value = all(map(self.evaluate, e.args))
            elif op is smt.EQ:
                value = self.evaluate(e.args[0]) == self.evaluate(e.args[1])
            elif op is smt.LE:
                value = self.evaluate(e.args[0]) <= self.evaluate(e.args[1])
            else:
                value = self._evaluate(e)
            self._values[e] = value
        return value

    def read_row(self, terms: tuple[Expr, ...]) -> Row:
        return tuple(map(self.evaluate, terms))

    def justify(self, e: Expr, found: list[Expr]) -> None:
        """Enter the literals that give the expression its value, and add the new terms to ``found``."""
        if e in self.live:
            return
        self.live[e] = None
        value = self.evaluate(e)
        for argument in self._select_reasons(e, value):
            self.justify(argument, found)
        if e.op in (smt.NOT, smt.AND, smt.OR):
            return
        found.append(e)
        self.derived.clear()
        if e.op is smt.APPLY:
            self.tables[e.name].setdefault(self.read_row(e.args), value)
        for own, term in self._classes.list_members(e):
            if term in self.live:
                domain, member = self.domains[own], self._values[term]
                if member not in domain or self._rank(term) < self._rank(domain[member]):
                    domain[member] = term

    def _select_reasons(self, e: Expr, value: Value) -> tuple[Expr, ...]:
        if e.op is smt.ITE:
            return e.args[0], e.args[1 if self.evaluate(e.args[0]) else 2]
        if e.op is not (smt.OR if value else smt.AND):
            return e.args
        # One part suffices.  The best is known already, and the worst asks for instances or for a witness.
        if any(part in self.live and self._values[part] == value for part in e.args):
            return ()
        parts = sorted(e.args, key=lambda part: rank(part, bool(value)))
        return (next(part for part in parts if self.evaluate(part) == value),)


def rank(e: Expr, value: bool) -> int:
    """2 if the formula may need a witness to have the value, 1 if it may need instances, and else 0."""
    if e.op is smt.NOT:
        return rank(e.args[0], not value)
    if e.op in (smt.AND, smt.OR):
        return max(rank(part, value) for part in e.args)
    if e.sort != smt.BOOL or not e.name.startswith("all?"):
        return 0
    return 1 if value else 2
