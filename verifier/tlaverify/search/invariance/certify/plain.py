"""The plain proof: each conjunct assumes the whole invariant, with one step for each action if necessary.

A step that fails tries other citations, one *variant* at a time.  The check ends at the first step for which
no variant works, because the caller will then change the invariant.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tlaverify.search.graph.facts.helpers import Helpers, unexpanded
from tlaverify.search.graph.facts.library_facts import triggered_facts
from tlaverify.search.invariance.certify.check import Checked, ProofChecker, is_cut_short
from tlaverify.search.invariance.certify.choose_facts import with_first_facts
from tlaverify.search.invariance.certify.plan import Conjunct, ProofPlan, StepKey, StepPlan
from tlaverify.solvers.schedule.result import Result

_WHOLE_EFFORT: Final = 0.15
_ACTION_EFFORT: Final = 0.3
_UNTYPED_EFFORT: Final = 0.1
_ALL_PASSES_EFFORT: Final = 0.4
"""Shares of the prover's budget: for all actions at once, one action, the untyped encoding and all passes."""
_SLOW_FAILURE: Final = 0.7
"""A step for all actions encodes them all before it fails.  After a failure this slow, none is tried."""


class PlainProver:
    """Checks plain proofs about one system, and remembers how it has treated the helper definitions."""

    def __init__(self, checker: ProofChecker) -> None:
        self._checker: Final = checker
        brief = replace(checker, brief=True)
        self._whole: Final = replace(brief, effort=_WHOLE_EFFORT, first_pass=True)
        self._quick: Final = replace(brief, effort=_ACTION_EFFORT, first_pass=True)
        self._untyped: Final = replace(brief, effort=_UNTYPED_EFFORT, encodings=("untyped",))
        self._thorough: Final = replace(brief, effort=_ALL_PASSES_EFFORT)
        self._failed: Final[dict[str, int | None]] = {}
        """For each conjunct that has failed, the number of the action.  It is checked first the next time."""
        self._blame: Final = Counter[int | None]()
        """How often each action has failed.  The same few actions fail for most conjuncts."""
        self._splits_at_once = False
        self._is_thorough = False
        self._helpers = Helpers.EQUATIONS
        """The treatment that has last saved a step from running out of resources."""

    def check(self, plan: ProofPlan, thoroughly: bool) -> Checked | StepKey:
        """The complete proof with the citations that it needs, or else the step for which no variant works.

        thoroughly  whether a step also gets the attempts that take seconds if they fail.
        """
        self._is_thorough = thoroughly
        try:
            return self._check(plan)
        finally:
            self._is_thorough = False

    def _check(self, plan: ProofPlan) -> Checked | StepKey:
        plan = with_first_facts(plan, for_premises=False)
        invariant = plan.invariant
        # The goal fails most often, and then the work on its lemmas would be wasted.
        conjuncts = dict.fromkeys((invariant.goal, *invariant.lemmas, invariant.types))
        for conjunct in sorted(conjuncts, key=lambda c: c.name not in self._failed):
            is_done = conjunct.earlier or plan.step(StepKey("initiation", conjunct.name)).helpers
            found = plan if is_done else self.prove_conjunct(plan, conjunct)
            if isinstance(found, StepKey):
                return found
            plan = found
        checked = self._checker.check(plan)
        if checked.interrupted:
            raise KeyboardInterrupt
        return checked

    def prove_conjunct(self, plan: ProofPlan, conjunct: Conjunct) -> ProofPlan | StepKey:
        """Choose the steps for the initiation and the consecution of one conjunct."""
        found = self._prove_steps(plan, [StepKey("initiation", conjunct.name)])
        if isinstance(found, StepKey):
            return found
        whole, actions = StepKey("consecution", conjunct.name), len(plan.problem.system.actions)
        if actions < 2 or (plan.implied and conjunct.name == plan.invariant.goal.name):
            return self._prove_steps(found, [whole])
        plan = found.with_steps([whole], helpers=self._helpers)
        if conjunct.name not in self._failed and not self._splits_at_once:
            if not (failures := self._failures(plan, [whole], self._whole)):
                return plan
            self._splits_at_once = failures[whole].work > _SLOW_FAILURE
        numbers = sorted(
            range(1, actions + 1), key=lambda n: (n != self._failed.get(conjunct.name), -self._blame[n])
        )
        cases = [whole._replace(case=number) for number in numbers]
        plan = plan.with_steps([whole], split=True).with_steps(cases, facts=plan.step(whole).facts)
        found = self._prove_steps(plan, cases)
        self._failed.pop(conjunct.name, None)
        if isinstance(found, StepKey):
            self._failed[conjunct.name] = found.case
            self._blame[found.case] += 1
        return found

    def proves_briefly(self, plan: ProofPlan, key: StepKey) -> bool:
        """Check a single step, without variants."""
        plan = plan.with_steps([key.whole], split=key.case is not None)
        return not self._failures(plan.with_steps([key], helpers=self._helpers), [key], self._quick)

    def _prove_steps(self, plan: ProofPlan, keys: list[StepKey]) -> ProofPlan | StepKey:
        while keys:
            plan = plan.with_steps(keys, helpers=self._helpers)
            checked = self._quick.check(plan, only=keys)
            proved = {*keys} - {checked.keys.get(result.step) for result in checked.unproved}
            failures = {checked.keys[result.step]: result for result in checked.failed}
            if not failures:
                break
            key = next(key for key in keys if key in failures)
            result = failures[key]
            step = self._working_variant(plan, key, result)
            if step is None:
                return key
            if is_cut_short(result) and step.helpers is Helpers.SETS_HIDDEN:
                self._helpers = step.helpers
            plan = replace(plan, steps={**plan.steps, key: step})
            keys = [other for other in keys if other != key and other not in proved]
        return plan

    def _working_variant(self, plan: ProofPlan, key: StepKey, result: Result) -> StepPlan | None:
        own = plan.step(key)
        variants = [step for step in dict.fromkeys(self._variants(plan, key, result)) if step != own]
        trials = [(step, self._quick) for step in variants]
        if not is_cut_short(result):  # the untyped encoding will be quick, too
            trials.insert(0, (own, self._untyped))
        is_consequence = plan.implied and key == StepKey("consecution", plan.invariant.goal.name)
        if self._is_thorough and not is_consequence:  # if a consequence fails, induction is tried next
            trials.append((own, self._thorough))
        for step, checker in trials:
            if not self._failures(replace(plan, steps={**plan.steps, key: step}), [key], checker):
                return step
        return None

    def _variants(self, plan: ProofPlan, key: StepKey, result: Result) -> Iterator[StepPlan]:
        """Fewer definitions help a solver that has run out of resources; more help one that lacks a fact."""
        own, system = plan.step(key), plan.problem.system
        fewer = [Helpers.SETS_HIDDEN, Helpers.HIDDEN] if is_cut_short(result) else []
        seen = [set(unexpanded(system, plan.large_helpers, own.helpers or Helpers.EQUATIONS))]
        more = [Helpers.EXPANDED] if self._is_thorough else []
        for helpers in (*fewer, Helpers.EQUATIONS, *more):
            hidden = set(unexpanded(system, plan.large_helpers, helpers))
            if hidden not in seen or (helpers is Helpers.HIDDEN and plan.large_helpers):
                seen.append(hidden)
                yield replace(own, helpers=helpers)
        step = system.init if key.theorem == "initiation" else system.next
        step = system.actions[key.case - 1].closed if key.case else step
        for facts in (*triggered_facts([step, *plan.formulas], system), ()):
            if facts != (own.facts or ()):
                yield replace(own, facts=facts)

    def _failures(self, plan: ProofPlan, keys: list[StepKey], checker: ProofChecker) -> dict[StepKey, Result]:
        """Check the steps in order until one fails."""
        checked = checker.check(plan, only=keys)
        if checked.interrupted:
            raise KeyboardInterrupt
        return {checked.keys[result.step]: result for result in checked.failed}
