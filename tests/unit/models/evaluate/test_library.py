"""Definitions of the library, evaluated."""

from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Undefined
from tlaverify.obligations.generate import obligations_of


@pytest.mark.parametrize(
    "statement",
    [
        "SelectInSeq(<<1, 1, 2, 2>>, LAMBDA e : e = 2) = 3",
        "SelectLastInSeq(<<1, 1, 2>>, LAMBDA e : e = 1) = 2",
        "SelectInSeq(<<>>, LAMBDA e : e = 1) = 0",
        # the position in the subsequence, which is <<1, 2>> and <<1, 2, 2>>
        "SelectInSubSeq(<<1, 1, 2>>, 2, 3, LAMBDA e : e = 1) = 1",
        "SelectInSubSeq(<<1, 1, 2, 2>>, 2, 4, LAMBDA e : e = 2) = 2",
        "SelectLastInSubSeq(<<1, 1, 2, 2>>, 2, 4, LAMBDA e : e = 2) = 3",
        "SelectLastInSubSeq(<<1, 1, 2>>, 1, 3, LAMBDA e : e = 1) = 2",
        "SelectInSubSeq(<<1, 2>>, 1, 2, LAMBDA e : e = 3) = 0",
    ],
)
def test_positions_in_sequences(statement: str, tmp_path: Path) -> None:
    assert value("SequencesExt", statement, tmp_path) is True


PATH = "[node |-> {1, 2, 3}, edge |-> {<<1, 2>>, <<2, 3>>}]"
EDGES = "[node |-> {1, 2, 3}, edge |-> {{1, 2}}]"


@pytest.mark.parametrize(
    ("module", "statement"),
    [
        ("Bitwise", "(6 & 3) = 2 /\\ (6 | 3) = 7 /\\ (6 ^^ 3) = 5"),
        ("Bitwise", "(0 & 5) = 0 /\\ (0 | 5) = 5 /\\ Not(5) = 2 /\\ shiftR(13, 2) = 3"),
        ("Combinatorics", "factorial[4] = 24 /\\ choose(5, 2) = 10 /\\ choose(3, 0) = 1"),
        ("DyadicRationals", "Add(Half(One), Half(Half(One))) = [num |-> 3, den |-> 4]"),
        ("DyadicRationals", "Add(Half(One), Half(One)) = One /\\ Add(Zero, One) = One"),
        ("DyadicRationals", "IsDyadicRational(Half(One)) /\\ ~ IsDyadicRational([num |-> 1, den |-> 3])"),
        ("SequencesExt", "AllSubSeqs(<<1, 2>>) = {<<>>, <<1>>, <<2>>, <<1, 2>>}"),
        ("SequencesExt", "Interleave(<<1, 2>>, <<3, 4>>) = <<<<1>>, <<3>>, <<2>>, <<4>>>>"),
        ("SequencesExt", "IndexFirstSubSeq(<<2, 1>>, <<1, 2, 1, 2, 1>>) = 2"),
        ("SequencesExt", "ReplaceFirstSubSeq(<<9>>, <<1, 2>>, <<1, 2, 1, 2>>) = <<9, 1, 2>>"),
        ("SequencesExt", "ReplaceAllSubSeqs(<<9>>, <<1, 1>>, <<1, 1, 1, 2, 1, 1>>) = <<9, 1, 2, 9>>"),
        ("SequencesExt", "ReplaceAllSubSeqs(<<9>>, <<>>, <<1, 2>>) = <<9, 1, 9, 2>>"),
        ("SequencesExt", "ReplaceAllSubSeqs(<<9>>, <<3>>, <<1, 2>>) = <<1, 2>>"),
        ("Graphs", f"~ HasCycle({PATH}) /\\ IsDag({PATH})"),
        ("Graphs", "HasCycle([node |-> {1, 2}, edge |-> {<<1, 2>>, <<2, 1>>}])"),
        ("Graphs", f"Descendants({PATH}, 1) = {{2, 3}} /\\ Ancestors({PATH}, 1) = {{}}"),
        ("Graphs", f"Roots({PATH}) = {{1}} /\\ Leaves({PATH}) = {{3}} /\\ OutDegree({PATH}, 3) = 0"),
        ("Graphs", f"IsBipartiteWithPartitions({PATH}, {{2}}, {{1, 3}})"),
        ("Graphs", f"~ IsBipartiteWithPartitions({PATH}, {{1}}, {{2, 3}})"),
        ("UndirectedGraphs", f"IsLoopFreeUndirectedGraph({EDGES})"),
        ("UndirectedGraphs", "Cardinality(UndirectedGraphs({1, 2})) = 8"),
        ("Quorum", "QuorumSystem({1, 2}) = {{{1, 2}}, {{1}, {1, 2}}, {{2}, {1, 2}}}"),
        ("VectorClocks", "IsCausalOrder(<<[a |-> 1], [a |-> 1, b |-> 1]>>, LAMBDA e : e)"),
        ("VectorClocks", "~ IsCausalOrder(<<[a |-> 1, b |-> 1], [a |-> 1]>>, LAMBDA e : e)"),
        ("TLCExt", "AssertEq(1, 1) /\\ TLCNoOp(3) = 3 /\\ PickSuccessor(TRUE)"),
        ("SVG", "PointOnLine([x |-> 0, y |-> 0], [x |-> 8, y |-> 4], 4) = [x |-> 2, y |-> 1]"),
        ("Bags, BagsTheorems", "SeqToBag(<<1, 2, 1>>) = Scaling(1, (1 :> 2) @@ (2 :> 1))"),
    ],
)
def test_values_of_community_modules(module: str, statement: str, tmp_path: Path) -> None:
    assert value(f"{module}, Integers, FiniteSets, Sequences", statement, tmp_path) is True


@pytest.mark.parametrize(
    ("module", "one", "other"),
    [
        ("Json", 'JsonDeserialize("a")', 'JsonDeserialize("b")'),
        ("Json", "ToJson(1)", "ToJson(2)"),
        ("IOUtils", 'IOExec("a")', 'IOExec("b")'),
        ("CSV", 'CSVRecords("a")', 'CSVRecords("b")'),
        ("HTML", 'HTMLText("a", "x")', 'HTMLText("b", "x")'),
        ("TLC", "TLCGet(1)", "TLCGet(2)"),
    ],
)
def test_what_the_world_answers_is_open(module: str, one: str, other: str, tmp_path: Path) -> None:
    assert isinstance(value(module, f"{one} = {other}", tmp_path), Undefined)


def value(modules: str, statement: str, folder: Path) -> bool | Undefined:
    """Whether the statement is true where those modules are extended."""
    text = f"---- MODULE M ----\nEXTENDS {modules}\nTHEOREM Th == {statement}\nOBVIOUS\n====\n"
    (folder / "M.tla").write_text(text, encoding="utf-8")
    program = load_module(folder / "M.tla")
    ((obligation,),) = (t.obligations for t in obligations_of(program.main, program))
    return truth(obligation.goal, Interpretation(definitions=obligation.definitions))
