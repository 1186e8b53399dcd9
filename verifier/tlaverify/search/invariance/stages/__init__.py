"""Prove a property: first without a search, and then with engines that take turns.

``sources.py`` lists what is tried.  No source proves anything: ``decide_proposals`` does that for all.
Before each turn, the property is proposed as a consequence of what other goals have proved meanwhile.

The searches of a model share a ``SharedState``.  A search may leave out the unread variables, but proofs and
traces are always about the whole system.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Final

from tlaverify.induction.assumptions.consistency import require_consistent, require_instance
from tlaverify.induction.engine.turns import BudgetSpent, Cost, limit_seconds, pause
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Violated
from tlaverify.search.invariance.assumptions import AssumptionsMissing, suggest_assumptions
from tlaverify.search.invariance.decide import decide_proposals
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.search.invariance.stages.sources import ENGINES, FIRST_ATTEMPTS, QUICK_ATTEMPTS, start_engine
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.stuck import explain_open_goal, prefer_lemmas_of_ic3
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts

_QUICK_SECONDS: Final = 4.0
"""After so many nominal seconds, a quick search ends at its next pause."""
_UNBOUNDED_STATES: Final = 20_000
"""The number of states for a last exploration without bounds on numbers.

Only open goals reach it, so it may take a few seconds.
"""


def infer(run: InferenceRun, quick: bool = False) -> Inference:
    """Search for an invariant and prove it. After Ctrl-C or BudgetSpent, return the partial result.

    quick  whether to try only the hints and a short turn of mining.

    Raises DiagnosticError if no instance can be searched, or if the assumptions are contradictory.
    """
    run.on_status("trying a proof without lemmas")
    require_consistent(run.problem, run.prover)
    run.shared.runs[run.problem.goal] = run
    try:
        result = (
            _try_briefly(run)
            if quick
            else _take_turns(run, FIRST_ATTEMPTS) or _take_turns(run, ENGINES) or _give_up(run)
        )
    except AssumptionsMissing as missing:
        return missing.result
    except Violated as violated:
        return Falsified(violated.trace, tuple(suggest_assumptions(run.problem, violated.trace)))
    except KeyboardInterrupt:
        partial = run.partial()
        partial = prefer_lemmas_of_ic3(run, partial) if isinstance(partial, Inconclusive) else partial
        return replace(partial, interrupted=True)
    except BudgetSpent:
        found = run.best if isinstance(run.best, Synthesised) else run.nearly_proved or run.partial()
        if isinstance(found, Synthesised):
            return found
        return explain_open_goal(run, replace(found, spent=run.budget))
    if result is None:
        return Inconclusive((), None)
    if isinstance(result, Inconclusive):
        return explain_open_goal(run, result)
    if isinstance(result, Falsified) or result.checked.unproved:
        return result
    run.shared.add(result)
    run.shared.runs.pop(run.problem.goal, None)
    return result


def _try_briefly(run: InferenceRun) -> Synthesised | None:
    with suppress(BudgetSpent), limit_seconds(_QUICK_SECONDS * run.budget):
        return _take_turns(run, QUICK_ATTEMPTS)
    return None


def _take_turns(run: InferenceRun, engines: Mapping[str, Sequence[str]]) -> Synthesised | None:
    model = run.shared.proved
    rows = -1

    def use_other_goals() -> Synthesised | None:
        nonlocal rows
        run.check_walks()
        if rows == len(model.rows):
            return None
        rows = len(model.rows)
        found = decide_proposals(model, propose_proved_conjuncts(run))
        return found if isinstance(found, Synthesised) else None

    started = {name: start_engine(run, sources) for name, sources in engines.items()}
    return run.shared.turns.take(model, run.problem.name, started, use_other_goals)


def _give_up(run: InferenceRun) -> Inference:
    """Return the best result, unless a last exploration finds a violation."""
    system = run.problem.system
    if run.best is None and run.refused is not None:
        if isinstance(run.refused, NotExplored):
            require_instance(system, tuple(run.problem.additions.assumed))
        raise run.refused
    best = run.best or Inconclusive((), None)
    if isinstance(best, Inconclusive):
        best = run.nearly_proved or best
    run.partial = lambda: best
    pause(Cost.FALLBACK)
    check = Check(CheckKind.INVARIANT, "", run.problem.goal)
    (finding,) = check_small_instances(system, [check], _UNBOUNDED_STATES)
    if finding.unconditional_trace is not None:
        raise Violated(finding.unconditional_trace)
    return best if run.doubtful is None else Falsified(run.doubtful)
