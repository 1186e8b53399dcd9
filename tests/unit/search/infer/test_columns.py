"""Where atoms hold is found for all states at once, and is what their formula says of each."""

from pathlib import Path

from named_problems import read_problem

from tlaverify.kernel.term import Bind, Binder, Bound, Kind, Num, Symbol, Term, builtin, ref
from tlaverify.language.semantics.load import load_module
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.columns import Columns
from tlaverify.search.infer.samples.sample import Sample

MODULE = r"""---- MODULE M ----
CONSTANTS Node, Quorum, Value
ASSUME Quorum \subseteq SUBSET Node /\ \A Q, R \in Quorum : Q \cap R # {}
VARIABLES up, votes
TypeOK == up \in [Node -> BOOLEAN] /\ votes \subseteq Node \X Value
Init == up = [n \in Node |-> TRUE] /\ votes = {}
Vote(n, v) == up[n] /\ votes' = votes \cup {<<n, v>>} /\ up' = [up EXCEPT ![n] = FALSE]
Next == \E n \in Node, v \in Value : Vote(n, v)
Spec == Init /\ [][Next]_<<up, votes>>
Chosen(v) == \E Q \in Quorum : \A n \in Q : <<n, v>> \in votes
Single == \A v, w \in Value : Chosen(v) /\ Chosen(w) => v = w
====
"""


def test_atoms_hold_where_their_formula_does(tmp_path: Path) -> None:
    (tmp_path / "M.tla").write_text(MODULE, encoding="utf-8")
    synthesis = Synthesis(read_problem(load_module(tmp_path / "M.tla").main, "Single"), STRATEGIES["general"])
    while synthesis.state.grammar.extend():
        pass
    sample = synthesis.oracles[0].sample
    assert {atom.tier for atom, _ in sample.ground} >= {0, 1, 2, 3}
    tests = {a: sample.instance.predicate(a.term, a.parameters) for a in synthesis.state.grammar.table.atoms}
    for number, state in enumerate(sample.states):
        assert sample.compute_row(state) == sample.rows[number]
        for bit, (atom, elements) in enumerate(sample.ground):
            expected = bool(tests[atom](state, *elements))
            assert expected == bool(sample.columns[bit] >> number & 1), (atom.term, elements, state)
            assert expected == bool(sample.rows[number] >> bit & 1)


def test_a_condition_guards_what_has_no_value_without_it(tmp_path: Path) -> None:
    module = r"""---- MODULE Queue ----
EXTENDS Naturals, Sequences
VARIABLE queue
Init == queue = <<>>
Next == Len(queue) < 2 /\ \E n \in {0, 1} : queue' = Append(queue, n)
Spec == Init /\ [][Next]_queue
TypeOK == queue \in Seq(Nat)
Short == Len(queue) < 3
====
"""
    (tmp_path / "Queue.tla").write_text(module, encoding="utf-8")
    synthesis = Synthesis(
        read_problem(load_module(tmp_path / "Queue.tla").main, "Short"), STRATEGIES["general"]
    )
    sample = synthesis.oracles[0].sample
    columns = Columns(sample.instance, sample.states, sample.list_elements)
    index = Bound(Symbol("i", Kind.BOUND), builtin("..", Num(1), Num(3)))
    valid = builtin("\\in", ref(index.symbol), builtin("..", Num(1), builtin("Len", _variable(sample))))
    first = builtin("=", builtin("APPLY", _variable(sample), ref(index.symbol)), Num(1))
    for binder, joined in ((Binder.EXISTS, "/\\"), (Binder.FORALL, "=>")):
        formula = Bind(binder, (index,), builtin(joined, valid, first))
        (column,) = columns.compute(Atom(0, formula, (), (), 0))
        found = [bool(column >> n & 1) for n in range(len(sample.states))]
        test = any if binder is Binder.EXISTS else all
        assert found == [test(n == 1 for n in queue) for (queue,) in sample.states]
        assert set(found) == {True, False}


def _variable(sample: Sample) -> Term:
    return ref(sample.instance.system.variables[0])


def test_a_quantifier_may_range_over_a_set_in_the_state(tmp_path: Path) -> None:
    more = r"""Some == \E m \in votes : \A k \in votes : up[k[1]] \/ k[2] = m[2]
All == \A m \in votes : \E k \in votes : k # m
===="""
    (tmp_path / "M.tla").write_text(MODULE.replace("====", more), encoding="utf-8")
    problem = read_problem(load_module(tmp_path / "M.tla").main, "Single")
    sample = Synthesis(problem, STRATEGIES["general"]).oracles[0].sample
    columns = Columns(sample.instance, sample.states, sample.list_elements)
    for symbol in (s for s in problem.system.own if s.name in ("Some", "All")):
        formula = problem.system.definitions[symbol].body
        (column,) = columns.compute(Atom(0, formula, (), (), 0))
        found = [bool(column >> n & 1) for n in range(len(sample.states))]
        assert found == [bool(sample.instance.predicate(formula, ())(state)) for state in sample.states]
        assert set(found) == {True, False}
