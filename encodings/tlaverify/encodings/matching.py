"""Instantiate lemmas whose conclusion matches the goal, or a part of it.

Before: ``\\A r \\in S : P(r) => Q(r)``, ``\\A r : P(r)`` |- ``Q(f(c))``.
After:  the hypotheses ``f(c) \\in S => (P(f(c)) => Q(f(c)))`` and ``P(f(c))`` are added.

Before: ``\\A r \\in S : f(r) = g(r)`` |- ``Q(f(c))``.
After:  the hypothesis ``c \\in S => f(c) = g(c)`` is added, and lemmas for ``Q(g(c))`` are searched for next.

Solvers find instances by matching triggers against the terms of the encoding.  An explicit set or function
has many such terms, which depend on what is known about it.  In the sequent itself, the same match is a
comparison of two terms up to the names of bound variables.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final

from tlaverify.encodings.instances import instance
from tlaverify.kernel import rules
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.rewrite import conjuncts, replace_terms, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_existential, is_universal, list_memberships
from tlaverify.kernel.term import Apply, Bind, Bound, Symbol, Term, builtin, is_builtin, ref

MAX_INSTANCES: Final = 4
"""The largest number of instances of one lemma per round, and of witnesses for one goal."""

MAX_MATCH_ATTEMPTS: Final = 500
"""The largest number of attempts to match parts of a formula with hypotheses."""

_MAX_ROUNDS: Final = 3
"""The number of rounds: the premises of the instances from one round are the goals of the next."""

_Values = dict[Symbol, Term]
_Stage = tuple[frozenset[Symbol], Term]


def match(
    pattern: Term, term: Term, variables: frozenset[Symbol], values: Mapping[Symbol, Term]
) -> _Values | None:
    """Extend ``values`` so that ``pattern`` becomes equal to ``term``, up to the names of bound variables.

    Returns None if that is impossible.

    variables  the symbols that may get values: BOUND symbols of arity 0 that are free in the pattern.
    """
    out = dict(values)
    return out if _match(pattern, term, variables, out, {}) else None


def _match(
    p: Term, t: Term, variables: frozenset[Symbol], values: _Values, renamed: Mapping[Symbol, Symbol]
) -> bool:
    if isinstance(p, Apply):
        if p.op in variables and not p.args and p.op not in renamed:
            if not t.free.isdisjoint(renamed.values()):
                return False  # the value would contain a variable outside of its quantifier
            return values.setdefault(p.op, t) == t
        if not isinstance(t, Apply) or len(p.args) != len(t.args) or renamed.get(p.op, p.op) != t.op:
            return False
        return all(_match(a, b, variables, values, renamed) for a, b in zip(p.args, t.args, strict=True))
    if isinstance(p, Bind):
        if not isinstance(t, Bind) or p.binder is not t.binder or len(p.bounds) != len(t.bounds):
            return False
        for a, b in zip(p.bounds, t.bounds, strict=True):
            if (a.domain is None) != (b.domain is None):
                return False
            if a.domain and b.domain and not _match(a.domain, b.domain, variables, values, renamed):
                return False
        inner = {a.symbol: b.symbol for a, b in zip(p.bounds, t.bounds, strict=True)}
        taken = renamed.values()
        if not t.free.isdisjoint(inner) or any(s.arity or s in taken for s in inner.values()):
            return False  # rare: one name would stand for two variables
        return _match(p.body, t.body, variables, values, {**renamed, **inner})
    return p == t


def lemma_instances(hypotheses: Sequence[Term], goal: Term) -> list[Fact]:
    """Instances of the universal hypotheses whose conclusion occurs in the goal.

    The premises of each instance are treated as further goals.
    """
    parts = (part for h in hypotheses for part in _parts(rules.assume(h)))
    lemmas = [(part, stages) for part in parts if (stages := list(_stages(part.term)))]
    found: dict[Term, Fact] = {}
    goals, seen = [goal], {goal}
    for _ in range(_MAX_ROUNDS):
        sought = dict.fromkeys(part for g in goals for part in (g, *conjuncts(g)))
        rewritable = goals
        exist = [open_bind(t) for t in sought if is_existential(t)]
        goals = []
        for h, stages in lemmas if sought else ():
            for values in _matching_values(stages, sought):
                partial = instance(h, values)
                # Computing may remove the very terms that matched the goal.
                plain = (partial, *_completed(partial, hypotheses))
                for made in (*map(rules.compute, plain), *plain):
                    if made.term not in found and made.term not in hypotheses:
                        found[made.term] = made
                        goals.extend(_premises(made.term))
            for g in rewritable:
                for made, changed in _rewriting(h, stages, g):
                    if made.term not in hypotheses:
                        found[made.term] = made
                    if changed not in seen:
                        seen.add(changed)
                        goals.append(changed)
            for bounds, body in exist:  # instances for an arbitrary witness of the goal
                for values in _matching_values(stages, list(conjuncts(body))):
                    made = rules.generalise(rules.compute(instance(h, values)), bounds)
                    found[made.term] = made
    return list(found.values())


def _parts(h: Fact) -> Iterator[Fact]:
    """The hypothesis itself, and one for each universally quantified conjunct of its conclusion."""
    yield h
    yield from islice((p for p in _by_conjunct(h) if p is not h), MAX_INSTANCES)


def _by_conjunct(h: Fact) -> Iterator[Fact]:
    _, conclusion = rules.prefix(h.term)
    if not is_builtin(conclusion, "/\\"):
        yield h
        return
    for n, a in enumerate(conjuncts(conclusion)):
        if is_builtin(a, "=>") or is_universal(a):
            yield from _by_conjunct(rules.conjunct(h, n))


def _rewriting(h: Fact, stages: Sequence[_Stage], goal: Term) -> Iterator[tuple[Fact, Term]]:
    """Rewrite the goal with ``\\A x \\in S : f(x) = g(x)``; yields the instance and the new goal."""
    parts = [t for t in dict.fromkeys(subterms(goal)) if isinstance(t, Apply) and not t.free]
    done = 0
    for variables, conclusion in stages:
        for equation in conjuncts(conclusion):
            if not is_builtin(equation, "="):
                continue
            left, right = equation.args
            if not isinstance(left, Apply) or not left.args or left.free.isdisjoint(variables):
                continue
            for t in parts:
                values = match(left, t, variables, {}) if t.op == left.op else None
                if values and right.free <= values.keys():
                    value = replace_terms(right, {ref(v): e for v, e in values.items()})
                    yield rules.compute(instance(h, values)), replace_terms(goal, {t: value})
                    done += 1
                    if done == MAX_INSTANCES:
                        return


def _completed(h: Fact, hypotheses: Sequence[Term]) -> list[Fact]:
    """Instantiate a universal hypothesis by matching its premises against ``hypotheses``."""
    stages = list(_stages(h.term))
    if not stages:
        return []
    every = stages[-1][0]
    parts = [p for p in conditions(h.term) if not p.free.isdisjoint(every)]
    parts.sort(key=lambda p: -len(p.free & every))
    variables = every & frozenset[Symbol]().union(*(p.free for p in parts))
    return [instance(h, values) for values in find_covers(parts, hypotheses, variables)] if variables else []


def conditions(h: Term) -> Iterator[Term]:
    """The conjuncts of the premises between the outer quantifiers, and the domains of these quantifiers."""
    while True:
        if is_builtin(h, "=>"):
            yield from conjuncts(h.args[0])
            h = h.args[1]
        elif is_universal(h):
            yield from list_memberships(h.bounds)
            h = h.body
        else:
            return


def _matching_values(stages: Sequence[_Stage], sought: Iterable[Term]) -> list[_Values]:
    """The values for which a conclusion, or a conjunct or side of it, equals a term in ``sought``."""
    out: list[_Values] = []
    for variables, conclusion in stages:
        sides = conclusion.args if is_builtin(conclusion, "<=>") else ()
        for part in dict.fromkeys(
            (conclusion, *conjuncts(conclusion), *sides, *(p for s in sides for p in conjuncts(s)))
        ):
            for goal in sought:
                values = match(part, goal, variables, {})
                if values and values not in out:
                    out.append(values)
                    if len(out) >= MAX_INSTANCES:
                        return out
    return out


def find_covers(
    parts: Sequence[Term], hypotheses: Sequence[Term], variables: frozenset[Symbol]
) -> list[_Values]:
    """The first few ``covers``."""
    found = covers(parts, hypotheses, variables, {}, iter(range(MAX_MATCH_ATTEMPTS)))
    return list(islice(found, MAX_INSTANCES))


def covers(
    parts: Sequence[Term],
    hypotheses: Sequence[Term],
    variables: frozenset[Symbol],
    values: _Values,
    tries: Iterator[int],
) -> Iterator[_Values]:
    """Values of all ``variables`` for which some of ``parts`` are hypotheses.

    values  the values of some variables, which are kept.
    tries   limits the number of attempts: one element is taken for each.
    """
    if variables <= values.keys():
        yield values
        return
    for n, p in enumerate(parts):
        if p.free & variables <= values.keys():
            continue
        found = False
        for h in hypotheses:
            for turned in _both_orientations(h):
                more = match(p, turned, variables, values)
                if more is not None:
                    if next(tries, None) is None:
                        return
                    found = True
                    yield from covers(parts[n + 1 :], hypotheses, variables, more, tries)
        if found:
            return


def _both_orientations(t: Term) -> Iterator[Term]:
    yield t
    if is_builtin(t, "="):
        yield builtin("=", t.args[1], t.args[0])


def _stages(h: Term) -> Iterator[_Stage]:
    """The conclusions of a hypothesis below its outer quantifiers, each with the variables bound there."""
    bounds: list[Bound] = []
    while True:
        if is_builtin(h, "=>"):
            h = h.args[1]
        elif is_universal(h):
            bounds.extend(h.bounds)
            h = h.body
        else:
            return
        variables = frozenset(b.symbol for b in bounds)
        if len(variables) < len(bounds) or any(s.arity for s in variables):
            return
        if bounds and not is_builtin(h, "=>"):
            yield variables, h


def _premises(t: Term) -> Iterator[Term]:
    """The premises of nested implications."""
    while is_builtin(t, "=>"):
        yield t.args[0]
        t = t.args[1]
