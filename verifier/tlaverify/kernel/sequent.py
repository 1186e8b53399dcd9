"""Definitions, sequents and obligations."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from os import PathLike
from typing import Protocol

from tlaverify.kernel.term import Lambda, Level, Symbol, Term


@dataclass(frozen=True, slots=True)
class Place:
    """A range of text: file, line and column, from 1.  Columns count characters; the end is exclusive."""

    path: str
    line: int
    column: int
    end_line: int
    end_column: int

    def __reduce__(self) -> tuple[object, ...]:  # each obligation has dozens, and the default is slow
        return Place, (self.path, self.line, self.column, self.end_line, self.end_column)


def start_of(file: str | PathLike[str]) -> Place:
    """The place for what is about a whole file."""
    return Place(str(file), 1, 1, 1, 1)


@lru_cache(4096)
def _lambda(params: tuple[Symbol, ...], body: Term, identity: int) -> Lambda:
    """One object for each definition, so that traversals open it only once.

    ``identity`` is ``id(body)``, because equal bodies may differ in the levels of their bound variables.
    """
    return Lambda(params, body)


@dataclass(frozen=True, slots=True)
class Definition:
    """``symbol(params) == body``.

    ``leibniz[i]`` tells whether equal values of parameter i give equal results.  It is false if the body
    primes the parameter, or uses it under ENABLED or a temporal operator.  Such an operator must not become
    an uninterpreted function.
    """

    symbol: Symbol
    params: tuple[Symbol, ...]
    body: Term
    leibniz: tuple[bool, ...] = ()
    recursive: bool = False
    place: Place | None = field(default=None, compare=False)

    @property
    def operator(self) -> Lambda:
        """``LAMBDA params : body``."""
        return _lambda(self.params, self.body, id(self.body))


type Definitions = Mapping[Symbol, Definition]


@dataclass(frozen=True, slots=True)
class New:
    """A declaration in a sequent's context: ``NEW x \\in S``.  The symbol tells what kind it declares."""

    symbol: Symbol
    domain: Term | None = None


@dataclass(frozen=True, slots=True)
class Sequent:
    """``ASSUME context PROVE goal``.  Each element may use the symbols that are declared before it.

    ``kernel.declarations`` opens and closes these declarations.
    """

    context: tuple[New | Term | Sequent, ...]
    goal: Term
    boxed: bool = False


@dataclass(frozen=True, slots=True, eq=False)
class OpenAssumption:
    """One act of assuming a statement in a proof.  Only ``kernel.hypotheses`` makes assumptions.

    level     the statement's level.
    persists  whether the statement stays true in all later states of the behaviour.
    """

    statement: Term | Sequent
    level: Level
    persists: bool


@dataclass(frozen=True, slots=True, init=False)
class Hypothesis:
    """A fact with the assumptions that it depends on.  Only the rules in ``kernel.hypotheses`` make one.

    statement     a closed Sequent if the cited theorem or step is an ASSUME/PROVE.
    name          the name that cites it (``<1>2``, ``TypeOK`` ...); empty if it has none.
    assumed       whether the fact was assumed, and not proved.
    necessitable  whether it holds in all later states of the behaviour, so that ``[]`` of it is a fact, too.
    under         the highest level of the assumptions.  If that is STATE or lower, the fact holds whatever
                  the next state is.
    """

    statement: Term | Sequent
    name: str
    assumed: bool
    necessitable: bool
    under: Level
    assumptions: frozenset[OpenAssumption] = field(compare=False, repr=False)
    place: Place | None = field(compare=False)

    def __init__(self, *_: object, **__: object) -> None:
        raise TypeError("a Hypothesis is made by kernel.hypotheses only")

    @property
    def is_lemma(self) -> bool:
        """Whether it is a theorem of a module in the form ASSUME/PROVE."""
        return isinstance(self.statement, Sequent) and not self.assumed and self.name[:1] not in ("", "<")

    @property
    def is_assumption(self) -> bool:
        """Whether it is a constant formula that a module or a theorem assumes, not the fact of a step."""
        constant = self.under is Level.CONSTANT and isinstance(self.statement, Term)
        return self.assumed and constant and not self.name.startswith("<")


Path = tuple[tuple[str, int], ...]
"""A name; each part has its number of arguments: ``I(x)!Op(y, z)`` is (("I", 1), ("Op", 2))."""


class Naming(Protocol):
    """The names of symbols at a place in the text."""

    def path(self, symbol: Symbol) -> Path | None:
        """The name of the symbol at that place; None if it has none."""

    def means(self, name: str) -> bool:
        """Whether the name is in use at that place, so that no bound variable may have it."""

    def definition(self, symbol: Symbol) -> Definition | None:
        """The symbol's definition, even if the symbol has no name at that place."""


@dataclass(frozen=True, slots=True)
class Cited:
    """A theorem or assumption that a proof uses.

    name   as the text cites it: ``Thm``, ``I!Thm``; ``M!Thm`` for a fact of module M without a name there.
    kind   "theorem", "assume", "axiom", or "trusted-library" for every fact of the package library.  A USE
           between theorems counts as a theorem that states its raw facts.
    fact   ``Module!Thm``, with the names of its own module: the id of a theorem.
    place  the place of its statement.
    """

    name: str
    kind: str
    fact: str
    place: Place


@dataclass(frozen=True, slots=True)
class ModuleFacts:
    """Facts of modules that a proof does not cite.  Only advice needs more than the ASSUMEs among them.

    every  returns all of them.  That may take long, because the library's lemmas are read on demand.
    """

    assumptions: tuple[Hypothesis, ...]
    every: Callable[[], tuple[Hypothesis, ...]]

    def __iter__(self) -> Iterator[Hypothesis]:
        return iter(self.every())

    def __reduce__(self) -> tuple[object, ...]:
        return tuple, (self.every(),)  # another process cannot read the lemmas


@dataclass(frozen=True, slots=True)
class Obligation:
    """One proof obligation: ``declared; hypotheses |- goal`` under ``definitions``.

    id           unique: ``Module!Theorem!<1>2!<2>3/goal``.
    step         the id of the step or theorem it belongs to.
    kind         "goal", "fact" (a raw fact in BY), "domain" (WITNESS, TAKE), "pick", "suffices", ...
    place        the text to underline.
    declared     all constants, variables and NEW symbols in scope.
    hypotheses   the usable facts, in the order of the text; a proof may use no others.
    hidden       facts of the proof that are in scope but not usable; they serve for hints only.  ``around``
                 has those of the module (``Hypothesis.is_assumption`` identifies the ASSUMEs among them).
    definitions  all definitions in scope by symbol, including those that other definitions use.
    visible      the symbols of the definitions that may be expanded.
    backends     the TLAPS pragmas cited: "ptl", "smt", "zenon", "isabelle", "expandenabled", ...
    omitted      the proof is OMITTED or missing: no solver is run.
    refused      why the step, or a step that it depends on, could not be read.  If it is not empty, no solver
                 is run, and goal and hypotheses are meaningless.
    rests_on     the theorems, ASSUMEs and library facts that the hypotheses come from.
    names        the names of symbols at the obligation's place; None if it has no text.
    """

    id: str
    step: str
    kind: str
    place: Place
    declared: tuple[Symbol, ...]
    hypotheses: tuple[Hypothesis, ...]
    goal: Term
    definitions: Mapping[Symbol, Definition]
    visible: frozenset[Symbol]
    hidden: tuple[Hypothesis, ...] = ()
    around: tuple[Hypothesis, ...] | ModuleFacts = field(default=(), compare=False)
    backends: frozenset[str] = frozenset()
    omitted: bool = False
    refused: str = ""
    rests_on: tuple[Cited, ...] = ()
    level: Level = Level.CONSTANT
    names: Naming | None = field(default=None, compare=False, repr=False)

    @property
    def unused(self) -> tuple[Hypothesis, ...]:
        """The facts in scope that are not usable: first those of the proof, then those of the module."""
        return (*self.hidden, *self.around)

    @property
    def uncited_assumptions(self) -> tuple[Hypothesis, ...]:
        """The constant assumptions of modules and theorems among the ``unused`` facts."""
        around = self.around.assumptions if isinstance(self.around, ModuleFacts) else self.around
        return tuple(h for h in (*self.hidden, *around) if h.is_assumption)

    @property
    def unused_assumptions(self) -> tuple[Hypothesis, ...]:
        """The assumptions of the step, and of named steps that enclose it, that the proof does not cite.

        For ``<1>a. ASSUME x \\in Nat PROVE x >= 0`` with the proof OBVIOUS, this is ``x \\in Nat``: the proof
        should be ``BY <1>a``.
        """
        around = set(self.step.split("!")[1:])
        return tuple(h for h in self.hidden if h.name.startswith("<") and h.name in around)
