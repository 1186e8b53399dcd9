"""Elaborated modules: the result of loading a module."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from pathlib import Path

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.identity import Identity, identity_of
from tlaverify.kernel.sequent import Definition, Definitions, New, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, Symbol, Term
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.scope import Defined, Entry, FactEntry, InstanceEntry, Scope
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import Source


class DeclaredUnit(Struct, frozen=True, eq=False):
    """CONSTANTS or VARIABLES."""

    place: Place


class DefinedUnit(Struct, frozen=True, eq=False):
    """``Op(x) == e`` or ``f[x \\in S] == e``."""

    definition: Definition
    place: Place


class InstanceUnit(Struct, frozen=True, eq=False):
    """``I == INSTANCE M`` or a plain INSTANCE."""

    module: str
    place: Place


class AssumedUnit(Struct, frozen=True, eq=False):
    """ASSUME or AXIOM; ``name`` is None if it has none in the text."""

    name: str | None
    keyword: str
    statement: Term
    entry: FactEntry
    place: Place


class TheoremUnit(Struct, frozen=True, eq=False, dict=True):
    """A theorem.  ``id`` is its name, or ``line 12`` if it has none (``line 12#2`` for a second one there).

    before   the scope before the theorem, in which ``node.statement`` is elaborated.  It contains the facts
             and definitions that the proof may use.
    defined  ``before`` with the definition of the theorem's name as a formula, if it has one.
    """

    id: str
    name: str | None
    keyword: str
    entry: FactEntry
    node: ast.Theorem
    before: Scope
    defined: Scope
    place: Place

    @property
    def statement(self) -> Term | Sequent:
        """The statement as it is cited: an ASSUME/PROVE is closed."""
        return self.entry.statement

    @property
    def opened(self) -> Term | Sequent:
        """The statement with the symbols of ``inner``."""
        stated = self.entry.stated()
        return stated.statement if stated.opened is None else stated.opened

    @cached_property
    def inner(self) -> Scope:
        """``before`` with the NEW symbols of the statement's ASSUME: the scope of the proof."""
        text = self.entry.text
        inner = self.defined if text is None or text.inner is None else text.inner
        # In its own proof, the theorem's name may be used as a formula, but not as a fact.
        return inner if self.name is None else inner.bind(self.name, replace(self.entry, theorem=False))


class RefusedUnit(Struct, frozen=True, eq=False):
    """A theorem whose statement could not be read.  Nothing may depend on it, and its name has no meaning.

    ``id`` is as for a ``TheoremUnit``; ``why`` is the reason in words.
    """

    id: str
    keyword: str
    why: str
    place: Place


class UseHideUnit(Struct, frozen=True, eq=False):
    """USE or HIDE at module level.  ``elaborate`` resolves its facts and definitions in ``before``.

    ``id`` is ``line 12``, as for an unnamed theorem.
    """

    id: str
    node: ast.UseHide
    before: Scope
    place: Place


class NestedUnit(Struct, frozen=True, eq=False):
    """A nested module."""

    module: ModuleInfo
    place: Place


Unit = (
    DeclaredUnit
    | DefinedUnit
    | InstanceUnit
    | AssumedUnit
    | TheoremUnit
    | RefusedUnit
    | UseHideUnit
    | NestedUnit
)


class ModuleInfo(Struct, frozen=True, eq=False, weakref=True):
    """One elaborated module.

    units      its own units in the order of the text.
    extends    the modules that it extends directly, in order; ``all_extends`` also has those that they
               extend, each once, in the order in which their units precede this module's.
    scope      the scope at its end.
    exports    the names that another module gets by EXTENDS (all except LOCAL ones).
    constants, variables   its parameters, including those of the modules that it extends.
    assumes    all ASSUMEs that apply to it (its own and those of the modules that it extends), in order.
    instantiated_assumes  those of the modules that these instantiate, after the substitution.  They do not
               apply to it, and only tell a search what the author intends.
    library    it belongs to the package library.
    outer      for a nested module, the name of the enclosing module.
    enclosing  for a nested module, the constants and variables that are declared around it.
    refused    the errors in its theorems, either in their statements or in the text of their proofs.
    appended   for the main module of a program, the modules that follow it in its file, each after those that
               it uses.  The first ``before`` of them were read for it; the others may use it.
    through_let  the definitions of the modules that are instantiated in a LET, here or in an imported module.
    scopes     each unit of its text with the scope before it.
    imported   the modules that it extends or instantiates, also indirectly, each after those that it uses.
    header     the name in its first line, if its file gives it another one.
    """

    name: str
    path: str
    source: Source
    node: ast.Module
    units: tuple[Unit, ...]
    extends: tuple[str, ...]
    all_extends: tuple[str, ...]
    scope: Scope
    exports: Mapping[str, Entry]
    constants: tuple[Symbol, ...]
    variables: tuple[Symbol, ...]
    assumes: tuple[FactEntry, ...]
    instantiated_assumes: tuple[FactEntry, ...] = ()
    library: bool = False
    outer: str | None = None
    enclosing: tuple[Symbol, ...] = ()
    refused: tuple[Diagnostic, ...] = ()
    appended: tuple[ModuleInfo, ...] = ()
    before: int = 0
    through_let: frozenset[Symbol] = frozenset()
    scopes: tuple[tuple[ast.Unit, Scope], ...] = ()
    header: str | None = None
    imported: tuple[ModuleInfo, ...] = ()

    @property
    def place(self) -> Place:
        return self.source.place(self.node.span)

    @property
    def identity(self) -> Identity:
        """What distinguishes the module from others of its name."""
        return identity_of(self.name, self.place)

    @property
    def with_nested(self) -> tuple[ModuleInfo, ...]:
        """The module and its nested modules, at any depth."""
        return (self, *(m for u in self.units if isinstance(u, NestedUnit) for m in u.module.with_nested))

    @property
    def in_file(self) -> tuple[ModuleInfo, ...]:
        """The module with its nested and appended modules."""
        return tuple(m for top in (self, *self.appended) for m in top.with_nested)

    @property
    def citation_order(self) -> tuple[ModuleInfo, ...]:
        """The module and its appended modules, each after those whose theorems it can cite."""
        return (*self.appended[: self.before], self, *self.appended[self.before :])

    @property
    def definitions(self) -> Definitions:
        """All definitions known at the module's end, including those that other definitions use."""
        return self.scope.definitions

    @property
    def constant_level(self) -> bool:
        """Whether it is a constant module: no variables, and no definition or theorem above constant level.

        Only for such a module may INSTANCE replace CONSTANTs by values that are not constant.
        """
        return not self.variables and all(_constant(e, self.scope) for e in self.exports.values())

    @property
    def theorems(self) -> tuple[TheoremUnit, ...]:
        """The module's own theorems in the order of the text."""
        return tuple(u for u in self.units if isinstance(u, TheoremUnit))


def with_assumptions(
    module: ModuleInfo, around: Sequence[FactEntry] = ()
) -> Iterator[tuple[TheoremUnit | UseHideUnit, tuple[FactEntry, ...]]]:
    """Each theorem and USE of a module and its nested modules, with the ASSUMEs and AXIOMs before it.

    around  the assumptions of the enclosing modules.
    """
    own = [unit.entry for unit in module.units if isinstance(unit, AssumedUnit)]
    assumptions = (*around, *(fact for fact in module.assumes if fact not in own))
    for unit in module.units:
        if isinstance(unit, AssumedUnit):
            assumptions += (unit.entry,)
        elif isinstance(unit, TheoremUnit | UseHideUnit):
            yield unit, assumptions
        elif isinstance(unit, NestedUnit):
            yield from with_assumptions(unit.module, assumptions)


def _constant(entry: Entry, scope: Scope) -> bool:
    if isinstance(entry, Defined):
        return entry.definition.symbol.level is Level.CONSTANT
    if isinstance(entry, InstanceEntry):
        return all(_constant(e, scope) for e in entry.members.values())
    return not isinstance(entry, FactEntry) or is_constant_statement(entry.statement, scope)


def is_constant_statement(statement: Term | Sequent | New, scope: Scope) -> bool:
    if isinstance(statement, Term):
        return level_of(statement, scope.definitions) is Level.CONSTANT
    if isinstance(statement, New):
        has_constant_domain = statement.domain is None or is_constant_statement(statement.domain, scope)
        return statement.symbol.level is Level.CONSTANT and has_constant_domain
    return all(is_constant_statement(part, scope) for part in (*statement.context, statement.goal))


class Program(Struct, frozen=True, eq=False):
    """A module with all modules that it extends or instantiates.

    ``modules`` has all modules by name (for nested ones, see ``NestedUnit``); ``main`` is the requested one.
    ``states`` has the state (``Files.state``) of each path that was checked for a module's file, even if
    there was none.  As long as these states do not change, loading gives the same result.
    ``unread`` has a diagnostic for each unused appended module that has theorems but cannot be read.
    """

    modules: Mapping[str, ModuleInfo]
    main: ModuleInfo
    states: Mapping[Path, str] = field(default_factory=dict)
    unread: tuple[Diagnostic, ...] = ()

    @property
    def refused(self) -> tuple[Diagnostic, ...]:
        """The errors in theorems of all modules.  Everything else could be read."""
        return tuple(dict.fromkeys(d for info in self.modules.values() for d in info.refused))
