"""Find stable formulas: once true they stay true, or once false they stay false."""

from collections.abc import Callable
from typing import Final, NamedTuple

from tlaverify.kernel.binders import inline_first
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Let, Level, Term, is_builtin


class Persistence(NamedTuple):
    """Whether F => []F is known to be valid (``true``), and whether ~F => []~F is (``false``).

    If both are, the formula has the same truth value at all instants of a behaviour.
    """

    true: bool
    false: bool


_NEITHER = Persistence(False, False)
_BOTH = Persistence(True, True)
_NO_DEFINITIONS: Final[Definitions] = {}


def persists(term: Term, definitions: Definitions) -> bool:
    """Whether ``F => []F`` is known to be valid.

    This is so if F is of constant level, ``[]G``, ``[]<>G``, ``<>[]G`` or a fairness condition, or built from
    such formulas by conjunction, disjunction, and quantifiers over constant domains.

    Definitions are expanded even if they are not cited, because this is a question about the meaning of F,
    and not about what a step may use.
    """
    return stays(term, Levels(), definitions).true


def stays(term: Term, levels: Levels, definitions: Definitions = _NO_DEFINITIONS) -> Persistence:
    """Whether a term stays true, and whether it stays false; only ``definitions`` are expanded."""
    if levels.of(term) is Level.CONSTANT:
        return _BOTH
    if isinstance(term, Let):
        return _NEITHER if term.defs[0].recursive else stays(inline_first(term), levels, definitions)
    if isinstance(term, Bind):
        rigid = term.binder in (Binder.FORALL, Binder.EXISTS) and levels.has_constant_domains(term)
        return stays(term.body, levels, definitions) if rigid else _NEITHER
    if not isinstance(term, Apply):
        return _NEITHER
    if term.op.kind is Kind.DEFINED:
        # Expand a temporal definition.  A definition of state or action level is not expanded, because its
        # value can change.
        definition = definitions.get(term.op)
        if definition is None or definition.recursive or term.op.level is not Level.TEMPORAL:
            return _NEITHER
        return stays(expand_call(definition, term.args), levels, definitions)
    if term.op.kind is not Kind.BUILTIN:
        return _NEITHER
    return _builtin(term, lambda operand: stays(operand, levels, definitions))


def _builtin(term: Apply, of: Callable[[Term], Persistence]) -> Persistence:
    match term.op.name:
        case "WF_" | "SF_":  # made of []<>P and <>[]P, whose truth does not depend on a finite prefix
            return _BOTH
        case "~>":
            return Persistence(True, False)
        case "[]":  # ~[]F is <>~F, which stays true if ~F does
            return Persistence(True, of(term.args[0]).false or is_builtin(term.args[0], "<>"))
        case "<>":
            return Persistence(of(term.args[0]).true or is_builtin(term.args[0], "[]"), True)
        case "/\\" | "\\/" | "<=>" | "=>" | "~":
            return _connective(term.op.name, [of(a) for a in term.args])
    return _NEITHER


def _connective(name: str, parts: list[Persistence]) -> Persistence:
    if name == "~":
        return Persistence(parts[0].false, parts[0].true)
    if name == "<=>":
        return _BOTH if all(p == _BOTH for p in parts) else _NEITHER
    if name == "=>":
        parts = [Persistence(parts[0].false, parts[0].true), parts[1]]
    return Persistence(all(p.true for p in parts), all(p.false for p in parts))
