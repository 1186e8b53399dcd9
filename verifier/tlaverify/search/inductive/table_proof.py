"""The proof module of a table: the obligations of its cells, and the auxiliary theorems under them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.session.results import covers
from tlaverify.check.session.snapshot import Snapshot
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Error, Unknown, word
from tlaverify.search.engine.checker import Checker
from tlaverify.search.engine.effort import ALL_PASSES, ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.search.inductive.conjuncts import CandidateInvariant
from tlaverify.search.inductive.proof import CellKey, CellPlan, CellProofBuilder
from tlaverify.search.inductive.table import UNREADABLE
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.open_steps import prove_open_steps
from tlaverify.solvers.schedule.result import Result

LONGER_FIRST_PASSES: Final = replace(FIRST_PASSES, factor=3.0)
"""With this factor, the first pass still has less than in the whole portfolio."""
EFFORTS: Final = (FIRST_PASSES, LONGER_FIRST_PASSES, ALL_PASSES_BRIEFLY, ALL_PASSES)
"""In a round, the cheap attempts come first."""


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


class TableProof:
    """The module ``name``, whose text ``read`` elaborates.

    families  conjectures about quorums. The proof has only those that the solvers prove.
    """

    def __init__(
        self,
        problem: Problem,
        candidate: CandidateInvariant,
        families: Mapping[Term, Mapping[str, Term]],
        checker: Checker,
        name: str,
        read: Callable[[str], Snapshot],
    ) -> None:
        self._problem, self._candidate, self._checker = problem, candidate, checker
        self._name, self._read = name, read
        self.families = families
        self._last: tuple[object, ElaboratedProof] | None = None
        options = replace(checker.prover.options, hints=False)
        self._options: Final = {e: replace(e.apply(options), trial=e != ALL_PASSES) for e in EFFORTS}

    def elaborate(self, plans: Mapping[CellKey, CellPlan]) -> ElaboratedProof:
        """The proof module for these plans."""
        if self._last is None or self._last[0] != (plans, self.families):
            plans = dict(plans)
            builder = CellProofBuilder(self._problem, self._candidate, plans, self.families, self._name)
            text = builder.module().text()
            snapshot = self._read(text)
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
        self, proof: ElaboratedProof, keys: Sequence[CellKey], effort: Effort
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

    def results(self, obligations: Sequence[Obligation], effort: Effort) -> Iterator[tuple[int, Result]]:
        """Yield the index and the result of each obligation. Raises KeyboardInterrupt."""
        for obligation in obligations:
            self._checker.restore_proof(obligation, list(self._options.values()))
        return self._checker.results(obligations, self._options[effort])

    def search_proof(self, proof: ElaboratedProof, key: CellKey) -> Draft | None:
        """A proof of the cell from the search of ``verify prove``. Raises KeyboardInterrupt."""
        own = proof.obligations(key)
        if not own:
            return None
        step = own[-1].step
        search = partial(prove_open_steps, proof.snapshot, [step], self._checker.prover)
        found = self._checker.search_unless_failed("proof search", own[-1], search)
        return found.get(step) if found else None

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
        proved = {r.id for _, r in self.results(obligations, ALL_PASSES) if r.proved}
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
