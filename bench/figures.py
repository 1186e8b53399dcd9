"""``python -m bench figures``: print the table of CPU times in ``docs/figures.md``.

Each command runs once, with one job and without the cache.  A command that fails ends the script.
"""

import shlex
import sys
from pathlib import Path

from processes import adopt_orphans, cost_of

ROOT = Path(__file__).resolve().parent.parent
COMMANDS = {
    "Check Paxos and the Bakery": "all --no-cache",
    "Run the gate on them": "ledger check",
    "Infer Raft's log safety": "infer specs/protocols/RaftLog.tla --property OneLog --no-cache",
    "Infer the consistency of Paxos": "infer specs/paxos/MCPaxosHistVar.tla --no-cache",
    "Infer the Bakery's mutual exclusion": "infer specs/bakery/MCBakeryDeconstructed.tla --no-cache",
    "Infer the Bakery's refinement": "infer specs/bakery/MCBakeryRefinement.tla --no-cache",
}


def main() -> None:
    adopt_orphans()
    print("| Task | Result | Command |\n|---|---:|---|")
    for task, arguments in COMMANDS.items():
        cost = cost_of([sys.executable, "-m", "tlaverify", *shlex.split(arguments), "--jobs", "1"], ROOT)
        if cost.code:
            sys.exit(f"verify {arguments} exited with {cost.code}")
        print(f"| {task} | {cost.cpu:.0f} s of CPU | `verify {arguments}` |", flush=True)


if __name__ == "__main__":
    main()
