"""Prove the steps of a table's proof module. Each obligation goes to the solvers at most once per effort."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from typing import Final

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.session.results import covers
from tlaverify.check.session.snapshot import Snapshot
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Cause, Error, Unknown, word
from tlaverify.search.inductive.conjuncts import CandidateInvariant
from tlaverify.search.inductive.memory import Memory
from tlaverify.search.inductive.proof import CellKey, CellPlan, CellProofBuilder
from tlaverify.search.inductive.table import UNREADABLE
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.check import Checked, ProofChecker
from tlaverify.search.invariance.certify.open_steps import complete_proof
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.record import is_reproducible
from tlaverify.solvers.schedule.result import Result, result_for

_FIRST_PASS_EFFORT: Final = 0.95
_BRIEF_EFFORT: Final = 0.1
"""Shares of the prover's budget."""
_LONGER: Final = 3
"""With this factor, the first pass still has less than in the whole portfolio."""


class CellEffort(Enum):
    """How hard the solvers try. The values name the failures in the cache."""

    FIRST_PASSES = "first passes"
    LONGER_FIRST_PASSES = "first passes, for longer"
    BRIEF = "all passes, briefly"
    FULL = "all passes"


@dataclass(frozen=True, slots=True)
class ElaboratedProof:
    """The proof module for some plans, printed and parsed."""

    builder: CellProofBuilder
    text: str
    snapshot: Snapshot

    def obligations(self, key: CellKey) -> list[Obligation]:
        """The obligations of a cell; none if its text cannot be read."""
        step = self.builder.steps[key]
        theorem = self.snapshot.theorems.get("!".join(step.split("!")[:2]))
        return [o for o in theorem.obligations if covers(step, o.step)] if theorem else []


class CellChecker:
    """Checks the cells of one table.

    families  conjectures about quorums. The proof has only those that the solvers prove.
    on_ask    is called for each obligation that goes to the solvers.
    """

    def __init__(
        self,
        problem: Problem,
        candidate: CandidateInvariant,
        families: Mapping[Term, Mapping[str, Term]],
        checker: ProofChecker,
        memory: Memory,
        on_ask: Callable[[], None],
    ) -> None:
        self._problem, self._candidate, self._checker = problem, candidate, checker
        self._memory, self._on_ask = memory, on_ask
        self.families = families
        self._last: tuple[object, ElaboratedProof] | None = None
        self.disagreements: Final[list[Result]] = []
        """The results for which ``--recheck`` has contradicted the cache."""
        checkers = {
            CellEffort.FIRST_PASSES: replace(checker, effort=_FIRST_PASS_EFFORT, first_pass=True),
            CellEffort.BRIEF: replace(checker, effort=_BRIEF_EFFORT),
            CellEffort.FULL: checker,
        }
        self._options: Final = {
            effort: replace(own.options(), refuter="", parts=False, fail_fast=False, hints=False)
            for effort, own in checkers.items()
        }
        first = self._options[CellEffort.FIRST_PASSES]
        self._options[CellEffort.LONGER_FIRST_PASSES] = replace(first, budget=_LONGER * first.budget)

    def elaborate(self, plans: Mapping[CellKey, CellPlan]) -> ElaboratedProof:
        """The proof module for these plans."""
        if self._last is None or self._last[0] != (plans, self.families):
            checker, plans = self._checker, dict(plans)
            builder = CellProofBuilder(
                self._problem, self._candidate, plans, self.families, checker.path.stem
            )
            text = builder.module().text()
            snapshot = checker.workspace.change(checker.path, text, checker.roots)
            self._last = (plans, self.families), ElaboratedProof(builder, text, snapshot)
        return self._last[1]

    def drop_unproved_conjectures(self, plans: Mapping[CellKey, CellPlan]) -> None:
        """Keep only the proved conjectures about quorums."""
        if self.families:
            proof = self.elaborate(plans)
            failed = {theorem.rpartition("!")[2] for theorem in self._unproved_auxiliaries(proof)}
            kept = {
                f: {n: t for n, t in facts.items() if n not in failed} for f, facts in self.families.items()
            }
            self.families = {family: facts for family, facts in kept.items() if facts}

    def check(
        self, proof: ElaboratedProof, keys: Sequence[CellKey], effort: CellEffort
    ) -> Iterator[tuple[CellKey, str]]:
        """Yield each cell as soon as it is decided, with the reason why it is unproved, or else with ""."""
        unproved = self._unproved_auxiliaries(proof)
        todo: list[tuple[CellKey, Obligation]] = []
        for key in keys:
            own = proof.obligations(key)
            cited = [c.name for o in own for c in o.rests_on if c.fact in unproved]
            if not own:
                problems = (d.message for d in proof.snapshot.diagnostics)
                yield key, f"{UNREADABLE}: {next(problems, 'it has no such step')}"
            elif cited:
                yield key, f"the auxiliary theorem {cited[0]} is not proved"
            else:
                todo += ((key, o) for o in own)
        reasons: dict[CellKey, list[str]] = {}
        for number, result in self.results([o for _, o in todo], effort):
            key = todo[number][0]
            reasons.setdefault(key, []).append("" if result.proved else reason_of(result))
            if len(reasons[key]) == len(proof.obligations(key)):
                yield key, next(filter(None, reasons[key]), "")

    def results(self, obligations: Sequence[Obligation], effort: CellEffort) -> Iterator[tuple[int, Result]]:
        """Yield the index and the result of each obligation. Raises KeyboardInterrupt."""
        memory, new = self._memory, []
        for number, obligation in enumerate(obligations):
            if (proved := memory.proof(obligation)) is not None:
                yield number, proved
            elif reason := memory.failure(effort.value, obligation):
                yield number, result_for(obligation, Unknown(reason))
            else:
                new.append(number)
        goals = [Goal(obligations[number]) for number in new]
        for index, result in self._checker.prover.results(goals, self._options[effort]) if goals else ():
            if any(attempt.cause is Cause.DISAGREES for attempt in result.attempts):
                self.disagreements.append(result)
            if result.proved:
                memory.add_proof(goals[index].obligation, result)
            elif is_reproducible(result):
                memory.add_failure(effort.value, goals[index].obligation, reason_of(result))
            yield new[index], result
            self._on_ask()

    def search_proof(self, proof: ElaboratedProof, key: CellKey) -> Draft | None:
        """A proof of the cell from the search of ``verify prove``. Raises KeyboardInterrupt."""
        own = proof.obligations(key)
        if not own or self._memory.failure("proof search", own[-1]):
            return None
        self._on_ask()
        open_ = (result_for(own[-1], Unknown("")),)
        found = complete_proof(
            Checked(
                proof.builder.plan, proof.builder.module(), proof.text, proof.snapshot, {}, results=open_
            ),
            self._checker.prover,
        )
        if not found:
            self._memory.add_failure("proof search", own[-1], "no proof")
        return found.get(own[-1].step) if found else None

    def rests_on_open_cell(self, proof: ElaboratedProof, key: CellKey, open_: Iterable[CellKey]) -> bool:
        """Whether a cell's proof may use an open cell. Only searched proofs cite other cells."""
        steps = {proof.builder.steps[other] for other in open_ if other != key}
        own = proof.obligations(key)
        theorem = own[0].step.split("!")[:2] if own else []
        cited = {c.fact for o in own for c in o.rests_on}
        cited |= {"!".join((*theorem, h.name)) for o in own for h in o.hypotheses if h.name}
        return any(covers(name, step) for name in cited for step in steps)

    def _unproved_auxiliaries(self, proof: ElaboratedProof) -> set[str]:
        """The ids of the auxiliary theorems that are unproved, or that cite an unproved one."""
        theorems = [t for t in proof.snapshot.theorems.values() if t.id not in proof.builder.theorems]
        obligations = [o for theorem in theorems for o in theorem.obligations]
        proved = {r.id for _, r in self.results(obligations, CellEffort.FULL) if r.proved}
        unproved: set[str] = set()
        for theorem in theorems:
            own = theorem.obligations
            if not own or any(o.id not in proved or any(c.fact in unproved for c in o.rests_on) for o in own):
                unproved.add(theorem.id)
        return unproved


def reason_of(result: Result) -> str:
    """Why an obligation is not proved; never empty."""
    verdict = result.verdict
    return (verdict.reason if isinstance(verdict, Unknown | Error) else "") or word(verdict)
