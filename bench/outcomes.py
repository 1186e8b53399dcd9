"""Run a command on a row of a list, and count in its JSON document what it has settled."""

import json
import sys
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from inputs import Input, list_data_lemmas, remove_theorems
from processes import Cost, cost_of

VERIFY: Final = str(Path(sys.executable).with_name("verify"))


@dataclass(frozen=True, slots=True)
class Tally:
    """Of cells, invariants or obligations.  ``left`` names open ones that the row does not excuse."""

    settled: int
    total: int
    left: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Outcome:
    cost: Cost
    tally: Tally

    @property
    def has_verdict(self) -> bool:
        return self.cost.code in (0, 10)

    def __str__(self) -> str:
        counts = f"{self.tally.settled:4}/{self.tally.total:<4}"
        return f"{self.cost.code:3} | {counts} | {self.cost.cpu:5.1f} | {self.cost.megabytes:4}"


def _count_cells(document: dict[str, Any], row: Input) -> Tally:
    """A cell that only holds for fixed constants counts if just that was asked."""
    cells = [cell for conjunct in document.get("conjuncts", ()) for cell in conjunct["cells"]]
    is_fixed = "--fixed-constants" in row.arguments or document["exit"] == 0
    wanted = ("proved", "holds") if is_fixed else ("proved",)
    return Tally(sum(cell["status"] in wanted for cell in cells), len(cells))


def _count_invariants(document: dict[str, Any], row: Input) -> Tally:
    """An invariant is settled if it is proved for every size, or violated."""
    checks = (check for check in document.get("checks", ()) if check["selected"])
    statuses = {check["name"]: check["status"] for check in checks if check["kind"] == "invariant"}
    if not document.get("checks"):  # the model cannot be read
        statuses = {entry["id"]: "not checked" for entry in document["not_checked"]}
    names = [name for name in statuses if not (row.excused == "types" and "type" in name.lower())]
    left = [name for name in names if statuses[name] not in ("proved", "violated")]
    return Tally(len(names) - len(left), len(names), left)


def _count_obligations(document: dict[str, Any], row: Input) -> Tally:
    summaries = [part.get("summary", {}) for part in (document, document.get("cited", {}))]
    failed = (step for step in document.get("open_steps", ()) if step["verdict"] != "omitted")
    left = [step["id"] for step in failed if str(step["line"]) not in row.excused.split()]
    proved = sum(summary.get("proved", 0) for summary in summaries)
    return Tally(proved, sum(summary.get("obligations", 0) for summary in summaries), left)


_COUNTS: Final[dict[str, Callable[[dict[str, Any], Input], Tally]]] = {
    "inductive": _count_cells,
    "infer": _count_invariants,
    "check": _count_obligations,
}


def measure(program: Sequence[str], command: str, row: Input, checkouts: Path, limit: float) -> Outcome:
    """Run with one job and without the cache.  After ``limit`` CPU seconds, the run reports what it has."""
    with tempfile.TemporaryDirectory() as scratch:
        # A configuration for infer may be in any folder of its repository.
        module = row.locate(checkouts) if command == "infer" else row.copy(checkouts, Path(scratch))
        if command == "inductive" and row.group != "by-hand":
            remove_theorems(module, list_data_lemmas(module) if row.group == "industrial" else ())
        flags = ["--json", "--jobs", "1", "--no-cache", *(["--only", "proofs"] if command == "check" else [])]
        cost = cost_of([*program, command, module.name, *row.arguments, *flags], module.parent, limit)
    try:
        document = json.loads(cost.output)
    except ValueError:  # it was killed
        return Outcome(cost, Tally(0, 0, ["no answer"]))
    return Outcome(cost, _COUNTS[command](document, row))
