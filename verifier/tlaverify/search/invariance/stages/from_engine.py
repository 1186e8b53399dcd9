"""Let an engine search in slices, and have the table decide each of its guesses."""

from typing import Final

from tlaverify.induction.engine.turns import Cost, note_progress, pause, suspend_checkpoints
from tlaverify.kernel.structs import replace
from tlaverify.models.traces.trace import Trace, Violated
from tlaverify.search.infer.engine import Engine, Lemmas, Pause
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.invariance.proposal import Proposal, Proposals
from tlaverify.search.invariance.stages.state import InferenceRun
lazy from tlaverify.search.infer.ic3.search import Ic3Engine

_SLICE: Final = 0.25


def propose_by_ic3(run: InferenceRun) -> Proposals[None]:
    model = run.shared.proved
    engine: Engine = Ic3Engine(run.problem, run.shared.circuits, model.whole.taken, run.prover.options.seed)
    while True:
        pause(Cost.SEARCH)
        with suspend_checkpoints():
            found = engine.advance(model.statements, _SLICE)
        run.on_status(engine.progress)
        if isinstance(found, Trace):
            raise Violated(found)
        if found is Pause.EXHAUSTED:
            return
        if isinstance(found, Lemmas):
            import os, time
            from tlaverify.language.semantics.printing import ONE_LINE, show
            D = os.environ.get("D")
            if D: print(f"[{time.process_time():.1f}] LEMMAS", engine.progress, found.is_stable, len(found.formulas), flush=True)
            if D == "2":
                for f in found.formulas: print("    ", " ".join(show(f, ONE_LINE).split())[:400])
            wrap = model.whole.wrap_predicate
            needs = {row and wrap(row): tuple(map(wrap, own)) for row, own in found.premises.items()}
            lemmas = LemmaProposal(tuple(map(wrap, found.formulas)), needs, families=found.families)
            budget = Cost.FULL_PROOF if found.is_stable else Cost.WRITTEN
            feedback = yield Proposal(replace(run.problem, typing=found.typing), lemmas, budget, locate=True)
            cex = feedback.failed and feedback.proof.prover.refute_cell(feedback.proof, feedback.failed)
            if D: print(f"[{time.process_time():.1f}] REJECTED", feedback.failed, cex and {c.name: len(v) if isinstance(v, frozenset) else v for c, v in cex.constants.items()}, flush=True)
            engine.reject(cex.constants if cex else None)
