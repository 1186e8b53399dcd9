"""Let ``dataclasses`` compile each generated method when it is first used.

A command imports some 70 dataclasses with six methods each, and calls few of those.  Compiling
all of them takes a twentieth of a short run.
"""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Callable
from functools import partial
from typing import Any


def defer_dataclass_methods() -> None:
    """Affects our dataclasses that are defined from now on.  Only an entry point may call it."""
    if sys.version_info < (3, 13):  # later versions compile all methods of a class at once
        module = vars(dataclasses)
        module["_create_fn"] = partial(_create_lazily, module["_create_fn"])


def _create_lazily(create: Callable[..., Any], name: str, *source: Any, **scopes: Any) -> Any:
    """A stub for the method that ``create`` compiles.  Its first call puts that method into the class."""
    module = (scopes.get("globals") or {}).get("__name__", "")
    if not module.startswith("tlaverify."):  # a library may inspect the signatures of its classes
        return create(name, *source, **scopes)
    method = None

    # A descriptor would not do: Python ignores an exception, even Ctrl-C, while it looks up ``__eq__``.
    def stub(self: object, /, *arguments: Any, **keywords: Any) -> Any:
        nonlocal method
        if method is None:
            method = create(name, *source, **scopes)
            method.__qualname__ = stub.__qualname__
            for base in type(self).__mro__:
                if vars(base).get(name) is stub:
                    setattr(base, name, method)
        return method(self, *arguments, **keywords)

    stub.__name__ = name
    return stub
