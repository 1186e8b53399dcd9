"""The table of operators: each has a row, a value and an SMT rule, and nothing else has."""

from tlaverify.encodings.rules import RULES
from tlaverify.kernel.operators import OPERATORS, is_formula
from tlaverify.kernel.term import Kind, Level, Num, Symbol, builtin, ref
from tlaverify.models.evaluate.machine import VALUES

NO_VALUE = {"\\cdot", "Infinity"}
"""The steps of a composition are not looked for, and no value is greater than all numbers."""


def test_each_operator_has_a_value() -> None:
    """What is temporal is about behaviours, not about two states."""
    wanted = {o.name for o in OPERATORS.values() if o.level is not Level.TEMPORAL}
    assert wanted - NO_VALUE == VALUES


def test_each_operator_has_a_rule() -> None:
    """Operators of actions are gone before a query is made, but for the prime."""
    wanted = {o.name for o in OPERATORS.values() if o.level is None} | {"'"}
    internal = {name for name in RULES if " " in name}
    assert RULES.keys() - internal == wanted


def test_what_is_a_formula() -> None:
    p, x = ref(Symbol("P", Kind.DEFINED)), Num(1)
    true = builtin("TRUE")
    assert is_formula(builtin("IF", p, true, builtin("'", builtin("=", x, x))))
    assert not is_formula(builtin("IF", p, true, x))
    assert not is_formula(builtin("CASE", p, true))  # where P is FALSE its value is any
    assert not is_formula(p) and is_formula(p, lambda op: op == p.op)
