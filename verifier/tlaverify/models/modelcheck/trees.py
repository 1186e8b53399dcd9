"""Decision trees that keep the results of generated code under the cells that it has read.

A node looks at some cells of a key, and leads to a result or to another node:

    while type(found) is TreeNode:
        found = found.table.get(key & found.field.mask)

A result is stored only where the nodes above it cover all cells that were read for it.  Correctness needs
nothing else; the shape of a tree only affects how often a result is found.

Source: U. Acar, G. Blelloch and R. Harper, "Selective memoization" (2003).
"""

from collections.abc import Sequence
from typing import Any, Final

from msgspec import Struct

from tlaverify.models.states.cells import CellSet, Projection, StateLayout

GUARD_BITS: Final = 10
"""The first cells that code reads get a node each, up to this many bits.  They often decide alone."""
_GUARD_LEVELS: Final = 3
_NODE_SIZE: Final = 4
"""A node takes as much memory as this many results."""
_MIN_SIZE: Final = 40_000
_MAX_PROJECTIONS: Final = 20_000


class TreeNode(Struct, eq=False):
    field: Projection
    table: dict[int, Any]


class Tree(Struct, eq=False):
    """``roots`` has a node or a result for each change of a step, or under 0 for a single state.

    read  all cells that were read for its results.
    """

    roots: dict[int, Any]
    size: int = 0
    read: CellSet = 0


class Forest:
    """All trees of a state space.  When they hold more than ``room`` results, the largest starts anew."""

    def __init__(self, layout: StateLayout) -> None:
        self._layout, self._size = layout, 0
        self._trees: list[Tree] = []
        self.room = 0

    def tree(self) -> Tree:
        self._trees.append(Tree({}))
        return self._trees[-1]

    def clear(self, tree: Tree) -> None:
        self._size -= tree.size
        tree.size = 0
        tree.roots.clear()

    def store(
        self, tree: Tree, root: int, key: int, reads: Sequence[CellSet], result: Any, *, size: int = 1
    ) -> None:
        """Keep a result for all keys that agree with ``key`` on the cells that were read.

        size  the number of small results that would take as much memory.
        """
        if self._size > _MIN_SIZE + self.room:
            self.clear(max(self._trees, key=lambda other: other.size))
        table, index, missing = tree.roots, root, 0
        for cells in reads:
            missing |= cells
        tree.read |= missing
        depth = bits = 0
        while missing:
            node = table.get(index)
            if type(node) is not TreeNode:
                node = table[index] = TreeNode(self._next_field(reads, missing, depth, bits), {})
                size += _NODE_SIZE
            field = node.field
            table, index = node.table, key & field.mask
            missing &= ~field.cells
            bits |= field.mask
            depth += 1
        table[index] = result
        tree.size += size
        self._size += size

    def _next_field(self, reads: Sequence[CellSet], missing: CellSet, depth: int, bits: int) -> Projection:
        projections = self._layout.projections
        if depth < _GUARD_LEVELS:
            first = projections[next(cells for cells in reads if cells & missing)]
            if (bits | first.mask).bit_count() <= GUARD_BITS:
                return first
        if missing in projections or len(projections) < _MAX_PROJECTIONS:
            return projections[missing]
        return self._layout.projection(v for v in self._layout.variables if v.field.cells & missing)
