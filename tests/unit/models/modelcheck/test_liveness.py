"""Liveness in a model: against an enumeration of all short lassos, and against TLC."""

from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
from hypothesis import Phase, assume, given, settings
from hypothesis import strategies as st

from tlaverify.explain.render.trace_text import trace_itf
from tlaverify.explain.render.trace_tlc import trace_module
from tlaverify.models.modelcheck.results import Status
from tlaverify.report.answers.table import summary
from tlaverify.search.answers.answer import CheckAnswer

Explore = Callable[..., dict[str, CheckAnswer]]
Formula = tuple[Any, ...]
Steps = frozenset[tuple[int, int]]

STATES = range(3)
STEPS = st.frozensets(st.sampled_from([(a, b) for a in STATES for b in STATES if a != b]), max_size=4)
FAIRNESS = st.tuples(st.sampled_from(["WF", "SF"]), st.sampled_from("AB"))
FORMULAS: st.SearchStrategy[Formula] = st.recursive(
    st.tuples(st.just("in"), st.frozensets(st.sampled_from(STATES), min_size=1, max_size=2)) | FAIRNESS,
    lambda inner: (
        st.tuples(st.sampled_from(["~", "[]", "<>"]), inner)
        | st.tuples(st.sampled_from(["/\\", "\\/", "~>", "=>"]), inner, inner)
    ),
    max_leaves=4,
)


def text(formula: Formula) -> str:
    op, *args = formula
    if op == "in":
        return f"(x \\in {set(args[0])})"
    if op in ("WF", "SF"):
        return f"{op}_x({args[0]})"
    return f"({op}{text(args[0])})" if len(args) == 1 else f"({text(args[0])} {op} {text(args[1])})"


def holds(formula: Formula, path: Sequence[int], loop: int, actions: dict[str, Steps], at: int = 0) -> bool:
    """The truth of a formula on ``path`` followed by ``path[loop:]`` for ever."""
    op, *args = formula
    later = range(min(at, loop), len(path))

    def part(n: int, position: int = at) -> bool:
        return holds(args[n], path, loop, actions, position)

    if op in ("WF", "SF"):
        cycle, steps = path[loop:], actions[args[0]]
        enabled = [any(a == state for a, _ in steps) for state in cycle]
        taken = not steps.isdisjoint(zip(cycle, [*cycle[1:], cycle[0]], strict=True))
        return taken or not (all(enabled) if op == "WF" else any(enabled))
    rules: dict[str, Callable[[], bool]] = {
        "in": lambda: path[at] in args[0],
        "~": lambda: not part(0),
        "[]": lambda: all(part(0, i) for i in later),
        "<>": lambda: any(part(0, i) for i in later),
        "/\\": lambda: part(0) and part(1),
        "\\/": lambda: part(0) or part(1),
        "=>": lambda: not part(0) or part(1),
        "~>": lambda: holds(("[]", ("=>", args[0], ("<>", args[1]))), path, loop, actions, at),
    }
    return rules[op]()


def lassos(steps: Steps) -> Iterator[tuple[tuple[int, ...], int]]:
    paths: list[tuple[int, ...]] = [(0,)]
    for path in paths:
        yield from ((path, n) for n, state in enumerate(path) if (path[-1], state) in steps)
        yield path, len(path) - 1
        paths += [(*path, b) for a, b in steps if a == path[-1] and len(path) < 6]


@pytest.mark.slow
@settings(max_examples=40, deadline=None, derandomize=True, phases=[Phase.generate])
@given(STEPS, STEPS, st.lists(FAIRNESS, max_size=2), st.lists(FORMULAS, max_size=1), FORMULAS)
def test_against_all_short_lassos(
    explore: Explore, a: Steps, b: Steps, fairness: list[Formula], more: list[Formula], goal: Formula
) -> None:
    actions, assumed = {"A": a, "B": b}, [*fairness, *(("[]", ("<>", f)) for f in more)]
    lines = [
        f"{name} == FALSE" + "".join(f" \\/ (x = {s} /\\ x' = {t})" for s, t in sorted(steps))
        for name, steps in actions.items()
    ]
    spec = " /\\ ".join(["x = 0", "[][A \\/ B]_x", *map(text, assumed)])
    body = "\n".join(["VARIABLE x", *lines, f"Spec == {spec}", f"Goal == <>FALSE \\/ {text(goal)}"])
    answer = explore(body, "SPECIFICATION Spec PROPERTY Goal CHECK_DEADLOCK FALSE")["Goal"]

    assume("automaton of the temporal formula is too large" not in answer.finding.reason)

    def violates(path: Sequence[int], loop: int) -> bool:
        return all(holds(f, path, loop, actions) for f in [*assumed, ("~", goal)])

    if answer.violation is None:
        assert answer.status is Status.TRUE_IN_ALL, summary(answer)
        assert not any(violates(*lasso) for lasso in lassos(a | b))
        return
    trace = answer.violation.trace
    path = [value for state in trace.states for value in state.values() if isinstance(value, int)]
    assert trace.loop is not None and path[trace.loop] == path[-1]
    assert violates(path[: max(trace.loop + 1, len(path) - 1)], trace.loop)


LOCK = """VARIABLE holder
Take(p) == holder = 0 /\\ holder' = p
Drop == holder # 0 /\\ holder' = 0
Next == Drop \\/ \\E p \\in 1..2 : Take(p)
Unfair == holder = 0 /\\ [][Next]_holder
Weak == Unfair /\\ WF_holder(Drop) /\\ \\A p \\in 1..2 : WF_holder(Take(p))
Strong == Unfair /\\ WF_holder(Drop) /\\ \\A p \\in 1..2 : SF_holder(Take(p))
Served == \\A p \\in 1..2 : []<>(holder = p)
One == holder < 2
"""


@pytest.mark.parametrize(
    ("configuration", "expected", "states"),
    [
        ("Unfair", "violated by a behaviour that stutters for ever in its initial state", 1),
        ("Weak", "violated by a behaviour that repeats steps 1 to 2 for ever", 2),
        ("Strong", "true in all 3 states; not proved", 0),
        ("Strong CONSTRAINT One", "no violation within the constraint One (2 states); not proved", 0),
    ],
)
def test_weak_and_strong_fairness(explore: Explore, configuration: str, expected: str, states: int) -> None:
    answer = explore(LOCK, f"SPECIFICATION {configuration} PROPERTY Served")["Served"]
    assert summary(answer) == expected
    if answer.violation is not None:
        itf = trace_itf(answer.violation.trace)
        assert (len(itf["states"]), itf["loop"]) == (states, 0)


def test_a_lasso_in_the_first_states_of_an_infinite_model(explore: Explore) -> None:
    body = "VARIABLE x\nNext == x' \\in {x + 1, 0}\nSpec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)\n"
    answers = explore(
        body + "Far == <>(x > 2)\nMoves == []<>(x > 0)", "SPECIFICATION Spec PROPERTIES Far Moves"
    )
    assert (answers["Far"].status, answers["Moves"].status) == (Status.VIOLATED, Status.TRUE_SO_FAR)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("more", "configuration", "name", "words"),
    [
        ("", "Weak PROPERTY Served", "Served", "Temporal properties were violated"),
        ("", "Unfair PROPERTY Served", "Served", "Temporal properties were violated"),
        ("Rises == [][holder' > 0]_holder", "Weak PROPERTY Rises", "Rises", "Action property"),
        ("Once == holder = 0 /\\ [][Take(1)]_holder", "Once", "no deadlock", "TraceGoal is violated"),
        (
            'Sure == holder = 0 /\\ [][Next /\\ Assert(holder < 2, "two")]_holder',
            "Sure",
            "assertions",
            '"two"',
        ),
    ],
)
def test_tlc_confirms_the_trace(
    explore: Explore, tlc: Callable[..., str], more: str, configuration: str, name: str, words: str
) -> None:
    violation = explore(LOCK + more, f"SPECIFICATION {configuration}")[name].violation
    assert violation is not None
    file = Path(violation.trace.instance.system.module.path).with_name("Shown.tla")
    written = trace_module(violation.trace, "Shown")
    file.write_text(written.module, encoding="utf-8")
    file.with_suffix(".cfg").write_text(written.configuration, encoding="utf-8")
    assert words in tlc(file)
