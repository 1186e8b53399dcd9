"""Prove modules and print what went into encoding and into solvers: ``python inside.py FILE...``.

It is run with the Python of the build that is measured, and uses only what has been there for long.
"""

import json
import os
import sys
from pathlib import Path

from processes import children_cpu

from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run


def main(files: list[str]) -> None:
    encoding = solvers = 0.0
    obligations = proved = 0
    for file in map(Path, files):
        program = load_module(file, [file.parent])
        made = [o for group in obligations_of(program.main, program) for o in group.obligations]
        before = children_cpu()
        results = run(made, Options(jobs=os.cpu_count())).results
        encoded = sum(r.encode_seconds for r in results)
        encoding += encoded
        # Solvers' time is told in wall time: more than their CPU time where they had to share the processors.
        solvers += min(sum(r.solver_seconds for r in results), max(0.0, children_cpu() - before - encoded))
        obligations += len(results)
        proved += sum(r.proved for r in results)
    print(
        json.dumps(
            {"encoding_ms": 1000 * encoding / max(1, obligations), "solvers_s": solvers, "proved": proved}
        )
    )


if __name__ == "__main__":
    sys.setrecursionlimit(50_000)
    main(sys.argv[1:])
