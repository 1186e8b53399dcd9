"""SMT-LIB names for TLA+ symbols.  They only depend on the query.

Every declared symbol is written in bars and ends in a colon: the variable ``log`` becomes ``|log:|``.  So no
solver gives it a built-in meaning: the symbols of SMT-LIB theories are written without bars and cannot
contain a colon, and symbols that solvers generate, such as ``log!7``, end differently.
"""

from functools import cache
from typing import Any, Final

from tlaverify.kernel.term import Kind, Symbol, free_name

_MARK: Final = ":"

# SMT-LIB allows no "|" and no "\\" in names.  No replacement is a prefix of another, so names can be decoded.
_WRITTEN: Final = str.maketrans({"\\": "%", "%": "¦p", "|": "¦b", "¦": "¦¦"})


@cache
def symbol_text(name: str) -> str:
    """The SMT-LIB symbol for a name; different names have different symbols.

    SMT-LIB reserves names that begin with "." or "@" for solvers, even in bars: these get the prefix "¦".
    """
    kept = "¦" if name[:1] in (".", "@") else ""
    return f"|{kept}{name.translate(_WRITTEN)}{_MARK}|"


class SmtNames:
    """Assigns a unique name to each symbol: its own name if that is free, otherwise with a number."""

    def __init__(self) -> None:
        self._of: dict[tuple[Symbol, bool], str] = {}
        self._taken: dict[str, tuple[Symbol, bool]] = {}

    @property
    def tables(self) -> tuple[dict[Any, Any], ...]:
        """The tables that grow with each name."""
        return self._of, self._taken

    def of(self, symbol: Symbol, primed: bool) -> str:
        key = (symbol, primed)
        name = self._of.get(key)
        if name is None:
            base = symbol.name
            if symbol.kind is Kind.OPAQUE and symbol.scope:
                base = f"{base} {symbol.scope}"
            if symbol.arity:
                base = f"{base}/{symbol.arity}"
            if primed:
                base += "'"
            name = free_name(base, self._taken.__contains__, "@", first=2)
            self._taken[name] = key
            self._of[key] = name
        return name
