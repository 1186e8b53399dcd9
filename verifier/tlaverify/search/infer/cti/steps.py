"""Identify the disjunct of the next-state relation that a given step satisfies."""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any

from tlaverify.kernel.binders import instantiate, placeholder
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.shapes import is_existential, is_variable
from tlaverify.kernel.term import Symbol, Term, builtin, free_name, is_builtin, ref
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import UNDEFINED
from tlaverify.models.systems.unfold import unfold_head

Values = Mapping[Symbol, Any]
"""The values of bound variables."""


class Unclear(Exception):
    """The evaluator found no disjunct that the step satisfies."""


def list_parts_of_step(
    instance: Instance, before: State, after: State, action: Term
) -> list[tuple[Term, Values]]:
    r"""The conjuncts of the action that the step satisfies, each with the values of its bound variables.

    Of a disjunction there is only the first disjunct that holds, and of ``\E x \in S : P`` only P, for the
    first x for which it holds.  Raises Unclear.
    """
    definitions = instance.system.definitions

    def evaluate(compile_: Callable[..., Any], term: Term, values: Values) -> Any:
        """None if the term has no value."""
        own = {s: v for s, v in values.items() if s in term.free}
        with suppress(*UNDEFINED):
            function = compile_(term, tuple(own))
            count = function.__code__.co_argcount - len(own)
            return function(*(before, after)[:count], *own.values())
        return None

    def list_parts(formula: Term, values: Values) -> Iterator[tuple[Term, Values]]:
        term = unfold_head(formula, definitions)
        if is_builtin(term, "/\\"):
            for conjunct in term.args:
                yield from list_parts(conjunct, values)
        elif is_builtin(term, "\\/"):
            yield from list_parts(*find_true((part, values) for part in term.args))
        elif is_builtin(term, "IF"):
            condition, yes, no = term.args
            if not evaluate(instance.predicate, condition, values):
                condition, yes = builtin("~", condition), no
            yield condition, values
            yield from list_parts(yes, values)
        elif is_existential(term) and (domain := term.bounds[0].domain):
            taken = {s.name for s in values}
            symbol = placeholder(free_name(term.bounds[0].symbol.name, taken.__contains__, "$"))
            inner, elements = instantiate(term, (ref(symbol),)), evaluate(instance.members, domain, values)
            _, given = find_true((inner, {**values, symbol: element}) for element in elements or ())
            if variables_in(domain, definitions):
                yield builtin("\\in", ref(symbol), domain), given
            yield from list_parts(inner, given)
        else:
            yield term, values

    def find_true(cases: Iterable[tuple[Term, Values]]) -> tuple[Term, Values]:
        for case in cases:
            if evaluate(instance.predicate, *case):
                return case
        raise Unclear

    return list(list_parts(action, {}))


def changes_only_others(conjunct: Term, variables: Container[Symbol]) -> bool:
    """Whether the conjunct is ``UNCHANGED e``, or assigns to a variable outside ``variables``."""
    if is_builtin(conjunct, "=") and is_builtin(left := conjunct.args[0], "'"):
        return is_variable(x := left.args[0]) and x.op not in variables
    return is_builtin(conjunct, "UNCHANGED")
