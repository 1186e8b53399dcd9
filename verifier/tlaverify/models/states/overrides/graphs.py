"""The operators of Graphs and UndirectedGraphs whose definitions range over the infinite set of all paths.

A graph is a record with the fields ``node`` and ``edge``.  An edge is a pair, or a set if it is undirected.
"""

from typing import Any

from tlaverify.kernel.reachable import reachable
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.equality import member
from tlaverify.models.states.overrides.functions import as_set


def _neighbours(graph: Any) -> dict[Value, list[Value]]:
    nodes, edges = as_set(graph["node"]), as_set(graph["edge"])
    edge: Any = frozenset if any(type(e) is frozenset for e in edges) else tuple
    return {m: [n for n in nodes if member(edge((m, n)), edges)] for m in nodes}


def connected(m: Value, n: Value, graph: Any) -> bool:
    """``AreConnectedIn(m, n, graph)``."""
    return member(m, graph["node"]) and member(n, frozenset(reachable([m], _neighbours(graph).__getitem__)))


def components(graph: Any) -> frozenset[Value]:
    """``ConnectedComponents(graph)`` of an undirected graph."""
    neighbours = _neighbours(graph)
    return frozenset(frozenset(reachable([n], neighbours.__getitem__)) for n in neighbours)


def simple_paths(graph: Any) -> frozenset[Value]:
    """``SimplePath(graph)``: the paths without a repeated node."""
    neighbours = _neighbours(graph)
    paths: list[tuple[Value, ...]] = [(n,) for n in neighbours]
    for path in paths:  # grows during the iteration
        paths += [(*path, n) for n in neighbours[path[-1]] if n not in path]
    return frozenset(paths)
