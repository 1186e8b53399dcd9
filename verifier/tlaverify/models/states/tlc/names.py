"""Refuse a configuration whose names do not fit the module.  Every command does so before it uses one."""

from typing import Final

from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.operators import OPERATORS
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Kind, Level
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Declared, Defined, Entry
from tlaverify.models.states.tlc.configuration import Configuration

_BEHAVIOURS: Final = {
    "specification": (Level.TEMPORAL, "a specification"),
    "init": (Level.STATE, "a state predicate"),
    "next": (Level.ACTION, "an action"),
}
"""For each section that names a part of the behaviours, its highest level and what users call that."""


def require_replaceable(configuration: Configuration, module: ModuleInfo) -> None:
    """Refuse a value or a replacement for a variable, or for a name in a module that does not have it.

    Raises DiagnosticError.
    """
    modules = {inner.name: inner for top in (*module.imported, module) for inner in top.with_nested}
    for key, place in configuration.entries.items():
        home, _, name = key.rpartition("!")
        if home and home not in modules:
            hints = did_you_mean(home, modules) or (f"write the module that defines {name}, or none",)
            raise error_at("configuration", f"{module.name} uses no module {home}", place, hints=hints)
        entry = modules.get(home, module).scope.lookup(name)
        if _is_variable(entry):
            hint = "only constants and definitions get a meaning here; a variable gets its value in Init"
            raise error_at("configuration", f"{name} is a variable", place, hints=(hint,))
        if home and entry is None and name not in OPERATORS:
            owners = [other.name for other in modules.values() if other.scope.lookup(name) is not None]
            if owners or key not in configuration.values:  # TLC ignores a value for an undeclared name
                hints = tuple(f"write [{owner}] instead" for owner in owners[:1])
                hints = hints or did_you_mean(name, modules[home].exports)
                raise error_at("configuration", f"module {home} has no {name}", place, hints=hints)


def require_formula(name: str, module: ModuleInfo, place: Place | None, section: str = "") -> None:
    """Refuse a name that cannot stand in this section.  Raises DiagnosticError."""
    entry = module.scope.lookup(name)
    if isinstance(entry, Defined) and entry.definition.params:
        hint = f"define an operator without parameters that calls {name}, and name that"
        raise error_at("configuration", f"{name} has parameters", place, hints=(hint,))
    if section not in _BEHAVIOURS:
        return
    highest, wanted = _BEHAVIOURS[section]
    hint = f"{section.upper()} takes the name of {wanted} that the module defines"
    if _is_variable(entry):
        raise error_at("configuration", f"{name} is a variable", place, hints=(hint,))
    if isinstance(entry, Defined) and entry.info.level > highest:
        raise error_at("configuration", f"{name} is not {wanted}", place, hints=(hint,))


def _is_variable(entry: Entry | None) -> bool:
    return isinstance(entry, Declared) and entry.symbol.kind is Kind.VARIABLE
