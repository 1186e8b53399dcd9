"""Induction over numbers, intervals, sequences and finite sets, by the induction rules of the library.

Before: ``\\A n \\in Nat : G(n)``, or the goal ``G(n)`` under the assumptions ``n \\in Nat`` and ``A(n)``.
After:  ``P(n) == A(n) => G(n)``; ``P(0)``; ``P(n) => P(n + 1)``; hence P holds for all numbers.
"""

from collections.abc import Iterator
from itertools import islice
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, StepsProof
from tlaverify.kernel.binders import bind, forall, fresh, open_bind
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import replace_symbols, substitute, subterms
from tlaverify.kernel.sequent import Definitions, New, Sequent
from tlaverify.kernel.shapes import build_implication, is_call, is_declared, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Binder,
    Bound,
    Kind,
    Level,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.replace import symbols_of
from tlaverify.search.proof_search.problem import Subgoal, number_steps
from tlaverify.search.proof_search.shapes import expose_head, is_recursive, list_assumed_terms

_STRONG: Final = "GeneralNatInduction"
_FINITE_SETS: Final = "FS_Induction"
_FINITENESS_SHARE: Final = 0.03
"""Share of the budget for proving that a subset is finite.

One library theorem shows that at once, or nothing does.
"""
_RULES: Final = {
    "Nat": ("NatInduction", _STRONG),
    "Seq": ("SequencesInductionTail", "SequencesInductionAppend"),
    "SUBSET": (_FINITE_SETS,),
}
"""The library's induction rules for each kind of domain, the simplest first."""


class _Claim(Struct, frozen=True):
    r"""A claim for induction: ``holds`` is true for all ``variable \in whole``.

    ``whole`` is Nat, ``Seq(S)`` or ``SUBSET S``. If ``must_prove_finite`` is set, no fact states that S is
    finite.
    """

    variable: Symbol
    holds: Term
    whole: Apply
    must_prove_finite: bool = False


def prove_by_induction(problem: Subgoal) -> Iterator[StepsProof]:
    """Try the induction rules of the library that the proof may cite.

    Induction over a sequence needs a recursive definition that descends along it.
    """
    definitions, level = problem.definitions, problem.goal_level
    if level is Level.STATE and problem.can_cite(_STRONG) and problem.level == 1:
        # a property of a ballot may depend on any smaller ballot, so use strong induction
        numbers = (c for c in _list_claims(problem) if is_builtin(c.whole, "Nat"))
        for claim in islice((c for c in numbers if _refers_to_smaller(c, definitions)), 2):
            yield _write_induction(problem, claim, _STRONG)
    if level is not Level.CONSTANT:
        return
    every = [(c, _descends(c, definitions)) for c in _list_claims(problem)]
    every = [(c, descends) for c, descends in every if descends or not is_builtin(c.whole, "Seq")]
    claims = [c for c, _ in sorted(every, key=lambda pair: not pair[1])]
    for number in range(max(map(len, _RULES.values()))):
        for claim in claims:
            for rule in _RULES[claim.whole.op.name][number : number + 1]:
                if problem.can_cite(rule):
                    yield _write_induction(problem, claim, rule)


def _list_claims(problem: Subgoal) -> Iterator[_Claim]:
    """The claims that induction could prove: over a variable of the goal, or over an assumed constant."""
    goal, definitions = problem.goal, problem.definitions
    shown, premises = expose_head(goal, definitions), list[Term]()
    if is_builtin(shown, "=>") and level_of(shown.args[0], definitions) is Level.STATE:
        premises, shown = [shown.args[0]], expose_head(shown.args[1], definitions)
    if is_universal(shown):
        bounds, inside = open_bind(shown)
        for bound in bounds:
            body = forall((b for b in bounds if b is not bound), inside)
            if bound.domain is not None:
                domain = unfold_head(bound.domain, definitions)
                yield from _claim_over(bound.symbol, domain, build_implication(premises, body))
    given = list_assumed_terms(problem.obligation)
    if is_call(goal) and goal.args:
        is_local = goal.op not in problem.theorem.context.definitions
        if is_local and any(isinstance(fact, Apply) and fact.op == goal.op for fact in problem.known):
            return  # this goal is the step of an induction, and the proof defines this predicate for it
    intervals = [t for t in given if is_builtin(t, "\\in") and is_builtin(t.args[1], "..")]
    no_intervals = [t for t in given if t not in intervals]
    for fact in (*reversed(intervals), *no_intervals):  # the last index moves first
        if not isinstance(fact, Apply) or not fact.args:
            continue
        subject = fact.args[0]
        if not is_declared(subject) or subject.args or subject.op not in symbols_of(goal):
            continue
        others = [t for t in given if t is not fact and subject.op in symbols_of(t)]
        part = _is_subset(fact) and _is_folded_over(problem, subject)
        finite = part or (fact.op.kind is Kind.DEFINED and fact.op.name == "IsFiniteSet")
        claimed = build_implication(others, goal)
        if finite:
            variable = fresh("T")
            # assumptions about the whole set are usually useful for its subsets unchanged
            for formula in (goal, claimed) if others else (goal,):
                holds = replace_symbols(formula, {subject.op: ref(variable)})
                yield _Claim(variable, holds, builtin("SUBSET", subject), part)
        elif is_builtin(fact, "\\in"):
            variable = fresh("s" if is_builtin(fact.args[1], "Seq") else "k")
            holds = replace_symbols(claimed, {subject.op: ref(variable)})
            for claim in _claim_over(variable, unfold_head(fact.args[1], definitions), holds):
                yield from dict.fromkeys((_generalise_claim(claim, problem), claim))


def _is_subset(fact: Apply) -> bool:
    return is_builtin(fact, "\\subseteq") or (is_builtin(fact, "\\in") and is_builtin(fact.args[1], "SUBSET"))


def _is_folded_over(problem: Subgoal, subject: Term) -> bool:
    """Whether the set is finite and the goal passes it to an operator, as in ``Sum(f, S)``."""
    calls = (t for t in subterms(problem.goal) if isinstance(t, Apply) and subject in t.args)
    if not any(t.op.kind is not Kind.BUILTIN and t.op.scope != "FiniteSets" for t in calls):
        return False
    has_rule = problem.can_cite(_FINITE_SETS)
    return has_rule and problem.follows((), _state_finite(problem, subject), _FINITENESS_SHARE)


def _generalise_claim(claim: _Claim, problem: Subgoal) -> _Claim:
    r"""Generalise the claim over the other constants if the induction step needs other values of them.

    This applies to an argument that recursive calls change: ``\A a \in Nat : Add(n, a) = a + n``. Likewise, a
    fact about a smaller ballot is usually needed for another value or process.
    """
    definitions, given = problem.definitions, list_assumed_terms(problem.obligation)
    of_state = level_of(claim.holds, definitions) is Level.STATE
    for own, domain in (fact.args for fact in reversed(given) if is_builtin(fact, "\\in")):
        if not is_declared(own) or "!" not in own.op.scope:
            continue
        value = fresh(problem.pick_name(own.op.name))
        body = replace_symbols(claim.holds, {own.op: ref(value)})
        if value in body.free and (of_state or _descends(_Claim(value, body, claim.whole), definitions)):
            claim = replace(claim, holds=bind(Binder.FORALL, (Bound(value, domain),), body))
    return claim


def _refers_to_smaller(claim: _Claim, definitions: Definitions) -> bool:
    """Whether the claim may refer to smaller numbers, as "safe at ballot b" does in Paxos."""
    return any(s.name in ("..", "<", "<=") for s in symbols_in(claim.holds, definitions))


def _descends(claim: _Claim, definitions: Definitions) -> bool:
    """Whether the variable is in an argument that recursive calls change: n in ``b ^ n``, but not b."""
    for term in subterms(claim.holds):
        if not isinstance(term, Apply) or claim.variable not in term.free:
            continue
        applied = term.args[0] if is_builtin(term, "APPLY") else term
        definition = definitions.get(applied.op) if isinstance(applied, Apply) else None
        if definition is None or not is_recursive(definition):
            continue
        if applied is not term:
            return claim.variable in term.args[1].free
        calls = [t for t in subterms(definition.body) if isinstance(t, Apply) and t.op == definition.symbol]
        for n, (parameter, argument) in enumerate(zip(definition.params, term.args, strict=True)):
            if claim.variable in argument.free and any(c.args[n] != ref(parameter) for c in calls):
                return True
    return False


def _claim_over(variable: Symbol, domain: Term, holds: Term) -> Iterator[_Claim]:
    """Build the claim over ``domain``. An interval becomes Nat, with membership as a premise."""
    if is_builtin_of(domain, ("Nat", "Seq")):
        yield _Claim(variable, holds, domain)
    elif is_builtin(domain, ".."):
        inside = builtin("\\in", ref(variable), domain)
        yield _Claim(variable, builtin("=>", inside, holds), builtin("Nat"))


def _write_induction(problem: Subgoal, claim: _Claim, rule: str) -> StepsProof:
    """The definition of the predicate P, the premises of the rule, its conclusion, and QED."""
    predicate, variable = problem.declare("P", 1), problem.declare(claim.variable.name)
    own, whole, new = ref(variable), claim.whole, New(variable, claim.whole)

    def holds(value: Term) -> Term:
        return Apply(predicate, (value,))

    def quantify(name: str, domain: Term) -> Term:
        bound = fresh(name)
        return forall([Bound(bound, domain)], holds(ref(bound)))

    def list_premises() -> Iterator[Term | Sequent]:
        if claim.must_prove_finite:
            yield _state_finite(problem, *whole.args)
        match rule:
            case "NatInduction":
                yield holds(Num(0))
                yield Sequent((new, holds(own)), holds(builtin("+", own, Num(1))))
            case "GeneralNatInduction":
                smaller = builtin("..", Num(0), builtin("-", own, Num(1)))
                yield Sequent((new, quantify(problem.pick_name("m"), smaller)), holds(own))
            case "SequencesInductionTail":
                yield holds(builtin("<<>>"))
                some = builtin("~", builtin("=", own, builtin("<<>>")))
                yield Sequent((new, some, holds(builtin("Tail", own))), holds(own))
            case "SequencesInductionAppend":
                yield holds(builtin("<<>>"))
                more = problem.declare("e")
                longer = builtin("Append", own, ref(more))
                yield Sequent((new, New(more, whole.args[0]), holds(own)), holds(longer))
            case _:
                yield holds(builtin("{}"))
                more = problem.declare("x")
                added = New(more, builtin("\\", whole.args[0], own))
                context = (new, _state_finite(problem, own), holds(own), added)
                yield Sequent(context, holds(builtin("\\cup", own, builtin("{}", ref(more)))))

    define = problem.define(
        f"{predicate.name}({variable.name})", substitute(claim.holds, {claim.variable: own})
    )
    premises = problem.write_steps(list_premises())
    conclusion = holds(whole.args[0]) if is_builtin(whole, "SUBSET") else quantify(variable.name, whole)
    cited = ByProof((*(f"<{problem.level}>{step.label}" for step in premises), rule))
    return number_steps([define, *premises, problem.write_step("", conclusion, cited)])


def _state_finite(problem: Subgoal, value: Term) -> Term:
    operator = next(s for s in problem.definitions if s.name == "IsFiniteSet")
    return Apply(operator, (value,))
