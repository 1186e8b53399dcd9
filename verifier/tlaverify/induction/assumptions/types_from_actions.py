r"""Derive the types of variables from the values that Init and the actions assign to them.

    role = [n \in Node |-> "plain"]   and   role' = [role EXCEPT ![n] = "chief"]
    give   [Node -> {"plain", "chief"}]

Guards are ignored, so the type also has the values of actions that a short exploration never takes.  It is a
conjecture, and is only used if it is proved.
"""

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final, NamedTuple

from tlaverify.induction.assumptions.form_rules import (
    BOOLEAN,
    PREFIX,
    RULES,
    get_members,
    make_function,
    make_tuple,
)
from tlaverify.induction.assumptions.forms import (
    EMPTY_FUNCTION,
    INTEGER,
    NATURAL,
    NOTHING,
    UNKNOWN,
    TypeForm,
    is_covered,
    join,
    write_type,
)
from tlaverify.induction.assumptions.shapes import read_shape
from tlaverify.induction.problem.formulas import is_constant
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.operators import PREDICATES
from tlaverify.kernel.shapes import is_existential, is_quantified, is_variable, split_arms, without_prime
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Let,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.binders import membership_guards
from tlaverify.models.evaluate.recursive_functions import recursive_constructor
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import is_unbounded_choice, unfold_head

_MAX_DEPTH: Final = 10
"""A value that is nested more deeply is probably nested ever more deeply."""
_MAX_TERMS: Final = 200_000
"""So many terms are visited in about a second."""
_UNROLLED: Final = 3
"""A recursion shows the forms of its results in so many nested calls."""
_STRUCTURED: Final = ("set", "function", "record", "tuple")


class _Operator(NamedTuple):
    params: tuple[Symbol, ...]
    body: Term
    env: _Env


type _Env = Mapping[Symbol, TypeForm | _Operator]


class _Assignment(NamedTuple):
    """The variable gets an element of ``values``, for some values of the bound variables."""

    variable: Symbol
    values: Term
    bounds: tuple[Bound, ...]


class _OutOfSteps(Exception):
    """The specification is too large."""


class DerivedTypes:
    """``stated`` has the types that are known.  The other variables may get their values from these."""

    def __init__(self, system: TransitionSystem, stated: Mapping[Symbol, Term]) -> None:
        self._system: Final = system
        self._stated: Final = stated

    def list_types(self, variable: Symbol) -> list[Term]:
        """With Nat, and then with Int where a difference is stored.  Empty if a value has no known form."""
        form = self._forms.get(variable, NOTHING)
        if form == NOTHING or form.has_unknown_part():
            return []
        return [*dict.fromkeys(write_type(form, builtin(name)) for name in ("Nat", "Int"))]

    def is_complete(self, variable: Symbol, type_: Term) -> bool:
        """Whether the type has each label and each kind of record that an action may assign."""
        try:
            allowed = get_members(_Interpreter(self._system).evaluate(type_, {}))
        except _OutOfSteps, RecursionError:
            return True
        return is_covered(self._forms.get(variable, NOTHING), allowed)

    @cached_property
    def _forms(self) -> Mapping[Symbol, TypeForm]:
        try:
            return self._find_fixpoint()
        except _OutOfSteps, RecursionError:
            return {}

    def _find_fixpoint(self) -> Mapping[Symbol, TypeForm]:
        """Init comes first.  Without it, an update would seem to begin a function whose domain grows."""
        interpreter = _Interpreter(self._system)
        state = {v: get_members(interpreter.evaluate(type_, {})) for v, type_ in self._stated.items()}
        for formula, is_initial in ((self._system.init, True), (self._system.next, False)):
            found = self._list_assignments(formula, is_initial)
            assignments = [one for one in found if one.variable not in self._stated]
            while (grown := interpreter.assign(assignments, state)) != state:
                state = grown
        return state

    def _list_assignments(
        self, formula: Term, is_initial: bool, around: tuple[Bound, ...] = ()
    ) -> Iterator[_Assignment]:
        head = unfold_head(formula, self._system.definitions)
        parts: Sequence[Term] = ()
        if is_existential(head):
            bounds, body = open_bind(head)
            yield from self._list_assignments(body, is_initial, (*around, *bounds))
        elif is_builtin_of(head, ("/\\", "\\/")):
            parts = head.args
        elif is_builtin_of(head, ("IF", "CASE")):
            parts = split_arms(head.args)[1]
        elif is_builtin(head, "=>"):
            parts = head.args[1:]
        elif is_builtin_of(head, ("[]_", "<<>>_")):
            parts = head.args[:1]
        elif is_builtin_of(head, _ASSIGNING):
            target, source = head.args
            variable = unfold_head(without_prime(target), self._system.definitions)
            if is_variable(variable) and (is_initial or is_builtin(target, "'")):
                yield _Assignment(variable.op, _ASSIGNING[head.op.name](source), around)
        for part in parts:
            yield from self._list_assignments(part, is_initial, around)


_ASSIGNING: Final[Mapping[str, Callable[[Term], Term]]] = {
    "=": lambda value: builtin("{}", value),
    "\\in": lambda values: values,
    "\\subseteq": lambda whole: builtin("SUBSET", whole),
}


class _Interpreter:
    """Evaluates terms to forms.  The methods raise _OutOfSteps."""

    def __init__(self, system: TransitionSystem) -> None:
        self._system: Final = system
        self._state: Mapping[Symbol, TypeForm] = {}
        self._known: Final[dict[Hashable, TypeForm]] = {}
        self._constant: Final[dict[Term, bool]] = {}
        self._calls: Final[list[Symbol]] = []
        self._left = _MAX_TERMS

    def assign(
        self, assignments: Sequence[_Assignment], state: Mapping[Symbol, TypeForm]
    ) -> dict[Symbol, TypeForm]:
        """The forms of the variables, together with those that the assignments compute from them."""
        self._state = state
        self._known.clear()
        grown = dict(state)
        for variable, values, bounds in assignments:
            env: dict[Symbol, TypeForm] = {}
            for bound in bounds:
                domain = UNKNOWN if bound.domain is None else self.evaluate(bound.domain, env)
                env[bound.symbol] = get_members(domain)
            form = join([grown.get(variable, NOTHING), get_members(self.evaluate(values, env))])
            grown[variable] = UNKNOWN if form.measure_depth() > _MAX_DEPTH else form
        return grown

    def evaluate(self, term: Term, env: _Env) -> TypeForm:
        self._left -= 1
        if self._left < 0:
            raise _OutOfSteps
        if term.free or self._calls:
            return self._name_constant(term, self._compute(term, env))
        if term not in self._known:
            self._known[term] = self._name_constant(term, self._compute(term, env))
        return self._known[term]

    def _name_constant(self, term: Term, form: TypeForm) -> TypeForm:
        """A constant set keeps its name as a domain.  An interval such as ``Proc == 1..N`` is a sort, too."""
        if form.members is None or term.free:
            return form
        if term not in self._constant:
            self._constant[term] = is_constant(term, self._system.definitions)
        if not self._constant[term]:
            return form
        return replace(
            form, members=TypeForm((term,)) if is_builtin(term, "..") else form.members, exactly=term
        )

    def _compute(self, term: Term, env: _Env) -> TypeForm:
        if isinstance(term, Num):
            return NATURAL if term.value >= 0 else INTEGER
        if isinstance(term, Str):
            return TypeForm((builtin("{}", term),))
        if isinstance(term, Bind):
            return self._compute_binder(term, env)
        if isinstance(term, Let):
            inner = dict(env)
            for local in term.defs:
                inner[local.symbol] = _Operator(local.params, local.body, inner)
            return self.evaluate(term.body, inner)
        if not isinstance(term, Apply):
            return UNKNOWN
        if term.op.kind is Kind.BUILTIN:
            return self._compute_builtin(term, env)
        if term.op.kind is Kind.VARIABLE:
            return self._state.get(term.op, NOTHING)
        if isinstance(meaning := env.get(term.op), TypeForm):
            return meaning
        if meaning is not None:
            return self._call(term, meaning, env)
        return self._compute_declared(term, env)

    def _compute_builtin(self, term: Apply, env: _Env) -> TypeForm:
        name = term.op.name
        if name in ("IF", "CASE"):
            return join(self.evaluate(arm, env) for arm in split_arms(term.args)[1])
        if name in RULES:
            return RULES[name](term, [self.evaluate(operand, env) for operand in term.args])
        return BOOLEAN if name in PREDICATES or name in ("TRUE", "FALSE") else UNKNOWN

    def _compute_declared(self, term: Apply, env: _Env) -> TypeForm:
        op = term.op
        if op.scope == "FiniteSets":
            return NATURAL if op.name == "Cardinality" else BOOLEAN
        if (definition := self._system.definitions.get(op)) is None:
            return self._describe_constant(op) if op.kind is Kind.CONSTANT and not op.arity else UNKNOWN
        body = definition.body
        if not term.args and is_unbounded_choice(body) and recursive_constructor(body) is None:
            return TypeForm((builtin("{}", term),))  # a null value
        return self._call(term, _Operator(definition.params, body, {}), env)

    def _describe_constant(self, constant: Symbol) -> TypeForm:
        """Its use tells whether it is a label, a number or a set of names.  Any other needs an ASSUME."""
        system = self._system
        sort = sorts_of(system).of(constant)
        own = ref(constant)
        if sort.shape == "set" and sort.parts[0].representative.shape not in _STRUCTURED:
            return TypeForm(members=TypeForm((own,)))
        if sort.shape not in (*_STRUCTURED, "Boolean") and not sort.counted:
            return TypeForm((builtin("{}", own),))
        type_ = read_shape(system, own, conjunction(system.assumed))
        if type_ is not None and constant not in self._calls:
            return get_members(self._call(Apply(constant), _Operator((), type_, {}), {}))
        if sort.shape in _STRUCTURED:
            return UNKNOWN if sort.counted or sort.shape == "set" else TypeForm((builtin("{}", own),))
        return NATURAL if sort.counted else BOOLEAN

    def _call(self, term: Apply, operator: _Operator, env: _Env) -> TypeForm:
        if self._calls.count(term.op) >= _UNROLLED:
            return NOTHING
        inner = dict(operator.env)
        for param, argument in zip(operator.params, term.args, strict=True):
            inner[param] = self._pass_operator(argument, env) if param.arity else self.evaluate(argument, env)
        self._calls.append(term.op)
        try:
            return self.evaluate(operator.body, inner)
        finally:
            self._calls.pop()

    def _pass_operator(self, argument: Term, env: _Env) -> TypeForm | _Operator:
        if isinstance(argument, Lambda):
            return _Operator(argument.params, argument.body, env)
        return env.get(argument.op, UNKNOWN) if isinstance(argument, Apply) else UNKNOWN

    def _compute_binder(self, term: Bind, env: _Env) -> TypeForm:
        if is_quantified(term):
            return BOOLEAN
        if is_unbounded_choice(term) and (constructor := recursive_constructor(term)) is not None:
            form = NOTHING
            for _ in range(_UNROLLED):
                form = self.evaluate(constructor, {**env, term.bounds[0].symbol: form})
            return form
        guards = membership_guards(term)
        sets = (bound.domain or guards.get(bound.symbol) for bound in term.bounds)
        domains = [UNKNOWN if own is None else self.evaluate(own, env) for own in sets]
        elements = [*map(get_members, domains)]
        if term.binder is Binder.CHOOSE:
            return elements[0]
        if term.binder is Binder.FILTER:
            return TypeForm(members=elements[0])
        if NOTHING in elements:
            return EMPTY_FUNCTION if term.binder is Binder.FUNCTION else TypeForm(members=NOTHING)
        symbols = (bound.symbol for bound in term.bounds)
        body = self.evaluate(term.body, {**env, **dict(zip(symbols, elements, strict=True))})
        if term.binder is Binder.MAP:
            return TypeForm(members=body)
        return make_function(domains[0] if len(domains) == 1 else _multiply(domains), body)


def _multiply(domains: Sequence[TypeForm]) -> TypeForm:
    factors = [domain.exactly for domain in domains if domain.exactly not in (None, PREFIX)]
    exactly = builtin("\\X", *filter(None, factors)) if len(factors) == len(domains) else None
    return TypeForm(members=make_tuple([*map(get_members, domains)]), exactly=exactly)
