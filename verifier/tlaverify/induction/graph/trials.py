"""Turn the text of cells into obligations, and check them.  A trial only guides the work on the graph."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, leaves
from tlaverify.check.proofs.module import ProofModule
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.engine.effort import ALL_PASSES, Effort
from tlaverify.induction.graph.cells import CellKey, CellProof
from tlaverify.induction.graph.graph import ConjunctGraph, GraphRow
from tlaverify.induction.graph.outline import Outline
from tlaverify.induction.graph.writer import find_cell_id, find_repeated_cells, write_proof, write_trial
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Cause, Error, Unknown, word
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result


class CellTrials(Struct, frozen=True):
    """Reads and checks versions of the proof module in ``path``.  The file is not written.

    roots    the folders with the modules that it extends.
    status   is called with a line about the progress.  It may raise KeyboardInterrupt.
    options  replace the prover's own.
    in_series  as in ``Options``, for the first passes.
    """

    checker: Checker
    workspace: Workspace
    path: Path
    roots: tuple[Path, ...]
    status: Callable[[str], None] = lambda _: None
    options: Options | None = None
    in_series: bool = False

    @property
    def prover(self) -> Prover:
        return self.checker.prover

    def read(self, text: str) -> Snapshot:
        charge(Operation.PROOF_CHARACTER, len(text))
        return self.workspace.change(self.path, text, self.roots)

    def read_obligations(self, module: ProofModule) -> list[Obligation]:
        """The obligations of a module; none if its text has an error."""
        snapshot = self.read(module.text())
        return [] if snapshot.diagnostics else list_obligations(snapshot)

    def choose_options(self, effort: Effort) -> Options:
        """Only the full effort looks for counterexamples."""
        options = self.options or self.prover.options
        if effort == ALL_PASSES:
            return options
        if options.encodings is not None or "z3" not in options.solvers:  # the user's choice comes first
            effort = replace(effort, encodings=None)
        elif effort.encodings and not effort.portfolio:  # starting cvc5 takes longer than such an attempt
            options = replace(options, solvers=("z3",))
        # Many trials fail, and then the queries after the first failure need not be encoded.
        options = replace(effort.apply(options), trial=True)
        return replace(options, in_series=self.in_series and options.portfolio == "first")

    def check(self, obligations: Sequence[Obligation], effort: Effort) -> list[Result]:
        return self.checker.check(obligations, self.choose_options(effort))

    def run(self, obligations: Sequence[Obligation], effort: Effort) -> list[Result]:
        """Like ``check``, for an edit of a finished proof."""
        self.status("shortening the proof")
        return self.check(obligations, effort)

    def prove_all(self, obligations: Sequence[Obligation], effort: Effort) -> bool:
        return all(result.proved for result in self.run(obligations, effort))

    def elaborate_cells[Row: GraphRow](
        self, graph: ConjunctGraph[Row], outline: Outline, lemmas: Mapping[str, Mapping[CellKey, CellProof]]
    ) -> dict[CellKey, list[Obligation]]:
        """The obligations of cells, which are grouped as for ``write_trial``.  Raises DiagnosticError."""
        snapshot = self.read(write_trial(graph, outline, lemmas).text())
        if snapshot.diagnostics:
            raise DiagnosticError(snapshot.diagnostics)
        obligations, found = list_obligations(snapshot), {}
        for lemma, cells in lemmas.items():
            for key in cells:
                step = find_cell_id(outline, lemma, key)
                found[key] = [obligation for obligation in obligations if covers(step, obligation.step)]
        return found

    def list_leaves(self, graph: WrittenGraph, outline: Outline) -> Iterator[tuple[Obligation, ByProof]]:
        """The leaf proofs that go to an SMT solver, apart from those of the auxiliary lemmas."""
        module = write_proof(graph, outline, with_numbers=False)
        repeated, obligations = find_repeated_cells(graph, outline), dict[str, list[Obligation]]()
        for obligation in self.read_obligations(module):
            obligations.setdefault(obligation.step, []).append(obligation)
        for unit in module.units:
            if unit.proof is None or outline.is_auxiliary(unit.name):
                continue
            for step, leaf in leaves(unit.proof, f"{module.name}!{unit.name}"):
                own = obligations.get(step, [])
                if len(own) != 1 or any(covers(cell, step) for cell in repeated):
                    continue
                if isinstance(leaf, ByProof) and "PTL" not in leaf.facts:
                    yield own[0], leaf


def list_obligations(snapshot: Snapshot) -> list[Obligation]:
    return [obligation for theorem in snapshot.theorems.values() for obligation in theorem.obligations]


def is_cut_short(result: Result) -> bool:
    """Whether every solver ran out of resources. That suggests a long query, not a missing lemma."""
    if not isinstance(result.verdict, Unknown):
        return False
    outcomes = (a.outcome for a in result.attempts if "uninterpreted" not in a.encoding)  # it always gives up
    return all(o is None or o.cause is not Cause.INCOMPLETE for o in outcomes)


def explain_failure(result: Result) -> str:
    """Why an obligation is not proved; never empty."""
    verdict = result.verdict
    return (verdict.reason if isinstance(verdict, Unknown | Error) else "") or word(verdict)
