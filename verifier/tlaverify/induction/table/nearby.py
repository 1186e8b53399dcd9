"""Find a counterexample to induction near a reachable state.  It may exceed a solver's scopes."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from typing import Final

from tlaverify.explain.counterexample.finite_search import SCOPES, Counterexample, interpretation_of
from tlaverify.induction.evidence.splicing import TRIES, Spliced, Splicer
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.walks import FAILURES, Walks

_LISTED_STATES: Final = 500
"""A breadth-first search finds the states behind a long series of the same choice, which walks miss."""


class NearbySearch:
    """Splices the states of the TLC model, or else those of a small instance."""

    def __init__(self, system: TransitionSystem) -> None:
        self._system = system

    @cached_property
    def _splicer(self) -> Splicer | None:
        system = self._system
        with suppress(*FAILURES):
            if isinstance(system, SystemWithExamples) and system.examples.keys() >= set(system.constants):
                instance = Instance(system, {**system.examples, **system.atoms}, in_order=True)
            else:
                instance = small_instances(system, 2)[0]
            walks = Walks(instance, list(instance.explore(_LISTED_STATES).states))
            walks.walk()
            if walks.states:
                return Splicer([walks])
        return None

    def find(
        self, step: Obligation, invariant: Sequence[Term], target: Term, action: int
    ) -> Counterexample | None:
        """A counterexample to ``step``, the claim that the action preserves the target."""
        if (splicer := self._splicer) is None:
            return None
        splicer.splice(invariant, splicer.find_causes(target, [action]), 2 * TRIES)
        for spliced in splicer.find_counterexamples(target, splicer.select_satisfying(invariant), action)[:1]:
            with suppress(*FAILURES):
                return self._confirm(step, spliced, target, action)
        return None

    def _confirm(
        self, step: Obligation, spliced: Spliced, target: Term, action: int
    ) -> Counterexample | None:
        """Only the evaluator may refute an obligation."""
        system, walks = self._system, spliced.walks
        after = next(state for state in spliced.successors[action] or () if not walks.test(target)(state))
        parameters = step.declared[len(system.module.scope.declared) :]
        arguments = walks.instance.arguments(system.actions[action], spliced.state, after) or ()
        found = Counterexample(
            constants={**walks.instance.constants, **dict(zip(parameters, arguments, strict=False))},
            tables={},
            state=dict(zip(system.variables, spliced.state, strict=True)),
            next_state=dict(zip(system.variables, after, strict=True)),
            scope=SCOPES[-1],
        )
        meaning = interpretation_of(found, step)
        statements = (hypothesis.statement for hypothesis in step.hypotheses)
        is_step = all(
            isinstance(statement, Term) and truth(statement, meaning) is True for statement in statements
        )
        return found if is_step and truth(step.goal, meaning) is False else None
