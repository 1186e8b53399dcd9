r"""Build the proof module of a table: one step for each cell, which names only the conjuncts that it needs.

    THEOREM MutexInitially == Init => Mutex
    THEOREM MutexPreserved == TypeOK /\ Mutex /\ Holder /\ [Next]_vars => Mutex'
    <1>1. TypeOK /\ Mutex /\ Holder /\ (\E p \in Proc : Enter(p)) => Mutex'
    <1>2. TypeOK /\ Mutex /\ (\E p \in Proc : Exit(p)) => Mutex'

The id and the statement of a step do not mention the other conjuncts. An edit of those conjuncts therefore
leaves its obligation unchanged, and the cache still has its verdict.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.kernel.term import Level, Term
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.inductive.conjuncts import CandidateInvariant
from tlaverify.search.inductive.table import Column
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.plan import Conjunct, Invariant, ProofPlan, StepKey, StepPlan
from tlaverify.search.invariance.certify.proof import ProofBuilder


class CellKey(NamedTuple):
    """A cell, by the name of its conjunct and the index of its column."""

    conjunct: str
    column: int


@dataclass(frozen=True, slots=True)
class CellPlan:
    """How a cell is proved.

    premises  the conjuncts that the step assumes in its first state.
    step      the theorems and assumptions that it cites.
    expanded  whether it expands the definitions of quorums instead of citing the theorems about them.
    opaque    whether it leaves constant operators unexpanded. A fold of unchanged values is then unchanged.
    searched  a proof from ``verify prove``, which replaces the citations.
    hard      whether the first passes of the portfolio did not suffice when it was last proved.
    """

    premises: tuple[str, ...] = ()
    step: StepPlan = field(default_factory=StepPlan)
    expanded: bool = False
    opaque: bool = False
    searched: Draft | None = None
    hard: bool = field(default=False, compare=False)


def columns_of(system: TransitionSystem) -> tuple[Column, ...]:
    """Init, the actions and the stuttering step. Actions with the same name are numbered."""
    total = Counter(["Init", "stuttering", *(action.name for action in system.actions)])
    seen: Counter[str] = Counter()
    actions = []
    for action in system.actions:
        seen[action.name] += 1
        number = f"#{seen[action.name]}" if total[action.name] > 1 else ""
        actions.append(Column(action.name + number, "action", action))
    return Column("Init", "init"), *actions, Column("stuttering", "stuttering")


def plan_of(problem: Problem, conjuncts: Iterable[Conjunct]) -> ProofPlan:
    """A plan for these conjuncts, in which no conjunct has a special role."""
    first, *others = conjuncts
    return ProofPlan(problem, Invariant(first, first, tuple(others)), optional=frozenset(problem.from_model))


class CellProofBuilder(ProofBuilder):
    """Builds the proof for the plans of all cells. Its last theorem is ``Spec => []candidate``.

    steps     the id of each cell's step or theorem.
    theorems  the ids of the theorems about conjuncts and about the candidate. The others are auxiliary.
    """

    def __init__(
        self,
        problem: Problem,
        candidate: CandidateInvariant,
        cells: Mapping[CellKey, CellPlan],
        families: Mapping[Term, Mapping[str, Term]],
        name: str,
    ) -> None:
        steps = {StepKey("consecution", *key): cell.step for key, cell in cells.items()}
        for key, cell in cells.items():  # the module has the theorems that the whole steps cite
            whole = steps.setdefault(StepKey("consecution", key.conjunct), StepPlan(()))
            steps[StepKey("consecution", key.conjunct)] = StepPlan(
                (*(whole.facts or ()), *(cell.step.facts or ()))
            )
        plan = replace(plan_of(problem, candidate.conjuncts), steps=steps, families=families)
        if not any(cell.step.optional for cell in cells.values()):
            plan = replace(plan, left_out=plan.optional)
        super().__init__(plan, name)
        self._candidate, self._cells = candidate, cells
        self._columns: Final = columns_of(problem.system)
        self._definitions: Final[dict[Term, tuple[str, ...]]] = {}
        self.steps: Final[dict[CellKey, str]] = {}
        self.theorems: Final[set[str]] = set()

    def statement(self, key: CellKey, premises: Iterable[str]) -> str:
        """The formula of a cell with these premises."""
        column = self._columns[key.column]
        if column.kind == "init":
            return f"{self._operand(self._system.init)} => {key.conjunct}"
        unchanged = f"UNCHANGED {self._operand(self._system.subscript)}"
        step = unchanged if column.action is None else self._operand(column.action.closed)
        return " /\\ ".join([*premises, step]) + f" => {key.conjunct}'"

    def _theorems(self) -> Iterator[ModuleUnit]:
        whole, system = self.whole, self._system
        step = f"[{self._operand(system.next)}]_{self._operand(system.subscript)}"
        initially, preserved = [], []
        for name in self._conjuncts:
            initially.append(self._initially(name))
            preserved.append(self._preserved(name, step))
            yield from (initially[-1], preserved[-1])
        for name, statement, parts in (
            (self.initiation, f"{self._operand(system.init)} => {whole}", initially),
            (self.consecution, f"{whole} /\\ {step} => {whole}'", preserved),
        ):
            yield self._own(name, statement, ByProof(tuple(part.name for part in parts), (whole,)))
        goal = self._operand(self._candidate.formula)
        names = (c.name for c in self._conjuncts.values() if not c.defined)
        split = self._own(
            unused_name("Equivalent", self.taken),
            f"{whole} <=> {goal}",
            ByProof((), (whole, *self.called(self._candidate.opened), *names)),
        )
        yield split
        proof = ByProof((self.initiation, self.consecution, split.name, "PTL"), self.opening)
        yield self._own(self.safe, f"{self.specification} => []{goal}", proof)

    def _own(self, name: str, statement: str, proof: Draft) -> ModuleUnit:
        self.theorems.add(f"{self._name}!{name}")
        return ModuleUnit("THEOREM", name, statement, proof)

    def _initially(self, conjunct: str) -> ModuleUnit:
        name, key = unused_name(f"{conjunct}Initially", self.taken), CellKey(conjunct, 0)
        self.steps[key] = f"{self._name}!{name}"
        return self._own(name, self.statement(key, ()), self._cell(key))

    def _preserved(self, conjunct: str, step: str) -> ModuleUnit:
        name = unused_name(f"{conjunct}Preserved", self.taken)
        keys = [CellKey(conjunct, column) for column in range(1, len(self._columns))]
        self.steps.update({key: f"{self._name}!{name}!<1>{key.column}" for key in keys})
        steps = [
            DraftStep(str(key.column), self.statement(key, self._cells[key].premises), self._cell(key))
            for key in keys
        ]
        qed = ByProof(tuple(f"<1>{key.column}" for key in keys), self.called(self._above_actions()))
        used = {premise for key in keys for premise in self._cells[key].premises}
        statement = " /\\ ".join([*(c for c in self._conjuncts if c in used), step]) + f" => {conjunct}'"
        return self._own(name, statement, StepsProof((*steps, DraftStep("", "QED", qed))))

    def _cell(self, key: CellKey) -> Draft:
        cell, column = self._cells[key], self._columns[key.column]
        if cell.searched is not None:
            return cell.searched
        conjuncts = [self._conjuncts[name] for name in dict.fromkeys((*cell.premises, key.conjunct))]
        other = self._system.init if column.kind == "init" else self._system.subscript
        step = other if column.action is None else column.action.closed
        facts, names = list[str](), [c.name for c in conjuncts]
        for term in (step, *(c.formula for c in conjuncts)):
            if term not in self._definitions:
                self._definitions[term] = self.definitions([term])
            names += self._definitions[term]
        if cell.opaque:
            hidden = self.called(s for s in self._system.definitions if s.arity and s.level is Level.CONSTANT)
            names = [name for name in names if name not in hidden]
        if self.plan.families and not cell.expanded:
            facts, names = self._about_quorums([step, *(c.formula for c in conjuncts)], names)
        if (only := cell.step.quorum_fact) is not None:
            facts = facts[only : only + 1]
        proof = self._by(facts, names, StepKey("consecution", *key))
        return replace(proof, facts=tuple(dict.fromkeys(proof.facts)))
