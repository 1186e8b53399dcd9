"""Many-sorted first-order expressions, simplified as they are built.

An ``Expr`` is an immutable SMT-LIB term over the sorts ``Bool``, ``Int`` and ``U``.  The constructors below
fold constants, flatten conjunctions and disjunctions, and apply the one-point rule.  Each returns an
expression that is equivalent to the plain application.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

from tlaverify.encodings.names import symbol_text

BOOL: Final = "Bool"
INT: Final = "Int"
U: Final = symbol_text("U")


class Op:
    """An operator of SMT-LIB, or one of APPLY, VARIABLE and LITERAL.

    A declared symbol is never an Op: it is the ``name`` of an APPLY.  So a user's symbol that is called
    ``and`` cannot be taken for the connective.  This class is no Enum, because hashing those is slow.
    """

    __slots__ = ("text",)

    def __init__(self, text: str) -> None:
        self.text: Final = text

    def __repr__(self) -> str:
        return self.text


APPLY, VARIABLE, LITERAL = Op("apply"), Op("variable"), Op("literal")
FORALL, EXISTS = Op("forall"), Op("exists")
AND, OR, NOT, ITE, EQ, DISTINCT = Op("and"), Op("or"), Op("not"), Op("ite"), Op("="), Op("distinct")
LE, PLUS, MINUS, TIMES, DIV, MOD = Op("<="), Op("+"), Op("-"), Op("*"), Op("div"), Op("mod")


class Expr:
    """An expression.  Equal expressions are one object (until ``forget``), so they are compared by identity.

    name        the declared symbol of an APPLY, the name of a VARIABLE, or the text of a LITERAL; else empty.
    bound       the bound variables of a quantifier, otherwise empty.
    pats        the explicit triggers of a quantifier, each a tuple of terms.
    free        the free variables.
    quantified  whether it contains a quantifier.
    applied     whether it only consists of variables, literals and applications of declared symbols, without
                logical or arithmetic operators.
    compares    for ``n <= e``, ``e <= n``, ``e = n`` and their negations, with a literal n: the tuple of e,
                one of ``>= <= = #``, and n.
    """

    __slots__ = ("applied", "args", "bound", "compares", "free", "name", "op", "pats", "quantified", "sort")

    op: Op
    name: str
    args: tuple[Expr, ...]
    sort: str
    bound: tuple[Expr, ...]
    pats: tuple[tuple[Expr, ...], ...]
    free: frozenset[Expr]
    quantified: bool
    applied: bool
    compares: tuple[Expr, str, int] | None

    def __new__(
        cls,
        op: Op,
        args: tuple[Expr, ...],
        sort: str,
        name: str = "",
        bound: tuple[Expr, ...] = (),
        pats: tuple[tuple[Expr, ...], ...] = (),
    ) -> Expr:
        key = (op, args, sort, name, bound, pats)
        known = _INTERNED.get(key)
        if known is not None:
            return known
        self = object.__new__(cls)
        self.op = op
        self.name = name
        self.args = args
        self.sort = sort
        self.bound = bound
        self.pats = pats
        # a single loop with few calls: most of the encoding time is spent here
        quantified = bool(bound)
        applied = op is APPLY or not args
        out = _EMPTY
        for a in args:
            if a.quantified:
                quantified = True
            if not a.applied:
                applied = False
            free = a.free
            if free and free is not out:
                out = out | free if out else free
        self.quantified = quantified
        self.applied = applied
        if op is VARIABLE:
            self.free = frozenset((self,))
        else:
            self.free = out.difference(bound) if bound else out
        self.compares = _comparison(op, args) if op in _COMPARING else None
        _INTERNED[key] = self
        return self

    def __repr__(self) -> str:
        if self.bound:
            return f"({self.op} ({' '.join(b.name for b in self.bound)}) {self.args[0]!r})"
        head = self.name or self.op.text
        return f"({head} {' '.join(map(repr, self.args))})" if self.args else head

    def with_args(self, args: tuple[Expr, ...]) -> Expr:
        """The same operator, symbol or quantifier with other arguments.  Nothing is simplified."""
        return Expr(self.op, args, self.sort, self.name, self.bound, pats=self.pats)


_COMPARING: Final = frozenset((LE, EQ, NOT))
_NEGATED: Final = {">=": ("<=", -1), "<=": (">=", +1), "=": ("#", 0), "#": ("=", 0)}


def _comparison(op: Op, args: tuple[Expr, ...]) -> tuple[Expr, str, int] | None:
    """The value of ``Expr.compares`` for an operator in ``_COMPARING``."""
    a = args[0]
    if op is NOT:
        known = a.compares
        if known is None or a.op is NOT:
            return None
        relation, shift = _NEGATED[known[1]]
        return known[0], relation, known[2] + shift
    if a.sort != "Int":
        return None
    b = args[1]
    if a.op is LITERAL:
        if op is EQ:
            return None if b.op is LITERAL else (b, "=", int(a.name))
        return b, ">=", int(a.name)
    if b.op is LITERAL:
        return a, op.text, int(b.name)
    return None


_INTERNED: Final[dict[object, Expr]] = {}
_EMPTY: Final[frozenset[Expr]] = frozenset()

TRUE: Final = Expr(LITERAL, (), BOOL, "true")
FALSE: Final = Expr(LITERAL, (), BOOL, "false")


def table_size() -> int:
    """The number of expressions in the table."""
    return len(_INTERNED)


def forget() -> None:
    """Delete all expressions from the table.  Only call this when no expression is in use."""
    kept = {key: e for key, e in _INTERNED.items() if e is TRUE or e is FALSE}
    for e in _INTERNED.values():
        if e.op is VARIABLE:
            del e.free  # a variable is in its own ``free``, and that cycle would keep its memory
    _INTERNED.clear()
    _INTERNED.update(kept)


def var(name: str, sort: str) -> Expr:
    """A variable for a quantifier.  Its name begins with ``?``, unlike the names of declared symbols."""
    return Expr(VARIABLE, (), sort, name if name[0] == "?" else f"?{name}")


def app(name: str, args: tuple[Expr, ...], sort: str) -> Expr:
    """The application of a declared symbol, or a constant if there are no arguments."""
    return Expr(APPLY, args, sort, name)


INT_MARK: Final = "int?"
ANY_MARK: Final = "any?"


def mark(e: Expr) -> Expr:
    """A formula that is true in the intended model, and lets a trigger match ``e``."""
    return app(INT_MARK if e.sort == INT else ANY_MARK, (e,), BOOL)


def integer(value: int) -> Expr:
    return Expr(LITERAL, (), INT, str(value))


def _value(e: Expr) -> int | None:
    return int(e.name) if e.op is LITERAL and e.sort == INT else None


def not_(e: Expr) -> Expr:
    if e.op is LITERAL:
        return FALSE if e.name == "true" else TRUE
    if e.op is NOT:
        return e.args[0]
    return Expr(NOT, (e,), BOOL)


def conj(items: Iterable[Expr]) -> Expr:
    return _junction(items, AND, TRUE, FALSE)


def disj(items: Iterable[Expr]) -> Expr:
    return _junction(items, OR, FALSE, TRUE)


def _junction(items: Iterable[Expr], op: Op, unit: Expr, zero: Expr) -> Expr:
    out: dict[Expr, None] = {}
    denied: set[Expr] = set()
    for e in items:
        for p in e.args if e.op is op else (e,):
            if p.op is NOT:
                inner = p.args[0]
                if inner in out:
                    return zero
                denied.add(inner)
            elif p.op is LITERAL:
                if p is zero:
                    return zero
                continue
            elif denied and p in denied:
                return zero
            out[p] = None
    if len(out) > 1:
        return Expr(op, tuple(out), BOOL)
    return next(iter(out)) if out else unit


def operands(op: Op, e: Expr) -> tuple[Expr, ...]:
    """The conjuncts for AND, or the disjuncts for OR.  Any other formula is its own only operand."""
    return e.args if e.op is op else (e,)


def implies(a: Expr, b: Expr) -> Expr:
    """``a => b`` as a disjunction."""
    return disj((not_(a), b)) if a.op is not AND else disj((*(not_(x) for x in a.args), b))


def iff(a: Expr, b: Expr) -> Expr:
    if a == b:
        return TRUE
    if a == TRUE:
        return b
    if b == TRUE:
        return a
    if a == FALSE:
        return not_(b)
    if b == FALSE:
        return not_(a)
    return Expr(EQ, (a, b), BOOL)


def eq(a: Expr, b: Expr) -> Expr:
    if a.sort != b.sort:
        raise AssertionError(f"= between {a.sort} and {b.sort}")
    if a == b:
        return TRUE
    if a.sort == BOOL:
        return iff(a, b)
    if a.op is LITERAL and b.op is LITERAL:  # after ``forget``, equal literals can be two objects
        return TRUE if a.name == b.name else FALSE
    if a.op is ITE and b.op is LITERAL:
        return disj((conj((a.args[0], eq(a.args[1], b))), conj((not_(a.args[0]), eq(a.args[2], b)))))
    if a.sort == INT and b.op is LITERAL and a.op is PLUS and a.args[1].op is LITERAL:
        return eq(a.args[0], integer(int(b.name) - int(a.args[1].name)))
    return Expr(EQ, (a, b), BOOL)


def mirrored(equation: Expr) -> Expr | None:
    """``b = a`` for ``a = b``; None if that expression was never made, so that nothing is known of it."""
    return _INTERNED.get((EQ, equation.args[::-1], BOOL, "", (), ()))


def distinct(items: tuple[Expr, ...]) -> Expr:
    return TRUE if len(items) < 2 else Expr(DISTINCT, items, BOOL)


def ite(c: Expr, a: Expr, b: Expr) -> Expr:
    if c == TRUE or a == b:
        return a
    if c == FALSE:
        return b
    if a.sort == BOOL:
        if a == TRUE:
            return disj((c, b))
        if a == FALSE:
            return conj((not_(c), b))
        if b == TRUE:
            return disj((not_(c), a))
        if b == FALSE:
            return conj((c, a))
    return Expr(ITE, (c, a, b), a.sort)


def le(a: Expr, b: Expr) -> Expr:
    x, y = _value(a), _value(b)
    if x is not None and y is not None:
        return TRUE if x <= y else FALSE
    if x is not None and b.op is PLUS and b.args[1].op is LITERAL:
        return le(integer(x - int(b.args[1].name)), b.args[0])
    if y is not None and a.op is PLUS and a.args[1].op is LITERAL:
        return le(a.args[0], integer(y - int(a.args[1].name)))
    return TRUE if a == b else Expr(LE, (a, b), BOOL)


def lt(a: Expr, b: Expr) -> Expr:
    return not_(le(b, a))


def add(a: Expr, b: Expr) -> Expr:
    x, y = _value(a), _value(b)
    if x is not None and y is not None:
        return integer(x + y)
    if x is not None:
        a, b, x, y = b, a, y, x
    if y == 0:
        return a
    if y is not None and a.op is PLUS and a.args[1].op is LITERAL:
        return add(a.args[0], integer(int(a.args[1].name) + y))
    return Expr(PLUS, (a, b), INT)


def is_arithmetic(e: Expr) -> bool:
    """Whether it is a sum, a difference or a product."""
    return e.op in (PLUS, MINUS, TIMES)


def is_comparison(e: Expr) -> bool:
    """Whether it compares two integers."""
    return e.op is LE or (e.op is EQ and e.args[0].sort == INT)


def neg(a: Expr) -> Expr:
    x = _value(a)
    return integer(-x) if x is not None else Expr(MINUS, (a,), INT)


def sub(a: Expr, b: Expr) -> Expr:
    y = _value(b)
    if y is not None:
        return add(a, integer(-y))
    return integer(0) if a == b else Expr(MINUS, (a, b), INT)


def mul(a: Expr, b: Expr) -> Expr:
    x, y = _value(a), _value(b)
    if x is not None and y is not None:
        return integer(x * y)
    if x == 1:
        return b
    return a if y == 1 else Expr(TIMES, (a, b), INT)


def div(a: Expr, b: Expr) -> Expr:
    return Expr(DIV, (a, b), INT)


def mod(a: Expr, b: Expr) -> Expr:
    return Expr(MOD, (a, b), INT)


def forall(bound: Iterable[Expr], body: Expr, pats: tuple[tuple[Expr, ...], ...] = ()) -> Expr:
    """``\\A bound : body``; ``\\A x : x = t => P`` becomes ``P[t/x]``."""
    return _quantify(FORALL, tuple(bound), body, pats)


def exists(bound: Iterable[Expr], body: Expr) -> Expr:
    """``\\E bound : body``; ``\\E x : x = t /\\ P`` becomes ``P[t/x]``."""
    return _quantify(EXISTS, tuple(bound), body, ())


def quantified(
    kind: Op, body: Expr, bound: tuple[Expr, ...], pats: tuple[tuple[Expr, ...], ...] = ()
) -> Expr:
    """The quantifier FORALL or EXISTS over at least one variable.  Nothing is simplified."""
    return Expr(op=kind, args=(body,), sort=BOOL, name="", bound=bound, pats=pats)


def _quantify(kind: Op, bound: tuple[Expr, ...], body: Expr, pats: tuple[tuple[Expr, ...], ...]) -> Expr:
    while True:
        bound = tuple(v for v in bound if v in body.free)
        if not bound:
            return body
        if kind is FORALL and body.op is AND:
            return conj(_quantify(kind, bound, b, pats) for b in body.args)
        if kind is EXISTS and body.op is OR:
            return disj(_quantify(kind, bound, b, pats) for b in body.args)
        if body.op is kind and not pats and not body.pats and set(body.bound).isdisjoint(bound):
            bound, body = bound + body.bound, body.args[0]
        point = _one_point(kind, bound, body)
        if point is None:
            break
        v, t, rest = point
        body = replace(rest, {v: t})
        pats = tuple(tuple(replace(p, {v: t}) for p in ps) for ps in pats)
        bound = tuple(b for b in bound if b != v)
    used = frozenset(bound)
    pats = tuple(ps for ps in pats if used <= frozenset().union(*(p.free for p in ps)))
    return quantified(kind, body, bound, pats)


def _one_point(kind: Op, bound: tuple[Expr, ...], body: Expr) -> tuple[Expr, Expr, Expr] | None:
    parts = operands(AND if kind is EXISTS else OR, body)
    for i, p in enumerate(parts):
        lit = p
        if kind is FORALL:
            if p.op is not NOT:
                continue
            lit = p.args[0]
        found = _solve(lit, bound)
        if found is not None:
            rest = parts[:i] + parts[i + 1 :]
            return (*found, conj(rest) if kind is EXISTS else disj(rest))
    return None


def _solve(lit: Expr, bound: tuple[Expr, ...]) -> tuple[Expr, Expr] | None:
    if lit in bound:
        return lit, TRUE
    if lit.op is NOT and lit.args[0] in bound:
        return lit.args[0], FALSE
    if lit.op is not EQ:
        return None
    a, b = lit.args
    if a in bound and a not in b.free:
        return a, b
    if b in bound and b not in a.free:
        return b, a
    for x, y in ((a, b), (b, a)):
        if x.op is PLUS and x.args[0] in bound and x.args[0] not in y.free and x.args[1].op is LITERAL:
            return x.args[0], add(y, integer(-int(x.args[1].name)))
    return None


def replace(e: Expr, values: Mapping[Expr, Expr]) -> Expr:
    """Replace free variables.  Bound variables are renamed where a replacement would be captured.

    This is rare, because the encoder gives each quantifier its own variables.
    """
    if e.free.isdisjoint(values):
        return e
    if e.op is VARIABLE:
        return values.get(e, e)
    if e.bound:
        live = {v: t for v, t in values.items() if v in e.free}
        incoming = _EMPTY.union(*(t.free for t in live.values()))
        bound = list(e.bound)
        for i, b in enumerate(bound):
            if any(b.name == x.name for x in incoming):  # SMT-LIB ignores the sort of a name
                n = 1
                while any(f"{b.name}_{n}" == x.name for x in incoming | set(bound) | e.args[0].free):
                    n += 1
                bound[i] = var(f"{b.name}_{n}", b.sort)
                live[b] = bound[i]
        pats = tuple(tuple(replace(p, live) for p in ps) for ps in e.pats)
        return _quantify(e.op, tuple(bound), replace(e.args[0], live), pats)
    args = tuple(replace(a, values) for a in e.args)
    return rebuild(e, args)


def rebuild(e: Expr, args: tuple[Expr, ...]) -> Expr:
    """Apply the operator of ``e`` to other arguments, and simplify the result."""
    simplify = _SIMPLIFYING.get(e.op)
    return e.with_args(args) if simplify is None else simplify(*args)


_SIMPLIFYING: Final[dict[Op, Callable[..., Expr]]] = {
    AND: lambda *args: conj(args),
    OR: lambda *args: disj(args),
    NOT: not_,
    EQ: eq,
    ITE: ite,
    LE: le,
    PLUS: add,
    MINUS: lambda *args: neg(*args) if len(args) == 1 else sub(*args),
    TIMES: mul,
}


def canonical(e: Expr, depth: int = 0) -> Expr:
    """Rename bound variables by their nesting depth, so that alpha-equivalent expressions become equal."""
    if not e.args:
        return e
    if e.bound:
        renaming = {b: var(f"#{depth + i}", b.sort) for i, b in enumerate(e.bound)}
        body = canonical(replace(e.args[0], renaming), depth + len(e.bound))
        return quantified(e.op, body, tuple(renaming.values()))
    return e.with_args(tuple(canonical(a, depth) for a in e.args))
