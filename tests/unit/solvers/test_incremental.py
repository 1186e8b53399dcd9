"""The incremental solver: assertions, push and pop, and Ctrl-C."""

from __future__ import annotations

import subprocess
import sys

import pytest

from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver
from tlaverify.solvers.z3_library import Refused

BUDGET = 100_000
OPTIONS = {"smt.auto_config": False, "smt.mbqi": False}


def test_assertions_stay_and_pushed_ones_are_removed() -> None:
    dialogue = IncrementalSolver(BUDGET, options=OPTIONS)
    dialogue.add("(declare-const x Int)(declare-const p Bool)(assert (=> p (< x 3)))")
    assert dialogue.ask() is Answer.SAT
    dialogue.push()
    dialogue.add("(assert (< 5 x))")
    assert dialogue.ask(["p"]) is Answer.UNSAT
    assert dialogue.ask(["(not p)"]) is Answer.SAT
    dialogue.pop()
    assert dialogue.ask(["p"]) is Answer.SAT
    assert dialogue.true_among(["p"]) == {"p"}
    dialogue.add("(assert (= x (- 7)))")
    assert dialogue.ask() is Answer.SAT
    assert dialogue.values(["x", "(< x 3)"]) == [["-", "7"], "true"]


def test_text_that_is_not_accepted_is_reported() -> None:
    dialogue = IncrementalSolver(BUDGET)
    with pytest.raises(Refused):
        dialogue.add("(declare-const x Int)(assert (< y 3))")
    assert dialogue.ask() is Answer.SAT


def test_contexts_know_nothing_of_one_another() -> None:
    one, other = IncrementalSolver(BUDGET), IncrementalSolver(BUDGET, "QF_FD")
    one.add("(declare-const x Int)(assert (< x x))")
    other.add("(declare-const x Bool)(assert x)")
    assert (one.ask(), other.ask()) == (Answer.UNSAT, Answer.SAT)


INTERRUPTED = """
import os, signal, threading
from tlaverify.solvers.incremental import IncrementalSolver

pigeons = range(11)
holes = [[f"p{i}_{j}" for j in range(10)] for i in pigeons]
text = [f"(declare-const {name} Bool)" for row in holes for name in row]
text += [f"(assert (or {' '.join(row)}))" for row in holes]
pairs = [(one, other) for i, one in enumerate(holes) for other in holes[:i]]
text += [f"(assert (not (and {p} {q})))" for one, other in pairs for p, q in zip(one, other)]
dialogue = IncrementalSolver(2_000_000_000, "QF_FD")
dialogue.add("\\n".join(text))
threading.Timer(0.1, os.kill, (os.getpid(), signal.SIGINT)).start()
try:
    print(dialogue.ask(), flush=True)
except KeyboardInterrupt:
    print("KeyboardInterrupt", flush=True)
os._exit(0)
"""


def test_ctrl_c_is_reported_although_z3_catches_it() -> None:
    ran = subprocess.run([sys.executable, "-c", INTERRUPTED], capture_output=True, text=True, check=True)
    assert ran.stdout == "KeyboardInterrupt\n"
