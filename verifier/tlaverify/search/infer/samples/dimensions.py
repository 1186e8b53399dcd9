"""The ways in which the instances of a learner differ.  Nothing here explores a state."""

from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.term import Symbol, Term, conjunction, is_builtin
from tlaverify.models.evaluate.values import Boolean
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.search.infer.sizes import SizeChange, SizeKind, SizeKinds, Sizes, select_constants, vary_sizes

MAX_ELEMENTS: Final = 3
MAX_NUMBERS: Final = 5
"""Circuits and samples grow quickly with each of these limits."""
TEST_STATES: Final = 1200
"""The states sampled in an instance that only tests lemmas.  A missed false lemma costs another round."""


class Dimensions(Struct, frozen=True):
    """The ways in which the instances of a problem differ.

    small   two elements in each set, or the nearest size that satisfies the assumptions.
    kinds   of its constants, except the numbers that only give a variable its initial 0.
    used    the constants that matter.  Others occur only in the model's constraint.
    counts  whether the states have numbers.
    """

    small: Sizes
    kinds: SizeKinds
    used: frozenset[Symbol]
    counts: bool

    @property
    def sets(self) -> list[Symbol]:
        return select_constants(self.kinds, SizeKind.SET)

    @property
    def growing(self) -> list[Symbol]:
        return select_constants(self.kinds, SizeKind.SET, SizeKind.COUNT)

    @property
    def switches(self) -> list[Symbol]:
        return select_constants(self.kinds, SizeKind.SWITCH)

    @property
    def parameters(self) -> list[Symbol]:
        return select_constants(self.kinds, SizeKind.SWITCH, SizeKind.NUMBER)

    def vary(self, base: Sizes, *changes: SizeChange) -> list[Sizes]:
        found = vary_sizes(base, self.kinds, changes)
        return [sizes for sizes in found if self.counts or sizes.numbers == base.numbers]


def find_dimensions(problem: Problem, sequences: bool, counts: bool) -> Dimensions:
    """``sequences``: whether their length is a size of its own.  Raises NotExplored."""
    system = problem.system
    examples = system.examples if isinstance(system, SystemWithExamples) else {}
    used = frozenset(system.constants)
    if sequences or examples:
        texts = [system.init, system.next, problem.goal, *problem.related, *problem.typing.types.values()]
        used = frozenset(symbols_in(conjunction([*texts, *system.assumed]), system.definitions))
    bounds = conjunction([t.args[1] for t in list_subterms(problem) if is_builtin(t, "..")])
    ends = symbols_in(bounds, system.definitions)
    read = symbols_in(system.next, system.definitions)

    sizes: dict[Symbol, int] = {}
    kinds: dict[Symbol, SizeKind] = {}
    for constant, value in small_instances(system, 2)[0].constants.items():
        if constant.arity or constant not in used:
            continue
        example = examples.get(constant)
        if isinstance(value, frozenset) and not any(isinstance(e, frozenset) for e in value):
            sizes[constant] = len(value)
            kinds[constant] = SizeKind.SET
        elif isinstance(value, Boolean | str):
            sizes[constant] = 0
            kinds[constant] = SizeKind.SWITCH
        elif isinstance(value, int):
            if constant in ends:
                sizes[constant] = value
                kinds[constant] = SizeKind.COUNT
            elif constant not in read and example == 0:
                sizes[constant] = 0  # the least initial value leaves room for others
            else:
                sizes[constant] = 1
                kinds[constant] = SizeKind.NUMBER
            if isinstance(example, int) and example > 1:  # MaxRetries = 1 would hide most behaviours
                sizes[constant] = max(2, sizes[constant])
    small = Sizes(tuple(sizes.items()), 2, int(sequences))
    return Dimensions(small, kinds, used, counts)


def list_subterms(problem: Problem) -> Iterator[Term]:
    """All subterms of the specification and the types, also in definitions."""
    system = problem.system
    return reached_subterms((system.init, system.next, *problem.typing.types.values()), system.definitions)
