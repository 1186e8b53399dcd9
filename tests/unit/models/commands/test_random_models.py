"""No command is greener than the exploration, on the models of ``bench/random_models.py``."""

from pathlib import Path
from typing import Any

import pytest
import sampling
from random_models import write_model

from tlaverify.check.session.prove import Prover
from tlaverify.induction.question.subject import Question
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.modelcheck.results import Status
from tlaverify.search.answers.options import InferOptions
from tlaverify.search.answers.run import answer_question
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.mostly_slow(3)

Folder = Any

SEEDS = [
    *range(3),
    *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(3, 200 if sampling.all_cases else 32)),
]
PASSED = (Status.TRUE_IN_ALL, Status.WITHIN_CONSTRAINT)


def explored(*properties: str) -> set[Status]:
    """The statuses of the checks that have not passed, without any proof."""
    try:
        with Prover(Options(jobs=1)) as prover:
            question = Question(Path("M.tla"), properties, configuration=Path("M.cfg"))
            report = answer_question(question, prover, InferOptions(prove=False))
    except DiagnosticError:
        return {Status.NOT_CHECKED}
    return {answer.status for answer in report.answers if answer.selected and answer.status not in PASSED}


@pytest.mark.parametrize("seed", SEEDS)
def test_no_command_is_greener_than_the_exploration(folder: Folder, seed: int) -> None:
    write_model(seed, Path())
    problems = explored()
    codes = {"infer": folder.verify("infer M.tla --write --budget 0.05"), "gate": folder.gate()}
    if explored("Inv"):  # ``inductive`` is only about the invariant
        codes["inductive"] = folder.verify("inductive M.tla --config M.cfg --budget 0.05")
    assert 3 not in codes.values(), codes
    if not problems:
        assert codes["gate"] == 0
    elif Status.VIOLATED in problems:
        assert (codes["infer"], codes["gate"]) == (10, 10) and 0 not in codes.values(), codes
    else:
        assert 0 not in codes.values(), codes
