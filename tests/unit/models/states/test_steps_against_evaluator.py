"""What the generated code takes for a step is one by the evaluator, and what it does not is none."""

import random
from pathlib import Path

import pytest

from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.read import read_system

SPECS = Path(__file__).parents[4] / "specs"


def named(instance: Instance, state: State) -> dict[Symbol, Value]:
    return dict(zip(instance.system.variables, state, strict=True))


@pytest.mark.parametrize(
    "system", ["paxos/PaxosHistVar", "bakery/BakeryDeconstructed", "bakery/BakeryDistributed"]
)
def test_steps(system: str) -> None:
    instance, *_ = small_instances(read_system(load_module(SPECS / f"{system}.tla").main), 2)
    reached = instance.explore(300)
    chance = random.Random(1)
    checked = {True: 0, False: 0}
    for _ in range(30):
        before = chance.choice(reached.states)
        following = set(instance.successors(before))
        others = [chance.choice(reached.states), *list(following)[:1]]
        for after in others:
            meaning = Interpretation(
                instance.constants,
                named(instance, before),
                named(instance, after),
                instance.system.definitions,
            )
            found = truth(instance.system.next, meaning)
            if isinstance(found, bool):
                assert found == (after in following)
                checked[found] += 1
    assert min(checked.values()) >= 10, checked
