"""The evaluator with the meanings of a model, as a second opinion on generated code."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Final

from tlaverify.kernel.rewrite import with_symbols
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Symbol, Term, declared_symbol
from tlaverify.models.evaluate.enabled import solutions
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Truth, Value, is_lazy
from tlaverify.models.evaluate.work import Work
from tlaverify.models.modelcheck.ground import Bindings
from tlaverify.models.states.compile.exact import has_own_rule
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance


class ModelEvaluator:
    """Evaluates terms on the states of an instance, with its replacements and overrides."""

    def __init__(self, instance: Instance) -> None:
        self._variables: Final = instance.system.variables
        self._meaning, new = _rename_replaced(instance)
        self._renamed: Final = cache(lambda term: with_symbols(term, new))

    def _values(self, state: State) -> dict[Symbol, Value]:
        return dict(zip(self._variables, state, strict=True))

    def truth(self, term: Term, bindings: Bindings, before: State, after: State) -> Truth:
        """The truth of a formula on a step, with the evaluator's full budget."""
        here = replace(
            self._meaning, state=self._values(before), next_state=self._values(after), bound=dict(bindings)
        )
        return truth(self._renamed(term), here)

    def truth_within(self, work: Work, term: Term, bindings: Bindings, before: State, after: State) -> Truth:
        """Like ``truth``, but it spends ``work``.  Raises OutOfFuel."""
        frame = Frame(self._values(before), Frame(self._values(after), None))
        return Machine(self._meaning, work).truth(self._renamed(term), dict(bindings), frame)

    def states(self, work: Work, formula: Term, before: State | None) -> Iterator[State]:
        """States that an action allows after ``before``, or else an initial predicate.  Raises OutOfFuel.

        Some may be missing, where the evaluator finds no value.
        """
        known = None if before is None else self._values(before)
        for values in solutions(Machine(self._meaning, work), self._renamed(formula), known):
            if len(values) == len(self._variables):
                state = tuple(
                    values[v] if known and values[v] is known[v] else tabulate(values[v])
                    for v in self._variables
                )
                if not is_lazy(state):
                    yield state


def _rename_replaced(instance: Instance) -> tuple[Interpretation, dict[Symbol, Symbol]]:
    """The interpretation, with new symbols for those whose replacements the evaluator would ignore."""
    meaning = instance.interpretation

    def needs_new_symbol(symbol: Symbol) -> bool:
        """The evaluator has its own rules for Nat and Cardinality, and expands no constant."""
        if symbol.kind is Kind.DEFINED:
            return symbol in instance.replaced and has_own_rule(symbol)
        return has_own_rule(symbol) or symbol in meaning.definitions

    given = (*meaning.constants, *meaning.definitions)
    kind = {True: Kind.DEFINED, False: Kind.CONSTANT}
    new = {
        s: declared_symbol(f"{s.name}!replaced", kind[s in meaning.definitions], s.arity, Level.CONSTANT)
        for s in given
        if needs_new_symbol(s)
    }
    if new:
        meaning = replace(
            meaning,
            constants={new.get(s, s): v for s, v in meaning.constants.items()},
            definitions={
                new.get(s, s): replace(d, symbol=new.get(s, s), body=with_symbols(d.body, new))
                for s, d in meaning.definitions.items()
            },
        )
    return meaning, new
