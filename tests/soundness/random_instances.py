"""Random values for what a theorem of the library declares, under which all that it assumes is true.

A theorem's ``ASSUME NEW S, NEW f \\in [S -> S], ...`` is walked in the order of the text: a symbol gets a
value from a pool of small ones, or from its domain, and what is assumed is evaluated as soon as it is met.
Operators are tables that are filled at random as they are asked, or arithmetic.
"""

import operator
import random
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.rewrite import with_symbols
from tlaverify.kernel.sequent import Definition, New, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Binder, Bound, Kind, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.evaluate import OUT_OF_STEPS, Interpretation, Operator, evaluate, truth
from tlaverify.models.evaluate.values import (
    ORDER,
    Boolean,
    Function,
    Model,
    Undefined,
    Value,
    boolean,
    function,
)
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.obligations.replace import symbols_of

__all__ = ["Claim", "claims", "meanings"]

STEPS: Final = 20_000
PLAIN: Final = (int, str, Model, frozenset, Function, Boolean)
M: Final = tuple(Model(f"m{i}") for i in range(3))


@dataclass(frozen=True)
class Claim:
    """``given`` in the order of the text, then one conjunct of what the theorem states."""

    theorem: str
    number: int
    given: tuple[New | Term, ...]
    goal: Term


def claims(name: str, statement: Term | Sequent) -> Iterator[Claim]:
    """The conjuncts of a theorem; nothing for what is assumed of operators that are declared there."""
    given: list[New | Term] = []
    goal = statement if isinstance(statement, Term) else statement.goal
    for element in statement.context if isinstance(statement, Sequent) else ():
        if not isinstance(element, Sequent):
            given.append(element)
        else:
            formula = _formula(element)
            if formula is None:
                return
            given.append(formula)
    for number, (facts, conjunct) in enumerate(_conjuncts(goal), 1):
        yield Claim(name, number, (*given, *facts), conjunct)


def _formula(sequent: Sequent) -> Term | None:
    news = [e for e in sequent.context if isinstance(e, New)]
    if any(n.symbol.arity for n in news):
        return None
    facts: list[Term] = []
    for element in sequent.context:
        if isinstance(element, Sequent):
            return None
        if isinstance(element, Term):
            facts.append(element)
        elif element.domain is not None:
            facts.append(builtin("\\in", ref(element.symbol), element.domain))
    body = builtin("=>", builtin("/\\", *facts), sequent.goal) if facts else sequent.goal
    names = {n.symbol: fresh(n.symbol.name) for n in news}
    body = with_symbols(body, names)
    # a bound that mentions no other symbol of the sequent makes the quantifier a bounded one
    bounds = [
        Bound(names[n.symbol], n.domain if n.domain is not None and not _mentions(n.domain, news) else None)
        for n in news
    ]
    for bound in reversed(bounds):
        body = forall((bound,), body)
    return body


def _mentions(term: Term, news: list[New]) -> bool:
    return not symbols_of(term).isdisjoint(n.symbol for n in news)


def _conjuncts(goal: Term) -> Iterator[tuple[tuple[New | Term, ...], Term]]:
    """The parts of a goal, each with the variables that it is about and what it assumes."""
    if is_builtin(goal, "/\\"):
        for part in goal.args:
            yield from _conjuncts(part)
    elif is_builtin(goal, "=>"):
        for facts, part in _conjuncts(goal.args[1]):
            yield (goal.args[0], *facts), part
    elif isinstance(goal, Bind) and goal.binder is Binder.FORALL:
        news = [
            New(Symbol(b.symbol.name, Kind.CONSTANT, b.symbol.arity, scope="drawn"), b.domain)
            for b in goal.bounds
        ]
        body = instantiate(goal, [ref(n.symbol) for n in news])
        for facts, part in _conjuncts(body):
            yield (*news, *facts), part
    else:
        yield (), goal


def meanings(
    claim: Claim, definitions: Mapping[Symbol, Definition], rng: random.Random, tries: int
) -> Iterator[Interpretation]:
    """Interpretations that make all true that the claim is given, of so many tries.

    It gives up if a fact has run out of steps in a fifth of the tries before the first success.  Such a fact
    quantifies over all functions, and would take most of the time of all claims.
    """
    costly, has_succeeded = 0, False
    for _ in range(tries):
        if costly > tries // 5 and not has_succeeded:
            return
        found: Interpretation | None = Interpretation(
            {}, definitions=definitions, descending=rng.random() < 0.5, steps=STEPS
        )
        for number, element in enumerate(claim.given):
            assert found is not None
            if isinstance(element, New):
                found = _drawn(element, found, rng)
            elif (holds := truth(element, found)) is not True:
                costly += holds == OUT_OF_STEPS
                found = _solved(claim.given[: number + 1], found)
            if found is None:
                break
        if found is not None:
            has_succeeded = True
            yield found


def _solved(given: Sequence[New | Term], meaning: Interpretation) -> Interpretation | None:
    """The last fact may say ``v = e``, which a random v seldom satisfies.  Then v gets the value of e."""
    free: dict[Term, Symbol] = {ref(new.symbol): new.symbol for new in given if isinstance(new, New)}
    facts = [fact for fact in given if isinstance(fact, Term)]
    parts = all_conjuncts(facts[-1], meaning.definitions)
    equations = [part.args for part in parts if is_builtin(part, "=") and part.args[0] in free]
    for symbol, term in equations:
        if isinstance(value := evaluate(term, meaning), PLAIN):
            meaning = replace(meaning, constants={**meaning.constants, free[symbol]: value})
    facts += (builtin("\\in", ref(n.symbol), n.domain) for n in given if isinstance(n, New) and n.domain)
    return meaning if equations and all(truth(fact, meaning) is True for fact in facts) else None


def _drawn(new: New, meaning: Interpretation, rng: random.Random) -> Interpretation | None:
    symbol = new.symbol

    def with_(value: Value | Operator) -> Interpretation:
        return replace(meaning, constants={**meaning.constants, symbol: value})

    if symbol.arity:
        return with_(_operator(symbol, meaning, rng))
    known = [v for v in meaning.constants.values() if isinstance(v, Value)]
    if new.domain is None:
        return with_(_value(symbol.name, known, rng))
    domain = evaluate(new.domain, meaning)
    if isinstance(domain, frozenset):
        return with_(rng.choice(ORDER.sorted(domain))) if domain else None
    fits = builtin("\\in", ref(symbol), new.domain)
    for _ in range(12):
        tried = with_(_value(symbol.name, known, rng))
        if truth(fits, tried) is True:
            return tried
    return None


def _value(name: str, known: list[Value], rng: random.Random) -> Value:
    """A small value; letters tell what it is likely to be for: S is a set, R a relation, f a function."""
    sets = [v for v in known if isinstance(v, frozenset)]
    kind = rng.random()
    if name[0] in "STUADX" or name in ("Typ", "indices") or kind < 0.1:
        return _set(known, rng)
    if name[0] == "R":
        over = _elements(rng.choice(sets)) if sets else (0, 1)
        pairs = [(a, b) for a in over for b in over]
        return frozenset(p for p in pairs if rng.random() < 0.4)
    if name[0] in "fghFGB" and kind < 0.9:
        domain = _elements(rng.choice(sets)) if sets and rng.random() < 0.8 else _elements(_set([], rng))
        target = _elements(rng.choice(sets)) if sets and rng.random() < 0.6 else ()
        return function({k: rng.choice(target or _NUMBERS) for k in domain})
    if name[0] in "nmkijabcy" and kind < 0.9:
        return rng.choice(_NUMBERS)
    if name[0] in "stuvlr" and kind < 0.8:
        over = _elements(rng.choice(sets)) if sets else _NUMBERS
        return tuple([rng.choice(over or _NUMBERS) for _ in range(rng.randrange(4 if over else 1))])
    return rng.choice((*M, *_NUMBERS, *known))


_NUMBERS: Final = tuple(n for n in (0, 1, 2, 3, -1, -2))


def _set(known: list[Value], rng: random.Random) -> Value:
    kind = rng.random()
    sets = [v for v in known if isinstance(v, frozenset)]
    if kind < 0.15:
        return frozenset()
    if sets and kind < 0.4:
        return frozenset(e for e in ORDER.sorted(rng.choice(sets)) if rng.random() < 0.7)
    if kind < 0.5:
        return frozenset(frozenset(rng.sample(_NUMBERS, rng.randrange(3))) for _ in range(2))
    pool = M if kind < 0.7 else _NUMBERS[:4] if kind < 0.9 else _NUMBERS
    return frozenset(rng.sample(pool, rng.randrange(1, 4)))


def _elements(value: Value) -> tuple[Value, ...]:
    return ORDER.sorted(value) if isinstance(value, frozenset) else ()


def _operator(symbol: Symbol, meaning: Interpretation, rng: random.Random) -> Operator:
    """``P(_)`` is a predicate; ``op(_, _)`` arithmetic or a table; ``choose(_)`` an element of a set."""
    if symbol.name[0] in "PQ":
        return _table(lambda: boolean(rng.random() < 0.7))
    if symbol.name == "choose":
        return _table_of(lambda args: rng.choice(_elements(args[0]) or _NUMBERS))
    sets = [v for v in meaning.constants.values() if isinstance(v, frozenset) and v]
    if symbol.arity == 2 and rng.random() < 0.7:
        return _arithmetic(rng.choice((operator.add, operator.mul, max, min, operator.sub, lambda a, b: b)))
    target = _elements(rng.choice(sets)) if sets else _NUMBERS
    return _table(lambda: rng.choice(target))


def _table(draw: Callable[[], Value]) -> Operator:
    return _table_of(lambda _: draw())


def _table_of(draw: Callable[[tuple[Value, ...]], Value]) -> Operator:
    known: dict[tuple[Value, ...], Value] = {}

    def operate(args: tuple[Value, ...]) -> Value | Undefined:
        if not all(isinstance(a, PLAIN) for a in args):
            return Undefined("an argument that is not fully known")
        if args not in known:
            known[args] = draw(args)
        return known[args]

    return operate


def _arithmetic(of: Callable[[int, int], int]) -> Operator:
    def operate(args: tuple[Value, ...]) -> Value | Undefined:
        a, b = args
        if not isinstance(a, PLAIN) or not isinstance(b, PLAIN):
            return Undefined("an argument that is not fully known")
        if isinstance(a, int) and isinstance(b, int) and abs(a) + abs(b) < 1000:
            return of(a, b)
        return a

    return operate
