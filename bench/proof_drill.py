"""Look for false steps that the program proves, in random hierarchical proofs.

    python -m bench proof_drill --minutes 30 --seed 7

Module N of a run depends only on the seed and on N.  Each fault is printed as a minimised module, and the
exit code is 1 if there is one.  ``random_proofs`` describes the method.
"""

import argparse
import sys
import time
from collections import Counter
from collections.abc import Iterator
from itertools import count

from random_proofs.judge import Judgement, judge_module
from random_proofs.proofs import generate_module
from random_proofs.semantics import IllFormed
from random_proofs.shrink import shrink_module
from random_proofs.trees import Module, Printer

from tlaverify.api import Options
from tlaverify.check.session.prove import Prover
from tlaverify.kernel.structs import replace

OPTIONS = Options(jobs=1, budget=0.05, portfolio="first", encodings=("typed-def",))
_DEFECT_PREFIX = 50
"""Internal errors whose messages begin alike are shown once."""


def judge_modules(seed: int, first: int, prover: Prover) -> Iterator[tuple[int, Judgement, Prover]]:
    """Each module's number and judgement, and the prover that gave the verdicts.

    Half of the obligations are false, and fail in every pass.  So only a few modules get all encodings.
    """
    thorough = Prover(replace(prover.options, portfolio="probe", encodings=None), pool=prover.pool)
    for number in count(first):
        chosen = thorough if number % 10 == 9 else prover
        yield number, judge_module(generate_module(f"{seed}/{number}"), chosen), chosen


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
    problems += dict.fromkeys(judgement.defects)
    return "\n".join([*problems, Printer(smallest).text])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--minutes", type=float, default=1, help="how long to run")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--first", type=int, default=0, help="the number of the first module")
    parser.add_argument("--faults", type=int, default=10, help="stop after this many faulty modules")
    arguments = parser.parse_args()
    started, totals = time.monotonic(), Counter[str]()
    defects: set[str] = set()
    with Prover(OPTIONS) as prover:
        for number, judgement, used in judge_modules(arguments.seed, arguments.first, prover):
            totals.update(judgement.counts, modules=1)
            new_defects = {message[:_DEFECT_PREFIX] for message in judgement.defects} - defects
            if not judgement.faults:  # otherwise the module is minimised for its fault
                defects |= new_defects
            if judgement.faults or new_defects:
                totals["faulty"] += 1
                print(f"module {number}, after {time.monotonic() - started:.0f} s:")
                print(describe_fault(judgement.module, used), flush=True)
            if time.monotonic() - started > 60 * arguments.minutes or totals["faulty"] >= arguments.faults:
                break
    print(
        f"{totals['modules']} modules with {totals['steps']} steps in {time.monotonic() - started:.0f} s: "
        f"{totals['proved']} proved, {totals['false']} false, {totals['rejected']} rejected; "
        f"{totals['faulty']} modules show a fault"
    )
    return 1 if totals["faulty"] else 0


if __name__ == "__main__":
    sys.exit(main())
