"""Search for lemmas, and prove the invariant that they make."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Final

from tlaverify.infer.certify.check import (
    QUICK,
    Checked,
    ProofChecker,
    check_at_once,
    check_once,
    check_proof,
    is_about_types,
    resumed,
)
from tlaverify.infer.certify.claims import (
    claim_of,
    loses_types,
    named_parts,
    with_fewer_types,
    with_needed_types,
)
from tlaverify.infer.certify.of_elements import of_elements
from tlaverify.infer.certify.proof import Conjunct
from tlaverify.infer.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.infer.certify.without_numbers import without_numbers
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.grammar.families import facts_of_families, facts_of_operators
from tlaverify.infer.learn.finder import Finder
from tlaverify.infer.learn.labels import join_labels
from tlaverify.infer.learn.proof_graph import ProofGraph, argue_by_action
from tlaverify.infer.learn.reasons import reasons
from tlaverify.infer.learn.synthesis import Gap
from tlaverify.infer.open_step import open_step
from tlaverify.infer.outcome import Inconclusive, Synthesised
from tlaverify.infer.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Refuted

_AT_ONCE: Final = 0.95
"""The effort for the first pass on a proof whose lemmas are inductive in the first instances."""


def search_and_prove(
    problem: Problem,
    checker: ProofChecker,
    finder: Finder,
    told: Callable[[str], None],
    slow: Callable[[], object],
) -> Synthesised | Inconclusive:
    """Search for lemmas and prove the invariant; for ``told`` and ``slow`` see ``stages.infer``.

    Raises Violated if the goal is false in a larger instance.
    """
    tried: dict[tuple[Lemma, ...], Checked] = {}
    samples = [i.sample for i in finder.inductions]
    families = facts_of_operators(samples, problem.typing.types)
    families |= facts_of_families(samples) if finder.instances.logs else {}

    def proved(argument: ProofGraph) -> bool:
        if finder.instances.logs or families:
            return False
        tried[argument.lemmas] = _at_once(problem, checker, named_parts(problem, argument))
        return not tried[argument.lemmas].unproved

    try:
        argument = finder.run(proved)
    except KeyboardInterrupt:
        lemmas, last = finder.search.lemmas, finder.search.last
        left = None if last is None else open_step(last.where, last.state, lemmas, problem.goal)
        return Inconclusive(named_parts(problem, ProofGraph(tuple(lemmas), {}))[2:], left, interrupted=True)
    if isinstance(argument, Gap) and finder.only_written:
        return Inconclusive((), None)
    if isinstance(argument, Gap):
        lemmas = finder.search.lemmas
        left = open_step(argument.where, argument.state, lemmas, problem.goal)
        spent = finder.search.budget if argument.spent else 0.0
        return Inconclusive(named_parts(problem, ProofGraph(tuple(lemmas), {}))[2:], left, spent=spent)
    if finder.instances.logs or families:  # each action alone is hard enough
        argument = argue_by_action(finder.inductions, argument)
    first = tried.get(argument.lemmas)
    quick = first.claim if first and not first.unproved else None
    parts = first.claim.parts if first else named_parts(problem, argument)
    try:
        if argument.by_action:
            parts = _restated(finder, parts, without_numbers)
        why = tuple(reasons(finder.inductions, argument, problem.goal))
        if not quick:
            slow()
        told("proving it for constants of every size")
    except KeyboardInterrupt:
        return Inconclusive(parts[2:], None, interrupted=True)
    claim = replace(claim_of(problem, parts), families=families)
    checked = (
        check_once(quick, checker) if quick else check_proof(resumed(first) if first else claim, checker)
    )
    for fewer in with_fewer_types(problem, parts, checked, checker):
        again = check_proof(replace(claim, parts=fewer), checker)
        if again.interrupted:
            checked = replace(checked, interrupted=True)
            break
        if len(again.unproved) < len(checked.unproved):
            parts, checked = fewer, again
        if not checked.unproved:
            break
    if _may_be_said_otherwise(checked):
        others = _restated(finder, parts, partial(of_elements, taken=problem.system.module.scope.names))
        again = check_proof(replace(claim, parts=others), checker) if others != parts else checked
        if again.interrupted:
            checked = replace(checked, interrupted=True)
        elif len(again.unproved) < len(checked.unproved):
            parts, checked = others, again
    checked = drop_unused_assumptions(checked, checker, problem.from_model)
    named = dict(zip(argument.lemmas, parts[2:], strict=True))
    found = Synthesised(parts, named, why, checked, largest=finder.instances.extent)
    if checked.interrupted or checked.unproved:
        return found
    return _with_joined_labels(problem, checker, argument, found)


def _at_once(problem: Problem, checker: ProofChecker, parts: tuple[Conjunct, ...]) -> Checked:
    """The first pass on the proof; without the types that are not needed, if only these fail."""
    claim = replace(claim_of(problem, parts), optional=frozenset(problem.from_model))
    first = replace(checker, effort=_AT_ONCE)
    checked = check_at_once(claim, first)
    if loses_types(checked) and (needed := with_needed_types(problem, parts)) != parts:
        again = check_at_once(replace(claim, parts=needed), first)
        return checked if loses_types(again) else again
    return checked


def _with_joined_labels(
    problem: Problem, checker: ProofChecker, argument: ProofGraph, found: Synthesised
) -> Synthesised:
    """The same proof with one lemma for several labels, if that is a proof, too."""
    shorter, why = join_labels(argument, found.reasons)
    if len(shorter.lemmas) == len(argument.lemmas):
        return found
    parts = (found.parts[0], *named_parts(problem, shorter)[1:])
    claim = replace(claim_of(problem, parts), left_out=frozenset(found.unused_assumptions))
    checked = check_proof(claim, replace(checker, effort=QUICK))
    if checked.interrupted or checked.unproved:
        return found
    lemmas = dict(zip(shorter.lemmas, parts[2:], strict=True))
    return replace(found, parts=parts, lemmas=lemmas, reasons=why, checked=checked)


def _may_be_said_otherwise(checked: Checked) -> bool:
    """Whether steps about lemmas are unproved but not refuted, so that other formulations may help."""
    return not (
        checked.interrupted or all(map(is_about_types, checked.unproved))
        or any(isinstance(r.verdict, Refuted) for r in checked.unproved)
    )


def _restated(
    finder: Finder, parts: tuple[Conjunct, ...], restate: Callable[[Term, Callable[[Term], bool]], Term]
) -> tuple[Conjunct, ...]:
    """The parts with other formulas for the lemmas; ``restate`` may ask what holds in all listed states."""

    def holds(predicate: Term) -> bool:
        return all(i.sample.always(predicate) for i in finder.inductions)

    return (*parts[:2], *(replace(p, formula=restate(p.formula, holds)) for p in parts[2:]))
