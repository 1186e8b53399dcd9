r"""Prove ``Spec => []P`` with a predicate that a theorem of the module shows to be preserved by each step.

Before: the goal ``Spec => []Safe``, and the lemma ``Inv /\ [Next]_vars => Inv'``.
After:  ``Init => Inv`` and ``Inv => Safe``; the lemma is cited for the rest.
"""

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.term import Level, Term, builtin, conjunction, is_builtin
from tlaverify.models.systems.unfold import components
from tlaverify.search.proof_search.problem import Subgoal, number_steps
from tlaverify.search.proof_search.strategies.strengthen import add_primed


def prove_by_step_lemma(problem: Subgoal) -> Iterator[StepsProof]:
    """Try each preserved predicate that implies the goal, starting from the last theorem."""
    claim = problem.claim
    if claim.other or not claim.always or not problem.are_states(claim.always):
        return
    known, goal = problem.invariants, conjunction(claim.always)
    for invariant, bridges in _find_preserved(problem):
        if invariant == goal or not problem.hold((invariant, *known), [goal], quickly=True)[0]:
            continue
        first = problem.prove_implication(problem.initially, known, invariant)
        respelled = [problem.write_step("", bridge) for bridge in bridges]
        yield number_steps([first, *respelled, problem.prove_implication((invariant,), known, goal)])


def _find_preserved(problem: Subgoal) -> Iterator[tuple[Term, list[Term]]]:
    """Find the predicates that a theorem proves to be preserved, given the known invariants.

    Each comes with ``[Next]_<<x, y>> => [Next]_vars`` if the theorem spells the subscript differently.
    """
    claim, known = problem.claim, problem.invariants
    for lemma in (fact.lemma for fact in reversed(problem.facts) if fact.level is Level.ACTION):
        if lemma is None or lemma.variables:
            continue
        steps = {p: step for p in lemma.premises for step in claim.steps if _is_same_step(problem, p, step)}
        after = [c.args[0] for c in lemma.conclusions if is_builtin(c, "'")]
        if steps and {*after} - {*known} and {*lemma.premises} <= {*after, *steps, *add_primed(known)}:
            yield conjunction(after), [builtin("=>", step, p) for p, step in steps.items() if p != step]


def _is_same_step(problem: Subgoal, first: Term, second: Term) -> bool:
    if not (is_builtin(first, "[]_") and is_builtin(second, "[]_")):
        return first == second
    own, other = (set(components(t.args[1], problem.definitions)) for t in (first, second))
    return first.args[0] == second.args[0] and own == other
