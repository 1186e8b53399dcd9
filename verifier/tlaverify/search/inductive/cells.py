"""Decide the cells of a table. Each cell tries ever more costly plans, and all cells advance in rounds.

A large table begins with the plain proof: one query for each column.  Only the columns that fail are split.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import islice
from typing import Final, TypeAlias

from tlaverify.explain.refute import Refutation
from tlaverify.kernel.term import Term
from tlaverify.search.engine.effort import ALL_PASSES, ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.search.graph.facts.finite_sets import FIRST_FACTS
from tlaverify.search.graph.facts.helpers import Helpers, unexpanded
from tlaverify.search.graph.facts.library_facts import triggered_facts
from tlaverify.search.inductive.conjuncts import CandidateInvariant
from tlaverify.search.inductive.counterexamples import CounterexampleSearch, Refinement, Scopes
from tlaverify.search.inductive.proof import WHOLE, CellKey, CellPlan, columns_of, plan_of
from tlaverify.search.inductive.table_proof import EFFORTS, LONGER_FIRST_PASSES, ElaboratedProof, TableProof
from tlaverify.search.infer.problem.counting import counted_sets, without_counting
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.choose_facts import is_about_sizes, other_facts, with_first_facts
from tlaverify.search.invariance.certify.plan import StepKey, StepPlan

_FEW_CELLS: Final = 36
"""So many cells take less than a second.  Each shows which conjuncts it needs, and survives more edits."""
_FIRST_COLUMNS: Final = 2
"""The size of the first batch: Init, and one action that shows which helpers to leave unexpanded."""
_MAX_PROOF_SEARCHES: Final = 4
"""``verify prove`` searches for proofs only if no more cells than this are unknown."""


@dataclass(frozen=True, slots=True)
class _Attempt:
    plan: CellPlan
    effort: Effort = FIRST_PASSES


_Attempts: TypeAlias = Iterator[_Attempt]
"""The attempts at one cell. It is resumed only if the last attempt has failed."""


def _without_repetitions(attempts: _Attempts) -> _Attempts:
    seen: set[_Attempt] = set()
    for attempt in attempts:
        if attempt not in seen:
            seen.add(attempt)
            yield attempt


class CellSolver:
    """Fills one table. The attributes are valid at any time, also after Ctrl-C.

    types    finds a type invariant that the candidate lacks, if any. Counterexamples prefer to satisfy it.
    plans    the last plan of each cell.
    whole    the plans of the columns that are proved in one step.
    proved   the cells whose plans are proved.
    refuted  the cells with counterexamples.
    reasons  for the other cells, why the last attempt has failed.
    """

    def __init__(
        self,
        problem: Problem,
        candidate: CandidateInvariant,
        proof: TableProof,
        search: CounterexampleSearch,
        types: Callable[[], Sequence[Term]],
    ) -> None:
        self._problem, self._candidate, self._proof = problem, candidate, proof
        self._search, self._types = search, types
        self._conjuncts: Final = {c.name: c for c in candidate.conjuncts}
        self._columns: Final = columns_of(problem.system)
        keys = (CellKey(name, column) for name in self._conjuncts for column in range(len(self._columns)))
        self._first_facts: Final[dict[tuple[str, ...], tuple[str, ...]]] = {}
        self._lack_types: Final[set[CellKey]] = set()
        self.plans: Final = {key: self._plan(key, self._premises(key, ())) for key in keys}
        self.whole: Final[dict[CellKey, CellPlan]] = {}
        self._is_large: Final = len(self.plans) > _FEW_CELLS
        self.proved: Final[set[CellKey]] = set()
        self.refuted: Final[dict[CellKey, Refutation]] = {}
        self.reasons: Final[dict[CellKey, str]] = {}

    def solve(self, remembered: Mapping[CellKey, CellPlan]) -> None:
        """Decide all cells, beginning with the plans of an earlier run. Raises KeyboardInterrupt."""
        for key in self.plans.keys() & remembered.keys():
            self.plans[key] = replace(remembered[key], premises=self._premises(key, remembered[key].premises))
        is_selective = False
        if self._is_large:
            self._prove_plainly(remembered)
            if not (is_selective := self._conjuncts_mislead()):
                self._prove_from_all_conjuncts()
        else:
            self._proof.drop_unproved_conjectures(self.plans)
        self._rounds({key: self._quick_attempts(key) for key in self._open()})
        if is_selective:
            self._prove_from_all_conjuncts()
        self._rounds({key: self._long_attempts(key) for key in self._open()})
        if len(unknown := self._open()) <= _MAX_PROOF_SEARCHES and not (self.refuted or self._lack_types):
            for key in unknown:  # a proof can cite only earlier cells
                self._rounds({key: self._searched_attempts(key)})

    @property
    def proof_plans(self) -> dict[CellKey, CellPlan]:
        """The plans from which the proof is built."""
        return self.plans | self.whole

    def _prove_plainly(self, remembered: Mapping[CellKey, CellPlan]) -> None:
        """Prove whole columns, and the cells whose premises an earlier run has selected."""
        # A column that needed selected premises last time would fail again as a whole.
        most = len({key.conjunct for key in remembered})
        selective = [
            key for key in self.plans if key in remembered and 0 < len(remembered[key].premises) < most
        ]
        self._prove_columns(skipped={key.column for key in selective})
        self._rounds({key: islice(self._quick_attempts(key), 1) for key in selective})

    def _conjuncts_mislead(self) -> bool:
        """Whether an action preserves the types quickly only if the other conjuncts are not assumed.

        Their quantifiers then slow down every cell, and it pays to select premises from the start.
        """
        cells = [key for key in self.plans if key.column and key.conjunct in self._candidate.types]
        own = {key: self.plans[key] for key in self._open() if key in cells}
        self._rounds({key: islice(self._plain_attempts(key), 1) for key in own})
        self._rounds({key: iter([_Attempt(plan)]) for key, plan in own.items()})
        return any(
            key in self.proved and len(self.plans[key].premises) < len(self._conjuncts) for key in cells
        )

    def _prove_from_all_conjuncts(self) -> None:
        """Decide what needs no circuit.  The open cells get their plans back."""
        before = dict(self.plans)
        # Induction about ``Cardinality(S) <= 1`` is slow, and another conjunct usually implies it.
        definitions = self._problem.system.definitions
        counting = {c.name for c in self._candidate.conjuncts if without_counting(c.formula, definitions)}
        postponed = {key for key in self.plans if key.column and key.conjunct in counting}
        self._rounds({key: self._plain_attempts(key) for key in self._open() if key not in postponed})
        self._rounds({key: self._implied_attempts(key) for key in self._open() if key.column})
        self._rounds({key: self._plain_attempts(key) for key in self._open() if key in postponed})
        self.plans.update({key: before[key] for key in self._open()})

    def _prove_columns(self, skipped: set[int]) -> None:
        """Prove each column in one step that assumes and proves all conjuncts."""
        every = tuple(self._conjuncts)
        # Theorems about sizes slow down every query, so only the single cells that need them cite them.
        plan = CellPlan(every, StepPlan((), optional=bool(self._problem.from_model)))
        keys = [CellKey(WHOLE, column) for column in range(len(self._columns))]
        todo = [key for key in keys if key.column not in skipped]
        self._proof.drop_unproved_conjectures(dict.fromkeys(keys, plan))
        variants = [*dict.fromkeys((plan, *self._without_helpers(plan)))]

        @cache
        def elaborate(variant: CellPlan) -> ElaboratedProof:
            return self._proof.elaborate(dict.fromkeys(keys, variant))

        # What one action needs, others often need too.  So the batches grow, and the last success goes first.
        size = _FIRST_COLUMNS
        while todo:
            batch, todo, size = todo[:size], todo[size:], size + 1
            for variant in tuple(variants):
                failed = self._try_columns(elaborate(variant), batch, variant)
                if len(failed) < len(batch):
                    variants.insert(0, variants.pop(variants.index(variant)))
                if not (batch := failed):
                    break

    def _try_columns(self, proof: ElaboratedProof, keys: list[CellKey], plan: CellPlan) -> list[CellKey]:
        """Record the columns that the plan proves, and return the others."""
        for key, reason in self._proof.check(proof, keys, FIRST_PASSES):
            if not reason:
                self.whole[key] = plan
                for cell in (CellKey(name, key.column) for name in self._conjuncts):
                    self.plans[cell] = replace(plan, premises=self._premises(cell, plan.premises))
                    self.proved.add(cell)
        return [key for key in keys if key not in self.whole]

    def _without_helpers(self, plan: CellPlan) -> Iterator[CellPlan]:
        """The plan with the computed sets left unexpanded, and then also the large helpers."""
        if unexpanded(self._problem.system, (), Helpers.SETS_HIDDEN):
            yield replace(plan, step=replace(plan.step, helpers=Helpers.SETS_HIDDEN))
        if self._has_large_helpers:
            yield replace(plan, step=replace(plan.step, helpers=Helpers.HIDDEN))

    @property
    def _has_large_helpers(self) -> bool:
        return bool(plan_of(self._problem, self._candidate.conjuncts).large_helpers)

    def _plain_attempts(self, key: CellKey) -> _Attempts:
        """Attempts that assume all conjuncts.  They take less time than a circuit that selects premises."""
        own = self._plan(key, (), bool(self._problem.from_model))
        plain = replace(own, premises=self._premises(key, tuple(self._conjuncts)))
        yield from map(_Attempt, (plain, *self._without_helpers(plain)))
        yield from map(_Attempt, self._with_library_facts(key, plain))
        yield _Attempt(plain, LONGER_FIRST_PASSES)
        yield _Attempt(plain, ALL_PASSES_BRIEFLY)
        if self._has_large_helpers:
            yield _Attempt(replace(plain, step=replace(plain.step, helpers=Helpers.EXPANDED)))

    def _implied_attempts(self, key: CellKey) -> _Attempts:
        """Derive the conjunct from those whose rows are proved.  So no two rows rest on each other."""
        unproved = {cell.conjunct for cell in self.plans if cell not in self.proved}
        finished = tuple(name for name in self._conjuncts if name not in unproved)
        step = StepPlan((), optional=bool(self._problem.from_model))
        plan = CellPlan(tuple(self._conjuncts), step, implied_by=finished)
        if finished:
            yield _Attempt(plan)
            if any(counted_sets(self._conjuncts[key.conjunct].formula, self._problem.system.definitions)):
                for facts in (("AtMostOneElement",), FIRST_FACTS):
                    yield _Attempt(replace(plan, step=replace(step, facts=facts)), ALL_PASSES_BRIEFLY)

    def _open(self) -> list[CellKey]:
        settled = {*self.proved, *self.refuted, *self._lack_types}
        return [key for key in self.plans if key not in settled]

    def _rounds(self, cells: Mapping[CellKey, _Attempts]) -> None:
        """Advance all cells by one attempt at a time, so that they share the text and the workers."""
        distinct = {key: _without_repetitions(attempts) for key, attempts in cells.items()}
        while attempts := {
            key: attempt
            for key, own in distinct.items()
            if key not in self.proved and (attempt := next(own, None)) is not None
        }:
            self.plans.update({key: attempt.plan for key, attempt in attempts.items()})
            proof = self._proof.elaborate(self.proof_plans)
            for effort in EFFORTS:
                keys = [key for key, attempt in attempts.items() if attempt.effort is effort]
                for key, reason in self._proof.check(proof, keys, effort) if keys else ():
                    if reason:
                        self.reasons[key] = reason
                    else:
                        self.proved.add(key)
                        self.plans[key] = replace(self.plans[key], hard=effort is not FIRST_PASSES)

    def _quick_attempts(self, key: CellKey) -> _Attempts:
        """Brief attempts, between searches for counterexamples that add the missing premises."""
        optional, premises = bool(self._problem.from_model), self.plans[key].premises
        yield _Attempt(self.plans[key], ALL_PASSES_BRIEFLY if self.plans[key].hard else FIRST_PASSES)
        for scopes in (Scopes.SMALLEST, Scopes.LARGER):
            if self._refutes(key, self._search.refine(key, premises, scopes, self._types())):
                return
            premises = self.plans[key].premises
            yield _Attempt(self._plan(key, premises))
            yield _Attempt(self._plan(key, premises, optional))
            yield _Attempt(self._plan(key, premises, optional), ALL_PASSES_BRIEFLY)
            if self._types() and self._fails_without_types(key, premises):
                return
        yield from map(_Attempt, self._other_citations(key, self._plan(key, premises, optional)))
        yield _Attempt(self._plan(key, self._search.fewest(key, premises, self._premises(key, ())), optional))
        yield _Attempt(self._plan(key, self._premises(key, tuple(self._conjuncts)), optional))
        self.plans[key] = self._plan(key, premises, optional)

    def _long_attempts(self, key: CellKey) -> _Attempts:
        """All passes of the portfolio, with the premises found and then with all conjuncts."""
        plan, every = self.plans[key], self._premises(key, tuple(self._conjuncts))
        if self._refutes(key, self._search.refine(key, every, Scopes.ALL), keep=False):
            return
        yield _Attempt(plan, ALL_PASSES)
        yield _Attempt(replace(plan, expanded=bool(self._proof.families)), ALL_PASSES)
        yield _Attempt(self._plan(key, every, plan.step.optional), ALL_PASSES)
        self.plans[key] = plan

    def _searched_attempts(self, key: CellKey) -> _Attempts:
        """A proof from the search of ``verify prove``, unless it cites a cell that is still open."""
        whole, plan = self._proof, self.plans[key]
        if (draft := whole.search_proof(whole.elaborate(self.proof_plans), key)) is not None:
            searched = replace(plan, searched=draft)
            proof = whole.elaborate({**self.proof_plans, key: searched})
            if not whole.rests_on_open_cell(proof, key, self._open()):
                yield _Attempt(searched, ALL_PASSES)
                self.plans[key] = plan

    def _fails_without_types(self, key: CellKey, premises: Sequence[str]) -> bool:
        """Whether the cell has an ill-typed counterexample, or a quick proof from the missing types."""
        if self._refutes(key, self._search.refine(key, premises, Scopes.SMALLEST), keep=False):
            return True
        typed = self._search.obligation(key, premises, self._types())
        ((_, result),) = self._proof.results([typed], FIRST_PASSES)
        if result.proved:
            self._lack_types.add(key)
            self.reasons[key] = "the solvers prove this step only if they may assume the type invariant"
        return result.proved

    def _refutes(self, key: CellKey, found: Refinement, keep: bool = True) -> bool:
        """Record the result of a search. ``keep`` says whether its premises become those of the cell."""
        if keep:
            self.plans[key] = replace(self.plans[key], premises=self._premises(key, found.premises))
        if found.refutation is not None:
            self.refuted[key] = found.refutation
        return found.refutation is not None

    def _premises(self, key: CellKey, names: Sequence[str]) -> tuple[str, ...]:
        """The named conjuncts that exist, with the cell's own. An action also assumes the types."""
        kind = self._columns[key.column].kind
        wanted = {key.conjunct, *names, *(self._candidate.types if kind == "action" else ())}
        return () if kind == "init" else tuple(name for name in self._conjuncts if name in wanted)

    def _plan(self, key: CellKey, premises: tuple[str, ...], optional: bool = False) -> CellPlan:
        """The plan that ``verify infer`` would try first."""
        names = (key.conjunct, *premises)
        if names not in self._first_facts:
            own = replace(self._conjuncts[key.conjunct], needs=premises)
            plan = plan_of(self._problem, [own, *(self._conjuncts[n] for n in premises if n != own.name)])
            step = with_first_facts(plan).step(StepKey("consecution", own.name))
            self._first_facts[names] = step.facts or ()
        return CellPlan(premises, StepPlan(self._first_facts[names], optional))

    def _with_library_facts(self, key: CellKey, plan: CellPlan) -> Iterator[CellPlan]:
        """The plan with each group of theorems that the cell's formulas call for, and with none."""
        system, action = self._problem.system, self._columns[key.column].action
        formula = self._conjuncts[key.conjunct].formula
        for facts in (*triggered_facts([action.closed if action else system.init, formula], system), ()):
            yield replace(plan, step=replace(plan.step, facts=facts))

    def _other_citations(self, key: CellKey, plan: CellPlan) -> Iterator[CellPlan]:
        """The plan with other definitions and theorems. A needless citation can mislead a solver."""
        families = self._proof.families
        yield replace(plan, opaque=True)
        for choice in range(max(map(len, families.values())) + 1) if families else ():
            yield replace(plan, step=replace(plan.step, quorum_fact=choice))
        yield (plan := replace(plan, expanded=bool(families)))
        yield from self._with_library_facts(key, plan)
        sizes = plan_of(self._problem, [self._conjuncts[name] for name in (key.conjunct, *plan.premises)])
        for facts in (*other_facts(sizes), ("AtMostOneElement",)) if is_about_sizes(sizes) else ():
            yield replace(plan, step=replace(plan.step, facts=facts))
