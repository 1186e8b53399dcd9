"""Check a candidate invariant: read the question, fill the table, and certify the proof."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Final, TypeVar

from tlaverify.check.proofs.draft import ByProof, DraftStep
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.consistency import possibly_vacuous
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.workspace import Workspace
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.term import Level, Term, builtin
from tlaverify.kernel.verdict import Cause
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.models.modelcheck.instances import lacks_initial_state
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.bounds import StateBounds
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.systems.verification_conditions import implication
from tlaverify.search.answers.answer import CheckAnswer
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.answers.subject import Question, Subject, list_state_predicates, read_subject
from tlaverify.search.engine.checker import Checker
from tlaverify.search.engine.effort import ALL_PASSES
from tlaverify.search.graph.builder import CellBuilder
from tlaverify.search.graph.cells import CellKey, CellPlan
from tlaverify.search.graph.graph import ProofGraph, Role
from tlaverify.search.graph.prover import UNREADABLE, CellProver
from tlaverify.search.graph.trials import explain_failure, list_obligations
from tlaverify.search.inductive.conjuncts import split_candidate
from tlaverify.search.inductive.counterexamples import CounterexampleSearch
from tlaverify.search.inductive.in_model import check_in_model
from tlaverify.search.inductive.lemmas import is_keyword, require_new_names, split_lemma
from tlaverify.search.inductive.premises import PremiseSearch
from tlaverify.search.inductive.reachable import find_violations
from tlaverify.search.inductive.start import starts_from_candidate, with_own_init
from tlaverify.search.inductive.stored_plans import load_plans, save_plans
from tlaverify.search.inductive.table import (
    NOT_REACHED,
    Cell,
    CellStatus,
    ConjunctRow,
    InductionTable,
    InvarianceClaim,
    LiveCells,
    ModelOutcome,
    list_columns,
)
from tlaverify.search.infer.grammar.families import guess_family_facts, guess_family_operator_facts
from tlaverify.search.infer.premises.consistency import require_consistent
from tlaverify.search.infer.premises.missing_assumptions import guess_assumptions
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.problem.types import Typing, extract_typing, find_typing
from tlaverify.search.infer.question import choose_typing
from tlaverify.search.infer.samples.sample import Sample
from tlaverify.solvers.schedule.cache import DISAGREES
from tlaverify.solvers.schedule.result import Result

T = TypeVar("T")

_SEARCHED_STATES: Final = 5_000
"""The number of states in which false conjuncts are sought, unless the user gives another.

They take about as long as a small table.
"""
_FORMULA_WIDTH: Final = 88
"""A formula is printed with an indentation, and should still fit into 100 columns."""
_NO_TYPES: Final = Typing({}, builtin("TRUE"))


@dataclass(frozen=True, slots=True)
class InductiveOptions:
    """How to check a candidate.

    roots       the folders in which to find modules, after that of the specification.
    max_states  the number of states to explore in the TLC model, and in each small instance.  If None,
                the model is explored briefly, unless the answer depends on it.
    proof_file  where the proof module would stand; it is not written. None: beside the module.
    cache       the results of earlier runs; None if there is no cache.
    status      is called often with a line about the progress. It may raise KeyboardInterrupt.
    on_cells    is called with the cells so far, before ``status`` reports their number.
    """

    roots: tuple[Path, ...] = ()
    max_states: int | None = None
    proof_file: Path | None = None
    cache: Caches | None = None
    status: Callable[[str], None] = lambda _: None
    on_cells: Callable[[LiveCells], None] = lambda _: None


def check_candidate(
    question: Question, prover: Prover, options: InductiveOptions, workspace: Workspace
) -> InductionTable:
    """Fill the table for the conjunction of the question's properties and lemmas. No file is written.

    If the question names no property, the invariants of the TLC configuration take their place. After a
    KeyboardInterrupt, the cells without an answer are unknown.

    Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory. Raises
    KeyboardInterrupt if the input has not been read yet.
    """
    try:
        return _Run(question, prover, options, workspace).build_table()
    except DiagnosticError as error:
        raise DiagnosticError([_rename_flags(d) for d in error.diagnostics]) from None


def _rename_flags(diagnostic: Diagnostic) -> Diagnostic:
    """Rename the flags of ``verify infer``, whose code reads the question."""
    hints = tuple(hint.replace("--property", "--invariant") for hint in diagnostic.hints)
    return replace(diagnostic, message=re.sub("^--hint +", "--lemma ", diagnostic.message), hints=hints)


def _require_new_module(file: Path | None, subject: Subject) -> None:
    """Raise DiagnosticError if the proof module cannot have the name of this file."""
    if file is None:
        return
    own = subject.program.modules
    if is_keyword(file.stem):
        why = "is a keyword"
    elif file.stem in library_modules():
        why = "is a library module"
    elif file.stem in own or any(file.resolve() == Path(module.path).resolve() for module in own.values()):
        why = "is a module of the specification"
    else:
        return
    message = f"the proof cannot be written to {file}: {file.stem} {why}"
    raise DiagnosticError([Diagnostic("usage", message, hints=("name another file",))])


def _list_left_out(question: Question, subject: Subject) -> Iterator[tuple[str, str]]:
    """If the user names no invariant, the other properties and open theorems, each with the reason."""
    if not question.properties:
        others = (c for c in subject.checks if c.kind is not CheckKind.INVARIANT and c.formula is not None)
        yield from ((c.name, "only invariants are checked; use verify infer") for c in others)
        yield from ((c.name, why) for c, why in subject.skipped if c.formula is not None)


def _list_invariants(question: Question, subject: Subject) -> list[tuple[str, Term]]:
    """The state predicates among the subject's checks. Raises DiagnosticError if there are none."""
    module = subject.program.main
    found = [(c.name, c.formula) for c in subject.checks if c.kind is CheckKind.INVARIANT and c.formula]
    others = [c.name for c in subject.checks if c.kind is not CheckKind.INVARIANT and question.properties]
    if others or not (found or question.lemmas):
        message = f"{others[0]} is not a state predicate" if others else "no invariant is named"
        hint = f"name a state predicate with --invariant: {', '.join(list_state_predicates(module)) or 'Inv'}"
        raise error_at("usage", message, module.source.place(module.node.span), hints=(hint,))
    return found


def _require_predicates(question: Question, system: TransitionSystem, lemmas: Sequence[Term]) -> None:
    """Raise DiagnosticError unless each lemma is a state predicate."""
    for text, formula in zip(question.lemmas, lemmas, strict=True):
        if level_of(formula, system.definitions) > Level.STATE:
            hint = "a lemma has no primes and no temporal operators"
            message = f"--lemma {text}: this is not a state predicate"
            raise DiagnosticError([Diagnostic("usage", message, hints=(hint,))])


class _Run:
    def __init__(
        self, question: Question, prover: Prover, options: InductiveOptions, workspace: Workspace
    ) -> None:
        self._question, self._prover, self._options = question, prover, options
        self._subject = subject = read_subject(question, workspace, options.roots)
        self._invariants = _list_invariants(question, subject)
        if not question.specification and starts_from_candidate(
            subject.system, [f for _, f in self._invariants]
        ):
            self._subject = subject = with_own_init(subject)
        _require_new_module(options.proof_file, subject)
        split = enumerate(map(split_lemma, question.lemmas), 1)
        lemmas = [(name or f"Lemma{number}", formula) for number, (name, formula) in split]
        self._search = InvariantSearch(
            question=replace(question, hints=tuple(formula for _, formula in lemmas)),
            subject=subject,
            workspace=workspace,
            prover=prover,
            roots=options.roots,
            proof_file=options.proof_file,
            status=options.status,
        )
        self._system, additions = self._search.assume_model()
        require_new_names(question.lemmas, self._system.module, workspace)
        self._given = [*self._invariants, *zip((name for name, _ in lemmas), additions.hints, strict=True)]
        _require_predicates(question, self._system, additions.hints)
        self._candidate = candidate = split_candidate(self._system, self._given)
        typing = extract_typing(self._system, candidate.formula, "") or _NO_TYPES
        self._problem = Problem(self._system, candidate.formula, "", typing, additions)
        self._columns = list_columns(self._system)
        self._checker = Checker(prover, options.cache.outcomes if options.cache else None, self._on_result)
        self._disagreements: list[Result] = []
        """The results for which ``--recheck`` has contradicted the cache."""
        self._asked = 0
        self._violated: dict[str, CheckAnswer] = {}
        self._untyped = [v for v in self._system.variables if v not in typing.types]
        # The table has its own search for counterexamples, which satisfy all conjuncts.
        own_options = replace(ALL_PASSES.apply(prover.options), hints=False)
        self._trials = replace(self._search.checker, checker=self._checker, options=own_options)
        self._graph, self._cell_prover = ProofGraph(self._system), CellProver(self._trials)
        for conjunct in candidate.conjuncts:
            self._graph.propose(conjunct, Role.GOAL)
        self._builder = CellBuilder(
            self._problem, self._graph, self._trials.path.stem, self._cell_prover.operators
        )
        counterexamples = CounterexampleSearch(
            self._system, candidate, self._checker, prover.pool.open_context, self._on_ask
        )
        self._premises = PremiseSearch(
            self._builder,
            self._cell_prover,
            counterexamples,
            candidate.types,
            lambda: [self._types.formula] if self._types else [],
        )

    def build_table(self) -> InductionTable:
        proof, objection, vacuous, interrupted, warnings = None, "", False, False, self._subject.warnings
        cache, file = self._options.cache, self._question.file
        in_model, assumed, states = ModelOutcome(), None, self._options.max_states
        try:
            unmet = self._search_unless_failed(
                "contradiction", lambda: require_consistent(self._problem, self._prover)
            )
            self._cell_prover.prove_conjectures(self._builder, self._list_conjectures())
            self._premises.decide_cells(load_plans(cache.modules, file, self._problem) if cache else {})
            if self._graph.list_open_cells():
                self._explore()
            else:
                proof, objection, work, assumed = self._certify()
                unmet = unmet and require_consistent(self._problem, self._prover, work)
                warnings += (possibly_vacuous(None, unmet),) if unmet else ()
                vacuous = bool(
                    self._search_unless_failed("vacuity", lambda: lacks_initial_state(self._system))
                )
            if not self._violated:
                states = states or (None if proof else _SEARCHED_STATES)
                in_model = check_in_model(self._search, self._given, assumed if proof else None, states)
        except KeyboardInterrupt:
            proof, interrupted = None, True
        warnings += in_model.warnings
        warnings += tuple(contradiction(a.check) for a in in_model.violated if a.decision.contradictory)
        if cache is not None:
            save_plans(cache.modules, file, self._problem, self._graph)
        assumptions = list(self._problem.list_assumptions(self._list_unused_assumptions()))
        warnings += () if proof else self._search.constants.offer_withheld()
        unsaid = () if proof or interrupted else guess_assumptions(self._problem)
        scope = self._builder.scope
        definitions = {name: row.definition for name, row in self._graph.rows.items()}
        claim = InvarianceClaim(
            scope.specification, scope.print_operand(self._candidate.formula), definitions
        )
        return InductionTable(
            self._question,
            self._subject,
            title=" /\\ ".join(name for name, _ in self._given),
            invariants=tuple(name for name, _ in self._invariants),
            columns=self._columns,
            rows=tuple(self._list_rows()),
            claim=claim,
            assumptions=tuple((name, self._show(formula)) for name, formula in assumptions),
            untyped=tuple(v.name for v in self._untyped),
            types=() if proof or interrupted else self._suggest_flag_for_types(),
            unsaid=tuple(map(self._show, unsaid)),
            proof=None if in_model.violated else proof,
            objection=objection,
            vacuous=vacuous,
            warnings=warnings,
            interrupted=interrupted,
            asked=self._asked,
            in_model=in_model,
            fixed_sizes=list_fixed_sizes(self._system, (formula for _, formula in assumptions)),
            step_only=starts_from_candidate(self._system, [self._candidate.formula]),
            left_out=tuple(_list_left_out(self._question, self._subject)),
        )

    def _on_result(self, result: Result) -> None:
        if any(attempt.cause is Cause.DISAGREES for attempt in result.attempts):
            self._disagreements.append(result)
        self._on_ask()

    def _on_ask(self) -> None:
        self._asked += 1
        rows: LiveCells = {}
        for key in self._premises.cells:
            rows.setdefault(key.conjunct, []).append(self._find_status(key))
        decided = sum(row.count(CellStatus.PROVED) for row in rows.values()) + len(self._premises.refuted)
        self._options.on_cells(rows)
        self._options.status(f"cells decided: {decided} of {len(self._premises.cells)}")

    def _find_status(self, key: CellKey) -> CellStatus | None:
        if key in self._premises.refuted:
            return CellStatus.COUNTEREXAMPLE
        if self._graph.find_proved_plan(key):
            return CellStatus.PROVED
        return CellStatus.UNKNOWN if key in self._graph.failures else None

    def _list_unused_assumptions(self) -> set[Term]:
        """The assumptions from the TLC model on which no answer rests.  A counterexample satisfies all."""
        if self._premises.refuted:
            return set()
        cited = (plan.assumptions for plan in self._graph.plans.values())
        return set(self._problem.from_model).difference(*cited, *self._graph.premises_of_facts.values())

    @cached_property
    def _types(self) -> Typing | None:
        """A type invariant for the variables to which the candidate gives no type, if one is found."""
        with suppress(DiagnosticError, NotExplored):
            if self._untyped:
                found = choose_typing(self._system, "", self._problem.additions, partial=True)
                found = found if found.name else find_typing(self._system) or found
                return found if any(v in found.types for v in self._untyped) else None
        return None

    def _suggest_flag_for_types(self) -> tuple[str, ...]:
        if self._types is None:
            return ()
        if self._types.name:
            return "--invariant", self._types.name
        return "--lemma", f"Types == {self._show(self._types.restrict(self._untyped).formula)}"

    def _list_conjectures(self) -> dict[Term, dict[str, Term]]:
        """The facts about quorums that hold in small instances. They mention no variable."""
        with suppress(NotExplored):
            instances = (small_instances(self._system, size)[0] for size in (3, 2))
            samples = [Sample(instance, [()], False, StateBounds((0,), 0)) for instance in instances]
            return guess_family_operator_facts(samples, self._problem.typing.types) | guess_family_facts(
                samples, [self._candidate.formula]
            )
        return {}

    def _search_unless_failed(self, name: str, search: Callable[[], T]) -> T | None:
        """Run ``search``, unless the cache records that it failed for this specification and these types."""
        system, types = self._system, self._problem.typing.formula
        key = implication(system, builtin("/\\", system.init, system.next), types)
        return self._checker.search_unless_failed(name, key, search)

    def _explore(self) -> None:
        inductive = self._graph.find_inductive_subset()  # only the others can be false in a reachable state
        checks = [
            Check(CheckKind.INVARIANT, c.name, c.formula)
            for c in self._candidate.conjuncts
            if c.name not in inductive
        ]
        find_violations(
            self._search,
            self._system,
            checks,
            self._options.max_states or _SEARCHED_STATES,
            lambda answer: self._violated.update({answer.check.name: answer}),
        )

    def _certify(self) -> tuple[str | None, str, float, tuple[Term, ...]]:
        """The proof's text or an objection, the nominal seconds of its hardest step, and its assumptions."""
        builder, candidate = self._builder, self._candidate
        goal = builder.scope.print_operand(candidate.formula)
        parts = (conjunct.name for conjunct in candidate.conjuncts if not conjunct.defined)
        by_parts = ByProof((), (builder.whole, *builder.scope.name_symbols(candidate.opened), *parts))
        builder.conclude(goal, DraftStep("1", f"{builder.whole} <=> {goal}", by_parts))
        text = builder.write_module().text()
        snapshot = self._trials.read(text)
        results = self._trials.check(list_obligations(snapshot), ALL_PASSES)
        assumed = tuple(
            formula for _, formula in self._problem.list_assumptions(self._list_unused_assumptions())
        )
        claim = builtin("[]", self._candidate.formula)
        objections = (
            *(f"{UNREADABLE}: {d.message}" for d in snapshot.diagnostics),
            *(f"{r.id}: {DISAGREES}" for r in self._disagreements),
            *(f"{r.step} is not proved: {explain_failure(r)}" for r in results if not r.proved),
            self._search.find_objection(claim, assumed, snapshot, results) or "",
        )
        objection = objections[0]
        hardest = max((result.work for result in results), default=0.0)
        return None if objection else text, objection, hardest, assumed

    def _list_rows(self) -> Iterator[ConjunctRow]:
        for conjunct in self._candidate.conjuncts:
            cells = (self._build_cell(CellKey(conjunct.name, i)) for i in range(len(self._columns)))
            body = unfold_head(conjunct.formula, self._system.own) if conjunct.defined else conjunct.formula
            formula = self._show(body, _FORMULA_WIDTH)
            yield ConjunctRow(
                conjunct.name, formula, conjunct.defined, tuple(cells), self._violated.get(conjunct.name)
            )

    def _build_cell(self, key: CellKey) -> Cell:
        graph, status = self._graph, self._find_status(key) or CellStatus.UNKNOWN
        plan = graph.find_proved_plan(key)
        premises = plan.premises if plan and not plan.implied else tuple(graph.rows)
        stated = self._builder.state_cell(key, CellPlan(premises))
        cell = Cell(key.conjunct, self._columns[key.column], status, stated.statement)
        if status is CellStatus.PROVED:
            return replace(cell, premises=stated.premises)
        if status is CellStatus.COUNTEREXAMPLE:
            return replace(cell, refutation=self._premises.refuted[key])
        if key in self._premises.lack_types:
            return replace(
                cell, reason="the solvers prove this step only if they may assume the type invariant"
            )
        return replace(cell, reason=graph.failures[key].reason if key in graph.failures else NOT_REACHED)

    def _show(self, formula: Term, width: int = ONE_LINE) -> str:
        return show(formula, width, names=NamesAt(self._system.module.scope))
