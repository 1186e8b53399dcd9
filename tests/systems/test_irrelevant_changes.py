"""What cannot matter does not matter: ``verify infer`` proves the gallery after irrelevant changes.

Source: Le, Afshari and Su, "Compiler validation via equivalence modulo inputs" (PLDI 2014).
"""

import re
from collections.abc import Callable
from itertools import product
from pathlib import Path

import pytest
from reordering import reordered
from sampling import sample

from tlaverify.frontends.cli.start import run
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.systems.read import read_system
from tlaverify.models.systems.unread import without_unread

pytestmark = pytest.mark.mostly_slow(2)

PROTOCOLS = Path(__file__).parents[2] / "specs" / "protocols"
PROPERTIES = {
    "AlternatingBit": "Delivered",
    "CacheCoherence": "Coherence",
    "ChainReplication": "NothingLost",
    "Lease": "OneUser",
    "Paxos": "Agreement",
    "PrimaryBackup": "NothingLost",
    "RaftElection": "ElectionSafety",
    "RaftLog": "OneLog",
    "ReadersWriters": "Exclusion",
    "RingElection": "OneLeader",
    "ShardedStore": "OneServer",
    "Termination": "Correct",
    "TicketLock": "MutualExclusion",
    "TwoPhaseRecovery": "Agreement",
}
SPEC = r"Spec == Init /\ [][Next]_vars"
UNUSED = """RECURSIVE Countdown(_)
Countdown(unusedNumber) == IF unusedNumber = 0 THEN <<>> ELSE Append(Countdown(unusedNumber - 1), 7)
Inductive == TRUE
"""


def before_spec(text: str, inserted: str, spec: str = SPEC) -> str:
    assert text.count(SPEC) == 1
    if "EXTENDS" not in text:
        text = text.replace("\n", "\nEXTENDS TLC\n", 1)
    return re.sub("EXTENDS ", "EXTENDS Naturals, Sequences, ", text, count=1).replace(SPEC, inserted + spec)


def with_history(text: str, file: Path) -> str:
    """Each action appends its name to a new variable."""
    actions = read_system(load_module(file).main, "Spec").actions
    steps = (
        f'  \\/ ({show(a.closed, ONE_LINE)}) /\\ journal\' = Append(journal, "{a.name}")\n' for a in actions
    )
    spec = r"Spec == Init /\ journal = <<>> /\ [][Logged]_<<vars, journal>>"
    return before_spec(text, f"VARIABLE journal\nLogged ==\n{''.join(steps)}", spec)


def with_counter(text: str, file: Path) -> str:
    """A new variable counts all steps."""
    spec = r"Spec == Init /\ ticks = 0 /\ [][Next /\ ticks' = ticks + 1]_<<vars, ticks>>"
    return before_spec(text, "VARIABLE ticks\n", spec)


CHANGES: dict[str, Callable[[str, Path], str]] = {
    "history": with_history,
    "counter": with_counter,
    "definitions": lambda text, _: before_spec(text, UNUSED),
    "order": lambda text, _: reordered(text, 1),
}


def changed(name: str, change: str, folder: Path) -> Path:
    original, file = PROTOCOLS / f"{name}.tla", folder / f"{name}.tla"
    text = original.read_text(encoding="utf-8")
    file.write_text(CHANGES[change](text, original), encoding="utf-8")
    assert file.read_text(encoding="utf-8") != text
    return file


def infer(file: Path) -> int:
    return run(
        [
            "infer",
            str(file),
            "--spec",
            "Spec",
            "--verbose",
            "--property",
            PROPERTIES[file.stem],
            "--jobs",
            "1",
        ]
    )


def test_the_whole_gallery_is_covered() -> None:
    protocols = (f for f in PROTOCOLS.glob("*.tla") if "VARIABLE" in f.read_text(encoding="utf-8"))
    assert {file.stem for file in protocols} == PROPERTIES.keys()  # the others add properties to a protocol


@pytest.mark.slow
@pytest.mark.parametrize(("name", "change"), sample(product(PROPERTIES, CHANGES), every=9))
def test_the_verdict_stays(name: str, change: str, tmp_path: Path) -> None:
    assert infer(changed(name, change, tmp_path)) == 0


@pytest.mark.parametrize("change", ["history", "counter"])
@pytest.mark.parametrize("name", PROPERTIES)
def test_the_search_does_not_see_an_unread_variable(name: str, change: str, tmp_path: Path) -> None:
    def searched(file: Path) -> list[str]:
        module = load_module(file).main
        goal = next(d.body for s, d in module.definitions.items() if s.name == PROPERTIES[name])
        return [v.name for v in without_unread(read_system(module, "Spec"), [goal]).variables]

    assert searched(changed(name, change, tmp_path)) == searched(PROTOCOLS / f"{name}.tla")


def test_a_trace_shows_the_unread_variable(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = changed("TicketLock", "counter", tmp_path)
    text = file.read_text(encoding="utf-8")
    file.write_text(text.replace("ticket[p] = serving", "ticket[p] >= serving"), encoding="utf-8")
    assert infer(file) == 10
    assert "ticks = 0" in capsys.readouterr().out


FUND = r"""---- MODULE Fund ----
EXTENDS Integers, Sequences
CONSTANTS Member, Majority, Total
ASSUME Total \in Nat /\ \A Q \in Majority : Q \subseteq Member /\ Q # {}
VARIABLES agreed, left, spent, minutes
Init == agreed = {} /\ left = Total /\ spent = 0 /\ minutes = <<>>
Agree(m) == agreed' = agreed \cup {m} /\ UNCHANGED <<left, spent, minutes>>
Pay == /\ \E Q \in Majority : Q \subseteq agreed
       /\ left > 0 /\ %s
       /\ left' = left - 1 /\ spent' = spent + 1 /\ agreed' = {} /\ minutes' = Append(minutes, "paid")
Next == Pay \/ \E m \in Member : Agree(m)
Covered == spent <= Total
====
"""


@pytest.mark.slow
@pytest.mark.parametrize("guard", ["TRUE", pytest.param("Len(minutes) >= 0", marks=pytest.mark.slow)])
def test_quorums_and_a_sequence_do_not_hide_a_linear_equation(guard: str, tmp_path: Path) -> None:
    """If the sequence is read, the strategy for quorums and sequences fails, and the general one follows."""
    (tmp_path / "Fund.tla").write_text(FUND % guard, encoding="utf-8")
    assert run(["infer", str(tmp_path / "Fund.tla"), "--property", "Covered", "--jobs", "1"]) == 0
