"""Unique names for all symbols in a generated module."""

from __future__ import annotations

import re
from collections.abc import Iterable

from tlaverify.kernel.term import Symbol, declared_symbol

_WORD = re.compile(r"\w*[A-Za-z]\w*\Z")


def is_infix(symbol: Symbol) -> bool:
    r"""Whether the symbol is an infix operator: ``a \ll b``."""
    return not _WORD.match(symbol.name.rsplit("!", 1)[-1]) and symbol.arity == 2


class TlcNames:
    """Assigns unique names; ``I!Op`` becomes ``I_Op``."""

    def __init__(self, reserved: Iterable[str]) -> None:
        self._taken = set(reserved)

    def new(self, wanted: str) -> str:
        """``wanted``, or the first of ``wanted_1``, ``wanted_2``, ... that is free."""
        base = wanted.replace("!", "_").replace("$", "_")
        name, n = base, 1
        while name in self._taken:
            name = f"{base}_{n}"
            n += 1
        self._taken.add(name)
        return name

    def symbol(self, old: Symbol) -> Symbol:
        """The symbol with a unique name; an infix operator of an instance gets a name made of letters."""
        if is_infix(old) and "!" not in old.name and old.name not in self._taken:
            self._taken.add(old.name)
            return old
        plain = old.name if not is_infix(old) and _WORD.match(old.name.replace("!", "_")) else "Op"
        return declared_symbol(self.new(plain), old.kind, old.arity, old.level)
