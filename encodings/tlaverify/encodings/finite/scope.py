r"""The unknowns of an obligation: the possible values of its constants and variables in a small scope.

A fact about a symbol determines its type.  ``x \in SUBSET S`` gives a set of elements of S,
``f \in [S -> T]`` a function, ``x = e`` the value of e, and any other ``x \in S`` an element of S.

A constant that is used as a set, and about which there is no such fact, becomes a set of model values that
are named after it.
"""

from collections.abc import Iterable, Mapping
from functools import partial
from itertools import chain, count
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import TRUE, Assignment, Circuit, Lit
from tlaverify.encodings.finite.combine import elements_of
from tlaverify.encodings.finite.elements import pick_among, pick_element
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.step import StepBuilder
from tlaverify.encodings.finite.symbolic import (
    Choice,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicInt,
    SymbolicSet,
    Ternary,
    TooLarge,
    decode,
)
from tlaverify.encodings.finite.type_facts import TypeFacts
from tlaverify.encodings.finite.unconstrained import any_similar_value
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Bind, Kind, Str, Symbol, Term, conjunction
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.values import Model, Value


class SearchBounds(Struct, frozen=True):
    """The bounds of a search for a counterexample.

    models      the number of elements of a constant set.
    naturals    the number of natural numbers: Nat becomes ``0..naturals-1``.
    loose       whether constant sets without a type are arbitrary sets with common elements.  Else they are
                disjoint and have ``models`` elements.
    steps       the largest number of ground formulas.
    descending  whether CHOOSE takes the last value instead of the first, as in ``evaluate.Interpretation``.
    depth       the largest nesting of recursive calls.
    numbers     additional integers.
    sizes       for single constants, the number of elements of a set, or the value of a number that is an
                interval's bound.
    longest     the largest length of sequences, and the largest size of a subset of an infinite set.
    unbounded   whether an unknown integer may have any value.  ``naturals`` then only limits the numbers that
                must be listed, such as the arguments of a function.  If the scope is also ``loose``, the
                bounds of intervals are such unknowns, too.
    free        the possible next values of a variable that the action does not determine in all its cases.
                0: any value of its type.  1: any value of the same kind.  2: any
                value.
    """

    models: int
    naturals: int
    loose: bool = False
    steps: int = 250_000
    descending: bool = False
    depth: int = Limits().depth
    numbers: tuple[int, ...] = ()
    sizes: tuple[tuple[Symbol, int], ...] = ()
    longest: int = Limits().length
    unbounded: bool = False
    free: int = 0

    def integers(self, more: int = 0) -> tuple[int, ...]:
        """The integers that stand in for Int. ``more`` extends the range beyond the naturals in scope."""
        return tuple(sorted({*range(-2, self.naturals + more), *self.numbers}))

    def size(self, symbol: Symbol) -> int:
        """The number of elements of the constant set."""
        return dict(self.sizes).get(symbol, self.models)


class Candidate(Struct, frozen=True):
    """Values for all symbols, from a model of the circuit.

    witnesses  values that the evaluator tries for quantifiers over infinite sets.
    """

    constants: Mapping[Symbol, Value]
    tables: Mapping[Symbol, Mapping[tuple[Value, ...], Value]]
    state: Mapping[Symbol, Value]
    next_state: Mapping[Symbol, Value]
    scope: SearchBounds
    witnesses: tuple[Value, ...] = ()


class Unknowns:
    """Makes the unknowns of an obligation in a scope, and reads their values from a model.

    work  the limit on conjunctions, as for ``Circuit``.
    """

    def __init__(
        self,
        declared: Iterable[Symbol],
        facts: Iterable[Term],
        goal: Term,
        definitions: Definitions,
        scope: SearchBounds,
        work: int | None = None,
    ) -> None:
        self.circuit: Final = Circuit(work=work)
        self.scope = scope
        precision = Precision.INTEGERS if scope.unbounded else Precision.FINITE
        self.grounder: Final = Grounder(self.circuit, definitions, scope.integers(), scope.steps, precision)
        self.grounder.descending = scope.descending
        self.grounder.limits = Limits(length=scope.longest, elements=scope.longest, depth=scope.depth)
        self.next: Final = SymbolicFrame({}, None)
        self.now: Final = SymbolicFrame({}, self.next)
        self._tables: dict[Symbol, dict[tuple[Value, ...], Symbolic]] = {}
        self._type_facts: Final = TypeFacts(facts, goal, definitions)
        self._actions: Final = self._type_facts.list_actions()
        self.free_sets = False
        self.free_variables = False
        """Whether the action leaves a variable without a next value in one of its cases."""
        self.sizes: list[Lit] = []
        """The inputs that decide membership in the unknown sets of the variables."""
        self.as_model_values: list[Lit] = []
        """The literals that give a model value to each constant without a type, such as ``NULL``."""
        self.grounder.operators = self._operator
        self.grounder.strings = self._type_facts.strings()
        self._make([s for s in declared if s.kind in (Kind.CONSTANT, Kind.VARIABLE)])

    def _make(self, symbols: list[Symbol]) -> None:
        used = self._type_facts.symbols_of(self._type_facts.terms)
        left = [s for s in symbols if s in used and s.arity == 0]
        for s in [s for s in left if s.kind is Kind.CONSTANT and self._type_facts.ends_interval(s)]:
            if self.scope.unbounded and self.scope.loose:
                self.free_sets = True
                self.grounder.constants[s] = SymbolicInt(self.circuit.new_integer())
            else:
                self.grounder.constants[s] = self.scope.size(s)
            left.remove(s)
        untyped = [s for s in left if s.kind is Kind.CONSTANT and self._type_facts.typing_fact(s) is None]
        sets = [s for s in untyped if self._type_facts.is_set(s)]
        prefixes = self._choose_prefixes(sets, symbols)
        for s in sets:
            self.free_sets = True
            name = "e" if self.scope.loose else prefixes[s]
            names = frozenset(Model(f"{name}{i}") for i in range(1, self.scope.size(s) + 1))
            self.grounder.constants[s] = self._subset_of(names) if self.scope.loose else names
            left.remove(s)
        while left:
            ready = next((s for s in left if self._ready(s)), None)
            chosen = ready or left[0]
            left.remove(chosen)
            self._add(chosen, self._type_facts.typing_fact(chosen) if ready else None)
        self.grounder.everything = self._everything()
        self.grounder.forget()
        self.now.views.clear()
        if self.now.state:
            builder = StepBuilder(self.grounder, [*self.now.state], self.now.state, self._free, self._widen)
            self.next.state.update(builder.build(conjunction(self._actions)).state)

    def _choose_prefixes(self, sets: Iterable[Symbol], declared: Iterable[Symbol]) -> dict[Symbol, str]:
        """The elements of Acceptors are ``a1, a2``, or ``acc1, acc2`` if the obligation has a name ``a1``."""
        used = symbols_in(conjunction(self._type_facts.terms), self.grounder.definitions)
        taken = {s.name.partition("!")[0] for s in (*declared, *used)}  # a Skolem constant is ``a1!0``
        prefixes = {}
        for s in sorted(sets, key=lambda s: (len(s.name), s.name)):
            name = next((part for part in reversed(s.name.split("!")) if not part.isdigit()), s.name)
            word = name.lower()
            numbers = range(1, self.scope.size(s) + 1)
            short = (word[:n] for n in (1, 3, 4, 6) if n < len(name) and word[:n].isidentifier())
            options = chain(short, (name + "_" * n for n in count()))
            prefixes[s] = next(p for p in options if taken.isdisjoint(f"{p}{i}" for i in numbers))
            taken.update(f"{prefixes[s]}{i}" for i in numbers)
        return prefixes

    def _free(self, variable: Symbol) -> Symbolic:
        """The next value of a variable that the action does not assign."""
        self.free_variables = bool(self._actions)
        if not self.scope.free:
            return self._widen(variable)
        return any_similar_value(
            self.grounder, [self.now.state[variable], self._widen(variable)], self.scope.free > 1
        )

    def _widen(self, variable: Symbol) -> Symbolic:
        """Another unknown of the variable's type, with one more number."""
        self.grounder.set_integers(self.scope.integers(more=1))
        try:
            return self._unknown(self._type_facts.typing_fact(variable))
        finally:
            self.grounder.set_integers(self.scope.integers())

    def _subset_of(self, members: Symbolic) -> Symbolic:
        return pick_element(self.grounder, Space("SUBSET", (members,)))

    def _add(self, symbol: Symbol, fact: tuple[str, Term] | None) -> None:
        if symbol.kind is Kind.CONSTANT:
            unknown = self.grounder.constants[symbol] = self._unknown(fact)
            if fact is None and isinstance(unknown, Choice):
                self.as_model_values += (-lit for v, lit in unknown.items.items() if not isinstance(v, Model))
            return
        before = len(self.grounder.memberships)
        if fact is None and self._type_facts.is_set(symbol):
            self.now.state[symbol] = self._subset_of(frozenset(self._everything()))
        else:
            self.now.state[symbol] = self._unknown(fact)
        self.sizes.extend(self.grounder.memberships[before:])

    def _ready(self, symbol: Symbol) -> bool:
        fact = self._type_facts.typing_fact(symbol)
        return fact is not None and all(
            s.arity or s in self.grounder.constants or s in self.now.state
            for s in self._type_facts.symbols_of([fact[1]])
        )

    def _unknown(self, fact: tuple[str, Term] | None) -> Symbolic:
        """A new unknown of the type that the fact gives."""
        if fact is None:
            return pick_among(self.grounder, self._everything())
        relation, term = fact
        if relation == "pointwise":
            return self._pointwise(term)
        found = self._require_value(term, {})
        if relation == "=":
            return found
        return self._subset_of(found) if relation == "\\subseteq" else pick_element(self.grounder, found)

    def _require_value(self, term: Term, env: Env) -> Symbolic:
        if (found := self.grounder.value(term, env, self.now)) is None:
            raise TooLarge
        return found

    def _pointwise(self, term: Term) -> Symbolic:
        """A function whose value for each argument is in a set that depends on the argument."""
        assert isinstance(term, Bind)
        bound = term.bounds[0]
        assert bound.domain is not None
        keys, _ = self.grounder.list_keys(self._require_value(bound.domain, {}))
        return SymbolicFunction(
            {k: pick_element(self.grounder, self._require_value(term.body, {bound.symbol: k})) for k in keys},
            {key: guard for key, guard in keys.items() if guard != TRUE},
        )

    def _everything(self) -> list[Value]:
        """A few values of each kind that occurs."""
        out: dict[Value, None] = {}
        for c in self.grounder.constants.values():
            if isinstance(c, (frozenset, SymbolicSet)):
                out.update(dict.fromkeys(v for v, _ in elements_of(c) if isinstance(v, Model)))
        out.update(dict.fromkeys(self.scope.integers()[1:]))
        for t in self._type_facts.terms:
            for s in subterms(t):
                if isinstance(s, Str) and len(out) < 24:
                    out[s.value] = None
        out[Model("other")] = None
        return list(out)

    def _operator(self, symbol: Symbol, args: tuple[Value, ...], formula: bool) -> Symbolic:
        """The value of a declared operator, from a table that is extended when it is used."""
        table = self._tables.setdefault(symbol, {})
        if args not in table:
            options: list[Value] = [values.FALSE, values.TRUE] if formula else self._everything()
            table[args] = pick_among(self.grounder, options)
        return table[args]

    def read(self, model: Assignment) -> Candidate:
        """The values of all symbols in the model."""
        value = partial(decode, model=model)
        candidate = Candidate(
            {s: value(v) for s, v in self.grounder.constants.items()},
            {s: {a: value(v) for a, v in t.items()} for s, t in self._tables.items()},
            {s: value(v) for s, v in self.now.state.items()},
            {s: value(v) for s, v in self.next.state.items()},
            self.scope,
        )
        charge(Operation.GATE, len(model.known))
        return candidate

    def ground(self, formula: Term) -> Ternary:
        """The formula's truth value in the unknown states."""
        return self.grounder.formula(formula, {}, self.now)
