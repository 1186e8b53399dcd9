r"""Prove ``P ~> Q`` from the fairness of an action that leads from P to Q.

Or prove it by a ranking function: a natural number f that fair steps decrease.
``H(n) == Spec => (P /\ f < n ~> Q)`` is proved by induction.  ``H(0)`` holds because f is never negative,
and ``H(n) => H(n + 1)`` by rule WF1.

Source: L. Lamport, "The Temporal Logic of Actions", rules WF1, SF1 and LATTICE.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.kernel.binders import forall, fresh, instantiate, map_body, open_bind
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Num,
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


class _LeadsTo(Struct, frozen=True):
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


class _FairnessCondition(Struct, frozen=True):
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
    if goal := _read_leads_to(problem, claim):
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


def _read_leads_to(problem: Subgoal, claim: TemporalGoal) -> _LeadsTo | None:
    """The claim as ``P ~> Q``, if P and Q are state predicates."""
    ends = leads_to_operands(claim.other[0], "<>")
    if ends is None or not problem.are_states(ends):
        return None
    return _LeadsTo(claim, list_invariants(problem, claim), *ends)


def list_invariants(problem: Subgoal, claim: TemporalGoal) -> tuple[Term, ...]:
    """Return the invariants from theorems, steps and assumptions, or else the inferred types."""
    boxed = (t.args[0] for t in claim.given if is_builtin(t, "[]"))
    steps = (h.statement for h in problem.obligation.hidden if h.name.startswith("<"))
    claims = (claim_of(s, (), problem.definitions) for s in steps if isinstance(s, Term))
    earlier = (p for c in claims if {*c.given} <= {*claim.given} for p in c.always)
    known = (*list_known_invariants(problem, claim), *problem.select_states((*boxed, *earlier)))
    return tuple(dict.fromkeys(known)) or problem.inferred.offer_types(claim.other)


def _prove_by_fairness(problem: Subgoal, goal: _LeadsTo) -> Iterator[StepsProof]:
    """The premises of rules WF1 and SF1, for each fair action whose steps lead from P to Q."""
    claim, before, after = goal.claim, goal.before, goal.after
    now = builtin("'", after)
    not_yet = goal.not_yet
    stays = goal.prove_effect(problem, (before, *claim.steps), builtin("\\/", builtin("'", before), now))
    if stays.is_proved:
        for fair in _list_fairness(problem, claim):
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


def _list_fairness(problem: Subgoal, claim: TemporalGoal) -> Iterator[_FairnessCondition]:
    """Collect the fairness assumptions. Quantified assumptions are instantiated with each proof constant."""
    definitions = problem.definitions
    own = (s for s in problem.obligation.declared if "!" in s.scope and not s.arity)
    constants = [s for s in own if s.kind is Kind.CONSTANT]
    for given in claim.given:
        if is_builtin_of(given, _FAIRNESS):
            yield _FairnessCondition(given)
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
                    yield _FairnessCondition(part, problem.write_step("", builtin("=>", given, part)))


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


class RankingFunction(NamedTuple):
    """``0 <= value < above``; fair steps decrease ``value``, and no step increases it."""

    value: Term
    above: Term


def prove_by_ranking_function(problem: Subgoal) -> Iterator[StepsProof]:
    """Try ranking functions ``x`` and ``N - x`` for variables x in an interval; NatInduction is needed."""
    claim = read_liveness_claim(problem) if any(f.name == "NatInduction" for f in problem.facts) else None
    if claim is None or (goal := _read_leads_to(problem, claim)) is None:
        return
    for fair in _list_fairness(problem, goal.claim):
        for ranking in _list_ranking_functions(problem, goal.known):
            if _decreases(problem, goal, fair, ranking):
                yield _write_proof_by_rank(problem, goal, ranking)
                return


def _list_ranking_functions(problem: Subgoal, known: tuple[Term, ...]) -> Iterator[RankingFunction]:
    """Ranking functions from the types of variables: for ``x \\in 0..N``, these are ``N - x`` and ``x``."""
    definitions = problem.definitions
    for predicate in known:
        for part in conjuncts(unfold_head(predicate, definitions)):
            if not is_builtin(part, "\\in"):
                continue
            value, domain = part.args[0], unfold_head(part.args[1], definitions)
            if is_builtin(domain, ".."):
                least, most = domain.args
                above = builtin("+", most if least == Num(0) else builtin("-", most, least), Num(1))
                yield RankingFunction(builtin("-", most, value), above)
                yield RankingFunction(value if least == Num(0) else builtin("-", value, least), above)


def _decreases(problem: Subgoal, goal: _LeadsTo, fair: _FairnessCondition, ranking: RankingFunction) -> bool:
    """Whether the fair action is provably enabled and decreases the rank, and no step raises it."""
    step = state_fair_step(fair.formula)

    def state_next_rank(relation: str) -> Term:
        stays = conjunction(
            (builtin("'", goal.before), builtin(relation, builtin("'", ranking.value), ranking.value))
        )
        return builtin("\\/", stays, builtin("'", goal.after))

    return (
        goal.prove_effect(problem, (goal.before, *goal.claim.steps, step), state_next_rank("<")).is_proved
        and goal.prove_effect(problem, (goal.before, *goal.claim.steps), state_next_rank("<=")).is_proved
        and goal.prove_enabled(problem, step).is_proved
    )


def _write_proof_by_rank(problem: Subgoal, goal: _LeadsTo, ranking: RankingFunction) -> StepsProof:
    """The induction over the rank. Any strategy may prove its open steps."""
    number, rank, claim = problem.declare("n"), problem.declare("Rank"), problem.declare("H", 1)
    each = Bound(fresh(number.name), builtin("Nat"))
    n, more, top = ref(number), builtin("+", ref(number), Num(1)), ranking.above

    def state_below(bound: Term) -> Term:
        return builtin("<", ref(rank), bound)

    def leads(bound: Term, to: Term) -> Term:
        return build_implication(
            goal.claim.assumed, builtin("~>", conjunction((goal.before, state_below(bound))), to)
        )

    def holds(value: Term) -> Term:
        return Apply(claim, (value,))

    # Each inferred type must be proved, so a variable keeps only its first and narrowest one.
    types = [t for t in goal.known if is_builtin(t, "\\in") and t in problem.inferred.types]
    wider = [t for n, t in enumerate(types) if any(u.args[0] == t.args[0] for u in types[:n])]
    goal = replace(goal, known=tuple(t for t in goal.known if t not in wider))
    known = goal.known
    within = conjunction((negation(state_below(Num(0))), state_below(top)))
    nearer = builtin("\\/", conjunction((goal.before, state_below(n))), goal.after)
    following = Sequent((New(number, builtin("Nat")),), builtin("=>", holds(n), holds(more)))
    at = f"<{problem.level}>"
    step = partial(problem.write_step, "")
    steps = [
        step(build_implication(goal.claim.assumed, builtin("[]", conjunction(known)))),
        problem.define(rank.name, ranking.value),
        problem.define(f"{claim.name}({number.name})", leads(n, goal.after)),
        DraftStep("", f"HIDE DEF {claim.name}"),
        step(build_implication((*known, goal.before, *goal.not_yet), within)),
        step(holds(Num(0)), ByProof((f"{at}1", f"{at}2", "PTL"), (claim.name,))),
        step(following, add_qed(problem.write_step(1, leads(more, nearer)))),
        step(forall([each], holds(ref(each.symbol))), ByProof((f"{at}3", f"{at}4", "NatInduction"))),
        step(builtin("\\in", top, builtin("Nat"))),
        step(holds(top), ByProof((f"{at}5", f"{at}6"))),
    ]
    return number_steps(steps)
