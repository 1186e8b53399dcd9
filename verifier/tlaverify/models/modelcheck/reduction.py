"""SYMMETRY and VIEW: which states count as the same.

The exploration keeps real states and only compares their fingerprints, so each trace is a behaviour.

Source: L. Lamport, "Specifying Systems", sections 14.3.3 and 14.3.4.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import cache
from itertools import count
from typing import Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Num, Str, Symbol, Term, builtin, declared_symbol, ref
from tlaverify.models.evaluate.values import FiniteFunction, Model, Value, pairs
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.space import StateSpace
from tlaverify.models.modelcheck.symmetry import Orbits
from tlaverify.models.states.cells import StateCell
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import components

_MAX_GROUP_SIZE: Final = 1_000
"""Each new value gets a signature for every permutation, and a symmetric state keeps all of them."""
_CALLS_PER_CHARGE: Final = 16
"""A charge for each state would take a sixth of the time of its representative."""


def without_large_symmetry(model: FiniteModel) -> FiniteModel:
    """Drop a SYMMETRY whose group is too large. The exploration then finds more states, but much faster."""
    with suppress(NotExplored):  # ``fingerprints`` reports an invalid SYMMETRY
        if model.symmetry is not None and len(_group(model.instance.value(model.symmetry))) > _MAX_GROUP_SIZE:
            return replace(model, symmetry=None)
    return model


def with_level_variable(model: FiniteModel) -> FiniteModel:
    """Turn ``TLCGet("level")`` in a VIEW into a variable, because a state's key must tell its level then.

    Specifications for logs use such a view, so that a line may leave all variables unchanged.
    """
    instance, system = model.instance, model.instance.system
    parts = [] if model.view is None else [*components(model.view, instance.definitions)]
    asks = [p for p in parts if isinstance(p, Apply) and p.args == (Str("level"),) and instance.reads_run(p)]
    if not asks:
        return model
    symbol = declared_symbol("_level", Kind.VARIABLE, 0, Level.STATE)
    level = ref(symbol)
    advance = builtin("=", builtin("'", level), builtin("+", level, Num(1)))
    counting = replace(
        system,
        module=replace(system.module, variables=(*system.variables, symbol)),
        init=builtin("/\\", system.init, builtin("=", level, Num(1))),
        actions=tuple(replace(a, formula=builtin("/\\", a.formula, advance)) for a in system.actions),
    )
    view = builtin("<<>>", *(level if part in asks else part for part in parts))
    return replace(model, instance=instance.for_system(counting), view=view)


def fingerprints(space: StateSpace, symmetry: Term | None, view: Term | None) -> Callable[[int], int]:
    """A function that maps the keys of states that count as the same to one number.  Raises NotExplored."""
    group = _group(space.instance.value(symmetry) if symmetry else frozenset())
    variables, layout = space.instance.system.variables, space.layout
    named: dict[Term, Symbol] = {ref(variable): variable for variable in variables}
    terms = [*named] if view is None else list(components(view, space.instance.own_definitions))
    seen = [named[term] for term in terms if term in named]
    if not seen and view is not None:
        terms = [view]  # as it is written, so that a failure has its place
    # A component of the view that is not a variable gets a cell of its own.
    computed = [
        (space.evaluator(term, formula=False), StateCell(layout, f"view {i}"))
        for i, term in enumerate(terms)
        if term not in named
    ]
    for _, cell in computed:
        cell.values[0] = None  # the keys of states have this code, so it must mean the same in all processes
    visible = space.projection(seen)

    def viewed(key: int) -> int:
        return key & visible.mask | sum([cell.codes[value(key, key)] for value, cell in computed])

    @cache
    def orbits() -> Orbits:  # the parts exist only after the first state
        parts = [part for part, variable in zip(layout.variables, variables, strict=True) if variable in seen]
        return Orbits(group, [*parts, *(cell for _, cell in computed)])

    calls = count(1)

    def representative(key: int) -> int:
        if not next(calls) % _CALLS_PER_CHARGE:
            charge(Operation.TRANSITION, _CALLS_PER_CHARGE * (len(group) + len(seen)))
        visible_key = viewed(key) if computed else key & visible.mask
        return orbits().representative(visible_key)

    return representative if len(group) > 1 else viewed


def _group(generators: Value) -> list[dict[Value, Value]]:
    """The group that the permutations generate, with the identity first; only a part of a large one."""
    if not isinstance(generators, frozenset) or not all(map(_is_permutation, generators)):
        raise NotExplored("SYMMETRY is not a set of permutations of model values")
    maps = [pairs(g) for g in generators if isinstance(g, FiniteFunction)]
    moved = list({m: None for g in maps for m in g})
    found = {tuple(moved): None}
    todo = list(found)
    while todo and len(found) <= _MAX_GROUP_SIZE:
        row = todo.pop()
        for g in maps:
            new = tuple([g.get(m, m) for m in row])
            if new not in found:
                found[new] = None
                todo.append(new)
    return [dict(zip(moved, row, strict=True)) for row in found]


def _is_permutation(value: Value) -> bool:
    return isinstance(value, FiniteFunction) and all(
        isinstance(a, Model) and isinstance(b, Model) for a, b in pairs(value).items()
    )
