r"""Give each constant set a sort of its own, so that Z3 can instantiate quantifiers from its models.

Before: ``\A x : x \in Node => \E q : q \in Quorum /\ member(x, q)``, all of the sort U.
After:  ``\A x : Node, \E q : Quorum : member(x, q)``, without triggers.

Soundness.  We turn a model of the assertions into a model of the script, in three steps.

1. ``x \in S`` becomes a predicate of x, for a constant S.  The model says where it is true.
2. Two places of the sort U get the same sort if one term stands in both, or if they are compared.  Each sort
   is a copy of the universe.  No formula relates two sorts, so sets may overlap or be equal.
3. A sort may shrink to the values that satisfy one unary predicate, its *guard*, which is then always true.
   A formula in negation normal form stays true in a substructure that has the witnesses of its ``\E``.  So
   the assertions must show that the guard holds of something, of the value of each function into the sort,
   and of each witness.  A set that may be empty therefore keeps its guard.

Source: K. Claessen, A. Lillieström and N. Smallbone, "Sort it out with monotonicity", CADE 2011, section 4,
for step 2; O. Padon et al., "Paxos made EPR", OOPSLA 2017, section 3, for why Z3 decides such scripts.
"""

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence, Set
from functools import lru_cache
from typing import NamedTuple

from msgspec import Struct, field

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Unencodable
from tlaverify.encodings.horn import list_clauses
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.partition import Partition
from tlaverify.encodings.smt import BOOL, INT, Expr, U
from tlaverify.encodings.statement import list_subterms, text


def write_sorted(assertions: Sequence[Expr]) -> str:
    """A script that is satisfiable if the assertions, in negation normal form, are.

    Raises Unencodable if they quantify over integers, or use records, sequences or functions as values.
    """
    values = frozenset[Expr]().union(*map(_list_values, assertions))
    formulas = [_name_memberships(assertion, values) for assertion in assertions]
    sorts, uses = Partition(), [_find_uses(formula) for formula in formulas]
    for use in uses:
        for one, other in use.same:
            sorts.join(one, other)
    symbols = {name: e for use in uses for name, e in use.symbols.items()}
    guards = _choose_guards(formulas, uses, symbols, sorts)
    names = {sorts.find((name, 0)): symbol_text(f"sort {name}") for name in symbols if name in guards}

    def name_sort(place: Hashable, sort: str = U) -> str:
        return names.setdefault(sorts.find(place), symbol_text(f"sort {len(names)}")) if sort == U else sort

    lines = []
    for name, e in symbols.items():
        arguments = " ".join(name_sort((name, n), argument.sort) for n, argument in enumerate(e.args))
        lines.append(f"(declare-fun {symbol_text(name)} ({arguments}) {name_sort(name, e.sort)})")
    for formula, use in zip(formulas, uses, strict=True):
        lines.append(_write(formula, tuple(map(name_sort, use.terms)), guards.intersection(use.symbols)))
    return "\n".join(("(set-logic ALL)", *(f"(declare-sort {s} 0)" for s in names.values()), *lines, ""))


@lru_cache(1024)
def _list_values(assertion: Expr) -> frozenset[Expr]:
    """The sets that are elements or are compared.  A variable may stand for one, so they get no predicate."""
    values: set[Expr] = set()
    for e in list_subterms(assertion):
        is_operator = e.op is smt.APPLY and "!" in e.name and e.args and e.name != "in!"
        if is_operator or any(v.sort == INT for v in e.bound):
            raise Unencodable("sorts are only for relations and functions on constant sets")
        if "/" not in e.name:  # an opaque operator, such as IsFiniteSet, says nothing about elements
            values.update(e.args[:1] if e.name == "in!" else e.args)
    return frozenset(e for e in values if e.op is smt.APPLY and not e.args)


@lru_cache(16384)
def _name_memberships(e: Expr, values: frozenset[Expr]) -> Expr:
    args = tuple(_name_memberships(argument, values) for argument in e.args)
    if e.name == "in!" and args[1].op is smt.APPLY and not args[1].args and args[1] not in values:
        return smt.app(f"in? {args[1].name}", args[:1], BOOL)
    return smt.quantified(e.op, args[0], e.bound) if e.bound else e.with_args(args)


class _Uses(Struct):
    """What one formula says about sorts.

    A *place* is the name of a symbol for its value, a name and a number for an argument, or a quantifier and
    one of its variables.

    terms    the places of the variables and values of the sort U.
    same     pairs of places that need the same sort.
    symbols  one application of each.
    guarded  the unary predicates that quantifiers apply to their own variables.
    """

    terms: dict[Hashable, None] = field(default_factory=dict)
    same: set[tuple[Hashable, Hashable]] = field(default_factory=set)
    symbols: dict[str, Expr] = field(default_factory=dict)
    guarded: list[str] = field(default_factory=list)
    existential: list[Expr] = field(default_factory=list)

    def visit(self, e: Expr, binders: Mapping[Expr, Expr]) -> Hashable:
        """Returns the place of ``e``, if its sort is U."""
        if e.bound:
            self.terms.update({(e, v): None for v in e.bound if v.sort == U})
            self.existential += [e] if e.op is smt.EXISTS else []
            atoms = (part.args[0] if part.op is smt.NOT else part for part in (*e.args, *e.args[0].args))
            self.guarded += (atom.name for atom in atoms if _is_unary(atom) and atom.args[0] in e.bound)
            return self.visit(e.args[0], {**binders, **dict.fromkeys(e.bound, e)})
        if e.quantified and e.op not in (smt.AND, smt.OR):
            raise Unencodable("a term contains a quantifier")
        places = [self.visit(argument, binders) for argument in e.args]
        own = [(n, place) for n, place in enumerate(places) if e.args[n].sort == U]
        if e.op is not smt.APPLY:  # it compares its arguments, or is an IF
            self.same.update((own[0][1], place) for _, place in own)
            return own[0][1] if own else (binders.get(e), e)
        self.symbols[e.name] = e
        self.same.update(((e.name, n), place) for n, place in own)
        self.terms.update({e.name: None} if e.sort == U else {})
        return e.name


@lru_cache(1024)
def _find_uses(formula: Expr) -> _Uses:
    uses = _Uses()
    uses.visit(formula, {})
    return uses


def _is_unary(e: Expr) -> bool:
    return e.op is smt.APPLY and e.sort == BOOL and len(e.args) == 1 and e.args[0].sort == U


def _choose_guards(
    formulas: Sequence[Expr], uses: Sequence[_Uses], symbols: Mapping[str, Expr], sorts: Partition
) -> frozenset[str]:
    """Propose the most frequent predicate of each sort, and drop guards until step 3 applies to the rest."""
    inhabited = {name for formula in formulas for name in _list_inhabited(formula)}
    guards: dict[Hashable, str] = {}
    for name, _ in Counter(name for use in uses for name in use.guarded if name in inhabited).most_common():
        guards.setdefault(sorts.find((name, 0)), name)
    functions = [name for name, e in symbols.items() if e.sort == U]
    while True:
        chosen = frozenset(guards.values())
        types = {t for formula in formulas for t in _list_types(formula, chosen)}
        closed = {(t.symbol, t.guard) for t in types if t.argument is None}
        if any(sorts.find(f) in guards and (f, guards[sorts.find(f)]) not in closed for f in functions):
            raise Unencodable(
                "a value may lie outside the set of its sort"
            )  # with guards, Z3 seldom succeeds
        failed: set[Hashable] = set()
        for e in (e for use in uses for e in use.existential):
            unsure = {v: guards[sorts.find((e, v))] for v in e.bound if sorts.find((e, v)) in guards}
            while sure := [v for v in unsure if _implies(e.args[0], v, unsure[v], unsure.keys(), types)]:
                del unsure[sure[0]]
            failed.update(sorts.find((e, v)) for v in unsure)
        if failed.isdisjoint(guards):
            return chosen
        guards = {sort: name for sort, name in guards.items() if sort not in failed}


def _list_inhabited(e: Expr) -> Iterator[str]:
    if _is_unary(e):
        yield e.name
    for part in e.args if e.op in (smt.AND, smt.EXISTS) else ():
        yield from _list_inhabited(part)


class _Type(NamedTuple):
    """The guard holds of a function's value, or of an argument for which a relation is true.

    given  the arguments that must satisfy the guards of their sorts for that.
    """

    symbol: str
    argument: int | None
    guard: str
    given: tuple[int, ...]


@lru_cache(4096)
def _list_types(formula: Expr, guards: frozenset[str]) -> list[_Type]:
    types = []
    for _, premises, head in (clause for clause in list_clauses(formula) if clause.head.name in guards):
        tests = [p for p in premises if p.name in guards and p.args[0].op is smt.VARIABLE]
        # Either the head is about a function, or the only other premise is a relation.
        (term,) = head.args
        own, *others = [p for p in premises if p not in tests] + [term]
        variables = {argument for argument in own.args if argument.op is smt.VARIABLE}
        if own.op is smt.APPLY and len(variables) == len(own.args) and others in ([], [term]):
            given = tuple(n for n, argument in enumerate(own.args) if any(argument in t.args for t in tests))
            if not others or term in variables:
                types.append(_Type(own.name, own.args.index(term) if others else None, head.name, given))
    return types


def _implies(e: Expr, x: Expr, guard: str, unsure: Set[Expr], types: Set[_Type]) -> bool:
    """Whether the formula implies the guard of x, if all variables but the unsure ones satisfy theirs."""
    if e.op in (smt.AND, smt.OR):
        return (any if e.op is smt.AND else all)(_implies(part, x, guard, unsure, types) for part in e.args)
    if e.op is smt.EXISTS:
        return x not in e.bound and _implies(e.args[0], x, guard, {*unsure, *e.bound}, types)
    if e.op is not smt.APPLY or x not in e.args:
        return False
    own = (t for t in types if (t.symbol, t.guard) == (e.name, guard) and t.argument is not None)
    return e.name == guard or any(
        e.args[t.argument or 0] is x and all(e.args[n].free.isdisjoint(unsure) for n in t.given) for t in own
    )


@lru_cache(1024)
def _write(formula: Expr, sorts: tuple[str, ...], guards: frozenset[str]) -> str:
    sort_at = dict(zip(_find_uses(formula).terms, sorts, strict=True))

    def convert(e: Expr, variables: Mapping[Expr, Expr]) -> Expr:
        if e.bound:
            own = {v: smt.var(v.name, sort_at.get((e, v), v.sort)) for v in e.bound}
            bind = smt.forall if e.op is smt.FORALL else smt.exists
            return bind(own.values(), convert(e.args[0], {**variables, **own}))
        args = tuple(convert(argument, variables) for argument in e.args)
        if e.op is smt.APPLY:
            return smt.TRUE if e.name in guards else smt.app(e.name, args, sort_at.get(e.name, e.sort))
        return smt.rebuild(e, args) if args else variables.get(e, e)

    return f"(assert {text(convert(formula, {}))})"
