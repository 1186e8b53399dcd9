"""Find a condition, in terms of the module, under which a proof obligation fails.

The search is counterexample-guided inductive synthesis.  It collects samples in which the case fails, and
samples in which it holds.  It takes the smallest set of predicates that separates them.  Sympy's ``SOPform``
finds the shortest condition over these predicates; combinations without a sample are don't-cares.  Then the
finite encoding searches for samples that contradict the condition, until there are none in small scopes.

The condition is only reported if the prover confirms it.  If no exact condition is found, a single necessary
predicate is tried: the case fails only if the predicate is true.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import combinations, product
from typing import Any, Final

from tlaverify.encodings.finite.scope import SearchBounds
from tlaverify.explain.conditions.condition_theorem import ConditionTheorem, theorems_of
from tlaverify.explain.conditions.predicates import predicates_of
from tlaverify.explain.conditions.samples import CaseSample, Sampler, make_sampler
from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.counterexample.focus import FailingCase, focus
from tlaverify.explain.counterexample.names import reached_in
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Apply, Kind, Term, builtin, conjunction, disjunction, is_builtin
from tlaverify.solvers.incremental import LocalContext, Open

Proved = Callable[[Sequence[Obligation]], Sequence[bool]]
"""Returns whether each obligation is proved."""

_SCOPES: Final = (
    SearchBounds(2, 2, steps=60_000),
    SearchBounds(2, 3, steps=120_000),
    SearchBounds(3, 3, steps=120_000),
)
_MAX_ROUNDS: Final = 40
"""Each round adds a sample that contradicts the last guess, and that need not end by itself."""
_MAX_OFFERS: Final = 4
"""Each offered condition costs a run of the prover."""
_MAX_CONDITION_SIZE: Final = 4
"""A condition with more predicates explains no more than the counterexample does."""
_MAX_SETS: Final = 150_000
"""The number of sets of predicates grows exponentially with their size."""


@dataclass(frozen=True, slots=True)
class Provers:
    """Two ways to call the prover: ``thoroughly`` with the budget of a run, ``quickly`` with a small one."""

    thoroughly: Proved
    quickly: Proved


@dataclass(frozen=True, slots=True)
class Condition:
    """A formula that says when the case fails.

    negated  the negation of the formula, which suffices to prove the case.
    theorem  the theorem that the prover has confirmed.
    """

    case: FailingCase
    formula: Term
    negated: Term
    theorem: ConditionTheorem

    @property
    def exact(self) -> bool:
        """Whether the formula is sufficient for the failure. Otherwise it is only necessary."""
        return self.theorem.exact


def find_condition(
    obligation: Obligation, found: Counterexample, prover: Provers, where: Open = LocalContext
) -> Condition | None:
    """A confirmed condition under which the counterexample's case fails, or None.

    where  opens contexts of Z3.

    The search is limited by a number of rounds and by Z3's resource units, not by time.
    """
    case = focus(obligation, found)
    first = _first_samples(case, found.scope, where)
    if first is None:
        return None
    predicates = predicates_of(case, first)
    learner = _Learner(case, predicates, first, found.scope, where)
    for _ in range(_MAX_OFFERS):
        offer = learner.propose()
        if offer is None:
            break
        condition = _confirm_condition(case, *offer, "<=>", prover)
        if condition is not None:
            return condition
        learner.reject()
    for formula, negated in learner.necessary()[:_MAX_OFFERS]:
        condition = _confirm_condition(case, formula, negated, "=>", prover)
        if condition is not None:
            return condition
    return None


def _first_samples(case: FailingCase, scope: SearchBounds, where: Open) -> list[CaseSample] | None:
    """A sample in which the case fails and one in which it holds; None if one of them does not exist."""
    for s in dict.fromkeys((scope, *_SCOPES)):
        sampler = make_sampler(case, s, (), where)
        if sampler is None:
            continue
        bad, good = sampler.find(True), sampler.find(False)
        if bad is not None and good is not None:
            return [bad, good]
    return None


class _Learner:
    """Learns a condition from samples.  Each sample is a row with the truth values of the predicates."""

    def __init__(
        self,
        case: FailingCase,
        predicates: Sequence[Term],
        samples: Sequence[CaseSample],
        scope: SearchBounds,
        where: Open,
    ) -> None:
        self._where = where
        self._case = case
        self._scopes = list(dict.fromkeys((scope, *_SCOPES)))
        self._samplers: dict[SearchBounds, Sampler | None] = {}
        self._predicates = list(predicates)
        self._all = tuple(predicates)
        self._rows: list[tuple[dict[Term, bool], bool]] = []
        self._rejected: set[frozenset[Term]] = set()
        self._last: frozenset[Term] = frozenset()
        for s in samples:
            self._add(s)

    def _add(self, sample: CaseSample) -> None:
        row: dict[Term, bool] = {}
        for p in list(self._predicates):
            value = sample.truth(p)
            if value is None:
                self._predicates.remove(p)
            else:
                row[p] = value
        self._rows.append((row, sample.fails))

    def reject(self) -> None:
        """Exclude the predicates of the last candidate, because the prover did not confirm it."""
        self._rejected.add(self._last)

    def propose(self) -> tuple[Term, Term] | None:
        """Propose a condition that no sample in the scopes contradicts. Returns it with its negation."""
        for _ in range(_MAX_ROUNDS):
            chosen = self._separating()
            if chosen is None:
                return None
            formula = _shortest(chosen, self._rows)
            other = self._contradicting(chosen, formula)
            if other is None:
                self._last = frozenset(chosen)
                return _term(formula, chosen), _term(_negation(formula), chosen)
            self._add(other)
        return None

    def _separating(self) -> tuple[Term, ...] | None:
        """Find the smallest set of predicates that separates the failing samples from the passing samples."""
        bad = [r for r, fails in self._rows if fails]
        good = [r for r, fails in self._rows if not fails]
        pairs = [(b, g) for b in bad for g in good]
        apart = {p: sum(1 << i for i, (b, g) in enumerate(pairs) if b[p] != g[p]) for p in self._predicates}
        useful = [p for p in self._predicates if apart[p]]
        whole = (1 << len(pairs)) - 1
        tried = 0
        for size in range(1, _MAX_CONDITION_SIZE + 1):
            for chosen in combinations(useful, size):
                tried += 1
                if tried > _MAX_SETS:
                    return None
                found = 0
                for p in chosen:
                    found |= apart[p]
                if found == whole and frozenset(chosen) not in self._rejected:
                    return chosen
        return None

    def necessary(self) -> list[tuple[Term, Term]]:
        """Predicates or negations that are true in all failing samples and false in some others.

        The most selective one comes first.
        """
        kept: dict[Term, bool] = {}
        for p in list(self._predicates):
            bad = {row.get(p) for row, fails in self._rows if fails}
            if bad not in ({True}, {False}):
                continue
            (value,) = bad
            # a failing sample without the predicate refutes necessity; a passing sample without the
            # predicate shows that the predicate is not trivial
            if not self._learn(True, p, not value) and self._learn(False, p, not value):
                kept[p] = bool(value)
        good = [row for row, fails in self._rows if not fails]
        differences = {p: sum(row[p] is not kept[p] for row in good) for p in self._predicates if p in kept}
        ordered = sorted(differences, key=lambda p: -differences[p])
        return [(p, _negated_literal(p)) if kept[p] else (_negated_literal(p), p) for p in ordered]

    def _learn(self, fails: bool, predicate: Term, value: bool) -> bool:
        """Search for a sample with this value of the predicate, and add it; returns whether there is one."""
        for sampler in self._each_sampler():
            sample = sampler.find(fails, [(predicate, value)])
            if sample is not None:
                self._add(sample)
                return True
        return False

    def _contradicting(self, chosen: Sequence[Term], formula: Any) -> CaseSample | None:
        """A sample that fails although the formula is false, or that holds although the formula is true."""
        for sampler in self._each_sampler():
            for fails in (True, False):
                for literals in _cubes(_negation(formula) if fails else formula, chosen):
                    sample = sampler.find(fails, literals)
                    if sample is not None:
                        return sample
        return None

    def _each_sampler(self) -> Iterator[Sampler]:
        """The samplers of all scopes; each is made at its first use."""
        for scope in self._scopes:
            if scope not in self._samplers:
                self._samplers[scope] = make_sampler(self._case, scope, self._all, self._where)
            sampler = self._samplers[scope]
            if sampler is not None:
                yield sampler


def _symbols(chosen: Sequence[Term]) -> list[Any]:
    from sympy import symbols

    return list(symbols(f"p0:{len(chosen)}"))


def _shortest(chosen: Sequence[Term], rows: Sequence[tuple[dict[Term, bool], bool]]) -> Any:
    """The shortest disjunctive normal form that is true for the failing rows and false for the others."""
    from sympy.logic import SOPform

    seen = {tuple(r[p] for p in chosen): fails for r, fails in rows}
    points = list(product((False, True), repeat=len(chosen)))
    minterms = [[int(v) for v in point] for point in points if seen.get(point) is True]
    free = [[int(v) for v in point] for point in points if point not in seen]
    return SOPform(_symbols(chosen), minterms, free)


def _negation(formula: Any) -> Any:
    from sympy.logic import simplify_logic
    from sympy.logic.boolalg import Not

    return simplify_logic(Not(formula), form="dnf")


def _cubes(formula: Any, chosen: Sequence[Term]) -> Iterator[list[tuple[Term, bool]]]:
    """The conjunctions of a disjunctive normal form, as lists of literals."""
    from sympy.logic.boolalg import And, Not, Or

    names = dict(zip(_symbols(chosen), chosen, strict=True))
    if formula in (True, False):
        yield from [[]] if formula else []
        return
    for cube in formula.args if isinstance(formula, Or) else (formula,):
        literals = cube.args if isinstance(cube, And) else (cube,)
        yield [(names[x.args[0]], False) if isinstance(x, Not) else (names[x], True) for x in literals]


def _term(formula: Any, chosen: Sequence[Term]) -> Term:
    """The formula as a term; literals are in the order of the predicates."""
    products = []
    for cube in _cubes(formula, chosen):
        ordered = sorted(cube, key=lambda literal: chosen.index(literal[0]))
        literals = [p if true else _negated_literal(p) for p, true in ordered]
        products.append(conjunction(literals))
    return disjunction(products)


def _negated_literal(predicate: Term) -> Term:
    if is_builtin(predicate, "<"):
        return builtin("<=", predicate.args[1], predicate.args[0])
    return builtin("~", predicate)


def _confirm_condition(
    case: FailingCase, formula: Term, negated: Term, relation: str, prover: Provers
) -> Condition | None:
    """The condition if the prover confirms it and if it is not merely equivalent to the goal.

    said  the relation between the negated goal and the condition: ``<=>`` or ``=>``.  It must not follow from
          the types of the constants alone.
    """
    base = case.obligation
    kinds = tuple(h for h in base.hypotheses if _is_type_fact(h))
    again = replace(
        base,
        id=f"{base.id}/again",
        hypotheses=kinds,
        goal=builtin(relation, builtin("~", base.goal), formula),
    )
    *exact, only = theorems_of(case, formula)
    again_said, necessary = prover.thoroughly([again, only.obligation(case)])
    opened = _all_visible(case)
    if again_said:
        return None
    if not necessary and opened is not case:
        # the prover may need a definition that the step does not cite; expanding it does not change the
        # meaning
        case, necessary = opened, prover.thoroughly([only.obligation(opened)])[0]
    if not necessary:
        return None
    answers = prover.thoroughly([t.obligation(case) for t in exact])
    theorem = next((t for t, ok in zip(exact, answers, strict=True) if ok), only)
    return Condition(case, formula, negated, _drop_unneeded_assumptions(theorem, case, prover))


def _all_visible(case: FailingCase) -> FailingCase:
    """Make every definition that the case uses visible. Returns the same object if nothing changes."""
    base = case.obligation
    seen = {s for whole in reached_in(base) for s in symbols_in(whole)}
    visible = base.visible | {s for s in seen if s.kind is Kind.DEFINED and s in base.definitions}
    return case if visible == base.visible else replace(case, obligation=replace(base, visible=visible))


def _drop_unneeded_assumptions(
    theorem: ConditionTheorem, case: FailingCase, prover: Provers
) -> ConditionTheorem:
    """The theorem without the assumptions that the prover does not need."""
    facts = list(theorem.given)
    size = len(facts)
    while size > 1:
        size = (size + 1) // 2
        parts = [facts[i : i + size] for i in range(0, len(facts), size)]
        for part in parts:
            fewer = replace(theorem, given=tuple(f for f in facts if f not in part))
            if prover.quickly([fewer.obligation(case)])[0]:
                facts = list(fewer.given)
    return replace(theorem, given=tuple(facts))


def _is_type_fact(hypothesis: Hypothesis) -> bool:
    r"""Whether the hypothesis only gives the type of a constant: ``c \in S``."""
    fact = hypothesis.statement
    if not isinstance(fact, Term) or not is_builtin(fact, "\\in"):
        return False
    element = fact.args[0]
    return isinstance(element, Apply) and element.op.kind is Kind.CONSTANT
