"""Boolean circuits with shared nodes, written as SMT-LIB.

Nodes are simplified when they are made.  Simplification knows that exactly one literal of each ``one_of``
group is true.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from tlaverify.kernel.meter import Operation, charge

Lit = int
"""A node's number, negative for its negation."""

TRUE: Lit = 1
FALSE: Lit = -1
_GATES_PER_CHARGE = 1_000


class Circuit:
    """An and-inverter graph with structural hashing. Constants and complements are simplified.

    limit  the largest number of nodes.
    work   the largest number of calls of ``and_``; None for no limit.

    Beyond either limit it raises OverflowError.
    """

    def __init__(self, limit: int = 1_500_000, work: int | None = None) -> None:
        self._gates: dict[int, tuple[Lit, ...]] = {}
        self._by_inputs: dict[tuple[Lit, ...], int] = {}
        self._next = 2
        self._limit = limit
        self._work = work
        self._calls = 0
        self._groups: dict[Lit, frozenset[Lit]] = {}
        self.inputs: list[Lit] = []

    def __len__(self) -> int:
        return self._next

    def new_input(self) -> Lit:
        """A free variable."""
        lit = self._fresh()
        self.inputs.append(lit)
        return lit

    def _fresh(self) -> Lit:
        if self._next > self._limit:
            raise OverflowError("the grounded obligation is too large")
        self._next += 1
        return self._next - 1

    def parts(self, node: int) -> tuple[Lit, ...] | None:
        """The conjuncts of an and-node; None for an input."""
        return self._gates.get(node)

    def and_(self, parts: Iterable[Lit]) -> Lit:
        self._calls += 1
        if self._calls % _GATES_PER_CHARGE == 0:  # a single formula can have millions of gates
            charge(Operation.GATE, _GATES_PER_CHARGE)
        if self._work is not None:
            self._work -= 1
            if self._work < 0:
                raise OverflowError("the grounded obligation takes too much work")
        seen: set[Lit] = set()
        for p in parts:
            if p == FALSE or -p in seen:
                return FALSE
            if p != TRUE:
                seen.add(p)
        if not seen:
            return TRUE
        if len(seen) == 1:
            return next(iter(seen))
        if self._groups and not self._simplify_one_of(seen):
            return FALSE
        if len(seen) == 1:
            return next(iter(seen))
        key = tuple(sorted(seen))
        gate = self._by_inputs.get(key)
        if gate is None:
            gate = self._by_inputs[key] = self._fresh()
            self._gates[gate] = key
        return gate

    def _simplify_one_of(self, seen: set[Lit]) -> bool:
        """Drop the conjuncts in ``seen`` that a ``one_of`` group implies.  Returns False on a conflict."""
        for p in [p for p in seen if p in self._groups]:
            group = self._groups[p]
            if any(q != p for q in group & seen):
                return False
            seen.difference_update([q for q in seen if -q in group and -q != p])
        for p in [-p for p in seen if -p in self._groups]:
            group = self._groups[p]
            if len(group) <= len(seen) and all(-q in seen for q in group):
                return False
        return True

    def or_(self, parts: Iterable[Lit]) -> Lit:
        return -self.and_([-p for p in parts])

    def iff(self, a: Lit, b: Lit) -> Lit:
        if a in (b, -b):
            return TRUE if a == b else FALSE
        if abs(a) == TRUE:
            return b if a == TRUE else -b
        if abs(b) == TRUE:
            return a if b == TRUE else -a
        return self.or_((self.and_((a, b)), self.and_((-a, -b))))

    def one_of(self, count: int) -> list[Lit]:
        """Literals of which exactly one is true in every model.  They are encoded by binary inputs."""
        if count == 1:
            return [TRUE]
        bits = [self.new_input() for _ in range((count - 1).bit_length())]
        out: list[Lit] = []
        for n in range(count - 1):
            out.append(self.and_([b if n >> i & 1 else -b for i, b in enumerate(bits)]))
        # the last literal represents all remaining codes
        out.append(self.and_([-lit for lit in out]))
        if count > 2:
            every = frozenset(out)
            self._groups.update((lit, every) for lit in out)
        return out

    def script(self, asserted: Sequence[Lit], written: set[int] | None = None) -> str:
        """SMT-LIB text that declares every input and asserts the literals.

        written  the nodes that earlier scripts of this circuit have declared.  They are not declared again,
                 and the nodes of this script are added.
        """
        written = set() if written is None else written
        reached: set[int] = set()
        stack = [abs(a) for a in asserted]
        while stack:
            n = stack.pop()
            if n in reached or n in written:
                continue
            reached.add(n)
            stack.extend(abs(p) for p in self._gates.get(n, ()))
        lines = [f"(declare-const {name_of(i)} Bool)" for i in self.inputs if i not in written]
        written.update(self.inputs)
        for gate in sorted(reached):
            parts = self._gates.get(gate)
            if parts is not None:
                lines.append(f"(declare-const {name_of(gate)} Bool)")
                lines.append(f"(assert (= {name_of(gate)} (and {' '.join(map(name_of, parts))})))")
                written.add(gate)
        lines.extend(f"(assert {name_of(a)})" for a in asserted)
        return "\n".join(lines) + "\n"


def name_of(lit: Lit) -> str:
    if abs(lit) == 1:
        return "true" if lit == 1 else "false"
    return f"x{lit}" if lit > 0 else f"(not x{-lit})"
