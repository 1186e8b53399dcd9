r"""Relate a fairness condition to one that is spelled out.

Before: ``WF_v(A) <=> (<>[]P => []<><<A>>_v)``.
After:  ``P => ENABLED <<A>>_v`` and its converse; the rest is propositional temporal logic.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice, product
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.term import Apply, Level, Term, builtin, is_builtin_of, negation
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal
from tlaverify.search.proof_search.shapes import Definitions, list_assumed_terms, state_fair_step
from tlaverify.search.proof_search.strategies.bridges import prove_by_implications

_MAX_PAIRS: Final = 16
"""Each pair of an action and a predicate costs two queries."""


def spell_out_fairness(problem: Subgoal) -> Iterator[StepsProof]:
    """Compare the goal's predicates with ENABLED of each fair action that also occurs as ``<<A>>_v``."""
    if (claim := problem.read_claim()) is None:
        return
    stated, definitions = (problem.goal, *list_assumed_terms(problem.obligation)), problem.definitions
    atoms = dict.fromkeys(atom for t in stated for atom in _list_atoms(t, definitions))
    steps = (state_fair_step(atom) for atom in atoms if is_builtin_of(atom, ("WF_", "SF_")))
    enabled = [builtin("ENABLED", step) for step in steps if step in atoms]
    guards = [atom for atom in atoms if level_of(atom, definitions) is Level.STATE]
    if pairs := list(islice(product([*guards, *map(negation, guards)], enabled), _MAX_PAIRS)):
        yield from prove_by_implications(problem, claim, [*pairs, *((b, a) for a, b in pairs)])


def _list_atoms(formula: Term, definitions: Definitions, is_eventual: bool = False) -> Iterator[Term]:
    """The fairness conditions, and the largest formulas without temporal operators below ``<>`` or ``~>``."""
    if level_of(formula, definitions) is not Level.TEMPORAL:
        yield from [formula] if is_eventual else []
    elif is_builtin_of(shown := unfold_head(formula, definitions), ("WF_", "SF_")):
        yield shown
    elif isinstance(shown, Apply):
        for part in shown.args:
            yield from _list_atoms(part, definitions, is_eventual or is_builtin_of(shown, ("<>", "~>")))
