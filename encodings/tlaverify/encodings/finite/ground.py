"""Ground terms: quantifiers are expanded, and unknowns become inputs of a circuit."""

from collections.abc import Callable, Hashable, Sequence
from enum import Enum, auto
from typing import Any, Final

from msgspec import Struct

from tlaverify.encodings.finite.binding import ground_filter, ground_function, ground_image, list_images
from tlaverify.encodings.finite.choose import ground_choose, list_arms
from tlaverify.encodings.finite.circuit import Circuit, Lit
from tlaverify.encodings.finite.combine import MAX_ELEMENTS, Combine
from tlaverify.encodings.finite.construct import apply_anywhere, construct, count_elements, lift, unite
from tlaverify.encodings.finite.environment import (
    Env,
    SymbolicClosure,
    SymbolicFrame,
    SymbolicThunk,
    TermDependencies,
    Unassigned,
)
from tlaverify.encodings.finite.formulas import RULES
from tlaverify.encodings.finite.quantifiers import Witnessed, ground_quantifier
from tlaverify.encodings.finite.recursive import (
    BAG_SUM,
    SEQUENCE_FOLDS,
    SET_FOLDS,
    add_values,
    call_recursive,
    ground_fold,
)
from tlaverify.encodings.finite.relations import Relations
from tlaverify.encodings.finite.spaces import estimate_size, list_elements
from tlaverify.encodings.finite.symbolic import (
    ALWAYS,
    NEVER,
    UNDEFINED,
    Cases,
    Choice,
    Elements,
    ListedFunction,
    ListedSet,
    OpaqueSequence,
    Space,
    Symbolic,
    Ternary,
    TooLarge,
    or_undefined,
    split,
    two_valued,
)
from tlaverify.kernel.binders import fresh
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_declared, is_filter, is_image, is_quantified
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Let, Num, Str, Symbol, Term, ref
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.frames import Frame as ConcreteFrame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.partial_functions import match_partial_functions
from tlaverify.models.evaluate.rules import NATIVE, STRICT, fill_gaps
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import LazySet, Undefined, Value
from tlaverify.models.evaluate.work import OutOfFuel, Work

_BRANCHING: Final = ("IF", "CASE")
_MAX_CONCRETE_STEPS: Final = 200_000
"""The evaluator's budget for one term without symbolic parts."""
_FORMULAS_PER_CHARGE: Final = 500
"""A charge costs as much as a small formula, so the work for many is charged at once."""
_BINDERS: Final = {
    Binder.FILTER: ground_filter,
    Binder.MAP: ground_image,
    Binder.FUNCTION: ground_function,
    Binder.CHOOSE: ground_choose,
}
_COMPUTED: Final = frozenset((*NATIVE, *SET_FOLDS, *SEQUENCE_FOLDS))


GENERATED: Final = "Gen"
"""The beginning of the cuts that the user has asked for."""


class Precision(Enum):
    """How closely the circuit follows TLA+."""

    FINITE = auto()
    """Infinite sets are cut to a few elements, so a SAT solver suffices.  CHOOSE is the evaluator's."""
    INTEGERS = auto()
    """The same, but integers stay integers."""
    EXACT = auto()
    """Also, the solver may give CHOOSE and each undefined formula any value that TLA+ allows.

    So unless there are ``cuts``, every real model of a formula is a model of its circuit.
    """


class Limits(Struct, frozen=True):
    """Where values are cut.

    length    of an unknown sequence.
    listed    the size of the largest set whose unknown subset has an input for each element.
    elements  the number of elements in an unknown subset of a larger set.
    entries   likewise, in an unknown function whose domain is a subset of a large set.
    numbers   the values of an unknown in a large set of integers; None for an integer of the SMT solver.
    depth     of recursive calls.  A recursion on an unknown n also descends from 0 to -1, -2 and so on.
    """

    length: int = 2
    listed: int = 2_000
    elements: int = 3
    entries: int = 2
    depth: int = 100
    numbers: range | None = None


class Grounder:
    """Evaluates terms to symbolic values.  The methods raise TooLarge, and the circuit's OverflowError.

    constants     the values of declared constants; ``operators`` gives the values of declared operators.
    integers      what is left of Int where it must be listed; ``strings`` likewise.
    steps         the largest number of formulas; beyond it, the obligation counts as too large.
    everything    the range of unbounded quantifiers.
    cuts          in words, each way in which the circuit has left out values.
    unsupported   the terms that have a meaning in TLA+, but that the circuit leaves undefined.
    generated     if set, the n of the user's ``Gen(n)``, at which new unknowns are cut.
    bound_length  if set, it tells a proved bound on the length of each new unknown sequence.
    """

    def __init__(
        self,
        circuit: Circuit,
        definitions: Definitions,
        integers: Sequence[int],
        steps: int = 250_000,
        precision: Precision = Precision.FINITE,
    ) -> None:
        self.circuit: Final = circuit
        self.combine: Final = Combine(circuit)
        self.definitions: Final = definitions
        self.dependencies: Final = TermDependencies(definitions)
        self.is_exact: Final = precision is Precision.EXACT
        self.has_integers: Final = precision is not Precision.FINITE
        self.relations: Final = Relations(self)
        self.equal: Final = self.relations.equal
        self.member: Final = self.relations.member
        self.nowhere: Final = SymbolicFrame({}, None)
        self.integers = self.combine.window = integers
        self.limits = Limits()
        self.constants: dict[Symbol, Symbolic] = {}
        self.operators: Callable[[Symbol, tuple[Value, ...], bool], Symbolic | None] = lambda *_: None
        self.everything: list[Value] = []
        self.strings: list[str] = []
        self.descending = False  # whether CHOOSE takes the last value instead of the first
        self.fills_gaps = False  # as in the evaluator's Interpretation; only for a search
        self.bound_length: Callable[[], int | OpaqueSequence | None] | None = None
        self.generated: int | None = None
        self.cuts: Final[dict[str, None]] = {}
        self.unsupported: Final[dict[Term, None]] = {}
        self.memberships: list[Lit] = []
        self.sparse_elements: Elements = []  # the unknown elements of the subsets of large sets
        self.witnesses: list[Symbolic] = []
        self.witnessed: list[Witnessed] = []
        self.choices: Final[dict[Hashable, tuple[ListedSet, Symbolic | None]]] = {}
        self.written: Final[dict[Term, Term | None]] = {}
        self.sizes: Final[dict[int, tuple[Symbolic, float]]] = {}  # filled by spaces.py
        self.work: Final = Work(steps=10**12, size=MAX_ELEMENTS)
        self.depth = 0
        self._left = steps
        self._uncharged = 0
        self._formulas: Final[dict[Hashable, Ternary]] = {}
        self._values: Final[dict[Hashable, Symbolic | None]] = {}
        self._thunks: Final[dict[Hashable, SymbolicThunk]] = {}
        self._listed: Final[dict[Symbolic | None, tuple[Elements, Lit]]] = {}

    def forget(self) -> None:
        """Clear the caches, because the constants or the scope have changed."""
        for known in (self._formulas, self._values, self._listed):
            known.clear()

    def set_integers(self, integers: Sequence[int]) -> None:
        self.integers = integers
        self.forget()

    def cut(self, bound: str) -> None:
        self.cuts[bound] = None

    def give_up(self, term: Term) -> None:
        self.unsupported[term] = None

    def cut_size(self, size: int, bound: str) -> int:
        """The size at which a new unknown is cut.  ``bound`` describes our own ``size``."""
        if self.generated is not None:
            size, bound = self.generated, f"{GENERATED}({self.generated})"
        self.cut(bound)
        return size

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
        """Ground a formula to a function of the circuit's inputs."""
        closure, mask = self.dependencies.close(term, env)
        key = closure, mask and self.dependencies.view(frame, mask)
        found = self._formulas.get(key)
        if found is None:
            try:
                self.spend(1)
                found = self._ground_formula(term, env, frame)
            except TooLarge as error:
                error.term = error.term or term
                raise
            if self.is_exact and found.fails != -found.holds:
                # The formula has a truth value, although we do not know it.  The cache keeps it the same.
                guessed = self.circuit.and_((-found.fails, self.circuit.new_input()))
                found = two_valued(self.circuit.or_((found.holds, guessed)))
            self._formulas[key] = found
        return found

    def _ground_formula(self, term: Term, env: Env, frame: SymbolicFrame) -> Ternary:
        if isinstance(term, Apply) and term.op.kind is Kind.BUILTIN:
            rule = RULES.get(term.op.name)
            return self._truth(self.value(term, env, frame)) if rule is None else rule(self, term, env, frame)
        if is_quantified(term):
            concrete = self._evaluate(term, env)
            return ground_quantifier(self, term, env, frame) if concrete is None else self._truth(concrete)
        if (inner := self._unfold_once(term, env)) is not None:
            return self.formula(*inner, frame)
        if is_declared(term) and term.op not in self.definitions:
            return self._truth(self._look_up_constant(term, env, frame, is_formula=True))
        return self._truth(self.value(term, env, frame))

    def value(self, term: Term, env: Env, frame: SymbolicFrame) -> Symbolic | None:
        """The value of a term; None if it is undefined.  Raises Unassigned in an open frame."""
        if isinstance(term, Num | Str):
            return term.value
        if isinstance(term, Apply) and not term.args and term.free:
            bound = env.get(term.op)
            if not isinstance(bound, SymbolicThunk):
                return bound
        closure, mask = self.dependencies.close(term, env)
        key = closure, mask and self.dependencies.view(frame, mask)
        if key not in self._values:
            try:
                self._values[key] = self._ground_value(term, env, frame)
            except TooLarge as error:
                error.term = error.term or term
                raise
        return self._values[key]

    def _ground_value(self, term: Term, env: Env, frame: SymbolicFrame) -> Symbolic | None:
        if isinstance(term, Apply) and term.op.kind is Kind.BUILTIN:
            return self._ground_builtin(term, env, frame)
        if isinstance(term, Bind):
            if term.binder in (Binder.FORALL, Binder.EXISTS):
                return self._as_boolean(self.formula(term, env, frame))
            concrete = self._evaluate(term, env)
            if concrete is None and term.binder in _BINDERS:
                return _BINDERS[term.binder](self, term, env, frame)
            return concrete
        if (inner := self._unfold_once(term, env)) is not None:
            self.spend(1)
            return self.value(*inner, frame)
        if not isinstance(term, Apply):
            return None
        op = term.op
        if (op.scope, op.name) in NATIVE:
            members = self.value(term.args[0], env, frame)
            measure = self._measure_set(op.name, members)
            if measure is None and isinstance(members, Space):
                self.give_up(term)
            return measure
        if (op.scope, op.name) == BAG_SUM and self.combine.has_entries:
            bag = self.value(term.args[0], env, frame)
            if isinstance(bag, ListedFunction):
                return add_values(self, bag)
        if (operator := self._find_operator(op, env)) is not None:
            self.spend(1)
            is_fold = (op.scope, op.name) in _COMPUTED
            if is_fold and (folded := ground_fold(self, term, env, frame)) is not None:
                return folded
            arguments = self.pass_arguments(operator.params, term.args, env)
            return call_recursive(self, operator, arguments, frame)
        if op.kind in (Kind.CONSTANT, Kind.DEFINED):
            return self._look_up_constant(term, env, frame, is_formula=False)
        if frame.is_open and op not in frame.state:
            raise Unassigned(op)
        return frame.state.get(op)

    def _ground_builtin(self, term: Apply, env: Env, frame: SymbolicFrame) -> Symbolic | None:
        name, args = term.op.name, term.args
        if name == "'":
            return None if frame.following is None else self.value(args[0], env, frame.following)
        if name in _BRANCHING:
            arms = list_arms(self, term, env, frame)
            return self.combine.merge([(guard, self.value(arm, env, frame)) for guard, arm in arms])
        if name == "\\cdot":
            self.give_up(term)
            return None
        if name in RULES:
            return self._as_boolean(self.formula(term, env, frame))
        if name == "UNION" and (operands := match_partial_functions(args[0])):
            domains, codomain = (or_undefined(self.value(operand, env, frame)) for operand in operands)
            return Space("partial", (domains, codomain))
        if name == "UNION" and is_image(args[0]):
            # listing the set of sets is exponential
            members, defined = list_images(self, args[0], env, frame)
            return self.combine.restrict(unite(self, members), defined)
        parts: list[Symbolic] = []
        for arg in args:
            part = self.value(arg, env, frame)
            if part is None and not (name == "EXCEPT" and parts):
                return None  # at once, or an endless F(n - 1) + F(n - 2) would branch at each level
            parts.append(or_undefined(part))
        if self.fills_gaps and name in ("APPLY", "Head"):
            return apply_anywhere(self, parts[0], 1 if name == "Head" else parts[1])
        return construct(self, name, parts)

    def _truth(self, value: Symbolic | None) -> Ternary:
        if isinstance(value, values.Boolean):
            return ALWAYS if value.value else NEVER
        if isinstance(value, Choice | Cases):
            return self.combine.cases([(guard, self._truth(case)) for guard, case in split(value)])
        return UNDEFINED

    def _as_boolean(self, formula: Ternary) -> Symbolic | None:
        return self.combine.merge([(formula.holds, values.TRUE), (formula.fails, values.FALSE)])

    def _look_up_constant(
        self, term: Apply, env: Env, frame: SymbolicFrame, is_formula: bool
    ) -> Symbolic | None:
        if not term.args or term.op.kind is not Kind.CONSTANT:
            return self.constants.get(term.op)
        arguments = [self.value(argument, env, frame) for argument in term.args]
        return lift(self, arguments, lambda row: self.operators(term.op, row, is_formula))

    def _measure_set(self, name: str, members: Symbolic | None) -> Symbolic | None:
        """Cardinality or IsFiniteSet."""
        if isinstance(members, Value):
            found = NATIVE["FiniteSets", name]((members,), self.work)
            return None if isinstance(found, Undefined) else found
        if name == "Cardinality":
            return count_elements(self, members)
        if members is None or estimate_size(self, members) > MAX_ELEMENTS:
            return None
        return self.combine.restrict(values.TRUE, self.list_elements(members)[1])

    def strict(self, name: str, args: tuple[Value, ...]) -> Value | None:
        """Apply a built-in operator to concrete values."""
        if self.fills_gaps and (filled := fill_gaps(name, args, self.work)) is not None:
            return filled
        rule = STRICT.get(name)
        found = None if rule is None else rule(args, self.work)
        return None if isinstance(found, Undefined) else found

    def list_elements(self, members: Symbolic | None) -> tuple[Elements, Lit]:
        """The possible elements of a set, and the condition that they are all.  An infinite set is cut."""
        if members not in self._listed:
            self._listed[members] = list_elements(self, members)
        return self._listed[members]

    def list_keys(self, members: Symbolic | None) -> tuple[dict[Value, Lit], Lit]:
        """Like ``list_elements``, but with concrete elements."""
        elements, is_whole = self.list_elements(members)
        keys, are_defined = self.combine.list_concrete(elements)
        return keys, self.circuit.and_((is_whole, are_defined))

    def unfold(self, term: Term, env: Env) -> tuple[Term, Env]:
        """Follow definitions, LETs and arguments to the outermost other operator."""
        while (inner := self._unfold_once(term, env)) is not None:
            term, env = inner
        return term, env

    def _unfold_once(self, term: Term, env: Env) -> tuple[Term, Env] | None:
        if isinstance(term, Let):
            return term.body, self._bind_let(term, env)
        if not isinstance(term, Apply) or (term.op.scope, term.op.name) in _COMPUTED:
            return None
        if (term.op.scope, term.op.name) == BAG_SUM and self.combine.has_entries:
            return None
        if (operator := self._find_operator(term.op, env)) is None:
            thunk = env.get(term.op)
            return (thunk.term, thunk.env) if isinstance(thunk, SymbolicThunk) else None
        if operator.recursive:
            return None
        return operator.term, operator.env | self.pass_arguments(operator.params, term.args, env)

    def _find_operator(self, op: Symbol, env: Env) -> SymbolicClosure | None:
        """In an instance, a declared constant may have a definition, too."""
        found = env.get(op) if op.kind is Kind.BOUND else self._thunks.get(op)
        if found is None and op.kind in (Kind.DEFINED, Kind.CONSTANT) and (own := self.definitions.get(op)):
            mask = self.dependencies.of(own.body).mask
            found = self._thunks[op] = SymbolicClosure(own.body, {}, mask, own.params, own.recursive)
        return found if isinstance(found, SymbolicClosure) else None

    def pass_arguments(self, params: tuple[Symbol, ...], args: tuple[Term, ...], env: Env) -> Env:
        return {
            param: self._pass_by_name(arg, env, param.arity) for param, arg in zip(params, args, strict=True)
        }

    def _pass_by_name(self, arg: Term, env: Env, arity: int) -> Symbolic | SymbolicThunk:
        """Equal arguments get the same object, so that the calls share their results."""
        if isinstance(arg, Num | Str):
            return arg.value
        if isinstance(arg, Apply) and not arg.args and (given := env.get(arg.op)) is not None:
            return given
        key, mask = self.dependencies.close(arg, env)
        if key not in self._thunks:
            if isinstance(arg, Lambda):
                self._thunks[key] = SymbolicClosure(arg.body, env, mask, arg.params)
            elif arity and isinstance(arg, Apply):
                params = tuple(fresh(f"arg{n}") for n in range(arity))
                self._thunks[key] = SymbolicClosure(Apply(arg.op, tuple(map(ref, params))), env, mask, params)
            else:
                self._thunks[key] = SymbolicThunk(arg, env, mask)
        return self._thunks[key]

    def _bind_let(self, term: Let, env: Env) -> Env:
        key, mask = self.dependencies.close(term, env)
        for number, local in enumerate(term.defs):
            if not local.params and not local.recursive:
                env = {**env, local.symbol: self._pass_by_name(local.body, env, 0)}
                continue
            if (key, number) not in self._thunks:
                own = mask if local.recursive else self.dependencies.close(local.body, env)[1]
                operator = SymbolicClosure(local.body, dict(env), own, local.params, local.recursive)
                if local.recursive:
                    operator.env[local.symbol] = operator
                self._thunks[key, number] = operator
            env = {**env, local.symbol: self._thunks[key, number]}
        return env

    def _evaluate(self, term: Term, env: Env) -> Value | None:
        """The evaluator's value for a term that contains nothing symbolic; None for other terms."""
        reads = self.dependencies.of(term)
        bound: dict[Symbol, Any] = {symbol: env.get(symbol) for symbol in reads.free}
        constants: dict[Symbol, Any] = {symbol: self.constants.get(symbol) for symbol in reads.unknown}
        if reads.mask or (reads.chooses and self.is_exact):
            return None
        if not all(isinstance(value, Value) for value in (*bound.values(), *constants.values())):
            return None
        work = replace(self.work, steps=_MAX_CONCRETE_STEPS)
        meaning = Interpretation(
            constants, definitions=self.definitions, descending=self.descending, order=work.order
        )
        try:
            found = Machine(meaning, work).value(term, bound, ConcreteFrame({}, None))
        except OutOfFuel, RecursionError:
            # the caller grounds the term instead; otherwise it would fail here again at each recursion level
            self.spend(_MAX_CONCRETE_STEPS - work.steps)
            return None
        if isinstance(found, Undefined):
            return None
        found = tabulate(found)
        is_hidden_test = is_filter(term) and isinstance(found, LazySet)
        return None if is_hidden_test and self.has_integers else found
