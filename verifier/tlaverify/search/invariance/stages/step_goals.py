"""Stages for problems with ``steps``. Many steps follow from the proved invariants, or need none."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.invariance.certify.plan import ProofPlan
from tlaverify.search.invariance.certify.repairs import check_first_pass
from tlaverify.search.invariance.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.stages.state import InferenceRun

_EFFORT: Final = 0.5
"""The share of the prover's budget.  These stages only guess, and the learners follow them."""


def without_types(run: InferenceRun) -> Synthesised | None:
    """Prove the steps without a type invariant, if the types are not inductive by themselves."""
    pause(Cost.PLAIN)
    problem = run.problem
    if run.shared.typing is not None or not run.shared.open_types:
        return None
    return _first_pass(run, run.plan(replace(problem, typing=problem.typing.only(()))))


def with_proved_lemmas(run: InferenceRun) -> Synthesised | None:
    """Let the steps assume everything that is proved. This needs no circuit."""
    pause(Cost.PROOF)
    proved, plan = run.shared.proved.by_name, run.plan()
    types = [proved[c.earlier.types] for c in proved.values() if c.earlier]
    if not (lemmas := tuple(c for c in proved.values() if c is not types[-1])):
        return None
    goal = replace(plan.invariant.goal, needs=tuple(c.name for c in lemmas))
    invariant = replace(plan.invariant, types=types[-1], goal=goal, lemmas=lemmas)
    return _first_pass(run, replace(plan, invariant=invariant))


def _first_pass(run: InferenceRun, plan: ProofPlan) -> Synthesised | None:
    plan = replace(plan, optional=frozenset(run.problem.from_model))
    checked = check_first_pass(plan, replace(run.checker, effort=_EFFORT), split=True)
    return None if checked.unproved else Synthesised(drop_unused_assumptions(checked, run.checker))
