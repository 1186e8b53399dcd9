"""Look for values that satisfy the facts of a premise.

The values come from the TLC model, from random guesses (``falsify``), from small instances, or from a solver
for the circuit.  None of these is trusted: the evaluator confirms each fact, or else the prover does.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import nullcontext
from functools import partial
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.vacuity.instances import (
    EVALUATION_STEPS,
    has_initial_state,
    interpret_constants,
    list_completed,
    list_modelled,
    list_small,
)
from tlaverify.check.session.vacuity.satisfiable import guess_example, proves_for_values
from tlaverify.encodings.finite.scope import SearchBounds
from tlaverify.explain.counterexample.finite_search import as_formula, find_in_worker, interpretation_of
from tlaverify.explain.vacuity.assumptions import is_infinite_claim, list_sets
from tlaverify.explain.vacuity.contradiction import with_facts
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.mentions import symbols_under, variables_in
from tlaverify.kernel.sequent import Hypothesis, Obligation, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.replace import terms_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_FORMULAS: Final = 20_000
"""The ground formulas of a small circuit: about 0.2 s."""
_SCOPES: Final = (
    SearchBounds(2, 2, steps=_FORMULAS),
    SearchBounds(3, 3, steps=_FORMULAS),
    SearchBounds(3, 3, loose=True, steps=_FORMULAS),
    SearchBounds(1, 2, steps=_FORMULAS),
)
_THRESHOLD_SCOPES: Final = tuple(SearchBounds(size, size + 1, steps=_FORMULAS) for size in (4, 7, 11))
"""With two faulty processes, ``N > 3 * F`` needs seven processes, and ``N > 5 * F`` eleven."""
_LARGE_SCOPES: Final = (SearchBounds(2, 2), SearchBounds(4, 4), SearchBounds(4, 4, loose=True))
_EFFORT: Final = 15
"""A long search makes so many times as many guesses."""
_MAX_COMPLETED: Final = 2
"""So many examples of the constants are tried for an initial state."""
_MAX_INFINITE: Final = 4
"""Each infinite set may cost a query."""
_SAMPLING_STEPS: Final = 10_000

type _Statement = Term | Sequent
type _Search = Callable[[Obligation, TransitionSystem | None], bool]


class _Example(Struct):
    """Meanings of the constants, with the statements that are known to hold for them in one state."""

    meaning: Interpretation
    satisfied: set[_Statement]
    unmet: set[_Statement] = field(default_factory=set)

    def satisfies_all(self, context: Obligation) -> bool:
        for statement in (h.statement for h in context.hypotheses if h.statement not in self.satisfied):
            if statement in self.unmet or not self.judge(statement):
                self.unmet.add(statement)
                return False
            self.satisfied.add(statement)
        return True

    @property
    def values(self) -> dict[Symbol, Value]:
        """Those of the constants that are no operators."""
        return {symbol: value for symbol, value in self.meaning.constants.items() if isinstance(value, Value)}

    def list_undecided(self, facts: Sequence[Hypothesis], context: Obligation) -> list[Hypothesis] | None:
        """The facts about the constants whose truth is not known; None if one is false."""
        undecided = []
        for fact in facts:
            # Only a counterexample decides such a claim, and the first few candidates have one if any does.
            steps = _SAMPLING_STEPS if is_infinite_claim(fact, context.definitions) else EVALUATION_STEPS
            holds = self.judge(fact.statement, steps)
            if holds is False:
                return None
            if holds is None:
                undecided.append(fact)
        return undecided

    def judge(self, statement: _Statement, steps: int = EVALUATION_STEPS) -> bool | None:
        """The truth of a statement about the constants; None if it is not known."""
        formula = as_formula(statement)
        if formula is None or variables_in(formula, self.meaning.definitions):
            return None
        found = deeply(partial(truth, formula, replace(self.meaning, steps=steps, apart=True)))
        return found if isinstance(found, bool) else None


class ExampleSearch:
    """Keeps its examples, because one often serves many questions.  Its methods raise KeyboardInterrupt."""

    def __init__(self, options: Options, pool: WorkerPool | None) -> None:
        self._options: Final = options
        self._pool: Final = pool
        self._known: Final[list[_Example]] = []
        self._failed: Final[dict[_Search, list[frozenset[_Statement]]]] = {}

    def knows(self, context: Obligation) -> bool:
        """Whether an earlier example satisfies all hypotheses."""
        return any(example.satisfies_all(context) for example in self._known)

    def find(self, context: Obligation, system: TransitionSystem | None) -> bool:
        """Whether a brief search finds an example of all hypotheses.

        system  supplies instances.  The hypotheses about a state must hold in its initial states.
        """
        return self._search_once(context, system, self._search_briefly)

    def find_large(self, context: Obligation, system: TransitionSystem | None) -> bool:
        """The same with more guesses, larger sets, the model's sizes and all integers: a few seconds."""
        return self._search_once(context, system, self._search_long)

    def is_hopeless(self, context: Obligation) -> bool:
        """Whether a long search has failed for only a part of the hypotheses."""
        wanted = {h.statement for h in context.hypotheses}
        return any(fewer < wanted for fewer in self._failed.get(self._search_long, ()))

    def _search_once(self, context: Obligation, system: TransitionSystem | None, search: _Search) -> bool:
        """A search that has failed for some of the hypotheses is not repeated."""
        if not context.hypotheses or self.knows(context):
            return True
        wanted = frozenset(h.statement for h in context.hypotheses)
        failed = self._failed.setdefault(search, [])
        if any(fewer <= wanted for fewer in failed):
            return False
        if search(context, system):
            return True
        failed.append(wanted)
        return False

    def _search_briefly(self, context: Obligation, system: TransitionSystem | None) -> bool:
        if system is not None and self._try_instances(context, list_modelled(system)):
            return True
        if self._keep(context, guess_example(context, self._options, self._pool)):
            return True
        if system is not None and _has_state(context):
            return self._add_state(context, system, self.find) or self._try_instances(
                context, list_small(system)
            )
        used = symbols_under(terms_of(h.statement for h in context.hypotheses), context.definitions)
        has_thresholds = any(symbol.name in ("Cardinality", "*") for symbol in used)
        if self._solve(context, (*_SCOPES, *_THRESHOLD_SCOPES) if has_thresholds else _SCOPES):
            return True
        # These come last, as their search may list many relations in vain.
        return system is not None and self._try_instances(context, list_small(system))

    def _search_long(self, context: Obligation, system: TransitionSystem | None) -> bool:
        # A guess satisfies the hypotheses in their order, so the other order may be the easier one.
        for facts in (context.hypotheses, context.hypotheses[::-1]):
            guessed = guess_example(replace(context, hypotheses=facts), self._options, self._pool, _EFFORT)
            if self._keep(context, guessed):
                return True
        if system is not None and _has_state(context) and self._add_state(context, system, self.find_large):
            return True
        if self._guess_infinite(context):
            return True
        modelled = [_size_scope(instance) for instance in list_modelled(system)] if system else []
        return self._solve(context, (*modelled, *_LARGE_SCOPES), is_wide=True)

    def _guess_infinite(self, context: Obligation) -> bool:
        """Try Nat for each of the first few sets, and for all.  Rounds may have no last one, for example."""
        sets = deeply(partial(list_sets, context.hypotheses, context.definitions))
        for chosen in dict.fromkeys([*((one,) for one in sets[:_MAX_INFINITE]), tuple(sets)] if sets else []):
            given = [assume(builtin("=", ref(one), builtin("Nat")), context.definitions) for one in chosen]
            wanted = with_facts(context, [*given, *context.hypotheses])
            if self._keep(context, guess_example(wanted, self._options, self._pool)):
                return True
        return False

    def _add_state(self, context: Obligation, system: TransitionSystem, find: _Search) -> bool:
        """Find the constants first.  For given ones, most initial predicates need no solver."""
        assumed = with_facts(context, [h for h in context.hypotheses if not _is_about_state(h, context)])
        if not find(assumed, system):
            return False
        for example in [one for one in self._known if one.satisfies_all(assumed)][-_MAX_COMPLETED:]:
            given = {symbol: value for symbol, value in example.values.items() if symbol in system.constants}
            if self._try_instances(context, list_completed(system, given)):
                return True
        return self._solve(context, _SCOPES)

    def admit(self, context: Obligation) -> None:
        """Note that the hypotheses have an example, whose values are not known."""
        self._keep(context, Interpretation({}, definitions=context.definitions))

    def _keep(self, context: Obligation, meaning: Interpretation | None) -> bool:
        if meaning is not None:
            self._known.append(_Example(meaning, {h.statement for h in context.hypotheses}))
        return meaning is not None

    def _try_instances(self, context: Obligation, instances: Iterable[Instance]) -> bool:
        facts = [h for h in context.hypotheses if not _is_about_state(h, context)]
        for instance in instances:
            example = _Example(interpret_constants(instance), set())
            undecided = example.list_undecided(facts, context)
            if undecided is not None and (not _has_state(context) or has_initial_state(instance)):
                # What the prover fails to show for one instance, it hardly shows for another.
                return self._proves(context, example, undecided) and self._keep(context, example.meaning)
        return False

    def _solve(self, context: Obligation, scopes: Sequence[SearchBounds], is_wide: bool = False) -> bool:
        """A solver finds relations such as an order or a ring, of which there are too many to list."""
        infinite = [
            h
            for h in context.hypotheses
            if is_infinite_claim(h, context.definitions) and not _is_about_state(h, context)
        ]
        finite = replace(context, hypotheses=tuple(h for h in context.hypotheses if h not in infinite))
        with nullcontext(self._pool) if self._pool else WorkerPool(self._options) as pool:
            found = find_in_worker(pool, finite, scopes, is_wide)
        if found is None:
            return False
        example = _Example(interpretation_of(found, context), set())
        undecided = example.list_undecided(infinite, context)
        return (
            undecided is not None
            and self._proves(context, example, undecided)
            and self._keep(context, example.meaning)
        )

    def _proves(self, context: Obligation, example: _Example, facts: Sequence[Hypothesis]) -> bool:
        """Whether the facts, which the evaluator cannot decide, are proved for the example's constants."""
        formulas = [formula for fact in facts if (formula := as_formula(fact.statement)) is not None]
        if not facts or len(formulas) < len(facts):
            return not facts
        return proves_for_values(example.meaning, formulas, context, self._options, self._pool)


def _has_state(context: Obligation) -> bool:
    return any(_is_about_state(fact, context) for fact in context.hypotheses)


def _is_about_state(fact: Hypothesis, context: Obligation) -> bool:
    return any(variables_in(term, context.definitions) for term in terms_of([fact.statement]))


def _size_scope(instance: Instance) -> SearchBounds:
    """The sizes of the instance, for an initial predicate whose candidates are too many to list."""
    sizes: list[tuple[Symbol, int]] = []
    for symbol, value in instance.constants.items():
        if isinstance(value, int | frozenset):
            sizes.append((symbol, value if isinstance(value, int) else len(value)))
    return SearchBounds(2, 2, sizes=tuple(sizes))
