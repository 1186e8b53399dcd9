"""The premises of each lemma, and a small set of lemmas that suffices for the claim."""

from collections.abc import Collection, Generator, Sequence
from typing import Final

from tlaverify.search.infer.ic3.queries import EnteringStep, Premise, Queries
from tlaverify.search.infer.ic3.vocabulary import QuantifiedCube

type Graph = dict[QuantifiedCube | None, list[Premise]]
"""The premises of each lemma, and of the claim (None), which comes first."""


class Supports:
    """Remembers the last unsat core for each lemma, which mostly answers the next question, too."""

    def __init__(self, queries: Queries) -> None:
        self.queries: Final = queries
        self._cores: Final[dict[QuantifiedCube | None, set[Premise]]] = {}

    def find(self, target: QuantifiedCube | None, lemmas: Collection[QuantifiedCube]) -> set[Premise] | None:
        """Premises with which each step preserves the target; None if these lemmas do not suffice."""
        found = self.examine(target, lemmas)
        return None if isinstance(found, EnteringStep) else found

    def examine(
        self, target: QuantifiedCube | None, lemmas: Collection[QuantifiedCube]
    ) -> EnteringStep | set[Premise]:
        """Like ``find``, but with a step that breaks the target instead of None."""
        known = self._cores.get(target)
        if known is None or not all(one in lemmas for one in known if isinstance(one, QuantifiedCube)):
            found = self.queries.find_entry(target, lemmas)
            if isinstance(found, EnteringStep):
                return found
            known = self._cores[target] = found
        return known

    def close(self, lemmas: Sequence[QuantifiedCube]) -> Graph | None:
        """The lemmas on which the claim rests; None if one of them is not preserved."""
        allowed = dict.fromkeys(lemmas)
        graph: Graph = {}
        todo: list[QuantifiedCube | None] = [None]
        for target in todo:  # grows during the iteration
            if (core := self.find(target, allowed)) is None:
                return None
            premises: list[Premise] = [*self.queries.proved, *lemmas]
            graph[target] = [one for one in premises if one in core and one != target]
            todo += (one for one in graph[target] if isinstance(one, QuantifiedCube) and one not in todo)
        return graph

    def minimise(self, lemmas: Sequence[QuantifiedCube]) -> Generator[None, None, Graph | None]:
        """Drop the needless lemmas, the dearest first.  Returns None if the lemmas do not suffice."""
        allowed = sorted(lemmas, key=self.queries.literals.vocabulary.compute_cost)
        if (graph := self.close(allowed)) is None:
            return None
        for cube in allowed[::-1]:
            rest = [other for other in allowed if other != cube]
            if (smaller := self.close(rest) if cube in graph else graph) is not None:
                allowed = rest
                graph = smaller
            yield
        return graph
