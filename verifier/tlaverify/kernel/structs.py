"""Treat the two kinds of records alike: Structs of msgspec, and dataclasses.

A record is a Struct, because a command imports some 500 classes of records, and Python takes ten times as
long to define a dataclass.  Only a dataclass can leave a field out of comparisons or out of its constructor,
give it metadata, or have two bases with fields.  Most of the kernel's records are dataclasses, too.

The hash of a Struct depends on the address of its class, so it differs between runs, like that of a string.
"""

import dataclasses
from typing import TYPE_CHECKING, Any

__all__ = ["is_record", "list_fields", "replace"]

if TYPE_CHECKING:
    from dataclasses import replace  # mypy checks the keywords of only this function
else:
    from copy import replace


def is_record(record: object) -> bool:
    """Whether it is a record, or a class of records."""
    return hasattr(record, "__struct_fields__") or dataclasses.is_dataclass(record)


def list_fields(record: Any) -> tuple[str, ...]:
    """The names of the fields of a record or its class.  Raises TypeError for anything else."""
    names: tuple[str, ...] | None = getattr(record, "__struct_fields__", None)
    return tuple(field.name for field in dataclasses.fields(record)) if names is None else names
