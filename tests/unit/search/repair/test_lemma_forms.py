"""The form and the name that a lemma gets in a written proof."""

from pathlib import Path

import pytest

from tlaverify.induction.graph.outline import nest_quantifiers
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.scope import Defined
from tlaverify.search.shortening.consequences import add_guard, find_common_guard
from tlaverify.search.shortening.names import suggest_titles
from tlaverify.search.shortening.simplify import simplify_lemma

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
    formula = nest_quantifiers(simplify_lemma(lemma.definition.body, [types.definition.body]))
    assert (show(formula, ONE_LINE), suggest_titles(formula)[0]) == (written, name)


@pytest.mark.parametrize(
    ("found", "written"),
    [
        (r"\A n \in Node : 0 < sent => term[n] < sent", r'\A n \in Node : pc[n] = "busy" => term[n] < sent'),
        (
            r"0 < sent => \E n \in Node : term[n] = 1",
            r'0 < sent => (\E n \in Node : pc[n] = "busy" /\ term[n] = 1)',
        ),
        (r"\A n \in Node : sent <= term[n] => sent = 0", r'\A n \in Node : pc[n] = "busy" => term[n] < sent'),
        (
            r'\A m, n \in Node : pc[m] = "done" => term[n] < 3 + sent',
            r'\A n \in Node : pc[n] = "busy" => term[n] < 3 + sent',
        ),
        (r"\A n \in Node : n \in votes => term[n] < sent", None),
        (r"\A n \in Node : term[n] < sent", None),
    ],
)
def test_a_lemma_gets_the_guard_of_the_others(found: str, written: str | None, tmp_path: Path) -> None:
    others = r'(\A a \in Node : pc[a] = "busy" => 0 < sent) /\ (\A b \in Node : pc[b] = "busy" => b \in log)'
    (path := tmp_path / "M.tla").write_text(MODULE % rf"({found}) /\ {others}", encoding="utf-8")
    defined = load_module(path).main.exports["Found"]
    assert isinstance(defined, Defined)
    lemmas = [*conjuncts(defined.definition.body)]
    assert find_common_guard(lemmas[:2]) is None
    common = find_common_guard(lemmas)
    assert common is not None
    formula = add_guard(lemmas[0], *common)
    assert (formula and show(formula, ONE_LINE)) == written
