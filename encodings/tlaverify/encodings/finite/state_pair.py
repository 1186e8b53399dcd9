"""Two unknown states of a transition system with given constants, as a circuit."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.scope import SearchBounds, Unknowns
from tlaverify.encodings.finite.symbolic import Ternary
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Symbol, Term, builtin
from tlaverify.models.evaluate.values import Value


class StatePair(Unknowns):
    """The states ``now`` and ``next``, which can be any two states that satisfy the types.

    constants  the values of the declared constants.
    types      for each variable, the set that contains its values.
    integers   the integers that may occur in the states.
    searched   the range of quantifiers over Int.
    steps      the largest number of ground formulas.  Raises TooLarge if it is exceeded.
    longest    the maximum length of sequences in ``now``.  In ``next``, sequences may be one element longer,
               and integers range over ``searched``.  If ``longest`` is 0, both states have the same bounds.
    """

    def __init__(
        self,
        constants: Mapping[Symbol, Value],
        types: Mapping[Symbol, Term],
        definitions: Mapping[Symbol, Definition],
        integers: Sequence[int],
        searched: Sequence[int],
        steps: int,
        longest: int = 0,
    ) -> None:
        super().__init__(
            (),
            (),
            builtin("TRUE"),
            definitions,
            SearchBounds(3, max(integers, default=0) + 1, steps=steps, longest=longest or len(integers)),
        )
        self.set_integers(integers)
        self.grounder.constants.update(constants)
        for symbol, type_ in types.items():
            self.now.state[symbol] = self._unknown(("\\in", type_), self.now)
        if longest:
            self.set_integers(searched)
            self.grounder.limits = replace(self.grounder.limits, length=longest + 1)
        for symbol, type_ in types.items():
            self.next.state[symbol] = self._unknown(("\\in", type_), self.now)
        self.set_integers(searched)
        self.now.views.clear()
        self._last_model = Assignment(self.circuit, frozenset())

    def formula(
        self, term: Term, values: Mapping[Symbol, Value] | None = None, after: bool = False
    ) -> Ternary:
        """Ground a state predicate or action. With ``after``, evaluate in the second state."""
        return self.grounder.formula(term, dict(values or {}), self.next if after else self.now)

    def holds(self, lit: Lit, true: frozenset[Lit]) -> bool:
        """Whether the literal holds if exactly the inputs ``true`` are true."""
        if self._last_model.true is not true:
            self._last_model = Assignment(self.circuit, true)
        return self._last_model.holds(lit)

    def any_state(self, choose: Callable[[], bool]) -> Mapping[Symbol, Value]:
        """A state that satisfies the types; it is probably unreachable."""
        return self.read(frozenset(i for i in self.circuit.inputs if choose())).state
