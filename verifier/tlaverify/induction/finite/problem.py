"""A system with fixed constants, as a value that a worker can receive."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from textwrap import shorten
from typing import Final

from tlaverify.encodings.finite.circuit import Circuit
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Num, Str, Symbol, Term
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.values import ORDER, Order, Value
from tlaverify.models.evaluate.work import OutOfFuel
from tlaverify.models.modelcheck.model import symbols_under
from tlaverify.models.states.instance import Instance
from tlaverify.solvers.schedule.options import Options

State = Mapping[Symbol, Value]

TOO_LARGE: Final = (TooLarge, OverflowError, RecursionError, OutOfFuel, MemoryError)
"""The exceptions for a formula that does not fit into a circuit."""

_NODES_PER_MIB: Final = 500
_FORMULAS_PER_MIB: Final = 1_000
"""With its clauses, a gate takes about 700 bytes.  A cached formula takes about 400."""
_WINDOW: Final = (4, 12)
"""Where integers must be listed, they go a little beyond the numbers of the model, within these limits."""


@dataclass(frozen=True)
class FixedSystem:
    """What gives the terms of a system their meaning, and the resources for deciding them.

    constants    their values, also those that the model gives to definitions.
    order        the order in which CHOOSE tries values.
    budget       a factor on the solver's work for each query.
    memory       the MiB that a circuit may take.
    generated    for each variable that the user draws with ``Gen(n)``, the n.
    """

    variables: tuple[Symbol, ...]
    definitions: Mapping[Symbol, Definition]
    constants: Mapping[Symbol, Value]
    order: Order = ORDER
    budget: float = 1.0
    memory: int = 2048
    generated: Mapping[Symbol, int] = field(default_factory=dict)

    @classmethod
    def of(
        cls,
        instance: Instance,
        terms: Iterable[Term],
        options: Options,
        more: Mapping[Symbol, Definition] | None = None,
    ) -> FixedSystem:
        """The part of an instance that these terms need.  ``more``: definitions that its module lacks."""
        every = {**(more or {}), **instance.system.definitions, **instance.replaced}
        known = {symbol: own for symbol, own in every.items() if symbol not in instance.constants}
        used = {symbol: known[symbol] for symbol in symbols_under(terms, known) if symbol in known}
        fixed = cls(instance.system.variables, used, instance.constants, instance.order)
        return replace(fixed, budget=options.budget, memory=options.memory or fixed.memory)

    def make_grounder(self, precision: Precision, limits: Limits) -> Grounder:
        written = [term for definition in self.definitions.values() for term in subterms(definition.body)]
        given = [e for v in self.constants.values() for e in (v if isinstance(v, frozenset) else [v])]
        atoms = [*given, *(term.value for term in written if isinstance(term, Num | Str))]
        least, most = _WINDOW
        top = max([least, *(atom + 1 for atom in atoms if isinstance(atom, int) and atom < most)])
        top = top if limits.numbers is None else limits.numbers.stop  # a step may add one
        circuit = Circuit(self.memory * _NODES_PER_MIB)
        grounder = Grounder(
            circuit, self.definitions, range(-1, top + 1), self.memory * _FORMULAS_PER_MIB, precision
        )
        grounder.constants.update(self.constants)
        grounder.strings = sorted({"other", *(atom for atom in atoms if isinstance(atom, str))})
        grounder.limits, grounder.work.order = limits, self.order
        return grounder

    def interpret(self, state: State, after: State | None, witnesses: tuple[Value, ...]) -> Interpretation:
        """One of the meanings that TLA+ allows: TLC's, in which values of different kinds differ, too."""
        meaning = Interpretation(self.constants, state, after, self.definitions, witnesses=witnesses)
        return replace(meaning, order=self.order, apart=True, first_arm=True)


def describe_overflow(error: BaseException, whole: Term, grounder: Grounder) -> str:
    """Name the term that is too large.  ``whole`` was being grounded."""
    if isinstance(error, TooLarge) and error.term is not None and not grounder.is_spent:
        return f"{shorten(show(error.term, ONE_LINE), 120)} has too many possible values"
    why = "is nested too deeply" if isinstance(error, RecursionError) else "does not fit into --memory"
    return f"the circuit for {shorten(show(whole, ONE_LINE), 120)} {why}"
