"""Prove a step that ``verify infer``, ``verify inductive`` or ``verify repair`` has left open."""

from collections.abc import Callable, Iterator, Set

from tlaverify.check.proofs.draft import Draft
from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.program import Program
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.proof_search.facts import list_citable_facts
from tlaverify.search.proof_search.find import find_proof
from tlaverify.search.proof_search.prover import BudgetedProver


def prove_step(
    program: Program,
    theorem: ProofContext,
    step: str,
    prover: BudgetedProver,
    depth: int,
    unproved: Set[str] = frozenset(),
    watch: Callable[[str], None] = lambda _: None,
) -> Draft | None:
    """A complete proof of a step of a theorem in the main module, or None.  Raises KeyboardInterrupt.

    The proof cites no theorem from the user's other modules, because the run does not check those theorems.

    unproved      the names of the main module's theorems that it must not cite either.
    depth, watch  as for ``find_proof``.
    """
    without = set(_find_doubtful_places(program, theorem, unproved))
    found = find_proof(theorem, prover, depth, without, step, watch=watch)
    if found.interrupted:
        raise KeyboardInterrupt
    return None if found.open(step) else found.draft


def _find_doubtful_places(program: Program, theorem: ProofContext, unproved: Set[str]) -> Iterator[Place]:
    library = {m.source.path for m in program.modules.values() if m.library}
    for fact in list_citable_facts(theorem.context):
        place = fact.hypothesis.place
        if place is None or fact.hypothesis.assumed or place.path in library:
            continue
        if fact.name in unproved or place.path != program.main.source.path:
            yield place
