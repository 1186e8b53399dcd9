"""A way to explore a model without proofs."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.check.session.prove import Prover
from tlaverify.induction.question.subject import Question
from tlaverify.search.answers.answer import CheckAnswer
from tlaverify.search.answers.options import InferOptions
from tlaverify.search.answers.run import answer_question
from tlaverify.solvers.schedule.options import Options


@pytest.fixture(scope="session")
def explore(tmp_path_factory: pytest.TempPathFactory) -> Callable[..., dict[str, CheckAnswer]]:
    """``explore(body, configuration)``: the answers by name for a module M with this body."""

    def answers(body: str, configuration: str, max_states: int = 5_000) -> dict[str, CheckAnswer]:
        file: Path = tmp_path_factory.mktemp("model") / "M.tla"
        extends = "" if "EXTENDS" in body else "EXTENDS Integers, Sequences, FiniteSets, TLC\n"
        file.write_text(f"---- MODULE M ----\n{extends}{body}\n====\n", encoding="utf-8")
        file.with_suffix(".cfg").write_text(configuration, encoding="utf-8")
        with Prover(Options(jobs=1)) as prover:
            report = answer_question(Question(file), prover, InferOptions(max_states=max_states, prove=False))
        return {answer.check.name: answer for answer in report.answers}

    return answers
