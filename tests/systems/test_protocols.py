"""The gallery of ``specs/protocols``, and Paxos with history variables: invariants are found and proved;
without a guard there is a trace."""

from pathlib import Path

import pytest
from sampling import sample

from tlaverify.frontends.cli.start import run

SPECS = Path(__file__).parents[2] / "specs"

SOLVED = {
    "AlternatingBit": ("Delivered", "IF Head(acks) = sendBit", "IF TRUE"),
    "CacheCoherence": ("Coherence", r'/\ \A d \in Cache : state[d] # "modified"', ""),
    "ChainReplication": ("NothingLost", "acknowledged' = version[N]", "acknowledged' = version[1]"),
    "Lease": ("OneUser", r"/\ \A d \in Client : d # c => granted[d] <= now", ""),
    "Paxos": ("Agreement", r"/\ \A a \in Q : ballot[a] >= b", ""),
    "PaxosHistVar": ("Consistency", r'/\ ~ \E m \in sent : (m.type = "2a") /\ (m.bal = b)', ""),
    "PrimaryBackup": ("NothingLost", r"/\ \A s \in view : o \in log[s]", r"/\ o \in log[primary]"),
    "RaftElection": ("ElectionSafety", r"/\ term[c] > term[s]", r"/\ term[c] >= term[s]"),
    "RaftLog": ("OneLog", r"/\ AsNew(s, q)", ""),
    "ReadersWriters": ("Exclusion", r"/\ p \in waiting" "\n" r"                   /\ reading = {}", ""),
    "RingElection": ("OneLeader", r"/\ n < c", r"/\ TRUE"),
    "ShardedStore": ("OneServer", r"/\ k \in serves[s]", r"/\ TRUE"),
    "Termination": ("Correct", r"/\ ~active[n]" "\n", "\n"),
    "TicketLock": ("MutualExclusion", r"/\ ticket[p] = serving", r"/\ ticket[p] >= serving"),
    "TwoPhaseRecovery": ("Agreement", r"/\ votes = Participant", r"/\ TRUE"),
}
"""For each module its property, and a condition with what takes its place in the mutant."""


def module(name: str) -> Path:
    (file,) = SPECS.glob(f"*/{name}.tla")
    return file


@pytest.mark.slow
@pytest.mark.parametrize("name", sample(sorted(SOLVED.keys() - {"RaftLog"}), every=5))  # the manual has that
def test_the_invariant_is_found_and_proved(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    goal = SOLVED[name][0]
    code = run(["infer", str(module(name)), "--property", goal, "--jobs", "1"])
    assert code == 0
    assert f"{goal} is proved for constants of every size" in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.parametrize("name", SOLVED)
def test_without_a_guard_there_is_a_trace(
    name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    goal, guard, weaker = SOLVED[name]
    text = module(name).read_text()
    assert text.count(guard) == 1
    mutant = tmp_path / f"{name}.tla"
    mutant.write_text(text.replace(guard, weaker))
    assert run(["infer", str(mutant), "--property", goal, "--jobs", "1"]) == 10
    assert f"{goal} is false in a reachable state" in capsys.readouterr().out


@pytest.mark.slow
def test_domains_that_depend_on_the_process() -> None:
    assert run(["infer", str(module("BakeryDeconstructedAtomic")), "--property", "Mutex", "--jobs", "1"]) == 0
