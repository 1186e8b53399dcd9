"""Make the unknown states of a sample's instance, or say which type or action has too many values."""

from collections.abc import Mapping
from typing import Final

from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem
from tlaverify.induction.finite.steps import StepSolver
from tlaverify.induction.problem.problem import NotSearched, Problem
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.scope import Defined
from tlaverify.search.infer.samples.sample import Sample

_MEMORY: Final = 3_000
"""In MiB.  The limits on formulas and gates are reached much earlier."""
_NARROWER: Final = "name a type invariant with fewer values: --types TypeOK"


def pick_states(sample: Sample, types: Mapping[Symbol, Term], steps: int, longest: int = 0) -> StepSolver:
    """A circuit about any two states of these types, within the sample's bounds.  Raises one of TOO_LARGE.

    steps    the largest number of ground formulas.
    longest  if given, the length of sequences in the first state.  The second may then exceed the bounds by
             one element, or by the wider numbers.
    """
    bounds, system = sample.bounds, FixedSystem.for_guesses(sample.instance, _MEMORY)
    limits = Limits(length=longest or len(bounds.numbers) or Limits().length)
    solver = StepSolver(system, Precision.FINITE, limits, is_brief=True)
    grounder = solver.grounder
    grounder.allow(steps)
    grounder.set_integers(bounds.numbers)
    before = solver.pick_state(types)
    if longest:
        grounder.set_integers(bounds.wider)
        grounder.limits = replace(limits, length=longest + 1)
    solver.enter(before, solver.pick_state(types))
    grounder.set_integers(bounds.wider)
    return solver


def build_refusal(problem: Problem, sample: Sample, steps: int) -> NotSearched:
    """Build the error for an instance whose circuit is too large. It blames a type or an action.

    steps  the largest number of ground formulas.
    """
    system, types = problem.system, problem.typing.types
    for variable, type_ in types.items():
        try:
            pick_states(sample, {variable: type_}, steps)
        except TOO_LARGE:
            typed = system.module.scope.lookup(problem.typing.name) if problem.typing.name else None
            place = typed.definition.place if isinstance(typed, Defined) else system.place
            return _refuse(f"{variable.name} \\in {show(type_)} has too many values", place, _NARROWER)
    whole = pick_states(sample, types, steps)
    for action in system.actions:
        try:
            whole.ground_action(action.closed)
        except TOO_LARGE:
            what = f"{action.name} has too many cases, or may range over an infinite set"
            return _refuse(what, action.place)
    return _refuse("there are too many", system.place)


def _refuse(what: str, place: Place | None, *hints: str) -> NotSearched:
    marks = () if place is None else (Annotation(place),)
    message = f"the steps of a small instance cannot be searched: {what}"
    return NotSearched([Diagnostic("not-searched", message, marks, hints=hints)])
