"""What the tests share that compare the encodings with the evaluator."""

import os
import random
import tempfile
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from pathlib import Path

from asking import answer

from tlaverify.encodings.encode import STRATEGIES, NotApplicable, encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, is_builtin
from tlaverify.kernel.verdict import Answer, Outcome, Query, prove, prove_trivial
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.values import FALSE, ORDER, TRUE, Boolean, Function, Model, Value, function
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

BUDGET = float(os.environ.get("TLAVERIFY_RANDOM_BUDGET", "0.02"))
A, B = Model("a"), Model("b")
POOL: dict[str, list[Value]] = {
    "x": [0, 1, -1, 3] + [A, "a", TRUE],
    "y": [0, 1, 2] + [B],
    "S": [*(frozenset(map(int, ns)) for ns in ((), (0,), (0, 1), (1, 2, 5))), frozenset([A, B])],
    "T": [*(frozenset(map(int, ns)) for ns in ((), (1,), (0, 1))), frozenset([A])],
    "p": [TRUE, FALSE, A],
    "f": [
        function({}),
        function({0: 5}),
        (1, 0),
        function({0: 0, 1: -1}),
        function({A: B}),
        0,
        function({n: n for n in (1, 2, 5)}),
    ],
    "r": [
        function({"a": 1, "b": TRUE}),
        function({"a": -2, "b": FALSE}),
        function({"a": A}),
        function({"a": 0, "b": TRUE, "c": 0}),
        B,
    ],
    "s": [*(tuple(map(int, ns)) for ns in ((), (1,), (2, 0))), (A,)],
    "queue": [(), (1,), (2, 1), (1, 0, 1), (A,), function({0: 1, 1: 2}), function({2: 1}), 0],
    "bag": [*map(function, ({}, {0: 1}, {0: 2, 1: 1}, {1: 3, A: 1}, {0: 0, 1: 1}, {1: -1})), 0],
    "grid": [*map(function, ({}, {0: ()}, {0: (1, 2), 1: (0,)}, {0: (), 1: (1, 1)}, {0: (1,), 1: 0}))],
    "v": [0, 1, 4, A],
    "m": [*(frozenset(map(int, ns)) for ns in ((), (0,), (0, 1), (4, 5))), frozenset([B])],
}
PLAIN = (int, str, Model, frozenset, Function, Boolean)


def interpretations(obligation: Obligation, count: int) -> Iterator[Interpretation]:
    """Random ones, the same for the same obligation; they mostly follow facts ``r = ...``, ``x \\in ...``."""
    rng = random.Random(1)
    known = tuple(_known(obligation))
    for _ in range(count):
        constants: dict[Symbol, Value] = {}
        now: dict[Symbol, Value] = {}
        then: dict[Symbol, Value] = {}
        for symbol in obligation.declared:
            if symbol.name in ("v", "m"):
                now[symbol] = rng.choice(POOL[symbol.name])
                then[symbol] = rng.choice([now[symbol], *POOL[symbol.name]])
                before = now[symbol]
                if symbol.name == "v" and isinstance(before, int) and rng.random() < 0.5:
                    then[symbol] = before + 1
            elif symbol.name in POOL:
                constants[symbol] = rng.choice(POOL[symbol.name])
        meaning = Interpretation(constants, now, then, obligation.definitions, rng.random() < 0.5, 10_000)
        for name, symbol, primed, term in known:
            table = then if primed else now if symbol.kind is Kind.VARIABLE else constants
            value = evaluate(term, meaning)
            if name == "\\in" and isinstance(value, frozenset) and value:
                table[symbol] = rng.choice(ORDER.sorted(value))
            elif name == "=" and isinstance(value, PLAIN):
                table[symbol] = value
        yield meaning


def _known(obligation: Obligation) -> Iterator[tuple[str, Symbol, bool, Term]]:
    """The hypotheses that say what a constant, a variable or a primed one equals, or which set it is in."""
    for fact in (h.statement for h in obligation.hypotheses):
        if isinstance(fact, Apply) and (is_builtin(fact, "=") or is_builtin(fact, "\\in")):
            left, right = fact.args
            primed = is_builtin(left, "'")
            inner = left.args[0] if primed and isinstance(left, Apply) else left
            if isinstance(inner, Apply) and inner.op in obligation.declared and inner.op.name in POOL:
                yield fact.op.name, inner.op, primed, right


@cache
def asked_before() -> SqliteCache | None:
    """The cache of ``python -m bench long_tests soundness``, which lasts from one run to the next."""
    folder = os.environ.get("TLAVERIFY_ANSWERS")
    return SqliteCache(Path(folder).absolute()) if folder else None


@lru_cache(maxsize=4096)
def outcome(text: str, solver: str) -> Outcome:
    """Hypothesis makes most modules by changing a part of an earlier one, so most queries recur."""
    return answer(text, solver, BUDGET, asked_before())


def proving(obligation: Obligation, solver: str = "z3", strategies: Sequence[str] = STRATEGIES) -> list[str]:
    """The strategies that prove the obligation."""
    if prove_trivial(obligation):
        return ["trivial"]
    found: list[str] = []
    for strategy in strategies:
        try:
            queries = encode(obligation, strategy)
        except NotApplicable:
            continue
        answered: list[tuple[Query, Outcome]] = []
        for query in queries:
            said = outcome(query.text, solver)
            answered.append((query, said))
            if said.answer is not Answer.UNSAT:
                break
        if len(answered) == len(queries) and prove(answered, ""):
            found.append(strategy)
    return found


LIBRARY = KnownModules()


def obligations_in(text: str) -> tuple[Obligation, ...]:
    """The theorems' obligations; none if the text is refused (levels, precedences)."""
    from tlaverify.kernel.diagnostic import DiagnosticError

    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "R.tla"
        path.write_text(text, encoding="utf-8")
        try:
            program = load_module(path, known=LIBRARY)
            return tuple(o for t in obligations_of(program.main, program) for o in t.obligations)
        except DiagnosticError:
            return ()
