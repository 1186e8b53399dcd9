"""Make an unknown for the next value of a variable that the action does not determine."""

from collections.abc import Iterable, Sequence

from tlaverify.encodings.finite.combine import SETS, as_function
from tlaverify.encodings.finite.elements import pick_among
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicFunction, SymbolicSet
from tlaverify.models.evaluate.values import FALSE, TRUE, Boolean, Model, Value
lazy from tlaverify.encodings.finite.ground import Grounder


def any_similar_value(grounder: Grounder, shapes: Sequence[Symbolic], any_kind: bool) -> Symbolic:
    """Create an unknown that ranges over the values in ``shapes`` and other values of the same kinds.

    Functions also get other values, and sets other elements.

    any_kind  whether to include a value that differs from all others.

    Raises TooLarge.
    """
    combine, circuit = grounder.combine, grounder.circuit
    functions = [f for s in shapes if (f := as_function(s)) is not None and f.items]
    if len(functions) == len(shapes):
        keys = dict.fromkeys(k for f in functions for k in f.items)
        always = {k for k in keys if all(k in f.items and k not in f.guards for f in functions)}
        items = {k: [f.items[k] for f in functions if k in f.items] for k in keys}
        return SymbolicFunction(
            {k: any_similar_value(grounder, found, any_kind) for k, found in items.items()},
            {k: circuit.new_input() for k in keys if k not in always},
            functions[0].numbers,
        )
    if not all(isinstance(shape, SETS) for shape in shapes):
        known = (value for shape in shapes for _, value in combine.alternatives(shape))
        return pick_among(grounder, _with_similar(grounder, known, any_kind))
    stock = dict.fromkeys(value for shape in shapes for value in grounder.list_keys(shape)[0])
    elements = {v: circuit.new_input() for v in _with_similar(grounder, stock, any_kind)}
    grounder.memberships.extend(elements.values())
    return SymbolicSet(elements)


def _with_similar(grounder: Grounder, stock: Iterable[Value], any_kind: bool) -> list[Value]:
    """These values, and others of the same kinds."""
    out = dict.fromkeys(stock)
    kinds = {type(v) for v in out}
    if Boolean in kinds:
        out.update(dict.fromkeys((FALSE, TRUE)))
    out.update(dict.fromkeys(v for v in grounder.everything if type(v) in kinds))
    if any_kind:
        out[Model("other")] = None
    return list(out)
