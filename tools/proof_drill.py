"""Look for false steps that the program proves, in random hierarchical proofs.

    python tools/proof_drill.py --minutes 30 --seed 7

Module N of a run depends only on the seed and on N.  Each fault is printed as a minimised module, and the exit
code is 1 if there is one.  ``random_proofs`` describes the method.
"""

from __future__ import annotations

import argparse
import sys
import time
from collections import Counter
from itertools import count

from random_proofs.judge import judge_module
from random_proofs.proofs import generate_module
from random_proofs.semantics import IllFormed
from random_proofs.shrink import shrink_module
from random_proofs.trees import Module, Printer

from tlaverify.api import Options
from tlaverify.session.prove import Prover


def start_prover(portfolio: str = "first") -> Prover:
    """One worker with small budgets: the obligations are tiny, and half of them are false."""
    return Prover(Options(jobs=1, budget=0.05, portfolio=portfolio, encodings=("typed-def",)))


def describe_fault(module: Module, prover: Prover) -> str:
    """The minimised module, and what is wrong with the verdicts on it."""
    unsound = bool(judge_module(module, prover).faults)

    def fails(smaller: Module) -> bool:
        try:
            judgement = judge_module(smaller, prover)
        except IllFormed:
            return False
        return bool(judgement.faults if unsound else judgement.defects)

    smallest = shrink_module(module, fails)
    judgement = judge_module(smallest, prover)
    problems = [f"the step in line {line} is proved, but it is false" for line in judgement.faults]
    problems += (f"internal error: {message}" for message in judgement.defects)
    return "\n".join([*problems, Printer(smallest).text])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--minutes", type=float, default=1, help="how long to run")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--first", type=int, default=0, help="the number of the first module")
    parser.add_argument("--faults", type=int, default=10, help="stop after this many faulty modules")
    parser.add_argument("--portfolio", default="first", help="the solver passes")
    arguments = parser.parse_args()
    started, totals = time.monotonic(), Counter[str]()
    with start_prover(arguments.portfolio) as prover:
        for number in count(arguments.first):
            if time.monotonic() - started > 60 * arguments.minutes or totals["faulty"] >= arguments.faults:
                break
            module = generate_module(f"{arguments.seed}/{number}")
            judgement = judge_module(module, prover)
            totals.update(judgement.counts, modules=1)
            if judgement.faults or judgement.defects:
                totals["faulty"] += 1
                print(f"module {number}, after {time.monotonic() - started:.0f} s:")
                print(describe_fault(judgement.module, prover), flush=True)
    print(
        f"{totals['modules']} modules with {totals['steps']} steps in {time.monotonic() - started:.0f} s: "
        f"{totals['proved']} proved, {totals['false']} false, {totals['rejected']} rejected; "
        f"{totals['faulty']} modules show a fault"
    )
    return 1 if totals["faulty"] else 0


if __name__ == "__main__":
    sys.exit(main())
