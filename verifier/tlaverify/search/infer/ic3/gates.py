"""Transform circuits, and evaluate them for many states at once.  Each state is one bit of a vector."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Circuit, Lit
from tlaverify.kernel.meter import Operation, charge

type Words = NDArray[np.uint64]
type Indices = NDArray[np.intp]

WORD: Final = 64
ONES: Final = ~np.uint64(0)


def list_cone(circuit: Circuit, roots: Iterable[Lit], known: Collection[int] = ()) -> list[int]:
    """The nodes from which the roots are computed, each after its operands.  It stops at the known ones."""
    seen = {TRUE}
    todo = [abs(root) for root in roots]
    while todo:
        node = todo.pop()
        if node not in seen and node not in known:
            seen.add(node)
            todo += map(abs, circuit.parts(node) or ())
    charge(Operation.SIMULATED_GATE, 2 * len(seen))
    return sorted(seen)[1:]


class InputSubstitution:
    """Replaces inputs of a circuit by other literals."""

    def __init__(self, circuit: Circuit, values: Mapping[int, Lit]) -> None:
        self._circuit: Final = circuit
        self._known: Final = {TRUE: TRUE, **values}

    def apply(self, lit: Lit) -> Lit:
        known = self._known
        for node in () if abs(lit) in known else list_cone(self._circuit, [lit], known):
            parts = self._circuit.parts(node) or ()
            new = tuple(known[part] if part > 0 else -known[-part] for part in parts)
            known[node] = node if new == parts else self._circuit.and_(new)
        return known[lit] if lit > 0 else -known[-lit]


def _find_supports(circuit: Circuit, root: Lit, inputs: Collection[int]) -> dict[int, frozenset[int]]:
    """For each node of the root's cone, those of the inputs on which it depends."""
    supports = {TRUE: frozenset[int]()}
    for node in list_cone(circuit, [root]):
        own = frozenset([node] if node in inputs else [])
        supports[node] = own.union(*(supports[abs(part)] for part in circuit.parts(node) or ()))
    return supports


def solve_inputs(circuit: Circuit, guard: Lit, inputs: Collection[int]) -> dict[int, Lit]:
    r"""The definitions of the inputs that a conjunct of the guard determines: ``x \in r' <=> ...``."""
    supports = _find_supports(circuit, guard, inputs)
    constant = {node: node for node, own in supports.items() if not own}
    solved: dict[int, Lit] = {}
    seen = set()
    todo = [guard]
    while todo:
        lit = todo.pop()
        if lit in seen or not supports[abs(lit)]:
            continue
        seen.add(lit)
        first, *others = supports[abs(lit)]
        if not others and first not in solved:
            cone = list_cone(circuit, [lit], constant)
            fixed = {abs(p): abs(p) for node in cone for p in circuit.parts(node) or () if abs(p) in constant}
            if_true, if_false = (
                InputSubstitution(circuit, {**fixed, first: v}).apply(lit) for v in (TRUE, FALSE)
            )
            if if_true == -if_false:
                solved[first] = if_true
                continue
        if lit > 0:
            todo += circuit.parts(lit) or ()
    return solved


def list_allowed(circuit: Circuit, guard: Lit, inputs: Sequence[int]) -> list[Lit]:
    """For each input, that the guard may hold if it is false, and if it is true.  These have no inputs."""
    supports = _find_supports(circuit, guard, set(inputs))
    known: dict[tuple[Lit, Lit], Lit] = {}

    def relax(lit: Lit, given: Lit) -> Lit:
        if not supports[abs(lit)]:
            return lit
        key = lit, given if abs(given) in supports[abs(lit)] else TRUE
        if key not in known:
            parts = circuit.parts(abs(lit))
            if parts is None:
                known[key] = FALSE if lit == -given else TRUE
            elif lit > 0:
                known[key] = circuit.and_([relax(part, given) for part in parts])
            else:
                known[key] = circuit.or_([relax(-part, given) for part in parts])
        return known[key]

    return [relax(guard, given) for one in inputs for given in (-one, one)]


class GateProgram:
    """Evaluates a small cone gate by gate, on Python's integers."""

    def __init__(self, circuit: Circuit, roots: Sequence[Lit]) -> None:
        self._roots: Final = roots
        gates = ((node, circuit.parts(node)) for node in list_cone(circuit, roots))
        self._gates: Final = [(node, parts) for node, parts in gates if parts]
        self.size: Final = len(self._gates) + len(roots)

    def run(self, values: dict[int, int]) -> list[int]:
        """``values`` has the vectors of the inputs, and all ones for TRUE.  The gates are added to it."""
        ones = values[TRUE]
        for node, parts in self._gates:
            vector = ones
            for part in parts:
                vector &= values[part] if part > 0 else values[-part] ^ ones
            values[node] = vector
        return [values[root] if root > 0 else values[-root] ^ ones for root in self._roots]


class Layers:
    """Evaluates a large cone layer by layer, on arrays.  An input that is not listed is false."""

    def __init__(self, circuit: Circuit, inputs: Sequence[int], roots: Sequence[Lit]) -> None:
        depths: defaultdict[int, int] = defaultdict(int)
        groups: defaultdict[tuple[int, int], list[int]] = defaultdict(list)
        for node in list_cone(circuit, roots):
            if parts := circuit.parts(node):
                depths[node] = 1 + max([depths[abs(part)] for part in parts])
                groups[depths[node], len(parts)].append(node)
        # Row 2 * n has the value of the node at place n, and the next row has its negation.
        places = {node: place for place, node in enumerate((FALSE, TRUE, *inputs))}
        self._first_gate: Final = len(places)
        self._layers: Final[list[Indices]] = []

        def find_row(lit: Lit) -> int:
            return 2 * places.get(abs(lit), 0) + (lit < 0)

        for _, nodes in sorted(groups.items()):
            rows = [[find_row(part) for part in circuit.parts(node) or ()] for node in nodes]
            self._layers.append(np.array(rows, np.intp).T)
            places.update((node, place) for place, node in enumerate(nodes, len(places)))
        self._count: Final = len(places)
        self._roots: Final = np.array([find_row(root) for root in roots], np.intp)
        self._size: Final = sum(layer.size for layer in self._layers) + len(roots)
        charge(Operation.SIMULATED_GATE, self._size)

    def run(self, inputs: Words) -> Words:
        """A row of words for each root, from one for each input."""
        values = np.zeros((2 * self._count, inputs.shape[1]), np.uint64)
        values[2] = ONES
        start = 2 * self._first_gate
        values[4:start:2] = inputs
        values[1:start:2] = ~values[:start:2]
        for layer in self._layers:
            end = start + 2 * layer.shape[1]
            values[start:end:2] = np.bitwise_and.reduce(values[layer], axis=0)
            values[start + 1 : end : 2] = ~values[start:end:2]
            start = end
        charge_words(self._size * (4 + 2 * inputs.shape[1]), len(self._layers))
        return values[self._roots]


def charge_words(words: int, calls: int = 1) -> None:
    """Count operations on arrays.  Each group of calls has a fixed cost."""
    charge(Operation.WORD, words + 10_000 * calls)


def pack_states(states: NDArray[np.uint8]) -> Words:
    """From a row of bits for each state to a row of words for each latch.  The last word repeats states."""
    count = -(-len(states) // WORD) * WORD
    filled = states[np.arange(count) % len(states)]
    return np.ascontiguousarray(np.packbits(filled.T, axis=1, bitorder="little")).view("<u8")


def unpack_states(words: Words) -> NDArray[np.uint8]:
    return np.unpackbits(np.ascontiguousarray(words).view(np.uint8), axis=-1, bitorder="little").T


def to_words(vectors: Sequence[int], width: int) -> Words:
    data = b"".join([vector.to_bytes(width // 8, "little") for vector in vectors])
    return np.frombuffer(data, "<u8").reshape(len(vectors), width // WORD)


def to_vectors(words: Words) -> list[int]:
    return [int.from_bytes(row.tobytes(), "little") for row in words]
