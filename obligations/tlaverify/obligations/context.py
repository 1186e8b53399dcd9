"""The facts that are known at a point of a proof, and which of them are usable there.

A context is immutable: each step makes a new one.  A *fact* is in the context from the place where it is
assumed or proved.  It is *usable* (a leaf proof may use it) in these cases: an unnamed step or the theorem's
own ASSUME introduced it; it is the domain of a NEW symbol; or BY or USE cites it.  Sources: L. Lamport,
"TLA+2: A Preliminary Guide", section 7; the TLAPS documentation on USE and HIDE.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from itertools import chain, islice

from tlaverify.kernel.dataclass import dataclass
from tlaverify.kernel.sequent import Cited, Definition, Hypothesis, New, Place, Sequent
from tlaverify.kernel.term import Level, Symbol, Term, builtin, ref
from tlaverify.obligations.temporal import persists
from tlaverify.semantics.levels import level_of
from tlaverify.semantics.scope import Scope

HINTS = 100

_Statement = Term | Sequent


@dataclass(frozen=True, slots=True)
class Around:
    """The last ``HINTS`` facts that a module states before a proof.  Only hints use them; see ``Around.of``.

    Most obligations of a proof share the tuple ``facts``.  The set ``statements`` lets ``without`` check
    quickly whether it can return that tuple unchanged.
    """

    facts: tuple[Hypothesis, ...] = ()
    statements: frozenset[_Statement] = frozenset()

    @staticmethod
    def of(facts: Iterable[Hypothesis]) -> Around:
        """The given facts, without repeated statements."""
        found = {h.statement: h for h in facts}
        return Around(tuple(found.values()), frozenset(found))

    def without(self, statements: Collection[_Statement]) -> tuple[Hypothesis, ...]:
        """The facts whose statements are not among ``statements``."""
        if self.statements.isdisjoint(statements):
            return self.facts
        return tuple(h for h in self.facts if h.statement not in statements)


_NOTHING = Around()


@dataclass(frozen=True, slots=True)
class ContextFact:
    """A fact in a context.

    domain  whether it is ``x \\in S`` from ``NEW x \\in S``: BY ONLY does not hide it.
    rests   the theorems and assumptions that it comes from.
    """

    hypothesis: Hypothesis
    usable: bool
    domain: bool = False
    rests: tuple[Cited, ...] = ()


@dataclass(frozen=True, slots=True)
class Context:
    """``facts |- goal`` in ``scope``.

    visible   the definitions that may be expanded.
    boxed     whether all assumptions so far hold in all later states of the behaviour, so that a proof of F
              here also proves ``[]F``.
    under     the highest level of the assumptions so far.
    backends  the backend pragmas that USE has activated.
    around    for hints: the assumptions and named theorems known before this proof, from this module and the
              modules that it extends.
    before    the assumptions and named theorems of the module before this proof, and the assumptions of the
              modules that it extends.  A proof may cite them by writing out their formula.
    formulas  the names of theorems and assumptions, which are always expanded when used as formulas.
    """

    scope: Scope
    goal: Term
    facts: tuple[ContextFact, ...] = ()
    visible: frozenset[Symbol] = frozenset()
    boxed: bool = True
    under: Level = Level.CONSTANT
    backends: frozenset[str] = frozenset()
    around: Around = _NOTHING
    before: tuple[ContextFact, ...] = ()
    formulas: frozenset[Symbol] = frozenset()

    @property
    def definitions(self) -> Mapping[Symbol, Definition]:
        """All definitions in scope, visible or not."""
        return self.scope.definitions

    def usable(self) -> tuple[Hypothesis, ...]:
        """The usable facts in the order of the text, without repeated statements."""
        found: dict[Term | Sequent, Hypothesis] = {}
        for fact in self.facts:
            if fact.usable:
                h = fact.hypothesis
                old = found.get(h.statement)
                if old is None:
                    found[h.statement] = h
                else:
                    found[h.statement] = replace(
                        old, necessitable=old.necessitable or h.necessitable, name=old.name or h.name,
                        under=min(old.under, h.under),
                    )
        return tuple(found.values())

    def hidden(self) -> tuple[tuple[Hypothesis, ...], tuple[Hypothesis, ...]]:
        """Candidates for hints: the proof's last ``HINTS`` unusable facts, and the module's facts.

        A statement that occurs in both is listed with the proof's facts, under its name in the module.
        """
        known = {f.hypothesis.statement for f in self.facts if f.usable}
        own = (f.hypothesis for f in reversed(self.facts) if not f.usable)
        last = list(islice((h for h in own if h.statement not in known), HINTS))
        near = {h.statement: h for h in reversed(last)}
        if not self.around.statements.isdisjoint(near):
            near |= {h.statement: h for h in self.around.facts if h.statement in near}
        return tuple(near.values()), self.around.without(known | near.keys())

    def rests_on(self) -> tuple[Cited, ...]:
        """The theorems and assumptions that the usable facts come from."""
        return tuple(dict.fromkeys(cited for f in self.facts if f.usable for cited in f.rests))

    def with_facts(self, facts: Iterable[ContextFact]) -> Context:
        """The context with more facts at the end."""
        return replace(self, facts=(*self.facts, *facts))

    def enter(self, sequent: Sequent, facts: Iterable[ContextFact], scope: Scope) -> Context:
        """The context for a proof of ``sequent``: with its ``assumptions``, and with its goal as the goal.

        ``[]ASSUME ... []PROVE`` must hold in all states, so facts about the present state are removed for it.
        """
        context = self
        if sequent.boxed:
            always = tuple(f for f in self.facts if f.hypothesis.necessitable)
            context = replace(self, facts=always, boxed=True)
        return replace(context.assume(facts), scope=scope, goal=sequent.goal)

    def assume(self, facts: Iterable[ContextFact]) -> Context:
        """The context with more assumptions; ``boxed`` and ``under`` take them into account."""
        new = tuple(facts)
        return replace(
            self,
            facts=(*self.facts, *new),
            boxed=self.boxed and all(f.hypothesis.necessitable for f in new),
            under=max((self.under, *(f.hypothesis.under for f in new))),
        )

    def find(self, statement: Term | Sequent) -> ContextFact | None:
        """The last fact with this statement, usable or not; the proof's facts come before the module's."""
        for fact in chain(reversed(self.facts), reversed(self.before)):
            if fact.hypothesis.statement == statement:
                return fact
        return None

    def forget(self, count: int) -> Context:
        """For BY ONLY: the first ``count`` facts are no longer usable, except the domains of NEW symbols."""
        head = (f if f.domain else replace(f, usable=False) for f in self.facts[:count])
        return replace(self, facts=(*head, *self.facts[count:]))

    def hide(self, statements: Iterable[Term | Sequent]) -> Context:
        """The context in which facts with these statements are no longer usable."""
        gone = set(statements)
        facts = (replace(f, usable=False) if f.hypothesis.statement in gone else f for f in self.facts)
        return replace(self, facts=tuple(facts))


def holds_always(statement: Term | Sequent, definitions: Mapping[Symbol, Definition]) -> bool:
    """Whether the statement, once true, stays true in all later states.

    For a sequent, this means that all its parts are of constant level.
    """
    if isinstance(statement, Term):
        return persists(statement, definitions)
    parts: list[Term | Sequent] = [statement.goal]
    for element in statement.context:
        if isinstance(element, New):
            if element.symbol.level is not Level.CONSTANT:
                return False
            parts.extend(() if element.domain is None else (element.domain,))
        else:
            parts.append(element)
    return all(
        holds_always(p, definitions)
        if isinstance(p, Sequent)
        else level_of(p, definitions) is Level.CONSTANT
        for p in parts
    )


def assumed(
    statement: Term | Sequent, definitions: Mapping[Symbol, Definition], name: str, place: Place
) -> Hypothesis:
    """The hypothesis for an assumption."""
    if isinstance(statement, Term):
        level = level_of(statement, definitions)
    else:
        level = Level.CONSTANT if holds_always(statement, definitions) else Level.TEMPORAL
    return Hypothesis(statement, name, holds_always(statement, definitions), place, level)


def assumptions(
    sequent: Sequent, definitions: Mapping[Symbol, Definition], name: str, usable: bool, place: Place
) -> tuple[ContextFact, ...]:
    """The facts that the ASSUME of ``sequent`` adds to its proof.

    name    the name by which they are cited.
    usable  whether they are usable without citation; the domains of NEW symbols always are.

    The assumptions of ``[]ASSUME`` hold in all states of the behaviour.
    """
    out: list[ContextFact] = []
    for element in sequent.context:
        if isinstance(element, New):
            if element.domain is not None:
                inside = builtin("\\in", ref(element.symbol), element.domain)
                out.append(ContextFact(assumed(inside, definitions, name, place), usable=True, domain=True))
        elif sequent.boxed:  # it is about all later states, and so temporal
            out.append(ContextFact(Hypothesis(element, name, True, place), usable))
        else:
            out.append(ContextFact(assumed(element, definitions, name, place), usable))
    return tuple(out)
