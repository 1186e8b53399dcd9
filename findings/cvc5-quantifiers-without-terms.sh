#!/usr/bin/env bash
# cvc5 does not see that "f holds of all x" and "f holds of no x" contradict each other.
#
# Every sort of SMT-LIB has an element, so that the two assertions are unsatisfiable, and one instance at any term shows it.
# By default cvc5 instantiates only with terms that match a pattern: there is none, not even for Int, and a constant that is declared and used
# elsewhere changes nothing.  The answer is "unknown (INCOMPLETE)" at once; with enum-inst it is unsat.  Z3 says unsat.
# Seen with cvc5 1.5.0 and z3-solver 5.4.0.0, in January 2027.  Source: the options in cvc5's documentation (enum-inst).
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check cvc5==1.5.0 z3-solver==5.4.0.0
"$tmp/venv/bin/python" - <<'EOF'
import cvc5
import z3

BODY = "(assert (forall ((x S)) (f x))) (assert (forall ((x S)) (not (f x))))"
TEXTS = {
    "an uninterpreted sort": "(declare-sort S 0) (declare-fun f (S) Bool)" + BODY,
    "with a constant in use": "(declare-sort S 0) (declare-const c S) (declare-fun g (S) Bool) (assert (g c)) (declare-fun f (S) Bool)" + BODY,
    "Int": "(define-sort S () Int) (declare-fun f (S) Bool)" + BODY,
}


def ask(text: str, **options: str) -> str:
    solver = cvc5.Solver(cvc5.TermManager())
    for name, value in options.items():
        solver.setOption(name.replace("_", "-"), value)
    parser = cvc5.InputParser(solver)
    parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, "(set-logic ALL)" + text, "text")
    while not (command := parser.nextCommand()).isNull():
        command.invoke(solver, parser.getSymbolManager())
    return str(solver.checkSat())


for name, text in TEXTS.items():
    solver = z3.Solver()
    solver.from_string(text)
    seen = (ask(text), ask(text, enum_inst="true"), str(solver.check()))
    print(f"{name}: cvc5 {seen[0]}; with enum-inst {seen[1]}; Z3 {seen[2]}")
    assert seen[0].startswith("unknown") and seen[1:] == ("unsat", "unsat"), "this has changed"
EOF
