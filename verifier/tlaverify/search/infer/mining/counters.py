r"""Lemmas about variables that count, such as ``busy = Cardinality({p \in Proc : pc[p] = "work"})``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations, islice
from typing import Final

from tlaverify.kernel.binders import bind
from tlaverify.kernel.term import Apply, Binder, Str, Term, builtin
from tlaverify.models.evaluate.values import FiniteFunction, pairs
from tlaverify.search.infer.grammar.equations import cardinality_of
from tlaverify.search.infer.mining.paths import Path, Paths
from tlaverify.search.infer.mining.walks import Walks

_MAX_LABELS: Final = 3
_MAX_SUMS: Final = 15
_STRIDE: Final = 10
"""An equation is guessed from every tenth state.  Neighbours in a walk differ little."""


def _counters(paths: Paths) -> Iterator[Term]:
    """The variables that are numbers, and the lengths of those that are sequences."""
    for path in paths.roots.values():
        if all(isinstance(value, int) for _, value in path.values):
            yield path.term
        elif len({len(v) if isinstance(v, tuple) else -1 for _, v in path.values} - {-1}) > 1:
            yield builtin("Len", path.term)


def sums_of_counters(paths: Paths) -> list[Term]:
    """``a + b`` for pairs of counters, for lemmas such as ``busy + Len(idle) <= Capacity``."""
    return [builtin("+", *pair) for pair in islice(combinations(_counters(paths), 2), _MAX_SUMS)]


def counter_equations(paths: Paths, evidence: Sequence[Walks]) -> Iterator[Term]:
    """Guess which counters count the processes that are at certain labels."""
    system = evidence[0].instance.system
    if (cardinality := cardinality_of(system)) is None:
        return
    states = [(walks, state) for walks in evidence for state in walks.states[::_STRIDE]]
    for place, root in enumerate(paths.roots.values()):
        if not (labels := _labels(root)):
            continue
        tables = (state[place] for _, state in states)
        rows = [list(pairs(table).values()) if isinstance(table, FiniteFunction) else [] for table in tables]
        for counter in _counters(paths):
            evaluators = {walks: walks.evaluator(counter, ()) for walks in evidence}
            wanted = [evaluators[walks](state) for walks, state in states]
            for size in range(1, _MAX_LABELS + 1):
                for chosen in combinations(labels, size):
                    if all(sum(map(row.count, chosen)) == n for row, n in zip(rows, wanted, strict=True)):
                        (part,) = root.parts
                        inside = builtin("\\in", part.term, builtin("{}", *map(Str, chosen)))
                        counted = bind(Binder.FILTER, part.scope, inside)
                        yield builtin("=", counter, Apply(cardinality, (counted,)))


def _labels(root: Path) -> list[str]:
    """The values of a variable such as ``pc``, which maps a constant set to strings; else none."""
    if len(root.parts) != 1 or len(root.parts[0].scope) != 1 or root.shape is None:
        return []
    values = {value for _, value in root.parts[0].values}
    labels = sorted(value for value in values if isinstance(value, str))
    return labels if len(labels) == len(values) else []
