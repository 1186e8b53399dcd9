"""Strategies: the data that configures the synthesis loop. ``strategies.toml`` has their values."""

import math
import tomllib
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from msgspec import Struct

from tlaverify.induction.problem.families import find_families
from tlaverify.induction.problem.problem import Problem
from tlaverify.models.states.constants import small_instances
from tlaverify.search.infer.grammar.from_types import TypedSystem
from tlaverify.search.infer.grammar.grammar import GrammarRules
from tlaverify.search.infer.learn.learner import Learner
from tlaverify.search.infer.learn.set_cover import SetCover, Sorcar
from tlaverify.search.infer.learn.unsat_cores import UnsatCores
from tlaverify.search.infer.samples.instances import SEARCH_STATES, Instances
from tlaverify.search.infer.samples.sample import Sample

_LEARNERS: Final[Mapping[str, type[Learner]]] = {
    "written": Learner,
    "set-cover": SetCover,
    "unsat-cores": UnsatCores,
    "sorcar": Sorcar,
}
_SAMPLES: Final[Mapping[str, Callable[[Instances], Iterable[Sample]]]] = {
    "small": Instances.sample_first,
    "largest-complete": Instances.sample_largest_complete,
    "smaller": Instances.sample_smaller,
    "larger": Instances.sample_larger,
    "others": Instances.sample_others,
    "first-deep": lambda instances: instances.sample_deep()[:1],
    "other-deep": lambda instances: instances.sample_deep()[1:],
}
_REQUIREMENTS: Final[Mapping[str, Callable[[Problem], bool]]] = {
    "sequences": lambda problem: bool(TypedSystem(problem.system, problem.typing.types).select_parts("Seq")),
    "quorums": lambda problem: bool(find_families(small_instances(problem.system, 2)[0])),
}


class SizePlan(Struct, frozen=True):
    """Chooses the instances of a search; ``strategies.toml`` explains the fields."""

    search: str
    held: str
    tests: str
    ground_limits: tuple[int, int, int]
    states: int = SEARCH_STATES
    sequences: bool = False
    wider_steps: bool = False

    def take_samples(self, which: str, instances: Instances) -> Iterable[Sample]:
        """Sample the instances that ``search``, ``held`` or ``tests`` names. Raises Violated, NotExplored."""
        return _SAMPLES[which](instances)


class InferenceStrategy(Struct, frozen=True):
    """One configuration of the synthesis loop; ``strategies.toml`` explains the fields."""

    sizes: SizePlan
    grammar: GrammarRules
    learners: tuple[Learner, ...]
    max_work: float
    max_gates: float
    max_eager_gates: int
    max_lemmas: int
    announcement: str = ""
    requires: Sequence[str] = ()
    first_rounds: float = math.inf
    first_share: float = 0.0
    max_rounds: float = math.inf
    refinements: int = 0
    quorum_facts: bool = False
    reported: bool = True
    shared: bool = True
    minimises: bool = False
    prefers_resolving: bool = False

    def applies(self, problem: Problem) -> bool:
        """Whether the problem has what the strategy's atoms are about. Raises NotExplored."""
        return all(_REQUIREMENTS[name](problem) for name in self.requires)


def read_strategies(text: str) -> dict[str, InferenceStrategy]:
    """Parse strategies in the format of ``strategies.toml``, and return them by name."""
    data = tomllib.loads(text)

    def make_learner(name: str) -> Learner:
        fields: dict[str, Any] = {}
        while name in data["learner"]:  # a learner inherits the fields of its kind
            fields = data["learner"][name] | fields
            name = fields.pop("kind")
        return _LEARNERS[name](**fields)

    strategies = {}
    for name, own in data["strategy"].items():
        settings = data["defaults"] | own
        settings["sizes"] = SizePlan(**own["sizes"])
        settings["grammar"] = GrammarRules(**own.get("grammar", {}))
        settings["learners"] = tuple(map(make_learner, own["learners"]))
        strategies[name] = InferenceStrategy(**settings)
    return strategies


STRATEGIES: Final = read_strategies((Path(__file__).parents[1] / "strategies.toml").read_text("utf-8"))
