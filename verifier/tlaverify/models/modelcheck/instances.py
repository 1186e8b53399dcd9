"""Evaluate the assumptions of an instance, and check small instances where there is no TLC model."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain
from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.meter import uninterrupted
from tlaverify.kernel.sequent import Hypothesis, Place
from tlaverify.kernel.term import Kind, Term
from tlaverify.language.semantics.printing import show
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.checks import not_checked
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.results import Check, Coverage, Finding, Status
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem

_MAX_ITERATIONS: Final = 50_000_000
"""The iterations of generated code for all assumptions.  Some configurations check nothing else."""


class AssumptionValues(Struct, frozen=True):
    """The truth of assumptions for the constants of an instance.

    false      the first false one, in words, with its ``place``; empty if none is false.
    undecided  those that could not be evaluated, each as a condition: ``ASSUME Even holds for N = 4``.
    about_run  the same for those that ask TLC about its flags.  They do not restrict the constants.
    error      why the first of these has no value, if that is known.
    """

    false: str = ""
    place: Place | None = None
    undecided: tuple[str, ...] = ()
    about_run: tuple[str, ...] = ()
    error: NotExplored | None = None


def evaluate_assumptions(instance: Instance, assumptions: Iterable[Hypothesis]) -> AssumptionValues:
    """Evaluate assumptions as TLC does, after the replacements of the configuration."""
    undecided: list[str] = []
    about_run: list[str] = []
    first_error = None
    with instance.allowing(_MAX_ITERATIONS), uninterrupted():
        for assumption in assumptions:
            statement = assumption.statement
            if not isinstance(statement, Term):
                continue
            holds = None
            try:
                holds = instance.holds(statement)
            except NotExplored as error:
                first_error = first_error or error
            except OutOfSteps, RecursionError:
                pass
            if holds:
                continue
            used = symbols_under([statement], instance.definitions)
            values = instance.show_constants(used)
            about = f" for {values}" if values else ""
            name = f"ASSUME {assumption.name or show(statement, 1_000)}"
            asks_tlc = any((s.scope, s.name) == ("TLC", "TLCGet") for s in used)
            if holds is not None and not asks_tlc:  # TLC may be meant to run with other flags
                return AssumptionValues(f"{name} is false{about}", assumption.place)
            declared = any(s.kind is Kind.CONSTANT for s in used)
            (about_run if asks_tlc and not declared else undecided).append(f"{name} holds{about}")
    return AssumptionValues(undecided=tuple(undecided), about_run=tuple(about_run), error=first_error)


def check_small_instances(
    system: TransitionSystem,
    checks: Sequence[Check],
    limit: int,
    given: Sequence[Instance] = (),
    *,
    only_given: bool = False,
    sparingly: bool = False,
    on_violation: Callable[[Check, Finding], None] = lambda *_: None,
    on_explored: Callable[[ModelChecker], None] = lambda _: None,
) -> list[Finding]:
    """Look for a violation of each check in small instances.  Returns the most telling finding of each.

    limit         the number of states to explore in each instance.
    given         instances to explore before those of the ``SIZES``, or with ``only_given`` instead of them.
    sparingly     as in ``ModelChecker.explore``.
    on_violation  is called at once.  A violation under a condition may be followed by a better one.
    on_explored   is called after each instance.
    """
    findings: dict[Check, list[Finding]] = {check: [] for check in checks}
    refusals: list[Finding] = []
    open_ = [*findings]
    for instance in chain(given, () if only_given or not checks else _choose_instances(system, refusals)):
        values = evaluate_assumptions(instance, (a.hypothesis for a in system.assumptions))
        if values.false:
            refusals.append(Finding(Status.NOT_CHECKED, reason=values.false, place=values.place))
            continue
        checker = ModelChecker(FiniteModel(instance), open_, values.undecided, on_violation)
        checker.explore(limit, sparingly)
        on_explored(checker)
        for check in open_:
            findings[check].append(checker.finding(check))
        open_ = [check for check in open_ if findings[check][-1].unconditional_trace is None]
        if not open_:
            break
    refusals.append(Finding(Status.NOT_CHECKED, reason="there is no small instance"))
    return [max(findings[check], key=_rank_finding, default=refusals[0]) for check in checks]


def _choose_instances(system: TransitionSystem, refusals: list[Finding]) -> Iterator[Instance]:
    """The instances of each size, on demand.  ``refusals`` gets the reason if a size has none."""
    explored: list[Instance] = []
    for size in SIZES:
        try:
            instances = small_instances(system, size)
        except NotExplored as error:
            refusals.append(not_checked(Coverage(), error))
            continue
        except (DiagnosticError, RecursionError) as error:
            refusals.append(Finding(Status.NOT_CHECKED, reason=str(error)))
            continue
        for instance in instances:
            # With the same constants, the size matters only if it has limited an infinite set.
            if all(other.constants != instance.constants or other.reach.cut for other in explored):
                yield instance
                explored.append(instance)


def _rank_finding(finding: Finding) -> tuple[bool, ...]:
    """A violation says more than explored states, even under a condition, and these more than an error."""
    return (
        finding.unconditional_trace is not None,
        finding.status is Status.VIOLATED,
        finding.violation is not None,
        finding.status is not Status.NOT_CHECKED,
        not finding.failed,
    )
