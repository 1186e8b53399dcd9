"""The command with which a person goes on where the search for an invariant has ended."""

from __future__ import annotations

import shlex

from tlaverify.induction.graph.graph import Conjunct
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.search.answers.answer import InferReport
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised


def inductive_command(report: InferReport) -> str:
    """``verify inductive`` with the invariants and the lemmas found so far; empty if no invariant is open."""
    question, subject = report.question, report.subject
    invariants = (a for a in report.answers if a.selected and a.check.kind is CheckKind.INVARIANT)
    answers = [a for a in invariants if a.attempt and a.violation is None]
    if all(answer.holds for answer in answers):
        return ""
    found: list[Conjunct] = []
    for outcome in (answer.attempt.outcome for answer in answers if answer.attempt):
        if isinstance(outcome, Inconclusive):
            found += (*outcome.proved, *outcome.lemmas)
        elif isinstance(outcome, Synthesised):
            found += outcome.lemmas.values()
    scope, stated = subject.system.module.scope, {answer.check.formula for answer in answers}
    taken, lemmas = set(scope.names), dict[str, str]()
    # A constraint holds in the explored states only because it ends the exploration.
    constraints = subject.model.configuration.named("constraints") if subject.model else ()
    for lemma in found:
        formula = show(lemma.formula, ONE_LINE, names=NamesAt(scope))
        if lemma.formula not in stated and lemma.name not in constraints:
            lemmas.setdefault(formula, formula if lemma.name in taken else f"{lemma.name} == {formula}")
            taken.add(lemma.name)
    given = (
        *(("invariant", name) for name in _list_named(report, [answer.check.name for answer in answers])),
        ("spec", question.specification),
        ("config", question.configuration),
        *(("assume", formula) for formula in question.assumed),
        *(("lemma", text) for text in lemmas.values()),
    )
    words = (word for flag, value in given if value for word in (f"--{flag}", str(value)))
    return shlex.join(["verify", "inductive", str(question.file), *words, *question.overrides.flags()])


def _list_named(report: InferReport, kept: list[str]) -> list[str]:
    """The names that the user has asked for, without the false and the temporal ones."""
    others = {answer.check.name for answer in report.answers}.difference(kept)
    return [name for name in report.question.properties if name not in others]
