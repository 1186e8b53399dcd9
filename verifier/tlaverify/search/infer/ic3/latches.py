"""A state as latches: one for each possible element of a set, and for each possible value."""

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise, product
from math import prod
from typing import Final

from msgspec import Struct, field

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Circuit, Lit
from tlaverify.encodings.finite.construct import construct
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.sequences import make_sequence
from tlaverify.encodings.finite.symbolic import (
    Choice,
    Symbolic,
    SymbolicFunction,
    SymbolicSet,
    TooLarge,
    or_undefined,
)
from tlaverify.kernel.binders import free_variables
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.values import Value
from tlaverify.search.infer.ic3.layout import PartForm, PartLayout

_MAX_LATCHES: Final = 2_500
"""With more, one lemma takes seconds."""

type _Binding = dict[Symbol, Value]


class LatchedPart(Struct, frozen=True):
    """A ``PartLayout`` in one instance.

    tests  for each possible value, element or key, the literal that says that it is there.
    parts  the value at each key.
    """

    form: PartForm
    value: Symbolic
    tests: dict[Value, Lit]
    parts: dict[Value, LatchedPart] = field(default_factory=dict)


class Latches:
    """Makes the parts of a state.  The methods raise one of TOO_LARGE.

    list_values  gives the possible values of a variable of a pattern.
    groups       the sets of latches of which at most one is true.
    facts        what the latches of every state satisfy.
    """

    def __init__(self, grounder: Grounder, list_values: Callable[[Symbol], Sequence[Value]]) -> None:
        self._grounder: Final = grounder
        self._circuit: Final = grounder.circuit
        self._list_values: Final = list_values
        self.inputs: Final[list[Lit]] = []
        self.groups: Final[list[list[Lit]]] = []
        self.facts: Final[list[Lit]] = []

    def make_part(
        self, layout: PartLayout, binding: _Binding | None = None, exists: Lit = TRUE
    ) -> LatchedPart:
        instances = {
            value: (number, own) for value, number, own in self._list_instances(layout, binding or {})
        }
        if layout.form is PartForm.SCALAR:
            return self._make_scalar(list(instances), exists)
        if layout.form is PartForm.FUNCTION:
            tests = dict.fromkeys(instances, TRUE)
        else:
            tests = {value: self._add_latch() for value in instances}
            self.facts.extend(self._circuit.or_((exists, -test)) for test in tests.values())
        if layout.form is PartForm.SET:
            return LatchedPart(layout.form, SymbolicSet(tests), tests)
        parts = {
            key: self.make_part(layout.parts[number], own, exists if tests[key] == TRUE else tests[key])
            for key, (number, own) in instances.items()
        }
        items = {key: part.value for key, part in parts.items()}
        if layout.form is PartForm.SEQUENCE:
            self.facts.extend(self._circuit.or_((one, -later)) for one, later in pairwise(tests.values()))
            return LatchedPart(layout.form, make_sequence([*items.values()], [*tests.values()]), tests, parts)
        guards = {key: test for key, test in tests.items() if test != TRUE}
        return LatchedPart(layout.form, SymbolicFunction(items, guards), tests, parts)

    def _make_scalar(self, options: Sequence[Value], exists: Lit) -> LatchedPart:
        if {*options} == {values.TRUE, values.FALSE} and exists == TRUE:
            latch = self._add_latch()
            tests: dict[Value, Lit] = {values.TRUE: latch, values.FALSE: -latch}
            return LatchedPart(PartForm.SCALAR, Choice(tests), tests)
        tests = {value: self._add_latch() for value in options}
        group = list(tests.values())
        self.groups.append(group)
        self.facts.extend(state_at_most_one(self._circuit, group))
        self.facts.append(self._circuit.iff(exists, self._circuit.or_(group)))
        if exists == TRUE:
            self._circuit.note_cover(group)
        return LatchedPart(PartForm.SCALAR, Choice(tests), tests)

    def _add_latch(self) -> Lit:
        if len(self.inputs) >= _MAX_LATCHES:
            raise TooLarge
        self.inputs.append(self._circuit.new_input())
        return self.inputs[-1]

    def _list_instances(self, layout: PartLayout, binding: _Binding) -> Iterator[tuple[Value, int, _Binding]]:
        """Each value of a pattern that is in the layout's set, with the pattern's index and its variables."""
        grounder = self._grounder
        members = grounder.value(layout.members, {}, grounder.nowhere) if layout.members else None
        for number, pattern in enumerate(layout.patterns):
            variables = free_variables(pattern)
            columns = list(map(self._list_values, variables))
            if prod(map(len, columns)) > 2 * _MAX_LATCHES:
                raise TooLarge
            for row in product(*columns):
                own = {**binding, **dict(zip(variables, row, strict=True))}
                value = grounder.value(pattern, {**own}, grounder.nowhere)
                if not isinstance(value, Value):
                    raise TooLarge
                if members is None or grounder.member(value, members).fails != TRUE:
                    yield value, number, own

    def assign(
        self, part: LatchedPart, value: Symbolic, changes: dict[Lit, Lit], exists: Lit | None = None
    ) -> Lit:
        """Enter the latches' values for a new value of the part.  Returns whether they can represent it.

        exists  whether the part has a value; None if it always has one.
        """
        if value is part.value and exists is None:
            return TRUE
        grounder = self._grounder
        circuit = self._circuit
        if part.form is PartForm.SCALAR:
            tests = {option: grounder.equal(value, option).holds for option in part.tests}
            fits = [circuit.any_case([*tests.values()])]
        else:
            whole = (
                value if part.form is PartForm.SET else or_undefined(construct(grounder, "DOMAIN", [value]))
            )
            tests = {element: grounder.member(element, whole).holds for element in part.tests}
            expected = part.tests if part.form is PartForm.FUNCTION else tests
            fits = [grounder.equal(whole, SymbolicSet(expected)).holds]
        if part.form is PartForm.SEQUENCE:
            fits += (circuit.or_((one, -later)) for one, later in pairwise(tests.values()))
        for key, latch in part.tests.items():
            new = tests[key] if exists is None else circuit.and_((exists, tests[key]))
            if latch > TRUE and new != latch:
                changes[latch] = new
            if key in part.parts:
                entry = or_undefined(construct(grounder, "APPLY", [value, key]))
                inner = exists if part.form is PartForm.FUNCTION else new
                fits.append(circuit.or_((-tests[key], self.assign(part.parts[key], entry, changes, inner))))
        return circuit.and_(fits)


def state_at_most_one(circuit: Circuit, lits: Sequence[Lit]) -> list[Lit]:
    """Literals whose conjunction says so, in the sequential encoding."""
    facts = []
    earlier = FALSE
    for lit in lits:
        facts.append(-circuit.and_((earlier, lit)))
        earlier = circuit.or_((earlier, lit))
    return facts
