"""One meaning for each name: what happens if EXTENDS or INSTANCE brings a name that is in use (ADR 060).

Of two definitions, TLC takes the first and tlapm the last.  So unless they mean the same, the name becomes
``Ambiguous``, and each use of it is refused.
"""

from collections.abc import Mapping
from contextlib import suppress
from typing import Final

from tlaverify.kernel.declarations import map_terms
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Symbol, Term
from tlaverify.kernel.work import OutOfWork, at_most
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.semantics.name_errors import ambiguous_name
from tlaverify.language.semantics.scope import (
    Ambiguous,
    Declared,
    Defined,
    Entry,
    FactEntry,
    InstanceEntry,
    Interpreted,
    ModuleEntry,
    Scope,
    Statement,
    Unsupported,
    place_of,
)
from tlaverify.language.semantics.unfold import CannotUnfold, expand_all
from tlaverify.language.syntax import ast

COPY: Final = " (file)"
"""Ends the origin of a project's module that is named like a library module, so that their symbols differ."""

TWO_MEANINGS: Final = "has two different meanings"
_MAX_STEPS: Final = 20_000


def imported_names(entries: Mapping[str, Entry], scope: Scope, span: ast.Span) -> dict[str, Entry]:
    """The entries that an import at ``span`` adds to the scope, which already has their definitions.

    Raises DiagnosticError if a constant or variable has a second meaning, even if the name is not used
    again: TLC identifies these by their names.
    """
    added: dict[str, Entry] = {}
    for name, new in entries.items():
        old = scope.lookup(name)
        entry = new if old is None else _merge(name, old, new, scope.definitions)
        if isinstance(entry, Ambiguous) and (isinstance(old, Declared) or isinstance(new, Declared)):
            raise ambiguous_name(entry, scope.place(span))
        if entry is not old:
            added[name] = entry
    return added


def _merge(name: str, old: Entry, new: Entry, definitions: Definitions) -> Entry:
    if old is new or isinstance(old, (Ambiguous, Unsupported)) or _same_meaning(old, new, definitions):
        return old
    if isinstance(new, Ambiguous):
        return new
    if isinstance(old, InstanceEntry) and isinstance(new, InstanceEntry):
        members = {
            key: _merge(f"{name}!{key}", member, new.members.get(key, member), definitions)
            for key, member in old.members.items()
        }
        return old if members == old.members else replace(old, members=members)
    return Ambiguous(name, TWO_MEANINGS, tuple(filter(None, map(place_of, (old, new)))))


def _same_meaning(a: Entry, b: Entry, definitions: Definitions) -> bool:
    if isinstance(a, Defined) and isinstance(b, Defined):
        # If a project's copy differs from the library's definition, ``copies`` has replaced the latter.
        first, second = a.definition, b.definition
        if _original(first.symbol) == _original(second.symbol):
            return True
        return _same_statement(first.operator, second.operator, definitions)
    if isinstance(a, FactEntry) and isinstance(b, FactEntry):
        if a.module == b.module and (a.library != b.library or a.symbol is None):
            return True  # a copy or an instance of one fact; a proof may use either
        if a.symbol is None or b.symbol is None:
            return _same_statement(a.statement, b.statement, definitions)
        return _same_statement(definitions[a.symbol].operator, definitions[b.symbol].operator, definitions)
    if isinstance(a, Interpreted) and isinstance(b, Interpreted):
        return (a.name, a.arity) == (b.name, b.arity)
    if isinstance(a, ModuleEntry) and isinstance(b, ModuleEntry):
        return a.module.node is b.module.node
    return isinstance(a, Declared) and isinstance(b, Declared) and a.symbol == b.symbol


def _original(symbol: Symbol) -> tuple[str, str]:
    return symbol.scope.removesuffix(COPY), symbol.name


def _same_statement(a: Statement, b: Statement, definitions: Definitions) -> bool:
    if a == b:
        return True
    if isinstance(a, Term) and isinstance(b, Term):
        # A digest knows a declared symbol only by its name.
        different = symbols_in(a, definitions).keys() ^ symbols_in(b, definitions).keys()
        if any(s.kind in (Kind.CONSTANT, Kind.VARIABLE, Kind.OPAQUE) for s in different):
            return False
    return expanded_digest(a, definitions) == expanded_digest(b, definitions)


def expanded_digest(statement: Statement, definitions: Definitions) -> str:
    """A digest that ignores how a statement is split into definitions, unless it is too large to expand."""
    with suppress(CannotUnfold, OutOfWork), at_most(_MAX_STEPS, "compare two definitions"):
        statement = map_terms(statement, lambda term: expand_all(term, definitions, keep_recursive=True))
    return statement_digest(statement, definitions.get)
