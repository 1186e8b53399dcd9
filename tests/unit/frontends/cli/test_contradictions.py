"""What is proved from assumptions that contradict one another is not proved, whatever command is asked."""

import json
import os
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(5)

Verify = Callable[..., "subprocess.CompletedProcess[str]"]

MODULE = """\
---- MODULE Grounds ----
EXTENDS Integers
CONSTANTS K, L
ASSUME Pos == K \\in Int /\\ K > 0
ASSUME Neg == K \\in Int /\\ K < 0
ASSUME Fine == L \\in Nat
LEMMA Sound == L >= 0 BY Fine
LEMMA Absurd == L = 7 BY Pos, Neg, Fine
THEOREM User == L = 7 BY Absurd
====
"""

SYSTEM = """\
---- MODULE Counts ----
EXTENDS Naturals
CONSTANT K
ASSUME Odd == {}
VARIABLE x
Init == x = 0
Next == x' = x + 1
Spec == Init /\\ [][Next]_x
Safe == x < 1000000
TypeOK == x \\in Nat
THEOREM Goal == K = 5
====
"""


@pytest.fixture
def verify(loaded: str, tmp_path: Path) -> Verify:
    """``verify`` in a folder of its own, with a cache of its own."""
    kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
    environment = {**kept, "XDG_CACHE_HOME": str(tmp_path / "cache"), "TLAVERIFY_JOBS": "1"}

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [loaded, *arguments], cwd=tmp_path, env=environment, capture_output=True,
            text=True, timeout=240, check=False, stdin=subprocess.DEVNULL,
        )  # fmt: skip

    return run


@pytest.mark.slow
def test_the_same_answer_of_all_commands(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Grounds.tla").write_text(MODULE, encoding="utf-8")
    for words in (
        ("all", "Grounds.tla"),
        ("all", "Grounds.tla"),
        ("check", "Grounds!Absurd"),
        ("explain", "Grounds!Absurd"),
        ("ledger", "update", "Grounds.tla"),
    ):
        done = verify(*words)
        assert done.returncode == 10, (words, done.stdout, done.stderr)
        assert "Pos and Neg cannot both hold" in done.stdout + done.stderr, words
    user = verify("check", "Grounds!User")
    assert user.returncode == 10 and "Pos and Neg cannot both hold" in user.stdout + user.stderr
    assert verify("check", "Grounds!Sound").returncode == 0


def test_every_report_has_it(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Grounds.tla").write_text(MODULE, encoding="utf-8")
    done = verify("all", "Grounds.tla", "--json", "--report", "page.html", "--report", "junit.xml")
    output = json.loads(done.stdout)
    theorems = {t["name"]: t for t in output["modules"][0]["theorems"]}
    assert {name: t["verdict"] for name, t in theorems.items()} == {
        "Sound": "proved",
        "Absurd": "conditional",
        "User": "conditional",
    }
    assert [(f["name"], f["state"], f["line"]) for f in theorems["Absurd"]["open"]] == [
        ("Pos", "contradictory", 4),
        ("Neg", "contradictory", 5),
    ]
    assert "contradictory" in (tmp_path / "page.html").read_text(encoding="utf-8")
    assert "<failure" in (tmp_path / "junit.xml").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "assumption",
    ["1 = 2", "K \\in Nat /\\ K * K = 2", "K \\in Nat /\\ \\E n \\in Nat : n > 1000 /\\ n * n = 2"],
)
def test_nothing_is_found_from_a_contradiction(verify: Verify, tmp_path: Path, assumption: str) -> None:
    """The last one is not seen in small instances."""
    path = tmp_path / "Counts.tla"
    path.write_text(SYSTEM.replace("{}", assumption), encoding="utf-8")
    before = path.read_bytes()
    found = verify("infer", "Counts.tla", "-p", "Safe", "--write", "CountsProof.tla")
    assert found.returncode == 10 and "Odd cannot hold" in found.stderr
    assert "is proved" not in found.stdout and not (tmp_path / "CountsProof.tla").exists()
    found = verify("prove", "Counts!Goal", "--write")
    assert found.returncode == 10 and "Odd cannot hold" in found.stderr
    assert path.read_bytes() == before


def test_an_assumption_of_the_command_line(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Counts.tla").write_text(SYSTEM.replace("{}", "K \\in Nat"), encoding="utf-8")
    found = verify("infer", "Counts.tla", "-p", "Safe", "--assume", "K < 0", "--json")
    assert found.returncode == 10
    (said,) = json.loads(found.stdout)["diagnostics"]
    assert said["code"] == "contradictory"
    assert "--assume 'K < 0'" in said["notes"][0] and "Odd" in said["notes"][0]


FERMAT = "K \\in Nat /\\ \\E a, b, c \\in Nat : a > 0 /\\ b > 0 /\\ a * a * a + b * b * b = c * c * c"


@pytest.mark.slow
def test_assumptions_without_known_constants_leave_the_answer_open(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Counts.tla").write_text(SYSTEM.replace("{}", FERMAT), encoding="utf-8")
    found = verify("infer", "Counts.tla", "-p", "TypeOK")
    assert found.returncode == 11, found.stdout + found.stderr
    assert "no constants were found for which Odd holds" in found.stderr
    assert "but no constants were found for which Odd holds" in " ".join(found.stdout.split())
