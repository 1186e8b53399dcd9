"""The proofs of Paxos and the Bakery family pass."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize("folder", ["specs/paxos", "specs/bakery"])
def test_every_theorem_is_proved(folder: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)  # for the hints beside the ledgers
    assert run(["check", folder, "--only", "proofs", "--jobs", "1", "--no-cache", "--quiet"]) == 0
