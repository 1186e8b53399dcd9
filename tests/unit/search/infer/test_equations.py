"""Linear equations that the states of small instances satisfy, and what is proved with them."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow

POOL = r"""---- MODULE Pool ----
EXTENDS Integers, FiniteSets
CONSTANTS Thread, Permits
ASSUME Given == IsFiniteSet(Thread) /\ Permits \in Nat
VARIABLES free, pc
Init == free = Permits /\ pc = [t \in Thread |-> "out"]
Enter(t) == pc[t] = "out" /\ %s /\ free' = free - 1 /\ pc' = [pc EXCEPT ![t] = "in"]
Leave(t) == pc[t] = "in" /\ free' = free + 1 /\ pc' = [pc EXCEPT ![t] = "out"]
Next == \E t \in Thread : Enter(t) \/ Leave(t)
Spec == Init /\ [][Next]_<<free, pc>>
Few == Cardinality({t \in Thread : pc[t] = "in"}) <= Permits
====
"""


@pytest.mark.parametrize(("guard", "code"), [("free > 0", 0), ("free >= 0", 10)])
def test_what_is_free_and_what_is_taken_add_up(
    guard: str, code: int, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "Pool.tla").write_text(POOL % guard, encoding="utf-8")
    assert run(["infer", str(tmp_path / "Pool.tla"), "-p", "Few", "--verbose", "--jobs", "1"]) == code
    said = capsys.readouterr().out
    assert ('free + Cardinality({t \\in Thread : pc[t] = "in"}) = Permits' in said) == (code == 0)
    assert ("Few is false in a reachable state" in said) == (code == 10)


CHANGE = r"""---- MODULE Change ----
EXTENDS Naturals
CONSTANT Total
ASSUME Total \in Nat
VARIABLES ones, twos
Init == ones = Total /\ twos = 0
Join == ones >= 2 /\ ones' = ones - 2 /\ twos' = twos + 1
Split == twos > 0 /\ ones' = ones + 2 /\ twos' = twos - 1
Next == Join \/ Split
Spec == Init /\ [][Next]_<<ones, twos>>
NoGain == ones <= Total
====
"""


CREDITS = r"""---- MODULE Credits ----
EXTENDS Naturals
CONSTANT Window
ASSUME Window \in Nat
VARIABLES credit, owed, sent, read, wire, held
Init == credit = Window /\ owed = 0 /\ sent = 0 /\ read = 0 /\ wire = 0 /\ held = 0
Send == /\ credit > 0 /\ credit' = credit - 1 /\ sent' = sent + 1 /\ wire' = wire + 1
        /\ UNCHANGED <<owed, read, held>>
Receive == wire > 0 /\ wire' = wire - 1 /\ held' = held + 1 /\ UNCHANGED <<credit, owed, sent, read>>
Read == /\ held > 0 /\ held' = held - 1 /\ read' = read + 1 /\ owed' = owed + 1
        /\ UNCHANGED <<credit, sent, wire>>
Grant == credit' = credit + owed /\ owed' = 0 /\ UNCHANGED <<sent, read, wire, held>>
Spec == Init /\ [][Send \/ Receive \/ Read \/ Grant]_<<credit, owed, sent, read, wire, held>>
NoGain == read <= sent
====
"""


@pytest.mark.parametrize(
    ("name", "text", "equation"),
    [("Change", CHANGE, "ones + 2 * twos = Total"), ("Credits", CREDITS, "read + wire + held = sent")],
    ids=["with factors", "the short difference of two long ones"],
)
def test_an_equation_is_the_lemma(
    name: str, text: str, equation: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / f"{name}.tla").write_text(text, encoding="utf-8")
    assert run(["infer", str(tmp_path / f"{name}.tla"), "-p", "NoGain", "--verbose", "--jobs", "1"]) == 0
    assert equation in capsys.readouterr().out
