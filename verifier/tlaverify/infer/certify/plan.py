"""The plan of an invariance proof: the invariant, and the choices made for each step."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final, Literal, NamedTuple

from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.clauses.names import name_lemmas
from tlaverify.infer.clauses.statement import statement
from tlaverify.infer.learn.proof_graph import ProofGraph
from tlaverify.infer.learn.written import definition_of
from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.infer.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.proofs.draft import Draft

THEOREMS: Final = ("IndInv", "Initially", "Inductive", "Safe")
"""The preferred names of the invariant and of the three theorems about it."""


@dataclass(frozen=True, slots=True)
class Conjunct:
    """A named conjunct of the invariant.

    needs      the names of the conjuncts that its consecution step assumes.
    defined    whether the specification's module already defines the name.
    by_action  like ``needs``, for each action. If it is not empty, each action gets a step of its own.
    """

    name: str
    formula: Term
    needs: tuple[str, ...] = ()
    defined: bool = False
    by_action: tuple[tuple[str, ...], ...] = ()


@dataclass(frozen=True, slots=True)
class Invariant:
    """An inductive invariant. Every consecution step assumes ``types``."""

    types: Conjunct
    goal: Conjunct
    lemmas: tuple[Conjunct, ...] = ()

    @property
    def conjuncts(self) -> tuple[Conjunct, ...]:
        return (self.types, self.goal, *self.lemmas)

    def with_all_premises(self, names: Iterable[str]) -> Invariant:
        """Let the consecution steps of the named conjuncts assume the whole invariant."""
        every, chosen = tuple(c.name for c in self.conjuncts), set(names)
        types, goal, *lemmas = (replace(c, needs=every) if c.name in chosen else c for c in self.conjuncts)
        return Invariant(types, goal, tuple(lemmas))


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
    """

    facts: tuple[str, ...] | None = None
    optional: bool = False
    split: bool = False
    quorum_fact: int | None = None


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
        return (key and self.steps.get(key)) or StepPlan()

    def with_steps(self, keys: Iterable[StepKey], **changes: Any) -> ProofPlan:
        """Change fields of the plans of these steps."""
        return replace(self, steps={**self.steps, **{k: replace(self.step(k), **changes) for k in keys}})

    @property
    def restated(self) -> Conjunct | None:
        """The user's property, if the invariant has a version of it without cardinalities."""
        return None if self.problem.plain is None or self.states else goal_of(self.problem)


def goal_of(problem: Problem) -> Conjunct:
    """The user's property, under its own name if it has one."""
    name = problem.name or unused_name("Property", problem.system.module.scope.names)
    return Conjunct(name, problem.goal, (), bool(problem.name))


def invariant_of(problem: Problem, graph: ProofGraph | None = None) -> Invariant:
    """The types, the goal and the lemmas of the graph, under names that are free in the module."""
    graph, goal = graph or ProofGraph((), {}), goal_of(problem)
    taken = {*problem.system.module.scope.names, goal.name}
    known = problem.typing.name if problem.typing.name != problem.name else ""
    types = known or unused_name("Types", taken)
    if problem.plain is not None:
        goal = Conjunct(unused_name(f"{goal.name}Plainly", taken), problem.plain)
    defined = {x: d.name for x in graph.lemmas if (d := definition_of(x)) is not None and d.name in taken}
    new = name_lemmas([x for x in graph.lemmas if x not in defined], (*taken, types, goal.name, *THEOREMS))
    names = new | defined

    def named(lemmas: Iterable[Lemma | None]) -> tuple[str, ...]:
        return tuple(goal.name if x is None else names[x] for x in lemmas)

    def by_action(target: Lemma | None) -> tuple[tuple[str, ...], ...]:
        return tuple(map(named, graph.by_action.get(target, ())))

    return Invariant(
        Conjunct(types, problem.typing.formula, (), bool(known), tuple(() for _ in by_action(None))),
        replace(goal, needs=named(graph.needs.get(None, ())), by_action=by_action(None)),
        tuple(
            Conjunct(
                names[x],
                statement(x, taken),
                named((None, *graph.needs.get(x, ()))),
                x in defined,
                by_action(x),
            )
            for x in graph.lemmas
        ),
    )
