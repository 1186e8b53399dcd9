"""The evaluator's recursion over terms."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, Final

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.term import Apply, Bind, Decimal, Kind, Lambda, Let, Num, Str, Symbol, Term
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.binders import bind
from tlaverify.models.evaluate.enabled import enabled
from tlaverify.models.evaluate.frames import Closure, Env, Frame, Thunk
from tlaverify.models.evaluate.kleene import all_of, any_of, negate
from tlaverify.models.evaluate.partial_functions import make_partial_functions, match_partial_functions
from tlaverify.models.evaluate.rules import NATIVE, STRICT, fill_gaps, from_truth
from tlaverify.models.evaluate.values import (
    FALSE,
    TRUE,
    Boolean,
    FiniteFunction,
    LazyFunction,
    Result,
    Truth,
    Undefined,
    Value,
    function,
    pairs,
    to_text,
)
from tlaverify.models.evaluate.work import Work
lazy from tlaverify.models.evaluate.evaluate import Interpretation

Argument = Callable[..., Result]
"""Computes an argument.  For an operator, it takes the values to which that is applied."""
Implementation = Callable[[Sequence[Argument]], Result]


def as_truth(value: Result) -> Truth:
    """The truth value of a Boolean; Undefined for all other values."""
    if isinstance(value, Boolean):
        return value.value
    return value if isinstance(value, Undefined) else Undefined(f"{to_text(value)} is not a Boolean")


class Machine:
    """A single evaluation, with the interpretation of the symbols and the budget."""

    def __init__(self, interpretation: Interpretation, work: Work) -> None:
        self.constants: Final[Mapping[Symbol, Any]] = interpretation.constants
        self.definitions: Final = interpretation.definitions
        self.descending: Final = interpretation.descending
        self.overrides: Final = interpretation.overrides
        self.first_arm: Final = interpretation.first_arm
        self.fills_gaps: Final = interpretation.fills_gaps
        self.work: Final = work

    def value(self, term: Term, env: Env, frame: Frame) -> Result:
        """Evaluate ``term``. ``env`` binds its free symbols, and ``frame`` binds its variables."""
        self.work.spend()
        if isinstance(term, Apply):
            return self._apply(term, env, frame)
        if isinstance(term, (Num, Str)):
            return term.value
        if isinstance(term, Bind):
            return bind(self, term, env, frame)
        if isinstance(term, Let):
            return self.value(term.body, self.opened(term, env), frame)
        if isinstance(term, Decimal):
            whole, _, part = term.text.partition(".")
            return Undefined("a real number") if part.strip("0") else int(whole or "0")
        return Undefined("an operator is not a value")

    def truth(self, term: Term, env: Env, frame: Frame) -> Truth:
        return as_truth(self.value(term, env, frame))

    def _apply(self, term: Apply, env: Env, frame: Frame) -> Result:
        op = term.op
        kind = op.kind
        if kind is Kind.BUILTIN:
            lazy = _LAZY.get(op.name)
            if lazy is not None:
                return lazy(self, term.args, env, frame)
            strict = STRICT.get(op.name)
            if strict is None:
                return Undefined(f"{op.name} is not evaluated")
            values = self._values(term.args, env, frame)
            if isinstance(values, Undefined):
                return values
            if self.fills_gaps and (filled := fill_gaps(op.name, values, self.work)) is not None:
                return filled
            return strict(values, self.work)
        if kind is Kind.BOUND:
            return self._bound(term, env, frame)
        if kind is Kind.DEFINED:
            return self._defined(term, env, frame)
        if kind is Kind.CONSTANT:
            return self._constant(term, env, frame)
        return self._variable(term, env, frame)

    def _variable(self, term: Apply, env: Env, frame: Frame) -> Result:
        op = term.op
        found = frame.state.get(op)
        if found is None:
            return Undefined(f"{op.name} has no value in this state")
        return found if not term.args else Undefined(f"{op.name} is an operator of unknown meaning")

    def _values(self, args: tuple[Term, ...], env: Env, frame: Frame) -> tuple[Value, ...] | Undefined:
        out = []
        for arg in args:
            found = self.value(arg, env, frame)
            if isinstance(found, Undefined):
                return found
            out.append(found)
        return tuple(out)

    def _bound(self, term: Apply, env: Env, frame: Frame) -> Result:
        found = env.get(term.op)
        if isinstance(found, Thunk):
            return self.force(found, frame)
        if isinstance(found, Closure):
            return self._call(found, term.args, env, frame)
        return Undefined(f"{term.op.name} is not bound") if found is None else found

    def force(self, thunk: Thunk, frame: Frame) -> Result:
        """Evaluate an argument in this state."""
        known = thunk.memo.get(frame)
        if known is None:
            known = thunk.memo[frame] = self.value(thunk.term, thunk.env, frame)
        return known

    def _call(self, operator: Closure, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        if len(operator.params) != len(args):
            return Undefined("an operator with the wrong number of arguments")
        return self.value(operator.body, operator.env | self.arguments(operator.params, args, env), frame)

    def arguments(self, params: tuple[Symbol, ...], args: tuple[Term, ...], env: Env) -> Env:
        """The environment that binds the parameters of an operator to its arguments."""
        return {p: self._argument(p, a, env) for p, a in zip(params, args, strict=True)}

    def _argument(self, param: Symbol, arg: Term, env: Env) -> Value | Thunk | Closure:
        if isinstance(arg, Lambda):
            return Closure(arg.params, arg.body, env)
        if param.arity and isinstance(arg, Apply) and not arg.args:
            given = env.get(arg.op)
            if isinstance(given, Closure):
                return given
            params = tuple(fresh(f"arg{i}") for i in range(param.arity))
            return Closure(params, Apply(arg.op, tuple(Apply(p) for p in params)), env)
        if isinstance(arg, Apply) and not arg.args and arg.op.kind is Kind.BOUND:
            given = env.get(arg.op)
            if given is not None:
                return given
        return Thunk(arg, env)  # not a value, because the body may prime the parameter or never use it

    def _defined(self, term: Apply, env: Env, frame: Frame) -> Result:
        op = term.op
        native = NATIVE.get((op.scope, op.name))
        if native is not None:
            values = self._values(term.args, env, frame)
            return values if isinstance(values, Undefined) else native(values, self.work)
        definition = self.definitions.get(op)
        if op in self.overrides:
            found = self.overrides[op]([partial(self._applied, arg, env, frame) for arg in term.args])
            if definition is None or not isinstance(found, Undefined):  # else the definition may have a value
                return found
        if definition is None:
            return Undefined(f"{op.name} has no definition here")
        if definition.params:
            return self._call(Closure(definition.params, definition.body, {}), term.args, env, frame)
        known = frame.memo.get(op)
        if known is None:
            known = frame.memo[op] = self.value(definition.body, {}, frame)
        return known

    def _applied(self, argument: Term, env: Env, frame: Frame, *values: Value) -> Result:
        if not isinstance(argument, Lambda):
            return self.value(argument, env, frame)
        return self.value(argument.body, {**env, **dict(zip(argument.params, values, strict=True))}, frame)

    def _constant(self, term: Apply, env: Env, frame: Frame) -> Result:
        meaning = self.constants.get(term.op)
        if isinstance(meaning, Value):
            return meaning if not term.args else Undefined(f"{term.op.name} is not an operator")
        if isinstance(meaning, Lambda):
            return self._call(Closure(meaning.params, meaning.body, {}), term.args, env, frame)
        if meaning is None and term.op in self.definitions:
            return self._defined(term, env, frame)
        if meaning is None:
            return Undefined(f"{term.op.name} is not interpreted")
        values = self._values(term.args, env, frame)
        if isinstance(values, Undefined):
            return values
        found: Result = meaning(values)
        return found

    def opened(self, term: Let, env: Env) -> Env:
        """The environment for the body of a LET."""
        inner = dict(env)
        for d in term.defs:
            if d.params or d.recursive:
                closure = Closure(d.params, d.body, dict(inner))  # a copy: later definitions are not in scope
                if d.recursive:
                    closure.env[d.symbol] = closure
                inner[d.symbol] = closure
            else:
                inner[d.symbol] = Thunk(d.body, dict(inner))
        return inner

    def _union(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        if parts := match_partial_functions(args[0]):
            functions = make_partial_functions(*(self.value(part, env, frame) for part in parts))
            if functions is not None:
                return functions
        family = self.value(args[0], env, frame)
        return family if isinstance(family, Undefined) else STRICT["UNION"]((family,), self.work)

    def _and(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        return from_truth(all_of(self.truth(a, env, frame) for a in args))

    def _or(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        return from_truth(any_of(self.truth(a, env, frame) for a in args))

    def _not(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        return from_truth(negate(self.truth(args[0], env, frame)))

    def _implies(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        if (premise := self.truth(args[0], env, frame)) is False:
            return TRUE
        return from_truth(any_of((negate(premise), self.truth(args[1], env, frame))))

    def _iff(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        left = self.truth(args[0], env, frame)
        right = self.truth(args[1], env, frame)
        if isinstance(left, Undefined):
            return left
        return right if isinstance(right, Undefined) else from_truth(left == right)

    def _if(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        test = self.truth(args[0], env, frame)
        if isinstance(test, Undefined):
            return test
        return self.value(args[1] if test else args[2], env, frame)

    def _case(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        """The value of CASE; it is only defined if all arms whose guards may hold agree."""
        pairs = list(zip(args[::2], args[1::2], strict=False))
        possible: list[Term] = []
        certain = False
        for guard, arm in pairs:
            holds = self.truth(guard, env, frame)
            if holds is not False:
                possible.append(arm)
                certain = certain or holds is True
            if certain and self.first_arm:
                break
        # OTHER may apply; without it, the CASE may have no value
        if not certain:
            if not len(args) % 2:
                return Undefined("no arm of CASE is known to apply")
            possible.append(args[-1])
        found = self.value(possible[0], env, frame)
        if isinstance(found, Undefined):
            return found
        for arm in possible[1:]:
            other = self.value(arm, env, frame)
            same: Truth = other if isinstance(other, Undefined) else compare.equal(found, other, self.work)
            if same is not True:
                return Undefined("several arms of CASE apply and may differ")
        return found

    def _except(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        f = self.value(args[0], env, frame)
        key = self.value(args[1], env, frame)
        if isinstance(f, Undefined):
            return f
        if isinstance(key, Undefined):
            return key
        if isinstance(f, LazyFunction):
            return self._except_lazy(f, key, args[2], env, frame)
        if not isinstance(f, FiniteFunction):
            return Undefined(f"{to_text(f)} is not known to be a function")
        items = dict(pairs(f))
        # A lookup would not do: TLA+ may not say whether an argument equals the key.
        for k in pairs(f):
            same = compare.equal(k, key, self.work)
            if isinstance(same, Undefined):
                return same
            if same:
                new = self.value(args[2], env, frame)
                if isinstance(new, Undefined):
                    return new
                items[k] = new
        return function(items)

    def _except_lazy(self, f: LazyFunction, key: Value, new: Term, env: Env, frame: Frame) -> Result:
        def call(x: Value) -> Result:
            same = compare.equal(x, key, self.work)
            if isinstance(same, Undefined):
                return same
            return self.value(new, env, frame) if same else f.call(x)

        return LazyFunction(f.domain, call)

    def _prime(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        if frame.following is None:
            return Undefined("there is no next state here")
        return self.value(args[0], env, frame.following)

    def _same(self, term: Term, env: Env, frame: Frame) -> Truth:
        now = self.value(term, env, frame)
        then = self._prime((term,), env, frame)
        if isinstance(now, Undefined):
            return now
        return then if isinstance(then, Undefined) else compare.equal(then, now, self.work)

    def _unchanged(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        return from_truth(self._same(args[0], env, frame))

    def _box(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        if (action := self.truth(args[0], env, frame)) is True:
            return TRUE
        return from_truth(any_of((action, self._same(args[1], env, frame))))

    def _angle(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        if (action := self.truth(args[0], env, frame)) is False:
            return FALSE
        return from_truth(all_of((action, negate(self._same(args[1], env, frame)))))

    def _enabled(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Result:
        return from_truth(enabled(self, args[0], env, frame))


_LAZY: Final[dict[str, Callable[[Machine, tuple[Term, ...], Env, Frame], Result]]] = {
    "/\\": Machine._and,
    "\\/": Machine._or,
    "~": Machine._not,
    "=>": Machine._implies,
    "<=>": Machine._iff,
    "UNION": Machine._union,
    "IF": Machine._if,
    "CASE": Machine._case,
    "EXCEPT": Machine._except,
    "'": Machine._prime,
    "UNCHANGED": Machine._unchanged,
    "[]_": Machine._box,
    "<<>>_": Machine._angle,
    "ENABLED": Machine._enabled,
}

VALUES: Final = STRICT.keys() | _LAZY.keys()
"""The built-in operators that the evaluator supports."""
