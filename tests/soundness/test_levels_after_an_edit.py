"""A process that has seen one version of a module must not use its levels for the next version."""

from pathlib import Path

import pytest

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.options import Options

MODULE = """---- MODULE Edited ----
VARIABLE x
Inner == {}
Outer == Inner /\\ TRUE
THEOREM Outer => Outer' BY DEF Outer
====
"""


@pytest.mark.parametrize("bodies", [("TRUE", "x = 1"), ("x = 1", "TRUE")])
def test_a_definition_that_changes_its_level(bodies: tuple[str, str], tmp_path: Path) -> None:
    with Prover(Options(jobs=1, budget=0.05)) as prover:
        for body in bodies:
            snapshot = Workspace().change(tmp_path / "Edited.tla", MODULE.format(body))
            goals = [Goal(o) for theorem in snapshot.theorems.values() for o in theorem.obligations]
            assert [result.proved for _, result in prover.results(goals)] == [body == "TRUE"]
