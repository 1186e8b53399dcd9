"""Test the statements of proved theorems in small interpretations (ADR 051).

A second solver cannot notice a wrong obligation.  This test can, because it starts from the statement.
"""

from functools import partial
from typing import Final

from tlaverify.check.falsify.claim import StatedTheorem, split_theorem, theorems_by_place
from tlaverify.check.falsify.search import SearchOutcome, falsify_claim
from tlaverify.check.session.outcome.results import Run, TheoremRun
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.structs import replace

GATE_STEPS: Final = 8_000
"""The evaluator's steps for each theorem in the gate: about 20 ms."""
CONFIRM_STEPS: Final = 80_000
"""The same for ``--confirm``, which may take longer."""


def falsify_proved(run: Run, project: Project, steps: int) -> Run:
    """The run with the ids of the tested theorems, and an internal error for each false one.

    A conditional theorem is left out: it may be false because a lemma without a proof is.
    After Ctrl-C, the run is marked as interrupted.
    """
    tested, errors = [], []
    for module, results in zip(project.modules, run.modules, strict=True):
        stated = {} if module.info is None else theorems_by_place(module.info)
        for theorem in results.theorems:
            if theorem.verdict != "proved" or theorem.outline.place not in stated:
                continue
            try:
                outcome = deeply(partial(_falsify, stated[theorem.outline.place], steps))
            except KeyboardInterrupt:
                return replace(run, interrupted=True)
            if outcome.tested:
                tested.append(theorem.outline.id)
            if outcome.counterexample is not None:
                errors.append(_describe_error(theorem, tuple(outcome.counterexample.lines())))
    return replace(run, tested=tuple(tested), diagnostics=(*run.diagnostics, *errors))


def _falsify(theorem: StatedTheorem, steps: int) -> SearchOutcome:
    return falsify_claim(split_theorem(theorem), steps)


def _describe_error(theorem: TheoremRun, counterexample: tuple[str, ...]) -> Diagnostic:
    shown = ("counterexample:", *(f"  {line}" for line in counterexample))
    return Diagnostic(
        "internal",
        f"{theorem.outline.id} was proved, but it is false",
        (Annotation(theorem.outline.head),),
        notes=shown if counterexample else ("its statement evaluates to FALSE",),
        hints=("this is a bug in tlaverify: do not rely on this proof, and please report the module",),
    )
