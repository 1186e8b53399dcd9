"""A Dask cluster changes no count, verdict or trace."""

from collections.abc import Iterator
from typing import Any

import pytest
from dask_cluster import Cluster, running_scheduler

from tlaverify.models.modelcheck.cluster import ClusterTrial
from tlaverify.models.modelcheck.parcels import Parcels
from tlaverify.solvers.schedule import cluster as pool

pytestmark = pytest.mark.slow
pytest.importorskip("distributed", reason="the extra cluster is not installed")

Folder = Any
GRID = r"""CONSTANT P
VARIABLES at, seen
Init == at = [p \in P |-> [x |-> 0, y |-> 0]] /\ seen = {}
Move(p, d) == /\ at[p][d] < 12
              /\ at' = [at EXCEPT ![p][d] = @ + 1]
              /\ seen' = IF at[p][d] = 9 THEN seen \cup {[who |-> p, way |-> d]} ELSE seen
Next == \E p \in P, d \in {"x", "y"} : Move(p, d)
Spec == Init /\ [][Next]_<<at, seen>> /\ WF_at(Next)
Typed == Cardinality(seen) <= 4
Late == Cardinality(seen) < 4
Rare == Cardinality(seen) < 3 \/ \A p \in P : at[p].x > 3
Still == [][Cardinality(seen') < 3]_at
Ends == <>[](Cardinality(seen) = 3)
Near == \E p \in P : at[p].x + at[p].y < 21
Even == Cardinality(seen') < 3 \/ \E p \in P : at'[p].x > 10
Swap == Permutations(P)
Seen == <<at, Cardinality(seen)>>"""
BASE = "SPECIFICATION Spec CONSTANT P = {a, b} INVARIANT Typed "
CHECK = "check M.cfg -v --no-cache -j1"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with running_scheduler(tmp_path_factory.mktemp("cluster")) as made:
        made.worker("--no-nanny")
        made.worker("--no-nanny")
        yield made


@pytest.fixture(autouse=True)
def no_trial(monkeypatch: pytest.MonkeyPatch) -> None:
    """These models are too small for a cluster to pay."""
    monkeypatch.setattr("tlaverify.models.modelcheck.cluster.ClusterTrial", lambda _: ClusterTrial(0))


def run_both(folder: Folder, cluster: Cluster, flags: str = "", victims: Any = ()) -> tuple[str, str]:
    """The outputs of one job and of the cluster.  The victims are killed after the fifth result."""
    code, alone = folder.verify(f"{CHECK} {flags}"), folder.output
    unpack, received = Parcels.unpack, 0

    def count(*arguments: Any) -> Any:
        nonlocal received
        received += 1
        for victim in victims if received == 5 else ():
            victim.kill()
        return unpack(*arguments)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Parcels, "unpack", count)
        assert folder.verify(f"{CHECK} {flags} --cluster {cluster.address}") == code, folder.output
    assert received >= 5, folder.output
    return alone, folder.output


@pytest.mark.parametrize(
    ("configuration", "flags"),
    [
        ("Late PROPERTY Still", ""),
        ("Late SYMMETRY Swap VIEW Seen", ""),
        ("CONSTRAINT Near ACTION_CONSTRAINT Even CHECK_DEADLOCK FALSE", ""),
        ("PROPERTY Ends CHECK_DEADLOCK FALSE", ""),
        ("Rare CONSTRAINT Near", "--simulate --runs 300 --seed 1"),
    ],
)
def test_the_output_is_that_of_one_job(
    folder: Folder, cluster: Cluster, configuration: str, flags: str
) -> None:
    folder.module("M", GRID, BASE + configuration)
    alone, shared = run_both(folder, cluster, flags)
    assert shared == alone


def test_a_worker_is_killed(folder: Folder, cluster: Cluster) -> None:
    folder.module("M", GRID, BASE + "Late")
    alone, shared = run_both(folder, cluster, victims=[cluster.worker("--no-nanny")])
    assert shared == alone


def test_all_workers_are_killed(folder: Folder, tmp_path: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pool, "_CLUSTER_TIMEOUT_S", 0.0)
    folder.module("M", GRID, BASE + "CHECK_DEADLOCK FALSE")
    with running_scheduler(tmp_path) as own:
        _, shared = run_both(folder, own, victims=[own.worker("--no-nanny")])
    assert "all 28561 states" in shared
    assert "no worker left" in shared


def test_the_environment_of_a_worker_does_not_count(
    folder: Folder, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("STRICT", "yes")
    folder.module(
        "M", GRID + '\nINSTANCE IOUtils\nMaybe == "STRICT" \\in DOMAIN IOEnv => Late', BASE + "Maybe"
    )
    assert folder.verify(f"{CHECK} --no-deadlock --cluster {cluster.address}") == 10
    assert "without the cluster" in folder.output


@pytest.mark.parametrize(("speed", "is_left"), [(50, True), (200, False)])
def test_only_a_slow_cluster_is_left(
    folder: Folder, cluster: Cluster, monkeypatch: pytest.MonkeyPatch, speed: int, is_left: bool
) -> None:
    class Scripted(ClusterTrial):
        """Each wave takes one period, whatever the clock says."""

        def record(self, work: int, seconds: float) -> str:
            return super().record(speed if self.is_remote else 100, 1)

    monkeypatch.setattr("tlaverify.models.modelcheck.cluster.ClusterTrial", lambda _: Scripted(1))
    folder.module("M", GRID, BASE + "CHECK_DEADLOCK FALSE")
    assert folder.verify(f"{CHECK} --cluster {cluster.address}") == 0
    assert "all 28561 states" in folder.output
    assert ("50% of this machine's speed" in folder.output) == is_left
    assert ("without the cluster" in folder.output) == is_left


def script_trial(monkeypatch: pytest.MonkeyPatch, seconds_per_wave: float) -> None:
    class Scripted(ClusterTrial):
        def record(self, work: int, seconds: float) -> str:
            return super().record(work, seconds_per_wave)

    monkeypatch.setattr(
        "tlaverify.models.modelcheck.cluster.ClusterTrial", lambda _: Scripted(seconds_per_wave)
    )


def test_cheap_states_cause_no_connection(folder: Folder, monkeypatch: pytest.MonkeyPatch) -> None:
    script_trial(monkeypatch, 1e-6)
    folder.module("M", GRID, BASE + "CHECK_DEADLOCK FALSE")
    assert folder.verify(f"{CHECK} --cluster tcp://127.0.0.1:1") == 0
    assert "all 28561 states" in folder.output and "packing them takes" in folder.output


def test_a_small_cluster_gets_no_states(
    folder: Folder, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    script_trial(monkeypatch, 1000)
    monkeypatch.delattr(pool.ClusterPool, "submit")
    folder.module("M", GRID, BASE + "CHECK_DEADLOCK FALSE")
    assert folder.verify(f"check M.cfg --no-cache -j2 --cluster {cluster.address}") == 0
    assert "all 28561 states" in folder.output and "fewer than 4 workers" in folder.output
