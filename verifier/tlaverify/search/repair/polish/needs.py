"""Find out which action needs each lemma, and drop the lemmas that none needs.

The search knows most reasons from its counterexamples. For the others, the prover tries the steps that assume
the lemma without it, one action at a time.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import permutations
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.search.repair.polish.found import provable
from tlaverify.search.repair.polish.invariant import (
    AND,
    SharedInvariant,
    cited_conjuncts,
    claim_of,
    is_consequence,
    premises_of,
    without_premises,
)
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.workbench import Workbench

_MAX_TRIALS: Final = 30
"""How many steps are tried without a lemma.  Later lemmas stay, and their comments name no action."""


def explain_lemmas(bench: Workbench, joined: JoinedProofs, prune: bool) -> None:
    """Give each lemma a comment.  ``prune``: whether to remove needless premises and lemmas."""
    for invariant in joined.invariants.values():
        needs = _Needs(bench, joined, invariant, prune)
        needed = [*(name for name in invariant.preserved if name in joined.required), *invariant.implied]
        explained = set(needed)
        for with_prover in (False, True):  # the known reasons cost nothing
            for target in needed:  # grows during the iteration
                for lemma in (name for name in needs.lemmas_of(target) if name not in explained):
                    if lemma in needed[: needed.index(target)]:
                        continue  # two comments that only point at each other would explain nothing
                    known = joined.reasons.get((lemma, target))
                    action = needs.breaking_action(lemma, target) if with_prover and not known else known
                    if action is not None:
                        needed += [] if lemma in needed else [lemma]
                        explained.update(
                            [lemma] if action or is_consequence(invariant.steps_with(target)[target]) else []
                        )
                        needs.note(lemma, target, action)
        for lemma in [name for name in invariant.preserved if prune and name not in needed]:
            joined.drop(invariant, lemma)


def drop_weaker_types(bench: Workbench, joined: JoinedProofs) -> None:
    """Each search takes just the types that it needs, but the module should prove them once."""
    if len(joined.invariants) != 1:
        return
    (invariant,) = joined.invariants.values()
    for weak, strong in permutations([n for n in invariant.preserved if n in joined.types], 2):
        steps = invariant.preserved
        if weak in joined.above and {weak, strong} <= steps.keys():
            is_circular = f"{weak}'" in claim_of(steps[strong])[0]
            claim = f"{strong} => {weak}", ByProof((), (strong, weak))
            if not is_circular and all(provable(bench, joined.context(), [claim])):
                joined.subsume(invariant, weak, strong)


class _Needs:
    def __init__(
        self, bench: Workbench, joined: JoinedProofs, invariant: SharedInvariant, prune: bool
    ) -> None:
        self._bench, self._joined, self._invariant, self._prune = bench, joined, invariant, prune
        self._trials = 0
        self._hard: set[str] = set()

    def lemmas_of(self, target: str) -> list[str]:
        names = dict.fromkeys(
            premise.rstrip("'") for premise in premises_of(self._invariant.steps_with(target)[target])
        )
        return [name for name in names if name in self._invariant.preserved and name != target]

    def note(self, lemma: str, target: str, action: str) -> None:
        form = Comment.PRESERVES if target in self._invariant.preserved else Comment.SATISFIES
        comment = form.format(action.partition("(")[0], target) if action else Comment.IMPLIES.format(target)
        if (unit := self._joined.above.get(lemma)) is not None and (action or not unit.comment):
            self._joined.above[lemma] = replace(unit, comment=comment)

    def breaking_action(self, lemma: str, target: str) -> str | None:
        """An action for which the target's step needs the lemma; empty if none is known.

        None if the step does not need it, and no longer assumes it.
        """
        steps = self._invariant.steps_with(target)
        step, is_costly = steps[target], self._trials >= _MAX_TRIALS or target in self._hard
        if is_costly or lemma not in self._joined.above or lemma in cited_conjuncts(step):
            return ""
        self._trials += 1
        cases = [(action, case) for action, case in self._cases(step) if lemma in premises_of(case)]
        whole = [("", step)] if isinstance(step.proof, ByProof) else []
        claims = [claim_of(without_premises(case, [lemma])) for _, case in (*cases, *whole)]
        context = self._joined.context()
        for (action, case), proved in zip(
            (*cases, *whole), provable(self._bench, context, claims), strict=True
        ):
            if not proved:  # that is the lemma's fault only if the case is easy with it
                if action and all(provable(self._bench, context, [claim_of(case)])):
                    return action
                self._hard.add(target)
                return ""
        if not claims or not self._prune:
            return ""
        steps[target] = without_premises(step, [lemma])
        return None

    def _cases(self, step: DraftStep) -> list[tuple[str, DraftStep]]:
        """The step for each action, with the action's name."""
        actions, relation = self._invariant.actions, f"{AND}{self._invariant.next} "
        if isinstance(step.proof, StepsProof):
            return [
                (name, s)
                for name, text in actions
                for s in step.proof.steps
                if f"{AND}{text} " in s.statement
            ]
        return [
            (name, replace(step, statement=step.statement.replace(relation, f"{AND}{text} ")))
            for name, text in actions
            if relation in step.statement
        ]
