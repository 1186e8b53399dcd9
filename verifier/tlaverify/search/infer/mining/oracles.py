"""Two ways to decide a row: whether each step preserves a target, if some premises hold before it.

A circuit misses no counterexample for its constants, so it ``is_exact``.  But it needs a type for each
variable, and it may be too large.  Splicing only evaluates, so it works for every model, but it misses rare
counterexamples.  Both only guide the search: numbers, sequences and large sets are cut.
"""

from collections.abc import Mapping, Sequence
from itertools import chain, cycle, islice
from typing import Final, NamedTuple

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.encodings.finite.symbolic import Ternary, TooLarge
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.splicing import TRIES, Spliced
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.induction.finite.steps import Core, NoAnswer, StepSolver, decode_state
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Num, Symbol, Term, builtin, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.bounds import numbers_in
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining.mine import Mine

_LIMITS: Final = Limits(listed=100, elements=2, depth=8, numbers=range(-1, 5))
_MEMORY: Final = 150
_STEP_FORMULAS: Final = 40_000
"""About half a second.  In a larger circuit, each query takes as long as splicing."""
_LEMMA_FORMULAS: Final = 15_000
_QUERY_SECONDS: Final = 0.25
"""A goal takes about a hundred queries."""
_GROUP: Final = 20
"""So many spliced counterexamples are offered at once.  Against a single one, many clauses fit by chance."""


class _Circuit(NamedTuple):
    """The steps from any typed state, for the constants of the walks.  ``is_step``: one may be taken."""

    walks: Walks
    steps: StepSolver
    is_step: Lit


class CircuitOracle:
    """The circuits of some instances, for states of these types.  The methods raise one of TOO_LARGE."""

    is_exact = True

    def __init__(self, mine: Mine, types: Mapping[Symbol, Term]) -> None:
        self._mine, self.types = mine, types
        self._used = 0
        self._trusts_values = True
        """Whether a row's target has a value before the step.  The prover cannot assume that."""
        self.circuits: Final[list[_Circuit]] = []

    def tighten(self) -> bool:
        """For all goals, admit targets without a value, or else one more instance.  False if none is left."""
        trusted, self._trusts_values = self._trusts_values, False
        return trusted or self.add_instance()

    def add_instance(self) -> bool:
        """Also decide the rows for other constants.  Returns False if none are left."""
        if self._used == len(self._mine.evidence):
            return False
        walks, size = self._mine.evidence[self._used], 3 if self.circuits else 2
        self._used += 1
        system, fixed = walks.instance.system, FixedSystem.for_guesses(walks.instance, _MEMORY)
        steps = StepSolver(fixed, Precision.INTEGERS, replace(_LIMITS, length=size), is_brief=True)
        steps.grounder.work.apart = True
        steps.grounder.allow(_STEP_FORMULAS)
        types = {}
        for place, variable in enumerate(system.variables):
            values = {state[place] for state in walks.states}
            types[variable] = _cut_numbers(self.types[variable], values, self._mine.splicer.limits, 2 * size)
        guard = steps.take_step(system.next, steps.pick_state(types))
        steps.solver.require(*(_ground(steps, builtin("\\in", ref(v), self.types[v])).holds for v in types))
        # A proof cannot rule out a step whose guard has no value.
        self.circuits.append(_Circuit(walks, steps, -guard.fails))
        return True

    def prepare(self, formula: Term) -> None:
        """Raises one of TOO_LARGE if the formula would make a query fail."""
        for circuit in self.circuits:
            _ground(circuit.steps, formula)

    def find_counterexamples(self, premises: Sequence[Term], target: Term) -> list[Spliced]:
        """States of the premises from which one action breaks the target; none if the row holds."""
        for circuit in self.circuits:
            if isinstance(state := self._decide_row(circuit, premises, target), Spliced):
                return [state]
        return []

    def find_core(self, premises: Sequence[Term], target: Term) -> set[Term] | None:
        """Some of the premises that suffice for the row; None if it has a counterexample."""
        needed: set[Term] = set()
        for circuit in self.circuits:
            if isinstance(core := self._decide_row(circuit, premises, target), Spliced):
                return None
            needed.update(core)
        return needed

    def confirm(self, premises: Sequence[Term], target: Term) -> bool:
        """Whether a row that seems to hold also survives a search for further counterexamples."""
        return True

    def implies(self, premises: Sequence[Term], target: Term) -> bool:
        """Whether the target holds in each state of the premises, in the first instance."""
        steps = self.circuits[0].steps
        given = [_ground(steps, premise).holds for premise in premises]
        return isinstance(_ask(steps, [*given, -_ground(steps, target).holds]), Core)

    def _decide_row(self, circuit: _Circuit, premises: Sequence[Term], target: Term) -> list[Term] | Spliced:
        """The premises with which each step preserves the target, or the first state of a counterexample."""
        walks, steps, is_step = circuit
        # A premise without a value tells a proof nothing, not even that it has one.
        given = {premise: -_ground(steps, premise).fails for premise in premises}
        before, after = _ground(steps, target), _ground(steps, target, after=True)
        breaks = [is_step, before.holds if self._trusts_values else -before.fails, -after.holds]
        answer = _ask(steps, [*breaks, *given.values()])
        if isinstance(answer, Core):
            return [premise for premise, literal in given.items() if literal in answer.literals]
        return Spliced(walks, tuple(decode_state(steps.before.state, answer).values()))


class SplicingOracle:
    """Answers from the counterexamples that it knows.  ``confirm`` and ``search_harder`` look for more."""

    is_exact = False

    def __init__(self, mine: Mine) -> None:
        self._mine, self._splicer = mine, mine.splicer
        self._found: dict[Term, dict[int, list[Spliced]]] = {}
        """For each target and action, the states from which a step breaks the target."""
        self._confirmed: dict[Term, list[set[Term]]] = {}

    def prepare(self, formula: Term) -> None:
        """No formula is too large to be evaluated."""

    def find_counterexamples(self, premises: Sequence[Term], target: Term) -> list[Spliced]:
        for action, states in reversed(self._found.get(target, {}).items()):
            if kept := _spread(self._splicer.select_satisfying(premises, states)):
                # These differ in all that does not matter, so a lemma excludes them only for a reason.
                starts = islice(cycle(kept), _GROUP - len(kept))
                varied = [self._splicer.vary(start, [target, *premises], target, action) for start in starts]
                states += varied
                return kept + varied
        return []

    def find_core(self, premises: Sequence[Term], target: Term) -> set[Term] | None:
        needed, left = set(), [*chain(*self._found.get(target, {}).values())]
        for premise in premises:
            if len(fewer := self._splicer.select_satisfying([premise], left)) < len(left):
                needed.add(premise)
                left = fewer
        return None if left else needed

    def confirm(self, premises: Sequence[Term], target: Term) -> bool:
        splicer, confirmed = self._splicer, self._confirmed.get(target, [])
        if self.find_core(premises, target) is None:
            return False
        if any(earlier.issubset(premises) for earlier in confirmed):
            return True
        # If a premise has excluded the latest counterexamples by chance, it leaves others nearby.
        known, actions = self._found.get(target, {}), splicer.list_actions_on(target)
        nearby = [state for states in known.values() for state in states[-_GROUP:]]
        splicer.splice([target, *premises], splicer.find_causes(target, [*known] or actions), TRIES, nearby)
        if self._collect(target, splicer.select_satisfying([target, *premises]), actions):
            return False
        self._confirmed.setdefault(target, []).append(set(premises))
        return True

    def search_harder(
        self, invariant: Sequence[Term], target: Term, actions: Sequence[int], suspects: Sequence[Spliced]
    ) -> bool:
        """Whether one of the suspects, or of many more spliced states, is a counterexample."""
        splicer = self._splicer
        splicer.splice(invariant, splicer.find_causes(target, actions), 2 * TRIES)
        states = splicer.select_satisfying(invariant, suspects) + splicer.select_satisfying(invariant)
        return self._collect(target, states, actions)

    def list_undefined(
        self, invariant: Sequence[Term], target: Term, actions: Sequence[int]
    ) -> list[Spliced]:
        """Some spliced states of the invariant in which one of the actions cannot be evaluated."""
        states = self._splicer.select_satisfying(invariant)
        found = (self._splicer.find_counterexamples(target, states, n, undefined=True) for n in actions)
        return _spread(next(filter(None, found), []))

    def _collect(self, target: Term, states: Sequence[Spliced], actions: Sequence[int]) -> bool:
        """Remember the states from which one of the actions breaks the target.  Returns whether any does."""
        for action in actions:
            if found := self._splicer.find_counterexamples(target, states, action):
                known = self._found.setdefault(target, {})
                known[action] = known.pop(action, []) + found  # the latest action comes last
                self._confirmed.pop(target, None)  # the earlier searches have overlooked this kind
                return True
        return False

    def implies(self, premises: Sequence[Term], target: Term) -> bool:
        """Whether the target holds in each spliced state of the premises."""
        splicer = self._splicer
        splicer.splice(premises, self._mine.system.find_variables(target), TRIES)
        states = splicer.select_satisfying(premises)
        return splicer.select_satisfying([target], states) == states


type RowOracle = CircuitOracle | SplicingOracle


def _spread(states: list[Spliced]) -> list[Spliced]:
    """At most half a group of the states: some evenly spaced, and the latest, which were hardest to find."""
    size = _GROUP // 4
    return states[: -size : len(states) // size or 1][:size] + states[-size:]


def _ground(steps: StepSolver, formula: Term, after: bool = False) -> Ternary:
    steps.grounder.allow(_LEMMA_FORMULAS)
    return steps.ground(formula, after)


def _ask(steps: StepSolver, assumed: Sequence[Lit]) -> Assignment | Core:
    began = get_seconds_spent()
    answer = steps.ask(assumed)
    if isinstance(answer, NoAnswer) or get_seconds_spent() - began > _QUERY_SECONDS:
        raise TooLarge
    return answer


def _cut_numbers(type_: Term, values: set[Value], limits: Sequence[int], count: int) -> Term:
    """Keep the first numbers of the values, a limit at which a goal may break, and their neighbours."""
    seen = sorted({number for value in values for number in numbers_in(value)})[:count] or [0]
    seen += [limit for limit in limits if limit > seen[-1]][:1]
    near = sorted({number + offset for number in seen for offset in (-1, 0, 1)})
    window = builtin("{}", *(Num(n) if n >= 0 else builtin("-.", Num(-n)) for n in near))
    return replace_terms(type_, {builtin("Int"): window, builtin("Nat"): window})
