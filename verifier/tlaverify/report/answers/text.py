"""The result of a search as text for a terminal."""

import textwrap
from collections.abc import Iterable, Iterator, MutableSet
from typing import Final

from tlaverify.explain.layout import wrap_text
from tlaverify.explain.refute import refutation_of
from tlaverify.explain.render.trace_text import path_lines
from tlaverify.induction.assumptions.model_assumptions import list_instantiated_assumptions
from tlaverify.induction.problem.problem import Problem, list_guesses, name_switches
from tlaverify.kernel.term import Term, builtin, is_builtin
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import show
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.report.answers.violations import behaviour_lines
from tlaverify.report.sizes import describe_sizes
from tlaverify.search.invariance.checked import Checked
from tlaverify.search.invariance.outcome import (
    Falsified,
    Inconclusive,
    Inference,
    Synthesised,
    UsedLemma,
    describe_lemma,
)

_MAX_SHOWN: Final = 12
"""The number of lemmas to print after an unsuccessful search."""


def goal_name(problem: Problem) -> str:
    return problem.title or problem.name or "the property"


def outcome_lines(
    problem: Problem,
    outcome: Inference,
    width: int,
    quiet: bool = False,
    shown: MutableSet[Term] | None = None,
) -> Iterator[str]:
    """The lines of the result; the verdict comes last.

    quiet    whether to leave out the lemmas of a proof.
    shown    the lemmas that were printed before, which are only named; new ones are added.  None prints all.
    """
    match outcome:
        case Falsified():
            yield from false_lines(goal_name(problem), outcome, width)
        case Inconclusive():
            yield from _stuck_lines(problem, outcome, width)
        case Synthesised():
            yield from _proof_lines(problem, found=outcome, width=width, quiet=quiet, shown=shown)


def false_lines(name: str, outcome: Falsified, width: int) -> Iterator[str]:
    """The behaviour that makes the property false; ``name`` is the property's name."""
    steps = len(outcome.trace.actions)
    where = f"after {plural(steps, 'step')}" if steps else "before any step"
    missing = outcome.missing_assumptions[0] if outcome.missing_assumptions else None
    if is_builtin(missing, "\\notin"):
        where += ", where " + show(builtin("\\in", *missing.args))
    yield from behaviour_lines(f"{name} is false in a reachable state, {where}", outcome.trace, width)
    if outcome.missing_assumptions:
        yield ""
        known = list_instantiated_assumptions(outcome.trace.instance.system.module)
        for fact in (known[f] for f in outcome.missing_assumptions if f in known):
            which = f"ASSUME {fact.name}" if fact.symbol else f"the ASSUME in line {fact.place.line}"
            note = f"{which} of {fact.module} is not an assumption of a module that instantiates it"
            yield from textwrap.wrap(note, width)


def lemma_lines(
    lemmas: Iterable[UsedLemma], width: int, shown: MutableSet[Term] | None = None
) -> Iterator[str]:
    """The definitions of the lemmas, and what they are needed for.  For ``shown`` see ``outcome_lines``."""
    for lemma in lemmas:
        yield ""
        if shown is not None and lemma.formula in shown:
            yield f"{lemma.name}, as above"
            continue
        if shown is not None:
            shown.add(lemma.formula)
        yield f"{lemma.name} =="
        yield "  " + show(lemma.formula, width, 2)
        for target, action in lemma.needs:
            purpose = f"{action} to preserve " if action else ""
            yield f"     needed for {purpose}{target}"


def _stuck_lines(problem: Problem, stuck: Inconclusive, width: int) -> Iterator[str]:
    if stuck.proved:
        yield "proved so far:"
        yield from (f"  {show(lemma.formula, width, 2)}" for lemma in stuck.proved[:_MAX_SHOWN])
    yield from lemma_lines((describe_lemma(lemma, problem) for lemma in stuck.lemmas[:_MAX_SHOWN]), width)
    if len(stuck.lemmas) > _MAX_SHOWN:
        yield from ("", f"and {len(stuck.lemmas) - _MAX_SHOWN} more, which --json lists")
    yield ""
    name = goal_name(problem)
    if stuck.holds_for:
        yield from textwrap.wrap(
            f"{name} holds for {stuck.holds_for}: it is inductive there with these lemmas", width
        )
        return
    why = "the budget ran out" if stuck.spent else "no invariant was found"
    why = "interrupted" if stuck.interrupted else why
    if stuck.open is None:
        yield f"{why}; {name} is neither proved nor refuted"
        yield from textwrap.wrap(stuck.obstacle, width)
        return
    count = len(stuck.lemmas)
    found = {0: f"{name} holds", 1: "this lemma holds"}.get(count, f"these {count} lemmas hold")
    broken, step = stuck.open.broken or name, stuck.open
    effect = f"the next step makes {broken} false"
    if not step.way.actions:
        effect = f"{step.action} or {broken} evaluates an undefined expression"
    yield from textwrap.wrap(f"{why}; {found} in this state, and {effect}:", width)
    yield from path_lines(step.way, "state", width)
    yield ""
    yield f"the open step: Inv /\\ {step.action} => P', where Inv is the invariant so far, and P is"
    yield "  " + show(unfold_head(step.way.goal, problem.system.definitions), width, 2)
    yield ""
    yield from textwrap.wrap(stuck.open.apart.describe(), width)


def _proof_lines(
    problem: Problem, found: Synthesised, width: int, quiet: bool, shown: MutableSet[Term] | None
) -> Iterator[str]:
    name = goal_name(problem)
    if not quiet or found.checked.unproved:
        yield from lemma_lines(found.list_lemmas(name), width, shown)
    if not quiet:
        yield ""
    yield from _assumption_lines(problem, found, width)
    steps, left = len(found.checked.results), found.checked.unproved
    if not left:
        assumed = found.list_assumptions(problem)
        fixed = list_fixed_sizes(problem.system, (formula for _, formula in assumed))
        scope = describe_sizes(
            fixed, list_guesses(assumed), switches=name_switches(assumed), bounds=found.bounds
        )
        yield from textwrap.wrap(proved_sentence(name, found, scope), width)
        return
    if found.checked.interrupted:
        yield f"interrupted: {len(left)} of {steps} obligations unfinished"
        return
    if not any(isinstance(r.verdict, Refuted) for r in left):
        upto = f" ({found.extent})" if found.extent else ""
        lemmas = " with these lemmas" if found.lemmas else ""
        said = f"{name} is inductive{lemmas} in all instances examined{upto}"
        if not found.inductive:
            said = f"the SAT solver could not decide whether {name} is inductive{lemmas}"
        yield from textwrap.wrap(f"{said}; what blocks a proof for every size:", width)
    yield f"not proved: {len(left)} of {steps} obligations"
    yield from (*unproved_lines(found.checked, width), "")


def unproved_lines(checked: Checked, width: int) -> Iterator[str]:
    """Each open obligation of a proof, with its reason or its counterexample."""
    for result in checked.unproved:
        yield from ("", f"  {checked.find_statement(result) or result.step}")
        if isinstance(result.verdict, Unknown):
            yield from wrap_text(f"unknown: {result.verdict.reason}", width, 5)
        elif refutation := refutation_of(result.verdict):
            yield from (f"     {line}" for line in refutation.lines(width - 5))
        elif isinstance(result.verdict, Refuted):
            yield "     this step is false"


def proved_sentence(name: str, found: Synthesised, scope: str) -> str:
    """The verdict for a complete proof.  ``scope`` is from ``describe_sizes``."""
    lemmas = found.list_lemmas(name)
    how = f"with {plural(len(lemmas), 'lemma')}" if lemmas else "without lemmas"
    obligations = plural(
        found.written.obligations if found.written else len(found.checked.results), "obligation"
    )
    return f"{name} is proved {scope}, {how} ({obligations})"


def _assumption_lines(problem: Problem, found: Synthesised, width: int) -> Iterator[str]:
    """The assumptions of the proof.  Those that the module lacks are printed such that they can be copied
    into it."""
    given = found.list_assumptions(problem)
    models = {n for n in problem.additions.assumed.values() if n != "--assume"}
    if own := [(name, formula) for name, formula in given if name not in models]:
        yield "assumed:"
        for name, formula in own:
            yield f"  {name + ': ' if name else ''}{show(formula, width, 4)}"
        yield ""
    if from_models := [(name, formula) for name, formula in given if name in models]:
        yield f"also assumed, from {from_models[0][0]}:"
        yield from (f"  ASSUME {show(formula, width, 9)}" for _, formula in from_models)
        yield ""
