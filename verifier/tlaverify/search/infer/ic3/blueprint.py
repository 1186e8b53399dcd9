"""What the circuits of all sizes share: the layout of the state, the cases of the actions, and the atoms."""

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Final

from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.finite.constrained import ModelConstraints
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, ref
from tlaverify.models.evaluate.values import ORDER, Value
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.infer.ic3.atoms import collect_atoms
from tlaverify.search.infer.ic3.cases import split_actions
from tlaverify.search.infer.ic3.layout import lay_out
from tlaverify.search.infer.ic3.sizes import FixedModel, InstanceChooser
from tlaverify.search.infer.ic3.sorts import RangeSorts
from tlaverify.search.infer.ic3.vocabulary import PredicateVocabulary
from tlaverify.search.infer.sizes import Sizes

_MEMORY: Final = 1_000
"""The MiB for one circuit."""
_STEPS: Final = 1_500_000
"""The formulas that may be ground for one circuit.  They take some twenty seconds."""


class SizedInstance:
    """An instance with bounds on its numbers and sequences, and a grounder for it."""

    def __init__(
        self, chooser: InstanceChooser, instance: Instance, sizes: Sizes, constraints: ModelConstraints
    ) -> None:
        self.instance: Final = instance
        self.sizes: Final = sizes
        self.constraints: Final = constraints
        top = chooser.find_top(instance, sizes, constraints.formula)
        self.description: Final = chooser.describe(instance, sizes, top)
        self.fixed: Final = FixedSystem.for_guesses(instance, _MEMORY)
        self.grounder: Final[Grounder] = self.fixed.make_grounder(Precision.FINITE, Limits())
        window = range(-1, top + 1)
        self.key: Final = frozenset(instance.constants.items()), window, sizes.length, constraints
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

    def size(self, sizes: Sizes, model: FixedModel | None = None) -> SizedInstance:
        """The model's values for the constants replace their sizes.  Raises NotExplored."""
        model = model or FixedModel({})
        constraints = replace(
            model.constraints,
            states=self._select_read(model.constraints.states),
            steps=self._select_read(model.constraints.steps),
        )
        return SizedInstance(self.chooser, self.chooser.choose(sizes, model.constants), sizes, constraints)

    def _select_read(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        """The conjuncts about this system, which may lack some variables of the model."""
        parts = (part for formula in formulas for part in all_conjuncts(formula, self.system.own))
        return tuple(filter(self.system.has_variables_of, parts))

    @cached_property
    def vocabulary(self) -> PredicateVocabulary:
        return collect_atoms(self.system, self.sorts, [*self.layouts.values()], self.cases, self._goals)
