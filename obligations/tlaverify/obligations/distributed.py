"""Expand definitions and action notation, and distribute primes and temporal operators.

The obligations of a module share many terms.  Results are cached by the term and its relevant visible
definitions, so that each is computed once.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Mapping
from typing import Final

from tlaverify.kernel.rewrite import children, map_children
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Symbol, Term, is_builtin_of
from tlaverify.kernel.work import at_most
from tlaverify.obligations.actions import expand_actions
from tlaverify.obligations.enabled import expand_composition, expand_enabled
from tlaverify.obligations.expand import MAX_STEPS, WRITE_OUT, Expander
from tlaverify.obligations.opaque import Opaque
from tlaverify.obligations.prime import distribute_prime
from tlaverify.obligations.replace import symbols_of
from tlaverify.obligations.temporal.distribute import distribute_modalities

_MAX_SCOPES: Final = 8
_MAX_CACHED_TERMS: Final = 20_000


class Distributor:
    """Simplifies terms under ``definitions``; the ``visible`` ones are expanded.

    enabled      whether ENABLED is expanded, too.
    composition  whether ``\\cdot`` is expanded, too.
    """

    def __init__(
        self,
        definitions: Mapping[Symbol, Definition],
        visible: frozenset[Symbol],
        *,
        enabled: bool,
        composition: bool = False,
    ) -> None:
        self._definitions = definitions
        self._visible = visible
        self._enabled, self._composition = enabled, composition
        self._expander = Expander(definitions, visible)
        self._scope = _scope(definitions)

    def distribute(self, term: Term) -> Term:
        """The term after all rewriting that does not depend on the rest of the obligation.

        Raises DiagnosticError for a prime within a prime, and OutOfWork if the term gets too large.
        """
        if _is_compound(term) and not (self._enabled or self._composition):
            return map_children(term, self.distribute)
        # the result depends on the definitions that the term uses, directly or not, and on which are visible
        key = term, self._scope.reached(term) & self._visible, self._enabled, self._composition
        known = self._scope.done.get(key)
        if known is not None:
            return known
        with at_most(MAX_STEPS, WRITE_OUT):
            out = self._expander.expand(term)
            if self._composition:
                out = expand_composition(out, self._definitions)
            if self._enabled:
                out = expand_enabled(out, self._definitions)
            out = distribute_modalities(distribute_prime(expand_actions(out), self._definitions))
        if len(self._scope.done) >= _MAX_CACHED_TERMS:
            self._scope.done.clear()
        self._scope.done[key] = out
        return out

    def first_order(self, term: Term) -> bool:
        """Whether nothing in the term, which is a result of ``distribute``, has to be made opaque."""
        known = self._scope.first_order.get(term)
        if known is None:
            if len(self._scope.first_order) >= _MAX_CACHED_TERMS:
                self._scope.first_order.clear()
            with at_most(MAX_STEPS, WRITE_OUT):
                known = self._scope.first_order[term] = self._hides_nothing(term)
        return known

    def _hides_nothing(self, term: Term) -> bool:
        if _is_compound(term):
            return all(map(self.first_order, children(term)))
        return Opaque(self._definitions).hide(term) is term

    def expands(self, symbol: Symbol) -> bool:
        """Whether the symbol's definition is visible."""
        return symbol in self._visible

    def reaches(self, term: Term, symbol: Symbol) -> bool:
        """Whether the term uses the symbol, directly or through definitions."""
        return symbol in self._scope.reached(term)


def _is_compound(term: Term) -> bool:
    r"""Whether to cache the operands.  Many steps ``A /\ B /\ Next => B'`` have most of them in common."""
    return is_builtin_of(term, ("/\\", "=>")) and not term.free


class _Scope:
    """The results for one mapping of definitions; it keeps the mapping alive, because its id is the key."""

    def __init__(self, definitions: Mapping[Symbol, Definition]) -> None:
        self.definitions: Final = definitions
        self.done: Final[dict[tuple[Term, frozenset[Symbol], bool, bool], Term]] = {}
        self.first_order: Final[dict[Term, bool]] = {}
        self._symbols: dict[Term, frozenset[Symbol]] = {}
        self._reached: dict[Symbol, frozenset[Symbol]] = {}
        self._reached_by: dict[Term, frozenset[Symbol]] = {}

    def reached(self, term: Term) -> frozenset[Symbol]:
        """The symbols that the term uses, directly or through definitions."""
        known = self._reached_by.get(term)
        if known is None:
            if len(self._reached_by) >= _MAX_CACHED_TERMS:
                self._reached_by.clear()
                self._symbols.clear()
            own = symbols_of(term, self._symbols)
            known = self._reached_by[term] = own.union(*map(self._from, own))
        return known

    def _from(self, symbol: Symbol) -> frozenset[Symbol]:
        known = self._reached.get(symbol)
        if known is not None:
            return known
        out: set[Symbol] = set()
        todo = [symbol]
        while todo:
            definition = self.definitions.get(todo.pop())
            if definition is not None:
                new = symbols_of(definition.body, self._symbols) - out
                out |= new
                todo.extend(new)
        self._reached[symbol] = frozenset(out)
        return self._reached[symbol]


_scopes: OrderedDict[int, _Scope] = OrderedDict()


def _scope(definitions: Mapping[Symbol, Definition]) -> _Scope:
    key = id(definitions)
    found = _scopes.get(key)
    if found is None:
        found = _scopes[key] = _Scope(definitions)
        if len(_scopes) > _MAX_SCOPES:
            _scopes.popitem(last=False)
    else:
        _scopes.move_to_end(key)
    return found
