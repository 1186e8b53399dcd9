"""The options of a run: workers, budgets, seeds, solvers."""

from msgspec import Struct

REFUTER = "tlaverify.explain.refute:refute"
"""The default search for counterexamples, for callers that want one."""

RUNNER = "tlaverify.solvers.schedule.task:make_runner"
"""The factory of the function that a worker process applies to each task."""
ENCODER = "tlaverify.encodings.encode:encode"
"""The encoder that worker processes import, as ``module:function``."""

DECIDER = "tlaverify.obligations.temporal.leaf:decide_temporal"
"""The temporal decision procedure for the workers; it returns queries or a failure."""


class Options(Struct, frozen=True):
    """How obligations are proved.

    jobs        the number of worker processes; None: one for each core.
    budget      factor on the solver budget of every pass; 1.0 keeps the portfolio's figures. Budgets are
                deterministic counts, not seconds: a slow machine reaches the same verdicts.
    pass_limit  the nominal seconds to which the budget of a longer pass is cut, before that factor.
    timeout     safety timeout of a single query in wall seconds; None: the default of each pass, which is far
                above what its budget needs. When it fires, the verdict is ``Unknown("safety timeout ...")``.
    memory      MiB that a worker process may use; beyond it, the verdict is ``Unknown("memory limit ...")``.
    seed        the solvers' random seed.
    solvers     the solvers to use, by driver name; passes for others are skipped.
    encodings   the encodings to use, by strategy name; None for all.
    fail_fast   stop at the first obligation that is not proved; the rest is ``Unknown("not run ...")``.
    portfolio   name of a portfolio of ``schedule/portfolios`` or the path of a TOML file.
    encoder     ``module:function``, called in the workers as ``encode(obligation, strategy)``.
    decider     ``module:function``, called in the workers as ``decide(obligation)``, for temporal
                obligations.
    refuter     ``module:function``, called in the workers as ``refute(obligation)`` if no pass proves it; it
                returns a checked counterexample or None.  Empty: do not search for one.
    parts       find out for which actions and conjuncts an unproved obligation holds.
    recheck     the share (0 to 1) of cached outcomes for which the solver is asked again.
    hints       use what is known of earlier proofs (``schedule.hints``): faster, and no verdict changes.
    hint_files  the folders with files of hints.
    learn       find a hint for each obligation that has none.
    trial       the obligations often fail, so each query is asked before the next one is written.
                The encoder then gets the argument ``on_query``.
    in_series   the easy queries of one trial share a context of Z3, and bypass the cache.
    cluster     address of a Dask scheduler whose workers prove the obligations; empty: this machine does.
    """

    jobs: int | None = None
    budget: float = 1.0
    timeout: float | None = None
    memory: int = 2048
    seed: int = 0
    solvers: tuple[str, ...] = ("z3", "cvc5")
    encodings: tuple[str, ...] | None = None
    fail_fast: bool = False
    portfolio: str = "default"
    encoder: str = ENCODER
    decider: str = DECIDER
    refuter: str = ""
    parts: bool = False
    recheck: float = 0.0
    hints: bool = False
    hint_files: tuple[str, ...] = ()
    learn: bool = False
    trial: bool = False
    in_series: bool = False
    cluster: str = ""
    pass_limit: float | None = None
