"""A model has TLC's values or no verdict.  The answers are those of TLC of April 2026."""

import json
import sys
from collections import Counter
from pathlib import Path
from typing import Any

import pytest
from compare_values import compare

from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Bind, Binder, builtin
from tlaverify.language.semantics.load import library_modules, load_module
from tlaverify.models.evaluate.recursive_functions import recursive_constructor
from tlaverify.models.states.compile import operators
from tlaverify.models.states.overrides.table import OVERRIDES, override_of

pytestmark = pytest.mark.mostly_slow(7)

Folder = Any
PLAIN = "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE"


@pytest.mark.parametrize(
    ("source", "file", "code", "words"),
    [
        ("04*", "Halve.tla", 11, "the elements of 8"),
        ("04*", "Logs.tla", 11, "OnlySent not checked"),
        ("04*", "Mistakes.tla", 11, "22 unfinished"),
        ("05*", "Stock.tla", 10, "NothingLost violated after 1 step"),
        ("06*", "Journal_first.cfg", 10, "FirstWins violated"),
        ("06*", "Journal_last.cfg", 0, "2 passed"),
        ("06*", "Purse.tla", 10, "Counted true in all 1 state Rich violated"),
        ("07*/copy", "Till_enough.cfg", 10, "Enough violated"),
        ("07*/copy", "Till_exact.cfg", 0, "Exact true"),
        ("07*/order", "Rack.tla", 0, "FoldBag may depend on the order"),
        ("08*", "Sync.tla", 11, "TLCFP depends on the run of TLC"),
        ("09*", "Probe.cfg", 11, 'whether "none" = 0'),
        ("09*", "Probe_early.cfg", 11, 'whether "none" = 0'),
        ("11*", "Ferry.tla", 11, "NeverAcross true"),  # but only because at = 1 has no fair continuation
        ("12*", "Search.tla", 0, "all 41 states"),
        ("12*", "Rules.tla", 0, "all 20 states"),
        ("13*", "Steps.tla", 0, "all 101 states"),
        ("14*", "Echo.tla", 0, '<<"answer", 42>> = <<"leaving", 0>> 1 = <<"leaving", 1>> 0'),
        ("18*", "Lines.tla", 10, "Small violated"),
        ("18*", "Values.tla", 0, "5 passed"),
        ("18*", "Teams.tla", 0, "FewPairs true"),
    ],
)
def test_verdict(folder: Folder, source: str, file: str, code: int, words: str) -> None:
    folder.copy(f"values/{source}")
    assert folder.verify(f"check {file}") == code
    assert words in folder.output


def test_the_gate_sees_a_primed_recursive_operator(folder: Folder) -> None:
    folder.copy("values/05*")
    assert folder.gate() != 0
    assert "NothingLost" in folder.output


def test_fairness_of_a_listed_call_keeps_the_short_trace(folder: Folder) -> None:
    folder.copy("values/11*")
    folder.edit("Ferry.tla", "{0}", "{0, 1}")
    assert folder.verify("check Ferry.tla") == 10
    assert "violated after 1 step" in folder.output


@pytest.mark.parametrize(
    ("link", "end"),
    [
        ("IF n = {0} THEN n' = {0} + 1 ELSE n > {0} /\\ ", "FALSE"),
        ("n = {0} -> n' = {0} + 1 [] ", "OTHER -> FALSE"),
    ],
)
def test_a_long_chain_in_an_action(folder: Folder, link: str, end: str) -> None:
    chain = "CASE " * ("->" in link) + "\n  ".join(map(link.format, range(110))) + end
    folder.module("M", f"VARIABLE n\nInit == n = 0\nNext == {chain}\nInv == n < 110", PLAIN)
    limit = sys.getrecursionlimit()
    try:
        more_recursion()  # as the installed command does
        assert folder.verify("check M.tla") == 10
    finally:
        sys.setrecursionlimit(limit)
    assert "violated after 110 steps" in folder.output


def test_a_recursive_call_in_a_comparison_is_evaluated_once(folder: Folder) -> None:
    body = """VARIABLE n
RECURSIVE Kind(_)
Kind(k) == IF k = 0 THEN "b" ELSE IF Kind(k - 1) = "a" THEN "a" ELSE "b"
Init == n = 60
Next == UNCHANGED n
Inv == Kind(n) = "b" """
    folder.module("M", body, PLAIN)
    assert folder.verify("check M.tla") == 0


@pytest.mark.parametrize(
    "claim",
    [
        "(CHOOSE m \\in {[fa |-> n, fc |-> 0], [fa |-> 2, fb |-> 0]} : TRUE).fa = 2",
        "Cardinality({CASE n = 1 -> SUBSET {n} [] OTHER -> {}, {{}, {1}}}) = 1",
        "UNION Subsets(n) = {1}",
    ],
)
def test_a_value_that_random_expressions_found_wrong(folder: Folder, claim: str) -> None:
    subsets = "RECURSIVE Subsets(_)\nSubsets(k) == IF k = 0 THEN SUBSET {n} ELSE Subsets(k - 1)"
    order = "Fields == [fa |-> 0, fb |-> 0, fc |-> 0]"
    folder.module(
        "M", f"VARIABLE n\n{order}\n{subsets}\nInit == n = 1\nNext == n' = n\nInv == {claim}", PLAIN
    )
    assert folder.verify("check M.tla") == 0


def test_a_branch_that_is_not_taken_prints_nothing(folder: Folder) -> None:
    step = """n' = IF n = 0 THEN Print("taken", 0) ELSE Print("unreached", 1)"""
    folder.module("M", f"VARIABLE n\nInit == n = 0\nNext == {step}\nInv == n = 0", PLAIN)
    assert folder.verify("check M.tla") == 0
    assert "taken" in folder.output and "unreached" not in folder.output


def test_one_wide_step_stops_at_the_memory_limit(folder: Folder) -> None:
    folder.copy("values/16*")
    folder.edit("Wide.tla", "180", "1800")  # no machine has room for these steps
    assert folder.verify("check Wide.tla --memory 64") == 11
    assert "memory limit of 64 MiB" in folder.output


@pytest.mark.parametrize(
    ("init", "guard", "invariant", "wrong"),
    [
        ("n = 0", "n # 3", "n < 2", "True"),
        ("n = 0", "n < 3", "n # 2", "False"),
        ("n = 0", "n # 3 /\\ n < 1", "n # 7", "True"),
        ("n \\in 0..1 /\\ (n = 0 \\/ n < 2)", "FALSE", "n = 0", "False"),
    ],
    ids=["invariant", "missing step", "extra step", "missing initial state"],
)
def test_a_fault_in_generated_code_is_an_internal_error(
    folder: Folder, monkeypatch: pytest.MonkeyPatch, init: str, guard: str, invariant: str, wrong: str
) -> None:
    folder.module(
        "M", f"VARIABLE n\nInit == {init}\nNext == {guard} /\\ n' = n + 1\nInv == {invariant}", PLAIN
    )
    monkeypatch.setitem(operators.FORMULAS, "<", lambda *_: wrong)
    assert folder.verify("check M.tla") == 3
    assert "the evaluator and the exploration of M.cfg disagree" in folder.output


@pytest.mark.parametrize("name", sorted({*OVERRIDES, "ShiViz", "Option", "Variants"}))
def test_no_placeholder_of_the_library_can_be_evaluated(name: str) -> None:
    assert name in library_modules()
    module = load_module(name).main
    usable = {s: d for s, d in module.definitions.items() if override_of(s) is None}
    exported = [d.body for s, d in usable.items() if s.name in module.exports]
    for body in (*exported, *(usable[s].body for s in symbols_under(exported, usable) if s in usable)):
        for term in subterms(body):
            if isinstance(term, Bind) and term.binder is Binder.CHOOSE and not recursive_constructor(term):
                domain = term.bounds[0].domain
                assert domain is not None
                assert not {*subterms(domain)} & {*map(builtin, ("STRING", "Int", "Nat", "BOOLEAN"))}


@pytest.mark.slow
def test_random_expressions_have_the_values_that_tlc_gave(tmp_path: Path) -> None:
    recorded = Path(__file__).parents[3] / "data" / "expressions.jsonl"
    results = list(compare(tmp_path, [*map(json.loads, recorded.read_text(encoding="utf-8").splitlines())]))
    assert [text for outcome, text in results if outcome == "wrong"] == []
    counts = Counter(outcome for outcome, _ in results)
    # Refusing everything would not do.  The three values that the evaluator cannot derive were read by hand.
    ambiguous = sum(outcome == "refused" and "how the value was built" in text for outcome, text in results)
    assert ambiguous == 10  # texts of sets and records, which TLC prints in several ways
    assert counts["refused"] - ambiguous <= 8 and counts["unfounded"] <= 3, counts


def test_a_replacement_by_an_override_does_not_use_its_definition(folder: Folder) -> None:
    body = """EXTENDS Integers, FiniteSets, TLC
CONSTANT Small(_), Text(_)
VARIABLE n
Init == n = 1
Next == n' = n
Inv == Small({n}) /\\ Text(n) = "1"
"""
    folder.module("M", body, f"{PLAIN} CONSTANT Small <- IsFiniteSet Text <- ToString")
    assert folder.verify("check M.tla") == 0
    assert "TLC cannot" not in folder.output


def test_a_lambda_that_primes_the_parameter_of_a_recursion_is_refused(folder: Folder) -> None:
    body = """VARIABLE n
Use(F(_), a) == F(a)
RECURSIVE After(_, _)
After(k, v) == IF k = 0 THEN Use(LAMBDA w : w', v) ELSE After(k - 1, v)
Init == n = 0
Next == n' \\in 0..2 /\\ After(1, n) = n + 1
Inv == n < 2"""
    folder.module("M", body, PLAIN)
    assert folder.verify("check M.tla") == 11
    assert "may prime its parameter" in folder.output


def test_a_changed_copy_of_an_override_is_reported(folder: Folder) -> None:
    folder.module("FiniteSetsExt", "EXTENDS Integers\nQuantify(S, P(_)) == 7")
    claim = "Inv == Quantify({n}, LAMBDA e : TRUE) = 7"
    folder.module("M", f"EXTENDS FiniteSetsExt\nVARIABLE n\nInit == n = 1\nNext == n' = n\n{claim}", PLAIN)
    assert folder.verify("check M.tla") != 0
    assert "defines Quantify differently" in folder.output
