"""As many distinct states as TLC finds, on this repository's own systems."""

import re
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
from configured_instances import configured

from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.load import library_modules, load_module
from tlaverify.models.states.tlc.configuration import read_configuration

pytestmark = pytest.mark.slow

SPECS = Path(__file__).parents[4] / "specs"
ITS_OWN = {"Naturals", "Integers", "Reals", "Sequences", "FiniteSets", "Bags", "TLC", "Randomization"}
"""The modules that TLC has itself: of these it must not read ours."""

# Each: the system, what the module MC adds to it, its configuration, and the number of states.
SYSTEMS = [
    (
        "paxos/PaxosHistVar",
        "CONSTANTS a1, a2\nPairs == {{a1, a2}, {a2}}\nSomeNat == 0..1",
        "CONSTANTS Acceptors = {a1, a2} Values = {v1, v2} a1 = a1 a2 = a2 None = None Quorums <- Pairs "
        "Nat <- SomeNat",
        377,
    ),
    (
        "bakery/BakeryDeconstructedAtomic",
        "SomeNat == 0..3\nLow == \\A i \\in Procs : number[i] < 3",
        "CONSTANTS N = 2 qm = qm Nat <- SomeNat CONSTRAINT Low",
        292,
    ),
]


@pytest.mark.slow
@pytest.mark.parametrize(("system", "text", "cfg", "count"), SYSTEMS, ids=[s[0] for s in SYSTEMS])
def test_distinct_states(
    system: str, text: str, cfg: str, count: int, tlc: Callable[..., str], tmp_path: Path
) -> None:
    source = SPECS / f"{system}.tla"
    for file in source.parent.glob("*.tla"):
        shutil.copy(file, tmp_path)
    for name, library in library_modules().items():
        if name not in ITS_OWN:
            shutil.copy(library, tmp_path)
    module = f"---- MODULE MC ----\nEXTENDS {source.stem}\n{text}\n====\n"
    (tmp_path / "MC.tla").write_text(module, encoding="utf-8")
    (tmp_path / "MC.cfg").write_text(f"SPECIFICATION Spec\n{cfg}\n", encoding="utf-8")

    found = configured(
        load_module(tmp_path / "MC.tla").main, read_configuration(f"SPECIFICATION Spec\n{cfg}", "MC.cfg"),
        Place("MC.cfg", 1, 1, 1, 1),
    )  # fmt: skip
    keep = [found.instance.predicate(c) for c in found.constraints]
    reached = found.instance.explore(10_000, (lambda s: all(k(s) for k in keep)) if keep else None)
    assert reached.complete

    said = tlc(tmp_path / "MC.tla", "-deadlock")
    distinct = re.search(r"(\d+) distinct states found, 0 states left", said)
    assert distinct is not None, said
    assert int(distinct[1]) == len(reached.states) == count


def test_a_replacement_may_call_what_it_replaces(tlc: Callable[..., str], tmp_path: Path) -> None:
    """``M!Send`` is the original Send, but M!Resend calls the new one."""
    module = """---- MODULE M ----
EXTENDS Naturals
VARIABLE sent
Init == sent = <<0, 0>>
Send(i) == sent' = [sent EXCEPT ![i] = @ + 1]
Resend(i) == sent[i] > 1 /\\ Send(3 - i)
Next == \\E i \\in {1, 2} : Send(i) \\/ Resend(i)
Spec == Init /\\ [][Next]_sent
====
""".replace("\\\\", "\\")
    more = """---- MODULE MC ----
EXTENDS M
Old == INSTANCE M
Few(i) == sent[1] + sent[2] < 3 + i /\\ Old!Send(i)
====
""".replace("\\\\", "\\")
    text = "SPECIFICATION Spec CONSTANT Send <- Few"
    for name, written in (("M.tla", module), ("MC.tla", more), ("MC.cfg", text)):
        (tmp_path / name).write_text(written, encoding="utf-8")
    place = Place("MC.cfg", 1, 1, 1, 1)
    found = configured(load_module(tmp_path / "MC.tla").main, read_configuration(text, "MC.cfg"), place)
    reached = found.instance.explore(1000)
    said = tlc(tmp_path / "MC.tla", "-deadlock")
    assert reached.complete and f"{len(reached.states)} distinct states found, 0 states left" in said
