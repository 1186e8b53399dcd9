"""IC3 with quantified lemmas, in which the samples choose each lemma.

Frame i has the lemmas that hold in all states up to i steps from an initial one.  A bad state is blocked with
the cheapest proposal that can be made to hold there.  Only if none can, an unsat core gives the lemma, which
keeps the method complete.  The search ends when the lemmas that are inductive together suffice for the claim.
If the samples are all reachable states, the proposals are first tried without frames.

Sources: A. R. Bradley, "SAT-based model checking without unrolling", VMCAI 2011.
Z. Hassan, A. R. Bradley and F. Somenzi, "Better generalization in IC3", FMCAD 2013.
"""

import heapq
from collections.abc import Generator, Iterable, Iterator
from itertools import count
from typing import Final, NamedTuple

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.search.infer.ic3.clauses import GaveUp
from tlaverify.search.infer.ic3.proposals import Description, Proposer
from tlaverify.search.infer.ic3.queries import EnteringStep, Queries
from tlaverify.search.infer.ic3.samples import SampledLatches
from tlaverify.search.infer.ic3.support import Supports
from tlaverify.search.infer.ic3.vocabulary import CubeLiteral, PredicateRole, QuantifiedCube
from tlaverify.search.infer.ic3.walks import CircuitPath

_HELPERS: Final = 8
"""So many states that stand in the way of the proposals for one bad state may be blocked first."""
_PROPOSALS: Final = 4
"""For one bad state."""
_DROPPED: Final = 16
"""So many conjectures may turn out to need a lemma that has no proposal."""
_PATIENCE: Final = 3
"""A conjecture has no core to fall back on."""
_USEFUL: Final = 20
"""A user would not go on with more guesses."""
_FOREVER: Final = 1_000_000
"""The frame of the lemmas that are inductive."""


class Reachable(Exception):
    """The path ends in a state or a step that violates the claim or the types."""

    def __init__(self, path: CircuitPath) -> None:
        super().__init__()
        self.path = path


class _Obligation(NamedTuple):
    """States that must be blocked, because the entry's step leads from them to those of the parent."""

    entry: EnteringStep
    causes: list[Lit]
    parent: _Obligation | None


class Frames:
    """One search in one instance.

    larger  the samples of another instance, in which a proposal must be true, too.
    top     the number of the last frame.
    levels  for each lemma, the last frame that has it.
    """

    def __init__(
        self, supports: Supports, samples: SampledLatches, proposer: Proposer, larger: SampledLatches | None
    ) -> None:
        self._supports: Final = supports
        self._queries: Final[Queries] = supports.queries
        self._samples: Final = samples
        self._larger: Final = larger
        self._proposer: Final = proposer
        self._literals: Final = supports.queries.literals
        self._helpers = 0
        self._level = 0
        self.top = 1
        self.levels: Final[dict[QuantifiedCube, int]] = {}

    @property
    def inductive(self) -> list[QuantifiedCube]:
        return self._list_frame(_FOREVER) or []

    def list_useful(self) -> list[QuantifiedCube]:
        """The cheapest lemmas that have reached the last frame."""
        lemmas = self.inductive or self._list_frame(self.top) or []
        vocabulary = self._literals.vocabulary
        return sorted((cube for cube in lemmas if not vocabulary.has_pin(cube)), key=vocabulary.compute_cost)[
            :_USEFUL
        ]

    def _list_frame(self, level: int) -> list[QuantifiedCube] | None:
        """None for the initial states."""
        return [cube for cube, own in self.levels.items() if own >= level] if level else None

    def search(
        self, seeds: Iterable[QuantifiedCube], trusts_samples: bool
    ) -> Generator[None, None, list[QuantifiedCube]]:
        """Yield after each lemma, and return an inductive set.  Raises Reachable, GaveUp or one of TOO_LARGE.

        seeds           lemmas of other instances.
        trusts_samples  whether no step leads out of the samples.
        """
        queries = self._queries
        if initial := queries.find_initial([-queries.good]):
            raise Reachable(CircuitPath(frozenset(initial), ()))
        if isinstance(entry := queries.find_entry(None, None), EnteringStep):
            raise Reachable(CircuitPath(frozenset(entry.state), (entry.step,)))
        for cube in seeds:
            if self._is_plausible(cube) and self._is_blocked(cube, 1):
                self._keep(cube, 1)
            yield
        if trusts_samples and (found := (yield from self._conjecture())) is not None:
            return found
        while True:
            yield from self._push_forever()
            if self._supports.find(None, self.inductive) is not None:
                return self.inductive
            while isinstance(entry := queries.find_entry(None, self._list_frame(self.top)), EnteringStep):
                yield from self._block(_Obligation(entry, queries.find_causes(entry), None))
            self.top += 1
            for level in range(1, self.top):
                frame = self._list_frame(level) or []
                for cube in (cube for cube in frame if self.levels[cube] == level):
                    if self._supports.find(cube, frame) is not None:
                        self.levels[cube] += 1
                    yield

    def _conjecture(self) -> Generator[None, None, list[QuantifiedCube] | None]:
        """Exclude each counterexample to induction by a proposal, or else drop the lemma that it breaks.

        If no reachable state is missing among the samples, each proposal is an invariant.  Frames would only
        reject it for lack of other lemmas.  Returns an inductive set, or None to leave the rest to them.
        """
        dropped: list[QuantifiedCube] = []
        todo: list[QuantifiedCube | None] = [None]
        done = 0
        while done < len(todo):
            target = todo[done]
            found = self._supports.examine(target, self.levels)
            if not isinstance(found, EnteringStep):
                todo += (cube for cube in self.levels if cube in found and cube not in todo)
                done += 1
            elif cube := self._propose_invariant(found, dropped):
                self._keep(cube, 1)
            elif target is None or len(dropped) == _DROPPED:
                return None
            else:
                dropped.append(target)
                del self.levels[target]
                todo = [None]
                done = 0
            yield
        return [cube for cube in self.levels if cube in todo]

    def _propose_invariant(self, entry: EnteringStep, dropped: list[QuantifiedCube]) -> QuantifiedCube | None:
        cube = self._proposer.propose(self._describe(entry), dropped, _PATIENCE)
        if cube is None or cube in self.levels:
            return None
        return cube if self._is_plausible(cube) and self._is_blocked(cube, 1) else None

    def _describe(self, entry: EnteringStep) -> Description:
        return self._proposer.describe(entry.state, self._queries.find_causes(entry, ignores_bounds=True))

    def _push_forever(self) -> Iterator[None]:
        """Find the largest inductive subset of the last frame (Houdini)."""
        kept = dict.fromkeys(self._list_frame(self.top) or [])
        size = 0
        while size != len(kept):
            size = len(kept)
            for cube in [cube for cube in kept if self.levels[cube] < _FOREVER]:
                if self._supports.find(cube, kept) is None:
                    del kept[cube]
                yield
        self.levels.update(dict.fromkeys(kept, _FOREVER))

    def _block(self, first: _Obligation) -> Iterator[None]:
        queries = self._queries
        tickets = count()
        queue = [(self.top, 0, first)]
        while queue:
            level, _, obligation = queue[0]
            if initial := queries.find_initial(obligation.causes):
                raise Reachable(_read_path(initial, obligation))
            if not level:
                raise GaveUp
            if not queries.is_allowed(obligation.entry.state, self._list_frame(level) or []):
                heapq.heappop(queue)
            elif entry := queries.find_predecessor(obligation.causes, self._list_frame(level - 1)):
                earlier = _Obligation(entry, queries.find_causes(entry), obligation)
                heapq.heappush(queue, (level - 1, -1 - next(tickets), earlier))
            else:
                heapq.heappop(queue)
                description = self._proposer.describe(obligation.entry.state, obligation.causes)
                cube = yield from self._choose_lemma(description, level)
                if (level := self._keep(cube, level)) < self.top:
                    heapq.heappush(queue, (level + 1, -1 - next(tickets), obligation))
            yield

    def _keep(self, cube: QuantifiedCube, level: int) -> int:
        """Add the lemma to this frame, and to as many later ones as possible.  Returns the last."""
        self._queries.install(cube)
        level = self.levels[cube] = max(level, self.levels.get(cube, 0))
        while level < self.top and self._supports.find(cube, self._list_frame(level) or []) is not None:
            level = self.levels[cube] = level + 1
        return level

    def _is_plausible(self, cube: QuantifiedCube) -> bool:
        """Whether neither a sample nor an initial state satisfies the cube."""
        try:
            if self._samples.find_example(cube) or (self._larger and self._larger.find_example(cube)):
                return False
            if initial := self._queries.find_initial_example(cube):
                self._samples.add(initial)
        except TooLarge:
            return False
        return not initial

    def _is_blocked(self, cube: QuantifiedCube, level: int) -> bool:
        return not isinstance(self._queries.find_entry(cube, self._list_frame(level - 1)), EnteringStep)

    def _choose_lemma(self, description: Description, level: int) -> Generator[None, None, QuantifiedCube]:
        self._helpers = _HELPERS
        self._level = level
        known = self._list_frame(level) or []
        if cube := (yield from self._block_by_proposal(description, level)):
            return cube
        cube = self._generalise_core(description, level)
        if cube in known:  # the atoms cannot describe this state
            raise GaveUp
        return cube

    def _block_by_proposal(
        self, description: Description, level: int
    ) -> Generator[None, None, QuantifiedCube | None]:
        """The first proposal that holds in the frame, once the states in its way are blocked."""
        rejected: list[QuantifiedCube] = []
        while len(rejected) < _PROPOSALS and (cube := self._proposer.propose(description, rejected)):
            if self._is_plausible(cube) and (yield from self._insist(cube, level)):
                return cube
            rejected.append(cube)
            if self._helpers <= 0 and level < self._level:
                break
        return None

    def _insist(self, cube: QuantifiedCube, level: int) -> Generator[None, None, bool]:
        queries = self._queries
        while isinstance(entry := queries.find_entry(cube, self._list_frame(level - 1)), EnteringStep):
            yield
            if level == 1:
                self._samples.add(self._queries.machine.follow(entry.state, *entry.step))
            if level == 1 or self._helpers <= 0:
                return False
            self._helpers -= 1
            helper = yield from self._block_by_proposal(self._describe(entry), level - 1)
            if helper is None or self._samples.find_example(cube):
                return False
            self._keep(helper, level - 1)
        return True

    def _generalise_core(self, description: Description, level: int) -> QuantifiedCube:
        """Quantify the latches that no step can reach, and drop each literal that is not needed for that."""
        offer = self._proposer.offer
        vocabulary = self._literals.vocabulary
        places = [
            *description.causes[offer.is_latch[description.causes]],
            *description.others[offer.is_latch[description.others]],
        ]
        core = self._queries.explain_blocked(offer.ground[places].tolist(), self._list_frame(level - 1))
        cube = vocabulary.drop(self._literals.quantify(core, with_sides=True)[0], None)
        if self._queries.find_initial_example(cube):  # the instance is less symmetric than its atoms
            raise GaveUp
        obeys_samples = self._samples.find_example(cube) is None

        def is_acceptable(weaker: QuantifiedCube) -> bool:
            try:
                if obeys_samples and self._samples.find_example(weaker):
                    return False
                return not self._queries.find_initial_example(weaker) and self._is_blocked(weaker, level)
            except TooLarge:
                return False

        def rank(literal: CubeLiteral) -> tuple[int, int]:
            predicate = vocabulary.predicates[literal.predicate]
            return (PredicateRole.PIN, PredicateRole.LATCH, PredicateRole.SIDE, PredicateRole.DISTINCT).index(
                predicate.role
            ), -predicate.cost

        for literal in sorted(cube.literals, key=rank):
            weaker = vocabulary.drop(cube, literal)
            if weaker == vocabulary.drop(cube, None) or is_acceptable(weaker):
                cube = QuantifiedCube(cube.sorts, tuple(one for one in cube.literals if one != literal))
        return vocabulary.drop(cube, None)


def _read_path(initial: list[Lit], last: _Obligation) -> CircuitPath:
    steps = []
    obligation: _Obligation | None = last
    while obligation is not None:
        steps.append(obligation.entry.step)
        obligation = obligation.parent
    return CircuitPath(frozenset(initial), tuple(steps))
