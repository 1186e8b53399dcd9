r"""Build the proof module of a table: one step for each cell, which names only the conjuncts that it needs.

    THEOREM MutexInitially == Init => Mutex
    THEOREM MutexPreserved == TypeOK /\ Mutex /\ Holder /\ [Next]_vars => Mutex'
    <1>1. TypeOK /\ Mutex /\ Holder /\ (\E p \in Proc : Enter(p)) => Mutex'
    <1>2. TypeOK /\ Mutex /\ (\E p \in Proc : Exit(p)) => Mutex'

The id and the statement of a step do not mention the other conjuncts. An edit of those conjuncts therefore
leaves its obligation unchanged, and the cache still has its verdict.

A column of a large table may have a single theorem instead of its cells, as in a plain proof:

    THEOREM EnterStep == IndInv /\ (\E p \in Proc : Enter(p)) => IndInv'
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final, NamedTuple

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.kernel.term import Level, Term, builtin
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.graph.cells import CellProof, join_steps
from tlaverify.search.inductive.conjuncts import CandidateInvariant
from tlaverify.search.inductive.table import Column
from tlaverify.search.infer.problem.counting import without_counting
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.plan import Conjunct, Invariant, ProofPlan, StepKey, StepPlan
from tlaverify.search.invariance.certify.proof import ProofBuilder

WHOLE: Final = ""
"""Stands for all conjuncts, in the key of a whole column."""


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
    implied_by  conjuncts whose rows are proved, and which imply this one in the next state.
    hard      whether the first passes of the portfolio did not suffice when it was last proved.
    """

    premises: tuple[str, ...] = ()
    step: StepPlan = field(default_factory=StepPlan)
    expanded: bool = False
    opaque: bool = False
    searched: Draft | None = None
    implied_by: tuple[str, ...] = ()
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
    """Builds the proof for the plans of cells. Its last theorem is ``Spec => []candidate``.

    The plan of a whole column replaces those of its cells.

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
        cells = {
            k: c for k, c in cells.items() if k.conjunct == WHOLE or CellKey(WHOLE, k.column) not in cells
        }
        steps = {StepKey("consecution", *key): cell.step for key, cell in cells.items()}
        # The module has the theorems that the steps of conjuncts cite, so one of these lists them all.
        cited = dict.fromkeys(fact for cell in cells.values() for fact in cell.step.facts or ())
        steps[StepKey("consecution", candidate.conjuncts[0].name)] = StepPlan(tuple(cited))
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
        if key.conjunct == WHOLE:
            return self.statement(CellKey(self.whole, key.column), [self.whole])
        if column.kind == "init":
            return f"{self.operand(self._system.init)} => {key.conjunct}"
        return CellProof(key.conjunct, tuple(premises), self._step(key.column)).statement

    def _claim(self, key: CellKey) -> str:
        cell = self._cells[key]
        if cell.implied_by:
            return CellProof(key.conjunct, primed=cell.implied_by).statement
        return self.statement(key, cell.premises)

    def _step(self, column: int) -> str:
        if (action := self._columns[column].action) is None:
            return f"UNCHANGED {self.operand(self._system.subscript)}"
        return self.operand(action.closed)

    def _theorems(self) -> Iterator[ModuleUnit]:
        whole, system = self.whole, self._system
        step = f"[{self.operand(system.next)}]_{self.operand(system.subscript)}"
        plain = [
            self._write_column(key) for key in sorted(self._cells) if key.conjunct == WHOLE and key.column
        ]
        yield from plain
        has_cells = len(plain) < len(self._columns) - 1
        initially, preserved = [], []
        for name in self._conjuncts:
            if CellKey(name, 0) in self._cells:
                initially.append(self._write_initiation(name))
                yield initially[-1]
            if has_cells:
                preserved.append(self._write_row(name, step, bool(plain)))
                yield preserved[-1]
        if initially:
            parts = ByProof(tuple(part.name for part in initially), (whole,))
            yield self._own(self.initiation, self.statement(CellKey(WHOLE, 0), ()), parts)
        else:
            yield self._write_column(CellKey(WHOLE, 0))
        definitions = [whole] if has_cells else []
        definitions += self.called(self._above_actions()) if plain else ()
        parts = ByProof(tuple(part.name for part in (*plain, *preserved)), tuple(definitions))
        yield self._own(self.consecution, f"{whole} /\\ {step} => {whole}'", parts)
        goal = self.operand(self._candidate.formula)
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

    @cached_property
    def _printed_names(self) -> set[str]:
        """The names in the statements of the steps.  A theorem must not take that of a bound variable."""
        formulas = (self._system.init, self._candidate.formula, *(a.closed for a in self._system.actions))
        return {name for formula in formulas for name in re.findall(r"\w+", self._line(formula))}

    def _write_column(self, key: CellKey) -> ModuleUnit:
        word = re.sub(r"[\W_]", "", self._columns[key.column].name)
        taken = {*self.taken, *self._printed_names, *(theorem.partition("!")[2] for theorem in self.theorems)}
        name = unused_name(f"{word[:1].upper()}{word[1:]}Step", taken) if key.column else self.initiation
        self.steps[key] = f"{self._name}!{name}"
        return self._own(name, self.statement(key, ()), self._cell(key))

    def _write_initiation(self, conjunct: str) -> ModuleUnit:
        name, key = unused_name(f"{conjunct}Initially", self.taken), CellKey(conjunct, 0)
        self.steps[key] = f"{self._name}!{name}"
        return self._own(name, self.statement(key, ()), self._cell(key))

    def _write_row(self, conjunct: str, step: str, is_partial: bool) -> ModuleUnit:
        """The cells of a row.  ``is_partial``: some columns have their own theorems, so they are left out."""
        name = unused_name(f"{conjunct}Preserved", self.taken)
        keys = [CellKey(conjunct, column) for column in range(1, len(self._columns))]
        numbers = {key: n for n, key in enumerate((key for key in keys if key in self._cells), 1)}
        self.steps.update({key: f"{self._name}!{name}!<1>{number}" for key, number in numbers.items()})
        cases = [DraftStep(str(number), self._claim(key), self._cell(key)) for key, number in numbers.items()]
        proof = join_steps(cases, () if is_partial else self.called(self._above_actions()))
        if is_partial:
            step = "(" + " \\/ ".join(self._step(key.column) for key in numbers) + ")"
        primed = dict.fromkeys(other for key in numbers for other in self._cells[key].implied_by)
        used = {premise for key in numbers for premise in self._cells[key].premises}
        premises = tuple(other for other in self._conjuncts if other in used)
        statement = CellProof(conjunct, premises, step, tuple(primed)).statement
        return self._own(name, statement, proof)

    def _cell(self, key: CellKey) -> Draft:
        cell, column = self._cells[key], self._columns[key.column]
        if cell.searched is not None:
            return cell.searched
        used = (
            self._conjuncts
            if key.conjunct == WHOLE
            else dict.fromkeys((*(cell.implied_by or cell.premises), key.conjunct))
        )
        conjuncts = [self._conjuncts[name] for name in used]
        other = self._system.init if column.kind == "init" else self._system.subscript
        step = other if column.action is None else column.action.closed
        if cell.implied_by:
            step = builtin("TRUE")
        facts, names = list[str](), [c.name for c in conjuncts]
        if key.conjunct == WHOLE:
            names.insert(0, self.whole)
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
        proof = replace(proof, facts=tuple(dict.fromkeys(proof.facts)))
        return self._by_uniqueness(key, proof) if cell.implied_by else proof

    def _by_uniqueness(self, key: CellKey, proof: ByProof) -> Draft:
        """For ``Cardinality(S) <= 1``, first show that any two elements are equal.  Other proofs stay."""
        conjunct, theorem = self._conjuncts[key.conjunct], self._corollaries.get("AtMostOneElement", "")
        unique = without_counting(conjunct.formula, self._system.definitions)
        if unique is None or theorem not in proof.facts:
            return proof
        premises = " /\\ ".join(f"{name}'" for name in self._cells[key].implied_by)
        others = tuple(fact for fact in proof.facts if fact != theorem)
        first = DraftStep("1", f"{premises} => ({self._line(unique)})'", replace(proof, facts=others))
        qed = ByProof(("<2>1", theorem), tuple(dict.fromkeys(self.unfolded([conjunct]))))
        return StepsProof((first, DraftStep("", "QED", qed)))
