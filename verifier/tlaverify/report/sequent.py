"""An obligation as TLA+ text: the usable facts above a line, the goal below it."""

from collections.abc import Iterable, Iterator
from itertools import groupby

from tlaverify.check.session.files import shown_place
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Kind, Symbol
from tlaverify.language.semantics.one_line import declared
from tlaverify.language.semantics.printing import Writer, called, declaration

_KEYWORDS = {Kind.CONSTANT: "CONSTANT", Kind.VARIABLE: "VARIABLE"}
_NEXT_FACT = ",\n       "


def sequent_lines(obligation: Obligation) -> Iterator[str]:
    """The lines of one obligation.

    They are a comment with its id and place, the declared names, each usable fact with the name that cites
    it, the definitions that may be expanded, a line, and the goal.  At the step's place, facts and goal can
    be copied into an ASSUME/PROVE that states the obligation.
    """
    place = obligation.place
    yield f"\\* {obligation.id}  ({shown_place(place)}:{place.column})"
    if obligation.refused:
        yield f"\\* {obligation.refused}"
        return
    if obligation.omitted:
        yield "\\* the proof is omitted or missing"
    writer = Writer(obligation.names)
    facts = [(writer.statement(h.statement), h.name) for h in obligation.hypotheses]
    goal = writer.formula(obligation.goal)
    here = obligation.names
    for keyword, names in _declarations(s for s in obligation.declared if here is None or here.path(s)):
        yield f"{keyword} {', '.join(names)}"
    given = [*((declaration(symbol, name), "") for symbol, name in writer.new.items()), *facts]
    for number, (text, name) in enumerate(given, 1):
        yield from _fact(f"{text}," if number < len(given) else text, name)
    visible = sorted(filter(None, (called(s, here) for s in obligation.visible)))
    if visible:
        yield f"DEF {', '.join(visible)}"
    yield "-" * 60
    yield from goal.split("\n")


def sequent_formula(obligation: Obligation) -> str | None:
    """The obligation as a statement, ``ASSUME ... PROVE ...`` or its goal alone; None if it is refused.

    The statement declares the proof's own symbols with NEW.  Definitions are not expanded.
    """
    if obligation.refused:
        return None
    writer, here = Writer(obligation.names), obligation.names
    facts = [writer.statement(h.statement, 7) for h in obligation.hypotheses]
    goal = writer.formula(obligation.goal, 7)
    local = (s for s in obligation.declared if "!" in s.scope and (here is None or here.path(s)))
    new = [declaration(s, name) for s, name in (*((s, s.name) for s in local), *writer.new.items())]
    return f"ASSUME {_NEXT_FACT.join((*new, *facts))}\nPROVE  {goal}" if new or facts else goal


def _declarations(symbols: Iterable[Symbol]) -> Iterator[tuple[str, list[str]]]:
    """The declared names in order. Adjacent declarations of the same kind are merged."""
    for keyword, group in groupby(symbols, lambda s: _KEYWORDS.get(s.kind, f"NEW {s.level.name}")):
        yield keyword, [declared((symbol,), (symbol.name,))[0] for symbol in group]


def _fact(text: str, name: str) -> Iterator[str]:
    first, *rest = text.split("\n")
    yield f"{first}  \\* {name}" if name else first
    yield from rest
