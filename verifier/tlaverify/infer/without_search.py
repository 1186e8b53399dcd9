"""Proofs that need no search: without lemmas, state by state, or with the module's own predicates."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.infer.certify.check import (
    QUICK,
    Checked,
    Desk,
    check_at_once,
    check_proof,
    failed_parts,
    is_hopeless,
)
from tlaverify.infer.certify.claims import claim_of, loses_types, name_of_goal, named_parts, with_fewer_types
from tlaverify.infer.certify.few_states import disjunction, few_states
from tlaverify.infer.certify.proof import Claim, Named
from tlaverify.infer.certify.unused_assumptions import without_spare
from tlaverify.infer.learn.proof_graph import Argument
from tlaverify.infer.learn.written import lemma_of
from tlaverify.infer.outcome import Found
from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.infer.problem.problem import Problem
from tlaverify.kernel.term import Apply

_FOR_PLAIN: Final = 0.1
"""The effort for the first pass on a proof without lemmas."""
_FOR_STATES: Final = 0.9
"""The effort for the proof about each state of a small system."""
_FOR_WRITTEN: Final = 0.25
"""The effort for the proof with the module's own predicates."""


def prove_plainly(problem: Problem, desk: Desk, needs_lemmas: Callable[[], bool]) -> Found:
    """Try a proof without lemmas.  A third of all properties need none, and thus no search.

    needs_lemmas  whether there is a counterexample to induction; it is asked after a first try has failed.
    Raises KeyboardInterrupt.
    """
    parts = named_parts(problem, Argument((), {}))
    claim = claim_of(problem, parts)
    optional = frozenset(problem.from_model)
    checked = check_at_once(replace(claim, optional=optional), replace(desk, effort=_FOR_PLAIN))
    if checked.unproved and (loses_types(checked) or not needs_lemmas()):
        checked = _check_quickly(claim, desk)
    return Found(parts, {}, (), without_spare(checked, desk, problem.from_model))


def prove_with_fewer_types(problem: Problem, desk: Desk, plain: Found) -> Found | None:
    """A proof without lemmas and with a weaker type invariant than ``plain``.  Raises KeyboardInterrupt."""
    if not is_hopeless(plain.checked.results):
        for parts in with_fewer_types(problem, plain.parts, plain.checked, desk):
            checked = _check_quickly(claim_of(problem, parts), desk)
            if not checked.unproved:
                return Found(parts, {}, (), without_spare(checked, desk, problem.from_model))
    return None


def _check_quickly(claim: Claim, desk: Desk) -> Checked:
    checked = check_proof(claim, replace(desk, effort=QUICK, brief=True))
    if checked.interrupted:
        raise KeyboardInterrupt
    return checked


def prove_for_each_state(problem: Problem, desk: Desk) -> Found | None:
    """A proof whose invariant is the disjunction of all reachable states; None if there are too many, or if
    it fails."""
    states = few_states(problem)
    if not states:
        return None
    taken = (*problem.system.module.scope.names, name_of_goal(problem))
    every = Named(unused_name("States", taken), disjunction(tuple(states)))
    goal = Named(name_of_goal(problem), problem.goal, (), bool(problem.name))
    claim = Claim(problem.system, (every, goal), additions=problem.additions, states=states)
    checked = check_proof(claim, replace(desk, effort=_FOR_STATES))
    if checked.unproved and not checked.interrupted:
        return None
    return Found(claim.parts, {}, (), checked, states=len(states))


def prove_written(problem: Problem, desk: Desk, predicates: Sequence[Apply]) -> Found | None:
    """A proof with the module's own predicates, of which the prover selects the inductive ones.

    It needs neither circuits nor a type for each variable.  None if it fails.  Raises KeyboardInterrupt.
    Source: C. Flanagan and K. R. M. Leino, "Houdini, an annotation assistant for ESC/Java", FME 2001.
    """
    lemmas = [lemma_of(p, i) for i, p in enumerate(predicates)]
    implied = True
    while lemmas:
        parts = named_parts(problem, Argument(tuple(lemmas), {}))
        parts = tuple(replace(p, needs=tuple(q.name for q in parts)) for p in parts)
        claim = replace(claim_of(problem, parts), implied=implied)
        first = check_at_once(claim, replace(desk, effort=_FOR_WRITTEN))
        if implied and 1 in failed_parts(first):
            implied = False
            continue
        checked = check_proof(claim, replace(desk, effort=_FOR_WRITTEN, brief=True))
        if checked.interrupted:
            raise KeyboardInterrupt
        if not checked.unproved:
            checked = without_spare(checked, desk, problem.from_model)
            return Found(parts, dict(zip(lemmas, parts[2:], strict=True)), (), checked)
        lost = failed_parts(checked)
        if not lost or not lost <= set(range(2, len(parts))):
            break
        lemmas = [x for i, x in enumerate(lemmas, 2) if i not in lost]
    return None
