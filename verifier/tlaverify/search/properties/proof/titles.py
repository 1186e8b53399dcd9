"""Names and comments that say what the parts of a temporal proof are for."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.induction.problem.fresh_names import take_first_words, to_camel_case
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Term
from tlaverify.search.properties.parts import FALSE, TRUE, Always, Initially, Liveness, PropertyPart
from tlaverify.search.properties.ranking.rules import Component, Helpful, Measure, Monotone, Position
from tlaverify.search.properties.reduction import Reduced


def name_property(formula: Term) -> str:
    if is_call(formula):
        return to_camel_case(formula.op.name) or "Goal"
    return "Goal"


def name_part(title: str, part: PropertyPart) -> str:
    return title + {Initially: "Init", Always: "Safety", Liveness: "Liveness"}[type(part.claim)]


def find_subject(term: Term) -> str:
    """The first action that the term names, or else its first variable."""
    symbols = symbols_in(term)
    actions = (s for s in symbols if s.kind is Kind.DEFINED and s.level is Level.ACTION)
    return next(
        (to_camel_case(s.name) for s in (*actions, *(s for s in symbols if s.kind is Kind.VARIABLE))), ""
    )


def sketch(title: str, part: Reduced) -> str:
    """The argument of a liveness part, with a line for each component; empty for other parts."""
    lines = [*map(_sketch_line, part.ranking.components)] if part.ranking else []
    if not any(lines):
        return ""
    return "\n".join([Comment.SKETCH.format(title), *dict.fromkeys(filter(None, lines)), Comment.SKETCH_END])


def _sketch_line(component: Component) -> str:
    if isinstance(component, Helpful):
        action = find_subject(component.fair.taken)
        return action and Comment.SKETCH_FAIR.format(action, "strong" if component.fair.strong else "weak")
    forms = {Position: Comment.SKETCH_POSITION, Monotone: Comment.SKETCH_MONOTONE}
    return forms.get(type(component), Comment.SKETCH_RANK).format(_name_measured(component))


def _name_measured(component: Component) -> str:
    """The first variables or state functions of which the component speaks."""
    symbols = symbols_in(component.queue if isinstance(component, Position) else component.conclusion)
    named = (s for s in symbols if s.kind in (Kind.VARIABLE, Kind.DEFINED) and s.level is Level.STATE)
    return ", ".join(take_first_words((s.name for s in named), 3)) or "constants"


def name_fact(component: Component) -> str:
    """A name for the component's conclusion."""
    return _choose_titles(component)[1]


def _choose_titles(component: Component) -> tuple[str, str]:
    """Names for the premise and for the conclusion."""
    if isinstance(component, Helpful):
        if component.fair.taken == FALSE:
            return "RegionStable", "RegionAvoided"
        action = find_subject(component.fair.taken)
        return f"{action}Waits", action + ("Disabled" if component.case == TRUE else "Unhelpful")
    if isinstance(component, Position):
        return f"{find_subject(component.queue)}Advances", f"{find_subject(component.queue)}Stalled"
    subject = "Rank" if isinstance(component, Measure) else find_subject(component.conclusion)
    return subject + ("Monotone" if isinstance(component, Monotone) else "NeverGrows"), f"{subject}Fixed"


def add_titles(
    units: Iterable[ModuleUnit], title: str, parts: Sequence[Reduced], steps: Mapping[Term, str], goal: str
) -> Iterator[ModuleUnit]:
    """Describe the premises: ``steps`` names those about steps, and ``goal`` the others."""
    comment = Comment.COVERED if any(part.ranking for part in parts) else Comment.IMPLIES
    notes = {goal: (f"{title}Inv", comment.format(title))}
    for part in parts:
        notes.update(zip((steps[step] for step in part.steps), _list_step_notes(title, part), strict=True))
    for unit in units:
        own, said = notes.get(unit.name, (unit.title, unit.comment))
        yield replace(unit, title=own, comment=said)


def _list_step_notes(title: str, part: Reduced) -> Iterator[tuple[str, str]]:
    if part.ranking is not None:
        if part.ranking.kept:
            yield "StaysPending", Comment.KEPT.format(title)
        for component in part.ranking.components:
            if isinstance(component, Helpful):
                action = find_subject(component.fair.taken)
                comment = Comment.HELPFUL.format(action) if action else Comment.KEPT.format(title)
            else:
                forms = {Position: Comment.POSITION, Monotone: Comment.MONOTONE}
                comment = forms.get(type(component), Comment.RANK).format(title, _name_measured(component))
            yield _choose_titles(component)[0], comment
    elif part.mapped:
        yield from (
            (f"{to_camel_case(m.action.name)}Refines", Comment.MAPPED.format(m.action.name))
            for m in part.mapped
        )
    else:
        yield from ((f"{title}Step", Comment.STEP.format(title)) for _ in part.steps)
