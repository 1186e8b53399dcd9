"""Compute the digests by which the audit compares two readings of a theorem (``audit.citations``)."""

from collections.abc import Iterator, Mapping
from functools import cached_property, partial
from typing import Final

from tlaverify.kernel.deep import deeply
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Symbol
from tlaverify.language.semantics.clashes import COPY
from tlaverify.language.semantics.copies import find_originals
from tlaverify.language.semantics.load import KnownModules, library_modules, load_module
from tlaverify.language.semantics.meaning import exact_digest
from tlaverify.language.semantics.program import ModuleInfo, Program, TheoremUnit, with_assumptions
from tlaverify.language.semantics.scope import FactEntry, Scope, Statement
from tlaverify.solvers.schedule.record import Meanings, position_of


def meanings_of(program: Program) -> Meanings:
    """The digests of the theorems and assumptions of all the user's modules in the program."""
    statements = _Statements(program)
    digests: dict[FactEntry, str] = {}
    scopes: dict[str, frozenset[str]] = {}
    with_constants = {module.name for module in program.modules.values() if module.constants}
    for module in (module for module in program.modules.values() if not module.library):
        for unit, before in with_assumptions(module):
            # An axiom of the library is true in every module, unless it is about constants.
            facts = [fact for fact in before if not fact.library or fact.module in with_constants]
            for fact in facts:
                if fact not in digests:
                    digests[fact] = statements.compute_digest(fact.statement, unit.before)
            scopes[position_of(unit.place)] = frozenset(digests[fact] for fact in facts)
            if isinstance(unit, TheoremUnit) and not _has_namesakes(unit.before):
                statements.theorems[position_of(unit.place)] = unit
    return Meanings(
        statements,
        assumptions={position_of(fact.place): digest for fact, digest in digests.items() if not fact.library},
        scopes=scopes,
        of_library=frozenset(digest for fact, digest in digests.items() if fact.library),
    )


def _has_namesakes(scope: Scope) -> bool:
    """Whether two constants or variables have one name.  A digest cannot tell them apart."""
    return len({symbol.name for symbol in scope.declared}) < len(set(scope.declared))


class _Statements(Mapping[str, str]):
    """The digests of theorems.  Most are never cited from another module, so each is computed on demand."""

    def __init__(self, program: Program) -> None:
        self._program: Final = program
        self._digests: Final[dict[str, str]] = {}
        self.theorems: Final[dict[str, TheoremUnit]] = {}

    def __getitem__(self, position: str) -> str:
        if position not in self._digests:
            theorem = self.theorems[position]
            self._digests[position] = self.compute_digest(theorem.statement, theorem.inner)
        return self._digests[position]

    def __iter__(self) -> Iterator[str]:
        return iter(self.theorems)

    def __len__(self) -> int:
        return len(self.theorems)

    def compute_digest(self, statement: Statement, scope: Scope) -> str:
        lookup = partial(self._find_definition, scope)
        # ``LEMMA Name`` states what Name stands for.
        while isinstance(statement, Apply) and not statement.args:
            definition = scope.definitions.get(statement.op)
            if definition is None or definition.recursive:
                break
            statement = definition.body
        return deeply(partial(exact_digest, statement, lookup))

    def _find_definition(self, scope: Scope, symbol: Symbol) -> Definition:
        """Raises AssertionError if there is none: the digest would then cover only the symbol's name."""
        own = scope.definitions.get(symbol)
        if own is None or symbol.scope.endswith(COPY):
            own = self._originals.get(symbol, own)
        if own is None:
            raise AssertionError(f"{symbol.name} has no definition")
        return own

    @cached_property
    def _originals(self) -> dict[Symbol, Definition]:
        """The library's definitions, also for the project's copies that only word them differently."""
        known = KnownModules()
        copies: list[tuple[ModuleInfo, ModuleInfo]] = []
        definitions: dict[Symbol, Definition] = {}
        for module in self._program.modules.values():
            if not module.library and module.name in library_modules():
                original = load_module(module.name, known=known).main
                copies.append((original, module))
                definitions.update(original.definitions)
        return definitions | find_originals(copies)
