"""A transition system with the constants' values in a TLC configuration.

These values are examples: they suggest which instances to search.  No proof depends on them.
"""

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any

from msgspec import field

from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.structs import list_fields
from tlaverify.kernel.term import Kind, Num, Str, Symbol, Term, builtin, ref
from tlaverify.models.evaluate.values import ORDER, Boolean, Function, Model, Value, to_text
from tlaverify.models.systems.system import TransitionSystem


class SystemWithExamples(TransitionSystem, frozen=True, eq=False, dict=True):
    """A system with examples for its constants.

    examples   values of declared constants.
    computed   the bodies of definitions that the configuration assigns to constants, as in ``Edge <-
               MCEdge``.  Their values can change with those of other constants.
    operators  the definitions of the constant operators.
    atoms      values of other constants that these definitions mention.
    names      strings and model values in the order in which TLC meets them.
    """

    examples: Mapping[Symbol, Value] = field(default_factory=dict)
    computed: Mapping[Symbol, Term] = field(default_factory=dict)
    operators: Definitions = field(default_factory=dict)
    atoms: Mapping[Symbol, Value] = field(default_factory=dict)
    names: tuple[str, ...] = ()

    @cached_property
    def definitions(self) -> Definitions:
        """The module's definitions, and those of constant operators."""
        return {**self.module.definitions, **self.operators} if self.operators else self.module.definitions


def with_examples(system: TransitionSystem, **known: Any) -> SystemWithExamples:
    """Add examples to a system; ``known`` are attributes of ``SystemWithExamples``."""
    own = {name: getattr(system, name) for name in list_fields(system)}
    return SystemWithExamples(**{**own, **known})


def operator_by_cases(
    symbol: Symbol, cases: Iterable[tuple[tuple[Value, ...], Value]], atoms: dict[Value, Symbol]
) -> Definition:
    """Define an operator by a CASE from lines such as ``Cost("a") = 3`` and ``Cost("b") = 4``.

    atoms  the constants for model values; undeclared ones are added to it.
    """
    params = tuple(placeholder(f"p{i}") for i in range(1, symbol.arity + 1))
    parts: list[Term] = []
    for arguments, value in cases:
        equal = [
            builtin("=", ref(p), term_of_value(a, atoms)) for p, a in zip(params, arguments, strict=True)
        ]
        parts += [equal[0] if len(equal) == 1 else builtin("/\\", *equal), term_of_value(value, atoms)]
    return Definition(symbol, params, builtin("CASE", *parts))


def term_of_value(value: Value, atoms: dict[Value, Symbol]) -> Term:
    """The term for a value that consists of scalars, sets, tuples and records; ValueError for any other.

    atoms  the constants for model values; undeclared ones are added to it.
    """
    match value:
        case int():
            return Num(value)
        case str():
            return Str(value)
        case Boolean():
            return builtin("TRUE" if value.value else "FALSE")
        case frozenset():
            return builtin("{}", *(term_of_value(e, atoms) for e in ORDER.sorted(value)))
        case tuple():
            return builtin("<<>>", *(term_of_value(e, atoms) for e in value))
        case Function() if all(isinstance(key, str) for key in value):
            parts = (part for key in ORDER.sorted(frozenset(value)) for part in (key, value[key]))
            return builtin("REC", *(term_of_value(part, atoms) for part in parts))
        case Model():
            return ref(atoms.setdefault(value, Symbol(value.name, Kind.CONSTANT)))
    raise ValueError(f"no term for {to_text(value)}")
