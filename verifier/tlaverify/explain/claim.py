"""Check the invariant of a theorem in small instances.

This also shows whether a counterexample to an inductive step begins in a reachable state.
"""

import textwrap
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from msgspec import Struct

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.render.text import WIDTH
from tlaverify.explain.render.trace_text import conditional_headline, trace_lines
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.fairness import may_exclude
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Finding, Status
from tlaverify.models.states.constants import SIZES, small_instances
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
from tlaverify.obligations.step_outline import theorem_id


class ClaimSearch(Struct, frozen=True, eq=False):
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
        return self.finding.unconditional_trace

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


def search_claim(
    module: ModuleInfo, theorem: TheoremUnit, found: Counterexample | None = None, limit: int = LIMIT
) -> ClaimSearch | None:
    """Explore small instances and evaluate the theorem's invariant in every state.

    The first instance has the counterexample's constants, the second those of the TLC configuration beside
    the module. The others are the usual small instances.

    limit  the largest number of states for each instance.

    None if the theorem does not state an invariant of a transition system.
    """
    known = read_invariant(module, theorem)
    if known is None:
        return None
    claim, system = known
    check = Check(CheckKind.INVARIANT, theorem.id, claim.invariant)
    own: Sequence[Instance] = ()
    configured: Sequence[Instance] = ()
    with suppress(DiagnosticError, RecursionError):
        if found is not None:
            constants = {c: found.constants[c] for c in system.constants if c in found.constants}
            own = small_instances(system, SIZES[0], constants)[:1]
    with suppress(DiagnosticError, RecursionError):
        configured = _configured_instances(system)
    reached = None

    def on_explored(checker: ModelChecker) -> None:
        nonlocal reached
        if found is not None and found.next_state and checker.model.instance in own:
            states = checker.some_states(checker.coverage.states + 1)
            reached = _is_reached(found, system, states, checker.finding(check))

    (finding,) = check_small_instances(
        system, [check], limit, [*own, *configured], sparingly=True, on_explored=on_explored
    )
    if finding.violation is not None and may_exclude(trace := finding.violation.trace):
        trace = replace(trace, given=(*trace.given, "the specification's temporal conjuncts allow it"))
        finding = replace(finding, violation=replace(finding.violation, trace=trace))
    if finding.unconditional_trace is not None:
        return ClaimSearch(claim, finding)
    if finding.failed and finding.status is Status.TRUE_SO_FAR:  # an error has hidden some states
        finding = Finding(Status.NOT_CHECKED, reason=finding.coverage.stopped)
    return ClaimSearch(claim, finding, reached)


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
