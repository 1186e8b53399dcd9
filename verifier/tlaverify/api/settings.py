"""The settings of a project, and what follows from them.  ``cli.config`` reads them."""

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from msgspec import Struct

from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.usage import usage_problems
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import list_fields
from tlaverify.solvers.schedule.options import REFUTER, Options
lazy from tlaverify.check.session.caching import Caches, open_caches
lazy from tlaverify.solvers.schedule.tools import plan_of


class Settings(Struct, frozen=True):
    """The settings of a command.

    paths          the modules and folders to verify if the command line names none.
    roots          more folders in which EXTENDS and INSTANCE look for modules (``-I``).
    base           the folder of the configuration file, or else the working directory.
    jobs           the number of worker processes; None for the number of cores.
    budget         multiplies the portfolio's budgets of solver resources, which do not depend on time.
    timeout        an additional time limit for each query, in seconds; None for the portfolio's own limit.
    memory         the memory limit of a worker, and of an exploration, in MiB.
    seed           the solvers' random seed.
    solver         the solvers to use, by driver name.
    encoding       the encodings to use, by strategy name; empty for all.
    portfolio      the name of a portfolio, or the path of a TOML file.
    cache          whether to use the cache of solver results.
    cache_dir      the folder of the cache; None for the user's cache folder.
    hints          whether to use hints: what earlier proofs needed, which makes new ones faster.
    recheck        the share (0 to 1) of the cached results that are computed again.
    cluster        the address of a Dask scheduler whose workers prove; empty for local workers.
    ledgers        the folder of the committed ledgers; None for ``ledgers`` in ``base``.
    max_states     the number of states that a check, the gate and a repair explore in a TLC model.
    skip_models    TLC configurations, or folders with them, that are checked only if they are named.
    strict         whether an unconfirmed or doubtful proof fails; for the gate, also any unproved theorem.
    confirm        whether to prove each obligation a second time, with another solver and another encoding.
    """

    paths: tuple[Path, ...] = ()
    roots: tuple[Path, ...] = ()
    base: Path = Path()
    jobs: int | None = None
    budget: float = 1.0
    timeout: float | None = None
    memory: int = 2048
    seed: int = 0
    solver: tuple[str, ...] = ("z3", "cvc5")
    encoding: tuple[str, ...] = ()
    portfolio: str = "default"
    cache: bool = True
    cache_dir: Path | None = None
    hints: bool = True
    recheck: float = 0.0
    cluster: str = ""
    ledgers: Path | None = None
    max_states: int | None = None
    skip_models: tuple[Path, ...] = ()
    fail_fast: bool = False
    strict: bool = False
    confirm: bool = False
    output_format: str = "text"
    quiet: bool = False
    color: bool = True

    @property
    def state_limit(self) -> int:
        """``max_states`` for the commands that always have a limit."""
        return self.max_states or 1_000_000

    @property
    def ledger_folder(self) -> Path:
        return self.ledgers if self.ledgers is not None else self.base / "ledgers"

    @property
    def folders(self) -> Folders:
        """Where to look for modules."""
        return Folders(self.paths, self.roots)

    def make_options(self, parts: bool = False) -> Options:
        """The scheduler's options.  For ``parts`` see ``Options``; it is set if people read the results.

        A second opinion (``--confirm``) and a check of the cache (``--recheck``) are on the whole queries, so
        no hints are used then.

        Raises UsageProblem for a solver, an encoding or a portfolio that cannot be used.
        """
        names = {*list_fields(Options)} & {*list_fields(Settings)}
        shared: dict[str, Any] = {name: getattr(self, name) for name in names}
        encodings = self.encoding or None
        shared["hints"] = self.hints and not self.confirm and not self.recheck
        options = Options(
            **shared,
            solvers=self.solver,
            encodings=encodings,
            refuter=REFUTER,
            parts=parts,
            hint_files=(str(self.ledger_folder),),
        )
        usual = Options()
        if (options.solvers, options.encodings, options.portfolio) != (usual.solvers, None, usual.portfolio):
            with usage_problems():
                plan_of(options)
        return options

    def open_caches(self, options: Options, warn: Callable[[Iterable[Diagnostic]], None]) -> Caches | None:
        """The caches for runs with these options; None with ``--no-cache``."""
        return open_caches(self.cache_dir, options, warn) if self.cache else None
