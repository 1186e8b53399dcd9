"""Find the steps whose facts prove anything."""

from collections.abc import Sequence

from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.vacuity.consistency import ask_quickly, contradiction, contradictory_core
from tlaverify.check.session.vacuity.theorems import list_theorems
from tlaverify.explain.vacuity.contradiction import context_of_step, with_false_body
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.obligations.step_outline import theorem_id
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool


def contradictory_steps(
    module: SelectedModule, obligations: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Diagnostic]:
    """Find the obligations whose facts are contradictory even without local assumptions such as a CASE.

    Returns a diagnostic that names these facts, keyed by obligation id.
    """
    units = list_theorems(module)
    contexts = {}
    for obligation in obligations:
        found = units.get(theorem_id(obligation.step))
        context = None if found is None else context_of_step(found[1], obligation)
        if context is not None:
            contexts[obligation.id] = context
    results = ask_quickly(list(contexts.values()), options, pool)
    return {
        name: contradiction(name, Annotation(context.place), contradictory_core(context, options, pool))
        for name, context in contexts.items()
        if results[context.id].proved
    }


def proves_anything(
    module: SelectedModule, obligation: Obligation, options: Options, pool: WorkerPool | None
) -> bool:
    """Whether the obligation's facts, without local assumptions, would prove any goal of the same form.

    They would if they are contradictory, or if they imply that the goal quantifies over nothing.
    """
    found = list_theorems(module).get(theorem_id(obligation.step))
    context = None if found is None else context_of_step(found[1], obligation)
    if context is None:
        return False
    other = replace(context, id=f"{context.id}/anything", goal=with_false_body(obligation.goal))
    results = ask_quickly([context, other], options, pool)
    return any(result.proved for result in results.values())
