"""Explain why the steps of an instance cannot be searched: which type or action has too many values."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.encodings.finite.state_pair import StatePair
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.problem.problem import NotSearched, Problem
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.evaluate.work import OutOfFuel
from tlaverify.search.infer.samples.sample import Sample

TOO_LARGE: Final = (TooLarge, OutOfFuel, OverflowError, RecursionError, MemoryError)
"""The exceptions for a step formula that is too large."""

_NARROWER: Final = "name a type invariant with fewer values: --types TypeOK"


def build_refusal(problem: Problem, sample: Sample, steps: int) -> NotSearched:
    """Build the error for an instance whose circuit is too large. It blames a type or an action.

    steps  the largest number of ground formulas.
    """
    system = problem.system
    nothing = ("there are too many", system.place, "")
    what, place, hint = next(_blame_action(problem, sample, steps), nothing)
    marks = () if place is None else (Annotation(place),)
    message = f"the steps of a small instance cannot be searched: {what}"
    return NotSearched([Diagnostic("not-searched", message, marks, hints=(hint,) if hint else ())])


def _blame_action(problem: Problem, sample: Sample, steps: int) -> Iterator[tuple[str, Place | None, str]]:
    system, types = problem.system, problem.typing.types

    def build_step(variables: Iterable[Symbol]) -> StatePair:
        return StatePair(
            sample.instance.constants,
            types={v: types[v] for v in variables},
            definitions=system.definitions,
            integers=sample.bounds.numbers,
            searched=sample.bounds.wider,
            steps=steps,
        )

    typed = system.module.scope.lookup(problem.typing.name) if problem.typing.name else None
    where = typed.definition.place if isinstance(typed, Defined) else system.place
    for variable, type_ in types.items():
        try:
            build_step([variable])
        except TOO_LARGE:
            yield f"{variable.name} \\in {show(type_)} has too many values", where, _NARROWER
            return
    whole = build_step(types)
    for action in system.actions:
        try:
            whole.formula(action.closed)
        except TOO_LARGE:
            yield f"{action.name} has too many cases, or may range over an infinite set", action.place, ""
