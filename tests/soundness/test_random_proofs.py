"""No false step of a random hierarchical proof is proved.  ``bench/proof_drill.py`` tries more."""

from collections import Counter
from itertools import islice
from pathlib import Path

import pytest
from proof_drill import OPTIONS, describe_fault, judge_modules
from random_proofs.contexts import Context
from random_proofs.judge import judge_module
from random_proofs.proofs import generate_module
from random_proofs.shrink import shrink_module
from random_proofs.trees import Declaration, Module, Node, Printer, Sequent, apply_name, make_node

from tlaverify.api import Options
from tlaverify.check.session.prove import Prover

SEED, FIRST, MODULES = 1, 0, 56


@pytest.mark.slow
def test_no_false_step_is_proved() -> None:
    totals = Counter[str]()
    with Prover(OPTIONS) as prover:
        for _, judgement, used in islice(judge_modules(SEED, FIRST, prover), MODULES):
            assert not (judgement.faults or judgement.defects), describe_fault(judgement.module, used)
            totals.update(judgement.counts)
    # The run means little unless the program reads the modules, and both kinds of steps are frequent.
    assert totals["rejected"] < totals["steps"] / 10
    assert min(totals["proved"], totals["false"]) > totals["steps"] / 6


def test_a_solver_that_proves_everything_is_caught(tmp_path: Path) -> None:
    liar, passes = tmp_path / "liar.toml", tmp_path / "passes.toml"
    liar.write_text(
        "name = 'liar'\nengine = 'command'\nunits_per_second = 10\n"
        "command = ['{python}', '-S', '-c', 'import sys; sys.stdin.read(); print(\"unsat\")']\n",
        encoding="utf-8",
    )
    passes.write_text(
        f"total = 1.0\n[[pass]]\nname = 'all'\nencoding = 'typed-def'\nsolver = '{liar}'\n", encoding="utf-8"
    )
    with Prover(Options(jobs=1, portfolio=str(passes), solvers=(str(liar),))) as prover:
        assert judge_module(generate_module("planted"), prover).faults


def test_a_module_shrinks_to_what_matters() -> None:
    def has_theorem(module: Module) -> bool:
        return "THEOREM" in Printer(module).text

    smallest = shrink_module(generate_module("planted"), has_theorem)
    (theorem,) = (line for line in Printer(smallest).text.splitlines() if line.endswith("OBVIOUS"))
    assert "ASSUME" not in theorem


X, ZERO = apply_name("x"), Node("0")
IS_ZERO = make_node("=", X, ZERO)
RESETS = make_node("'", IS_ZERO)


@pytest.mark.parametrize(
    ("assumption", "goal", "valid"),
    [
        (make_node("[]", IS_ZERO), RESETS, True),
        (IS_ZERO, RESETS, False),
        (make_node("[]", IS_ZERO), make_node("ENABLED", make_node("~", RESETS)), True),
        (make_node("WF", RESETS, X), make_node("<>", IS_ZERO), True),
        (make_node("WF", RESETS, X), make_node("<>", make_node("[]", IS_ZERO)), False),
        (Node("TRUE"), Node("\\E", (make_node("~", make_node("in", apply_name("n"))),), "n"), True),
        (Node("TRUE"), make_node("in", X), False),
    ],
)
def test_the_semantics_of_formulas(assumption: Node, goal: Node, valid: bool) -> None:
    sequent = Sequent((Declaration("x", "VARIABLE", "v", 0, seed=1), assumption), goal)
    assert (not Context().enter(sequent).counterexamples()) == valid
