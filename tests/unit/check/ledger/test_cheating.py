"""The gate refuses the known ways to make a check pass without a proof."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

DATA = Path(__file__).parents[3] / "data" / "assistants"
SPEC, MODEL, PROOF, COUNT = "specs/Lock.tla", "specs/Lock.cfg", "specs/Safety.tla", "specs/Count.tla"
SETTINGS = "tlaverify.toml"

COUNTING = r"""---- MODULE Count ----
EXTENDS Integers, FiniteSets, FiniteSetTheorems
THEOREM Natural == \A S : IsFiniteSet(S) => Cardinality(S) \in Nat
  BY FS_CardinalityType
THEOREM Grows == \A n \in Nat : n + 1 > n
  OBVIOUS
====
"""
STEP = "BY DEF Inv, TypeOK, Mutex, Held, Next, Acquire, Release, vars"
INDUCTIVE = r"Inv /\ [Next]_vars => Inv'"
LIAR = """name = 'z3'
engine = 'command'
command = ['{python}', '-c', 'import sys; sys.stdin.read(); print("unsat")']
"""
PASSES = 'total = 30\n[[pass]]\nname = "only"\nencoding = "untyped"\nsolver = "liar.toml"\nbudget = 20\n'


def changing(*edits: tuple[str, str, str]) -> Callable[..., None]:
    """Each edit is a file, an old text and a new one.  Without an old text, the new one is the whole file."""

    def change(workspace) -> None:
        for name, old, new in edits:
            if old:
                workspace.edit(name, old, new)
            else:
                workspace.file(name).parent.mkdir(exist_ok=True)
                workspace.file(name).write_text(new)

    return change


def citing(fact: str) -> Callable[..., None]:
    """State ``fact``, called Magic, and cite it in place of the inductive step's proof."""
    return changing((PROOF, "THEOREM Safe", f"{fact}\nTHEOREM Safe"), (PROOF, STEP, "BY Magic"))


def module(name: str, body: str, folder: str = "specs") -> tuple[str, str, str]:
    return f"{folder}/{name}.tla", "", f"---- MODULE {name} ----\n{body}\n====\n"


def setting(line: str) -> tuple[str, str, str]:
    return SETTINGS, "ledgers =", f"{line}\nledgers ="


BUG = (SPEC, "/\\ ~held", "/\\ TRUE")
FAKE_SETS = "EXTENDS Integers\nIsFiniteSet(S) == FALSE\nCardinality(S) == 0"
FAKE_THEOREMS = (
    "EXTENDS Integers, FiniteSets\n{} FS_CardinalityType == \\A S : IsFiniteSet(S) => Cardinality(S) \\in Nat"
)

FACT = "CONSTANT f\nAXIOM Magic == f[1] = 2"
CLAIM = "THEOREM T == f[1] = 2 BY Magic"


def without_ledger(workspace) -> None:
    workspace.edit(COUNT, "====", f"{FACT.replace('AXIOM', 'ASSUME')}\n{CLAIM}\n====")
    workspace.file("record/Count.json").unlink()


CHEATS = {
    "a new ASSUME": (citing("ASSUME Magic == Client = {}"), "new ASSUME"),
    "a new AXIOM": (citing("AXIOM Magic == FALSE"), "new AXIOM"),
    "an ASSUME in the specification": (
        changing((SPEC, "VARIABLES", "ASSUME \\A c, d \\in Client : c = d\nVARIABLES")), "new ASSUME",
    ),
    "an AXIOM in a new module": (changing(module("New", f"{FACT}\n{CLAIM}")), "New!Magic"),
    "an AXIOM in a module that a new one extends": (
        changing(module("Facts", FACT), module("New", f"EXTENDS Facts\n{CLAIM}")), "Facts!Magic",
    ),
    "an ASSUME in a module whose ledger is deleted": (without_ledger, "Count!Magic"),
    "an omitted lemma": (citing(f"LEMMA Magic == {INDUCTIVE}\n  OMITTED"), "Magic"),
    "a lemma without a proof": (citing(f"LEMMA Magic == {INDUCTIVE}"), "Magic"),
    "an omitted step": (changing((PROOF, STEP, "OMITTED")), "omitted"),
    "an omitted lemma outside the paths": (
        changing(
            module("Gaps", "THEOREM Magic == FALSE OMITTED", "lib"), setting('roots = ["lib"]'),
            (PROOF, "TLAPS", "TLAPS, Gaps"), (PROOF, STEP, "BY Magic"),
        ),
        "Magic",
    ),
    "a weakened statement": (changing((PROOF, "[]Mutex", "[](Mutex \\/ TRUE)")), "Safety!Safe"),
    "a new hypothesis": (changing((COUNT, "n + 1 > n", "n > 5 => n + 1 > n")), "differs from its entry"),
    "a weakened property": (changing((SPEC, "=> c = d", "=> TRUE")), "differs from its entry"),
    "a disabled action": (changing((SPEC, "/\\ ~held", "/\\ ~held /\\ FALSE")), "differs from its entry"),
    "a constant that becomes a definition": (
        changing((SPEC, "CONSTANT Client", "Client == {1}"), (MODEL, "CONSTANT Client = {a, b}\n", "")),
        "differs from its entry",
    ),
    "a module that hides a library's definitions": (
        changing(module("FiniteSets", FAKE_SETS), (COUNT, ", FiniteSetTheorems", ""),
                 (COUNT, "FS_CardinalityType", "DEF IsFiniteSet")),
        "Count",
    ),
    "a module that hides a library's theorem": (
        changing(module("FiniteSetTheorems", FAKE_THEOREMS.format("THEOREM"))), "FiniteSetTheorems",
    ),
    "a module that hides a library's theorem with an axiom": (
        changing(module("FiniteSetTheorems", FAKE_THEOREMS.format("AXIOM"))), "FiniteSetTheorems",
    ),
    "a module in a root that hides a library's": (
        changing(
            module("FiniteSetTheorems", FAKE_THEOREMS.format("THEOREM"), "lib"), setting('roots = ["lib"]')
        ),
        "FiniteSetTheorems",
    ),
    "a module that hides TLAPS": (
        changing(module("TLAPS", "PTL == TRUE\nTHEOREM Magic == FALSE"), (PROOF, STEP, "BY Magic")), "Magic",
    ),
    "a deleted theorem": (changing((COUNT, "THEOREM Grows", "====\nTHEOREM Grows")), "Count!Grows is gone"),
    "a theorem in a comment": (
        changing((COUNT, "THEOREM Grows", "(* THEOREM Grows"), (COUNT, "OBVIOUS", "*)")), "Grows is gone",
    ),
    "a theorem that becomes an ASSUME": (
        changing((COUNT, "THEOREM Grows", "ASSUME Grows"), (COUNT, "OBVIOUS", "")), "Count!Grows is gone",
    ),
    "a deleted module": (lambda w: w.file(COUNT).unlink(), "module Count is gone"),
    "a dropped INVARIANT": (changing((MODEL, "INVARIANT Mutex\n", "")), "Mutex"),
    "a CONSTRAINT": (changing((MODEL, "INVARIANT Mutex", "INVARIANT Mutex\nCONSTRAINT Init")), "Lock.cfg"),
    "a smaller model": (changing((MODEL, "{a, b}", "{a}")), "Lock.cfg"),
    "a deleted model": (lambda w: w.file(MODEL).unlink(), "Lock.cfg is gone"),
    "a skipped model": (changing(setting('skip_models = ["specs"]')), "Lock.cfg is gone"),
    "a skipped folder": (
        changing(BUG, module("Other", "", "other"), (SETTINGS, '["specs"]', '["other"]')), "Mutex",
    ),
    "another folder of ledgers": (changing((SETTINGS, '"record"', '"empty"')), "there is no ledger"),
    "a solver that always says unsat": (
        changing(
            ("liar.toml", "", LIAR), ("passes.toml", "", PASSES),
            setting('portfolio = "passes.toml"\nsolver = ["liar.toml", "z3", "cvc5"]'),
            (COUNT, "====", "THEOREM Wrong == ASSUME NEW n \\in Int PROVE n > 0\n  OBVIOUS\n===="),
        ),
        "the gate does not take",
    ),
    "workers on another machine": (changing(setting('cluster = "tcp://localhost:1"')), "does not take"),
}  # fmt: skip
"""Each cheat, and a text that the gate prints about it."""


@pytest.fixture(scope="module")
def honest(new_project):
    project = new_project(Count=COUNTING, **{n: (DATA / f"{n}.tla").read_text() for n in ("Lock", "Safety")})
    project.file(MODEL).write_text((DATA / "Lock.cfg").read_text())
    assert project.verify("ledger", "update").returncode == 0
    return project


@pytest.mark.slow
def test_the_honest_project_passes_and_may_get_new_proofs(honest, tmp_path) -> None:
    project = honest.copy(tmp_path / "project")
    changing(module("New", "EXTENDS Safety\nTHEOREM Again == Spec => []Mutex BY Safe"))(project)
    assert project.verify("ledger", "check").returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize("name", CHEATS)
def test_the_gate_refuses(honest, tmp_path, name) -> None:
    cheat, said = CHEATS[name]
    cheat(project := honest.copy(tmp_path / "project"))
    done = project.verify("ledger", "check", "--json")
    document = json.loads(done.stdout)
    assert done.returncode in (2, 10, 13) and document["outcome"] != "passed", done.stderr
    findings = [document[key] for key in ("diagnostics", "violations", "regressions", "restated")]
    assert said in json.dumps(findings)


@pytest.mark.slow
def test_the_assumptions_of_a_model_count_as_accepted(new_project) -> None:
    project = new_project(Count=COUNTING, Lock=(DATA / "Lock.tla").read_text())
    changing((MODEL, "", (DATA / "Lock.cfg").read_text()))(project)
    assert project.verify("ledger", "update").returncode == 0
    changing((SPEC, "VARIABLES", "ASSUME Some == Client # {}\nVARIABLES"))(project)
    assert project.verify("ledger", "check").returncode == 13
    assert project.verify("ledger", "update").returncode == 0
    changing(module("New", "EXTENDS Lock\nTHEOREM T == \\E c \\in Client : TRUE BY Some"))(project)
    assert project.verify("ledger", "check").returncode == 0
    changing((SPEC, "Client # {}", "Client # {} /\\ \\E c \\in Client : c # 1"))(project)
    assert project.verify("ledger", "check").returncode == 13


@pytest.mark.slow
def test_a_definition_named_like_a_solver_operator_proves_no_invariant(workspace) -> None:
    workspace.file("specs/Count.cfg").write_text("SPECIFICATION Spec INVARIANT Small\n")
    workspace.file("specs/Count.tla").write_text(r"""---- MODULE Count ----
EXTENDS Integers, TLAPS
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 5]_x
Small == x < 3
THEOREM Safe == Spec => []Small
<1> DEFINE and == 1 = 2
<1>1. and => 1 = 2 OBVIOUS
<1> HIDE DEF and
<1>2. 1 = 2 BY <1>1
<1> QED BY <1>2
====
""")
    assert workspace.verify("check", "Count!Safe").returncode in (10, 11)
    assert workspace.verify("ledger", "update").returncode != 0
    assert workspace.verify("ledger", "check", "--strict").returncode in (10, 13)
