"""Reduce a temporal property to premises about single states and single steps."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.choices import choose_extremum
from tlaverify.kernel.binders import bind, lambda_
from tlaverify.kernel.mentions import mentions_next, reached_subterms, variables_in
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.infer.grammar.from_types import TypedSystem
from tlaverify.search.properties.enabling import eliminate_enabled
from tlaverify.search.properties.graphs import StateGraph, StepTable
from tlaverify.search.properties.parts import (
    TRUE,
    Always,
    FairAction,
    Initially,
    Liveness,
    PropertyPart,
    TemporalReader,
    Variables,
    for_all,
    for_some,
    implies,
    prime,
)
from tlaverify.search.properties.ranking.learner import RankingLearner
from tlaverify.search.properties.ranking.rules import Helpful, Ranking, Shrinking, needs_finite_bounds
from tlaverify.search.properties.step_map import MappedAction, map_steps
from tlaverify.search.properties.vocabulary import RankingVocabulary


class Reduced(Struct, frozen=True):
    """A part of a property with its premises, which are closed formulas.

    states   state predicates that must hold in all reachable states.
    steps    actions that all steps from reachable states must satisfy. For a ranking, these are the premise
             for its ``kept`` predicates, if there are any, and then one for each component.
    stable   for an ``Always`` with a trigger: a predicate that holds from the trigger on.
    mapped   the step map, if the part is the next-state relation of an abstract specification.
    tables   facts about constants that the steps assume, and that the proof shows one by one.
    """

    part: PropertyPart
    states: tuple[Term, ...] = ()
    steps: tuple[Term, ...] = ()
    stable: Term = TRUE
    mapped: tuple[MappedAction, ...] = ()
    tables: tuple[Term, ...] = ()
    ranking: Ranking | None = None

    @property
    def finite_sets(self) -> list[Term]:
        """The sets whose finiteness the proof needs."""
        components = filter(needs_finite_bounds, self.ranking.components if self.ranking else ())
        return list(dict.fromkeys(b.domain for c in components for b in c.bounds if b.domain is not None))


class Reducer:
    """Reduces one property of a system.

    types   a constant set for each typed variable.
    graphs  the small instances in which premises are tested. The caller may add more.
    """

    def __init__(
        self, system: TransitionSystem, formula: Term, types: Mapping[Symbol, Term], graphs: list[StateGraph]
    ) -> None:
        self.system, self._typed = system, TypedSystem(system, types)
        self.graphs: Final = graphs
        self.variables: Final = Variables(system)
        self._reader: Final = TemporalReader(system, self.variables)
        self.parts: Final = tuple(self._reader.list_parts(formula))
        self._learners: Final[dict[tuple[PropertyPart, int], RankingLearner]] = {}

    @property
    def is_refinement(self) -> bool:
        """Whether the property has an initial predicate, as a specification has."""
        return any(
            isinstance(p.claim, Initially) and self.system.find_variables(p.formula) for p in self.parts
        )

    def reduce(self, part: PropertyPart, mapped: bool = True) -> Reduced | None:
        """The premises of a part; None if no ranking is found. ``mapped`` asks for a step map."""
        claim = part.claim
        if isinstance(claim, Initially):
            return Reduced(part)
        if isinstance(claim, Always):
            return self._reduce_safety(part, claim, mapped)
        ranking = self._learn(part, self._fairness)
        return None if ranking is None else self._state_premises(part, claim, ranking)

    def is_false(self, reduced: Reduced) -> StateGraph | None:
        """A graph in which a premise is false, if there is one."""
        premises = (*reduced.states, *reduced.steps)
        return next((g for g in self.graphs if any(g.compute_truth(p, {}).false for p in premises)), None)

    def list_unranked_actions(self, part: PropertyPart) -> tuple[str, ...]:
        """After ``reduce`` has failed for the part: the actions that no measure covers."""
        learner = self._learners.get((part, len(self.graphs)))
        return () if learner is None else learner.list_unranked_actions()

    def find_missing_fairness(self, part: PropertyPart) -> list[FairAction]:
        """Fairness conditions for actions of the system with which the part would have a ranking."""
        subscript, weak, strong = self.system.subscript, list[FairAction](), list[FairAction]()
        for action in self.system.actions:
            domains = [b.domain for b in action.parameters]
            constant = all(d is not None and not self.system.find_variables(d) for d in domains)
            bounds, formula = (action.parameters, action.formula) if constant else ((), action.closed)
            for operator, found in (("WF_", weak), ("SF_", strong)):
                found += self._reader.list_fairness(for_all(bounds, builtin(operator, subscript, formula)))
        for more in (weak, weak + strong):
            if (ranking := self._learn(part, [*self._fairness, *more])) is not None:
                used = {c.fair.source for c in ranking.components if isinstance(c, Helpful)}
                needed = [fair for fair in more if fair.source in used]
                for fair in needed[::-1]:
                    others = [f for f in needed if f != fair]
                    needed = others if self._learn(part, [*self._fairness, *others]) else needed
                return needed
        return []

    def guess_holders(self) -> Iterator[Term]:
        r"""Conjectures about who keeps a condition true: ``locked => \E p : pc[p] \in {"a", "b"}``.

        A waiting process can go on only if some other one will change the condition.
        """
        root, vocabulary = StepTable.of(self.graphs), self._vocabulary
        atoms = [p.term for p in vocabulary.predicates if not p.term.free]
        for label, values in vocabulary.labels:
            for bounds, place in vocabulary.list_instances(label, root, (), quantified=True):
                table = root.extend(bounds)
                at = {v: bits for v in values if (bits := table.compute_truth(builtin("=", place, v)).true)}
                for condition in (t for atom in atoms for t in (atom, negation(atom))):
                    holds = root.compute_truth(condition).true
                    own = [v for v in at if not table.to_parent(at[v]) & ~holds]
                    if 0 < len(own) < len(at) and holds == table.to_parent(sum(at[v] for v in own)):
                        inside = builtin("\\in", place, builtin("{}", *own))
                        yield builtin("=>", condition, for_some(bounds, inside))

    @cached_property
    def _fairness(self) -> list[FairAction]:
        definitions, sources = self.system.definitions, list[Term]()
        for formula in self.system.fairness:
            parts = list(all_conjuncts(formula, definitions))
            # The lemma about a source with a quantifier states only that quantifier.
            is_quantified = any(isinstance(unfold_head(part, definitions), Bind) for part in parts)
            sources += parts if is_quantified and len(parts) > 1 else [formula]
        return [fair for source in sources for fair in self._reader.list_fairness(source)]

    def _learn(self, part: PropertyPart, fairness: Sequence[FairAction]) -> Ranking | None:
        claim, key = part.claim, (part, len(self.graphs))
        if not self.graphs or not isinstance(claim, Liveness):
            return None
        with suppress(NotExplored):
            if key not in self._learners:
                texts = [*claim.pending, *(f for f, _ in claim.later), *(f.enabled for f in claim.fair)]
                texts += [t for t in conjuncts(claim.trigger) if t != self.system.init]
                plain = [for_all(part.bounds, eliminate_enabled(t, self.system.definitions)) for t in texts]
                vocabulary = RankingVocabulary(self._typed, plain, self.variables)
                table = StepTable.of(self.graphs).extend(part.bounds)
                self._learners[key] = RankingLearner(claim, part.bounds, table, vocabulary)
            return self._learners[key].learn([*fairness, *claim.fair])
        return None

    def _reduce_safety(self, part: PropertyPart, claim: Always, mapped: bool) -> Reduced:
        formula, definitions = claim.formula, self.system.definitions
        is_action = mentions_next(formula, definitions)
        if claim.trigger != TRUE:
            with suppress(NotExplored):
                table = StepTable.of(self.graphs).extend(part.bounds)
                for stable in (claim.trigger,) if is_action else (formula, claim.trigger):
                    stays = builtin("=>", stable, prime(stable))
                    if not table.holds(formula) and table.holds(stays):
                        return self._reduce_from_trigger(part, claim, stable)
        whole = (for_all(part.bounds, formula),)
        if not is_action:
            return Reduced(part, states=whole)
        step = unfold_head(formula, definitions)
        if not (
            mapped and self.is_refinement and self.graphs and not part.bounds and is_builtin(step, "[]_")
        ):
            tables = tuple(self._tabulate_choices(formula))
            return Reduced(part, steps=(implies(tables, whole[0]),), tables=tables)
        actions = map_steps(
            self.system, step, self.graphs, [p.term for p in self._vocabulary.predicates if not p.term.free]
        )
        return Reduced(part, steps=tuple(a.premise for a in actions), mapped=actions)

    @cached_property
    def _vocabulary(self) -> RankingVocabulary:
        return RankingVocabulary(self._typed, (), self.variables)

    def _tabulate_choices(self, formula: Term) -> Iterator[Term]:
        """``Rank("blue") = 1`` and so on for ``Rank(phase)``: solvers miss the witnesses of a CHOOSE."""
        definitions = self.system.own
        calls = (t for t in reached_subterms([formula], definitions) if isinstance(t, Apply))
        found: dict[Apply, None] = {}
        for call in (c for c in calls if len(c.args) == 1 and c.op in definitions):
            body = definitions[call.op].body
            if is_choose(body) and not variables_in(body, definitions):
                for label, values in self._vocabulary.labels:
                    if variables_in(label.term, definitions) == variables_in(call.args[0], definitions):
                        found |= dict.fromkeys(Apply(call.op, (value,)) for value in values)
        for call in found:
            results = {g.evaluate(call, {}, [(g.states[0],)], formula=False)[0] for g in self.graphs}
            if len(results) == 1 and isinstance(result := results.pop(), int):
                yield builtin("=", call, Num(result))

    def _reduce_from_trigger(self, part: PropertyPart, claim: Always, stable: Term) -> Reduced:
        links = [builtin("=>", a, b) for a, b in ((claim.trigger, stable), (stable, claim.formula)) if a != b]
        premises = [for_all(part.bounds, p) for p in (*links, builtin("=>", stable, prime(stable)))]
        steps = tuple(p for p in premises if mentions_next(p, self.system.definitions))
        return Reduced(part, tuple(p for p in premises if p not in steps), steps, stable)

    def _state_premises(self, part: PropertyPart, claim: Liveness, ranking: Ranking) -> Reduced:
        definitions, facts = self.system.definitions, ranking.facts
        kept, pending = conjunction(ranking.kept), conjunction(ranking.pending)
        states, steps = [], []
        if ranking.kept:
            if not {*ranking.kept} <= {*all_conjuncts(ranking.trigger, definitions)}:
                states.append(implies([ranking.trigger, pending], kept))
            given = [facts[0]] if pending == TRUE else [facts[0], prime(pending)]
            given += [t for step in claim.steps for t in state_on_step(step, self.system)]
            steps.append(implies(given, prime(kept)))
        for number, component in enumerate(ranking.components, 1 + len(ranking.later)):
            known = [t for fact in facts[:number] for t in state_on_step(fact, self.system)]
            steps.append(implies(known, for_all(component.bounds, component.premise)))
        regions = [for_some(c.bounds, c.region) for c in ranking.components if isinstance(c, Helpful)]
        start = [f for f in facts[: 1 + len(ranking.later)] if not mentions_next(f, definitions)]
        regions += self._find_end_of_chain(part, ranking, start)
        states.append(implies(start, disjunction(regions)))
        states += [c.finite for c in ranking.components if isinstance(c, Shrinking)]
        closed = [tuple(for_all(part.bounds, p) for p in premises) for premises in (states, steps)]
        return Reduced(part, closed[0], closed[1], ranking=ranking)

    def _find_end_of_chain(self, part: PropertyPart, ranking: Ranking, start: list[Term]) -> list[Term]:
        """If processes wait for each other: that the least, or the greatest, pending one can take a step.

        This only names a witness for "some process can".  A solver cannot find it, as that takes induction.
        """
        if len(part.bounds) != 1 or (domain := part.bounds[0].domain) is None:
            return []
        definitions, table = self.system.definitions, StepTable.of(self.graphs).extend(part.bounds)
        pending = bind(Binder.FILTER, part.bounds, conjunction(ranking.pending))
        for helpful in ranking.components:
            if not isinstance(helpful, Helpful) or [b.domain for b in helpful.bounds] != [domain]:
                continue
            process = helpful.bounds[0].symbol
            is_numbered = is_builtin(unfold_head(domain, definitions), "..")
            own_step = substitute(helpful.region, {process: ref(part.bounds[0].symbol)})
            if not is_numbered or table.holds(implies(start, own_step)):
                continue
            for least in (True, False):
                end = choose_extremum(pending, lambda_([process], ref(process)), least)
                moves = conjunction(
                    [builtin("\\in", end, domain), substitute(helpful.region, {process: end})]
                )
                if table.holds(implies(start, moves)):
                    return [moves]
        return []


def state_on_step(fact: Term, system: TransitionSystem) -> list[Term]:
    """What a fact that always holds says of one step."""
    if mentions_next(fact, system.definitions):
        return [builtin("[]_", fact, system.subscript)]
    return [] if fact == TRUE else [fact, prime(fact)]
