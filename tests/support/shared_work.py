"""Work that the suite does once, instead of in each of some thousand processes.

Importing this module changes the process, and all that are forked from it:

- The modules that the program imports on demand are loaded.
- Z3 is loaded and initialised.
- Equal generated code is compiled once.
- Each library module is read once, as in a language server.
- While the variable ``ANSWERS`` names a folder, a solver gets each request once.  Many tests prove steps of
  the same few modules.  The folder lasts for one run of the suite, so all answers are the real solvers'.
  An answer that needed less than half of its budget also serves requests with other ample budgets.
- Likewise, the workers encode an obligation once with each strategy, and search once for its instances.

The installed command never imports it.
"""

import os
import pickle
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from typing import Any, Final, NamedTuple

from tlaverify.encodings.lemmas import _MODULES, _statements
from tlaverify.encodings.stating import Hint
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.kernel.exact import exact_queries
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Cause, Outcome, Query, text_digest
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.models.states.compile import source
from tlaverify.solvers.cvc5_engine import Cvc5Engine
from tlaverify.solvers.request import Request, request_key
from tlaverify.solvers.schedule import task
from tlaverify.solvers.schedule.cache import is_cacheable, is_reusable
from tlaverify.solvers.schedule.instantiate import InstantiatingPass
from tlaverify.solvers.schedule.options import ENCODER
from tlaverify.solvers.schedule.tools import Plan
from tlaverify.solvers.z3_engine import Z3Engine
from tlaverify.solvers.z3_library import load_library

ANSWERS: Final = "SUITE_ANSWERS"

_ON_DEMAND: Final = (
    "tlaverify.solvers.schedule.parts",
    "tlaverify.solvers.schedule.sqlite_cache",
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
    for name in _MODULES:
        _statements(name)


def _start_z3() -> None:
    """Z3 builds its tables of parameters and symbols in the first context.  This starts no thread."""
    context = load_library().open()
    context.execute("(set-option :smt.random_seed 0) (declare-const x Int) (assert (> x 0)) (check-sat)")
    context.close()
    load_library.cache_clear()  # the library stays loaded


def _finished_within(outcome: Outcome, budget: int) -> bool:
    """Whether the solver stopped by itself, well before it reached ``budget``."""
    return outcome.cause is not Cause.BUDGET and 0 < 2 * outcome.resources < budget


def _read(file: Path) -> Any:
    try:
        return pickle.loads(file.read_bytes())
    except FileNotFoundError:
        return None


def _write(file: Path, value: object) -> None:
    unfinished = file.with_suffix(f".{os.getpid()}-{threading.get_ident()}")
    unfinished.write_bytes(pickle.dumps(value))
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
        known: Outcome | None = _read(any_budget)
        if known is None or not _finished_within(known, request.budget):
            known = _read(this_budget)
        if known is not None and is_reusable(known, engine._driver.name, engine.version, request.timeout):
            return known
        outcome = ask(engine, request)
        if is_cacheable(outcome):
            _write(any_budget if _finished_within(outcome, request.budget) else this_budget, outcome)
        return outcome

    engine_class.ask = ask_once


def _name_file(obligation: Obligation, *settings: object) -> Path | None:
    """The file for a result that depends only on these; None if the test shares nothing."""
    if not (folder := os.environ.get(ANSWERS)):
        return None
    # The axioms of a recursion mention IsFiniteSet if it is in scope, which the digest does not tell.
    key = obligation_digest(replace(obligation, id="")), IS_FINITE in obligation.definitions, *settings
    return Path(folder, "-".join(map(str, key)))


def _digest_hint(hint: Hint) -> str:
    return text_digest(repr([None if part is None else sorted(part) for part in (hint.known, *hint.used)]))


class _Encoded(NamedTuple):
    """What the encoder has made of an obligation.

    announced  the encoding and the text of each query that ``on_query`` got, until it raised.
    texts      those of the result; None if the encoder did not get that far.
    """

    announced: tuple[tuple[str, str], ...] = ()
    texts: tuple[str, ...] | None = None
    encoding: str = ""


def _share_encodings() -> None:
    encode_anew = Plan.encode

    def encode_once(plan: Plan, obligation: Obligation, strategy: str, *hint: Any, **more: Any) -> Any:
        file = _name_file(obligation, strategy, plan.options.memory, *map(_digest_hint, hint))
        if file is None or plan.options.encoder != ENCODER:
            return encode_anew(plan, obligation, strategy, *hint, **more)
        known: _Encoded = _read(file) or _Encoded()
        on_query = more.get("on_query", lambda _: None)
        for part, (encoding, text) in enumerate(known.announced):
            on_query(Query(obligation, text, encoding, part, parts=0))
        if known.texts is not None:
            return exact_queries(obligation, known.texts, known.encoding)
        announced: list[tuple[str, str]] = []

        def announce(query: Query) -> None:
            announced.append((query.encoding, query.text))
            if len(announced) > len(known.announced):
                on_query(query)

        try:
            queries = encode_anew(plan, obligation, strategy, *hint, on_query=announce)
        except Exception:
            _write(file, _Encoded(tuple(announced)))
            raise
        if queries:
            _write(file, _Encoded(tuple(announced), tuple(q.text for q in queries), queries[0].encoding))
        return queries

    Plan.encode = encode_once  # type: ignore[method-assign, assignment]


class _SharedInstances(InstantiatingPass):
    def search(self, obligation: Obligation) -> tuple[Query, ...]:
        file = _name_file(obligation, "instances", self.each, self.total, self.memory, self.seed)
        if file is not None and (known := _read(file)) is not None:
            record, self.work, self.failure = known
            return self.replay(obligation, record) if record else ()
        queries = super().search(obligation)
        if file is not None and self.failure is not Cause.MEMORY:
            _write(file, (self.write_record() if queries else "", self.work, self.failure))
        return queries


for _name in _ON_DEMAND:
    with suppress(ImportError):  # Windows lacks some
        import_module(_name)
_share_library()
_start_z3()
source._compile = lru_cache(10_000)(source._compile)
_share_encodings()
# Only the workers use this name.  Tests that plant faults call the search itself.
vars(task)["InstantiatingPass"] = _SharedInstances
_share_answers(Z3Engine)
_share_answers(Cvc5Engine)
