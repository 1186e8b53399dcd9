r"""Inference rules on hypotheses, in the style of LCF.

A ``Fact`` is a formula together with the hypotheses that it follows from.  Only the rules in this module make
facts, and each rule checks its side conditions.  So a pass that returns facts cannot add a wrong hypothesis,
however it searches: ``Branch.add`` accepts a fact only if the branch has all its hypotheses.

The rules are for prepared terms (``obligations.prepare``), in which each operator that is not built in is a
function of its arguments' values, unless it takes an operator (ADR 004).

Source: J. Harrison, "HOL Light: an overview", 2009, section 2; ADR 031.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import InitVar, dataclass
from functools import lru_cache
from typing import Final

from tlaverify.kernel import binders
from tlaverify.kernel.compute import fold_constants
from tlaverify.kernel.operators import is_operator
from tlaverify.kernel.rewrite import canonical, children, conjuncts
from tlaverify.kernel.rigidity import is_modal, is_rigid, occurs_under_modality
from tlaverify.kernel.shapes import is_existential, is_filter, is_universal
from tlaverify.kernel.substitution import map_in_place, require_fresh, with_body
from tlaverify.kernel.term import (
    Bind,
    Bound,
    Lambda,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    ref,
)

_KEY: Final = object()


class RuleError(Exception):
    """A side condition of a rule does not hold.  This is a defect of the pass, never of the input."""


@dataclass(frozen=True, slots=True, eq=False)
class Fact:
    """``term`` follows from ``hypotheses`` for all values of its free variables, which are fresh."""

    key: InitVar[object]
    term: Term
    hypotheses: frozenset[Term]

    def __post_init__(self, key: object) -> None:
        if key is not _KEY:
            raise TypeError("a Fact is made by kernel.rules only")

    def __init_subclass__(cls) -> None:
        raise TypeError("Fact has no subclasses")


def _derived(term: Term, *premises: Fact) -> Fact:
    if any(type(premise) is not Fact for premise in premises):
        raise RuleError("a premise is not a fact")
    return Fact(_KEY, term, premises[0].hypotheses.union(*(p.hypotheses for p in premises[1:])))


def assume(hypothesis: Term) -> Fact:
    """A hypothesis follows from itself.  Raises RuleError if it has a free variable."""
    if hypothesis.free:
        raise RuleError("a hypothesis has a free variable")
    return Fact(_KEY, hypothesis, frozenset((hypothesis,)))


def consequence(fact: Fact, hypotheses: Iterable[Term]) -> Term:
    """The formula of a fact.  Raises RuleError unless it is closed and follows from ``hypotheses``."""
    if type(fact) is not Fact or fact.term.free or not fact.hypotheses.issubset(hypotheses):
        raise RuleError("a fact does not follow from the hypotheses")
    return fact.term


# Quantifiers


def prefix(term: Term) -> tuple[list[Bound], Term]:
    r"""The variables of the outer universal quantifiers of a formula, and the conclusion below them.

    Premises may stand between the quantifiers: ``\A S : P(S) => \A x \in S : Q(x)`` gives S, x and ``Q(x)``.
    """
    bounds: list[Bound] = []
    while True:
        if is_builtin(term, "=>"):
            term = term.args[1]
        elif is_universal(term):
            bounds.extend(term.bounds)
            term = term.body
        else:
            return bounds, term


def instantiate(fact: Fact, values: Sequence[Term | None]) -> Fact:
    r"""Universal instantiation: ``\A x \in S : P(x)`` gives ``e \in S => P(e)``.

    values  the values for the variables of the fact's ``prefix``, in order.  A variable with the value
            None, or beyond the end of ``values``, stays quantified.
    Raises RuleError if there are too many values, or if a value may not replace its variable.
    """
    return _derived(_instance(fact.term, values), fact)


def _instance(term: Term, values: Sequence[Term | None]) -> Term:
    if all(v is None for v in values):
        return term
    if is_builtin(term, "=>"):
        return builtin("=>", term.args[0], _instance(term.args[1], values))
    if not is_universal(term):
        raise RuleError("there are more values than universal variables")
    kept, guards, body = _with_values(term, values)
    out = binders.forall(kept, _instance(body, values[len(term.bounds) :]))
    for guard in reversed(guards):
        out = builtin("=>", guard, out)
    return out


def _with_values(term: Bind, values: Sequence[Term | None]) -> tuple[list[Bound], list[Term], Term]:
    """The fresh variables that stay quantified, the memberships of the values, and the body."""
    kept: list[Bound] = []
    guards: list[Term] = []
    given: list[Term] = []
    for n, bound in enumerate(term.bounds):
        value = values[n] if n < len(values) else None
        if value is None:
            kept.append(Bound(binders.fresh_like(bound.symbol), bound.domain))
            given.append(ref(kept[-1].symbol))
            continue
        require_fresh(value.free)
        if bound.symbol.arity or is_operator(value) or not all(v.rigid for v in value.free):
            raise RuleError(f"the value for {bound.symbol.name} is not an ordinary value")
        if occurs_under_modality({bound.symbol}, term.body) and not is_rigid(value):
            raise RuleError(f"{bound.symbol.name} is rigid, and its value is not")
        given.append(value)
        if bound.domain is not None:
            guards.append(builtin("\\in", value, bound.domain))
    return kept, guards, binders.instantiate(term, given)


def deny(fact: Fact, values: Sequence[Term | None]) -> Fact:
    r"""Instantiate a negated existential formula: ``~\E x \in S : P(x)`` gives ``~(P(e) /\ e \in S)``.

    values  as for ``instantiate``, for the variables of the nested existential quantifiers.

    Raises RuleError as ``instantiate`` does, if the fact is not a negation, and if the domain of an
    instantiated variable mentions a variable that stays quantified.
    """
    if not is_builtin(fact.term, "~"):
        raise RuleError("the fact is not a negation")
    body = fact.term.args[0]
    kept: list[Bound] = []
    guards: list[Term] = []
    while values:
        if not is_existential(body):
            raise RuleError("there are more values than existential variables")
        count = len(body.bounds)
        more, memberships, body = _with_values(body, values)
        kept, guards, values = kept + more, guards + memberships, values[count:]
    if any(b.symbol in guard.free for b in kept for guard in guards):
        raise RuleError("a domain mentions a variable that has no value")
    return _derived(builtin("~", builtin("/\\", binders.exists(kept, body), *guards)), fact)


def generalise(fact: Fact, bounds: Sequence[Bound]) -> Fact:
    r"""``P(x)`` gives ``\A x \in S : P(x)`` for a fresh x.  Hypotheses are closed, so none mentions x."""
    out = binders.forall(bounds, fact.term)
    require_fresh(out.free)
    return _derived(out, fact)


# Conjunctions and disjunctions


def split(fact: Fact) -> tuple[Fact, ...]:
    """The conjuncts of a fact, as ``separate`` gives them."""
    return tuple(_derived(part, fact) for part in _conjuncts(fact.term))


def separate(hypotheses: Iterable[Term]) -> tuple[Term, ...]:
    r"""The conjuncts of the hypotheses, in order.  Their conjunction is equivalent to that of the hypotheses.

    ``\A x : P => Q /\ R`` gives ``\A x : P => Q`` and ``\A x : P => R``.  ``~\E x : P \/ Q`` gives
    ``~\E x : P`` and ``~\E x : Q``.
    """
    return tuple(dict.fromkeys(part for h in hypotheses for part in _conjuncts(h)))


@lru_cache(1024)
def _conjuncts(t: Term) -> tuple[Term, ...]:
    if is_builtin(t, "/\\"):
        return tuple(part for a in t.args for part in _conjuncts(a))
    if is_builtin(t, "~"):
        return tuple(builtin("~", part) for part in _disjuncts(t.args[0]))
    if is_builtin(t, "=>"):
        parts = _conjuncts(t.args[1])
        return tuple(builtin("=>", t.args[0], part) for part in parts) if len(parts) > 1 else (t,)
    if is_universal(t):
        parts = _conjuncts(t.body)
        return tuple(with_body(t, part) for part in parts) if len(parts) > 1 else (t,)
    return (t,)


def _disjuncts(t: Term) -> tuple[Term, ...]:
    if is_builtin(t, "\\/"):
        return tuple(part for a in t.args for part in _disjuncts(a))
    if is_existential(t):
        parts = _disjuncts(t.body)
        return tuple(with_body(t, part) for part in parts) if len(parts) > 1 else (t,)
    return (t,)


def modus_ponens(implication: Fact, premise: Fact) -> Fact:
    """``P => Q`` and P give Q.  Raises RuleError for other facts."""
    if not is_builtin(implication.term, "=>") or implication.term.args[0] != premise.term:
        raise RuleError("the fact is not the premise of the implication")
    return _derived(implication.term.args[1], implication, premise)


def imply(hypothesis: Term, fact: Fact) -> Fact:
    """If Q follows from P and other hypotheses, ``P => Q`` follows from the others."""
    weaker = _derived(builtin("=>", hypothesis, fact.term), fact, assume(hypothesis))
    return Fact(_KEY, weaker.term, weaker.hypotheses - {hypothesis})


def conjoin(first: Fact, *others: Fact) -> Fact:
    """The conjunction of the facts."""
    return _derived(conjunction([fact.term for fact in (first, *others)]), first, *others)


def conjunct(fact: Fact, number: int) -> Fact:
    """The fact with only one of the ``conjuncts`` of the conclusion below its ``prefix``, counted from 0."""

    def keep(t: Term) -> Term:
        if is_builtin(t, "=>"):
            return builtin("=>", t.args[0], keep(t.args[1]))
        return with_body(t, keep(t.body)) if is_universal(t) else list(conjuncts(t))[number]

    return _derived(keep(fact.term), fact)


def cases(fact: Fact, equations: Iterable[Fact] = ()) -> tuple[Fact, tuple[Term, ...]]:
    r"""A disjunction that follows from a fact, and its disjuncts.

    Nested disjunctions are flattened, ``e \in {a, b}`` becomes ``e = a \/ e = b``, and ``e \in S \cup T``
    becomes ``e \in S \/ e \in T``.

    equations  facts ``S = T``, by which ``e \in S`` is read as ``e \in T`` first.
    """
    used = tuple(equations)
    parts = tuple(dict.fromkeys(_cases(fact.term, _sides(used))))
    return _derived(disjunction(parts), fact, *used), parts


def _cases(t: Term, equal: Mapping[Term, Term]) -> Iterator[Term]:
    whole = equal.get(t.args[1], t.args[1]) if is_builtin(t, "\\in") else None
    if is_builtin(t, "\\/"):
        for a in t.args:
            yield from _cases(a, equal)
    elif is_builtin(t, "\\in") and is_builtin(whole, "{}") and whole.args:
        yield from (builtin("=", t.args[0], e) for e in whole.args)
    elif is_builtin(t, "\\in") and is_builtin(whole, "\\cup"):
        for part in whole.args:
            yield from _cases(builtin("\\in", t.args[0], part), {})
    else:
        yield t


def membership(fact: Fact) -> tuple[Fact, ...]:
    r"""The conjuncts of a membership in ``{x \in S : P}``, ``S \ T`` or ``S \cap T``, or none."""
    if not is_builtin(fact.term, "\\in"):
        return ()
    element, whole = fact.term.args
    parts: tuple[Term, ...] = ()
    if is_filter(whole):
        _, guards, holds = _with_values(whole, (element,))
        parts = (*guards, holds)
    elif is_builtin(whole, "\\") or is_builtin(whole, "\\cap"):
        first, second = (builtin("\\in", element, s) for s in whole.args)
        parts = first, second if whole.op.name == "\\cap" else builtin("~", second)
    return tuple(_derived(part, fact) for part in parts)


# Equations


def _sides(equations: Iterable[Fact]) -> dict[Term, Term]:
    out = {}
    for equation in equations:
        if not is_builtin(equation.term, "="):
            raise RuleError("the fact is not an equation")
        out[equation.term.args[0]] = equation.term.args[1]
    return out


def symmetric(equation: Fact) -> Fact:
    """``a = b`` gives ``b = a``.  Raises RuleError for other facts."""
    ((left, right),) = _sides((equation,)).items()
    return _derived(builtin("=", right, left), equation)


def rewrite(fact: Fact, equations: Iterable[Fact]) -> Fact:
    """Replace the left sides of equations by their right sides in a fact, larger terms first.

    Under a prime, ENABLED or a temporal operator, only equations between rigid terms apply: any other
    equation holds in the present step only.

    Raises RuleError if a fact in ``equations`` is not an equation.
    """
    used = tuple(equations)
    out = _Rewriter(_sides(used)).of(fact.term)
    return fact if out is fact.term else _derived(out, fact, *used)


class _Rewriter:
    def __init__(self, rules: Mapping[Term, Term], *, rigid: bool = False) -> None:
        self._rules = rules
        self._done: dict[Term, Term] = {}
        self._rigid = self if rigid else None

    def of(self, term: Term) -> Term:
        found = self._done.get(term)
        if found is None:
            found = self._rules.get(term)
            if found is None:
                modal = is_modal(term) or any(isinstance(part, Lambda) for part in children(term))
                found = map_in_place(term, self._in_other_states().of if modal else self.of)
                if found is not term:  # rewriting its parts may have made it a left side
                    found = self._rules.get(found, found)
            self._done[term] = found
        return term if found == term else found

    def _in_other_states(self) -> _Rewriter:
        if self._rigid is None:
            rules = {a: b for a, b in self._rules.items() if is_rigid(a) and is_rigid(b)}
            self._rigid = _Rewriter(rules, rigid=True)
        return self._rigid


def renaming(left: Term, right: Term) -> Fact:
    """The valid equation between closed terms that differ only in the names of bound variables."""
    if left.free or right.free or canonical(left) != canonical(right):
        raise RuleError("the terms differ")
    return Fact(_KEY, builtin("=", left, right), frozenset())


def enumeration(elements: Sequence[Term]) -> Fact:
    r"""The valid equation ``{a, b} \cup {c} = {a, b, c}``, for one or more closed elements."""
    parts = builtin("{}", *elements[:-1]), builtin("{}", elements[-1])
    equation = assume(builtin("=", builtin("\\cup", *parts), builtin("{}", *elements)))
    return Fact(_KEY, equation.term, frozenset())


def compute(fact: Fact) -> Fact:
    """The fact with its operators evaluated on explicit values (``kernel.compute``)."""
    return _derived(fold_constants(fact.term), fact)
