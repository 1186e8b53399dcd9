r"""Conjecture lemmas of a few common forms from reachable states.  This needs no search.

    sent[s] = applied[s] + Len(socket[s])                       linear equations, also with positions
    logged = stored \o batch \o buffer                          concatenations and prefixes
    phase[c] = "granted" => askedAt[c] + Term <= busyUntil      bounds, under one guard
    table[k] = "done" => \E i \in DOMAIN log : log[i].key = k   references between tables, and unique keys

Source: Ernst et al., "The Daikon system for dynamic detection of likely invariants" (2007).
"""

from collections.abc import Iterator, Sequence
from functools import cached_property, partial, reduce
from itertools import combinations, permutations, product
from typing import Final, NamedTuple

from tlaverify.induction.problem.choices import find_choices
from tlaverify.kernel.binders import exists, forall
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import map_children, substitute, subterms
from tlaverify.kernel.term import (
    Apply,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.models.evaluate.values import Boolean
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.clauses.statement import state_one_of
from tlaverify.search.infer.mining.equations import solve_equations, write_equation
from tlaverify.search.infer.mining.paths import Path
from tlaverify.search.infer.mining.table import MinedComparison, Scope, ScopeTables

_MAX_VARIABLES: Final = 3
"""A scope has a row for each binding, and their number grows exponentially with the variables."""
_MAX_NUMBERS: Final = 30
"""Gaussian elimination is cubic in the number of terms."""
_MAX_OPERANDS: Final = 7
"""The terms of which all triples are tried: sequences to concatenate, or numbers to add."""
_MAX_LABELS: Final = 30
"""A term with more values than this is data, and no guard."""


class _Atom(NamedTuple):
    """A formula, and the rows in which it is true."""

    formula: Term
    rows: int


class Conjectures:
    """The conjectures about one system.  They hold in a sample of the evidence; the strongest come first."""

    def __init__(self, tables: ScopeTables) -> None:
        self._tables, self._system = tables, tables.system
        self._goals, self._paths = tables.goals, tables.paths.every
        self.shifted: Final = [term for term in tables.written if is_builtin(term, "+")]
        """The numbers of the state, each plus a constant such as a timeout."""
        scopes = dict.fromkeys(path.scope for path in self._paths if len(path.scope) <= _MAX_VARIABLES)
        self._scopes = [_ScopeConjectures(tables, s) for s in sorted(scopes, key=len) if tables[s].rows]

    @cached_property
    def laws(self) -> list[Term]:
        """The equations without a guard.  They seldom hold by chance."""
        return [law for scope in self._scopes for law in scope.list_laws()]

    @cached_property
    def variables(self) -> dict[Term, set[Symbol]]:
        """All conjectures, each with the variables that it reads."""
        choices = find_choices((*self._goals, self._system.next), self._system)
        counts = list(self._tables[()].list_counts())
        found = [*self.laws, *(choice.site.close(choice.has_candidate) for choice in choices)]
        found += (formula for scope in self._scopes for formula in scope.list_unguarded(counts))
        found += (formula for goal in self._goals for formula in self._widen_labels(goal))
        found += (formula for scope in self._scopes for formula in scope.list_guarded())
        return {formula: self._system.find_variables(formula) for formula in found}

    def _widen_labels(self, goal: Term) -> Iterator[Term]:
        """What the goal says about one label often holds at the labels before it, too."""

        def expand(term: Term) -> Term:
            is_about_state = self._system.find_variables(term)
            return map_children(unfold_head(term, self._system.own), expand) if is_about_state else term

        goal = expand(goal)
        tests = (term for term in subterms(goal) if is_builtin(term, "="))
        for label in dict.fromkeys(t.args[1].value for t in tests if isinstance(t.args[1], Str)):
            labels = [label]
            for other in next((own for own in map(_list_labels, self._paths) if label in own), []):
                wider = _replace_label([*labels, other], goal)
                if other != label and all(
                    w.find_counterexample(wider) is None for w in self._tables.evidence
                ):
                    labels.append(other)
            if len(labels) > 1:
                yield _replace_label(labels, goal)


def _list_labels(path: Path) -> list[str]:
    return sorted({value for _, value in path.values if isinstance(value, str)})[:_MAX_LABELS]


def _list_united(whole: Term) -> list[Term]:
    """The sets that a nested union joins."""
    return [*_list_united(whole.args[0]), whole.args[1]] if is_builtin(whole, "\\cup") else [whole]


def _replace_label(labels: Sequence[str], term: Term) -> Term:
    """Let each test for the first label accept all of them."""
    if is_builtin(term, "=") and term.args[1] == Str(labels[0]):
        return _state_labels(term.args[0], labels)
    return map_children(term, partial(_replace_label, labels))


def _state_labels(term: Term, labels: Sequence[str]) -> Apply:
    return state_one_of(term, [*map(Str, sorted(labels))])


class _ScopeConjectures:
    """The conjectures that quantify over one scope."""

    def __init__(self, tables: ScopeTables, scope: Scope) -> None:
        self._table = table = tables[scope]
        self._paths, self._units = tables.paths, tables.units
        self._written = [term for term in tables.written if term.free <= {bound.symbol for bound in scope}]
        self._shifted = [term for term in self._written if is_builtin(term, "+")]
        self._numbers = table.select(int)[:_MAX_NUMBERS]
        self._counters = [number for number in self._numbers if not table.is_constant(number)]
        self._strings = [t for t in table.select(str) if t not in table.keys and len(table[t]) <= _MAX_LABELS]
        self._labels = [term for term in self._strings if len(table[term]) > 1]

    def list_laws(self) -> Iterator[Term]:
        table = self._table
        yield from (forall(table.scope, equation) for equation in self._find_concatenations())
        numbers = list(filter(table.is_total, self._numbers))
        counters = list(filter(table.is_total, self._counters))
        if not counters:
            return
        counts = [count for count in table.list_counts() if table.is_total(count)]
        shares = self._list_shares(counters)
        values = {term: table.list_values(term) for term in (Num(1), *numbers, *counts, *shares)}
        # A basis of all equations may hide the plain one that says what a counter counts.
        groups = [[counter, *counts] for counter in counters if counts and table.is_own(counter)]
        for terms in (group[:_MAX_NUMBERS] for group in (*groups, list(values))):
            rows = list(dict.fromkeys(zip(*(values[term] for term in terms), strict=True)))
            charge(Operation.LEARNER_NODE, len(rows) + len(terms) ** 2)
            for sides in solve_equations(terms, rows):
                used = [term for term, _ in sides if term != Num(1)]
                if len(used) > 1 and table.is_own(*used) and not set(counters).isdisjoint(used):
                    yield forall(table.scope, write_equation(sides))

    def _list_shares(self, counters: Sequence[Term]) -> Sequence[Term]:
        """``IF payee = a THEN amount ELSE 0``: a number in transit counts for the key that goes with it."""
        table = self._table
        owners = [ref(bound.symbol) for bound in table.scope[-1:] if ref(bound.symbol) in table.keys]
        keys = [key for key in table.keys if not table.is_own(key) and not table.is_constant(key)]
        tests = [builtin("=", key, owner) for key, owner in product(keys, owners)]
        amounts = [counter for counter in counters if not table.is_own(counter)]
        shares = (builtin("IF", t, n, Num(0)) for t in filter(table.find_true_rows, tests) for n in amounts)
        return [share for share in shares if table.is_total(share)][:_MAX_OPERANDS]

    def list_unguarded(self, counts: Sequence[Term]) -> Iterator[Term]:
        """``counts`` are the sizes of sets without bound variables."""
        table = self._table
        for atom in self._atoms:
            if atom.rows == table.every and table.is_own(atom.formula):
                yield forall(table.scope, atom.formula)
        yield from self._list_unique_keys()
        counters = [n for n in self._counters if table.is_total(n) and table.is_own(n)][:_MAX_OPERANDS]
        if not table.scope:
            yield from self._list_leads(counters)
        yield from self._list_counted_bounds(counters, counts)

    def _list_leads(self, counters: Sequence[Term]) -> Iterator[Term]:
        """``version <= updates + 30``: one counter never grows faster than another."""
        for slow, fast in permutations(counters, 2):
            starts = [min(v for v in self._table[side] if isinstance(v, int)) for side in (slow, fast)]
            lead = starts[0] - starts[1]
            limit = builtin("+", fast, Num(lead)) if lead > 0 else fast
            if self._is_at_most(slow, limit):
                yield builtin("<=", slow, limit)

    def _list_counted_bounds(self, counters: Sequence[Term], counts: Sequence[Term]) -> Iterator[Term]:
        """If each process adds at most once, a counter and its copies stay below the number that have."""
        for counter, count in product(counters, counts):
            if self._is_at_most(counter, count):
                yield forall(self._table.scope, builtin("<=", counter, count))

    def list_guarded(self) -> Iterator[Term]:
        table = self._table
        atoms = [atom for atom in self._atoms if atom.rows not in (0, table.every)]
        charge(Operation.LEARNER_NODE, len(atoms) * (1 + len(self._labels)))
        for atom in atoms:
            parts = set(subterms(atom.formula))
            guards = [flag.formula for flag in self._flags if not flag.rows & ~atom.rows and flag != atom]
            for term in filter(table.is_total, self._labels):
                labels = [str(label) for label, rows in table[term].items() if not rows & ~atom.rows]
                is_tautology = term in parts and not parts.isdisjoint(map(Str, labels))
                if labels and not is_tautology:
                    guards.append(_state_labels(term, labels))
            for guard in guards:
                if table.is_own(guard, atom.formula):
                    yield forall(table.scope, builtin("=>", guard, atom.formula))

    @cached_property
    def _atoms(self) -> list[_Atom]:
        formulas = [*self._list_prefixes(), *self._list_witnesses(), *self._tests]
        formulas += (*map(negation, self._tests), *self._list_narrower_types())
        atoms = [*self._list_equalities(), *self._list_label_sets(), *self._list_bounds()]
        atoms += map(self._evaluate, formulas)
        # ``s = <<>>`` says the same as these, and needs no type.
        lengths = [builtin("Len", sequence) for sequence in self._table.sequences]
        clumsy = {builtin(relation, length, Num(0)) for length in lengths for relation in ("=", "<=")}
        return [atom for atom in atoms if atom.formula not in clumsy]

    @cached_property
    def _tests(self) -> list[Term]:
        """The Booleans, and the tests for a quorum, for None, for emptiness and for membership."""
        table = self._table
        tests = [*table.select(Boolean), *filter(is_formula, self._written)]
        for term, (name, values) in product(table.terms, self._paths.sets.single):
            if values[0] in table[term] and table.system.find_variables(term):
                tests.append(builtin("=", term, name))
        tests += (builtin("=", sequence, builtin("<<>>")) for sequence in table.sequences)
        for whole in table.select(frozenset):
            members = {member for value in table[whole] if isinstance(value, frozenset) for member in value}
            tests.append(builtin("=", whole, builtin("{}")))
            for term in table.terms:
                is_element = not members.isdisjoint(table[term]) and not table.is_constant(term)
                if is_element and (term.free or term not in self._numbers):
                    tests.append(builtin("\\in", term, whole))
        return tests

    @cached_property
    def _flags(self) -> list[_Atom]:
        """The tests and their negations that can be guards."""
        total = filter(self._table.is_total, self._tests)
        flags = (self._evaluate(formula) for test in total for formula in (test, negation(test)))
        return [flag for flag in flags if flag.rows]

    def _evaluate(self, formula: Term) -> _Atom:
        if is_builtin(formula, "~"):
            (test,) = formula.args
            return _Atom(formula, sum(self._table[test].values()) & ~self._table.find_true_rows(test))
        return _Atom(formula, self._table.find_true_rows(formula))

    def _compare(self, relation: str, left: Term, right: Term) -> _Atom:
        """The comparison, after the conditions under which its sides have values."""
        if relation == "<":
            _, rows = self._table.compare(MinedComparison("<=", right, left))
        else:
            rows, _ = self._table.compare(MinedComparison(relation, left, right))
        return _Atom(self._table.add_conditions(builtin(relation, left, right)), rows)

    def _is_at_most(self, left: Term, right: Term) -> bool:
        return self._compare("<=", left, right).rows == self._table.every

    def _are_related(self, left: Term, right: Term) -> bool:
        """Whether the specification may compare the numbers.  Others are ordered only by chance."""
        table = self._table
        if table.is_constant(left) and table.is_constant(right):
            return False
        one, other = (self._units.infer_unit(side, table.scope) for side in (left, right))
        return one is None or other is None or one.representative is other.representative

    def _list_equalities(self) -> Iterator[_Atom]:
        table = self._table
        for left, right in combinations(table.terms, 2):
            shared = table[left].keys() & table[right].keys()
            if len(shared) > 1 and (left not in self._numbers or self._are_related(left, right)):
                yield self._compare("=", left, right)
        counters = self._counters[:_MAX_OPERANDS]
        pairs = [pair for pair in combinations(counters, 2) if self._are_related(*pair)]
        # One number may be updated a step before the other.
        for pair in (*product(counters, table.list_sizes()), *pairs):
            for left, right in (pair, *((a, builtin("+", b, Num(1))) for a, b in permutations(pair))):
                yield _Atom(builtin("=", left, right), self._compare("=", left, right).rows)
        for number in self._numbers:
            yield _Atom(table.add_conditions(builtin("=", number, Num(0))), table[number].get(0, 0))

    def _list_label_sets(self) -> Iterator[_Atom]:
        """The labels that a term has under each guard."""
        table = self._table
        regions = [table.every, *(flag.rows for flag in self._flags)]
        regions += (rows for term in self._labels for rows in table[term].values())
        for term in self._strings:
            sets = (tuple(str(v) for v, rows in table[term].items() if rows & region) for region in regions)
            for labels in sorted(dict.fromkeys(filter(None, sets)), key=len):
                yield _Atom(
                    table.add_conditions(_state_labels(term, labels)), sum(table[term][v] for v in labels)
                )

    def _list_bounds(self) -> Iterator[_Atom]:
        table = self._table
        pairs = [*product(self._shifted, self._numbers), *combinations(self._numbers, 2)]
        pairs = [pair for pair in pairs if self._are_related(*pair) and pair[1] not in subterms(pair[0])]
        pairs += ((Num(0), number) for number in self._counters)
        for number in self._counters:  # a counter may begin at another numeral
            least = min(value for value in table[number] if isinstance(value, int))
            if least > 1:
                yield _Atom(builtin("<=", Num(least), number), sum(table[number].values()))
        for pair in pairs:
            for lower, upper in permutations(pair):
                yield from (self._compare(order, lower, upper) for order in ("<", "<="))
        counters = self._counters[:_MAX_OPERANDS]
        for (one, other), limit in product(combinations(counters, 2), self._numbers):
            if limit in (one, other) or not table.is_own(one, other, limit):
                continue
            if all(self._is_at_most(part, limit) for part in (one, other)):
                total = builtin("+", one, other)
                if not table.is_constant(limit):  # what is done and what is left may overlap
                    yield _Atom(builtin("<=", limit, total), self._compare("<=", limit, total).rows)
                if self._is_at_most(total, limit):
                    yield _Atom(builtin("<=", total, limit), table.every)

    def _find_concatenations(self) -> Iterator[Term]:
        table = self._table
        sequences = list(filter(table.is_total, table.sequences))[:_MAX_OPERANDS]
        values = {term: [v for v in table.list_values(term) if isinstance(v, tuple)] for term in sequences}
        for count in (2, 3, 4):
            for whole, *parts in permutations(sequences, count + 1):
                rows = zip(*(values[term] for term in (whole, *parts)), strict=True)
                if table.is_own(whole, *parts) and all(row[0] == sum(row[1:], ()) for row in rows):
                    yield builtin("=", whole, reduce(partial(builtin, "\\o"), parts))

    def _list_narrower_types(self) -> Iterator[Term]:
        r"""``held[u] \in Doc`` for the type ``Doc \cup {None}``.  The module's own names come first."""
        named = self._paths.sets.known
        for path in self._table.paths:
            if path.types and is_builtin(union := path.types[0], "\\cup"):
                parts = [name for name, sets in named if any(value in sets[n] for n, value in path.values)]
                parts += (part for part in _list_united(union) if not is_builtin(part, "{}"))
                yield from (builtin("\\in", path.term, part) for part in dict.fromkeys(parts))

    def _list_prefixes(self) -> Iterator[Term]:
        for short, long in permutations(self._table.sequences[:_MAX_OPERANDS], 2):
            if (self._table[short].keys() & self._table[long].keys()) - {()}:
                index = self._paths.make_variable("n", builtin("..", Num(1), builtin("Len", short)))
                same = builtin("=", *(builtin("APPLY", side, ref(index.symbol)) for side in (short, long)))
                yield conjunction(
                    [builtin("<=", builtin("Len", short), builtin("Len", long)), forall([index], same)]
                )

    def _list_witnesses(self) -> Iterator[Term]:
        """That some entry of another collection has a key, or has reached a number."""
        table = self._table
        for path in table.others:
            entry, values = path.scope[-1], {value for _, value in path.values}
            if path.term == ref(entry.symbol):
                continue
            keys = (key for key in table.keys if table.is_own(key) and len(values & table[key].keys()) > 1)
            claims = [builtin("=", path.term, key) for key in keys]
            if not table.scope and all(isinstance(value, int) for value in values):
                claims += (builtin("<=", n, path.term) for n in self._counters)
            yield from (exists([entry], conjunction([*path.guards, claim])) for claim in claims)

    def _list_unique_keys(self) -> Iterator[Term]:
        """That no two entries have the same key, and that the numbers in a sequence increase."""
        table = self._table
        if not table.scope or (domain := table.scope[-1].domain) is None:
            return
        one = table.scope[-1].symbol
        other = self._paths.make_variable(f"{one.name}2", domain)
        rename = partial(substitute, values={one: ref(other.symbol)})
        for path in table.paths:
            key = path.term
            is_field = one in key.free and key != ref(one) and not path.parts
            if not is_field or key not in (*table.keys, *self._numbers):
                continue
            given = [*path.guards, *map(rename, path.guards)]
            given += (negation(test) for test in self._tests if is_builtin(test, "=") and test.args[0] == key)
            laws = [(builtin("=", key, rename(key)), builtin("=", ref(one), ref(other.symbol)))]
            if key in self._numbers and ref(one) in self._numbers:
                earlier = builtin("<", ref(one), ref(other.symbol))
                laws[:0] = [(earlier, builtin(order, key, rename(key))) for order in ("<", "<=")]
            for premise, conclusion in laws:
                yield forall((*table.scope, other), builtin("=>", conjunction([*given, premise]), conclusion))
