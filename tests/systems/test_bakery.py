"""The mutants of the Bakery systems fail just where they are false.

An obligation of a mutant that reads as the original's does is not run again.  The others get a quarter of the
usual budget.  With ``--full-budget`` they get all of it, but what has a counterexample is done with when that
is found.  Without that option, a mutant that is marked ``slow`` has only its false steps checked.
"""

import shutil
import tomllib
from functools import cache
from pathlib import Path

import pytest

from tlaverify.encodings.encode import NotApplicable, encode
from tlaverify.kernel.verdict import Proved, Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.run import run

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
SPECS = ROOT / "specs/bakery"
MUTANTS = tomllib.loads((ROOT / "tests/data/mutants/bakery.toml").read_text(encoding="utf-8"))["mutant"]
SLOW_AND_FALSE = [m for m in MUTANTS if m.get("slow") and m["fails"]]
QUICK = Options(jobs=1, budget=0.05, solvers=("z3",))


def obligations(folder, name):
    program = load_module(folder / f"{name}.tla", [folder])
    return [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]


def reads(obligation):
    """What the first solver is given; the obligation itself where the encoding does not apply."""
    try:
        return tuple(query.text for query in encode(obligation, "typed-def"))
    except NotApplicable:
        return obligation


@cache
def original(name):
    """By id, how each obligation of a module reads."""
    return {o.id: reads(o) for o in obligations(SPECS, name)}


def write_mutant(mutant, folder):
    for file in SPECS.glob("*.tla"):
        shutil.copy(file, folder)
    edited = folder / f"{mutant['file']}.tla"
    text = edited.read_text(encoding="utf-8")
    assert text.count(mutant["find"]) == 1
    edited.write_text(text.replace(mutant["find"], mutant["replace"]), encoding="utf-8")


def run_quickly(folder, steps):
    modules = sorted({step.partition("!")[0] for step in steps})
    return run([o for name in modules for o in obligations(folder, name) if o.step in steps], QUICK).results


@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda m: m["id"])
def test_a_mutant_fails_just_where_it_is_false(mutant, tmp_path, full_budget, answers):
    if mutant.get("slow", False) and not full_budget:
        pytest.skip("slow; runs with --full-budget")
    write_mutant(mutant, tmp_path)
    expected = set(mutant["fails"])
    changed = [
        o
        for name in mutant["modules"]
        for o in obligations(tmp_path, name)
        if original(name).get(o.id) != reads(o)
    ]
    options = Options(jobs=1, refuter=REFUTER) if full_budget else Options(jobs=1, budget=0.25)
    results = run(changed, options, cache=answers).results
    assert {r.step for r in results if not isinstance(r.verdict, Proved)} == expected


@pytest.mark.parametrize("mutant", SLOW_AND_FALSE, ids=lambda m: m["id"])
def test_the_false_steps_of_a_slow_mutant_are_not_proved(mutant, tmp_path):
    write_mutant(mutant, tmp_path)
    steps = set(mutant["fails"])
    assert {r.step for r in run_quickly(tmp_path, steps) if isinstance(r.verdict, Unknown)} == steps


def test_the_original_steps_are_proved_with_that_budget():
    steps = {step for mutant in SLOW_AND_FALSE for step in mutant["fails"]}
    results = run_quickly(SPECS, steps)
    assert {r.step for r in results} == steps
    assert [r.id for r in results if not r.proved] == []
