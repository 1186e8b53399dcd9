"""What should be proved: the theorems of ``valid/``, with the default portfolio.

They are the true twins of those in ``invalid/``; one that stops being proved says that
the encodings have become too weak rather than wrong.
"""

from pathlib import Path

import pytest
from loaded_modules import read_theorems

from tlaverify.kernel.verdict import Proved
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run

VALID = sorted((Path(__file__).parent / "valid").glob("*.tla"))


@pytest.mark.slow
@pytest.mark.parametrize("path", VALID, ids=lambda p: p.stem)
def test_proved(path: Path) -> None:
    todo = [o for t in read_theorems(path) for o in t.obligations]
    results = run(todo, Options()).results
    assert [r.id for r in results if not isinstance(r.verdict, Proved)] == []
