"""Proofs that each action by itself preserves the invariant, for specifications with long actions."""

import json
from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.frontends.cli.start import run
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.language.semantics.load import load_module
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.invariance.proof import GraphView
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.mostly_slow(2)

MODULE = r"""---- MODULE Counters ----
EXTENDS Naturals
CONSTANT Desk
VARIABLES served, open
vars == <<served, open>>
Init == served = [d \in Desk |-> 0] /\ open \in [Desk -> BOOLEAN]
Serve(d, n) == open[d] /\ served' = [served EXCEPT ![d] = @ + n] /\ UNCHANGED open
Turn(d) == open' = [open EXCEPT ![d] = ~@] /\ UNCHANGED served
Work(d) == (\E n \in {1, 2} : Serve(d, n)) \/ Turn(d)
Night == served' = [d \in Desk |-> NIGHT] /\ UNCHANGED open
Next == Night \/ \E d \in Desk : Work(d)
Spec == Init /\ [][Next]_vars
Counted == \A d \in Desk : served[d] >= 0
====
"""


@pytest.mark.parametrize(("night", "open_steps"), [("0", []), ("0 - 1", ["<1>Counted!<2>1"])])
def test_a_step_for_each_action(
    night: str,
    open_steps: list[str],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """Only the action that makes the property false stays open."""
    monkeypatch.chdir(tmp_path)
    Path("Counters.tla").write_text(MODULE.replace("NIGHT", night), encoding="utf-8")
    problem = read_problem(load_module(Path("Counters.tla")).main, "Counted")
    with Prover(Options(jobs=1)) as prover:
        trials = CellTrials(Checker(prover), Workspace(), tmp_path / "Proof.tla", (tmp_path,))
        by_action = LemmaProposal((), {None: ()}, by_action={None: ((), (), ())})
        proof = GraphView(problem, trials).propose(problem, by_action)
        assert proof.prove_cells(budget=0) == (CellKey("Counted", 1) if open_steps else None)
    assert proof.graph.find_inductive_subset() == ([] if open_steps else ["Types", "Counted"])
    text = proof.write_module().text()
    assert "<2>2. Types /\\ (\\E d \\in Desk : \\E n \\in {1, 2} : Serve(d, n)) => Types'" in text
    Path("Proof.tla").write_text(text, encoding="utf-8")
    run(["all", "Proof.tla", "--json", "--jobs", "1", "--no-cache", "--no-proof-hints"])
    found = json.loads(capsys.readouterr().out)
    steps = [s for t in found["modules"][0]["theorems"] for s in t["steps"] if "!<2>" in s["id"]]
    assert len(steps) == 8
    assert [s["id"].removeprefix("Proof!Inductive!") for s in steps if s["verdict"] != "proved"] == open_steps
