"""Explain why the goal is false: the definition, its conjunct, the values, and the false formula."""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.explain.counterexample.blame import Blame
from tlaverify.explain.layout import Layout, enumerated, wrap_text, wrapped_formula
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.shapes import is_call, is_universal
from tlaverify.kernel.term import Apply, Kind, Level, Term, builtin, is_builtin
from tlaverify.models.evaluate.values import Value

_MAX_LINES: Final = 4
_MAX_PART_CHARS: Final = 60
_MAX_UNBROKEN_CHARS: Final = 40
_HARD_SPACE: Final = "\N{NO-BREAK SPACE}"
_MAX_ALTERNATIVES: Final = 4


def why_lines(
    reasons: Sequence[Blame], layout: Layout, brief: bool = False, goal: str = "the goal"
) -> Iterator[str]:
    """The lines from the goal to its smallest false part; with ``brief`` set, only the last formula."""
    if not reasons:
        return
    last = reasons[-1]
    asserted = max((i for i, r in enumerate(reasons) if not r.holds), default=0)
    home = max((i for i in range(asserted) if _name(reasons[i].term, layout)), default=None)
    inside = reasons[(0 if home is None else home + 1) : asserted + 1]
    subject = goal if home is None else _home(reasons, home, layout)
    values = _new_values(reasons[: asserted + 1])
    part = next((r for r in inside[:-1] if r.conjunct), None)
    part = part or next((r for r in inside[:-1] if not is_universal(r.term)), None)
    if brief or part is None or part.term == reasons[asserted].term:
        yield from wrap_text(f"{subject}{'' if values else ' demands'}", layout.width, 4, 2)
        yield from _values(values, layout)
        if values:
            yield "    demands"
    else:
        yield from wrap_text(subject, layout.width, 4, 2)
        yield from _values(values, layout)
        if home is not None:
            yield "    its conjunct" if part.conjunct else "    says"
        elif part.conjunct:
            yield "    has the conjunct"
        yield from _formula(part.term, layout)
        yield "    demands"
    yield from _formula(reasons[asserted].term, layout)
    yield from _contradiction_lines(reasons[asserted + 1 :], last, reasons[asserted], layout)


def _name(term: Term, layout: Layout) -> str:
    """The name of a defined formula, without arguments if they are long; empty for other formulas."""
    if is_call(term):
        text = layout.formula(term)
        return text if len(text) <= _MAX_PART_CHARS else term.op.name
    return ""


def _home(reasons: Sequence[Blame], home: int, layout: Layout) -> str:
    """The definition and the one that contains it: ``MsgInv, a part of Inv``."""
    name = _name(reasons[home].term, layout)
    outer = next((n for r in reasons[:home] if (n := _name(r.term, layout)) and n != name), "")
    return f"{name}, a part of {outer}" if outer else name


def _new_values(reasons: Sequence[Blame]) -> list[tuple[str, Value]]:
    """The values of the bound variables, without repetitions."""
    return list(dict.fromkeys(pair for r in reasons for pair in r.values))


def _values(values: Sequence[tuple[str, Value]], layout: Layout) -> Iterator[str]:
    for i, (name, value) in enumerate(values):
        yield from layout.assigned(f"{'   ' if i else 'at '}{name} = ", value, 4)


def _formula(term: Term, layout: Layout) -> Iterator[str]:
    """The formula; a long one is cut off."""
    lines = wrapped_formula(layout.formula(term, max(30, layout.width - 7)), layout.width)
    if len(lines) > _MAX_LINES + 1:
        lines = [*lines[:_MAX_LINES], "       ..."]
    yield from lines


def _contradiction_lines(
    flipped: Sequence[Blame], last: Blame, asserted: Blame, layout: Layout
) -> Iterator[str]:
    """Yield the "but ..." lines, which show the values that contradict the formula."""
    if flipped:
        known = set(asserted.values)
        new = [(n, v) for n, v in _new_values(flipped) if (n, v) not in known]
        values = [_unbroken(f"{n} = {layout.flat(v)}") for n, v in new]
        head = f"but {' and '.join(values)} makes this TRUE" if values else "but this is TRUE"
        shown = f"~({layout.formula(last.term)})"
        if values or layout.formula(asserted.term) not in (shown, f"~{layout.formula(last.term)}"):
            yield from _wrap_sentence(head, layout)
            yield from _formula(last.term, layout)
            facts = _facts(last, layout, set(_new_values([asserted, *flipped])))
            if facts:
                yield from _wrap_sentence(f"for {facts}", layout)
            return
    known = set(last.values)
    if last.each:
        yield "    but every alternative is false"
        for term, reason in last.each[:_MAX_ALTERNATIVES]:
            yield from _alternative(term, reason, known, layout)
        if len(last.each) > _MAX_ALTERNATIVES:
            yield "       ..."
        return
    words = _note(last, layout) or _facts(last, layout, known)
    if words:
        yield from _wrap_sentence(f"but {words}", layout)


def _note(reason: Blame, layout: Layout) -> str:
    """The note of the reason, with the element that it is about."""
    if reason.culprit is None:
        return reason.note
    head = f"{_unbroken(layout.flat(reason.culprit))} is not in it"
    return f"{head}: {reason.note}" if reason.note else head


def _alternative(term: Term, reason: Blame, known: set[tuple[str, Value]], layout: Layout) -> Iterator[str]:
    """A disjunct and why it is false: ``Before(i, j): number[i] > 0, but number[i] = 0``."""
    both = map(layout.formula, (term, reason.term))
    texts = dict.fromkeys(t for t in both if len(t) <= _MAX_PART_CHARS)
    facts = [f for f in (_note(reason, layout) or _facts(reason, layout, set(reason.values)),) if f]
    # state the value of a variable whose name has another meaning in the formula above
    other = {n for n, _ in known} if facts else {n for n, _ in reason.values}
    new = [(n, v) for n, v in reason.values if (n, v) not in known and n in other]
    facts = [*(_unbroken(f"{n} = {layout.flat(v)}") for n, v in new), *facts]
    summary = ": ".join(texts) or "one"
    yield from _wrap_sentence(f"{summary}, but {', '.join(facts)}" if facts else summary, layout, 7)


def _facts(last: Blame, layout: Layout, known: set[tuple[str, Value]]) -> str:
    """The values of the formula's subexpressions: ``m.bal = 1 and b = 0``."""
    out = []
    whole = layout.formula(last.term, 10_000)
    for term, value in last.parts:
        text = layout.formula(builtin("'", term) if last.primed and _varies(term) else term)
        line = f"{text} = {layout.flat(value)}"
        if len(line) <= _MAX_PART_CHARS and text != layout.flat(value) and (text, value) not in known:
            if last.holds and line in whole:
                continue  # the formula itself states it
            out.append(_unbroken(line))
    return enumerated(out)


def _varies(term: Term) -> bool:
    return any(
        isinstance(t, Apply) and t.op.kind is not Kind.BUILTIN and t.op.level is not Level.CONSTANT
        for t in subterms(term)
    ) and not is_builtin(term, "'")


def _unbroken(text: str) -> str:
    """The text with non-breaking spaces, if it is short."""
    return text.replace(" ", _HARD_SPACE) if len(text) <= _MAX_UNBROKEN_CHARS else text


def _wrap_sentence(text: str, layout: Layout, indent: int = 4) -> list[str]:
    return [line.replace(_HARD_SPACE, " ") for line in wrap_text(text, layout.width, indent, 4)]
