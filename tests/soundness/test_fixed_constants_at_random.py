"""A sample of ``python -m bench random_inductive``: circuits agree with listing all states."""

from pathlib import Path

import pytest
from random_circuits import FAULTS, check_seed, exposes
from random_inductive import ask_commands

pytestmark = pytest.mark.mostly_slow(13)


@pytest.mark.parametrize("seed", range(60))
def test_cells_and_depths_agree_with_listing_all_states(seed: int, tmp_path: Path) -> None:
    assert not [outcome for outcome in check_seed(seed, tmp_path) if outcome.startswith("WRONG")]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(16))
def test_the_commands_agree_with_listing_all_states(seed: int, tmp_path: Path) -> None:
    assert not [outcome for outcome in ask_commands(seed, tmp_path) if outcome.startswith("WRONG")]


@pytest.mark.slow
@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_found(fault: str, tmp_path: Path) -> None:
    assert any(exposes(seed, fault, tmp_path) for seed in range(100))
