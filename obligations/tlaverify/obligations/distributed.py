"""Expand definitions and action notation, and distribute primes and temporal operators.

The obligations of a module share many terms.  A result depends only on the term, on the definitions that it
uses, and on which of these are visible.  It is cached under this key, so that each is computed once.
"""

from typing import Final, NamedTuple

from tlaverify.kernel.levels import Levels
from tlaverify.kernel.rewrite import children, map_children
from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.term import Level, Symbol, Term, is_builtin_of
from tlaverify.kernel.work import at_most
from tlaverify.obligations.actions import expand_actions
from tlaverify.obligations.enabled import expand_composition, expand_enabled
from tlaverify.obligations.expand import MAX_STEPS, WRITE_OUT, Expander
from tlaverify.obligations.opaque import Opaque
from tlaverify.obligations.prime import distribute_prime
from tlaverify.obligations.replace import symbols_of
from tlaverify.obligations.temporal.distribute import distribute_modalities

_MAX_CACHED_TERMS: Final = 20_000

_Definitions = frozenset[Definition]

_distributed: Final[dict[tuple[Term, _Definitions, frozenset[Symbol], bool, bool], Term]] = {}
_first_order: Final[dict[tuple[Term, _Definitions], bool]] = {}
_symbols: Final[dict[Term, frozenset[Symbol]]] = {}


class Distributor:
    """Simplifies terms under ``definitions``; the ``visible`` ones are expanded.

    enabled      whether ENABLED is expanded, too.
    composition  whether ``\\cdot`` is expanded, too.
    """

    def __init__(
        self,
        definitions: Definitions,
        visible: frozenset[Symbol],
        *,
        enabled: bool,
        composition: bool = False,
    ) -> None:
        self._definitions = definitions
        self._visible = visible
        self._enabled, self._composition = enabled, composition
        self._expander = Expander(definitions, visible)
        self._scope = _latest[0]
        if self._scope.definitions is not definitions:
            self._scope = _latest[0] = _Scope(definitions)

    def distribute(self, term: Term) -> Term:
        """The term after all rewriting that does not depend on the rest of the obligation.

        Raises DiagnosticError for a prime within a prime, and OutOfWork if the term gets too large.
        """
        if _is_compound(term) and not (self._enabled or self._composition):
            return map_children(term, self.distribute)
        uses = self._scope.uses(term)
        key = term, uses.definitions, uses.symbols & self._visible, self._enabled, self._composition
        known = _distributed.get(key)
        if known is not None:
            return known
        with at_most(MAX_STEPS, WRITE_OUT):
            out = self._expander.expand(term)
            if self._composition:
                out = expand_composition(out, self._definitions)
            if self._enabled:
                out = expand_enabled(out, self._definitions)
            level = Levels().of(out)
            if level is not Level.CONSTANT:
                out = distribute_prime(expand_actions(out), self._definitions)
            if level is Level.TEMPORAL:
                out = distribute_modalities(out)
        if len(_distributed) >= _MAX_CACHED_TERMS:
            _distributed.clear()
        _distributed[key] = out
        return out

    def first_order(self, term: Term) -> bool:
        """Whether nothing in the term, which is a result of ``distribute``, has to be made opaque."""
        key = term, self._scope.uses(term).definitions
        known = _first_order.get(key)
        if known is None:
            if len(_first_order) >= _MAX_CACHED_TERMS:
                _first_order.clear()
            with at_most(MAX_STEPS, WRITE_OUT):
                known = _first_order[key] = self._hides_nothing(term)
        return known

    def _hides_nothing(self, term: Term) -> bool:
        if _is_compound(term):
            return all(map(self.first_order, children(term)))
        return Opaque(self._definitions).hide(term) == term

    def expands(self, symbol: Symbol) -> bool:
        """Whether the symbol's definition is visible."""
        return symbol in self._visible

    def reaches(self, term: Term, symbol: Symbol) -> bool:
        """Whether the term uses the symbol, directly or through definitions."""
        return symbol in self._scope.uses(term).symbols


def _is_compound(term: Term) -> bool:
    r"""Whether to cache the operands.  Many steps ``A /\ B /\ Next => B'`` have most of them in common."""
    return is_builtin_of(term, ("/\\", "=>")) and not term.free


class _Uses(NamedTuple):
    """The symbols that a term uses, directly or through definitions, and the definitions of these."""

    symbols: frozenset[Symbol]
    definitions: _Definitions


class _Scope:
    """Finds what terms use under one mapping of definitions."""

    def __init__(self, definitions: Definitions) -> None:
        self.definitions: Final = definitions
        self._of_symbols: dict[Symbol, _Uses] = {}
        self._of_terms: dict[Term, _Uses] = {}

    def uses(self, term: Term) -> _Uses:
        known = self._of_terms.get(term)
        if known is None:
            if len(self._of_terms) >= _MAX_CACHED_TERMS:
                self._of_terms.clear()
            if len(_symbols) >= 5 * _MAX_CACHED_TERMS:  # it has an entry for each subterm
                _symbols.clear()
            parts = [self._follow(symbol) for symbol in symbols_of(term, _symbols)]
            symbols = frozenset[Symbol]().union(*(part.symbols for part in parts))
            definitions = _Definitions().union(*(part.definitions for part in parts))
            known = self._of_terms[term] = _Uses(symbols, definitions)
        return known

    def _follow(self, symbol: Symbol) -> _Uses:
        known = self._of_symbols.get(symbol)
        if known is not None:
            return known
        symbols, definitions, todo = {symbol}, [], [symbol]
        while todo:
            definition = self.definitions.get(todo.pop())
            if definition is not None:
                definitions.append(definition)
                new = symbols_of(definition.body, _symbols) - symbols
                symbols |= new
                todo.extend(new)
        self._of_symbols[symbol] = _Uses(frozenset(symbols), frozenset(definitions))
        return self._of_symbols[symbol]


_latest: Final = [_Scope({})]
"""The scope of the last obligation: successive obligations mostly have the same."""
