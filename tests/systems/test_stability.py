"""The proofs of the systems hold with any seed: Paxos in one line each, or all with ``--full-budget``."""

import re
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(2)

SPECS = Path(__file__).parents[2] / "specs"
MODULES = sorted(
    p for p in SPECS.glob("*/*.tla") if re.search("(?m)^(THEOREM|LEMMA)", p.read_text(encoding="utf-8"))
)


@pytest.mark.parametrize("module", MODULES, ids=lambda p: p.stem)
def test_every_obligation_is_stable(module, full_budget):
    if module.stem != "PaxosHistVarAuto" and not full_budget:
        pytest.skip("slow; runs with --full-budget")
    seeds = "10" if full_budget else "4"
    assert run(["check", "--stability", str(module), "--seeds", seeds, "--jobs", "1"]) == 0
