"""Choose the instances.  Only sets, numbers and quorums get values; the other constants stay unknown.

So one circuit covers all rings, orders and relations that the assumptions allow, and none is ever listed.
"""

from collections.abc import Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.induction.evidence.instances import is_flat
from tlaverify.induction.finite.constrained import ModelConstraints
from tlaverify.induction.problem.formulas import list_constants, unfold_conjuncts, uses_operator
from tlaverify.induction.problem.types import read_stated_type
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, Term, conjunction, is_builtin, is_builtin_of
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.obligations.context import ContextFact
from tlaverify.search.infer.sizes import Sizes

_LARGEST_NUMERAL: Final = 8
"""A counter gets a latch for each value up to the numerals of the text, unless these are larger."""


class FixedModel(Struct, frozen=True):
    """The only values of the constants that matter, and the constraints beyond which no step does."""

    constants: Mapping[Symbol, Value]
    constraints: ModelConstraints = ModelConstraints()


class InstanceChooser:
    """Makes the instances of a system with these types.  Raises NotExplored if the assumptions allow none.

    unknown  the types of the constants that get no value.
    least    the sizes from which a search begins.
    """

    def __init__(self, system: TransitionSystem, types: Mapping[Symbol, Term], goals: Sequence[Term]) -> None:
        self._system: Final = system
        self.unknown: Final = _select_unknown(system, types)
        parts = (part for formula in system.assumed for part in all_conjuncts(formula, system.own))
        own = [
            part for part in parts if self.unknown.keys().isdisjoint(list_constants(part, system.definitions))
        ]
        fact = ContextFact(module_assumption(conjunction(own), "", system.place), usable=True)
        self._reduced: Final = replace(system, assumptions=(fact,)) if self.unknown else system
        whole = conjunction([system.init, system.next, *goals, *types.values(), *self.unknown.values()])
        self._used: Final = set(list_constants(whole, system.definitions)) - self.unknown.keys()
        self._numerals: Final = [numeral.value for numeral in numerals_in(system, [whole])]
        self.has_numbers: Final = uses_operator(whole, system.own, ("Nat", "Int"))
        self.has_sequences: Final = uses_operator(conjunction([*types.values()]), system.own, ("Seq",))
        first = self.choose(Sizes(()))
        self.least: Final = Sizes(tuple(self.measure(first.constants).items()), SIZES[-1], SIZES[0])

    def choose(self, sizes: Sizes, model: Mapping[Symbol, Value] | None = None) -> Instance:
        """An instance with the model's values, or else about these sizes.  It lacks the unknown constants."""
        given = {**(model or {}), **dict.fromkeys(self.unknown, frozenset[Value]())}
        (found,) = small_instances(
            self._reduced, SIZES[0], given, dict(sizes.constants), explores=False, is_patient=True
        )
        system = replace(found.system, assumptions=self._system.assumptions)
        constants = {c: value for c, value in found.constants.items() if c not in self.unknown}
        return Instance(system, constants, names=found.names, in_order=True)

    def measure(self, constants: Mapping[Symbol, Value]) -> dict[Symbol, int]:
        """The size of each constant that has one, and that the system uses."""
        sizes = {}
        for constant in filter(self._used.__contains__, self._system.constants):
            value = constants.get(constant)
            if isinstance(value, int):
                sizes[constant] = value
            elif isinstance(value, frozenset) and is_flat(value):
                sizes[constant] = len(value)
        return sizes

    def find_top(self, instance: Instance, sizes: Sizes, constraint: Term) -> int:
        """The largest number in a state.  It can exceed each small number that the instance names."""
        used = self._used.union(list_constants(constraint, self._system.definitions))
        named = [value for c, value in instance.constants.items() if c in used and isinstance(value, int)]
        named += (numeral.value for numeral in numerals_in(self._system, [constraint]))
        small = [number + 1 for number in (*named, *self._numerals) if number <= _LARGEST_NUMERAL]
        return max([self.least.numbers, *small]) + sizes.numbers - self.least.numbers

    def describe(self, instance: Instance, sizes: Sizes, top: int) -> str:
        """``Node = 3, numbers to 4``, for the progress line."""
        parts = [f"{constant.name} = {size}" for constant, size in self.measure(instance.constants).items()]
        if self.has_numbers:
            parts.append(f"numbers to {top}")
        if self.has_sequences:
            parts.append(f"lengths to {sizes.length}")
        return ", ".join(parts) or "the only size"


def _select_unknown(system: TransitionSystem, types: Mapping[Symbol, Term]) -> dict[Symbol, Term]:
    """The constants that an assumption gives a type, unless another type depends on them."""
    definitions = system.definitions
    stated: dict[Symbol, Term] = {}
    for constant, type_ in filter(
        None, map(read_stated_type, unfold_conjuncts(conjunction(system.assumed), system.own))
    ):
        if isinstance(constant, Apply) and not constant.args and constant.op in system.constants:
            stated.setdefault(constant.op, type_)
    needed = set(list_constants(conjunction([*types.values(), *stated.values()]), definitions))
    for term in reached_subterms([system.init, system.next], system.own):
        if is_builtin_of(term, ("..", "[->]", "SUBSET")):  # these would have no fixed elements
            needed.update(list_constants(term, definitions))
    return {c: type_ for c, type_ in stated.items() if c not in needed and _suits_latches(type_, system)}


def _suits_latches(type_: Term, system: TransitionSystem) -> bool:
    """A number is a size, and a family of sets is a sort."""
    head = unfold_head(type_, system.definitions)
    if is_builtin(head, "SUBSET") and is_builtin(unfold_head(head.args[0], system.definitions), "SUBSET"):
        return False
    if uses_operator(type_, system.own, ("Seq", "STRING")):
        return False
    return is_builtin(head, "[->]") or not uses_operator(type_, system.own, ("Nat", "Int"))
