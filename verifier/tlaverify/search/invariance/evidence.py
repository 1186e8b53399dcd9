"""The reachable states that the goals of one system share."""

from collections.abc import Callable, Hashable, Iterable
from functools import cached_property
from itertools import chain
from typing import Final

from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.learn.written import list_written_predicates
from tlaverify.search.infer.mining.mine import WALK_SHARE, Mine
from tlaverify.search.infer.mining.oracles import CircuitOracle, SplicingOracle
from tlaverify.search.infer.mining.support import SupportSearch
from tlaverify.search.infer.mining.walks import walk_like
from tlaverify.search.invariance.engine import Rejection

type CircuitSupport = SupportSearch[CircuitOracle]


class Evidence:
    """Each part is made when the first goal asks for it.

    support  chooses lemmas of the mine with the circuits of its instances; None until an engine builds one.
    """

    def __init__(self) -> None:
        self._mine: Mine | None = None
        self._lacks_states = False
        self._walks: Final[dict[Hashable, list[Walks]]] = {}
        """Those with other constants than the model's, by what has made them."""
        self._checked: Final[set[tuple[Term, Walks]]] = set()
        self.support: CircuitSupport | None = None

    def find_mine(self, problem: Problem) -> Mine | None:
        """The states in which lemmas are tested; None if no instance can be explored."""
        if self._mine is None and not self._lacks_states:
            walks = gather_evidence(problem, WALK_SHARE)
            goals = problem.related or (problem.searched,)
            self._mine = Mine(walks, goals, list_written_predicates(problem)) if walks else None
            self._lacks_states = not walks
        return self._mine

    @cached_property
    def splicing(self) -> SplicingOracle:
        """Goals often share a lemma, and so its counterexamples.  Needs a mine."""
        assert self._mine is not None
        return SplicingOracle(self._mine)

    def add_walks(self, name: Hashable, walk: Callable[[], Iterable[Walks]]) -> None:
        """The first goal that asks for these walks makes them.  If its time ends, the first ones stay."""
        if name not in self._walks:
            self._walks[name] = []
            self._walks[name] += walk()

    def add_refuting_instance(self, rejection: Rejection) -> bool:
        """Add to the mine the constants for which the failed cell is false; False if none are new.

        Lemmas may suffice by an accident of all instances, such as a null value above every other number.
        Raises Violated.
        """
        proof = rejection.proof
        failed = rejection.failed
        mine = self._mine
        if mine is None or failed is None:
            return False
        if failed.conjunct == proof.types.name:  # weaker types are the cheaper remedy
            return False
        found = proof.prover.refute_cell(proof, failed)
        walks = next(walk_like(proof.problem, found), None) if found else None
        if walks is None or any(walks.instance.constants == w.instance.constants for w in mine.evidence):
            return False
        mine.evidence.append(walks)
        self._walks.setdefault("failed cells", []).append(walks)
        self.check(proof.problem.goal)
        return True

    def check(self, goal: Term) -> None:
        """Raise Violated if the goal is false in a state that any goal's walks have reached since."""
        for walks in [*chain(*self._walks.values())]:
            if (goal, walks) not in self._checked:
                self._checked.add((goal, walks))
                walks.check(goal, briefly=True)
