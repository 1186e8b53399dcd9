"""Theorems ``Spec => []P`` that are false: a shortest way to a state that shows it."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.explain.claim import ClaimSearch, search_claim
from tlaverify.explain.counterexample.finite_search import find_counterexample
from tlaverify.explain.render.trace_text import print_trace, trace_itf, trace_lines
from tlaverify.explain.render.trace_tlc import trace_module
from tlaverify.language.semantics.load import load_module
from tlaverify.models.traces.trace import Trace
from tlaverify.obligations.generate import obligations_of

Find = Callable[..., ClaimSearch]
ROOT = Path(__file__).parents[3]

LEASE = """EXTENDS Naturals, FiniteSets
CONSTANTS Client, Nobody
ASSUME Nobody \\notin Client
None == CHOOSE v : v \\notin Client
VARIABLES holder, asked, log
vars == <<holder, asked, log>>
Init == holder = None /\\ asked = {} /\\ log = [c \\in Client |-> 0]
Ask(c) == c \\notin asked /\\ asked' = asked \\cup {c} /\\ UNCHANGED <<holder, log>>
Grant(c) == /\\ c \\in asked
            GUARD
            /\\ holder' = c /\\ log' = [log EXCEPT ![c] = 1]
            /\\ UNCHANGED asked
Next == \\E c \\in Client : Ask(c) \\/ Grant(c)
Spec == Init /\\ [][Next]_vars
Once == \\A c, d \\in Client : log[c] = 1 /\\ log[d] = 1 => c = d
THEOREM Safe == Spec => []Once
"""


@pytest.fixture
def find(tmp_path: Path) -> Find:
    """``find(body)``: what is found out about the last theorem of module M.

    step  with a counterexample to a step of its proof.
    cfg   TLC's configuration beside the module.
    """

    def run(body: str, step: bool = False, cfg: str = "") -> ClaimSearch:
        if cfg:
            (tmp_path / "M.cfg").write_text(cfg, encoding="utf-8")
        (tmp_path / "M.tla").write_text(f"---- MODULE M ----\n{body}\n====\n", encoding="utf-8")
        program = load_module(tmp_path / "M.tla")
        found = None
        if step:
            obligations = [o for t in obligations_of(program.main, program) for o in t.obligations]
            found = next(f for o in reversed(obligations) if (f := find_counterexample(o)) is not None)
        claimed = search_claim(program.main, program.main.theorems[-1], found)
        assert claimed is not None
        return claimed

    return run


def traced(found: ClaimSearch) -> Trace:
    assert found.trace is not None
    return found.trace


def test_a_missing_guard_gives_a_shortest_trace(find: Find) -> None:
    trace = traced(find(LEASE.replace("GUARD", "")))
    assert [(a.name, list(map(repr, a.arguments))) for a in trace.actions] == [
        ("Ask", ["c1"]), ("Ask", ["c2"]), ("Grant", ["c1"]), ("Grant", ["c2"]),
    ]  # fmt: skip
    text = "\n".join(trace_lines(trace))
    assert "Once is false after 4 steps of Spec" in text
    assert "  4. Grant(c2)\n    holder' = c2   (was c1)\n    log'[c2] = 1   (was 0)\n" in text
    assert print_trace(trace).states[4]["asked"] == "{c1, c2}"
    states = json.loads(json.dumps(trace_itf(trace)))["states"]
    assert len(states) == 5 and states[0]["Client"] == {"#set": ["c1", "c2"]}


def test_with_the_guard_there_is_none(find: Find) -> None:
    found = find(LEASE.replace("GUARD", "/\\ holder = None"))
    assert found.trace is None and found.finding.coverage.complete
    assert "Once holds in all" in found.lines()[1]


def test_a_counterexample_to_induction_may_begin_where_nothing_leads(find: Find) -> None:
    body = (
        "EXTENDS Naturals, TLAPS\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 2) % 8\nOdd == x # 5\n"
        "THEOREM Init /\\ [][Next]_x => []Odd\n<1>1. Odd /\\ x \\in 0..7 /\\ Next => Odd' BY DEF Odd, Next\n"
        "<1>2. QED OMITTED"
    )
    found = find(body, step=True)
    assert found.reached is False and found.trace is None
    assert "the starting state is unreachable" in "\n".join(found.lines())


STEPS = """EXTENDS Naturals
CONSTANT N, Step(_)
Far(n) == n + 3
VARIABLE x
Init == x = 0
Next == x < N /\\ x' = Step(x)
THEOREM Init /\\ [][Next]_x => [](x < 9)
"""


def test_the_configuration_beside_the_module_gives_constants(find: Find) -> None:
    trace = traced(find(STEPS, cfg="CONSTANTS N = 20 Step <- Far"))
    assert [str(v) for s in trace.states for v in s.values()] == ["0", "3", "6", "9"]


COUNT = r"""EXTENDS Integers
CONSTANT N
ASSUME Some == ASSUMED
VARIABLE x
Max == 7
Step == x + 2
Fast == x + 3
Few == 0..3
Init == x = 0
Next == x < N /\ x' = Step
Safe == GOAL
THEOREM Goal == Init /\ [][Next]_x => []Safe
"""


@pytest.mark.parametrize(
    ("goal", "cfg"), [("x # 3", "Step <- Fast"), ("x + 2 \\in Nat", "Nat <- Few"), ("Max = 7", "Max = 3")]
)
def test_what_a_configuration_replaces_is_no_part_of_the_theorem(find: Find, goal: str, cfg: str) -> None:
    module = COUNT.replace("GOAL", goal).replace("ASSUMED", "N \\in Nat")
    assert find(module, cfg=f"CONSTANTS N = 4 {cfg}").trace is None


def test_a_theorem_may_be_false_without_what_is_replaced_too(find: Find) -> None:
    module = COUNT.replace("GOAL", "x # 2").replace("ASSUMED", "TRUE")
    trace = traced(find(module, cfg="CONSTANTS N = 4 Step <- Fast"))
    assert [str(v) for s in trace.states for v in s.values()] == ["0", "2"]


@pytest.mark.parametrize("assumed", ["N % 2 = 0", "\\E k \\in Nat : N = 2 * k", "\\E k \\in Nat : k * k = N"])
def test_constants_that_an_assumption_excludes(find: Find, assumed: str) -> None:
    """Safe is TRUE, but for an N that the configuration gives and the assumption does not allow."""
    module = COUNT.replace("GOAL", "x # 4 \\/ N # 3").replace("ASSUMED", "N \\in Nat \\ {0} /\\ " + assumed)
    assert find(module, cfg="CONSTANT N = 3").trace is None


def test_an_assumption_that_cannot_be_decided_is_a_condition(find: Find) -> None:
    module = COUNT.replace("GOAL", "x # 2").replace("ASSUMED", "\\A k \\in Nat : k % 1000 # N + 900")
    found = find(module)
    assert found.trace is None
    text = " ".join(" ".join(found.lines()).split())
    assert "if ASSUME Some holds for N = 2, Safe is false after 1 step" in text


def test_paxos_without_its_promise(find: Find) -> None:
    """An acceptor votes in a ballot below the one that it has promised: two values are chosen."""
    source = (ROOT / "specs/paxos/PaxosHistVar.tla").read_text(encoding="utf-8")
    guard = '/\\ \\A m2 \\in sent : m2.type \\in {"1b", "2b"} /\\ m2.acc = a => m.bal >= m2.bal'
    assert guard in source
    body = source.partition("\n")[2].replace(guard, "").partition("THEOREM")[0]
    found = find(f"{body}\nTHEOREM Spec => []Consistency")
    assert [a.name for a in traced(found).actions].count("Phase2b") == 4


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "cfg", "states"),
    [(LEASE.replace("GUARD", ""), "", 5), (STEPS, "CONSTANTS N = 20 Step <- Far", 4)],
)
def test_tlc_confirms_the_trace(
    find: Find, tlc: Callable[..., str], tmp_path: Path, body: str, cfg: str, states: int
) -> None:
    trace = traced(find(body, cfg=cfg))
    texts = trace_module(trace, "Shown")
    (tmp_path / "Shown.tla").write_text(texts.module, encoding="utf-8")
    (tmp_path / "Shown.cfg").write_text(texts.configuration, encoding="utf-8")
    said = tlc(tmp_path / "Shown.tla")
    assert "Invariant TraceGoal is violated" in said
    assert f"\nState {states}:" in said and f"\nState {states + 1}:" not in said
