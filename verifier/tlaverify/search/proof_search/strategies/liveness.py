r"""Prove ``P ~> Q`` from the fairness of an action that leads from P to Q.

Or prove it by a ranking function: a natural number f that fair steps decrease.
``H(n) == Spec => (P /\ f < n ~> Q)`` is proved by induction.  ``H(0)`` holds because f is never negative,
and ``H(n) => H(n + 1)`` by rule WF1.

Source: L. Lamport, "The Temporal Logic of Actions", rules WF1, SF1 and LATTICE.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.kernel.binders import forall, fresh, instantiate, map_body, open_bind
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.shapes import build_implication, is_universal
from tlaverify.kernel.term import (
    Apply,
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
from tlaverify.search.proof_search.shapes import claim_of, state_fair_step
from tlaverify.search.proof_search.strategies.strengthen import add_primed

_FAIRNESS: Final = ("WF_", "SF_")


class _LeadsTo(Struct, frozen=True):
    """The goal ``given => (before ~> after)``; ``known`` are state predicates that always hold."""

    problem: Subgoal
    known: tuple[Term, ...]
    before: Term
    after: Term

    @property
    def not_yet(self) -> tuple[Term, ...]:
        """``~Q`` as an additional assumption, unless P is ``~Q``: where Q holds there is nothing to prove."""
        return () if self.before == negation(self.after) else (negation(self.after),)

    def prove_effect(self, given: Sequence[Term], effect: Term) -> DraftStep:
        """A premise of rule WF1 about steps.  It assumes ``~Q`` and the invariants only if it needs them."""
        return self.problem.prove_implication(given, (*self.not_yet, *add_primed(self.known)), effect)

    def prove_enabled(self, step: Term, offered: Sequence[Term] = ()) -> DraftStep:
        """The last premise of rule WF1: P enables the step.  It may also assume the ``offered`` formulas."""
        optional = (*self.not_yet, *self.known, *offered)
        return self.problem.prove_implication((self.before,), optional, builtin("ENABLED", step))


def prove_liveness(problem: Subgoal) -> Iterator[StepsProof]:
    r"""Apply the rules.  If their steps use inferred types, ``Spec => [](x \in S)`` becomes an open step."""
    if not problem.claim.is_liveness:
        return
    for proof in _apply_rules(problem):
        *steps, qed = proof.steps
        used = {formula for step in steps for formula in step.given}
        types = [type_ for type_ in problem.inferred.offered if used.intersection(add_primed([type_]))]
        if not set(types).issubset(problem.invariants):
            always = build_implication(problem.claim.assumed, builtin("[]", conjunction(types)))
            steps.append(problem.write_step(len(steps) + 1, always))
        yield StepsProof((*steps, qed))


def _apply_rules(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove ``P ~> Q`` by rule WF1 or SF1.

    The premises are: every step keeps P or reaches Q, a fair step reaches Q, and P enables this step.  For
    strong fairness it suffices that the step is enabled at some time while P holds.

    A property of all processes is proved for an arbitrary one.  For ``[](P => []Q)``, prove that every step
    keeps P, and that P implies Q.
    """
    claim = problem.claim
    every = _lift_quantifier(unfold_head(claim.other[0], problem.definitions))
    if is_universal(every):
        new, body = open_bind(every, lambda symbol: problem.declare(symbol.name))
        for_one = Sequent(tuple(New(b.symbol, b.domain) for b in new), build_implication(claim.assumed, body))
        yield problem.reduce_to(for_one)
    elif goal := _read_leads_to(problem):
        yield from _prove_by_fairness(problem, goal)
    elif goal := _read_leads_to(problem, "[]"):
        known, before, after = goal.known, goal.before, goal.after
        steps = [problem.prove_implication((before, *claim.steps), add_primed(known), builtin("'", before))]
        if before != after:
            steps.append(problem.prove_implication((before,), known, after))
        yield number_steps(steps)


def _read_leads_to(problem: Subgoal, later: str = "<>") -> _LeadsTo | None:
    """The claim as ``P ~> Q``, if P and Q are state predicates.  For ``later`` see ``leads_to_operands``."""
    ends = leads_to_operands(problem.claim.other[0], later)
    if ends is None or not problem.are_states(ends):
        return None
    known = list_invariants(problem) or problem.inferred.offer_types(problem.claim.other)
    return _LeadsTo(problem, known, *ends)


def list_invariants(problem: Subgoal) -> tuple[Term, ...]:
    """Return the invariants from theorems, steps and assumptions."""
    boxed = (t.args[0] for t in problem.claim.given if is_builtin(t, "[]"))
    steps = (h.statement for h in problem.obligation.hidden if h.name.startswith("<"))
    claims = (claim_of(s, (), problem.definitions) for s in steps if isinstance(s, Term))
    earlier = (p for c in problem.claim.select_usable(claims) for p in c.always)
    return tuple(dict.fromkeys((*problem.invariants, *problem.select_states((*boxed, *earlier)))))


def _prove_by_fairness(problem: Subgoal, goal: _LeadsTo) -> Iterator[StepsProof]:
    """The premises of rules WF1 and SF1, for each fair action whose steps lead from P to Q."""
    claim, before, after = problem.claim, goal.before, goal.after
    now = builtin("'", after)
    not_yet = goal.not_yet
    stays = goal.prove_effect((before, *claim.steps), builtin("\\/", builtin("'", before), now))
    if stays.is_proved:
        for fair, derivation in _list_fairness(problem):
            step = state_fair_step(fair)
            taken = goal.prove_effect((before, *claim.steps, step), now)
            if taken.is_proved:
                strong = is_builtin(fair, "SF_")
                again = _list_recurrent(problem) if strong else ()
                enabled = goal.prove_enabled(step, again)
                if strong and not enabled.is_proved:
                    stay = builtin("[]", conjunction((before, *not_yet)))
                    later = builtin("<>", builtin("ENABLED", step))
                    enabled = problem.write_step("", build_implication((*claim.assumed, stay), later))
                yield number_steps([*derivation, *([stays] if not_yet else []), taken, enabled])


def _lift_quantifier(term: Term) -> Term:
    r"""Rewrite ``[](\A i \in S : P)`` to ``\A i : [](i \in S => P)``. Other terms are unchanged."""
    inner = term.args[0] if is_builtin(term, "[]") else None
    return map_body(unbounded(inner), partial(builtin, "[]")) if is_universal(inner) else term


def _list_recurrent(problem: Subgoal) -> tuple[Term, ...]:
    """The state predicates Q with ``[]<>Q``, by assumption or by theorems."""
    usable = problem.claim.select_usable(problem.proved_claims)
    found = [*problem.claim.given, *(t for proved in usable for t in proved.other)]
    ends = (leads_to_operands(t, "<>") for t in found if is_builtin(t, "[]"))
    return tuple(problem.select_states(e[1] for e in ends if e is not None and e[0] == negation(e[1])))


def _list_fairness(problem: Subgoal) -> Iterator[tuple[Apply, list[DraftStep]]]:
    """Each assumed ``WF_v(A)`` or ``SF_v(A)``, with the steps that derive it.

    Quantified assumptions are instantiated with each proof constant.
    """
    definitions = problem.definitions
    own = (s for s in problem.obligation.declared if "!" in s.scope and not s.arity)
    constants = [s for s in own if s.kind is Kind.CONSTANT]
    for given in problem.claim.given:
        if is_builtin_of(given, _FAIRNESS):
            yield given, []
        if not is_universal(given) or len(given.bounds) > 1:
            continue
        (bound,) = given.bounds
        for constant in constants:
            value = ref(constant)
            if bound.domain is not None and not all(problem.follow([builtin("\\in", value, bound.domain)])):
                continue
            instance = unfold_head(instantiate(given, (value,)), definitions)
            for part in (unfold_head(t, definitions) for t in conjuncts(instance)):
                if is_builtin_of(part, _FAIRNESS):
                    yield part, [problem.write_step("", builtin("=>", given, part))]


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
    applies = problem.can_cite("NatInduction") and problem.claim.is_liveness
    if not applies or (goal := _read_leads_to(problem)) is None:
        return
    for fair, _ in _list_fairness(problem):
        for ranking in _list_ranking_functions(problem, goal.known):
            if _decreases(problem, goal, state_fair_step(fair), ranking):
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


def _decreases(problem: Subgoal, goal: _LeadsTo, step: Term, ranking: RankingFunction) -> bool:
    """Whether the fair action is provably enabled and decreases the rank, and no step raises it."""

    def state_next_rank(relation: str) -> Term:
        stays = conjunction(
            (builtin("'", goal.before), builtin(relation, builtin("'", ranking.value), ranking.value))
        )
        return builtin("\\/", stays, builtin("'", goal.after))

    return (
        goal.prove_effect((goal.before, *problem.claim.steps, step), state_next_rank("<")).is_proved
        and goal.prove_effect((goal.before, *problem.claim.steps), state_next_rank("<=")).is_proved
        and goal.prove_enabled(step).is_proved
    )


def _write_proof_by_rank(problem: Subgoal, goal: _LeadsTo, ranking: RankingFunction) -> StepsProof:
    """The induction over the rank. Any strategy may prove its open steps."""
    number, rank, claim = problem.declare("n"), problem.declare("Rank"), problem.declare("H", 1)
    each = Bound(fresh(number.name), builtin("Nat"))
    n, more, top = ref(number), builtin("+", ref(number), Num(1)), ranking.above

    def state_below(bound: Term) -> Term:
        return builtin("<", ref(rank), bound)

    def leads(bound: Term, to: Term) -> Term:
        start = conjunction((goal.before, state_below(bound)))
        return build_implication(problem.claim.assumed, builtin("~>", start, to))

    def holds(value: Term) -> Term:
        return Apply(claim, (value,))

    # Each inferred type must be proved, so a variable keeps only its first and narrowest one.
    types = [t for t in goal.known if is_builtin(t, "\\in") and t in problem.inferred.types]
    wider = [t for n, t in enumerate(types) if any(u.args[0] == t.args[0] for u in types[:n])]
    known = [t for t in goal.known if t not in wider]
    within = conjunction((negation(state_below(Num(0))), state_below(top)))
    nearer = builtin("\\/", conjunction((goal.before, state_below(n))), goal.after)
    following = Sequent((New(number, builtin("Nat")),), builtin("=>", holds(n), holds(more)))
    at = f"<{problem.level}>"
    step = partial(problem.write_step, "")
    steps = [
        step(build_implication(problem.claim.assumed, builtin("[]", conjunction(known)))),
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
