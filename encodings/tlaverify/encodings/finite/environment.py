"""States and environments for grounding.  Arguments are passed by name (``evaluate/frames.py``).

A term has one result for the same bindings of its free variables and the same values of the state variables
that it reads.  So the parts of an invariant that an action does not touch are grounded once for both states.
"""

from collections.abc import Hashable, Sequence
from typing import Final

from msgspec import Struct, field

from tlaverify.encodings.finite.symbolic import Symbolic
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term
from tlaverify.models.evaluate.rules import NATIVE

PRIME: Final = 1
"""The bit of ``TermReads.mask`` for a term that reads the next state."""
_STEP_OPERATORS: Final = ("'", "UNCHANGED", "[]_", "<<>>_")


class Unassigned(Exception):
    """A term reads a variable before the action has given it a value."""


class SymbolicFrame(Struct, eq=False):
    """A state, with the state that primes refer to.  A variable keeps its value once it has been read.

    is_open  whether reading a variable without a value raises Unassigned.  Otherwise it is undefined.
    views    the results of ``TermDependencies.view``, by mask.
    """

    state: dict[Symbol, Symbolic]
    following: SymbolicFrame | None
    is_open: bool = False
    views: dict[int, int] = field(default_factory=dict)


class SymbolicThunk(Struct, eq=False):
    """An unevaluated argument.  ``mask`` has the state variables that it reads, also through ``env``."""

    term: Term
    env: Env
    mask: int


class SymbolicClosure(SymbolicThunk, eq=False):
    """An operator argument or a LET operator, whose body is ``term``."""

    params: tuple[Symbol, ...]
    recursive: bool = False


Env = dict[Symbol, "Symbolic | SymbolicThunk"]


def bind_row(term: Bind, row: Sequence[Symbolic], env: Env) -> Env:
    return {**env, **{bound.symbol: value for bound, value in zip(term.bounds, row, strict=True)}}


class TermReads(Struct, eq=False):
    """What a term depends on, also through definitions.  Equal terms have the same object.

    mask     a bit for each state variable, and ``PRIME``.
    unknown  its declared constants, and its symbols without a definition.
    """

    free: tuple[Symbol, ...]
    mask: int = 0
    unknown: frozenset[Symbol] = frozenset()
    chooses: bool = False


class TermDependencies:
    """Computes the keys under which a grounder caches its results."""

    def __init__(self, definitions: Definitions) -> None:
        self._definitions: Final = definitions
        self._bits: Final[dict[Symbol, int]] = {}
        self._by_term: Final[dict[Term, TermReads]] = {}
        self._by_identity: Final[dict[int, tuple[TermReads, Term]]] = {}
        self._by_symbol: Final[dict[Symbol, TermReads]] = {}
        self._views: Final[dict[Hashable, int]] = {}

    def bit_of(self, variable: Symbol) -> int:
        return self._bits.setdefault(variable, 2 << len(self._bits))

    def of(self, term: Term) -> TermReads:
        known = self._by_identity.get(id(term))  # comparing terms is slow
        if known is not None:
            return known[0]
        if (reads := self._by_term.get(term)) is None:
            reads = self._by_term[term] = TermReads(tuple(term.free))
            below = list(map(self.of, children(term)))
            if (called := self._add_own(reads, term)) is not None:
                below.append(self._of_definition(called))
            for part in below:
                reads.mask |= part.mask
                reads.unknown |= part.unknown
                reads.chooses |= part.chooses
        self._by_identity[id(term)] = reads, term
        return reads

    def _of_definition(self, symbol: Symbol) -> TermReads:
        if symbol not in self._by_symbol:
            reads = self._by_symbol[symbol] = TermReads(())
            reached = [symbol]
            for defined in reached:  # grows during the iteration, and copes with recursion
                for term in subterms(self._definitions[defined].body):
                    if (called := self._add_own(reads, term)) is not None and called not in reached:
                        reached.append(called)
        return self._by_symbol[symbol]

    def _add_own(self, reads: TermReads, term: Term) -> Symbol | None:
        """Add what the outermost operator reads.  Returns it if it has a definition to follow."""
        if is_choose(term):
            reads.chooses = True
        if not isinstance(term, Apply) or (term.op.scope, term.op.name) in NATIVE:
            return None
        op = term.op
        if op.kind in (Kind.VARIABLE, Kind.OPAQUE):
            reads.mask |= self.bit_of(op)
        elif op.kind is Kind.BUILTIN and op.name in _STEP_OPERATORS:
            reads.mask |= PRIME
        elif op.kind in (Kind.DEFINED, Kind.CONSTANT):
            if op in self._definitions:
                return op
            reads.unknown |= {op}
        return None

    def close(self, term: Term, env: Env) -> tuple[tuple[Hashable, ...], int]:
        """A key for the term with its bindings, and the mask of the state variables that they read."""
        reads = self.of(term)
        mask, bindings = reads.mask, [env.get(symbol) for symbol in reads.free]
        for binding in bindings:
            if isinstance(binding, SymbolicThunk):
                mask |= binding.mask
        return (reads, *bindings), mask

    def view(self, frame: SymbolicFrame, mask: int) -> int:
        """A number that is equal for two frames only if these variables have the same values in both."""
        if mask not in frame.views:
            missing = Unassigned if frame.is_open else None
            read = tuple(frame.state.get(v, missing) for v, bit in self._bits.items() if bit & mask)
            later = self.view(frame.following, mask) if mask & PRIME and frame.following else None
            frame.views[mask] = self._views.setdefault((read, later), len(self._views))
        return frame.views[mask]
