"""The symbols of a query and their axioms: sets, functions and sequences as values of sort U."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any, Final

from tlaverify.encodings import smt
from tlaverify.encodings.closures import LiftedTerm, find_shape
from tlaverify.encodings.knowledge import Knowledge
from tlaverify.encodings.names import SmtNames
from tlaverify.encodings.smt import BOOL, INT, TRUE, Expr, U
from tlaverify.encodings.statement import SmtAssertion, assertion_of


class Vocabulary(Knowledge):
    """Declares symbols when they are first used, together with the axioms that define them.

    signature     the argument sorts and the result sort of each symbol.
    axioms        the definitional axioms, in order.
    strings, theories, tuples  the string literals, axiom files and tuple lengths in use.
    formed_terms  the closed terms that name sets, functions, ... in the forms of symbols.
    closed_terms  all closed terms that name sets, functions, ...

    All tables only grow, so that ``rewind`` can restore an earlier state.
    """

    def __init__(self) -> None:
        super().__init__()
        self.names: Final = SmtNames()
        self.signature: Final[dict[str, tuple[tuple[str, ...], str]]] = {}
        self.axioms: Final[dict[Expr, SmtAssertion]] = {}
        self.strings: Final[dict[str, None]] = {}
        self.theories: Final[dict[str, None]] = {}
        self.tuples: Final[dict[int, None]] = {}
        self.formed_terms: Final[dict[Expr, None]] = {}
        self.closed_terms: Final[dict[Expr, None]] = {}
        self._closures: dict[tuple[str, tuple[Expr, ...]], str] = {}  # their symbols, by kind and shape
        # A shape depends on no query, so this cache is not among the tables that are rewound.
        self._shape_of: Final = cache(find_shape)
        self._depth = 0
        self._forming = False

    def tables(self) -> tuple[dict[Any, Any], ...]:
        return (
            self.signature,
            self.axioms,
            self.strings,
            self.theories,
            self.tuples,
            self.formed_terms,
            self.closed_terms,
            *self.names.tables,
            self._closures,
        )

    @contextmanager
    def forming(self) -> Iterator[None]:
        """Inside the ``with``, give forms to symbols.

        A form may be simplified with the hypotheses before it, as these hold in every model of the sequent.
        """
        self._forming = True
        try:
            yield
        finally:
            self._forming = False

    def constant(self, name: str, sort: str) -> Expr:
        return self.call(name, (), sort)

    def call(self, name: str, args: tuple[Expr, ...], sort: str) -> Expr:
        """Apply the symbol ``name``; it is declared at its first use."""
        sorts = tuple([a.sort for a in args])
        known = self.signature.setdefault(name, (sorts, sort))
        if known[0] != sorts or known[1] != sort:
            raise AssertionError(f"{name} used as {known} and as {(sorts, sort)}")
        return smt.app(name, args, sort)

    def true_u(self) -> Expr:
        self.theories["booleans"] = None
        return self.constant("true!", U)

    def is_int(self, u: Expr) -> Expr:
        if u.name == "i2u!":
            return TRUE
        if u.op is smt.ITE:
            return smt.ite(u.args[0], self.is_int(u.args[1]), self.is_int(u.args[2]))
        self.theories["integers"] = None
        return self.simplify(self.call("isint!", (u,), BOOL))

    def u2i(self, u: Expr) -> Expr:
        if u.name == "i2u!":
            return u.args[0]
        self.theories["integers"] = None
        return self.call("u2i!", (u,), INT)

    def int_u(self, e: Expr) -> Expr:
        """The integer as an expression of sort U."""
        self.theories["integers"] = None
        return self.call("i2u!", (e,), U)

    def in_u(self, x: Expr, s: Expr) -> Expr:
        return self.call("in!", (x, s), BOOL)

    def app_u(self, f: Expr, x: Expr) -> Expr:
        return self.call("app!", (f, x), U)

    def dom_u(self, f: Expr) -> Expr:
        return self.call("dom!", (f,), U)

    def is_fcn_u(self, f: Expr) -> Expr:
        return self.call("isfcn!", (f,), BOOL)

    def string_u(self, text: str) -> Expr:
        self.strings[text] = None
        return self.constant(f'"{text}"', U)

    def record_u(self, fields: tuple[str, ...], args: tuple[Expr, ...]) -> Expr:
        """The record with these fields as an expression of sort U."""
        name = "rec! " + " ".join(fields)
        if name not in self.signature:
            bound = tuple(smt.var(f"f{i}", U) for i in range(len(fields)))
            e = self.call(name, bound, U)
            facts = [smt.eq(self.app_u(e, self.string_u(f)), b) for f, b in zip(fields, bound, strict=True)]
            x = smt.var("x", U)
            dom = self.closure("set", x, smt.disj([smt.eq(x, self.string_u(f)) for f in fields]))
            facts += [self.is_fcn_u(e), smt.eq(self.dom_u(e), dom)]
            self.axiom_about(e, smt.conj(facts))
        return self.call(name, args, U)

    def tuple_u(self, args: tuple[Expr, ...]) -> Expr:
        """The tuple as an expression of sort U."""
        n = len(args)
        name = f"tuple! {n}"
        if name not in self.signature:
            bound = tuple(smt.var(f"f{i}", U) for i in range(n))
            e = self.call(name, bound, U)
            facts = [smt.eq(self.app_u(e, self.int_u(smt.integer(i + 1))), b) for i, b in enumerate(bound)]
            facts += [
                self.is_fcn_u(e),
                smt.eq(self.dom_u(e), self.interval_u(smt.integer(1), smt.integer(n))),
            ]
            self.tuples[n] = None
            for f in facts:
                self.axiom_about(e, f)
        return self.call(name, args, U)

    def set_u(self, member: Callable[[Expr], Expr]) -> Expr:
        """The set of all x with ``member(x)``, as an expression of sort U."""
        with self.deeper():
            x = self.fresh_var("x", U)
            body = member(x)
        return self.closure("set", x, body)

    def interval_u(self, lo: Expr, hi: Expr) -> Expr:
        """``lo .. hi`` as an expression of sort U."""
        self.theories["integers"] = None
        self.theories["intervals"] = None
        self.signature.setdefault("in!", ((U, U), BOOL))
        return self.call("range!", (lo, hi), U)

    def is_seq_u(self, s: Expr) -> Expr:
        self.theories["sequences"] = None
        self.theories["intervals"] = None
        self.theories["integers"] = None
        return self.call("isseq!", (s,), BOOL)

    def len_u(self, s: Expr) -> Expr:
        self.is_seq_u(s)
        return self.call("len!", (s,), INT)

    def axiom(self, e: Expr) -> None:
        """Assert a definitional axiom."""
        if e != TRUE and e not in self.axioms:
            self.axioms[e] = assertion_of(e)

    def axiom_about(self, shape: Expr, fact: Expr) -> None:
        """Assert a fact for all arguments of ``shape``, which are variables.  ``shape`` is the trigger."""
        self.axiom(smt.forall(shape.args, fact, ((shape,),)))

    def closure(self, kind: str, x: Expr, body: Expr, *, total: bool = False) -> Expr:
        """The symbol for ``{x : body}`` (kind "set") or ``CHOOSE x : body`` (kind "choose"), of sort U.

        Formulas that are equal up to the names of free variables share a symbol, which is applied to these
        variables.

        total  whether some x is known to satisfy the formula.
        """
        c = self._close(kind, x, (body,))
        if c.fresh:
            (formula,) = c.bodies
            if kind == "set":
                member = self.in_u(c.x, c.shape)
                self.axiom(smt.forall((*c.shape.args, c.x), smt.iff(member, formula), ((member,),)))
            else:
                some = TRUE if total else smt.exists((c.x,), formula)
                chosen = smt.replace(formula, {c.x: c.shape})
                self.axiom_about(c.shape, smt.implies(some, chosen))
        return c.term

    def _close(self, kind: str, x: Expr, bodies: tuple[Expr, ...]) -> LiftedTerm:
        """The closure of ``bodies`` over ``x``; closures of different ``kind`` never share a symbol."""
        shapes, parts = self._shape_of(x, bodies)
        is_new = (kind, shapes) not in self._closures
        name = self._closures.setdefault((kind, shapes), f"{kind}!{len(self._closures)}")
        term = self.call(name, tuple(parts), U)
        if not term.free:
            self.closed_terms[term] = None
            if self._forming:
                self.formed_terms[term] = None
        shape = smt.app(name, tuple(parts.values()), U)
        return LiftedTerm(term, shape, smt.var("x", x.sort), shapes, fresh=is_new)

    def describe_sequence(self, shape: Expr, guard: Expr, i: Expr, length: Expr, value: Expr) -> None:
        """Assert for all arguments of ``shape``: under ``guard``, it is a sequence with these values."""
        for fact in (
            self.is_seq_u(shape),
            self.is_fcn_u(shape),
            smt.eq(self.len_u(shape), length),
            smt.eq(self.dom_u(shape), self.interval_u(smt.integer(1), length)),
        ):
            self.axiom_about(shape, smt.implies(guard, fact))
        at = self.app_u(shape, self.int_u(i))
        own = smt.conj((guard, smt.le(smt.integer(1), i), smt.le(i, length)))
        self.axiom(smt.forall((*shape.args, i), smt.implies(own, smt.eq(at, value)), ((at,),)))
        # proofs of existence often need the first or the last element
        for end in (smt.integer(1), length):
            there = smt.eq(self.app_u(shape, self.int_u(end)), smt.replace(value, {i: end}))
            self.axiom_about(shape, smt.implies(smt.conj((guard, smt.le(smt.integer(1), length))), there))

    @contextmanager
    def deeper(self) -> Iterator[None]:
        """Inside the ``with``, build the body of one more quantifier."""
        self._depth += 1
        try:
            yield
        finally:
            self._depth -= 1

    def fresh_var(self, hint: str, sort: str) -> Expr:
        """A variable for the innermost quantifier; its name contains the number of quantifiers around it."""
        return smt.var(f"{hint}.{self._depth}", sort)
