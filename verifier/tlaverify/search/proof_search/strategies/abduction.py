r"""Abduce a lemma from a failing case: the condition that separates it from the proved cases.

Before: a goal about ``IF Fee(n) > n THEN a ELSE b`` that is only proved for the first branch.
After:  the step ``Fee(n) > n``, which any strategy may prove, and a QED that cites it.
Source: I. Dillig, T. Dillig, B. Li and K. McMillan, "Inductive invariant generation via abductive
inference", OOPSLA 2013.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import bind, exists, fresh, open_bind
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.operators import NUMBERS
from tlaverify.kernel.rewrite import children, expand_call, replace_terms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Level,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.search.proof_search.premise_selection import select_helpful_steps
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import Definitions, expose_head, is_recursive

_MAX_CONDITIONS: Final = 12
"""The number of conditions that are tried.  Each costs a query."""
_MAX_LEMMAS: Final = 2
"""Each guessed lemma starts a search of its own."""
_MAX_TERMS: Final = 2_000
"""Expanding all definitions can give exponentially many subterms."""


def prove_from_failing_case(problem: Subgoal) -> Iterator[StepsProof]:
    """Try each condition that implies the goal as a lemma, unless the facts contradict the condition."""
    goal, definitions = problem.obligation.goal, problem.obligation.definitions
    if level_of(goal, definitions) is Level.TEMPORAL:
        return
    other_cases = {h.statement for h in problem.obligation.hidden if h.name.startswith("<")}
    other_cases -= {h.statement for h in select_helpful_steps(problem.obligation)}
    known = [t for t in problem.known if level_of(t, definitions) < Level.TEMPORAL and t not in other_cases]
    terms = islice(_walk_expanded([goal, *known], definitions), _MAX_TERMS)
    found = dict.fromkeys(c for t in terms for c in _list_conditions(t, definitions) if not c.free)
    new = [c for c in found if c not in (goal, expose_head(goal, definitions), *known)]
    conditions = new[:_MAX_CONDITIONS]
    helpful = (c for c in conditions if all(problem.follow([builtin("=>", c, goal)])))
    possible = (c for c in helpful if not any(problem.follow([negation(c)])))
    for condition in islice(possible, _MAX_LEMMAS):
        yield add_qed(problem.write_step(1, _state_for_all_values(condition, problem)))


def _walk_expanded(terms: list[Term], definitions: Definitions) -> Iterator[Term]:
    """Yield the subterms breadth first, including the subterms of non-recursive definitions."""
    for term in terms:  # grows during the iteration
        yield term
        known = definitions.get(term.op) if isinstance(term, Apply) else None
        if isinstance(term, Apply) and known and len(term.args) == term.op.arity and not is_recursive(known):
            terms += [] if term.op.scope == "FiniteSets" else [expand_call(known, term.args)]
        elif not is_builtin_of(term, ("'", "ENABLED", "[]_")):
            terms.extend(children(term))


def _list_conditions(term: Term, definitions: Definitions) -> Iterator[Term]:
    """The conditions on which the meaning of the term depends."""
    if is_builtin(term, "IF"):
        yield from (term.args[0], negation(term.args[0]))
    elif is_builtin(term, "=>"):
        yield term.args[0]
    elif isinstance(term, Bind) and term.binder is Binder.CHOOSE:
        yield exists(*open_bind(term))
    elif is_builtin_of(term, (*NUMBERS, "<", "<=")):
        for part in term.args:
            called = part.args[0] if is_builtin(part, "APPLY") else part
            known = definitions.get(called.op) if isinstance(called, Apply) else None
            if known is not None and is_recursive(known):
                yield builtin("\\in", part, builtin("Nat"))


def _state_for_all_values(condition: Term, problem: Subgoal) -> Term:
    r"""Generalise ``C(x)`` with ``x \in Nat`` to ``\A k \in Nat : C(k)``, as induction requires."""
    definitions = problem.obligation.definitions
    variables = variables_in(condition, definitions)
    if len(variables) != 1 or not all(problem.follow([builtin("\\in", ref(variables[0]), builtin("Nat"))])):
        return condition
    value = fresh(problem.pick_name("k"))
    body = replace_terms(condition, {ref(variables[0]): ref(value)})
    return bind(Binder.FORALL, (Bound(value, builtin("Nat")),), body)
