"""Propose values for the operators of a schema: ``ASSUME NEW P(_), ... PROVE \\A n \\in Nat : P(n)``.

This is a search.  The kernel's rule checks each proposal (``kernel.instantiation``), so a wrong one costs
only a proof.

The definitions in the terms here are expanded and their primes distributed, but no subterm is opaque yet.  An
operator may be an argument, as in ``WFDefOn(R, S, Def)``.

Instances are found by matching parts of the schema (its conclusion, its premises, and subterms with its
operators) with subterms of the goal and of the other facts.  The goal is also rewritten with equations among
the facts. The matching is pattern unification: Miller, "A logic programming language with
lambda-abstraction", 1991.  The operators that the proof defines are tried, too.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence

from tlaverify.kernel.binders import bind, fresh, lambda_, open_bind, open_lambda, release
from tlaverify.kernel.rewrite import (
    beta,
    canonical,
    children,
    replace_symbols,
    replace_terms,
    subterms,
    with_symbols,
)
from tlaverify.kernel.sequent import New, Obligation
from tlaverify.kernel.shapes import list_memberships, without_prime
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Symbol, Term, builtin, is_builtin, ref
from tlaverify.obligations.formula import Schema
from tlaverify.obligations.replace import symbols_of, terms_of

_MAX_CANDIDATES = 400
_MAX_REWRITTEN = 40


def propose_values(
    schema: Schema, obligation: Obligation, distribute: Callable[[Term], Term]
) -> Iterator[dict[Symbol, Term]]:
    """Values for all operators of a schema and for some of its other symbols, the most promising first.

    distribute  expands the definitions of a term, and distributes its primes.

    The free variables of the values are fresh and rigid.  They stand for the variables that the obligation
    binds around the matched term.
    """
    facts = [distribute(h.statement) for h in obligation.hypotheses if isinstance(h.statement, Term)]
    operators = _local_operators(obligation, distribute)
    seen: set[frozenset[tuple[Symbol, Term]]] = set()
    for solution in _solutions(schema, distribute(obligation.goal), facts, operators):
        if (key := frozenset(solution.items())) in seen:
            continue
        seen.add(key)
        variables, values = release(builtin("<<>>", *solution.values()))
        if not any(v.arity for v in variables):
            yield dict(zip(solution, children(values), strict=True))


def _local_operators(obligation: Obligation, distribute: Callable[[Term], Term]) -> list[Lambda]:
    """The operators that the proof defines or declares and that the obligation uses.

    These are likely values for the operator of a schema.
    """
    memo: dict[Term, frozenset[Symbol]] = {}
    statements = (obligation.goal, *(h.statement for h in obligation.hypotheses))
    mentioned = frozenset(s for term in terms_of(statements) for s in symbols_of(term, memo))
    local = {symbol for symbol in mentioned if "!" in symbol.scope and symbol.arity}
    out: list[Lambda] = []
    for definition in reversed(list(obligation.definitions.values())):
        if definition.symbol in local and not any(p.arity for p in definition.params):
            params = tuple(fresh(p.name) for p in definition.params)
            out.append(lambda_(params, distribute(Apply(definition.symbol, tuple(map(ref, params))))))
    for symbol in obligation.declared:
        if symbol in local:
            params = tuple(fresh(f"p{n}") for n in range(symbol.arity))
            out.append(lambda_(params, Apply(symbol, tuple(map(ref, params)))))
    return out


def _solutions(
    schema: Schema, goal: Term, facts: Sequence[Term], operators: Sequence[Lambda]
) -> Iterator[dict[Symbol, Term]]:
    metas = frozenset(e.symbol for e in schema.elements if isinstance(e, New))
    wanted = frozenset(schema.operators)
    conclusions = [*_conclusions(schema.goal), *_second_order(schema, metas)]
    premises = [e for e in schema.elements if not isinstance(e, New)]
    places = list(_candidates([goal]))
    more = list(_candidates(facts))
    rewritten = list(_rewritten(places, more))
    for conclusion in conclusions:
        for candidate in places + rewritten:
            found = _Match(metas).run(conclusion, candidate)
            if found is not None and wanted <= found.keys():
                yield found
    typings = list_memberships(e for e in schema.elements if isinstance(e, New) and not e.symbol.arity)
    for part in _distinctive(schema.goal, wanted):
        for candidate in places + more:
            found = _Match(metas).run(part, candidate)
            if found is not None and wanted <= found.keys():
                found = _completed(found, metas, conclusions, places + rewritten)
                yield _completed(found, metas, [*typings, *premises], more)
    if len(wanted) == 1:
        (only,) = wanted
        for operator in operators:
            if len(operator.params) == only.arity:
                start: dict[Symbol, Term] = {only: operator}
                found = _Match(metas, start).run(schema.goal, goal)
                yield found if found is not None else start
    for pattern, terms in ((premises, places + more), (conclusions, more)):
        for premise in pattern:
            for candidate in terms:
                found = _Match(metas).run(premise, candidate)
                if not found:
                    continue
                if wanted <= found.keys():
                    yield found
                    continue
                again = _Match(metas, found).run(schema.goal, goal)
                if again is not None and wanted <= again.keys():
                    yield again


def _conclusions(goal: Term) -> list[Term]:
    """The goal, and recursively its conjuncts and the conclusions of its implications."""
    out = [goal]
    if is_builtin(goal, "/\\"):
        for part in goal.args:
            out.extend(_conclusions(part))
    elif is_builtin(goal, "=>"):
        out.extend(_conclusions(goal.args[1]))
    return out


def _second_order(schema: Schema, metas: frozenset[Symbol]) -> Iterator[Term]:
    """Subterms that pass the schema's operator to another one: ``Fold(LAMBDA a, b: op(a, b), ...)``."""
    terms = [e for e in schema.elements if isinstance(e, Term)]
    for term in (schema.goal, *terms):
        for part in subterms(term):
            if not isinstance(part, Apply) or part.op in metas or part.free:
                continue
            if any(isinstance(a, Lambda) for a in part.args):
                yield part


def _rewritten(places: Sequence[Term], facts: Sequence[Term]) -> Iterator[Term]:
    """Subterms of the goal, with a constant or variable replaced according to an equation among the facts.

    They only suggest instances, so soundness does not depend on the equation.
    """
    count = 0
    for fact in facts:
        if not is_builtin(fact, "="):
            continue
        left, right = fact.args
        if not _is_name(left) or isinstance(right, Lambda) or left in subterms(right):
            continue
        for place in places:
            if place != left and left in subterms(place):
                yield replace_terms(place, {left: right})
                count += 1
                if count == _MAX_REWRITTEN:
                    return


def _is_name(term: Term) -> bool:
    term = without_prime(term)
    return isinstance(term, Apply) and not term.args and term.op.kind in (Kind.CONSTANT, Kind.VARIABLE)


def _distinctive(goal: Term, wanted: frozenset[Symbol]) -> list[Term]:
    """The proper subterms without free variables that contain all ``wanted`` operators, largest first."""
    out: dict[Term, None] = {}
    for part in subterms(goal):
        if part == goal or part.free or not isinstance(part, (Apply, Bind)):
            continue
        if isinstance(part, Apply) and part.op in wanted:
            continue
        if wanted and wanted <= symbols_of(part):
            out[part] = None
    return list(out)


def _completed(
    found: dict[Symbol, Term], metas: frozenset[Symbol], patterns: Sequence[Term], terms: Sequence[Term]
) -> dict[Symbol, Term]:
    """Extend ``found`` with values for more ``metas``, by matching further patterns with the terms."""
    for pattern in patterns:
        unknown = (symbols_of(pattern) & metas) - found.keys()
        if not unknown:
            continue
        for term in terms:
            more = _Match(metas, found).run(pattern, term)
            if more is not None and unknown <= more.keys():
                found = more
                break
    return found


def _candidates(terms: Iterable[Term]) -> Iterator[Term]:
    seen: set[Term] = set()
    for term in terms:
        for part in subterms(term):
            if len(seen) >= _MAX_CANDIDATES:
                return
            if part not in seen and not isinstance(part, Lambda):
                seen.add(part)
                if isinstance(part, (Bind, Apply)) and (not isinstance(part, Apply) or part.args):
                    yield part


class _Match:
    """Matches a pattern with a term, to find values for its ``metas`` (one-sided unification)."""

    def __init__(self, metas: frozenset[Symbol], start: dict[Symbol, Term] | None = None) -> None:
        self._metas = metas
        self._values: dict[Symbol, Term] = dict(start or {})

    def run(self, pattern: Term, term: Term) -> dict[Symbol, Term] | None:
        """Values for the metas in ``pattern`` that make it equal to ``term``, or None."""
        return self._values if self._match(pattern, term, {}) else None

    def _match(self, pattern: Term, term: Term, pairs: dict[Symbol, Symbol]) -> bool:
        """``pairs`` maps the variables that are bound around the pattern to fresh ones in the term."""
        if isinstance(pattern, Apply):
            if pattern.op in self._metas:
                return self._solve(pattern, term, pairs)
            if not isinstance(term, Apply) or len(term.args) != len(pattern.args):
                return False
            if pairs.get(pattern.op, pattern.op) != term.op:
                return False
            return all(self._match(p, t, pairs) for p, t in zip(pattern.args, term.args, strict=True))
        if isinstance(pattern, Bind):
            return isinstance(term, Bind) and self._match_bind(pattern, term, pairs)
        if isinstance(pattern, Lambda):
            if not isinstance(term, Lambda) or len(term.params) != len(pattern.params):
                return False
            params, body = open_lambda(term)
            return self._match(pattern.body, body, pairs | dict(zip(pattern.params, params, strict=True)))
        return pattern == term

    def _match_bind(self, pattern: Bind, term: Bind, pairs: dict[Symbol, Symbol]) -> bool:
        if pattern.binder is not term.binder:
            return False
        if pattern.binder in (Binder.FORALL, Binder.EXISTS):
            pattern, term = _unmerge(pattern), _unmerge(term)
        if len(pattern.bounds) != len(term.bounds):
            return False
        for p, t in zip(pattern.bounds, term.bounds, strict=True):
            if (p.domain is None) != (t.domain is None):
                return False
            if p.domain is not None and t.domain is not None and not self._match(p.domain, t.domain, pairs):
                return False
        bounds, body = open_bind(term)
        inner = {p.symbol: t.symbol for p, t in zip(pattern.bounds, bounds, strict=True)}
        return self._match(pattern.body, body, pairs | inner)

    def _solve(self, pattern: Apply, term: Term, pairs: dict[Symbol, Symbol]) -> bool:
        op = pattern.op
        known = self._values.get(op)
        if known is not None and not isinstance(known, Lambda):
            return not pattern.args and known == term
        local = frozenset(pairs.values())
        names = [pairs.get(a.op) if isinstance(a, Apply) and not a.args else None for a in pattern.args]
        params = tuple(n for n in names if n is not None)
        distinct = len(set(params)) == len(params)
        if len(params) == len(pattern.args) and distinct:
            if not (term.free & local) <= frozenset(params):
                return False
            if not params:
                self._values[op] = term
                return True
            return self._agree(op, lambda_(params, term))
        if params and distinct and (term.free & local) <= frozenset(params):
            return self._abstract(pattern, term, names, pairs)
        return self._imitate(pattern, term, pairs)

    def _abstract(
        self, pattern: Apply, term: Term, names: list[Symbol | None], pairs: dict[Symbol, Symbol]
    ) -> bool:
        """Solve ``g(p, q) = term``, where q is a bound variable of the pattern and p is not.

        The value of g is ``term`` as a function of q.  It is also a function of p if the value of p is a
        constant symbol.
        """
        known = self._values.get(pattern.op)
        if isinstance(known, Lambda):
            args = [self._value(a, pairs) for a in pattern.args]
            values = tuple(a for a in args if a is not None)
            return len(values) == len(args) and beta(known, values) == term
        params: list[Symbol] = []
        constants: dict[Symbol, Term] = {}
        for name, arg in zip(names, pattern.args, strict=True):
            if name is None:
                name = fresh("p")
                value = self._values.get(arg.op) if isinstance(arg, Apply) and not arg.args else None
                if isinstance(value, Apply) and not value.args and value.op.kind is Kind.CONSTANT:
                    constants.setdefault(value.op, ref(name))
            params.append(name)
        self._values[pattern.op] = lambda_(params, replace_symbols(term, constants))
        return True

    def _value(self, arg: Term, pairs: dict[Symbol, Symbol]) -> Term | None:
        """The value of an argument that is a plain symbol, if it is known."""
        if not isinstance(arg, Apply) or arg.args:
            return None
        if arg.op in pairs:
            return ref(pairs[arg.op])
        return self._values.get(arg.op) if arg.op in self._metas else arg

    def _agree(self, op: Symbol, value: Lambda) -> bool:
        known = self._values.setdefault(op, value)
        return known is value or canonical(known) == canonical(value)

    def _imitate(self, pattern: Apply, term: Term, pairs: dict[Symbol, Symbol]) -> bool:
        """Solve ``P(e) = Q(f)``: P is Q, and e is f.  Otherwise, if e is known, abstract it from the term."""
        op = pattern.op
        params = tuple(fresh(f"p{n}") for n in range(op.arity))
        if isinstance(term, Apply) and term.op.kind is not Kind.BUILTIN and len(term.args) == op.arity:
            value = lambda_(params, Apply(term.op, tuple(Apply(p, ()) for p in params)))
            if self._agree(op, value):
                return all(self._match(p, t, pairs) for p, t in zip(pattern.args, term.args, strict=True))
            return False
        known = self._values.get(op)
        if isinstance(known, Lambda):
            return False
        values = [self._values.get(a.op) if isinstance(a, Apply) else None for a in pattern.args]
        symbols = [v.op for v in values if isinstance(v, Apply) and not v.args and v.op.kind is Kind.CONSTANT]
        if len(symbols) != len(values) or len(set(symbols)) != len(symbols) or pairs:
            return False
        own = {s: fresh(s.name) for s in symbols}
        self._values[op] = lambda_(tuple(own.values()), with_symbols(term, own))
        return True


def _unmerge(term: Bind) -> Bind:
    """Split ``\\A x \\in S, y \\in T : P`` into ``\\A x \\in S : \\A y \\in T : P``."""
    if len(term.bounds) == 1:
        return term
    bounds, body = open_bind(term)
    return bind(term.binder, bounds[:1], bind(term.binder, bounds[1:], body))
