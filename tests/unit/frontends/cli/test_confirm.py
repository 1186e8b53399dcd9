"""``--confirm``, through the installed command: what is told of a second opinion, and the exit codes."""

import json
import os
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(2)

MODULE = r"""---- MODULE Twice ----
EXTENDS Integers, TLAPS
VARIABLES x
THEOREM Step == ASSUME x \in Nat, x' = x + 1 PROVE x' \in Nat OBVIOUS
THEOREM Plain == ASSUME NEW S, NEW T, NEW e \in S PROVE e \in S \cup T OBVIOUS
THEOREM Same == ASSUME x > 1 PROVE x > 1 OBVIOUS
THEOREM Always == [](x = 1) => (x = 1) BY PTL
====
"""


@pytest.fixture
def project(tmp_path: Path) -> Path:
    (tmp_path / "Twice.tla").write_text(MODULE, encoding="utf-8")
    return tmp_path


def verify(loaded: str, folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
    return subprocess.run(
        [loaded, *words], cwd=folder, env={**kept, "TLAVERIFY_BUDGET": "0.1"},
        capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
    )  # fmt: skip


@pytest.mark.slow
def test_figures_and_what_is_missing(loaded: str, project: Path) -> None:
    said = verify(loaded, project, "all", "--confirm", "--no-cache", "--json")
    assert said.returncode == 0
    confirmed = json.loads(said.stdout)["summary"]["confirmed"]
    assert confirmed["proofs"] == 3  # the goal of Same is a hypothesis: no solver is needed
    assert confirmed["by_solver"] == {"cvc5": 3}  # also the certificate of Always
    assert confirmed["by_encoding"] == {"untyped": 1}
    assert confirmed["without_other"] == 2  # Plain and Always have no types
    assert not confirmed["unconfirmed"]


@pytest.mark.slow
def test_what_is_not_confirmed_is_reported_and_is_incomplete_with_strict(loaded: str, project: Path) -> None:
    said = verify(
        loaded, project, "all", "--solver", "z3", "--confirm", "--require-confirmed", "-q", "--no-cache"
    )
    assert said.returncode == 11
    assert "Twice!Always/goal is not confirmed by another solver" in said.stdout
    chosen = verify(loaded, project, "check", "Twice!Step", "--confirm", "--require-confirmed", "--no-cache")
    assert chosen.returncode == 0
    assert "of 1 proofs, 1 (cvc5 1) are confirmed by another solver" in chosen.stdout


def test_one_solver_alone_confirms_nothing(loaded: str, project: Path) -> None:
    words = ("check", "Twice!Step", "--solver", "z3", "--confirm", "--require-confirmed", "--no-cache")
    said = verify(loaded, project, *words)
    assert said.returncode == 11
    assert "Twice!Step/goal is not confirmed by another solver: no pass" in said.stdout


@pytest.mark.slow
def test_the_ledger_holds_second_opinions(loaded: str, project: Path) -> None:
    """What a ledger does not list as unconfirmed is a regression; what it lists is none."""
    assert verify(loaded, project, "ledger", "update", "--no-cache").returncode == 0
    assert verify(loaded, project, "ledger", "check").returncode == 0
    assert verify(loaded, project, "ledger", "check", "--confirm").returncode == 0
    one_solver = ("--confirm", "--solver", "z3")
    first = verify(loaded, project, "ledger", "check", *one_solver)
    assert first.returncode == 13
    assert "Twice!Always/goal is proved by z3, and no other" in first.stdout + first.stderr
    assert verify(loaded, project, "ledger", "update", *one_solver, "--no-cache").returncode == 0
    assert verify(loaded, project, "ledger", "check", *one_solver).returncode == 0
    assert verify(loaded, project, "ledger", "update", "--confirm", "--no-cache").returncode == 0
    lines = json.loads((project / "ledgers" / "Twice.json").read_text(encoding="utf-8"))["obligations"]
    assert {o["step"].split("!")[1]: o["confirmed"] for o in lines} == {
        "Always/goal": "cvc5, one text",
        "Plain/goal": "cvc5, one text",
        "Same/goal": "needs none",
        "Step/goal": "cvc5, untyped",
    }
    assert verify(loaded, project, "ledger", "check", "--confirm").returncode == 0


def test_a_solver_that_is_contradicted_is_an_internal_error(loaded: str, tmp_path: Path) -> None:
    """A program that calls everything unsatisfiable "proves" a false theorem; the others have a model."""
    (tmp_path / "Wrong.tla").write_text(
        "---- MODULE Wrong ----\nEXTENDS Integers\n"
        "THEOREM Positive == ASSUME NEW n \\in Int PROVE n > 0 OBVIOUS\n====\n",
        encoding="utf-8",
    )
    (tmp_path / "liar.toml").write_text(
        "name = 'liar'\nengine = 'command'\nunits_per_second = 10\n"
        "command = ['{python}', '-c', 'import sys; sys.stdin.read(); print(\"unsat\")']\n",
        encoding="utf-8",
    )
    (tmp_path / "passes.toml").write_text(
        "total = 1.0\n[[pass]]\nname = 'all'\nencoding = 'typed-def'\nsolver = 'liar.toml'\n",
        encoding="utf-8",
    )
    (tmp_path / "tlaverify.toml").write_text(
        "portfolio = 'passes.toml'\nsolver = ['liar.toml', 'z3', 'cvc5']\n", encoding="utf-8"
    )
    alone = verify(loaded, tmp_path, "all", "--no-cache")
    assert alone.returncode == 0
    said = verify(loaded, tmp_path, "all", "--confirm", "--no-cache")
    assert said.returncode == 3
    assert "solvers-disagree" in said.stdout + said.stderr
