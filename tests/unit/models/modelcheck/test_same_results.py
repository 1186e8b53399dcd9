"""Caches by cells, waves and workers change no result, and limits never look like success."""

import os
import signal
import socket
import sys
from collections.abc import Callable
from math import inf
from pathlib import Path
from random import Random

import pytest
from sampling import sample

from tlaverify.check.session.modules.find_model import find_model
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.kernel.meter import METER, SECOND
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.resources import Resources
from tlaverify.models.modelcheck.results import ASSERTIONS, EVALUATION, ExplorationProgress, Status
from tlaverify.models.modelcheck.workers import MessageChannel

pytestmark = pytest.mark.mostly_slow(16)

PLAIN = Resources(cells_from=inf, waves_from=inf)
CACHED = Resources(cells_from=1, waves_from=0, workers_from=0)
PARALLEL = replace(CACHED, jobs=2)
forks = pytest.mark.skipif(sys.platform != "linux", reason="only Linux has workers")

HEAD = r"""CONSTANTS P, None
VARIABLES f, g, r, s, n
vars == <<f, g, r, s, n>>
Up(k) == (k + 1) % 3
Busy == {p \in P : f[p] > 0}
Perms == Permutations(P)
Init == /\ f = [p \in P |-> 0] /\ g = [p \in P |-> [q \in P |-> 0]]
        /\ r = [a |-> 0, b |-> <<0, 1>>] /\ s = {} /\ n = 0
"""
GUARDS = r"""TRUE
f[p] # 1
p # q
g[p] # None /\ q \in DOMAIN g[p] /\ g[p][q] = 0
n < 2 \/ f[q] = 0
LET own == r.b IN own = <<>> \/ own[1] # n
Busy # P
Assert(f[p] + f[q] + r.a + n < 7, "full")
ENABLED <<f' = [f EXCEPT ![p] = n]>>_f""".splitlines()
EFFECTS = {
    "f": r"""f' = [f EXCEPT ![p] = Up(@)]
f' = [f EXCEPT ![p] = Up(@), ![q] = Up(@)]
f' = [f EXCEPT ![p] = f[q], ![q] = f[p], ![None] = 1 \div 0]
f' = IF n = 1 THEN f ELSE (p :> r.a) @@ f
f' \in [P -> {0, n}]""",
    "g": r"""g' = IF g[p] = None THEN g ELSE [g EXCEPT ![p][q] = 1 - @]
g' = [g EXCEPT ![p] = IF @ = None THEN [x \in P |-> 0] ELSE None]
g' = [g EXCEPT ![q] = [x \in Busy' |-> f'[x] % 2]]
g' = IF None \in DOMAIN g THEN [x \in P |-> g[x]] ELSE (None :> g[p]) @@ g""",
    "r": r"""r' = [r EXCEPT !.a = Up(@), !.b[2] = r.a]
r' = [r EXCEPT !.b = IF Len(@) < 2 THEN Append(@, f'[q]) ELSE Tail(@)]
r' = [r EXCEPT !.b = [@ EXCEPT ![n] = Up(@)]]
r' = [b |-> r.b, a |-> f[p]]""",
    "s": r"""s' = s \cup {[from |-> p, ok |-> n = 0]}
s' = {m \in s : f[m.from] = 0}""",
    "n": r"""n' = Up(n)
(n' = r'.a \/ n' = Cardinality(Busy'))
n' = IF f[p] = 2 THEN r.b[2] ELSE 0
n' = IF g' = g THEN 1 ELSE 2""",
}
SETTINGS = [
    ("INVARIANT", r"f \in [P -> 0..2] /\ \A p, q \in P : p # q => f[p] + f[q] + n + r.a < 8"),
    ("INVARIANT", r"g \in [P -> [P -> 0..1]]"),
    ("INVARIANT", r"\A p \in P : f[p] + n < 4 \/ r.b[2] < 2"),
    ("CONSTRAINT", r"\A p \in P : f[p] + r.a < 4"),
    ("ACTION_CONSTRAINT", r"r' = r \/ n' >= n"),
    ("PROPERTY", r"[][Next]_vars"),
    ("PROPERTY", r"[][n < 2 \/ \E p \in P : f' = [f EXCEPT ![p] = Up(@)]]_f"),
    ("PROPERTY", r"\A p, q \in P : p # q => (f[p] = 2 ~> f[p] = 0 \/ n = 2) \/ []<><<A0(p, q)>>_vars"),
    ("SYMMETRY", "Perms"),
    ("VIEW", "<<f, g, r.b, s>>"),
]


def read(folder: Path, body: str, configuration: str) -> TlcModel:
    (folder / "M.tla").write_text(
        f"---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n{body}\n===="
    )
    (folder / "M.cfg").write_text(configuration)
    model = find_model(Workspace(), folder / "M.tla", ())
    assert model is not None
    return model


def random_model(folder: Path, seed: int) -> TlcModel:
    """Its functions change their domains, and some of its actions and invariants fail."""
    chance, lines = Random(seed), [HEAD]
    for number in range(4):
        changed = chance.sample(list(EFFECTS), 2)
        effects = [chance.choice(EFFECTS[v].splitlines()) if v in changed else f"{v}' = {v}" for v in EFFECTS]
        lines.append(f"A{number}(p, q) == (" + r") /\ (".join([chance.choice(GUARDS), *effects]) + ")")
    lines += [
        r"Tick(p) == f' = [f EXCEPT ![p] = Up(@)] /\ UNCHANGED <<g, r, s, n>>",
        r"Next == \E p, q \in P : Tick(p) \/ A0(p, q) \/ A1(p, q) \/ A2(p, q) \/ A3(p, q)",
        r"Spec == Init /\ [][Next]_vars /\ \A p \in P : WF_vars(Tick(p)) /\ SF_vars(A1(p, p))",
    ]
    configuration = "SPECIFICATION Spec CONSTANTS P = {p1, p2} None = None"
    for number, (keyword, formula) in enumerate(chance.sample(SETTINGS, 4)):
        lines.append(f"C{number} == {formula}")
        configuration += f" {keyword} C{number}"
    return read(folder, "\n".join(lines), configuration)


def explored(
    model: TlcModel,
    resources: Resources,
    limit: int,
    progress: Callable[[ExplorationProgress], None] = lambda _: None,
) -> ModelChecker:
    system = model.system()
    checker = ModelChecker(model.finite(system), model.checks(system), progress=progress, resources=resources)
    checker.explore(limit, parallel=True)
    return checker


def results(model: TlcModel, checker: ModelChecker) -> list[object]:
    """All states in their order, the counts, and each finding with its trace."""
    found: list[object] = [checker.coverage, checker.coverage.actions, checker.some_states(10**6)]
    for check in (*model.checks(model.system()), ASSERTIONS, EVALUATION):
        finding = checker.finding(check)
        found.append(replace(finding, violation=None))
        if (violation := finding.violation) is not None:
            found += violation.trace.states, violation.trace.loop, violation.cause, violation.place
    return found


@pytest.mark.parametrize(
    "seed",
    [*range(10), *(pytest.param(seed, marks=pytest.mark.slow) for seed in sample(range(10, 100), every=9))],
)
def test_all_methods_give_the_same_results(tmp_path: Path, seed: int) -> None:
    model = random_model(tmp_path, seed)
    plain, cached, parallel = (results(model, explored(model, r, 400)) for r in (PLAIN, CACHED, PARALLEL))
    assert cached == plain
    assert parallel == plain


def same_results(model: TlcModel, limit: int) -> ModelChecker:
    plain = explored(model, PLAIN, limit)
    for resources in (CACHED, PARALLEL):
        other = explored(model, resources, limit)
        assert results(model, other) == results(model, plain)
        assert other.model.instance.departures == plain.model.instance.departures
    return plain


@pytest.mark.parametrize("limit", [150, 1_000])
@pytest.mark.parametrize(
    ("value", "setting"),
    [
        ("x", "INVARIANT Small"),
        ("x", "CONSTRAINT Small"),
        ("x % 100", "INVARIANT Small"),
        (r"x + 0 \div (125 - x)", "INVARIANT Small"),
        (r"x + 0 \div (115 - x)", "INVARIANT Small"),
    ],
)
def test_many_initial_states(tmp_path: Path, value: str, setting: str, limit: int) -> None:
    body = rf"""VARIABLE n
Init == \E x \in 1..300 : n = {value}
Next == n' = n
Small == n < 120"""
    same_results(read(tmp_path, body, f"INIT Init NEXT Next {setting}"), limit)


@pytest.mark.parametrize(
    ("step", "status"),
    [
        ("<<Next>>_<<x, y>>", Status.TRUE_IN_ALL),
        ("<<Next>>_x", Status.VIOLATED),
        ("<<Next>>_(x - x)", Status.VIOLATED),
        ("<<y' # y>>_y", Status.TRUE_IN_ALL),
        (r"<<x' \in 0..9>>_y", Status.TRUE_IN_ALL),
        (r"<<x' \in Nat /\ y' = 1 - y>>_y", Status.TRUE_IN_ALL),
        (r"<<x' \in -500..9 /\ y' = 1 - y>>_y", Status.TRUE_IN_ALL),
        (r"<<x' < 9 /\ Next>>_y", Status.VIOLATED),
    ],
)
def test_generating_the_steps_of_a_property_is_like_testing_them(
    tmp_path: Path, step: str, status: Status
) -> None:
    body = rf"""VARIABLES x, y
Next == x' \in 0..9 /\ y' = 1 - y
Spec == x = 0 /\ y = 0 /\ [][Next]_<<x, y>> /\ WF_y(Next)
Live == []<>{step}"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live")
    live = next(check for check in model.checks(model.system()) if check.name == "Live")
    assert same_results(model, 100).finding(live).status is status


def test_a_predicate_that_the_search_for_lassos_skips_must_have_a_value(tmp_path: Path) -> None:
    body = r"""VARIABLES x, y
Next == x < 40 /\ x' = x + 1 /\ y' = x \div 30
Spec == x = 0 /\ y = 0 /\ [][Next]_<<x, y>> /\ WF_x(Next)
Live == <>(y = 0 \/ 1 \div (35 - x) < 2)"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    assert same_results(model, 100).finding(EVALUATION).status is Status.VIOLATED


@pytest.mark.parametrize("stuck", [1, 2, 3, 17, 39, 40, 41])
def test_jobs_that_share_one_liveness_case_skip_no_component(tmp_path: Path, stuck: int) -> None:
    body = rf"""VARIABLE x
Next == (x = 0 /\ x' \in 1..40) \/ (x \in 1..40 /\ x # {stuck} /\ x' = 99)
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == <>(x = 99)"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    finding = same_results(model, 100).finding(model.checks(model.system())[0])
    assert finding.status is (Status.VIOLATED if stuck <= 40 else Status.TRUE_IN_ALL)


@pytest.mark.parametrize(
    ("more", "live", "status"),
    [
        ("FALSE", "x = 3 ~> x = 60", Status.TRUE_IN_ALL),
        (r"x = 50 /\ x' = 10", "x = 3 ~> x = 60", Status.VIOLATED),
        (r"x = 50 /\ x' = 10", "x = 51 ~> x = 60", Status.TRUE_IN_ALL),
        (r"x = 50 /\ x' = 10", "<>(x = 60)", Status.VIOLATED),
        (r"x = 50 /\ x' = 10", "[]<>(x = 60)", Status.VIOLATED),
        (r"x = 60 /\ x' = 10", "[]<>(x = 60)", Status.TRUE_IN_ALL),
        (r"x = 60 /\ x' = 10", "<>[](x = 20 => [](x # 40))", Status.VIOLATED),
        ("FALSE", "[](x = 0 => [](x = 40 => <>(x = 20)))", Status.VIOLATED),
        pytest.param("FALSE", "<>(x = 55)", Status.TRUE_IN_ALL, id="false only from later states"),
    ],
)
def test_a_lasso_may_cross_the_slices_of_a_sweep(
    tmp_path: Path, more: str, live: str, status: Status
) -> None:
    body = rf"""VARIABLE x
Next == (x < 60 /\ x' = x + 1) \/ ({more})
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == {live}"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    assert same_results(model, 200).finding(model.checks(model.system())[0]).status is status


@pytest.mark.parametrize(("goal", "status"), [(99, Status.TRUE_IN_ALL), (100, Status.VIOLATED)])
def test_a_sweep_that_gives_up_decides_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, goal: int, status: Status
) -> None:
    monkeypatch.setattr("tlaverify.models.modelcheck.liveness._SLICE", 1)
    body = rf"""VARIABLE x
Next == x' = (x + 1) % 100
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == []<>(x = {goal})"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    assert same_results(model, 200).finding(model.checks(model.system())[0]).status is status


@pytest.mark.slow
def test_each_slice_of_a_sweep_has_its_own_allowance_with_any_number_of_jobs(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Next == x' = -x
Spec == x \in 1..30 /\ [][Next]_x /\ WF_x(Next)
Live == <>[][\A i \in 1..300 : \A j \in 1..300 : i + j + x + x' > 0]_x"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    live = model.checks(model.system())[0]
    plain, one, two = (explored(model, r, 200).finding(live) for r in (PLAIN, CACHED, PARALLEL))
    assert (plain.status, plain.reason) == (Status.NOT_CHECKED, "the search for a lasso did not end")
    assert one.status is two.status is Status.TRUE_IN_ALL


@pytest.mark.slow
@pytest.mark.parametrize("resources", [CACHED, PARALLEL], ids=["one job", "two jobs"])
def test_a_property_that_is_too_slow_stays_open_and_stops_no_other(
    tmp_path: Path, resources: Resources
) -> None:
    body = r"""VARIABLE x
Spec == x \in 1..60 /\ [][x' = x]_x
Slow == []<>(\A i \in 1..3000 : \A j \in 1..3000 : i + j + x > 0)
Other == <>(x > 0)"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Slow Other CHECK_DEADLOCK FALSE")
    findings = map(explored(model, resources, 200).finding, model.checks(model.system()))
    assert [finding.status for finding in findings] == [Status.NOT_CHECKED, Status.TRUE_IN_ALL]


@pytest.mark.slow
def test_a_slow_component_does_not_hide_an_earlier_lasso(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Next == x = 0 /\ x' \in 1..20
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == <>[](x # 1 /\ (x < 2 \/ \A i \in 1..3000 : \A j \in 1..3000 : i + j + x > 0))"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    assert same_results(model, 200).finding(model.checks(model.system())[0]).status is Status.VIOLATED


@pytest.mark.slow
def test_a_lasso_that_takes_most_of_the_allowance_is_reported(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Slow(v) == \A i \in 1..3000 : \A j \in 1..1000 : i + j + v > 0
Next == (x = 0 /\ x' \in 1..20) \/ (x = 1 /\ x' \in {29, 30}) \/ (x \in {29, 30} /\ x' = 1)
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == <>[][IF x = 1 /\ x' = 29 THEN Slow(x + x') ELSE x # 30]_x"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE")
    assert same_results(model, 200).finding(model.checks(model.system())[0]).status is Status.VIOLATED


def test_a_lasso_takes_its_fair_steps_in_the_same_order_with_any_number_of_jobs(tmp_path: Path) -> None:
    body = r"""VARIABLE x
A == x = 50 /\ x' = 51
B == (x = 50 /\ x' = 52) \/ (x = 0 /\ x' = 50)
Next == A \/ B \/ (x \in {51, 52} /\ x' = 50)
Spec == x = 0 /\ [][Next]_x /\ SF_x(A) /\ SF_x(B) /\ WF_x(Next)
Live == <>(x = 99)"""
    model = read(tmp_path, body, "SPECIFICATION Spec PROPERTY Live")
    assert same_results(model, 200).finding(model.checks(model.system())[0]).status is Status.VIOLATED


@forks
def test_both_ends_of_a_channel_send_more_than_the_socket_holds() -> None:
    ends, message = [*map(MessageChannel, socket.socketpair())], bytes(10_000_000)
    for end in ends:
        end.send(message)
    received: list[bytes] = []
    while len(received) < 2:
        received += ends[0].receive() + ends[1].receive()
    assert received == [message, message]
    ends[0].close()
    with pytest.raises(ConnectionError):
        ends[1].receive()
    ends[1].close()


@pytest.fixture(scope="module")
def counters(tmp_path_factory: pytest.TempPathFactory) -> TlcModel:
    """It has 1,000 states, new values until the end, and a deadlock in the last state."""
    body = r"""VARIABLES c, sums
Init == c = <<0, 0, 0>> /\ sums = {0}
Next == \E i \in 1..3 : c[i] < 9 /\ c' = [c EXCEPT ![i] = @ + 1] /\ sums' = {c'[1] + c'[2], c'[3]}
Inv == \A x \in sums : x < 19"""
    return read(tmp_path_factory.mktemp("counters"), body, "INIT Init NEXT Next INVARIANT Inv")


def test_more_than_two_waves_may_be_under_way(counters: TlcModel, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tlaverify.models.modelcheck.waves._MAX_WAVE", 8)
    for limit in (700, 5_000):
        same_results(counters, limit)


def children() -> set[int]:
    found = set()
    for file in Path("/proc").glob("[0-9]*/stat"):
        try:
            parent = int(file.read_text().rpartition(")")[2].split()[1])
        except OSError, IndexError:
            continue
        if parent == os.getpid():
            found.add(int(file.parent.name))
    return found


@forks
def test_a_worker_that_dies_loses_no_states(counters: TlcModel) -> None:
    others, killed = children(), []

    def kill(progress: ExplorationProgress) -> None:
        if progress.states > 300 and not killed:
            killed.append(min(children() - others))
            os.kill(killed[0], signal.SIGKILL)

    checker = explored(counters, replace(PARALLEL, jobs=3), 5_000, kill)
    assert killed and children() <= others
    assert (checker.coverage.states, checker.coverage.complete) == (1_000, True)
    assert results(counters, checker) == results(counters, explored(counters, PLAIN, 5_000))


@pytest.mark.slow
@forks
def test_workers_need_no_file_in_memory(counters: TlcModel, monkeypatch: pytest.MonkeyPatch) -> None:
    """Python 3.14.8 of conda-forge is built without this function."""
    monkeypatch.delattr(os, "memfd_create", raising=False)
    others, seen = children(), []
    checker = explored(counters, PARALLEL, 5_000, lambda _: seen.append(children() - others))
    assert any(seen)
    assert results(counters, checker) == results(counters, explored(counters, PLAIN, 5_000))


@forks
def test_a_small_model_starts_no_process(counters: TlcModel) -> None:
    others, seen = children(), []
    explored(counters, Resources(jobs=4), 5_000, lambda now: seen.append((now, children() - others)))
    assert seen[-1][0] == ExplorationProgress(states=1_000, depth=28, queue=0)
    assert not any(workers for _, workers in seen)


def test_an_exploration_goes_on_after_an_interrupted_wave(counters: TlcModel) -> None:
    calls = iter(range(10**6))

    def interrupt(_: ExplorationProgress) -> None:
        if next(calls) in (100, 150):
            raise KeyboardInterrupt

    checker = explored(counters, PARALLEL, 1, interrupt)
    for _ in range(2):
        with pytest.raises(KeyboardInterrupt):
            checker.explore(5_000, parallel=True)
        assert not checker.coverage.complete
    checker.explore(5_000, parallel=True)
    assert results(counters, checker) == results(counters, explored(counters, PLAIN, 5_000))


def test_the_memory_limit_leaves_the_checks_open(tmp_path: Path) -> None:
    body = r"""VARIABLES n, big
Spec == n = 0 /\ big = {} /\ [][n' = n + 1 /\ big' = n..(n + 20000)]_<<n, big>>
Inv == n >= 0
Live == []<>(n >= 0)"""
    model = read(tmp_path, body, "SPECIFICATION Spec INVARIANT Inv PROPERTY Live")
    checker = explored(model, Resources(memory=8), 1_000)
    findings = [checker.finding(check) for check in model.checks(model.system())]
    assert findings[0].status is Status.TRUE_SO_FAR and 0 < checker.coverage.states < 1_000
    assert all(not f.passed and "memory limit of 8 MiB" in f.coverage.stopped for f in findings)


def test_a_slow_invariant_is_charged_by_its_work(tmp_path: Path) -> None:
    body = "VARIABLE n\nInit == n = 0\nNext == n' = n\nInv == \\A i, j \\in 1..500 : i + j > n"
    model, before = read(tmp_path, body, "INIT Init NEXT Next INVARIANT Inv"), METER.spent
    explored(model, Resources(), 10)
    assert METER.spent - before > SECOND // 100
