"""Share the cells of a table among the workers, and combine their answers for all instances."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.prove import Prover
from tlaverify.induction.finite.cells import (
    CellsTask,
    ColumnTask,
    ConfirmedStep,
    FiniteAnswer,
    FiniteResult,
    decide_columns,
    find_flaw,
)
from tlaverify.induction.finite.constants import FixedConstants
from tlaverify.induction.finite.problem import FixedSystem, evaluate_claim, show_briefly
from tlaverify.induction.graph.cells import INIT, CellKey, deduplicate
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.meter import METER, Operation, charge
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate, truth
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.solvers.schedule.calls import CallFailure, WorkerCall
from tlaverify.solvers.schedule.run import run_calls

INTERNAL_ERROR: Final = "internal error"
"""The beginning of the reason if the encoder has raised an exception."""
_GUESSED: Final = "guessed types"
"""The name of a premise.  No row has a space in its name."""
_CELLS_PER_TASK: Final = 24
_CELLS_PER_BRIEF_TASK: Final = 64
_MAX_TASKS: Final = 6
"""Each task grounds the invariant again.  The tasks must not depend on the number of workers."""
_MESSAGES_PER_COLUMN: Final = 8
"""Ctrl-C or a crash loses at most an eighth of a column.  A short column reports each cell."""
_BRIEF_MEMORY: Final = 500
_BRIEF_BUDGET: Final = 0.02
"""A brief task gives up after about a second, as a quick proof for every size may then be cheaper."""

type _Answers = list[tuple[str, int, FiniteAnswer]]


class CellDecision(Struct, frozen=True):
    """An answer.  A counterexample comes with the interpretation that confirms it."""

    answer: FiniteAnswer
    meaning: Interpretation | None = None


class CellDecider(Struct, frozen=True, dict=True):
    """Decides the cells of a system for fixed constants.

    only_model  whether the question is about the model.  If not, the module as written must confirm each
                counterexample, too.
    generated   for each variable that the user draws with ``Gen(n)``, the n.
    guessed     formulas that limit some variables, which the invariant leaves without a usable type.  They
                are further premises, so a counterexample is real, but no cell *holds*.
    fills_gaps  as in ``FixedSystem``.
    step_constraints  actions that each step satisfies besides its column.  The answers say nothing of others.
    """

    system: TransitionSystem
    constants: FixedConstants
    prover: Prover
    only_model: bool = False
    generated: Mapping[Symbol, Term] = field(default_factory=dict)
    guessed: Mapping[Symbol, Term] = field(default_factory=dict)
    fills_gaps: bool = False
    step_constraints: tuple[Term, ...] = ()

    @property
    def is_decisive(self) -> bool:
        """Whether a cell that holds for these constants needs no proof."""
        return self.only_model or self.constants.is_complete

    @property
    def kept(self) -> tuple[str, ...]:
        """The definitions that must not be split, because the question is about their replacements."""
        return self.constants.replaced if self.only_model else ()

    def decide(
        self,
        invariant: Mapping[str, Term],
        keys: Sequence[CellKey],
        on_decision: Callable[[CellKey, CellDecision], None] = lambda *_: None,
        is_brief: bool = False,
        *,
        share: float = 1.0,
        cuts_numbers: bool = False,
        optional: Sequence[str] = (),
        primed: Mapping[str, Term] | None = None,
        withheld: str | None = None,
    ) -> dict[CellKey, CellDecision]:
        """Report each cell as soon as it is decided, and return all decisions.  Raises KeyboardInterrupt.

        is_brief  whether to leave out the cells that are hard.
        share     of the memory and the budget of a brief task.
        cuts_numbers, optional, primed, withheld  as in ``CellsTask``.
        """
        if self.guessed:
            invariant = {**invariant, _GUESSED: conjunction([*self.guessed.values()])}
        systems = self.fix_systems({**invariant, **(primed or {})}) if keys else []
        if is_brief:
            systems = [_make_brief(system, share) for system in systems]
        tasks = [
            CellsTask(
                s,
                invariant,
                batch,
                is_brief,
                optional=tuple(optional),
                primed=primed or {},
                cuts_numbers=cuts_numbers,
                withheld=withheld,
                wants_cores=not self.only_model,
            )
            for batch in self._split(keys, is_brief)
            for s in systems
        ]
        found: dict[CellKey, dict[int, CellDecision]] = {key: {} for key in keys}
        decisions: dict[CellKey, CellDecision] = {}
        work: dict[int, int] = {}

        def record(index: int, key: CellKey, answer: FiniteAnswer) -> None:
            if index not in found[key]:
                found[key][index] = self._confirm(tasks[index], key, self._name_guesses(answer))
                if len(found[key]) == len(systems):
                    decisions[key] = _combine([*found[key].values()])
                    on_decision(key, decisions[key])

        def receive(index: int, result: tuple[_Answers, int] | CallFailure) -> None:
            if not isinstance(result, CallFailure):
                answers, work[index] = result
                for name, number, answer in answers:
                    record(index, CellKey(name, number), answer)
                return
            reason = f"{INTERNAL_ERROR}: {result.reason}" if result.is_defect else result.reason
            unknown = FiniteAnswer(FiniteResult.UNKNOWN, reason=reason)
            for column in tasks[index].columns:
                for name in column.conjuncts:
                    record(index, CellKey(name, column.number), unknown)

        run_calls([WorkerCall(_decide_in_groups, task) for task in tasks], self.prover.pool, receive)
        charge(Operation.SOLVER_MICROSECOND, sum(work.values()) // Operation.SOLVER_MICROSECOND)
        return decisions

    def _name_guesses(self, answer: FiniteAnswer) -> FiniteAnswer:
        if not self.guessed or answer.result not in (FiniteResult.HOLDS, FiniteResult.BOUNDED):
            return answer
        bounds = (*answer.bounds, "the variables without a type have values of their usual form")
        premises = tuple(name for name in answer.premises if name != _GUESSED)
        return replace(answer, result=FiniteResult.BOUNDED, bounds=bounds, premises=premises, holds=None)

    def replay(self, invariant: Mapping[str, Term], key: CellKey, step: ConfirmedStep) -> CellDecision | None:
        """The decision if a step of an earlier run is still a counterexample to the cell."""
        for system in self.fix_systems(invariant):
            task = CellsTask(system, invariant, ())
            if not find_flaw(task, self._make_column(key.column, [key]), key.conjunct, step):
                decision = self._confirm(task, key, FiniteAnswer(FiniteResult.COUNTEREXAMPLE, step=step))
                if decision.meaning is not None:
                    return decision
        return None

    @cached_property
    def _formulas(self) -> tuple[Term, ...]:
        system = self.system
        steps = (conjunction([action.closed, *self.step_constraints]) for action in system.actions)
        return system.init, *steps, builtin("UNCHANGED", system.subscript)

    def fix_systems(self, invariant: Mapping[str, Term]) -> list[FixedSystem]:
        """One for each instance of the constants."""
        terms = [*self._formulas, self.system.next, *invariant.values()]
        terms += (*self.system.assumed, *self.generated.values())
        systems = []
        for instance in self.constants.instances:
            system = FixedSystem.of(instance, terms, self.prover.options, self.system.definitions)
            system = replace(system, fills_gaps=self.fills_gaps)
            if self.constants.unknowns:
                system = replace(system, unknowns=self.constants.unknowns, assumed=tuple(self.system.assumed))
            sizes = {v: evaluate(size, system.interpret({}, None, ())) for v, size in self.generated.items()}
            systems.append(
                replace(system, generated={v: n for v, n in sizes.items() if isinstance(n, int) and n > 0})
            )
        return systems

    def _make_column(self, number: int, keys: Sequence[CellKey]) -> ColumnTask:
        return ColumnTask(
            number, self._formulas[number], tuple(key.conjunct for key in keys if key.column == number)
        )

    def _split(self, keys: Sequence[CellKey], is_brief: bool) -> list[tuple[ColumnTask, ...]]:
        batches: list[list[ColumnTask]] = [[]]
        size = _CELLS_PER_BRIEF_TASK if is_brief else max(_CELLS_PER_TASK, len(keys) / _MAX_TASKS)
        for number in sorted({key.column for key in keys}):
            is_action = INIT < number < len(self._formulas) - 1
            load = sum(len(column.conjuncts) for column in batches[-1])
            if is_action and load >= size:
                batches.append([])
            batches[-1].append(self._make_column(number, keys))
        return [tuple(batch) for batch in batches]

    def _confirm(self, task: CellsTask, key: CellKey, answer: FiniteAnswer) -> CellDecision:
        if (step := answer.step) is None:
            return CellDecision(answer)
        system, flaw = task.system, ""
        if self.constants.replaced and not self.only_model:
            system = self._undo_replacements(system)
            if find_flaw(
                replace(task, system=system), self._make_column(key.column, [key]), key.conjunct, step
            ):
                flaw = f"its counterexample needs the replacements in {self.constants.model}"
        meaning = system.interpret(step.before, step.after, step.witnesses)
        # As for TLC, the user answers for an assumption about the model's constants that has no value.
        is_users_choice = self.only_model and self.constants.model and len(self.constants.instances) == 1
        flaw = flaw or replay_on_text(self.system, key, meaning, system.rename, bool(is_users_choice))
        if flaw:
            return CellDecision(FiniteAnswer(FiniteResult.UNKNOWN, reason=flaw))
        return CellDecision(answer, meaning)

    def _undo_replacements(self, system: FixedSystem) -> FixedSystem:
        replaced = self.constants.replaced
        constants = {
            symbol: value for symbol, value in system.constants.items() if symbol.name not in replaced
        }
        kept = {symbol: own for symbol, own in system.definitions.items() if symbol.name not in replaced}
        written = {
            symbol: own for symbol, own in self.system.module.definitions.items() if symbol not in constants
        }
        return replace(system, constants=constants, definitions={**kept, **written}, aliases={})


def replay_on_text(
    system: TransitionSystem,
    key: CellKey,
    meaning: Interpretation,
    rename: Callable[[Term], Term] = lambda term: term,
    trusts_constants: bool = False,
) -> str:
    """Why a cell's counterexample is none for all of Init or Next, and all assumptions; empty if it is one.

    The searches see only a column, which is our reading of a part of Next.

    trusts_constants  whether an assumption only must not be false.  So it is if it has no constant.
    """
    for formula in system.assumed:
        value = truth(rename(formula), meaning)
        is_about_values = not set(system.constants).isdisjoint(symbols_under([formula], system.definitions))
        if value is False or (value is not True and is_about_values and not trusts_constants):
            return "it fails, but these constants may not satisfy the assumptions"
    if key.column == INIT:
        whole, cases = system.init, [system.init]
    else:
        # Each disjunct has its own budget, so that a costly action cannot hide the step of another.
        column = [action.closed for action in system.actions[key.column - 1 : key.column]]
        used = set(symbols_under(column, system.own))
        whole, cases = system.next, _list_disjuncts(system.next, system)
        cases.sort(key=lambda case: not used.issubset(symbols_under([case], system.own)))
        cases.insert(0, builtin("UNCHANGED", system.subscript))
    if not any(evaluate_claim(rename(case), meaning) is True for case in cases):
        return f"it fails, but the evaluator cannot confirm that {show_briefly(whole)} allows this"
    return ""


def _make_brief(system: FixedSystem, share: float) -> FixedSystem:
    memory = min(system.memory, round(_BRIEF_MEMORY * share))
    return replace(system, memory=memory, budget=system.budget * _BRIEF_BUDGET * share)


def _list_disjuncts(formula: Term, system: TransitionSystem) -> list[Term]:
    head = unfold_head(formula, system.own)
    if not is_builtin(head, "\\/"):
        return [formula]
    return [case for part in head.args for case in _list_disjuncts(part, system)]


def _decide_in_groups(task: CellsTask) -> Iterator[tuple[_Answers, int]]:
    """Yield answers, and the work so far.

    A message takes as long as an easy cell, so the cells of a long column share one, until one fails.
    """
    began = METER.spent
    longest = max(len(column.conjuncts) for column in task.columns)
    group: _Answers = []
    for name, number, answer in decide_columns(task):
        group.append((name, number, answer))
        if len(group) > longest // _MESSAGES_PER_COLUMN or answer.result is not FiniteResult.HOLDS:
            yield group, METER.spent - began
            group = []
    yield group, METER.spent - began


def _combine(decisions: Sequence[CellDecision]) -> CellDecision:
    worst = max(decisions, key=lambda decision: [*FiniteResult].index(decision.answer.result))
    answers = [decision.answer for decision in decisions]
    answer = replace(
        worst.answer,
        bounds=deduplicate(bound for answer in answers for bound in answer.bounds),
        premises=deduplicate(name for answer in answers for name in answer.premises),
        is_enabled=max((answer.is_enabled for answer in answers), key=(False, None, True).index),
        holds=worst.answer.holds if all(answer.holds for answer in answers) else None,
    )
    return replace(worst, answer=answer)
