r"""Atoms about the values inside queues, sets of records and optional records.

    q # <<>> /\ Head(q).id = a
    \E m \in msgs : m.type = "ack" /\ m.from = a
    lease # None /\ lease.owner = a

Each atom includes the condition under which it has a value.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import combinations
from typing import Final

from tlaverify.kernel.binders import exists, placeholder
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.search.infer.grammar.from_types import describe_part
from tlaverify.search.infer.problem.atoms import Template
from tlaverify.search.infer.problem.type_structure import TypeStructure

_MAX_FIELDS: Final = 2
"""The number of fields, apart from tags, in an atom about some element.

Each field adds a parameter, which multiplies the ground instances.
"""


def propose_optional_values(structure: TypeStructure, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    r"""Atoms about the parts of the state whose type is a union, such as ``Lease \cup {None}``."""
    for part, type_ in structure.list_state_parts(types):
        if is_builtin(structure.unfold(type_), "\\cup"):
            yield from _describe_value(structure, part, type_, ())


def propose_queue_ends(structure: TypeStructure, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    """For each sequence: whether it is empty, and atoms about its first and its last element."""
    for queue, elements in _list_containers(structure, types, "Seq"):
        empty = builtin("=", queue.term, builtin("<<>>"))
        yield Template(empty, queue.parameters)
        for end in (builtin("Head", queue.term), builtin("APPLY", queue.term, builtin("Len", queue.term))):
            yield from _describe_value(
                structure, Template(end, queue.parameters), elements, (builtin("~", empty),)
            )


def propose_projections(structure: TypeStructure, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    """For each set or sequence of records: whether it has an element with given values in a few fields."""
    member, index = placeholder("m"), placeholder("i")
    for whole, elements in _list_containers(structure, types, "SUBSET"):
        yield from _project(
            structure,
            whole,
            bound=Bound(member, whole.term),
            element=ref(member),
            type_=elements,
            min_fields=3,
        )
    for queue, elements in _list_containers(structure, types, "Seq"):
        indices = Bound(index, builtin("..", Num(1), builtin("Len", queue.term)))
        yield from _project(
            structure,
            whole=queue,
            bound=indices,
            element=builtin("APPLY", queue.term, ref(index)),
            type_=elements,
            min_fields=1,
        )


def _list_containers(
    structure: TypeStructure, types: Mapping[Symbol, Term], kind: str
) -> Iterator[tuple[Template, Term]]:
    """The parts of the state that are sets or sequences, each with the type of its elements."""
    for part, type_ in structure.list_state_parts(types):
        if is_builtin(found := structure.unfold(type_), kind):
            yield part, found.args[0]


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
            alone = len(single) == len(alternatives) - 1 <= _MAX_FIELDS
            conditions += others if alone else (builtin("\\in", value.term, alternative),)
            yield Template(conjunction(conditions), value.parameters)
        for part, own in structure.list_parts(value.term, alternative, value.parameters):
            for formula in describe_part(structure, part, own):
                yield Template(conjunction([*conditions, formula.term]), formula.parameters)


def _project(
    structure: TypeStructure, whole: Template, bound: Bound, element: Term, type_: Term, min_fields: int
) -> Iterator[Template]:
    for alternative in structure.list_alternatives(type_):
        tags: list[Term] = []
        fields: list[tuple[Term, tuple[Bound, ...]]] = []
        for part, own in structure.list_parts(element, alternative):
            found = structure.unfold(own)
            if isinstance(found, Apply) and is_builtin(found, "{}") and len(found.args) == 1:
                tags.append(builtin("=", part.term, found.args[0]))
            elif not part.parameters and not is_builtin(found, "Seq"):
                value, parameters = structure.make_variable(own)
                fields.append((builtin("=", part.term, value), parameters))
        if len(fields) < min_fields:
            continue
        for size in range(0 if tags else 1, _MAX_FIELDS + 1):
            for chosen in combinations(fields, size):
                body = conjunction([*tags, *(equation for equation, _ in chosen)])
                yield Template(
                    exists([bound], body), (*whole.parameters, *(b for _, own in chosen for b in own))
                )
