"""A counterexample as text for a terminal."""

import textwrap
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.explain.citations.missing import unused_assumptions_message
from tlaverify.explain.counterexample.action import STUTTERING
from tlaverify.explain.counterexample.forgotten import UnconstrainedVariables
from tlaverify.explain.counterexample.reading import Reading, Values
from tlaverify.explain.counterexample.why import why_lines
from tlaverify.explain.layout import Layout, enumerated, wrap_text
from tlaverify.kernel.shapes import is_call
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Function, Value, domain, pairs, to_text

WIDTH: Final = 80
_MAX_NAME_CHARS: Final = 40
_MAX_SHORT: Final = 14


def reading_lines(reading: Reading, width: int = WIDTH) -> list[str]:
    """The explanation of a counterexample: the summary, the constants, the states with their changes, the
    false part.  Only long words exceed ``width``."""
    layout = reading.layout(width)
    out = textwrap.wrap(headline(reading), width)
    out += section(layout, "constants", (*reading.constants, *reading.table))
    out += section(layout, "state before" if reading.stepwise else "state", reading.before)
    if reading.stepwise:
        out += _step(layout, reading)
        out += ["", "  state after", *changes(layout, reading.before, reading.after)]
    why = list(why_lines(reading.reasons, layout, goal=reading.goal))
    if why:
        title = "what is false in the next state" if reading.inductive else "what is false"
        out += ["", f"  {title}", *why]
    return [*out, *undecided_lines(reading, width)]


def short_lines(reading: Reading, width: int = WIDTH) -> list[str]:
    """A short form for a list of failures, without headings and with a limited number of lines."""
    layout = reading.layout(width)
    body: list[str] = []
    for name, value in (*reading.constants, *reading.table, *reading.before):
        body += layout.assigned(f"{name} = ", value, 2)
    if reading.stepwise:
        wide = reading.layout(width + 2)
        body += [line[2:] for line in changes(wide, reading.before, reading.after)]
    why = [line[2:] for line in why_lines(reading.reasons, reading.layout(width + 2), brief=True)]
    if len(body) > _MAX_SHORT:
        body = [*body[: _MAX_SHORT - 1], "  ..."]
    return [*textwrap.wrap(headline(reading), width), *body, *why, *undecided_lines(reading, width)]


def headline(reading: Reading) -> str:
    """A sentence that summarises the counterexample."""
    if reading.unused:
        return f"{unused_assumptions_message(reading.unused)} (without them the goal may be false, as here)"
    if reading.forgotten is not None:
        they = "it" if len(reading.forgotten.variables) == 1 else "they"
        return f"{_forgotten(reading, reading.forgotten)}, so {they} may be anything after it"
    if not reading.inductive:
        place = "in this step" if reading.stepwise else "here"
        return f"does not follow: all assumptions hold {place}, and the goal does not"
    goal = next((reading.layout().formula(r.term) for r in reading.reasons if r.primed and not r.holds), "")
    assumed = _join_names(sorted(reading.assumed, key=lambda name: name != goal))
    if assumed == goal:
        wrong = "does not"
    elif goal and len(goal) <= _MAX_NAME_CHARS:
        wrong = f"does not satisfy {goal}"
    else:
        wrong = "makes the goal false"
    step = "the next one" if reading.action is None else f"{action_text(reading.action)} leads to one that"
    return f"not inductive: this state satisfies {assumed}, and {step} {wrong}"


def _forgotten(reading: Reading, what: UnconstrainedVariables) -> str:
    named = reading.action is not None and reading.action.name != STUTTERING
    return what.text(reading.action.name if named and reading.action else "the step")


def violation_text(reading: Reading) -> str:
    """``Note(w2) breaks Fenced``, with the innermost named part of the goal that is false in the next state.

    If the goal is about a single state: ``Fenced is false``.  Empty if no false part has a name.
    """
    if reading.forgotten is not None:
        return _forgotten(reading, reading.forgotten)
    named = [
        r.term for r in reading.reasons if r.primed == reading.inductive and not r.holds and is_call(r.term)
    ]
    if not named:
        return ""
    if not reading.inductive:
        return f"{reading.layout().formula(named[-1])} is false"
    step = "the step" if reading.action is None else action_text(reading.action)
    return f"{step} breaks {reading.layout().formula(named[-1])}"


def action_text(action: ActionTaken, whole: bool = False) -> str:
    """The action with its arguments, such as ``Phase2b(a2)``; long ones are omitted unless ``whole``."""
    if action.name == STUTTERING or not action.arguments:
        return action.name
    text = f"{action.name}({', '.join('...' if v is None else to_text(v) for v in action.arguments)})"
    return text if whole or len(text) <= _MAX_NAME_CHARS else f"{action.name}(...)"


def _join_names(names: Sequence[str]) -> str:
    short = [n for n in names if len(n) <= _MAX_NAME_CHARS]
    if not short:
        return "what is assumed"
    if len(short) == 1 or len(names) <= 3:
        return enumerated(short)
    return f"{short[0]} and all other assumptions"


def section(layout: Layout, title: str, values: Values) -> Iterator[str]:
    if values:
        yield ""
        yield f"  {title}"
        for name, value in values:
            yield from layout.assigned(f"{name} = ", value, 4)


def _step(layout: Layout, reading: Reading) -> Iterator[str]:
    """The action with the witnesses of its existential quantifiers."""
    action = reading.action
    constants = dict(reading.constants)
    if action is None or action.name == STUTTERING:
        return
    telling = [(n, v) for n, v in action.witnesses if constants.get(n) != v]
    yield from section(layout, f"{action_text(action)} with", tuple(telling))


def changes(layout: Layout, before: Values, after: Values) -> Iterator[str]:
    """The changes in the next state; for a set or function, only the changed elements."""
    old = dict(before)
    changed = [(n, v) for n, v in after if old.get(n) != v]
    for name, value in changed:
        yield from _difference(layout, f"{name}'", name, old.get(name), value)
    same = [n for n, _ in after if n not in dict(changed)]
    if same:
        yield from wrap_text(f"unchanged: {', '.join(same)}", layout.width, 4, 2)


def _difference(layout: Layout, new_name: str, name: str, old: Value | None, new: Value) -> Iterator[str]:
    if isinstance(old, frozenset) and isinstance(new, frozenset) and old & new:
        yield f"    {new_name} = {name}"
        for sign, elements in (("+ ", new - old), ("- ", old - new)):
            for element in ORDER.sorted(elements):
                yield from layout.assigned(sign, element, 6)
    elif isinstance(old, FiniteFunction) and isinstance(new, FiniteFunction) and domain(old) == domain(new):
        before, after = pairs(old), pairs(new)
        for k in ORDER.sorted(domain(new)):
            if before[k] != after[k]:
                index = f"[{layout.flat(k)}]"
                yield from _difference(layout, new_name + index, name + index, before[k], after[k])
    else:
        was = ""
        if old is not None and not isinstance(old, (frozenset, tuple, Function)):
            was = f"   (was {layout.flat(old)})"
        yield from layout.assigned(f"{new_name} = ", new, 4, was)


def undecided_lines(reading: Reading, width: int) -> list[str]:
    """The lines about uncited assumptions whose truth the evaluator cannot determine."""
    if not reading.undecided:
        return []
    names = ", ".join(n for n in reading.undecided if n) or "an unnamed ASSUME"
    return ["", *wrap_text(f"{names} is not cited, and could not be evaluated here", width, 2)]
