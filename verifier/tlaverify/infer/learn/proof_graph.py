"""Inductive proof graphs: starting from the goal, find a minimal set of supporting lemmas for each lemma."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import Consecution, CtiOracle
from tlaverify.kernel.term import Term
from tlaverify.solvers.minimal import minimal
from tlaverify.systems.houdini import houdini


@dataclass(frozen=True, slots=True)
class ProofGraph:
    """An inductive invariant as a graph of dependencies.

    lemmas  the needed lemmas, in breadth-first order from the goal.
    needs   for each lemma, and for the goal (None), the other lemmas that must hold before a step so that it
            holds after the step.
    """

    lemmas: tuple[Lemma, ...]
    needs: dict[Lemma | None, tuple[Lemma, ...]]
    by_action: dict[Lemma | None, tuple[tuple[Lemma | None, ...], ...]] = field(default_factory=dict)
    """What must hold before a step of each action, if the actions are to be proved separately."""

    def check(self, oracle: CtiOracle) -> Consecution:
        """Check each node against its support in one instance, and return the weakest answer."""
        weakest = Consecution.HOLDS
        for target, needs in self.needs.items():
            answer = oracle.check((*needs, *([target] if target else [])), target)
            if answer is Consecution.FAILS:
                return answer
            weakest = weakest if answer is Consecution.HOLDS else answer
        return weakest


def proof_graph(oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma]) -> ProofGraph:
    """A small subset of the lemmas that is inductive together with the goal in all instances."""
    needs: dict[Lemma | None, tuple[Lemma, ...]] = {}
    todo: list[Lemma | None] = [None]
    have: list[Lemma] = []
    while todo:
        target = todo.pop(0)
        new = sorted((x for x in lemmas if x not in have), key=lambda x: x.weight, reverse=True)
        old = sorted(have, key=lambda x: x.weight, reverse=True)
        kept = _enough(oracles, [x for x in (*new, *old) if x != target], target)
        needs[target] = kept
        for lemma in kept:
            if lemma not in have:
                have.append(lemma)
                todo.append(lemma)
    return ProofGraph(tuple(have), needs)


def split_by_action(oracles: Sequence[CtiOracle], graph: ProofGraph) -> ProofGraph:
    """The graph with the lemmas that each action needs."""
    actions = [a.closed for a in oracles[0].sample.instance.system.actions]

    def needs(target: Lemma | None, action: Term) -> tuple[Lemma | None, ...]:
        own = () if target is None else (target,)
        kept = _enough(oracles, graph.needs[target], target, action)
        alone = all(o.check((*own, *kept), target, action, goal=False) is Consecution.HOLDS for o in oracles)
        return kept if alone else (None, *kept)

    return replace(graph, by_action={t: tuple(needs(t, a) for a in actions) for t in graph.needs})


def needed_so_far(
    oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma], found_for: Mapping[Lemma, Lemma | None]
) -> list[Lemma]:
    """The lemmas on which the goal depends, while some lemmas are not yet inductive.

    The others are dropped.  Most of them were found before a better lemma.

    found_for  for each lemma, the lemma that it was meant to make inductive; None for the goal.
    """
    open_ = {x for x in lemmas if has_cti(oracles, lemmas, x)}
    todo: list[Lemma | None] = [None]
    have: list[Lemma] = []
    while todo:
        target = todo.pop(0)
        if target in open_:  # its premises are not yet all known
            needs = [x for x in lemmas if found_for.get(x) == target]
        else:
            others = sorted((x for x in lemmas if x != target), key=lambda x: x.weight, reverse=True)
            others.sort(key=lambda x: (x in have, x not in open_))
            needs = list(_enough(oracles, others, target))
        new = [x for x in needs if x not in have]
        have += new
        todo += new
    return [x for x in lemmas if x in have]


def _enough(
    oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None = None
) -> tuple[Lemma, ...]:
    """Return a minimal set of lemmas that makes ``target`` inductive. Earlier lemmas are dropped first."""
    own = () if target is None else (target,)

    def core(needed: list[Lemma], untested: list[Lemma]) -> set[Lemma] | None:
        union: set[Lemma] = set()
        for oracle in oracles:
            if (found := oracle.lemma_core((*own, *needed, *untested), target, action)) is None:
                return None
            union |= found
        return union

    return tuple(sorted(minimal(lemmas, core), key=lambda x: x.weight))


def has_cti(oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma], target: Lemma | None) -> bool:
    """Whether some instance has a CTI for ``target`` that the lemmas do not exclude."""
    return any(o.check(lemmas, target) is Consecution.FAILS for o in oracles)


def without_ctis(oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma]) -> list[Lemma]:
    """Return the largest subset of the lemmas that has no CTI relative to the goal."""
    expressible = (x for x in lemmas if all(o.can_express(x) for o in oracles))
    return houdini(expressible, lambda kept: [x for x in kept if has_cti(oracles, kept, x)])
