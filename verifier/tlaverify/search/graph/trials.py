"""Try quickly whether a changed cell is still proved.  A trial only guides the edits of the graph."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence, Set
from dataclasses import dataclass, replace

from tlaverify.check.proofs.draft import ByProof, leaves
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.session.results import covers
from tlaverify.check.session.snapshot import Snapshot
from tlaverify.kernel.sequent import Obligation
from tlaverify.search.engine.checker import Checker
from tlaverify.search.engine.effort import ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.search.graph.cells import CellProof
from tlaverify.search.graph.graph import ProofGraph
from tlaverify.search.graph.outline import Outline
from tlaverify.search.graph.writer import find_repeated_cells, write_proof
from tlaverify.solvers.schedule.result import Result


@dataclass(frozen=True, slots=True)
class CellTrials:
    """``read`` elaborates a text of the proof module.  ``status`` may raise KeyboardInterrupt."""

    checker: Checker
    read: Callable[[str], Snapshot]
    status: Callable[[str], None]

    def run(self, obligations: Sequence[Obligation], effort: Effort) -> list[Result]:
        self.status("shortening the proof")
        # Many trials fail, and then the queries after the first failure need not be encoded.
        options = replace(effort.apply(self.checker.prover.options), trial=True)
        return self.checker.check(obligations, options)

    def prove_all(self, obligations: Sequence[Obligation], effort: Effort) -> bool:
        return all(result.proved for result in self.run(obligations, effort))

    def try_cells(
        self, context: ProofModule, cells: Sequence[CellProof], hard: Set[str] = frozenset()
    ) -> Iterator[bool]:
        """Whether the first passes prove each cell at the end of the module.  They run on demand.

        hard  definitions that defeat the first passes.  A cell that expands one also gets the others briefly.
        """
        if not cells:
            return
        cells = [cell.assume_cited(cell.cited_conjuncts) for cell in cells]
        lemmas = [
            ModuleUnit("LEMMA", f"Trial__{i}", cell.statement, cell.citations) for i, cell in enumerate(cells)
        ]
        known = (replace(unit, proof=None) for unit in context.units)
        obligations = self._elaborate(replace(context, units=(*known, *lemmas)))
        for lemma, cell in zip(lemmas, cells, strict=True):
            own = obligations.get(f"{context.name}!{lemma.name}", [])
            proved = bool(own) and self.prove_all(own, FIRST_PASSES)
            if own and not proved and not hard.isdisjoint(cell.citations.definitions):
                proved = self.prove_all(own, ALL_PASSES_BRIEFLY)
            yield proved

    def list_leaves(self, graph: ProofGraph, outline: Outline) -> Iterator[tuple[Obligation, ByProof]]:
        """The leaf proofs that go to an SMT solver, apart from those of the auxiliary lemmas."""
        module = write_proof(graph, outline, with_numbers=False)
        obligations, repeated = self._elaborate(module), find_repeated_cells(graph, outline)
        for unit in module.units:
            if unit.proof is None or outline.is_auxiliary(unit.name):
                continue
            for step, leaf in leaves(unit.proof, f"{module.name}!{unit.name}"):
                own = obligations.get(step, [])
                if len(own) != 1 or any(covers(cell, step) for cell in repeated):
                    continue
                if isinstance(leaf, ByProof) and "PTL" not in leaf.facts:
                    yield own[0], leaf

    def _elaborate(self, module: ProofModule) -> dict[str, list[Obligation]]:
        """The obligations by the ids of their steps; none if the text has an error."""
        snapshot = self.read(module.text())
        if snapshot.diagnostics:
            return {}
        found: dict[str, list[Obligation]] = {}
        for theorem in snapshot.theorems.values():
            for obligation in theorem.obligations:
                found.setdefault(obligation.step, []).append(obligation)
        return found
