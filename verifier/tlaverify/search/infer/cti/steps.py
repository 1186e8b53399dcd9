"""Identify the disjunct of the next-state relation that a given step satisfies."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from typing import Any, Final

from tlaverify.kernel.binders import instantiate, placeholder
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Symbol, Term, builtin, free_name, is_builtin, ref
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import UNDEFINED
from tlaverify.models.systems.unfold import unfold_head

Values = Mapping[Symbol, Any]
"""The values of bound variables."""


class Unclear(Exception):
    """The evaluator found no disjunct that the step satisfies."""


class _StepEvaluator:
    """Evaluates parts of an action for one step."""

    def __init__(self, instance: Instance, before: State, after: State) -> None:
        self._instance, self._states = instance, (before, after)
        self._definitions: Final = instance.system.definitions

    def list_parts(self, formula: Term, values: Values) -> Iterator[tuple[Term, Values]]:
        term: Term = unfold_head(formula, self._definitions)
        if is_builtin(term, "/\\"):
            for conjunct in term.args:
                yield from self.list_parts(conjunct, values)
        elif is_builtin(term, "\\/"):
            part = next((p for p in term.args if self._holds(p, values)), None)
            if part is None:
                raise Unclear
            yield from self.list_parts(part, values)
        elif is_builtin(term, "IF"):
            condition, yes, no = term.args
            if not self._holds(condition, values):
                condition, yes = builtin("~", condition), no
            yield condition, values
            yield from self.list_parts(yes, values)
        elif isinstance(term, Bind) and term.binder is Binder.EXISTS and term.bounds[0].domain is not None:
            yield from self._find_witness(term, term.bounds[0].domain, values)
        else:
            yield term, values

    def _find_witness(self, term: Bind, domain: Term, values: Values) -> Iterator[tuple[Term, Values]]:
        taken = {s.name for s in values}
        symbol = placeholder(free_name(term.bounds[0].symbol.name, taken.__contains__, "$"))
        inner = instantiate(term, (ref(symbol),))
        for value in self._list_elements(domain, values):
            given = {**values, symbol: value}
            if self._holds(inner, given):
                if variables_in(domain, self._definitions):
                    yield builtin("\\in", ref(symbol), domain), given
                yield from self.list_parts(inner, given)
                return
        raise Unclear

    def _holds(self, term: Term, values: Values) -> bool:
        own = {s: v for s, v in values.items() if s in term.free}
        try:
            return bool(self._call(self._instance.predicate(term, tuple(own)), own))
        except UNDEFINED:
            return False

    def _list_elements(self, domain: Term, values: Values) -> list[Any]:
        own = {s: v for s, v in values.items() if s in domain.free}
        try:
            return list(self._call(self._instance.members(domain, tuple(own)), own))
        except UNDEFINED:
            raise Unclear from None

    def _call(self, function: Any, own: Values) -> Any:
        stepwise = function.__code__.co_argcount > len(own) + 1
        return function(*self._states[: 1 + stepwise], *own.values())


def list_parts_of_step(
    instance: Instance, before: State, after: State, action: Term
) -> list[tuple[Term, Values]]:
    r"""The conjuncts of the action that the step satisfies, each with the values of its bound variables.

    Of a disjunction there is only the first disjunct that holds, and of ``\E x \in S : P`` only P, for the
    first x for which it holds.  Raises Unclear.
    """
    return list(_StepEvaluator(instance, before, after).list_parts(action, {}))


def changes_only_others(conjunct: Term, variables: Container[Symbol]) -> bool:
    """Whether the conjunct is ``UNCHANGED e``, or assigns to a variable outside ``variables``."""
    if is_builtin(conjunct, "=") and is_builtin(left := conjunct.args[0], "'"):
        return isinstance(x := left.args[0], Apply) and x.op.kind is Kind.VARIABLE and x.op not in variables
    return is_builtin(conjunct, "UNCHANGED")
