"""Invariants, action properties, deadlocks, errors, constraints and reductions in one exploration."""

from collections.abc import Callable

import pytest

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.modelcheck.results import Status
from tlaverify.report.answers.table import summary
from tlaverify.search.answers.answer import CheckAnswer

pytestmark = pytest.mark.mostly_slow(2)

Explore = Callable[..., dict[str, CheckAnswer]]
UP = "VARIABLE x\nInit == x = 0\nNext == x < 3 /\\ x' = x + 1\nSpec == Init /\\ [][Next]_x\n"
ENDLESS = UP.replace("x < 3 /\\ ", "")


def rows(answers: dict[str, CheckAnswer]) -> dict[str, str]:
    return {name: summary(answer) for name, answer in answers.items()}


def test_every_check_gets_its_own_shortest_trace(explore: Explore) -> None:
    body = UP + "Low == x < 2\nTyped == x \\in Nat\nSlow == [][x' < 3]_x\nStart == x = 1\nFirst == x = 0"
    assert rows(explore(body, "SPECIFICATION Spec INVARIANTS Low Typed PROPERTIES Slow Start First")) == {
        "Low": "violated after 2 steps",
        "Typed": "true in all 4 states; not proved",
        "Slow": "violated after 3 steps",
        "Start": "violated in an initial state",
        "First": "initial states only: true in all 4 states; not proved",
        "no deadlock": "violated after 3 steps",
    }


@pytest.mark.parametrize("name", ["Next", "Below"])
def test_the_error_for_an_invariant_points_at_its_name(explore: Explore, name: str) -> None:
    with pytest.raises(DiagnosticError) as error:
        explore(UP + "Below(n) == x < n", f"SPECIFICATION Spec\nINVARIANT\n  {name}")
    place = error.value.diagnostics[0].annotations[0].place
    assert (place.line, place.column) == (3, 3)


def test_the_bound_variables_of_a_violation(explore: Explore) -> None:
    body = UP + "Fits(n) == n > 1 => ~\\E k \\in 0..n : x + k = 5\nAll == TRUE /\\ \\A n \\in 0..3 : Fits(n)"
    violation = explore(body, "SPECIFICATION Spec INVARIANT All")["All"].violation
    assert violation is not None and violation.bindings == (("n", 3), ("k", 3))


@pytest.mark.parametrize(
    ("mapping", "status"), [("x \\div 2", Status.TRUE_IN_ALL), ("2 * x", Status.VIOLATED)]
)
def test_refinement_with_fairness(explore: Explore, mapping: str, status: Status) -> None:
    body = UP + (
        "Fair == Spec /\\ WF_x(Next)\n---- MODULE A ----\nVARIABLE y\nStep == y < 1 /\\ y' = y + 1\n"
        f"Goal == y = 0 /\\ [][Step]_y /\\ WF_y(Step)\n====\n"
        f"I == INSTANCE A WITH y <- {mapping}\nRefines == I!Goal"
    )
    assert explore(body, "SPECIFICATION Fair PROPERTY Refines")["Refines"].status is status
    assert explore(body, "SPECIFICATION Spec PROPERTY Refines")["Refines"].status is Status.VIOLATED


def test_a_constraint_causes_no_deadlock_and_hides_no_violation(explore: Explore) -> None:
    body = ENDLESS + "Few == x < 3\nUpTo == x <= 3\nLow == x < 3\nMoves == ENABLED Next"
    assert rows(explore(body, "SPECIFICATION Spec CONSTRAINT Few INVARIANTS UpTo Low Moves")) == {
        "UpTo": "true in all 3 states within Few; not proved",
        "Low": "violated after 3 steps",
        "Moves": "true in all 3 states within Few; not proved",
        "no deadlock": "true in all 3 states within Few",
    }


@pytest.mark.parametrize(
    ("guard", "check"),
    [
        ('Assert(x < 2, "big")', "assertions"),
        ("<<1, 2>>[x + 1] > 0", "no undefined value"),
        ("[i \\in 0..1 |-> TRUE][x]", "no undefined value"),
        ("6 \\div (2 - x) > 0", "no undefined value"),
        ("Head(SubSeq(<<1, 2>>, x + 1, 2)) > 0", "no undefined value"),
        ("(CHOOSE n \\in 0..1 : n = x) = x", "no undefined value"),
        ("(CASE x < 2 -> TRUE)", "no undefined value"),
    ],
)
def test_an_error_in_a_reachable_state(explore: Explore, guard: str, check: str) -> None:
    answers = explore(UP.replace("x < 3", guard), "SPECIFICATION Spec")
    assert summary(answers[check]) == "violated after 2 steps"
    assert answers["no deadlock"].status is Status.TRUE_SO_FAR, (
        "the state with the error has unknown successors"
    )


def test_a_limit_of_this_program_is_no_violation(explore: Explore) -> None:
    answers = explore(UP.replace("x < 3", 'TLCGet("revision").count < 9'), "SPECIFICATION Spec")
    assert list(answers) == ["no deadlock"] and not answers["no deadlock"].holds
    assert 'TLCGet("revision") depends on the run of TLC' in summary(answers["no deadlock"])


def test_possible(explore: Explore) -> None:
    body = UP + "Top == x = 3\nJump == x' = x + 2\nStep == x' = 2"
    assert rows(explore(body, "SPECIFICATION Spec _POSSIBLE Top Jump Step CHECK_DEADLOCK FALSE")) == {
        "Top": "witnessed in the model",
        "Jump": "violated: no witness in all 4 states",
        "Step": "witnessed in the model",
    }


def test_random_walks_go_beyond_the_limit(explore: Explore) -> None:
    body = "VARIABLE s\nSpec == s = <<>> /\\ [][\\E b \\in 0..1 : s' = Append(s, b)]_s\nShort == Len(s) < 40"
    answers = explore(body, "SPECIFICATION Spec INVARIANT Short")
    assert summary(answers["Short"]) == "violated after 40 steps (possibly not the shortest trace)"
    violation = answers["Short"].violation
    assert violation is not None
    assert [
        len(value) for state in violation.trace.states for value in state.values() if isinstance(value, tuple)
    ] == [*range(41)]
    assert answers["no deadlock"].status is Status.TRUE_SO_FAR and not answers["no deadlock"].holds


SETS = """CONSTANT P
VARIABLES on, steps
Init == on = {} /\\ steps = <<>>
Next == \\E p \\in P \\ on : on' = on \\cup {p} /\\ steps' = Append(steps, p)
Spec == Init /\\ [][Next]_<<on, steps>> /\\ WF_on(Next)
Sym == Permutations(P)
Seen == on
Typed == on \\subseteq P
Two == Cardinality(on) < 3
Full == <>(on = P)
"""


@pytest.mark.parametrize(
    ("more", "states"),
    [
        ("", 16),
        ("SYMMETRY Sym", 4),
        ("VIEW Seen", 8),
        ("SYMMETRY Sym VIEW Seen", 4),
        ("SYMMETRY Sym PROPERTY Full", 16),
    ],
)
def test_symmetry_and_view(explore: Explore, more: str, states: int) -> None:
    answers = explore(SETS, f"SPECIFICATION Spec CONSTANT P = {{a, b, c}} INVARIANTS Typed Two {more}")
    assert answers["Typed"].finding.coverage.states == states
    violation = answers["Two"].violation
    assert violation is not None and len({a.arguments for a in violation.trace.actions}) == 3


def test_an_action_is_not_cached_across_a_variable_that_it_may_keep(explore: Explore) -> None:
    body = """VARIABLES x, y
Next == /\\ x' = (x + 1) % 3
        /\\ IF x = 0 THEN y' = 0 ELSE UNCHANGED y
Spec == x = 1 /\\ y \\in 1..4 /\\ [][Next]_<<x, y>>"""
    assert rows(explore(body, "SPECIFICATION Spec")) == {"no deadlock": "true in all 15 states"}


def test_a_replaced_group_of_actions(explore: Explore) -> None:
    body = UP.replace("Next ==", "Up ==").replace(
        "Spec ==", "Any1 == Up \\/ Up\nNext == Any1 \\/ Up\nSpec =="
    )
    body += "Down == x = 3 /\\ x' = -1\nSigned == x >= 0"
    answer = explore(body, "SPECIFICATION Spec CONSTANT Any1 <- Down INVARIANT Signed")["Signed"]
    assert summary(answer) == "violated after 4 steps, if Any1 has the configuration's definition"


def test_a_violation_that_does_not_depend_on_a_replacement(explore: Explore) -> None:
    body = (
        UP.replace("x < 3 /\\ x' = x + 1", "x' \\in Nat")
        + "Few == 0..3\nLow == x < 2\nAll == <>[](x \\in Nat)"
    )
    answers = explore(body, "SPECIFICATION Spec CONSTANT Nat <- Few INVARIANT Low PROPERTY All")
    assert summary(answers["Low"]) == "violated after 1 step"
    assert summary(answers["All"]) == "true in all 4 states; the model replaces Nat; not proved"


def test_a_conjunct_that_restricts_behaviours_causes_no_false_alarm(explore: Explore) -> None:
    body = UP + "Low == x < 2\nTame == Spec /\\ []Low"
    answer = explore(body, "SPECIFICATION Tame INVARIANT Low")["Low"]
    assert summary(answer) == "not checked: violated if the behaviour satisfies []Low"


def test_a_false_assumption_and_an_empty_init(explore: Explore) -> None:
    answers = explore("CONSTANT N\nASSUME Big == N > 2\n" + UP, "SPECIFICATION Spec CONSTANT N = 2")
    assert summary(answers["ASSUME"]).startswith("violated: ASSUME Big is false for N = 2")
    answers = explore(UP.replace("x = 0", "x \\in {}"), "SPECIFICATION Spec")
    assert not answers["an initial state"].holds and not answers["no deadlock"].holds


@pytest.mark.parametrize(
    "formula",
    [
        'Len("ab" \\o "c") = 3 /\\ SubSeq("abc", 2, 3) = "bc"',
        "AreConnectedIn(1, 3, G) /\\ ~AreConnectedIn(3, 1, G) /\\ ~IsStronglyConnected(G)",
        "SimplePath(G) = {<<1>>, <<2>>, <<3>>, <<1, 2>>, <<2, 3>>, <<1, 2, 3>>}",
        "U!ConnectedComponents([node |-> 1..3, edge |-> {{1, 2}}]) = {{1, 2}, {3}}",
        "FoldSet(LAMBDA e, s : Append(s, e), <<>>, 1..3) = <<1, 2, 3>>",
        "FoldSeq(LAMBDA e, s : Append(s, e), <<>>, <<5, 4>>) = <<5, 4>>",
        "FoldBag(+, 10, 2 :> 3) = 16",
        "SelectInSubSeq(<<7, 8, 7, 7>>, 2, 4, LAMBDA e : e = 7) = 3",
        "SelectLastInSubSeq(<<7, 8, 7, 8>>, 2, 4, LAMBDA e : e = 7) = 3",
        "1 ++ 2 = 3 /\\ N = -1",
    ],
)
def test_operators_have_the_values_that_tlc_gives_them(explore: Explore, formula: str) -> None:
    body = (
        "EXTENDS Integers, Graphs, SequencesExt, BagsExt\n"
        "CONSTANTS N, _ ++ _\nU == INSTANCE UndirectedGraphs\n"
        f"G == [node |-> 1..3, edge |-> {{<<1, 2>>, <<2, 3>>}}]\n"
        f"Plus(a, b) == a + b\n{UP}Ok == {formula}"
    )
    answer = explore(body, "SPECIFICATION Spec CONSTANTS N = -1 ++ <- Plus INVARIANT Ok")["Ok"]
    assert answer.status is Status.TRUE_IN_ALL, summary(answer)


def test_the_composition_of_actions(explore: Explore) -> None:
    body = UP + "Twice == Init /\\ [][Next \\cdot Next]_x\nByTwo == [][Next \\cdot Next]_x\nEven == x % 2 = 0"
    answers = explore(body, "SPECIFICATION Twice INVARIANT Even PROPERTY ByTwo CHECK_DEADLOCK FALSE")
    assert set(rows(answers).values()) == {"true in all 2 states; not proved"}
    assert explore(body, "SPECIFICATION Spec PROPERTY ByTwo")["ByTwo"].status is Status.VIOLATED


@pytest.mark.parametrize(
    "step",
    [
        "LET a == x IN a' = x + 1",
        "LET a == x  b == a IN b' = x + 1",
        "LET a == x IN ~UNCHANGED a",
        "LET a == x IN Grows(a)",
        "LET a == x  Up(v) == v' > v IN Up(a)",
    ],
)
def test_a_let_definition_under_a_prime(explore: Explore, step: str) -> None:
    body = f"Grows(v) == v' > v\n{UP}Rises == [][{step}]_x\nSame == Init /\\ [][Next /\\ {step}]_x"
    answers = explore(body, "SPECIFICATION Same PROPERTY Rises CHECK_DEADLOCK FALSE")
    assert rows(answers) == {"Rises": "true in all 4 states; not proved"}


def test_the_level_of_a_state(explore: Explore) -> None:
    body = (
        ENDLESS
        + 'Few == TLCGet("level") <= 3\nCounts == TLCGet("level") = x + 1\nEarly == TLCGet("level") < 3'
    )
    answers = rows(explore(body, "SPECIFICATION Spec CONSTRAINT Few INVARIANTS Counts Early"))
    assert answers["Counts"] == "true in all 3 states within Few; not proved"
    assert answers["Early"] == "violated after 2 steps"


def test_membership_in_a_union_of_listed_infinite_sets(explore: Explore) -> None:
    body = r"""VARIABLE x
Init == x = [a |-> <<0>>]
Next == x' = [a |-> <<-1>>]
Wide == x \in [a : UNION {[{1} -> Int]}]
Narrow == x \in [a : UNION {[{1} -> Nat]}]"""
    answers = explore(body, "INIT Init NEXT Next INVARIANTS Wide Narrow")
    assert (answers["Wide"].status, answers["Narrow"].status) == (Status.TRUE_IN_ALL, Status.VIOLATED)


def test_membership_in_a_union_with_a_set_of_numbers(explore: Explore) -> None:
    body = r"""VARIABLE x
Init == x = 1
Next == x' = IF x > -2 THEN x - 1 ELSE x
Wide == x \in UNION {Nat, {-1}, {-2}}
Narrow == x \in UNION {Nat, {-1}}"""
    answers = explore(body, "INIT Init NEXT Next INVARIANTS Wide Narrow")
    assert (answers["Wide"].status, answers["Narrow"].status) == (Status.TRUE_IN_ALL, Status.VIOLATED)
