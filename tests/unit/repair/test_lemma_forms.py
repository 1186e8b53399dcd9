"""The form and the name that a lemma gets in a written proof."""

from __future__ import annotations

from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.scope import Defined
from tlaverify.search.infer.clauses.simplify import simplified
from tlaverify.search.repair.polish.nesting import nested
from tlaverify.search.repair.polish.titles import lemma_titles

MODULE = r"""---- MODULE M ----
EXTENDS Naturals, Sequences
CONSTANTS Node
VARIABLES pc, term, sent, votes, log
Types == pc \in [Node -> {"idle", "busy"}]
Found == %s
====
"""


@pytest.mark.parametrize(
    ("found", "written", "name"),
    [
        (
            r"\A n \in Node, i \in Nat : [by |-> n, round |-> i] \in sent => ~(term[n] < i)",
            r"\A m \in sent : m.round <= term[m.by]",
            "SentRoundAtMostTerm",
        ),
        (
            r'\A n \in Node : log[n] = <<>> => pc[n] = "idle"',
            r'\A n \in Node : pc[n] = "busy" => log[n] # <<>>',
            "BusyImpliesLogNotEmpty",
        ),
        (
            r"\A a, b \in Node : term[a] <= term[b] /\ term[b] <= term[a] => a = b",
            r"\A a, b \in Node : term[a] = term[b] => a = b",
            "UniqueTerm",
        ),
        (
            r"\A i, j \in 1..Len(log) : i < j => log[i] <= log[j]",
            r"\A i \in 1..Len(log) : \A j \in 1..Len(log) : i < j => log[i] <= log[j]",
            "LogInOrder",
        ),
        (
            r"\A a, b, c \in Node : <<a, b>> \in votes /\ <<a, c>> \in votes => b = c",
            r"\A a, b \in Node : \A c \in Node : <<a, b>> \in votes /\ <<a, c>> \in votes => b = c",
            "UniqueVotes",
        ),
    ],
)
def test_a_lemma_is_written_for_people_and_for_tlapm(
    found: str, written: str, name: str, tmp_path: Path
) -> None:
    (path := tmp_path / "M.tla").write_text(MODULE % found, encoding="utf-8")
    exports = load_module(path).main.exports
    types, lemma = exports["Types"], exports["Found"]
    assert isinstance(types, Defined) and isinstance(lemma, Defined)
    formula = nested(simplified(lemma.definition.body, [types.definition.body]))
    assert (show(formula, ONE_LINE), lemma_titles(formula)[0]) == (written, name)
