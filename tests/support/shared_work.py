"""Work that the suite does once, instead of in each of some thousand processes.

Importing this module changes the process, and all that are forked from it:

- The modules that the program imports on demand are loaded.
- Z3 is loaded and initialised.
- Each library module is read once, as in a language server.
- While the variable ``ANSWERS`` names a folder, a solver gets each request once.  Many tests prove steps of
  the same few modules.  The folder lasts for one run of the suite, so all answers are the real solvers'.
  An answer that needed less than half of its budget also serves requests with other ample budgets.

The installed command never imports it.
"""

import os
import pickle
import threading
from collections.abc import Callable
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any, Final

from tlaverify.encodings.lemmas import _statements
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Cause, Outcome
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.solvers.cvc5_engine import Cvc5Engine
from tlaverify.solvers.request import Request, request_key
from tlaverify.solvers.schedule.cache import is_cacheable, is_reusable
from tlaverify.solvers.z3_engine import Z3Engine
from tlaverify.solvers.z3_library import load_library

ANSWERS: Final = "SUITE_ANSWERS"

_ON_DEMAND: Final = (
    "tlaverify.solvers.schedule.task",
    "tlaverify.solvers.schedule.parts",
    "tlaverify.solvers.schedule.sqlite_cache",
    "tlaverify.solvers.schedule.instantiate",
    "tlaverify.encodings.theories",
    "tlaverify.explain.refute",
    "tlaverify.induction.finite.decider",
    "tlaverify.induction.finite.last_check",
    "tlaverify.induction.finite.unroll",
    "tlaverify.search.answers.errors",
    "multiprocessing.popen_forkserver",
    "resource",
    "psutil",
    "pysat.solvers",
    "cvc5",
)
_COMMON_LIBRARIES: Final = ("TLAPS", "TLC", "FiniteSetTheorems", "FunctionTheorems", "SequenceTheorems")


def _share_library() -> None:
    library, initialise = KnownModules().library, KnownModules.__init__

    def share(self: KnownModules) -> None:
        initialise(self)
        self.library = library

    KnownModules.__init__ = share  # type: ignore[method-assign]
    for name in _COMMON_LIBRARIES:
        load_module(name)
    _statements("ImplicitLemmas")


def _start_z3() -> None:
    """Z3 builds its tables of parameters and symbols in the first context.  This starts no thread."""
    context = load_library().open()
    context.execute("(set-option :smt.random_seed 0) (declare-const x Int) (assert (> x 0)) (check-sat)")
    context.close()
    load_library.cache_clear()  # the library stays loaded


def _finished_within(outcome: Outcome, budget: int) -> bool:
    """Whether the solver stopped by itself, well before it reached ``budget``."""
    return outcome.cause is not Cause.BUDGET and 0 < 2 * outcome.resources < budget


def _read_outcome(file: Path) -> Outcome | None:
    try:
        outcome: Outcome = pickle.loads(file.read_bytes())
    except FileNotFoundError:
        return None
    return outcome


def _write_outcome(file: Path, outcome: Outcome) -> None:
    unfinished = file.with_suffix(f".{os.getpid()}-{threading.get_ident()}")
    unfinished.write_bytes(pickle.dumps(outcome))
    unfinished.replace(file)


def _share_answers(engine_class: Any) -> None:
    ask: Callable[[Any, Request], Outcome] = engine_class.ask

    def ask_once(engine: Any, request: Request) -> Outcome:
        folder = os.environ.get(ANSWERS)
        if not folder or request.shared:  # in a shared context, the earlier queries matter too
            return ask(engine, request)
        # Files need no connection, which a forked process could not keep.
        key = request_key(replace(request, budget=0), engine._driver, engine.version)
        any_budget, this_budget = Path(folder, key), Path(folder, f"{key}-{request.budget}")
        known = _read_outcome(any_budget)
        if known is None or not _finished_within(known, request.budget):
            known = _read_outcome(this_budget)
        if known is not None and is_reusable(known, engine._driver.name, engine.version, request.timeout):
            return known
        outcome = ask(engine, request)
        if is_cacheable(outcome):
            _write_outcome(any_budget if _finished_within(outcome, request.budget) else this_budget, outcome)
        return outcome

    engine_class.ask = ask_once


for _name in _ON_DEMAND:
    with suppress(ImportError):  # Windows lacks some
        import_module(_name)
_share_library()
_start_z3()
_share_answers(Z3Engine)
_share_answers(Cvc5Engine)
