"""What the circuits of all sizes share: the layout of the state, the cases of the actions, and the atoms."""

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Final

from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.term import Symbol, Term, ref
from tlaverify.models.evaluate.values import ORDER, Value
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.ic3.atoms import collect_atoms
from tlaverify.search.infer.ic3.cases import split_actions
from tlaverify.search.infer.ic3.layout import lay_out
from tlaverify.search.infer.ic3.sizes import InstanceChooser, Sizes
from tlaverify.search.infer.ic3.sorts import RangeSorts
from tlaverify.search.infer.ic3.vocabulary import PredicateVocabulary

_MEMORY: Final = 1_000
"""The MiB for one circuit."""
_STEPS: Final = 1_500_000
"""The formulas that may be ground for one circuit.  They take some twenty seconds."""


class SizedInstance:
    """An instance with bounds on its numbers and sequences, and a grounder for it."""

    def __init__(self, chooser: InstanceChooser, instance: Instance, sizes: Sizes) -> None:
        self.instance: Final = instance
        self.sizes: Final = sizes
        self.description: Final = chooser.describe(instance, sizes)
        self.fixed: Final = FixedSystem.for_guesses(instance, _MEMORY)
        self.grounder: Final[Grounder] = self.fixed.make_grounder(Precision.FINITE, Limits())
        window = range(-1, chooser.find_top(instance, sizes) + 1)
        self.key: Final = frozenset(instance.constants.items()), window, sizes.length
        self.grounder.set_integers(window)
        self.grounder.combine.window = window
        self.steps: Final = _STEPS
        self.grounder.allow(_STEPS)
        self._members: Final[dict[Term, Sequence[Value]]] = {INDICES: range(1, sizes.length + 1)}

    def list_members(self, sort: Term) -> Sequence[Value]:
        """The elements of a constant set, as far as the bounds allow; none if they cannot be listed."""
        if sort not in self._members:
            grounder = self.grounder
            try:
                keys, _ = grounder.list_keys(grounder.value(sort, {}, grounder.nowhere))
            except TOO_LARGE:
                keys = {}
            self._members[sort] = ORDER.sorted(frozenset(keys))
        return self._members[sort]


class Blueprint:
    """Raises NotExplored or one of TOO_LARGE if the system has no circuit with these types.

    types    one for each variable.
    goals    all formulas whose parts may be atoms, besides the actions.
    layouts  those of the unknown constants, and then of the variables.
    """

    def __init__(self, system: TransitionSystem, types: Mapping[Symbol, Term], goals: Sequence[Term]) -> None:
        if any(variable not in types for variable in system.variables):
            raise TooLarge
        self.system: Final = system
        self.types: Final = {variable: types[variable] for variable in system.variables}
        self._goals: Final = goals
        self.chooser: Final = InstanceChooser(system, self.types, goals)
        example = self.size(self.chooser.least)
        typed = {**self.chooser.unknown, **self.types}
        self.sorts: Final = RangeSorts(system.definitions, typed, example.list_members)
        self.layouts: Final = {s: lay_out(self.sorts, ref(s), type_) for s, type_ in typed.items()}
        self.cases: Final = split_actions(system)

    def size(self, sizes: Sizes, model: Mapping[Symbol, Value] | None = None) -> SizedInstance:
        """``model`` has values for the constants, which replace their sizes.  Raises NotExplored."""
        return SizedInstance(self.chooser, self.chooser.choose(sizes, model), sizes)

    @cached_property
    def vocabulary(self) -> PredicateVocabulary:
        return collect_atoms(self.system, self.sorts, [*self.layouts.values()], self.cases, self._goals)
