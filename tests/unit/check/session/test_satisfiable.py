"""An example replaces the search for contradictory assumptions only if it rules out a contradiction."""

import json
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.language.semantics.load import load_module

pytestmark = pytest.mark.mostly_slow(15)

# The lemma makes Z3 create successors without end, so no search for a contradiction is ever complete.
HEAD = r"""---- MODULE Orders ----
EXTENDS Integers, Sequences
CONSTANTS Limit, m1
Walks(G) == {p \in Seq(G.node) : Len(p) > 1 /\ \A i \in 1..Len(p) - 1 : <<p[i], p[i + 1]>> \in G.edge}
IsGraph(G) == G = [node |-> G.node, edge |-> G.edge] /\ G.edge \subseteq G.node \X G.node
IsAcyclic(G) == IsGraph(G) /\ \A p \in Walks(G) : p[1] # p[Len(p)]
HasNoLongWalk(G) == IsGraph(G) /\ \A p \in Walks(G) : Len(p) < 4
Grows(S) == S \subseteq Int
Step(S) == S \cup {0}
Jump(S) == S \cup {1}
LEMMA Endless == \A S : Grows(S) => Grows(Step(S)) /\ Grows(Jump(S)) /\ Grows(Step(S) \cup Jump(S))
BY DEF Grows, Step, Jump
"""


def diagnostics_of(text: str, folder: Path, capsys: pytest.CaptureFixture[str]) -> tuple[int, list[str]]:
    """The exit code and the codes of the diagnostics.  A second run, from the cache, must repeat them."""
    file = folder / "Orders.tla"
    file.write_text(f"{HEAD}{text}\n====\n", encoding="utf-8")
    answers = []
    for _ in range(2):
        code = run(["check", str(file), "--json", "--cache-dir", str(folder / "cache")])
        answers.append((code, [d["code"] for d in json.loads(capsys.readouterr().out)["diagnostics"]]))
    assert answers[0] == answers[1]
    return answers[0]


def theorem(assumed: str) -> str:
    return f"THEOREM ASSUME NEW S, Grows(S), {assumed} PROVE Grows(Step(S)) BY Endless"


@pytest.mark.parametrize(
    "assumed", ["S # {}", r"NEW G, IsAcyclic(G), NEW n \in G.node"], ids=["evaluated", "partly proved"]
)
def test_an_example_settles_what_the_search_cannot(
    assumed: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert diagnostics_of(theorem(assumed), tmp_path, capsys) == (0, [])


def test_without_an_example_the_search_is_cut_short(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert diagnostics_of(theorem("S = Nat, Limit * Limit = 1369"), tmp_path, capsys) == (
        0,
        ["undecided-context"],
    )


CONTRADICTIONS = {
    "an omitted lemma is false": r"""
        LEMMA Wrong == Limit \notin Nat OMITTED
        THEOREM ASSUME Limit = 1 PROVE Limit = 2 BY Wrong""",
    "a proved lemma rests on a false one": r"""
        LEMMA Wrong == Limit \notin Nat OMITTED
        LEMMA Derived == Limit # 1 BY Wrong
        THEOREM ASSUME Limit = 1 PROVE Limit = 2 BY Derived""",
    "the lemma has a false step": r"""
        LEMMA Wrong == Limit # 1 OBVIOUS
        THEOREM ASSUME Limit = 1 PROVE Limit = 2 BY Wrong""",
    "only the lemma cites the ASSUME": r"""
        ASSUME Large == Limit \in Nat /\ Limit > 1
        LEMMA Derived == Limit # 1 BY Large
        THEOREM ASSUME Limit = 1 PROVE Limit = 2 BY Derived""",
    "only the lemma cites the AXIOM": r"""
        AXIOM Large == \A n \in Nat : n * n # Limit
        LEMMA Derived == Limit # 1 <1>1. 1 * 1 # Limit BY Large <1>2. QED BY <1>1
        THEOREM ASSUME Limit = 1 PROVE Limit = 2 BY Derived""",
    "the evaluator misses the long walk": r"""
        LEMMA Loop == ASSUME NEW G, NEW n \in G.node, <<n, n>> \in G.edge PROVE ~HasNoLongWalk(G)
        <1>1. <<n, n, n, n>> \in Walks(G) BY DEF Walks
        <1>2. QED BY <1>1 DEF HasNoLongWalk
        THEOREM ASSUME NEW G, HasNoLongWalk(G), NEW n \in G.node, <<n, n>> \in G.edge PROVE m1 = 2 BY Loop""",
    "an earlier theorem has an example": r"""
        THEOREM ASSUME NEW x, x = 1 PROVE x \in Nat OBVIOUS
        THEOREM ASSUME NEW x, x = 1, x = 2 PROVE x \in Nat OBVIOUS""",
}


@pytest.mark.parametrize("name", CONTRADICTIONS)
def test_no_example_hides_a_contradiction(
    name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    code, found = diagnostics_of(CONTRADICTIONS[name], tmp_path, capsys)
    assert code == 10 and "contradictory" in found


def test_a_proof_in_another_module_may_rest_on_a_later_assumption(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    proofs = "---- MODULE Orders_proofs ----\nEXTENDS Orders\nTHEOREM Proof == Limit # 1 BY Large\n===="
    (tmp_path / "Orders_proofs.tla").write_text(proofs, encoding="utf-8")
    text = r"""
        LEMMA Stated == Limit # 1
        THEOREM ASSUME Limit = 1 PROVE Limit = 2 BY Stated
        ASSUME Large == Limit \in Nat /\ Limit > 1"""
    assert diagnostics_of(text, tmp_path, capsys) == (10, ["contradictory"])


def test_an_assumption_that_no_proof_uses_needs_no_example(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text = "ASSUME Limit * Limit = 1369\n" + theorem("S # {}")
    assert diagnostics_of(text, tmp_path, capsys) == (0, [])


TWO_READINGS = {
    "Base": "EXTENDS Defs CONSTANT c ASSUME Allowed == Ok(c)",
    "X": r"""EXTENDS Base
        Other(x) == x # 1
        ASSUME Here == Other(c)
        LEMMA Stated == c # 1
        THEOREM ASSUME c = 1 PROVE c = 2 BY Stated
        ====
        ---- MODULE Defs ----
        Ok(x) == TRUE""",
    "X_proofs": r"""EXTENDS Base
        LEMMA Stated == c # 1 BY Allowed DEF Ok
        ====
        ---- MODULE Defs ----
        Ok(x) == x # 1""",
}


def test_a_proof_in_another_module_may_read_an_assumption_otherwise(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for name, text in TWO_READINGS.items():
        (tmp_path / f"{name}.tla").write_text(f"---- MODULE {name} ----\n{text}\n====\n", encoding="utf-8")
    assert run(["check", str(tmp_path / "X.tla"), "--no-cache"]) == 10
    assert "[contradictory]" in capsys.readouterr().err


@pytest.mark.slow
def test_the_library_declares_no_constants() -> None:
    """The audit does not list the library's ASSUMEs, so an example could miss one under a linked proof."""
    folder = Path(__file__).parents[4] / "verifier/tlaverify/language/library"
    modules = [load_module(file).main for file in sorted(folder.glob("*.tla"))]
    assert len(modules) > 40
    assert [module.name for module in modules if module.constants] == []


@pytest.mark.parametrize(("limit", "answer"), [(9, (0, [])), (3, (10, ["contradictory"]))])
def test_an_example_has_as_many_atoms_as_a_cardinality_needs(
    limit: int, answer: tuple[int, list[str]], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assumed = rf"NEW T, IsFiniteSet(T), Cardinality(T) >= 5, Cardinality(T) \in 0..{limit}"
    assert diagnostics_of(f"INSTANCE FiniteSets\n{theorem(assumed)}", tmp_path, capsys) == answer
