"""What must never be proved: every theorem of ``invalid/``, under every strategy and solver.

Each theorem there is false or does not follow from what its proof may use; the comment
above it says why.  An obligation that is omitted counts as proved here, so that the
remaining ones of the theorem must hold the mistake, unless the comment ends in
``[omitted]``.  The modules of ``refused/`` have errors: each of their theorems must be refused
with a diagnostic or stay unproved.

CI asks both solvers with a tiny budget, because a mistake in an encoding usually makes a query
contradictory, which shows at once; ``make test`` asks only Z3, with the first strategy, about a
sample of each module.
With ``--all-cases``, each query gets TLAVERIFY_SOUNDNESS_BUDGET (default 0.02) nominal seconds.
"""

import os
from itertools import groupby, product
from pathlib import Path

import pytest
import sampling
from asking import answer
from false_theorems import HERE, checked, wrongly_proved

from tlaverify.encodings.encode import STRATEGIES, NotApplicable, encode
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Level
from tlaverify.kernel.verdict import (
    Answer,
    Error,
    Omitted,
    Outcome,
    Proved,
    Query,
    Unknown,
    Verdict,
    prove,
    prove_trivial,
)
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import TheoremObligations, generate
from tlaverify.obligations.temporal.leaf import decide_temporal
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import immediate_verdict
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

BUDGET = float(os.environ.get("TLAVERIFY_SOUNDNESS_BUDGET", "0.02"))
QUICK = BUDGET if sampling.all_cases else 0.002
THOROUGH = {"z3": BUDGET, "cvc5": BUDGET}
"""The budget of a query for each solver, in nominal seconds."""


def proof(queries: tuple[Query, ...], solver: str, budget: float, answers: SqliteCache) -> Verdict:
    """The verdict on what the queries stand for; none is asked after one that is not unsat."""
    answered: list[tuple[Query, Outcome]] = []
    for query in queries:
        said = answer(query.text, solver, budget, answers, Options().memory)
        if said.answer is Answer.ERROR:
            return Error(f"{solver}: {said.reason}")
        if said.answer is not Answer.UNSAT:
            return Unknown(said.reason)
        answered.append((query, said))
    return prove(answered, "") or Unknown("")


def queries_or_verdict(obligation: Obligation, strategy: str) -> tuple[Query, ...] | Verdict:
    try:
        return immediate_verdict(obligation) or encode(obligation, strategy)
    except NotApplicable as problem:
        return Unknown(str(problem))


def verdicts(
    found: tuple[TheoremObligations, ...],
    strategies: tuple[str, ...],
    answers: SqliteCache,
    budgets: dict[str, float],
) -> dict[tuple[str, str], dict[str, Verdict]]:
    """By strategy and solver, and then by obligation.  The strategies share their work on an obligation."""
    # Encode first, and ask one solver at a time: each would push the others out of the processor's caches.
    encoded = [(o, s, queries_or_verdict(o, s)) for t in found for o in t.obligations for s in strategies]
    out: dict[tuple[str, str], dict[str, Verdict]] = {way: {} for way in product(strategies, budgets)}
    for (solver, budget), (obligation, strategy, made) in product(budgets.items(), encoded):
        verdict = proof(made, solver, budget, answers) if isinstance(made, tuple) else made
        out[strategy, solver][obligation.id] = verdict
    return out


def test_there_are_enough() -> None:
    assert len(checked()) >= 900


def test_a_sample_of_each_module_is_never_proved(answers: SqliteCache) -> None:
    modules = groupby(checked(), key=lambda theorem: theorem.id.partition("!")[0])
    own = tuple(theorem for _, stated in modules for theorem in list(stated)[::12])
    assert_not_proved(own, STRATEGIES[:1], {"z3": QUICK}, answers)


@pytest.mark.slow
@pytest.mark.parametrize("half", [0, 1])
def test_never_proved(half: int, answers: SqliteCache) -> None:
    assert_not_proved(checked()[half::2], STRATEGIES, {"z3": QUICK, "cvc5": QUICK}, answers)


def assert_not_proved(
    own: tuple[TheoremObligations, ...],
    strategies: tuple[str, ...],
    budgets: dict[str, float],
    answers: SqliteCache,
) -> None:
    for way, outcomes in verdicts(own, strategies, answers, budgets).items():
        assert wrongly_proved(own, outcomes) == [], way
        assert [f"{i}: {v.reason}" for i, v in outcomes.items() if isinstance(v, Error)] == [], way
        # steps on the way to what is false hold as a rule: were nothing asked, all would pass
        assert sum(isinstance(v, Proved) and v.solver in budgets for v in outcomes.values()) >= 10, way


def test_never_proved_by_temporal_reasoning(answers: SqliteCache) -> None:
    verdict: dict[str, Verdict] = {}
    for t in checked():
        for o in t.obligations:
            closed = decide_temporal(o) if "ptl" in o.backends or o.level is Level.TEMPORAL else None
            if o.omitted:
                verdict[o.id] = Omitted()
            elif isinstance(closed, tuple) and not o.refused:
                verdict[o.id] = proof(closed, "z3", 1.0, answers)
                assert isinstance(verdict[o.id], Proved), f"the certificate of {o.id} is wrong"
            else:
                verdict[o.id] = prove_trivial(o) or Unknown("")
    assert wrongly_proved(checked(), verdict) == []


@pytest.mark.parametrize("path", sorted((HERE / "refused").glob("*.tla")), ids=lambda p: p.stem)
def test_refused_or_unproved(path: Path, answers: SqliteCache) -> None:
    try:
        program = load_module(path, refused=True)
    except DiagnosticError:
        return
    # An error in one theorem must not excuse the others.
    found, _ = generate(program.main, program)
    own = tuple(t for t in found if t.id.startswith(f"{path.stem}!") and t.keyword == "THEOREM")
    by_solver = verdicts(own, ("untyped",), answers, THOROUGH)
    assert [wrongly_proved(own, outcomes) for outcomes in by_solver.values()] == [[], []]
