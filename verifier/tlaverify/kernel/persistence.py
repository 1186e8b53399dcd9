"""Find stable formulas: once true they stay true, or once false they stay false."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from tlaverify.kernel.binders import inline_first
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Let, Level, Symbol, Term, is_builtin


class Persistence(NamedTuple):
    """Whether F => []F is known to be valid (``true``), and whether ~F => []~F is (``false``).

    If both are, the formula has the same truth value at all instants of a behaviour.
    """

    true: bool
    false: bool


_NEITHER = Persistence(False, False)
_BOTH = Persistence(True, True)
_NO_DEFINITIONS: Final[Mapping[Symbol, Definition]] = {}


def persists(term: Term, definitions: Mapping[Symbol, Definition]) -> bool:
    """Whether ``F => []F`` is known to be valid.

    This is so if F is of constant level, ``[]G``, ``[]<>G``, ``<>[]G`` or a fairness condition, or built from
    such formulas by conjunction, disjunction, and quantifiers over constant domains.

    Definitions are expanded even if they are not cited, because this is a question about the meaning of F,
    and not about what a step may use.
    """
    return stays(term, Levels(), definitions).true


def stays(
    term: Term, levels: Levels, definitions: Mapping[Symbol, Definition] = _NO_DEFINITIONS
) -> Persistence:
    """Whether a term stays true, and whether it stays false; only ``definitions`` are expanded."""
    return _Observer(levels, definitions).stays(term)


class _Observer:
    def __init__(self, levels: Levels, definitions: Mapping[Symbol, Definition]) -> None:
        self._levels = levels
        self._definitions = definitions

    def stays(self, term: Term) -> Persistence:
        """See the function ``stays``."""
        if self._levels.of(term) is Level.CONSTANT:
            return _BOTH
        if isinstance(term, Let):
            return _NEITHER if term.defs[0].recursive else self.stays(inline_first(term))
        if isinstance(term, Bind):
            return self._quantifier(term)
        if not isinstance(term, Apply):
            return _NEITHER
        if term.op.kind is Kind.DEFINED:
            return self._defined(term)
        return self._builtin(term) if term.op.kind is Kind.BUILTIN else _NEITHER

    def _quantifier(self, term: Bind) -> Persistence:
        constant = all(b.domain is None or self._levels.of(b.domain) is Level.CONSTANT for b in term.bounds)
        rigid = constant and term.binder in (Binder.FORALL, Binder.EXISTS)
        return self.stays(term.body) if rigid else _NEITHER

    def _defined(self, term: Apply) -> Persistence:
        """Expand a temporal definition.  A definition of state or action level is not expanded, because
        its value can change."""
        definition = self._definitions.get(term.op)
        if definition is None or definition.recursive or term.op.level is not Level.TEMPORAL:
            return _NEITHER
        return self.stays(expand_call(definition, term.args))

    def _builtin(self, term: Apply) -> Persistence:
        match term.op.name:
            case "WF_" | "SF_":  # made of []<>P and <>[]P, whose truth does not depend on a finite prefix
                return _BOTH
            case "~>":
                return Persistence(True, False)
            case "[]":  # ~[]F is <>~F, which stays true if ~F does
                return Persistence(True, self.stays(term.args[0]).false or is_builtin(term.args[0], "<>"))
            case "<>":
                return Persistence(self.stays(term.args[0]).true or is_builtin(term.args[0], "[]"), True)
            case "/\\" | "\\/" | "<=>" | "=>" | "~":
                return _connective(term.op.name, [self.stays(a) for a in term.args])
        return _NEITHER


def _connective(name: str, parts: list[Persistence]) -> Persistence:
    if name == "~":
        return Persistence(parts[0].false, parts[0].true)
    if name == "<=>":
        return _BOTH if all(p == _BOTH for p in parts) else _NEITHER
    if name == "=>":
        parts = [Persistence(parts[0].false, parts[0].true), parts[1]]
    return Persistence(all(p.true for p in parts), all(p.false for p in parts))
