"""Evaluate the assumptions of an instance, and check small instances where there is no TLC model."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from tlaverify.kernel.meter import uninterrupted
from tlaverify.kernel.sequent import Hypothesis, Place
from tlaverify.kernel.term import Kind, Term
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.fairness import lacks_fair_behaviour
from tlaverify.models.modelcheck.model import FiniteModel, symbols_under
from tlaverify.models.modelcheck.results import Check, Finding, Status
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem

_MAX_ITERATIONS: Final = 50_000_000
"""The iterations of generated code for all assumptions.  Some configurations check nothing else."""
_MAX_INITIAL_ITERATIONS: Final = 100_000
_MAX_FAIR_STATES: Final = 1_000


@dataclass(frozen=True, slots=True)
class AssumptionValues:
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
                holds = instance.call(instance.predicate(statement), ())
            except NotExplored as error:
                first_error = first_error or error
            except (OutOfSteps, RecursionError):
                pass
            if holds:
                continue
            used, known = symbols_under([statement], instance.definitions), instance.constants
            values = [
                f"{c.name} = {show_value(known[c])}"
                for c in instance.system.constants
                if c in used and c in known
            ]
            about = f" for {', '.join(values)}" if values else ""
            name = f"ASSUME {assumption.name or show(statement, 1_000)}"
            asks_tlc = any((s.scope, s.name) == ("TLC", "TLCGet") for s in used)
            if holds is not None and not asks_tlc:  # TLC may be meant to run with other flags
                return AssumptionValues(f"{name} is false{about}", assumption.place)
            declared = any(s.kind is Kind.CONSTANT for s in used)
            (about_run if asks_tlc and not declared else undecided).append(f"{name} holds{about}")
    return AssumptionValues(undecided=tuple(undecided), about_run=tuple(about_run), error=first_error)


def check_small_instances(
    system: TransitionSystem, check: Check, limit: int, instances: Sequence[Instance] = ()
) -> Finding:
    """The first violation in a small instance, or else the finding in the last one.

    limit  the number of states to explore in each instance.
    instances  those to explore instead of the smallest ones.
    """
    try:
        instances = instances or small_instances(system, 2)
    except NotExplored as error:
        return Finding(Status.NOT_CHECKED, reason=error.reason, place=error.place, hints=error.hints)
    finding = Finding(Status.NOT_CHECKED, reason="there is no small instance")
    for instance in instances:
        values = evaluate_assumptions(instance, (a.hypothesis for a in system.assumptions))
        if not values.false:
            checker = ModelChecker(FiniteModel(instance), [check], values.undecided)
            checker.explore(limit)
            if finding.violation is None or checker.finding(check).status is Status.VIOLATED:
                finding = checker.finding(check)
        if finding.status is Status.VIOLATED:
            break
    return finding


def lacks_fair_behaviours(system: TransitionSystem) -> bool:
    """Whether there are small instances, and none of them has a behaviour that satisfies the fairness."""
    instances: list[Instance] = []
    for size in (2, 3, 1) if system.fairness else ():
        with suppress(NotExplored):
            instances += small_instances(system, size)[:1]
        if not instances or not lacks_fair_behaviour(instances[-1], _MAX_FAIR_STATES):
            return False
    return bool(instances)


def lacks_initial_state(system: TransitionSystem) -> bool:
    """Whether there are small instances, and none of them is found to have an initial state.

    Of an infinite set, only a few elements are tried.
    """
    tried = False
    for size in (2, 3, 1):
        instances: Iterable[Instance] = ()
        with suppress(NotExplored):
            instances = small_instances(system, size)
        for instance in instances:
            instance.allow(_MAX_INITIAL_ITERATIONS)
            try:
                if next(instance.initial(), None) is not None:
                    return False
            except (NotExplored, OutOfSteps, RecursionError):
                return False
            finally:
                instance.allow(None)
            tried = True
    return tried
