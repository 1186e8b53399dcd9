"""Two values of which each is one of several are equal under exactly those inputs that choose equal ones."""

from itertools import product

from hypothesis import example, given, settings
from hypothesis import strategies as st

from tlaverify.encodings.finite.circuit import TRUE, Circuit, Lit
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.symbolic import Choice
from tlaverify.models.evaluate.compare import equal
from tlaverify.models.evaluate.values import Model, Undefined, Value, function
from tlaverify.models.evaluate.work import Work

ATOMS = st.one_of(st.integers(0, 1).map(int), st.just("a"), st.sampled_from(["m", "n"]).map(Model))
VALUES: st.SearchStrategy[Value] = st.one_of(
    ATOMS,
    st.lists(ATOMS, max_size=2).map(frozenset),
    ATOMS.map(lambda v: function({"f": v})),
    st.lists(ATOMS, max_size=2).map(lambda items: tuple(items)),
)
CHOICES = st.lists(VALUES, min_size=1, max_size=4, unique=True)


def value_of(lit: Lit, circuit: Circuit, inputs: dict[Lit, bool]) -> bool:
    node = abs(lit)
    parts = circuit.parts(node)
    if node == TRUE:
        holds = True
    elif parts is None:
        holds = inputs[node]
    else:
        holds = all(value_of(part, circuit, inputs) for part in parts)
    return holds == (lit > 0)


@settings(max_examples=150, deadline=None)
@given(CHOICES, CHOICES)
@example([0, Model("m")], ["a", Model("m")])
@example([0, Model("m")], [0, 1, Model("m")])
def test_equal(left: list[Value], right: list[Value]) -> None:
    circuit = Circuit()
    a, b = (dict(zip(values, circuit.one_of(len(values)), strict=True)) for values in (left, right))
    formula = Grounder(circuit, {}, ()).equal(Choice(a), Choice(b))
    for bits in product((False, True), repeat=len(circuit.inputs)):
        inputs = dict(zip(circuit.inputs, bits, strict=True))
        v, w = (next(x for x, lit in c.items() if value_of(lit, circuit, inputs)) for c in (a, b))
        expected = equal(v, w, Work())
        found = value_of(formula.holds, circuit, inputs), value_of(formula.fails, circuit, inputs)
        assert found == ((False, False) if isinstance(expected, Undefined) else (expected, not expected))
