r"""Formulas about the elements of sequences: ``i \in 1 .. Len(queue) /\ queue[i] = d``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.term import Num, Symbol, Term, builtin, is_builtin
from tlaverify.models.systems.system import TransitionSystem

_NATURAL: Final = builtin("Nat")


def propose_from_sequences(
    system: TransitionSystem, types: Mapping[Symbol, Term], indices: Term = _NATURAL
) -> Iterator[Template]:
    """For each sequence in the state: formulas about its indices, and comparisons of its elements.

    indices  the set that parameters for indices range over.

    A formula about an element includes the condition that its index is valid.
    """
    structure = TypeStructure(system.definitions)
    parts = structure.list_state_parts(types)
    for sequence, own in parts:
        found = structure.unfold(own)
        if not is_builtin(found, "Seq"):
            continue
        index, at = structure.make_variable(indices)
        bounds = (*sequence.parameters, *at)
        given = builtin("\\in", index, builtin("..", Num(1), builtin("Len", sequence.term)))
        yield Template(given, bounds)
        element = builtin("APPLY", sequence.term, index)
        inside = list(structure.list_parts(element, found.args[0], bounds))
        for whole, type_ in dict.fromkeys((*inside, (Template(element, bounds), found.args[0]))):
            for comparison in _list_comparisons(structure, whole, type_, parts):
                yield Template(builtin("/\\", given, comparison.term), comparison.parameters)


def propose_common_elements(
    system: TransitionSystem, types: Mapping[Symbol, Term], indices: Term
) -> Iterator[Template]:
    """For two sequences of the same type: whether they have the same element at an index."""
    structure = TypeStructure(system.definitions)
    parts = structure.list_state_parts(types)
    sequences = [(part, own) for part, own in parts if is_builtin(structure.unfold(own), "Seq")]
    for i, (one, type_) in enumerate(sequences):
        for j, (two, other_type) in enumerate(sequences):
            if type_ != other_type or j < i or (i == j and not one.parameters):
                continue
            other, bounds = structure.rename_apart(two.term, two.parameters)
            index, at = structure.make_variable(indices)
            both = (one.term, other)
            given = (builtin("\\in", index, builtin("..", Num(1), builtin("Len", s))) for s in both)
            same = builtin("=", *(builtin("APPLY", s, index) for s in both))
            yield Template(builtin("/\\", *given, same), (*one.parameters, *bounds, *at))


def _list_comparisons(
    structure: TypeStructure, value: Template, type_: Term, parts: Sequence[tuple[Template, Term]]
) -> Iterator[Template]:
    """Compare a value with the elements of its type, and with the state's parts of that type."""
    number = structure.is_number(type_)
    others = [structure.rename_apart(p.term, p.parameters) for p, t in parts if t == type_]
    for other, bounds in (*structure.list_members(type_), *others):
        yield Template(builtin("=", value.term, other), (*value.parameters, *bounds))
        if number:
            yield Template(builtin("<=", value.term, other), (*value.parameters, *bounds))
            yield Template(builtin("<=", other, value.term), (*value.parameters, *bounds))
