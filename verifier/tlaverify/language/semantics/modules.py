"""Elaborate the units of a module, in order."""

from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import partial
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Definition, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Symbol, Term, declared_symbol
from tlaverify.language.semantics.clashes import imported_names
from tlaverify.language.semantics.definitions import define_operator, run_units
from tlaverify.language.semantics.elaborate import TheoremStatement
from tlaverify.language.semantics.expressions import Elaborator
from tlaverify.language.semantics.instance import instantiate
from tlaverify.language.semantics.name_errors import ambiguous_name
from tlaverify.language.semantics.problems import already_reported
from tlaverify.language.semantics.program import (
    AssumedUnit,
    DeclaredUnit,
    DefinedUnit,
    InstanceUnit,
    ModuleInfo,
    NestedUnit,
    RefusedUnit,
    TheoremUnit,
    Unit,
    UseHideUnit,
)
from tlaverify.language.semantics.scope import (
    ANY_NAME,
    Ambiguous,
    Broken,
    Defined,
    Entry,
    FactEntry,
    FactStatement,
    ModuleEntry,
    OperatorInfo,
    Scope,
    StepEntry,
    Text,
)
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes

_DEPENDS: Final = "it depends on what could not be read"

Finder = Callable[[str, ast.Span, Scope], ModuleInfo]

_OLD_THEOREMS = ("SubSeqFull", "SubSeqRecursiveFirst", "SubSeqRecursiveSecond")


def elaborate_module(
    node: ast.Module, scope: Scope, find: Finder, built_in: ModuleInfo | None = None
) -> ModuleInfo:
    """Elaborate a module that is not nested.

    scope     an empty scope for its text.  Its ``origin`` must be different for different modules.
    find      returns the modules that it extends or instantiates, or raises DiagnosticError.
    built_in  a library module whose operators replace the definitions of their names in this one.

    A theorem whose statement has errors is left out, and added to the module's ``refused``.  For other
    errors, it raises DiagnosticError with all of them.
    """
    return _Module(node, scope, find, {node.name}, built_in=built_in).run()


def _line(problem: Diagnostic) -> int:
    return problem.annotations[0].place.line if problem.annotations else 0


def _inner_instances(node: ast.Module) -> Iterator[tuple[ast.InstanceDef, bool]]:
    """The INSTANCEs in the LETs and proofs of a module, and whether each is in a LET."""
    for unit in (u for u in node.units if not isinstance(u, ast.Module)):
        for part in nodes(unit):
            if isinstance(part, (ast.LetIn, ast.Define)):
                in_let = isinstance(part, ast.LetIn)
                yield from ((u, in_let) for u in part.units if isinstance(u, ast.InstanceDef))
            elif isinstance(part, ast.Step) and isinstance(part.body, ast.InstanceDef):
                yield part.body, False


def _names_of(unit: ast.Unit) -> tuple[str, ...]:
    """The names that a unit would have defined."""
    match unit:
        case ast.ConstantDecl(ops=ops) | ast.VariableDecl(names=ops):
            return tuple(op.name for op in ops)
        case ast.Module():
            return (f"MODULE {unit.name}",)
        case ast.InstanceDef(name=None):
            return (ANY_NAME,)
    name = getattr(unit, "name", None)
    return (name,) if isinstance(name, str) else ()


def _make_fact(
    unit: ast.Theorem | ast.Assumption,
    name: str,
    stated: Callable[[], FactStatement],
    symbol: Symbol | None,
    scope: Scope,
) -> FactEntry:
    return FactEntry(
        name=name,
        keyword=unit.keyword,
        module=scope.module,
        path=scope.source.path,
        stated=stated,
        symbol=symbol,
        place=scope.place(unit.span),
        assumed=isinstance(unit, ast.Assumption),
        theorem=isinstance(unit, ast.Theorem),
        library=scope.library,
    )


class _Module:
    """The state of the elaboration of one module.

    around  the names of the modules in the file so far; nested modules are added to it.
    outer   for a nested module, the scope at its place.
    """

    def __init__(
        self,
        node: ast.Module,
        scope: Scope,
        find: Finder,
        around: set[str],
        outer: Scope | None = None,
        built_in: ModuleInfo | None = None,
    ) -> None:
        self.node = node
        self.around = around
        self.scope = scope
        self.find = find
        self.outer = outer
        self.elab = Elaborator(scope)
        self.problems: list[Diagnostic] = []
        self.refused: list[Diagnostic] = list(node.problems)
        self.local: set[str] = set()
        self.before_local: dict[str, Entry] = {}  # a clash with a LOCAL INSTANCE is not exported
        self.extended: set[str] = set()
        self.all_extends: dict[str, None] = {}
        self.constants: dict[Symbol, None] = {}
        self.variables: dict[Symbol, None] = {}
        self.assumes: dict[FactEntry, None] = {}
        self.instantiated_assumes: dict[Hashable, FactEntry] = {}
        self.at_line: dict[tuple[int, bool], int] = {}
        self.built_in = built_in
        self.in_let: set[str] = set()
        self.through_let: set[Symbol] = set()
        self.imported: dict[object, ModuleInfo] = {}
        self.scopes: dict[tuple[ast.Span, str], tuple[ast.Unit, Scope]] = {}

    def run(self) -> ModuleInfo:
        """Elaborate all units and collect the errors."""
        scope = self.scope
        for name, span in self.node.extends:
            scope = self._extend(name, span, scope)
        scope = self._load_inner_instances(scope)
        units: list[Unit] = []
        try:
            scope, found = run_units(self.node.units, scope, self._unit)
            units = [u for u in found if u is not None]
        except DiagnosticError as error:
            self.problems.extend(error.diagnostics)
        if self.problems:
            raise DiagnosticError(sorted(dict.fromkeys((*self.refused, *self.problems)), key=_line))
        inherited = self.outer.names if self.outer is not None else None
        # A nested module exports a name of the module around it only if it also gets that by EXTENDS.
        exports = {
            n: self.before_local.get(n, e)
            for n, e in scope.names.items()
            if n not in self.local
            and not isinstance(e, StepEntry)
            and not (isinstance(e, ModuleEntry) and e.module.outer is None)
            and (inherited is None or inherited.get(n) is not e or n in self.extended)
        }
        return ModuleInfo(
            self.node.name,
            scope.source.path,
            scope.source,
            self.node,
            units=tuple(units),
            extends=tuple(n for n, _ in self.node.extends),
            all_extends=tuple(self.all_extends),
            scope=scope,
            exports=exports,
            constants=tuple(self.constants),
            variables=tuple(self.variables),
            assumes=tuple(self.assumes),
            instantiated_assumes=tuple(self.instantiated_assumes.values()),
            library=scope.library,
            outer=self.outer.module if self.outer is not None else None,
            enclosing=self.outer.declared if self.outer is not None else (),
            refused=tuple(dict.fromkeys(self.refused)),
            through_let=frozenset(self.through_let),
            scopes=tuple(self.scopes.values()),
            imported=tuple(self.imported.values()),
        )

    def _known(self, name: str, span: ast.Span, scope: Scope) -> ModuleInfo:
        entry = scope.lookup(f"MODULE {name}")
        if isinstance(entry, Broken):
            raise already_reported()
        if isinstance(entry, Ambiguous):
            raise ambiguous_name(entry, scope.place(span))
        info = entry.module if isinstance(entry, ModuleEntry) else self.find(name, span, scope)
        self.imported |= {module.identity: module for module in (*info.imported, info)}
        self.through_let |= info.through_let
        return info

    def _load_inner_instances(self, scope: Scope) -> Scope:
        """Load the modules that LETs and proofs instantiate, because their elaboration reads no files."""
        own = sum(isinstance(u, ast.InstanceDef) for u in self.node.units)
        if scope.source.text.count("INSTANCE") <= own:  # then no LET or proof has one, which saves the walk
            return scope
        nested = {u.name for u in self.node.units if isinstance(u, ast.Module)}
        for instance, in_let in _inner_instances(self.node):
            if in_let:
                self.in_let.add(instance.module)
            if instance.module not in nested:
                scope = self._with_module(self._known(instance.module, instance.span, scope), scope)
        return scope

    def _with_module(self, info: ModuleInfo, scope: Scope) -> Scope:
        """The scope in which an INSTANCE can name the module."""
        if info.name in self.in_let:  # a LET cannot add definitions to the scope around it
            self.through_let.update(s for s in info.definitions if s not in scope.definitions)
            scope = scope.with_definitions(info.definitions, info.scope.operators)
        key = f"MODULE {info.name}"
        return scope if key in scope.names else scope.bind(key, ModuleEntry(info))

    def _extend(self, name: str, span: ast.Span, scope: Scope) -> Scope:
        info = self._known(name, span, scope)
        self.extended.update(info.exports)
        scope = self._with_module(info, scope).with_definitions(info.definitions, info.scope.operators)
        exports = {k: e for k, e in info.exports.items() if not self._redefines_optional(k, e, info)}
        added = imported_names(exports, scope, span)
        self.constants |= dict.fromkeys(info.constants)
        self.variables |= dict.fromkeys(info.variables)
        self.assumes |= dict.fromkeys(info.assumes)  # two extended modules may extend the same one
        self._add_instantiated(info.instantiated_assumes)
        self.all_extends |= dict.fromkeys((*info.all_extends, name))
        scope = scope.bind_all(added)
        seen = set(scope.declared)
        scope = scope.with_declared(s for s in (*info.constants, *info.variables) if s not in seen)
        self.elab.within(scope)
        return scope

    def _redefines_optional(self, key: str, entry: Entry, info: ModuleInfo) -> bool:
        """Whether this module has its own meaning for a name that only newer versions of the library export.

        In December 2024, SequencesExt of the CommunityModules did not export the modules that it uses.
        Likewise, only TLAPS 1.4.5 has three theorems about SubSeq.
        """
        if isinstance(entry, FactEntry) and entry.library and key in _OLD_THEOREMS:
            return any(isinstance(unit, ast.Theorem) and unit.name == key for unit in self.node.units)
        if self.scope.library or "SequencesExt" not in (info.name, *info.all_extends):
            return False
        origin = entry.definition.symbol.scope if isinstance(entry, Defined) else ""
        optional = origin in ("FiniteSetsExt", "Folds", "Functions", "Bags") and origin != info.name
        return optional and any(key in _names_of(unit) for unit in self.node.units)

    def _unit(self, unit: ast.Unit, scope: Scope) -> tuple[Scope, Unit | None]:
        self.elab.within(scope)
        # The definitions of a PlusCal translation may share their span.
        self.scopes[unit.span, getattr(unit, "name", "")] = unit, scope
        try:
            return self._dispatch(unit, scope)
        except (DiagnosticError, RecursionError) as error:
            if isinstance(error, RecursionError):
                error = scope.refuse("nesting", "this is nested too deeply to be read", unit.span)
            self.problems.extend(error.diagnostics)
            # Its names are bound as broken, so that their uses cause no further errors.
            lost = (name for name in _names_of(unit) if scope.lookup(name) is None)
            return scope.bind_all({name: Broken(name) for name in lost}), None

    def _dispatch(self, unit: ast.Unit, scope: Scope) -> tuple[Scope, Unit | None]:
        place = scope.place(unit.span)
        if isinstance(unit, (ast.OpDef, ast.FnDef)):
            if unit.local:
                self.local.add(unit.name)
            if self.built_in is not None and unit.name in self.built_in.exports:
                scope = scope.with_definitions(self.built_in.definitions, self.built_in.scope.operators)
                return scope.bind(unit.name, self.built_in.exports[unit.name]), None
            scope, entry = define_operator(self.elab, unit, scope)
            return scope, DefinedUnit(entry.definition, place) if isinstance(entry, Defined) else None
        if isinstance(unit, (ast.ConstantDecl, ast.VariableDecl)):
            return self._declare(unit, scope)
        if isinstance(unit, ast.Theorem):
            # A theorem whose name is taken is refused, and needs an id of its own for that.
            known = unit.name is not None and scope.lookup(unit.name) is None
            ident = unit.name if unit.name is not None and known else self._line_id(unit.span)
            try:
                return self._theorem(unit, scope, ident)
            except DiagnosticError as error:
                self.refused.extend(error.diagnostics)
                problems = error.diagnostics
                return self._refused(unit, scope, ident, problems[0].message if problems else _DEPENDS)
        if isinstance(unit, ast.RefusedTheorem):
            ident = unit.name or self._line_id(unit.span)
            return self._refused(unit, scope, ident, "its statement could not be read")
        if isinstance(unit, ast.Assumption):
            return self._assumption(unit, scope)
        if isinstance(unit, ast.InstanceDef):
            return self._instance(unit, scope)
        if isinstance(unit, ast.UseHide):
            return scope, UseHideUnit(self._line_id(unit.span), unit, scope, place)
        if isinstance(unit, ast.Module):
            return self._nested(unit, scope)
        return scope, None

    def _declare(self, unit: ast.ConstantDecl | ast.VariableDecl, scope: Scope) -> tuple[Scope, Unit]:
        constant = isinstance(unit, ast.ConstantDecl)
        kind, level = (Kind.CONSTANT, Level.CONSTANT) if constant else (Kind.VARIABLE, Level.STATE)
        for op in unit.ops if isinstance(unit, ast.ConstantDecl) else unit.names:
            span = op.span if op.span.line else unit.span
            self.elab.check_new(op.name, scope, span)
            symbol = declared_symbol(op.name, kind, op.arity, level, scope.origin)
            scope = scope.declare(op.name, symbol, scope.place(span))
            (self.constants if constant else self.variables)[symbol] = None
        return scope, DeclaredUnit(scope.place(unit.span))

    def _formula_symbol(
        self, name: str | None, stated: Term | Sequent, scope: Scope
    ) -> tuple[Scope, Symbol | None]:
        """Define a symbol as the formula, so that the name can be used in expressions."""
        if name is None or not isinstance(stated, Term):
            return scope, None
        level = self.elab.levels.level(stated)
        symbol = Symbol(name, Kind.DEFINED, 0, level, scope.origin)
        definition = Definition(symbol, (), stated)
        return scope.with_definitions({symbol: definition}, {symbol: OperatorInfo(level)}), symbol

    def _line_id(self, span: ast.Span, *, assumed: bool = False) -> str:
        """The id of an unnamed unit: its line, with a number if there are several on that line.

        Assumptions are numbered separately, so that theorems keep their ids.
        """
        key = span.line, assumed
        count = self.at_line[key] = self.at_line.get(key, 0) + 1
        return f"line {span.line}" if count == 1 else f"line {span.line}#{count}"

    def _theorem(self, unit: ast.Theorem, scope: Scope, ident: str) -> tuple[Scope, Unit]:
        if unit.name is not None:
            self.elab.check_new(unit.name, scope, unit.span)
        stated = TheoremStatement(unit.statement, scope, ident)
        after, symbol = scope, None
        # A proof cites few of the library's hundreds of theorems, and an ASSUME/PROVE defines no symbol.
        # So those are elaborated when they are needed, which saves a tenth of the run after an edit.
        if not (scope.library and isinstance(unit.statement, ast.AssumeProve)):
            after, symbol = self._formula_symbol(unit.name, stated().statement, scope)
        entry = _make_fact(unit, ident, stated, symbol, scope)
        made = TheoremUnit(
            id=ident,
            name=unit.name,
            keyword=unit.keyword,
            entry=entry,
            node=unit,
            before=scope,
            defined=after,
            place=entry.place,
        )
        return after if unit.name is None else after.bind(unit.name, entry), made

    def _refused(
        self, unit: ast.Theorem | ast.RefusedTheorem, scope: Scope, ident: str, why: str
    ) -> tuple[Scope, Unit]:
        """A theorem whose statement is unreadable.  Proofs that cite its name are unreadable, too."""
        if unit.name is not None and scope.lookup(unit.name) is None:
            scope = scope.bind(unit.name, Broken(unit.name))
        return scope, RefusedUnit(ident, unit.keyword, f"not checked: {why}", scope.place(unit.span))

    def _assumption(self, unit: ast.Assumption, scope: Scope) -> tuple[Scope, Unit]:
        if unit.name is not None:
            self.elab.check_new(unit.name, scope, unit.span)
        term = self.elab.body(unit.body, scope)
        self.elab.require(term, Level.CONSTANT, unit.body.span, scope, "an assumption")
        after, symbol = self._formula_symbol(unit.name, term, scope)
        stated = partial(FactStatement, term, Text(unit.body, scope))
        ident = unit.name or self._line_id(unit.span, assumed=True)
        entry = _make_fact(unit, ident, stated, symbol, scope)
        self.assumes[entry] = None
        if unit.name is not None:
            after = after.bind(unit.name, entry)
        return after, AssumedUnit(unit.name, unit.keyword, term, entry, entry.place)

    def _instance(self, unit: ast.InstanceDef, scope: Scope) -> tuple[Scope, Unit]:
        scope = self._with_module(self._known(unit.module, unit.span, scope), scope)
        new, added, assumes = instantiate(self.elab, unit, scope)
        self._add_instantiated(assumes)
        if unit.local:
            self.local.update(name for name in added if name not in scope.names)
            self.before_local = {n: scope.names[n] for n in added if n in scope.names} | self.before_local
        return new, InstanceUnit(unit.module, scope.place(unit.span))

    def _add_instantiated(self, assumes: Iterable[FactEntry]) -> None:
        """Keep one of equal copies, or their number doubles with each module that has two instances."""
        self.instantiated_assumes.update(((a.place, a.statement, a.arities), a) for a in assumes)

    def _nested(self, unit: ast.Module, scope: Scope) -> tuple[Scope, Unit]:
        key = f"MODULE {unit.name}"
        if scope.lookup(key) is not None:
            raise scope.refuse("redefinition", f"there is already a module {unit.name} here", unit.span)
        if unit.name in self.around:
            # The ids of its theorems would equal those of the other module.
            raise scope.refuse(
                "redefinition", f"another module in this file is called {unit.name}", unit.span
            )
        self.around.add(unit.name)
        origin = f"{scope.origin}!{key}"  # differs from that of a theorem with the module's name
        inner = replace(scope, module=unit.name, origin=origin)
        info = _Module(unit, inner, self.find, self.around, outer=scope).run()
        self.refused.extend(info.refused)
        self.through_let |= info.through_let
        return self._with_module(info, scope), NestedUnit(info, scope.place(unit.span))
