"""Store records as JSON, and read them with cattrs.  A value of another type is refused, not converted.

>>> from tlaverify.solvers.schedule.result import Parts
>>> structure(json.loads(to_json(Parts(("A",), ()))), Parts)
Parts(holds=('A',), open=(), uncited=())
"""

from __future__ import annotations

import json
from collections.abc import Callable
from enum import Enum
from functools import cache
from typing import TYPE_CHECKING, Any, TypeVar, get_args, get_origin, get_type_hints

from msgspec import Struct

from tlaverify.kernel.structs import is_record, list_fields
from tlaverify.solvers.schedule.result import Result

if TYPE_CHECKING:
    from cattrs import Converter

T = TypeVar("T")


def to_json(value: object) -> str:
    """Raises TypeError for anything but plain values, records, enums and frozen sets."""
    return json.dumps(value, default=_unstructure)


def _unstructure(value: Any) -> object:
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, frozenset):
        return sorted(value)
    return {name: getattr(value, name) for name in list_fields(value)}


def structure(plain: object, kind: type[T], sparse: bool = False) -> T:
    """The value of type ``kind`` that parsed JSON stands for.  Raises ValueError if there is none.

    sparse  whether a field may be missing if its default is the empty string.
    """
    converter = _make_converter(sparse)
    try:
        return converter.structure(plain, kind)
    except Exception as problem:  # cattrs has no common class for its errors
        raise ValueError(str(problem)) from problem


def list_omissible(kind: type[Struct]) -> set[str]:
    """The fields whose default is the empty string."""
    defaults = zip(reversed(kind.__struct_fields__), reversed(kind.__struct_defaults__), strict=False)
    return {name for name, default in defaults if default == ""}


@cache
def _make_converter(sparse: bool) -> Converter:
    from cattrs import Converter  # this takes 30 ms, which a run that reads nothing should not pay

    converter = Converter(detailed_validation=False)

    def read_collection(plain: Any, kind: Any) -> Any:
        element = get_args(kind)[0]
        return get_origin(kind)([converter.structure(item, element) for item in _require(plain, list)])

    def make_reader(kind: Any) -> Callable[[Any, Any], Any]:
        types, names = get_type_hints(kind), set(list_fields(kind))
        optional = list_omissible(kind) if sparse else set()

        def read(plain: Any, _: Any) -> Any:
            if wrong := (_require(plain, dict).keys() | optional) ^ names:
                raise ValueError(f"wrong or missing keys {sorted(wrong)}")
            return kind(**{name: converter.structure(item, types[name]) for name, item in plain.items()})

        return read

    for exact in (str, int, bool, float, Result):  # no JSON is a Result, because a verdict needs its seal
        converter.register_structure_hook(exact, _require)
    converter.register_structure_hook_func(_is_collection, read_collection)
    converter.register_structure_hook_factory(is_record, make_reader)
    return converter


def _is_collection(kind: object) -> bool:
    return get_origin(kind) in (tuple, frozenset)


def _require(plain: Any, kind: type) -> Any:
    if type(plain) is kind:
        return plain
    if kind is float and type(plain) is int:
        return float(plain)
    raise ValueError(f"a value of type {kind.__name__} is needed, not {str(plain)[:80]}")
