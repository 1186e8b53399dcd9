"""Explain why a value is not an element, or a set not a subset, of another set."""

from __future__ import annotations

from collections.abc import Mapping

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import FunctionSet, Powerset, RecordSet, Sequences
from tlaverify.models.evaluate.parts import Cup
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.evaluate.values import FiniteFunction, Undefined, Value, domain, pairs
from tlaverify.models.evaluate.work import Work


def why_not_member(value: Value, within: Value, work: Work, inside: bool = False) -> tuple[Value | None, str]:
    r"""Explain why ``value \in within``, or with ``inside`` set ``value \subseteq within``, is false.

    Returns the element of ``value`` that is not in ``within``, or None if the text is about ``value`` itself.
    The text is empty if there is nothing to add.

        f \in [S -> Nat]  where f[1] = -1      None, "[1] is -1, which is not in Nat"
    """
    if isinstance(within, Powerset):
        return why_not_member(value, within.base, work, inside=True)
    if not inside:
        return None, _member(value, within, work)
    found = _outside(value, within, work)
    return (None, "") if found is None else (found, _member(found, within, work))


def _outside(value: Value, within: Value, work: Work) -> Value | None:
    """The first element of ``value`` that is not in ``within``."""
    listed = compare.elements(value, work)
    if isinstance(listed, Undefined):
        return None
    return next((x for x in listed if compare.member(x, within, work) is False), None)


def _member(value: Value, within: Value, work: Work) -> str:
    """Explain why the value is not an element; empty if there is nothing to add."""
    if isinstance(within, Powerset):
        odd = _outside(value, within.base, work)
        return "" if odd is None else f"{show_value(odd)} is not in {_set(within.base)}"
    if isinstance(within, Cup):
        # the intended set is the one whose records have the same fields
        return _member(value, within.left, work) or _member(value, within.right, work)
    if isinstance(within, RecordSet) and isinstance(value, FiniteFunction):
        fields = within.sets()
        return _values(pairs(value), fields, work) if pairs(value).keys() == fields.keys() else ""
    if isinstance(within, FunctionSet) and isinstance(value, FiniteFunction):
        if compare.equal(domain(value), within.domain, work) is False:
            return f"its domain is {show_value(domain(value))}"
        return _values(pairs(value), dict.fromkeys(pairs(value), within.codomain), work)
    if isinstance(within, Sequences) and isinstance(value, tuple):
        for i, item in enumerate(value, 1):
            if compare.member(item, within.base, work) is False:
                return f"[{i}] is {show_value(item)}, which is not in {_set(within.base)}"
    return ""


def _values(items: Mapping[Value, Value], fields: Mapping[Value, Value], work: Work) -> str:
    bad = [k for k, s in fields.items() if compare.member(items[k], s, work) is False]
    if not bad or any(_tag(fields[k], items[k]) for k in bad):
        return ""
    key, within = bad[0], fields[bad[0]]
    place = f".{key}" if isinstance(key, str) else f"[{show_value(key)}]"
    deeper = _member(items[key], within, work)
    if deeper.startswith((".", "[")):
        return place + deeper
    return f"{place} is {show_value(items[key])}, which is not in {_set(within)}"


def _tag(within: Value, value: Value) -> bool:
    """Whether the field is a tag: a single fixed string that identifies a kind of record."""
    return isinstance(value, str) and isinstance(within, frozenset) and len(within) == 1


def _set(value: Value) -> str:
    text = show_value(value)
    return text if len(text) <= 40 else "the set that is required"
