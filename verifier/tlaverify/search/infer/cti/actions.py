r"""Ground an action as the prover sees it: an expression without a value may be anything.

A guard without a value may be true. An assignment ``v' = e`` *escapes* if e has no value or is outside the
type of v. The second state of a circuit satisfies the types, so an escape needs a literal of its own.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, Lit
from tlaverify.encodings.finite.state_pair import StatePair
from tlaverify.encodings.finite.step import StepBuilder, SymbolicStep
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import Value

Values = Mapping[Symbol, Value]


@dataclass(frozen=True, slots=True)
class GroundAction:
    """``possible`` says that the states are a step, apart from the variables whose assignments escape.

    escapes  for each variable, that its assignment escapes in such a step.
    """

    possible: Lit
    escapes: Mapping[Symbol, Lit] = field(default_factory=dict)


class ActionGrounder:
    """Ties the computed next state of an action to the second state of a pair.  Methods raise TooLarge."""

    def __init__(self, pair: StatePair) -> None:
        self._pair: Final = pair
        now, after = pair.now.state, pair.next.state
        # An assignment with too many values changes nothing here.  The prover decides about the real one.
        self._builder: Final = StepBuilder(pair.grounder, [*now], now, after.__getitem__, now.__getitem__)

    def execute(self, cases: Iterable[tuple[Term, Values]]) -> SymbolicStep:
        """The steps of these formulas, each with the values of its free variables."""
        return self._builder.merge([self._builder.build(action, dict(values)) for action, values in cases])

    def tie(self, step: SymbolicStep, types: Mapping[Symbol, Term]) -> GroundAction:
        """``types`` has the variables whose assignments may escape."""
        pair, grounder, circuit = self._pair, self._pair.grounder, self._pair.circuit
        conditions, escapes = [-step.guard.fails], {}
        for variable, value in step.state.items():
            if variable in types and value is not pair.now.state[variable]:
                with suppress(TooLarge):  # the prover decides
                    escapes[variable] = -grounder.member(
                        value, grounder.value(types[variable], {}, pair.now)
                    ).holds
            is_same = grounder.equal(pair.next.state[variable], value).holds
            conditions.append(circuit.or_((is_same, escapes.get(variable, FALSE))))
        possible = circuit.and_(conditions)
        return GroundAction(possible, {v: circuit.and_((possible, lit)) for v, lit in escapes.items()})
