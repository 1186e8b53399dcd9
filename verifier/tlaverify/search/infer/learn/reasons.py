"""Explain why each lemma is needed: what would become false without it, and by which action."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from tlaverify.kernel.term import Term
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.cti.oracle import CtiOracle
from tlaverify.search.infer.learn.proof_graph import LemmaProposal

TYPES: Final = Lemma((), (), ())
"""Stands for the type invariant as a target."""


class Reason(Struct, frozen=True):
    """Without ``lemma``, a step of ``action`` could make ``target`` false; None stands for the goal."""

    lemma: Lemma
    target: Lemma | None
    action: str


def find_reasons(oracles: Sequence[CtiOracle], graph: LemmaProposal, goal: Term) -> list[Reason]:
    """A reason for each dependency in the graph, if an instance has a step that shows it."""
    out = []
    for target, needs in graph.needs.items():
        own = () if target is None else (target,)
        for lemma in needs:
            others = [x for x in needs if x != lemma]
            for oracle in oracles:
                if cti := oracle.find_counterexample((*own, *others), target):
                    action = oracle.find_breaking_action(cti, goal if target is None else state_lemma(target))
                    out.append(Reason(lemma, TYPES if isinstance(target, TypeLemma) else target, action))
                    break
    return list(dict.fromkeys(out))
