"""Admit formulas as atoms if they differ from all earlier atoms and have few ground instances."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final

from tlaverify.infer.problem.atoms import Atom, Template, normal
from tlaverify.infer.samples.columns import UNDEFINED, Columns
from tlaverify.infer.samples.sample import Sample
from tlaverify.kernel.term import Term
from tlaverify.states.explore import State
from tlaverify.states.problems import NotExplored

_ALONE: Final = 99
"""The tier of atoms that clauses do not combine with others."""
_MAX_GROUND: Final = (15, 15, 22.5, 22.5)
"""The limit on the ground instances of all atoms up to each tier, in multiples of the limit for one atom."""


class AtomTable:
    """The atoms, which are the same for all samples.

    max_instances  the largest number of ground instances of an atom.
    trials  states for each sample, most of them unreachable.  Formulas with the same value in all of them
            count as equivalent.
    """

    def __init__(
        self, samples: Sequence[Sample], trials: Sequence[Sequence[State]], max_instances: int
    ) -> None:
        self._max_instances: Final = max_instances
        self.atoms: Final[list[Atom]] = []
        self._samples: Final = list(samples)
        self._trials: Final = [_columns(s, t) for s, t in zip(samples, trials, strict=True)]
        self._ground = [0] * len(samples)
        self._seen: Final[set[Any]] = set()

    def add(self, formulas: Iterable[Template], tier: int) -> list[Atom]:
        """Admit the formulas that are not redundant, and return the new atoms."""
        new: list[Atom] = []
        for formula in formulas:
            formula = normal(formula)
            key = (formula.term, tuple(b.domain for b in formula.parameters))
            if key in self._seen:
                continue
            self._seen.add(key)
            sorts = tuple(b.domain for b in formula.parameters if b.domain is not None)
            atom = Atom(
                len(self.atoms), formula.term, tuple(b.symbol for b in formula.parameters), sorts, tier
            )
            if self._fits(atom) and self._is_new(atom):
                self._ground = [n + s.count(sorts) for n, s in zip(self._ground, self._samples, strict=True)]
                self.atoms.append(atom)
                new.append(atom)
        for sample in self._samples:
            sample.extend(new)
        return new

    def state_predicate(self, term: Term) -> Atom:
        """An atom for a predicate that is a lemma by itself and is not combined with others."""
        atom = Atom(len(self.atoms), term, (), (), _ALONE)
        self.atoms.append(atom)
        for sample in self._samples:
            sample.extend([atom])
        return atom

    def relate(self, formulas: Iterable[Template]) -> None:
        """Admit relations between constants. ``generalise`` uses them as side conditions."""
        for formula in dict.fromkeys(map(normal, formulas)):
            sorts = tuple(b.domain for b in formula.parameters if b.domain is not None)
            names = tuple(b.symbol for b in formula.parameters)
            atom = Atom(len(self.atoms), formula.term, names, sorts, _ALONE)
            if self._fits(atom):
                self.atoms.append(atom)
                for sample in self._samples:
                    sample.extend([atom])

    def varying(self) -> list[Atom]:
        """The atoms that are true in some reachable states and false in others.

        A single lemma states the value of any other atom.
        """
        return [a for a in self.atoms if any(s.varies(a) for s in self._samples)]

    def join(self, sample: Sample, trials: Sequence[State]) -> None:
        """Add a sample, and evaluate all atoms in it."""
        sample.extend([a for a in self.atoms if not sample.knows(a)])
        self._samples.append(sample)
        self._ground.append(len(sample.ground))
        self._trials.append(_columns(sample, trials))

    def _fits(self, atom: Atom) -> bool:
        """Whether the atom has few enough ground instances."""
        try:
            counts = [s.count(atom.sorts) for s in self._samples]
        except NotExplored:  # a parameter ranges over an infinite set, such as SUBSET Nat
            return False
        most = _MAX_GROUND[min(atom.tier, len(_MAX_GROUND) - 1)] * self._max_instances
        return all(
            n <= self._max_instances and n + old <= most for n, old in zip(counts, self._ground, strict=True)
        )

    def _is_new(self, atom: Atom) -> bool:
        try:
            values = [(t.of(atom), t.all) for t in self._trials]
        except UNDEFINED:
            return False
        if all(v in (0, full) for found, full in values for v in found):
            return False
        same = tuple(frozenset(found) for found, _ in values)
        opposite = tuple(frozenset(full ^ v for v in found) for found, full in values)
        if same in self._seen or opposite in self._seen:
            return False
        self._seen.add(same)
        return True


def _columns(sample: Sample, states: Sequence[State]) -> Columns:
    return Columns(sample.instance, states, sample.elements)
