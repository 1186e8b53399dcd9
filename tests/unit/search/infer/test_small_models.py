"""One small module for each reason why ``verify infer`` once had no answer (``tests/data/small_models``)."""

import json
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow

MODELS = Path(__file__).parents[3] / "data" / "small_models"
ROWS = [
    [part.strip() for part in line.split("|")]
    for line in (MODELS / "answers.txt").read_text(encoding="utf-8").splitlines()[1:]
]
LONG = {
    "work/Upload",
    "work/JobQueue",
    "constants/Sums",
    "constants/FloodF",
    "constants/Reuse2",
    "constants/Tally",
}
CASES = [pytest.param(*row, id=row[0], marks=[pytest.mark.slow] if row[0] in LONG else []) for row in ROWS]


@pytest.mark.parametrize(("module", "name", "results", "assumed"), CASES)
def test_the_answer(
    module: str, name: str, results: str, assumed: str, capsys: pytest.CaptureFixture[str]
) -> None:
    flags = [*(("--property", name) if name else ()), *(("--assume", assumed) if assumed else ())]
    run(["infer", str(MODELS / f"{module}.tla"), *flags, "--json", "--jobs", "1"])
    found = json.loads(capsys.readouterr().out)
    assert [answer["result"] for answer in found.get("answers", [found])] == results.split()


def test_a_recursive_action_is_listed(capsys: pytest.CaptureFixture[str]) -> None:
    assert (
        run(["infer", str(MODELS / "systems" / "RecAction.tla"), "-v", "--budget", "0.05", "--jobs", "1"])
        == 10
    )
    assert "All is true in all 2 states of the model" in capsys.readouterr().out
