"""``verify ledger update`` writes hints beside the ledgers, and other commands use them."""

import json
from typing import Any

import pytest

from tlaverify.solvers.schedule.hints import parse_hints

pytestmark = pytest.mark.mostly_slow(3)

HINTS = "record/Lock.hints"


def objects(value: object) -> list[dict[str, Any]]:
    """All JSON objects in ``value``."""
    inner = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return [*([value] if isinstance(value, dict) else []), *(o for v in inner for o in objects(v))]


def outcomes(workspace, *words: str) -> tuple[int, dict[str, str], dict[str, str]]:
    """The exit code, the verdicts, and the budgets of the proofs, which show the use of a hint."""
    done = workspace.verify(*words, "--json", TLAVERIFY_BUDGET="1")
    found = [o for o in objects(json.loads(done.stdout)) if "verdict" in o and "id" in o]
    return (
        done.returncode, {o["id"]: o["verdict"] for o in found},
        {o["id"]: o["budget"] for o in found if o.get("budget")},
    )  # fmt: skip


@pytest.mark.parametrize("words", [["ledger", "check"], ["check", "Lock", "--no-cache"]])
def test_hints_make_queries_smaller_and_change_no_verdict(workspace, words):
    code, verdicts, budgets = outcomes(workspace, *words)
    without = outcomes(workspace, *words, "--no-proof-hints")
    assert (code, verdicts) == without[:2] == (0, verdicts)
    assert sum(int(budgets[name].split()[0]) > int(without[2][name].split()[0]) for name in budgets) >= 5


def test_a_step_that_becomes_false_is_not_proved_by_its_old_hint(workspace):
    workspace.edit("specs/Lock.tla", "held < Limit", "held <= Limit")
    code, verdicts, _ = outcomes(workspace, "ledger", "check")
    assert code == 10
    assert (code, verdicts) == outcomes(workspace, "ledger", "check", "--no-proof-hints")[:2]


@pytest.mark.slow
def test_files_of_hints_are_written_anew_or_removed(workspace):
    before = workspace.file(HINTS).read_text()
    assert len(parse_hints(before)) >= 5
    workspace.file(HINTS).write_text("<<<<<<< a branch\n" + before.replace("-", "x"))
    assert workspace.verify("ledger", "update").returncode == 0
    assert workspace.file(HINTS).read_text() == before
    workspace.file(HINTS).unlink()
    assert workspace.verify("ledger", "update", "--no-proof-hints").returncode == 0
    assert not workspace.file(HINTS).exists()
    workspace.file("specs/Pairs.tla").unlink()
    assert workspace.verify("ledger", "update", "--accept-regressions").returncode == 0
    assert workspace.file(HINTS).read_text() == before
    assert not workspace.file("record/Pairs.hints").exists()
