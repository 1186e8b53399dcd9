"""Compute the chunks of waves on other machines.

Each task carries all that it needs, so any machine can take it, or repeat it.  As with local workers, this
process computes whatever they do not deliver, and only it reports findings.
"""

import os
import pickle
import time
from collections.abc import Callable, Sequence
from statistics import median
from typing import Any, Final, NamedTuple

from msgspec import Struct

from tlaverify.models.modelcheck.parcels import Parcel, Parcels
from tlaverify.models.modelcheck.resources import Cluster
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.modelcheck.waves import KEYS_IN, Agenda
from tlaverify.models.modelcheck.workers import WorkBatch
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Notes

_LOCAL_PERIODS: Final = 5
"""A shorter exploration would not repay the start of the cluster."""
_REMOTE_PERIODS: Final = 2
"""In the first one, the workers load the model and fill their caches."""
_MAX_SHIPPING: Final = 0.7
"""Of the time of a local wave.  Dask's client and the merge take the rest."""
_WORKERS_PER_JOB: Final = 2
"""A cluster's worker has less than half the speed of a local one: it ships, and shares no caches."""


class ChunkTask(NamedTuple):
    """A call of the method ``function`` of ``Waves``.

    first   the state with which the layout has begun.
    series  identifies the ``Waves``, which number their waves from 1.
    """

    first: State
    series: str
    agenda: Agenda
    function: str
    chunk: Parcel


class ChunkResult(NamedTuple):
    result: Parcel
    notes: Notes


class RemoteModel(Struct, frozen=True):
    """How to explore a model elsewhere.

    compute  runs there.  It returns None if the chunk needs a closer look, and raises if it has no model.
    warn     gets the reason why this process goes on alone.
    """

    connect: Callable[[], Cluster]
    compute: Callable[[ChunkTask], ChunkResult | None]
    warn: Callable[[str], None]


class ClusterTrial:
    """Compares the speed of this machine with that of the cluster, which includes shipping.

    Each side explores for some periods, and its last one counts.  The cluster gets no turn if a rehearsal
    shows that it cannot win.  No result depends on which side wins.
    """

    def __init__(self, period: float) -> None:
        self._period: Final = period
        self._speeds: Final[list[float]] = []
        self._work, self._seconds = 0, 0.0
        self.shipping = 0.0
        """The seconds that this process would have needed to ship the present wave."""
        self._shares: Final[list[float]] = []

    @property
    def is_rehearsing(self) -> bool:
        return len(self._speeds) == _LOCAL_PERIODS - 1

    @property
    def is_remote(self) -> bool:
        """Whether the cluster's turn has come."""
        return not self._period or len(self._speeds) >= _LOCAL_PERIODS

    def record(self, work: int, seconds: float) -> str:
        """Count a wave.  If the cluster loses the trial with it, return the reason."""
        if self.is_rehearsing and seconds:
            self._shares.append(self.shipping / seconds)
            self.shipping = 0.0
        self._work += work
        self._seconds += seconds
        if not 0 < self._period <= self._seconds:
            return ""
        self._speeds.append(self._work / self._seconds)
        self._work, self._seconds = 0, 0.0
        if len(self._speeds) == _LOCAL_PERIODS and (share := median(self._shares)) > _MAX_SHIPPING:
            return f"shipping the states does not pay: packing them takes {share:.0%} of the time to explore"
        if len(self._speeds) != _LOCAL_PERIODS + _REMOTE_PERIODS:
            return ""
        local, remote = self._speeds[_LOCAL_PERIODS - 1], self._speeds[-1]
        if remote >= local:
            return ""
        return (
            f"shipping the states does not pay: the cluster had {remote / local:.0%} of this machine's speed"
        )


class ClusterWorkers:
    """Stands in for ``WaveWorkers``.  ``pulse`` is called during each wait."""

    def __init__(
        self, model: RemoteModel, space: StateSpace, pulse: Callable[[], None], period: float
    ) -> None:
        self.trial: Final = ClusterTrial(period)
        self._model, self._space, self._pulse = model, space, pulse
        self._parcels: Final = Parcels(space.layout)
        self._cluster: Cluster | None = None
        self._series, self._agenda = "", Agenda()
        self._futures: dict[int, list[Any]] = {}
        self._submitted = 0
        self.is_usable = True

    def begin(self, agenda: Agenda) -> None:
        """Prepare for new ``Waves``.  Raises a ValueError if the cluster cannot be used from the start."""
        self._series, self._agenda = os.urandom(16).hex(), agenda
        try:
            self._cluster = self._cluster or self._model.connect()
        except ValueError as problem:
            if not self._submitted:
                raise
            self._give_up(str(problem))

    def rehearse[A, R](self, function: Callable[[A], R], chunks: Sequence[A], results: Sequence[R]) -> None:
        """Tell the trial how long shipping a local batch would have taken.  One of its chunks is packed."""
        if not chunks or not self.trial.is_rehearsing:
            return
        keys_in, middle = KEYS_IN[function.__name__], len(chunks) // 2
        reply = pickle.dumps(self._parcels.pack(results[middle], keys_in.result))  # a worker's part
        begin = time.perf_counter()
        pickle.dumps(self._parcels.pack(chunks[middle], keys_in.chunk))
        self._parcels.unpack(pickle.loads(reply), keys_in.result)
        self.trial.shipping += len(chunks) * (time.perf_counter() - begin)

    def judge(self, work: int, seconds: float, jobs: int) -> bool:
        """Count a wave for the trial.  Returns whether the other side takes over.  Raises like ``begin``.

        jobs  the number of local processes.  A cluster that is too small to beat them gets no turn.
        """
        if not self.is_usable:
            return False
        was_remote, least = self.trial.is_remote, _WORKERS_PER_JOB * jobs
        if reason := self.trial.record(work, seconds):
            self._give_up(reason)
        elif was_remote != self.trial.is_remote:
            self._cluster = self._cluster or self._model.connect()
            if self._cluster.count_workers() < least:
                self._give_up(f"shipping the states does not pay with fewer than {least} workers")
        return was_remote != (self.trial.is_remote and self.is_usable)

    def start(self, jobs: int, functions: Sequence[Callable[[Any], Any]]) -> None:
        """The cluster's workers run already."""

    def stop(self) -> None:
        self._futures.clear()  # Dask cancels a task when its last future is gone

    def close(self) -> None:
        self.stop()
        cluster, self._cluster = self._cluster, None
        if cluster is not None:
            cluster.close()

    def _give_up(self, reason: str) -> None:
        self.is_usable = False
        self._model.warn(reason)
        self.close()

    def map[A, R](self, function: Callable[[A], R], chunks: Sequence[A]) -> list[R]:
        """The function's result for each chunk.  These go before the waves that were submitted ahead."""
        return self.results(self.submit(function, chunks, urgent=True))

    def submit[A, R](
        self, function: Callable[[A], R], chunks: Sequence[A], urgent: bool = False
    ) -> WorkBatch[A, R]:
        self._submitted += 1
        if self._cluster is not None and chunks:
            name, first = function.__name__, self._space.state(0)
            parcels = [self._parcels.pack(chunk, KEYS_IN[name].chunk) for chunk in chunks]
            tasks = [ChunkTask(first, self._series, self._agenda, name, parcel) for parcel in parcels]
            try:
                priority = 0 if urgent else -self._submitted
                self._futures[self._submitted] = self._cluster.submit(self._model.compute, tasks, priority)
            except ValueError as problem:
                self._give_up(str(problem))
        return WorkBatch(function, chunks, self._submitted, in_order=True)

    def results[A, R](self, batch: WorkBatch[A, R]) -> list[R]:
        replies: list[ChunkResult | None] = [None] * len(batch.chunks)
        if self._cluster is not None and (futures := self._futures.pop(batch.number, None)):
            try:
                replies = self._cluster.gather(futures, self._pulse)
            except ValueError as problem:
                self._give_up(str(problem))
        results = []
        for chunk, reply in zip(batch.chunks, replies, strict=True):
            if reply is None:
                results.append(batch.function(chunk))
            else:
                self._space.instance.note_all(reply.notes)
                results.append(self._parcels.unpack(reply.result, KEYS_IN[batch.function.__name__].result))
            self._pulse()
        return results
