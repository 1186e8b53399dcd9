"""Warn if two extended modules define a name differently.  Like TLA+'s tools, we use the first definition."""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Definition
from tlaverify.language.semantics.instance import same_meaning
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.language.semantics.scope import Defined, Entry, Interpreted, ModuleEntry


def clashing_definitions(program: Program) -> tuple[Diagnostic, ...]:
    """Warnings for the modules that the main module extends; none if the definitions mean the same."""
    return tuple(_clashes(program.main))


def _clashes(module: ModuleInfo) -> Iterator[Diagnostic]:
    first: dict[str, tuple[Entry, str]] = {}
    for name, span in module.node.extends:
        extended = module.scope.lookup(f"MODULE {name}")
        if not isinstance(extended, ModuleEntry):
            continue
        for key, entry in extended.module.exports.items():
            known, where = first.setdefault(key, (entry, name))
            if _differ(known, entry, module):
                place = entry.definition.place if isinstance(entry, Defined) else None
                other = () if place is None else (Annotation(place, "not this one"),)
                yield Diagnostic(
                    "clash",
                    f"`{key}` is that of module {where} here; module {name} defines it differently",
                    (Annotation(module.source.place(span)), *other),
                    severity="warning",
                    hints=("rename one of them, or instantiate one module under a name",),
                )


def _differ(known: Entry, entry: Entry, module: ModuleInfo) -> bool:
    """Whether the two entries are definitions with different meanings."""
    kinds = (Defined, Interpreted)
    if same_meaning(known, entry) or not isinstance(known, kinds) or not isinstance(entry, kinds):
        return False
    if not isinstance(known, Defined) or not isinstance(entry, Defined):
        return True
    if _module_of(known.definition) == _module_of(entry.definition):
        return False  # a library module and the user's own copy of it
    return _digest(known.definition, module) != _digest(entry.definition, module)


def _module_of(definition: Definition) -> str:
    return definition.symbol.scope.partition("!")[0].removesuffix(" (file)")


def _digest(definition: Definition, module: ModuleInfo) -> str:
    return statement_digest(definition.operator, module.definitions.get)
