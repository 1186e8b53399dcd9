"""Try plans for the cells of one graph, and record the results there.  ``table/loop.py`` chooses them."""

from collections.abc import Callable, Iterator, Mapping
from typing import Final

from tlaverify.induction.engine.effort import ALL_PASSES, FIRST_PASSES, Effort
from tlaverify.induction.engine.turns import note_progress
from tlaverify.induction.graph.attempts import MOST_PASSES
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellFailure, CellKey, CellPlan, CellProof
from tlaverify.induction.graph.facts.operators import OPERATORS
from tlaverify.induction.graph.minimise import find_needed_assumptions, narrow_effort
from tlaverify.induction.graph.prover import UNREADABLE, CellProver
from tlaverify.induction.graph.trials import explain_failure, is_cut_short
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, is_builtin
from tlaverify.solvers.schedule.result import Result

type Plans = Mapping[CellKey, CellPlan]


class PlanTrials:
    """In each round, several cells share a text and the workers.

    checks_facts  whether a cell counts only if the auxiliary theorems that it cites are proved.  Otherwise
                  that is left to the check of the finished module.
    """

    def __init__(self, prover: CellProver, builder: CellBuilder, checks_facts: bool) -> None:
        self._prover: Final = prover
        self._builder: Final = builder
        self._graph: Final = builder.graph
        self._checks_facts: Final = checks_facts
        self._obligations: Final[dict[tuple[CellKey, CellProof], list[Obligation] | str]] = {}
        """For a step that cannot be read, the reason."""
        self._assumed: Final[dict[Term, set[str]]] = {}
        """The assumptions from the TLC model that proved cells cite, each with their conjuncts."""
        for key in self._graph.proved:
            self._note_assumptions(key)

    def try_plans(
        self, plans: Mapping[CellKey, Iterator[CellPlan]], upcoming: Callable[[], Plans] = dict
    ) -> dict[CellKey, float]:
        """Try each cell's plans until one is proved.  The graph keeps no other.  Raises KeyboardInterrupt.

        upcoming  gives plans that will probably follow.  They are read along with a new text.

        Returns the nominal seconds of the solvers for each cell that has had a new attempt.
        """
        work: dict[CellKey, float] = {}
        keys = list(plans)
        while batch := {key: plan for key in keys if (plan := self._choose_plan(key, plans[key]))}:
            if new := self._select_unread(batch):
                ahead = {key: self._add_defaults(key, plan) for key, plan in upcoming().items()}
                self._read(self._select_unread(ahead) | new)
            results = self._check(batch)
            for key in batch:
                work[key] = work.get(key, 0.0) + (results[key].work if key in results else 0.0)
            keys = [key for key in batch if key not in results or not results[key].proved]
        return work

    def find_failure(self, key: CellKey, plan: CellPlan) -> CellFailure | None:
        """How the plan has failed; None if it has not been tried."""
        plan = self._add_defaults(key, plan)
        return self._prover.failures.get((self._builder.build_cell(key, plan), plan.effort))

    def accept(self, key: CellKey, plan: CellPlan) -> None:
        """Record a plan whose step is known to be proved."""
        self._builder.scope.adopt(plan.units)
        self._record_proof(key, plan)
        self._note_assumptions(key)

    def _add_defaults(self, key: CellKey, plan: CellPlan) -> CellPlan:
        assumptions = plan.assumptions if plan.draft else plan.assumptions | self._list_free_assumptions(key)
        return replace(plan, assumptions=assumptions, effort=plan.effort or FIRST_PASSES)

    def _choose_plan(self, key: CellKey, plans: Iterator[CellPlan]) -> CellPlan | None:
        """The cell's next attempt that has not failed before; None if none is left."""
        for plan in plans:
            complete = self._add_defaults(key, plan)
            if (failure := self.find_failure(key, plan)) is None:
                return complete
            self._record_failure(key, replace(failure, plan=complete))
        return None

    def _list_free_assumptions(self, key: CellKey) -> set[Term]:
        """Those that the proof has anyway.  ``Mode = "fast"`` stays in its row, which others may avoid."""
        return {f for f, users in self._assumed.items() if key.conjunct in users or not is_builtin(f, "=")}

    def _note_assumptions(self, key: CellKey) -> None:
        for formula in self._graph.plans[key].assumptions:
            self._assumed.setdefault(formula, set()).add(key.conjunct)

    def _select_unread(self, plans: Plans) -> dict[CellKey, CellPlan]:
        build = self._builder.build_cell
        return {key: plan for key, plan in plans.items() if (key, build(key, plan)) not in self._obligations}

    def _read(self, plans: Plans) -> None:
        """Find the obligations.  A text with an error is halved, so that one step cannot spoil the others."""
        obstacle = "it has no such step"
        try:
            found = self._prover.elaborate(self._builder, plans)
        except DiagnosticError as error:
            if len(plans) > 1:
                entries = list(plans.items())
                middle = len(entries) // 2
                self._read(dict(entries[:middle]))
                self._read(dict(entries[middle:]))
                return
            found = {}
            obstacle = error.diagnostics[0].message
        for key, plan in plans.items():
            step = self._builder.build_cell(key, plan)
            self._obligations[key, step] = found.get(key) or f"{UNREADABLE}: {obstacle}"

    def _check(self, batch: Plans) -> dict[CellKey, Result]:
        """The results of the cells that could go to the solvers."""
        by_effort: dict[Effort, dict[CellKey, list[Obligation]]] = {}
        for key, plan in batch.items():
            assert plan.effort is not None
            found = self._find_obligations(key, plan)
            if isinstance(found, str):
                self._record_failure(key, CellFailure(plan, found))
            else:
                by_effort.setdefault(plan.effort, {})[key] = found
        suggested = {key: self._graph.plans.get(key, CellPlan()) for key in batch}
        results: dict[CellKey, Result] = {}
        for effort, cells in by_effort.items():
            for key, result in self._decide(cells, effort):
                results[key] = result
                if result.proved:
                    self._record_proof(key, batch[key])
                    continue
                failure = CellFailure(batch[key], explain_failure(result), is_cut_short(result), result.work)
                self._record_failure(key, failure)
                self._prover.failures[self._builder.build_cell(key, batch[key]), effort] = failure
        for key in batch:
            if key in results and results[key].proved:
                self._learn_from_proof(key, suggested[key], results[key])
        return results

    def _find_obligations(self, key: CellKey, plan: CellPlan) -> list[Obligation] | str:
        """Those of the step, or why it cannot go to the solvers."""
        step = self._builder.build_cell(key, plan)
        found = self._obligations[key, step]
        if self._checks_facts and not isinstance(found, str):
            for fact in step.citations.facts:
                if not self._prover.prove_fact(self._builder, fact):
                    return f"the auxiliary theorem {fact} is not proved"
        return found

    def _decide(
        self, cells: Mapping[CellKey, list[Obligation]], effort: Effort
    ) -> Iterator[tuple[CellKey, Result]]:
        """Yield for each cell its first unproved result, or else its last one."""
        trials = self._prover.trials
        while cells:
            keys = list(cells)
            remaining = {}
            firsts = [cells[key][0] for key in keys]  # after a failure, a cell's others are not needed
            for index, result in trials.checker.stream_results(firsts, trials.choose_options(effort)):
                key = keys[index]
                if result.proved and cells[key][1:]:
                    remaining[key] = cells[key][1:]
                else:
                    yield key, result
            cells = {key: remaining[key] for key in keys if key in remaining}

    def _record_failure(self, key: CellKey, failure: CellFailure) -> None:
        """A search for a proof begins with the plan of the last failure, so a draft does not replace that."""
        graph = self._graph
        is_open = key in graph.plans and key not in graph.proved
        if is_open and not (failure.plan.draft and key in graph.failures):
            graph.failures[key] = failure

    def _record_proof(self, key: CellKey, plan: CellPlan) -> None:
        self._graph.plans[key] = plan
        self._graph.proved.add(key)
        self._graph.failures.pop(key, None)

    def _learn_from_proof(self, key: CellKey, suggested: CellPlan, result: Result) -> None:
        """Keep only the needed ones of the added assumptions, and remember the plan."""
        prover = self._prover
        plan = self._graph.plans[key]
        added = plan.assumptions - suggested.assumptions - self._list_free_assumptions(key)
        obligations = self._obligations[key, self._builder.build_cell(key, plan)]
        if added and isinstance(obligations, list) and len(obligations) == 1 and not plan.draft:
            assert plan.effort is not None
            effort = MOST_PASSES if plan.effort == ALL_PASSES else plan.effort
            in_order = [formula for formula in self._builder.scope.optional if formula in added]
            likely = {f for plans in prover.successes.values() for other in plans for f in other.assumptions}
            narrow = narrow_effort(effort, result)
            needed = find_needed_assumptions(obligations[0], in_order, narrow, prover.trials, likely)
            if needless := added.difference(needed):
                plan = replace(plan, assumptions=plan.assumptions - needless, effort=effort)
                self._graph.plans[key] = plan
        self._note_assumptions(key)
        if self._builder.is_step_goal(key):  # a refinement has many premises, and only one verdict
            note_progress()
        if key.column > INIT and OPERATORS in plan.facts:
            prover.with_operators[key.column] = plan
        if plan.is_portable:
            prover.successes.setdefault(key, []).append(plan)
