"""The document of ``verify prove``."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.api.proving import FoundProof, ProveResult
from tlaverify.check.session.exits import Exit, exit_for
from tlaverify.explain.render.json_types import CounterexampleObject
from tlaverify.kernel.escapes import join_words
from tlaverify.report.document import INTERRUPTED, Document, Suggestion
from tlaverify.report.sequent import sequent_formula

_WIDTH: Final = 100


class UnprovedStepJson(Struct, frozen=True):
    """``counterexample`` has the lines of the text output, and ``values`` the same as data."""

    step: str
    formula: str | None
    counterexample: Sequence[str] | None
    values: CounterexampleObject | None


class FoundProofJson(Struct, frozen=True):
    """The result of the search for one proof.

    theorem   the id of the theorem or step.
    unproved  the unproved theorems that the proof cites, with their states.
    extends   the modules to add to EXTENDS.
    proof     TLA+ text; open steps are OMITTED.
    """

    theorem: str
    proved: bool
    unproved: Mapping[str, str]
    written: bool
    extends: Sequence[str]
    proof: str
    open: Sequence[UnprovedStepJson]


class ProveJson(Struct, frozen=True):
    proofs: Sequence[FoundProofJson]


def prove_exit(result: ProveResult) -> Exit:
    return exit_for(
        result.project,
        interrupted=result.interrupted,
        failed=any(proof.is_refuted for proof in result.proofs),
        incomplete=not all(proof.proved for proof in result.proofs),
        nothing=not result.proofs,
    )


def prove_document(result: ProveResult) -> Document:
    why = INTERRUPTED if result.interrupted else "an error stopped the search"
    return Document(
        schema="prove",
        exit=prove_exit(result),
        body=ProveJson([_describe_proof(proof) for proof in result.proofs]),
        diagnostics=(*result.diagnostics, *(d for proof in result.proofs for d in proof.diagnostics)),
        next=tuple(step for proof in result.proofs for step in _next(proof)),
        not_checked=(*result.project.unread, *((step, why) for step in result.unsought)),
    )


def _next(proof: FoundProof) -> Iterator[Suggestion]:
    if proof.confirmed and not proof.written and not proof.not_written:
        command = join_words(["verify", "prove", proof.step, "--write"])
        yield Suggestion(f"{command} inserts the proof", command)
    yield from (Suggestion(f"prove {name}, which is {state}") for name, state in proof.unproved)
    for step, refuted in () if proof.attempt.interrupted else proof.attempt.open(proof.step).items():
        advice = "state a lemma for it" if refuted is None else "exclude its counterexample with another fact"
        yield Suggestion(f"{step} is open: {advice}")


def _describe_proof(proof: FoundProof) -> FoundProofJson:
    formulas = {o.step: sequent_formula(o) for o in proof.open}
    return FoundProofJson(
        theorem=proof.step,
        proved=proof.proved,
        unproved=dict(proof.unproved),
        written=proof.written,
        extends=proof.extends,
        proof=proof.text,
        open=[
            UnprovedStepJson(
                step=step,
                formula=formulas.get(step),
                counterexample=None if refuted is None else refuted.lines(_WIDTH),
                values=None if refuted is None else refuted.as_object(),
            )
            for step, refuted in proof.attempt.open(proof.step).items()
        ],
    )
