"""Inductive proof graphs: starting from the goal, find a minimal set of supporting lemmas for each lemma.

A ``Reason`` explains why a lemma is needed: what would become false without it, and by which action.
"""

from collections.abc import Mapping, Sequence
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.houdini import houdini
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.cti.oracle import Consecution, CtiOracle
from tlaverify.search.infer.learn.learner import SynthesisState
from tlaverify.solvers.minimal import minimal

_MAX_MINIMISED: Final = 30
"""More lemmas are not minimised, because each removal may cost a whole run of Houdini."""
TYPES: Final = Lemma((), (), ())
"""Stands for the type invariant as a target."""


class LemmaProposal(Struct, frozen=True):
    """Lemmas that make a goal inductive in small instances, with their likely premises.

    lemmas  the needed lemmas, in breadth-first order from the goal.
    needs   for each lemma, and for the goal (None), the other lemmas that must hold before a step so that it
            holds after the step. A ``TypeLemma`` can be a key, too. Lemmas that were proved before are not.
    """

    lemmas: tuple[Lemma, ...]
    needs: dict[Lemma | None, tuple[Lemma, ...]]
    by_action: dict[Lemma | None, tuple[tuple[Lemma | None, ...], ...]] = field(default_factory=dict)
    """What must hold before a step of each action, if the actions are to be proved separately."""
    families: Mapping[Term, Mapping[str, Term]] = field(default_factory=dict)
    """For each family of sets such as quorums, conjectures about it by their preferred names."""
    without_goal: frozenset[Lemma] | None = None
    """The lemmas that do not need the goal; None if that is unknown, as for a learner's."""

    def check(self, oracle: CtiOracle) -> Consecution:
        """Check each node against its support in one instance, and return the weakest answer."""
        weakest = Consecution.HOLDS
        for target, needs in self.needs.items():
            answer = oracle.check((*needs, *([target] if target else [])), target)
            if answer is Consecution.FAILS:
                return answer
            weakest = weakest if answer is Consecution.HOLDS else answer
        return weakest


def select_lemmas(state: SynthesisState, lemmas: Sequence[Lemma]) -> LemmaProposal:
    """A small subset of the lemmas that is inductive together with the goal in all instances.

    The proved lemmas need no support, so they are preferred.
    """
    oracles, proved = state.oracles, state.proved
    needs: dict[Lemma | None, tuple[Lemma, ...]] = {}
    todo: list[Lemma | None] = [None]
    have: list[Lemma] = []
    for target in todo:  # grows during the iteration
        new = sorted((x for x in lemmas if x not in have), reverse=True)
        old = sorted((x for x in have if x not in proved), reverse=True)
        needs[target] = _minimise_premises(oracles, [x for x in (*new, *old, *proved) if x != target], target)
        have += [x for x in needs[target] if x not in have]
        todo += [
            x for x in (*needs[target], *state.list_open_types(target)) if x not in todo and x not in proved
        ]
    return LemmaProposal(tuple(have), needs)


def split_by_action(oracles: Sequence[CtiOracle], graph: LemmaProposal) -> LemmaProposal:
    """The graph with the lemmas that each action needs."""
    actions = [a.closed for a in oracles[0].sample.instance.system.actions]

    def needs(target: Lemma | None, action: Term) -> tuple[Lemma | None, ...]:
        own = () if target is None else (target,)
        kept = _minimise_premises(oracles, graph.needs[target], target, action)
        alone = all(o.check((*own, *kept), target, action, goal=False) is Consecution.HOLDS for o in oracles)
        return kept if alone else (None, *kept)

    return replace(graph, by_action={t: tuple(needs(t, a) for a in actions) for t in graph.needs})


def list_needed(state: SynthesisState, found_for: Mapping[Lemma, Lemma | None]) -> list[Lemma]:
    """The lemmas on which the goal depends, while some lemmas are not yet inductive.

    The others are dropped.  Most of them were found before a better lemma.

    found_for  for each lemma, the lemma that it was meant to make inductive; None for the goal.
    """
    oracles, proved, lemmas, assumed = state.oracles, state.proved, state.lemmas, state.assumed
    open_ = {x for x in lemmas if has_cti(oracles, assumed, x)}
    todo: list[Lemma | None] = [None]
    for target in todo:  # grows during the iteration
        if target in open_ or (isinstance(target, TypeLemma) and has_cti(oracles, assumed, target)):
            needs = [x for x in lemmas if found_for.get(x) == target]  # its premises are not yet all known
        else:
            others = sorted((x for x in lemmas if x != target), reverse=True)
            others.sort(key=lambda x: (x in todo, x not in open_))
            needs = list(_minimise_premises(oracles, [*others, *proved], target))
        todo += [x for x in (*needs, *state.list_open_types(target)) if x not in todo and x not in proved]
    return [x for x in lemmas if x in todo]


def _minimise_premises(
    oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma], target: Lemma | None, action: Term | None = None
) -> tuple[Lemma, ...]:
    """Return a minimal set of lemmas that makes ``target`` inductive. Earlier lemmas are dropped first."""
    own = () if target is None else (target,)

    def find_core(needed: list[Lemma], untested: list[Lemma]) -> set[Lemma] | None:
        union: set[Lemma] = set()
        for oracle in oracles:
            if (found := oracle.find_lemma_core((*own, *needed, *untested), target, action)) is None:
                return None
            union |= found
        return union

    return tuple(sorted(minimal(lemmas, find_core)))


def has_cti(oracles: Sequence[CtiOracle], lemmas: Sequence[Lemma], target: Lemma | None) -> bool:
    """Whether some instance has a CTI for ``target`` that the lemmas do not exclude."""
    return any(o.check(lemmas, target) is Consecution.FAILS for o in oracles)


def keep_inductive(state: SynthesisState, lemmas: Sequence[Lemma]) -> list[Lemma]:
    """Return the largest subset of the lemmas that has no CTI relative to the goal and the proved lemmas."""
    oracles, proved = state.oracles, state.proved
    expressible = (x for x in lemmas if x not in proved and all(o.can_express(x) for o in oracles))
    return houdini(expressible, lambda kept: [x for x in kept if has_cti(oracles, [*proved, *kept], x)])


def shrink_proposal(state: SynthesisState, graph: LemmaProposal) -> LemmaProposal:
    """Drop lemmas while the rest has an inductive subset that suffices. Each lemma costs the prover a step.

    The support of each node of ``graph`` is minimal, but a chain of lemmas may still be needless as a whole.
    """
    lemmas = own = [x for x in graph.lemmas if x not in state.proved]
    if len(own) > _MAX_MINIMISED:
        return graph
    for lemma in sorted(own, reverse=True):  # the heaviest first
        rest = [x for x in lemmas if x != lemma]
        if len(rest) < len(lemmas) and not has_cti(state.oracles, [*state.proved, *rest], None):
            rest = keep_inductive(state, rest)
            roots = [None, *state.list_open_types(None, *rest)]
            if not any(has_cti(state.oracles, [*state.proved, *rest], root) for root in roots):
                lemmas = rest
    return graph if lemmas == own else select_lemmas(state, lemmas)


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
