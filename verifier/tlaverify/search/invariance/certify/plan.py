"""The plan of an invariance proof: the invariant, and the choices made for each step."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Final, Literal, NamedTuple

from tlaverify.check.proofs.draft import Draft
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.term import Symbol, Term, free_name
from tlaverify.search.graph.facts.helpers import Helpers, large_helpers
from tlaverify.search.graph.names import name_lemma
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.simplify import simplified
from tlaverify.search.infer.clauses.statement import statement
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.learn.written import definition_of, lemma_of
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.problem import Problem

STEP_KINDS: Final[tuple[Literal["initiation", "consecution"], ...]] = ("initiation", "consecution")
THEOREMS: Final = ("IndInv", "Initially", "Inductive", "Safe")
"""The preferred names of the invariant and of the three theorems about it."""


@dataclass(frozen=True, slots=True)
class Conjunct:
    """A named conjunct of the invariant.

    needs      the names of the conjuncts that its consecution step assumes.
    defined    whether the specification's module already defines the name.
    by_action  like ``needs``, for each action. If it is not empty, each action gets a step of its own.
    corollary  whether the types imply it, so that it needs no induction.
    earlier    how the proof of a related goal proved it; None if the conjunct is new.
    """

    name: str
    formula: Term
    needs: tuple[str, ...] = ()
    defined: bool = False
    by_action: tuple[tuple[str, ...], ...] = ()
    corollary: bool = False
    earlier: EarlierProof | None = field(default=None, compare=False)


@dataclass(frozen=True, slots=True)
class EarlierProof:
    """The steps that proved a conjunct. A later proof repeats them exactly, so their results are cached.

    number       the number of the steps in the theorems on initiation and consecution.
    types        the name of the type invariant that they assume.
    assumptions  the assumptions from the TLC configuration that the whole proof needed.
    """

    number: int
    types: str
    steps: Mapping[StepKey, StepPlan]
    assumptions: frozenset[Term]


@dataclass(frozen=True)
class Invariant:
    """An inductive invariant. The consecution step of each new conjunct assumes ``types``.

    proved  the conjuncts of the proofs of related goals, by name. Those that a step needs are included.
    """

    types: Conjunct
    goal: Conjunct
    lemmas: tuple[Conjunct, ...] = ()
    proved: Mapping[str, Conjunct] = field(default_factory=dict, compare=False)
    corollaries: tuple[Conjunct, ...] = ()

    @cached_property
    def numbered(self) -> dict[int, Conjunct]:
        """All conjuncts, by the numbers of their steps. Earlier conjuncts keep their numbers."""
        found = {c.name: c for c in (self.types, self.goal, *self.lemmas, *self.corollaries)}
        todo = list(found.values())
        for c in todo:  # grows during the iteration
            for name in (*c.needs, *([c.earlier.types] if c.earlier else ())):
                if name not in found:
                    todo.append(found.setdefault(name, self.proved[name]))
        last = max((c.earlier.number for c in self.proved.values() if c.earlier), default=0)
        numbered = {c.earlier.number: c for c in todo if c.earlier}
        return dict(sorted(numbered.items())) | dict(enumerate((c for c in todo if not c.earlier), last + 1))

    @property
    def conjuncts(self) -> tuple[Conjunct, ...]:
        return tuple(self.numbered.values())

    def with_types(self, formula: Term, taken: Container[str]) -> Invariant:
        """The invariant with another type invariant, under a name that is not in ``taken``."""
        if (known := next((c for c in self.proved.values() if c.formula == formula), None)) is not None:
            return replace(self, types=known)
        name = free_name("Types", lambda n: n in taken or n in self.proved, first=2)
        own = Conjunct("", formula) if self.types.earlier else self.types
        return replace(self, types=replace(own, name=name, formula=formula, defined=False))

    def without_premise(self, name: str) -> Invariant:
        """Let no new lemma assume the named conjunct."""
        lemmas = (
            c if c.earlier else replace(c, needs=tuple(n for n in c.needs if n != name)) for c in self.lemmas
        )
        return replace(self, lemmas=tuple(lemmas))

    def with_all_premises(self, names: Iterable[str]) -> Invariant:
        """Let the consecution steps of the named conjuncts assume the whole invariant."""
        every = tuple(c.name for c in self.conjuncts)
        chosen = {n if n in every else self.goal.name for n in names}  # step goals have the goal's premises
        types, goal, *lemmas = (
            replace(c, needs=tuple(n for n in every if n != self.types.name))
            if c.name in chosen and not c.earlier
            else c
            for c in (self.types, self.goal, *self.lemmas)
        )
        return replace(self, types=types, goal=goal, lemmas=tuple(lemmas))


class StepKey(NamedTuple):
    """Identifies a step of the proof, whatever its theorem is called.

    conjunct  the name of the conjunct that the step proves; empty for the stuttering step.
    case      the number of the action or state, from 1; 0 for the QED of the cases; None for the whole step.
    """

    theorem: Literal["initiation", "consecution"]
    conjunct: str
    case: int | None = None

    @property
    def whole(self) -> StepKey:
        return StepKey(self.theorem, self.conjunct)


@dataclass(frozen=True, slots=True)
class StepPlan:
    """How one step is proved.

    facts        the theorems about finite sets that it cites; None if they are not chosen yet.
    optional     whether it cites the plan's optional assumptions.
    split        whether each action gets a step of its own.
    quorum_fact  the index of the only theorem about quorums that it cites; None for all of them.
    primed       for a step goal: whether it also assumes its lemmas in the next state.
    helpers      how it treats helper definitions; for the step of one action, None means as its parent.
    """

    facts: tuple[str, ...] | None = None
    optional: bool = False
    split: bool = False
    quorum_fact: int | None = None
    primed: bool = False
    helpers: Helpers | None = None


@dataclass(frozen=True, slots=True)
class ProofPlan:
    """Everything that determines the proof of ``Spec => []goal``.

    implied   whether the other conjuncts imply the goal, which then needs no induction of its own.
    left_out  assumptions that no step cites.
    optional  assumptions that a step cites only if its ``StepPlan`` says so.
    families  for each family of sets, theorems about it by their preferred names.
    states    if ``invariant.types`` enumerates the reachable states: the successors of each state.
    searched  proofs from ``verify prove`` that replace the planned ones, by the id of their step.
    """

    problem: Problem
    invariant: Invariant
    steps: Mapping[StepKey, StepPlan] = field(default_factory=dict)
    implied: bool = False
    left_out: frozenset[Term] = frozenset()
    optional: frozenset[Term] = frozenset()
    families: Mapping[Term, Mapping[str, Term]] = field(default_factory=dict)
    states: Mapping[Term, Term] = field(default_factory=dict)
    searched: Mapping[str, Draft] = field(default_factory=dict)

    def step(self, key: StepKey | None) -> StepPlan:
        known = key and self.invariant.proved.get(key.conjunct)
        steps = known.earlier.steps if known and known.earlier else self.steps
        return (key and steps.get(key)) or StepPlan()

    def with_steps(self, keys: Iterable[StepKey], **changes: Any) -> ProofPlan:
        """Change fields of the plans of these steps."""
        return replace(self, steps={**self.steps, **{k: replace(self.step(k), **changes) for k in keys}})

    @property
    def step_goals(self) -> tuple[Conjunct, ...]:
        """The actions of ``problem.steps``. They are proved with the invariant, but are not part of it."""
        invariant = self.invariant
        scope = self.problem.system.module.scope.names
        taken = {*scope, *invariant.proved, *(c.name for c in invariant.conjuncts)}
        lemmas = tuple(c.name for c in invariant.lemmas) if self.implied else invariant.goal.needs
        return tuple(
            Conjunct(unused_name(f"Premise{i}", taken), step, (invariant.goal.name, *lemmas))
            for i, step in enumerate(dict.fromkeys(self.problem.steps), 1)
        )

    @property
    def formulas(self) -> list[Term]:
        """The conjuncts of the invariant, and the step goals."""
        return [*(c.formula for c in self.invariant.conjuncts), *self.problem.steps]

    @property
    def large_helpers(self) -> tuple[Symbol, ...]:
        """The definitions that steps keep as symbols.  They are the same for all invariants of a model."""
        problem = self.problem
        return large_helpers(problem.system, problem.related or (problem.goal,))

    @property
    def restated(self) -> Conjunct | None:
        """The user's property, if the invariant has a version of it without cardinalities."""
        return None if self.problem.plain is None or self.states else goal_of(self.problem)


def goal_of(problem: Problem) -> Conjunct:
    """The user's property, under its own name if it has one."""
    name = problem.name or unused_name("Property", problem.system.module.scope.names)
    return Conjunct(name, problem.goal, (), bool(problem.name))


class ProvedConjuncts:
    """The conjuncts of the finished proofs about one system.

    by_name  the conjuncts, each with its ``EarlierProof``.
    lemmas   the same in the form in which a search can assume them.
    statements  the formulas of ``lemmas``.
    """

    def __init__(self) -> None:
        self.by_name: Final[dict[str, Conjunct]] = {}
        self.lemmas: Final[list[Lemma]] = []
        self.statements: Final[list[Term]] = []
        self._by_statement: Final[dict[Term, Conjunct]] = {}

    def find(self, formula: Term) -> Conjunct | None:
        """The conjunct with this formula, or with this ``statement`` of its lemma."""
        return self._by_statement.get(formula)

    def add(self, plan: ProofPlan, lemmas: Mapping[Lemma, Conjunct]) -> None:
        """Record the new conjuncts of a complete proof, unless later proofs cannot repeat its steps."""
        invariant, sources = plan.invariant, {c.name: x for x, c in lemmas.items()}
        new = {n: c for n, c in invariant.numbered.items() if not c.earlier}
        if plan.families or plan.states or plan.searched:
            return
        if plan.implied:  # the goal has no induction step that could be repeated
            new = {number: c for number, c in new.items() if c.name != invariant.goal.name}
            if any(invariant.goal.name in c.needs for c in new.values()):
                return
        if invariant.proved.keys() != self.by_name.keys():  # another proof has taken names and numbers
            return
        assumptions = frozenset(plan.problem.from_model) - plan.left_out
        for number, conjunct in new.items():
            keys = {StepKey(theorem, conjunct.name) for theorem in STEP_KINDS}
            keys.update(key for key in plan.steps if key.conjunct == conjunct.name)
            steps = {
                k: replace(plan.step(k), optional=plan.step(k).optional or not plan.optional) for k in keys
            }
            earlier = EarlierProof(number, invariant.types.name, steps, assumptions)
            known = self.by_name[conjunct.name] = replace(conjunct, earlier=earlier)
            self._by_statement.setdefault(conjunct.formula, known)
            if conjunct is not invariant.types and not conjunct.corollary:
                self.lemmas.append(sources.get(conjunct.name) or lemma_of(conjunct.formula, -number))
                self.statements.append(statement(self.lemmas[-1]))
                self._by_statement.setdefault(self.statements[-1], known)


def invariant_of(
    problem: Problem, graph: LemmaProposal | None = None, proved: ProvedConjuncts | None = None
) -> Invariant:
    """The types, the goal and the lemmas of the graph, under names that are free in the module."""
    graph, goal, proved = graph or LemmaProposal((), {}), goal_of(problem), proved or ProvedConjuncts()
    scope = problem.system.module.scope.names
    taken = {*scope, goal.name, *proved.by_name}
    if problem.plain is not None:
        goal = Conjunct(unused_name(f"{goal.name}Plainly", taken), problem.plain)
    elif not goal.defined:
        goal = replace(goal, name=unused_name(goal.name, {*scope, *proved.by_name}))
    named_types = problem.typing.name if problem.typing.name != problem.name else ""
    types = Conjunct(
        named_types or unused_name("Types", taken), problem.typing.formula, (), bool(named_types)
    )
    earlier = {x: c for x in graph.lemmas if (c := proved.find(statement(x)))}
    defined = {x: d.name for x in graph.lemmas if (d := definition_of(x)) is not None and d.name in scope}
    new = [x for x in graph.lemmas if x not in defined and x not in earlier]
    names, used = dict(defined), {*taken, types.name, goal.name, *THEOREMS}
    type_formulas = [*reached([types.formula], problem.system.definitions)]
    for lemma in new:  # the written proof has the simplified form
        names[lemma] = name_lemma(simplified(statement(lemma), type_formulas), used)
        used.add(names[lemma])
    names |= {x: c.name for x, c in earlier.items()}
    if problem.plain is None and goal.name in proved.by_name:
        goal = proved.by_name[goal.name]

    corollaries = tuple(
        proved.find(formula) or Conjunct(unused_name(f"HasExtremum{i}", taken), formula, corollary=True)
        for i, formula in enumerate(problem.typing.corollaries, 1)
    )

    def supported(conjunct: Conjunct, *targets: Lemma | None) -> Conjunct:
        def named(lemmas: Iterable[Lemma | None]) -> tuple[str, ...]:
            own = dict.fromkeys(goal.name if x is None else names[x] for x in lemmas)
            return (*own, *(c.name for c in corollaries))

        needs = [x for t in targets for x in (*([] if t is None else [None]), *graph.needs.get(t, ()))]
        actions = graph.by_action.get(targets[0], ()) if targets else ()
        return (
            conjunct
            if conjunct.earlier
            else replace(conjunct, needs=named(needs), by_action=tuple(map(named, actions)))
        )

    types = supported(
        proved.find(types.formula) or types, *(t for t in graph.needs if isinstance(t, TypeLemma))
    )
    if not types.earlier:
        types = replace(types, by_action=(types.needs,) * len(graph.by_action.get(None, ())))
    lemmas = (
        earlier.get(x) or supported(Conjunct(names[x], statement(x, taken), (), x in defined), x)
        for x in graph.lemmas
    )
    return Invariant(types, supported(goal, None), tuple(lemmas), dict(proved.by_name), corollaries)
