"""Prove ``P ~> Q`` from the fairness of an action that leads from P to Q.

Source: L. Lamport, "The Temporal Logic of Actions", rules WF1 and SF1.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.kernel.binders import instantiate, map_body, open_bind
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.temporal.distribute import unbounded
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps
from tlaverify.search.proof_search.shapes import TemporalGoal, build_implication, claim_of, state_fair_step
from tlaverify.search.proof_search.strategies.invariance import list_known_invariants, list_proved_claims
from tlaverify.search.proof_search.strategies.strengthen import add_primed

_FAIRNESS: Final = ("WF_", "SF_")


class LeadsTo(Struct, frozen=True):
    """The goal ``given => (before ~> after)``; ``known`` are state predicates that always hold."""

    claim: TemporalGoal
    known: tuple[Term, ...]
    before: Term
    after: Term

    @property
    def not_yet(self) -> tuple[Term, ...]:
        """``~Q`` as an additional assumption, unless P is ``~Q``: where Q holds there is nothing to prove."""
        return () if self.before == negation(self.after) else (negation(self.after),)

    def prove_effect(self, problem: Subgoal, given: Sequence[Term], effect: Term) -> DraftStep:
        """A premise of rule WF1 about steps.  It assumes ``~Q`` and the invariants only if it needs them."""
        return problem.prove_implication(given, (*self.not_yet, *add_primed(self.known)), effect)

    def prove_enabled(self, problem: Subgoal, step: Term, offered: Sequence[Term] = ()) -> DraftStep:
        """The last premise of rule WF1: P enables the step.  It may also assume the ``offered`` formulas."""
        optional = (*self.not_yet, *self.known, *offered)
        return problem.prove_implication((self.before,), optional, builtin("ENABLED", step))


class FairnessCondition(Struct, frozen=True):
    """``WF_v(A)`` or ``SF_v(A)``.

    follows  the step that derives it, if fairness is assumed for all processes and A is an action of one.
    """

    formula: Apply
    follows: DraftStep | None = None


def prove_liveness(problem: Subgoal) -> Iterator[StepsProof]:
    r"""Apply the rules.  If their steps use inferred types, ``Spec => [](x \in S)`` becomes an open step."""
    if (claim := read_liveness_claim(problem)) is None:
        return
    stated = list_known_invariants(problem, claim)
    for proof in _apply_rules(problem, claim):
        *steps, qed = proof.steps
        used = {formula for step in steps for formula in step.given}
        types = [type_ for type_ in problem.inferred.offered if used.intersection(add_primed([type_]))]
        if not set(types).issubset(stated):
            always = build_implication(claim.assumed, builtin("[]", conjunction(types)))
            steps.append(problem.write_step(len(steps) + 1, always))
        yield StepsProof((*steps, qed))


def _apply_rules(problem: Subgoal, claim: TemporalGoal) -> Iterator[StepsProof]:
    """Prove ``P ~> Q`` by rule WF1 or SF1.

    The premises are: every step keeps P or reaches Q, a fair step reaches Q, and P enables this step.  For
    strong fairness it suffices that the step is enabled at some time while P holds.

    A property of all processes is proved for an arbitrary one.  For ``[](P => []Q)``, prove that every step
    keeps P, and that P implies Q.
    """
    every = _lift_quantifier(unfold_head(claim.other[0], problem.definitions))
    if isinstance(every, Bind) and every.binder is Binder.FORALL:
        new, body = open_bind(every, lambda symbol: problem.declare(symbol.name))
        for_one = Sequent(tuple(New(b.symbol, b.domain) for b in new), build_implication(claim.assumed, body))
        yield add_qed(problem.write_step("", for_one, keyword="SUFFICES"))
        return
    stays = leads_to_operands(claim.other[0], "[]")
    if goal := read_leads_to(problem, claim):
        yield from _prove_by_fairness(problem, goal)
    elif stays is not None and problem.are_states(stays):
        before, after = stays
        known = list_invariants(problem, claim)
        steps = [problem.prove_implication((before, *claim.steps), add_primed(known), builtin("'", before))]
        if before != after:
            steps.append(problem.prove_implication((before,), known, after))
        yield number_steps(steps)


def read_liveness_claim(problem: Subgoal) -> TemporalGoal | None:
    """Decompose the goal if it claims a single property of a specification, other than an invariant."""
    claim = problem.read_claim()
    return claim if claim and not claim.always and len(claim.other) == 1 and claim.steps else None


def read_leads_to(problem: Subgoal, claim: TemporalGoal) -> LeadsTo | None:
    """The claim as ``P ~> Q``, if P and Q are state predicates."""
    ends = leads_to_operands(claim.other[0], "<>")
    if ends is None or not problem.are_states(ends):
        return None
    return LeadsTo(claim, list_invariants(problem, claim), *ends)


def list_invariants(problem: Subgoal, claim: TemporalGoal) -> tuple[Term, ...]:
    """Return the invariants from theorems, steps and assumptions, or else the inferred types."""
    boxed = (t.args[0] for t in claim.given if is_builtin(t, "[]"))
    steps = (h.statement for h in problem.obligation.hidden if h.name.startswith("<"))
    claims = (claim_of(s, (), problem.definitions) for s in steps if isinstance(s, Term))
    earlier = (p for c in claims if {*c.given} <= {*claim.given} for p in c.always)
    known = (*list_known_invariants(problem, claim), *problem.select_states((*boxed, *earlier)))
    return tuple(dict.fromkeys(known)) or problem.inferred.offer_types(claim.other)


def _prove_by_fairness(problem: Subgoal, goal: LeadsTo) -> Iterator[StepsProof]:
    """The premises of rules WF1 and SF1, for each fair action whose steps lead from P to Q."""
    claim, before, after = goal.claim, goal.before, goal.after
    now = builtin("'", after)
    not_yet = goal.not_yet
    stays = goal.prove_effect(problem, (before, *claim.steps), builtin("\\/", builtin("'", before), now))
    if stays.is_proved:
        for fair in list_fairness(problem, claim):
            step = state_fair_step(fair.formula)
            taken = goal.prove_effect(problem, (before, *claim.steps, step), now)
            if taken.is_proved:
                strong = is_builtin(fair.formula, "SF_")
                again = _list_recurrent(problem, claim) if strong else ()
                enabled = goal.prove_enabled(problem, step, again)
                if strong and not enabled.is_proved:
                    stay = builtin("[]", conjunction((before, *not_yet)))
                    later = builtin("<>", builtin("ENABLED", step))
                    enabled = problem.write_step("", build_implication((*claim.assumed, stay), later))
                first = [fair.follows] if fair.follows is not None else []
                yield number_steps([*first, *([stays] if not_yet else []), taken, enabled])


def _lift_quantifier(term: Term) -> Term:
    r"""Rewrite ``[](\A i \in S : P)`` to ``\A i : [](i \in S => P)``. Other terms are unchanged."""
    inner = term.args[0] if is_builtin(term, "[]") else None
    if not isinstance(inner, Bind) or inner.binder is not Binder.FORALL:
        return term
    return map_body(unbounded(inner), partial(builtin, "[]"))


def _list_recurrent(problem: Subgoal, claim: TemporalGoal) -> tuple[Term, ...]:
    """The state predicates Q with ``[]<>Q``, by assumption or by theorems."""
    found = [*claim.given, *(t for proved in list_proved_claims(problem, claim) for t in proved.other)]
    ends = (leads_to_operands(t, "<>") for t in found if is_builtin(t, "[]"))
    return tuple(problem.select_states(e[1] for e in ends if e is not None and e[0] == negation(e[1])))


def list_fairness(problem: Subgoal, claim: TemporalGoal) -> Iterator[FairnessCondition]:
    """Collect the fairness assumptions. Quantified assumptions are instantiated with each proof constant."""
    definitions = problem.definitions
    own = (s for s in problem.obligation.declared if "!" in s.scope and not s.arity)
    constants = [s for s in own if s.kind is Kind.CONSTANT]
    for given in claim.given:
        if is_builtin_of(given, _FAIRNESS):
            yield FairnessCondition(given)
        if not isinstance(given, Bind) or given.binder is not Binder.FORALL or len(given.bounds) > 1:
            continue
        (bound,) = given.bounds
        for constant in constants:
            value = ref(constant)
            if bound.domain is not None and not all(problem.follow([builtin("\\in", value, bound.domain)])):
                continue
            instance = unfold_head(instantiate(given, (value,)), definitions)
            for part in (unfold_head(t, definitions) for t in conjuncts(instance)):
                if is_builtin_of(part, _FAIRNESS):
                    yield FairnessCondition(part, problem.write_step("", builtin("=>", given, part)))


def leads_to_operands(goal: Term, later: str) -> tuple[Term, Term] | None:
    """P and Q if the goal is ``[](P => <>Q)`` or, for ``later = "[]"``, ``[](P => []Q)``.

    ``<>Q`` and ``[]<>Q`` count as ``~Q ~> Q``, from which they follow.
    """
    if is_builtin(goal, "~>") and later == "<>":
        return goal.args[0], goal.args[1]
    if is_builtin(goal, "<>") and later == "<>":
        return negation(goal.args[0]), goal.args[0]
    inner = goal.args[0] if is_builtin(goal, "[]") else None
    if is_builtin(inner, "<>"):
        return leads_to_operands(inner, later)
    if is_builtin(inner, "=>"):
        before, then = inner.args
        while is_builtin(then, "=>"):
            before, then = conjunction((before, then.args[0])), then.args[1]
        if is_builtin(then, later):
            return before, then.args[0]
    return None
