r"""Temporal formulas in negation normal form, over the steps of one instance.

Quantifiers around temporal formulas become conjunctions and disjunctions, and ``~>``, WF and SF are replaced
by their definitions.  A position of a behaviour is a step; a state predicate looks at its first state.

Source: L. Lamport, "Specifying Systems", sections 8.1, 8.4 and 8.6.
"""

from collections.abc import Callable, Iterable, Iterator
from functools import cache
from itertools import product
from typing import Literal
from weakref import WeakKeyDictionary

from msgspec import Struct

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.shapes import is_declared, is_quantified
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Kind, Term, builtin, is_builtin, is_builtin_of
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.kleene import all_of, any_of, negate
from tlaverify.models.evaluate.values import Truth
from tlaverify.models.modelcheck.ground import Bindings
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.patterns import bound_patterns
from tlaverify.models.systems.unfold import unfold_head


class StepAtom(Struct, frozen=True):
    """A state predicate or an action, or its negation if not ``positive``."""

    term: Term
    bindings: Bindings
    positive: bool = True


class Connective(Struct, frozen=True):
    """A conjunction or disjunction of any number of formulas, or ``[]`` or ``<>`` of one."""

    op: Literal["and", "or", "always", "eventually"]
    args: tuple[Ltl, ...]


type Ltl = StepAtom | Connective

_FAIRNESS = WeakKeyDictionary[Instance, Ltl]()


def both(parts: Iterable[Ltl]) -> Ltl:
    """The conjunction, flattened."""
    return _junction("and", parts)


def either(parts: Iterable[Ltl]) -> Ltl:
    """The disjunction, flattened."""
    return _junction("or", parts)


def _junction(op: Literal["and", "or"], parts: Iterable[Ltl]) -> Ltl:
    args = tuple(dict.fromkeys(a for part in parts for a in operands(part, op)))
    return args[0] if len(args) == 1 else Connective(op, args)


def operands(formula: Ltl, op: str) -> tuple[Ltl, ...]:
    """The arguments if the formula has this operator; else the formula alone."""
    return formula.args if isinstance(formula, Connective) and formula.op == op else (formula,)


def under(formula: Ltl, *ops: str) -> Ltl | None:
    """F if the formula is these unary operators applied to an F without temporal operators; else None."""
    for op in ops:
        if not isinstance(formula, Connective) or formula.op != op:
            return None
        formula = formula.args[0]
    return formula if is_propositional(formula) else None


def is_propositional(formula: Ltl) -> bool:
    return isinstance(formula, StepAtom) or (
        formula.op in ("and", "or") and all(map(is_propositional, formula.args))
    )


def _is_limit(formula: Ltl) -> bool:
    """Whether the formula is built from ``[]<>F`` and ``<>[]F``, and so has one value at all positions."""
    if isinstance(formula, StepAtom):
        return False
    if formula.op in ("and", "or"):
        return bool(formula.args) and all(map(_is_limit, formula.args))
    inner = "eventually" if formula.op == "always" else "always"
    return all(isinstance(f, Connective) and f.op == inner for f in operands(formula.args[0], "and"))


def always(formula: Ltl) -> Ltl:
    """``[]F``, distributed over a conjunction.  Disjuncts such as fairness move out of it."""
    parts = operands(formula, "and")
    if len(parts) != 1:
        return both(map(always, parts))
    return formula if operands(formula, "always") != (formula,) else _unary("always", formula, "or")


def eventually(formula: Ltl) -> Ltl:
    """``<>F``, distributed over a temporal disjunction.  Conjuncts such as fairness move out of it."""
    parts = operands(formula, "or")
    if len(parts) != 1 and not is_propositional(formula):
        return either(map(eventually, parts))
    return formula if operands(formula, "eventually") != (formula,) else _unary("eventually", formula, "and")


def _unary(op: Literal["always", "eventually"], formula: Ltl, junction: Literal["and", "or"]) -> Ltl:
    limits = [f for f in operands(formula, junction) if _is_limit(f)]
    rest = [f for f in operands(formula, junction) if f not in limits]
    if limits and not rest:
        return formula
    return _junction(junction, [*limits, Connective(op, (_junction(junction, rest),))])


def negated(formula: Ltl) -> Ltl:
    if isinstance(formula, StepAtom):
        return StepAtom(formula.term, formula.bindings, not formula.positive)
    args = [negated(a) for a in formula.args]
    if formula.op in ("and", "or"):
        return either(args) if formula.op == "and" else both(args)
    return eventually(args[0]) if formula.op == "always" else always(args[0])


def normal_form(instance: Instance, formula: Term) -> Ltl:
    r"""The negation normal form.  Raises NotExplored for ``\EE``, ``-+->`` and infinite domains."""
    return _Translation(instance).of(formula, ())


def fairness_of(instance: Instance) -> Ltl:
    """The normal form of all fairness conditions.  It is kept, so that its atoms are compiled only once."""
    if instance not in _FAIRNESS:
        _FAIRNESS[instance] = both([normal_form(instance, formula) for formula in instance.system.fairness])
    return _FAIRNESS[instance]


def count_strong_fairness(instance: Instance, formulas: Iterable[Term]) -> int:
    """The number of SF conditions once the quantifiers are expanded, equal ones included."""
    translation = _Translation(instance)
    for formula in formulas:
        translation.of(formula, ())
    return translation.strong_fairness


class _Translation:
    def __init__(self, instance: Instance) -> None:
        self._instance = instance
        self._opened: dict[object, tuple[tuple[Bound, ...], Term]] = {}
        """A nested quantifier gets the same variables each time, so that its atoms are compiled once."""
        self.strong_fairness = 0
        """The number of SF conditions that were translated."""

    def of(self, term: Term, bindings: Bindings) -> Ltl:
        term = self._replaced(term)
        if not self._instance.facts.temporal(term):
            inner = unfold_head(term, self._instance.own_definitions)
            term = inner if is_builtin_of(inner, ("[]_", "<<>>_")) else term
            return StepAtom(term, tuple((s, v) for s, v in dict(bindings).items() if s in term.free))
        term = unfold_head(term, self._instance.own_definitions)
        if is_quantified(term):
            names = tuple(bound.symbol.name for bound in term.bounds)
            bounds, body = self._opened.setdefault((term, names), open_bind(bound_patterns(term)))
            cases = [self.of(body, (*bindings, *row)) for row in self._rows(bounds, bindings)]
            return both(cases) if term.binder is Binder.FORALL else either(cases)
        if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN:
            raise _unsupported(term)
        if is_builtin_of(term, ("WF_", "SF_")):
            step = builtin("<<>>_", term.args[1], term.args[0])
            taken, disabled = self.of(step, bindings), negated(self.of(builtin("ENABLED", step), bindings))
            if is_builtin(term, "WF_"):
                return always(eventually(either([disabled, taken])))
            self.strong_fairness += 1
            return either([eventually(always(disabled)), always(eventually(taken))])
        return self._connective(term, [self.of(a, bindings) for a in term.args])

    def _replaced(self, term: Term) -> Term:
        """The definition of a constant that the configuration replaces; other terms are unchanged."""
        if is_declared(term) and not term.args:
            definition = self._instance.definitions.get(term.op)
            return term if definition is None else definition.body
        return term

    def _connective(self, term: Apply, args: list[Ltl]) -> Ltl:
        match term.op.name, args:
            case "/\\", _:
                return both(args)
            case "\\/", _:
                return either(args)
            case "~", [a]:
                return negated(a)
            case "=>", [a, b]:
                return either([negated(a), b])
            case "<=>", [a, b]:
                return both([either([negated(a), b]), either([negated(b), a])])
            case "IF", [test, a, b]:
                return both([either([negated(test), a]), either([test, b])])
            case "[]", [a]:
                return always(a)
            case "<>", [a]:
                return eventually(a)
            case "~>", [a, b]:
                return always(either([negated(a), eventually(b)]))
        raise _unsupported(term)

    def _rows(self, bounds: Iterable[Bound], bindings: Bindings) -> Iterator[Bindings]:
        """All values of the quantifier's variables."""
        instance, known = self._instance, dict(bindings)
        columns = []
        for bound in bounds:
            if bound.domain is None or instance.reads(bound.domain).now:
                raise NotExplored("a quantifier around a temporal formula has no constant domain")
            elements = instance.value(bound.domain, given=known)
            if not isinstance(elements, frozenset):
                raise NotExplored(f"`{show(bound.domain)}` is not a finite set")
            columns.append([(bound.symbol, v) for v in instance.order.sorted(elements)])
        return product(*columns)


def _unsupported(term: Term) -> NotExplored:
    operator = term.binder.value if isinstance(term, Bind) else show(term, 1_000)
    operator = term.op.name if isinstance(term, Apply) else operator
    return NotExplored(f"a temporal formula with `{operator}` cannot be checked in a model")


def truth_on_lasso(formula: Ltl, length: int, loop: int, atom: Callable[[StepAtom, int], Truth]) -> Truth:
    """Whether a lasso satisfies the formula, by the definitions of the operators.

    length  the number of its steps.  The steps from index ``loop`` on repeat for ever.
    atom    the truth value of a positive atom on a step.
    """

    @cache
    def at(f: Ltl, position: int) -> Truth:
        if isinstance(f, StepAtom):
            value = atom(StepAtom(f.term, f.bindings), position)
            return value if f.positive else negate(value)
        if f.op in ("and", "or"):
            values = (at(a, position) for a in f.args)
        else:
            values = (at(f.args[0], later) for later in range(min(position, loop), length))
        return any_of(values) if f.op in ("or", "eventually") else all_of(values)

    return at(formula, 0)
