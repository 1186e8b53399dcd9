#!/usr/bin/env bash
# Z3 does not know SMT-LIB's divisibility by a constant, and answers without that assertion.
#
# ((_ divisible 3) x) belongs to the theory Ints of SMT-LIB 2.6, and cvc5 knows it.  Z3 prints "unknown constant divisible (Int)" and goes on: what is
# then unsatisfiable is "sat", since the assertion is missing.  A caller that reads only the last line takes it for an answer.
# Seen with z3-solver 5.4.0.0 and cvc5 1.5.0, in January 2027.  Source: https://smt-lib.org/theories-Ints.shtml
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check cvc5==1.5.0 z3-solver==5.4.0.0
cat >"$tmp/four.smt2" <<'EOF'
(set-logic QF_LIA)
(declare-const x Int)
(assert (= x 4))
(assert ((_ divisible 3) x))
(check-sat)
EOF
said=$("$tmp/venv/bin/z3" "$tmp/four.smt2" || true)
printf 'Z3:\n%s\n' "$said"
grep -q 'unknown constant divisible' <<<"$said" && [ "$(tail -n 1 <<<"$said")" = sat ] || { echo "this has changed"; exit 1; }
"$tmp/venv/bin/python" - "$tmp/four.smt2" <<'EOF'
import sys
from pathlib import Path

import cvc5

solver = cvc5.Solver(cvc5.TermManager())
parser = cvc5.InputParser(solver)
parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, Path(sys.argv[1]).read_text(), "text")
said = ""
while not (command := parser.nextCommand()).isNull():
    said += str(command.invoke(solver, parser.getSymbolManager()))
print("cvc5:", said.strip())
assert said.strip() == "unsat", "this has changed"
EOF
