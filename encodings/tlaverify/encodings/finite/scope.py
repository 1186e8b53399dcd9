r"""The unknowns of an obligation: the possible values of its constants and variables in a small scope.

A fact about a symbol determines its type.  ``x \in SUBSET S`` gives a set of elements of S,
``f \in [S -> T]`` a function, ``x = e`` the value of e, and any other ``x \in S`` an element of S.

A constant that is used as a set, and about which there is no such fact, becomes a set of model values that
are named after it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import ClassVar, Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Circuit, Lit
from tlaverify.encodings.finite.combine import TooLarge
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import SPECULATIVE_DEPTH, Grounder
from tlaverify.encodings.finite.guesses import instances
from tlaverify.encodings.finite.symbolic import (
    Choice,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicSet,
    Ternary,
)
from tlaverify.encodings.finite.type_facts import TypeFacts, is_primed, is_symbol
from tlaverify.encodings.finite.unconstrained import PrimedMentions, actions_of, any_similar_value
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Kind, Str, Symbol, Term, is_builtin
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.lazy import FunctionSet, Powerset, Product, RecordSet, Sequences
from tlaverify.models.evaluate.steps import StepFunction, is_unbounded
from tlaverify.models.evaluate.values import ORDER, LazySet, Model, Value, function

_DEFAULT_SEQUENCE_LENGTH: Final = 2
"""Default maximum length of sequences whose elements cannot be enumerated."""


@dataclass(frozen=True, slots=True)
class SearchBounds:
    """The bounds of a search for a counterexample.

    models      the number of elements of a constant set.
    naturals    the number of natural numbers: Nat becomes ``0..naturals-1``.
    loose       whether constant sets without a type are arbitrary sets with common elements.  Else they are
                disjoint and have ``models`` elements.
    steps       the largest number of ground formulas.
    descending  whether CHOOSE takes the last value instead of the first, as in ``evaluate.Interpretation``.
    depth       the largest nesting of IFs on unknown arguments, which limits recursions.

    Models of exact queries suggest further values (``explain.counterexample.models``):

    numbers     additional integers.
    sizes       for single constants, the number of elements of a set, or the value of a number that is an
                interval's bound.
    longest     the largest length of sequences, which are then grounded element by element.  If it is 0,
                short sequences are listed as a whole.

    free        the possible next values of a variable that the action does not determine in all its cases.
                0: its old value, or one that another case assigns.  1: any value of the same kind.  2: any
                value.
    """

    models: int
    naturals: int
    loose: bool = False
    steps: int = 250_000
    descending: bool = False
    depth: int = SPECULATIVE_DEPTH
    numbers: tuple[int, ...] = ()
    sizes: tuple[tuple[Symbol, int], ...] = ()
    longest: int = 0
    free: int = 0

    def integers(self, more: int = 0) -> tuple[int, ...]:
        """The integers that stand in for Int. ``more`` extends the range beyond the naturals in scope."""
        return tuple(sorted({*range(-2, self.naturals + more), *self.numbers}))

    def size(self, symbol: Symbol) -> int:
        """The number of elements of the constant set."""
        return dict(self.sizes).get(symbol, self.models)


@dataclass(frozen=True, slots=True)
class Candidate:
    """Values for all symbols, from a model of the circuit.

    witnesses  values for the goal's quantified variables.
    """

    constants: Mapping[Symbol, Value]
    tables: Mapping[Symbol, Mapping[tuple[Value, ...], Value]]
    state: Mapping[Symbol, Value]
    next_state: Mapping[Symbol, Value]
    witnesses: tuple[Value, ...] = ()
    descending: bool = False


class Unknowns:
    """Makes the unknowns of an obligation in a scope, and reads their values from a model.

    work  the limit on conjunctions, as for ``Circuit``.
    """

    _GROUNDER: ClassVar = Grounder

    def __init__(
        self,
        declared: Iterable[Symbol],
        facts: Iterable[Term],
        goal: Term,
        definitions: Mapping[Symbol, Definition],
        scope: SearchBounds,
        work: int | None = None,
    ) -> None:
        self.circuit: Final = Circuit(work=work)
        self.scope = scope
        self.grounder: Final = self._GROUNDER(self.circuit, definitions, scope.integers(), scope.steps)
        self.grounder.descending = scope.descending
        self.grounder.max_depth = scope.depth
        self.next: Final = SymbolicFrame({}, None)
        self.now: Final = SymbolicFrame({}, self.next)
        self._definitions: Final = definitions
        self._tables: dict[Symbol, dict[tuple[Value, ...], Symbolic]] = {}
        self._type_facts: Final = TypeFacts(facts, goal, definitions)
        self.free_sets = False
        self.sizes: list[Lit] = []
        self.as_model_values: list[Lit] = []
        """The literals that give a model value to each constant without a type, such as ``NULL``."""
        self._wide = False
        self._open: list[Symbol] = []
        self.grounder.operators = self._operator
        self.grounder.strings = self._type_facts.strings()
        self._make([s for s in declared if s.kind in (Kind.CONSTANT, Kind.VARIABLE)])

    @property
    def memberships(self) -> list[Lit]:
        """The inputs that decide membership in unknown sets. ``sizes`` has those of variables."""
        return self.grounder.memberships

    def _make(self, symbols: list[Symbol]) -> None:
        used = self._type_facts.symbols_of(self._type_facts.terms)
        left = [s for s in symbols if s in used and s.arity == 0]
        for s in [s for s in left if s.kind is Kind.CONSTANT and self._type_facts.ends_interval(s)]:
            self.grounder.constants[s] = self.scope.size(s)
            left.remove(s)
        untyped = [s for s in left if s.kind is Kind.CONSTANT and self._type_facts.typing_fact(s) is None]
        for s in [s for s in untyped if self._type_facts.is_set(s)]:
            self.free_sets = True
            name = "e" if self.scope.loose else s.name
            names = frozenset(Model(f"{name}{i}") for i in range(1, self.scope.size(s) + 1))
            self.grounder.constants[s] = self._subset_of(names) if self.scope.loose else names
            left.remove(s)
        while left:
            ready = next((s for s in left if self._ready(s)), None)
            chosen = ready or left[0]
            left.remove(chosen)
            self._add(chosen, self._type_facts.typing_fact(chosen) if ready else None)
        self.grounder.everything = self._everything()
        steps = self._steps() if self._open else {}
        actions = actions_of(self._type_facts) if self._open and self.scope.free else []
        determined = PrimedMentions(self._type_facts, self._definitions).always(actions)
        for symbol in self._open:
            now = self.now.state[symbol]
            found = steps.get(symbol)
            if actions and symbol not in determined:
                self.next.state[symbol] = any_similar_value(
                    self.grounder, [now, *(found or ())], self._choice, self.scope.free > 1
                )
            elif found:
                self.next.state[symbol] = self._like([now, *found])
            else:
                self._wide = True
                self.next.state[symbol] = self._unknown(self._type_facts.typing_fact(symbol), self.now)
                self._wide = False

    def _steps(self) -> dict[Symbol, list[Symbolic]]:
        """The values that the actions among the facts may assign to the variables."""
        collected: dict[Symbol, list[Symbolic]] = {s: [] for s in self._open}
        self.grounder.collected = collected
        try:
            for fact in self._type_facts.conjuncts:
                if mentions_next(fact, self._definitions):
                    self.grounder.formula(fact, {}, self.now)
        except TooLarge:
            collected = {}
        self.grounder.collected = None
        self.grounder.forget()
        return collected

    def _like(self, shapes: list[Symbolic]) -> Symbolic:
        """Create an unknown that ranges over every possible value of the values in ``shapes``."""
        combine = self.grounder.combine
        try:
            stock = dict.fromkeys(v for s in shapes for v in combine.as_set(s).items)
            out = {v: self.circuit.new_input() for v in stock}
            self.grounder.memberships.extend(out.values())
            return SymbolicSet(out)
        except TooLarge:
            pass
        functions = [combine.as_function(s) for s in shapes]
        found = [f for f in functions if f is not None]
        partial = any(f.guards for f in found)
        if len(found) == len(shapes) and (partial or len({frozenset(f.items) for f in found}) == 1):
            columns: dict[Value, list[Symbolic]] = {}
            for f in found:
                for k, item in f.items.items():
                    columns.setdefault(k, []).append(item)
            return SymbolicFunction(
                {k: self._like(items) for k, items in columns.items()},
                {
                    k: self.circuit.new_input()
                    for k, items in columns.items()
                    if len(items) < len(found) or any(k in f.guards for f in found)
                },
            )
        return self._choice(list(dict.fromkeys(v for s in shapes for _, v in combine.alternatives(s))))

    def _add(self, symbol: Symbol, fact: tuple[str, Term] | None) -> None:
        if symbol.kind is Kind.CONSTANT:
            unknown = self.grounder.constants[symbol] = self._unknown(fact, self.now)
            if fact is None and isinstance(unknown, Choice):
                self.as_model_values += (-lit for v, lit in unknown.items.items() if not isinstance(v, Model))
            return
        before = len(self.memberships)
        if fact is None and self._type_facts.is_set(symbol):
            self.now.state[symbol] = self._subset_of(frozenset(self._everything()))
        else:
            self.now.state[symbol] = self._unknown(fact, self.now)
        self.sizes.extend(self.memberships[before:])
        step = self._step(symbol)
        if step is not None:
            found = self.grounder.value(step, {}, self.now)
            if found is not None and not isinstance(found, (Space, LazySet)):
                self.next.state[symbol] = found
                return
        self._open.append(symbol)

    def _step(self, symbol: Symbol) -> Term | None:
        """The term e of a fact ``x' = e`` whose symbols already have values."""
        for fact in self._type_facts.conjuncts:
            if is_builtin(fact, "="):
                left, right = fact.args
                mine = is_builtin(left, "'") and is_symbol(left.args[0], symbol)
                if mine and not self._missing([right]) and not is_primed(right):
                    return right
            if is_builtin(fact, "UNCHANGED"):
                inside = self._type_facts.unfold_head(fact.args[0])
                parts = inside.args if is_builtin(inside, "<<>>") else (inside,)
                if any(is_symbol(p, symbol) for p in parts):
                    return Apply(symbol)
        return None

    def _ready(self, symbol: Symbol) -> bool:
        fact = self._type_facts.typing_fact(symbol)
        return fact is not None and not self._missing([fact[1]])

    def _missing(self, terms: Iterable[Term]) -> bool:
        return any(
            s.arity == 0 and s not in self.grounder.constants and s not in self.now.state
            for s in self._type_facts.symbols_of(terms)
        )

    def _unknown(self, fact: tuple[str, Term] | None, frame: SymbolicFrame) -> Symbolic:
        """A new unknown of the type that the fact gives."""
        if fact is None:
            return self._choice(self._everything())
        relation, term = fact
        if relation == "pointwise":
            return self._pointwise(term, frame)
        found = self.grounder.value(term, {}, frame)
        if found is None:
            raise TooLarge
        if relation == "=":
            return found
        return self._subset_of(found) if relation == "\\subseteq" else self._element_of(found)

    def _pointwise(self, term: Term, frame: SymbolicFrame) -> Symbolic:
        """A function whose value for each argument is in a set that depends on the argument."""
        assert isinstance(term, Bind)
        bound = term.bounds[0]
        assert bound.domain is not None
        domain = self.grounder.value(bound.domain, {}, frame)
        if domain is None:
            raise TooLarge
        out: dict[Value, Symbolic] = {}
        guards: dict[Value, Lit] = {}
        for key, guard in self.grounder.items(domain):
            within = self.grounder.value(term.body, {bound.symbol: key}, frame)
            if within is None:
                raise TooLarge
            out[key] = self._element_of(within)
            if guard != TRUE:
                guards[key] = guard
        return SymbolicFunction(out, guards)

    def _subset_of(self, s: Symbolic) -> SymbolicSet:
        out: dict[Value, Lit] = {}
        for v, g in self._items(s):
            if g != FALSE:
                out[v] = self.circuit.new_input()
                self.grounder.memberships.append(out[v])
        return SymbolicSet(out)

    def _items(self, s: Symbolic) -> list[tuple[Value, Lit]]:
        if not self._wide:
            return self.grounder.items(s)
        wide = Grounder(self.circuit, self._definitions, self.scope.integers(more=1))
        wide.max_depth = self.scope.depth
        wide.strings = self.grounder.strings
        return wide.items(s)

    def _element_of(self, s: Symbolic) -> Symbolic:
        if isinstance(s, Powerset):
            return self._subset_of(s.base)
        if isinstance(s, Space) and s.op == "SUBSET":
            return self._subset_of(s.parts[0])
        if isinstance(s, FunctionSet) or (isinstance(s, Space) and s.op == "[->]"):
            domain, codomain = (s.domain, s.codomain) if isinstance(s, FunctionSet) else s.parts
            keys = [(k, g) for k, g in self.grounder.items(domain) if g != FALSE]
            return SymbolicFunction(
                {k: self._element_of(codomain) for k, _ in keys},
                {k: g for k, g in keys if g != TRUE},
                domain if isinstance(domain, Value) and is_unbounded(domain) and keys else None,
            )
        if isinstance(s, RecordSet):
            return SymbolicFunction({f: self._element_of(v) for f, v in s.fields})
        if isinstance(s, Product):
            return SymbolicFunction({i: self._element_of(f) for i, f in enumerate(s.factors, 1)})
        if self.scope.longest and isinstance(s, Sequences):
            return self._sequence_of(s.base)
        if isinstance(s, Space) and s.op == "Seq":  # its elements cannot be listed
            return self._sequence_of(s.parts[0])
        return self._choice([v for v, g in self._items(s) if g != FALSE])

    def _sequence_of(self, s: Symbolic) -> Symbolic:
        """A sequence of elements of ``s``.  If index i is in its domain, so are all smaller indices."""
        if s == frozenset():
            return ()
        guards: dict[Value, Lit] = {}
        guard = TRUE
        for i in range(1, (self.scope.longest or _DEFAULT_SEQUENCE_LENGTH) + 1):
            there = self.circuit.new_input()
            self.grounder.memberships.append(there)
            guard = guards[i] = self.circuit.and_((guard, there))
        return SymbolicFunction({k: self._element_of(s) for k in guards}, guards)

    def _choice(self, options: list[Value]) -> Symbolic:
        if not options:
            raise TooLarge
        ordered = sorted(options, key=_simplicity_key)
        return (
            ordered[0]
            if len(ordered) == 1
            else Choice(dict(zip(ordered, self.circuit.one_of(len(ordered)), strict=True)))
        )

    def _everything(self) -> list[Value]:
        """A few values of each kind that occurs."""
        out: dict[Value, None] = {}
        for c in self.grounder.constants.values():
            stock = ORDER.sorted(c) if isinstance(c, frozenset) else getattr(c, "items", ())
            if isinstance(c, (frozenset, SymbolicSet)):
                out.update(dict.fromkeys(v for v in stock if isinstance(v, Model)))
        for n in self.scope.integers()[1:]:
            out[n] = None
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
            table[args] = self._choice(options)
        return table[args]

    def learn(self, true: frozenset[Lit]) -> list[Lit]:
        """Return clauses that refute the wrong guesses of the model with the true inputs ``true``."""
        known: dict[Lit, bool] = {}
        try:
            return instances(self.grounder, lambda lit: self._holds(lit, true, known))
        except (TooLarge, OverflowError, RecursionError):
            return []

    def read(self, true: frozenset[Lit]) -> Candidate:
        """Decode the model whose set of true inputs is ``true``."""
        known: dict[Lit, bool] = {}

        def holds(lit: Lit) -> bool:
            return self._holds(lit, true, known)

        def value(v: Symbolic) -> Value:
            if isinstance(v, Choice):
                return next((x for x, g in v.items.items() if holds(g)), Model("undefined"))
            if isinstance(v, SymbolicSet):
                return frozenset(x for x, g in v.items.items() if holds(g))
            if isinstance(v, SymbolicFunction):
                items = {k: value(x) for k, x in v.items.items() if holds(v.guards.get(k, TRUE))}
                if v.numbers is None:
                    return function(items)
                known = {k: x for k, x in items.items() if isinstance(k, int)}
                return StepFunction(v.numbers, known)
            if isinstance(v, Space):
                raise TooLarge
            return v

        candidate = Candidate(
            {s: value(v) for s, v in self.grounder.constants.items()},
            {s: {a: value(v) for a, v in t.items()} for s, t in self._tables.items()},
            {s: value(v) for s, v in self.now.state.items()},
            {s: value(v) for s, v in self.next.state.items()},
            descending=self.scope.descending,
        )
        charge(Operation.GATE, len(known))
        return candidate

    def _holds(self, lit: Lit, true: frozenset[Lit], known: dict[Lit, bool]) -> bool:
        node = abs(lit)
        if node == TRUE:
            found = True
        elif node in known:
            found = known[node]
        else:
            parts = self.circuit.parts(node)
            found = node in true if parts is None else all(self._holds(p, true, known) for p in parts)
            known[node] = found
        return found if lit > 0 else not found


def formula_of(unknowns: Unknowns, term: Term) -> Ternary:
    """The formula's truth value in the unknown states."""
    return unknowns.grounder.formula(term, {}, unknowns.now)


def _simplicity_key(value: Value) -> tuple[object, ...]:
    """Sort key that puts simple values first, so that counterexamples are simple."""
    if isinstance(value, int):
        return 1, abs(value), value < 0
    return 2 if isinstance(value, Model) and not value.name.startswith("choice!") else 0, ORDER.key(value)
