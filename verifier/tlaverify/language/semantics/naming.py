"""The names of symbols at a place in a module or proof, for writing formulas there."""

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Final

from tlaverify.kernel.operators import STANDARD_MODULE
from tlaverify.kernel.sequent import Definition, Path
from tlaverify.kernel.term import Kind, Symbol
from tlaverify.language.semantics.names import BUILTIN_ARITY
from tlaverify.language.semantics.scope import (
    Declared,
    Defined,
    Entry,
    FactEntry,
    InstanceEntry,
    Interpreted,
    Scope,
)

_NO_PATH: Final[Path] = ()


class NamesAt:
    """The names in one scope.  Implements ``kernel.sequent.Naming``.

    names  the usable names, if not all; for text in a module that extends this one, the exported names.
    """

    def __init__(self, scope: Scope, names: Mapping[str, Entry] | None = None) -> None:
        self.scope = scope
        self._names = scope.names if names is None else names

    def path(self, symbol: Symbol) -> Path | None:
        if symbol.kind is Kind.BUILTIN and symbol.name not in STANDARD_MODULE:
            return ((symbol.name, symbol.arity),)
        return self._direct(symbol) or self._paths.get(symbol)

    def means(self, name: str) -> bool:
        return name in BUILTIN_ARITY or name in self._names

    def definition(self, symbol: Symbol) -> Definition | None:
        return self.scope.definitions.get(symbol)

    def _direct(self, symbol: Symbol) -> Path | None:
        """The symbol's own name as a path, if it is correct here.  It nearly always is."""
        *instances, last = symbol.name.split("!")
        names = self._names
        path, taken = _NO_PATH, 0
        for name in instances:
            entry = names.get(name)
            if not isinstance(entry, InstanceEntry):
                return None
            path, taken = (*path, (name, len(entry.params) - taken)), len(entry.params)
            names = entry.members
        found = names.get(last)
        if found is None or _symbol(found) != symbol:
            return None
        return (*path, (last, symbol.arity - taken))

    @cached_property
    def _paths(self) -> Mapping[Symbol, Path]:
        """All symbols that have a name here.  Of several names, the shortest is used, then the first."""
        out: dict[Symbol, Path] = {}
        for symbol, path in _walk(self._names, _NO_PATH, 0):
            if symbol not in out or len(path) < len(out[symbol]):
                out[symbol] = path
        return out


def _walk(entries: Mapping[str, Entry], before: Path, taken: int) -> Iterator[tuple[Symbol, Path]]:
    for name, entry in entries.items():
        if isinstance(entry, InstanceEntry):
            count = len(entry.params)
            yield from _walk(entry.members, (*before, (name, count - taken)), count)
            continue
        symbol = _symbol(entry)
        if symbol is not None:
            yield symbol, (*before, (name, symbol.arity - taken))


def _symbol(entry: Entry) -> Symbol | None:
    """The symbol that the entry's name refers to; None if the entry has no symbol."""
    if isinstance(entry, Defined):
        return entry.definition.symbol
    if isinstance(entry, Interpreted):
        return Symbol(entry.name, Kind.BUILTIN, entry.arity)
    if isinstance(entry, (Declared, FactEntry)):
        return entry.symbol
    return None
