"""The incremental solver: assertions, values, and Ctrl-C."""

import subprocess
import sys

import pytest

from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver
from tlaverify.solvers.z3_library import Refused

BUDGET = 100_000
OPTIONS = {"smt.auto_config": False, "smt.mbqi": False}


def test_assertions_stay_and_assumed_literals_do_not() -> None:
    dialogue = IncrementalSolver(BUDGET, OPTIONS)
    dialogue.add("(declare-const x Int)(declare-const p Bool)(declare-const q Bool)")
    dialogue.add("(assert (= p (< x 3)))(assert (= q (< 5 x)))")
    assert dialogue.ask(["p", "q"]) is Answer.UNSAT
    assert dialogue.ask(["(not p)"]) is Answer.SAT
    dialogue.add("(assert (= x (- 7)))")
    assert dialogue.ask() is Answer.SAT
    assert dialogue.read_values(["x", "p", "q"]) == {"x": -7, "p": 1, "q": 0}


def test_text_that_is_not_accepted_is_reported() -> None:
    dialogue = IncrementalSolver(BUDGET, OPTIONS)
    with pytest.raises(Refused):
        dialogue.add("(declare-const x Int)(assert (< y 3))")
    assert dialogue.ask() is Answer.SAT


def test_contexts_know_nothing_of_one_another() -> None:
    one, other = IncrementalSolver(BUDGET, OPTIONS), IncrementalSolver(BUDGET, OPTIONS)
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
dialogue = IncrementalSolver(2_000_000_000, {})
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
