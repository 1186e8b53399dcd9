"""Explain why the equation of a recursive definition could not be used."""

from collections.abc import Callable, Sequence

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.work import OutOfWork
from tlaverify.obligations.prepare import prepare


def unused_equations(
    obligations: Sequence[Obligation], proved: Callable[[Sequence[Obligation]], Sequence[bool]]
) -> list[str]:
    """Return a note for each expandable recursive definition whose equation the encoder could not use.

    proved  tells which obligations are proved.  It is used to check that the recursion terminates.
    """
    reasons: dict[str, str] = {}
    termination: dict[str, Obligation] = {}
    for obligation in obligations:
        try:
            recursive = prepare(obligation).recursive
        except DiagnosticError, OutOfWork:
            continue
        for definition in recursive:
            if definition.why_no_axioms:
                reasons.setdefault(definition.name, definition.why_no_axioms)
            else:
                goal = definition.termination_condition
                termination.setdefault(definition.name, replace(obligation, goal=goal))
    answers = proved(list(termination.values())) if termination else ()
    for name, terminates in zip(termination, answers, strict=True):
        if not terminates:
            reasons.setdefault(name, "no fact says that each of its calls has a smaller argument")
    return [f"note: the equation of {name} is not used: {why}" for name, why in reasons.items()]
