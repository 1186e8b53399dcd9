"""For any inputs of the circuit, a term about bags has the value that the evaluator computes."""

from pathlib import Path
from random import Random

import pytest

from tlaverify.encodings.finite.circuit import Assignment, Circuit
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.symbolic import ListedFunction, decode
from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.values import Undefined

TERMS = [
    "f (+) g",
    "(f (+) SetToBag({m})) (-) g",
    "f (-) f",
    r"f \sqsubseteq g",
    "(m :> 2) @@ f",
    "[f EXCEPT ![m] = 7]",
    "f[m]",
    "f = g",
    "f = <<>>",
    "f = (m :> 1)",
    "f (+) g = g (+) f",
    r"IF m \in DOMAIN f THEN f ELSE IF m.n = 0 THEN g ELSE EmptyBag",
    "IsABag(f)",
    "BagCardinality(f (+) g)",
    r"Cardinality(DOMAIN f \cup DOMAIN g)",
    r"f \in [DOMAIN g -> Nat]",
    r"f \in UNION {[D -> {1}] : D \in SUBSET [n : {0}]}",
    r"[i \in {k.n + 1 : k \in DOMAIN f} |-> 0] \in Seq(Nat)",
    r"Len([i \in {k.n + 1 : k \in DOMAIN f} |-> 0])",
    r"{f, g}",
]
MODULE = r"""---- MODULE M ----
EXTENDS Naturals, Bags, FiniteSets, Sequences
VARIABLES f, g, m
Msg == [n : Nat] \cup [n : Nat, ok : BOOLEAN]
THEOREM Msg
THEOREM UNION {[D -> Nat] : D \in SUBSET Msg}
"""


@pytest.mark.parametrize("numbers", [None, range(2)])
@pytest.mark.parametrize("precision", [Precision.INTEGERS, Precision.EXACT])
def test_terms(tmp_path: Path, precision: Precision, numbers: range | None) -> None:
    path = tmp_path / "M.tla"
    path.write_text(MODULE + "".join(f"THEOREM {term}\n" for term in TERMS) + "====\n", encoding="utf-8")
    module = load_module(path).main
    messages, bags, *terms = (theorem.statement for theorem in module.theorems)
    circuit = Circuit()
    grounder = Grounder(circuit, module.definitions, range(-1, 4), precision=precision)
    grounder.limits = Limits(numbers=numbers)
    grounder.work.apart = True
    types = {"f": bags, "g": bags, "m": messages}
    state = {
        variable: pick_element(grounder, grounder.value(types[variable.name], {}, grounder.nowhere))
        for variable in module.scope.declared
    }
    assert any(isinstance(value, ListedFunction) for value in state.values()) and grounder.cuts
    values = [grounder.value(term, {}, SymbolicFrame(state, None)) for term in terms]
    random = Random(0)
    compared = set()
    for _ in range(60):
        true = {lit for lit in circuit.inputs if random.random() < 0.5}
        model = Assignment(circuit, true, {node: random.randrange(2) for node in circuit.integer_inputs})
        concrete = {variable: decode(value, model) for variable, value in state.items()}
        meaning = Interpretation({}, concrete, definitions=module.definitions, apart=True)
        for text, term, value in zip(TERMS, terms, values, strict=True):
            if not isinstance(expected := evaluate(term, meaning), Undefined):
                assert decode(value, model) == expected, (text, concrete)
                compared.add(text)
    assert compared == set(TERMS)
