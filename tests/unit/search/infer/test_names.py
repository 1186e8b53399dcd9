"""What lemmas are called: after what they say, in the module's words."""

from collections.abc import Sequence
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.term import Bind, Symbol, Term
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.scope import Defined
from tlaverify.search.infer.clauses.lemma import Guard, Lemma, Literal
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.shortening.names import name_lemma
from tlaverify.search.shortening.simplify import simplify_lemma

MODULE = r"""---- MODULE M ----
EXTENDS Naturals
CONSTANTS Node, Value, Quorum, Nil
VARIABLES pc, votes, decision, ticket, next, msgs, table
InCs == \A n \in Node : pc[n] = "critical"
Waits == \A n \in Node : pc[n] = "waiting"
AtA2 == \A n \in Node : pc[n] = "a2"
Voted == \A n \in Node, v \in Value : <<n, v>> \in votes
Decided == \A v \in Value : v \in decision
Chosen == \A v \in Value : \E Q \in Quorum : \A n \in Q : <<n, v>> \in votes
Behind == \A n \in Node : ticket[n] <= next
Sent == \A n \in Node : [type |-> "Commit", by |-> n] \in msgs
Unset == \A n \in Node : table[n] = Nil
====
"""


@pytest.fixture(scope="module")
def atoms(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Atom]:
    """The bodies of the module's definitions, with their first variables as parameters."""
    path = tmp_path_factory.mktemp("names") / "M.tla"
    path.write_text(MODULE, encoding="utf-8")
    out = {}
    for name, entry in load_module(Path(path)).main.exports.items():
        if isinstance(entry, Defined) and isinstance(entry.definition.body, Bind):
            bounds, body = open_bind(entry.definition.body)
            sorts = tuple(b.domain for b in bounds if b.domain is not None)
            symbols: tuple[Symbol, ...] = tuple(b.symbol for b in bounds)
            out[name] = Atom(len(out), body, symbols, sorts, 0)
    return out


def lemma(
    atoms: dict[str, Atom], given: list[str], shown: list[str], guards: list[Guard] | None = None
) -> Lemma:
    """With variables of its own for each literal."""
    sorts: list[Term] = []
    literals = []
    for name in (*given, *shown):
        atom = atoms[name]
        places = tuple(range(len(sorts), len(sorts) + len(atom.sorts)))
        sorts += atom.sorts
        literals.append(Literal(atom, places, len(literals) < len(given)))
    return Lemma(sorts, guards or [], literals)


def name_all(lemmas: list[Lemma], taken: Sequence[str]) -> dict[Lemma, str]:
    names: dict[Lemma, str] = {}
    for one in lemmas:
        names[one] = name_lemma(simplify_lemma(state_lemma(one)), [*taken, *names.values()])
    return names


@pytest.mark.parametrize(
    ("given_", "shown", "expected"),
    [
        (["InCs", "Waits"], [], "CriticalImpliesNotWaiting"),
        (["Decided"], ["Chosen"], "DecisionImpliesQuorum"),
        (["Decided"], ["Voted"], "DecisionImpliesVotes"),
        ([], ["Behind"], "TicketAtMostNext"),
        (["Sent"], ["InCs"], "CommitImpliesCritical"),
        ([], ["Unset", "Voted"], "TableNilOrVotes"),
        (["AtA2"], ["AtA2"], "AtA2PcInv"),
    ],
)
def test_a_name_tells_what_the_lemma_says(
    given_: list[str], shown: list[str], expected: str, atoms: dict[str, Atom]
) -> None:
    one = lemma(atoms, given_, shown)
    assert name_all([one], ()) == {one: expected}


def test_uniqueness_is_named(atoms: dict[str, Atom]) -> None:
    one = lemma(atoms, ["Decided", "Decided"], [], [Guard("#", 0, 1)])
    assert name_all([one], ()) == {one: "UniqueDecision"}


@settings(deadline=None, max_examples=40)
@given(data=st.data())
def test_names_are_free_and_differ(data: st.DataObject, atoms: dict[str, Atom]) -> None:
    names = st.lists(st.sampled_from(sorted(atoms)), max_size=2)
    parts = data.draw(st.lists(st.tuples(names, names).filter(any), min_size=1, max_size=6))
    lemmas = list(dict.fromkeys(lemma(atoms, given_, shown) for given_, shown in parts))
    first = list(name_all(lemmas, ()).values())
    again = list(name_all(lemmas, first).values())
    for found in (first, again):
        assert len(set(found)) == len(lemmas)
        assert all(name.isidentifier() and name.isascii() for name in found)
    assert not set(first) & set(again), "none is taken that the module has"
