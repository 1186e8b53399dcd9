"""The answers of a table's cells for fixed constants, and all its counterexamples."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property, partial
from typing import Final

from msgspec import Struct, field

from tlaverify.explain.counterexample.finite_search import interpretation_of
from tlaverify.explain.refute import Refutation
from tlaverify.induction.assumptions.guessed_ranges import find_deciding, pin_unread
from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.finite.cells import ConfirmedStep, FiniteAnswer, FiniteResult
from tlaverify.induction.finite.constants import FixedConstants, choose_constants, list_threshold_instances
from tlaverify.induction.finite.decider import CellDecider, CellDecision
from tlaverify.induction.finite.problem import list_tlc_operators
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.table.columns import with_finer_actions
from tlaverify.induction.table.counterexamples import CounterexampleSearch, Scopes
from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Symbol, Term
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.systems.system import TransitionSystem

_TINY_SHARE: Final = 0.04
"""Of a brief attempt.  That takes a few tenths of a second."""
_MAX_FAILURES: Final = 4
"""If so many cells have no answer from a slice or with filled gaps either, the others will have none."""

type _Decisions = Mapping[CellKey, CellDecision]


class FixedCells(Struct, dict=True):
    """The attributes are valid at any time, also after Ctrl-C.

    invariant    the conjuncts by their names.
    on_answer    is called after each answer.
    on_refuted   is called once for each counterexample.
    earlier      the counterexamples of the last round.
    may_settle   whether a cell needs no proof if its answer is as strong as the question.
    answers      of the cells without a counterexample.
    """

    decider: CellDecider
    invariant: Mapping[str, Term]
    search: CounterexampleSearch
    on_answer: Callable[[], None]
    on_refuted: Callable[[CellKey], None]
    earlier: Mapping[CellKey, ConfirmedStep]
    may_settle: bool
    answers: dict[CellKey, FiniteAnswer] = field(default_factory=dict)
    refuted: dict[CellKey, Refutation] = field(default_factory=dict)
    _is_tiny: bool = True
    _failures: int = 0

    @cached_property
    def by_cost(self) -> list[str]:
        """The conjuncts other than types.  Those with the most bound variables slow a proof down most."""
        system = self.decider.system

        def count_bounds(name: str) -> int:
            terms = reached_subterms([self.invariant[name]], system.own)
            return sum(len(term.bounds) for term in terms if isinstance(term, Bind))

        return sorted(
            (n for n, formula in self.invariant.items() if not list_typed(system, formula)),
            key=count_bounds,
            reverse=True,
        )

    def decide_if_tiny(self, keys: Sequence[CellKey]) -> None:
        """Once the circuit has been too large for one cell, it is for the others."""
        if self._is_tiny:
            self.decide_briefly(keys, _TINY_SHARE)
            self._is_tiny = all(key in self.answers or key in self.refuted for key in keys)

    def decide_briefly(self, keys: Sequence[CellKey], share: float = 1.0) -> None:
        """Raises KeyboardInterrupt.  If the answers can settle the question, they get the full effort."""
        decide = partial(self.decider.decide, self.invariant, keys, self._record)
        if self.decider.is_decisive:
            decide()
        else:
            decide(is_brief=True, share=share, cuts_numbers=True, optional=self.by_cost)

    def refute_by_slices(self, keys: Sequence[CellKey]) -> None:
        """For the cells without an answer: a variable that they do not read may be what is too large."""
        system = self.decider.system
        actions = dict(enumerate(system.actions, 1))
        for key in keys:
            if key.column not in actions or self.is_unrefuted(key) or self._failures >= _MAX_FAILURES:
                continue
            if pinned := pin_unread(system, self.invariant[key.conjunct], actions[key.column].closed):
                found = self._decide_within([key], {**self.decider.guessed, **pinned})
                self._failures += not found
                self.accept(_select_steps(found))

    def refute_with_gaps(self, keys: Sequence[CellKey]) -> None:
        """Without a lemma, a step may store a value such as ``log[0]``.  TLA+ lets that be any value."""
        doubtful = [
            key
            for key in keys
            if (self.answers[key].reason if self.is_unrefuted(key) else self._failures < _MAX_FAILURES)
        ]
        decider = replace(self.decider, fills_gaps=True)
        found = decider.decide(self.invariant, doubtful, is_brief=True, cuts_numbers=True)
        self._failures += len(doubtful) - len(found)
        self.accept(_select_steps(found))

    def find_steps(self, keys: Sequence[CellKey], ranges: Mapping[Symbol, Term]) -> _Decisions:
        """The counterexamples that a brief search finds with other guessed ranges.  They are not recorded."""
        return _select_steps(self._decide_within(keys, ranges))

    def _decide_within(self, keys: Sequence[CellKey], ranges: Mapping[Symbol, Term]) -> _Decisions:
        decider = replace(self.decider, guessed=ranges)
        return decider.decide(self.invariant, keys, is_brief=True, cuts_numbers=True)

    def accept(self, steps: _Decisions) -> None:
        for key, decision in steps.items():
            self._record(key, decision)

    def decide_patiently(self, keys: Sequence[CellKey]) -> None:
        self.decider.decide(self.invariant, keys, self._record, cuts_numbers=True)

    def refute_with_more_numbers(self, keys: Sequence[CellKey]) -> None:
        """Try the numbers that a first look has left out, and then more processes for the thresholds."""
        if self.decider.is_decisive or not keys:
            return
        bounded = [key for key in keys if key in self.answers and self.answers[key].bounds]
        self.decider.decide(self.invariant, bounded, self._record, is_brief=True)
        for instance in () if self.refuted else list_threshold_instances(self.decider.system):
            decider = replace(self.decider, constants=FixedConstants((instance,)))
            found = decider.decide(self.invariant, keys, is_brief=True, cuts_numbers=True)
            self.accept(_select_steps({key: found[key] for key in keys if key in found}))
            if self.refuted or not found:
                return

    def refine(self, key: CellKey, premises: Sequence[str], scopes: Scopes) -> Sequence[str]:
        """Look for a counterexample with any constants.  Returns the premises that exclude spurious ones."""
        premises, refutation = self.search.refine(key, premises, scopes)
        if refutation is not None and self._has_guessed_types(key, refutation):
            self._refute(key, refutation)
        return premises

    def _has_guessed_types(self, key: CellKey, refutation: Refutation) -> bool:
        """If not, the table may exclude the counterexample once it has added those types."""
        system = self.decider.system
        action = dict(enumerate(system.actions, 1)).get(key.column)
        if action is None or not self.decider.guessed:
            return True
        read = find_deciding(system, self.invariant[key.conjunct], action.closed)
        found = refutation.counterexample
        meaning = replace(interpretation_of(found, self.search.build_obligation(key, ())), apart=True)
        return all(truth(f, meaning) is True for v, f in self.decider.guessed.items() if v in read)

    def find_implying(self, name: str, others: Sequence[str]) -> Sequence[str]:
        """Those of the others that imply the conjunct in one state; all if undecided, and none if refuted."""
        key = CellKey(name, len(self.decider.system.actions) + 1)
        invariant = {row: self.invariant[row] for row in (*others, name)}
        found = self.decider.decide(invariant, [key], is_brief=True, cuts_numbers=True, withheld=name)
        return found[key].answer.premises if found else others

    def replay(self, keys: Iterable[CellKey]) -> None:
        """A counterexample of the last round that the new lemmas do not exclude needs no search."""
        for key in keys:
            step = self.earlier.get(key)
            if step and (decision := self.decider.replay(self.invariant, key, step)):
                self._record(key, decision)

    def _refute(self, key: CellKey, refutation: Refutation) -> None:
        self.answers.pop(key, None)
        self.refuted[key] = refutation
        self.on_refuted(key)

    @property
    def is_refuted_in_model(self) -> bool:
        """Whether there are counterexamples, and all have the constants of the TLC model."""
        found = [refutation.counterexample for refutation in self.refuted.values()]
        return bool(found and self.decider.constants.model) and all(one.model for one in found)

    def is_unrefuted(self, key: CellKey) -> bool:
        """Whether the cell holds for the constants, at least within bounds."""
        return key in self.answers and self.answers[key].result is not FiniteResult.UNKNOWN

    def suffices(self, key: CellKey) -> bool:
        """Whether the cell's answer is as strong as the question."""
        is_asked = self.decider.is_decisive and self.decider.constants.is_given
        return is_asked and key in self.answers and self.answers[key].holds is not None

    def _record(self, key: CellKey, decision: CellDecision) -> None:
        if decision.meaning is not None:
            self._refute(key, self.search.read_step(key, decision.meaning))
        elif decision.answer.result is not FiniteResult.UNKNOWN or key not in self.answers:
            self.answers[key] = decision.answer
        self.on_answer()


def _select_steps(decisions: _Decisions) -> _Decisions:
    return {key: decision for key, decision in decisions.items() if decision.meaning is not None}


def make_decider(
    context: QuestionContext, system: TransitionSystem, invariant: Term, only_model: bool
) -> CellDecider:
    """Choose the constants, and split Next.  Raises DiagnosticError if the model does not fit."""
    subject = context.subject
    constants = choose_constants(system, subject.model, invariant, only_model, bool(subject.initialiser))
    for instance in constants.instances[:1] if only_model else ():
        terms = [system.init, system.next, invariant]
        every = {**instance.system.definitions, **system.definitions, **instance.replaced}
        if names := list_tlc_operators(terms, instance, every, is_exact=True):
            message = f"--fixed-constants cannot evaluate {names[0]} as TLC does"
            raise error_at("free-choice", message, system.place, hints=("leave out this flag",))
    decider = CellDecider(system, constants, context.prover, only_model, subject.bounds if only_model else {})
    definitions = {
        symbol: own for symbol, own in system.definitions.items() if symbol.name not in decider.kept
    }
    return replace(decider, system=with_finer_actions(system, definitions))
