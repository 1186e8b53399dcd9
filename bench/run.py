"""Run a command on its list of inputs: ``python -m bench run COMMAND CHECKOUTS [NAME...]``.

COMMAND is ``inductive``, ``infer`` or ``check``.  CHECKOUTS has a folder ``OWNER+NAME`` for each repository
of the list, at the listed commit.  A NAME selects a row or a group.

The table shows the exit code, what is settled, the CPU seconds and the memory of the largest process.
With ``--against VERIFY``, another installation runs at the same time, and the exit code is 1 if it settles
more of an input, or if only it has a verdict.
"""

import argparse
import sys
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from inputs import LISTS, list_inputs
from outcomes import VERIFY, Outcome, measure
from processes import adopt_orphans


def describe_totals(outcomes: Sequence[Outcome]) -> str:
    settled = sum(outcome.tally.settled for outcome in outcomes)
    total = sum(outcome.tally.total for outcome in outcomes)
    verdicts = sum(outcome.has_verdict for outcome in outcomes)
    seconds = sum(outcome.cost.cpu for outcome in outcomes)
    return (
        f"{settled} of {total} settled; {verdicts} of {len(outcomes)} inputs have a verdict; {seconds:.0f} s"
    )


def is_better(one: Outcome, other: Outcome) -> bool:
    """Only an open result is compared by its counts: two proofs of one claim may have different parts."""
    if one.has_verdict or other.has_verdict:
        return one.has_verdict and one.cost.code != other.cost.code
    return one.tally.settled > other.tally.settled


def compare(pairs: Mapping[str, Sequence[Outcome]]) -> bool:
    """Print the ratio of the times, and the gains and losses.  Returns whether nothing is lost."""
    passed = [(new, old) for new, old in pairs.values() if new.cost.code == old.cost.code == 0]
    own = sum(new.cost.cpu for new, _ in passed)
    other = sum(old.cost.cpu for _, old in passed)
    print(f"both pass {len(passed)}: {own:.1f} s against {other:.1f} s, {own / (other or 1):.2f}")
    gained = [name for name, (new, old) in pairs.items() if is_better(new, old)]
    lost = [name for name, (new, old) in pairs.items() if is_better(old, new)]
    print(f"gained: {', '.join(gained) or 'none'}\nlost: {', '.join(lost) or 'none'}")
    return not lost


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("command", choices=LISTS)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--verify", default=VERIFY, help="the installation to measure, if not this one")
    parser.add_argument("--against", metavar="VERIFY")
    parser.add_argument("--limit", type=float, default=30.0, help="CPU seconds for each input")
    flags = parser.parse_args()
    rows = list_inputs(flags.command, flags.names)
    if not rows:
        parser.error(f"{LISTS[flags.command]} has no such row or group")
    if missing := next((row for row in rows if not row.locate(flags.checkouts).exists()), None):
        parser.error(f"{missing.locate(flags.checkouts)} is missing: check out {missing.repository} there")
    adopt_orphans()
    programs = [program for program in (flags.verify, flags.against) if program]
    print(f"| input |{' exit | settled | CPU s | MB |' * len(programs)} open |")
    print(f"|---|{'---:|' * 4 * len(programs)}---|")
    outcomes: dict[str, list[Outcome]] = {}
    with ThreadPoolExecutor(len(programs)) as threads:
        for row in rows:
            question = flags.command, row, flags.checkouts, flags.limit
            running = [threads.submit(measure, [program], *question) for program in programs]
            outcomes[row.name] = [run.result() for run in running]
            left = " ".join(outcomes[row.name][0].tally.left)
            print(f"| {row.name:34} | {' | '.join(map(str, outcomes[row.name]))} | {left} |", flush=True)
    print()
    for column in zip(*outcomes.values(), strict=True):
        print(describe_totals(column))
    return int(bool(flags.against) and not compare(outcomes))


if __name__ == "__main__":
    sys.exit(main())
