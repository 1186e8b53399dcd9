"""Find a ranking function for ``P ~> Q`` in the states of small instances.

The function is linear in the numbers of the state, with separate coefficients for each phase.  The result is
only a conjecture.
Source: C. Urban, A. Gurfinkel and T. Kahsai, "Synthesizing ranking functions from bits and pieces", 2016.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain, combinations, islice, product
from typing import Any, Final

from tlaverify.evaluate.values import TRUE, Boolean
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.term import Num, Str, Symbol, Term, builtin, conjunction, is_builtin, negation, ref
from tlaverify.proof_search.ranking.linear_ranks import Point, linear_ranks, linear_term
from tlaverify.states.constants import small_instances
from tlaverify.states.explore import State
from tlaverify.states.instance import Instance
from tlaverify.states.problems import NotExplored
from tlaverify.systems.numerals import numerals_in
from tlaverify.systems.system import TransitionSystem

_INSTANCE_SIZES: Final = (2, 3, 4, 5)
_MAX_STATES: Final = 1_500
_MAX_SPLITS: Final = 12


@dataclass(frozen=True, slots=True)
class ProgressGoal:
    """Steps of the action ``fair`` lead from states with ``before`` to states with ``after``.

    parameters  the constants of a proof that these formulas mention, with their domains.
    """

    before: Term
    after: Term
    fair: Term
    parameters: Mapping[Symbol, Term]


@dataclass(frozen=True, slots=True)
class Ranking:
    """A ranking function: ``0 <= value < above``; fair steps decrease ``value`` and no step increases it.

    bounds  comparisons of variables with constants that hold in all explored states.
    """

    value: Term
    above: Term
    bounds: tuple[Term, ...] = ()


@dataclass(frozen=True, slots=True)
class _Node:
    """A state of an instance, with values for the parameters."""

    instance: Instance
    state: State
    parameters: tuple[tuple[Symbol, Any], ...]

    def value(self, term: Term, *after: State) -> Any:
        names = {c: placeholder(f"?{c.name}") for c, _ in self.parameters}
        own = replace_terms(term, {ref(c): ref(n) for c, n in names.items()}) if names else term
        function = self.instance.function(own, tuple(names.values()))
        return self.instance.call(function, self.state, *after, *(v for _, v in self.parameters))


def find_ranking(system: TransitionSystem, progress: ProgressGoal) -> Ranking | None:
    """A ranking function with few phases and small coefficients; None if the instances have none."""
    try:
        nodes = list(_nodes(system, progress.parameters))
        steps = _steps(nodes, progress)
        return _ranking(system, progress, nodes, steps) if steps else None
    except NotExplored:
        return None


def _nodes(system: TransitionSystem, parameters: Mapping[Symbol, Term]) -> Iterator[_Node]:
    for size in _INSTANCE_SIZES:
        instance = small_instances(system, size)[0]
        reached = instance.explore(_MAX_STATES)
        if not reached.complete:
            return
        for row in product(*(instance.call(instance.members(d), ()) for d in parameters.values())):
            yield from (_Node(instance, s, tuple(zip(parameters, row, strict=True))) for s in reached.states)


def _steps(nodes: Sequence[_Node], progress: ProgressGoal) -> dict[_Node, dict[_Node, bool]]:
    """List the steps between states where ``after`` is still pending, each with a flag for "fair".

    Empty if a pending state has no fair step, or if a step makes ``before`` false too early.
    """
    steps: dict[_Node, dict[_Node, bool]] = {}
    for node in nodes:
        if node.value(progress.before) is TRUE and node.value(progress.after) is not TRUE:
            following = (s for s in node.instance.successors(node.state) if s != node.state)
            fair = {s: node.value(progress.fair, s) is TRUE for s in following}
            if not any(fair.values()):
                return {}
            others = (_Node(node.instance, s, node.parameters) for s in fair)
            steps[node] = {n: fair[n.state] for n in others if n.value(progress.after) is not TRUE}
    return steps if all(n in steps for later in steps.values() for n in later) else {}


def _ranking(
    system: TransitionSystem, progress: ProgressGoal, nodes: Sequence[_Node],
    steps: Mapping[_Node, Mapping[_Node, bool]],
) -> Ranking | None:
    def of_kind(symbols: Sequence[Symbol], kind: type) -> list[Term]:
        terms = (ref(s) for s in symbols if not s.arity)
        return [t for t in terms if all(isinstance(n.value(t), kind) for n in nodes)]

    sizes, own = of_kind(system.constants, int), of_kind([*progress.parameters], int)
    numbers = of_kind(system.variables, int)
    numbers += [builtin("Len", v) for v in of_kind(system.variables, tuple)]
    constants = [*sizes, *own]
    controls = [
        *of_kind(system.variables, str), *of_kind(system.variables, Boolean),
        *(builtin("<=", x, c) for x in numbers for c in own),
    ]
    for split in islice(chain(*(combinations(controls, n) for n in range(3))), _MAX_SPLITS):
        points = {
            n: Point(*(tuple(map(n.value, terms)) for terms in (split, numbers, constants))) for n in steps
        }
        edges = [(points[a], points[b], fair) for a in steps for b, fair in steps[a].items()]
        found = linear_ranks(points.values(), edges)
        if found is not None:
            *others, (_, value) = [(p, linear_term(c, [*numbers, *constants])) for p, c in found[0].items()]
            for phase, rank in reversed(others):
                value = builtin("IF", conjunction([*map(_has_value, split, phase)]), rank, value)
            written = [] if sizes else sorted(numerals_in(system, [system.next]), key=lambda n: n.value)[-1:]
            pairs = (pair for x in numbers for pair in ((Num(1), x), *((x, c) for c in (*sizes, *written))))
            bounds = (builtin("<=", *pair) for pair in pairs)
            true = tuple(b for b in bounds if all(n.value(b) is TRUE for n in nodes))
            return Ranking(value, linear_term(found[1], constants), true)
    return None


def _has_value(control: Term, value: object) -> Term:
    if isinstance(value, str):
        return builtin("=", control, Str(value))
    if is_builtin(control, "<=") and value is not TRUE:
        return builtin("<", *control.args[::-1])
    return control if value is TRUE else negation(control)
