"""Decide what a proof may assume about the constants, beyond the module's ASSUMEs (ADR 067).

Every search gets its assumptions from here.  Each is true in the TLC model.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from enum import Enum, auto
from itertools import pairwise, permutations
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions
from tlaverify.induction.assumptions.model_assumptions import generalise_constants, holds_in_model
from tlaverify.induction.assumptions.restrictions import AssumptionFilter
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.induction.problem.formulas import state_nonempty
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Apply, Num, Str, Symbol, Term, builtin, conjunction, ref
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.systems.system import TransitionSystem


class Strength(Enum):
    """How much an assumption keeps of the model, beyond the types that every search has."""

    CHOICE = auto()
    """``Idle = "idle"`` or ``Node # {}``.  An answer may rest on it, if no ASSUME allows more."""
    ORDER = auto()
    """``Count <= Limit`` may be intended, or may hide a bug.  So a report only offers it.

    The same holds for all that ``restrictions`` withholds.
    """
    VALUE = auto()
    """``Limit = 3``.  A proof that assumes this is not about every size."""


class ModelConstants:
    """The constants of a system's TLC model.  Without a model, nothing is proposed.

    checks         the conjunction of the model's checks.
    make_problems  returns the problems of the invariants under some assumptions.
    proves         makes a quick attempt to prove an obligation.
    may_guess      if false, only the ASSUMEs of instantiated modules are proposed.
    """

    def __init__(
        self,
        system: TransitionSystem,
        checks: Term,
        make_problems: Callable[[tuple[Term, ...]], Iterable[Problem]],
        proves: Callable[[Obligation], bool],
        may_guess: bool,
    ) -> None:
        self._system, self._checks, self._make_problems = system, checks, make_problems
        self._model = model = system if isinstance(system, SystemWithExamples) else None
        self._values: Final = model.examples if model else {}
        self._filter: Final = AssumptionFilter(model, checks, proves, may_guess) if model else None
        self.withheld: Final = self._filter.withheld if self._filter else {}
        """What the model suggests but a proof may not assume, each with the reason."""
        self.implied: Final = self._filter.implied if self._filter else set()
        """The proposed formulas that are proved from the ASSUMEs."""

    def admit(self, formulas: Iterable[Term]) -> tuple[Term, ...]:
        """Those of the formulas that are true in the model, and that no ASSUME states."""
        assumed = self._system.assumed
        return tuple(f for f in dict.fromkeys(formulas) if f not in assumed and self._holds(f))

    def propose_types(self, switches: tuple[Term, ...]) -> tuple[Term, ...]:
        """The assumptions with which every search begins, after the switches.  Raises NotExplored."""
        if self._model is None:
            return ()
        from_values = (*switches, *self._select(generalise_constants(self._model, self._checks)))
        from_types = (f for problem in self._make_problems(from_values) for f in guess_assumptions(problem))
        return tuple(dict.fromkeys((*from_values, *self._select(self.admit(from_types)))))

    def propose_finiteness(self) -> tuple[Term, ...]:
        """That the sets are finite, for a proof that counts although the specification does not."""
        return self.admit(Apply(IS_FINITE, (set_,)) for set_ in self._list_sets())

    def propose(self, strength: Strength) -> tuple[Term, ...]:
        """What to assume beyond the types: the choices, and the order or the values of the numbers."""
        formulas = list(self._choose())
        numbers = self._select_sizes()
        if strength is not Strength.CHOICE:
            formulas += self.withheld
        if strength is Strength.ORDER:
            for lower, upper in pairwise(sorted(numbers, key=numbers.__getitem__)):
                relation = "<" if numbers[lower] < numbers[upper] else "<="
                formulas.append(builtin(relation, ref(lower), ref(upper)))
        if strength is Strength.VALUE:
            formulas += (builtin("=", ref(constant), Num(value)) for constant, value in numbers.items())
        return self.admit(formulas)

    def exclude(self, others: Mapping[Symbol, Value], strength: Strength) -> tuple[Term, ...]:
        """The mildest choices or orders that rule out these other values of the constants."""
        groups: list[Iterable[Term]]
        if strength is Strength.CHOICE:
            groups = [self._choose(), self._select(self.admit(map(state_nonempty, self._list_sets())))]
        else:
            groups = [self.withheld, self._compare_numbers("<="), self._compare_numbers("<")]
        for group in groups:
            if excluding := self.admit(f for f in group if not self._holds(f, others)):
                return excluding
        return ()

    def offer_withheld(self, refuting: Sequence[Mapping[Symbol, Value]] = ()) -> tuple[Diagnostic, ...]:
        """A note for each withheld assumption.  They are for a question that has not passed.

        refuting  the constants of its counterexamples, if all failures have one.  A note must exclude some.
        """
        notes = []
        for formula, reason in self.withheld.items():
            if refuting and all(self._holds(formula, others) for others in refuting):
                continue
            message = (
                f"add ASSUME {show(formula, ONE_LINE)} if you intend it: it holds in the model, but {reason}"
            )
            notes.append(Diagnostic("not-assumed", message, severity="note"))
        return tuple(notes)

    def _select(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        return () if self._filter is None else self._filter.select(formulas)

    def _holds(self, formula: Term, others: Mapping[Symbol, Value] | None = None) -> bool:
        return self._model is not None and holds_in_model(self._model, formula, others)

    def _choose(self) -> tuple[Term, ...]:
        return self._select(self.admit(self._fix_values()))

    def _fix_values(self) -> Iterator[Term]:
        for constant, value in self._values.items():
            if isinstance(value, str):
                yield builtin("=", ref(constant), Str(value))

    def _list_sets(self) -> list[Term]:
        return [ref(constant) for constant, value in self._values.items() if isinstance(value, frozenset)]

    def _compare_numbers(self, relation: str) -> list[Term]:
        numbers = [ref(constant) for constant, value in self._values.items() if isinstance(value, int)]
        return [builtin(relation, *pair) for pair in permutations(numbers, 2)]

    def _select_sizes(self) -> dict[Symbol, int]:
        """The natural numbers of the model, without those that only its constraints use."""
        used = symbols_in(conjunction([self._system.specification, self._checks]), self._system.definitions)
        numbers = {constant: value for constant, value in self._values.items() if isinstance(value, int)}
        return {constant: value for constant, value in numbers.items() if constant in used and value >= 0}
