"""Invariants whose lemmas come from counterexamples for fixed constants, and their false twins."""

import shutil
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.models.modelcheck.results import Check
from tlaverify.search.answers.findings import RunFindings

pytestmark = pytest.mark.slow
DATA = Path(__file__).parents[3] / "data" / "stuck"
FLAGS = ("--jobs", "1", "--no-cache")


@pytest.fixture(autouse=True)
def _copy_models(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(DATA, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("module", "invariant", "old", "new"),
    [
        ("Chair", "OneChair", r" /\ backs[m] = s)", ")"),
        ("Exporter", "NoLeak", r"@ \o clean", r"@ \o new"),
        ("Ladder", "Downwards", "Append(painted, up[foot])", r"<<up[foot]>> \o painted"),
        ("Patching", "Inv", "@ + 1", "@ + 2"),
        ("Waitlist", "Inv", "s[1] = p ->", "s[1] # p ->"),
    ],
)
def test_the_written_proof_checks_and_fails_for_a_false_twin(
    module: str, invariant: str, old: str, new: str
) -> None:
    question = ["infer", f"{module}.tla", "--property", invariant, "--max-states", "2000", *FLAGS]
    # With a larger budget, a learner might hide that the cells have lost the proof.
    assert run([*question, "--budget", "0.3", "--write", "Written.tla"]) == 0
    check = ["check", "Written.tla", "--only", "proofs", *FLAGS]
    assert run(check) == 0
    file = Path(f"{module}.tla")
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new), encoding="utf-8")
    assert run([*check, "--budget", "0.05", "--fail-fast"]) in (10, 11)
    assert run(question) == 10


def test_a_lemma_that_fits_by_chance_is_not_chosen(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", "Migration.tla", "--property", "OneHome", "--max-states", "2000", *FLAGS]) == 0
    assert "with 2 lemmas" in capsys.readouterr().out


def test_a_violation_that_needs_a_third_process_is_found() -> None:
    assert run(["infer", "Notices.tla", *FLAGS]) == 10


SAFE = r"""---- MODULE Safe ----
EXTENDS Naturals, Sequences
CONSTANT Dials
VARIABLE code
Init == code = <<>>
Next == Len(code) < 2 * Dials /\ \E digit \in 0..9 : code' = Append(code, digit)
Spec == Init /\ [][Next]_code
Shut == code # <<7, 3, 9, 1, 8, 5>>
====
"""


def test_the_symbolic_search_finds_one_path_in_a_million() -> None:
    Path("Safe.tla").write_text(SAFE, encoding="utf-8")
    Path("Safe.cfg").write_text(
        "SPECIFICATION Spec CONSTANT Dials = 1 INVARIANT Shut CHECK_DEADLOCK FALSE", encoding="utf-8"
    )
    assert run(["infer", "Safe.tla", *FLAGS]) == 10


def test_hard_types_do_not_hold_up_the_checks_that_do_not_need_them(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The run is interrupted after these answers: the hard checks would take the rest of the budget."""
    easy = ("StampsStay", "InStock", "SameCount", "Mutual")
    waiting, announce = set(easy), RunFindings.announce

    def announce_or_interrupt(known: RunFindings, check: Check) -> None:
        announce(known, check)
        is_last = waiting == {check.name}
        waiting.discard(check.name)
        if is_last:
            raise KeyboardInterrupt

    monkeypatch.setattr(RunFindings, "announce", announce_or_interrupt)
    run(["infer", "Raffle.tla", "--max-states", "2000", *FLAGS])
    output = "".join(capsys.readouterr())
    for check in easy:
        assert f"{check} is proved" in output
