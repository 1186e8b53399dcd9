"""``python -m bench long_tests KIND [ARGUMENT...]``: the tests of CI, with more cases or larger budgets.

cases         the slow tests with all their cases, of which CI runs a sample.
soundness     all that must not be proved, with more random examples and full budgets.  This takes hours at
              first.  The solvers' answers are kept in ``.tlaverify/answers`` by text, solver and budget.
differential  the encodings against the evaluator, on 20,000 random theorems.
citations     delete 100 citations and find them again, and minimise whole modules.

The arguments go to pytest, for example ``-k paxos``.
"""

import argparse
import os
import subprocess
import sys
from typing import Final

_CITATIONS: Final = ["tests/systems/test_minimise.py", "tests/systems/test_missing_drill.py"]
_SOUNDNESS: Final = [
    "tests/soundness",
    "tests/systems",
    "tests/unit/explain/test_counterexample.py",
    "tests/unit/search/proof_search/test_strategies.py",
    *(f"--ignore={file}" for file in _CITATIONS),
]
_MORE_EXAMPLES: Final = {
    "ANSWERS": ".tlaverify/answers",
    "CANDIDATES": "60",
    "DIFFERENTIAL": "2000",
    "FOLLOWS": "20000",
    "INSTANCES": "2000",
    "INTERPRETATIONS": "12",
    "RENAMED": "40",
    "LIBRARY_TRIES": "400",
    "RANDOM_BUDGET": "0.2",
    "SOUNDNESS_BUDGET": "2",
    "SEARCH_BUDGET": "20",
}
RUNS: Final[dict[str, list[tuple[list[str], dict[str, str]]]]] = {
    "cases": [(["-m", "slow"], {})],
    "soundness": [([*_SOUNDNESS, "--full-budget"], _MORE_EXAMPLES)],
    "differential": [
        (["tests/soundness/test_differential.py"], {"DIFFERENTIAL": "2000", "DIFFERENTIAL_SEED": str(seed)})
        for seed in range(1, 11)
    ],
    "citations": [([*_CITATIONS, "--full-budget"], {})],
}
"""The calls of pytest: their arguments, and their variables without the prefix ``TLAVERIFY_``."""


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("kind", choices=RUNS)
    parser.add_argument("arguments", nargs=argparse.REMAINDER)
    flags = parser.parse_args()
    pytest = [sys.executable, "-m", "pytest", "-q", "-n", "logical", "--dist", "worksteal", "--all-cases"]
    for arguments, variables in RUNS[flags.kind]:
        environment = os.environ | {f"TLAVERIFY_{name}": value for name, value in variables.items()}
        if code := subprocess.call([*pytest, *arguments, *flags.arguments], env=environment):
            sys.exit(code)


if __name__ == "__main__":
    main()
