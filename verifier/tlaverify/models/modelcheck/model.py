"""A TLC configuration with its module: what it checks, and the model that it describes."""

import re
from collections.abc import Container, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.rewrite import children, conjuncts
from tlaverify.kernel.sequent import Definition, Definitions, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Let, Level, Symbol, Term, builtin, is_builtin, negation, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.language.semantics.readings import name_in_tlc, original_name
from tlaverify.language.semantics.scope import Defined, Entry, Interpreted
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.blank import blank
from tlaverify.language.syntax.walk import nodes
from tlaverify.models.evaluate.values import Model
from tlaverify.models.modelcheck.results import ASSERTIONS, DEADLOCK, Check, CheckKind
from tlaverify.models.modelcheck.specifications import default_system
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.tlc.configuration import Configuration
from tlaverify.models.states.tlc.configured import formula_named, instance_of, modelled, system_of_model
from tlaverify.models.states.tlc.record import DEADLOCK_NAME, NO_OVERRIDES, ModelRecord
from tlaverify.models.systems.actions import disjuncts
from tlaverify.models.systems.read import find_entry, in_module, system_of, with_replacements
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import is_unbounded_choice, unfold_call, unfold_head
lazy from tlaverify.language.syntax.pluscal.insert import translated_source

_WORD: Final = re.compile(r'"(?:[^"\\\n]|\\.)*"|(?<![\w\\])\w+')
_SPELLINGS: Final = {"=<": "<=", "\\leq": "<=", "\\geq": ">="}
_NO_BEHAVIOUR: Final = re.compile(r"@modelBehaviorNoSpec:0\s+(\w+) ==\s+FALSE\s*/\\")


class FiniteModel(Struct, frozen=True):
    """An instance, and the limits of its exploration.

    name                the file name of the configuration; empty for a small instance.
    constraints         by name, the predicates outside which states are not explored.
    action_constraints  by name, the actions outside which steps are not taken.
    symmetry, view      the terms of SYMMETRY and VIEW.
    other_behaviours    whether replacements give the specification another Init, Next or fairness.
    alias               the record that traces show instead of a state.
    modules             the modules of the program, which has the originals of instantiated definitions.
    writers             if an invariant or property of the configuration writes a register: the names of all,
                        selected or not, in their order.  Only those that write have their formulas.
    """

    instance: Instance
    name: str = ""
    constraints: Mapping[str, Term] = field(default_factory=dict)
    action_constraints: Mapping[str, Term] = field(default_factory=dict)
    symmetry: Term | None = None
    view: Term | None = None
    other_behaviours: bool = False
    alias: Term | None = None
    modules: tuple[ModuleInfo, ...] = ()
    writers: Mapping[str, Term | None] = field(default_factory=dict)

    def replaced_in(self, terms: Iterable[Term]) -> tuple[str, ...]:
        r"""The definitions under the specification and these terms that the configuration replaces.

        A constant counts only if its replacement reads variables.  A model value for
        ``CHOOSE v : v \notin S`` does not count, because it is a possible meaning of that definition.
        """
        instance = self.instance
        used = symbols_under([instance.system.specification, *terms], instance.definitions)
        given = [s for s in dict.fromkeys((*instance.constants, *instance.replaced)) if s in used]
        outsiders = _outsiders(instance, given)
        changed = (s for s in given if s not in outsiders and not _is_constant(instance, s))
        return tuple(dict.fromkeys(s.name for s in changed))


def _temporal_calls(term: Term, definitions: Definitions) -> Iterator[Symbol]:
    """The operators of the temporal formulas under the term, also of ``Either([]A, []B)``."""
    if level_of(term, definitions) is Level.TEMPORAL:
        parts = list(children(term))
        if isinstance(term, Apply):
            yield term.op
            if (body := unfold_call(term, definitions)) is not None:
                parts.append(body)
        elif isinstance(term, Let):
            parts.append(unfold_head(term, {}))
        yield from (s for part in parts if part is not term for s in _temporal_calls(part, definitions))


def _is_constant(instance: Instance, symbol: Symbol) -> bool:
    """Whether the symbol is a declared constant, and the configuration gives it a constant meaning."""
    if symbol.kind is not Kind.CONSTANT:
        return False
    bodies = [instance.replaced[symbol].body] if symbol in instance.replaced else []
    return not any(s.kind is Kind.VARIABLE for s in symbols_under(bodies, instance.definitions))


def _outsiders(instance: Instance, symbols: Iterable[Symbol]) -> set[Symbol]:
    r"""The symbols ``CHOOSE v : v \notin S`` whose model values are possible meanings, all at once.

    CHOOSE has one value for equal sets, so two model values need two sets that differ.
    """
    sets = {s: avoided for s in symbols if (avoided := _avoided_set(instance, s)) is not None}

    def agree(a: Symbol, b: Symbol) -> bool:
        same = instance.constants[a] == instance.constants[b]
        return same or _holds(instance, negation(builtin("=", sets[a], sets[b])))

    return {a for a in sets if all(agree(a, b) for b in sets)}


def _avoided_set(instance: Instance, symbol: Symbol) -> Term | None:
    r"""S if the symbol is ``CHOOSE v : v \notin S`` and has a model value that is not in S; else None."""
    definition, value = instance.system.definitions.get(symbol), instance.constants.get(symbol)
    body = None if definition is None else definition.body
    if not isinstance(value, Model) or not is_unbounded_choice(body):
        return None
    chosen, inside = body.bounds[0].symbol, negation(body.body)
    if not is_builtin(inside, "\\in") or inside.args[0] != ref(chosen) or chosen in inside.args[1].free:
        return None
    return inside.args[1] if _holds(instance, body.body, {chosen: value}) else None


def _holds(instance: Instance, formula: Term, values: Mapping[Symbol, Model] = {}) -> bool:
    """Whether a constant formula is known to be true for these values of its free variables."""
    with suppress(NotExplored):
        return instance.holds(formula, given=values)
    return False


class TlcModel(Struct, frozen=True):
    """A TLC configuration with its module.

    program  the configuration's module, which is the specification's or extends it, with all that it uses.
    place    the configuration's file.
    record   what the settings and the flags say.  ``configuration`` includes it.
    """

    program: Program
    configuration: Configuration
    place: Place
    record: ModelRecord = NO_OVERRIDES

    def must_violate(self, check: Check) -> bool:
        """Whether the model fails unless the check is violated."""
        return self.record.expect_violation == (DEADLOCK_NAME if check == DEADLOCK else check.name)

    @property
    def module(self) -> ModuleInfo:
        return self.program.main

    @property
    def own_modules(self) -> list[ModuleInfo]:
        """All modules of the program but those of the library."""
        return [module for module in self.program.modules.values() if not module.library]

    @property
    def name(self) -> str:
        """The file name, such as ``Queue.cfg``."""
        return Path(self.place.path).name

    @property
    def specified(self) -> tuple[str, ...]:
        """The names given for SPECIFICATION, INIT and NEXT."""
        return self.configuration.named("specification", "init", "next")

    def system(self) -> TransitionSystem:
        """The system of the configuration; it has no steps if there are no variables.

        Raises DiagnosticError.
        """
        if not (module := self._explored_module()).variables:
            return replace(system_of(module, builtin("TRUE"), builtin("FALSE")), name="")
        if not self.specified:
            return default_system(self.module)
        return system_of_model(self.module, self.configuration, self.place)

    def _explored_module(self) -> ModuleInfo:
        """A Toolbox model with "no behavior spec" has a false Init.  It counts as having no variables."""
        found, named = _NO_BEHAVIOUR.search(self.module.source.text), self.configuration.named
        if found is None or named("invariants", "properties", "possible", "postconditions"):
            return self.module
        if named("init") != (found[1],) or found[1] in self.configuration.entries:
            return self.module
        entry = self.module.scope.lookup(found[1])  # the text may have been in a comment
        is_false = isinstance(entry, Defined) and builtin("FALSE") in conjuncts(entry.definition.body)
        return replace(self.module, variables=()) if is_false else self.module

    def examples(self, system: TransitionSystem) -> SystemWithExamples:
        """The system with the configuration's constants as examples.  Raises DiagnosticError."""
        return modelled(system, self.configuration, self.place, self.module)

    def checks(self, system: TransitionSystem) -> tuple[Check, ...]:
        """What TLC checks of the system with this configuration.  Raises DiagnosticError.

        ``results.EVALUATION`` and the ASSUMEs belong to every model, and are not among them.
        """
        highest = Level.ACTION if self.record.symbolic else Level.STATE
        named = [self._invariant(n, f) for n, f in self._formulas("invariants", highest)]
        named += (self._property(n, f) for n, f in self._formulas("properties", Level.TEMPORAL))
        for kind, section in ((CheckKind.POSSIBLE, "possible"), (CheckKind.POSTCONDITION, "postconditions")):
            named += (Check(kind, n, f) for n, f in self._formulas(section, Level.ACTION))
        if not system.variables:
            return tuple(named)
        limits = self.configuration.named("constraints", "action_constraints")
        entries = map(self.module.scope.lookup, (*self.configuration.replaced.values(), *limits))
        bodies = [entry.definition.body for entry in entries if isinstance(entry, Defined)]
        used = symbols_under([system.init, system.next, *bodies], self.module.definitions)
        asserts = any(name_in_tlc(symbol) == ("TLC", "Assert") for symbol in used)
        if self.configuration.named("check_deadlock") != ("FALSE",):
            named.append(DEADLOCK)
        if asserts or self.must_violate(ASSERTIONS):
            named.append(ASSERTIONS)
        return tuple(named)

    def _invariant(self, name: str, formula: Term) -> Check:
        """An action invariant of Apalache must hold in each step of Next."""
        if level_of(formula, self.module.definitions) is Level.ACTION:
            return Check(CheckKind.PROPERTY, name, builtin("[]", formula))
        return check_of(self.module, name, formula)

    def _property(self, name: str, formula: Term) -> Check:
        """``[]P`` is checked as the invariant P, unless that would skip a definition that is replaced."""
        if level_of(formula, self.module.definitions) is Level.ACTION:
            if self.record.symbolic:
                return self._invariant(name, formula)
            hint = f"define [][{name}]_vars to say that every step satisfies it"
            raise error_at("configuration", f"{name} is an action, not a property", self.place, hints=(hint,))
        if self.replaces_temporal(formula):
            return Check(CheckKind.PROPERTY, name, formula)
        return check_of(self.module, name, formula, True)

    def replaces_temporal(self, formula: Term) -> bool:
        """Whether the formula uses a replaced definition that is temporal, or has a temporal replacement."""
        given = self.configuration
        replaced = {n.rpartition("!")[2] for n in (*given.replaced, *given.values)}
        by_temporal = {n.rpartition("!")[2] for n in self._replaced_by(Level.TEMPORAL)}
        definitions = self.module.definitions
        calls = set(_temporal_calls(formula, definitions))
        return any(
            s.name.rpartition("!")[2]
            in (replaced if s.level is Level.TEMPORAL or s in calls else by_temporal)
            for s in symbols_under([formula], definitions)
        )

    def possibly_replaced_in(self, terms: Iterable[Term]) -> tuple[str, ...]:
        """Like ``FiniteModel.replaced_in``, for a model that ``finite`` refuses.  It compares names only."""
        varying = self._replaced_by(Level.STATE)
        used = {
            s.name.rpartition("!")[2]
            for s in symbols_under(terms, self.module.definitions)
            if s.kind is not Kind.CONSTANT or s.name in varying
        }
        return tuple(n for n in self._list_overridden() if n.rpartition("!")[2] in used)

    def _replaced_by(self, lowest: Level) -> set[str]:
        """The names whose replacements have at least this level."""
        entries = ((n, self.module.scope.lookup(other)) for n, other in self.configuration.replaced.items())
        return {n for n, entry in entries if isinstance(entry, Defined) and entry.info.level >= lowest}

    def _list_overridden(self) -> list[str]:
        """The names that get a meaning here, except those of a CHOOSE that TLC never evaluates."""
        given, lookup = self.configuration, self.module.scope.lookup
        valued = (n for n in given.values if not _is_unspecified(lookup(n)))
        return [*dict.fromkeys((*given.replaced, *given.cases, *valued))]

    def finite(self, system: TransitionSystem) -> FiniteModel:
        """The model of the system under this configuration.  Raises DiagnosticError."""
        module = self.module if system.variables else self._explored_module()
        if system.variables != module.variables:
            message = f"module {self.module.name} has different variables from {system.name}"
            raise error_at("configuration", message, self.place)
        symmetry, view = (dict(self._formulas(section, Level.STATE)) for section in ("symmetry", "view"))
        system = in_module(system, module)
        self._require_no_merged_comparison()
        configuration = self.ordered_configuration()
        instance = instance_of(system, configuration, self.place)
        if valued := next((s for s in instance.constants if s.level is Level.TEMPORAL), None):
            message = f"the temporal formula {valued.name} cannot have a value"
            raise error_at("configuration", message, self.place)
        self._require_no_instance_in_let([*instance.replaced, *instance.constants])
        self._require_no_qualified_use()
        self._require_no_cyclic_replacement()
        written, new = system, instance.replaced
        levels = (max(s.level, level_of(d.body, system.definitions)) for s, d in new.items())
        if any(level >= Level.ACTION for level in levels) or self.replaces_temporal(system.specification):
            system = with_replacements(system, instance.replaced)
            instance = instance_of(system, configuration, self.place)
        # The actions were found by expanding definitions, of any level, that the model may replace.
        actions = disjuncts(system.next, instance.definitions, system.place)
        replaces_action = any(s.level is Level.ACTION for s in (*instance.replaced, *instance.constants))
        if replaces_action or actions != disjuncts(system.next, system.definitions, system.place):
            instance = instance_of(replace(system, actions=actions), configuration, self.place)
        return FiniteModel(
            instance,
            self.name,
            constraints=dict(self._formulas("constraints", Level.STATE)),
            action_constraints=dict(self._formulas("action_constraints", Level.ACTION)),
            symmetry=next(iter(symmetry.values()), None),
            view=next(iter(view.values()), None),
            alias=next((term for _, term in self._formulas("alias", Level.ACTION)), None),
            modules=tuple(m for top in self.program.modules.values() for m in top.with_nested),
            writers=self._find_writers(instance),
            other_behaviours=(system.init, system.next, system.fairness)
            != (written.init, written.next, written.fairness),
        )

    def _find_writers(self, instance: Instance) -> dict[str, Term | None]:
        found: dict[str, Term | None] = dict.fromkeys(self.configuration.listed)
        for name in found:
            entry = self.module.scope.lookup(name)
            if isinstance(entry, Defined) and not entry.definition.params:
                formula = ref(entry.definition.symbol)
                used = symbols_under([formula], instance.definitions) if instance.reads_run(formula) else ()
                if any(name_in_tlc(symbol)[1] in ("TLCSet", "TLCGetAndSet") for symbol in used):
                    found[name] = formula
        return found if any(found.values()) else {}

    def ordered_configuration(self) -> Configuration:
        """The configuration, with all names that decide TLC's order of values."""
        return replace(self.configuration, names=(*self.configuration.names, *self._identifiers()))

    def _identifiers(self) -> Iterator[str]:
        """The identifiers in the order in which TLC reads them.  It orders fields and strings in this way."""
        others = (m for m in self.program.modules.values() if m is not self.module)
        for module in (self.module, *sorted(others, key=lambda m: m.library)):
            source = module.source
            if module.node.translated:
                source = translated_source(source)
            code = " ".join(blank(source).text.split())  # a generated module is mostly blanks
            words = dict.fromkeys(_WORD.findall(code))
            yield from (word for word in words if word[0] != '"')

    def _require_no_merged_comparison(self) -> None:
        """Refuse to replace ``<`` or ``>`` alone, which are one operator here.  Raises DiagnosticError."""
        names = (n.rpartition("!")[2] for n in (*self.configuration.replaced, *self.configuration.cases))
        given = {_SPELLINGS.get(name, name) for name in names}
        for lower, upper in (("<", ">"), ("<=", ">=")):
            if given.isdisjoint((lower, upper)):
                continue
            written = (node for module in self.own_modules for node in nodes(module.node))
            if any(isinstance(node, ast.Name) and node.name == upper for node in written):
                message = f"replacing {lower} or {upper} is not supported in a module that uses {upper}"
                hint = "give the comparison a name, and replace that definition"
                raise error_at("configuration", message, self.place, hints=(hint,))

    def _require_no_instance_in_let(self, replaced: Iterable[Symbol]) -> None:
        """Refuse to replace definitions that an INSTANCE in a LET has inlined.  Raises DiagnosticError."""
        defined = [s for s in replaced if s.kind is Kind.DEFINED]
        for module in self.own_modules if defined else ():
            for unit in module.node.units:
                for local in _instances_in_let(unit):
                    inlined = self._inlined(unit, local)
                    if found := next((s for s in defined if s in inlined), None):
                        what = f"{found.name} is replaced inside an INSTANCE in a LET"
                        raise error_at("configuration", f"{what}; this is not supported", self.place)

    def _inlined(self, unit: ast.Node, local: ast.InstanceDef) -> Container[Symbol]:
        """The definitions that an INSTANCE in a LET may have inlined, where TLC would replace them."""
        inner = self.program.modules.get(local.module)
        if inner is None or not inner.scope.declared:
            return ()
        original = self._wrapped(unit, local)
        return inner.definitions if original is None else symbols_under([original.body], inner.definitions)

    def _wrapped(self, unit: ast.Node, local: ast.InstanceDef) -> Definition | None:
        """The action Op if the unit replaces it by ``LET I == INSTANCE M IN ... I!Op ...``.

        TLC keeps the old meaning for ``I!Op``.  None if the unit uses another member of I, too.  None also
        if Op is no action: TLC may then fail to recognise the initial predicate.
        """
        inner = self.program.modules.get(local.module)
        uses = {tuple(path[1:]) for path in _paths_in(unit) if path[0] == local.name}
        if inner is None or not inner.scope.declared or not isinstance(unit, ast.OpDef):
            return None
        for name in (n for n, other in self.configuration.replaced.items() if other == unit.name):
            if uses == {(name,)} and isinstance(entry := inner.scope.lookup(name), Defined):
                return entry.definition if entry.info.level is Level.ACTION else None
        return None

    def _require_no_qualified_use(self) -> None:
        """Refuse ``Op <- Other`` and ``Op = value`` if ``I!Op`` may be the same. Raises DiagnosticError.

        TLC keeps the old meaning for ``I!Op`` itself, but uses the new one inside the definitions of I.
        """
        given, lookup = self.configuration, self.module.scope.lookup
        homes = {n: home for n in self._list_overridden() if (home := _home(lookup(n)))}
        for module in self.own_modules if homes else ():
            for unit, (*outer, name) in _qualified_names(module):
                entry = find_entry(module, "!".join((*outer, name)))
                if name not in homes or (entry is not None and _home(entry) != homes[name]):
                    continue
                if any(i.name == outer[0] and self._wrapped(unit, i) for i in _instances_in_let(unit)):
                    continue
                wraps = isinstance(unit, ast.OpDef) and unit.name == given.replaced.get(name)
                if not (wraps and _symbol(entry) is not None and _symbol(entry) == _symbol(lookup(name))):
                    message = f"{self.name} replaces {name}, but TLC would not replace {outer[-1]}!{name}"
                    hint = f"write {name} <- [{homes[name]}]... to replace both"
                    raise error_at("configuration", message, self.place, hints=(hint,))

    def _require_no_cyclic_replacement(self) -> None:
        """Refuse ``Op <- Other`` if Other mentions Op.  Raises DiagnosticError.

        TLC makes that a recursion.  Here it cannot be told from ``I!Op``, which means the original.
        """
        units = (unit for module in self.program.modules.values() for unit in module.node.units)
        for unit in (u for u in units if isinstance(u, ast.OpDef)):
            for name in (n for n, other in self.configuration.replaced.items() if other == unit.name):
                entry = self.module.scope.lookup(name)
                mentioned = any(path[0] == name for path in _paths_in(unit))
                if mentioned and isinstance(entry, Defined) and not entry.definition.recursive:
                    message = f"{unit.name} replaces {name} and mentions it, so for TLC it calls itself"
                    hint = f"to use the original, define I == INSTANCE {_home(entry)} and write I!{name}"
                    raise error_at("configuration", message, self.place, hints=(hint,))

    def _formulas(self, section: str, highest: Level) -> Iterator[tuple[str, Term]]:
        for name in dict.fromkeys(self.configuration.named(section)):
            place = self.configuration.places.get(name, self.place)
            formula = formula_named(self.module, name, place)
            if level_of(formula, self.module.definitions) > highest:
                wanted = "a state predicate" if highest is Level.STATE else "a state predicate or an action"
                raise error_at("configuration", f"{name} is not {wanted}", place)
            yield name, formula


def _qualified_names(module: ModuleInfo) -> Iterator[tuple[ast.Node, list[str]]]:
    """The parts of each name ``I!Op`` outside the theorems, with the unit that has it."""
    for unit in (u for u in module.node.units if not isinstance(u, ast.Theorem | ast.UseHide)):
        yield from ((unit, path) for path in _paths_in(unit) if len(path) > 1)


def _paths_in(unit: ast.Node) -> Iterator[list[str]]:
    """The parts of each name that the unit uses; a part that is no name is empty."""
    for call in (n for n in nodes(unit) if isinstance(n, ast.OpApp)):
        yield [part.name if isinstance(part, ast.Name) else "" for part in call.path]


def _instances_in_let(unit: ast.Node) -> Iterator[ast.InstanceDef]:
    return (n for n in nodes(unit) if n is not unit and isinstance(n, ast.InstanceDef))


def _symbol(entry: Entry | None) -> Symbol | None:
    return entry.definition.symbol if isinstance(entry, Defined) else None


def _home(entry: Entry | None) -> str:
    """The module that has the text of a definition; empty for other entries."""
    if isinstance(entry, Defined):
        return original_name(entry.definition.symbol)[0]
    return entry.module if isinstance(entry, Interpreted) else ""


def _is_unspecified(entry: Entry | None) -> bool:
    """Whether the entry is a CHOOSE without a domain, which TLC never evaluates."""
    return isinstance(entry, Defined) and is_unbounded_choice(entry.definition.body)


def check_of(module: ModuleInfo, name: str, formula: Term, temporal: bool = False) -> Check:
    """The check of a named formula.  ``[]P`` is the invariant P.

    temporal  whether a state predicate is a PROPERTY, which is about the initial states only.
    """
    inner = unfold_head(formula, module.definitions)
    if is_builtin(inner, "[]") and level_of(inner.args[0], module.definitions) <= Level.STATE:
        return Check(CheckKind.INVARIANT, name, inner.args[0])
    invariant = not temporal and level_of(formula, module.definitions) <= Level.STATE
    return Check(CheckKind.INVARIANT if invariant else CheckKind.PROPERTY, name, formula)
