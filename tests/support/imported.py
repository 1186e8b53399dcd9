"""Import all of the program, so that the processes that are forked from this one start at once.

Nothing of the program is changed: a forked process only finds its modules, Z3's library and the implicit
lemmas loaded.
"""

import importlib
from contextlib import suppress
from pathlib import Path
from typing import Final

import tlaverify
from tlaverify.encodings.lemmas import _MODULES, read_statements
from tlaverify.solvers.z3_library import load_library

_ON_DEMAND: Final = (
    "multiprocessing.popen_forkserver",
    "resource",
    "psutil",
    "pysat.solvers",
    "cvc5",
    "sympy",
)
"""The modules of other packages that most runs import sooner or later."""


def _import_program() -> None:
    """The support for clusters is left out, because it needs an optional package."""
    for place in tlaverify.__path__:
        for file in sorted(Path(place).rglob("*.py")):
            name = ".".join(("tlaverify", *file.relative_to(place).with_suffix("").parts))
            if not name.endswith(("__init__", "__main__")) and "cluster" not in name:
                importlib.import_module(name)


def _start_z3() -> None:
    """Z3 builds its tables of parameters and symbols in the first context.  This starts no thread."""
    context = load_library().open()
    context.execute("(set-option :smt.random_seed 0) (declare-const x Int) (assert (> x 0)) (check-sat)")
    context.close()
    load_library.cache_clear()  # the library stays loaded


for _name in _ON_DEMAND:
    with suppress(ImportError):  # Windows lacks some
        importlib.import_module(_name)
_import_program()
_start_z3()
for _name in _MODULES:
    read_statements(_name)
