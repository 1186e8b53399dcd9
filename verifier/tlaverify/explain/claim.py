"""Check the invariant of a theorem in small instances.

This also shows whether a counterexample to an inductive step begins in a reachable state.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.render.text import WIDTH
from tlaverify.explain.render.trace_text import conditional_headline, trace_lines
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.instances import evaluate_assumptions
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.results import Check, CheckKind, Finding, Status
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.tlc.apply_record import apply_record
from tlaverify.models.states.tlc.configured import instance_of
from tlaverify.models.states.tlc.find import configurations_of, load_configuration, module_of
from tlaverify.models.states.tlc.project import record_of
from tlaverify.models.systems.read import Claim
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.inductive import read_invariant
from tlaverify.models.traces.trace import LIMIT, Trace

SIZES: Final = (2, 3)
"""Two elements show most faults of a protocol, and quorums that differ from the whole set need three."""


@dataclass(frozen=True, slots=True, eq=False)
class ClaimSearch:
    """The result of the search for a violation of the theorem's invariant.

    finding  a violation, or else the states in which the invariant holds.
    reached  whether the counterexample's first state is reachable with its constants.  None if this is
             unknown, or if there is no counterexample to a step.
    """

    claim: Claim
    finding: Finding
    reached: bool | None = None

    @property
    def trace(self) -> Trace | None:
        """A behaviour that violates the invariant, and depends on no condition."""
        return _unconditional_trace(self.finding)

    def lines(self, width: int = WIDTH) -> list[str]:
        """The result as text; empty if nothing was found out."""
        if self.trace is not None:
            return ["", *trace_lines(self.trace, width)]
        if self.finding.violation is not None:
            return ["", *textwrap.wrap(conditional_headline(self.finding.violation.trace), width)]
        return ["", *textwrap.wrap(summary, width)] if (summary := self._summary()) else []

    def _summary(self) -> str:
        coverage = self.finding.coverage
        goal = show(self.claim.invariant, names=NamesAt(self.claim.theorem.before))
        if self.finding.status is Status.NOT_CHECKED:
            why = self.finding.reason
            return f"whether {goal} is false in a reachable state is not known: {why}" if why else ""
        count = f"{'all' if coverage.complete else 'the first'} {coverage.states} reachable states"
        holds = f"{goal} holds in {count} of a small instance"
        if self.reached is False:
            return f"the starting state is unreachable: a stronger invariant can exclude it ({holds})"
        return holds


def theorem_of(module: ModuleInfo, step: str) -> TheoremUnit | None:
    """The theorem of the module to which the step or obligation belongs."""
    own = theorem_id(step)
    return next((t for t in module.theorems if own == f"{module.name}!{t.id}"), None)


def theorem_id(step: str) -> str:
    """``Module!Theorem`` for the id of a step or obligation."""
    return re.split(r"!(?=<)|/", step)[0]


def search_claim(
    module: ModuleInfo,
    theorem: TheoremUnit,
    found: Counterexample | None = None,
    limit: int = LIMIT,
    sizes: Sequence[int] = SIZES,
) -> ClaimSearch | None:
    """Explore small instances and evaluate the theorem's invariant in every state.

    The first instance has the counterexample's constants, the second those of the TLC configuration beside
    the module. The others have sets of the given sizes.

    limit  the largest number of states for each instance.
    sizes  the numbers of elements of the sets.

    None if the theorem does not state an invariant of a transition system.
    """
    known = read_invariant(module, theorem)
    if known is None:
        return None
    claim, system = known
    instances, refusal = _make_instances(system, found, sizes)
    if not instances:
        return ClaimSearch(claim, Finding(Status.NOT_CHECKED, reason=refusal))
    check = Check(CheckKind.INVARIANT, theorem.id, claim.invariant)
    findings: list[Finding] = []
    reached = None
    for instance in instances:
        finding, states = _explore(instance, check, limit)
        if _unconditional_trace(finding) is not None:
            return ClaimSearch(claim, finding)
        if instance is instances[0] and found is not None and found.next_state:
            reached = _is_reached(found, system, states, finding)
        findings.append(finding)
    # A conditional violation says more than explored states, and these say more than a refusal.
    best = max(findings, key=lambda f: (f.violation is not None, f.status is not Status.NOT_CHECKED))
    return ClaimSearch(claim, best, reached)


def _make_instances(
    system: TransitionSystem, found: Counterexample | None, sizes: Sequence[int]
) -> tuple[list[Instance], str]:
    """The instances to explore, and the first reason for which some could not be made."""
    makers: list[Callable[[], Sequence[Instance]]] = []
    if found is not None:
        given = {c: found.constants[c] for c in system.constants if c in found.constants}
        makers.append(lambda: small_instances(system, sizes[0], given)[:1])
    makers.append(partial(_configured_instances, system))
    makers += (partial(small_instances, system, size) for size in sizes)
    instances: list[Instance] = []
    refusal = ""
    for make in makers:
        try:
            instances += make()
        except (DiagnosticError, RecursionError) as error:
            refusal = refusal or str(error)
    return instances, refusal


def _explore(instance: Instance, check: Check, limit: int) -> tuple[Finding, list[State]]:
    """The finding of the check, and the states that were explored."""
    assumptions = evaluate_assumptions(instance, (a.hypothesis for a in instance.system.assumptions))
    if assumptions.false:
        return Finding(Status.NOT_CHECKED, reason=assumptions.false), []
    checker = ModelChecker(FiniteModel(instance), [check], (*assumptions.undecided, *assumptions.about_run))
    checker.explore(limit, sparingly=True)
    finding = checker.finding(check)
    if finding.failed and finding.status is Status.TRUE_SO_FAR:  # an error has hidden some states
        return Finding(Status.NOT_CHECKED, reason=finding.coverage.stopped), []
    return finding, checker.some_states(checker.coverage.states + 1)


def _unconditional_trace(finding: Finding) -> Trace | None:
    violation = finding.violation
    return None if violation is None or violation.trace.given else violation.trace


def _is_reached(
    found: Counterexample, system: TransitionSystem, states: Sequence[State], finding: Finding
) -> bool | None:
    """Whether the counterexample's first state is reachable; None if the exploration was incomplete."""
    if any(_agrees(found.state, dict(zip(system.variables, state, strict=True))) for state in states):
        return True
    return False if finding.status is Status.TRUE_IN_ALL else None


def _configured_instances(system: TransitionSystem) -> Sequence[Instance]:
    file = Path(system.module.path)
    found = next((c for c in configurations_of(file) if module_of(c, file) == file), None)
    if found is None:
        return ()
    configuration, place = load_configuration(found)
    known = apply_record(configuration, record_of(found), system.module), place
    return (instance_of(system, *known, Reach(range(SIZES[0]), SIZES[0])).specified(),)


def _agrees(values: Mapping[Symbol, Value], state: Mapping[Symbol, Value]) -> bool:
    """Whether the state has the given values.  A counterexample has no values for irrelevant variables."""
    return all(state.get(v) == value for v, value in values.items())
