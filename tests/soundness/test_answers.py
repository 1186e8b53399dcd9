"""A proof of one statement is not a proof of another, whatever else the two have in common.

From each false theorem a true variant is made, which keeps its id; the proof of that one is offered as the
proof of the theorem.
"""

from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from loaded_modules import read_theorems

from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import builtin
from tlaverify.kernel.verdict import Error, Proved, prove_trivial, verdict_on
from tlaverify.solvers.schedule.result import result_for

HERE = Path(__file__).parent

VARIANTS = {
    "another goal": lambda o: replace(o, goal=builtin("TRUE")),
    "one fact more": lambda o: replace(o, hypotheses=(*o.hypotheses, assume(o.goal, {}))),
    "other facts": lambda o: replace(o, hypotheses=(assume(builtin("FALSE"), {}),)),
}


@cache
def false_ones() -> tuple[Obligation, ...]:
    """Those of the false theorems that have to be proved, and are not proved by their form."""
    return tuple(_obligations())


def _obligations() -> Iterator[Obligation]:
    for path in sorted((HERE / "invalid").glob("*.tla")):
        for theorem in read_theorems(path):
            yield from (o for o in theorem.obligations if not o.omitted and prove_trivial(o) is None)


@pytest.mark.slow
@pytest.mark.parametrize("variant", VARIANTS)
def test_the_proof_of_a_variant_proves_the_variant_only(variant: str) -> None:
    assert len(false_ones()) >= 500
    for obligation in false_ones():
        other = VARIANTS[variant](obligation)
        assert other.id == obligation.id
        proof = prove_trivial(other)
        assert isinstance(proof, Proved) and result_for(other, proof).proved, "the true twin"
        assert isinstance(verdict_on(obligation, proof), Error)
        assert not result_for(obligation, proof).proved
