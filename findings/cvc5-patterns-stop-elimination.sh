#!/usr/bin/env bash
# cvc5 does not eliminate a quantifier over integers that has a pattern, not even if it is told to ignore patterns.
#
# "n is neither even nor odd" is unsatisfiable.  cvc5 shows it by quantifier elimination, at once.  With a pattern on the same formula, the answer
# is "unknown (INCOMPLETE)".  One would expect that user-pat=ignore gives the first answer again.  It does not: the pattern has to be removed
# from the text.
# Seen with cvc5 1.5.0, in January 2027.  Source: the options in cvc5's documentation (user-pat: "ignore user-provided patterns").
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check cvc5==1.5.0
"$tmp/venv/bin/python" - <<'EOF'
import cvc5

BODY = "(not (or (= n (* 2 k)) (= n (+ (* 2 k) 1))))"
PLAIN = f"(forall ((k Int)) {BODY})"
WITH_PATTERN = f"(forall ((k Int)) (! {BODY} :pattern ((* 2 k))))"


def ask(formula: str, **options: str) -> str:
    solver = cvc5.Solver(cvc5.TermManager())
    for name, value in options.items():
        solver.setOption(name.replace("_", "-"), value)
    parser = cvc5.InputParser(solver)
    text = f"(set-logic ALL) (declare-const n Int) (assert {formula})"
    parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, text, "text")
    while not (command := parser.nextCommand()).isNull():
        command.invoke(solver, parser.getSymbolManager())
    return str(solver.checkSat())


seen = ask(PLAIN), ask(WITH_PATTERN), ask(WITH_PATTERN, user_pat="ignore")
print(f"without a pattern: {seen[0]}; with one: {seen[1]}; with one that is ignored: {seen[2]}")
assert seen[0] == "unsat" and all(s.startswith("unknown") for s in seen[1:]), "this has changed"
EOF
