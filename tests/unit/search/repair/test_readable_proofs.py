"""The text that ``verify infer --write`` leaves for a reviewer and for tlapm."""

import json
import re
import shutil
from pathlib import Path

import pytest
from sampling import long_search

from tlaverify import api
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.recipe import Recipe, recipe_of
from tlaverify.check.proofs.wrap import wrapped
from tlaverify.frontends.cli.start import run
from tlaverify.solvers.schedule.options import Options

SPEC = r"""---- MODULE Jobs ----
EXTENDS Naturals
CONSTANTS Job, Price, Start
ASSUME Price \in Nat /\ Price > 0
VARIABLES done, paid
vars == <<done, paid>>
Init == done = [j \in Job |-> 0] /\ paid = Start
Work(j) == done[j] = 0 /\ done' = [done EXCEPT ![j] = 1] /\ paid' = Price
Next == \E j \in Job : Work(j)
Spec == Init /\ [][Next]_vars /\ \A j \in Job : WF_vars(Work(j))
TypeOK == done \in [Job -> {0, 1}] /\ paid \in Nat
Stays == [][\A k \in Job : done'[k] >= done[k]]_vars
Ends == \A j \in Job : done[j] = 0 ~> done[j] > 0
====
"""
MODEL = """SPECIFICATION Spec
CONSTANTS Job = {a, b} Price = 2 Start = 0
INVARIANT TypeOK
PROPERTIES Stays Ends
CHECK_DEADLOCK FALSE
"""


@pytest.mark.slow
def test_the_proof_of_a_model_is_tidy_and_portable(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Jobs.tla").write_text(SPEC, encoding="utf-8")
    Path("Jobs.cfg").write_text(MODEL, encoding="utf-8")
    assert run(["infer", "Jobs.tla", "--write", "--jobs", "1"]) == 0
    text = Path("JobsProof.tla").read_text(encoding="utf-8")
    assert re.findall(r"(?m)^THEOREM (\w+)", text) == ["TypeOKHolds", "StaysHolds", "EndsHolds"]
    assert text.count("=> TypeOK'") == 1 and not re.search(r"==\s+TRUE|IndInv\d|\bTypes\b", text)
    assert max(map(len, text.split("\n"))) <= 100
    for unit in text.split("\n\n"):
        labels = re.findall(r"(?m)^<1>(\d+)\.", unit)
        assert labels == [str(n + 1) for n in range(len(labels))]
    assert re.findall(r"(\S+)\nASSUME (.*)", text) == [("Jobs.cfg.", r"StartType == Start \in Nat")]
    for form in ("done'[k] >= done[k]", "[]~(done[j] > 0)", "ASSUME []Given", r"\A j \in Job : Fair(j)"):
        assert form in text
    assert "StartType" not in text.partition("LEMMA Inductive")[2].partition("\n\n")[0], "only Init needs it"
    assert "TypeOK /\\ Next => StaysStep" in text
    Path("Jobs.tla").write_text(SPEC.replace(" /\\ Price > 0", ""), encoding="utf-8")
    weakened = api.check(Path("JobsProof.tla"), "PriceAssumption", job=api.Job(Options(jobs=1, budget=0.02)))
    assert weakened.run.results and not weakened.proved, "the proof has no copy of the user's ASSUME"


SEATS = r"""---- MODULE Seats ----
EXTENDS Naturals, FiniteSets
CONSTANT S
ASSUME Finite == IsFiniteSet(S)
VARIABLES taken, x
Init == taken = {} /\ x = 0
Next == \E s \in S \ taken : taken' = taken \cup {s} /\ x' = x + 1
Spec == Init /\ [][Next]_<<taken, x>>
TypeOK == taken \subseteq S /\ x \in Nat
Counts == x = Cardinality(taken)
====
"""


@pytest.mark.slow
def test_a_step_that_counts_cites_lemmas_about_elements(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Seats.tla").write_text(SEATS, encoding="utf-8")
    assert run(["infer", "Seats.tla", "--property", "Counts", "--write", "--jobs", "1"]) == 0
    text = Path("SeatsProof.tla").read_text(encoding="utf-8")
    assert "BY Finite, SubsetSizes, EqualSizes" in text


@pytest.mark.slow
@pytest.mark.parametrize("definition", ["FS_EmptySet == 0", "Range(n) == 1..n"])
def test_a_step_that_counts_does_without_a_library_that_clashes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, definition: str
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Seats.tla").write_text(SEATS.replace("====", f"{definition}\n===="), encoding="utf-8")
    assert run(["infer", "Seats.tla", "--property", "Counts", "--write", "--jobs", "1"]) == 0
    assert "FiniteSetTheorems" not in Path("SeatsProof.tla").read_text(encoding="utf-8")
    assert run(["check", "SeatsProof.tla", "--jobs", "1"]) == 0


@pytest.mark.parametrize(
    "formula",
    [
        'a /\\ "a string with => gaps, that must stay" = b /\\ (c \\/ d \\/ e) /\\ f => g',
        "IF some THEN \\/ first /\\ second /\\ third /\\ fourth /\\ fifth\n        \\/ z ELSE y",
        "/\\ \\A x \\in S : first \\/ second \\/ third \\/ fourth \\/ fifth \\/ sixth => seventh\n/\\ z",
    ],
)
def test_line_breaks_keep_the_syntax_tree(formula: str) -> None:
    texts = {"\n".join(wrapped(formula, width)) for width in range(20, 100, 3)}
    trees = [ModuleEditor(f"---- MODULE M ----\nF ==\n{text}\n====").tree for text in (formula, *texts)]
    assert len(texts) > 1 and all(tree == trees[0] for tree in trees)


def test_a_long_command_is_read_back() -> None:
    recipe = Recipe(("verify", "infer", "M.tla", *("--hint", r"x \in S -- T") * 9))
    assert max(map(len, recipe.comment().split("\n"))) <= 100
    assert recipe_of(recipe.comment()) == recipe


@pytest.mark.parametrize(("more", "stays"), [("", False), (" Ask Ann.", True)])
def test_a_comment_goes_with_its_lemma_unless_a_person_has_changed_it(more: str, stays: bool) -> None:
    editor = ModuleEditor(f"---- MODULE M ----\n\\* Needed for Go to preserve Safe.{more}\nL == TRUE\n====")
    assert ("Needed" in editor.apply([editor.remove(editor.tree.units[0])])) == stays
    assert ("for Go" in editor.apply(editor.rename_in_comments({"Go": "Run"}))) == stays


@long_search
def test_overlapping_lemmas_shrink_to_those_of_the_textbook(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    for file in (Path(__file__).parents[4] / "specs/protocols").glob("TicketLock*"):
        shutil.copy(file, ".")
    assert run(["infer", "TicketLockLiveness.tla", "--write", "--jobs", "1"]) == 0
    text = Path("TicketLockLivenessProof.tla").read_text(encoding="utf-8")
    assert text.partition("IndInv ==")[2].partition("LEMMA")[0].count("/\\") <= 7
    assert "IndInv => NoStarvationInv" in text and "MutualExclusion'" not in text


TURNS = r"""---- MODULE Turns ----
EXTENDS Naturals
CONSTANTS P, Start
VARIABLES pc, free, n
Init == pc = [p \in P |-> "idle"] /\ free = TRUE /\ n = Start
Enter(p) == free /\ free' = FALSE /\ pc' = [pc EXCEPT ![p] = "busy"] /\ n' = n
Leave(p) == pc[p] = "busy" /\ free' = TRUE /\ pc' = [pc EXCEPT ![p] = "idle"] /\ n' = 0
Next == \E p \in P : Enter(p) \/ Leave(p)
TypeOK == pc \in [P -> {"idle", "busy"}] /\ free \in BOOLEAN /\ n \in Nat
Alone == n >= 0 /\ \A p, q \in P : pc[p] = "busy" /\ pc[q] = "busy" => p = q
====
"""


@pytest.mark.slow
def test_the_report_describes_the_written_proof(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Turns.tla").write_text(TURNS, encoding="utf-8")
    Path("Turns.cfg").write_text("INIT Init NEXT Next CONSTANTS P = {a, b} Start = 1", encoding="utf-8")
    assert run(["infer", "Turns.tla", "--property", "Alone", "--write", "--json", "--jobs", "1"]) == 0
    report, text = json.loads(capsys.readouterr().out), Path("TurnsProof.tla").read_text(encoding="utf-8")
    written = re.findall(r"Needed for .*\n(\w+) ==\n  (.*)", text)
    assert written and [(lemma["name"], lemma["formula"]) for lemma in report["lemmas"]] == written
    assumed = re.findall(r"ASSUME \w+ == (.*)", text)
    assert assumed and [assumption["formula"] for assumption in report["assumptions"]] == assumed
    assert text.startswith(report["proof"]["text"])
