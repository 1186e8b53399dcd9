"""The state that the stages of one inference share."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final

from tlaverify.explain.traces.trace import Trace
from tlaverify.infer.certify.check import ProofChecker
from tlaverify.infer.learn.strategy import STRATEGIES
from tlaverify.infer.learn.synthesis import Synthesis
from tlaverify.infer.outcome import Inconclusive, Synthesised
from tlaverify.infer.premises.types_from_states import read_typing
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.samples.instances import Instances
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import variables_in
from tlaverify.systems.unread import without_unread

FEW_STATES: Final = STRATEGIES["own-predicates"].sizes.states


@dataclass
class InferenceRun:
    """One inference; ``stages.infer`` explains the first fields. Stages may replace the types of ``problem``.

    widened    whether the types had to be widened, because steps may leave their intervals.
    syntheses  the searches that have started, by strategy and index in ``variants``; None if one has ended.
    closed     the indices of the variants for which no further strategy is started.
    best       the result to report if nothing is proved.
    doubtful   a violation in an instance for which an ASSUME could not be decided.
    refused    the error to raise if no search could start.
    partial    computes the result to report after Ctrl-C.
    completed  the proofs for whose open steps ``verify prove`` has already searched.
    """

    problem: Problem
    checker: ProofChecker
    on_stage: Callable[[str], None]
    on_status: Callable[[str], None]
    on_slow: Callable[[], object]
    budget: float
    small: Problem | None
    widened: bool = False
    syntheses: dict[tuple[str, int], Synthesis | None] = field(default_factory=dict)
    closed: set[int] = field(default_factory=set)
    best: Synthesised | Inconclusive | None = None
    doubtful: Trace | None = None
    refused: DiagnosticError | None = None
    partial: Callable[[], Synthesised | Inconclusive] = lambda: Inconclusive((), None)
    completed: set[str] = field(default_factory=set)
    _few: Instances | None = None

    def few(self) -> Instances:
        """Instances of the current problem with a few states each."""
        if self._few is None or self._few.problem is not self.problem:
            self._few = Instances(self.problem, FEW_STATES)
        return self._few

    @cached_property
    def variants(self) -> tuple[Problem, ...]:
        """The problems to search: first without the unread variables, if there are any, and then with them.

        An unread variable multiplies the states and the atoms, but some invariants need a history variable.
        """
        problem, typing = self.problem, self.problem.typing
        system = without_unread(problem.system, (problem.goal, *problem.additions.hints, *problem.steps))
        if system is problem.system:
            return (problem,)
        read, types = set(system.variables), typing.only(system.variables).types
        if not typing.name and (sampled := read_typing(system, types)):  # the unread variables hid states
            types = {**sampled.types, **{v: t for v, t in types.items() if v not in sampled.types}}
        frozen = tuple(f for f in typing.frozen if read.issuperset(variables_in(f, system.definitions)))
        reduced = typing.only(()).with_types(types).with_frozen(frozen)
        missing = None if read <= types.keys() else typing.missing
        return replace(problem, system=system, typing=replace(reduced, missing=missing)), problem
