"""Store records as JSON, and read them again.  A value of another type is refused, not converted.

>>> from tlaverify.solvers.schedule.result import Parts
>>> structure(json.loads(to_json(Parts(("A",), ()))), Parts)
Parts(holds=('A',), open=(), uncited=())
"""

import json
from typing import Any

from msgspec import Struct, ValidationError, convert, to_builtins

from tlaverify.kernel.structs import is_record, list_fields


def to_json(value: object) -> str:
    """Raises TypeError for anything but plain values, records, enums and frozen sets."""
    return json.dumps(to_builtins(value))


def structure[T](plain: object, kind: type[T], sparse: bool = False) -> T:
    """The value of type ``kind`` that parsed JSON stands for.  Raises ValueError if there is none.

    sparse  whether a field may be missing if its default is the empty string.
    """
    try:
        value = convert(plain, kind)
    except ValidationError as problem:
        raise ValueError(str(problem)) from problem
    _require_keys(plain, value, sparse)
    return value


def _require_keys(plain: Any, value: Any, sparse: bool) -> None:
    """msgspec ignores unknown keys and fills in defaults.  A damaged file must not pass that way."""
    if is_record(value):
        optional = list_omissible(type(value)) if sparse else set()
        if wrong := (plain.keys() | optional) ^ set(list_fields(value)):
            raise ValueError(f"wrong or missing keys {sorted(wrong)}")
        for name, part in plain.items():
            if isinstance(part, dict | list):
                _require_keys(part, getattr(value, name), sparse)
    elif isinstance(value, dict | tuple):
        for key in value if isinstance(value, dict) else range(len(value)):
            _require_keys(plain[key], value[key], sparse)


def list_omissible(kind: type[Struct]) -> set[str]:
    """The fields whose default is the empty string."""
    defaults = zip(reversed(kind.__struct_fields__), reversed(kind.__struct_defaults__), strict=False)
    return {name for name, default in defaults if default == ""}
