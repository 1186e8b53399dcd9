r"""Atoms about the ends of queues.  Each includes the condition under which it has a value.

q # <<>> /\ Head(q).id = a
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.search.infer.grammar.from_types import describe_part

_MAX_EXCEPTIONS: Final = 2
"""With more values such as None, a membership is shorter than the inequalities."""


def propose_queue_ends(structure: TypeStructure, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    """For each sequence: whether it is empty, and atoms about its first and its last element."""
    for queue, type_ in structure.list_state_parts(types):
        if not is_builtin(sequences := structure.unfold(type_), "Seq"):
            continue
        elements = sequences.args[0]
        empty = builtin("=", queue.term, builtin("<<>>"))
        yield Template(empty, queue.parameters)
        for end in (builtin("Head", queue.term), builtin("APPLY", queue.term, builtin("Len", queue.term))):
            yield from _describe_value(
                structure, Template(end, queue.parameters), elements, (builtin("~", empty),)
            )


def _describe_value(
    structure: TypeStructure, value: Template, type_: Term, given: tuple[Term, ...]
) -> Iterator[Template]:
    """Atoms about a value, for each alternative of its type. ``given`` says that the value exists."""
    alternatives = list(structure.list_alternatives(type_))
    single = [a.args[0] for a in alternatives if is_builtin(a, "{}")]
    for alternative in alternatives:
        conditions = given
        if len(alternatives) > 1 and not is_builtin(alternative, "{}"):
            others = tuple(builtin("~", builtin("=", value.term, x)) for x in single)
            alone = len(single) == len(alternatives) - 1 <= _MAX_EXCEPTIONS
            conditions += others if alone else (builtin("\\in", value.term, alternative),)
            yield Template(conjunction(conditions), value.parameters)
        for part, own in structure.list_parts(value.term, alternative, value.parameters):
            for formula in describe_part(structure, part, own):
                yield Template(conjunction([*conditions, formula.term]), formula.parameters)
