"""Read a stored report from JSON, and check the type of every value."""

from __future__ import annotations

import types
from dataclasses import is_dataclass
from functools import cache
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints


@cache
def _types(kind: type) -> dict[str, Any]:
    return get_type_hints(kind)


def build_value(kind: Any, value: Any) -> Any:
    """Convert ``value`` to the type ``kind``: a dataclass, a tuple or dict, a plain value, or None."""
    origin = get_origin(kind)
    if origin is tuple and isinstance(value, list):
        return tuple(build_value(get_args(kind)[0], v) for v in value)
    if origin is dict and isinstance(value, dict):
        return {str(k): build_value(get_args(kind)[1], v) for k, v in value.items()}
    if origin is Literal and value in get_args(kind):
        return value
    if origin in (Union, types.UnionType):
        (inner,) = (k for k in get_args(kind) if k is not type(None))
        return None if value is None else build_value(inner, value)
    if isinstance(kind, type) and is_dataclass(kind) and isinstance(value, dict):
        hints = _types(kind)
        if set(value) != set(hints):
            raise ValueError(f"a {kind.__name__} of other parts")
        return kind(**{name: build_value(hint, value[name]) for name, hint in hints.items()})
    if kind is float and type(value) in (int, float):
        return float(value)
    if kind in (str, int, bool) and type(value) is kind:
        return value
    raise ValueError(f"{str(value)[:40]!r} does not stand for {kind}")
