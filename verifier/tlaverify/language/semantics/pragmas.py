"""The ``(*{ ... }*)`` comments after definitions: provers, and the library's interpreted operators."""

import re
from typing import Final

from tlaverify.kernel.operators import OPERATORS, STANDARD_MODULE

_PROVER: Final = re.compile(r'prover\s*:\s*"([^"]*)"')
_BUILTIN: Final = re.compile(r'\s*builtin\s+"((?:[^"\\]|\\.)*)"\s*\Z')

_NORMAL: Final[dict[str, str]] = {
    "ls4": "ptl",
    "smt2": "smt",
    "smt3": "smt",
    "smt2lib": "smt",
    "smt2z3": "z3",
    "z3": "z3",
    "z33": "z3",
    "cvc3": "cvc",
    "cvc33": "cvc",
    "cvc4": "cvc",
    "cvc5": "cvc",
    "yices": "smt",
    "yices3": "smt",
    "verit": "smt",
    "spass": "smt",
    "zipper": "zenon",
    "tptp": "smt",
    "cooper": "smt",
}


def prover_names(pragma: str | None) -> tuple[str, ...]:
    """The provers of a ``by (prover: "smt3"; ...)`` pragma, with the names of ``Obligation.backends``.

    Several ``by`` clauses give several names.  An unknown prover keeps its name.  The result is empty for any
    other comment.
    """
    if pragma is None or "by" not in pragma:
        return ()
    found = [name.lower() for name in _PROVER.findall(pragma)]
    return tuple(dict.fromkeys(_NORMAL.get(name, name) for name in found))


def builtin_name(pragma: str | None, module: str, defined: str) -> str | None:
    """The kernel's name of the operator that ``module`` of the library defines; None if it is not built in.

    It has a row of this module in ``kernel.operators``, under the same name or under that of a
    ``builtin "<="`` pragma.  Raises ValueError if a pragma does not name an operator of the kernel.
    """
    match = _BUILTIN.match(pragma) if pragma else None
    if match is None:
        return defined if STANDARD_MODULE.get(defined) == module else None
    name = re.sub(r"\\(.)", r"\1", match[1])
    if name not in OPERATORS and name not in (">", ">="):
        raise ValueError(f"the library marks an unknown builtin operator {name!r}")
    return name
