"""Boolean circuits with shared nodes, written as SMT-LIB.

Nodes are simplified when they are made.  Simplification knows that exactly one literal of each ``one_of``
group is true.  A circuit may also have integer nodes; only an SMT solver can then decide it.
"""

import operator
from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from itertools import pairwise
from typing import Final

from tlaverify.kernel.meter import Operation, charge

Lit = int
"""A node's number, negative for its negation."""

TRUE: Lit = 1
FALSE: Lit = -1
_GATES_PER_CHARGE = 1_000

_ARITHMETIC: Final[Mapping[str, Callable[..., int]]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "div": lambda a, b: a // b if b > 0 else 0,  # TLA+ has no other divisors
    "mod": lambda a, b: a % b if b > 0 else 0,
    "ite": lambda test, a, b: a if test else b,
    "<=": operator.le,
    "=": operator.eq,
}
"""The operators of integer nodes, by their names in SMT-LIB.  The last two give literals."""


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
        self._covers: set[frozenset[Lit]] = set()
        self._ranks: dict[Lit, tuple[list[Lit], int]] = {}
        self._by_operands: dict[tuple[str, tuple[int, ...]], int] = {}
        self.inputs: list[Lit] = []
        self.integer_inputs: list[int] = []
        self.numerals: dict[int, int] = {}
        self.arithmetic: dict[int, tuple[str, tuple[int, ...]]] = {}

    def __len__(self) -> int:
        return self._next

    @property
    def share_used(self) -> float:
        """How near the number of nodes is to its limit, from 0 to 1."""
        return self._next / self._limit

    def new_input(self) -> Lit:
        """A free variable."""
        lit = self._fresh()
        self.inputs.append(lit)
        return lit

    def new_integer(self) -> int:
        """A node that may be any integer."""
        self.integer_inputs.append(self._fresh())
        return self.integer_inputs[-1]

    def numeral(self, number: int) -> int:
        key = "numeral", (number,)
        if key not in self._by_operands:
            self._by_operands[key] = node = self._fresh()
            self.numerals[node] = number
        return self._by_operands[key]

    def compute(self, name: str, *operands: int) -> int:
        """The node for an operator of ``_ARITHMETIC``."""
        key = name, operands
        if key not in self._by_operands:
            self._by_operands[key] = node = self._fresh()
            self.arithmetic[node] = key
        return self._by_operands[key]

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
        cases = [p for p in parts if p != FALSE]
        if len(cases) > 1 and cases[0] in self._ranks and (between := self._join_counts(cases)):
            return between
        return -self.and_([-p for p in cases])

    def covers(self, cases: Iterable[Lit]) -> bool:
        """Whether one of the literals is known to be true in every model."""
        own = frozenset(cases) - {FALSE}
        return TRUE in own or own in self._covers or (len(own) == 2 and sum(own) == 0)

    def note_cover(self, cases: Iterable[Lit]) -> None:
        """Record that one of the literals is true in every model.  A solver would have to find that out."""
        self._covers.add(frozenset(cases) - {FALSE})

    def any_case(self, cases: Sequence[Lit]) -> Lit:
        """Like ``or_``, but it uses the recorded covers."""
        return TRUE if self.covers(cases) else self.or_(cases)

    def count_up_to(self, counted: Iterable[Lit], most: int | None = None) -> list[Lit]:
        """For each n up to ``most``, the literal that says that at least n of the literals are true.

        Source: C. Sinz, "Towards an optimal CNF encoding of Boolean cardinality constraints", CP 2005.
        """
        at_least = [TRUE]
        for lit in counted:
            if most is None or len(at_least) <= most:
                at_least.append(FALSE)
            grown = (self.or_((more, self.and_((fewer, lit)))) for fewer, more in pairwise(at_least))
            at_least = [TRUE, *grown]
        return at_least

    def count(self, counted: Iterable[Lit]) -> list[Lit]:
        """For each n, the literal that says that exactly n of the literals are true."""
        at_least = [*self.count_up_to(counted), FALSE]
        exactly = [self.and_((reached, -exceeded)) for reached, exceeded in pairwise(at_least)]
        self._ranks.update((lit, (at_least, n)) for n, lit in enumerate(exactly))
        self.note_cover(exactly)
        return exactly

    def _join_counts(self, cases: Sequence[Lit]) -> Lit | None:
        """Write "3, 4 or 5" as "at least 3, and not at least 6", on which a solver propagates far better."""
        at_least, first = self._ranks[cases[0]]
        for n, lit in enumerate(cases, first):
            rank = self._ranks.get(lit)
            if rank is None or rank[0] is not at_least or rank[1] != n:
                return None
        return self.and_((at_least[first], -at_least[first + len(cases)]))

    def operands(self, node: int) -> tuple[int, ...]:
        """The literals and integer nodes from which a node is computed."""
        return self.arithmetic[node][1] if node in self.arithmetic else self._gates.get(node, ())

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
        out = [self.and_([b if n >> i & 1 else -b for i, b in enumerate(bits)]) for n in range(count - 1)]
        # the last literal represents all remaining codes
        out.append(self.and_([-lit for lit in out]))
        self.note_cover(out)
        if count > 2:
            every = frozenset(out)
            self._groups.update((lit, every) for lit in out)
        return out

    def script(self, asserted: Sequence[Lit], written: set[int], named: Sequence[Lit] = ()) -> str:
        """SMT-LIB text that declares every input and asserts the literals.

        written  the nodes that earlier scripts of this circuit have declared.  They are not declared again,
                 and the nodes of this script are added.
        named    further literals to define.
        """
        reached: set[int] = set()
        stack = [abs(a) for a in (*asserted, *named)]
        while stack:
            n = stack.pop()
            if n in reached or n in written:
                continue
            reached.add(n)
            stack.extend(abs(p) for p in self.operands(n))
        lines = [f"(declare-const {name_of(i)} Bool)" for i in self.inputs if i not in written]
        lines += (f"(declare-const {name_of(i)} Int)" for i in self.integer_inputs if i not in written)
        written.update(self.inputs, self.integer_inputs)
        for gate in sorted(reached):
            parts = self._gates.get(gate)
            if parts is not None:
                lines.append(f"(declare-const {name_of(gate)} Bool)")
                lines.append(f"(assert (= {name_of(gate)} (and {' '.join(map(name_of, parts))})))")
            elif gate in self.arithmetic:
                name, operands = self.arithmetic[gate]
                lines.append(f"(declare-const {name_of(gate)} {'Bool' if name in ('<=', '=') else 'Int'})")
                lines.append(f"(assert (= {name_of(gate)} ({name} {' '.join(map(self._show, operands))})))")
            written.add(gate)
        lines.extend(f"(assert {name_of(a)})" for a in asserted)
        return "\n".join(lines) + "\n"

    def _show(self, operand: int) -> str:
        number = self.numerals.get(operand)
        if number is None:
            return name_of(operand)
        return str(number) if number >= 0 else f"(- {-number})"


class Assignment:
    """The values of all nodes, given the ``true`` inputs and the integer inputs.  Missing integers are 0."""

    def __init__(self, circuit: Circuit, true: Set[Lit], integers: Mapping[int, int] | None = None) -> None:
        self._circuit: Final = circuit
        self.true: Final = true
        self.known: Final[dict[int, int]] = {TRUE: 1, **(integers or {})}

    def holds(self, lit: Lit) -> bool:
        return bool(self.evaluate(abs(lit))) == (lit > 0)

    def evaluate(self, root: int) -> int:
        """The value of a node; 1 or 0 for a Boolean one."""
        circuit, known, todo = self._circuit, self.known, [root]
        while root not in known:  # no recursion: the circuit of a long behaviour is deep
            node = todo[-1]
            operands = circuit.operands(node)
            if missing := [abs(o) for o in operands if abs(o) not in known]:
                todo += missing
                continue
            values = [known[o] if o > 0 else not known[-o] for o in operands]
            if node in circuit.arithmetic:
                known[node] = _ARITHMETIC[circuit.arithmetic[node][0]](*values)
            else:
                known[node] = all(values) if operands else circuit.numerals.get(node, node in self.true)
            todo.pop()
        return int(known[root])


def name_of(lit: Lit) -> str:
    if abs(lit) == 1:
        return "true" if lit == 1 else "false"
    return f"x{lit}" if lit > 0 else f"(not x{-lit})"
