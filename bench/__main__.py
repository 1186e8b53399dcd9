"""The entry point of all measurements: ``python -m bench NAME ARGUMENT...``, from the repository's root.

Without a name, it lists them.  The docstring of ``bench/NAME.py`` describes the arguments.
"""

import os
import sys
from pathlib import Path
from typing import Final

SCRIPTS: Final = {
    "Speed": {
        "against": "compare the speed of this revision with another",
        "scaling": "measure how time and memory grow with jobs and obligations",
        "figures": "print the CPU times in docs/figures.md",
        "exploration": "measure how soon the exploration of a model finds bugs",
        "large_models": "explore large public models, side by side with TLC",
        "throughput": "count the states that TLC and we find in a minute of industrial models",
        "against_mypyvy": "check the invariants of mypyvy's protocols with both tools",
        "interfaces": "time each command on the command line, in the API, MCP and the editor",
        "calibration": "compare the units of the budget with CPU time",
        "passes": "count what each pass of the portfolio proves, for docs/budgets.md",
    },
    "Success rates": {
        "run": "run verify inductive, infer or check on its list of inputs",
        "apalache_tests": "compare check --symbolic with the outcomes of Apalache's own tests",
        "corpus": "check every module with proofs below a folder",
        "find_again": "delete each proof below a folder, and search for it again",
        "gate_drill": "delete guards and make harmless edits, and see what the gate says",
        "deletions": "delete each conjunct of an invariant, and ask for a counterexample",
        "drill_missing": "delete citations at random, and see whether they are named again",
        "infer_mutants": "refute the research protocols without one of their guards",
        "ablate": "sum up what each tactic and stage has contributed to a trace",
        "ablate_tactics": "find an input that needs each tactic of verify inductive",
        "portable": "generate proofs, and count what SANY and tlapm accept",
        "repair_drill": "edit specifications at random, and repair their proofs",
    },
    "Searches for faults": {
        "against_tlc": "compare the verdicts and state counts of models with TLC's",
        "against_pcal": "compare translations of PlusCal with pcal.trans, and list the stale ones",
        "public_models": "run public models as their projects do, with TLC and with verify check",
        "random_inductive": "compare verify inductive and --symbolic with listed states",
        "random_models": "write small random TLC models for against_tlc",
        "compare_values": "compare the values of random expressions with TLC's",
        "random_projects": "compare how TLC and we read random projects of several files",
        "long_tests": "run tests with all their cases, more random examples, or full budgets",
        "proof_drill": "look for false steps that are proved, in random proofs",
        "drills": "kill or throttle runs, and compare their results",
        "editor_drill": "send hours of typing to the language server",
        "vscode_drill": "use the language server in a real VS Code",
    },
}


def main(arguments: list[str]) -> None:
    if not arguments or arguments[0] in ("-h", "--help"):
        print("usage: python -m bench NAME ARGUMENT...")
        for title, scripts in SCRIPTS.items():
            print(f"\n{title}:")
            for name, purpose in scripts.items():
                print(f"  {name:18}{purpose}")
        return
    name, *rest = arguments
    if not any(name in scripts for scripts in SCRIPTS.values()):
        print(f"there is no measurement {name!r}; python -m bench lists them", file=sys.stderr)
        sys.exit(2)
    # The script replaces this process, so it finds its neighbours, and its workers can import it again.
    os.execv(sys.executable, [sys.executable, str(Path(__file__).with_name(f"{name}.py")), *rest])


if __name__ == "__main__":
    main(sys.argv[1:])
