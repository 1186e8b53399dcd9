#!/usr/bin/env bash
# One (push) before the assertions makes Z3 fail on a formula that it otherwise refutes at once.
#
# After a push, (check-sat) goes to the incremental solver, which lacks the tactics for quantified arithmetic.
# (check-sat-using default) brings them back.  The formula denies that each integer is even or odd.
# Seen with z3-solver 5.5.0.0, in January 2027: "new: unsat, pushed: unknown, pushed with tactics: unsat".
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check z3-solver==5.5.0.0
"$tmp/venv/bin/python" - <<'EOF'
import z3

CLAIM = "(declare-const n Int) (assert (forall ((k Int)) (not (or (= n (* 2 k)) (= n (+ (* 2 k) 1))))))"


def ask(before, check):
    context = z3.Context()
    script = f"(set-option :rlimit 50000) (set-logic ALL) {before} {CLAIM} {check}"
    return z3.Z3_eval_smtlib2_string(context.ref(), script).strip()


seen = ask("", "(check-sat)"), ask("(push)", "(check-sat)"), ask("(push)", "(check-sat-using default)")
print("new: {}, pushed: {}, pushed with tactics: {}".format(*seen))
assert seen == ("unsat", "unknown", "unsat")
EOF
