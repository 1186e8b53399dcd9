"""The quicker way in which tests ask Z3 loses no proof.  Otherwise a false claim could pass unnoticed."""

from pathlib import Path

import pytest
from asking import Z3InOneContext
from loaded_modules import read_theorems
from test_invalid import queries_or_verdict

from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Engine, Request
from tlaverify.solvers.schedule.tools import make_engine


@pytest.mark.slow
def test_one_context_proves_what_new_ones_prove() -> None:
    """Some of these need Z3's tactics for arithmetic, which an incremental solver lacks."""
    theorems = read_theorems(Path(__file__).parent / "valid/Numbers.tla")
    made = (queries_or_verdict(t.obligations[0], s) for t in theorems for s in ("typed-def", "numeric"))
    texts = [query.text for queries in made if isinstance(queries, tuple) for query in queries]
    driver = load_driver("z3")

    def select_proved(engine: Engine) -> set[str]:
        return {t for t in texts if engine.ask(Request(t, driver.units(0.002))).answer is Answer.UNSAT}

    proved = select_proved(make_engine(driver))
    assert len(proved) >= 5 and proved <= select_proved(Z3InOneContext(driver))
