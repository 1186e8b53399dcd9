"""The levels of terms, and the levels that operators allow for their arguments.

Source: L. Lamport, "Specifying Systems", section 17.2.  The rules are those of the TLA+ tools' semantic
checker, but applied to terms instead of parse trees.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from tlaverify.kernel.binders import let, open_let
from tlaverify.kernel.operators import OPERATOR_LEVEL, OPERATORS, is_formula
from tlaverify.kernel.rewrite import expand_call, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Kind, Lambda, Let, LetDef, Level, Symbol, Term
from tlaverify.language.semantics.scope import OperatorInfo

_GREATEST: Final = {"state": Level.STATE, "action": Level.ACTION}

ARGUMENT_LIMITS: Final[dict[str, tuple[Level, ...]]] = {
    o.name: tuple(_GREATEST[kind] for kind in o.takes)
    for o in OPERATORS.values()
    if not _GREATEST.keys().isdisjoint(o.takes)
}
"""The maximal levels of the arguments of action and fairness operators."""

TEMPORAL_ARGUMENTS: Final = frozenset(o.name for o in OPERATORS.values() if "formula" in o.takes)
"""Operators that take temporal formulas as arguments."""

_NONE: Final[frozenset[Symbol]] = frozenset()
_FREE: Final[Mapping[Symbol, Level]] = frozendict()


class Info(NamedTuple):
    """Level information of a term.

    level    the term's level if its free BOUND symbols are constants.
    params   the free BOUND symbols whose level affects the term's level.
    limits   the maximal level of free BOUND symbols, if it is lower than TEMPORAL.
    fragile  the free BOUND symbols that must not be replaced by equal values, because the term's value may
             change.
    """

    level: Level
    params: frozenset[Symbol] = _NONE
    limits: Mapping[Symbol, Level] = _FREE
    fragile: frozenset[Symbol] = _NONE


_CONSTANT: Final = Info(Level.CONSTANT)
_STATE: Final = Info(Level.STATE)


def _join(infos: Iterable[Info]) -> Info:
    level = Level.CONSTANT
    params = fragile = _NONE
    limits: Mapping[Symbol, Level] = _FREE
    for info in infos:
        if info.level > level:
            level = info.level
        if info.params:
            params = params | info.params if params else info.params
        if info.fragile:
            fragile = fragile | info.fragile
        if info.limits:
            limits = _lower(limits, info.limits.items())
    return Info(level, params, limits, fragile)


def _lower(limits: Mapping[Symbol, Level], more: Iterable[tuple[Symbol, Level]]) -> Mapping[Symbol, Level]:
    out: dict[Symbol, Level] | None = None
    for symbol, level in more:
        if level < (limits if out is None else out).get(symbol, Level.TEMPORAL):
            if out is None:  # most calls lower nothing, and need no copy
                out = dict(limits)
            out[symbol] = level
    return limits if out is None else out


def _value(info: Info) -> Info:
    """The information of a part that must be a value: its parameters must not be temporal formulas."""
    if not info.params:
        return info
    limits = _lower(info.limits, [(p, Level.ACTION) for p in info.params])
    return info if limits is info.limits else Info(info.level, info.params, limits, info.fragile)


def _without(info: Info, symbols: Iterable[Symbol]) -> Info:
    gone = frozenset(symbols)
    if not (info.params & gone or info.fragile & gone or any(s in gone for s in info.limits)):
        return info
    limits = {s: v for s, v in info.limits.items() if s not in gone}
    return Info(info.level, info.params - gone, limits, info.fragile - gone)


class Analysis:
    """Computes the level information of terms, once for each subterm.

    lookup  returns the information of a DEFINED symbol, or None if it is unknown.  Then the symbol's own
            level is used, and nothing is assumed about its parameters.
    """

    def __init__(self, lookup: Callable[[Symbol], OperatorInfo | None]) -> None:
        self.lookup = lookup
        self._lets: dict[Symbol, OperatorInfo] = {}
        # The keys are ids, because each round of a RECURSIVE section assumes other levels.
        self._memo: dict[int, tuple[Term, Info]] = {}

    def enter(self, symbol: Symbol, info: OperatorInfo) -> None:
        """Set the information of a LET operator, which is a fresh variable."""
        self._lets[symbol] = info

    def level(self, term: Term) -> Level:
        """The level of a term if its free BOUND symbols are constants (state functions under ``\\EE``)."""
        return self.of(term).level

    def of(self, term: Term) -> Info:
        hit = self._memo.get(id(term))
        if hit is not None:
            return hit[1]
        info = self._compute(term)
        self._memo[id(term)] = (term, info)  # holding the term prevents reuse of its id
        return info

    def close_let(self, defs: Sequence[LetDef], body: Term) -> Term:
        """Make a LET from parts that are analysed.  Opening it again would repeat that for each outer LET."""
        term = let(defs, body)
        if defs and not any(d.recursive for d in defs):
            self._memo[id(term)] = (term, self._let(defs, body))
        return term

    def limited(self, operator: Lambda) -> bool:
        """Whether the operator limits the levels of its arguments."""
        limits = self.of(operator.body).limits
        return any(p in limits for p in operator.params)

    def exceeds(self, term: Term, definitions: Definitions) -> bool:
        """Whether a part of the term has a higher level than its place allows.

        If an operator is applied to an operator, the definition is expanded to check this.
        """
        for t in subterms(term):
            if not isinstance(t, Apply):
                continue
            if t.op.kind is Kind.BUILTIN:
                limits: tuple[Level, ...] = ARGUMENT_LIMITS.get(t.op.name, ())
            else:
                known = self.lookup(t.op)
                limits = known.limits if known is not None else ()
            if any(self.level(a) > limit for a, limit in zip(t.args, limits, strict=False)):
                return True
            d = definitions.get(t.op)
            if (
                d is not None
                and not d.recursive
                and any(isinstance(a, Lambda) and self.limited(a) for a in t.args)
                and self.exceeds(expand_call(d, t.args), definitions)
            ):
                return True
        return False

    def _compute(self, term: Term) -> Info:
        if isinstance(term, Apply):
            return self._apply(term)
        if isinstance(term, Lambda):
            return _without(self.of(term.body), term.params)
        if isinstance(term, Bind):
            domains = [_value(self.of(b.domain)) for b in term.bounds if b.domain is not None]
            body = self.of(term.body)
            if not is_formula(term):
                body = _value(body)
            info = _join([*domains, _without(body, [b.symbol for b in term.bounds])])
            if term.binder.temporal:
                return Info(Level.TEMPORAL, info.params, info.limits, info.params | info.fragile)
            return info
        if isinstance(term, Let):
            # The memo needs a symbol for each operator, and terms share their bodies.
            return self._let(*open_let(term))
        return _CONSTANT

    def _let(self, defs: Sequence[LetDef], body: Term) -> Info:
        outer: list[Info] = []
        for d in defs:
            own = self._recursive(d) if d.recursive else self.of(d.body)
            self.enter(d.symbol, info_of(own, d.params))
            outer.append(_without(Info(Level.CONSTANT, own.params, own.limits, own.fragile), d.params))
        # An upper bound: a definition's free symbols count even if the definition is not used.
        info = _join([self.of(body), *outer])
        for d, free in reversed(list(zip(defs, outer, strict=True))):
            # where the operator is primed, so are the free symbols of its definition
            limit = info.limits.get(d.symbol, Level.TEMPORAL)
            fragile = info.fragile | free.params if d.symbol in info.fragile else info.fragile
            limits = _lower(info.limits, [(p, limit) for p in free.params])
            info = Info(info.level, info.params, limits, fragile)
        return _without(info, [d.symbol for d in defs])

    def _recursive(self, d: LetDef) -> Info:
        """The information of a recursive definition's body: the least fixed point."""
        assumed = OperatorInfo.least(len(d.params))
        while True:
            inner = Analysis(self.lookup)
            inner._lets = {**self._lets, d.symbol: assumed}
            body = inner.of(d.body)
            found = assumed.joined(info_of(body, d.params))
            if found == assumed:
                return body
            assumed = found

    def _apply(self, term: Apply) -> Info:
        op = term.op
        if not term.args and op.kind is not Kind.DEFINED:
            if op.kind is Kind.BOUND:
                known = self._lets.get(op)
                return Info(known.level if known else op.level, frozenset((op,)))
            if op.kind is Kind.VARIABLE:
                return _STATE
            return _CONSTANT if op.level is Level.CONSTANT else Info(op.level)
        args = [self.of(a) for a in term.args]
        if op.kind is Kind.BUILTIN:
            return self._builtin(op.name, args)
        known = self.lookup(op) if op.kind is Kind.DEFINED else self._lets.get(op)
        if known is not None:
            info = _application(known, args)
            return info if op.kind is Kind.DEFINED else info._replace(params=info.params | {op})
        joined = _join(args)
        if op.kind is Kind.CONSTANT:
            return joined
        params, fragile = joined.params, joined.fragile
        if op.kind is Kind.BOUND:
            params = params | {op}
        if op.kind is not Kind.DEFINED or op.level is not Level.CONSTANT:
            # An operator parameter or an opaque operator may give different values for equal arguments.
            fragile = fragile | joined.params
        return Info(max(op.level, joined.level), params, joined.limits, fragile)

    @staticmethod
    def _builtin(name: str, args: list[Info]) -> Info:
        joined = _join(args)
        if name not in TEMPORAL_ARGUMENTS:
            joined = _value(joined)
        floor = OPERATOR_LEVEL.get(name)
        if floor is None:
            return joined
        level = floor if name == "ENABLED" else max(floor, joined.level)
        limits = joined.limits
        bounds = ARGUMENT_LIMITS.get(name)
        if bounds is not None and joined.params:
            limits = _lower(limits, [(p, b) for a, b in zip(args, bounds, strict=True) for p in a.params])
        if name in ("[]_", "<<>>_"):  # the action itself is not primed
            fragile = joined.fragile | args[1].params
        else:
            fragile = joined.fragile | joined.params
        # ENABLED A is a state predicate, whatever the level of A, so it may be primed.
        return Info(level, _NONE if name == "ENABLED" else joined.params, limits, fragile)


def _application(known: OperatorInfo, args: list[Info]) -> Info:
    level = known.level
    params = fragile = _NONE
    limits: Mapping[Symbol, Level] = _FREE
    for i, arg in enumerate(args):
        if known.weights[i]:
            level = max(level, arg.level)
            params = params | arg.params
        if arg.limits:
            limits = _lower(limits, arg.limits.items())
        if arg.params:
            if known.limits[i] is not Level.TEMPORAL:
                limits = _lower(limits, [(p, known.limits[i]) for p in arg.params])
            if not known.leibniz[i]:
                fragile = fragile | arg.params
        fragile = fragile | arg.fragile
    return Info(level, params, limits, fragile)


def info_of(body: Info, params: tuple[Symbol, ...]) -> OperatorInfo:
    """The level information that the callers of an operator with this body need.

    A body of constant level without operator parameters gives equal values for equal arguments.
    """
    if not params:
        return OperatorInfo(body.level)
    plain = body.level is Level.CONSTANT and all(p.arity == 0 for p in body.params)
    return OperatorInfo(
        body.level,
        tuple(p in body.params for p in params),
        tuple(body.limits.get(p, Level.TEMPORAL) for p in params),
        tuple(plain or p not in body.fragile for p in params),
    )


def level_of(term: Term, definitions: Definitions) -> Level:
    """The level of a term if its free BOUND symbols are constants.

    An argument of a defined operator counts only if the definition uses the parameter.
    """

    def lookup(symbol: Symbol) -> OperatorInfo | None:
        d = definitions.get(symbol)
        if d is None or d.recursive:
            return None
        n = len(d.params)
        return OperatorInfo(
            symbol.level,
            tuple(p in d.body.free for p in d.params),
            (Level.TEMPORAL,) * n,
            d.leibniz or (False,) * n,
        )

    return Analysis(lookup).level(term)
