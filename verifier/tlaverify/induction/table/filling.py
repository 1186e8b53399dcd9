"""Fill the table of a candidate invariant.  The types that it lacks become a row once a cell needs them.

The type of a bag is *deferred*: circuits get it at once, but the row only if a proof cannot do without it.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cached_property
from math import inf
from typing import Final

from msgspec import Struct, field

from tlaverify.induction.finite.decider import CellDecider
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import WHOLE, CellKey, CellPlan
from tlaverify.induction.graph.graph import Conjunct, ProofGraph, Role
from tlaverify.induction.graph.plans import PlanTrials
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.problem.additions import Additions, list_missing_modules
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, extract_typing
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.table.added_types import MissingTypes, list_untyped
from tlaverify.induction.table.columns import list_columns, select_cells
from tlaverify.induction.table.conjuncts import CandidateInvariant, split_candidate
from tlaverify.induction.table.counterexamples import CounterexampleSearch
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.layers import InvariantLayer
from tlaverify.induction.table.loop import CellLoop
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.reading import list_properties
from tlaverify.induction.table.rounds import Round, load_round
from tlaverify.induction.table.tactics.columns import join_cells
from tlaverify.induction.table.written.proof_file import ProofFile
from tlaverify.induction.table.written.table_proof import TableProof
from tlaverify.induction.table.written.theorems import UserTheorems
from tlaverify.induction.tactics.shared import SharedProofs
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, conjunction
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.systems.unfold import unfold_head

_FORMULA_WIDTH: Final = 88
"""A formula is printed with an indentation, and should still fit into 100 columns."""
_NO_TYPES: Final = Typing({}, builtin("TRUE"))
_TYPES_PRICE_PER_CELL: Final = 0.03
"""Guessing types takes about these nominal seconds for each cell, as each column's circuit tests them."""
_DEFERRED_PRICE: Final = 1.0
"""The same for a whole table if most types are deferred, and so are not tested."""
_QUICK_BUDGET: Final = 1.0
"""It pays for the brief circuits, and for no tactic that takes seconds."""


class CandidateCells(Struct, frozen=True):
    """The cells for one choice of added types.

    texts  that of each conjunct.
    last   the round before this one.
    """

    candidate: CandidateInvariant
    problem: Problem
    table: OpenTable
    fixed: FixedCells
    theorems: UserTheorems
    proof: TableProof
    texts: dict[str, str]
    last: Round


class FillingListener:
    """Is told what happens to the cells.  Each method may raise KeyboardInterrupt."""

    def on_rows(self, cells: CandidateCells) -> None:
        """The work goes on with these cells."""

    def on_answer(self) -> None:
        """A circuit has answered for a cell."""

    def on_search(self) -> None:
        """A search for a counterexample begins."""

    def on_refuted(self, key: CellKey) -> None:
        """A cell of the candidate's own rows has a counterexample."""


class _FirstFailure(Exception):
    """Ends the work on the cells."""


class Filling(Struct, dict=True, kw_only=True):
    """``begin`` comes first.

    given     the named parts of the candidate.
    file      the proof with the user's lemmas.
    layers    the proved invariants that every cell assumes.
    reserved  names that the proof must not define.
    needs_proofs  whether a cell needs a proof even if it holds for all constants that the module allows.
    left_types    the likely types that exclude the first counterexample, if the row lacks them.
    """

    context: QuestionContext
    decider: CellDecider
    additions: Additions
    given: Sequence[tuple[str, Term]]
    trials: CellTrials
    options: InductiveOptions
    file: ProofFile = field(default_factory=ProofFile)
    layers: Sequence[InvariantLayer] = ()
    reserved: set[str] = field(default_factory=set)
    needs_proofs: bool = False
    listener: FillingListener = field(default_factory=FillingListener)
    left_types: Sequence[Term] = ()
    _cells: CandidateCells | None = None
    _loop: CellLoop | None = None
    _may_complete: bool = True
    _inherited: list[CellKey] = field(default_factory=list)

    @property
    def cells(self) -> CandidateCells:
        assert self._cells is not None
        return self._cells

    @property
    def loop(self) -> CellLoop:
        assert self._loop is not None
        return self._loop

    @cached_property
    def types(self) -> MissingTypes:
        candidate = conjunction([formula for _, formula in self.assumed])
        may_defer = not (self.decider.is_decisive or self.needs_proofs)
        return MissingTypes(self.context, self.decider, candidate, may_defer)

    @property
    def assumed(self) -> list[tuple[str, Term]]:
        """The named formulas that hold before a step: the candidate's parts, and then the layers."""
        return [*self.given, *((layer.theorem, layer.formula) for layer in self.layers)]

    def begin(self) -> None:
        """A proof may do without the missing types, but a circuit cannot.  Raises KeyboardInterrupt."""
        system = self.decider.system
        options = self.options
        # A file or --only may name their row.
        needs_row = self.decider.is_decisive or options.wants_proof or options.only or self.file.pieces
        lacks_types = not needs_row and list_untyped(system, self.types.candidate)
        if self.file.pieces and self.types.guessed and not self.types.narrow and self._file_has_types():
            self.types.may_defer = False  # its proofs rest on them
        self._open_cells(self.types.narrow if needs_row else ())
        if needs_row:
            self._guess_deferred()
        table = self.cells.table
        price = _TYPES_PRICE_PER_CELL * len(table.keys) if lacks_types else 0.0
        if price > _DEFERRED_PRICE and self.types.may_defer and self.types.lacks_bag:
            price = _DEFERRED_PRICE
        self._loop = CellLoop(table, price)

    def _file_has_types(self) -> bool:
        row = split_candidate(
            self.decider.system, self.given, self.decider.kept, builtin("TRUE"), self.reserved
        )
        return any(piece.name == row.added for piece in self.file.pieces)

    def change_types(self, added: Sequence[Term]) -> None:
        """Go on with these added types."""
        self._open_cells(added)
        self._guess_deferred()
        self.loop.add_rows(self.cells.table)
        self._inherited = [key for key in self.cells.table.graph.plans if key.conjunct == WHOLE]

    def _guess_deferred(self) -> None:
        self.cells.fixed.decider = replace(self.decider, guessed=self.types.guessed)

    def decide(self, budget: float = inf) -> None:
        """As in ``CellLoop``.  With ``fail_fast``, it ends at the first counterexample."""
        self._run(lambda: self.loop.decide(budget))

    def find_open_cell(self, budget: float, patience: float) -> None:
        """As in ``CellLoop``."""
        self._run(lambda: self.loop.find_open_cell(budget, patience))

    def _run(self, work: Callable[[], object]) -> None:
        self.cells.theorems.require_no_assumption()
        with suppress(_FirstFailure):
            if not self.cells.fixed.decider.guessed:
                work()
            if self.loop.awaits_types:
                self._add_types()
                if not self.types.guessed:
                    work()
            if self.cells.fixed.decider.guessed:
                self._work_with_deferred_types(work)

    def _add_types(self) -> None:
        if self.types.narrow or not self.types.guessed:
            self.change_types(self.types.narrow)
        else:  # the rows stay, so nothing needs another attempt
            self._guess_deferred()
            self.loop.types_price = 0.0
            self.loop.awaits_types = False

    def _work_with_deferred_types(self, work: Callable[[], object]) -> None:
        """Add the other types as soon as a cell shows that it needs them, and else as a last resort."""
        if self._may_complete:
            self.loop.decide(_QUICK_BUDGET)
            if self._needs_deferred_types() and not self._refute_within_shapes():
                self._complete_types()
        work()
        if self._may_complete and self.cells.table.list_open() and not self.cells.table.refuted:
            self._complete_types()
            work()
        self._may_complete = False

    def _complete_types(self) -> None:
        self._may_complete = False
        self.types.may_defer = False
        self.change_types(self.types.narrow)

    def _needs_deferred_types(self) -> bool:
        """Whether the added types so far are open, or a cell fails for values that the others exclude."""
        cells = self.cells
        if cells.table.refuted:
            return False
        keys = cells.table.list_open()
        is_open = any(key.conjunct == cells.candidate.added for key in keys)
        return is_open or bool(cells.fixed.find_steps(keys, self.types.loose))

    def _refute_within_shapes(self) -> bool:
        """Whether a cell fails for the shapes of the missing types.  Then proving those would not help."""
        types = self.types
        added = self.cells.candidate.added
        fixed = self.cells.fixed
        keys = [key for key in self.cells.table.list_open() if key.conjunct != added]
        if added:
            fixed = replace(fixed, invariant={**fixed.invariant, added: conjunction(types.shapes)})
        steps = fixed.find_steps(keys, types.guessed_shapes)
        meaning = next((decision.meaning for decision in steps.values()), None)
        if meaning is None:
            return False
        likely = (*types.narrow, *types.guessed.values())
        self.left_types = [formula for formula in likely if truth(formula, meaning) is not True]
        if added and types.shapes != types.narrow:
            self.change_types(types.shapes)
        self.cells.fixed.accept(steps)
        return True

    def prepare_proof(self) -> None:
        """Join the easy cells of each column, and drop what the lemmas of the hard ones do not need."""
        table = self.cells.table
        graph = table.graph
        # With other rows, the step of a column has another text.  Its effort saves the passes that fail.
        table.trials.try_plans({key: iter([graph.plans[key]]) for key in self._inherited})
        if self.options.wants_proof:
            columns = (CellKey(WHOLE, column) for column in range(graph.stuttering_column + 1))
            table.trials.try_plans({key: join_cells(table, key) for key in columns})
            if any(plan.units for plan in graph.plans.values()):
                table.structured.shorten_lemmas()

    def _open_cells(self, added: Sequence[Term]) -> None:
        system = self.decider.system
        options = self.options
        types = conjunction(added) if added else None
        proved = self.assumed[len(self.given) :]
        candidate = split_candidate(
            system, self.given, self.decider.kept, types, self.reserved, proved=proved
        )
        invariant = {conjunct.name: conjunct.formula for conjunct in candidate.conjuncts}
        typing = extract_typing(system, conjunction([*invariant.values()]), "") or _NO_TYPES
        problem = Problem(system, candidate.formula, "", typing, self.additions)
        prover = CellProver(self.trials)
        builder = self._make_builder(problem, candidate, prover)
        properties = {} if self.needs_proofs else list_properties(self.context, self.given)
        proof = TableProof(builder, self.trials, candidate, properties, self.file, layers=self.layers)
        last = self._cells.last if self._cells else self._load_round(problem)
        fixed = FixedCells(
            self.decider,
            invariant,
            CounterexampleSearch(system, candidate, self.trials.checker, self.listener.on_search),
            on_answer=self.listener.on_answer,
            on_refuted=self._on_refuted,
            earlier=last.counterexamples,
            may_settle=not (options.wants_proof or self.needs_proofs),
        )
        theorems = UserTheorems(builder, self.trials, fixed)
        theorems.unproved.update(dict.fromkeys(options.unproved, "not proved"))
        columns = list_columns(system)
        texts = {conjunct.name: self._show_conjunct(conjunct) for conjunct in candidate.conjuncts}
        keys = select_cells(builder.graph.asked, columns, options.only, candidate.added)
        builder.graph.plans.update(dict.fromkeys(select_cells(builder.graph.asked, columns, ()), CellPlan()))
        table = OpenTable(
            builder=builder,
            prover=prover,
            trials=PlanTrials(prover, builder, checks_facts=True),
            structured=SharedProofs(self.trials, self.decider.constants.instances, set(self.reserved)),
            typed=candidate.types,
            fixed=fixed,
            theorems=theorems,
            earlier={**last.plans, **self._list_plans()},
            suspects=set(self._list_suspects(keys, last, texts)),
            keys=keys,
        )
        self._cells = CandidateCells(
            candidate, problem, table, fixed=fixed, theorems=theorems, proof=proof, texts=texts, last=last
        )
        self.listener.on_rows(self._cells)

    def _make_builder(
        self, problem: Problem, candidate: CandidateInvariant, prover: CellProver
    ) -> CellBuilder:
        graph = ProofGraph(problem.system)
        for conjunct in candidate.conjuncts:
            graph.propose(conjunct, Role.GOAL)
        graph.layers = candidate.proved
        builder = CellBuilder(problem, graph, self.trials.path.stem, prover.operators, reserved=self.reserved)
        if candidate.added:
            types = [graph.rows[candidate.added].formula]
            builder.outline.libraries[candidate.added] = list_missing_modules(problem.system.module, types)
        return builder

    def _load_round(self, problem: Problem) -> Round:
        cache = self.options.cache
        last = load_round(cache.modules, problem) if cache else Round()
        return replace(last, plans={}) if self.options.wants_proof else last  # the file must not depend on it

    def _list_plans(self) -> dict[CellKey, CellPlan]:
        """Those that have proved cells with other added types."""
        if self._cells is None:
            return {}
        graph = self._cells.table.graph
        return {key: plan for key, plan in graph.plans.items() if key in graph.proved and not plan.draft}

    def _list_suspects(
        self, keys: Sequence[CellKey], last: Round, texts: dict[str, str]
    ) -> Sequence[CellKey]:
        """The last round's counterexamples and the new lemmas.  A model's invariants are seldom inductive."""
        if self.options.wants_proof or self.needs_proofs:  # the cores depend on what is decided together
            return ()
        if self.options.fail_fast and not last.counterexamples:
            return keys
        if last.counterexamples:
            new = {name for name, text in texts.items() if last.rows.get(name) != text}
            return [key for key in keys if key in last.counterexamples or key.conjunct in new]
        question = self.context.question
        return () if last.rows or question.properties or question.lemmas else keys

    def _on_refuted(self, key: CellKey) -> None:
        if key.conjunct != self.cells.candidate.added:
            self.listener.on_refuted(key)
            if self.options.fail_fast:
                raise _FirstFailure

    def _show_conjunct(self, conjunct: Conjunct) -> str:
        system = self.decider.system
        body = unfold_head(conjunct.formula, system.own) if conjunct.defined else conjunct.formula
        return show(body, _FORMULA_WIDTH, names=NamesAt(system.module.scope))
