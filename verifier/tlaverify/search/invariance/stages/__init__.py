"""Prove a property in stages, the cheapest first. If a stage fails, the next one follows.

``sources.py`` lists each once, and tells which run in the first round.
No stage proves anything: ``decide_proposals`` does that for all.
Before each, the property is proposed as a consequence of what other goals have proved meanwhile.

The searches of a model share a ``SharedState``.  Each strategy first runs on the system without its unread
variables, but proofs and traces are always about the whole system.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from tlaverify.induction.assumptions.consistency import require_consistent, require_instance
from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.engine.turns import BudgetSpent, Cost, get_seconds_spent, limit_seconds, pause
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Violated
from tlaverify.search.invariance.assumptions import AssumptionsMissing, suggest_assumptions
from tlaverify.search.invariance.decide import decide_proposals
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.search.invariance.stages.sources import LAST_STAGES, STAGES, Stage
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.stuck import explain_open_goal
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
        result = _try_briefly(run) if quick else _run_stages(run, quick=False) or _give_up(run)
    except AssumptionsMissing as missing:
        return missing.result
    except Violated as violated:
        return Falsified(violated.trace, tuple(suggest_assumptions(run.problem, violated.trace)))
    except KeyboardInterrupt:
        return replace(run.partial(), interrupted=True)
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
        return _run_stages(run, quick=True)
    return None


def _run_stages(run: InferenceRun, quick: bool) -> Synthesised | None:
    model = run.shared.proved
    for stage in _order_stages(run, quick):
        run.check_walks()
        if found := decide_proposals(model, propose_proved_conjuncts(run)) or _run_stage(run, stage):
            return found
        run.ended[stage.name] = len(model.lemmas)
    return decide_proposals(model, propose_proved_conjuncts(run))


def _order_stages(run: InferenceRun, quick: bool) -> Iterator[Stage]:
    """The second round has the stages that were put off, and those that have not had all proved lemmas."""
    stages = [stage for stage in STAGES if stage.suits(run.problem, quick)]
    yield from (stage for stage in stages if stage.is_early is None or stage.is_early(run))
    for stage in () if quick else stages:
        if stage.is_early is not None and run.ended.get(stage.name) != len(run.shared.proved.lemmas):
            yield stage
    yield from (stage for stage in LAST_STAGES if stage.suits(run.problem, quick))


def _run_stage(run: InferenceRun, stage: Stage) -> Synthesised | None:
    if stage.name in TRACE.without:
        return None
    began = get_seconds_spent()
    result = "failed"
    try:
        if stage.walk:
            run.add_walks(stage.name, stage.walk)
            run.check_walks()
        if found := stage.propose and decide_proposals(run.shared.proved, stage.propose(run)):
            run.shared.wasted.pop(stage.name, None)
            result = "proved"
    except Violated, AssumptionsMissing:
        result = "counterexample"
        raise
    finally:
        TRACE.record(run.problem.name, stage.name, get_seconds_spent() - began, result)
    return found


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
