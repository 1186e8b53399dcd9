r"""Certificates that a formula of linear temporal logic has no model, and the query that checks them.

A *state* is a set of formulas that must hold at one instant.  A certificate lists states in *layers*.  It
claims of each layer: if one of its states holds now, then at the next instant either a state of an earlier
layer holds, or a state of this layer holds and the layer's eventuality is still waiting.  An eventuality
cannot wait for ever.  So by induction on the layers, no state ever holds.

Each claim is propositional, because a formula unfolds into the present atoms and the formulas of the next
instant: ``[]p`` is ``p /\ X[]p``, and ``<>p`` is ``p \/ (waits(<>p) /\ X<>p)``.  Take any word and instant.
Give ``X f`` the truth of f at the next instant, and let ``waits(<>p)`` mean that ``<>p`` holds and p does
not.  Then the unfolding of each true formula is true.  So the claims hold if their negation is unsatisfiable.

Source: R. Gerth, D. Peled, M. Vardi and P. Wolper, "Simple on-the-fly automatic verification of linear
temporal logic", 1995 (the unfolding); ADR 050.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.obligations.ptl.formula import Formula, conjuncts, implies, not_, push_negation

State = tuple[Formula, ...]


class Layer(Struct, frozen=True):
    """States that can lead to one another only while ``waiting`` waits; None if they never do."""

    states: tuple[State, ...]
    waiting: Formula | None = None


class UnfoldedFormulas:
    """A propositional circuit for formulas at one instant.  Its nodes are numbered from 1; -n negates n.

    rigid  the atoms whose truth values never change.
    gates  for each gate, "and" or "or", and its inputs.  Gates are never negated.
    atoms, later, waits  the inputs: an atom holds now; a formula holds next; an eventuality waits.
    """

    def __init__(self, rigid: frozenset[str]) -> None:
        self.rigid: Final = rigid
        self.gates: Final[dict[int, tuple[str, tuple[int, ...]]]] = {}
        self.atoms: Final[dict[Formula, int]] = {}
        self.later: Final[dict[Formula, int]] = {}
        self.waits: Final[dict[Formula, int]] = {}
        self.size = 0
        self._unfolded: dict[Formula, int] = {}

    def new_node(self) -> int:
        self.size += 1
        return self.size

    def gate(self, op: str, inputs: Iterable[int]) -> int:
        given = tuple(inputs)
        node = self.new_node()
        self.gates[node] = op, given
        return node

    def input(self, table: dict[Formula, int], f: Formula) -> int:
        """The input for a formula in ``atoms``, ``later`` or ``waits``."""
        f = push_negation(f)
        if f not in table:
            table[f] = self.new_node()
        return table[f]

    def holds(self, f: Formula) -> int:
        """A node that is true if the formula holds now."""
        f = push_negation(f)
        if f not in self._unfolded:
            self._unfolded[f] = self._unfold(f)
        return self._unfolded[f]

    def _unfold(self, f: Formula) -> int:
        match f.op, f.args:
            case "true", ():
                return self.gate("and", ())
            case "false", ():
                return self.gate("or", ())
            case "and" | "or", args:
                return self.gate(f.op, map(self.holds, args))
            case "iff", (a, b):
                return self.gate("and", (self.holds(implies(a, b)), self.holds(implies(b, a))))
            case "next", (a,):
                return self.input(self.later, a)
            case "always", (a,):
                return self.gate("and", (self.holds(a), self.input(self.later, f)))
            case "eventually" | "until", (*before, goal):
                waiting = (*map(self.holds, before), self.input(self.waits, f), self.input(self.later, f))
                return self.gate("or", (self.holds(goal), self.gate("and", waiting)))
            case "not", (Formula(op="until", args=(a, b)),):
                released = self.gate("or", (self.holds(not_(a)), self.input(self.later, f)))
                return self.gate("and", (self.holds(not_(b)), released))
            case "not", (a,) if a.op == "atom":
                return self._literal(f, -self.input(self.atoms, a), a.name)
            case "atom", ():
                return self._literal(f, self.input(self.atoms, f), f.name)
        raise ValueError(f"{f.op} is not an operator of linear temporal logic")

    def _literal(self, f: Formula, now: int, name: str) -> int:
        return self.gate("and", (now, self.input(self.later, f))) if name in self.rigid else now


def certificate_query(formula: Formula, rigid: frozenset[str], layers: Sequence[Layer]) -> str:
    """An SMT-LIB script that is unsatisfiable only if ``formula`` has no model, whatever ``layers`` are."""
    circuit = UnfoldedFormulas(rigid)

    def none_is_next(states: Iterable[State]) -> int:
        missing = (circuit.gate("or", (-circuit.input(circuit.later, f) for f in s)) for s in states)
        return circuit.gate("and", missing)

    no_earlier = circuit.gate("and", ())
    wrong_claims = []
    for layer in layers:
        now = circuit.gate("or", (circuit.gate("and", map(circuit.holds, s)) for s in layer.states))
        leaves = none_is_next(layer.states)
        claim = [now, no_earlier]
        if layer.waiting is not None:
            claim.append(circuit.gate("or", (leaves, -circuit.input(circuit.waits, layer.waiting))))
        wrong_claims.append(circuit.gate("and", claim))
        no_earlier = circuit.gate("and", (no_earlier, leaves))
    # The last claim: the formula's conjuncts include a state.
    start = (circuit.input(circuit.later, f) for f in conjuncts(formula))
    wrong_claims.append(circuit.gate("and", (*start, no_earlier)))
    return _script(circuit, circuit.gate("or", wrong_claims))


def _script(circuit: UnfoldedFormulas, asserted: int) -> str:
    def name(node: int) -> str:
        return f"|p{node}:|" if node > 0 else f"(not |p{-node}:|)"

    lines = ["(set-logic ALL)", *(f"(declare-fun {name(n)} () Bool)" for n in range(1, circuit.size + 1))]
    for node, (op, inputs) in circuit.gates.items():
        # SMT-LIB wants two operands.  One direction of the definition is enough, as no gate is negated.
        neutral = "true true" if op == "and" else "false false"
        lines.append(f"(assert (=> {name(node)} ({op} {neutral} {' '.join(map(name, inputs))})))")
    return "\n".join((*lines, f"(assert {name(asserted)})", ""))
