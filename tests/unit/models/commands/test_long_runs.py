"""The disk and the checkpoints change no count, verdict or trace."""

import errno
import os
import re
from collections import deque
from math import inf
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tlaverify.frontends.cli.output import console
from tlaverify.models.modelcheck import checker, checkpoints, disk, exploration
from tlaverify.models.modelcheck.resources import MemoryWatch

pytestmark = pytest.mark.mostly_slow(15)

Folder = Any
GRID = r"""CONSTANT P
VARIABLES at, seen
Init == at = [p \in P |-> [x |-> 0, y |-> 0]] /\ seen = {}
Move(p, d) == /\ at[p][d] < 10
              /\ at' = [at EXCEPT ![p][d] = @ + 1]
              /\ seen' = IF at[p][d] = 7 THEN seen \cup {<<p, d>>} ELSE seen
Next == \E p \in P, d \in {"x", "y"} : Move(p, d)
Typed == Cardinality(seen) <= 4
Never == seen # {}
Early == \A p \in P : at[p].x < 2
Late == Cardinality(seen) < 4
Still == [][\A p \in P : at'[p].y < 3]_at
Fair == Init /\ [][Next]_<<at, seen>> /\ WF_at(Next)
Ends == <>[](Cardinality(seen) = 3)
Full == <>[](Cardinality(seen) = 4)
Swap == Permutations(P)
Seen == <<at, Cardinality(seen)>>"""
BASE = "INIT Init NEXT Next CONSTANT P = {a, b} INVARIANT Typed "
PASSING = BASE + "CHECK_DEADLOCK FALSE"
CHECK = "check M.cfg -v --cache-dir cache"


@pytest.fixture(autouse=True)
def _with_cache(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TLAVERIFY_CACHE", "yes")


def fail_at_write(folder: Folder, number: int, error: BaseException, flags: str = "") -> int:
    """Run with a checkpoint after each batch, until that write fails."""
    writes = iter(range(number))

    def sync(_: int) -> None:
        if next(writes, None) == number - 1:
            raise error

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(checkpoints, "INTERVAL_SECONDS", 0.0)
        patch.setattr(os, "fsync", sync)
        return int(folder.verify(f"{CHECK} {flags}"))


@pytest.mark.parametrize("on_disk", [False, True])
@pytest.mark.parametrize(
    "configuration",
    [
        PASSING,
        BASE + "Never Early Late PROPERTY Still",
        BASE + "Late SYMMETRY Swap VIEW Seen",
        PASSING + " PROPERTY Ends",
        PASSING.replace("INIT Init NEXT Next", "SPECIFICATION Fair") + " PROPERTY Ends Full",
    ],
)
def test_a_run_that_is_resumed_twice(
    folder: Folder, monkeypatch: pytest.MonkeyPatch, configuration: str, on_disk: bool
) -> None:
    folder.module("M", GRID, configuration)
    code, expected = folder.verify("check M.cfg -v --no-cache"), folder.output
    if on_disk:
        monkeypatch.setattr(MemoryWatch, "is_tight", True)
        monkeypatch.setattr(checker, "_MIN_SPILL", 1000)
        monkeypatch.setattr(disk, "_KEYS_PER_BLOCK", 50)
        monkeypatch.setattr(disk, "_MIN_VALUES", 2)
    assert fail_at_write(folder, 6, KeyboardInterrupt()) != 0
    assert fail_at_write(folder, 8, KeyboardInterrupt(), "-j2") != 0
    assert folder.verify(CHECK) == code
    result, _, note = folder.output.partition(" note[checkpoint]")
    assert result == expected and "was resumed" in note
    assert not [*Path("cache/checkpoints").iterdir()]


@pytest.mark.parametrize(
    ("harm", "words"),
    [
        ("cut", "was resumed"),
        ("flip", "it is damaged"),
        ("length", "it is damaged"),
        ("M.tla", "have changed"),
        ("M.cfg", "have changed"),
    ],
)
def test_a_checkpoint_that_does_not_fit(folder: Folder, harm: str, words: str) -> None:
    folder.module("M", GRID, PASSING)
    fail_at_write(folder, 6, KeyboardInterrupt())
    (file,) = Path("cache/checkpoints").iterdir()
    data = file.read_bytes()
    if harm == "cut":
        file.write_bytes(data[:-9])
    elif harm == "flip":
        file.write_bytes(data[:-1] + bytes([data[-1] ^ 1]))
    elif harm == "length":  # the first record now seems to end beyond the file
        file.write_bytes(bytes([data[0] ^ 1]) + data[1:])
    else:
        folder.edit(harm, "Typed", " Typed")
    assert folder.verify(CHECK) == 0
    assert words in folder.output and "all 14641 states" in folder.output


def test_a_full_disk_keeps_the_checkpoint(folder: Folder) -> None:
    folder.module("M", GRID, PASSING)
    assert fail_at_write(folder, 5, OSError(errno.ENOSPC, "No space left on device")) == 11
    assert "cannot write the checkpoint" in folder.output and "No space left" in folder.output
    assert "make room on the disk" in folder.output and "--memory" not in folder.output
    assert folder.verify(CHECK) == 0
    assert "was resumed" in folder.output and "all 14641 states" in folder.output


@pytest.mark.parametrize(
    ("seconds", "flags", "is_shown"), [(0.0, "", True), (0.0, "--quiet", False), (inf, "", False)]
)
def test_a_long_run_is_not_silent_off_a_terminal(
    folder: Folder, monkeypatch: pytest.MonkeyPatch, seconds: float, flags: str, is_shown: bool
) -> None:
    monkeypatch.setattr(console, "STATUS_SECONDS", seconds)
    folder.module("M", GRID, PASSING)
    assert folder.verify(f"check M.cfg --no-cache {flags}") == 0
    assert bool(re.search(r"\d+ states, queue \d+, \d+ states/s, \d+ MiB", folder.output)) == is_shown


def test_check_has_no_limit_unless_one_is_given(folder: Folder, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(exploration, "MAX_STATES", 3000)
    folder.module("M", GRID, PASSING)
    assert folder.verify("check M.cfg") == 0
    assert folder.verify("check M.cfg --max-states 3000") == 11


@given(st.lists(st.sampled_from(["pop", "flush"]) | st.lists(st.integers(min_value=0))))
def test_the_queue_on_the_disk_keeps_the_order(operations: list[str | list[int]]) -> None:
    queue, plain = disk.DiskQueue(deque()), deque[int]()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(disk, "_KEYS_PER_BLOCK", 2)
        for operation in operations:
            if isinstance(operation, list):
                queue.extend(operation)
                plain.extend(operation)
            elif operation == "flush":
                queue.flush()
            elif plain:
                assert queue.popleft() == plain.popleft()
            assert len(queue) == len(plain) and [*queue] == [*plain]
