"""A proof ends the exploration early only if no further state can have an evaluation error (ADR 113)."""

from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tlaverify.check.ledger.coverage import ConfiguredModel
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.kernel.term import ref
from tlaverify.search.answers.errors import excludes_errors
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

pytestmark = pytest.mark.mostly_slow(6)

# Every state of the types is initial, so the exploration meets each error that they allow.
MODULE = r"""---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT None
VARIABLES n, m, f, s, out
Types == n \in 0..2 /\ m \in {None, 1} /\ f \in [1..2 -> 0..1] /\ s \subseteq 1..2 /\ out \in {0}
Init == n \in 0..2 /\ m \in {None, 1} /\ f \in [1..2 -> 0..1] /\ s \in SUBSET (1..2) /\ out = 0
RECURSIVE Down(_)
Down(i) == IF f[i] = 0 /\ FALSE THEN Down(i - 1) ELSE 0
Next == (STEP) /\ UNCHANGED <<n, m, f, s>>
====
"""
TWINS = [
    (r"n > 0 /\ out' = f[n]", "out' = f[n]"),
    (r"n > 0 /\ f[n] = 1 /\ out' = 0", r"f[n] = 1 /\ n > 0 /\ out' = 0"),
    (r"n > 0 /\ out' = f[n]", r"out' = f[n] /\ n > 0"),
    (r"out' = (n = 0 \/ f[n] = 1)", r"out' = (f[n] = 1 \/ n = 0)"),
    (r"(n > 0 => f[n] = 1) /\ out' = 0", r"(n = 0 \/ f[n] = 1) /\ out' = 0"),
    ("out' = IF m = None THEN 0 ELSE m + 1", "out' = m + 1"),
    (r"s # {} /\ out' = CHOOSE i \in s : TRUE", r"out' = CHOOSE i \in s : TRUE"),
    ("CASE n = 0 -> out' = 1 [] n > 0 -> out' = 2", "CASE n = 0 -> out' = 1 [] n > 1 -> out' = 2"),
    ("IF n < 3 THEN out' = 0 ELSE TRUE", "IF n < 2 THEN out' = 0 ELSE TRUE"),
    (r"\E i \in s : out' = f[i]", r"\E i \in s : out' = f[i + 1]"),
    (r"out' \in s /\ f[out'] = 0", r"out' \in 0..n /\ f[out'] = 0"),
    (r"out' \in s", r"out' \in (IF n = 2 THEN n ELSE s)"),
    (r"out' = 4 \div (n + 1)", r"out' = 4 \div n"),
    ("out' = <<0, f[1]>>[1]", "out' = <<0, f[n]>>[1]"),
    ("out' = [f EXCEPT ![1] = n]", "out' = [f EXCEPT ![n] = n]"),
    ("out' = (n = None)", """out' = (n = "none")"""),
    (r"out' = s \cup {None}", r"""out' = s \cup {"none"}"""),
    ("out' = {1, None}", """out' = {1, "a"}"""),
    ("out' = ({1} = 1..2)", "out' = ({1} = Nat)"),
    ("out' = n * 1000000000", "out' = n * 2000000000"),
    ("LET unused == f[n] IN out' = 0", "out' = Down(n)"),
    (r"n < 3 /\ out' = 0", r"""Assert(n < 2, "late") /\ out' = 0"""),
]

Judge = Callable[[str], tuple[bool, bool]]


@pytest.fixture(scope="module")
def judge(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Judge]:
    """For an action: whether errors are excluded, and whether the whole exploration has nothing to report."""
    folder = tmp_path_factory.mktemp("errors")
    (folder / "M.cfg").write_text("INIT Init NEXT Next CONSTANT None = None CHECK_DEADLOCK FALSE")

    def compare(step: str) -> tuple[bool, bool]:
        (folder / "M.tla").write_text(MODULE.replace("STEP", step), encoding="utf-8")
        exploration = ConfiguredModel(Workspace(), folder / "M.cfg", ()).exploration
        model = exploration.checker.model
        types = next(ref(symbol) for symbol in model.instance.definitions if symbol.name == "Types")
        exploration.explore(5_000)
        is_clean = exploration.coverage.complete and not (exploration.problems() or exploration.warnings)
        return excludes_errors(exploration, [types], [], pool), is_clean

    with WorkerPool(Options(jobs=1)) as pool:
        yield compare


@pytest.mark.parametrize(("safe", "faulty"), TWINS)
def test_only_the_safe_twin_is_accepted(judge: Judge, safe: str, faulty: str) -> None:
    assert judge(safe) == (True, True)
    assert judge(faulty) == (False, False)


FORMS = {
    "#": ["n", "1", "m", "$[#]", "# + #", "# % #", "IF ? THEN # ELSE #", "Cardinality(&)", "Len($)",
          "Head($)", r"CHOOSE i \in & : i > #", "CASE ? -> # [] ? -> #", "[a |-> #, b |-> #].a"],
    "?": ["n = 0", "m = None", "TRUE", "# < #", "# = #", r"# \in &", r"? /\ ?", r"? \/ ?", "? => ?", "& = &",
          r"& \subseteq &", r"\A i \in & : $[i] = 0", r"\E i \in & : ?", r"$ \in [& -> &]", r"$ \in Seq(&)"],
    "&": ["s", "{}", "1..2", "{#, #}", "#..#", r"& \cup &", r"& \cap &", r"& \ &", "DOMAIN $", "UNION {&, &}",
          r"{i \in & : ?}", r"{$[i] : i \in &}", "IF ? THEN & ELSE &"],
    "$": ["f", "<<>>", "<<n>>", "Tail($)", "Append($, #)", r"$ \o $", "SubSeq($, #, #)", r"[i \in & |-> #]",
          "[$ EXCEPT ![#] = #]", "(# :> #) @@ $", "IF ? THEN $ ELSE $"],
}  # fmt: skip
"""Numbers, formulas, sets and functions.  The first three of each have no operands."""
STEPS = ["out' = #", "out' = ?", "out' = &", "out' = $", r"out' \in &", r"? /\ out' = #"]


def fill(form: str, depth: int, dice: Random) -> str:
    """Replace each sign by a random expression.  One in twelve has the wrong type."""
    form = (
        form.replace("i \\in", f"i{depth} \\in").replace("[i]", f"[i{depth}]").replace("i >", f"i{depth} >")
    )
    parts = []
    for sign in form:
        if sign in FORMS:
            forms = FORMS[sign if dice.randrange(12) < 11 else dice.choice([*FORMS])]
            sign = f"({fill(dice.choice(forms if depth else forms[:3]), depth - 1, dice)})"
        parts.append(sign)
    return "".join(parts)


@pytest.mark.slow
@settings(max_examples=200, deadline=None)
@given(st.sampled_from(STEPS), st.integers(1, 3), st.randoms(use_true_random=False))
def test_an_accepted_action_is_explored_without_errors(
    judge: Judge, form: str, depth: int, dice: Random
) -> None:
    step = fill(form, depth, dice)
    assert judge(step) != (True, False), step


GRID = r"""CONSTANT N
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == \/ x < N /\ x' = x + 1 /\ y' = y
        \/ y < N /\ y' = y + 1 /\ x' = x
        \/ x = N /\ y = N /\ LAST /\ UNCHANGED <<x, y>>
TypeOK == x \in 0..N /\ y \in 0..N"""


@pytest.mark.slow
@pytest.mark.parametrize(("last", "code"), [("<<0>>[1] = 0", 0), ("<<0>>[x] = 0", 10), ("FALSE", 10)])
def test_a_late_error_or_deadlock_is_still_found(folder, last: str, code: int) -> None:
    folder.module("Grid", GRID.replace("LAST", last), "INIT Init NEXT Next CONSTANT N = 400 INVARIANT TypeOK")
    assert folder.verify("infer Grid.tla") == code
    assert ("only the first" in folder.output) == (code == 0)


@pytest.mark.slow
def test_a_lemma_about_a_replaced_definition_excludes_nothing(folder) -> None:
    body = GRID.replace("LAST", "<<0>>[x] = 0").replace("0..N", "Nat") + "\nFew == 0..5\nInv == x + y >= 0"
    folder.module(
        "Grid", body, "INIT Init NEXT Next CONSTANT N = 400 Nat <- Few INVARIANT Inv CHECK_DEADLOCK FALSE"
    )
    assert folder.verify("infer Grid.tla") == 10
    assert "Inv is proved" in folder.output


CLOCK = r"""VARIABLES best, n
Init == best = BEST /\ n = 0
Next == GUARD /\ n' = n + 1 /\ UNCHANGED best
Spec == Init /\ [][Next]_<<best, n>> /\ WF_n(Next)
Inv == best \in Nat /\ n \in Nat /\ best >= BEST"""


@pytest.mark.slow
@pytest.mark.parametrize("best", ["1", "2147483647", "2 * (2^30 - 1) + 1"])
def test_an_unbounded_counter_hides_no_error(folder, best: str) -> None:
    body = CLOCK.replace("BEST", best).replace("GUARD", r"10 \div (IF n = 40000 THEN 0 ELSE 1) # 77")
    folder.module("Clock", body, "SPECIFICATION Spec INVARIANT Inv")
    assert folder.verify("infer Clock.tla") == 10


@pytest.mark.parametrize(("increment", "is_excluded"), [("n + 1", True), ("2 * n + 1", False)])
def test_only_a_slow_counter_is_excused(folder, increment: str, is_excluded: bool) -> None:
    body = CLOCK.replace("BEST", "1").replace("GUARD", "TRUE").replace("n + 1", increment)
    folder.module("Clock", body, "SPECIFICATION Spec")
    exploration = ConfiguredModel(Workspace(), Path("Clock.cfg"), ()).exploration
    (proved,) = (ref(s) for s in exploration.checker.model.instance.definitions if s.name == "Inv")
    with WorkerPool(Options(jobs=1)) as pool:
        assert excludes_errors(exploration, [proved], [], pool) == is_excluded
