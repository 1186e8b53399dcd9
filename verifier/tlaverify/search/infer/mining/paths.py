r"""The parts of a state, such as ``queue[g][i].no``, and the shapes of their values.

A proof seldom needs a whole type.  ``DOMAIN node = Node`` may suffice where the type of ``node`` is too hard
to prove.  So each path has a list of ever weaker facts, which ends with the facts about its parts.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct, field

from tlaverify.induction.assumptions.types_from_states import ConstantSets, Seen, infer_type
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.types import widen
from tlaverify.kernel.binders import bind, forall, fresh
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Binder, Bound, Num, Str, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Model, Value, pairs
from tlaverify.models.traces.walks import Walks

_MAX_DEPTH: Final = 5
"""Enough for a field of a message in a queue between two nodes.  Each level multiplies the paths."""
_MAX_VALUES: Final = 600
"""The number of values from which the shape of one path is read.

The shape is only a guess, which is tested later.
"""
_MAX_TUPLE: Final = 4
"""A longer value of fixed length is more likely an array than a tuple with different parts."""


class Path(Struct, eq=False):
    """A part of the state.

    scope   the bound variables of ``term`` and of their domains, outermost first.
    guards  the conditions under which it has a value.
    values  its values in the walks.
    depth   0 for a variable, and one more for each part.
    shape   what kind of value it has, whatever the values of its parts are.
    elements  the set whose size varies: the path itself, or the domain of a partial function.
              None for other values, and for those that may be absent.
    """

    term: Term
    scope: tuple[Bound, ...]
    guards: tuple[Term, ...]
    values: list[Seen]
    depth: int
    types: tuple[Term, ...] = ()
    shape: Term | None = None
    parts: list[Path] = field(default_factory=list)
    elements: Term | None = None

    def quantify(self, formula: Term) -> Term:
        """The claim that the formula holds wherever the path has a value."""
        return forall(self.scope, build_implication(self.guards, formula))

    def list_type_facts(self) -> list[Term]:
        r"""``term \in T`` for ever larger types T."""
        return [self.quantify(builtin("\\in", self.term, type_)) for type_ in self.types]

    @property
    def fields(self) -> set[Term]:
        """The names of the record fields that lead here."""
        return {term for term in subterms(self.term) if isinstance(term, Str)}

    def list_descendants(self) -> Iterator[Path]:
        yield self
        for part in self.parts:
            yield from part.list_descendants()


class Paths:
    """The paths of all variables.  Two paths that range over the same constant set use the same variable."""

    def __init__(self, evidence: Sequence[Walks]) -> None:
        self._system = system = evidence[0].instance.system
        self.sets: Final = ConstantSets(system, [walks.instance for walks in evidence], whole=False)
        self._names: Final = set(system.module.scope.names)
        self._keys: Final[dict[tuple[Term, int], Bound]] = {}
        self.roots: Final[dict[Symbol, Path]] = {}
        state = Path(builtin("<<>>"), (), (), [], depth=-1)  # the variables are its parts
        for place, variable in enumerate(system.variables):
            values = ((n, row[place]) for n, walks in enumerate(evidence) for row in walks.states)
            self.roots[variable] = self._build_path(state, ref(variable), values)
        self.every: Final = [path for root in self.roots.values() for path in root.list_descendants()]

    def choose_key(self, sort: Term, scope: Sequence[Bound] = ()) -> Bound:
        """The first variable over a constant set that is not in the scope."""
        number = sum(bound.domain == sort for bound in scope)
        if (sort, number) not in self._keys:
            word = sort.op.name.lower() if isinstance(sort, Apply) and sort.op.name[0].isalpha() else "k"
            self._names.update(bound.symbol.name for bound in self._keys.values())
            name = next((word[:n] for n in (1, 2, 3) if word[:n] not in self._names), word[0])
            self._keys[sort, number] = self.make_variable(name, sort)
        return self._keys[sort, number]

    def make_variable(self, name: str, domain: Term | None) -> Bound:
        """A new bound variable whose name hides none of the module's."""
        return Bound(fresh(pick_unused_name(name, self._names)), domain)

    def _build_path(self, outer: Path, term: Term, values: Iterable[Seen], *bounds: Bound) -> Path:
        """A part of ``outer``.  ``bounds`` are the further variables of the term."""
        distinct, scope = list(dict.fromkeys(values)), (*outer.scope, *bounds)
        some = distinct[:: len(distinct) // _MAX_VALUES + 1]
        path = Path(term, scope, outer.guards, some, depth=outer.depth + 1)
        if path.depth > _MAX_DEPTH or not distinct:
            return path
        type_ = infer_type(distinct, self.sets)
        # Solvers seldom prove a type of partial functions, which is a UNION of function sets.
        if type_ is not None and not any(is_builtin(t, "UNION") for t in subterms(type_)):
            wider = widen(type_, self._system.definitions, to_int=True)
            path.types = tuple(dict.fromkeys((type_, wider)))
        tables = [(n, pairs(value)) for n, value in distinct if isinstance(value, FiniteFunction)]
        sets = [(n, value) for n, value in distinct if isinstance(value, frozenset)]
        others = [(n, value) for n, value in distinct if not isinstance(value, FiniteFunction | frozenset)]
        if bool(tables) == bool(sets) or (absent := self._exclude_absent(term, others)) is None:
            return path
        inner = replace(path, guards=(*path.guards, *absent))
        if sets:
            path.parts = [self._build_elements(inner, self.make_variable("e", term), sets)]
        else:
            shape, path.parts = self._split_function(inner, tables)
            path.shape = None if shape is None else inner.quantify(shape)
        # Only a set or a partial function has its elements as a part.
        if not absent and any(not is_builtin(part.term, "APPLY") for part in path.parts):
            path.elements = term if sets else builtin("DOMAIN", term)
        return path

    def _build_elements(
        self, outer: Path, element: Bound, sets: Iterable[tuple[int, Iterable[Value]]]
    ) -> Path:
        elements = ((n, e) for n, whole in sets for e in ORDER.sorted(frozenset(whole)))
        return self._build_path(outer, ref(element.symbol), elements, element)

    def _exclude_absent(self, term: Term, others: Sequence[Seen]) -> list[Term] | None:
        """``term # None`` for each value that stands for "no value"; None if one has no name."""
        guards: dict[Term, None] = {}
        for number, value in others:
            names = (name for name, values in self.sets.single if values[number] == value)
            name = next(names, Str(value) if isinstance(value, str) else None)
            if name is None or not isinstance(value, Model | str):
                return None
            guards[builtin("~", builtin("=", term, name))] = None
        return list(guards)

    def _split_function(
        self, path: Path, tables: Sequence[tuple[int, Mapping[Value, Value]]]
    ) -> tuple[Term | None, list[Path]]:
        """The shape and the parts of a function, a record, a tuple, a sequence or a partial function."""
        term, domain = path.term, builtin("DOMAIN", path.term)

        def descend(key: Bound) -> Path:
            return self._build_path(path, builtin("APPLY", term, ref(key.symbol)), values, key)

        def apply_to(key: str | int, *guards: Term) -> Path:
            part = builtin("APPLY", term, Str(key) if isinstance(key, str) else Num(key))
            values = ((n, table[key]) for n, table in tables if key in table)
            return self._build_path(replace(path, guards=(*path.guards, *guards)), part, values)

        values = [(n, value) for n, table in tables for value in table.values()]
        domains = dict.fromkeys((n, frozenset(table)) for n, table in tables)
        same = len({keys for _, keys in domains}) == 1
        if (sort := self.sets.find_equal(domains)) is not None and values:
            return builtin("=", domain, sort), [descend(self.choose_key(sort, path.scope))]
        if all(table and all(isinstance(k, str) for k in table) for _, table in tables):
            fields = sorted({str(name) for _, table in tables for name in table})
            if same:
                return builtin("=", domain, builtin("{}", *map(Str, fields))), [apply_to(f) for f in fields]
            return None, [apply_to(name, builtin("\\in", Str(name), domain)) for name in fields]
        if all(set(table) == set(range(1, len(table) + 1)) for _, table in tables):
            if same and 2 <= (length := len(tables[0][1])) <= _MAX_TUPLE:
                indices = builtin("..", Num(1), Num(length))
                return builtin("=", domain, indices), [apply_to(i + 1) for i in range(length)]
            index = self.make_variable("i", domain)
            elements = bind(Binder.MAP, (index,), builtin("APPLY", term, ref(index.symbol)))
            return builtin("\\in", term, builtin("Seq", elements)), [descend(index)]
        key = self.make_variable("k", domain)
        return None, [self._build_elements(path, key, tables), descend(key)]
