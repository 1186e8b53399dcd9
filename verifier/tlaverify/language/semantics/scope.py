"""Scopes: the meanings of names at a place in a module or proof.

A Scope is persistent: ``scope.bind(...)`` returns an extended one and does not change the old one.  So each
proof step can keep the scope before it.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final, NamedTuple

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.sequent import Definition, Definitions, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Lambda, Level, Symbol, Term
from tlaverify.language.semantics.table import Table
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import Source

if TYPE_CHECKING:
    from tlaverify.language.semantics.program import ModuleInfo

Statement = Term | Sequent


class OperatorInfo(Struct, frozen=True):
    """The level information of an operator ("Specifying Systems" 17.2).

    level    the level of its value if all arguments are constants.
    weights  for each parameter, whether the argument's level affects that of the value.
    limits   for each parameter, the maximal level of the argument.
    leibniz  for each parameter, whether equal arguments give equal values.
    strict   whether the definition is wrong for arguments above the limits, so that none may evade them.
    """

    level: Level
    weights: tuple[bool, ...] = ()
    limits: tuple[Level, ...] = ()
    leibniz: tuple[bool, ...] = ()
    strict: bool = False

    @staticmethod
    def least(arity: int) -> OperatorInfo:
        """The start of the fixed-point iteration for a recursive operator."""
        return OperatorInfo(Level.CONSTANT, (False,) * arity, (Level.TEMPORAL,) * arity, (True,) * arity)

    def joined(self, other: OperatorInfo) -> OperatorInfo:
        """The join of both: the higher level, the lower limits, and Leibniz only where both are."""
        return OperatorInfo(
            max(self.level, other.level),
            tuple(x or y for x, y in zip(self.weights, other.weights, strict=True)),
            tuple(min(x, y) for x, y in zip(self.limits, other.limits, strict=True)),
            tuple(x and y for x, y in zip(self.leibniz, other.leibniz, strict=True)),
            self.strict or other.strict,
        )


class Text(Struct, frozen=True, eq=False):
    """The syntax tree behind a name, for subexpression references (``Op(a)!1!2``, ``<1>2!Q``).

    The body is elaborated in ``scope``, extended by ``params`` (BOUND symbols).  For a name
    from an instance, ``transform`` applies the substitution of the INSTANCE (otherwise it is the identity).
    ``prefix`` are the parameters of the instance, which are free in the result.  ``inner`` is the scope
    inside an ASSUME/PROVE, with the symbols that its NEWs declare.  ``operands`` are the expressions that
    ``!1``, ``!2`` ... reference if the name is that of a step that is not a formula: SUFFICES, CASE, HAVE,
    WITNESS, TAKE.
    """

    body: ast.Expr
    scope: Scope
    params: tuple[Symbol, ...] = ()
    transform: Callable[[Term], Term] | None = None
    prefix: tuple[Symbol, ...] = ()
    inner: Scope | None = None
    operands: tuple[ast.Expr, ...] = ()

    @property
    def body_scope(self) -> Scope:
        return self.scope.bind_all({p.name: Declared(p) for p in self.params})


class Declared(Struct, frozen=True, eq=False):
    """A CONSTANT, VARIABLE, NEW symbol, bound variable or formal parameter."""

    symbol: Symbol
    place: Place | None = None

    @property
    def arities(self) -> tuple[int, ...]:
        return (0,) * self.symbol.arity


class Backend(Struct, frozen=True, eq=False):
    """A TLAPS pragma such as ``SMT``.  Citing it as a fact selects provers; it states nothing."""

    name: str
    provers: tuple[str, ...]


class Defined(Struct, frozen=True, eq=False):
    """An operator with its definition; ``backend`` is set if the definition has a ``by`` pragma."""

    definition: Definition
    info: OperatorInfo
    text: Text | None = None
    backend: Backend | None = None

    @property
    def arities(self) -> tuple[int, ...]:
        return tuple(p.arity for p in self.definition.params)


class Interpreted(Struct, frozen=True, eq=False):
    """An operator of a standard module that is in ``kernel.operators``; ``name`` is its name there."""

    name: str
    arity: int
    module: str
    place: Place | None = None

    @property
    def arities(self) -> tuple[int, ...]:
        return (0,) * self.arity


class LetDefined(Struct, frozen=True, eq=False):
    """An operator of an enclosing LET, as a BOUND symbol; ``arities`` are those of its parameters."""

    symbol: Symbol
    info: OperatorInfo
    arities: tuple[int, ...]
    text: Text | None = None
    place: Place | None = None


class Forward(Struct, frozen=True, eq=False):
    """An operator between its RECURSIVE declaration and its definition."""

    symbol: Symbol
    info: OperatorInfo
    arities: tuple[int, ...]
    place: Place | None = None


class Meaning(Struct, frozen=True, eq=False):
    """A name for a term or operator (Lambda): a member of an INSTANCE in a LET, or ``@`` in a proof."""

    term: Term
    text: Text | None = None

    @property
    def arities(self) -> tuple[int, ...]:
        return tuple(p.arity for p in self.term.params) if isinstance(self.term, Lambda) else ()


class FactStatement(NamedTuple):
    """What a theorem or an assumption states.

    statement  the formula that a citation provides: an ASSUME/PROVE is closed.  For a theorem of an instance,
               this is ``the module's ASSUMEs => the theorem``.
    text       the text in which references to its subexpressions are resolved.
    opened     for an ASSUME/PROVE in its own module, the statement with the NEW symbols of ``text.inner``.
    """

    statement: Statement
    text: Text | None
    opened: Sequent | None = None


class FactEntry(Struct, frozen=True, eq=False):
    """A named ASSUME, AXIOM or theorem.

    name        as it is cited: ``Thm``, ``I!Thm``.
    keyword     ASSUME, ASSUMPTION, AXIOM, THEOREM, LEMMA, PROPOSITION, COROLLARY.
    module      the module that contains its text.
    path        that module's file.
    stated      returns the statement, which may be elaborated only then.  It may raise DiagnosticError.
    params      the parameters of the instance(s) that it comes from (BOUND symbols, free in the statement);
                ``limits`` are the maximal levels of their values.
    symbol      represents the formula if the name is used as an operator (None for ASSUME/PROVE).
    assumed     it is an ASSUME/AXIOM of this module or of an extended one, so that it may be used.  False for
                a theorem, and for an ASSUME of an instantiated module, which is not a fact.
    theorem     it is a theorem.
    library     its module belongs to the package library.
    in_proof    it comes from an INSTANCE in a proof, whose name is unknown outside.
    """

    name: str
    keyword: str
    module: str
    path: str
    stated: Callable[[], FactStatement]
    symbol: Symbol | None
    place: Place
    params: tuple[Symbol, ...] = ()
    limits: tuple[Level, ...] = ()
    assumed: bool = False
    theorem: bool = True
    library: bool = False
    in_proof: bool = False

    @property
    def statement(self) -> Statement:
        return self.stated().statement

    @property
    def text(self) -> Text | None:
        return self.stated().text

    @property
    def arities(self) -> tuple[int, ...]:
        return tuple(p.arity for p in self.params)


class StepEntry(Struct, frozen=True, eq=False):
    """A proof step in scope: ``<1>2``.

    ``statement`` is the formula that its name represents in an expression; None if the step asserts nothing
    (PICK, HAVE, USE ...).  ``text`` is used for references to its subexpressions.  ``data`` belongs to the
    generator of obligations.
    """

    name: str
    statement: Statement | None
    text: Text | None = None
    data: object = None
    place: Place | None = None

    @property
    def arities(self) -> tuple[int, ...]:
        return ()


class InstanceEntry(Struct, frozen=True, eq=False):
    """``I(p) == INSTANCE M WITH ...``: ``members`` has the entries of M after the substitution.

    The parameters of the instance are the first parameters of each member.
    """

    name: str
    module: str
    params: tuple[Symbol, ...]
    members: Mapping[str, Entry]


class ModuleEntry(Struct, frozen=True, eq=False):
    """A nested module, as named in INSTANCE (and in ``MODULE M`` facts)."""

    module: ModuleInfo


ANY_NAME: Final = "INSTANCE"
"""The key of a ``Broken`` entry for a refused INSTANCE without a name.  Any unknown name may be one of its
names."""


class Broken(Struct, frozen=True, eq=False):
    """A name whose definition was refused.  Its uses are not reported again."""

    name: str


class Unsupported(Struct, frozen=True, eq=False):
    """A member of an instance whose substitution would be unsound.  Its uses are refused."""

    name: str
    reason: str


class Ambiguous(Struct, frozen=True, eq=False):
    """A name with two different meanings.  Its uses are refused.

    ``reason`` follows the name in a message, and ``places`` are those of the meanings.
    """

    name: str
    reason: str
    places: tuple[Place, ...]


# Every entry that can be applied has ``arities``, those of its parameters.
Entry = (
    Declared
    | Defined
    | Interpreted
    | LetDefined
    | Forward
    | Meaning
    | FactEntry
    | StepEntry
    | InstanceEntry
    | ModuleEntry
    | Broken
    | Unsupported
    | Ambiguous
)


def place_of(entry: Entry | None) -> Place | None:
    """Where the entry is declared or defined, if that is known."""
    if isinstance(entry, ModuleEntry):
        return entry.module.place
    return entry.definition.place if isinstance(entry, Defined) else getattr(entry, "place", None)


class Scope(Struct, frozen=True, eq=False):
    """Everything that is declared, defined, assumed and proved before a place in the text.

    module       the module whose text is being read; ``source`` is its text (for places).
    origin       the ``scope`` of new symbols: the module's name, or the theorem and step.
    names        name -> entry; steps are called ``<1>2``, nested modules ``MODULE M``.
    definitions  all known definitions, including those that other definitions use.
    operators    the level information of every defined symbol.
    declared     the constants, variables and NEW symbols, in the order of the text.
    library      whether the module belongs to the package library (only there do ``builtin`` pragmas count).
    """

    module: str
    source: Source
    origin: str
    names: Table[str, Entry] = field(default_factory=Table)
    definitions: Table[Symbol, Definition] = field(default_factory=Table)
    operators: Table[Symbol, OperatorInfo] = field(default_factory=Table)
    declared: tuple[Symbol, ...] = ()
    library: bool = False

    def lookup(self, name: str) -> Entry | None:
        """The meaning of ``name`` here; None if it has none (built-in operators have no entries)."""
        return self.names.get(name)

    def place(self, span: ast.Span) -> Place:
        return self.source.place(span)

    def refuse(self, code: str, message: str, span: ast.Span, *hints: str) -> DiagnosticError:
        """An error at a span of the text; the caller raises it."""
        return error_at(code, message, self.place(span), hints=hints)

    def at(self, origin: str) -> Scope:
        """The same scope with another ``origin`` (a theorem, or a step of its proof) for new symbols."""
        return replace(self, origin=origin)

    def bind(self, name: str, entry: Entry) -> Scope:
        """The scope with ``name`` bound to ``entry``.  Redefinitions are not checked (see ``elaborate``)."""
        return self.bind_all({name: entry})

    def bind_all(self, entries: Mapping[str, Entry]) -> Scope:
        names = self.names.with_(entries)
        defined = [e for e in entries.values() if isinstance(e, Defined)]
        if not defined:
            ahead = {e.symbol: e.info for e in entries.values() if isinstance(e, Forward)}
            return replace(self, names=names, operators=self.operators.with_(ahead))
        return replace(self, names=names).with_definitions(
            {e.definition.symbol: e.definition for e in defined},
            {e.definition.symbol: e.info for e in defined},
        )

    def with_definitions(self, definitions: Definitions, operators: Mapping[Symbol, OperatorInfo]) -> Scope:
        """The scope with definitions that need not have a name here (those that other definitions use).

        Raises ValueError if a symbol already has another definition: two operators must never share a symbol.
        """
        new: dict[Symbol, Definition] = {}
        for symbol, definition in definitions.items():
            old = self.definitions.get(symbol)
            if old is None and not any(twin in self.definitions for twin in _at_other_levels(symbol)):
                new[symbol] = definition
            elif old is None or (old.params, old.body) != (definition.params, definition.body):
                raise ValueError(f"two definitions of {symbol.name} from {symbol.scope}")
        return replace(
            self,
            definitions=self.definitions.with_(new),
            operators=self.operators.with_({s: operators[s] for s in new}),
        )

    def declare(self, name: str, symbol: Symbol, place: Place | None = None) -> Scope:
        """The scope with a CONSTANT, VARIABLE or NEW symbol."""
        names = self.names.with_({name: Declared(symbol, place)})
        return replace(self, names=names, declared=(*self.declared, symbol))

    def with_declared(self, symbols: Iterable[Symbol]) -> Scope:
        """The scope with the constants and variables of an extended module."""
        return replace(self, declared=(*self.declared, *symbols))


@lru_cache(4096)  # each module that extends another asks for all its symbols
def _at_other_levels(symbol: Symbol) -> Sequence[Symbol]:
    """The symbols that differ from this one only in their level."""
    others = (level for level in Level if level is not symbol.level)
    return [Symbol(symbol.name, Kind.DEFINED, symbol.arity, level, symbol.scope) for level in others]
