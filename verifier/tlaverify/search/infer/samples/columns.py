r"""Evaluate formulas in many states at once.  The result is a bit vector with a bit for each state.

Connectives and quantifiers are operations on bit vectors.  Only the other subformulas are evaluated in each
state, once for all formulas that contain them.  A part need not have a value in every state: in
``i \in 1 .. Len(log) /\ log[i] = t``, the second conjunct counts only where the first one is true.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cache, reduce
from itertools import product
from math import prod
from operator import itemgetter
from typing import Any, Final

from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.shapes import is_call, is_quantified
from tlaverify.kernel.term import Apply, Bind, Binder, Symbol, Term, is_builtin, is_builtin_of, ref
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import UNDEFINED, NotExplored
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.samples.atoms import Atom

Elements = tuple[Any, ...]
Bits = tuple[int, int]
"""The states in which a formula is true, and those in which it has no value."""

Partition = tuple[dict[Any, int], int]
"""For each value of a term, the states in which it has this value; and the states in which it has none."""
type Compiled[T] = Callable[[Elements], T]
"""What is known of a term, as a function of the values of its free variables."""
type Column = Compiled[Bits]

_SIMPLE: Final = ("APPLY", "Len", "Head", "DOMAIN", "..", "+", "-", "=", "<", "<=", "\\in", "\\subseteq")
_MAX_SET_ELEMENTS: Final = 32
"""The largest number of elements for which a quantifier over a set in the state works on bit vectors.

The body is evaluated once for each possible element.
"""


def _conjoin(left: Bits, right: Bits) -> Bits:
    left_true, left_undefined = left
    right_true, right_undefined = right
    # As in TLC, the right side needs a value only where the left side is true.
    return left_true & right_true, left_undefined | (left_true & right_undefined)


def _negate(operand: Bits) -> Bits:
    true, undefined = operand
    return ~(true | undefined), undefined


def _disjoin(left: Bits, right: Bits) -> Bits:
    left_true, left_undefined = left
    right_true, right_undefined = right
    # The right side counts only where the left side is false.
    true = left_true | (right_true & ~left_undefined)
    return true, left_undefined | (right_undefined & ~left_true)


_JOINED: Final[dict[str, Callable[[Bits, Bits], Bits]]] = {
    "/\\": _conjoin,
    "\\/": _disjoin,
    "=>": lambda a, b: _disjoin(_negate(a), b),
    "<=>": lambda a, b: (~(a[0] ^ b[0]) & ~(a[1] | b[1]), a[1] | b[1]),
}


class Columns:
    """Computes bit vectors of formulas for some states of an instance.

    elements  gives the elements of a constant set.
    """

    def __init__(
        self, instance: Instance, states: Sequence[State], elements: Callable[[Term], Elements]
    ) -> None:
        self.all: Final = (1 << len(states)) - 1
        self._compiled: dict[tuple[object, Term], Compiled[Any]] = {}
        self._instance, self._states, self._elements = instance, states, elements
        self._definitions = instance.system.definitions
        self._places = {v: i for i, v in enumerate(instance.system.variables)}
        self._alike: dict[tuple[int, ...], list[tuple[State, int]]] = {}
        self._used: dict[Term, tuple[int, ...]] = {}
        self._get_few_elements = cache(self._index_few_elements)

    def compute(self, atom: Atom) -> list[int]:
        """The bit vectors of an atom, for all arguments in the order of ``product``.

        Raises one of UNDEFINED if the atom has no value for some of them.
        """
        slots = {p: i for i, p in enumerate(atom.parameters)}
        rows = list(product(*(self._elements(s) for s in atom.sorts)))
        charge(Operation.LEARNER_NODE, len(rows))
        try:
            column = self._compile_formula(atom.term, slots, len(slots))
            with self._instance.charging(Operation.EVALUATION):  # nested loops may take seconds
                found = [column(row) for row in rows]
        except UNDEFINED:
            found = [(0, self.all)]
        if any(undefined & self.all for _, undefined in found):  # the whole can have a value nevertheless
            holds = self._instance.predicate(atom.term, atom.parameters)
            states = self._group_states(atom.term)
            self._instance.count_calls(holds, len(states) * len(rows))
            return [sum(bits for state, bits in states if holds(state, *row)) for row in rows]
        return [true & self.all for true, _ in found]

    def _compile_formula(self, term: Term, slots: dict[Symbol, int], depth: int) -> Column:
        """The bit vector of a formula as a function of a row of values.

        slots  the position of each variable in the row.
        depth  the length of the row.
        """
        if not variables_in(term, self._definitions):
            return self._compile_per_state(term, slots)
        if is_quantified(term) and len(term.domains) == len(term.bounds):
            if not any(variables_in(domain, self._definitions) for domain in term.domains):
                return self._compile_shared(term, slots, self._compile_quantifier)
            if len(term.bounds) == 1:
                return self._compile_over_state(term, term.domains[0], slots, depth)
        elif is_call(term):
            body = unfold_head(term, self._definitions)
            if body != term:
                return self._compile_formula(body, slots, depth)
        elif is_builtin(term, "~"):
            inner = self._compile_formula(term.args[0], slots, depth)
            return lambda row: _negate(inner(row))
        elif is_builtin_of(term, _JOINED):
            join = _JOINED[term.op.name]
            parts = [self._compile_formula(a, slots, depth) for a in term.args]
            return lambda row: reduce(join, [part(row) for part in parts])
        return self._compile_per_state(term, slots)

    def _compile_quantifier(self, term: Term, names: Sequence[Symbol]) -> Column:
        """A quantifier over constant sets.  Many atoms have the same one, or ignore some of its variables."""
        assert isinstance(term, Bind)
        slots, depth = {name: i for i, name in enumerate(names)}, len(names)
        inner = slots | {b.symbol: depth + i for i, b in enumerate(term.bounds)}
        body = self._compile_formula(term.body, inner, depth + len(term.bounds))
        ranges = [self._compile_range(b.domain, slots) for b in term.bounds if b.domain is not None]
        some = term.binder is Binder.EXISTS
        join, none = (_disjoin, (0, 0)) if some else (_conjoin, (self.all, 0))

        def quantify(row: Elements) -> Bits:
            out = none
            for values in product(*(r(row) for r in ranges)):
                out = join(out, body(row + values))
            return out

        return quantify

    def _compile_over_state(self, term: Bind, domain: Term, slots: dict[Symbol, int], depth: int) -> Column:
        """A quantifier over a set that depends on the state, such as ``Quorums(config[s])``."""
        body = self._compile_formula(term.body, slots | {term.bounds[0].symbol: depth}, depth + 1)
        own, asked = tuple(s for s in slots if s in domain.free), self._compile_per_state(term, slots)
        some = term.binder is Binder.EXISTS

        def quantify(row: Elements) -> Bits:
            elements = self._get_few_elements(domain, own, tuple(row[slots[s]] for s in own))
            if elements is None:
                return asked(row)
            out = 0, 0
            for element, inside in elements.items():
                holds = body((*row, element))
                out = _disjoin(out, _conjoin((inside, 0), holds if some else _negate(holds)))
            return out if some else _negate(out)

        return quantify

    def _index_few_elements(
        self, domain: Term, own: Sequence[Symbol], values: Elements
    ) -> dict[Any, int] | None:
        """Map each value to the states whose set contains it. Returns None for large or undefined sets."""
        with suppress(*UNDEFINED):
            members, found = self._instance.members(domain, own), dict[Any, int]()
            for state, bits in self._group_states(domain):
                for element in members(state, *values):
                    found[element] = found.get(element, 0) | bits
                    if len(found) > _MAX_SET_ELEMENTS:
                        return None
            return found
        return None

    def _compile_range(self, domain: Term, slots: dict[Symbol, int]) -> Compiled[Iterable[Any]]:
        """The elements of a set that is constant, or that depends only on bound variables."""
        if not domain.free:
            elements = self._elements(domain)
            return lambda _: elements
        own = [s for s in slots if s in domain.free]
        members = self._instance.members(domain, own)
        list_range = cache(lambda values: tuple(members((), *values)))
        select = make_tuple_getter([slots[s] for s in own])
        return lambda row: list_range(select(row))

    def _compile_per_state(self, term: Term, slots: dict[Symbol, int]) -> Column:
        """Evaluate an atomic formula once for each combination of values of its free variables."""
        return self._compile_shared(term, slots, self._test)

    def _compile_shared[T](
        self,
        term: Term,
        slots: Mapping[Symbol, int],
        compile_: Callable[[Term, Sequence[Symbol]], Compiled[T]],
    ) -> Compiled[T]:
        """Compile the term once for all names of its free variables, and remember its results."""
        own = [s for s in symbols_in(term) if s in term.free and s in slots]
        names = [placeholder(f"p{i}") for i in range(len(own))]
        normal = replace_terms(term, {ref(old): ref(new) for old, new in zip(own, names, strict=True)})
        if (compile_, normal) not in self._compiled:
            self._compiled[compile_, normal] = cache(compile_(normal, names))
        function, select = self._compiled[compile_, normal], make_tuple_getter([slots[s] for s in own])
        return lambda row: function(select(row))

    def _test(self, term: Term, names: Sequence[Symbol]) -> Column:
        if is_builtin(term, "\\in") and not variables_in(term.args[0], self._definitions):
            owner = term.args[1]
            if is_builtin(owner, "APPLY") or (isinstance(owner, Apply) and owner.op in self._places):
                return self._compile_member(term, names)
        return self._compile_truth(term, names)

    def _compile_truth(self, term: Term, names: Sequence[Symbol]) -> Column:
        partition = self._partition(term, names, self._instance.predicate)

        def test(values: Elements) -> Bits:
            classes, undefined = partition(values)
            return sum(bits for value, bits in classes.items() if value), undefined

        return test

    def _compile_member(self, term: Apply, names: Sequence[Symbol]) -> Column:
        r"""For ``e \in s`` with a constant e: look up the states whose set s contains e."""
        slots = {name: i for i, name in enumerate(names)}
        members = self._compile_shared(term.args[1], slots, self._compile_index)
        value = self._instance.function(term.args[0], names)
        otherwise = cache(lambda: self._compile_truth(term, names))

        def test(values: Elements) -> Bits:
            found = members(values)
            return otherwise()(values) if found is None else (found.get(value((), *values), 0), 0)

        return test

    def _compile_index(self, term: Term, names: Sequence[Symbol]) -> Compiled[dict[Any, int] | None]:
        """Map each value to the states whose set contains it. The map is None unless all sets are finite."""
        partition = self._compile_values(term, names)

        def index_members(values: Elements) -> dict[Any, int] | None:
            sets, undefined = partition(values)
            if undefined or not all(isinstance(whole, frozenset) for whole in sets):
                return None
            found: dict[Any, int] = {}
            for whole, bits in sets.items():
                for member in whole:
                    found[member] = found.get(member, 0) | bits
            return found

        return index_members

    def _compile_values(self, term: Term, names: Sequence[Symbol]) -> Compiled[Partition]:
        return self._partition(term, names, self._instance.function)

    def _partition(
        self, term: Term, names: Sequence[Symbol], compile_: Callable[[Term, Sequence[Symbol]], Any]
    ) -> Compiled[Partition]:
        """Group the states by the term's value.

        A simple operator is applied to each combination of values of its operands, not in each state.
        """
        whole = cache(lambda: compile_(term, names))

        def group_by_states(values: Elements) -> Partition:
            function, groups = whole(), self._group_states(term)
            self._instance.count_calls(function, len(groups))
            return _group_by_result(function, (((state, *values), bits) for state, bits in groups), 0)

        if not is_builtin_of(term, _SIMPLE) or not self._is_simple(term):
            return group_by_states
        varying = {
            a: placeholder(f"v{i}") for i, a in enumerate(term.args) if variables_in(a, self._definitions)
        }
        slots = {name: i for i, name in enumerate(names)}
        operands = [self._compile_shared(a, slots, self._compile_values) for a in varying]
        outer = Apply(term.op, tuple(ref(varying[a]) if a in varying else a for a in term.args))
        operator = compile_(outer, [*names, *varying.values()])

        def group_by_operands(values: Elements) -> Partition:
            parts = [operand(values) for operand in operands]
            if prod(len(classes) for classes, _ in parts) > 2 * len(self._states):
                return group_by_states(values)
            rows, undefined = [(((), *values), self.all)], 0
            for classes, missing in parts:
                undefined |= missing
                rows = [((*row, v), both) for row, a in rows for v, b in classes.items() if (both := a & b)]
            self._instance.count_calls(operator, len(rows))
            return _group_by_result(operator, rows, undefined)

        return group_by_operands

    def _is_simple(self, term: Term) -> bool:
        """Whether the term is constant, or only applies simple operators to variables."""
        if is_builtin_of(term, _SIMPLE):
            return all(map(self._is_simple, term.args))
        is_variable = isinstance(term, Apply) and term.op in self._places
        return is_variable or not variables_in(term, self._definitions)

    def _group_states(self, term: Term) -> list[tuple[State, int]]:
        """Group the states by the term's variables. Returns pairs (one state, bits of its group)."""
        if term not in self._used:
            self._used[term] = tuple(sorted(self._places[v] for v in variables_in(term, self._definitions)))
        used = self._used[term]
        if used not in self._alike:
            values: Callable[[State], Any] = itemgetter(*used) if used else lambda _: None
            alike: dict[Any, list[int]] = {}
            for number, state in enumerate(self._states):
                alike.setdefault(values(state), []).append(number)
            self._alike[used] = [
                (self._states[numbers[0]], sum(1 << n for n in numbers)) for numbers in alike.values()
            ]
        return self._alike[used]


def make_tuple_getter(places: Sequence[int]) -> Callable[[Sequence[Any]], Elements]:
    """Like ``itemgetter``, but the result is a tuple for any number of places."""
    if len(places) > 1:
        return itemgetter(*places)
    if places:
        (place,) = places
        return lambda row: (row[place],)
    return lambda _: ()


def _group_by_result(
    function: Callable[..., Any], rows: Iterable[tuple[Elements, int]], undefined: int
) -> Partition:
    """Apply the function to the arguments of each row, and join the rows' states by the result."""
    classes: dict[Any, int] = {}
    for arguments, bits in rows:
        try:
            value = function(*arguments)
        except NotExplored:
            raise
        except UNDEFINED:
            undefined |= bits
        else:
            classes[value] = classes.get(value, 0) | bits
    return classes, undefined


def append_columns(rows: Sequence[int], columns: Sequence[int], first: int) -> list[int]:
    """Append the new columns to the rows; their bits begin at ``first``."""
    if not columns or not rows:
        return list(rows)
    # A slice with a stride transposes the matrix of digits.
    digits = "".join([format(c, f"0{len(rows)}b") for c in reversed(columns)])
    found = [int(digits[start :: len(rows)], 2) for start in range(len(rows))]
    return [row | new << first for row, new in zip(rows, reversed(found), strict=True)]
