"""The proof that remains when a search ends without a complete one."""

from collections.abc import Sequence
from functools import cache

from tlaverify.check.proofs.draft import OpenLeaf, replaced
from tlaverify.check.proofs.rename import numbered
from tlaverify.induction.engine.effort import ALL_PASSES_BRIEFLY
from tlaverify.induction.engine.turns import Cost
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.houdini import houdini
from tlaverify.search.invariance.checked import check_module
from tlaverify.search.invariance.outcome import Inconclusive, Inference, Synthesised
from tlaverify.search.invariance.proof import InvariantProof


def write_partial_proof(outcome: Inference) -> str | None:
    """The text of a module with the goal, the types and the inductive lemmas; None if no proof was begun.

    An unproved step gets a step for each action. The steps that stay unproved are OMITTED.
    """
    if (proof := _find_proof(outcome)) is None:
        return None
    _attempt_all_cells(proof)
    # If only a few steps are too hard for the solvers, the invariant is likely right, and worth finishing.
    if not (isinstance(outcome, Synthesised) and outcome.checked.is_nearly_proved):
        proof = _drop_unproved_lemmas(proof)
    for key, failure in proof.graph.failures.items():  # the user gets the simplest statement
        proof.graph.failures[key] = replace(failure, plan=replace(failure.plan, primed=()))
    module = proof.write_module()
    checked = check_module(proof, module, proof.prover.trials, ALL_PASSES_BRIEFLY)
    omitted = {result.step: OpenLeaf("not proved") for result in checked.unproved}
    units = []
    for unit in module.units:
        draft = unit.proof and numbered(replaced(unit.proof, omitted, f"{module.name}!{unit.name}"))
        units.append(replace(unit, proof=draft))
    return replace(module, units=tuple(units)).text()


def list_open_premises(outcome: Inference, steps: Sequence[Term]) -> list[Term]:
    """Those of the step goals that do not follow from the types and the lemmas.  Guesses do not count."""
    if not steps or (begun := _find_proof(outcome)) is None:
        return []
    lemmas = outcome.proved if isinstance(outcome, Inconclusive) else begun.lemmas.values()
    proof = begun.model.propose_predicates(begun.problem, [lemma.formula for lemma in lemmas])
    names = {step: begun.model.whole.name_step_goal(step).name for step in steps}
    cells = [key for key in proof.graph.list_open_cells() if key.conjunct in names.values()]
    proof.prove_cells(Cost.WRITTEN, cells, exhaustive=True)
    unproved = {key.conjunct for key in proof.graph.list_open_cells()}
    return [step for step in steps if names[step] in unproved]


def _find_proof(outcome: Inference) -> InvariantProof | None:
    if isinstance(outcome, Synthesised):
        return outcome.checked.proof
    return outcome.proof if isinstance(outcome, Inconclusive) else None


def _attempt_all_cells(proof: InvariantProof) -> None:
    """Some cells are false, so none gets the attempts that are slow to fail."""
    proof.prove_cells(Cost.WRITTEN, exhaustive=True, locate=True)


def _drop_unproved_lemmas(proof: InvariantProof) -> InvariantProof:
    """Keep the lemmas that are inductive together, given the goal and the types (Houdini).

    The others are guesses.  If one is false, no lemma that the user adds can make the invariant inductive.
    """
    guesses = tuple(lemma.formula for lemma in proof.lemmas.values())

    @cache
    def attempt(lemmas: tuple[Term, ...]) -> InvariantProof:
        if lemmas == guesses:
            return proof
        smaller = proof.model.propose_predicates(proof.problem, lemmas)
        _attempt_all_cells(smaller)
        return smaller

    def list_unproved(lemmas: list[Term]) -> list[Term]:
        attempted = attempt(tuple(lemmas))
        unproved = {key.conjunct for key in attempted.graph.list_open_cells()}
        unproved -= {attempted.target.name, attempted.types.name}
        rows = zip(lemmas, attempted.lemmas.values(), strict=True)
        return [lemma for lemma, row in rows if row.name in unproved]

    return attempt(tuple(houdini(dict.fromkeys(guesses), list_unproved)))
