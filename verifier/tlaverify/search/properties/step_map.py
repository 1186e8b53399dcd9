"""Find the abstract action that each concrete action implements, from the steps of small instances.

Source: L. Lamport, "Specifying Systems", section 5.8, "Proving Implementation".
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice, product
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.induction.problem.sites import walk
from tlaverify.kernel.binders import fresh_like
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.operators import CONNECTIVES, RELATIONS
from tlaverify.kernel.rewrite import conjuncts, expand_call, substitute
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.models.states.explore import State
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.actions import actions_of
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.search.properties.graphs import StateGraph, Values
from tlaverify.search.properties.parts import TRUE, for_all, for_some, implies

_MAX_STEPS: Final = 150
"""The number of steps of one action that are examined in each instance.

Each is tested against every abstract action, and the prover has the last word.
"""
_MAX_ARGUMENTS: Final = 60
"""The ways to pass parameters to an abstract action grow exponentially with their number."""
_MAX_CONDITIONS: Final = 80
"""Each condition is evaluated for all steps of the action."""


class Target(Struct, frozen=True):
    """An abstract step: a step of ``action``, or a stuttering step if that is None.

    formula    says so, in terms of the concrete action's parameters.
    shown      the abstract action with its known arguments.
    condition  holds before the concrete steps that implement this target and no earlier one; None if unknown.
    """

    action: Action | None
    formula: Term
    shown: Term
    condition: Term | None = None


class MappedAction(Struct, frozen=True):
    """The abstract steps that a concrete action implements; none if they are not known.

    abstract  the abstract specification's ``[Next]_v``.
    case      one of the action's subactions and its guards, if the targets are only about these steps.
    """

    action: Action
    targets: tuple[Target, ...]
    abstract: Apply
    case: tuple[Term, ...] = ()

    @property
    def premise(self) -> Term:
        """Each step of the action is a step of a target, or stutters. This suffices for the refinement.

        A case belongs to a large action, whose proof is costly. It may stutter only if it was seen to.
        """
        stutters = () if self.case else (_make_stuttering(self.abstract),)
        steps = dict.fromkeys(t.formula for t in (*self.targets, *stutters))
        return self._state_each_step(disjunction(list(steps)) if self.targets else self.abstract)

    @property
    def exact(self) -> Term | None:
        """The statement that the conditions select the targets; None if a condition is unknown."""
        conditions = [t.condition for t in self.targets if t.condition is not None]
        if not self.targets or len(conditions) < len(self.targets):
            return None
        guards = ([*map(negation, conditions[:i]), condition] for i, condition in enumerate(conditions))
        cases = [implies(guard, t.formula) for guard, t in zip(guards, self.targets, strict=True)]
        return self._state_each_step(conjunction(cases))

    def _state_each_step(self, conclusion: Term) -> Term:
        step, *guards = self.case or (self.action.formula,)
        return for_all(self.action.parameters, builtin("=>", step, implies(guards, conclusion)))


class _Step(NamedTuple):
    graph: StateGraph
    states: tuple[State, State]
    arguments: Values

    def satisfies(self, formula: Term) -> bool:
        return bool(self.graph.evaluate(formula, self.arguments, [self.states])[0])


def map_steps(
    system: TransitionSystem, abstract: Apply, graphs: Sequence[StateGraph], predicates: Sequence[Term]
) -> tuple[MappedAction, ...]:
    """Map each action of the system to steps of ``abstract``, which has the form ``[Next]_v``.

    predicates  state predicates that may be conditions, besides those in the action.
    """
    actions = actions_of(system.module, abstract.args[0], system.place)
    mapped = []
    for number, action in enumerate(system.actions):
        steps = [step for graph in graphs for step in _list_steps(graph, number)]
        targets = _choose_targets(action, actions, _make_stuttering(abstract), steps)
        conditions = list(islice(dict.fromkeys([*_list_tests(system, action), *predicates]), _MAX_CONDITIONS))
        cases = _list_subactions(system, action) if len(targets) > 1 else []
        for case in cases:  # a premise for each is easier to prove, and to read
            own = [step for step in steps if step.satisfies(case[0])]
            chosen = _choose_targets(action, actions, _make_stuttering(abstract), own)
            mapped.append(MappedAction(action, _add_conditions(chosen, own, conditions), abstract, case))
        if not cases:
            mapped.append(MappedAction(action, _add_conditions(targets, steps, conditions), abstract))
    return tuple(mapped)


def _list_subactions(system: TransitionSystem, action: Action) -> list[tuple[Term, ...]]:
    r"""The named actions A and B, each with the guard, if the action is ``guard /\ (A \/ B)``."""
    call, definitions = action.formula, system.definitions
    if isinstance(call, Apply) and call.op in definitions and not definitions[call.op].recursive:
        parts = list(conjuncts(expand_call(definitions[call.op], call.args)))
        for part in parts:
            cases = part.args if is_builtin(part, "\\/") else ()
            named = all(isinstance(c, Apply) and c.op in definitions for c in cases)
            if cases and named and mentions_next(part, definitions):
                return [(case, *(other for other in parts if other is not part)) for case in cases]
    return []


def _make_stuttering(abstract: Apply) -> Target:
    unchanged = builtin("UNCHANGED", abstract.args[1])
    return Target(None, unchanged, unchanged)


def _list_steps(graph: StateGraph, number: int) -> Iterator[_Step]:
    action, own = graph.instance.system.actions[number], graph.actions[number]
    for source, target in (graph.steps[i] for i in own[:: len(own) // _MAX_STEPS + 1]):
        states = graph.states[source], graph.states[target]
        with suppress(NotExplored, OutOfSteps):
            if (values := graph.instance.arguments(action, *states)) is not None:
                yield _Step(
                    graph, states, dict(zip((b.symbol for b in action.parameters), values, strict=True))
                )


def _choose_targets(
    action: Action, abstract: Sequence[Action], stuttering: Target, steps: list[_Step]
) -> list[Target]:
    """Few targets that cover all steps; none if some step is not covered."""
    left, targets = [s for s in steps if not s.satisfies(stuttering.formula)], []
    same_name = sorted(abstract, key=lambda a: a.name.rpartition("!")[2] != action.name.rpartition("!")[2])
    while left:
        candidates = [a for a in same_name if left[0].satisfies(a.closed)]
        if not candidates:
            return []
        covered = {a: [s for s in left if s.satisfies(a.closed)] for a in candidates}
        best = max(candidates, key=lambda a: len(covered[a]))
        targets.append(_pass_arguments(action, best, covered[best]))
        done = set(map(id, covered[best]))
        left = [s for s in left if id(s) not in done]
    if not all(any(s.satisfies(t.formula) for t in targets) for s in steps):
        targets.append(stuttering)
    return targets


def _pass_arguments(action: Action, abstract: Action, steps: Sequence[_Step]) -> Target:
    """Pass as many parameters of the concrete action as possible to the abstract one."""
    if any(b.domain is None for b in abstract.parameters):
        return Target(abstract, abstract.closed, abstract.formula)
    rows = islice(product([*action.parameters, None], repeat=len(abstract.parameters)), _MAX_ARGUMENTS)
    for row in sorted(rows, key=lambda r: (r.count(None), -len({*r}))):
        values: dict[Symbol, Term] = {}
        inside, bounds = [], []
        for parameter, argument in zip(abstract.parameters, row, strict=True):
            assert parameter.domain is not None
            domain = substitute(parameter.domain, values)
            if argument is None:
                bounds.append(Bound(fresh_like(parameter.symbol), domain))
            elif domain != argument.domain:
                inside.append(builtin("\\in", ref(argument.symbol), domain))
            values[parameter.symbol] = ref((argument or bounds[-1]).symbol)
        call = substitute(abstract.formula, values)
        formula = for_some(tuple(bounds), conjunction([*inside, call]))
        if all(step.satisfies(formula) for step in steps):
            return Target(abstract, formula, for_some(tuple(bounds), call))
    return Target(abstract, abstract.closed, abstract.closed)


def _list_tests(system: TransitionSystem, action: Action) -> Iterator[Term]:
    """The state predicates in an action that mention no variables other than its parameters."""
    definitions, own = system.definitions, {b.symbol for b in action.parameters}

    def enter(term: Term) -> bool:
        return isinstance(term, Bind) or mentions_next(term, definitions) or is_builtin_of(term, CONNECTIVES)

    for term, _ in walk([action.formula], definitions, lambda t: mentions_next(t, definitions), enter):
        if not is_builtin(term, "IF") and not is_builtin_of(term, RELATIONS):
            continue
        test = term.args[0] if is_builtin(term, "IF") else term
        if test.free <= own and system.find_variables(test) and not mentions_next(test, definitions):
            yield test


def _add_conditions(targets: list[Target], steps: list[_Step], tests: Sequence[Term]) -> tuple[Target, ...]:
    """Build a decision list greedily. The targets keep no conditions if the tests do not tell them apart.

    Source: R. Rivest, "Learning decision lists" (1987).
    """

    def select_steps(formula: Term) -> set[int]:
        return {i for i, step in enumerate(steps) if step.satisfies(formula)}

    if len(targets) < 2:
        return tuple(replace(t, condition=TRUE) for t in targets)
    implements = {target: select_steps(target.formula) for target in targets}
    literals = {t: select_steps(t) for test in tests for t in (test, negation(test))}
    decided: list[Target] = []
    left = set(range(len(steps)))
    while len(decided) <= len(targets):
        if (last := next((t for t in targets if left <= implements[t]), None)) is not None:
            decided.append(replace(last, condition=TRUE))
            complete = {t.formula for t in decided} >= {t.formula for t in targets if t.action is not None}
            return tuple(decided if complete else targets)
        rules = []
        for target, (condition, holds) in product(targets, literals.items()):
            selected = left & holds
            if not selected or not selected <= implements[target]:
                continue
            has_value = holds | literals.get(negation(condition), set())
            if left <= has_value:
                rules.append((target, condition, selected))
        if not rules:
            break
        # prefer a condition that settles its target; then an action to stuttering; then many steps
        target, condition, selected = max(
            rules, key=lambda r: (left & implements[r[0]] == r[2], r[0].action is not None, len(r[2]))
        )
        decided.append(replace(target, condition=condition))
        left -= selected
    return tuple(targets)
