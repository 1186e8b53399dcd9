"""Ground terms over a small scope: quantifiers are expanded, and unknowns become inputs of a circuit."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, TypeAlias, TypeVar

from tlaverify.encodings.finite.binding import bind, expand_quantifier, native_operator
from tlaverify.encodings.finite.bounds import restrict_to_scope
from tlaverify.encodings.finite.circuit import FALSE, TRUE, Circuit, Lit
from tlaverify.encodings.finite.combine import Combine, TooLarge
from tlaverify.encodings.finite.construct import case_of, construct, except_at, lift
from tlaverify.encodings.finite.environment import Env, SymbolicClosure, SymbolicFrame, SymbolicThunk
from tlaverify.encodings.finite.formulas import RULES, UNDEFINED
from tlaverify.encodings.finite.guesses import Guess
from tlaverify.encodings.finite.spaces import as_space, list_elements, member_of_space
from tlaverify.encodings.finite.symbolic import Choice, Space, Symbolic, Ternary
from tlaverify.kernel.binders import fresh
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Let, Num, Str, Symbol, Term, is_builtin
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.frames import Frame as ConcreteFrame
from tlaverify.models.evaluate.library import NATIVE
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.rules import STRICT
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import LazySet, Undefined, Value
from tlaverify.models.evaluate.work import OutOfFuel, Work

__all__ = ["SPECULATIVE_DEPTH", "Grounder", "SymbolicFrame"]

T = TypeVar("T")
_Call: TypeAlias = tuple[Symbol, tuple[Value, ...], SymbolicFrame]

_VALUES: Final = ("IF", "'")
"""Operators that are formulas only if their arguments are."""
_MAX_CONCRETE_STEPS: Final = 200_000
"""The evaluator's budget for one term without symbolic parts."""

SPECULATIVE_DEPTH: Final = 100
"""The default limit for the nesting of IFs that test an argument with several possible values.

Both branches get all these values, so a recursion on n also descends from 0 to -1, -2 and so on.  Beyond this
depth its value counts as undefined.  That can hide a counterexample which needs so deep a recursion.
"""

_FORMULAS_PER_CHARGE: Final = 500
"""A charge costs as much as a small formula, so the work for many is charged at once."""


class Grounder:
    """Evaluates terms to symbolic values.

    constants   the values of declared constants; ``operators`` gives the values of declared operators.
    integers    the range of quantifiers over Int; quantifiers over Nat range over the natural numbers among
                them.
    steps       the largest number of formulas; beyond it, the obligation counts as too large.
    everything  the range of unbounded quantifiers.
    """

    def __init__(
        self,
        circuit: Circuit,
        definitions: Mapping[Symbol, Definition],
        integers: Sequence[int],
        steps: int = 250_000,
    ) -> None:
        self.circuit: Final = circuit
        self.combine: Final = Combine(circuit)
        self.definitions: Final = definitions
        self.integers = integers
        self.constants: dict[Symbol, Symbolic] = {}
        self.operators: Callable[[Symbol, tuple[Value, ...], bool], Symbolic | None] = lambda *_: None
        self.everything: list[Value] = []
        self.strings: list[str] = []
        self.memberships: list[Lit] = []
        self.guesses: list[Guess] = []
        self.collected: dict[Symbol, list[Symbolic]] | None = None
        self.work: Final = Work(steps=10**9, size=6_000)
        self._touching: dict[Term | Symbol, bool] = {}
        self._left = steps
        self._uncharged = 0
        self._speculative_depth = 0
        self.max_depth = SPECULATIVE_DEPTH
        self.filters: dict[tuple[Bind, Symbol], list[Term]] = {}
        self.passed: dict[tuple[Term, Value], bool] = {}
        self.written: Final[dict[Term, Term | None]] = {}
        self.descending = False  # whether CHOOSE takes the last value instead of the first
        self._formulas: dict[_Call, Ternary] = {}
        self._values: dict[_Call, Symbolic | None] = {}

    def forget(self) -> None:
        """Clear the cache for defined operators, because the states have changed."""
        self._formulas.clear()
        self._values.clear()

    @property
    def is_spent(self) -> bool:
        """Whether the limit on formulas is exceeded."""
        return self._left < 0

    def allow(self, steps: int) -> None:
        """Reset the number of formulas that may still be grounded."""
        self._left = steps

    def spend(self, steps: int) -> None:
        """Count formulas, and combinations of possible values.  Raises TooLarge if the limit is exceeded."""
        self._left -= steps
        if self._left < 0:
            raise TooLarge
        self._uncharged += steps
        if self._uncharged > _FORMULAS_PER_CHARGE:
            formulas, self._uncharged = self._uncharged, 0
            charge(Operation.GROUND_FORMULA, formulas)

    def formula(self, term: Term, env: Env, frame: SymbolicFrame) -> Ternary:
        """Ground a formula to a function of the circuit's inputs. Raises TooLarge at the limit."""
        self.spend(1)
        if isinstance(term, Bind) and term.binder in (Binder.FORALL, Binder.EXISTS):
            concrete = self.concretely(term, env)
            if concrete is not None:
                return self.truth(concrete)
            return expand_quantifier(self, term, env, frame)
        if isinstance(term, Let):
            return self.formula(term.body, self._let(term, env), frame)
        if not isinstance(term, Apply):
            return self.truth(self.value(term, env, frame))
        op, args = term.op, term.args
        if self._is_defined(op) and (op.scope, op.name) not in NATIVE and op in self.definitions:
            return self._ground_definition(self.formula, self._formulas, term, env, frame)
        if op.kind is Kind.BOUND:
            found = env.get(op)
            if isinstance(found, SymbolicThunk):
                return self.formula(found.term, found.env, frame)
            if isinstance(found, SymbolicClosure):
                return self.formula(found.body, found.env | self._arguments(found.params, args, env), frame)
        if op.kind is not Kind.BUILTIN:
            return self.truth(self.value(term, env, frame, formula=True))
        rule = RULES.get(op.name)
        return self.truth(self.value(term, env, frame)) if rule is None else rule(self, term, env, frame)

    def truth(self, value: Symbolic | None) -> Ternary:
        if isinstance(value, values.Boolean):
            return Ternary(TRUE, FALSE) if value.value else Ternary(FALSE, TRUE)
        if isinstance(value, Choice):
            return Ternary(value.items.get(values.TRUE, FALSE), value.items.get(values.FALSE, FALSE))
        return UNDEFINED

    def equal(self, a: Symbolic | None, b: Symbolic | None) -> Ternary:
        if a is None or b is None:
            return UNDEFINED
        if isinstance(a, Space) or isinstance(b, Space):
            return self.combine.all_of((self.subset(a, b), self.subset(b, a)))
        return self.combine.equal(a, b)

    def member(self, value: Symbolic | None, s: Symbolic | None) -> Ternary:
        if value is None or s is None:
            return UNDEFINED
        space = None if isinstance(value, Value) and isinstance(s, Value) else as_space(s)
        if space is not None:
            return member_of_space(self, value, space)
        return self.combine.member(value, s)

    def subset(self, a: Symbolic | None, b: Symbolic | None) -> Ternary:
        """``a \\subseteq b``."""
        if a is None or b is None:
            return UNDEFINED
        return self.combine.all_of(
            self.combine.any_of((self.combine.exact(-g), self.member(e, b)))
            for e, g in self.items(a)
            if g != FALSE
        )

    def items(self, s: Symbolic) -> list[tuple[Value, Lit]]:
        """The possible elements of a set within the scope, with their guards. Raises TooLarge."""
        if isinstance(s, Space):
            return list_elements(self, s)
        if isinstance(s, LazySet):
            return list(self.combine.as_set(restrict_to_scope(s, self.integers, self.strings)).items.items())
        return list(self.combine.as_set(s).items.items())

    def value(self, term: Term, env: Env, frame: SymbolicFrame, formula: bool = False) -> Symbolic | None:
        """The value of a term; None if it is undefined.  Raises TooLarge."""
        if isinstance(term, Num):
            return term.value
        if isinstance(term, Str):
            return term.value
        if isinstance(term, Let):
            return self.value(term.body, self._let(term, env), frame)
        if isinstance(term, Bind):
            concrete = self.concretely(term, env)
            return concrete if concrete is not None else bind(self, term, env, frame)
        if not isinstance(term, Apply):
            return None
        op, args = term.op, term.args
        if op.kind is Kind.BUILTIN:
            return self._builtin(term, env, frame)
        if op.kind is Kind.BOUND:
            found = env.get(op)
            if isinstance(found, SymbolicThunk):
                if frame not in found.memo:
                    found.memo[frame] = self.value(found.term, found.env, frame)
                return found.memo[frame]
            if isinstance(found, SymbolicClosure):
                self.spend(1)
                return self.value(found.body, found.env | self._arguments(found.params, args, env), frame)
            return found
        if self._is_defined(op):
            native = NATIVE.get((op.scope, op.name))
            if native is not None:
                return native_operator(self, op, args, env, frame)
            if op not in self.definitions:
                return None
            return self._ground_definition(self.value, self._values, term, env, frame)
        if op.kind is Kind.CONSTANT:
            if not args:
                return self.constants.get(op)
            return lift(
                self, [self.value(a, env, frame) for a in args], lambda vs: self.operators(op, vs, formula)
            )
        return frame.state.get(op)

    def _builtin(self, term: Apply, env: Env, frame: SymbolicFrame) -> Symbolic | None:
        name, args = term.op.name, term.args
        if name in RULES and name not in _VALUES:
            f = self.formula(term, env, frame)
            if f.holds == TRUE:
                return values.TRUE
            if f.fails == TRUE:
                return values.FALSE
            return Choice({values.TRUE: f.holds, values.FALSE: f.fails})
        if name == "'":
            return None if frame.following is None else self.value(args[0], env, frame.following)
        if name == "IF":
            return self._conditional(args, env, frame)
        if name == "CASE":
            return case_of(self, args, env, frame)
        if name == "EXCEPT":
            return except_at(self, args, env, frame)
        parts = []
        for arg in args:
            part = self.value(arg, env, frame)
            if part is None:  # stop at once, or an endless F(n - 1) + F(n - 2) would branch at each level
                return None
            parts.append(part)
        if all(isinstance(v, Value) for v in parts):
            return self.strict(name, tuple(v for v in parts if isinstance(v, Value)))
        return construct(self, name, parts)

    def _conditional(self, args: tuple[Term, ...], env: Env, frame: SymbolicFrame) -> Symbolic | None:
        """The value of an IF.  Raises TooLarge."""
        test, depth = self.formula(args[0], env, frame), self._speculative_depth
        if any(_is_choice(env.get(symbol), frame) for symbol in args[0].free):
            if depth == self.max_depth:
                return None
            self._speculative_depth += 1
        try:
            if test.holds == TRUE:
                return self.value(args[1], env, frame)
            if test.fails == TRUE:
                return self.value(args[2], env, frame)
            then, otherwise = self.value(args[1], env, frame), self.value(args[2], env, frame)
            return self.combine.merge([(test.holds, then), (test.fails, otherwise)])
        finally:
            self._speculative_depth = depth

    def strict(self, name: str, args: tuple[Value, ...]) -> Value | None:
        """Apply a built-in operator to concrete values."""
        rule = STRICT.get(name)
        if rule is None:
            return None
        out = rule(args, self.work)
        return None if isinstance(out, Undefined) else out

    def _is_defined(self, op: Symbol) -> bool:
        """Whether the symbol has a definition.  In an instance, this can be a declared constant."""
        return op.kind is Kind.DEFINED or (op.kind is Kind.CONSTANT and op in self.definitions)

    def _ground_definition(
        self,
        evaluate: Callable[[Term, Env, SymbolicFrame], T],
        known: dict[_Call, T],
        term: Apply,
        env: Env,
        frame: SymbolicFrame,
    ) -> T:
        """Evaluate the body of a defined operator, once for the same concrete arguments."""
        key = self._key(term, env, frame)
        if key is not None and key in known:
            return known[key]
        self.spend(1)
        definition = self.definitions[term.op]
        out = evaluate(definition.body, self._arguments(definition.params, term.args, env), frame)
        if key is not None:
            known[key] = out
        return out

    def _arguments(self, params: tuple[Symbol, ...], args: tuple[Term, ...], env: Env) -> Env:
        return {p: self._argument(p, a, env) for p, a in zip(params, args, strict=True)}

    def _argument(self, param: Symbol, arg: Term, env: Env) -> Symbolic | SymbolicThunk | SymbolicClosure:
        """Pass an argument by name."""
        if isinstance(arg, Lambda):
            return SymbolicClosure(arg.params, arg.body, env)
        if param.arity and isinstance(arg, Apply) and not arg.args:
            given = env.get(arg.op)
            if isinstance(given, SymbolicClosure):
                return given
            params = tuple(fresh(f"arg{i}") for i in range(param.arity))
            return SymbolicClosure(params, Apply(arg.op, tuple(Apply(p) for p in params)), env)
        if isinstance(arg, Apply) and not arg.args and arg.op.kind is Kind.BOUND:
            given = env.get(arg.op)
            if given is not None:
                return given
        return SymbolicThunk(arg, env)

    def _let(self, term: Let, env: Env) -> Env:
        inner = dict(env)
        for d in term.defs:
            if d.recursive:
                raise TooLarge
            home = dict(inner)
            inner[d.symbol] = (
                SymbolicClosure(d.params, d.body, home) if d.params else SymbolicThunk(d.body, home)
            )
        return inner

    def _key(self, term: Apply, env: Env, frame: SymbolicFrame) -> _Call | None:
        """A key for the cache of defined operators; None if an argument is not concrete."""
        out: list[Value] = []
        for a in term.args:
            if isinstance(a, Apply) and a.op.kind is Kind.BOUND and not a.args:
                found = env.get(a.op)
                if isinstance(found, Value):
                    out.append(found)
                    continue
            if isinstance(a, Num):
                out.append(a.value)
                continue
            return None
        return (term.op, tuple(out), frame)

    def concretely(self, term: Term, env: Env) -> Value | None:
        """The value of a term that contains nothing symbolic; None for other terms."""
        if self.is_symbolic(term):
            return None
        inner: dict[Symbol, Any] = {}
        for s in term.free:
            found = env.get(s)
            if not isinstance(found, Value):
                return None
            inner[s] = found
        constants = {s: v for s, v in self.constants.items() if isinstance(v, Value)}
        work = Work(steps=_MAX_CONCRETE_STEPS, size=6_000)
        machine = Machine(
            Interpretation(constants, definitions=self.definitions, descending=self.descending), work
        )
        try:
            out = machine.value(term, inner, ConcreteFrame({}, None))
        except (OutOfFuel, RecursionError):
            # the caller grounds the term instead; otherwise it would fail here again at each recursion level
            self.spend(_MAX_CONCRETE_STEPS - work.steps)
            return None
        return None if isinstance(out, Undefined) else tabulate(out)

    def is_symbolic(self, term: Term) -> bool:
        """Whether the term depends on a variable or on a constant without a concrete value."""
        known = self._touching.get(term)
        if known is None:
            self._touching[term] = False  # provisional result for recursive occurrences
            known = self._touching[term] = any(self._symbol_touches(t) for t in subterms(term))
        return known

    def _symbol_touches(self, term: Term) -> bool:
        if not isinstance(term, Apply):
            return False
        kind = term.op.kind
        if kind is Kind.CONSTANT and term.op not in self.definitions:
            return bool(term.args) or not isinstance(self.constants.get(term.op), Value)
        if kind in (Kind.DEFINED, Kind.CONSTANT):
            definition = self.definitions.get(term.op)
            return definition is None or self.is_symbolic(definition.body)
        return kind in (Kind.VARIABLE, Kind.OPAQUE) or is_builtin(term, "'")


def _is_choice(argument: object, frame: SymbolicFrame) -> bool:
    """Whether an argument has been evaluated, and has several possible values."""
    value = argument.memo.get(frame) if isinstance(argument, SymbolicThunk) else argument
    return isinstance(value, Choice)
