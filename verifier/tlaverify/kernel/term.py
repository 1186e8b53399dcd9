"""Terms: the common language of the front end and the encodings.

A term is an immutable tree of these node classes: ``Apply`` (an operator applied to arguments; a reference if
there are none), ``Bind`` (every construct that binds variables), ``Lambda`` (an operator as an argument),
``Let``, and the literals ``Num``, ``Str`` and ``Decimal``.  Purely notational syntax is gone.  The operators
of ``builtin`` express parentheses, labels, junction lists, ``#``, ``\\notin``, tuple patterns, ``.f``, ``@``
and multiple EXCEPT updates.

Equality and hash are structural, ignore spans, and are cached, so that terms can be used as keys.

Only the kernel calls the constructors of ``Bind``, ``Lambda``, ``Let`` and BOUND symbols.  All other code
uses ``kernel.binders`` (ADR 030).
"""

from collections.abc import Callable, Container, Iterable, Sequence
from enum import Enum, IntEnum
from functools import lru_cache
from itertools import chain, count
from typing import Final, TypeGuard

from msgspec import Struct


class Level(IntEnum):
    """The levels of TLA+ ("Specifying Systems", section 17.2)."""

    CONSTANT = 0
    STATE = 1
    ACTION = 2
    TEMPORAL = 3


class Kind(Enum):
    """The kind of a symbol.  Only BOUND symbols are ever bound or replaced by substitution."""

    BUILTIN = "builtin"
    CONSTANT = "constant"  # CONSTANT, NEW CONSTANT, PICK, TAKE: rigid
    VARIABLE = "variable"  # VARIABLE, NEW VARIABLE: flexible, of level STATE
    OPAQUE = "opaque"  # NEW STATE / ACTION / TEMPORAL: only its level is known
    DEFINED = "defined"
    BOUND = "bound"  # bound by a Bind or a Lambda, or a formal parameter


class Symbol:
    """A name together with the kind of its meaning.

    ``name`` is the name in the text (``I!Op`` for an operator of an instance).  ``scope`` distinguishes
    symbols with the same name: it is the module that declares the symbol, or the theorem and step for a
    symbol of a proof.  It is empty for builtins and for the variables of binders, and it is the identity of a
    fresh variable.  ``level`` is the symbol's own level; for a DEFINED symbol, that of its body if its
    parameters are constants.

    ``rigid`` says of a BOUND symbol that it has the same value in all states.  The variables of ``\\A``,
    ``\\E``, CHOOSE and the set and function constructors are rigid.  Parameters, the operators of a LET and
    the variables of ``\\AA`` and ``\\EE`` are not.
    """

    __slots__ = ("_hash", "arity", "kind", "level", "name", "rigid", "scope")

    def __init__(
        self,
        name: str,
        kind: Kind,
        arity: int = 0,
        level: Level = Level.CONSTANT,
        scope: str = "",
        rigid: bool = True,
    ) -> None:
        self.name: Final = name
        self.kind: Final = kind
        self.arity: Final = arity
        self.level: Final = level
        self.scope: Final = scope
        self.rigid: Final = rigid
        self._hash: Final = hash((name, arity, scope, rigid))  # no kind: hashing an enum is slow

    @property
    def is_fresh(self) -> bool:
        """Whether ``binders.fresh`` made this variable.  No binder binds a fresh variable."""
        return self.kind is Kind.BOUND and bool(self.scope)

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        if self is other:
            return True
        return (
            isinstance(other, Symbol)
            and self._hash == other._hash
            and self.name == other.name
            and self.kind is other.kind
            and self.arity == other.arity
            and self.scope == other.scope
            and self.rigid == other.rigid
            # An edit may change the level of a name.  A cache must not confuse the two symbols.
            and (self.level == other.level or self.kind is Kind.BOUND)
        )

    def __repr__(self) -> str:
        return f"<{self.kind.value} {self.name}/{self.arity}>"

    def __reduce__(self) -> tuple[object, ...]:
        return (_symbol, (self.name, self.kind.value, self.arity, int(self.level), self.scope, self.rigid))


@lru_cache(1024)
def _symbol(name: str, kind: str, arity: int, level: int, scope: str, rigid: bool) -> Symbol:
    """Restore a pickled symbol: the same object for all messages that contain it."""
    return Symbol(name, kind=Kind(kind), arity=arity, level=Level(level), scope=scope, rigid=rigid)


_NONE: Final[frozenset[Symbol]] = frozenset()


class Term:
    """The base class of terms; ``free`` has its free BOUND symbols."""

    __slots__ = ("_hash", "free")

    _hash: int
    free: frozenset[Symbol]

    def _parts(self) -> tuple[object, ...]:
        """The constructor's arguments."""
        raise NotImplementedError

    def _seal(self, free: frozenset[Symbol]) -> None:
        self._hash = hash((type(self).__name__, self._parts()))
        self.free = free

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        if self is other:
            return True
        return type(self) is type(other) and self._hash == other._hash and self._parts() == other._parts()

    def __reduce__(self) -> tuple[object, ...]:
        return (type(self), self._parts())


def _free(terms: Iterable[Term]) -> frozenset[Symbol]:
    out = _NONE
    for term in terms:
        if term.free:
            out = out | term.free if out else term.free
    return out


class Num(Term):
    """A natural number."""

    __slots__ = ("value",)

    def __init__(self, value: int) -> None:
        self.value: Final = value
        self._seal(_NONE)

    def _parts(self) -> tuple[object, ...]:
        return (self.value,)

    def __repr__(self) -> str:
        return str(self.value)


class Str(Term):
    """A string."""

    __slots__ = ("value",)

    def __init__(self, value: str) -> None:
        self.value: Final = value
        self._seal(_NONE)

    def _parts(self) -> tuple[object, ...]:
        return (self.value,)

    def __repr__(self) -> str:
        return f'"{self.value}"'


class Decimal(Term):
    """A decimal numeral, kept as text."""

    __slots__ = ("text",)

    def __init__(self, text: str) -> None:
        self.text: Final = text
        self._seal(_NONE)

    def _parts(self) -> tuple[object, ...]:
        return (self.text,)

    def __repr__(self) -> str:
        return self.text


class Lambda(Term):
    """An operator as an argument; ``params`` are BOUND symbols of any arity."""

    __slots__ = ("body", "opened", "params")

    opened: tuple[tuple[Symbol, ...], Term]
    """Set by ``map_children``: fresh variables for the parameters, and the body with these variables."""

    def __init__(self, params: tuple[Symbol, ...], body: Term) -> None:
        self.params: Final = params
        self.body: Final = body
        self._seal(body.free - frozenset(params))

    def _parts(self) -> tuple[object, ...]:
        return (self.params, self.body)

    def __repr__(self) -> str:
        return f"LAMBDA {', '.join(p.name for p in self.params)}: {self.body!r}"


class Apply(Term):
    """``op(args)``.  A constant, a variable or a bound variable is an Apply without arguments."""

    __slots__ = ("args", "op")

    def __init__(self, op: Symbol, args: tuple[Term, ...] = ()) -> None:
        self.op: Final = op
        self.args: Final = args
        free = frozenset((op,)) if op.kind is Kind.BOUND else _NONE
        hashes = [op._hash]
        for arg in args:
            hashes.append(arg._hash)
            if arg.free and arg.free is not free:
                free = free | arg.free if free else arg.free
        self.free = free
        self._hash = hash(tuple(hashes))

    __hash__ = Term.__hash__

    def __eq__(self, other: object) -> bool:  # most terms are applications, so this is worth its own code
        return self is other or (
            type(other) is Apply
            and self._hash == other._hash
            and (self.op is other.op or self.op == other.op)
            and self.args == other.args
        )

    def _parts(self) -> tuple[object, ...]:
        return (self.op, self.args)

    def __repr__(self) -> str:
        return f"{self.op.name}({', '.join(map(repr, self.args))})" if self.args else self.op.name


class Binder(Enum):
    FORALL = "\\A"
    EXISTS = "\\E"
    CHOOSE = "CHOOSE"  # one bound
    FILTER = "filter"  # {x \in S : body}, one bound with a domain
    MAP = "map"  # {body : x \in S, ...}
    FUNCTION = "fn"  # [x \in S, ... |-> body]; several bounds: a function on tuples
    TEMPORAL_FORALL = "\\AA"
    TEMPORAL_EXISTS = "\\EE"

    @property
    def temporal(self) -> bool:
        """Whether the binder is ``\\AA`` or ``\\EE``, whose variables are flexible."""
        return self is Binder.TEMPORAL_FORALL or self is Binder.TEMPORAL_EXISTS


class Bound(Struct, frozen=True):
    """A bound variable with its domain (None if it has none).

    No variable of the Bind is in scope in the domains.
    """

    symbol: Symbol
    domain: Term | None

    def __repr__(self) -> str:
        return self.symbol.name if self.domain is None else f"{self.symbol.name} \\in {self.domain!r}"


class Bind(Term):
    """A quantifier, CHOOSE, set or function constructor."""

    __slots__ = ("binder", "body", "bounds", "opened")

    opened: tuple[tuple[Symbol, ...], Term]
    """Set by ``map_children``: fresh variables for the bound ones, and the body with these variables."""

    def __init__(self, binder: Binder, bounds: tuple[Bound, ...], body: Term) -> None:
        self.binder: Final = binder
        self.bounds: Final = bounds
        self.body: Final = body
        free = body.free - {b.symbol for b in bounds}
        self._seal(free | _free(b.domain for b in bounds if b.domain is not None))

    @property
    def domains(self) -> list[Term]:
        """The domains of those variables that have one."""
        return [b.domain for b in self.bounds if b.domain is not None]

    def _parts(self) -> tuple[object, ...]:
        return (self.binder, self.bounds, self.body)

    def __repr__(self) -> str:
        return f"({self.binder.value} {', '.join(map(repr, self.bounds))} : {self.body!r})"


class LetDef(Struct, frozen=True):
    """One operator of a LET.  ``params`` are BOUND symbols.  Recursive operators are never expanded."""

    symbol: Symbol
    params: tuple[Symbol, ...]
    body: Term
    recursive: bool = False

    def __repr__(self) -> str:
        return f"{self.symbol.name}({', '.join(p.name for p in self.params)}) == {self.body!r}"


class Let(Term):
    """``LET defs IN body``.

    The defined symbols are BOUND symbols with the definitions' arities.  Their scope is the later definitions
    and the body, and also their own definition if it is ``recursive``.
    """

    __slots__ = ("body", "defs")

    def __init__(self, defs: tuple[LetDef, ...], body: Term) -> None:
        self.defs: Final = defs
        self.body: Final = body
        free = body.free
        for d in reversed(defs):
            inner = d.body.free - frozenset(d.params)
            free = (free | inner) - {d.symbol} if d.recursive else (free - {d.symbol}) | inner
        self._seal(free)

    def _parts(self) -> tuple[object, ...]:
        return (self.defs, self.body)

    def __repr__(self) -> str:
        return f"LET {'; '.join(map(repr, self.defs))} IN {self.body!r}"


_BUILTINS: Final[dict[tuple[str, int], Symbol]] = {}


def builtin(name: str, *args: Term) -> Apply:
    """The application of a built-in operator; ``kernel/operators.py`` has their names and meanings."""
    key = (name, len(args))
    symbol = _BUILTINS.get(key)
    if symbol is None:
        symbol = _BUILTINS.setdefault(key, Symbol(name, Kind.BUILTIN, len(args)))
    return Apply(symbol, args)


def is_builtin(term: object, name: str) -> TypeGuard[Apply]:
    """Whether ``term`` applies the built-in operator ``name``, with any number of arguments."""
    return isinstance(term, Apply) and term.op.name == name and term.op.kind is Kind.BUILTIN


def is_builtin_of(term: object, names: Container[str]) -> TypeGuard[Apply]:
    """Whether ``term`` applies a built-in operator that is in ``names``."""
    return isinstance(term, Apply) and term.op.name in names and term.op.kind is Kind.BUILTIN


def conjunction(terms: Sequence[Term]) -> Term:
    """``a /\\ b /\\ ...``; for one term, the term itself; for none, TRUE."""
    if not terms:
        return builtin("TRUE")
    return terms[0] if len(terms) == 1 else builtin("/\\", *terms)


def disjunction(terms: Sequence[Term]) -> Term:
    """``a \\/ b \\/ ...``; for one term, the term itself; for none, FALSE."""
    if not terms:
        return builtin("FALSE")
    return terms[0] if len(terms) == 1 else builtin("\\/", *terms)


def negation(term: Term) -> Term:
    """``~a``; for ``~a``, it is ``a``."""
    return term.args[0] if is_builtin(term, "~") else builtin("~", term)


def ref(symbol: Symbol) -> Apply:
    return Apply(symbol, ())


def declared_symbol(name: str, kind: Kind, arity: int, level: Level, scope: str = "") -> Symbol:
    """A symbol whose kind is computed.  Raises ValueError for BOUND: ``kernel.binders`` makes those."""
    if kind is Kind.BOUND:
        raise ValueError(f"{name} cannot be declared as a bound variable")
    return Symbol(name, kind, arity, level, scope)


def free_name(name: str, taken: Callable[[str], bool], sign: str = "", first: int = 1) -> str:
    """``name`` if it is not taken, else the first of ``name1``, ``name2``, ... that is not.

    sign   is put before the number.
    first  the first number.
    """
    numbered = (f"{name}{sign}{n}" for n in count(first))
    return next(n for n in chain((name,), numbered) if not taken(n))
