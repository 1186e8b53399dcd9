"""A faster ``dataclasses.dataclass``, for hundreds of classes and thousands of instances.

A type checker sees the standard decorator.  At run time, a class with ``frozen`` and ``slots`` differs:

- Only the type checker prevents assignments to fields.  This makes creating an instance four times faster.
- Methods are not compiled when the class is defined; only ``__init__`` is, for the first instance.
Otherwise, compiling methods would take most of the program's import time.
- An instance is pickled as a constructor call with its fields, so all fields must be parameters.

Do not use it for evidence and verdicts (``kernel.verdict``), which must be really immutable.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from operator import attrgetter
from typing import TYPE_CHECKING, Any

__all__ = ["dataclass"]

if TYPE_CHECKING:
    from dataclasses import dataclass
else:

    def dataclass(cls=None, /, *, frozen=False, slots=False, eq=True, **others):
        """Like ``dataclasses.dataclass``; see the module's docstring."""
        if not (frozen and slots) or others:
            return dataclasses.dataclass(cls, frozen=frozen, slots=slots, eq=eq, **others)
        return _fast(cls, eq) if cls is not None else lambda cls: _fast(cls, eq)


def _fast(cls: type, eq: bool) -> type:
    own = set(vars(cls))
    cls.__doc__ = cls.__doc__ or cls.__name__  # else dataclasses computes the signature for it, which is slow
    made: type = dataclasses.dataclass(init=False, repr=False, eq=False, slots=True)(cls)
    fields = dataclasses.fields(made)
    if hasattr(made, "__post_init__") or not all(f.init for f in fields):
        raise TypeError(f"{cls.__name__} needs the standard dataclass")
    methods = _methods(
        [f.name for f in fields], [f.name for f in fields if f.compare], [f.name for f in fields if f.repr]
    ) | {"__init__": _first_init(made, fields)}
    if any(f.kw_only for f in fields):
        del methods["__reduce__"]  # these are pickled in the default way
    for name, method in methods.items():
        if name not in own and (eq or name not in ("__eq__", "__hash__")):
            setattr(made, name, method)
    return made


def _first_init(cls: type, fields: tuple[Any, ...]) -> Callable[..., None]:
    """An ``__init__`` that, at its first call, compiles the class's own ``__init__`` and installs it."""

    def __init__(self: object, *args: Any, **named: Any) -> None:
        known: dict[str, Any] = {"_missing": dataclasses.MISSING}
        parameters, named_only, lines = ["self"], ["*"], ["    pass"]
        for n, f in enumerate(fields):
            parameter = value = f.name
            if f.default_factory is not dataclasses.MISSING:
                known[f"_make{n}"], parameter = f.default_factory, f"{f.name}=_missing"
                value = f"_make{n}() if {f.name} is _missing else {f.name}"
            elif f.default is not dataclasses.MISSING:
                known[f"_default{n}"], parameter = f.default, f"{f.name}=_default{n}"
            (named_only if f.kw_only else parameters).append(parameter)
            lines.append(f"    self.{f.name} = {value}")
        if len(named_only) > 1:
            parameters += named_only
        made: dict[str, Any] = {}
        exec("\n".join([f"def __init__({', '.join(parameters)}):", *lines]), known, made)
        cls.__init__ = made["__init__"]  # type: ignore[misc]
        made["__init__"](self, *args, **named)

    return __init__


def _getter(names: list[str]) -> Callable[[object], Any]:
    """Returns a function for the values of the fields: a tuple, or the bare value of a single field."""
    return attrgetter(*names) if names else lambda self: ()


def _methods(names: list[str], compared_names: list[str], shown: list[str]) -> dict[str, Callable[..., Any]]:
    """Make ``__eq__``, ``__hash__``, ``__repr__`` and ``__reduce__``.

    ``names`` lists all fields, ``compared_names`` those for equality, and ``shown`` those for ``repr``.
    """
    all_of, compared, single = _getter(names), _getter(compared_names), len(names) == 1

    def __eq__(self: object, other: object) -> bool:
        return compared(self) == compared(other) if other.__class__ is self.__class__ else NotImplemented

    def __hash__(self: object) -> int:
        return hash(compared(self))

    def __repr__(self: object) -> str:
        fields = ", ".join(f"{name}={getattr(self, name)!r}" for name in shown)
        return f"{type(self).__qualname__}({fields})"

    def __reduce__(self: object) -> tuple[type, tuple[Any, ...]]:
        return type(self), (all_of(self),) if single else all_of(self)

    return {"__eq__": __eq__, "__hash__": __hash__, "__repr__": __repr__, "__reduce__": __reduce__}
