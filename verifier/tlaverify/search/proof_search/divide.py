"""Decide whether a goal can be divided into cases or conjuncts.

The parts of a long goal are often proved in milliseconds, while the whole goal exhausts any budget. A
divisible goal therefore gets only a few short queries; the thorough search for citations runs on its parts.
"""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Level, Term, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.shapes import (
    expose_head,
    list_assumed_terms,
    list_enclosing_assumptions,
    list_given,
    open_goal,
)


def is_divisible(obligation: Obligation) -> bool:
    """Whether a goal about states or steps is a conjunction, or is about several actions."""
    definitions = obligation.definitions
    sequent = open_goal(obligation.goal, definitions, lambda _: False)
    premises = [t for t in sequent.context if isinstance(t, Term)]
    stated = (sequent.goal, *premises, *list_assumed_terms(obligation))
    if all(level_of(t, definitions) is Level.CONSTANT for t in stated):
        return False
    if is_builtin(expose_head(sequent.goal, definitions), "/\\") or any(list_action_disjuncts(obligation)):
        return True
    cases = (h.statement for h in list_enclosing_assumptions(obligation))
    in_case = any(isinstance(t, Term) and level_of(t, definitions) is Level.ACTION for t in cases)
    return not in_case and any(is_builtin(t, "[]_") for t in stated[1:])


def list_action_disjuncts(obligation: Obligation) -> Iterator[tuple[Term, ...]]:
    """List the disjuncts of each undecided disjunction in an assumed action."""
    definitions, given = obligation.definitions, dict.fromkeys(list_given(obligation))
    for t in given:
        if not is_builtin(t, "[]_") and level_of(t, definitions) is Level.ACTION:
            for part in conjuncts(unfold_head(t, definitions)):
                way = unfold_head(part, definitions)
                if is_builtin(way, "\\/") and not any(a in given for a in way.args):
                    yield way.args
