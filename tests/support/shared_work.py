"""Work that the suite does once, instead of in each of some thousand processes.

Importing this module changes the process, and all that are forked from it:

- The modules that the program imports on demand are loaded.
- Z3 is loaded and initialised.
- Equal generated code is compiled once.
- Each library module is read once, as in a language server.
- While the variable ``ANSWERS`` names a folder, a solver gets each request once.  Many tests prove steps of
  the same few modules.  The folder lasts for one run of the suite, so all answers are the real solvers'.
  An answer that needed less than half of its budget also serves requests with other ample budgets.
- Likewise, a text is parsed once, and the workers encode an obligation once with each strategy,
  and search once for its instances.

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
from tlaverify.kernel.verdict import Answer, Cause, Outcome, Query, text_digest
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.language.syntax import ast, parse
from tlaverify.language.syntax.blank import Blanked
from tlaverify.models.states.compile import source
from tlaverify.solvers.cvc5_engine import Cvc5Engine
from tlaverify.solvers.request import Request, request_key
from tlaverify.solvers.schedule import task
from tlaverify.solvers.schedule.cache import is_cacheable, is_reusable
from tlaverify.solvers.schedule.instantiate import InstantiatingPass
from tlaverify.solvers.schedule.options import ENCODER
from tlaverify.solvers.schedule.tools import Plan
from tlaverify.solvers.z3_engine import _QUERIES_PER_CONTEXT, Z3Engine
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
_MAX_TREES: Final = 200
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


def _share_syntax_trees() -> None:
    """The commands of a test read the same modules.  A tree is immutable, and does not know its file."""
    parse_anew, trees = parse.parse_blanked, dict[object, ast.Module]()

    def parse_once(blanked: Blanked) -> ast.Module:
        if not os.environ.get(ANSWERS):
            return parse_anew(blanked)
        key = blanked.source.text, blanked.text, blanked.pragmas
        # Two files with the same text are two modules, and the program tells modules apart by identity.
        if known := trees.get(key):
            return replace(known)
        tree = parse_anew(blanked)
        if not any(isinstance(unit, ast.Module) for unit in tree.units):
            if len(trees) >= _MAX_TREES:
                trees.clear()
            trees[key] = tree
        return tree

    parse.parse_blanked = parse_once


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


class _Series:
    """Shares the answers in a shared context of Z3.  They depend on its earlier queries, so their key does.

    Z3 gets those queries only when a later one has no answer yet.
    """

    def __init__(self, engine: Z3Engine, ask: Callable[[Any, Request], Outcome]) -> None:
        self._engine, self._ask = engine, ask
        self._requests: list[Request] = []
        """Those that the program has put to the context."""
        self._asked = 0
        """How many of them Z3 has seen."""
        self._key = ""

    def ask(self, request: Request, folder: str) -> Outcome:
        last = self._requests[-1] if self._requests else request
        if replace(last, text="") != replace(request, text="") or len(self._requests) == _QUERIES_PER_CONTEXT:
            self._restart()
        self._requests.append(request)
        self._key = text_digest(self._key + request_key(request, self._engine._driver, self._engine.version))
        outcome: Outcome | None = _read(file := Path(folder, f"series-{self._key}"))
        if outcome is None:
            if not self._asked:  # the engine may have a context with other queries
                self._engine._library.run(self._engine._end_sharing)
            *_, outcome = (self._ask(self._engine, missing) for missing in self._requests[self._asked :])
            self._asked = len(self._requests)
            if is_cacheable(outcome):
                _write(file, outcome)
        if outcome.answer is not Answer.UNSAT and outcome.cause is not Cause.INCOMPLETE:
            self._restart()  # as the engine does
        return outcome

    def _restart(self) -> None:
        self._requests, self._asked, self._key = [], 0, ""


def _share_answers(engine_class: Any) -> None:
    ask: Callable[[Any, Request], Outcome] = engine_class.ask

    def ask_once(engine: Any, request: Request) -> Outcome:
        folder = os.environ.get(ANSWERS)
        if folder and request.shared and type(engine) is Z3Engine and request.timeout is None:
            series: _Series = vars(engine).setdefault("series", _Series(engine, ask))
            return series.ask(request, folder)
        if request.shared:
            vars(engine).pop("series", None)  # it would not know of this query
        if not folder or request.shared:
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


_latest: Final[list[object]] = []
"""The last obligation that got a file, and its key."""


def _name_file(obligation: Obligation, *settings: object) -> Path | None:
    """The file for a result that depends only on these; None if the test shares nothing."""
    if not (folder := os.environ.get(ANSWERS)):
        return None
    if not _latest or _latest[0] is not obligation:  # the passes of one obligation follow each other
        digest = obligation_digest(replace(obligation, id=""))
        # The axioms of a recursion mention IsFiniteSet if it is in scope, which the digest does not tell.
        _latest[:] = obligation, digest, IS_FINITE in obligation.definitions
    return Path(folder, "-".join(map(str, (*_latest[1:], *settings))))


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
_share_syntax_trees()
_start_z3()
source._compile = lru_cache(10_000)(source._compile)
_share_encodings()
# Only the workers use this name.  Tests that plant faults call the search itself.
vars(task)["InstantiatingPass"] = _SharedInstances
_share_answers(Z3Engine)
_share_answers(Cvc5Engine)
