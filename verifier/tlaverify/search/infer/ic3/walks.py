"""Random walks on the circuit, a thousand at once.  They need no list of states or constants.

Each round goes on from states in which a rare pair of latches is true, so that the walks get deep.  A small
space is then completed breadth first.
Source: N. Lipovetzky and H. Geffner, "Width and serialization of classical planning problems", ECAI 2012.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise, product
from random import Random
from typing import Final, NamedTuple

import numpy as np
from numpy.typing import NDArray

from tlaverify.encodings.finite.circuit import TRUE, Lit
from tlaverify.kernel.meter import Operation, charge
from tlaverify.search.infer.ic3.clauses import ClauseSolver, GaveUp
from tlaverify.search.infer.ic3.gates import (
    WORD,
    GateProgram,
    Layers,
    Words,
    charge_words,
    list_allowed,
    pack_states,
    to_vectors,
    to_words,
    unpack_states,
)
from tlaverify.search.infer.ic3.machine import CircuitMachine

_WALKS: Final = 1_024
_ROUNDS: Final = 20
_IDLE_ROUNDS: Final = 2
_SWEEPS: Final = range(4, 25)
"""In a sweep, each walk may take each action once.  A round has more of them if the actions are few."""
_ACTIONS_PER_ROUND: Final = 1_200
_SNAPSHOTS: Final = (0, 1, 2, 4, 8, 12, 18, 24)
"""When the states are recorded, in parts of a round.  Where sets only grow, the early ones differ most."""
_KEPT_PER_ROUND: Final = 2_048
_MAX_LISTED: Final = 16_384
"""With more states, the walks go on."""
_INITIAL_STATES: Final = 64
_FEATURES: Final = 384
"""The pairs of so many latches are counted.  Symmetric latches stand in for the others."""

type Bits = NDArray[np.uint8]


class CircuitStep(NamedTuple):
    """A ground action by its index, and those of its inputs that are true."""

    action: int
    inputs: frozenset[Lit]


class CircuitPath(NamedTuple):
    """A behaviour of the circuit, from the latches that are true at first."""

    start: frozenset[Lit]
    steps: tuple[CircuitStep, ...]


class Move(NamedTuple):
    """An action that some walks have taken, with a bit for each walk."""

    action: int
    taken: int
    inputs: Sequence[int]


class _ActionPrograms(NamedTuple):
    allowed: GateProgram
    guards: GateProgram
    changes: GateProgram


class Walker:
    """Takes steps in many states at once.  The states are a vector for each latch, and all ones for TRUE."""

    def __init__(self, machine: CircuitMachine, chance: Random) -> None:
        self.machine: Final = machine
        self._chance: Final = chance
        circuit = machine.circuit
        self._programs: Final = [
            _ActionPrograms(
                GateProgram(
                    circuit, list_allowed(circuit, action.enabled, action.inputs) if action.inputs else []
                ),
                GateProgram(
                    circuit,
                    [action.enabled, circuit.and_((action.possible, circuit.or_(action.escapes.values())))],
                ),
                GateProgram(circuit, [*action.changes.values()]),
            )
            for action in machine.actions
        ]
        self.escape: tuple[int, Move] | None = None
        """The first move of the last ``walk`` that has left the types, after so many other moves."""

    def begin(self, states: Words) -> dict[int, int]:
        ones = (1 << WORD * states.shape[1]) - 1
        return {TRUE: ones, **dict(zip(self.machine.states.latches, to_vectors(states), strict=True))}

    def apply(self, number: int, values: dict[int, int], taken: int) -> int:
        """Take the action in these walks, with the inputs in ``values``.  Returns those that have changed."""
        changed = 0
        new = self._programs[number].changes.run(values)
        for latch, vector in zip(self.machine.actions[number].changes, new, strict=True):
            flipped = (values[latch] ^ vector) & taken
            values[latch] ^= flipped
            changed |= flipped
        return changed

    def test(self, number: int, values: dict[int, int]) -> list[int]:
        """The walks in which the action is enabled, and those in which it escapes."""
        return self._programs[number].guards.run(values)

    def list_successors(self, states: Bits) -> Iterator[tuple[Move, int, Bits]]:
        """For each action: the states that it changes, those in which it escapes, and the changed states.

        No action may have inputs.
        """
        packed = pack_states(states)
        start = self.begin(packed)
        real = (1 << len(states)) - 1
        for number, programs in enumerate(self._programs):
            enabled, escapes = self.test(number, start)
            charge(Operation.SIMULATED_GATE, programs.guards.size + 8)
            if not (enabled or escapes):
                continue
            values = dict(start)
            taken = self.apply(number, values, enabled & real)
            vectors = [taken, *(values[latch] for latch in self.machine.states.latches)]
            rows = unpack_states(to_words(vectors, WORD * packed.shape[1]))
            charge(Operation.SIMULATED_GATE, 2 * programs.changes.size + 2 * len(vectors))
            charge_words(rows.size // 2)
            yield Move(number, taken, ()), escapes & real, rows[rows[:, 0] > 0, 1:]

    def walk(self, values: dict[int, int], moves: list[Move]) -> Iterator[Words]:
        """Yield the states at intervals.  The moves so far are in the list."""
        actions = self.machine.actions
        ones = values[TRUE]
        width = ones.bit_length()
        draw = self._chance.getrandbits
        # Each walk has its own favourite actions (Groce et al., "Swarm testing", 2012).
        rates = {action: (draw(width), draw(width)) for action in dict.fromkeys(a.action for a in actions)}
        sweeps = min(_SWEEPS[-1], max(_SWEEPS[0], _ACTIONS_PER_ROUND // max(1, len(actions))))
        order = [n for _ in range(sweeps) for n in self._chance.sample(range(len(actions)), len(actions))]
        self.escape = None
        for start, end in pairwise(len(order) * part // _SNAPSHOTS[-1] for part in _SNAPSHOTS):
            work = 0
            for number in order[start:end]:
                action = actions[number]
                programs = self._programs[number]
                allowed = programs.allowed.run(values)
                for one, if_false, if_true in zip(action.inputs, allowed[::2], allowed[1::2], strict=True):
                    values[one] = if_true & (draw(width) | if_false ^ ones)
                enabled, escapes = programs.guards.run(values)
                inputs = [values[one] for one in action.inputs]
                if escapes and self.escape is None:
                    self.escape = len(moves), Move(number, escapes, inputs)
                work += programs.allowed.size + programs.guards.size + 8
                if enabled:
                    often, seldom = rates[action.action]
                    enabled &= draw(width) & (often | draw(width)) & (seldom | draw(width) & draw(width))
                    moves.append(Move(number, self.apply(number, values, enabled), inputs))
                    work += 2 * programs.changes.size + 8
            charge(Operation.SIMULATED_GATE, work)
            yield to_words([values[latch] for latch in self.machine.states.latches], width)


class WalkedStates:
    """The distinct states of all rounds, each with the way to it.  Raises GaveUp without any.

    states  a row of latches for each, the initial ones first.
    escape  a path whose last step leaves the types, if the walks have met one.  They end there.
    """

    def __init__(self, walker: Walker, chance: Random) -> None:
        self._walker: Final = walker
        self._chance: Final = chance
        self._space: Final = walker.machine.states
        self.states: Bits = np.zeros((0, len(self._space.latches)), np.uint8)
        self.escape: CircuitPath | None = None
        self._seen: Final[set[bytes]] = set()
        self._origins: Final[list[tuple[int, int, int]]] = []
        """For each state: its round or -1, the number of moves before it, and its walk."""
        self._rounds: Final[list[tuple[list[int], list[Move]]]] = []
        """The state from which each walk has begun, and the moves."""
        initial = self._recombine(self._draw_initial())
        self._keep(initial, [(-1, 0, 0)] * len(initial), _KEPT_PER_ROUND)
        self._initial: Final = range(len(self.states))
        self._rarity: Final = _Rarity(self._space.latches, self._space.maker.groups, chance)
        self._rarity.count(self.states)
        self._idle = 0
        self._walked = 0
        self._expanded = 0
        """The successors of so many states are known."""
        self._can_list: Final = not any(action.inputs for action in walker.machine.actions)
        self._is_listing = False

    @property
    def is_closed(self) -> bool:
        """Whether each successor of a state is among the states."""
        return self._expanded == len(self.states)

    @property
    def is_finished(self) -> bool:
        is_spent = self._walked >= _ROUNDS or self._idle >= _IDLE_ROUNDS
        return (is_spent and not self._is_listing) or self.is_closed or self.escape is not None

    def advance(self) -> None:
        """Add a round of walks.  Once these find little, list the remaining states breadth first."""
        count = len(self.states)
        if self._is_listing:
            self._expand()
        else:
            self._walk()
            self._is_listing = self._can_list and len(self.states) - count < _WALKS // 2
        self._rarity.count(self.states[count:])
        if len(self.states) > _MAX_LISTED:
            self._is_listing = False

    def _expand(self) -> None:
        """Add the successors of all states that have not had their turn."""
        starts = list(range(self._expanded, len(self.states)))
        self._expanded = len(self.states)
        found = [self.states[:0]]
        origins: list[tuple[int, int, int]] = []
        for move, escapes, successors in self._walker.list_successors(self.states[starts]):
            if escapes:
                start, steps = self.find_path(starts[escapes.bit_length() - 1])
                self.escape = CircuitPath(start, (*steps, CircuitStep(move.action, frozenset())))
                return
            found.append(successors)
            lanes = np.flatnonzero(unpack_states(to_words([move.taken], -(-len(starts) // WORD) * WORD)))
            origins += product([len(self._rounds)], [1], lanes.tolist())
            self._rounds.append((starts, [move]))
        self._keep(np.vstack(found), origins, _MAX_LISTED)

    def _walk(self) -> None:
        self._walked += 1
        count = len(self.states)
        number = len(self._rounds)
        starts = self._rarity.choose_states(_WALKS // 2)
        starts += self._chance.choices(self._initial, k=_WALKS // 4)
        starts += self._chance.choices(range(count), k=_WALKS - len(starts))
        moves: list[Move] = []
        self._rounds.append((starts, moves))
        found = []
        origins: list[tuple[int, int, int]] = []
        for snapshot in self._walker.walk(self._walker.begin(pack_states(self.states[starts])), moves):
            found.append(unpack_states(snapshot))
            origins += product([number], [len(moves)], range(_WALKS))
        if self._walker.escape is not None:
            length, move = self._walker.escape
            walk = move.taken.bit_length() - 1
            start, steps = self._trace_back((number, length, walk))
            self.escape = CircuitPath(start, (*steps, self._read_step(move, walk)))
        self._keep(np.vstack(found), origins, _KEPT_PER_ROUND)
        self._idle = self._idle + 1 if len(self.states) == count else 0

    def _keep(self, states: Bits, origins: Sequence[tuple[int, int, int]], most: int) -> None:
        keys = np.packbits(states, axis=1)
        width = keys.shape[1]
        data = keys.tobytes()
        new = {data[n * width : (n + 1) * width]: n for n in reversed(range(len(states)))}
        kept = [key for key in new if key not in self._seen]
        if len(kept) > most:
            kept = self._chance.sample(kept, most)
        self._seen.update(kept)
        numbers = sorted(new[key] for key in kept)
        self.states = np.vstack([self.states, states[numbers]])
        self._origins.extend(origins[number] for number in numbers)
        charge(Operation.SIMULATED_GATE, 3 * len(states))
        charge_words(2 * states.size)

    def _draw_initial(self) -> Bits:
        """Each latch gets a random value, as far as Init and the assumptions allow."""
        space = self._space
        solver = ClauseSolver(space.circuit)
        solver.require([space.init, *space.facts])
        variables = list(map(solver.translate, space.latches))
        if not solver.solve([]):
            raise GaveUp
        first = [variable if solver.is_true(variable) else -variable for variable in variables]
        free = [variable for variable in first if solver.solve([-variable])]
        rows = []
        for _ in range(_INITIAL_STATES if free else 1):
            wanted = [self._chance.choice((one, -one)) for one in self._chance.sample(free, len(free))]
            while not solver.solve(wanted):
                core = solver.read_core()
                wanted.remove(next(one for one in reversed(wanted) if one in core))
            rows.append(list(map(solver.is_true, variables)))
        return np.array(rows, np.uint8)

    def _recombine(self, drawn: Bits) -> Bits:
        """More initial states, which take each constant and variable from another one of those drawn."""
        space = self._space
        mixed = np.zeros((2 * _WALKS, drawn.shape[1]), np.uint8)
        for own in space.columns.values():
            mixed[:, own] = drawn[self._chance.choices(range(len(drawn)), k=len(mixed)), own]
        test = Layers(space.circuit, space.latches, [space.circuit.and_([space.init, *space.facts])])
        return np.vstack([drawn, mixed[np.flatnonzero(unpack_states(test.run(pack_states(mixed))))]])

    def find_path(self, state: int) -> CircuitPath:
        """The way to the state with this index."""
        return self._trace_back(self._origins[state], state)

    def _trace_back(self, origin: tuple[int, int, int], state: int = 0) -> CircuitPath:
        steps: list[CircuitStep] = []
        while origin[0] >= 0:
            number, length, walk = origin
            starts, moves = self._rounds[number]
            steps[:0] = (self._read_step(move, walk) for move in moves[:length] if move.taken >> walk & 1)
            state = starts[walk]
            origin = self._origins[state]
        start = (latch for latch, bit in zip(self._space.latches, self.states[state], strict=True) if bit)
        return CircuitPath(frozenset(start), tuple(steps))

    def _read_step(self, move: Move, walk: int) -> CircuitStep:
        inputs = zip(self._walker.machine.actions[move.action].inputs, move.inputs, strict=True)
        return CircuitStep(move.action, frozenset(one for one, vector in inputs if vector >> walk & 1))


class _Rarity:
    """Counts the states in which each pair of features is true.  A feature is a latch or its negation."""

    def __init__(self, latches: Sequence[Lit], groups: Sequence[Sequence[Lit]], chance: Random) -> None:
        grouped = {latch for group in groups for latch in group}
        features = [(place, 0) for place in range(len(latches))]
        features += [(place, 1) for place, latch in enumerate(latches) if latch not in grouped]
        chosen = np.array(chance.sample(features, min(len(features), _FEATURES)), np.intp).reshape(-1, 2)
        self._places: Final = chosen[:, 0]
        self._flips: Final = chosen[:, 1].astype(np.uint8)
        self._pairs: Final = np.triu_indices(len(chosen))
        self._counts: Final = np.zeros(len(self._pairs[0]), np.int64)
        self._witnesses: Final = np.zeros(len(self._counts), np.int64)
        self._total = 0

    def count(self, states: Bits) -> None:
        """Add the states that follow the earlier ones."""
        if not len(states):
            return
        columns = pack_states(states[:, self._places] ^ self._flips)
        columns[:, -1] &= np.uint64((1 << (len(states) - 1) % WORD + 1) - 1)
        start = 0
        for number, column in enumerate(columns):
            both = columns[number:] & column
            counts = np.bitwise_count(both).sum(axis=1, dtype=np.int64)
            self._counts[start : start + len(both)] += counts
            # Only a pair that is still rare needs a state.
            rare = np.flatnonzero((counts > 0) & (counts < WORD))
            words = (both[rare] != 0).argmax(axis=1)
            bits = both[rare, words]
            lanes = np.bitwise_count(bits ^ (bits - np.uint64(1))).astype(np.int64) - 1
            self._witnesses[start + rare] = self._total + WORD * words + lanes
            start += len(both)
        charge_words(len(self._counts) * columns.shape[1] * 2, 3 * len(columns))
        self._total += len(states)

    def choose_states(self, count: int) -> list[int]:
        """States with the rarest pairs.  A chosen pair counts as less rare, or a dead end would stay."""
        seen = np.flatnonzero(self._counts)
        pairs = seen[np.argsort(self._counts[seen], kind="stable")[: 4 * count]]
        self._counts[pairs] += 1 + self._counts[pairs] // 2
        states = list(dict.fromkeys(self._witnesses[pairs].tolist()))[: count // 4] or [0]
        charge_words(40 * len(seen))
        return [states[n % len(states)] for n in range(count)]
