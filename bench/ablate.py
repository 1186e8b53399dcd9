"""``python -m bench ablate TRACE...``: what each part of the search has contributed to some runs.

A TRACE is a file of ``verify COMMAND --trace``.  The table has each tactic, stage and source of atoms, with
its attempts, its successes, and the nominal seconds of both.  Then run a model again with ``--without PART``
for each part that has succeeded.  ``ablation.md`` has the results.
"""

import argparse
import json
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path


@dataclass
class Account:
    attempts: int = 0
    successes: int = 0
    seconds: float = 0.0
    lost: float = 0.0


def read_accounts(traces: Iterable[Path]) -> dict[str, Account]:
    """By the names of the parts, in the order of their first attempts."""
    accounts: dict[str, Account] = defaultdict(Account)
    for trace in traces:
        for entry in map(json.loads, trace.read_text(encoding="utf-8").splitlines()):
            account = accounts[entry["tactic"]]
            account.attempts += 1
            account.seconds += entry["work"]
            if entry["result"] == "failed":
                account.lost += entry["work"]
            else:
                account.successes += 1
    return accounts


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("traces", nargs="+", type=Path, metavar="TRACE")
    print("| Part | Attempts | Successes | Seconds | In failures |\n|---|---:|---:|---:|---:|")
    for part, own in read_accounts(parser.parse_args().traces).items():
        print(f"| {part:26} | {own.attempts:4} | {own.successes:4} | {own.seconds:5.1f} | {own.lost:5.1f} |")


if __name__ == "__main__":
    main()
