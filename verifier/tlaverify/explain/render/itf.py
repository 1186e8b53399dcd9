"""A counterexample in Apalache's Informal Trace Format.

Source of the format: Apalache, ADR 015, "Informal Trace Format in JSON".
"""

from collections.abc import Mapping, Sequence
from typing import Any, Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.counterexample.reading import Reading, read_counterexample
from tlaverify.explain.render.text import headline
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.annotations import AnnotatedType, Annotations
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import ORDER, Boolean, Function, Model, Value, pairs, to_text

_RESERVED: Final = frozenset({"tag", "value"})


def itf_object(obligation: Obligation, found: Counterexample) -> dict[str, Any]:
    """A trace with the states before and after the step, or with a single state if there is no step.

    The constants are the trace's parameters; the initial state contains their values.  The format has no
    place for the values of declared operators; they are in ``#meta``.
    """
    reading = read_counterexample(obligation, found)
    return reading_itf(reading, f"{obligation.id}: {headline(reading)}")


def reading_itf(reading: Reading, description: str, module: ModuleInfo | None = None) -> dict[str, Any]:
    """Like ``itf_object``, for a counterexample that was read already.  For ``module`` see ``itf_states``."""
    states = [dict(reading.before), dict(reading.after)] if reading.stepwise else [dict(reading.before)]
    out = itf_states(description, dict(reading.constants), states, module)
    if reading.table:
        out["#meta"]["operators"] = {name: itf_value(v) for name, v in reading.table}
    return out


def itf_states(
    description: str,
    constants: Mapping[str, Value],
    states: Sequence[Mapping[str, Value]],
    module: ModuleInfo | None = None,
) -> dict[str, Any]:
    """A trace whose parameters are the constants; the initial state contains their values.

    module  its annotations decide the forms of the values.  Apalache reads a trace only if they type all.
    """
    first, *others = states
    types = {} if module is None else Annotations(module).types
    named = {name: str(types[name]) for name in (*constants, *first) if name in types}
    return {
        "#meta": {
            "format": "ITF",
            "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
            "description": description,
            **({"varTypes": named} if named else {}),
        },
        "params": list(constants),
        "vars": list(first),
        "states": [
            {"#meta": {"index": i}, **{name: itf_value(v, types.get(name)) for name, v in state.items()}}
            for i, state in enumerate(({**constants, **first}, *others))
        ],
    }


def itf_value(value: Value, type_: AnnotatedType | None = None) -> Any:
    """A value in the Informal Trace Format.

    Sequences, tuples, records and variants are all functions, so only the type can tell them apart.  Without
    one that fits, the value decides.

    A model value is a string, like a value of an uninterpreted type.  A function on strings is an object,
    unless the object would look like another construct: one with a field ``#...``, or a variant with ``tag``
    and ``value``.  It is then a map.
    """
    value = tabulate(value)
    if type_ is not None and (typed := _convert_as(value, type_)) is not None:
        return typed
    if isinstance(value, Boolean):
        return value.value
    if isinstance(value, str):
        return value
    if isinstance(value, int):
        return {"#bigint": str(value)}
    if isinstance(value, Model):
        return value.name
    if isinstance(value, frozenset):
        return {"#set": [itf_value(v) for v in ORDER.sorted(value)]}
    if isinstance(value, tuple):
        return {"#tup": [itf_value(v) for v in value]}
    if isinstance(value, Function):
        keys = ORDER.sorted(frozenset(value))
        fields = {k: value[k] for k in keys if isinstance(k, str)}
        has_only_names = len(fields) == len(keys) and all(map(str.isidentifier, fields))
        if has_only_names and fields.keys() != _RESERVED:
            return {k: itf_value(v) for k, v in fields.items()}
        return {"#map": [[itf_value(k), itf_value(value[k])] for k in keys]}
    return {"#unserializable": to_text(value)}


def _convert_as(value: Value, type_: AnnotatedType) -> Any:
    """None if the type has no parts, or the value has another shape."""
    kind = type_.kind
    parts = type_.parts
    fields = dict[Value, AnnotatedType](zip(type_.labels, type_.parts, strict=False))
    if isinstance(value, frozenset) and kind == "Set":
        return {"#set": [itf_value(element, *parts) for element in ORDER.sorted(value)]}
    if isinstance(value, tuple) and kind == "Seq":
        return [itf_value(element, *parts) for element in value]
    if isinstance(value, tuple) and kind == "<<" and len(value) == len(parts):
        return {"#tup": [*map(itf_value, value, parts)]}
    if not isinstance(value, tuple | Function):
        return None
    items = pairs(value)
    keys = ORDER.sorted(frozenset(items))
    if kind == "->":
        return {"#map": [[itf_value(key, parts[0]), itf_value(items[key], parts[1])] for key in keys]}
    if not fields or not fields.keys() >= {*keys}:
        return None
    record = {key: itf_value(items[key], fields[key]) for key in keys}
    if kind == "|":
        return {"tag": keys[0], "value": record[keys[0]]} if len(keys) == 1 else None
    return record
