"""Prove a property for fewer constants: with the model's labels, or the order or values of its numbers."""

from contextlib import suppress
from itertools import permutations
from typing import Final

from msgspec import Struct

from tlaverify.induction.assumptions.constants import Strength
from tlaverify.induction.engine.turns import limit_seconds
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.values import Boolean
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Finding
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.answers.answer import FailedAttempt, ProofAttempt, RefutedAttempt
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.properties.outcome import PropertyOutcome
lazy from tlaverify.search.answers.properties import PropertySearch

_SECONDS: Final = 5.0
"""The nominal seconds for each step, at budget 1.  If an assumption helps at all, it helps at once."""
_REFUTING_SECONDS: Final = 1.5
"""One turn of a search, because each open check pays it."""
_STATES: Final = 2_000
"""A limit of 1 is exceeded within a few steps."""


class Narrowing(Struct, frozen=True):
    """The further searches for a check whose proof has failed.  ``finding`` is that of the TLC model."""

    search: InvariantSearch
    check: Check
    finding: Finding

    def run(self, failed: FailedAttempt) -> ProofAttempt | None:
        """What replaces the failed attempt; None if there is nothing to try.  Raises DiagnosticError."""
        if failed.violation is None and failed.temporal:
            failed = self._refute_in_other_order() or failed
        context = self.search.context
        if is_large(context.subject.system) and not context.question.assumed:  # each attempt takes seconds
            return failed
        if failed.violation is not None:
            return self._offer_order(failed)
        return self._assume_more(failed) if self.check.kind is CheckKind.INVARIANT else None

    def _attempt_with(self, assumed: tuple[Term, ...]) -> ProofAttempt:
        search, check = self.search, self.check
        assert check.formula is not None
        if check.kind is CheckKind.PROPERTY:
            return PropertySearch(search, check, self.finding).prove_by_reduction(assumed)
        return search.attempt(check.name, check.formula, assumed=assumed)

    def _assume_more(self, failed: FailedAttempt) -> ProofAttempt:
        """The proof with the weakest of these assumptions, or else the failed attempt.  It runs in a job.

        The strongest assumptions are tried first, because most open invariants stay open even with those.
        A proof that needs an order or fixed values is only noted in the failed attempt: it may hide a bug.
        """
        context, coverage = self.search.context, self.finding.coverage
        harmless = context.constants.propose(Strength.CHOICE)
        # A proof for the model's numbers is of use only if it says more than the exploration.
        strongest = Strength.VALUE if coverage.constraints or not coverage.complete else Strength.ORDER
        best: ProofAttempt = failed
        tried = []
        for strength in (strongest, Strength.ORDER, Strength.CHOICE):
            assumed = tuple(f for f in context.constants.propose(strength) if f not in context.assumptions)
            if not assumed or assumed in tried:
                continue
            tried.append(assumed)
            with limit_seconds(self.search.budget * _SECONDS):
                attempt = self._attempt_with(assumed)
            if attempt.proved:
                used = tuple(formula for _, formula in attempt.assumptions if formula in assumed)
                best = attempt if set(used) <= set(harmless) else replace(failed, proved_for=used)
            if attempt.interrupted or not attempt.proved:
                return replace(best, interrupted=attempt.interrupted)
        return best

    def _offer_order(self, refuted: FailedAttempt) -> ProofAttempt:
        """Add to a violation with other constants the order under which the property is proved, if it is."""
        constants = self.search.context.constants
        attempt: ProofAttempt = refuted
        assumed: tuple[Term, ...] = ()
        with limit_seconds(self.search.budget * _SECONDS):
            while attempt.violation is not None:
                more = constants.exclude(attempt.violation.trace.instance.constants, Strength.ORDER)
                if set(more) <= set(assumed):
                    break
                assumed = tuple(dict.fromkeys((*assumed, *more, *constants.propose(Strength.CHOICE))))
                attempt = self._attempt_with(assumed)
        used = tuple(f for _, f in attempt.assumptions if f in assumed) if attempt.proved else ()
        return replace(refuted, proved_for=used, interrupted=attempt.interrupted)

    def _refute_in_other_order(self) -> RefutedAttempt | None:
        """Check a temporal property for each way to reverse the order of two of the model's numbers."""
        system, check = self.search.context.assume_model()[0], self.check
        examples = system.examples if isinstance(system, SystemWithExamples) else {}
        numbers = {c: value for c, value in examples.items() if isinstance(value, int)}
        switches = {c: value for c, value in examples.items() if isinstance(value, Boolean | str)}
        with limit_seconds(self.search.budget * _REFUTING_SECONDS):
            for lower, upper in permutations(numbers, 2):
                if numbers[lower] > numbers[upper]:
                    continue
                with suppress(NotExplored):
                    instances = small_instances(system, 2, switches, sizes={lower: 3, upper: 1})
                    (finding,) = check_small_instances(system, [check], _STATES, instances, only_given=True)
                    if finding.violation and finding.violation.certain:
                        return RefutedAttempt(violation=finding.violation, temporal=PropertyOutcome())
        return None
