"""Prove the cells of a graph.  All commands and all sources of lemmas get their proofs from here.

A table brings the plans to try.  A cell of a search first tries its suggested plan, then adds the assumptions
from the TLC model and its premises about the next state, and then tries those of ``attempts.py``.
A row that is too hard as a whole is split into a cell for each action.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from typing import Final

from msgspec import Struct, field

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.prove import Prover
from tlaverify.explain.counterexample.finite_search import Counterexample, find_counterexample
from tlaverify.explain.refute import QUICK
from tlaverify.induction.engine.effort import ALL_PASSES, ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.induction.engine.turns import note_progress
from tlaverify.induction.graph.attempts import (
    LONGER,
    MOST_PASSES,
    Depth,
    OpenCell,
    StructuredWriter,
    add_assumptions,
    choose_first_effort,
    vary_plan,
)
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellFailure, CellKey, CellPlan, CellProof
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.graph.facts.operators import OPERATORS, OperatorTheorems
from tlaverify.induction.graph.minimise import find_needed_assumptions, narrow_effort
from tlaverify.induction.graph.trials import CellTrials, explain_failure, is_cut_short, list_obligations
from tlaverify.induction.graph.writer import find_cell_id, write_fact, write_trial
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction, is_builtin
from tlaverify.solvers.schedule.result import Result

UNREADABLE: Final = "the text of the proof cannot be read"
"""The beginning of the reason if a generated module has an error."""
MAX_OPEN_STEPS: Final = 4
"""A search takes seconds for each step, and more open steps than this suggest that a lemma is missing."""
_READ_AHEAD: Final = 12
"""Reading a module has a fixed cost, but the cells after a failure are read in vain."""
_WITH_SORTS: Final = Effort("", 0.2, ("sorted",))
"""Where triggers loop, this pass mostly needs milliseconds.  For a false guess, it would take seconds."""
_SLOW_FAILURE: Final = 0.7
"""A row encodes all actions before it fails.  After so many nominal seconds for that, rows begin split."""

type StepSearch = Callable[[Snapshot, Sequence[str], Prover], dict[str, Draft] | None]
"""Finds proofs for the steps of a module that have these ids; None if one is not found."""


class CellProver(Struct, dict=True):
    """What the attempts at the cells of one system have shown.  A name must always mean the same formula.

    successes  the plans that have proved each cell.  One serves every graph that has its premises.
    failures   the attempts that need not be repeated.
    blame      how often each cell has ended a proof.  The same few actions fail for most conjuncts.
    structured  writes the structured proofs of a search.
    with_operators  for an action, the last plan that has needed their facts.  Other rows need the same.
    has_slow_rows  whether a whole row has been slow to fail.
    """

    trials: CellTrials
    structured: StructuredWriter | None = None
    successes: dict[CellKey, list[CellPlan]] = field(default_factory=dict)
    failures: dict[tuple[CellProof, Effort | None], CellFailure] = field(default_factory=dict)
    blame: Counter[CellKey] = field(default_factory=Counter)
    with_operators: dict[int, CellPlan] = field(default_factory=dict)
    has_slow_rows: bool = False
    _facts: dict[ModuleUnit, bool] = field(default_factory=dict)
    _searched: set[CellProof] = field(default_factory=set)

    @cached_property
    def operators(self) -> OperatorTheorems:
        return OperatorTheorems(self.trials)

    def prove_cells(
        self,
        builder: CellBuilder,
        depth: Depth,
        keys: Iterable[CellKey] | None = None,
        *,
        exhaustive: bool = False,
        locate: bool = False,
    ) -> CellKey | None:
        """Prove cells of the builder's graph, and record the results there.  Returns a failed cell, if any.

        keys        by default, all open cells.
        exhaustive  whether to go on after a failure.  Only then are the cited auxiliary theorems checked;
                    otherwise that is left to the check of the finished module.
        locate      whether to split each row that fails, so that the failed cell names an action.

        Raises KeyboardInterrupt.  The graph then has the results so far.
        """
        keys = builder.graph.list_open_cells() if keys is None else keys
        return _Rounds(self, builder, depth, exhaustive, locate).run(keys)

    def try_plans(self, builder: CellBuilder, plans: Mapping[CellKey, Iterator[CellPlan]]) -> None:
        """Try each cell's plans until one is proved.  The graph keeps no other.  Raises KeyboardInterrupt."""
        _Rounds(self, builder, Depth.GLANCE, exhaustive=True, locate=False).try_plans(plans)

    def find_failure(self, builder: CellBuilder, key: CellKey, plan: CellPlan) -> CellFailure | None:
        return self.failures.get((builder.build_cell(key, plan), plan.effort))

    def elaborate(
        self, builder: CellBuilder, plans: Mapping[CellKey, CellPlan]
    ) -> dict[CellKey, list[Obligation]]:
        """The obligations of the cells with these plans.  Raises DiagnosticError."""
        return self.trials.elaborate_cells(builder.graph, builder.outline, _build_cells(builder, plans))

    def refute_cell(self, builder: CellBuilder, key: CellKey) -> Counterexample | None:
        """A counterexample with small constants, the least beside a recursion.  Each cell is tried once."""
        plan = replace(builder.graph.plans[key], assumptions=frozenset(builder.scope.optional), draft=None)
        if (cell := builder.build_cell(key, plan)) in self._searched:
            return None
        self._searched.add(cell)
        own = builder.graph.system.own
        used = symbols_in(conjunction(builder.list_terms(key, plan)), own)
        is_slow = any(own[s].recursive for s in used if s in own)  # each scope then takes half a second
        with suppress(DiagnosticError):
            for obligation in self.elaborate(builder, {key: plan})[key][:1]:
                return find_counterexample(obligation, QUICK[:1] if is_slow else QUICK, is_wide=not is_slow)
        return None

    def search_plans(self, builder: CellBuilder, key: CellKey, prove_steps: StepSearch) -> Iterator[CellPlan]:
        """Let a search find a proof for a cell that has failed.  It sees no other cell, so it cites none."""
        graph, scope = builder.graph, builder.scope
        step = find_cell_id(builder.outline, builder.find_lemma(key), key)
        plan = replace(graph.failures[key].plan, assumptions=frozenset(scope.optional))
        module = write_trial(graph, builder.outline, _build_cells(builder, {key: plan}))
        snapshot = self.trials.read(module.text())
        own = [obligation for obligation in list_obligations(snapshot) if obligation.step == step]
        search = partial(prove_steps, snapshot, [step], self.trials.prover)
        found = self.trials.checker.search_unless_failed("proof search", own[-1], search) if own else None
        if not found:
            return
        cited = CellProof(key.conjunct, proof=found[step]).citations.facts
        builder.outline.libraries.update({fact: module.extends for fact in cited if fact not in scope.taken})
        assumptions = frozenset(formula for formula, name in scope.optional.items() if name in cited)
        yield replace(plan, assumptions=assumptions, draft=found[step], effort=ALL_PASSES)

    def prove_conjectures(self, builder: CellBuilder, families: Mapping[Term, Mapping[str, Term]]) -> None:
        """Give the graph those of the conjectures about families of sets that are proved."""
        graph, scope = builder.graph, builder.scope
        for family, conjectures in families.items():
            facts = {}
            for preferred, fact in conjectures.items():
                name = scope.add_family_fact(preferred, fact)
                if self.prove_fact(builder, name):
                    facts[preferred], obligation = fact, self._read_fact(builder, name)[-1]
                    effort = narrow_effort(ALL_PASSES_BRIEFLY, *self.trials.check([obligation], ALL_PASSES))
                    needed = find_needed_assumptions(obligation, scope.optional, effort, self.trials)
                    graph.premises_of_facts.setdefault(fact, needed)
            if facts:
                graph.families.setdefault(family, facts)

    def prove_fact(self, builder: CellBuilder, name: str) -> bool:
        """False if the name is an auxiliary theorem that is unproved, or that rests on an unproved one."""
        unit = builder.outline.above.get(name) or builder.outline.assumptions.get(name)
        if unit is None or unit.keyword == "ASSUME":
            return True
        if unit not in self._facts:
            results = self.trials.check(self._read_fact(builder, name), ALL_PASSES)
            self._facts[unit] = bool(results) and all(result.proved for result in results)
        return self._facts[unit]

    def _read_fact(self, builder: CellBuilder, name: str) -> list[Obligation]:
        return self.trials.read_obligations(write_fact(builder.graph, builder.outline, name))


def _build_cells(
    builder: CellBuilder, plans: Mapping[CellKey, CellPlan]
) -> dict[str, dict[CellKey, CellProof]]:
    lemmas: dict[str, dict[CellKey, CellProof]] = {}
    for key, plan in plans.items():
        lemmas.setdefault(builder.find_lemma(key), {})[key] = builder.build_cell(key, plan)
    return lemmas


class _Rounds:
    """One call of ``prove_cells``.  In each round, several cells share a text and the workers."""

    def __init__(
        self, prover: CellProver, builder: CellBuilder, depth: Depth, exhaustive: bool, locate: bool
    ) -> None:
        self._prover, self._builder, self._graph = prover, builder, builder.graph
        self._depth, self._exhaustive, self._locate = depth, exhaustive, locate
        self._attempts: Final[dict[CellKey, Iterator[CellPlan]]] = {}
        self._obligations: Final[dict[tuple[CellKey, CellProof], list[Obligation]]] = {}
        self._syntax_error = "it has no such step"
        self._assumed: Final[dict[Term, set[str]]] = {}
        """The assumptions from the TLC model that proved cells cite, each with their conjuncts."""
        for key in self._graph.proved:
            self._note_assumptions(key)

    def run(self, keys: Iterable[CellKey]) -> CellKey | None:
        queue = [cell for key in keys for cell in self._begin(key)]
        failed: list[CellKey] = []
        streak = 0
        while queue:
            # A proof that fails usually fails early, so the batches grow with the successes.
            size = len(queue) if self._exhaustive else max(1, streak // 2)
            batch: dict[CellKey, CellPlan] = {}
            while queue and len(batch) < size:
                key = queue.pop(0)
                if plan := self._choose_plan(key):
                    batch[key] = plan
                elif self._should_split(key, has_failed=True):
                    queue[:0] = self._split(key)
                elif self._exhaustive:
                    failed.append(key)
                else:
                    self._prover.blame[key] += 1
                    return key
            self._elaborate(batch, upcoming=queue)
            self._check(batch)
            again = [key for key in batch if key not in self._graph.proved]
            queue[:0] = again
            streak = 0 if again else streak + len(batch)
        return next(iter(failed), None)

    def try_plans(self, plans: Mapping[CellKey, Iterator[CellPlan]]) -> None:
        self._attempts.update({key: map(partial(self._add_defaults, key), own) for key, own in plans.items()})
        keys = list(plans)
        while batch := {key: plan for key in keys if (plan := self._choose_plan(key))}:
            self._elaborate(batch, upcoming=())
            self._check(batch)
            keys = [key for key in batch if key not in self._graph.proved]

    def _add_defaults(self, key: CellKey, plan: CellPlan) -> CellPlan:
        assumptions = plan.assumptions if plan.draft else plan.assumptions | self._list_free_assumptions(key)
        return replace(plan, assumptions=assumptions, effort=plan.effort or FIRST_PASSES)

    def _begin(self, key: CellKey) -> list[CellKey]:
        """The cells to attempt for a key: none if an earlier proof fits, and several if the row is hard."""
        graph, prover = self._graph, self._prover
        if key in graph.proved:
            return []
        if plan := self._recall(key, graph.plans[key]):
            self._record_proof(key, plan)
            self._note_assumptions(key)
            return []
        if not self._builder.can_split(key):
            return [key]
        cases = self._list_cases(key)
        is_hard = self._locate and (prover.has_slow_rows or any(prover.blame[case] for case in cases))
        if is_hard or all(self._recall(case, graph.plans[key]) for case in cases):
            return self._split(key)
        return [key]

    def _recall(self, key: CellKey, suggested: CellPlan) -> CellPlan | None:
        for plan in self._prover.successes.get(key, ()):
            # Other premises in the next state might close a cycle.
            is_acyclic = set(plan.primed) <= set(suggested.primed)
            has_premises = is_acyclic and set(plan.premises) <= self._graph.rows.keys()
            has_facts = bool(self._graph.families) or not plan.quorums
            if has_premises and has_facts and plan.implied == suggested.implied:
                return plan
        return None

    def _should_split(self, key: CellKey, has_failed: bool = False) -> bool:
        """A cell for one action is often fifty times faster than its row.  A refuted row stays refuted.

        has_failed  whether the row has had all its attempts.
        """
        is_useful = self._locate or self._graph.failures[key].is_cut_short
        # A row gets no structured proof, and a large one no attempts for sizes and operators either.
        is_useful |= self._builder.sizes.matter and (has_failed or is_large(self._graph.system))
        return is_useful and self._depth > Depth.GLANCE and self._builder.can_split(key)

    def _list_cases(self, row: CellKey) -> list[CellKey]:
        return [row._replace(column=column) for column in range(1, self._graph.stuttering_column)]

    def _split(self, row: CellKey) -> list[CellKey]:
        """Replace a row by its cases.  Returns the open ones, the likeliest failure first."""
        cases, blame = self._list_cases(row), self._prover.blame
        self._graph.plans.update(dict.fromkeys(cases, self._graph.plans.pop(row)))
        if failure := self._graph.failures.pop(row, None):
            self._prover.has_slow_rows |= failure.work > _SLOW_FAILURE
        by_action = Counter(key.column for key in blame.elements())
        cases.sort(key=lambda key: (-blame[key], -by_action[key.column]))
        return [key for case in cases for key in self._begin(case)]

    def _choose_plan(self, key: CellKey) -> CellPlan | None:
        """The cell's next attempt that has not failed before; None if none is left."""
        for plan in self._attempts.setdefault(key, self._list_attempts(key)):
            if (failure := self._prover.find_failure(self._builder, key, plan)) is None:
                return plan
            self._record_failure(key, replace(failure, plan=plan))
        return None

    def _list_attempts(self, key: CellKey) -> Iterator[CellPlan]:
        """The generator is resumed only after its last attempt has failed."""
        builder, failures = self._builder, self._graph.failures
        plan = self._complete_plan(key)
        yield plan
        if failures[key].is_cut_short and builder.is_relational and self._depth >= Depth.BRIEF:
            yield add_assumptions(builder, key, replace(plan, effort=_WITH_SORTS))
        if plan.draft or (failures[key].is_cut_short and self._should_split(key)):
            return
        if self._depth >= Depth.BRIEF and (earlier := self._prover.with_operators.get(key.column)):
            yield replace(plan, facts=earlier.facts, effort=earlier.effort)
        plan = replace(plan, primed=self._graph.plans[key].primed, effort=choose_first_effort(builder, key))
        plan = add_assumptions(builder, key, plan)
        # With more facts and the same resources, it would mostly be cut short again.
        is_longer = failures[key].is_cut_short and self._may_wait(key, plan, Depth.PATIENT)
        yield replace(plan, effort=LONGER) if is_longer else plan
        if not self._should_split(key):
            cell = OpenCell(builder, key, plan, failures[key].is_cut_short, self._prover.structured)
            yield from vary_plan(cell, self._depth)

    def _complete_plan(self, key: CellKey) -> CellPlan:
        """The first attempt for a suggested plan.  It has what other cells have needed."""
        plan = self._graph.plans[key]
        if plan.effort is not None:
            return plan
        assumptions = plan.assumptions | self._list_free_assumptions(key)
        is_longer = self._may_wait(key, plan, Depth.THOROUGH)  # the cell is probably true
        effort = LONGER if is_longer else choose_first_effort(self._builder, key)
        # Few actions need the types of the next state, which are a large part of the query.
        primed = plan.primed if plan.implied or self._builder.is_step_goal(key) else ()
        return replace(plan, primed=primed, assumptions=assumptions, effort=effort)

    def _may_wait(self, key: CellKey, plan: CellPlan, depth: Depth) -> bool:
        """Whether more resources are the remedy.  Rows are split; quorums and sizes need other passes."""
        builder = self._builder
        return self._depth >= depth and not (builder.can_split(key) or plan.quorums or builder.sizes.matter)

    def _list_free_assumptions(self, key: CellKey) -> set[Term]:
        """Those that the proof has anyway.  ``Mode = "fast"`` stays in its row, which others may avoid."""
        return {f for f, users in self._assumed.items() if key.conjunct in users or not is_builtin(f, "=")}

    def _note_assumptions(self, key: CellKey) -> None:
        for formula in self._graph.plans[key].assumptions:
            self._assumed.setdefault(formula, set()).add(key.conjunct)

    def _elaborate(self, batch: Mapping[CellKey, CellPlan], upcoming: Sequence[CellKey]) -> None:
        """Find the obligations of the batch.  A new text also has some upcoming first attempts."""
        builder = self._builder

        def is_new(key: CellKey, plan: CellPlan) -> bool:
            return (key, builder.build_cell(key, plan)) not in self._obligations

        if not any(is_new(key, plan) for key, plan in batch.items()):
            return
        ahead = {key: self._complete_plan(key) for key in upcoming[:_READ_AHEAD] if key not in self._attempts}
        plans = {key: plan for key, plan in {**batch, **ahead}.items() if is_new(key, plan)}
        try:
            found = self._prover.elaborate(builder, plans)
        except DiagnosticError as error:
            self._syntax_error, found, plans = error.diagnostics[0].message, {}, dict(batch)
        for key, plan in plans.items():
            self._obligations.setdefault((key, builder.build_cell(key, plan)), found.get(key, []))

    def _check(self, batch: Mapping[CellKey, CellPlan]) -> None:
        by_effort: dict[Effort, dict[CellKey, list[Obligation]]] = {}
        for key, plan in batch.items():
            cell = self._builder.build_cell(key, plan)
            assert plan.effort is not None
            if obstacle := self._find_obstacle(key, cell):
                self._record_failure(key, CellFailure(plan, obstacle))
            else:
                by_effort.setdefault(plan.effort, {})[key] = self._obligations[key, cell]
        suggested = {key: self._graph.plans.get(key, CellPlan()) for key in batch}
        proofs: dict[CellKey, Result] = {}
        for effort, cells in by_effort.items():
            for key, result in self._decide(cells, effort):
                if result.proved:
                    proofs[key] = result
                    self._record_proof(key, batch[key])
                    continue
                failure = CellFailure(batch[key], explain_failure(result), is_cut_short(result), result.work)
                self._record_failure(key, failure)
                self._prover.failures[self._builder.build_cell(key, batch[key]), effort] = failure
        for key in batch:
            if key in proofs:
                self._learn_from_proof(key, suggested[key], proofs[key])

    def _find_obstacle(self, key: CellKey, cell: CellProof) -> str:
        """Why the cell cannot go to the solvers; empty if it can."""
        if not self._obligations[key, cell]:
            return f"{UNREADABLE}: {self._syntax_error}"
        if self._exhaustive:
            for fact in cell.citations.facts:
                if not self._prover.prove_fact(self._builder, fact):
                    return f"the auxiliary theorem {fact} is not proved"
        return ""

    def _decide(
        self, cells: Mapping[CellKey, list[Obligation]], effort: Effort
    ) -> Iterator[tuple[CellKey, Result]]:
        """Yield for each cell its first unproved result, or else its last one."""
        trials = self._prover.trials
        while cells:
            keys, remaining = list(cells), {}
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
        if key in self._graph.plans and not (failure.plan.draft and key in self._graph.failures):
            self._graph.failures[key] = failure

    def _record_proof(self, key: CellKey, plan: CellPlan) -> None:
        self._graph.plans[key] = plan
        self._graph.proved.add(key)
        self._graph.failures.pop(key, None)

    def _learn_from_proof(self, key: CellKey, suggested: CellPlan, result: Result) -> None:
        """Keep only the needed ones of the added assumptions, and remember the plan."""
        plan, prover = self._graph.plans[key], self._prover
        added = plan.assumptions - suggested.assumptions - self._list_free_assumptions(key)
        first, *others = self._obligations[key, self._builder.build_cell(key, plan)]
        if added and not others and not plan.draft:
            assert plan.effort is not None
            effort = MOST_PASSES if plan.effort == ALL_PASSES else plan.effort
            in_order = [formula for formula in self._builder.scope.optional if formula in added]
            likely = {f for plans in prover.successes.values() for other in plans for f in other.assumptions}
            narrow = narrow_effort(effort, result)
            needed = find_needed_assumptions(first, in_order, narrow, prover.trials, likely)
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
