"""Readable names for the chosen values of a counterexample, and the order of its record fields."""

from collections.abc import Iterable, Mapping

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.term import Str, Term, is_builtin_of
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Model, Value, atoms_of, replace_models


def rename_model_values(value: Value, names: Mapping[str, str]) -> Value:
    """Rename the model values in a value; its sets are listed explicitly."""
    return replace_models(tabulate(value), {Model(old): Model(new) for old, new in names.items()})


def models_of(found: Counterexample) -> list[Model]:
    """The model values in the counterexample, in a fixed order."""
    values = [value for group in (found.constants, found.state, found.next_state) for value in group.values()]
    for table in found.tables.values():
        for args, value in table.items():
            values += (*args, value)
    models = {atom for value in values for atom in atoms_of(tabulate(value)) if isinstance(atom, Model)}
    return sorted(models, key=lambda m: (len(m.name), m.name))


def chosen_names(obligation: Obligation, machine: Machine, frame: Frame) -> dict[str, str]:
    """Name each reserved value of CHOOSE after the definition that chooses it, such as ``None``."""
    names: dict[str, str] = {}
    for symbol, definition in obligation.definitions.items():
        body = definition.body
        if is_choose(body) and not definition.params:
            value = machine.value(body, {}, frame)
            if isinstance(value, Model) and value.name.startswith("choice!"):
                names.setdefault(value.name, symbol.name)
    return names


def field_order(obligation: Obligation) -> dict[str, int]:
    """The rank of each record field, in the order in which the module writes them."""
    stated = (h.statement for h in obligation.hypotheses if isinstance(h.statement, Term))
    return fields_in(reached((*stated, obligation.goal), obligation.definitions))


def fields_in(terms: Iterable[Term]) -> dict[str, int]:
    """The rank of each record field, in the order in which the terms write them."""
    # the longest record comes first, because it says most about the order
    records = [
        [a.value for a in t.args[::2] if isinstance(a, Str)]
        for t in all_subterms(terms)
        if is_builtin_of(t, ("REC", "RECSET"))
    ]
    order = dict.fromkeys(field for fields in sorted(records, key=len, reverse=True) for field in fields)
    return {field: rank for rank, field in enumerate(order)}
