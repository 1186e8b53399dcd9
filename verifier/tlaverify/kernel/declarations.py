r"""Open and close the declarations of ``ASSUME NEW c ... PROVE``, as ``binders`` does for bound variables.

There are two disjoint classes of declared symbols in proofs:

- A *local* symbol stands for one declaration in one proof: NEW, PICK or TAKE.  Its identity is the step and
  the number of symbols that are in scope before it.  No sequent binds it.
- A symbol of a *closed* sequent means nothing outside that sequent.  It depends on the text alone, so two
  readings of one statement are equal.

A statement is open while it is proved, and closed wherever it is a fact.  So a fact never captures a symbol
of the proof that uses it, and a local symbol that has left its scope can be recognised (``free_locals``).

Source: J. McKinna and R. Pollack, "Some lambda calculus and type theory formalized", 1999; ADR 049.
"""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.substitution import ScopeError, map_in_place
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term

# NEW is a reserved word, so the scope of a module or a step contains neither of these marks.
_LOCAL: Final = "!NEW "
_CLOSED: Final = "NEW "


def local_symbol(like: Symbol, origin: str, depth: int) -> Symbol:
    """A local symbol with the name, kind, arity and level of ``like``.

    origin  the id of the theorem or step that declares it.
    depth   the number of declared symbols in scope before it.
    """
    return _with_scope(like, f"{origin}{_LOCAL}{depth}")


def local_constant(name: str, origin: str, depth: int) -> Symbol:
    """The constant of a PICK, TAKE or WITNESS; see ``local_symbol``."""
    return local_symbol(Symbol(name, Kind.CONSTANT, 0, Level.CONSTANT), origin, depth)


def is_local(symbol: Symbol) -> bool:
    """Whether a proof declares the symbol."""
    return _LOCAL in symbol.scope


def is_closed(symbol: Symbol) -> bool:
    """Whether the symbol belongs to a closed sequent."""
    return symbol.scope.startswith(_CLOSED)


def declared_in(sequent: Sequent) -> tuple[Symbol, ...]:
    """The symbols that the sequent itself declares, in order."""
    return tuple(element.symbol for element in sequent.context if isinstance(element, New))


def close_sequent(sequent: Sequent) -> Sequent:
    """Bind the local symbols that the sequent declares.  The sequents among its assumptions must be closed.

    Raises ScopeError if a declared symbol is not local, or if two have one name.
    """
    symbols = declared_in(sequent)
    if not all(map(is_local, symbols)) or len({s.name for s in symbols}) < len(symbols):
        raise ScopeError("a sequent can only bind local symbols with different names")
    # Inner sequents are lower, so they bind other symbols and capture none of these.
    scope = f"{_CLOSED}{_height(sequent)}"
    return _rename(sequent, {s: _with_scope(s, scope) for s in symbols})


def open_sequent(sequent: Sequent, origin: str, depth: int) -> Sequent:
    """A closed sequent with local symbols for those that it declares; see ``local_symbol``."""
    symbols = declared_in(sequent)
    return _rename(sequent, {s: local_symbol(s, origin, n) for n, s in enumerate(symbols, depth)})


@lru_cache(4096)
def free_locals(statement: Term | Sequent) -> frozenset[Symbol]:
    """The symbols of proofs and closed sequents that occur in the statement outside their declaration.

    Raises ScopeError if the statement contains a sequent that is not closed.
    """
    if isinstance(statement, Term):
        return frozenset(s for s in symbols_in(statement) if is_local(s) or is_closed(s))
    free = free_locals(statement.goal)
    for element in reversed(statement.context):
        if not isinstance(element, New):
            free |= free_locals(element)
        elif not is_closed(element.symbol):
            raise ScopeError(f"the declaration of {element.symbol.name} is still open")
        else:
            free -= {element.symbol}
            if element.domain is not None:
                free |= free_locals(element.domain)
    return free


def map_terms(statement: Term | Sequent, change: Callable[[Term], Term]) -> Term | Sequent:
    """Apply ``change`` to a formula, or to the domains, assumptions and goal of an ASSUME/PROVE."""
    if isinstance(statement, Term):
        return change(statement)
    context: list[New | Term | Sequent] = []
    for element in statement.context:
        if isinstance(element, New):
            context.append(New(element.symbol, element.domain and change(element.domain)))
        else:
            context.append(map_terms(element, change))
    return Sequent(tuple(context), change(statement.goal), statement.boxed)


def _with_scope(symbol: Symbol, scope: str) -> Symbol:
    return Symbol(symbol.name, symbol.kind, symbol.arity, symbol.level, scope)


def _height(sequent: Sequent) -> int:
    return 1 + max((_height(e) for e in sequent.context if isinstance(e, Sequent)), default=0)


def _rename(sequent: Sequent, new: Mapping[Symbol, Symbol]) -> Sequent:
    def in_term(term: Term) -> Term:
        out = map_in_place(term, in_term)
        return Apply(new[out.op], out.args) if isinstance(out, Apply) and out.op in new else out

    if not new:
        return sequent
    renamed = map_terms(sequent, in_term)
    assert isinstance(renamed, Sequent)
    context = (New(new[e.symbol], e.domain) if isinstance(e, New) else e for e in renamed.context)
    return Sequent(tuple(context), renamed.goal, renamed.boxed)
