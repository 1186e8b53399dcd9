"""The gate knows the TLC models: it is green only if each check is covered by a theorem or tested in full."""

import json

import pytest

pytestmark = pytest.mark.slow

COUNTER = r"""---- MODULE Counter ----
EXTENDS Integers
CONSTANT Limit
VARIABLE n
Top == Limit
Init == n = 0
Up == n < Top /\ n' = n + 1
Reset == n' = 0
Next == Up \/ Reset
Spec == Init /\ [][Next]_n
Wild == Init /\ [][n' = n + 1]_n
More == Limit + 1
Small == n <= 5
Bounded == n \in 0..Limit
====
"""
PROOF = r"""---- MODULE CounterProof ----
EXTENDS Counter, TLAPS
ASSUME Few == Limit \in 0..5
Inv == Bounded /\ Small
LEMMA Step == Inv /\ [Next]_n => Inv'
  BY Few DEF Inv, Bounded, Small, Next, Up, Reset, Top
THEOREM Safe == Spec => []Inv
<1>1. Init => Inv
  BY Few DEF Init, Inv, Bounded, Small
<1> QED
  BY <1>1, Step, PTL DEF Spec
====
"""
CONFIGURATION = "SPECIFICATION Spec\nCONSTANT Limit = 3\nINVARIANTS Bounded Small\n"
CFG, SPEC = "specs/Counter.cfg", "specs/Counter.tla"


@pytest.fixture(scope="module")
def committed(new_project):
    project = new_project(Counter=COUNTER, CounterProof=PROOF)
    project.file(CFG).write_text(CONFIGURATION)
    assert project.verify("ledger", "check").returncode == 13, "the model is new"
    assert project.verify("ledger", "update").returncode == 0
    return project


@pytest.fixture
def project(committed, tmp_path):
    return committed.copy(tmp_path / "project")


def gate(project, *flags):
    document = json.loads(project.verify("ledger", "check", "--json", *flags).stdout)
    verdicts = {check["check"]: check["verdict"] for check in document["models"].get(CFG, ())}
    return document["exit"], document["outcome"], verdicts


def test_conjuncts_of_a_theorem_cover_checks_and_the_rest_is_tested(project):
    verdicts = {"Bounded": "proved", "Small": "proved", "no deadlock": "tested"}
    assert gate(project) == gate(project, SPEC) == (0, "passed", verdicts)
    for _ in ("cold", "from the cache"):
        said = project.verify("all").stdout
        assert "Small        proved by CounterProof!Safe;" in said and "no deadlock  true in all 4" in said


UNCOVERED = {
    "an assumption is false for the constants": ("Limit = 3", "Limit = 7", "Small"),
    "a definition is replaced": ("Limit = 3", "Limit = 3 Top <- More", "Bounded"),
    "a definition gets a value": ("Limit = 3", "Limit = 3 Top = 4", "Bounded"),
    "another specification": ("SPECIFICATION Spec", "SPECIFICATION Wild", "Bounded"),
    "the property is replaced": ("Limit = 3", "Limit = 3 Small <- Init", "Small"),
}


@pytest.mark.parametrize("name", UNCOVERED)
def test_a_theorem_that_does_not_cover_a_check_hides_no_violation(project, name):
    old, new, false = UNCOVERED[name]
    project.edit(CFG, old, new)
    code, outcome, verdicts = gate(project)
    assert (code, outcome, verdicts[false]) == (10, "false", "violated")


def test_an_assumption_that_only_a_replacement_makes_true_covers_nothing(project):
    project.edit(SPEC, "Small ==", "Allowed == 0..5\nAny == Nat\nSmall ==")
    project.edit("specs/CounterProof.tla", "Limit \\in 0..5", "Limit \\in Allowed\nUSE DEF Allowed")
    project.edit(CFG, "Limit = 3", "Limit = 7 Allowed <- Any")
    assert gate(project)[2]["Small"] == "violated"


def test_a_theorem_about_a_copy_of_the_specification_covers_nothing(project):
    project.file("specs/old").mkdir()
    project.file("specs/CounterProof.tla").rename(project.file("specs/old/CounterProof.tla"))
    project.file("specs/old/Counter.tla").write_text(COUNTER)
    project.edit(SPEC, "n < Top", "n <= Top")
    assert gate(project)[2]["Bounded"] == "violated"


def test_a_violation_does_not_call_a_changed_assumption_gone(project):
    project.edit(SPEC, "VARIABLE n", "ASSUME Low == Limit < 8\nVARIABLE n")
    project.verify("ledger", "update", "--accept-regressions")
    project.edit(SPEC, "Limit < 8", "Limit < 9")
    project.edit(CFG, "Limit = 3", "Limit = 7")
    said = project.verify("ledger", "check").stdout
    assert "ASSUME Counter!Low has changed" in said and "is gone" not in said


def test_no_ledger_excuses_a_violation(project):
    project.edit(CFG, "Bounded", "Bounded Init")
    before = project.state()
    assert project.verify("ledger", "update").returncode == 10 and project.state() == before
    assert project.verify("ledger", "update", "--accept-regressions").returncode == 10
    assert gate(project)[:2] == (10, "false")


def test_an_unfinished_test_never_passes(project):
    project.edit(SPEC, "====", "Positive == n >= 0\n====")
    project.file(CFG).write_text("SPECIFICATION Wild\nCONSTANT Limit = 3\nINVARIANT Positive\n")
    assert project.verify("ledger", "update", "--max-states", "50").returncode == 11
    assert gate(project, "--max-states", "50")[:2] == (11, "unfinished")
    project.edit("tlaverify.toml", "ledgers =", f'skip_models = ["{CFG}"]\nledgers =')
    assert gate(project)[:2] == (13, "restated"), "skipping a model needs a person's word, too"


ACCEPTED = {
    "new check": ("INVARIANTS", "PROPERTY Spec\nINVARIANTS"),
    "removed check": (" Small", ""),
    "constant": ("Limit = 3", "Limit = 2"),
    "constraint": ("INVARIANTS", "CONSTRAINT Init\nINVARIANTS"),
    "no deadlock check": ("INVARIANTS", "CHECK_DEADLOCK FALSE\nINVARIANTS"),
}


@pytest.mark.parametrize("name", [*ACCEPTED, "deleted"])
def test_a_change_of_the_model_gives_13_until_it_is_accepted(project, name):
    project.file(CFG).unlink() if name == "deleted" else project.edit(CFG, *ACCEPTED[name])
    assert gate(project)[:2] == (13, "restated")
    assert project.verify("ledger", "update").returncode == 0
    assert gate(project)[:2] == (0, "passed")


@pytest.mark.slow
def test_the_three_outcomes_are_short_and_stand_at_the_changed_action(project):
    def said(*flags, code=13):
        done = project.verify("ledger", "check", *flags)
        assert done.returncode == code and len((done.stdout + done.stderr).splitlines()) <= 25 * 2
        return done.stdout

    project.edit(SPEC, "n < Top", "n <= Top")
    assert "the property Bounded is now false, after 4 steps" in said(code=10)
    assert said("--output-format", "github", code=10).startswith(f"::error file={SPEC},line=7,")
    project.edit(SPEC, "n <= Top", "n < Top")
    project.edit(SPEC, "Next == Up", "Down == n > 0 /\\ n' = n - 1\nNext == Down \\/ Up")
    assert said().endswith("the invariants still hold, and only their proofs are stale: verify repair\n")
    ledgers = {name: data for name, data in project.state().items() if name.startswith("record")}
    assert project.verify("repair", "--write").returncode == 0
    assert ledgers.items() <= project.state().items()
    assert said().endswith(
        "all proofs pass, but the specification changed; if that was intended, run `verify ledger update`\n"
    )
    assert project.verify("ledger", "update").returncode == 0
    assert gate(project)[:2] == (0, "passed")


def test_a_lasso_that_needs_enabled_of_a_let_is_confirmed(project):
    """The evaluator must look into the LET to see that Stay is disabled, so that stuttering is fair."""
    more = "Stay == LET m == n IN n' = m\nFair == Spec /\\ WF_n(Stay)\nLive == <>(n = 1)\n===="
    project.edit(SPEC, "====", more)
    project.file(CFG).write_text("SPECIFICATION Fair\nCONSTANT Limit = 3\nPROPERTY Live\n")
    assert gate(project)[2]["Live"] == "violated"


def test_an_assumption_may_use_a_module_that_the_specification_lacks(project):
    project.edit("specs/CounterProof.tla", "TLAPS", "TLAPS, FiniteSets")
    project.edit("specs/CounterProof.tla", "Limit \\in 0..5", "Limit \\in 0..5 /\\ IsFiniteSet({Limit})")
    assert gate(project)[2]["Small"] == "proved"


def test_only_the_first_failing_step_of_a_theorem_gets_the_whole_portfolio(new_project):
    steps = "".join(f"<1>{i}. N + {i} > {i} BY DEF N\n" for i in (1, 2, 3))
    project = new_project(
        M=f"---- MODULE M ----\nEXTENDS Naturals\nN == 1\nTHEOREM T == TRUE\n{steps}<1> QED OBVIOUS\n===="
    )
    project.edit("specs/M.tla", "N == 1", "N == 0")
    assert "(1 refuted, 2 unknown)" in project.verify("ledger", "check", "--trust-cache").stdout
    assert "(3 refuted)" in project.verify("all").stdout, "the cache has kept no shortened attempt"


def test_a_repository_without_theorems_gets_a_gate(project):
    for name in ("specs/CounterProof.tla", "tlaverify.toml"):
        project.file(name).unlink()
    assert "verify infer . --write" in project.verify("init").stdout
    assert project.verify("ledger", "update").returncode == 0
    assert gate(project) == (0, "passed", dict.fromkeys(("Bounded", "Small", "no deadlock"), "tested"))
