"""What a reviewer reads: the verdict's words, the entry for the gate, and the written proof."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

import pytest
from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st

from tlaverify.frontends.cli.start import run

Verify = Callable[..., str]
ROUNDS = st.sampled_from(["-p TypeOK", "-p Newest", "-p Newest -p TypeOK", "--only Write", "-x", ""])


@pytest.fixture
def verify(ask: object, capsys: pytest.CaptureFixture[str]) -> Verify:
    """``verify(code, line)`` runs a command beside the modules, and returns its output."""

    def command(code: int, line: str) -> str:
        capsys.readouterr()
        found, printed = run([*line.split(), "--jobs", "1"]), capsys.readouterr()
        assert found == code, printed.out + printed.err
        return printed.out + printed.err

    return command


def keep_only(*names: str) -> None:
    for file in Path().iterdir():
        if file.is_file() and file.stem not in names:
            file.unlink()


def test_a_literal_range_limits_no_constant(verify: Verify) -> None:
    assert "inductive for every Node and the indices 1..2" in verify(0, "inductive Marks.tla")


def test_a_name_for_the_null_value_is_no_condition_of_a_violation(verify: Verify) -> None:
    assert verify(10, "check Rounds.cfg").startswith("Agreement is false")


def test_the_gate_repeats_a_recorded_table(verify: Verify) -> None:
    keep_only("Marks")
    Path("tlaverify.toml").write_text("# mine\njobs = 1", "utf-8")
    assert "--record" in verify(0, "inductive Marks.tla")
    verify(0, "inductive Marks.tla --record")
    recorded = Path("tlaverify.toml").read_text("utf-8")
    assert recorded.startswith("# mine\njobs = 1\n\n[[inductive]]\n")
    assert "--record" not in verify(0, "inductive Marks.tla")
    assert "already have this invariant" in verify(2, "inductive Marks.tla --record")
    assert Path("tlaverify.toml").read_text("utf-8") == recorded
    assert "1 inductive check: 1 proved" in verify(0, "ledger update")
    Path("Marks.tla").write_text(Path("Marks.tla").read_text("utf-8").replace("i > last[n]", "TRUE"), "utf-8")
    assert "LastIsMax" in verify(10, "ledger check")


def test_a_failing_table_is_not_recorded(verify: Verify) -> None:
    assert "is not recorded" in verify(10, "inductive Kiln.tla --record")
    assert not Path("tlaverify.toml").exists()


@pytest.mark.slow
@settings(max_examples=4, deadline=None, suppress_health_check=list(HealthCheck), phases=[*Phase][:3])
@example(rounds=["-p TypeOK"])
@given(rounds=st.lists(ROUNDS, min_size=1, max_size=3))
def test_a_written_proof_does_not_depend_on_earlier_rounds(verify: Verify, rounds: list[str]) -> None:
    def write_after(earlier: list[str]) -> str:
        cache, proof = tempfile.mkdtemp(dir="."), Path("VersionsInductive.tla")
        for flags in earlier:
            run(["inductive", "Versions.tla", *flags.split(), "--cache-dir", cache, "--jobs", "1"])
        proof.unlink(missing_ok=True)
        verify(0, f"inductive Versions.tla --write --cache-dir {cache}")
        shutil.rmtree(cache)
        return proof.read_text("utf-8")

    assert write_after(rounds) == write_after([])
