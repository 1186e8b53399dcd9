"""No hint proves what must not be proved.

A hint chooses which hypotheses the queries state.  Here all theorems of ``invalid/`` are tried with hints
that name nothing, everything, a random part, or what another obligation has.  The queries share solver
contexts, as in a run.  An obligation counts as proved if any of these hints proves it.
"""

import random
from collections.abc import Iterator
from functools import cache

import pytest
from false_theorems import checked, wrongly_proved

from tlaverify.encodings.encode import NotApplicable, encode, hypotheses_of
from tlaverify.encodings.stating import Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Answer, Outcome, Proved, Query, Unknown, Verdict, prove
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Engine, Request
from tlaverify.solvers.schedule.portfolio import load_portfolio
from tlaverify.solvers.schedule.run import immediate_verdict
from tlaverify.solvers.schedule.tools import make_engine

pytestmark = pytest.mark.slow

PASS = next(p for p in load_portfolio("default").passes if p.encoding == "typed-def")
BUDGET = 50_000


def everything(obligation: Obligation) -> Hint:
    """The hint that names all hypotheses of each sequent."""
    return Hint(hypotheses_of(obligation, PASS.encoding))


def hints(obligation: Obligation, foreign: Hint, chance: random.Random) -> Iterator[Hint]:
    whole = everything(obligation)
    yield whole
    nothing = Hint(tuple(frozenset[str]() for _ in whole.used))
    some = Hint(tuple(frozenset(d for d in sorted(part) if chance.random() < 0.5) for part in whole.used))
    # as after an edit: what the proof used is gone, some hypotheses are new, and there are other sequents
    edited = Hint((frozenset({"gone"}), *some.used), frozenset().union(*whole.used[:1], *some.used))
    yield chance.choice((nothing, some, edited, edited, Hint(whole.used[::-1]), foreign))


@cache
def load_z3() -> Engine:
    return make_engine(load_driver("z3"))


@cache
def outcome(text: str) -> Outcome:
    """With few hypotheses, different hints give the same query."""
    return load_z3().ask(Request(text, BUDGET, options=PASS.options, shared=True))


def verdict(obligation: Obligation, hint: Hint) -> Verdict:
    answered: list[tuple[Query, Outcome]] = []
    for query in encode(obligation, PASS.encoding, hint):
        said = outcome(query.text)
        assert said.answer is not Answer.ERROR, said.reason
        if said.answer is not Answer.UNSAT:
            return Unknown(said.reason)
        answered.append((query, said))
    return prove(answered, "") or Unknown("")


def test_no_hint_proves_what_is_false() -> None:
    chance, foreign = random.Random(28), everything(next(o for t in checked() for o in t.obligations))
    outcomes: dict[str, Verdict] = {}
    for obligation in (o for t in checked() for o in t.obligations):
        outcomes[obligation.id] = immediate_verdict(obligation) or Unknown("no hint")
        if isinstance(outcomes[obligation.id], Unknown):
            try:
                tried = [*hints(obligation, foreign, chance)]
                found = (verdict(obligation, hint) for hint in tried)
                outcomes[obligation.id] = next((v for v in found if isinstance(v, Proved)), Unknown(""))
                foreign = tried[0]
            except NotApplicable:  # the encoding has no word for it, or a foreign hint does not fit
                continue
    assert wrongly_proved(checked(), outcomes) == []
    assert sum(isinstance(v, Proved) and v.solver == "z3" for v in outcomes.values()) >= 20
