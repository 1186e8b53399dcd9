"""The states of one instance: the latches of its variables and unknown constants, and what they satisfy."""

from collections.abc import Iterable, Sequence
from functools import cached_property
from typing import Final

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.symbolic import Ternary, decode
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.symmetry import group_interchangeable
from tlaverify.search.infer.ic3.blueprint import Blueprint, SizedInstance
from tlaverify.search.infer.ic3.latches import LatchedPart, Latches


class LatchSpace:
    """The states of an instance, without its steps.  Raises one of TOO_LARGE.

    columns  the places of the latches of each unknown constant and variable.
    frozen  the latches of the unknown constants, which no step changes.
    facts   the assumptions, and what makes the latches a state.
    within  that the state satisfies the model's constraints, and so has successors.
    typed   for each variable, that it is in its type.
    """

    def __init__(self, blueprint: Blueprint, sized: SizedInstance) -> None:
        self.blueprint: Final = blueprint
        self.sized: Final = sized
        self.grounder: Final = sized.grounder
        self.circuit: Final = sized.grounder.circuit
        self.maker: Final = self.make_latches()
        self.columns: Final[dict[Symbol, slice]] = {}
        self.parts: Final = {constant: self._make_part(constant) for constant in blueprint.chooser.unknown}
        self.grounder.constants.update((constant, part.value) for constant, part in self.parts.items())
        self.frozen: Final = frozenset(self.maker.inputs)
        self.parts.update((variable, self._make_part(variable)) for variable in blueprint.types)
        self.latches: Final = self.maker.inputs
        self.now: Final = SymbolicFrame({v: self.parts[v].value for v in blueprint.types}, None)
        assumed = [-self.ground(formula).fails for formula in blueprint.system.assumed]
        self.facts: Final = [*self.maker.facts, *assumed]
        self.init: Final = self.ground(blueprint.system.init).holds
        self.within: Final = self.circuit.and_(
            filter(None, map(self.ground_optional, sized.constraints.states))
        )
        self.typed: Final = {v: -self.ground(self.state_type(v)).fails for v in blueprint.types}

    def _make_part(self, symbol: Symbol) -> LatchedPart:
        start = len(self.maker.inputs)
        part = self.maker.make_part(self.blueprint.layouts[symbol])
        self.columns[symbol] = slice(start, len(self.maker.inputs))
        return part

    def make_latches(self) -> Latches:
        return Latches(self.grounder, lambda v: self.sized.list_members(self.blueprint.sorts.of[v]))

    def state_type(self, variable: Symbol) -> Term:
        return builtin("\\in", ref(variable), self.blueprint.types[variable])

    def ground(self, formula: Term, env: Env | None = None) -> Ternary:
        return self.grounder.formula(formula, env or {}, self.now)

    def ground_optional(self, formula: Term) -> Lit | None:
        """That a state predicate is true; None if it has no circuit, or only an inexact one."""
        count = len(self.circuit.inputs), len(self.grounder.unsupported)
        try:
            truth = self.ground(formula)
        except TOO_LARGE:
            return None
        return -truth.fails if count == (len(self.circuit.inputs), len(self.grounder.unsupported)) else None

    def decode(self, state: Iterable[Lit]) -> dict[Symbol, Value]:
        """The values of the unknown constants and of the variables."""
        model = Assignment(self.circuit, {lit for lit in state if lit > 0})
        return {symbol: decode(part.value, model) for symbol, part in self.parts.items()}

    @cached_property
    def ranks(self) -> dict[Value, tuple[int, int]]:
        """For each model value that is interchangeable with others: its class, and its place there."""
        classes = group_interchangeable(tuple(self.sized.instance.constants.values()))
        return {value: (n, place) for n, own in enumerate(classes) for place, value in enumerate(own)}

    def is_first_of_orbit(self, row: Sequence[Value]) -> bool:
        """Whether the interchangeable values occur in their order.  Some symmetry makes that true."""
        counts: dict[int, int] = {}
        for group, place in (self.ranks[value] for value in row if value in self.ranks):
            if place > counts.get(group, 0):
                return False
            counts[group] = max(counts.get(group, 0), place + 1)
        return True
