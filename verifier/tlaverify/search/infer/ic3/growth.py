"""The order in which a search visits its instances."""

from collections.abc import Hashable, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Final

from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import SIZES
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.ic3.circuits import Circuits, InstanceCircuit
from tlaverify.search.infer.ic3.clauses import GaveUp
from tlaverify.search.infer.ic3.lengths import guess_lengths
from tlaverify.search.infer.ic3.sizes import FixedModel
from tlaverify.search.infer.sizes import SizeChange, SizeKind, Sizes, vary_sizes

_MAX_EXTRA: Final = 6
"""The elements that a set may get beyond those asked for, if the assumptions name many distinct ones."""
_FEW_SAMPLES: Final = 2_000
_WIDE_NUMBERS: Final = 7
_WIDE_LENGTH: Final = 4
"""About twice the first bounds."""


class Growth:
    """Raises GaveUp if the assumptions allow no small instance.

    model    if given, the values of the constants.  Only the bounds on numbers and sequences grow then.
    current  the instance in which lemmas are sought.
    """

    def __init__(self, circuits: Circuits, model: FixedModel | None) -> None:
        self.circuits: Final = circuits
        self._chooser: Final = circuits.blueprint.chooser
        self._model: Final = model
        if (first := self._fit(self._chooser.least)) is None:
            raise GaveUp
        self.current = first

    def find_wider(self) -> InstanceCircuit | None:
        """The current instance with larger bounds, if they may be why it has few samples.

        Among few states, most lemmas hold only because steps are cut.  For a model, the circuit must also
        show how long its sequences get.  This needs ``explore``.
        """
        sizes = self.current.sized.sizes
        is_poor = self.current.count_samples() < _FEW_SAMPLES
        if is_poor and self._chooser.has_numbers:
            sizes = replace(sizes, numbers=_WIDE_NUMBERS)
        if (is_poor or self._model is not None) and None in guess_lengths(self.current):
            sizes = replace(sizes, length=_WIDE_LENGTH)
        return next(self._open_all([sizes]), None)

    def list_small(self) -> Iterator[InstanceCircuit]:
        """One more element for each set that has only two.  These circuits cost less than a failed proof."""
        return self._open_all(self._vary(self._list_pairs(), SizeChange.ONE_MORE))

    def list_larger(self, refuting: Mapping[Symbol, Value] | None) -> Iterator[InstanceCircuit]:
        """First the sizes of the table's counterexample, if it has one."""
        sizes = self.current.sized.sizes
        wanted = self._chooser.measure(refuting or {})
        joined = sizes.resize({c: max(size, wanted.get(c, 0)) for c, size in sizes.constants})
        # The table's counterexample need not be the smallest.
        nearer = sizes.resize({c: size + (wanted.get(c, 0) > size) for c, size in sizes.constants})
        order = sorted(sizes.constants, key=lambda pair: (-wanted.get(pair[0], 0), pair[1]))
        changes = [SizeChange.ONE_MORE]
        if self._chooser.has_numbers:
            changes.append(SizeChange.MORE_NUMBERS)
        if self._chooser.has_sequences:
            changes.append(SizeChange.LONGER)
        single = self._vary((constant for constant, _ in order), *changes)
        usual = self._vary(self._list_pairs(), SizeChange.ALL_MORE)[:1]
        return self._open_all([nearer, *single, joined, *usual])

    def list_smaller(self, refuting: Mapping[Symbol, Value] | None) -> Iterator[InstanceCircuit]:
        """The instance of the table's counterexample, unless it is larger in some respect."""
        sizes = self.current.sized.sizes
        wanted = self._chooser.measure(refuting or {})
        is_smaller = all(wanted.get(constant, size) <= size for constant, size in sizes.constants)
        return self._open_all([sizes.resize(wanted)] if is_smaller else [])

    def _list_pairs(self) -> list[Symbol]:
        """The constants that still have one of the smallest sizes."""
        return [constant for constant, size in self.current.sized.sizes.constants if size < SIZES[-1]]

    def _vary(self, constants: Iterable[Symbol], *changes: SizeChange) -> list[Sizes]:
        return vary_sizes(self.current.sized.sizes, dict.fromkeys(constants, SizeKind.COUNT), changes)

    def _open_all(self, candidates: Iterable[Sizes]) -> Iterator[InstanceCircuit]:
        seen: set[Hashable] = {self.current.sized.key}
        for sizes in candidates:
            if (circuit := self._fit(sizes)) and circuit.sized.key not in seen:
                seen.add(circuit.sized.key)
                yield circuit

    def _fit(self, sizes: Sizes) -> InstanceCircuit | None:
        """The instance with these sizes, or with larger sets if the assumptions need them."""
        candidates = [sizes]
        for extra in range(1, _MAX_EXTRA + 1) if self._model is None else ():
            candidates += (sizes.resize({c: size + extra}) for c, size in sizes.constants)
            candidates.append(sizes.resize({c: size + extra for c, size in sizes.constants}))
        with suppress(NotExplored, GaveUp, *TOO_LARGE):
            for candidate in dict.fromkeys(candidates):
                circuit = self.circuits.open(self.circuits.blueprint.size(candidate, self._model))
                if circuit.has_initial_state:
                    return circuit
        return None
