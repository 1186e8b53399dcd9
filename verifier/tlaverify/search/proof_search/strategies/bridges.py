r"""Prove a temporal goal from implications between state predicates.

A liveness property follows by chaining proved leads-to theorems with implications.
Before: the goal ``P ~> R``, and a theorem that says ``P ~> Q``.
After:  the step ``Q => R``; the rest is propositional temporal logic.

In the same way, a fairness condition is related to one that is spelled out.
Before: ``WF_v(A) <=> (<>[]P => []<><<A>>_v)``.
After:  ``P => ENABLED <<A>>_v`` and its converse; the rest is propositional temporal logic.
"""

from collections.abc import Iterator, Sequence
from itertools import islice, product
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.hypotheses import theorem
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.term import Apply, Level, Term, builtin, is_builtin, is_builtin_of, negation
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, number_steps
from tlaverify.search.proof_search.shapes import list_assumed_terms, state_fair_step
from tlaverify.search.proof_search.strategies.liveness import leads_to_operands, list_invariants

_MAX_THEOREMS: Final = 4
"""Maximum number of theorems to chain. The latest theorems are preferred.  Each pair costs a query."""
_MAX_PAIRS: Final = 16
"""Each pair of an action and a predicate costs two queries."""


def propose_bridges(problem: Subgoal) -> Iterator[StepsProof]:
    """Propose implications that link the goal and the proved leads-to properties into a chain."""
    claim, stated = problem.claim, list(islice(_list_proved_leads_to(problem), _MAX_THEOREMS))
    if not claim.is_liveness or not stated:
        return
    starts, ends = ([pair[side] for pair in stated] for side in (0, 1))
    if (enabled := _find_enabling_condition(goal := claim.other[0])) is not None:
        # if the action stays enabled, a theorem leads to a state in which it is not
        pairs = [(enabled, after) for after in (*starts, *map(negation, ends))]
    elif (own := leads_to_operands(goal, "<>")) is not None:
        pairs = [(a, b) for a, b in product((own[0], *ends), (*starts, own[1])) if a != b and (a, b) != own]
    else:
        return
    yield from _prove_by_implications(problem, pairs)


def _prove_by_implications(problem: Subgoal, pairs: Sequence[tuple[Term, Term]]) -> Iterator[StepsProof]:
    """Prove a temporal goal from those implications ``a => b`` in ``pairs`` that hold in all states."""
    known = list_invariants(problem)  # without inferred types, because no step proves those
    holds = problem.hold(known, [builtin("=>", *pair) for pair in pairs], quickly=True)
    true = {
        theorem(build_implication((*known, a), b), f"<0>{n}"): (a, b)
        for n, (a, b) in enumerate(pairs)
        if holds[n]
    }
    if true and (found := problem.suffices(problem.obligation, tuple(true))) is not None:
        used = (pair for fact, pair in true.items() if fact in found.selection)
        yield number_steps(problem.prove_implication((a,), known, b) for a, b in used)


def _find_enabling_condition(goal: Term) -> Term | None:
    r"""Return the enabling condition E of a fairness goal, or of ``[]<>~E \/ []<>A`` in an INSTANCE."""
    if is_builtin_of(goal, ("WF_", "SF_")):
        return builtin("ENABLED", state_fair_step(goal))
    ends = leads_to_operands(goal.args[0], "<>") if is_builtin(goal, "\\/") else None
    return None if ends is None else ends[0]


def _list_proved_leads_to(problem: Subgoal) -> Iterator[tuple[Term, Term]]:
    """P and Q of each ``P ~> Q`` that a theorem concludes, the last theorem first."""
    for claim in reversed(problem.proved_claims):
        found = (leads_to_operands(part, "<>") for part in claim.other)
        yield from (ends for ends in found if ends and problem.are_states(ends))


def spell_out_fairness(problem: Subgoal) -> Iterator[StepsProof]:
    """Compare the goal's predicates with ENABLED of each fair action that also occurs as ``<<A>>_v``."""
    stated, definitions = (problem.goal, *list_assumed_terms(problem.obligation)), problem.definitions
    atoms = dict.fromkeys(atom for t in stated for atom in _list_atoms(t, definitions))
    steps = (state_fair_step(atom) for atom in atoms if is_builtin_of(atom, ("WF_", "SF_")))
    enabled = [builtin("ENABLED", step) for step in steps if step in atoms]
    guards = [atom for atom in atoms if level_of(atom, definitions) is Level.STATE]
    if pairs := list(islice(product([*guards, *map(negation, guards)], enabled), _MAX_PAIRS)):
        yield from _prove_by_implications(problem, [*pairs, *((b, a) for a, b in pairs)])


def _list_atoms(formula: Term, definitions: Definitions, is_eventual: bool = False) -> Iterator[Term]:
    """The fairness conditions, and the largest formulas without temporal operators below ``<>`` or ``~>``."""
    if level_of(formula, definitions) is not Level.TEMPORAL:
        yield from [formula] if is_eventual else []
    elif is_builtin_of(shown := unfold_head(formula, definitions), ("WF_", "SF_")):
        yield shown
    elif isinstance(shown, Apply):
        for part in shown.args:
            yield from _list_atoms(part, definitions, is_eventual or is_builtin_of(shown, ("<>", "~>")))
