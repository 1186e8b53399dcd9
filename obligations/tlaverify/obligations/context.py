"""The facts that are known at a point of a proof, and which of them are usable there.

A context is immutable: each step makes a new one.  A *fact* is in the context from the place where it is
assumed or proved.  It is *usable* (a leaf proof may use it) in these cases: an unnamed step or the theorem's
own ASSUME introduced it; it is the domain of a NEW symbol; or BY or USE cites it.  Sources: L. Lamport,
"TLA+2: A Preliminary Guide", section 7; the TLAPS documentation on USE and HIDE.
"""

from collections.abc import Iterable
from itertools import chain

from msgspec import Struct

from tlaverify.kernel import hypotheses
from tlaverify.kernel.declarations import declared_in
from tlaverify.kernel.hypotheses import Antecedent
from tlaverify.kernel.sequent import Cited, Definitions, Hypothesis, New, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.language.semantics.scope import Scope
from tlaverify.obligations.unused import NO_FACTS, Around

_NO_ASSUMPTIONS = Antecedent()


class ContextFact(Struct, frozen=True):
    """A fact in a context.

    domain  whether it is ``x \\in S`` from ``NEW x \\in S``: BY ONLY does not hide it.
    rests   the theorems and assumptions that it comes from.
    """

    hypothesis: Hypothesis
    usable: bool
    domain: bool = False
    rests: tuple[Cited, ...] = ()


class Context(Struct, frozen=True):
    """``facts |- goal`` in ``scope``.

    visible     the definitions that may be expanded.
    antecedent  the local symbols and the assumptions so far.
    backends    the backend pragmas that USE has activated.
    around      for hints: the assumptions and named theorems known before this proof, from this module and
                the modules that it extends.
    before      the assumptions and named theorems of the module before this proof, and the assumptions of the
                modules that it extends.  A proof may cite them by writing out their formula.
    formulas    the names of theorems and assumptions, which are always expanded when used as formulas.
    """

    scope: Scope
    goal: Term
    facts: tuple[ContextFact, ...] = ()
    visible: frozenset[Symbol] = frozenset()
    antecedent: Antecedent = _NO_ASSUMPTIONS
    backends: frozenset[str] = frozenset()
    around: Around = NO_FACTS
    before: tuple[ContextFact, ...] = ()
    formulas: frozenset[Symbol] = frozenset()

    @property
    def definitions(self) -> Definitions:
        """All definitions in scope, visible or not."""
        return self.scope.definitions

    def usable(self) -> tuple[Hypothesis, ...]:
        """The usable facts in the order of the text, without repetitions.

        One statement can be two facts, which hold at different times or for different next states.
        """
        found: dict[object, Hypothesis] = {}
        for h in (fact.hypothesis for fact in self.facts if fact.usable):
            key = h.statement, h.necessitable, h.under
            first = found.setdefault(key, h)
            if h.name and not first.name:
                found[key] = hypotheses.rename(first, h.name, first.place)
        return tuple(found.values())

    def rests_on(self) -> tuple[Cited, ...]:
        """The theorems and assumptions that the usable facts come from."""
        return tuple(dict.fromkeys(cited for f in self.facts if f.usable for cited in f.rests))

    def with_facts(self, facts: Iterable[ContextFact]) -> Context:
        """The context with more facts at the end.  Raises RuleError or ScopeError if one is no fact here."""
        new = tuple(facts)
        for fact in new:
            self.antecedent.require_fact(fact.hypothesis)
        return replace(self, facts=(*self.facts, *new))

    def declare(self, symbols: Iterable[Symbol], scope: Scope) -> Context:
        """The context with new local symbols; ``scope`` has their names."""
        return replace(self, scope=scope, antecedent=self.antecedent.declare(symbols))

    def assume(self, facts: Iterable[ContextFact]) -> Context:
        """The context with more assumptions.  All that is proved in it depends on them."""
        new = tuple(facts)
        antecedent = self.antecedent
        for fact in new:
            antecedent = antecedent.add(fact.hypothesis)
        return replace(self, antecedent=antecedent).with_facts(new)

    def conclude(self, statement: Term | Sequent, name: str, place: Place) -> Hypothesis:
        """The fact for a statement that is proved in this context."""
        return self.antecedent.conclude(statement, self.definitions, name, place)

    def enter(self, sequent: Sequent, facts: Iterable[ContextFact], scope: Scope) -> Context:
        """The context for a proof of an open sequent: with its symbols, its ``assumptions`` and its goal."""
        context = self._at_all_times() if sequent.boxed else self
        context = context.declare(declared_in(sequent), scope).assume(facts)
        return replace(context, goal=sequent.goal)

    def _at_all_times(self) -> Context:
        """The context for ``[]ASSUME ... []PROVE``, which keeps only the facts that hold in all states."""
        context = replace(self, facts=(), antecedent=self.antecedent.at_all_times())
        for fact in self.facts:
            h = fact.hypothesis
            if context.antecedent.admits(h):
                context = context.with_facts((fact,))
            elif h.necessitable:  # it outlasts the assumptions that it was proved from
                again = hypotheses.assume(h.statement, self.definitions, h.name, h.place)
                context = context.assume((replace(fact, hypothesis=again),))
        return context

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


def assumptions(
    sequent: Sequent, definitions: Definitions, name: str, usable: bool, place: Place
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
                fact = hypotheses.assume(inside, definitions, name, place)
                out.append(ContextFact(fact, usable=True, domain=True))
        elif sequent.boxed:
            out.append(ContextFact(hypotheses.assume_always(element, name, place), usable))
        else:
            out.append(ContextFact(hypotheses.assume(element, definitions, name, place), usable))
    return tuple(out)
