"""Find out which conjuncts are false in reachable states."""

from collections.abc import Callable, Sequence
from typing import Final

from tlaverify.induction.problem.formulas import list_bounds, uses_operator
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.pacing import OpenedModel, open_exploration
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.exploration import ExplorationListener
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.modelcheck.results import Check, Finding, Status
from tlaverify.models.systems.system import TransitionSystem

_UNBOUNDED_DIVISOR: Final = 40
"""A conjunct that quantifies over all numbers is tested in fewer states: each costs some milliseconds."""


def find_violations(
    context: QuestionContext,
    only_model: bool,
    checks: Sequence[Check],
    max_states: int,
    violated: Callable[[ModelAnswer], None],
) -> None:
    """Explore the TLC model and then small instances, and call ``violated`` once for each false check.

    only_model  whether to leave out the small instances if there is a model.
    max_states  the number of states in each exploration.

    Raises KeyboardInterrupt.
    """
    open_, system = set(checks), context.assume_model()[0]
    is_only_model = only_model and context.subject.model is not None

    def report(check: Check, finding: Finding) -> None:
        if check in open_ and finding.status is Status.VIOLATED and finding.violation is not None:
            open_.remove(check)
            violated(ModelAnswer(check, finding))

    def show_status(*_: object) -> None:
        context.status("exploring small instances")

    listener = ExplorationListener(report, context.status)
    unbounded = [check for check in checks if ranges_over_numbers(check, system)]
    bounded = [check for check in checks if check not in unbounded]
    for group, limit in ((bounded, max_states), (unbounded, max(max_states // _UNBOUNDED_DIVISOR, 1))):
        if group and (exploration := open_model(context, group, listener, ONE_PROCESS).exploration):
            exploration.finish(limit, {})
        if not is_only_model and (left := [check for check in group if check in open_]):
            show_status()
            check_small_instances(
                system, left, limit, sparingly=True, on_violation=report, on_explored=show_status
            )


def open_model(
    context: QuestionContext, checks: Sequence[Check], listener: ExplorationListener, resources: Resources
) -> OpenedModel:
    """Begin to explore the question's model for these checks."""
    subject = replace(context.subject, checks=tuple(checks))
    return open_exploration(
        context.question, subject, context.workspace, context.roots, listener, resources=resources
    )


def ranges_over_numbers(check: Check, system: TransitionSystem) -> bool:
    assert check.formula is not None
    terms = reached_subterms([check.formula], system.own)
    domains = (bound.domain for bound in list_bounds(terms) if bound.domain)
    return any(uses_operator(domain, system.own, {"Nat", "Int"}) for domain in domains)
