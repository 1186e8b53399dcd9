"""The condition under which a case fails, as text and as plain values."""

from __future__ import annotations

from typing import Any, Final

from tlaverify.explain.conditions.condition import Condition
from tlaverify.explain.conditions.condition_theorem import theorem_text
from tlaverify.explain.layout import wrap_text, wrapped_formula
from tlaverify.kernel.term import Apply, Term, is_builtin
from tlaverify.language.semantics.printing import ONE_LINE, Writer

_MAX_GOAL_CHARS: Final = 40

NONE_FOUND: Final = "could not describe when it fails in the module's terms"


def condition_lines(condition: Condition | None, width: int) -> list[str]:
    """The lines that say when the case fails, what the prover confirms, and how to use this."""
    if condition is None:
        return ["", *wrap_text(NONE_FOUND, width, 2)]
    case = condition.case
    show = Writer(case.obligation.names).formula
    subject = "the step" if case.action is None else show(case.action)
    guard = f"the guard of {case.action.op.name}" if isinstance(case.action, Apply) else "the action"
    aim = show(_bare(condition.theorem.about))
    when = "when" if condition.exact else "only when"
    head = f"{subject} breaks {aim}" if len(aim) <= _MAX_GOAL_CHARS else f"{subject} breaks the goal"
    out = ["", "  when it fails", *wrap_text(f"{head}; the prover confirms {when}:", width)]
    out += wrapped_formula(theorem_text(condition.theorem, case, max(30, width - 7)), width)
    return [*out, *wrap_text(f"(strengthen {guard}, or the invariant, to exclude it)", width)]


def condition_object(condition: Condition) -> dict[str, Any]:
    """The condition as plain values for JSON; formulas are TLA+ text."""
    case = condition.case
    show = Writer(case.obligation.names, ONE_LINE).formula
    return {
        "formula": show(condition.formula),
        "negation": show(condition.negated),
        "exact": condition.exact,
        "theorem": theorem_text(condition.theorem, case, ONE_LINE),
        "action": None if case.action is None else show(case.action),
        "goal": show(case.obligation.goal),
        "constants": [
            {"name": s.name, "domain": None if d is None else show(d), "of": kind}
            for kind, bound in (("action", case.of_action), ("goal", case.of_goal))
            for s, d in bound
        ],
    }


def _bare(term: Term) -> Term:
    return term.args[0] if is_builtin(term, "'") else term
