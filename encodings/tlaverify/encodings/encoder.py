"""The encoder: from first-order terms to SMT expressions, by symbolic evaluation.

``value`` gives a term the most precise form (see ``values``) that it *certainly* has.  ``formula`` gives an
expression that is equivalent to the term in every TLA+ model of the assumptions at that place.  The rules of
the operators are in ``rules/``, one family per file.

Soundness: each TLA+ model of the sequent gives a model of the SMT script.  The sort U is the universe of TLA+
values; ``in!``, ``app!`` and ``dom!`` are membership, application and DOMAIN; ``i2u!`` injects the integers.
Symbols for sets, functions and CHOOSE are definitional: their axioms only define the value that they name.
See docs/encoding.md.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, Final

from tlaverify.encodings import smt
from tlaverify.encodings.smt import BOOL, FALSE, INT, TRUE, Expr, U
from tlaverify.encodings.types import ANY, IntT, Type, flat, merge
from tlaverify.encodings.values import (
    BoolVal,
    FunVal,
    IntVal,
    IteVal,
    RecVal,
    RelVal,
    SeqVal,
    SetVal,
    StrVal,
    TupVal,
    UVal,
    Value,
)
from tlaverify.encodings.vocabulary import Vocabulary
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Decimal, Kind, Num, Str, Symbol, Term
from tlaverify.obligations.opaque import BOOLEAN
lazy from tlaverify.encodings.forms import build, match, sorts

type Env = Mapping[Symbol, Value]
type Rule = Callable[[Encoder, Apply, Env], Value]
type BindRule = Callable[[Encoder, Bind, Env], Value]
type Mark = tuple[int, int, tuple[int, ...]]
"""A backtracking point: the number of assumptions, the number of steps made, and the size of each table."""

MAX_CASES: Final = 256
"""A conditional value with more cases than this becomes a plain value of sort U."""


class Unencodable(Exception):
    """This encoding has no rule for the term; the message names the operator."""


class Encoder(Vocabulary):
    """The state of one query: its symbols (``Vocabulary``), the assumptions (``Knowledge``) and the forms.

    rules, binders  the encoding rules for operators and binders, by name.
    symbols         the forms of constants and variables: (symbol, primed) -> value.
    domains         the known DOMAIN of values of sort U.
    described       the symbols whose axioms have been stated, and whether for sequences alone.
    arguments       the closed arguments of operators: (operator, position, argument, whether the argument was
                    encoded as a set or function).
    has_marks       whether the bound variables of quantifiers get the marks of ``twins``.
    enclosing       the variables of the quantifiers around the formula that is being encoded.
    """

    def __init__(
        self, rules: Mapping[str, Rule], binders: Mapping[str, BindRule], has_marks: bool = False
    ) -> None:
        super().__init__()
        self.has_marks: Final = has_marks
        self.enclosing: tuple[Expr, ...] = ()
        self.rules: Final = rules
        self.binders: Final = binders
        self.symbols: Final[dict[tuple[Symbol, bool], Value]] = {}
        self.domains: Final[dict[Expr, Value]] = {}
        self.described: Final[dict[tuple[Expr, bool], None]] = {}
        self.arguments: Final[dict[tuple[str, int, Expr, bool], None]] = {}
        self._functions: dict[tuple[str, tuple[Expr, ...], int], tuple[FunVal, Expr]] = {}
        self._closed: dict[Term, Value] = {}
        self._definitions: Definitions = {}
        self._predicates: dict[Symbol, bool] = {}
        self._entered: tuple[Bind, ...] = ()

    def tables(self) -> tuple[dict[Any, Any], ...]:
        """The tables that grow while encoding; ``rewind`` shortens them."""
        own = (self.symbols, self.domains, self.described, self.arguments, self._functions, self._closed)
        return (*super().tables(), *own)

    def mark(self) -> Mark:
        """The present backtracking point; only valid outside of all quantifiers and local assumptions."""
        return self.assumed, self.steps, tuple(map(len, self.tables()))

    def rewind(self, mark: Mark) -> None:
        """Discard everything that was made or assumed since ``mark``."""
        assumed, self.steps, sizes = mark
        self.forget_after(assumed)
        for table, size in zip(self.tables(), sizes, strict=True):
            while len(table) > size:
                table.popitem()

    @contextmanager
    def without_assumptions(self) -> Iterator[None]:
        """Inside the ``with``, assume nothing, and use no values that were made under assumptions."""
        closed, self._closed = self._closed, {}
        try:
            with self.nothing():
                yield
        finally:
            self._closed = closed

    def value(self, term: Term, env: Env) -> Value:
        """The value of ``term``; ``env`` maps its free bound variables to values."""
        if term.free or not isinstance(term, Apply) or not term.args:
            return self._value(term, env)
        # the value of a closed term can be reused if it was made without local assumptions
        found = self._closed.get(term)
        if found is None:
            found = self._value(term, env)
            if not self.local:
                self._closed[term] = found
        return found

    def _value(self, term: Term, env: Env) -> Value:
        self.step()
        if isinstance(term, Apply):
            op = term.op
            kind = op.kind
            if kind is Kind.BUILTIN:
                rule = self.rules.get(op.name)
                if rule is None:
                    raise Unencodable(f"operator {op.name}")
                return rule(self, term, env)
            if not term.args:
                if kind is Kind.BOUND:
                    return env[op]
                if (kind is Kind.CONSTANT or kind is Kind.VARIABLE) and op.arity == 0:
                    return self.symbol(op, primed=False)
            return self.opaque(op, tuple(self.value(a, env) for a in term.args))
        if isinstance(term, Bind):
            return self.binders[term.binder.name](self, term, env)
        if isinstance(term, Num):
            return IntVal(smt.integer(term.value))
        if isinstance(term, Str):
            return StrVal(term.value)
        if isinstance(term, Decimal):
            return UVal(self.constant(f"decimal {term.text}", U))
        raise Unencodable(f"term {type(term).__name__}")

    def value_at(self, binder: Bind, env: Env, values: Sequence[Value]) -> Value:
        r"""The body of a set filter or of a function, for these values of its variables.

        For ``R == {x \in S : x \notin x}``, the body of R at R needs itself again.  So if a body is entered
        from inside itself, sets and functions among the values lose their form, and are not unfolded further.
        """
        outer = self._entered
        if any(binder is entered for entered in outer):
            values = [v if isinstance(v, IntVal | BoolVal | StrVal) else UVal(self.to_u(v)) for v in values]
        self._entered = (*outer, binder)
        try:
            bound = zip((b.symbol for b in binder.bounds), values, strict=True)
            return self.value(binder.body, {**env, **dict(bound)})
        finally:
            self._entered = outer

    def formula(self, term: Term, env: Env) -> Expr:
        """``term`` as an SMT formula."""
        return self.truth(self.value(term, env))

    def truth(self, v: Value) -> Expr:
        """The value as an SMT formula, which is true iff the value is TRUE."""
        if isinstance(v, BoolVal):
            return v.e
        if isinstance(v, IteVal):
            return smt.ite(v.test, self.truth(v.then), self.truth(v.other))
        return smt.eq(self.to_u(v), self.true_u())

    def symbol(self, s: Symbol, *, primed: bool) -> Value:
        """The value of a constant or variable, or of a primed variable."""
        found = self.symbols.get((s, primed))
        if found is None:
            found = UVal(self.constant(self.names.of(s, primed), U))
            self.symbols[s, primed] = found
        return found

    def opaque(self, op: Symbol, args: tuple[Value, ...]) -> Value:
        """The application of an operator that has no definition here, as an uninterpreted function."""
        name = self.names.of(op, False)
        us = tuple(self.to_u(a) for a in args)
        for i, (u, a) in enumerate(zip(us, args, strict=True)):
            self._argument(name, i, u, a)
        if self.is_predicate(op):
            return BoolVal(self.call(name, us, BOOL))
        return UVal(self.call(name, us, U))

    def _argument(self, name: str, place: int, u: Expr, a: Value) -> None:
        if not u.free and isinstance(a, (UVal, SetVal, RelVal, FunVal, SeqVal)):
            self.arguments[name, place, u, not isinstance(a, UVal)] = None

    def define(self, definitions: Definitions) -> None:
        """Set the definitions that decide which uninterpreted operators are predicates."""
        if definitions is not self._definitions:
            self._definitions = definitions
            self._predicates = {}

    def is_predicate(self, op: Symbol) -> bool:
        """Whether the operator always gives a Boolean, according to its definition."""
        if op.kind is Kind.OPAQUE:
            return op.scope == BOOLEAN
        found = self._predicates.get(op)
        if found is None:
            self._predicates[op] = False  # the answer for recursive uses inside its own definition
            d = self._definitions.get(op)
            found = d is not None and not d.recursive and is_formula(d.body, self.is_predicate)
            self._predicates[op] = found
        return found

    def ite(self, test: Expr, then: Callable[[], Value], other: Callable[[], Value]) -> Value:
        """``IF test THEN then ELSE other``; each branch is encoded under its condition."""
        self.step()
        test = self.simplify(test)
        if test == TRUE:
            return then()
        if test == FALSE:
            return other()
        with self.assuming(test):
            a = then()
        with self.assuming(smt.not_(test)):
            b = other()
        return self.choose_form(test, a, b)

    def choose_form(self, test: Expr, a: Value, b: Value) -> Value:
        """``IF test THEN a ELSE b``: one value if both have the same form, otherwise a conditional value."""
        if a == b:
            return a
        match a, b:
            case IntVal(x), IntVal(y):
                return IntVal(smt.ite(test, x, y))
            case BoolVal(x), BoolVal(y):
                return BoolVal(smt.ite(test, x, y))
            case UVal(x), UVal(y):
                return UVal(smt.ite(test, x, y))
        cases = sum(v.cases if isinstance(v, IteVal) else 1 for v in (a, b))
        if cases > MAX_CASES:  # each operator around it would have to treat all cases
            return UVal(smt.ite(test, self.to_u(a), self.to_u(b)))
        return IteVal(test, a, b, cases)

    def to_u(self, v: Value) -> Expr:
        """The value as an expression of sort U."""
        if isinstance(v, UVal):  # by far the most frequent
            return v.e
        match v:
            case IntVal(e):
                if e.name == "u2i!" and self.is_int(e.args[0]) == TRUE:
                    return e.args[0]
                return self.int_u(e)
            case BoolVal(e):
                self.theories["booleans"] = None
                return smt.ite(e, self.true_u(), self.constant("false!", U))
            case StrVal(text):
                return self.string_u(text)
            case RecVal(fields):
                return self.record_u(tuple(f for f, _ in fields), tuple(self.to_u(x) for _, x in fields))
            case TupVal(items):
                return self.tuple_u(tuple(self.to_u(x) for x in items))
            case IteVal(test, a, b):
                return smt.ite(test, self.to_u(a), self.to_u(b))
            case SetVal() if v.name is not None:
                return v.name()
            case SetVal() | RelVal():
                return self.set_u(lambda x: self.member(UVal(x), v))
            case FunVal():
                return self._function_u(v)
            case SeqVal() if v.name is not None:
                return v.name()
            case SeqVal():
                return self._sequence_u(v)

    def _function_u(self, f: FunVal) -> Expr:
        """The function as an expression of sort U.

        The symbol for a function with an ``origin`` is made without local assumptions, so that there is only
        one.
        """
        if f.origin is None:
            return self._name_function(f)
        key = (*f.origin, id(f.domain))
        found = self._functions.get(key)
        if found is None:
            with self.at_top():
                found = self._functions[key] = f, self._name_function(f)  # f keeps the key's id alive
        return found[1]

    def _name_function(self, f: FunVal) -> Expr:
        dom = self.to_u(f.domain)
        with self.deeper():
            x = self.fresh_var("x", U)
            inside = smt.conj((self.in_u(x, dom), self.member(UVal(x), f.domain)))
            with self.assuming(inside):
                result = self.to_u(f.apply(UVal(x)))
        c = self._close("fcn", x, (dom, result))
        if c.fresh:
            own, value = c.bodies
            at = self.app_u(c.shape, c.x)
            self.axiom_about(c.shape, self.is_fcn_u(c.shape))
            self.axiom_about(c.shape, smt.eq(self.dom_u(c.shape), own))
            body = smt.implies(self.in_u(c.x, own), smt.eq(at, value))
            self.axiom(smt.forall((*c.shape.args, c.x), body, ((at,),)))
        return c.term

    def _sequence_u(self, s: SeqVal) -> Expr:
        with self.deeper():
            i = self.fresh_var("i", INT)
            inside = smt.conj((smt.le(smt.integer(1), i), smt.le(i, s.length)))
            with self.assuming(inside):
                result = self.to_u(s.at(i))
        c = self._close("seq", i, (s.length, result))
        if c.fresh:
            self.describe_sequence(c.shape, smt.le(smt.integer(0), c.bodies[0]), c.x, *c.bodies)
        return c.term

    def quantify(
        self,
        universal: bool,
        binds: tuple[tuple[str, Value | None], ...],
        body: Callable[[tuple[Value, ...]], Expr],
        done: tuple[Value, ...] = (),
    ) -> Expr:
        """``\\A`` or ``\\E`` over sets (None: all values), one quantifier per type of element.

        done  the values of the variables before ``binds``.
        """
        if not binds:
            return body(done)
        (hint, domain), *rest = binds
        return self.each(
            universal, hint, domain, lambda v: self.quantify(universal, tuple(rest), body, (*done, v))
        )

    def each(self, universal: bool, hint: str, domain: Value | None, body: Callable[[Value], Expr]) -> Expr:
        """Like ``quantify``, for a single set."""
        parts: list[Expr] = []
        if isinstance(domain, IteVal):
            test = self.simplify(domain.test)
            for guard, part in ((test, domain.then), (smt.not_(test), domain.other)):
                if guard != FALSE:
                    with self.assuming(guard):
                        inner = self.each(universal, hint, part, body)
                    parts.append(smt.implies(guard, inner) if universal else smt.conj((guard, inner)))
        elif isinstance(domain, SetVal) and domain.over is not None:
            return domain.over(universal, body)
        else:
            types = (ANY,) if domain is None else self.types(domain)
            parts = [self._each_of_type(universal, hint, domain, flat(t), body) for t in types]
        return smt.conj(parts) if universal else smt.disj(parts)

    def _each_of_type(
        self, universal: bool, hint: str, domain: Value | None, t: Type, body: Callable[[Value], Expr]
    ) -> Expr:
        def make(t: Type, *, not_integer: bool = False) -> tuple[Expr, tuple[Expr, ...]]:
            with self.deeper():
                v, bound = self.bound_value(t, hint)
                guard = TRUE if domain is None else self.simplify(self.member(v, domain))
                if not_integer:
                    guard = smt.not_(self.call("isint!", (bound[0],), BOOL))
                if guard == FALSE:
                    return (TRUE if universal else FALSE), ()
                outer, self.enclosing = self.enclosing, (*self.enclosing, *bound)
                try:
                    with self.assuming(guard):
                        inner = body(v)
                finally:
                    self.enclosing = outer
                return smt.implies(guard, inner) if universal else smt.conj((guard, inner)), bound

        quantifier = smt.forall if universal else smt.exists
        e, bound = make(t)
        if domain is None and t == ANY and bound and self.casts(e, bound[0]):
            # equivalent: a value is an integer or not; the quantifier over integers needs no casts
            one, one_bound = make(IntT())
            two, two_bound = make(ANY, not_integer=True)
            both = (quantifier(one_bound, one), quantifier(two_bound, two))
            return smt.conj(both) if universal else smt.disj(both)
        return quantifier(bound, e)

    def casts(self, e: Expr, v: Expr) -> bool:
        """Whether ``e`` converts the variable ``v`` of sort U to an integer, or tests if it is one."""
        if v not in e.free:
            return False
        if e.op is smt.APPLY and e.name in ("isint!", "u2i!") and e.args[0] == v:
            return True
        return any(self.casts(a, v) for a in e.args)

    def bound_value(self, t: Type, hint: str) -> tuple[Value, tuple[Expr, ...]]:
        """A value of the flat type ``t`` that consists of new bound variables, and these variables."""
        bound = tuple(self.fresh_var(hint + suffix, sort) for suffix, sort in sorts(t))
        return build(t, iter(bound)), bound

    def types(self, v: Value) -> tuple[Type, ...]:
        """Types that together cover all elements of the set ``v``."""
        match v:
            case SetVal():
                return v.types()
            case RelVal(parts, _):
                return tuple(t for _, t in parts)
            case IteVal(_, a, b):
                return merge((*self.types(a), *self.types(b)))
        return (ANY,)

    def member(self, x: Value, s: Value) -> Expr:
        if isinstance(s, SetVal):
            return s.member(x)
        if isinstance(s, RelVal):
            out = []
            for name, t in s.parts:
                guard, leaves = match(self, t, x)
                if self.derives_types and t == ANY:  # as below
                    self._argument(name, 0, leaves[0], x)
                if guard != FALSE:
                    out.append(smt.conj((guard, self.call(name, (*s.params, *leaves), BOOL))))
            return smt.disj(out)
        if isinstance(s, IteVal):
            return smt.ite(s.test, self.member(x, s.then), self.member(x, s.other))
        element, inside = self.to_u(x), self.to_u(s)
        if not inside.args and not inside.free:  # if {} is not in S but t is, then t # {}: compare the two
            self._argument(f"in! {inside.name}", 0, element, x)
        return self.in_u(element, inside)
