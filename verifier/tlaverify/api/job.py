"""What all functions of the interface take: a module, and the settings of the job."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from os import PathLike
from pathlib import Path

from msgspec import Struct, field

from tlaverify.check.session.caching import Caches
from tlaverify.check.session.prove import CancellableProver, Prover
from tlaverify.check.session.selection.find_modules import ModuleFile, ModuleFiles
from tlaverify.check.session.selection.project import Project, open_files
from tlaverify.check.session.selection.selectors import IdSelector
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.worker_pool import WorkerPool
lazy from tlaverify.check.session.modules.workspace import Workspace, get_kept_readings


class ModuleText(Struct, frozen=True):
    """A module's text in place of the file ``path``, which need not exist."""

    path: str | PathLike[str]
    text: str


type Module = str | PathLike[str] | ModuleText
"""The path of a module's file, or its text."""


class Job(Struct, frozen=True):
    """The settings of one call.

    options      the workers, the solvers and their budgets. ``options.budget`` also scales the searches.
    roots        the folders with extended and instantiated modules, apart from the module's own folder.
    texts        the texts of other modules, in place of their files.
    on_progress  is called in the caller's thread with one line of text at a time.
    token        any thread may cancel it. The call then returns soon, with a partial result.
    cache        keeps results between calls of ``check``, ``infer`` and ``inductive``.
    """

    options: Options = field(default_factory=Options)
    roots: Sequence[Path] = ()
    texts: Sequence[ModuleText] = ()
    on_progress: Callable[[str], None] = lambda _: None
    token: Cancellation = field(default_factory=Cancellation)
    cache: SqliteCache | None = None

    def caches(self, options: Options) -> Caches | None:
        """Both levels of ``cache``, for a run with these options."""
        return None if self.cache is None else Caches(self.cache, ModuleCache(self.cache, options))

    def report(self, line: str) -> None:
        """Report progress. Raises KeyboardInterrupt if the job is cancelled, which stops a search."""
        self.on_progress(line)
        if self.token.cancelled:
            raise KeyboardInterrupt

    def workspace(self, module: Module) -> tuple[Path, Workspace]:
        """The module's path, and a workspace with all texts and with what earlier calls have read."""
        texts = (given for given in (*self.texts, module) if isinstance(given, ModuleText))
        workspace = Workspace(((Path(given.path), given.text) for given in texts), get_kept_readings())
        return Path(module.path if isinstance(module, ModuleText) else module), workspace

    def project(self, module: Module, selector: str) -> Project:
        """Read the module. ``selector`` is a theorem, a step or a pattern; "" selects everything."""
        path, workspace = self.workspace(module)
        file = ModuleFile(
            path, not selector, [*self.roots], [IdSelector(selector, within=True)] if selector else []
        )
        return open_files(ModuleFiles([file]), workspace=workspace)

    def open_prover(self, options: Options, cache: SqliteCache | None = None) -> Prover:
        """A prover whose questions raise KeyboardInterrupt once the token is cancelled."""
        prover = CancellableProver(options, cache)
        prover.pool.token = self.token
        return prover

    @contextmanager
    def workers(self, options: Options) -> Iterator[WorkerPool]:
        """Start workers that obey the token. Cancellation leaves the block quietly; Ctrl-C propagates."""
        with WorkerPool(options) as pool:
            pool.token = self.token
            try:
                yield pool
            except KeyboardInterrupt:
                if not self.token.cancelled:
                    raise
