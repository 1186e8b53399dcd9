r"""Join the lemmas that say the same for several labels.

Before: ``pc[p] = "read" => p \in owner`` and ``pc[p] = "write" => p \in owner``
After:  ``pc[p] \in {"read", "write"} => p \in owner``
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Str, Term, builtin, is_builtin, ref
from tlaverify.search.infer.ic3.vocabulary import (
    CubeLiteral,
    Predicate,
    PredicateRole,
    QuantifiedCube,
    make_cube,
)


class LabelSets:
    """``predicates`` has the given ones, and then one for each set of labels that a joined cube needs."""

    def __init__(self, predicates: Sequence[Predicate]) -> None:
        self.predicates: Final = list(predicates)
        self._labels: Final[dict[int, tuple[int, frozenset[int]]]] = {}
        """For a test of labels: the first test of the same path, and the tests of its single labels."""
        firsts: dict[Term, int] = {}
        for number, predicate in enumerate(predicates):
            if (
                predicate.role is PredicateRole.LATCH
                and is_builtin(predicate.term, "=")
                and isinstance(predicate.term.args[1], Str)
            ):
                test = predicate.apply([ref(placeholder(f"p{n}")) for n in range(len(predicate.sorts))])
                assert isinstance(test, Apply)
                self._labels[number] = firsts.setdefault(test.args[0], number), frozenset([number])
        self._numbers: Final = {labels: number for number, labels in self._labels.items()}

    def join(self, cubes: Sequence[QuantifiedCube]) -> dict[QuantifiedCube, QuantifiedCube]:
        """For each cube, the one that stands for it."""
        joined = {cube: cube for cube in cubes}
        while True:
            groups: dict[QuantifiedCube, dict[QuantifiedCube, int]] = {}
            for cube in dict.fromkeys(joined.values()):
                for literal in (one for one in cube.literals if one.predicate in self._labels):
                    # A negative index marks the place of the labels.
                    blank = CubeLiteral(-1 - self._labels[literal.predicate][0], literal.variables)
                    key = make_cube(cube.sorts, (blank if one == literal else one for one in cube.literals))
                    groups.setdefault(key, {})[cube] = literal.predicate
            key, group = max(
                groups.items(), key=lambda pair: len(pair[1]), default=(QuantifiedCube((), ()), {})
            )
            if len(group) < 2:
                return joined
            united = self._unite([*group.values()])
            new = make_cube(
                key.sorts,
                (CubeLiteral(united, one.variables) if one.predicate < 0 else one for one in key.literals),
            )
            joined = {cube: new if old in group else old for cube, old in joined.items()}

    def _unite(self, numbers: Sequence[int]) -> int:
        first = self._labels[numbers[0]][0]
        labels = first, frozenset(single for number in numbers for single in self._labels[number][1])
        if labels not in self._numbers:
            self._numbers[labels] = len(self.predicates)
            self._labels[len(self.predicates)] = labels
            tests = [self.predicates[number].term for number in (first, *sorted(labels[1]))]
            path, *options = (test.args[n > 0] for n, test in enumerate(tests) if isinstance(test, Apply))
            self.predicates.append(
                replace(self.predicates[first], term=builtin("\\in", path, builtin("{}", *options)))
            )
        return self._numbers[labels]
