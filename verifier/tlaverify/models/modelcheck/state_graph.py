"""The explored states with their steps, for drawing."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from msgspec import Struct

from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.graph import ExploredGraph
from tlaverify.models.modelcheck.space import StateSpace


class GraphEdge(NamedTuple):
    """A step between two numbered states.  It is not ``exact`` if a reduction has replaced its target."""

    source: int
    target: int
    action: str
    exact: bool


class LabelledGraph(Struct, frozen=True):
    """The first ``initial`` of the ``states`` are the initial ones."""

    states: list[dict[str, Value]]
    initial: int
    edges: list[GraphEdge]


def label_graph(space: StateSpace, graph: ExploredGraph, allows: Callable[[int, int], bool]) -> LabelledGraph:
    """Find the steps again, which the exploration does not keep.  ``allows`` tests the constraints."""
    system, fingerprint = space.instance.system, graph.fingerprint or (lambda key: key)
    keys = list(graph.roots)
    numbers = {fingerprint(key): number for number, key in enumerate(keys)}
    edges: dict[GraphEdge, None] = {}
    for source, key in enumerate(keys):  # grows during the iteration
        for action, change in space.transitions.steps(key, lambda *_: None):
            after = key ^ change
            if graph.knows(after) and allows(key, after):
                target = numbers.setdefault(fingerprint(after), len(keys))
                if target == len(keys):
                    keys.append(after)
                edges[GraphEdge(source, target, system.actions[action].name, keys[target] == after)] = None
    names = [variable.name for variable in system.variables]
    states = [dict(zip(names, space.state(key), strict=True)) for key in keys]
    return LabelledGraph(states, len(graph.roots), list(edges))
