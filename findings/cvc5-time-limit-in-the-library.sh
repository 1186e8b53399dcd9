#!/usr/bin/env bash
# cvc5's library takes the option tlimit and does not keep to it; and no other Python thread runs meanwhile.
#
# One would guess that "tlimit" (milliseconds) bounds a call of checkSat as it bounds the program of that name, or else that a watching thread could
# interrupt.  The library accepts the option and works on; only "tlimit-per" counts there.  The wheel keeps Python's global interpreter lock while it
# works, so that a thread that should tick every 10 ms stands still.  Z3's wheel lets it run.
# Seen with cvc5 1.5.0 and z3-solver 5.4.0.0, in January 2027.  Source: the options in cvc5's documentation (tlimit, tlimit-per).
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check cvc5==1.5.0 z3-solver==5.4.0.0
"$tmp/venv/bin/python" - <<'EOF'
import threading
import time
from collections.abc import Callable

import cvc5
import z3

HOLES = 12
PIGEONS = HOLES + 1
TEXT = "".join(f"(declare-const p{i}_{j} Bool)" for i in range(PIGEONS) for j in range(HOLES))
TEXT += "".join("(assert (or " + " ".join(f"p{i}_{j}" for j in range(HOLES)) + "))" for i in range(PIGEONS))
TEXT += "".join(
    f"(assert (not (and p{i}_{h} p{j}_{h})))" for h in range(HOLES) for i in range(PIGEONS) for j in range(i)
)


def with_cvc5(option: str) -> str:
    solver = cvc5.Solver(cvc5.TermManager())
    solver.setOption(option, "200")
    parser = cvc5.InputParser(solver)
    parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, "(set-logic ALL)" + TEXT, "text")
    while not (command := parser.nextCommand()).isNull():
        command.invoke(solver, parser.getSymbolManager())
    return str(solver.checkSat())


def with_z3() -> str:
    solver = z3.Solver()
    solver.set(timeout=1000)
    solver.from_string(TEXT)
    return str(solver.check())


def watched(run: Callable[[], str]) -> tuple[str, int]:
    ticks, done = [0], threading.Event()

    def tick() -> None:
        while not done.wait(0.01):
            ticks[0] += 1

    thread = threading.Thread(target=tick)
    thread.start()
    time.sleep(0.05)
    before = ticks[0]
    answer = run()
    after = ticks[0]
    done.set()
    thread.join()
    return answer, after - before


whole, ticks = watched(lambda: with_cvc5("tlimit"))
print(f"cvc5, tlimit of 0.2 s: {whole}; another thread ticked {ticks} times")
assert whole == "unsat" and ticks < 5, "this has changed"
cut = with_cvc5("tlimit-per")
print(f"cvc5, tlimit-per of 0.2 s: {cut}")
assert cut.startswith("unknown"), "this has changed"
answer, ticks = watched(with_z3)
print(f"Z3, timeout of 1 s: {answer}; another thread ticked {ticks} times")
assert ticks > 10, "this has changed"
EOF
