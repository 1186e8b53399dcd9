"""Suggest how to go on after a search has failed: ask again, or work by hand where the search has ended.

The text and the JSON show the same suggestions.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions, state_disjoint
from tlaverify.induction.graph.graph import Conjunct
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.escapes import quote_word
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Cause, Unknown
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.search.answers.answer import CheckAnswer, InferReport, OpenAttempt, ProofAttempt
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised


class Retry(Struct, frozen=True):
    """A suggestion to repeat the command with more options.

    options      the options, quoted for a shell.
    alternative  a sentence about another remedy, which has no command of its own.
    """

    advice: str
    options: str
    alternative: str = ""

    def command(self, original: str) -> str:
        return f"{original} {self.options}"


NAME_PREDICATE: Final = Retry(
    "name a predicate that holds in all reachable states and not in this one", "--hint 'PREDICATE'"
)
_BUDGET_FACTOR: Final = 4
"""The suggested growth of a budget: a smaller one rarely changes the result."""


def retry_lines(retries: Iterable[Retry], command: str) -> Iterator[str]:
    """The suggestions as text.  ``command`` repeats the search: ``verify infer M.tla -p P``."""
    for number, retry in enumerate(retries):
        yield f"hint: {retry.advice}:" if number == 0 else f"{retry.advice}:"
        yield f"  {retry.command(command)}"
        if retry.alternative:
            yield retry.alternative


def suggest_retries(answer: CheckAnswer) -> list[Retry]:
    """The suggestions for a check; none if it is proved, or if no option can help."""
    attempt = answer.attempt
    if attempt is None or answer.is_settled_by_exploration:
        return []
    if answer.finding.violation is not None and not attempt.proved:
        return _assume_finite_sets(answer.check.name, attempt)
    if isinstance(attempt, OpenAttempt) and attempt.objection:
        return []
    if not attempt.proved and attempt.proved_for:
        options = _assume_options(show(formula, ONE_LINE) for formula in attempt.proved_for)
        return [Retry("if a proof for such constants is enough, assume them", options)]
    if attempt.temporal is not None and attempt.temporal.spent:
        return [_search_longer(attempt.temporal.spent)]
    if attempt.problem is not None and attempt.outcome is not None and _ends_with_invariant(attempt):
        return _retries_of_outcome(attempt.problem, attempt.outcome)
    return _assume_finite_sets(answer.check.name, attempt)


def _ends_with_invariant(attempt: ProofAttempt) -> bool:
    """Whether the search for an invariant decides the attempt, and no temporal argument does."""
    temporal = attempt.temporal
    if temporal is None:
        return True
    if attempt.violation is not None or temporal.unranked is not None:
        return False
    return temporal.checked is None or not isinstance(attempt.outcome, Synthesised)


def _retries_of_outcome(problem: Problem, outcome: Inference) -> list[Retry]:
    match outcome:
        case Falsified():
            return [_assume(outcome.missing_assumptions)] if outcome.missing_assumptions else []
        case Inconclusive():
            return _retries_without_invariant(outcome)
        case Synthesised():
            return _retries_of_open_proof(problem, outcome)


def _retries_without_invariant(outcome: Inconclusive) -> list[Retry]:
    if not outcome.spent:
        return [] if outcome.interrupted or outcome.open is None else [NAME_PREDICATE]
    longer = _search_longer(outcome.spent)
    if outcome.interrupted or outcome.open is None:
        return [longer]
    return [longer, replace(NAME_PREDICATE, advice=f"or {NAME_PREDICATE.advice}")]


def _search_longer(budget: float) -> Retry:
    return Retry("search for longer", f"--budget {_BUDGET_FACTOR * budget:g}")


def _retries_of_open_proof(problem: Problem, found: Synthesised) -> list[Retry]:
    verdicts = [result.verdict for result in found.checked.unproved]
    if not verdicts or found.checked.interrupted:
        return []
    if missing := missing_assumptions(problem, found):
        return [_assume(missing)]
    refutations = found.checked.refutations
    if any(refutation.reading.stepwise for refutation in refutations):
        alternative = "or, if there are no such constants, say so with --assume 'FORMULA'"
        return [replace(NAME_PREDICATE, alternative=alternative)]
    if refutations:  # no step of the system is involved, so no lemma can help
        return [Retry("if there are no such constants, say so", "--assume 'FORMULA'")]
    if any(a.cause is Cause.BUDGET for v in verdicts if isinstance(v, Unknown) for a in v.attempts):
        return [Retry("the solvers used up their resources; more may help", f"--budget {_BUDGET_FACTOR}")]
    return []


def _assume(formulas: Sequence[Term]) -> Retry:
    texts = [show(formula) for formula in formulas]
    return Retry(
        f"no assumption says that {' and '.join(texts)}; if that is intended, assume it",
        _assume_options(texts),
    )


def _assume_finite_sets(name: str, attempt: ProofAttempt) -> list[Retry]:
    temporal = attempt.temporal
    if temporal is None or temporal.fairness or not temporal.finite:  # missing fairness is the deeper cause
        return []
    options = _assume_options(f"IsFiniteSet({show(s, ONE_LINE)})" for s in temporal.finite)
    return [Retry(f"the proof of {name} {temporal.missing}; if that is intended, assume it", options)]


def _assume_options(formulas: Iterable[str]) -> str:
    return " ".join(f"--assume {quote_word(formula)}" for formula in formulas)


def missing_assumptions(problem: Problem, found: Synthesised) -> list[Term]:
    r"""The missing assumptions: those of ``guess_assumptions``, and ``S \cap T = {}`` for constant sets.

    Their absence may be the reason for a failed proof.
    The latter are suggested if S and T have common elements in the counterexample to a proof step.
    """
    guessed = list(guess_assumptions(problem, [lemma.formula for lemma in found.lemmas.values()]))
    for refutation in found.checked.refutations:
        guessed += state_disjoint(problem.system, refutation.counterexample.constants)
    return list(dict.fromkeys(guessed))


def suggest_handover(report: InferReport, infer_command: str) -> str:
    """The command that starts the work by hand; empty if no invariant is open.

    New lemmas would fill a screen, so ``infer_command`` saves them in a module.  Without any, the user's own
    module goes to ``verify inductive``.
    """
    question, subject = report.question, report.subject
    invariants = (a for a in report.answers if a.selected and a.check.kind is CheckKind.INVARIANT)
    answers = [a for a in invariants if a.attempt and a.violation is None]
    if all(answer.holds for answer in answers):
        return ""
    found: list[Conjunct] = []
    budget = ""
    for outcome in (answer.attempt.outcome for answer in answers if answer.attempt):
        if isinstance(outcome, Inconclusive):
            found += (*outcome.proved, *outcome.lemmas)
            if outcome.spent > 1:  # the default budget may not find these lemmas again
                budget = f" --budget {outcome.spent:g}"
        elif isinstance(outcome, Synthesised):
            found += outcome.lemmas.values()
    if not all(lemma.defined for lemma in found):
        return f"{infer_command}{budget} --write --partial"
    # A constraint holds in the explored states only because it ends the exploration.
    constraints = subject.model.configuration.named("constraints") if subject.model else ()
    stated = {answer.check.formula for answer in answers}
    lemmas = dict.fromkeys(x.name for x in found if x.formula not in stated and x.name not in constraints)
    # The names that the user has asked for stay, apart from the false and the temporal ones.
    others = {a.check.name for a in report.answers} - {a.check.name for a in answers}
    named = tuple(name for name in question.properties if name not in others)
    by_hand = replace(question, properties=named, lemmas=tuple(lemmas))
    return by_hand.spell_command("inductive")
