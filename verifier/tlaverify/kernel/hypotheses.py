"""The rules that make hypotheses, and the assumptions of a proof that these depend on.

A fact F that is proved under the assumptions A1, ..., An says that they imply F in every behaviour.
Two properties of F follow from the Ai, and temporal reasoning relies on both:

- If each Ai stays true in all later states, so does F.  Then ``[]F`` is a fact, too (necessitation).
- If no Ai is an action or a temporal formula, F holds whatever the next state is.  Then it can be used under
  ENABLED.

Both are computed here, from one set of assumptions.  An ``Antecedent`` has the assumptions and declarations
at a point of a proof, and admits only the hypotheses that depend on nothing else.

Source: L. Lamport, "TLA+2: A Preliminary Guide", section 8 (temporal proofs); ADR 049.
"""

from collections.abc import Iterable
from dataclasses import dataclass, fields
from typing import Final

from tlaverify.kernel.declarations import free_locals, is_local
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.persistence import persists
from tlaverify.kernel.rules import RuleError
from tlaverify.kernel.sequent import Definitions, Hypothesis, New, OpenAssumption, Place, Sequent
from tlaverify.kernel.substitution import ScopeError
from tlaverify.kernel.term import Level, Symbol, Term

Statement = Term | Sequent

_FIELDS: Final = tuple(f.name for f in fields(Hypothesis))


def assume(
    statement: Statement, definitions: Definitions, name: str = "", place: Place | None = None
) -> Hypothesis:
    """An assumption about the present state, step or behaviour.  It depends on itself."""
    own = OpenAssumption(statement, _level(statement), _persists(statement, definitions))
    return _make(statement, name, place, frozenset((own,)), assumed=True)


def assume_always(statement: Statement, name: str = "", place: Place | None = None) -> Hypothesis:
    """An assumption of ``[]ASSUME``: it is about all later states, and so temporal."""
    own = OpenAssumption(statement, Level.TEMPORAL, persists=True)
    return _make(statement, name, place, frozenset((own,)), assumed=True)


def theorem(statement: Statement, name: str = "", place: Place | None = None) -> Hypothesis:
    """A theorem of a module.  It depends on no assumption of the proof that cites it."""
    return _make(statement, name, place, frozenset())


def module_assumption(statement: Statement, name: str = "", place: Place | None = None) -> Hypothesis:
    """An ASSUME or AXIOM of a module.  Its level is constant, so it is used like a theorem."""
    return _make(statement, name, place, frozenset(), assumed=True)


def restate(premise: Hypothesis, statement: Statement) -> Hypothesis:
    """A statement that ``premise`` implies in every behaviour; the caller vouches for that implication."""
    return _copy(premise, statement=statement)


def rename(hypothesis: Hypothesis, name: str, place: Place | None) -> Hypothesis:
    """The same fact under another name."""
    return _copy(hypothesis, name=name, place=place)


@dataclass(frozen=True, slots=True)
class Antecedent:
    """The local symbols that a proof has declared so far, and the assumptions that it has made."""

    symbols: frozenset[Symbol] = frozenset()
    assumptions: frozenset[OpenAssumption] = frozenset()

    def declare(self, symbols: Iterable[Symbol]) -> Antecedent:
        """Add local symbols.  Raises ScopeError unless they are new, so that no fact here mentions them."""
        new = frozenset(symbols)
        if not all(map(is_local, new)) or not new.isdisjoint(self.symbols):
            raise ScopeError("a proof declares a symbol that is not new")
        return Antecedent(self.symbols | new, self.assumptions)

    def add(self, assumed: Hypothesis) -> Antecedent:
        """Add the assumptions of a hypothesis: all that is concluded from now on depends on them."""
        return Antecedent(self.symbols, self.assumptions | assumed.assumptions)

    def conclude(self, statement: Statement, definitions: Definitions, name: str, place: Place) -> Hypothesis:
        """The fact for a statement that is proved here.  It depends on all assumptions so far."""
        stable = not all(a.persists for a in self.assumptions) and _persists(statement, definitions)
        return _make(statement, name, place, self.assumptions, stable=stable)

    def at_all_times(self) -> Antecedent:
        """The antecedent for a proof about all later states: without the assumptions about the present."""
        return Antecedent(self.symbols, frozenset(a for a in self.assumptions if a.persists))

    def admits(self, hypothesis: Hypothesis) -> bool:
        """Whether the hypothesis depends only on assumptions that are made here."""
        return hypothesis.assumptions <= self.assumptions

    def require_fact(self, hypothesis: Hypothesis) -> None:
        """Raises RuleError or ScopeError unless the hypothesis is a fact here."""
        if not self.admits(hypothesis):
            raise RuleError(f"{hypothesis.name or 'a fact'} depends on an assumption that is not made here")
        self.require_in_scope(hypothesis.statement)

    def require_in_scope(self, statement: Statement) -> None:
        """Raises ScopeError if the statement mentions a local symbol that is not declared here."""
        if escaped := free_locals(statement) - self.symbols:
            raise ScopeError(f"{min(s.name for s in escaped)} is used outside its scope")


def _make(
    statement: Statement,
    name: str,
    place: Place | None,
    assumptions: frozenset[OpenAssumption],
    *,
    assumed: bool = False,
    stable: bool = False,
) -> Hypothesis:
    """stable: whether the statement stays true by its own form, whatever it depends on."""
    return _new(
        statement=statement,
        name=name,
        place=place,
        assumptions=assumptions,
        assumed=assumed,
        necessitable=stable or all(a.persists for a in assumptions),
        under=max((a.level for a in assumptions), default=Level.CONSTANT),
    )


def _copy(hypothesis: Hypothesis, **changes: object) -> Hypothesis:
    return _new(**{name: getattr(hypothesis, name) for name in _FIELDS} | changes)


def _new(**values: object) -> Hypothesis:
    hypothesis = object.__new__(Hypothesis)
    for name in _FIELDS:
        object.__setattr__(hypothesis, name, values[name])
    return hypothesis


def _persists(statement: Statement, definitions: Definitions) -> bool:
    if isinstance(statement, Term):
        return persists(statement, definitions)
    return _level(statement) is Level.CONSTANT


def _level(statement: Statement | New) -> Level:
    """The level of a formula.  A sequent that is not constant throughout counts as temporal."""
    if isinstance(statement, Term):
        return Levels().of(statement)
    if isinstance(statement, New):
        return max(statement.symbol.level, _level(statement.domain) if statement.domain else Level.CONSTANT)
    constant = all(_level(part) is Level.CONSTANT for part in (*statement.context, statement.goal))
    return Level.CONSTANT if constant else Level.TEMPORAL
