"""Find states and steps in which a case holds or fails, in a small scope; the evaluator confirms them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, Lit
from tlaverify.encodings.finite.scope import Candidate, SearchBounds, Unknowns, formula_of
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.explain.counterexample.finite_search import interpretation_of, statements
from tlaverify.explain.counterexample.focus import FailingCase
from tlaverify.kernel.term import Term, builtin, ref
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate, truth
from tlaverify.models.evaluate.values import Undefined, Value
from tlaverify.solvers.circuits import Solver
from tlaverify.solvers.incremental import Open

_MAX_TRIES: Final = 6
"""The circuit is approximate, so the evaluator may reject a model; then another one is tried."""
_MAX_RESOURCE_UNITS: Final = 8_000_000
"""Z3's resource units for all samples in one scope."""


@dataclass(frozen=True, slots=True)
class CaseSample:
    """An interpretation that satisfies the case's assumptions. ``fails`` is set if the goal is FALSE."""

    meaning: Interpretation
    fails: bool

    def value(self, term: Term) -> Value | Undefined:
        return evaluate(term, self.meaning)

    def truth(self, term: Term) -> bool | None:
        """The truth value of a formula in the sample; None if it has none."""
        found = truth(term, self.meaning)
        return None if isinstance(found, Undefined) else found


class Sampler:
    """Finds samples of a case in one scope; the conditions are literals over predicates."""

    def __init__(
        self,
        case: FailingCase,
        stated: Sequence[Term],
        scope: SearchBounds,
        predicates: Sequence[Term],
        where: Open,
    ) -> None:
        obligation = case.obligation
        shapes = [builtin("\\in", ref(s), d) for s, d in case.of_goal if d is not None]
        self._case, self._stated = case, stated
        self._unknowns = Unknowns(
            obligation.declared, [*stated, *shapes], obligation.goal, obligation.definitions, scope
        )
        circuit = self._unknowns.circuit
        asserted = [formula_of(self._unknowns, f).holds for f in stated]
        goal = formula_of(self._unknowns, obligation.goal)
        self._fails, self._holds = circuit.new_input(), circuit.new_input()
        asserted += [circuit.or_((-self._fails, goal.fails)), circuit.or_((-self._holds, goal.holds))]
        self._marks: dict[Term, Lit] = {}
        for p in predicates:
            try:
                found = formula_of(self._unknowns, p)
            except (TooLarge, OverflowError, RecursionError):
                continue
            mark = self._marks[p] = circuit.new_input()
            asserted += [circuit.or_((-mark, found.holds)), circuit.or_((mark, -found.holds))]
        self.possible = FALSE not in asserted
        self._solver = Solver(circuit, asserted, _MAX_RESOURCE_UNITS, where)

    def find(self, fails: bool, literals: Sequence[tuple[Term, bool]] = ()) -> CaseSample | None:
        """Find a failing (or passing) sample in which the predicates have the given truth values."""
        if not self.possible or any(p not in self._marks for p, _ in literals):
            return None
        assumed = [self._fails if fails else self._holds]
        assumed += [self._marks[p] if true else -self._marks[p] for p, true in literals]
        for _ in range(_MAX_TRIES):
            model = self._solver.model(assumed)
            if model is None:
                return None
            try:
                sample = self._confirm_sample(self._unknowns.read(model), fails)
            except TooLarge:
                return None
            if sample is not None:
                return sample
            self._solver.exclude(model)
        return None

    def _confirm_sample(self, candidate: Candidate, fails: bool) -> CaseSample | None:
        meaning = interpretation_of(candidate, self._case.obligation)
        if truth(self._case.obligation.goal, meaning) is not (not fails):
            return None
        return CaseSample(meaning, fails) if all(truth(s, meaning) is True for s in self._stated) else None


def make_sampler(
    case: FailingCase, scope: SearchBounds, predicates: Sequence[Term], where: Open
) -> Sampler | None:
    """A sampler; None if the finite encoding cannot express the case.  ``where`` opens contexts of Z3."""
    stated = statements(case.obligation)
    if stated is None:
        return None
    try:
        sampler = Sampler(case, stated, scope, predicates, where)
    except (TooLarge, OverflowError, RecursionError):
        return None
    return sampler if sampler.possible else None
