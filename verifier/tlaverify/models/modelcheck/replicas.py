"""A cluster's side of an exploration: read the model once, and compute chunks of its waves."""

import pickle
import tempfile
import threading
import zlib
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Final, NamedTuple

from tlaverify.kernel.deep import deeply
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import encode_text
from tlaverify.kernel.writing import write_atomically
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.meaning import exact_digest
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.checks import Checks
from tlaverify.models.modelcheck.cluster import ChunkResult, ChunkTask
from tlaverify.models.modelcheck.graph import ExploredGraph
from tlaverify.models.modelcheck.model import FiniteModel, TlcModel
from tlaverify.models.modelcheck.parcels import Parcels
from tlaverify.models.modelcheck.resources import ONE_PROCESS, MemoryWatch
from tlaverify.models.modelcheck.results import Check
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.modelcheck.traversal import ITERATIONS_PER_STATE, Traversal
from tlaverify.models.modelcheck.waves import KEYS_IN, MAX_SUBMITTED, Waves
from tlaverify.models.modelcheck.workers import WaveWorkers
from tlaverify.models.states.explore import State
from tlaverify.models.states.tlc.configuration import Configuration

_MAX_ELEMENTS: Final = 5_000_000
"""A replica whose values have more elements starts anew.  They take some hundred megabytes."""
_CACHED_RESULTS: Final = 250_000
"""As many as one process keeps at a million states."""

_OF_THREAD: Final = threading.local()


class _ModelTexts(NamedTuple):
    """All that determines a model.  ``meaning`` shows whether the other side has read the same one."""

    files: dict[str, str]
    main: str
    configuration: Configuration
    place: Place
    checks: list[str]
    reductions: tuple[bool, bool]
    run: tuple[dict[Value, Value], bool]
    meaning: list[str]


def pack_model(model: TlcModel, finite: FiniteModel, checks: Sequence[Check]) -> bytes:
    """The first argument of ``compute_chunk``.  The workers need no access to the files."""
    texts = _ModelTexts(
        files={Path(module.path).name: module.source.text for module in model.own_modules},
        main=Path(model.module.path).name,
        configuration=model.configuration,
        place=model.place,
        checks=[*map(_identify, checks)],
        reductions=(finite.symmetry is not None, finite.view is not None),
        run=(finite.instance.run.config, finite.instance.run.only_shows_texts),
        meaning=_list_meanings(finite, checks),
    )
    return zlib.compress(pickle.dumps(texts))


def _identify(check: Check) -> str:
    return f"{check.kind.name} {check.name}"


def _list_meanings(finite: FiniteModel, checks: Sequence[Check]) -> list[str]:
    instance = finite.instance
    terms = [finite.symmetry, finite.view, *finite.constraints.values(), *finite.action_constraints.values()]
    terms += (*(action.closed for action in instance.system.actions), *(check.formula for check in checks))
    digests = [exact_digest(term, instance.definitions.get) for term in terms if term is not None]
    return [*(variable.name for variable in instance.system.variables), *digests]


def compute_chunk(model: bytes, task: ChunkTask) -> ChunkResult | None:
    """See ``RemoteModel.compute``.  Each thread keeps the replica of its latest model."""
    replica: _Replica | None = getattr(_OF_THREAD, "replica", None)
    if replica is None or replica.origin != (model, task.first) or replica.is_large:
        _OF_THREAD.replica = replica = None  # so that the two are not in the memory together
        _OF_THREAD.replica = replica = deeply(lambda: _Replica(model, task.first))
    return deeply(partial(replica.compute, task))


def _read_model(texts: _ModelTexts) -> tuple[FiniteModel, list[Check]]:
    """Raises ValueError unless the result is the sender's model."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in texts.files.items():
            write_atomically(Path(folder, name), encode_text(text))
        program = load_module(Path(folder, texts.main), refused=True)
    model = TlcModel(program, texts.configuration, texts.place)
    system = model.system()
    finite, (has_symmetry, has_view) = model.finite(system), texts.reductions
    finite = replace(
        finite, symmetry=finite.symmetry if has_symmetry else None, view=finite.view if has_view else None
    )
    finite.instance.run.config, finite.instance.run.only_shows_texts = texts.run
    by_name = {_identify(check): check for check in model.checks(system)}
    checks = [by_name[name] for name in texts.checks if name in by_name]
    if _list_meanings(finite, checks) != texts.meaning:
        raise ValueError("its modules and its configuration alone do not describe it")
    return finite, checks


class _Replica:
    """A model with its generated code and its caches, but without states of its own."""

    def __init__(self, model: bytes, first: State) -> None:
        self.origin: Final = model, first
        finite, wanted = _read_model(pickle.loads(zlib.decompress(model)))
        self._space = StateSpace(finite.instance)
        self._space.forest.room = _CACHED_RESULTS
        self._checks = Checks(finite, self._space, ExploredGraph())
        self._checks.add_all(wanted)
        self._workers = WaveWorkers(self._space, MemoryWatch(0), lambda: None)  # Dask limits the memory
        self._traversal = Traversal(self._checks, self._workers, ONE_PROCESS)
        self._traversal.prepare()
        self._space.key(first)
        self._parcels: Final = Parcels(self._space.layout)
        self._waves: dict[str, Waves] = {}

    @property
    def is_large(self) -> bool:
        return self._space.layout.stored > _MAX_ELEMENTS

    def compute(self, task: ChunkTask) -> ChunkResult | None:
        if task.series not in self._waves:
            self._waves = {task.series: Waves(self._checks, task.agenda, self._workers)}
        keys_in, function = KEYS_IN[task.function], getattr(self._waves[task.series], task.function)
        self._traversal.allow(ITERATIONS_PER_STATE * MAX_SUBMITTED)
        try:
            result = function(self._parcels.unpack(task.chunk, keys_in.chunk))
        except Exception:  # the main process meets the same one, and knows what it means
            result = None
        notes = self._space.instance.take_notes()
        if notes.files or notes.reads_environment:
            raise ValueError("it reads files or the environment, which differ between machines")
        return None if result is None else ChunkResult(self._parcels.pack(result, keys_in.result), notes)
