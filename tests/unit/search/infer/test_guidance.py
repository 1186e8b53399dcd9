"""What keeps the search on its way: symmetry, units, single conjuncts, any order."""

from itertools import permutations, product
from pathlib import Path

import pytest
from named_problems import read_goal, read_problem
from reordering import reordered

from tlaverify.frontends.cli.start import run
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import INDICES
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.states.bounds import StateBounds
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.symmetry import representatives, symmetric_values
from tlaverify.search.infer.clauses.lemma import Lemma, Literal
from tlaverify.search.infer.grammar.from_text import propose_guards
from tlaverify.search.infer.grammar.from_types import TypedSystem, propose_from_types
from tlaverify.search.infer.grammar.units import AbstractTypes
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.sample import Sample

pytestmark = pytest.mark.mostly_slow(7)

TEXT = r"""---- MODULE Logs ----
EXTENDS Naturals, Sequences
CONSTANTS Node, Root
ASSUME Root \in Node
VARIABLES log, term, sent, done
TypeOK == log \in Seq(Nat) /\ term \in [Node -> Nat] /\ sent \in Nat /\ done \in Nat
Init == log = <<>> /\ term = [n \in Node |-> 0] /\ sent = 0 /\ done = 0
Write(a, b, c) == /\ \A n \in Node : term[n] <= term[a] /\ term[n] + 1 >= term[b]
                  /\ log' = Append(log, term[c]) /\ UNCHANGED <<term, sent, done>>
Send == sent < Len(log) /\ sent' = sent + 1 /\ UNCHANGED <<log, term, done>>
Finish == done' = sent /\ UNCHANGED <<log, term, sent>>
Next == (\E a, b, c \in Node : Write(a, b, c)) \/ Send \/ Finish
Sent == sent = 2
Done == done = 2
Early == done > sent
====
"""


@pytest.fixture
def problem(tmp_path: Path) -> Problem:
    (tmp_path / "Logs.tla").write_text(TEXT, encoding="utf-8")
    return read_problem(load_module(tmp_path / "Logs.tla").main, "TypeOK")


def test_each_step_is_symmetric_to_exactly_one_representative(problem: Problem) -> None:
    instance = small_instances(problem.system, 4)[0]
    (others,) = classes = symmetric_values(instance, problem.goal)
    root = instance.constants[problem.system.constants[1]]
    assert len(others) == 3 and root not in others
    renamings = [dict(zip(others, p, strict=True)) for p in permutations(others)]
    orbits = [
        {tuple(names.get(v, v) for v in values.values()) for names in renamings}
        for _, values in representatives(instance, problem.system.actions[0], classes)
    ]
    assert sum(map(len, orbits)) == 4**3
    assert {row for orbit in orbits for row in orbit} == set(product([root, *others], repeat=3))


def test_an_index_is_no_term(problem: Problem) -> None:
    units = AbstractTypes(problem)
    every = list(propose_from_types(TypedSystem(problem.system, problem.typing.types)))
    mixed = [show(f.term) for f in every if not units.agree(f)]
    assert mixed and all("term" in text and ("sent" in text or "done" in text) for text in mixed)
    indexed = [show(f.term) for f in units.mark_indices(every) if INDICES in [b.domain for b in f.parameters]]
    assert "done = 0" in indexed and not any("term" in text for text in indexed)


def test_each_conjunct_under_a_quantifier_is_an_atom(problem: Problem) -> None:
    found = [show(f.term) for f in propose_guards(TypedSystem(problem.system, problem.typing.types))]
    assert r"\A n \in Node : term[n] <= term[a]" in found
    assert not any("/\\" in text for text in found)


def test_a_further_state_refutes_a_lemma_that_is_true_by_chance(problem: Problem) -> None:
    instance, bounds = small_instances(problem.system, 2)[0], StateBounds((0, 1, 2), 3, 1)
    states = [s for s in instance.explore(100, bounds).states if not s[3]]
    sample = Sample(instance, states, False, bounds)
    terms = (read_goal(problem.system.module, name).term for name in ("Sent", "Done", "Early"))
    atoms = [Atom(i, term, (), (), 0) for i, term in enumerate(terms)]
    sample.extend(atoms)
    chance, true = (Lemma((), (), [Literal(a, (), True) for a in (atoms[0], other)]) for other in atoms[1:])
    assert chance.holds_in(sample)
    sample.add(*(s for s in instance.explore(1_000, bounds).states if s[3]))
    assert not chance.holds_in(sample) and true.holds_in(sample)


@pytest.mark.parametrize("seed", range(3))
def test_the_order_of_the_text_does_not_matter(seed: int, tmp_path: Path) -> None:
    text = (Path(__file__).parents[4] / "specs/protocols/TwoPhaseRecovery.tla").read_text(encoding="utf-8")
    other = tmp_path / "TwoPhaseRecovery.tla"
    other.write_text(reordered(text, seed), encoding="utf-8")
    assert len({text, reordered(text, seed), reordered(text, seed + 1)}) == 3
    assert run(["infer", str(other), "--property", "Agreement", "--jobs", "1"]) == 0
