"""Random walks reach rare actions, and end however fast the number of successors grows."""

from pathlib import Path

from tlaverify.kernel.meter import METER
from tlaverify.language.semantics.load import load_module
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.walks import spread
from tlaverify.models.systems.read import read_system

GOSSIP = r"""---- MODULE Gossip ----
EXTENDS Naturals
VARIABLES sent, known
Init == sent = 0 /\ known = {}
Send == sent' = sent + 1 /\ sent < 16 /\ UNCHANGED known
Learn == known' \in SUBSET (1..sent) /\ UNCHANGED sent
Next == Send \/ Learn
Spec == Init /\ [][Next]_<<sent, known>>
====
"""
DICE = r"""---- MODULE Dice ----
EXTENDS Naturals
VARIABLES face, laps
Init == face = 1 /\ laps = 0
Roll == face' \in 1..1000 /\ UNCHANGED laps
Lap == laps' = laps + 1 /\ UNCHANGED face
Never == face = 0 /\ laps' = 0 /\ UNCHANGED face
Next == Never \/ Roll \/ Lap
====
"""


def test_a_walk_ends_where_the_successors_keep_doubling(tmp_path: Path) -> None:
    """Without the bound on ``sent``, a walk to depth 60 would have to list 2^60 successors."""
    (tmp_path / "Gossip.tla").write_text(GOSSIP, encoding="utf-8")
    instance = Instance(read_system(load_module(tmp_path / "Gossip.tla").main), {})
    states = spread(instance, 150, lambda _: True)
    assert max(sent for sent, _ in states) == 13  # this state has 8,192 successors


def test_a_walk_takes_a_rare_action_and_passes_over_disabled_ones(tmp_path: Path) -> None:
    (tmp_path / "Dice.tla").write_text(DICE, encoding="utf-8")
    instance = Instance(read_system(load_module(tmp_path / "Dice.tla").main), {})
    states = spread(instance, 40, lambda _: True)
    assert len(states) >= 40
    assert max(laps for _, laps in states) >= 5  # only one of 1,000 successors begins a new lap


def test_an_action_is_charged_once_for_its_code(tmp_path: Path) -> None:
    """Or a search through constants without initial states would never reach its limit."""
    (tmp_path / "Dice.tla").write_text(DICE, encoding="utf-8")
    instance = Instance(read_system(load_module(tmp_path / "Dice.tla").main), {})
    before = METER.spent
    instance.action(1)
    compiled = METER.spent
    instance.action(1)
    assert before < compiled == METER.spent
