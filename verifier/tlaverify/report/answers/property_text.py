"""The proof of an invariant or a temporal property, or the reason for its failure, as text for a terminal."""

import textwrap
from collections.abc import Iterator, MutableSet

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, conjunction, is_builtin, negation
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.report.answers.retries import retry_lines, suggest_retries
from tlaverify.report.answers.text import lemma_lines, outcome_lines, proved_sentence, unproved_lines
from tlaverify.report.answers.violations import behaviour_lines
from tlaverify.report.sizes import describe_sizes
from tlaverify.search.answers.answer import (
    CheckAnswer,
    OpenAttempt,
    ProofAttempt,
    ProvedAttempt,
    RefusedAttempt,
)
from tlaverify.search.invariance.checked import Checked
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.properties.outcome import PropertyOutcome
from tlaverify.search.properties.parts import FALSE, TRUE, PropertyPart, for_all
from tlaverify.search.properties.ranking.rules import (
    Component,
    Helpful,
    Measure,
    Monotone,
    Position,
    Shrinking,
)
from tlaverify.search.properties.step_map import MappedAction


def attempt_lines(
    answer: CheckAnswer, command: str, width: int, quiet: bool = False, shown: MutableSet[Term] | None = None
) -> Iterator[str]:
    """The result of the search for a proof, then what the states have shown if it is not a proof.

    ``command`` repeats the search.  For ``quiet`` and ``shown`` see ``outcome_lines``.
    """
    name, finding, attempt = answer.check.name, answer.finding, answer.attempt
    assert attempt is not None
    if answer.is_settled_by_exploration:
        yield from textwrap.wrap(f"{name} is settled by exploration: it is {finding.phrase}", width)
        return
    if finding.violation is not None and not attempt.proved:
        yield from _missing_lines(name, attempt, width)
        yield from retry_lines(suggest_retries(answer), command)
        return
    if attempt.violation is not None and finding.coverage.states and finding.coverage.model:
        said = f"{name} is {finding.phrase}; {finding.coverage.locate(attempt.violation)} it is not:"
        yield from textwrap.wrap(said, width)
        yield ""
    if isinstance(attempt, OpenAttempt) and attempt.objection:
        yield from textwrap.wrap(f"{name} is not proved: {attempt.objection}", width)
    elif attempt.temporal is not None:
        yield from _temporal_lines(name, attempt, width, quiet, shown=shown)
    elif attempt.problem is not None and attempt.outcome is not None:
        yield from outcome_lines(attempt.problem, attempt.outcome, width, quiet, shown=shown)
    elif attempt.interrupted:
        yield f"interrupted; {name} is neither proved nor refuted"
    yield from retry_lines(suggest_retries(answer), command)
    if attempt.proved and finding.violation is not None:
        yield from textwrap.wrap(f"but {name} is {finding.phrase}", width)
    if attempt.proved or attempt.violation is not None:
        return
    if finding.coverage.states:
        yield from textwrap.wrap(f"{name} is {finding.phrase}", width)
    if not isinstance(attempt, RefusedAttempt):
        return
    for refusal in attempt.reasons:
        place = refusal.annotations[0].place if refusal.annotations else None
        where = f" ({place.path}:{place.line})" if place else ""
        yield from textwrap.wrap(f"no proof: {refusal.message}{where}", width)
        yield from (f"hint: {hint}" for hint in refusal.hints)


def _temporal_lines(
    name: str, attempt: ProofAttempt, width: int, quiet: bool, shown: MutableSet[Term] | None
) -> Iterator[str]:
    """The step map, the rankings, the lemmas and the verdict. For the arguments see ``outcome_lines``."""
    temporal, problem, outcome = attempt.temporal, attempt.problem, attempt.outcome
    assert temporal is not None
    if attempt.violation is not None:
        headline = f"{name} is false in this behaviour of a small instance"
        yield from behaviour_lines(headline, attempt.violation.trace, width)
    elif temporal.unranked is not None:
        part = for_all(temporal.unranked.bounds, temporal.unranked.formula)
        yield f"{name} is not proved: {temporal.missing}; the open part is"
        yield f"  {show(part, width, 2)}"
    elif attempt.proved and temporal.checked is not None and outcome is None:
        yield from _verdict(name, attempt, temporal.checked, width)
    elif temporal.spent:
        yield f"{name} is not proved: {temporal.missing}"
    elif problem is None or outcome is None:
        yield f"{name} is not proved: the premises of each ranking that was tried are false in some instance"
    else:
        yield from () if quiet and attempt.proved else _reduction_lines(name, temporal, attempt.proved, width)
        if temporal.checked is None or not isinstance(outcome, Synthesised):
            yield from outcome_lines(problem, outcome, width, quiet, shown=shown)
            if temporal.uncovered:
                yield from textwrap.wrap(f"{name} is not proved: {temporal.missing}", width)
            return
        if not quiet:  # the search does not tell for which premise a lemma is needed
            yield from lemma_lines((replace(x, needs=()) for x in outcome.list_lemmas(name)), width, shown)
        yield from _verdict(name, attempt, temporal.checked, width)
    yield from _missing_lines(name, attempt, width)


def _missing_lines(name: str, attempt: ProofAttempt, width: int) -> Iterator[str]:
    """The fairness conditions that a property lacks."""
    temporal = attempt.temporal or PropertyOutcome()
    if temporal.fairness:
        yield ""
        said = f"{name} {temporal.missing}; adding this to the specification fixes it in small models:"
        yield from textwrap.wrap(said, width)
        yield from (f"  {show(fair.source, width, 2)}" for fair in temporal.fairness)
    elif temporal.finite:
        yield ""  # a hint follows


def step_map_rows(temporal: PropertyOutcome) -> Iterator[tuple[str, str]]:
    """Each concrete action, with the abstract steps that it implements. Conditions appear only if proved."""
    proved = temporal.plan.exact if temporal.plan else ()
    for mapped in (a for part in temporal.parts for a in part.mapped):
        call = mapped.action.formula
        if isinstance(call, Apply) and call.op.name == mapped.action.name:
            own = flat_text(call)
        else:
            own = mapped.action.name
        exact = mapped.exact in (*proved, mapped.premise)
        yield flat_text(mapped.case[0]) if mapped.case else own, _targets(mapped, exact)


def ranking_rows(temporal: PropertyOutcome) -> Iterator[tuple[str, list[str]]]:
    """Each liveness part, with the components of its ranking in words."""
    for reduced in temporal.parts:
        if (ranking := reduced.ranking) is not None:
            kept = [f"holds throughout: {flat_text(conjunction(ranking.kept))}"] if ranking.kept else []
            yield _title(reduced.part), [*kept, *map(_words, ranking.components)]


def _title(part: PropertyPart) -> str:
    r"""The part's formula. An INSTANCE spells out ``WF_v(A)`` as ``... \/ []<><<A>>_v``, which is long."""
    step = part.formula.args[-1] if is_builtin(part.formula, "\\/") else None
    for operator in ("[]", "<>"):
        step = step.args[0] if is_builtin(step, operator) else None
    if is_builtin(step, "<<>>_"):
        return f"the fairness of {flat_text(step.args[0])}"
    return flat_text(for_all(part.bounds, part.formula))


def _reduction_lines(name: str, temporal: PropertyOutcome, proved: bool, width: int) -> Iterator[str]:
    guessed = "" if proved else ", as seen in small instances"
    if rows := list(step_map_rows(temporal)):
        yield f"step map of {name}{guessed}:"
        column = min(max(len(action) for action, _ in rows), width // 3)
        for action, targets in rows:
            yield from _wrap_after_head(f"  {action:{column}}  ", targets, width)
    for formula, components in ranking_rows(temporal):
        yield from textwrap.wrap(f"ranking for {textwrap.shorten(formula, 2 * width)}{guessed}:", width)
        for number, words in enumerate(components, 1):
            yield from _wrap_after_head(f"  {number}. ", words, width)


def _targets(mapped: MappedAction, exact: bool) -> str:
    if not mapped.targets:
        return f"implements {flat_text(mapped.abstract.args[0])}, or stutters"
    if not exact:  # the premise may allow stuttering
        actions = [f"implements {flat_text(t.shown)}" for t in mapped.targets if t.action is not None]
        return ", or ".join(dict.fromkeys([*actions, "stutters"]))
    return "; else ".join(
        ("stutters" if t.action is None else f"implements {flat_text(t.shown)}")
        + (f" if {flat_text(t.condition)}" if t.condition is not None and t.condition != TRUE else "")
        for t in mapped.targets
    )


def _words(component: Component) -> str:
    each = ", ".join(f"{b.symbol.name} \\in {flat_text(b.domain)}" for b in component.bounds if b.domain)
    case = component.case if isinstance(component, Helpful | Measure) else TRUE
    phrases = [_role(component)]
    if case != TRUE:
        phrases.append(f"while {flat_text(case)}")
    if each:
        phrases.append(f"for each {each}")
    return ", ".join(phrases)


def _role(component: Component) -> str:
    match component:
        case Helpful(fair=fair) if fair.taken == FALSE:
            return f"recurs: {flat_text(negation(fair.enabled))}"
        case Helpful():
            return f"helpful: {flat_text(component.fair.formula)}"
        case Monotone():
            return f"stays true: {flat_text(component.predicate)}"
        case Measure():
            return f"{'advances' if component.is_label else 'decreases'}: {flat_text(component.title)}"
        case Shrinking():
            return f"decreases: the size of {flat_text(component.elements)}"
        case Position():
            which = f"the {'last' if component.last else 'first'} element with {flat_text(component.element)}"
            return f"decreases: the position in {flat_text(component.queue)} of {which}"


def proved_line(name: str, attempt: ProvedAttempt) -> str:
    """The verdict for a proved invariant or temporal property."""
    outcome, checked = attempt.outcome, attempt.temporal.checked if attempt.temporal else None
    scope = describe_sizes(
        attempt.fixed_sizes, attempt.guesses, switches=attempt.switches, bounds=attempt.bounds
    )
    if isinstance(outcome, Synthesised):
        if checked is None:
            return proved_sentence(name, outcome, scope)
        return proved_sentence(name, replace(outcome, checked=checked), scope)
    count = "" if checked is None else f" ({plural(len(checked.results), 'obligation')})"
    return f"{name} is proved {scope}, by the strategies of verify prove{count}"


def _verdict(name: str, attempt: ProofAttempt, checked: Checked, width: int) -> Iterator[str]:
    if isinstance(attempt, ProvedAttempt | OpenAttempt) and attempt.assumptions:
        yield from ("", "assumed:")
        yield from (
            f"  {origin + ': ' if origin else ''}{show(f, width, 4)}" for origin, f in attempt.assumptions
        )
    yield ""
    if attempt.proved:
        yield from textwrap.wrap(proved_line(name, attempt), width)
        return
    yield f"{name} is not proved: {len(checked.unproved)} of {len(checked.results)} obligations are open"
    yield from unproved_lines(checked, width)


def _wrap_after_head(head: str, text: str, width: int) -> list[str]:
    return textwrap.wrap(
        text, width, initial_indent=head, subsequent_indent=" " * len(head), break_on_hyphens=False
    )


def flat_text(term: Term) -> str:
    return show(term, ONE_LINE)
