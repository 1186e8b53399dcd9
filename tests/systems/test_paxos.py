"""The Paxos system: proved as it stands, and its mutants and garbles fail just where they should.

A mutant's obligation that reads as the original's does is not run again.  The others get a quarter of the
usual budget.  With ``--full-budget`` they get all of it, but what has a counterexample is done with when that
is found: no budget would prove it.
"""

import shutil
import tomllib
from pathlib import Path

import pytest
from sampling import sample

from tlaverify.encodings.encode import NotApplicable, encode
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.verdict import Proved, Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.tolerated import tolerated_text
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.run import run

pytestmark = pytest.mark.mostly_slow(11)

ROOT = Path(__file__).parents[2]
SPECS = ROOT / "specs/paxos"
MODULES = ("PaxosHistVar", "PaxosHistVarAuto")
MUTANTS = tomllib.loads((ROOT / "tests/data/mutants/paxos.toml").read_text(encoding="utf-8"))["mutant"]
QUICK = Options(jobs=1, budget=0.05, solvers=("z3",))
GARBLES = tomllib.loads((ROOT / "tests/data/garbled/garbles.toml").read_text(encoding="utf-8"))["garble"]


def obligations(file):
    program = load_module(file, [file.parent])
    return [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]


def reads(obligation):
    """What the first solver is given; the obligation itself where the encoding does not apply."""
    try:
        return tuple(q.text for q in encode(obligation, "typed-def"))
    except NotApplicable:
        return obligation


@pytest.fixture(scope="module")
def original():
    """By module and id, how each obligation of the system reads."""
    return {name: {o.id: reads(o) for o in obligations(SPECS / f"{name}.tla")} for name in MODULES}


def edited(folder, name, entry):
    """A copy of a module with the one edit of ``entry``; the file and the line where the edit begins."""
    text = (SPECS / f"{name}.tla").read_text(encoding="utf-8")
    assert text.count(entry["find"]) == 1
    file = folder / f"{name}.tla"
    file.write_text(text.replace(entry["find"], entry["replace"]), encoding="utf-8")
    return file, text[: text.index(entry["find"])].count("\n") + 1


def failing(file, original, full_budget, answers):
    """The steps of the changed obligations that are not proved."""
    changed = [o for o in obligations(file) if original[file.stem].get(o.id) != reads(o)]
    options = Options(jobs=1, refuter=REFUTER) if full_budget else Options(jobs=1, budget=0.25)
    results = run(changed, options, cache=answers).results
    return {r.step.partition("!")[2] for r in results if not isinstance(r.verdict, Proved)}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_z3_alone_proves_it_whatever_the_seed(seed):
    todo = [o for name in MODULES for o in obligations(SPECS / f"{name}.tla")]
    results = run(todo, Options(jobs=1, seed=seed, solvers=("z3",))).results
    assert [r.id for r in results if not isinstance(r.verdict, Proved)] == []
    assert {r.verdict.solver for r in results} <= {"z3", "trivial"}


def test_the_typed_encoding_proves_the_whole_inductive_step_without_a_proof():
    (step,) = [o for o in obligations(SPECS / "PaxosHistVarAuto.tla") if "!Inductive" in o.id]
    assert all(query.exact for query in encode(step, "typed-def"))
    (result,) = run([step], Options(jobs=1, solvers=("z3",), encodings=("typed-def",))).results
    assert isinstance(result.verdict, Proved)


@pytest.mark.slow
@pytest.mark.parametrize("mutant", sample(MUTANTS, every=9), ids=lambda m: m["id"])
@pytest.mark.parametrize(
    ("name", "key"), [*zip(MODULES, ("fails", "auto"), strict=True)], ids=["steps", "auto"]
)
def test_a_mutant_fails_just_where_it_is_false(mutant, name, key, original, tmp_path, full_budget, answers):
    file, _ = edited(tmp_path, name, mutant)
    assert failing(file, original, full_budget, answers) == set(mutant[key])


FALSE_STEPS = {
    **{m["id"]: (MODULES[0], m, m["fails"]) for m in MUTANTS if m["fails"]},
    **{f"auto-{m['id']}": (MODULES[1], m, m["auto"]) for m in MUTANTS if m["auto"]},
    **{f"garble-{g['id']}": (MODULES[0], g, g["steps"]) for g in GARBLES if g["expect"] == "fails"},
}
"""For each mutant and garble: a module, the edit, and the steps that must lose their proofs."""


@pytest.mark.slow
@pytest.mark.parametrize(("name", "edit", "false"), FALSE_STEPS.values(), ids=FALSE_STEPS)
def test_the_false_steps_of_a_mutant_are_not_proved(name, edit, false, tmp_path):
    """CI runs this for every mutant, with a budget that suffices for the original steps."""
    file, _ = edited(tmp_path, name, edit)
    steps = {f"{name}!{step}" for step in false}
    results = run([o for o in obligations(file) if o.step in steps], QUICK).results
    assert {r.step for r in results if isinstance(r.verdict, Unknown)} == steps


@pytest.mark.slow
def test_the_original_steps_are_proved_with_that_budget():
    steps = {f"{name}!{step}" for name, _, false in FALSE_STEPS.values() for step in false}
    todo = [o for name in MODULES for o in obligations(SPECS / f"{name}.tla") if o.step in steps]
    results = run(todo, QUICK).results
    assert {r.step for r in results} == steps
    assert [r.id for r in results if not r.proved] == []


@pytest.mark.parametrize("garble", [g for g in GARBLES if g["expect"] == "refused"], ids=lambda g: g["id"])
def test_an_unreadable_garble_is_refused_at_its_own_line(garble, tmp_path):
    file, first = edited(tmp_path, MODULES[0], garble)
    with pytest.raises(DiagnosticError) as caught:
        obligations(file)
    lines = {d.annotations[0].place.line - first for d in caught.value.diagnostics[:1]}
    assert lines <= set(garble["at"])


@pytest.mark.slow
@pytest.mark.parametrize(
    "garble", sample((g for g in GARBLES if g["expect"] != "refused"), every=8), ids=lambda g: g["id"]
)
def test_a_garble_is_reported_at_its_own_place(garble, original, tmp_path, full_budget, answers):
    file, _ = edited(tmp_path, MODULES[0], garble)
    assert failing(file, original, full_budget, answers) == set(garble.get("steps", []))


@pytest.mark.parametrize("garble", [g for g in GARBLES if "warned_at" in g], ids=lambda g: g["id"])
def test_a_garble_that_hides_a_name_gets_a_warning_at_its_own_line(garble, tmp_path):
    file, first = edited(tmp_path, MODULES[0], garble)
    warning = next(tolerated_text(load_module(file)))
    assert warning.annotations[0].place.line - first in garble["warned_at"]


def test_the_scan_itself_is_refused(tmp_path):
    shutil.copy(ROOT / "tests/data/garbled/PaxosHistVar.tla", tmp_path)
    with pytest.raises(DiagnosticError):
        obligations(tmp_path / "PaxosHistVar.tla")
