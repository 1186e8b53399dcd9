"""A normal form for terms, so that formulas that are obviously equivalent share an atom.

Two terms with the same normal form have the same value in every behaviour.  The normal form ignores the names
of bound variables, the order and nesting of conjuncts and disjuncts, double negations, the grouping of
quantified variables, and the order of the two sides of an equation.  Implications and negated junctions are
rewritten.

Boolean laws are only applied where a formula is expected.  As a *term*, ``~~e`` is Boolean even if ``e`` is
not ("Specifying Systems", 16.1.3, the liberal interpretation).
"""

from collections.abc import Container, Iterable

from tlaverify.kernel.binders import bind, fresh_like, instantiate, lambda_, let, open_let
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.operators import OPERATORS, is_formula
from tlaverify.kernel.rewrite import beta, substitute
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Symbol,
    Term,
    builtin,
    is_builtin,
    ref,
)
from tlaverify.obligations.temporal.term_order import TermOrder

_QUANTIFIERS = {Binder.FORALL: Binder.EXISTS, Binder.EXISTS: Binder.FORALL}
_FORMULA_BODIES = (Binder.CHOOSE, Binder.FILTER, Binder.TEMPORAL_FORALL, Binder.TEMPORAL_EXISTS)
_FORMULA_ARGUMENTS = frozenset(
    o.name for o in OPERATORS.values() if o.level is not None and {*o.takes} <= {"formula", "action"}
)


class Normaliser:
    """Computes and caches the normal forms of terms."""

    def __init__(self) -> None:
        self._key = TermOrder().digest
        self._cache: dict[tuple[Term, bool], Term] = {}
        self._depths: dict[Symbol, int] = {}

    @checked_pass()
    def formula(self, term: Term) -> Term:
        """The normal form of a term in a place where a formula is expected."""
        return self._formula(term, False)

    def _formula(self, term: Term, negated: bool) -> Term:
        key = (term, negated)
        known = self._cache.get(key)
        if known is None:
            known = self._cache[key] = self._formula_of(term, negated)
        return known

    def _formula_of(self, term: Term, negated: bool) -> Term:
        if isinstance(term, Bind) and term.binder in _QUANTIFIERS:
            binder = _QUANTIFIERS[term.binder] if negated else term.binder
            return self._quantifier(binder, term, negated)
        if isinstance(term, Apply) and term.op.kind is Kind.BUILTIN:
            args = term.args
            match term.op.name:
                case "TRUE" | "FALSE":
                    return builtin("TRUE" if (term.op.name == "TRUE") != negated else "FALSE")
                case "~":
                    return self._formula(args[0], not negated)
                case "/\\":
                    return self._junction("\\/" if negated else "/\\", args, negated)
                case "\\/":
                    return self._junction("/\\" if negated else "\\/", args, negated)
                case "=>":
                    left = self._formula(args[0], not negated)
                    right = self._formula(args[1], negated)
                    return self._join("/\\" if negated else "\\/", (left, right))
                case "<=>":
                    sides = (self._formula(args[0], negated), self._formula(args[1], False))
                    return builtin("<=>", *sorted(sides, key=self._key))
                case "IF":
                    yes = self._join("/\\", (self._formula(args[0], False), self._formula(args[1], negated)))
                    no = self._join("/\\", (self._formula(args[0], True), self._formula(args[2], negated)))
                    return self._join("\\/", (yes, no))
        out = self._term(term)
        return builtin("~", out) if negated else out

    def _junction(self, op: str, args: Iterable[Term], negated: bool) -> Term:
        return self._join(op, (self._formula(a, negated) for a in args))

    def _join(self, op: str, args: Iterable[Term]) -> Term:
        unit, zero = ("TRUE", "FALSE") if op == "/\\" else ("FALSE", "TRUE")
        flat: set[Term] = set()
        for a in args:
            if is_builtin(a, op):
                flat.update(a.args)
            elif is_builtin(a, zero):
                return a
            elif not is_builtin(a, unit):
                flat.add(a)
        if not flat:
            return builtin(unit)
        return next(iter(flat)) if len(flat) == 1 else builtin(op, *sorted(flat, key=self._key))

    def _quantifier(self, binder: Binder, term: Bind, negated: bool) -> Term:
        """Split ``Q x \\in S, y : P`` into ``Q $0 \\in S : Q $1 : P``."""
        bounds, body = self._opened(term)
        out = self._formula(body, negated)
        for bound in reversed(bounds):
            out = bind(binder, (bound,), out)
        return out

    def _term(self, term: Term) -> Term:
        """The normal form of a term in a place where any value is allowed."""
        if isinstance(term, Apply):
            return self._apply(term)
        if isinstance(term, Bind):
            if term.binder in _QUANTIFIERS:
                return self._formula(term, False)
            bounds, body = self._opened(term)
            formula = term.binder in _FORMULA_BODIES
            return bind(term.binder, bounds, self._formula(body, False) if formula else self._term(body))
        if isinstance(term, Lambda):
            params = self._variables(term.params, term)
            return lambda_(params, self._term(beta(term, tuple(map(ref, params)))))
        if isinstance(term, Let):
            return self._let(term)
        return term

    def _apply(self, term: Apply) -> Term:
        op, args = term.op, term.args
        if op.kind is not Kind.BUILTIN:
            return Apply(op, tuple(self._term(a) for a in args))
        name = op.name
        if name in ("/\\", "\\/", "~", "=>", "<=>"):
            out = self._formula(term, False)
            return out if is_formula(out) else builtin("/\\", out)
        formulas = _find_formula_places(term)
        parts = [self._formula(a, False) if i in formulas else self._term(a) for i, a in enumerate(args)]
        if name == "=":
            parts.sort(key=self._key)
        return builtin(name, *parts)

    def _let(self, term: Let) -> Term:
        """The normal form of a recursive LET; all others have been expanded."""
        defs, body = open_let(term)
        old = [s for d in defs for s in (d.symbol, *d.params)]
        new = dict(zip(old, self._variables(old, term), strict=True))
        values = {s: ref(v) for s, v in new.items()}
        normal = []
        for d in defs:
            params = tuple(new[p] for p in d.params)
            normal.append(LetDef(new[d.symbol], params, self._term(substitute(d.body, values)), d.recursive))
        return let(normal, self._term(substitute(body, values)))

    def _opened(self, term: Bind) -> tuple[tuple[Bound, ...], Term]:
        """The bounds, with domains in normal form, and the body of a binder."""
        variables = self._variables([b.symbol for b in term.bounds], term)
        domains = [None if b.domain is None else self._term(b.domain) for b in term.bounds]
        return tuple(map(Bound, variables, domains)), instantiate(term, tuple(map(ref, variables)))

    def _variables(self, symbols: Iterable[Symbol], term: Term) -> list[Symbol]:
        """Fresh variables for those that ``term`` binds, named after the next unused numbers."""
        start = 1 + max((self._depths.get(s, -1) for s in term.free), default=-1)
        new = {fresh_like(s, f"${depth}"): depth for depth, s in enumerate(symbols, start)}
        self._depths |= new
        return list(new)


def _find_formula_places(term: Apply) -> Container[int]:
    """The positions at which a built-in operator, other than a connective, expects a formula."""
    name, count = term.op.name, len(term.args)
    if name in _FORMULA_ARGUMENTS or (name == "'" and is_formula(term.args[0])):
        return range(count)
    if name in ("IF", "CASE"):
        return range(0, count - 1, 2)
    return {"WF_": [1], "SF_": [1], "[]_": [0], "<<>>_": [0]}.get(name, ())
