"""Join formulas, merge symbolic values, and list the concrete values that one may have."""

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from itertools import product
from math import inf, prod
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Circuit, Lit
from tlaverify.encodings.finite.symbolic import (
    Cases,
    Choice,
    Elements,
    Entry,
    ListedFunction,
    ListedSet,
    Symbolic,
    SymbolicFunction,
    SymbolicInt,
    SymbolicSet,
    Ternary,
    TooLarge,
    negate,
    or_undefined,
    split,
    two_valued,
)
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, LazyFunction, Value, function, pairs

MAX_ELEMENTS: Final = 6_000
"""No more values are listed.  Each costs at least a gate."""
_MAX_WHOLE: Final = 64
"""So many concrete values of different shapes stay whole.  That keeps the fields of a message together."""
_MAX_PER_ELEMENT: Final = 256
"""An element with more possible values makes its set a ``ListedSet``."""

SETS: Final = (frozenset, SymbolicSet, ListedSet)
FUNCTIONS: Final = (tuple, values.Function, SymbolicFunction, ListedFunction)
_Branches = Sequence[tuple[Lit, Symbolic]]


class Combine:
    """Operations on symbolic values over one circuit.

    window  the values of a ``SymbolicInt`` where they must be listed.  Outside it, the result is undefined.
    """

    def __init__(self, circuit: Circuit) -> None:
        self.circuit: Final = circuit
        self.window: Sequence[int] = ()
        self._structures: Final[dict[Choice, Symbolic | None]] = {}
        self.is_sparse = False
        """Whether a state has a set of few unknown records.  Listing their values would undo that."""
        self.has_entries = False
        """Whether an unknown is a ``ListedFunction``.  The functions that are built from it must be, too."""

    def all_of(self, parts: Iterable[Ternary]) -> Ternary:
        formulas = list(parts)
        holds = self.circuit.and_([f.holds for f in formulas])
        if all(f.fails == -f.holds for f in formulas):
            return Ternary(holds, -holds)
        return Ternary(holds, self.circuit.or_(f.fails for f in formulas))

    def any_of(self, parts: Iterable[Ternary]) -> Ternary:
        return negate(self.all_of(map(negate, parts)))

    def under(self, guard: Lit, formula: Ternary) -> Ternary:
        """``guard /\\ formula``."""
        return formula if guard == TRUE else self.all_of((two_valued(guard), formula))

    def implied(self, guard: Lit, formula: Ternary) -> Ternary:
        """``guard => formula``."""
        return negate(self.under(guard, negate(formula)))

    def cases(self, branches: Sequence[tuple[Lit, Ternary]]) -> Ternary:
        """The formula that equals each case under its guard; the guards exclude each other."""
        circuit, guards = self.circuit, [guard for guard, _ in branches]
        if not circuit.covers(guards):
            holds = circuit.or_([circuit.and_((guard, f.holds)) for guard, f in branches])
            return Ternary(holds, circuit.or_([circuit.and_((guard, f.fails)) for guard, f in branches]))
        holds = self._select(guards, [f.holds for _, f in branches])
        if all(f.fails == -f.holds for _, f in branches):
            return two_valued(holds)
        return Ternary(holds, self._select(guards, [f.fails for _, f in branches]))

    def _select(self, guards: Sequence[Lit], lits: Sequence[Lit]) -> Lit:
        """The literal whose guard is true.  Exactly one guard is."""
        if len(set(lits)) == 1:
            return lits[0]
        and_ = self.circuit.and_
        return self.circuit.or_([and_(pair) for pair in zip(guards, lits, strict=True) if pair[1] != FALSE])

    def gather(self, parts: Iterable[tuple[Value, Lit]]) -> dict[Value, Lit]:
        """The values, each with the disjunction of its guards."""
        guards: dict[Value, list[Lit]] = {}
        for value, guard in parts:
            if guard != FALSE:
                guards.setdefault(value, []).append(guard)
        return {value: self.circuit.or_(own) for value, own in guards.items()}

    def pair_up[T](self, columns: Sequence[Sequence[tuple[Lit, T]]]) -> list[tuple[Lit, tuple[T, ...]]]:
        """All combinations of one case from each column."""
        circuit = self.circuit
        rows = [(circuit.and_([g for g, _ in row]), tuple(v for _, v in row)) for row in product(*columns)]
        if all(circuit.covers(g for g, _ in column) for column in columns):
            circuit.note_cover(g for g, _ in rows)
        return [row for row in rows if row[0] != FALSE]

    def flatten[T](
        self, branches: _Branches, expand: Callable[[Symbolic], Sequence[tuple[Lit, T]]]
    ) -> list[tuple[Lit, T]]:
        """Replace each case by its own cases."""
        circuit, nested = self.circuit, [(guard, expand(value)) for guard, value in branches]
        flat = [(circuit.and_((guard, g)), v) for guard, inner in nested for g, v in inner]
        if circuit.covers(g for g, _ in nested) and all(
            circuit.covers(g for g, _ in inner) for _, inner in nested
        ):
            circuit.note_cover(g for g, _ in flat)
        return [case for case in flat if case[0] != FALSE]

    def count_alternatives(self, value: Symbolic, per_integer: float = inf) -> float:
        """An upper bound on the number of concrete values."""
        if isinstance(value, Value):
            return 1
        if isinstance(value, Choice):
            return max(1, len(value.items))
        if isinstance(value, Cases):
            return sum(self.count_alternatives(item, per_integer) for _, item in value.items)
        if isinstance(value, SymbolicSet):
            return 2.0 ** min(64, sum(abs(guard) != TRUE for guard in value.items.values()))
        if isinstance(value, ListedSet):
            return prod(1.0 + self.count_alternatives(item, per_integer) for item, _ in value.items)
        if isinstance(value, SymbolicFunction):
            items = value.items.items()
            return prod(self.count_alternatives(v, per_integer) + float(k in value.guards) for k, v in items)
        return per_integer if isinstance(value, SymbolicInt) else inf

    def alternatives(self, value: Symbolic) -> list[tuple[Lit, Value]]:
        """The possible concrete values, with guards that exclude each other.  Raises TooLarge."""
        if isinstance(value, Value):
            return [(TRUE, value)]
        if isinstance(value, Choice):
            return [(guard, item) for item, guard in value.items.items()]
        if self.count_alternatives(value, len(self.window)) > MAX_ELEMENTS:
            raise TooLarge
        if isinstance(value, Cases):
            return self.flatten(value.items, self.alternatives)
        if isinstance(value, SymbolicInt):
            return [(self.circuit.compute("=", value.node, self.circuit.numeral(n)), n) for n in self.window]
        if isinstance(value, SymbolicFunction):
            rows = self.pair_up(
                [self._list_optional(v, value.guards.get(k, TRUE)) for k, v in value.items.items()]
            )
            tables = ((g, zip(value.items, row, strict=True)) for g, row in rows)
            return [(g, function({k: v for k, v in table if v is not None})) for g, table in tables]
        rows = self.pair_up([self._list_optional(item, guard) for item, guard in elements_of(value)])
        return [(g, frozenset(v for v in row if v is not None)) for g, row in rows]

    def _list_optional(self, value: Symbolic, present: Lit) -> list[tuple[Lit, Value | None]]:
        """The alternatives of a part, and None for its absence."""
        absent = Choice({})

        def expand(case: Symbolic) -> Sequence[tuple[Lit, Value | None]]:
            return [(TRUE, None)] if case is absent else self.alternatives(case)

        return self.flatten([(present, value), (-present, absent)], expand)

    def list_concrete(self, elements: Elements) -> tuple[dict[Value, Lit], Lit]:
        """The concrete elements of a set, and the condition that none is undefined.  Raises TooLarge."""
        circuit = self.circuit
        found: list[tuple[Value, Lit]] = []
        defined = []
        for element, guard in elements:
            if isinstance(element, Value):
                found.append((element, guard))
            elif guard != FALSE:
                own = self.alternatives(element)
                found += ((value, circuit.and_((guard, g))) for g, value in own)
                defined.append(circuit.or_((-guard, circuit.any_case([g for g, _ in own]))))
        return self.gather(found), circuit.and_(defined)

    def make_set(self, elements: Elements) -> Symbolic | None:
        elements = [pair for pair in elements if pair[1] != FALSE]
        if self.is_sparse and any(isinstance(element, SymbolicFunction) for element, _ in elements):
            return ListedSet(elements)
        if any(self.count_alternatives(element) > _MAX_PER_ELEMENT for element, _ in elements):
            return ListedSet(elements)
        items, defined = self.list_concrete(elements)
        is_concrete = all(guard == TRUE for guard in items.values())
        return self.restrict(frozenset(items) if is_concrete else SymbolicSet(items), defined)

    def restrict(self, value: Symbolic | None, defined: Lit) -> Symbolic | None:
        """The value where the literal is true; undefined elsewhere."""
        return value if defined == TRUE else self.merge([(defined, value)])

    def merge(self, branches: Sequence[tuple[Lit, Symbolic | None]]) -> Symbolic | None:
        """The value that equals each case under its guard; the guards exclude each other."""
        live = self._join_equal([(g, v) for g, v in branches if g != FALSE and v is not None])
        if len(live) == 1 and live[0][0] == TRUE:
            return live[0][1]
        kinds = {_kind_of(value) for _, value in live}
        if None in kinds:
            live = self._join_equal(self.flatten(live, self._split_by_kind))
        if not live:
            return None
        if len(live) <= _MAX_WHOLE and _differ_in_shape([value for _, value in live]):
            return Choice({value: guard for guard, value in live if isinstance(value, Value)})
        return self._merge_by_kind(live)

    def as_structure(self, choice: Choice) -> Symbolic | None:
        """The same value, with one set and one function in place of all concrete ones."""
        if choice not in self._structures:
            self._structures[choice] = self._merge_by_kind(split(choice)) if choice.items else None
        return self._structures[choice]

    def _split_by_kind(self, value: Symbolic) -> _Branches:
        return split(value) if _kind_of(value) is None else [(TRUE, value)]

    def _join_equal(self, branches: _Branches) -> _Branches:
        guards: dict[Symbolic, list[Lit]] = {}
        for guard, value in branches:
            guards.setdefault(value, []).append(guard)
        if len(guards) == len(branches) > 1:
            return branches
        return list(zip(self._join_groups([*guards.values()]), guards, strict=True))

    def _join_groups(self, groups: Sequence[Sequence[Lit]]) -> list[Lit]:
        """The disjunction of each group of guards.  All guards exclude each other."""
        if not self.circuit.covers(guard for group in groups for guard in group):
            return [self.circuit.or_(group) for group in groups]
        if len(groups) == 1:
            return [TRUE]
        if len(groups) == 2:
            smaller = self.circuit.or_(sorted(groups, key=len)[0])
            return [smaller, -smaller] if len(groups[0]) <= len(groups[1]) else [-smaller, smaller]
        joined = [self.circuit.or_(group) for group in groups]
        self.circuit.note_cover(joined)
        return joined

    def _merge_by_kind(self, branches: _Branches) -> Symbolic:
        has_numbers = any(isinstance(value, SymbolicInt) for _, value in branches)
        groups: dict[Hashable, list[tuple[Lit, Symbolic]]] = {}
        for guard, value in self.flatten(branches, split) if has_numbers else branches:
            kind = "number" if has_numbers and isinstance(value, int) else _kind_of(value)
            groups.setdefault(kind, []).append((guard, value))
        if not groups or groups.keys() == {"atom"}:
            return self._merge_atoms(groups.get("atom", ()))
        guards = self._join_groups([[guard for guard, _ in group] for group in groups.values()])
        merged = [self._merge_group(kind, self._complete(group)) for kind, group in groups.items()]
        return merged[0] if guards == [TRUE] else Cases(list(zip(guards, merged, strict=True)))

    def _complete(self, branches: _Branches) -> _Branches:
        """Let the last case also apply where none does.  The caller does not use the result there."""
        guards = [guard for guard, _ in branches]
        if self.circuit.covers(guards):
            return branches
        otherwise = -self.circuit.or_(guards[:-1])
        self.circuit.note_cover([*guards[:-1], otherwise])
        return [*branches[:-1], (otherwise, branches[-1][1])]

    def _merge_group(self, kind: Hashable, branches: _Branches) -> Symbolic:
        """Merge values of one kind.  Exactly one guard is true."""
        if len(branches) == 1 or kind not in ("atom", "number", "set", "function"):
            return branches[0][1]
        if kind == "atom":
            return self._merge_atoms(branches)
        if kind == "number":
            return self.merge_numbers(branches)
        return self._merge_sets(branches) if kind == "set" else self._merge_functions(branches)

    def merge_numbers(self, branches: _Branches) -> SymbolicInt:
        """The number whose guard is true, or else the last one."""
        node = self.node_of(branches[-1][1])
        for guard, number in branches[:-1]:
            node = self.circuit.compute("ite", guard, self.node_of(number), node)
        return SymbolicInt(node)

    def node_of(self, number: Symbolic) -> int:
        assert isinstance(number, int | SymbolicInt)
        return self.circuit.numeral(number) if isinstance(number, int) else number.node

    def _merge_atoms(self, branches: _Branches) -> Symbolic:
        flat = self._join_equal(self.flatten(branches, split))
        if len(flat) > MAX_ELEMENTS:
            raise TooLarge
        if len(flat) == 1 and flat[0][0] == TRUE:
            return flat[0][1]
        return Choice({value: guard for guard, value in flat if isinstance(value, Value) and guard != FALSE})

    def _merge_sets(self, branches: _Branches) -> Symbolic:
        guards = [guard for guard, _ in branches]
        tables: list[dict[Symbolic, Lit]] = [{} for _ in branches]
        for table, (_, members) in zip(tables, branches, strict=True):
            for element, guard in elements_of(members):
                table[element] = self.circuit.or_((table[element], guard)) if element in table else guard
        possible = dict.fromkeys(element for table in tables for element in table)
        items = [(e, self._select(guards, [table.get(e, FALSE) for table in tables])) for e in possible]
        if any(isinstance(members, ListedSet) for _, members in branches):
            return ListedSet(items)
        return SymbolicSet({e: guard for e, guard in items if isinstance(e, Value) and guard != FALSE})

    def _merge_entries(self, branches: _Branches) -> ListedFunction:
        """An update keeps the objects of most keys, so the branches share these entries."""
        guards = [guard for guard, _ in branches]
        by_key: dict[tuple[Symbolic, int], dict[int, Entry]] = {}
        for branch, (_, f) in enumerate(branches):
            if (entries := list_entries(f)) is None:
                raise TooLarge
            repeats: Counter[Symbolic] = Counter()
            for entry in entries:
                by_key.setdefault((entry.key, repeats[entry.key]), {})[branch] = entry
                repeats[entry.key] += 1
        merged = []
        for (key, _), own in by_key.items():
            value = self.merge(self._complete([(guards[n], entry.value) for n, entry in own.items()]))
            present = self._select(guards, [own[n].guard if n in own else FALSE for n in range(len(guards))])
            merged.append(Entry(key, or_undefined(value), present))
        return ListedFunction(merged)

    def _merge_functions(self, branches: _Branches) -> SymbolicFunction | ListedFunction:
        if any(isinstance(value, ListedFunction) for _, value in branches):
            return self._merge_entries(branches)
        functions = [(guard, f) for guard, value in branches if (f := as_function(value)) is not None]
        guards = [guard for guard, _ in functions]
        merged = SymbolicFunction({}, is_sequence=all(f.is_sequence for _, f in functions))
        for key in dict.fromkeys(key for _, f in functions for key in f.items):
            having = [(guard, f.items[key]) for guard, f in functions if key in f.items]
            merged.items[key] = or_undefined(self.merge(self._complete(having)))
            present = self._select(
                guards, [f.guards.get(key, TRUE) if key in f.items else FALSE for _, f in functions]
            )
            if present != TRUE:
                merged.guards[key] = present
        numbers = {f.numbers for _, f in functions}
        merged.numbers = numbers.pop() if len(numbers) == 1 else None
        return merged


def _kind_of(value: Symbolic) -> Hashable:
    """Values of one kind merge into one.  None if the value must first be split into its cases."""
    if isinstance(value, SETS):
        return "set"
    if isinstance(value, FUNCTIONS):
        return "function"
    if isinstance(value, Value):
        return "atom"
    if isinstance(value, Choice):
        return None if any(isinstance(item, frozenset | FiniteFunction) for item in value.items) else "atom"
    if isinstance(value, Cases):
        return None
    return "number" if isinstance(value, SymbolicInt) else value


def _differ_in_shape(cases: Sequence[Symbolic]) -> bool:
    """Whether the values are concrete, and are neither all sets nor all functions with one domain."""
    if not all(isinstance(value, Value) for value in cases):
        return False
    return len({frozenset(pairs(v)) if isinstance(v, FiniteFunction) else _kind_of(v) for v in cases}) > 1


def elements_of(members: Symbolic) -> Elements:
    """The elements of a value of one of the classes in ``SETS``."""
    if isinstance(members, frozenset):
        return [(element, TRUE) for element in ORDER.sorted(members)]
    assert isinstance(members, SymbolicSet | ListedSet)
    return list(members.items.items()) if isinstance(members, SymbolicSet) else members.items


def as_function(value: Symbolic) -> SymbolicFunction | None:
    """The function with listed arguments; None for other values."""
    if isinstance(value, LazyFunction):
        value = tabulate(value)
    if isinstance(value, FiniteFunction):
        return SymbolicFunction(dict(pairs(value)), is_sequence=isinstance(value, tuple))
    return value if isinstance(value, SymbolicFunction) else None


def list_entries(value: Symbolic) -> list[Entry] | None:
    """The entries of a function with a finite domain; None for other values."""
    if isinstance(value, ListedFunction):
        return value.entries
    if (f := as_function(value)) is None or f.numbers is not None:
        return None
    return [Entry(key, f.items[key], guard) for key, guard in f.domain().items()]


def make_function(items: Mapping[Value, Symbolic], guards: Mapping[Value, Lit] | None = None) -> Symbolic:
    """The function, as a concrete value if it is one."""
    doubtful = {key: guard for key, guard in (guards or {}).items() if guard != TRUE}
    concrete = {key: item for key, item in items.items() if isinstance(item, Value)}
    if doubtful or len(concrete) < len(items):
        return SymbolicFunction(dict(items), doubtful)
    return function(concrete)
