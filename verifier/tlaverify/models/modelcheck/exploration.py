"""The exploration of a TLC model as every command runs it, with all that may be wrong with the model.

``verify infer``, ``inductive``, ``repair``, the gate and the editor take the same steps (ADR 052):

    exploration = Exploration(model, system, checks)
    proofs = {check: exploration.proof(check, assumptions) for each check that has one}
    exploration.finish(max_states, proofs)
    decide(exploration.finding(check), proofs.get(check))  for each check, and for each of ``problems()``
"""

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, partial
from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, Severity
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.sequent import Hypothesis
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.readings import FREE_CHOICE, name_in_tlc, two_readings
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.checkpoints import CheckpointFile
from tlaverify.models.modelcheck.cluster import RemoteModel
from tlaverify.models.modelcheck.decision import Proof
from tlaverify.models.modelcheck.fairness import COMPARED_STATES, check_fairness
from tlaverify.models.modelcheck.instances import AssumptionValues, evaluate_assumptions
from tlaverify.models.modelcheck.machine_closure import is_fair_only_to_actions_of_next, may_need_fairness
from tlaverify.models.modelcheck.model import FiniteModel, TlcModel
from tlaverify.models.modelcheck.reduction import with_level_variable, without_large_symmetry
from tlaverify.models.modelcheck.replicas import compute_chunk, pack_model
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources, Simulation
from tlaverify.models.modelcheck.results import (
    ASSERTIONS,
    ASSUMPTIONS,
    EVALUATION,
    FAIRNESS,
    INITIAL,
    MODEL,
    Check,
    CheckKind,
    Coverage,
    ExplorationProgress,
    Finding,
    Status,
)
from tlaverify.models.modelcheck.warnings import (
    changed_overrides,
    replaced_in_instances,
    run_warnings,
    stub_problem,
    varying_constants,
)
from tlaverify.models.states.overrides.files import DataFiles
from tlaverify.models.states.overrides.table import Effect, override_of
from tlaverify.models.states.overrides.texts import only_shows_texts
from tlaverify.models.states.overrides.warnings import first_difference
from tlaverify.models.systems.system import TransitionSystem

MAX_STATES: Final = 1_000_000
_FIRST_STATES: Final = 5_000
"""After a violation, the other checks are still tested in this many states."""
_UNREDUCED_STATES: Final = 20_000
"""The number of states in which to look for a violation that SYMMETRY or VIEW hides."""
_PROVED_LIVENESS_STATES: Final = 100_000
"""The size of the graph in which a proved liveness property is checked, which takes much memory."""
_STATES_PER_WALK_STEP: Final = 50
_STATES_BEFORE_EARLY_WALK: Final = 2_000
"""A model with random steps that is no larger than this gets shortest traces."""
_EARLY_WALK_STEPS: Final = 200
_FAULTS: Final = (ASSERTIONS, EVALUATION)


class ExplorationListener(Struct, frozen=True):
    """Callbacks for what happens during an exploration.

    violated  a check, as soon as a behaviour violates it.
    status    a line about the progress, often.  It may raise KeyboardInterrupt.
    """

    violated: Callable[[Check, Finding], None] = lambda *_: None
    status: Callable[[str], None] = lambda _: None


class Exploration:
    """The states of a system under a TLC configuration.  It can be resumed, also after Ctrl-C.

    checks   what to check, besides what is checked in every model (``problems``).
    assumed  further conditions on the constants.  If one is false, the model is not explored.
    simulation  if given, ``finish`` checks only these random behaviours.
    is_bounded  whether the run has a budget, so that a long recursion must end like a long loop.
    """

    def __init__(
        self,
        model: TlcModel,
        system: TransitionSystem,
        checks: Sequence[Check],
        listener: ExplorationListener | None = None,
        assumed: Iterable[Hypothesis] = (),
        *,
        resources: Resources = ONE_PROCESS,
        simulation: Simulation | None = None,
        is_bounded: bool = False,
    ) -> None:
        self._is_bounded: Final = is_bounded
        self._resources: Final = resources
        self.model: Final = model
        self.listener = listener or ExplorationListener()
        self.refusal: tuple[Diagnostic, ...] = ()
        """Why the configuration describes no model of the system; empty if it does."""
        self.excluded = False
        """Whether the constants of the model contradict ``assumed``."""
        self.checker: ModelChecker | None = None
        self._system, self._checks = system, tuple(c for c in checks if c != ASSUMPTIONS)
        self._finite: FiniteModel | None = None
        self._unexplored = Finding(Status.NOT_CHECKED, Coverage(model.name), reason="there are no states")
        self._problems: dict[Check, Finding] = {}
        self._warnings: list[Diagnostic] = []
        self._undecided: tuple[str, ...] = ()
        self._hidden: dict[Check, Finding] = {}
        self._unreduced: ModelChecker | None = None
        self._walked_early = False
        self._resumed = 0
        self._changed: list[Symbol] = []
        self._simulation: Final = simulation
        self._open(tuple(assumed))

    def _open(self, assumed: Sequence[Hypothesis]) -> None:
        name = self.model.name
        try:
            configured = self.model.finite(self._system)
        except DiagnosticError as error:
            self.refusal = tuple(error.diagnostics)
            first = self.refusal[0]
            self._problems[MODEL] = replace(self._give_up(first.message), hints=first.hints)
            return
        configured.instance.work.is_bounded = self._is_bounded
        if self._simulation is not None:
            configured = replace(configured, symmetry=None, view=None)
            configured.instance.run.config |= self._simulation.config()
        configured = with_level_variable(configured)
        finite = self._finite = without_large_symmetry(configured)
        if finite is not configured:
            message = f"SYMMETRY of {name} is not used, because it has too many permutations"
            self._warn(message, "TLC counts fewer states", "note")
        for constant in varying_constants(finite.instance):
            message = f"{name} replaces the constant {constant.name} by something that is not constant"
            self._warn(message, "TLC may refuse this model")
        terms = self._evaluated_terms(finite)
        finite.instance.run.only_shows_texts = only_shows_texts(terms, finite.instance.definitions)
        self._check_copies(finite, terms)
        self._check_operators(finite)
        if not self._check_assumptions(finite):
            return
        added = evaluate_assumptions(finite.instance, assumed)
        if added.false:
            self.excluded = True
            false = added.false.replace("ASSUME", "--assume", 1)
            self._problems[MODEL] = self._give_up(f"the constants in {name} do not fit: {false}")
            return
        self._undecided += added.undecided
        for warning in replaced_in_instances(self.model):
            self._add_problem(MODEL, f"TLC would check a different model: {warning.message}")
        self._start(finite)

    def _check_operators(self, finite: FiniteModel) -> None:
        """Note a problem if the model has an operator whose values the search would not cover."""
        terms = self._evaluated_terms(finite)
        if why := stub_problem(terms, finite.instance.definitions, finite.instance.replaced):
            self._add_problem(MODEL, why, (FREE_CHOICE, "verify check --symbolic tries all choices"))

    def _start(self, finite: FiniteModel) -> None:
        if not self._system.variables and not self._checks:
            return
        remote = None
        if self._resources.cluster is not None:
            compute = partial(compute_chunk, pack_model(self.model, finite, self._checks))
            warn = partial(self._warn, f"{self.model.name} was finished on this machine, without the cluster")
            remote = RemoteModel(self._resources.cluster, compute, warn)
        self.checker = self._new_checker(finite, self._checks, self._report, remote)
        if remote and self.checker.reads_run:
            remote.warn("it uses TLC's level, registers or statistics, or writes files")
        if ignored := " and ".join(self.checker.ignored):
            message = f"{ignored} of {self.model.name} is not used, because a liveness property is checked"
            note = "TLC uses it, and may then miss a violation or report one that does not exist"
            self._warn(message, note)

    def _evaluated_terms(self, finite: FiniteModel) -> list[Term]:
        """All terms on which a verdict depends."""
        terms = [self._system.specification, *self._system.assumed]
        terms += (*finite.constraints.values(), *finite.action_constraints.values())
        terms += filter(None, (finite.view, finite.symmetry, *(check.formula for check in self._checks)))
        return terms

    def _check_copies(self, finite: FiniteModel, terms: Sequence[Term]) -> None:
        """Whether TLC reads a changed definition in a copy of a library module depends on its class path."""
        used = symbols_under(terms, finite.instance.definitions)
        self._changed += changed_overrides(self.model, (s for s in used if s not in finite.instance.replaced))
        for symbol in self._changed:
            module, name = name_in_tlc(symbol)
            message = f"{module}.tla defines {name} differently from the library, but TLC may use its own"
            if override_of(symbol) is None:
                self._add_problem(MODEL, message, ("rename the operator, or remove the copy",))
            else:
                self._warn(message, "so does this exploration; rename the operator to use your definition")

    def _check_assumptions(self, finite: FiniteModel) -> bool:
        """Evaluate the ASSUMEs.  Returns whether none is false.  As in TLC, an AXIOM does not count."""
        instance, coverage = finite.instance, Coverage(self.model.name)
        axioms = {fact.place for fact in instance.system.module.assumes if fact.keyword == "AXIOM"}
        facts = [fact.hypothesis for fact in instance.system.assumptions]
        stated = evaluate_assumptions(instance, (h for h in facts if h.place not in axioms))
        if stated.false:
            self._problems[ASSUMPTIONS] = Finding(Status.VIOLATED, coverage, None, stated.false, stated.place)
            self._give_up("an ASSUME is false")
            return False
        if false := evaluate_assumptions(instance, (h for h in facts if h.place in axioms)).false:
            self._warn(false.replace("ASSUME", "AXIOM", 1), "like TLC, the exploration ignores axioms")
        self._undecided = stated.undecided
        if unknown := (*stated.undecided, *stated.about_run):
            finding = Finding(
                Status.NOT_CHECKED, coverage, reason=f"it is not known whether {' and '.join(unknown)}"
            )
            if (error := stated.error) is not None:
                finding = replace(
                    finding, reason=f"{finding.reason}: {error.reason}", place=error.place, hints=error.hints
                )
            self._problems[ASSUMPTIONS] = finding
        elif not self._system.variables:
            self._problems[ASSUMPTIONS] = Finding(Status.TRUE_IN_ALL, coverage)
        return True

    def _give_up(self, reason: str) -> Finding:
        self._unexplored = replace(self._unexplored, reason=reason, failed=True)
        return self._unexplored

    def _add_problem(self, check: Check, reason: str, hints: tuple[str, ...] = ()) -> None:
        finding = Finding(Status.NOT_CHECKED, self.coverage, reason=reason, hints=hints)
        self._problems.setdefault(check, finding)

    def _warn(self, message: str, note: str, severity: Severity = "warning") -> None:
        self._warnings.append(Diagnostic("configuration", message, severity=severity, notes=(note,)))

    def _new_checker(
        self,
        finite: FiniteModel,
        checks: Sequence[Check],
        violated: Callable[[Check, Finding], None],
        remote: RemoteModel | None = None,
    ) -> ModelChecker:
        started = time.perf_counter()

        def progress(now: ExplorationProgress) -> None:
            line = f"exploring the model in {self.model.name}: {now.states} states"
            if now.states > _FIRST_STATES:
                rate = max(0, now.states - self._resumed) / (time.perf_counter() - started)
                # A terminal cuts off the end of the line, so the figures come first.
                figures = f"{now.states} states, queue {now.queue}, {rate:.0f} states/s, {now.memory} MiB"
                line = f"{figures}, depth {now.depth} in {self.model.name}"
            self.listener.status(line)

        return ModelChecker(
            finite, checks, self._undecided, violated, progress, resources=self._resources, remote=remote
        )

    def _report(self, check: Check, finding: Finding) -> None:
        if check not in self._hidden:
            self.listener.violated(check, finding)

    @property
    def coverage(self) -> Coverage:
        """The states that were explored so far."""
        return Coverage(self.model.name) if self.checker is None else self.checker.coverage

    @property
    def warnings(self) -> tuple[Diagnostic, ...]:
        """Where the exploration so far differs from that of TLC, and what it has printed."""
        of_run = () if self._finite is None else run_warnings(self._finite)
        return (*self._warnings, *of_run)

    def replaced_in(self, terms: Sequence[Term]) -> tuple[str, ...]:
        """The definitions under the specification and these terms that the configuration replaces."""
        if self._finite is None:
            return self.model.possibly_replaced_in([self._system.specification, *terms])
        return self._finite.replaced_in(terms)

    def proof(self, check: Check, assumptions: Sequence[Term]) -> Proof:
        """What a proof of the check from these assumptions is worth for the model."""
        return Proof(next(self._gaps([*filter(None, [check.formula]), *assumptions], assumptions), ""))

    def _gaps(self, terms: Sequence[Term], assumptions: Sequence[Term]) -> Iterator[str]:
        if self._finite is None:
            yield self._unexplored.reason
            return
        if replaced := self.replaced_in(terms):
            yield f"the model replaces {', '.join(replaced)}"
        if self._has_two_readings:
            yield "TLC reads the specification differently"
        instance, terms = self._finite.instance, [self._system.specification, *terms]
        used, own = symbols_under(terms, instance.definitions), instance.own_definitions
        differing = first_difference([*terms, *(own[symbol].body for symbol in used if symbol in own)])
        differing = differing or next((s.name for s in used if _reads_run(s) or s in self._changed), "")
        if differing:
            yield f"TLC evaluates {differing} differently from its definition"
        for formula in assumptions:
            values = evaluate_assumptions(instance, [module_assumption(formula)])
            if values != AssumptionValues():
                how = "false" if values.false else "not known"
                yield f"it assumes {show(formula, ONE_LINE)}, which is {how} for the model's constants"

    @cached_property
    def _has_two_readings(self) -> bool:
        return any(two_readings(Program({m.name: m}, m)) for m in self.model.own_modules)

    def resume(self, file: CheckpointFile) -> None:
        """As ``ModelChecker.resume``.  After UnusableCheckpoint, this exploration is of no further use."""
        if self.checker is not None and self._simulation is None:
            self.checker.resume(file)
            self._resumed = self.coverage.states

    def explore(
        self, limit: int, sparingly: bool = False, *, parallel: bool = False, interim: bool = False
    ) -> None:
        """Go on until ``limit`` states are known.  For the other arguments see ``ModelChecker.explore``."""
        if self.checker is None:
            return
        if limit > _STATES_BEFORE_EARLY_WALK and self.checker.model.instance.has_random_steps:
            self._walk_early(self.checker)
        self.checker.explore(limit, sparingly, parallel=parallel, interim=interim)
        coverage = self.checker.coverage
        if coverage.complete and not coverage.states:
            self._add_problem(INITIAL, "the model has none, so it satisfies every property")
        if not self.checker.needs_states:
            self.explore_unreduced(min(limit, _UNREDUCED_STATES))

    def _walk_early(self, checker: ModelChecker) -> None:
        """Take one random walk before most of the breadth-first search.

        TLC follows one outcome of each random choice, so it soon reaches depths that take very long here,
        where all outcomes are tried.
        """
        if not self._walked_early:
            self._walked_early = True
            checker.explore(_STATES_BEFORE_EARLY_WALK)
            checker.walk(_EARLY_WALK_STEPS)

    def explore_unreduced(self, limit: int) -> None:
        """Look for violations that SYMMETRY or VIEW hides, in ``limit`` states without either."""
        reductions = self.coverage.reductions
        if self._finite is None or not reductions:
            return
        run = self._finite.instance.run
        if run.is_observed and self.checker is not None and self.checker.reads_run:
            return  # a second exploration would begin with the registers of the first

        def report(check: Check, finding: Finding) -> None:
            if finding.status is Status.VIOLATED and self.finding(check).status is not Status.VIOLATED:
                self._hidden[check] = replace(finding, hidden_by=reductions)
                self.listener.violated(check, self._hidden[check])

        if self._unreduced is None:
            checks = [c for c in self._checks if self.finding(c).status is not Status.VIOLATED]
            checks = [c for c in checks if c.kind is not CheckKind.POSTCONDITION]
            if self._checks and not checks:
                return
            self._unreduced = self._new_checker(
                replace(self._finite, symmetry=None, view=None), checks, report
            )
        with run.without_effects():
            self._unreduced.explore(limit, sparingly=True)

    def finish(
        self, max_states: int | None, proofs: Mapping[Check, Proof], until_violated: bool = False
    ) -> None:
        """Explore as far as the answers require.  The proved checks are evaluated, too.

        max_states      None goes beyond ``MAX_STATES`` while nothing is violated and a check lacks a proof.
        until_violated  whether to stop soon after the first violation.
        """
        is_open_ended = max_states is None
        max_states = MAX_STATES if max_states is None else max_states
        if (checker := self.checker) is None:
            return
        if self._simulation is not None:
            checker.simulate(self._simulation, max_states)
            if not checker.coverage.states and checker.error is None:
                self._add_problem(INITIAL, "none was found")
            checker.recompute_sample()
            return
        covered = [check for check, proof in proofs.items() if not proof.gap]
        sparingly = all(check in covered or not checker.is_open(check) for check in self._checks)
        limit = min(max_states, _FIRST_STATES)
        # A proved property is dropped in large graphs, so its search for lassos must not be put off.
        prompt = _PROVED_LIVENESS_STATES if covered else _FIRST_STATES
        while True:
            self.explore(limit, sparingly, parallel=True, interim=prompt < limit < max_states)
            if until_violated and self.is_violated:
                return
            if limit == max_states or not checker.needs_states:
                break
            # Each stop ends the workers, and their caches are lost.
            limit = min(max_states, 4 * limit) if until_violated or covered else max_states
            if limit > _PROVED_LIVENESS_STATES:
                checker.stop_liveness(covered)
        if not sparingly:
            checker.walk(max_states // _STATES_PER_WALK_STEP)
            if is_open_ended:
                max_states = self._explore_to_the_end(checker)
        if checker.out_of_memory and covered and not checker.coverage.complete:
            self._note_early_end(checker.out_of_memory)
        elif sparingly and checker.needs_states and checker.coverage.states < max_states:
            self._note_early_end("its states are large or slow to compute, and no check needs more of them")
        self.explore_unreduced(min(max_states, _UNREDUCED_STATES))
        checker.recompute_sample()
        with checker.model.instance.run.without_effects():
            self._check_fairness(checker, max_states)

    def _explore_to_the_end(self, checker: ModelChecker) -> int:
        """Raise the limit as long as the search reaches it.  Returns the last limit."""
        limit = MAX_STATES
        while checker.needs_states and checker.coverage.states >= limit and not self.is_violated:
            limit = checker.coverage.states + MAX_STATES
            self.explore(limit, parallel=True, interim=True)
        return max(limit, checker.coverage.states + 1)

    def reach(self, max_states: int) -> None:
        """Like ``finish``, but end soon after each check has its witness."""
        checker, limit = self.checker, 0
        if self._simulation is not None:
            self.finish(max_states, {})
            return
        while (
            checker
            and checker.needs_states
            and any(map(checker.is_open, self._checks))
            and limit < max_states
        ):
            limit = min(max_states, 2 * limit + _FIRST_STATES)
            self.explore(limit, parallel=True)

    @property
    def files(self) -> DataFiles:
        """The data that the specification has read and written."""
        return DataFiles() if self._finite is None else self._finite.instance.run.files

    def _check_fairness(self, checker: ModelChecker, max_states: int) -> None:
        coverage = checker.coverage
        # Beyond a constraint or the bound, the graph may have no end.
        is_whole = coverage.complete and not coverage.constraints
        # The search ignores VIEW, which may hide an endless history.
        if is_whole and checker.model.view and is_fair_only_to_actions_of_next(checker.model.instance):
            return
        is_replaced = any(self.model.replaces_temporal(c.formula) for c in self._checks if c.formula)
        has_liveness = is_replaced or may_need_fairness((c.formula for c in self._checks), self._system)
        doubt = check_fairness(
            checker.model.instance,
            partial(checker.some_states, COMPARED_STATES),
            self._resources,
            max_states if is_whole else None,
            is_needed=is_whole or has_liveness,
            has_liveness=has_liveness,
        )
        if doubt is None:
            return
        if doubt.is_fatal:
            self._problems.setdefault(FAIRNESS, doubt.make_finding(coverage))
        else:
            self._warnings.append(doubt.make_warning())

    def _note_early_end(self, why: str) -> None:
        message = f"only {self.coverage.extent} of the model in {self.model.name} were explored"
        notes = (why, "an undefined expression in a later state would go unnoticed")
        self._warnings.append(Diagnostic("weak-check", message, severity="note", notes=notes))

    @property
    def is_violated(self) -> bool:
        """Whether a behaviour violates one of the checks, or has a fault."""
        return any(self.finding(check).status is Status.VIOLATED for check in (*self._checks, *_FAULTS))

    def finding(self, check: Check) -> Finding:
        """What is known of a check so far."""
        known = self._hidden.get(check) or self._problems.get(check)
        if known is not None:
            return known
        return self._unexplored if self.checker is None else self.checker.finding(check)

    def problems(self) -> dict[Check, Finding]:
        """The findings that no check asks for: about the model, its ASSUMEs, behaviours and faults."""
        found = dict(self._problems)
        for check in (c for c in _FAULTS if c not in self._checks and self.checker is not None):
            finding = self.finding(check)
            if finding.status is Status.VIOLATED or finding.violation is not None:
                found[check] = finding
        error = None if self.checker is None else self.checker.error
        if error is not None and not self._checks and not self.is_violated:
            found.setdefault(
                MODEL, Finding(Status.NOT_CHECKED, self.coverage, None, error.reason, error.place)
            )
        return found


def _reads_run(symbol: Symbol) -> bool:
    """Whether the operator's value changes during a run, although it is a constant in TLA+."""
    row = override_of(symbol)
    return row is not None and row.placeholder and row.effect is Effect.RUN
