"""Give a constant the value of ``--set``, or of the setting ``set``.

The shell and TOML both take the quotes off ``Mode="fast"``.  That leaves a model value, which differs from
every string without an error.  So the new value must have the kind of the old one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Str
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.values import Boolean, Model, Undefined, Value, boolean, to_text
from tlaverify.models.states.tlc.configuration import Configuration

_KINDS: Final[dict[type, str]] = {
    str: "a string", int: "a number", Boolean: "a Boolean", Model: "a model value", frozenset: "a set",
}  # fmt: skip
_HINTS: Final = (
    """write a string as 'Mode="fast"', a Boolean as TRUE, and a definition as 'Mode<-Fast'""",
    "to change the kind of the value, edit the .cfg file",
)


def set_constant(old: Configuration, new: Configuration, module: ModuleInfo) -> Configuration:
    """Override an entry of ``old`` by the only one of ``new``.  Raises DiagnosticError."""
    (name,) = new.lines
    if any(variable.name == name for variable in module.variables):
        raise DiagnosticError([Diagnostic("usage", f"cannot set {name}: it is a variable")])
    values = {n: v for n, v in old.values.items() if n != name}
    if name in new.values:
        values[name] = _fit(name, new.values[name], _old_values(name, old, module), old, module)
    return replace(
        old,
        values=values,
        replaced={**{n: v for n, v in old.replaced.items() if n != name}, **new.replaced},
        cases={n: v for n, v in old.cases.items() if n != name},
        names=tuple(dict.fromkeys((*old.names, *new.names))),
        lines={**new.lines, **old.lines},
    )


def _old_values(name: str, old: Configuration, module: ModuleInfo) -> list[Value]:
    """The value that is replaced, if a configuration could state it."""
    if name in old.values:
        return [old.values[name]]
    entry = module.scope.lookup(old.replaced.get(name, name))
    if not isinstance(entry, Defined) or entry.definition.params:
        return []
    given = {symbol: old.values[symbol.name] for symbol in module.constants if symbol.name in old.values}
    value = evaluate(
        entry.definition.body, Interpretation(given, definitions=module.definitions, steps=10_000)
    )
    # Any value may stand for an unbounded CHOOSE, which the evaluator gives a model value.
    if isinstance(value, Undefined | Model):
        return []
    return [value] if all(type(atom) in _KINDS for atom in _atoms([value])) else []


def _fit(name: str, value: Value, examples: list[Value], old: Configuration, module: ModuleInfo) -> Value:
    """The value with the kind of one of the examples."""
    kinds = set(map(type, examples))
    if isinstance(value, Model) and value not in _atoms(old.values.values()):
        is_truth = value.name.lower() in ("true", "false")
        if kinds == {Boolean} and is_truth:
            return boolean(value.name.lower() == "true")
        if kinds == {str} and module.scope.lookup(value.name) is None:
            return value.name
        has_namesake = is_truth or value.name in examples or _has_string(module, value.name)
        has_namesake |= isinstance(module.scope.lookup(value.name), Defined)
        if kinds != {Model} and value.name != name and has_namesake:
            raise _refuse(name, f"{value.name} would be a new model value")
    if kinds and type(value) not in kinds:
        wanted = " or ".join(sorted(_KINDS[kind] for kind in kinds))
        raise _refuse(name, f"{to_text(value)} is {_KINDS[type(value)]}, but it replaces {wanted}")
    if isinstance(value, frozenset):
        inner = [element for example in examples if isinstance(example, frozenset) for element in example]
        return frozenset(_fit(name, element, inner, old, module) for element in sorted(value, key=to_text))
    return value


def _atoms(values: Iterable[Value]) -> Iterator[Value]:
    for value in values:
        yield from _atoms(value) if isinstance(value, frozenset) else (value,)


def _has_string(module: ModuleInfo, text: str) -> bool:
    own = (d for symbol, d in module.definitions.items() if symbol.scope not in library_modules())
    return any(Str(text) in subterms(definition.body) for definition in own)


def _refuse(name: str, why: str) -> DiagnosticError:
    return DiagnosticError([Diagnostic("usage", f"cannot set {name}: {why}", hints=_HINTS)])
