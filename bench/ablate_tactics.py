"""Find an input that is lost without each tactic of the table: ``python -m bench ablate_tactics CHECKOUTS``.

It runs the inputs of ``known.tsv``, or those that further arguments name.  The exit code is 1 if no input
needs some tactic.
"""

import argparse
import shlex
import sys
import tempfile
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from ablate import read_accounts
from inputs import Input, list_inputs
from outcomes import VERIFY, Outcome, measure

from tlaverify.induction.table.tactics.order import ORDER

_SLOWER: Final = 2.0
"""An input that takes so many times as long counts as lost."""


def run_with(flags: Sequence[str], row: Input, checkouts: Path, limit: float) -> Outcome:
    options = f"{row.options} {shlex.join(flags)}"
    return measure([VERIFY], "inductive", replace(row, options=options), checkouts, limit)


def find_loss(part: str, users: Sequence[tuple[Outcome, Input]], checkouts: Path) -> str:
    """The cells of a table's row for the quickest input that needs the part; empty if none does."""
    for outcome, row in sorted(users, key=lambda user: user[0].cost.cpu):
        without = run_with(["--without", part], row, checkouts, _SLOWER * outcome.cost.cpu)
        has_other_verdict = outcome.has_verdict and without.cost.code != outcome.cost.code
        if has_other_verdict or without.tally.settled < outcome.tally.settled:
            counts = (f"{run.tally.settled} cells in {run.cost.cpu:.1f}" for run in (outcome, without))
            return " | ".join((row.name, *counts))
    return ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--limit", type=float, default=30.0, help="CPU seconds for each input")
    flags = parser.parse_args()
    users: dict[str, list[tuple[Outcome, Input]]] = {method.run.__name__: [] for method in ORDER}
    for row in list_inputs("inductive", flags.names):
        with tempfile.TemporaryDirectory() as folder:
            trace = Path(folder, "trace.jsonl")
            outcome = run_with(["--trace", str(trace)], row, flags.checkouts, flags.limit)
            succeeded = {part for part, account in read_accounts([trace]).items() if account.successes}
        for part in succeeded & users.keys():
            users[part].append((outcome, row))
    print("| Tactic | Input | With it | Without it |\n|---|---|---:|---|")
    losses = []
    for part, own in users.items():
        losses.append(find_loss(part, own, flags.checkouts))
        print(f"| `{part}` | {losses[-1] or 'none | |'} |", flush=True)
    return int(not all(losses))


if __name__ == "__main__":
    sys.exit(main())
