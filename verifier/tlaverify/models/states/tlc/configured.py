"""The instance that a TLC configuration describes."""

import os
from pathlib import Path

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.operators import OPERATORS
from tlaverify.kernel.rewrite import expand_call, map_children
from tlaverify.kernel.sequent import Definition, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, builtin, ref
from tlaverify.language.semantics.files import project_folder
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.readings import is_guess, original_name
from tlaverify.language.semantics.scope import Declared, Defined, Interpreted
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Model, Value, boolean, is_lazy
from tlaverify.models.states.constants.assumed import AssumedConstraints
from tlaverify.models.states.constants.modelled import SystemWithExamples, operator_by_cases, with_examples
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.overrides.files import DataFiles
from tlaverify.models.states.overrides.table import override_of
from tlaverify.models.states.tlc.configuration import Configuration
from tlaverify.models.states.tlc.names import require_formula
from tlaverify.models.systems.initialisers import list_initialisers
from tlaverify.models.systems.read import read_system, system_of
from tlaverify.models.systems.system import TransitionSystem


def formula_named(module: ModuleInfo, name: str, place: Place) -> Term:
    """The formula that a configuration at ``place`` means by ``name``.  Raises DiagnosticError."""
    require_formula(name, module, place)
    definition = _Names(module, place, Configuration()).definition(name)
    return ref(definition.symbol) if definition.symbol in module.definitions else definition.body


def instance_of(
    system: TransitionSystem, configuration: Configuration, place: Place, reach: Reach | None = None
) -> Instance:
    """The system's instance with the constants of the configuration.  Raises DiagnosticError."""
    module = system.module
    reader = _Names(module, place, configuration)
    reader.require_one_meaning()
    constants: dict[Symbol, Value] = {}
    replaced: dict[Symbol, Definition] = {}
    for name, value in configuration.values.items():
        constants.update(dict.fromkeys(reader.symbols(name, value), value))
    for name, other in configuration.replaced.items():
        for symbol in reader.symbols(name):
            replaced[symbol] = reader.same(symbol, other)
    atoms: dict[Value, Symbol] = {
        v: s for s, v in constants.items() if isinstance(v, Model) and s.kind is Kind.CONSTANT
    }
    for name in configuration.cases:
        for symbol in reader.symbols(name):
            replaced[symbol] = reader.by_cases(symbol, name, atoms)
    constants.update((s, v) for v, s in atoms.items())
    missing = [s.name for s in module.constants if s not in constants and s not in replaced]
    if missing:
        unknown = (n for n in configuration.values if module.scope.lookup(n) is None)
        typo = next((n for n in unknown if did_you_mean(n, missing[:1])), "")
        hints = did_you_mean(typo, missing[:1])
        hints += tuple(f"--cinit {name} would give it one" for name in list_initialisers(system)[:1])
        raise reader.refuse(f"the constant {missing[0]} has no value", typo, hints)
    instance = Instance(system, constants, replaced, reach, configuration.names, in_order=True, like_tlc=True)
    deadlock = boolean(configuration.named("check_deadlock") != ("FALSE",))
    instance.run.config = {"mode": "bfs", "deadlock": deadlock, "worker": 1}
    folders = [Path(module.path).parent, Path(place.path).parent, project_folder(Path(module.path))]
    environment = {**os.environ, **configuration.environment}
    allowed = [*folders, *configuration.data_folders]
    instance.run.files = DataFiles([*folders, Path.cwd()], allowed, environment)
    return instance


def modelled(
    system: TransitionSystem, configuration: Configuration, place: Place, module: ModuleInfo
) -> SystemWithExamples:
    """The system with the constants' values in the configuration as examples.

    module  the module of the configuration, which may extend the system's module.

    Replacements of definitions are ignored, because they would make another specification.  A constant has no
    example if its value depends on one of them, or is infinite.  Raises DiagnosticError.
    """
    reader = _Names(module, place, configuration)
    declared = {c.name: c for c in system.constants}
    examples = {declared[n]: v for n, v in configuration.values.items() if n in declared}
    atoms: dict[Value, Symbol] = {v: c for c, v in examples.items() if isinstance(v, Model)}
    operators, computed = dict[Symbol, Definition](), dict[Symbol, Term]()
    for name, constant in declared.items():
        if constant.arity and name in configuration.replaced:
            operators[constant] = reader.same(constant, configuration.replaced[name])
        elif constant.arity and name in configuration.cases:
            operators[constant] = reader.by_cases(constant, name, atoms)
    operators |= {s: d for s, d in module.definitions.items() if s not in system.module.definitions}
    overriding = (
        *configuration.replaced,
        *(n for n, v in configuration.values.items() if not isinstance(v, Model)),
    )
    overridden = {n.rpartition("!")[2] for n in overriding}
    for name, other in configuration.replaced.items():
        symbol = declared.get(name)
        if symbol is not None and not symbol.arity:
            body = reader.same(symbol, other).body
            used = symbols_in(body, module.definitions)
            if not any(s.kind is Kind.DEFINED and s.name.rpartition("!")[2] in overridden for s in used):
                computed[symbol] = body
    new = {s: v for v, s in atoms.items() if s not in examples}
    others = {c.name: c for c in module.constants if c.name not in declared}
    new |= {others[n]: v for n, v in configuration.values.items() if n in others}
    known = with_examples(
        system,
        examples=examples,
        computed=computed,
        operators=operators,
        atoms=new,
        names=configuration.names,
    )
    values = AssumedConstraints(known)
    for _ in computed:  # a definition may depend on another one
        for symbol, term in computed.items():
            found = values.value(term, {**examples, **new})
            if found is not None and not is_lazy(found):
                examples[symbol] = found
    return known


def system_of_model(module: ModuleInfo, configuration: Configuration, place: Place) -> TransitionSystem:
    """The system that the configuration names by SPECIFICATION, or by INIT and NEXT.

    If it names none, this is the module's own specification.  Raises DiagnosticError.
    """
    reader = _Names(module, place, configuration)
    named, init, relation = map(configuration.named, ("specification", "init", "next"))
    if bool(init) != bool(relation) or (named and init):
        raise reader.refuse("a configuration has either a SPECIFICATION, or both INIT and NEXT")
    if named:
        return read_system(module, named[0])
    if init and relation:
        return system_of(module, *(ref(reader.definition(n[0]).symbol) for n in (init, relation)))
    return read_system(module)


class _Names:
    """Looks up the names of a configuration in a module."""

    def __init__(self, module: ModuleInfo, place: Place, configuration: Configuration) -> None:
        self._module = module
        self._place = place
        self._given = configuration

    def refuse(self, message: str, name: str = "", hints: tuple[str, ...] = ()) -> DiagnosticError:
        """The error to raise; ``name`` is the constant that it is about."""
        place = self._given.entries.get(name) or self._place
        return error_at("configuration", message, place, hints=hints)

    def require_one_meaning(self) -> None:
        """Refuse two lines that give a symbol different meanings, such as ``Op <- A`` and ``Op <- [M]B``."""
        meanings: dict[Symbol, object] = {}
        for given in (self._given.values, self._given.replaced, self._given.cases):
            for name, meaning in given.items():
                for symbol in self.symbols(name, self._given.values.get(name)):
                    if meanings.setdefault(symbol, meaning) != meaning:
                        raise self.refuse(f"{symbol.name} gets two different meanings", name)

    def by_cases(self, symbol: Symbol, name: str, atoms: dict[Value, Symbol]) -> Definition:
        """The definition from lines such as ``Cost("a") = 3``.  For ``atoms`` see ``operator_by_cases``."""
        if any(len(arguments) != symbol.arity for arguments, _ in self._given.cases[name]):
            raise self.refuse(f"{name} has a different arity", name)
        return operator_by_cases(symbol, self._given.cases[name], atoms)

    def same(self, symbol: Symbol, other: str) -> Definition:
        """A definition of ``symbol`` with the meaning that the configuration gives to ``other``."""
        new = self.definition(other, symbol.name)
        self._require_no_substitution(symbol, new)
        is_special = other in self._given.entries or override_of(new.symbol) or is_guess(new.symbol)
        if is_special and new.symbol != symbol:  # not its own body
            new = replace(new, body=Apply(new.symbol, tuple(map(ref, new.params))), recursive=False)
        elif any(n.endswith(f"!{other}") and new.symbol in self.symbols(n) for n in self._given.entries):
            raise self.refuse(f"{other} replaces {symbol.name}, and is replaced itself", symbol.name)
        extra = symbol.arity - len(new.params)
        if "!" in symbol.name and extra > 0:  # the INSTANCE has parameters
            params = (*self._module.definitions[symbol].params[:extra], *new.params)
            new = replace(new, params=params, leibniz=(True,) * extra + new.leibniz)
        if symbol.arity != len(new.params):
            message = f"{symbol.name} and {other} have different numbers of arguments"
            raise self.refuse(message, symbol.name)
        replaced = self._module.definitions.get(symbol)
        body = new.body if replaced is None or replaced.recursive else _with_original(new.body, replaced)
        return Definition(symbol, new.params, body, new.leibniz, new.recursive, place=new.place)

    def _require_no_substitution(self, symbol: Symbol, new: Definition) -> None:
        """Refuse a replacement to which TLC would apply the substitutions of an INSTANCE.

        They have no effect unless the replacement mentions a parameter of the instantiated module.
        """
        definitions, home = self._module.definitions, original_name(symbol)[0]
        if symbol.kind is not Kind.DEFINED or not any(s.scope.endswith(f"/{home}") for s in definitions):
            return
        own = not _is_copy(symbol) and home in (self._module.name, *self._module.all_extends)
        inside = set() if own else self._declared_under(home)
        if shared := [s.name for s in symbols_in(new.body, definitions) if s in inside]:
            message = f"{new.symbol.name} mentions {shared[0]} and replaces {symbol.name} inside an INSTANCE"
            raise self.refuse(f"{message}; this is not supported", symbol.name.rpartition("!")[2])

    def _declared_under(self, module: str) -> set[Symbol]:
        """The constants and variables that the module's own definitions mention."""
        bodies = (d.body for s, d in self._module.definitions.items() if s.scope == module)
        used = (s for body in bodies for s in symbols_in(body, self._module.definitions))
        return {s for s in used if s.kind in (Kind.CONSTANT, Kind.VARIABLE)}

    def symbols(self, name: str, value: Value | None = None) -> list[Symbol]:
        """The symbols that ``name`` stands for: a constant, definitions, or a built-in operator."""
        module, _, own = name.rpartition("!")
        if module:
            return self._with_copies(module, own) or self._inherited(name, value)
        entry = self._module.scope.lookup(own)
        if isinstance(entry, Declared):
            return [entry.symbol]
        if isinstance(entry, Defined):
            symbol = entry.definition.symbol
            copies = [] if _is_copy(symbol) else self._with_copies(symbol.scope, own)
            return list(dict.fromkeys([symbol, *copies]))
        if entry is None and value is not None:
            return []  # TLC ignores values for undeclared names
        if isinstance(entry, Interpreted):
            return [builtin(own, *(builtin("TRUE") for _ in range(entry.arity))).op]
        if own in OPERATORS:
            return [_built_in(own)]
        raise self.refuse(f"the module has no {name}", name, did_you_mean(name, self._module.exports))

    def _with_copies(self, module: str, name: str) -> list[Symbol]:
        """The definition ``name`` of the module, and the copies that INSTANCEs have made of it."""
        namesakes = (s for s in self._module.definitions if original_name(s) == (module, name))
        return [s for s in namesakes if _is_copy(s) or s.name == name]

    def _inherited(self, name: str, value: Value | None) -> list[Symbol]:
        """The symbols for ``Module!Op`` if the module has Op from a module that it extends."""
        module, _, own = name.rpartition("!")
        homes = {home for home, other in map(original_name, self._module.definitions) if other == own}
        homes = homes - {self._module.name} or homes
        if len(homes) == 1:
            return self._with_copies(homes.pop(), own)
        if not homes and own in OPERATORS:  # all modules share the definitions of the standard modules
            return [_built_in(own)]
        if not homes and value is not None:
            return []
        raise self.refuse(f"module {module} has no definition {own} of its own", name)

    def definition(self, name: str, user: str = "") -> Definition:
        """``user`` is the constant that the definition replaces, if any."""
        entry = self._module.scope.lookup(name)
        if isinstance(entry, Defined):
            return entry.definition
        if isinstance(entry, Interpreted) and (entry.name in OPERATORS or not entry.arity):
            symbol = Symbol(name, Kind.DEFINED, entry.arity, scope=entry.module)
            params = tuple(fresh(f"x{i}") for i in range(entry.arity))
            return Definition(symbol, params, builtin(entry.name, *map(ref, params)), (True,) * entry.arity)
        if isinstance(entry, Declared) and not entry.symbol.arity:
            return Definition(entry.symbol, (), ref(entry.symbol))
        if name in ("TRUE", "FALSE", "BOOLEAN", "STRING"):
            return Definition(Symbol(name, Kind.DEFINED), (), builtin(name))
        raise self.refuse(f"the module defines no {name}", user, did_you_mean(name, self._module.exports))


def _built_in(name: str) -> Symbol:
    return builtin(name, *(builtin("TRUE") for _ in OPERATORS[name].takes)).op


def _is_copy(symbol: Symbol) -> bool:
    """Whether an INSTANCE has made the symbol.  Its scope is then ``origin/module``."""
    return "/" in symbol.scope


def _with_original(term: Term, replaced: Definition) -> Term:
    """Expand calls of the definition that is replaced.

    In ``Send <- MCSend`` with ``MCSend(m) == Fits(m) /\\ M!Send(m)``, TLC takes ``M!Send`` for the original.
    """
    new = map_children(term, lambda part: _with_original(part, replaced))
    return expand_call(replaced, new.args) if isinstance(new, Apply) and new.op == replaced.symbol else new
