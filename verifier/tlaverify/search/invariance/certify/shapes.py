"""The strongest types and shapes that are inductive without lemmas, for the variables that the goals read.

Each variable begins with its whole type.  A fact that a spliced state or the prover rejects gives way to a
larger type, and then to the facts about the parts of the value.  Source: Flanagan and Leino, "Houdini, an
annotation assistant for ESC/Java" (2001).
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.search.infer.mining.paths import Path
from tlaverify.search.infer.mining.selection import TRIES, Mine
from tlaverify.search.infer.problem.dependencies import dependencies_of
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.problem.types import Typing, typing_of
from tlaverify.search.invariance.certify.check import ProofChecker
from tlaverify.search.invariance.certify.plain import PlainProver
from tlaverify.search.invariance.certify.plan import Conjunct, Invariant, ProofPlan, StepKey, StepPlan

_NAME: Final = "Shapes_"
"""The name of the conjunct in trial proofs, which are never shown."""


@dataclass(frozen=True, slots=True)
class _Candidate:
    """A fact about a path.

    if_false     the facts that replace it if it has a counterexample to induction.
    if_unproved  those that replace it if the prover fails.  A similar type would fail again, and take as
                 long.
    """

    formula: Term
    if_false: tuple[_Candidate, ...] = ()
    if_unproved: tuple[_Candidate, ...] = ()


def _candidates(path: Path) -> tuple[_Candidate, ...]:
    """The whole type of the path, or else its shape and the candidates of its parts."""
    found = (*_shape(path), *(candidate for part in path.parts for candidate in _candidates(part)))
    for formula in reversed(path.type_facts()):
        found = (_Candidate(formula, found, _without_type(path)),)
    return found


def _without_type(path: Path) -> tuple[_Candidate, ...]:
    """The shapes down to the first record or tuple, and the candidates of its fields."""
    if len(path.parts) == 1:
        return (*_shape(path), *_without_type(path.parts[0]))
    return (*_shape(path), *(candidate for part in path.parts for candidate in _candidates(part)))


def _shape(path: Path) -> tuple[_Candidate, ...]:
    return () if path.shape is None else (_Candidate(path.shape),)


class Shapes:
    """Finds the shapes once for all goals of a system.

    facts    the proved facts.
    demoted  for each variable that keeps no whole type, one that may be provable with lemmas.
    """

    def __init__(self, mine: Mine, problem: Problem, checker: ProofChecker) -> None:
        self.mine: Final = mine
        self.prover: Final = PlainProver(checker)
        self.facts: list[Term] = []
        self.demoted: Final[dict[Symbol, Term]] = {}
        self._problem: Final = replace(problem, plain=None, steps=())
        self._steps: dict[StepKey, StepPlan] = {}
        dependencies = dependencies_of(problem.system)
        goals = conjunction([problem.searched, *problem.related])
        # Lemmas are mostly about the goals' variables, and about the guards of the actions that change them.
        read = dependencies.closure(mine.splicer.causes(goals, mine.splicer.actions_on(goals)))
        paths = [path for variable, path in mine.paths.roots.items() if variable in read]
        candidates = [candidate for path in paths for candidate in _candidates(path)]
        mine.splicer.splice([], read, 2 * TRIES)
        too_hard: set[Term] = set()
        while candidates:
            if false := self._refuted(candidates):
                candidates = [x for c in candidates for x in (c.if_false if c in false else (c,))]
                continue
            if not (failed := self._unproved(candidates)):
                break
            self.prover.is_thorough = False  # each further failure would take seconds
            too_hard.update(c.formula for c, is_hard in failed.items() if is_hard)
            candidates = [x for c in candidates for x in (c.if_unproved if c in failed else (c,))]
        self.prover.is_thorough = True
        self.facts = [candidate.formula for candidate in candidates]
        for variable, path in mine.paths.roots.items():
            types = path.type_facts()
            if path in paths and types and not {*types} & {*self.facts, *too_hard}:
                self.demoted[variable] = types[-1]

    def typing(self) -> Typing:
        """The proved facts as a type invariant."""
        formula = conjunction(self.facts)
        found = typing_of(self._problem.system, formula, "")
        return Typing({} if found is None else found.types, formula)

    def with_steps(self, plan: ProofPlan) -> ProofPlan:
        """The plan with the steps that have proved the shapes."""
        steps = {key._replace(conjunct=plan.invariant.types.name): step for key, step in self._steps.items()}
        return replace(plan, steps={**plan.steps, **steps})

    def _refuted(self, candidates: list[_Candidate]) -> list[_Candidate]:
        """The candidates that are false in a reachable state, or after a step from a spliced one."""
        if false := [c for c in candidates if not self.mine.is_true(c.formula)]:
            return false
        splicer = self.mine.splicer
        states = splicer.satisfying([c.formula for c in candidates])
        return [
            c
            for c in candidates
            if any(splicer.counterexamples(c.formula, states, n) for n in splicer.actions_on(c.formula))
        ]

    def _unproved(self, candidates: list[_Candidate]) -> dict[_Candidate, bool]:
        """The candidates that fail in the first step that fails for all together, and whether it is hard."""
        whole = Conjunct(_NAME, conjunction([c.formula for c in candidates]))
        found = self.prover.prove_conjunct(ProofPlan(self._problem, Invariant(whole, whole)), whole)
        if isinstance(found, ProofPlan):
            self._steps = dict(found.steps)
            return {}
        system, failed = self._problem.system, {}
        assigned = set(system.variables)
        if found.key.case:
            assigned = dependencies_of(system).assigned[system.actions[found.key.case - 1].closed]
        for candidate in candidates:
            if assigned.isdisjoint(variables_in(candidate.formula, system.definitions)):
                continue
            one = Conjunct(f"{_NAME}1", candidate.formula)
            if failure := self.prover.failure(
                ProofPlan(self._problem, Invariant(whole, one)), found.key._replace(conjunct=one.name)
            ):
                failed[candidate] = failure.is_hard
        # If each is provable alone, the conjunction is too large: the last fact is the most detailed.
        return failed or {candidates[-1]: True}
