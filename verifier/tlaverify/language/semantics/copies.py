"""Compare a project's own copies of library modules with the library (ADR 060).

TLC and tlapm have one module for each name, so their library modules use the project's copies.  Ours use only
each other, because their theorems are proved for those definitions.  This matters only where a copy differs.
"""

import json
from collections import ChainMap
from collections.abc import Iterator, Sequence
from functools import cache
from importlib import resources

from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.clashes import expanded_digest
from tlaverify.language.semantics.meaning import reached
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Ambiguous, Defined, Entry, FactEntry, place_of
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import move_spans

Copies = Sequence[tuple[ModuleInfo, ModuleInfo]]
"""Library modules, each with the project's module of its name, and after those that it uses."""


@cache
def published_digests() -> dict[str, list[str]]:
    """The digests of published definitions that our library words differently, by ``Module!Name``."""
    file = resources.files("tlaverify.language.library").joinpath("published.json")
    return dict(json.loads(file.read_text(encoding="utf-8")))


def replace_stubs(copy: ast.Module, original: ast.Module) -> ast.Module:
    """Give a copy of the module Apalache the library's Gen and Guess, about whose values nothing is known.

    A copy has stubs such as ``Gen(n) == {}`` only so that TLC can read it.  No proof may rest on them.
    """
    ours = {u.name: u for u in original.units if isinstance(u, ast.OpDef) and u.name in ("Gen", "Guess")}

    def replace_stub(unit: ast.Unit) -> ast.Unit:
        if not isinstance(unit, ast.OpDef) or unit.name not in ours:
            return unit
        moved: ast.Unit = move_spans(ours[unit.name], lambda _: unit.span)
        return moved

    return replace(copy, units=tuple(map(replace_stub, copy.units)))


def differences(copies: Copies) -> Iterator[tuple[Definition, Entry, str]]:
    """Each library definition whose name has another meaning in a copy, with that entry and its digest."""
    return _compare(copies, {})


def find_originals(copies: Copies) -> dict[Symbol, Definition]:
    """The library's definition for each symbol of a copy that means the same."""
    faithful: dict[Symbol, Definition] = {}
    list(_compare(copies, faithful))
    return faithful


def _compare(copies: Copies, faithful: dict[Symbol, Definition]) -> Iterator[tuple[Definition, Entry, str]]:
    """Yield the ``differences``, and add the other definitions to ``faithful``."""
    definitions = ChainMap(
        faithful, {s: d for pair in copies for m in pair for s, d in m.definitions.items()}
    )
    for original, copy in copies:
        for name, own in copy.exports.items():
            entry = original.exports.get(name)
            if not isinstance(entry, Defined) or place_of(own) == place_of(entry):
                continue
            ours = entry.definition
            if not isinstance(own, Defined):
                yield ours, own, ""
                continue
            digest = expanded_digest(own.definition.operator, definitions)
            published = published_digests().get(f"{ours.symbol.scope}!{name}", ())
            if digest in published or digest == expanded_digest(ours.operator, definitions):
                faithful[own.definition.symbol] = ours
            elif own.definition.symbol not in faithful:
                yield ours, own, digest


def with_copies(module: ModuleInfo, copies: Copies) -> ModuleInfo:
    """A library module as a project with these copies of its dependencies sees it.

    It exports what an extended copy adds or changes.  Its own definitions and theorems that rest on a changed
    definition are ambiguous.
    """
    changed = {ours.symbol: own for ours, own, _ in differences(copies)}
    exports = dict(module.exports)
    for name, entry in module.exports.items() if changed else ():
        if isinstance(entry, Defined) and entry.definition.symbol in changed:
            exports[name] = changed[entry.definition.symbol]
        elif isinstance(entry, (Defined, FactEntry)):
            statement = entry.definition.operator if isinstance(entry, Defined) else entry.statement
            if used := next((s for s in reached(statement, module.definitions.get) if s in changed), None):
                places = place_of(changed[used]), module.definitions[used].place
                reason = f"rests on `{used.name}`, which the project and the library define differently"
                exports[name] = Ambiguous(name, reason, tuple(filter(None, places)))
    for _, copy in copies:
        module = replace(module, scope=module.scope.with_definitions(copy.definitions, copy.scope.operators))
        if copy.name in module.all_extends:
            exports = {**copy.exports, **exports}
            module = replace(
                module,
                scope=module.scope.with_declared(copy.scope.declared),
                constants=(*module.constants, *copy.constants),
                variables=(*module.variables, *copy.variables),
                assumes=tuple(dict.fromkeys((*module.assumes, *copy.assumes))),
            )
    return replace(module, exports=exports)
