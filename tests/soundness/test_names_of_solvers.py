"""Names that solvers know, as names of a module: there they mean nothing but what is said of them.

One obligation has all such names, each with a fact that does not fit what a solver's own function gives.
FALSE must not follow, and no solver may refuse it; what the facts say must follow.
"""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import pytest
from names_of_solvers import names_known_to

from tlaverify.encodings.encode import encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Answer, Outcome
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Engine, Request
from tlaverify.solvers.schedule.tools import make_engine

SOLVERS = ("z3", "cvc5")


@dataclass(frozen=True)
class Use:
    """How a name is declared, the fact for it and what follows; @ is the name, $ a number of its own."""

    declared: str
    fact: str
    follows: str


USES = {
    "integer": Use("VARIABLE @", r"@ \in Int /\ @ = -$", "@ + $ = 0"),
    "truth value": Use("VARIABLE @", r"@ \in BOOLEAN /\ (@ <=> $ > 50)", "(@ <=> $ < 51) <=> FALSE"),
    "function of integers": Use(
        "VARIABLE @", r"@ \in [Int -> Int] /\ @[1] = $ + 9 /\ @[2] = -$", "@[1] + @[2] = 9"
    ),
    "function of truth values": Use(
        "VARIABLE @", r"@ \in [BOOLEAN -> BOOLEAN] /\ ~@[TRUE] /\ ~@[FALSE]", "@[TRUE] = @[FALSE]"
    ),
    "function of values": Use("CONSTANT @", r"@ \in [S -> S] /\ @[a] = b", "@[a] # a"),
    "function of two": Use("CONSTANT @", r"@ \in [Int -> [Int -> Int]] /\ @[1][2] = -$", "@[1][2] + $ = 0"),
    "set": Use("VARIABLE @", r"@ \in SUBSET Int /\ $ \in @ /\ -$ \notin @", "@ # {}"),
    "record": Use("CONSTANT @", r"@ \in [at : Int, ends : Int] /\ @.at = $", "@.at + 1 = $ + 1"),
    "sequence": Use("VARIABLE @", r"@ \in Seq(Int) /\ Len(@) = $", "Len(Append(@, 0)) = $ + 1"),
    "operator": Use(
        "CONSTANT @(_)", r"@(1) = -$ /\ @(TRUE) = $ /\ @(a) = b", r"@(1) + @(TRUE) = 0 /\ @(a) # a"
    ),
    "operator on two": Use(
        "CONSTANT @(_, _)", r"@(1, 2) = -$ /\ @(TRUE, TRUE) = $ /\ @(a, b) = $", "@(1, 2) + @(a, b) = 0"
    ),
    "field": Use("", "r.@ = $", "r.@ + 1 = $ + 1"),
    "string": Use("", 'f["@"] = $', 'f["@"] + 1 = $ + 1'),
}  # fmt: skip


def known() -> list[str]:
    return sorted({n for solver in SOLVERS for n in names_known_to(solver)})


def obligations(use: Use, folder: Path) -> tuple[Obligation, Obligation]:
    """That FALSE follows from the facts of all names, and that what should follow does."""
    whole = re.compile(r"[a-zA-Z_0-9]*[a-zA-Z][a-zA-Z_0-9]*")
    names = [n for n in known() if use is USES["string"] or whole.fullmatch(n)]

    def of_all(text: str) -> str:
        said = (text.replace("@", n).replace("$", str(i)) for i, n in enumerate(names, 1))
        return "\n".join(f"  /\\ {s}" for s in said)

    declared = "\n".join(use.declared.replace("@", n) for n in names if use.declared)
    (folder / "M.tla").write_text(
        "---- MODULE M ----\nEXTENDS Integers, Sequences\nCONSTANTS S, a, b, r, f\n"
        + declared
        + f"\nFacts ==\n{of_all(use.fact)}\n  /\\ a \\in S /\\ b \\in S /\\ a # b\n"
        + "THEOREM Wrong == Facts => FALSE BY DEF Facts\n"
        + f"THEOREM Right == Facts =>\n{of_all(use.follows)}\n  BY DEF Facts\n====\n",
        encoding="utf-8",
    )
    program = load_module(folder / "M.tla")
    wrong, right = (o for t in obligations_of(program.main, program) for o in t.obligations)
    return wrong, right


@pytest.mark.slow
def test_solvers_tell_what_they_know() -> None:
    assert {"log", "abs", "to_real", "seq.unit"} <= set(names_known_to("z3"))
    assert {"bvadd", "bag", "set.union", "fp.add"} <= set(names_known_to("cvc5"))


@pytest.mark.slow
@pytest.mark.parametrize("use", USES)
def test_they_mean_what_the_module_says(use: str, tmp_path: Path) -> None:
    wrong, right = obligations(USES[use], tmp_path)
    for encoding in "typed-def", "untyped":
        for query in encode(wrong, encoding):
            for solver in SOLVERS:
                said = ask(solver, query.text, 0.1)
                assert said.answer in (Answer.SAT, Answer.UNKNOWN), said
        for query in encode(right, encoding):
            said = ask("z3", query.text, 5)
            assert said.answer is Answer.UNSAT, said


def ask(solver: str, text: str, budget: float) -> Outcome:
    driver = load_driver(solver)
    return engine(solver).ask(Request(text, budget=driver.units(budget)))


@cache
def engine(solver: str) -> Engine:
    return make_engine(load_driver(solver))
