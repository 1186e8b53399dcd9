"""Compare ``check``, ``infer``, ``inductive`` and the gate with brute force, on random specifications.

A specification has a number, a label, and guarded actions that are also Python functions.  Its invariant may
lack types, its model may name other steps than ``Spec``, and a switch may turn an action on.
"""

import random
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import product
from pathlib import Path

import pytest
import sampling
from commands import Finished

NUMBERS = range(6)
LABELS = ("a", "b", "c")
UNIVERSE = [*product(range(-2, 10), (*LABELS, "other"))]
"""No formula tells a number or a string outside of these from one inside."""

type State = tuple[int, str]


@dataclass(frozen=True)
class Action:
    """From this number and this label, or any other label, to ``after``.  A bug needs the switch."""

    number: int
    label: str
    is_negated: bool
    after: State
    is_bug: bool

    def is_enabled(self, state: State) -> bool:
        return state[0] == self.number and (state[1] == self.label) != self.is_negated

    def write(self) -> str:
        guard = f'x = {self.number} /\\ pc {"#" if self.is_negated else "="} "{self.label}"'
        effect = f"x' = {self.after[0]} /\\ pc' = \"{self.after[1]}\""
        return f"({'Bug /\\ ' if self.is_bug else ''}{guard} /\\ {effect})"


@dataclass(frozen=True)
class Drawn:
    """``extra`` is the action that the model adds to Next, if any.  The invariant keeps x in 0..5."""

    actions: Sequence[Action]
    extra: Action | None
    switch: bool
    is_typed: bool

    def list_successors(self, state: State) -> Iterator[State]:
        for action in (*self.actions, *filter(None, [self.extra])):
            if action.is_enabled(state) and (self.switch or not action.is_bug):
                yield action.after

    def satisfies(self, state: State) -> bool:
        return state[0] in NUMBERS and (state[1] in LABELS or not self.is_typed)

    @property
    def is_invariant(self) -> bool:
        reached: list[State] = [(0, "a")]
        for state in reached:  # grows during the iteration
            reached += (after for after in set(self.list_successors(state)) if after not in reached)
        return all(map(self.satisfies, reached))

    @property
    def is_inductive(self) -> bool:
        starts = filter(self.satisfies, UNIVERSE)
        return all(self.satisfies(after) for state in starts for after in self.list_successors(state))

    def save(self, folder: Path) -> None:
        types = 'x \\in Int /\\ pc \\in {"a", "b", "c"} /\\ ' if self.is_typed else ""
        module = [
            "---- MODULE Drawn ----",
            "EXTENDS Integers",
            "CONSTANT Bug",
            "ASSUME Bug \\in BOOLEAN",
            "VARIABLES x, pc",
            'Init == x = 0 /\\ pc = "a"',
            "Next == " + " \\/ ".join(action.write() for action in self.actions),
            *([f"MoreNext == Next \\/ {self.extra.write()}"] if self.extra else []),
            "Spec == Init /\\ [][Next]_<<x, pc>>",
            f"Inv == {types}0 <= x /\\ x <= 5",
            "====",
        ]
        steps = "INIT Init NEXT MoreNext" if self.extra else "SPECIFICATION Spec"
        switch = "TRUE" if self.switch else "FALSE"
        files = {
            "Drawn.tla": "\n".join(module),
            "Drawn.cfg": f"{steps} CONSTANT Bug = {switch} INVARIANT Inv CHECK_DEADLOCK FALSE",
            "tlaverify.toml": '[[inductive]]\nmodule = "Drawn.tla"\ninvariants = ["Inv"]\n',
        }
        for name, text in files.items():
            (folder / name).write_text(text, encoding="utf-8")


def draw(seed: int) -> Drawn:
    """A short cycle of harmless steps, and some actions that may leave the invariant."""
    chance = random.Random(seed)
    cycle: list[State] = [(0, "a"), *((n, chance.choice(LABELS)) for n in chance.sample(NUMBERS[1:], 2))]

    def draw_risk(is_bug: bool) -> Action:
        number, label = chance.choice([*cycle, (chance.choice(NUMBERS), chance.choice(LABELS))])
        after = chance.choice([-1, 3, 7, 9]), chance.choice(LABELS)
        return Action(number, label, chance.random() < 0.4, after, is_bug)

    steps = zip(cycle, [*cycle[1:], cycle[0]], strict=True)
    actions = [Action(*before, False, after, False) for before, after in steps]
    actions += (draw_risk(is_bug) for is_bug in (False, True) if chance.random() < 0.5)
    extra = draw_risk(False) if chance.random() < 0.4 else None
    return Drawn(actions, extra, switch=chance.random() < 0.25, is_typed=chance.random() < 0.3)


@pytest.mark.mostly_slow(8)
@pytest.mark.parametrize("seed", sampling.sample(range(192), 12))
def test_all_commands_agree_with_brute_force(
    seed: int, tmp_path: Path, run_verify: Callable[[str], Finished]
) -> None:
    drawn = draw(seed)
    drawn.save(tmp_path)
    invariance = 0 if drawn.is_invariant else 10
    inductiveness = 0 if drawn.is_inductive else 10
    expected = {
        "check Drawn.cfg -p Inv": invariance,
        "infer Drawn.tla -p Inv": invariance,
        "inductive Drawn.tla -p Inv": inductiveness,
        "inductive Drawn.tla -p Inv --fixed-constants": inductiveness,
        "ledger update --accept-regressions": inductiveness,
        "ledger check": inductiveness,
    }
    found = {command: run_verify(f"{command} --jobs 1").code for command in expected}
    assert found == expected, (tmp_path / "Drawn.tla").read_text(encoding="utf-8")
