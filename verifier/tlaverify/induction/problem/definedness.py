r"""The conditions under which an expression has a value.

    Head(q).id = f[x]   has a value if   q # <<>> /\ "id" \in DOMAIN Head(q) /\ x \in DOMAIN f

Connectives are evaluated from left to right, as in TLC. A model without an evaluation error therefore
satisfies these conditions wherever it evaluates the expression.

Source: Abrial and Mussat, "On using conditional definitions in formal theories" (ZB 2002).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final

from tlaverify.kernel.binders import bind, forall, open_bind
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Let,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
)
from tlaverify.models.systems.unfold import unfold_head

ALWAYS: Final = builtin("TRUE")


def state_own_condition(term: Term) -> Term:
    """The condition of the term's outermost operator, if its arguments have values. ALWAYS if it is total."""
    if isinstance(term, Bind):
        bounded = term.binder is Binder.CHOOSE and term.bounds[0].domain is not None
        return bind(Binder.EXISTS, *open_bind(term)) if bounded else ALWAYS
    if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN:
        return ALWAYS
    match term.op.name:
        case "APPLY":
            return builtin("\\in", term.args[1], builtin("DOMAIN", term.args[0]))
        case "Head" | "Tail":
            return builtin("~", builtin("=", term.args[0], builtin("<<>>")))
        case "%" | "\\div" if not isinstance(term.args[1], Num):
            return builtin("<", Num(0), term.args[1])
        case "CASE" if len(term.args) % 2 == 0:
            return disjunction(term.args[::2])
    return ALWAYS


class Definedness:
    """Computes the condition of whole expressions. Applications of recursive operators count as total.

    numbers  if it is given, the operands of comparisons and of arithmetic must be in this set.
    """

    def __init__(self, definitions: Mapping[Symbol, Definition], numbers: Term | None = None) -> None:
        self._definitions, self._numbers = definitions, numbers
        self._conditions: Final[dict[Term, Term]] = {}

    def state_condition(self, term: Term) -> Term:
        """A formula that is true if the term has a value."""
        if term not in self._conditions:
            self._conditions[term] = _conjoin(self._list_parts(unfold_head(term, self._definitions)))
        return self._conditions[term]

    def _list_parts(self, term: Term) -> list[Term]:
        if isinstance(term, Bind):
            domains = [b.domain for b in term.bounds if b.domain is not None]
            if len(domains) < len(term.bounds):
                return []
            bounds, body = open_bind(term)
            inner = self.state_condition(body)
            inside = ALWAYS if inner == ALWAYS else forall(bounds, inner)
            return [*map(self.state_condition, domains), inside, state_own_condition(term)]
        if isinstance(term, Let) or not isinstance(term, Apply):
            return []
        args = term.args
        if is_builtin(term, "IF"):
            test, negated = args[0], builtin("~", args[0])
            return [
                self.state_condition(test),
                self._state_under([test], args[1]),
                self._state_under([negated], args[2]),
            ]
        if is_builtin(term, "/\\") or is_builtin(term, "=>"):
            return [self._state_under(args[:i], a) for i, a in enumerate(args)]
        if is_builtin(term, "\\/"):
            return [self._state_under([builtin("~", b) for b in args[:i]], a) for i, a in enumerate(args)]
        if is_builtin(term, "CASE"):
            arms = (self._state_under([test], arm) for test, arm in zip(args[::2], args[1::2], strict=False))
            return [state_own_condition(term), *arms]
        numeric = self._numbers is not None and is_builtin_of(term, ("<", "<=", "+", "-", "*"))
        operands = (builtin("\\in", a, self._numbers) for a in args if numeric and self._numbers)
        return [*map(self.state_condition, args), *operands, state_own_condition(term)]

    def _state_under(self, premises: Iterable[Term], term: Term) -> Term:
        condition, given = self.state_condition(term), list(premises)
        return builtin("=>", conjunction(given), condition) if given and condition != ALWAYS else condition


def _conjoin(conditions: Iterable[Term]) -> Term:
    flat = (p for c in conditions for p in (c.args if is_builtin(c, "/\\") else (c,)))
    return conjunction([c for c in dict.fromkeys(flat) if c != ALWAYS])
