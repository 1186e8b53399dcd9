"""Import a module only when a name from it is first used (PEP 810)."""

import sys


def defer_imports() -> None:
    """Make imports lazy, for a process that runs nothing else.

    A small check uses two thirds of the modules that it would import.  No module of the program is imported
    for a side effect.  Python's library is made for this mode, too.  Other packages keep their imports.
    """
    sys.set_lazy_imports_filter(_may_defer)
    sys.set_lazy_imports("all")


def _may_defer(importer: str | None, *_: object) -> bool:
    package = (importer or "").partition(".")[0]
    return package == "tlaverify" or package in sys.stdlib_module_names
