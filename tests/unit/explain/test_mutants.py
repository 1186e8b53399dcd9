"""What fails in the mutants of the two systems has a counterexample: small, and confirmed twice."""

import re
import shutil
import tomllib
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from obligation_for_tlc import write_for_tlc
from sampling import sample

from tlaverify.explain.counterexample.finite_search import (
    Counterexample,
    find_counterexample,
    interpretation_of,
)
from tlaverify.explain.counterexample.reading import read_counterexample
from tlaverify.explain.render.text import reading_lines
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import FiniteFunction, Value, pairs
from tlaverify.obligations.generate import obligations_of

ROOT = Path(__file__).parents[3]
LATE = {"phase2a-not-highest", "distributed-ticket-not-kept"}
"""The mutants with a step that takes more than some seconds: under full budgets only."""


def mutants(family: str) -> list[dict[str, Any]]:
    text = (ROOT / "tests" / "data" / "mutants" / f"{family}.toml").read_text(encoding="utf-8")
    return tomllib.loads(text)["mutant"]  # type: ignore[no-any-return]


def failing(family: str, mutant: dict[str, Any]) -> dict[str, list[str]]:
    """The modules with the names, without the module's, of the steps that the mutant breaks."""
    if family == "paxos":
        return {"PaxosHistVar": mutant["fails"], "PaxosHistVarAuto": mutant["auto"]}
    out: dict[str, list[str]] = {}
    for name in mutant["fails"]:
        module, _, step = name.partition("!")
        out.setdefault(module, []).append(step)
    return out


def edited(family: str, mutant: dict[str, Any], folder: Path) -> Iterator[Obligation]:
    """The obligations of the steps that the mutant breaks."""
    for source in (ROOT / "specs" / family).glob("*.tla"):
        path = Path(shutil.copy(source, folder))
        if family == "paxos" or path.stem == mutant["file"]:
            text = path.read_text(encoding="utf-8")
            path.write_text(text.replace(mutant["find"], mutant["replace"]), encoding="utf-8")
    for module, steps in failing(family, mutant).items():
        program = load_module(folder / f"{module}.tla", [folder])
        for theorem in obligations_of(program.main, program):
            yield from (o for o in theorem.obligations if o.step.partition("!")[2] in steps)


def messages(value: Value) -> int:
    """How many messages a set, or a function of functions of queues, holds."""
    value = tabulate(value)
    if isinstance(value, frozenset):
        return len(value)
    assert isinstance(value, FiniteFunction)
    rows = [tabulate(row) for row in pairs(value).values()]
    queues = [tabulate(q) for row in rows if isinstance(row, FiniteFunction) for q in pairs(row).values()]
    return sum(len(queue) for queue in queues if isinstance(queue, FiniteFunction))


def violated(tlc: Callable[..., str], obligation: Obligation, found: Counterexample, folder: Path) -> bool:
    """Whether the real TLC reports first that the goal is false in the exported counterexample."""
    texts = write_for_tlc(obligation, found, "Shown")
    (folder / "Shown.tla").write_text(texts.module, encoding="utf-8")
    (folder / "Shown.cfg").write_text(texts.configuration, encoding="utf-8")
    said = tlc(folder / "Shown.tla")
    errors = re.findall(r"^Error: (.*)", said, re.MULTILINE)
    return bool(errors) and re.match(VIOLATED, errors[0]) is not None


VIOLATED = r"(Action property GoalOfTheStep|Invariant Goal) is violated|The invariant of Goal is equal to F"


ALL = [(family, mutant) for family in ("paxos", "bakery") for mutant in mutants(family)]
BROKEN = sample(((f, mutant) for f, mutant in ALL if any(failing(f, mutant).values())), every=11)


@pytest.mark.slow
@pytest.mark.parametrize(("family", "mutant"), BROKEN, ids=[m["id"] for _, m in BROKEN])
def test_what_a_mutant_breaks_has_a_small_counterexample(
    family: str, mutant: dict[str, Any], tmp_path: Path, full_budget: bool, tlc: Callable[..., str]
) -> None:
    if mutant["id"] in LATE and not full_budget:
        pytest.skip("slow; runs with --full-budget")
    found: dict[str, bool] = {}
    for obligation in edited(family, mutant, tmp_path):
        counterexample = find_counterexample(obligation)
        found[obligation.step] = found.get(obligation.step, False) or counterexample is not None
        if counterexample is None:
            continue
        meaning = interpretation_of(counterexample, obligation)
        assert truth(obligation.goal, meaning) is False
        stated = [h.statement for h in obligation.hypotheses if isinstance(h.statement, Term)]
        assert all(truth(s, meaning) is True for s in stated)
        assert counterexample.scope.models <= 3
        state = {s.name: v for s, v in counterexample.state.items()}
        sent = [messages(state[name]) for name in ("sent", "q") if name in state]
        assert all(number <= mutant.get("messages", 4) for number in sent)
        text = "\n".join(reading_lines(read_counterexample(obligation, counterexample)))
        assert all(len(line) <= 80 for line in text.split("\n"))
        assert violated(tlc, obligation, counterexample, tmp_path)
    holds = set(mutant.get("holds", ()))
    assert {step for step, ok in found.items() if not ok} == {s for s in found if _named(s) & holds}


def _named(step: str) -> set[str]:
    return {step, step.partition("!")[2]}


@pytest.mark.parametrize("family", ["paxos", "bakery"])
def test_at_least_nine_tenths_of_what_fails_have_a_counterexample(family: str) -> None:
    todo = mutants(family)
    steps = sum(len(steps) for m in todo for steps in failing(family, m).values())
    without = sum(len(m.get("holds", ())) for m in todo)
    assert without <= steps // 10
