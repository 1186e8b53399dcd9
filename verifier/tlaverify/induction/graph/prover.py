"""What the attempts at cells have shown, and the proofs of the auxiliary theorems that cells cite."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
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
from tlaverify.induction.engine.effort import ALL_PASSES, ALL_PASSES_BRIEFLY, Effort
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellFailure, CellKey, CellPlan, CellProof
from tlaverify.induction.graph.facts.operators import OperatorTheorems
from tlaverify.induction.graph.minimise import find_needed_assumptions, narrow_effort
from tlaverify.induction.graph.trials import CellTrials, list_obligations
from tlaverify.induction.graph.writer import find_cell_id, write_fact, write_trial
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction

UNREADABLE: Final = "the text of the proof cannot be read"
"""The beginning of the reason if a generated module has an error."""
MAX_OPEN_STEPS: Final = 4
"""A search takes seconds for each step, and more open steps than this suggest that a lemma is missing."""

type StepSearch = Callable[[Snapshot, Sequence[str], Prover], dict[str, Draft] | None]
"""Finds proofs for the steps of a module that have these ids; None if one is not found."""


class CellProver(Struct, dict=True):
    """What the attempts at the cells of one system have shown.  A name must always mean the same formula.

    successes  the plans that have proved each cell.  One serves every graph that has its premises.
    failures   the attempts that need not be repeated.
    blame      how often each cell has ended a proof.  The same few actions fail for most conjuncts.
    with_operators  for an action, the last plan that has needed their facts.  Other rows need the same.
    has_slow_rows  whether a whole row has been slow to fail.
    """

    trials: CellTrials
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
