"""Readable names for the values of a counterexample: ``a1`` for an element of Acceptors."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Obligation, Sequent
from tlaverify.kernel.term import Apply, Bind, Binder, Lambda, Let, Str, Symbol, Term, is_builtin_of
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Model, Value, atoms_of, replace_models

_NUMBERED = re.compile(r"(.*?)(\d+)\Z")


def reached_in(obligation: Obligation) -> Iterator[Term]:
    """The formulas of the obligation and the bodies of the definitions that they use."""
    stated = (h.statement for h in obligation.hypotheses if isinstance(h.statement, Term))
    return reached((*stated, obligation.goal), obligation.definitions)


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


def with_short_names(obligation: Obligation, found: Counterexample) -> Counterexample:
    """Give the elements of constant sets short names, if the result is still a counterexample.

    ``Acceptors1`` becomes ``a1``, or ``acc1`` if ``a1`` is already a name in the obligation, and so on.  The
    result of CHOOSE depends on the order of names, so the evaluator checks the renamed values again.
    """
    names = _short(obligation, [m.name for m in models_of(found)])
    if not names:
        return found

    def change(values: Mapping[Symbol, Value]) -> dict[Symbol, Value]:
        return {s: rename_model_values(v, names) for s, v in values.items()}

    out = replace(
        found,
        constants=change(found.constants),
        tables={
            s: {
                tuple(rename_model_values(a, names) for a in args): rename_model_values(v, names)
                for args, v in table.items()
            }
            for s, table in found.tables.items()
        },
        state=change(found.state),
        next_state=change(found.next_state),
        witnesses=tuple(rename_model_values(v, names) for v in found.witnesses),
    )
    return out if _still_refutes(obligation, found, out) else found


def _still_refutes(obligation: Obligation, old: Counterexample, new: Counterexample) -> bool:
    """Whether the renamed values are still a counterexample."""
    first, second = interpretation_of(old, obligation), interpretation_of(new, obligation)
    stated = [h.statement for h in obligation.hypotheses if not isinstance(h.statement, Sequent)]
    return truth(obligation.goal, second) is False and all(
        truth(t, first) is True and truth(t, second) is True for t in stated
    )


def _short(obligation: Obligation, models: list[str]) -> dict[str, str]:
    """New names by old names; all elements of a set get the same prefix."""
    families: dict[str, list[str]] = {}
    for name in models:
        match = _NUMBERED.match(name)
        if match is not None and not name.startswith("choice!") and match[1]:
            families.setdefault(match[1], []).append(match[2])
    taken = _collect_used_names(obligation) | set(models)
    out: dict[str, str] = {}
    for base, numbers in families.items():
        word = base.rsplit("!", 1)[-1].lower()
        for length in (1, 3, 4, 6):
            short = word[:length]
            new = [f"{short}{n}" for n in numbers]
            if len(short) < len(base) and short.isidentifier() and taken.isdisjoint(new):
                taken.update(new)
                out.update(zip((f"{base}{n}" for n in numbers), new, strict=True))
                break
    return out


def _collect_used_names(obligation: Obligation) -> set[str]:
    """The names that the obligation uses, including bound variables."""
    out = {s.name for s in obligation.declared}
    for whole in reached_in(obligation):
        for t in subterms(whole):
            if isinstance(t, Apply):
                out.add(t.op.name)
            elif isinstance(t, Bind):
                out.update(b.symbol.name for b in t.bounds)
            elif isinstance(t, Lambda):
                out.update(p.name for p in t.params)
            elif isinstance(t, Let):
                out.update(d.symbol.name for d in t.defs)
    return out


def chosen_names(obligation: Obligation, machine: Machine, frame: Frame) -> dict[str, str]:
    """Name each reserved value of CHOOSE after the definition that chooses it, such as ``None``."""
    names: dict[str, str] = {}
    for symbol, definition in obligation.definitions.items():
        body = definition.body
        if isinstance(body, Bind) and body.binder is Binder.CHOOSE and not definition.params:
            value = machine.value(body, {}, frame)
            if isinstance(value, Model) and value.name.startswith("choice!"):
                names.setdefault(value.name, symbol.name)
    return names


def field_order(obligation: Obligation) -> dict[str, int]:
    """The rank of each record field, in the order in which the module writes them."""
    return fields_in(reached_in(obligation))


def fields_in(terms: Iterable[Term]) -> dict[str, int]:
    """The rank of each record field, in the order in which the terms write them."""
    order: dict[str, int] = {}
    # the longest record comes first, because it says most about the order
    records = [
        [a.value for a in t.args[::2] if isinstance(a, Str)]
        for whole in terms
        for t in subterms(whole)
        if is_builtin_of(t, ("REC", "RECSET"))
    ]
    for fields in sorted(records, key=len, reverse=True):
        for field in fields:
            order.setdefault(field, len(order))
    return order
