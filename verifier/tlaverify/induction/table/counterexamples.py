"""Find a cell's counterexample to induction, or else the conjuncts that exclude all small ones.

The search begins with few premises. If another conjunct is false in the first state of a counterexample, that
conjunct becomes a premise, and the search is repeated. The premises that result are nearly minimal. Solvers
prove much more from them than from the whole candidate.

Source: E. Clarke et al., "Counterexample-guided abstraction refinement", CAV 2000.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum
from functools import cached_property
from itertools import permutations
from typing import Final

from tlaverify.explain.counterexample.action import STUTTERING
from tlaverify.explain.counterexample.finite_search import (
    SCOPES,
    Counterexample,
    find_in_worker,
    interpretation_of,
)
from tlaverify.explain.counterexample.reading import read_counterexample
from tlaverify.explain.refute import QUICK, Refutation
from tlaverify.explain.render.text import action_text
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.evidence.splicing import TRIES, Spliced, Splicer
from tlaverify.induction.finite.decider import replay_on_text
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.table.columns import list_columns
from tlaverify.induction.table.conjuncts import CandidateInvariant
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate, truth
from tlaverify.models.evaluate.values import Model, Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.verification_conditions import consecution, initiation, stuttering_consecution
from tlaverify.models.traces.walks import FAILURES, Walks

_LISTED_STATES: Final = 500
"""A breadth-first search finds the states behind a long series of the same choice, which walks miss."""


class Scopes(Enum):
    """Where to search. The values name the failures in the cache."""

    SMALLEST = "smallest scopes"
    LARGER = "three elements and three numbers, the sizes in a model, all integers, and near reachable states"


def _coincide(values: Mapping[Symbol, Value], one: Symbol, other: Symbol) -> bool:
    """Whether the value of ``one`` is the value of ``other``, or an element of it."""
    if one not in values or other not in values:
        return False
    return values[one] in whole if isinstance(whole := values[other], frozenset) else values[one] == whole


def _with_parameters(meaning: Interpretation, system: TransitionSystem) -> Interpretation:
    """For all of Next.  The parameters of an action are constants here, and witnesses for its ``\\E``."""
    own = (v for s, v in meaning.constants.items() if s not in system.constants and isinstance(v, Value))
    definitions = {**system.definitions, **meaning.definitions}
    return replace(meaning, definitions=definitions, witnesses=(*own, *meaning.witnesses))


class CounterexampleSearch:
    """Searches for counterexamples in the cells of one table.

    on_search  is called before each search that has not failed before.
    """

    def __init__(
        self,
        system: TransitionSystem,
        candidate: CandidateInvariant,
        checker: Checker,
        on_search: Callable[[], None],
    ) -> None:
        self._system, self._checker, self._on_search = system, checker, on_search
        self._formulas: Final = {c.name: c.formula for c in candidate.conjuncts}
        self._columns: Final = list_columns(system)

    def refine(
        self, key: CellKey, premises: Sequence[str], scopes: Scopes
    ) -> tuple[Sequence[str], Refutation | None]:
        """Add premises until there is no small counterexample, or one in which the whole candidate holds."""
        while (found := self._search(key, premises, scopes)) is not None:
            whole = self.build_obligation(key, self._formulas)
            meaning = interpretation_of(found, whole)
            others = () if key.column == 0 else (name for name in self._formulas if name not in premises)
            false = next((name for name in others if truth(self._formulas[name], meaning) is not True), None)
            if false is not None:
                premises = tuple(name for name in self._formulas if name == false or name in premises)
                continue
            if replay_on_text(self._system, key, _with_parameters(meaning, self._system)):
                break
            if key.column and (apart := [*self._list_separations(found)]):
                found = self._search(key, [*self._formulas], Scopes.SMALLEST, apart) or found
            return premises, self._read_refutation(key, whole, found)
        return premises, None

    def _list_separations(self, found: Counterexample) -> Iterator[Term]:
        """Formulas that keep model values such as None apart from the other constants, as the TLC model does.

        There are none if the counterexample already keeps them apart.
        """
        examples = self._system.examples if isinstance(self._system, SystemWithExamples) else {}
        pairs = [
            (one, other)
            for one, other in permutations(examples, 2)
            if isinstance(examples[one], Model)
            and isinstance(examples[other], Model | frozenset)
            and not _coincide(examples, one, other)
        ]
        if any(_coincide(found.constants, *pair) for pair in pairs):
            for one, other in pairs:
                relation = "=" if isinstance(examples[other], Model) else "\\in"
                yield builtin("~", builtin(relation, ref(one), ref(other)))

    def _search(
        self, key: CellKey, premises: Sequence[str], scopes: Scopes, given: Sequence[Term] = ()
    ) -> Counterexample | None:
        obligation = self.build_obligation(key, premises, given)

        def search() -> Counterexample | None:
            self._on_search()
            bounds, is_wide = (QUICK, False) if scopes is Scopes.SMALLEST else (SCOPES[-1:], True)
            found = find_in_worker(self._checker.prover.pool, obligation, bounds, is_wide)
            if found or scopes is not Scopes.LARGER or self._columns[key.column].action is None:
                return found
            target = self._formulas[key.conjunct]
            invariant = [*given, *(self._formulas[name] for name in premises), target]
            return self._find_nearby(obligation, invariant, target, key.column - 1)

        return self._checker.search_unless_failed(scopes.value, obligation, search)

    def build_obligation(
        self, key: CellKey, premises: Iterable[str], given: Sequence[Term] = ()
    ) -> Obligation:
        """The statement of a cell, with all assumptions and with all definitions expanded."""
        system, column, conjunct = self._system, self._columns[key.column], self._formulas[key.conjunct]
        assumed = [*given, *(self._formulas[name] for name in premises)]
        if column.action is not None:
            return consecution(system, column.action, conjunct, assumed)
        if column.kind == "init":
            return initiation(system, conjunct)
        return stuttering_consecution(system, conjunct, assumed)

    def read_step(self, key: CellKey, meaning: Interpretation) -> Refutation:
        """Read a counterexample for fixed constants, which the evaluator has confirmed."""
        values = {c: evaluate(ref(c), meaning) for c in self._system.constants if not c.arity}
        given = {c: value for c, value in values.items() if isinstance(value, Value)}
        before, after = (
            {v: state[v] for v in self._system.variables if v in state}
            for state in (meaning.state, meaning.next_state or {})
        )
        found = Counterexample(
            given, {}, before, after, SCOPES[0], witnesses=meaning.witnesses, model=meaning
        )
        return self._read_refutation(key, self.build_obligation(key, self._formulas), found)

    def _read_refutation(self, key: CellKey, obligation: Obligation, found: Counterexample) -> Refutation:
        """Read the counterexample. The action's parameters are its arguments there, not constants."""
        column = self._columns[key.column]
        system, names = self._system, NamesAt(self._system.module.scope)
        if (action := column.action) is None:
            reading = read_counterexample(replace(obligation, names=names), found, key.conjunct)
            return Refutation(found, replace(reading, action=ActionTaken(STUTTERING) if key.column else None))
        own = {s: v for s, v in found.constants.items() if s not in system.module.scope.declared}
        constants = {s: v for s, v in found.constants.items() if s not in own}
        found = replace(found, constants=constants, witnesses=(*own.values(), *found.witnesses))
        closed = replace(action, parameters=(), formula=action.closed)
        whole = consecution(system, closed, self._formulas[key.conjunct], [*self._formulas.values()])
        reading = read_counterexample(replace(whole, names=names), found, key.conjunct)
        taken = reading.action
        if taken is not None and column.name == action.wrapper:
            taken = ActionTaken(column.name)
        elif taken is None or (own and taken.name != action.name):
            taken = ActionTaken(column.name, tuple(own.values()))
        is_abridged = action_text(taken) != action_text(taken, whole=True)
        shown = () if is_abridged else taken.arguments
        others = ((s.name.partition("$")[0], v) for s, v in own.items() if v not in shown)
        taken = replace(taken, witnesses=tuple(dict.fromkeys((*others, *taken.witnesses))))
        return Refutation(found, replace(reading, action=taken))

    @cached_property
    def _splicer(self) -> Splicer | None:
        """For the states of the TLC model, or else those of a small instance."""
        system = self._system
        with suppress(*FAILURES):
            if isinstance(system, SystemWithExamples) and system.examples.keys() >= set(system.constants):
                instance = Instance(system, {**system.examples, **system.atoms}, in_order=True)
            else:
                instance = small_instances(system, 2)[0]
            walks = Walks(instance, list(instance.explore(_LISTED_STATES).states))
            walks.walk()
            if walks.states:
                return Splicer([walks])
        return None

    def _find_nearby(
        self, step: Obligation, invariant: Sequence[Term], target: Term, action: int
    ) -> Counterexample | None:
        """A counterexample to ``step`` near a reachable state.  It may exceed a solver's scopes."""
        if (splicer := self._splicer) is None:
            return None
        splicer.splice(invariant, splicer.find_causes(target, [action]), 2 * TRIES)
        for spliced in splicer.find_counterexamples(target, splicer.select_satisfying(invariant), action)[:1]:
            with suppress(*FAILURES):
                return self._confirm(step, spliced, target, action)
        return None

    def _confirm(
        self, step: Obligation, spliced: Spliced, target: Term, action: int
    ) -> Counterexample | None:
        """Only the evaluator may refute an obligation."""
        system, walks = self._system, spliced.walks
        after = next(state for state in spliced.successors[action] or () if not walks.test(target)(state))
        parameters = step.declared[len(system.module.scope.declared) :]
        arguments = walks.instance.arguments(system.actions[action], spliced.state, after) or ()
        found = Counterexample(
            constants={**walks.instance.constants, **dict(zip(parameters, arguments, strict=False))},
            tables={},
            state=dict(zip(system.variables, spliced.state, strict=True)),
            next_state=dict(zip(system.variables, after, strict=True)),
            scope=SCOPES[-1],
        )
        meaning = interpretation_of(found, step)
        statements = (hypothesis.statement for hypothesis in step.hypotheses)
        is_step = all(
            isinstance(statement, Term) and truth(statement, meaning) is True for statement in statements
        )
        return found if is_step and truth(step.goal, meaning) is False else None
