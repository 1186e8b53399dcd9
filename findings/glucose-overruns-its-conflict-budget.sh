#!/usr/bin/env bash
# In PySAT, Glucose goes on after its budget of conflicts is spent.  MiniSat stops there.
#
# conf_budget(n) limits the conflicts of the next solve_limited.  MiniSat tests the budget before each decision.  Glucose tests it only between
# two restarts, and it restarts only when its recent clauses are poor.  So with a budget of 100, a call takes up to 361 conflicts here.
# Seen with python-sat 1.9.dev29 (Glucose 4.1), in January 2027.  Source: https://pysathq.github.io/docs/html/api/solvers.html, on conf_budget
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check python-sat==1.9.dev29
"$tmp/venv/bin/python" - <<'EOF'
from pysat.examples.genhard import PHP
from pysat.solvers import Solver


def count_conflicts(name: str) -> int:
    with Solver(name=name, bootstrap_with=PHP(7).clauses) as solver:
        solver.conf_budget(100)
        assert solver.solve_limited() is None
        return solver.accum_stats()["conflicts"]


seen = {name: count_conflicts(name) for name in ("minisat22", "glucose4")}
print(seen)
assert seen["minisat22"] < 110 and seen["glucose4"] > 300, "this has changed"
EOF
