"""One circuit for all steps of an instance.  It decides a row of cells in milliseconds.

Numbers, sequences and large sets are cut, so its answers only guide a search.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.encodings.finite.step import StepBuilder
from tlaverify.encodings.finite.symbolic import Ternary, TooLarge, or_undefined
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.finite.models import decode_state
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.term import Num, Symbol, Term, builtin, ref
from tlaverify.models.evaluate.values import FiniteFunction, Value, pairs
from tlaverify.models.traces.walks import Walks
from tlaverify.solvers.sat import SatSolver

_LIMITS: Final = Limits(listed=100, elements=2, depth=8, numbers=range(-1, 5))
_MEMORY: Final = 150
_STEP_FORMULAS: Final = 40_000
"""About half a second.  In a larger circuit, each query takes as long as splicing."""
_LEMMA_FORMULAS: Final = 15_000
_QUERY_SECONDS: Final = 0.25
"""A goal takes about a hundred queries."""


class StepCircuit:
    """The steps from any state of these types.  The constructor and all methods raise one of TOO_LARGE."""

    def __init__(self, walks: Walks, types: Mapping[Symbol, Term], limits: Sequence[int], size: int) -> None:
        """``limits`` are numbers at which a goal may break, although no walk comes near them.

        size  the length of sequences.  A variable gets twice as many of its numbers, and their neighbours.
        """
        self._walks, instance, system = walks, walks.instance, walks.instance.system
        definitions = {s: own for s, own in system.definitions.items() if s not in instance.constants}
        fixed = FixedSystem(system.variables, definitions, instance.constants, instance.order, memory=_MEMORY)
        self._grounder = grounder = fixed.make_grounder(Precision.INTEGERS, replace(_LIMITS, length=size))
        grounder.work.apart = True
        grounder.allow(_STEP_FORMULAS)
        state = {}
        for place, variable in enumerate(system.variables):
            type_ = _cut_numbers(
                types[variable], {reached[place] for reached in walks.states}, limits, 2 * size
            )
            state[variable] = pick_element(
                grounder, or_undefined(grounder.value(type_, {}, grounder.nowhere))
            )
        step = StepBuilder(grounder, system.variables, state).build(system.next)
        self._before, self._after = SymbolicFrame(state, None), SymbolicFrame(step.state, None)
        self._is_step = -step.guard.fails  # a proof cannot rule out a step whose guard has no value
        self._literals: dict[tuple[Term, SymbolicFrame], Ternary] = {}
        typed = [self._ground(builtin("\\in", ref(v), types[v]), self._before).holds for v in state]
        self._solver = SatSolver(grounder.circuit, typed)

    def add(self, formula: Term) -> None:
        """Ground a premise now, so that it cannot make a later query fail."""
        self._ground(formula, self._before)

    def find_core(self, premises: Sequence[Term], target: Term) -> list[Term] | None:
        """Premises with which each step preserves the target; None if there is a counterexample."""
        # A premise without a value tells a proof nothing, not even that it has one.
        given = {premise: -self._ground(premise, self._before).fails for premise in premises}
        breaks = [
            self._is_step,
            self._ground(target, self._before).holds,
            -self._ground(target, self._after).holds,
        ]
        if self._is_satisfiable([*breaks, *given.values()]):
            return None
        core = self._solver.read_core()
        return [premise for premise, literal in given.items() if literal in core]

    def read_counterexample(self) -> Spliced:
        """The first state of the counterexample that ``find_core`` has just found."""
        state = decode_state(self._before.state, self._solver.read_assignment())
        return Spliced(self._walks, tuple(state.values()))

    def implies(self, premises: Sequence[Term], target: Term) -> bool:
        """Whether the target holds in each state of the premises."""
        given = [self._ground(premise, self._before).holds for premise in premises]
        return not self._is_satisfiable([*given, -self._ground(target, self._before).holds])

    def _is_satisfiable(self, assumed: Sequence[Lit]) -> bool:
        circuit = self._grounder.circuit
        has_integers = circuit.arithmetic or circuit.integer_inputs
        began = get_seconds_spent()
        if has_integers or (answer := self._solver.is_satisfiable(assumed)) is None:
            raise TooLarge
        if get_seconds_spent() - began > _QUERY_SECONDS:
            raise TooLarge
        return answer

    def _ground(self, formula: Term, frame: SymbolicFrame) -> Ternary:
        if (formula, frame) not in self._literals:
            self._grounder.allow(_LEMMA_FORMULAS)
            self._literals[formula, frame] = self._grounder.formula(formula, {}, frame)
        return self._literals[formula, frame]


def _cut_numbers(type_: Term, values: set[Value], limits: Sequence[int], count: int) -> Term:
    seen = sorted({number for value in values for number in _list_numbers(value)})[:count] or [0]
    seen += [limit for limit in limits if limit > seen[-1]][:1]
    near = sorted({number + offset for number in seen for offset in (-1, 0, 1)})
    window = builtin("{}", *(Num(n) if n >= 0 else builtin("-.", Num(-n)) for n in near))
    return replace_terms(type_, {builtin("Int"): window, builtin("Nat"): window})


def _list_numbers(value: Value) -> Iterator[int]:
    if isinstance(value, int):
        yield value
    elif isinstance(value, frozenset | FiniteFunction):
        for part in value if isinstance(value, frozenset) else pairs(value).values():
            yield from _list_numbers(part)
