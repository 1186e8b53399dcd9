r"""Prove a goal about an operator whose LET defines a recursive function over subsets.

Before: a goal about ``Max(S)``, where ``Max(S) == LET m[T \in SUBSET S] == ... IN m[S]``.
After:  ``DEFINE F[T \in SUBSET S] == ...``, and the goal about ``F[T]`` by well-founded induction on T.

An induction on ``Max(T)`` fails, because each T has a function of its own.
"""

from collections.abc import Iterator
from typing import Final

from tlaverify.check.proofs.draft import ByProof, StepsProof
from tlaverify.kernel.binders import bind, fresh, instantiate, open_bind
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import children, conjuncts, replace_symbols, replace_terms, substitute, subterms
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.shapes import build_implication, is_choose
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.printing import show
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import list_assumed_terms

_RULE: Final = "FS_WFInduction"


def prove_by_inner_recursion(problem: Subgoal) -> Iterator[StepsProof]:
    """Try the first call of such an operator, in the goal or its assumptions, on a set assumed finite."""
    goal, definitions = problem.goal, problem.definitions
    if problem.level > 1 or not problem.can_cite(_RULE):
        return
    given = [part for t in list_assumed_terms(problem.obligation) for part in conjuncts(t)]
    finite = [t.args[0] for t in given if isinstance(t, Apply) and t.op.name == "IsFiniteSet"]
    for call in dict.fromkeys(t for whole in (goal, *given) for t in subterms(whole) if not t.free):
        if isinstance(call, Apply) and call.op in definitions and call.args:
            value = unfold_head(call, definitions)
            if not is_builtin(value, "APPLY") or value.args[1] not in finite:
                continue
            if (function := _match_subset_recursion(*value.args)) is not None:
                yield _write_steps(problem, call, value.args[1], function, given)
                return


def _match_subset_recursion(function: Term, whole: Term) -> tuple[Symbol, Bind] | None:
    r"""f and the right-hand side in ``CHOOSE f : f = [T \in SUBSET whole |-> ... f ...]``."""
    if is_choose(function) and is_builtin(function.body, "="):
        (chosen,), equation = open_bind(function)
        own, (_, value) = chosen.symbol, children(equation)
        domains = [b.domain for b in value.bounds] if isinstance(value, Bind) else []
        if isinstance(value, Bind) and own in value.free and domains == [builtin("SUBSET", whole)]:
            return own, value
    return None


def _write_steps(
    problem: Subgoal, call: Term, whole: Term, found: tuple[Symbol, Bind], given: list[Term]
) -> StepsProof:
    own, value = found
    function, subset, predicate = problem.declare("F"), problem.declare("T"), problem.declare("P", 1)
    subsets, part = builtin("SUBSET", whole), ref(subset)
    head = f"{function.name}[{subset.name} \\in {show(subsets, names=problem.obligation.names)}]"
    body = substitute(instantiate(value, (part,)), {own: ref(function)})
    claim = _claim(problem.goal, call, whole, given)
    claim = replace_terms(claim, {call: builtin("APPLY", ref(function), part), whole: part})
    smaller = Bound(fresh("U"), builtin("\\", builtin("SUBSET", part), builtin("{}", part)))
    hypothesis = bind(Binder.FORALL, (smaller,), Apply(predicate, (ref(smaller.symbol),)))
    return add_qed(
        problem.define(head, body),
        problem.define(f"{predicate.name}({subset.name})", claim),
        problem.write_step(1, Sequent((New(subset, subsets), hypothesis), Apply(predicate, (part,)))),
        problem.write_step(2, Apply(predicate, (whole,)), ByProof((f"<{problem.level}>1", _RULE))),
    )


def _claim(goal: Term, call: Term, whole: Term, given: list[Term]) -> Term:
    """Build the induction claim from the goal and the assumptions that subsets do not inherit.

    A constant that is assumed to be in the call's value is generalised to all its elements.
    """
    members = [t for t in given if is_builtin(t, "\\in") and t.args[1] == call]
    premises = [t for t in given if t not in members and whole in subterms(t) and not _is_inherited(t, whole)]
    claim = build_implication(premises, goal)
    for element in (t.args[0] for t in members):
        if isinstance(element, Apply) and not element.args and element.op in symbols_in(claim):
            any_ = fresh(element.op.name)
            claim = bind(Binder.FORALL, (Bound(any_, call),), replace_symbols(claim, {element.op: ref(any_)}))
    return claim


def _is_inherited(fact: Term, whole: Term) -> bool:
    """Whether the fact about a set is true of its subsets, too, judging by its form."""
    if isinstance(fact, Bind):
        return fact.binder is Binder.FORALL and all(b.domain == whole for b in fact.bounds)
    finite = isinstance(fact, Apply) and fact.op.name == "IsFiniteSet"
    return finite or (is_builtin_of(fact, ("\\in", "\\subseteq")) and fact.args[0] == whole)
