r"""Symmetry reduction for the parameters of actions.

If the nodes are interchangeable, ``\E a, b \in Node : Send(a, b)`` preserves a lemma exactly if
``Send(n1, n1)`` and ``Send(n1, n2)`` do.  So only these steps are searched.
Source: C. N. Ip and D. L. Dill, "Better verification through symmetry", 1996.
"""

from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import ORDER, Model, Value, atoms_of, replace_models
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import Action

type Classes = list[list[Value]]
"""Groups of two or more model values; each permutation within the groups is a symmetry."""


def symmetric_values(instance: Instance, goal: Term) -> Classes:
    """Group the model values that no constant distinguishes. Empty if a CHOOSE may break the symmetry."""
    system = instance.system
    terms = reached_subterms([system.next, goal], system.definitions)
    if any(is_choose(t) and t.bounds[0].domain for t in terms):
        return []
    if any(c.arity for c in system.constants):
        return []
    return group_interchangeable(tuple(instance.constants.values()))


def group_interchangeable(constants: tuple[Value, ...]) -> Classes:
    """Group the model values that can be swapped without changing one of these values."""
    classes: Classes = []
    for value in ORDER.sorted(_model_values(constants)):
        for known in classes:
            if replace_models(constants, {value: known[0], known[0]: value}) == constants:
                known.append(value)
                break
        else:
            classes.append([value])
    return [c for c in classes if len(c) > 1]


def representatives(
    instance: Instance, action: Action, classes: Classes
) -> list[tuple[Term, dict[Symbol, Value]]]:
    """Return one case of the action, with values for its free variables, for each symmetry orbit."""
    rows: list[tuple[dict[Symbol, Value], Classes]] = [({}, classes)]
    left = list(action.parameters)
    for bound in action.parameters if classes else ():
        domain = bound.domain
        if domain is None or domain.free or variables_in(domain, instance.system.definitions):
            continue
        try:
            values = instance.value(domain)
        except NotExplored:
            continue
        if isinstance(values, frozenset):
            left.remove(bound)
            rows = [
                ({**given, bound.symbol: value}, finer)
                for given, free in rows
                for value in ORDER.sorted(values)
                if (finer := _stabiliser(value, free)) is not None
            ]
    rest = replace(action, parameters=tuple(left)).closed
    return [(rest, given) for given, _ in rows]


def _stabiliser(value: Value, classes: Classes) -> Classes | None:
    """Symmetries that leave the value unchanged; None if a symmetric value comes before it."""
    inside = _model_values(value)
    flat = isinstance(value, Model) or value == inside
    out: Classes = []
    for known in classes:
        used = [v for v in known if v in inside]
        if flat and used != known[: len(used)]:
            return None
        out += [used if flat else [], [v for v in known if v not in inside]]
    return [c for c in out if len(c) > 1]


def _model_values(value: Value) -> frozenset[Value]:
    return frozenset(atom for atom in atoms_of(value) if isinstance(atom, Model))
