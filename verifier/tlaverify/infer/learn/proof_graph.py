"""Select the lemmas that the goal needs: from the goal backwards, find a few premises for each lemma."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CtiOracle
from tlaverify.kernel.term import Term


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


def argue(instances: Sequence[CtiOracle], lemmas: Sequence[Lemma]) -> ProofGraph:
    """A small subset of the lemmas that is inductive together with the goal in all instances."""
    needs: dict[Lemma | None, tuple[Lemma, ...]] = {}
    todo: list[Lemma | None] = [None]
    have: list[Lemma] = []
    while todo:
        target = todo.pop(0)
        new = sorted((x for x in lemmas if x not in have), key=lambda x: x.weight, reverse=True)
        old = sorted(have, key=lambda x: x.weight, reverse=True)
        kept = _enough(instances, [x for x in (*new, *old) if x != target], target)
        needs[target] = kept
        for lemma in kept:
            if lemma not in have:
                have.append(lemma)
                todo.append(lemma)
    return ProofGraph(tuple(have), needs)


def argue_by_action(instances: Sequence[CtiOracle], argument: ProofGraph) -> ProofGraph:
    """The argument with the lemmas that each action needs."""
    actions = [a.closed for a in instances[0].sample.instance.system.actions]

    def needs(target: Lemma | None, action: Term) -> tuple[Lemma | None, ...]:
        own = () if target is None else (target,)
        kept = _enough(instances, argument.needs[target], target, action)
        alone = all(i.preserves((*own, *kept), target, action, goal=False) for i in instances)
        return kept if alone else (None, *kept)

    return replace(argument, by_action={t: tuple(needs(t, a) for a in actions) for t in argument.needs})


def needed_so_far(
    instances: Sequence[CtiOracle], lemmas: Sequence[Lemma], found_for: Mapping[Lemma, Lemma | None]
) -> list[Lemma]:
    """The lemmas on which the goal depends, while some lemmas are not yet inductive.

    The others are dropped.  Most of them were found before a better lemma.

    found_for  for each lemma, the lemma that it was meant to make inductive; None for the goal.
    """
    open_ = {x for x in lemmas if not all(i.preserves(lemmas, x) for i in instances)}
    todo: list[Lemma | None] = [None]
    have: list[Lemma] = []
    while todo:
        target = todo.pop(0)
        if target in open_:  # its premises are not yet all known
            needs = [x for x in lemmas if found_for.get(x) == target]
        else:
            others = sorted((x for x in lemmas if x != target), key=lambda x: x.weight, reverse=True)
            others.sort(key=lambda x: (x in have, x not in open_))
            needs = list(_enough(instances, others, target))
        new = [x for x in needs if x not in have]
        have += new
        todo += new
    return [x for x in lemmas if x in have]


def _enough(
    instances: Sequence[CtiOracle], lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None = None
) -> tuple[Lemma, ...]:
    """A minimal set of lemmas that makes ``target`` inductive; the first ones are removed first."""
    own = () if target is None else (target,)
    kept = list(lemmas)
    for lemma in lemmas:
        if lemma not in kept:
            continue
        fewer = [x for x in kept if x is not lemma]
        needed: set[Lemma] = set()
        for instance in instances:
            found = instance.needed((*own, *fewer), target, action)
            if found is None:
                break
            needed |= found
        else:
            kept = [x for x in fewer if x in needed]
    return tuple(sorted(kept, key=lambda x: x.weight))
