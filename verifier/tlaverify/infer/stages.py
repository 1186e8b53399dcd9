"""Prove a property in stages, the cheapest first: by itself, with what the module says, with a search."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.refute import Refutation
from tlaverify.explain.traces.trace import find_trace
from tlaverify.infer.apart import apart_from_reachable
from tlaverify.infer.certify.check import (
    ProofChecker,
    check_text,
)
from tlaverify.infer.certify.claims import loses_types
from tlaverify.infer.cti.refusal import NotSearched
from tlaverify.infer.grammar.families import has_replicated_logs
from tlaverify.infer.learn.finder import Finder, needs_lemmas
from tlaverify.infer.learn.sorcar import ShortFinder
from tlaverify.infer.learn.written import true_definitions
from tlaverify.infer.outcome import Falsified, Inconclusive, Inference, Synthesised, is_open
from tlaverify.infer.premises.assumptions import false_without, lacking, require_instance
from tlaverify.infer.premises.conditional_types import conditional_types
from tlaverify.infer.premises.consistency import require_consistent
from tlaverify.infer.premises.kept_types import with_inductive
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing, typing_of
from tlaverify.infer.samples.instances import Instances, Violated
from tlaverify.infer.with_lemmas import search_and_prove
from tlaverify.infer.without_search import (
    prove_for_each_state,
    prove_plainly,
    prove_with_fewer_types,
    prove_written,
)
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.sequent import Hypothesis
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.states.constants import small_instances
from tlaverify.states.problems import NotListed

_SIZES: Final = (2, 3)
_ROUNDS: Final = 4
"""How often the search continues after a step of the proof was refuted."""
_STATES: Final = 20_000
_FIRST_ROUNDS: Final = 40
"""After so many counterexamples to induction, the search among short clauses has its turn."""
_MAX_OPEN: Final = 4
_FEW: Final = 300
"""The number of states that are listed of each instance before the search."""
_SOON: Final = 0.995
"""Most searches that succeed end with this part of their budget left."""


def infer(
    problem: Problem, checker: ProofChecker, told: Callable[[str], None],
    status: Callable[[str], None] = lambda _: None,
    budget: float = 1.0, small: Problem | None = None, slow: Callable[[], object] = lambda: None,
) -> Inference:
    """Search for an invariant, then prove it.  Ctrl-C ends the search, and returns the lemmas found so far.

    told    called with a message for each stage.
    status  called often with a message about the progress.
    budget  multiplies the limits of the search; the prover has its own budget.
    small   the same problem with more assumptions.  It is solved instead if it has few states
            (``Synthesised.states``).
    slow    called when it is clear that there will be no quick proof.

    Raises DiagnosticError if the states of no instance can be listed, or if the assumptions are
    contradictory.
    """
    status("trying a proof without lemmas")
    unmet = require_consistent(problem, checker.prover)
    run = _Run(problem, checker, told, status, budget, slow)
    try:
        outcome = run.without_lemmas(small) or run.with_written() or run.with_search()
    except Violated as violated:
        return Falsified(violated.trace, tuple(lacking(run.problem, violated.trace)))
    except KeyboardInterrupt:
        return Inconclusive((), None, interrupted=True)
    return _with_grounds(run.problem, checker, outcome, unmet)


@dataclass
class _Run:
    """The stages; each returns None if the next one is needed.  The types of ``problem`` may get wider.

    All stages raise Violated and KeyboardInterrupt.  For the fields see ``infer``.
    """

    problem: Problem
    checker: ProofChecker
    told: Callable[[str], None]
    status: Callable[[str], None]
    budget: float
    slow: Callable[[], object]
    _in_vain: set[str] = field(default_factory=set)

    def without_lemmas(self, small: Problem | None) -> Synthesised | None:
        problem = self.problem
        few = Instances(problem, _FEW)
        plain = prove_plainly(problem, self.checker, lambda: needs_lemmas(few))
        for typing in self._conditional_types(few) if loses_types(plain.checked) else ():
            stronger = replace(problem, typing=typing)
            again = prove_plainly(stronger, self.checker, partial(needs_lemmas, Instances(stronger, _FEW)))
            if not again.checked.unproved or typing.types == problem.typing.types:
                self.problem, problem, plain = stronger, stronger, again
                break
        if not plain.checked.unproved:
            return plain
        if loses_types(plain.checked):
            self.slow()
        if (found := prove_with_fewer_types(problem, self.checker, plain)) is not None:
            return found
        if (loses_types(plain.checked) or plain.checked.claim.parts[0].needs) and not problem.typing.missing:
            self.problem = replace(problem, typing=_wider_types(problem))
        self.status("looking at each state")
        return prove_for_each_state(small or problem, self.checker)

    def with_written(self) -> Synthesised | Inconclusive | None:
        self.status("trying the module's own predicates")
        problem, few = self.problem, Instances(self.problem, _FEW)
        predicates = true_definitions(few)
        if not predicates or few.logs:
            return None
        own = next(filter(None, (typing_of(problem.system, p, "") for p in predicates)), None)
        if own is not None and not problem.typing.name and len(own.types) < len(problem.system.variables):
            problem = replace(problem, typing=own)  # the predicates say the rest in other words
        elif problem.typing.missing is None:
            with suppress(NotListed, NotSearched):
                finder = Finder(problem, written_in=few)
                found = search_and_prove(problem, self.checker, finder, self.told, self.slow)
                if isinstance(found, Synthesised) and is_open(found):
                    found = self._completed(found)
                return None if is_open(found) else found
        self.slow()
        return prove_written(problem, self.checker, predicates)

    def with_search(self) -> Inference:
        if self.problem.typing.missing is not None:
            raise self.problem.typing.missing
        finder = self._finder()
        if missing := list(false_without(self.problem)):
            return Falsified(missing[0][1], tuple(formula for formula, _ in missing))
        finder.search.pause = None if finder.instances.logs else _FIRST_ROUNDS
        outcome = search_and_prove(self.problem, self.checker, finder, self.told, self.slow)
        paused, finder.search.pause = finder.search.rounds == finder.search.pause, None
        if isinstance(outcome, Inconclusive) and is_open(outcome):
            if (found := self._with_short_clauses()) is not None:
                return found
            if paused:
                outcome = search_and_prove(self.problem, self.checker, finder, self.told, self.slow)
        for _ in range(_ROUNDS):
            refuted, typing = _refuted_steps(outcome), self.problem.typing
            wider = typing.wider(self.problem.system.definitions, below=True)
            if (
                refuted
                and isinstance(outcome, Synthesised)
                and loses_types(outcome.checked)
                and wider != typing
            ):
                self.problem = replace(self.problem, typing=wider)
                finder = self._finder()
            elif not any(finder.learn(found) for found in refuted):
                break
            self.told("a step of the proof fails with other values: the search continues")
            outcome = search_and_prove(self.problem, self.checker, finder, self.told, self.slow)
        if not is_open(outcome):
            return outcome
        if (refuted := _refuted_steps(outcome)) and isinstance(outcome, Synthesised):
            outcome = replace(outcome, apart=apart_from_reachable(self.problem.system, refuted[0]))
        try:
            outcome = self._completed(outcome) if isinstance(outcome, Synthesised) else outcome
            if is_open(outcome):
                _look_further(self.problem)
        except KeyboardInterrupt:
            return replace(outcome, interrupted=True)
        doubtful = finder.instances.doubtful
        return Falsified(doubtful) if doubtful is not None and is_open(outcome) else outcome

    def _with_short_clauses(self) -> Synthesised | Inconclusive | None:
        """The result of the search among short clauses, if it is a proof or was interrupted."""
        self.slow()
        self.told("trying short lemmas only")
        try:
            finder = self._watched(ShortFinder(self.problem, self.told, self.budget))
        except (NotListed, NotSearched):
            return None
        found = search_and_prove(self.problem, self.checker, finder, self.told, self.slow)
        if isinstance(found, Synthesised) and is_open(found):
            found = self._completed(found)
        return None if is_open(found) else found

    def _conditional_types(self, few: Instances) -> Iterator[Typing]:
        """Type invariants that conditional types make inductive: of all variables, and of the goal's."""
        problem, whole = few.problem, few.problem.typing
        try:
            sample = few.smallest()
        except NotListed:
            return
        needed = whole.only(variables_in(problem.goal, problem.system.definitions))
        for typing in (whole,) if needed.types == whole.types else (whole, needed):
            facts = [] if sample is None else list(conditional_types(typing, sample))
            if found := with_inductive(replace(problem, typing=typing), facts, self.checker.prover):
                yield found

    def _completed(self, found: Synthesised) -> Synthesised:
        """The proof with what the search of ``verify prove`` finds for its few open steps."""
        left = found.checked.unproved
        if len(left) > _MAX_OPEN or not all(isinstance(r.verdict, Unknown) for r in left):
            return found
        if found.checked.text in self._in_vain:
            return found
        self._in_vain.add(found.checked.text)
        self.told("searching for proofs of the open steps")
        try:
            if (text := self.checker.complete(found.checked)) is None:
                return found
        except KeyboardInterrupt:
            return replace(found, interrupted=True)
        checked = check_text(text, found.checked.claim, self.checker)
        if checked.unproved:
            return replace(found, interrupted=checked.interrupted)
        return replace(found, checked=checked)

    def _finder(self) -> Finder:
        """The search for lemmas.  Raises DiagnosticError with the reason if there is no instance."""
        self.status("listing the states of small instances")
        try:
            return self._watched(Finder(self.problem, self.told, self.budget))
        except NotListed:
            require_instance(self.problem.system, tuple(self.problem.additions.assumed))
            raise

    def _watched(self, finder: Finder) -> Finder:
        """The same search, which now reports its progress."""
        search = finder.search

        def searched(*_: object) -> None:
            if search.left < _SOON:
                self.slow()
            left = f"{search.left:.0%} of the budget left"
            self.status(f"looking for lemmas: {len(search.lemmas)} so far, {left}")

        search.told = searched
        searched()
        return finder


def _refuted_steps(outcome: Inference) -> list[Counterexample]:
    """The counterexamples to the proof in which an action makes a part of the invariant false."""
    if not isinstance(outcome, Synthesised) or outcome.checked.interrupted:
        return []
    refuted = [r.verdict.counterexample for r in outcome.checked.unproved if isinstance(r.verdict, Refuted)]
    return [f.counterexample for f in refuted if isinstance(f, Refutation) and f.reading.stepwise]


def _wider_types(problem: Problem) -> Typing:
    """The type invariant with Nat in place of intervals, in which steps need not stay."""
    system = problem.system
    return problem.typing.wider(system.definitions, sets=has_replicated_logs(system, problem.typing.types))


def _with_grounds(
    problem: Problem, checker: ProofChecker, outcome: Inference, unmet: tuple[Hypothesis, ...]
) -> Inference:
    """Check assumptions that may be contradictory again, with as much effort as the proof needed."""
    if not unmet or not isinstance(outcome, Synthesised) or outcome.checked.unproved:
        return outcome
    hardest = max(result.work for result in outcome.checked.results)
    return replace(outcome, unmet=require_consistent(problem, checker.prover, hardest))


def _look_further(problem: Problem) -> None:
    """Raise Violated if the goal is false in a state outside the bounds of the search."""
    for size in _SIZES:
        try:
            found = find_trace(problem.goal, small_instances(problem.system, size), _STATES)
        except NotListed:
            continue
        if found.trace is not None:
            raise Violated(found.trace)
