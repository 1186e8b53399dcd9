"""Explanations of failed steps, as text."""

from tlaverify.check.audit.citations import LINK
from tlaverify.check.session.advice.explanation import Explanation
from tlaverify.check.session.files import shown_place
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.outcome.transcribe import checked_theorem
from tlaverify.check.session.suggestions import find_smaller_steps
from tlaverify.explain.render.text import reading_lines
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Error, Unknown
from tlaverify.obligations.step_outline import theorem_id
from tlaverify.report.failures import conditional_diagnostic


def proved_line(obligation: Obligation) -> str:
    """The line for an obligation that needs no explanation.  A link names the theorem with the proof."""
    if obligation.kind != LINK:
        return f"{obligation.id}: proved"
    (proof,) = obligation.rests_on
    where = shown_place(proof.place)
    return f"{obligation.id}: its proof is that of {proof.fact} ({where})"


def heading(obligation: Obligation) -> list[str]:
    place = obligation.place
    return [f"{obligation.id}: not proved", f"  --> {shown_place(place)}:{place.column}", ""]


def found_lines(one: Explanation, width: int) -> list[str]:
    """The counterexample, or a line saying that none was found."""
    if one.reading is not None:
        return reading_lines(one.reading, width)
    if not isinstance(one.result.verdict, (Unknown, Error)):
        return []
    none = "no counterexample was found in small scopes (which proves nothing)"
    return [f"unknown: {one.result.verdict.reason}", *([] if one.lacks_only_definitions else [none])]


def advice_lines(one: Explanation, width: int, hinted: bool = False) -> list[str]:
    """The remaining findings of the explanation, or a suggestion for what to try next.

    hinted  whether the missing citation was printed before.
    """
    out: list[str] = []
    if one.result.parts:
        out += ["", *map(str, one.result.parts)]
    if one.claim is not None:
        out += one.claim.lines(width)
    if hinted:
        return out
    if one.missing is not None:
        out += ["", f"hint: {one.missing.advice()}"]
    elif one.stuttering is not None:
        out += ["", f"hint: {one.stuttering.advice()}"]
    elif one.reading is None and one.premises is None and not (one.claim and one.claim.trace):
        theorem = theorem_id(one.obligation.id)
        out += ["", f"hint: {find_smaller_steps(theorem)}"]
    return out


def conditions(run: Run) -> list[Diagnostic]:
    """Return a diagnostic for each theorem whose steps are proved but whose dependencies are not."""
    diagnostics = (conditional_diagnostic(checked_theorem(t)) for t in run.theorems)
    return [d for d in diagnostics if d is not None]
