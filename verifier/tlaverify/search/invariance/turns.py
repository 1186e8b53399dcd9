"""Let the attempts at a goal take turns.

The party that has spent least since its last proof goes next, and within it the attempt that has.  All goals
of a model share these accounts, so the engine that suits the model soon gets most of the time.  Nothing here
looks at the specification.
"""

from collections.abc import Callable, Iterable
from contextlib import ExitStack
from typing import Final, NamedTuple

from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.engine.turns import get_seconds_spent, pause
from tlaverify.models.traces.trace import Violated
from tlaverify.search.invariance.assumptions import AssumptionsMissing
from tlaverify.search.invariance.decide import Attempt
from tlaverify.search.invariance.engine import EngineEnding, Party, Paused
from tlaverify.search.invariance.outcome import Synthesised

_HEAD_START: Final = 2.0
"""The nominal seconds by which the general engine is ahead.  They suffice for most small protocols."""


class TurnPlace(NamedTuple):
    """Where an attempt stands.  ``handicap``: the nominal seconds by which the rest of its party is ahead."""

    party: Party = Party.SPECIAL
    handicap: float = 0.0


class Entrant(NamedTuple):
    """``name`` is that of the attempt's account, and the one in ``--trace`` and ``--without``."""

    name: str
    attempt: Attempt
    place: TurnPlace = TurnPlace()


class _Account:
    """The nominal seconds since the last proof.

    is_rewarded  whether each proof also makes all later seconds count less.
    """

    def __init__(self, seconds: float, is_rewarded: bool = True) -> None:
        self._seconds = seconds
        self._is_rewarded: Final = is_rewarded
        self._proofs = 0

    def charge(self, seconds: float, has_proved: bool) -> None:
        self._seconds = 0.0 if has_proved else self._seconds + seconds
        self._proofs += has_proved and self._is_rewarded

    def predict(self, cost: float) -> float:
        """The balance after a further part of this cost."""
        return (self._seconds + cost) / (1 + self._proofs)


class _RunningAttempt:
    """An attempt and its progress.

    announced  what it has said about its next part.
    ending     None while it goes on.
    """

    def __init__(self, goal: str, entrant: Entrant) -> None:
        self._goal: Final = goal
        self._entrant: Final = entrant
        self.name: Final = entrant.name
        self._seconds = 0.0
        self._result = "failed"
        self.announced = Paused(0.0)
        self.ending: Synthesised | EngineEnding | None = None

    @property
    def party(self) -> Party:
        """The one that pays for the next part."""
        return self.announced.party or self._entrant.place.party

    @property
    def has_proved(self) -> bool:
        """Whether its last part has ended with a proof."""
        return self.announced.has_proved if self.ending is None else isinstance(self.ending, Synthesised)

    def advance(self) -> float:
        """Go on until the attempt pauses or ends.  Returns the nominal seconds that this took."""
        began = get_seconds_spent()
        try:
            self.announced = next(self._entrant.attempt)
        except StopIteration as end:
            self.ending = end.value or EngineEnding()
            if isinstance(self.ending, Synthesised):
                self._result = "proved"
        except Violated, AssumptionsMissing:
            self._result = "counterexample"
            raise
        finally:
            seconds = get_seconds_spent() - began
            self._seconds += seconds
        return seconds

    def close(self) -> None:
        self._entrant.attempt.close()
        if self._seconds or self._result != "failed":
            TRACE.record(self._goal, self.name, self._seconds, self._result)


class Turns:
    """The accounts of a model's attempts and parties.  With a small ``budget``, the handicaps shrink too."""

    def __init__(self, budget: float) -> None:
        self._scale: Final = min(1.0, budget)
        self._attempts: Final[dict[str, _Account]] = {}
        self._parties: Final = {party: _Account(self._scale * _HEAD_START) for party in Party}
        # It goes first, so it gets the easy goals.  That says little about the hard ones.
        self._parties[Party.GENERAL] = _Account(0.0, is_rewarded=False)

    def take(
        self, goal: str, entrants: Iterable[Entrant], before_turn: Callable[[], Synthesised | None]
    ) -> Synthesised | list[EngineEnding]:
        """Run the attempts until one proves the goal, or all have ended.

        before_turn  may settle the goal with what other goals have found meanwhile.
        """
        running = []
        endings = []
        with ExitStack() as stack:
            for entrant in entrants:
                if entrant.name not in TRACE.without:
                    self._attempts.setdefault(entrant.name, _Account(self._scale * entrant.place.handicap))
                    running.append(_RunningAttempt(goal, entrant))
                    stack.callback(running[-1].close)
            while running:
                chosen = self._await_turn(running)
                if found := before_turn():
                    return found
                party = chosen.party
                seconds = chosen.advance()
                for account in (self._parties[party], self._attempts[chosen.name]):
                    account.charge(seconds, chosen.has_proved)
                if isinstance(chosen.ending, Synthesised):
                    return chosen.ending
                if chosen.ending is not None:
                    running.remove(chosen)
                    endings.append(chosen.ending)
        return endings

    def _await_turn(self, running: list[_RunningAttempt]) -> _RunningAttempt:
        """Let the other goals go first.  They may charge the accounts meanwhile."""
        waited = 0.0
        while True:
            chosen = self._choose(running)
            wait = chosen.announced.cost + chosen.announced.delay
            if wait <= waited:
                return chosen
            waited = wait
            pause(wait)

    def _choose(self, running: list[_RunningAttempt]) -> _RunningAttempt:
        leaders: dict[Party, _RunningAttempt] = {}
        for one in sorted(running, key=lambda one: self._attempts[one.name].predict(one.announced.cost)):
            leaders.setdefault(one.party, one)
        return min(leaders.values(), key=lambda one: self._parties[one.party].predict(one.announced.cost))
