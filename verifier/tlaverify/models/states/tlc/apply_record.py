"""Apply a model's record to its configuration, and check the names in both.

``set_constant`` gives a constant the value of ``--set``, or of the setting ``set``.

The shell and TOML both take the quotes off ``Mode="fast"``.  That leaves a model value, which differs from
every string without an error.  So the new value must have the kind of the old one.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, Str
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.name_errors import ambiguous_name
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Ambiguous, Defined
from tlaverify.language.syntax.pluscal.locate import algorithm_of
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.values import Boolean, Model, Undefined, Value, boolean, to_text
from tlaverify.models.states.tlc.configuration import KEYWORDS, Configuration, read_constant
from tlaverify.models.states.tlc.names import require_formula, require_replaceable
from tlaverify.models.states.tlc.record import ASSERTIONS_NAME, DEADLOCK_NAME, ModelRecord
from tlaverify.models.systems.read import read_system

_CHECKS: Final = ("invariants", "properties", "possible", "postconditions")
_BEHAVIOURS: Final = ("specification", "init", "next")
_LIMITS: Final = ("constraints", "action_constraints", "symmetry", "view", "alias")

_KINDS: Final[dict[type, str]] = {
    str: "a string", int: "a number", Boolean: "a Boolean", Model: "a model value", frozenset: "a set",
}  # fmt: skip
_HINTS: Final = (
    """write a string as 'Mode="fast"', a Boolean as TRUE, and a definition as 'Mode<-Fast'""",
    "to change the kind of the value, edit the .cfg file",
)


def apply_record(configuration: Configuration, record: ModelRecord, module: ModuleInfo) -> Configuration:
    """The configuration of the model.  Raises DiagnosticError for a name that the module lacks."""
    for entry in record.constants:
        new = read_constant(entry)
        (name,) = new.entries
        if name not in configuration.entries or "!" not in name:
            _require_name(name.rpartition("!")[2], module, f"cannot set {name}")
        configuration = set_constant(configuration, new, module)
    require_replaceable(configuration, module)
    configuration = _with_termination(configuration, record, module)
    sections = dict(configuration.others)
    if record.specification:
        _require_name(record.specification, module, f"cannot use {record.specification} for --spec")
        sections |= {"specification": (record.specification,), "init": (), "next": ()}
    if record.init or record.next:
        sections |= _select_behaviours(configuration, record, module)
    if record.selected:
        sections |= _select_checks(configuration, record.selected, module)
        if record.deadlock is False and sections["check_deadlock"] == ("TRUE",):
            message = f"the check for deadlock in {record.config} is both selected and switched off"
            raise error_at("usage", message, hints=("remove one of the two requests",))
    if record.deadlock is not None:
        sections["check_deadlock"] = ("TRUE" if record.deadlock else "FALSE",)
    for name in (*(n for names in sections.values() for n in names), *configuration.replaced.values()):
        if isinstance(meaning := module.scope.lookup(name), Ambiguous):
            raise ambiguous_name(meaning, configuration.places.get(name, module.place))
    for section in (*_BEHAVIOURS, *_CHECKS, *_LIMITS):
        for name in sections.get(section, ()):
            place = configuration.places.get(name)
            if module.scope.lookup(name) is None:
                config = quote_path(str(record.config))
                hints = did_you_mean(name, [*module.exports, *KEYWORDS]) or (
                    f"if the module is not {module.name}, name it: MODULE.tla --config {config}",
                )
                raise error_at("configuration", f"the module defines no {name}", place, hints=hints)
            require_formula(name, module, place, section)
    environment = dict(record.environment)
    return replace(
        configuration,
        values={**configuration.values, **dict(record.initialised)},
        others=sections,
        listed=configuration.named("invariants", "properties"),
        environment=environment,
        allows_deadlock=record.deadlock is False or configuration.named("check_deadlock") == ("FALSE",),
        data_folders=(*record.data, *record.writable),
    )


def _with_termination(configuration: Configuration, record: ModelRecord, module: ModuleInfo) -> Configuration:
    """For the option ``-termination``, ``pcal.trans`` adds a property to the module's own configuration."""
    located = algorithm_of(module.node, module.source)
    if located is None or not located.options.termination or located.options.keep_cfg:
        return configuration
    is_own = record.config is not None and record.config.stem == module.name
    if not is_own or configuration.named("specification") != ("Spec",) or "Termination" not in module.exports:
        return configuration  # ``question_warnings`` says that it is not checked
    properties = tuple(dict.fromkeys((*configuration.named("properties"), "Termination")))
    return replace(configuration, others={**configuration.others, "properties": properties})


def _select_behaviours(
    configuration: Configuration, record: ModelRecord, module: ModuleInfo
) -> dict[str, tuple[str, ...]]:
    """The name that the record lacks comes from the configuration, or else is Init or Next."""
    sections: dict[str, tuple[str, ...]] = {"specification": ()}
    for section, given, level in (("init", record.init, Level.STATE), ("next", record.next, Level.ACTION)):
        name = given or next(iter(configuration.named(section)), section.capitalize())
        if not given and (specified := configuration.named("specification")):
            name = show(getattr(read_system(module, specified[0]), section))
        _require_name(name, module, f"cannot use {name} for --{section}")
        entry = module.scope.lookup(name)
        if not isinstance(entry, Defined) or entry.definition.params or entry.info.level > level:
            wanted = "a state predicate" if level is Level.STATE else "an action"
            raise error_at("usage", f"--{section} takes {wanted} without parameters, and {name} is none")
        sections[section] = (name,)
    return sections


def _select_checks(
    configuration: Configuration, names: tuple[str, ...], module: ModuleInfo
) -> dict[str, tuple[str, ...]]:
    """A name keeps its section.  One that the configuration lacks gets the section of its level."""
    sections = {part: tuple(n for n in configuration.named(part) if n in names) for part in _CHECKS}
    listed = {name for own in sections.values() for name in own}
    sections["check_deadlock"] = ("FALSE",)
    for name in names:
        entry = module.scope.lookup(name)
        if name == DEADLOCK_NAME and entry is None:
            sections["check_deadlock"] = ("TRUE",)
        elif name not in listed and (name != ASSERTIONS_NAME or entry is not None):
            _require_name(name, module, f"cannot check {name}")
            is_property = isinstance(entry, Defined) and entry.info.level > Level.STATE
            sections["properties" if is_property else "invariants"] += (name,)
    return sections


def _require_name(name: str, module: ModuleInfo, consequence: str) -> None:
    if module.scope.lookup(name) is None:
        message = f"{consequence}: module {module.name} has no such name"
        raise error_at("usage", message, hints=did_you_mean(name, module.exports))


def set_constant(old: Configuration, new: Configuration, module: ModuleInfo) -> Configuration:
    """Override an entry of ``old`` by the only one of ``new``.  Raises DiagnosticError."""
    (name,) = new.entries
    if any(variable.name == name for variable in module.variables):
        raise error_at("usage", f"cannot set {name}: it is a variable")
    values = {n: v for n, v in old.values.items() if n != name}
    if name in new.values:
        values[name] = _fit(name, new.values[name], _old_values(name, old, module), old, module)
    return replace(
        old,
        values=values,
        replaced={**{n: v for n, v in old.replaced.items() if n != name}, **new.replaced},
        cases={n: v for n, v in old.cases.items() if n != name},
        names=tuple(dict.fromkeys((*old.names, *new.names))),
        entries={**new.entries, **old.entries},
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
    return Str(text) in all_subterms(definition.body for definition in own)


def _refuse(name: str, why: str) -> DiagnosticError:
    return error_at("usage", f"cannot set {name}: {why}", hints=_HINTS)
