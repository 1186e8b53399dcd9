"""Let the engines of a goal take turns.

The engine that has spent least since its last proof goes next.  All goals of a model share these accounts, so
the engine that suits the model soon gets most of the time.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack
from typing import Final, NamedTuple

from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.engine.turns import get_seconds_spent, pause
from tlaverify.models.traces.trace import Violated
from tlaverify.search.invariance.assumptions import AssumptionsMissing
from tlaverify.search.invariance.decide import decide_proposals
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.proposal import Proposals, Wait

_FIRST_SLICE: Final = 2.0
"""The nominal seconds by which the first engine is ahead.  They suffice for most small protocols."""


class LemmaSource(NamedTuple):
    """A part of an engine.

    name   as in ``--trace`` and ``--without``.
    share  how many of its seconds count as one.
    """

    name: str
    proposals: Proposals[None]
    share: float


type Engine = Iterator[LemmaSource]
"""Sources that follow each other."""


class _RunningEngine:
    """``cost`` is what the engine has announced for its next part; None if that needs no pause."""

    def __init__(self, goal: str, sources: Engine) -> None:
        self._goal: Final = goal
        self._sources: Final = (source for source in sources if source.name not in TRACE.without)
        self._current: LemmaSource | None = None
        self._seconds = 0.0
        self.cost: float | None = None
        self.share = 1.0
        self.is_exhausted = False

    def advance(self, model: GraphView) -> Synthesised | None:
        """Go on until the current source waits or ends."""
        self._current = self._current or next(self._sources, None)
        if self._current is None:
            self.is_exhausted = True
            return None
        self.share = self._current.share
        began = get_seconds_spent()
        result = "failed"
        try:
            found = decide_proposals(model, self._current.proposals)
            if isinstance(found, Synthesised):
                result = "proved"
            elif found is not None:
                result = ""
        except Violated, AssumptionsMissing:
            result = "counterexample"
            raise
        finally:
            self._seconds += get_seconds_spent() - began
            if result:
                self.close(result)
        self.cost = found.cost if isinstance(found, Wait) else None
        return None if isinstance(found, Wait) else found

    def close(self, result: str = "failed") -> None:
        if self._current is not None:
            self._current.proposals.close()  # it may wait inside a ``with``
            TRACE.record(self._goal, self._current.name, self._seconds, result)
        self._current = None
        self._seconds = 0.0


class Turns:
    """The accounts of the engines, by their names."""

    def __init__(self) -> None:
        self._fruitless: Final[defaultdict[str, float]] = defaultdict(float)

    def take(
        self,
        model: GraphView,
        goal: str,
        engines: Mapping[str, Engine],
        before_turn: Callable[[], Synthesised | None],
    ) -> Synthesised | None:
        """Run the engines until one proves the goal, or all are exhausted.

        before_turn  may settle the goal with what other goals have found meanwhile.
        """
        running = {name: _RunningEngine(goal, sources) for name, sources in engines.items()}
        for name in list(running)[1:]:
            self._fruitless.setdefault(name, _FIRST_SLICE)

        def choose() -> str:
            return min(
                running,
                key=lambda name: self._fruitless[name] + (running[name].cost or 0.0) / running[name].share,
            )

        with ExitStack() as stack:
            for engine in running.values():
                stack.callback(engine.close)
            while running:
                name = choose()
                if (cost := running[name].cost) is not None:
                    pause(cost)
                    # Other goals may have charged the account meanwhile.
                    if (running[choose()].cost or 0.0) > cost:
                        continue
                    name = choose()
                if found := before_turn() or self._advance(model, name, running[name]):
                    return found
                if running[name].is_exhausted:
                    del running[name]
        return before_turn()

    def _advance(self, model: GraphView, name: str, engine: _RunningEngine) -> Synthesised | None:
        began = get_seconds_spent()
        found = engine.advance(model)
        self._fruitless[name] = (
            0.0 if found else self._fruitless[name] + (get_seconds_spent() - began) / engine.share
        )
        return found
