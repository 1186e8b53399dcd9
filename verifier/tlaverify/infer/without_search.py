"""Proofs that need no search: without lemmas, state by state, or with the module's own predicates."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.infer.certify.check import (
    QUICK,
    Checked,
    ProofChecker,
    check_at_once,
    check_proof,
    failed_parts,
    is_hopeless,
)
from tlaverify.infer.certify.claims import claim_of, loses_types, name_of_goal, named_parts, with_fewer_types
from tlaverify.infer.certify.few_states import disjunction, few_states
from tlaverify.infer.certify.proof import Claim, Conjunct
from tlaverify.infer.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.infer.learn.proof_graph import ProofGraph
from tlaverify.infer.learn.written import lemma_of
from tlaverify.infer.outcome import Synthesised
from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.infer.problem.problem import Problem
from tlaverify.kernel.term import Apply

_FOR_PLAIN: Final = 0.1
"""The effort for the first pass on a proof without lemmas."""
_FOR_STATES: Final = 0.9
"""The effort for the proof about each state of a small system."""
_FOR_WRITTEN: Final = 0.25
"""The effort for the proof with the module's own predicates."""


def prove_plainly(problem: Problem, checker: ProofChecker, needs_lemmas: Callable[[], bool]) -> Synthesised:
    """Try a proof without lemmas.  A third of all properties need none, and thus no search.

    needs_lemmas  whether there is a counterexample to induction; it is asked after a first try has failed.
    Raises KeyboardInterrupt.
    """
    parts = named_parts(problem, ProofGraph((), {}))
    claim = claim_of(problem, parts)
    optional = frozenset(problem.from_model)
    checked = check_at_once(replace(claim, optional=optional), replace(checker, effort=_FOR_PLAIN))
    if checked.unproved and (loses_types(checked) or not needs_lemmas()):
        checked = _check_quickly(claim, checker)
    return Synthesised(parts, {}, (), drop_unused_assumptions(checked, checker, problem.from_model))


def prove_with_fewer_types(problem: Problem, checker: ProofChecker, plain: Synthesised) -> Synthesised | None:
    """A proof without lemmas and with a weaker type invariant than ``plain``.  Raises KeyboardInterrupt."""
    if not is_hopeless(plain.checked.results):
        for parts in with_fewer_types(problem, plain.parts, plain.checked, checker):
            checked = _check_quickly(claim_of(problem, parts), checker)
            if not checked.unproved:
                return Synthesised(
                    parts, {}, (), drop_unused_assumptions(checked, checker, problem.from_model)
                )
    return None


def _check_quickly(claim: Claim, checker: ProofChecker) -> Checked:
    checked = check_proof(claim, replace(checker, effort=QUICK, brief=True))
    if checked.interrupted:
        raise KeyboardInterrupt
    return checked


def prove_for_each_state(problem: Problem, checker: ProofChecker) -> Synthesised | None:
    """A proof whose invariant is the disjunction of all reachable states; None if there are too many, or if
    it fails."""
    states = few_states(problem)
    if not states:
        return None
    taken = (*problem.system.module.scope.names, name_of_goal(problem))
    every = Conjunct(unused_name("States", taken), disjunction(tuple(states)))
    goal = Conjunct(name_of_goal(problem), problem.goal, (), bool(problem.name))
    claim = Claim(problem.system, (every, goal), additions=problem.additions, states=states)
    checked = check_proof(claim, replace(checker, effort=_FOR_STATES))
    if checked.unproved and not checked.interrupted:
        return None
    return Synthesised(claim.parts, {}, (), checked, states=len(states))


def prove_written(problem: Problem, checker: ProofChecker, predicates: Sequence[Apply]) -> Synthesised | None:
    """A proof with the module's own predicates, of which the prover selects the inductive ones.

    It needs neither circuits nor a type for each variable.  None if it fails.  Raises KeyboardInterrupt.
    Source: C. Flanagan and K. R. M. Leino, "Houdini, an annotation assistant for ESC/Java", FME 2001.
    """
    lemmas = [lemma_of(p, i) for i, p in enumerate(predicates)]
    implied = True
    while lemmas:
        parts = named_parts(problem, ProofGraph(tuple(lemmas), {}))
        parts = tuple(replace(p, needs=tuple(q.name for q in parts)) for p in parts)
        claim = replace(claim_of(problem, parts), implied=implied)
        first = check_at_once(claim, replace(checker, effort=_FOR_WRITTEN))
        if implied and 1 in failed_parts(first):
            implied = False
            continue
        checked = check_proof(claim, replace(checker, effort=_FOR_WRITTEN, brief=True))
        if checked.interrupted:
            raise KeyboardInterrupt
        if not checked.unproved:
            checked = drop_unused_assumptions(checked, checker, problem.from_model)
            return Synthesised(parts, dict(zip(lemmas, parts[2:], strict=True)), (), checked)
        lost = failed_parts(checked)
        if not lost or not lost <= set(range(2, len(parts))):
            break
        lemmas = [x for i, x in enumerate(lemmas, 2) if i not in lost]
    return None
