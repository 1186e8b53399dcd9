"""Import a module only when a name from it is first used (PEP 810)."""

import sys
from typing import Final

_DEFERRING: Final = frozenset({"tlaverify", "msgspec", "typing_extensions", "pysat"})
"""The packages that import nothing for a side effect."""


def defer_imports() -> None:
    """Make imports lazy, for a process that runs nothing else.

    A small check uses two thirds of the modules that it would import.  Python's library is made for this
    mode.  Packages that we have not tested with it keep their imports.
    """
    sys.set_lazy_imports_filter(_may_defer)
    sys.set_lazy_imports("all")


def _may_defer(importer: str | None, *_: object) -> bool:
    package = (importer or "").partition(".")[0]
    return package in _DEFERRING or package in sys.stdlib_module_names
