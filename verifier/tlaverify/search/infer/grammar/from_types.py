r"""Atoms from the types of the variables.

<<a, b>> \in votes,  ticket[a] <= ticket[b],  i \in 1 .. Len(queue) /\ queue[i] = d
"""

from collections.abc import Iterator, Mapping
from itertools import combinations_with_replacement, product, starmap
from typing import Final

from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Num, Symbol, Term, builtin, is_builtin
from tlaverify.models.systems.system import TransitionSystem

_NATURAL: Final = builtin("Nat")


class TypedSystem(TypeStructure):
    """A system with a type for each variable.  ``parts`` are the parts of its states, with their types."""

    def __init__(self, system: TransitionSystem, types: Mapping[Symbol, Term]) -> None:
        super().__init__(system.definitions)
        self.system, self.types, self.parts = system, types, self.list_state_parts(types)

    def select_parts(self, operator: str) -> list[tuple[Template, Term]]:
        """The parts whose types begin with this operator: SUBSET for sets, Seq for sequences."""
        return [(part, own) for part, own in self.parts if is_builtin(self.unfold(own), operator)]

    def compare(self, one: Template, two: Template, *relations: str) -> Iterator[Template]:
        """Relate two terms by ``=``, ``<=`` or ``>=``.  The second gets parameters of its own."""
        other, bounds = self.rename_apart(two.term, two.parameters)
        for name in relations:
            term = builtin("<=", other, one.term) if name == ">=" else builtin(name, one.term, other)
            yield Template(term, (*one.parameters, *bounds))


def propose_from_types(typed: TypedSystem) -> Iterator[Template]:
    r"""Atoms such as ``<<a, b>> \in votes``, ``owner[a] = b`` and ``ticket[a] <= ticket[b]``."""
    for part, own in typed.parts:
        yield from describe_part(typed, part, own)
    numbers = [part for part, own in typed.parts if typed.is_number(typed.unfold(own))]
    for (i, one), (j, two) in product(enumerate(numbers), repeat=2):
        if i != j or one.parameters:
            yield from typed.compare(one, two, *(("<=", "=") if i <= j else ("<=",)))


def propose_equal_sets(typed: TypedSystem) -> Iterator[Template]:
    """Equations between parts of the state that are sets of one type: ``config[a] = config[b]``."""
    for (one, own), (two, other) in combinations_with_replacement(typed.select_parts("SUBSET"), 2):
        if own == other:
            yield from typed.compare(one, two, "=")


def describe_part(typed: TypedSystem, part: Template, type_: Term) -> Iterator[Template]:
    r"""Atoms about a part of the state.

    For a function whose domain differs between states, they are ``m \in DOMAIN bag`` and
    ``m \in DOMAIN bag /\ bag[m] = n``, which have a value in each state.
    """
    found = typed.unfold(type_)
    if is_builtin(found, "BOOLEAN"):
        yield part
    elif is_builtin(found, "SUBSET"):
        for member, bounds in typed.list_members(found.args[0]):
            yield Template(builtin("\\in", member, part.term), (*part.parameters, *bounds))
    elif (partial := typed.match_partial(found)) is not None:
        keys, values = partial
        for argument, bounds in typed.list_members(keys):
            inside = builtin("\\in", argument, builtin("DOMAIN", part.term))
            given = (*part.parameters, *bounds)
            yield Template(inside, given)
            for inner, own in typed.list_parts(builtin("APPLY", part.term, argument), values, given):
                for formula in describe_part(typed, inner, own):
                    yield Template(builtin("/\\", inside, formula.term), formula.parameters)
    else:
        for member, bounds in typed.list_members(type_):
            orders = ("<=", ">=") if bounds and typed.is_number(found) else ()
            yield from typed.compare(part, Template(member, bounds), "=", *orders)


def propose_from_sequences(typed: TypedSystem, indices: Term = _NATURAL) -> Iterator[Template]:
    """For each sequence in the state: formulas about its indices, and comparisons of its elements.

    indices  the set that parameters for indices range over.

    A formula about an element includes the condition that its index is valid.
    """
    for sequence, own in typed.select_parts("Seq"):
        index, at = typed.make_variable(indices)
        bounds, given = (*sequence.parameters, *at), _state_valid(index, sequence.term)
        yield Template(given, bounds)
        element, (elements,) = builtin("APPLY", sequence.term, index), children(typed.unfold(own))
        inside = list(typed.list_parts(element, elements, bounds))
        for whole, type_ in dict.fromkeys((*inside, (Template(element, bounds), elements))):
            for comparison in _list_comparisons(typed, whole, type_):
                yield Template(builtin("/\\", given, comparison.term), comparison.parameters)


def propose_common_elements(typed: TypedSystem, indices: Term) -> Iterator[Template]:
    """For two sequences of the same type: whether they have the same element at an index."""
    for (one, type_), (two, other_type) in combinations_with_replacement(typed.select_parts("Seq"), 2):
        if type_ == other_type and (one is not two or one.parameters):
            other, bounds = typed.rename_apart(two.term, two.parameters)
            index, at = typed.make_variable(indices)
            given = _state_valid(index, one.term), _state_valid(index, other)
            same = builtin("=", builtin("APPLY", one.term, index), builtin("APPLY", other, index))
            yield Template(builtin("/\\", *given, same), (*one.parameters, *bounds, *at))


def _state_valid(index: Term, sequence: Term) -> Term:
    return builtin("\\in", index, builtin("..", Num(1), builtin("Len", sequence)))


def _list_comparisons(typed: TypedSystem, value: Template, type_: Term) -> Iterator[Template]:
    """Compare a value with the elements of its type, and with the state's parts of that type."""
    orders = ("<=", ">=") if typed.is_number(type_) else ()
    for other in (*starmap(Template, typed.list_members(type_)), *(p for p, t in typed.parts if t == type_)):
        yield from typed.compare(value, other, "=", *orders)
