"""Decide which definitions an obligation may expand.

Every definition is true, so a wrong choice here makes a proof fail or succeed as it would not in TLAPS.  It
cannot prove anything false.
"""

from collections.abc import Iterable, Iterator

from tlaverify.kernel.term import Symbol, Term
from tlaverify.language.semantics.elaborate import definitions_in
from tlaverify.language.semantics.expressions import Elaborator
from tlaverify.language.semantics.names import BUILTIN_ARITY
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.problems import already_reported
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.readings import original_name
from tlaverify.language.semantics.scope import (
    Broken,
    Defined,
    Entry,
    FactEntry,
    InstanceEntry,
    Interpreted,
    Meaning,
    Scope,
    StepEntry,
)
from tlaverify.language.syntax import ast
from tlaverify.obligations.context import Context
from tlaverify.obligations.replace import symbols_of


def visible_in(
    mentioned: Iterable[Symbol], context: Context, memo: dict[Term, frozenset[Symbol]]
) -> frozenset[Symbol]:
    """The definitions that are visible for an obligation: those cited, and the ``mentioned`` theorems.

    memo  a cache for ``symbols_of``.
    """
    if "autouse" in context.backends:
        return frozenset(context.definitions)
    seen: set[Symbol] = set()
    todo = list(mentioned)
    while todo:
        symbol = todo.pop()
        if symbol in seen or not (symbol in context.visible or symbol in context.formulas):
            continue
        seen.add(symbol)
        definition = context.definitions.get(symbol)
        if definition is not None:
            todo.extend(symbols_of(definition.body, memo))
    formulas = context.formulas & seen
    # most obligations share one object
    return context.visible if formulas <= context.visible else context.visible | formulas


def formula_names(entries: Iterable[Entry]) -> Iterator[Symbol]:
    """The names of theorems and assumptions, which are always expanded when used as formulas."""
    for entry in entries:
        if isinstance(entry, FactEntry) and entry.symbol is not None:
            yield entry.symbol
        elif isinstance(entry, InstanceEntry):
            yield from formula_names(entry.members.values())


def nameless_in_lets(module: ModuleInfo) -> frozenset[Symbol]:
    """The operators that only an INSTANCE in a LET names.  DEF cannot cite them, so they are expanded."""
    names = NamesAt(module.scope)
    originals = set(map(original_name, module.through_let))  # an INSTANCE copies them
    symbols = (s for s in module.definitions if original_name(s) in originals) if originals else ()
    return frozenset(symbol for symbol in (*module.through_let, *symbols) if names.path(symbol) is None)


def definitions_named(scope: Scope, defs: Iterable[ast.OpApp]) -> frozenset[Symbol]:
    """The symbols that a DEF list names."""
    named = frozenset(s for d in defs for s in resolve_definition(d, scope))
    for symbol in named:
        if (symbol.scope, symbol.name) == ("Functions", "Injection"):  # older libraries spell out IsInjective
            return named | {s for s in symbols_of(scope.definitions[symbol].body) if s in scope.definitions}
    return named


def resolve_definition(node: ast.OpApp, scope: Scope) -> tuple[Symbol, ...]:
    """The defined symbols for a name in a DEF list (``Foo``, ``I!Op``, ``Dec!\\ll``).

    ``I`` alone means all operators of an instance, ``MODULE M`` all of a module.  The result is empty for
    pragmas and for the interpreted operators of standard modules, whose meaning is always known.  Built-in
    operators, declared symbols and unknown names are refused.
    """
    first = node.path[0]
    assert isinstance(first, ast.Name)
    if first.name.startswith("MODULE "):
        name = first.name.removeprefix("MODULE ").strip()
        return tuple(
            e.definition.symbol
            for e in scope.names.values()
            if isinstance(e, Defined) and e.definition.symbol.scope.split("/")[0] == name
        )
    if len(node.path) == 1 and first.name in BUILTIN_ARITY:
        raise scope.refuse(
            "not-a-definition",
            f"`{first.name}` is built in and has no definition",
            node.span,
            "leave it out: its meaning is always known",
        )
    entry = scope.lookup(first.name)
    if isinstance(entry, InstanceEntry) and len(node.path) == 1:
        return tuple(d.symbol for d in definitions_in(entry.members.values()))
    entry, used, _ = Elaborator(scope).resolve(node, scope)
    if used < len(node.path):
        raise scope.refuse("not-a-definition", "a DEF list names definitions, not subexpressions", node.span)
    if isinstance(entry, Defined):
        return (entry.definition.symbol,)
    if isinstance(entry, (Interpreted, Meaning)):
        return ()
    if isinstance(entry, Broken):
        raise already_reported()
    if isinstance(entry, FactEntry) and entry.symbol is not None:
        return (entry.symbol,)
    if (
        isinstance(entry, StepEntry)
        and isinstance(entry.data, tuple)
        and all(isinstance(s, Symbol) for s in entry.data)
    ):
        return entry.data
    raise scope.refuse(
        "not-a-definition", f"`{first.name}` is not a definition, so DEF cannot expand it", node.span
    )
