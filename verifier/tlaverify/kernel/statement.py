"""Digests of obligations.  A statement has the same digest in every process; different statements differ."""

import hashlib
from dataclasses import dataclass, fields
from enum import Enum
from functools import lru_cache
from typing import Final

from tlaverify.kernel.sequent import Definition, Hypothesis, New, Obligation, Sequent
from tlaverify.kernel.term import Apply, Bound, Kind, LetDef, Level, Symbol, Term

_FIELDS: Final = {
    kind: tuple(f.name for f in fields(kind) if f.compare) for kind in (Definition, Hypothesis, New, Sequent)
}
"""The fields that distinguish two values of a class."""

_OWN: Final = tuple(
    f.name
    for f in fields(Obligation)
    if f.compare and f.name not in ("place", "hidden", "definitions", "visible", "rests_on")
)
"""The fields of an obligation that are part of the digest."""


def obligation_digest(obligation: Obligation) -> str:
    """The sha256 of the statement of ``obligation`` with its id, hexadecimal.

    It covers all definitions that the statement uses, directly or not, and whether they may be expanded.  It
    does not cover the place in the text, or facts that must not be used.
    """
    symbols: dict[Symbol, None] = {}
    out = [f"tuple {len(_OWN)}"]
    for name in _OWN:
        value = getattr(obligation, name)
        if name == "hypotheses":
            out.append(f"tuple {len(value)}")
            out += (_summarise(hypothesis, symbols) for hypothesis in value)
        elif name == "declared":
            out.append(_summarise(value, symbols))
        else:
            out += _written(value, symbols)
    todo = list(symbols)
    for symbol in todo:  # grows during the iteration
        definition = obligation.definitions.get(symbol)
        known = _known(definition) if definition is not None else None
        out.append(f"{symbol in obligation.visible} {known.text if known else None}")
        more = [s for s in known.symbols if s not in symbols] if known else []
        todo += more
        symbols.update(dict.fromkeys(more))
    return _digest(out)


_Shared = Definition | Hypothesis | Sequent | tuple[Symbol, ...]
"""The parts that the obligations of a module share."""


@dataclass(frozen=True, slots=True)
class _Known:
    """The digest of a shared part, with the defined symbols in it.

    Holding the value prevents reuse of its id.
    """

    value: _Shared
    text: str
    symbols: dict[Symbol, None]


_MAX_CACHED_DEFINITIONS: Final = 4_000
"""The cache holds several times the definitions of a module and the library.  It needs a limit because each
keystroke in an editor creates new definitions."""
_KNOWN: Final[dict[int, _Known]] = {}
"""A cache of the parts that obligations share.  The key is ``id(value)``, because
``==`` ignores some of their fields."""


def _known(value: _Shared) -> _Known:
    found = _KNOWN.get(id(value))
    if found is None:
        if len(_KNOWN) >= _MAX_CACHED_DEFINITIONS:
            _KNOWN.clear()
        symbols: dict[Symbol, None] = {}
        found = _KNOWN[id(value)] = _Known(value, _digest(_written(value, symbols)), symbols)
    return found


def _summarise(value: _Shared, symbols: dict[Symbol, None]) -> str:
    """The digest of a shared part.  Its defined symbols are added to ``symbols``."""
    known = _known(value)
    symbols.update(known.symbols)
    return known.text


def _digest(lines: list[str]) -> str:
    return hashlib.sha256("\n".join(lines).encode("utf-8", "surrogatepass")).hexdigest()


def _write_symbol(symbol: Symbol, defined: dict[Symbol, None]) -> str:
    """The line for a symbol.  A defined symbol is added to ``defined``."""
    if symbol.kind is Kind.DEFINED:
        defined[symbol] = None
    return _line_of(symbol, symbol.level)


@lru_cache(4096)
def _line_of(symbol: Symbol, level: Level) -> str:
    """``level`` is part of the cache's key, because equal bound symbols may differ in it."""
    kind = f"{symbol.kind.value} {symbol.arity} {int(level)} {int(symbol.rigid)}"
    return f"{kind} {symbol.name!r} {symbol.scope!r}"


def _written(value: object, symbols: dict[Symbol, None]) -> list[str]:
    """``value`` in prefix form: one node per line, with the number of its parts.  It is injective.

    The defined symbols in ``value`` are added to ``symbols``.
    """
    out: list[str] = []
    todo = [value]
    while todo:  # no recursion: terms may be deep
        node = todo.pop()
        match node:
            case Apply():  # most nodes: this case only saves time
                out += ("Apply 2", _write_symbol(node.op, symbols), f"tuple {len(node.args)}")
                todo += node.args[::-1]
                continue
            case Symbol():
                out.append(_write_symbol(node, symbols))
                continue
            case Term() | Bound() | LetDef():
                parts = node.__reduce__()[1]
            case Sequent() if isinstance(value, Hypothesis):  # each citation of a lemma is a new Hypothesis
                out.append(f"Sequent {_summarise(node, symbols)}")
                continue
            case Hypothesis() | Sequent() | New() | Definition():
                parts = tuple(getattr(node, name) for name in _FIELDS[type(node)])
            case tuple():
                parts = node
            case frozenset():
                parts = tuple(sorted(node))  # the order of a set differs between processes
            case Enum():
                parts = (node.value,)
            case str() | int() | None:
                out.append(repr(node))
                continue
            case _:
                raise TypeError(type(node).__name__)
        assert isinstance(parts, tuple)
        out.append(f"{type(node).__name__} {len(parts)}")
        todo.extend(reversed(parts))
    return out
