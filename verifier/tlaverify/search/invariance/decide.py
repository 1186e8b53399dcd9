"""The table decides every guess: it enters the rows, proves their cells, and checks the module."""

from collections.abc import Callable, Generator, Sequence
from contextlib import closing
from typing import Final

from tlaverify.induction.engine.turns import Cost, note_progress
from tlaverify.induction.graph.cells import NEXT, CellKey
from tlaverify.induction.graph.plans import PlanTrials
from tlaverify.induction.problem.problem import NotSearched
from tlaverify.kernel.term import Term
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.invariance.checked import check_module
from tlaverify.search.invariance.engine import EngineEnding, Guess, LemmaEngine, Party, Paused, Rejection
from tlaverify.search.invariance.outcome import Synthesised, is_open
from tlaverify.search.invariance.proof import GraphView, InvariantProof
from tlaverify.search.proof_search.open_steps import prove_open_steps

_CELLS_AT_ONCE: Final = 8
"""So many proved cells count as progress.  A large table must not be cut off while its cells succeed."""

type Attempt = Generator[Paused, None, Synthesised | EngineEnding | None]
"""Resumable work on a goal.  It ends with a proof, unless it gives up.  Raises Violated."""


class GoalTable:
    """Decides the guesses for one goal.

    pending  the last stable guess.
    best     of the stable guesses whose modules were checked, the one that is nearest to a proof.
    """

    def __init__(self, model: GraphView, on_stage: Callable[[str], None]) -> None:
        self._model: Final = model
        self._on_stage: Final = on_stage
        self._searched: Final[set[str]] = set()
        self.pending: InvariantProof | None = None
        self.best: Synthesised | None = None

    def answer(self, engine: LemmaEngine) -> Attempt:
        """Decide each guess of the engine, and tell it what has failed."""
        with closing(engine.search()) as search:  # it may wait inside a ``with``
            try:
                said = next(search)
                while True:
                    if isinstance(said, Paused):
                        yield said
                        said = next(search)
                        continue
                    try:
                        decided = yield from self._decide(said)
                    except (NotExplored, NotSearched) as error:  # the engine may have another way
                        said = search.throw(error)
                        continue
                    if isinstance(decided, Synthesised):
                        return decided
                    said = search.send(decided)
            except StopIteration as end:
                ending: EngineEnding | None = end.value
                return ending

    def _decide(self, guess: Guess) -> Generator[Paused, None, Synthesised | Rejection]:
        proof = self._enter(guess)
        if guess.is_stable:
            self.pending = proof
        failed = _prove_cells(proof, guess, guess.budget)
        if failed is not None and not guess.is_stable:
            return Rejection(proof, failed, _list_blamed(guess, proof, failed))
        if failed is not None:
            # The long tactics may take ten seconds, in which another engine often finds easier lemmas.
            yield Paused(Cost.FULL_PROOF, party=Party.TABLE)
            failed = _prove_cells(proof, guess, Cost.LONG_SEARCH)
        if failed is not None:
            yield Paused(Cost.LONG_SEARCH, party=Party.TABLE)
            proof.prove_cells(Cost.LONG_SEARCH, exhaustive=True)
        result = guess.annotate(check_proof(proof))
        if is_open(result) and guess.is_stable:
            self._keep(result)
            if (yield from self._search_proofs(result)):
                result = guess.annotate(check_proof(proof))
        return Rejection(proof, failed, checked=result.checked) if is_open(result) else result

    def _enter(self, guess: Guess) -> InvariantProof:
        """Add the rows to an extract of the model's graph, and plan their cells."""
        lemmas = guess.lemmas
        if not isinstance(lemmas, LemmaProposal):
            lemmas = LemmaProposal(tuple(map(self._model.whole.wrap_predicate, lemmas)), {})
        if guess.may_imply:
            proof = self._model.propose(guess.problem, lemmas, implied=True, restate=guess.restate)
            if prove_implication(proof, Cost.WRITTEN):
                return proof
        return self._model.propose(guess.problem, lemmas, restate=guess.restate)

    def _keep(self, result: Synthesised) -> None:
        """Of equally good results, the later one has learned from the earlier one's failure."""

        def measure(found: Synthesised) -> tuple[bool, int]:
            return bool(found.checked.refutations), len(found.checked.unproved)

        if self.best is None or measure(result) <= measure(self.best):
            self.best = result

    def _search_proofs(self, result: Synthesised) -> Generator[Paused, None, bool]:
        """Give a few open cells to the search of ``verify prove``.  Returns whether it has proved all."""
        checked = result.checked
        proof = checked.proof
        if checked.text in self._searched or not checked.is_nearly_proved or not proof.graph.failures:
            return False
        self._searched.add(checked.text)
        yield Paused(Cost.LONG_SEARCH, party=Party.TABLE)
        self._on_stage("searching for proofs of the open steps")
        trials = PlanTrials(proof.prover, proof, checks_facts=True)
        for key in proof.graph.list_open_cells():
            trials.try_plans({key: proof.prover.search_plans(proof, key, prove_open_steps)})
            if key not in proof.graph.proved:
                return False
        return True


def check_proof(proof: InvariantProof) -> Synthesised:
    """Check the whole module.  The whole portfolio may also prove the last attempt at an open cell."""
    checked = check_module(proof, proof.write_module(), proof.prover.trials)
    if not checked.unproved:
        graph = proof.graph
        trials = PlanTrials(proof.prover, proof, checks_facts=True)
        for key in graph.list_open_cells():
            trials.accept(key, graph.failures[key].plan if key in graph.failures else graph.plans[key])
    return Synthesised(checked, proof.lemmas)


def finish_proof(proof: InvariantProof, budget: float, *, locate: bool = False) -> Synthesised | None:
    """Prove the open cells, and check the module.  None unless that proves it, or is interrupted."""
    if proof.prove_cells(budget, locate=locate) is not None:
        return None
    result = check_proof(proof)
    return None if is_open(result) else result


def prove_implication(proof: InvariantProof, budget: float) -> bool:
    """Whether the lemmas imply the goal, in a proof that was proposed as ``implied``."""
    key = CellKey(proof.target.name, NEXT)
    if key not in proof.graph.list_open_cells():
        return True
    # Each lemma assumes the types, so none can imply them.
    return proof.target != proof.types and proof.prove_cells(budget, [key]) is None


def _prove_cells(proof: InvariantProof, guess: Guess, budget: float) -> CellKey | None:
    """The first cell that stays open."""
    while keys := proof.graph.list_open_cells()[:_CELLS_AT_ONCE]:
        failed = proof.prove_cells(budget, keys, locate=guess.locate, checks_facts=guess.is_stable)
        if failed is not None:
            return failed
        if len(keys) == _CELLS_AT_ONCE:
            note_progress()
    return None


def _list_blamed(guess: Guess, proof: InvariantProof, failed: CellKey) -> Sequence[Term]:
    if isinstance(guess.lemmas, LemmaProposal):  # such an engine needs counterexamples instead
        return ()
    rows = zip(dict.fromkeys(guess.lemmas), proof.lemmas.values(), strict=True)
    return [lemma for lemma, conjunct in rows if conjunct.name == failed.conjunct]
