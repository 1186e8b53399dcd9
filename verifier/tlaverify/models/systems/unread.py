r"""Remove the variables that nothing reads, such as history variables and counters.

A variable is unread if it occurs only in ``UNCHANGED`` and in assignments to unread variables. The reduced
system has all behaviours of the original, projected onto the other variables. It has more if an assignment
``h' \in S`` can be unsatisfiable, so it only guides a search: proofs and traces use the original system.

Source: Abadi and Lamport, "The existence of refinement mappings" (1991), section 5.1.
"""

from __future__ import annotations

from collections.abc import Sequence, Set
from dataclasses import replace
from typing import TypeVar

from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.table import Table
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import components

System = TypeVar("System", bound=TransitionSystem)


def without_unread(system: System, observed: Sequence[Term]) -> System:
    """Return the system without its unread variables, or ``system`` itself if it has none.

    observed  formulas that count as reading their variables, such as the property.

    The actions keep their names and their order. Unused definitions may still mention removed variables.
    """
    unread = set(system.variables).difference(variables_in(conjunction(observed), system.definitions))
    while unread and len(unread) < len(system.variables):
        reduced = _Eraser(system, unread).erase(system)
        read = variables_in(builtin("/\\", reduced.init, reduced.next), reduced.definitions)
        if unread.isdisjoint(read):
            return reduced
        unread.difference_update(read)
    return system


class _Eraser:
    """Replaces the assignments to some variables by TRUE."""

    def __init__(self, system: TransitionSystem, variables: Set[Symbol]) -> None:
        self._definitions: dict[Symbol, Definition] = dict(system.module.definitions)
        self._variables = {ref(v) for v in variables}
        self._primed = {builtin("'", v) for v in self._variables}

    def erase(self, system: System) -> System:
        for symbol in symbols_in(system.next, system.definitions):
            if symbol.level is Level.ACTION and (known := self._definitions.get(symbol)):
                self._definitions[symbol] = replace(known, body=self._in_action(known.body))
        init = self._in_init(system.init)
        module = replace(
            system.module,
            scope=replace(system.module.scope, definitions=Table((self._definitions,))),
            variables=tuple(v for v in system.variables if ref(v) not in self._variables),
        )
        return replace(
            system,
            module=module,
            init=init,
            next=self._in_action(system.next),
            fairness=(),
            subscript=self._in_tuple(system.subscript),
            actions=tuple(replace(a, formula=self._in_action(a.formula)) for a in system.actions),
        )

    def _in_action(self, term: Term) -> Term:
        if is_builtin_of(term, ("=", "\\in")) and term.args[0] in self._primed:
            return builtin("TRUE")
        if is_builtin(term, "UNCHANGED"):
            rest = self._in_tuple(term.args[0])
            return builtin("TRUE") if rest == builtin("<<>>") else builtin("UNCHANGED", rest)
        return map_children(term, self._in_action)

    def _in_init(self, term: Term) -> Term:
        if is_builtin_of(term, ("=", "\\in")) and term.args[0] in self._variables:
            return builtin("TRUE")
        exists = isinstance(term, Bind) and term.binder is Binder.EXISTS
        if exists or isinstance(term, Let) or is_builtin_of(term, ("/\\", "\\/")):
            return map_children(term, self._in_init)
        if isinstance(term, Apply) and (known := self._definitions.get(term.op)) and not known.recursive:
            self._definitions[term.op] = replace(known, body=self._in_init(known.body))
        return term

    def _in_tuple(self, term: Term) -> Term:
        parts = list(components(term, self._definitions))
        rest = [p for p in parts if p not in self._variables]
        return term if rest == parts else builtin("<<>>", *rest)
