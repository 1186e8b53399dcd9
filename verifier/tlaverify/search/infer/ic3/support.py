"""The premises of each lemma, and a small set of lemmas that suffices for the claim."""

from collections.abc import Collection, Generator, Sequence
from typing import Final

from tlaverify.search.infer.ic3.queries import FrameEntry, Premise, Queries
from tlaverify.search.infer.ic3.vocabulary import LiteralCube

type Graph = dict[LiteralCube | None, list[Premise]]
"""The premises of each lemma, and of the claim (None), which comes first."""


class Supports:
    """Remembers the last unsat core for each lemma, which mostly answers the next question, too."""

    def __init__(self, queries: Queries) -> None:
        self.queries: Final = queries
        self._cores: Final[dict[LiteralCube | None, set[Premise]]] = {}

    def find(self, target: LiteralCube | None, lemmas: Collection[LiteralCube]) -> set[Premise] | None:
        """Premises with which each step preserves the target; None if these lemmas do not suffice."""
        known = self._cores.get(target)
        if known is None or not all(one in lemmas for one in known if isinstance(one, LiteralCube)):
            found = self.queries.find_entry(target, lemmas)
            if isinstance(found, FrameEntry):
                return None
            known = self._cores[target] = found
        return known

    def close(self, lemmas: Sequence[LiteralCube]) -> Graph | None:
        """The lemmas on which the claim rests; None if one of them is not preserved."""
        allowed = dict.fromkeys(lemmas)
        graph: Graph = {}
        todo: list[LiteralCube | None] = [None]
        for target in todo:  # grows during the iteration
            if (core := self.find(target, allowed)) is None:
                return None
            premises: list[Premise] = [*self.queries.proved, *lemmas]
            graph[target] = [one for one in premises if one in core and one != target]
            todo += (one for one in graph[target] if isinstance(one, LiteralCube) and one not in todo)
        return graph

    def minimise(self, lemmas: Sequence[LiteralCube]) -> Generator[None, None, Graph | None]:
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
