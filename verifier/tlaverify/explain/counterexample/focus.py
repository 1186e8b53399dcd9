r"""Narrow an obligation to the case that a counterexample violates, skolemising its quantifiers.

    Inv /\ (\E a \in Acceptors : Phase2b(a)) => (\A m \in sent : P(m))'

becomes, for a counterexample in which Phase2b(a) breaks P(m),

    NEW a, NEW m, Inv, a \in Acceptors, (the conjuncts of Phase2b(a)), m \in sent'  |-  P(m)'

A counterexample to the case is also one to the obligation.  The converse does not hold.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from tlaverify.explain.counterexample.blame import rows
from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of
from tlaverify.explain.counterexample.machine import machine_of
from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.hypotheses import assume, restate
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import expand_call, subterms
from tlaverify.kernel.sequent import Definition, Hypothesis, Obligation, Sequent
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    free_name,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.values import Value


@dataclass(frozen=True, slots=True)
class FailingCase:
    r"""A case of an obligation, as an obligation of its own.

    action     the innermost named action that was expanded, applied to the new constants; None if there is
               none.
    steps      the facts that the action consists of.
    of_action  the constants for variables bound by \E in the action, with their domains.
    of_goal    the constants for variables bound by \A in the goal, with their domains.
    values     the values of the new constants in the counterexample.
    home       the last definition on the path to the false part of the goal.
    given      the assumptions outside ``home``; an action that was fully expanded is replaced by its name.
    inside     the assumptions that ``home`` makes about its false part.
    own        the constants that were introduced inside ``home``.
    """

    obligation: Obligation
    action: Term | None
    steps: tuple[Term, ...]
    of_action: tuple[tuple[Symbol, Term | None], ...]
    of_goal: tuple[tuple[Symbol, Term | None], ...]
    values: tuple[tuple[Symbol, Value], ...]
    home: Term | None
    given: tuple[Term | Sequent, ...]
    inside: tuple[Term, ...]
    own: tuple[Symbol, ...]


def focus(obligation: Obligation, found: Counterexample) -> FailingCase:
    """The case of the obligation that the counterexample violates."""
    return _Opening(obligation, found).case()


class _Opening:
    def __init__(self, obligation: Obligation, found: Counterexample) -> None:
        self.obligation = obligation
        meaning = interpretation_of(found, obligation)
        self.constants = dict(meaning.constants)
        self.machine, self.frame = machine_of(replace(meaning, constants=self.constants))
        self.taken = {s.name for s in obligation.declared} | {s.name for s in obligation.definitions}
        self.facts: list[Hypothesis] = []
        self.steps: list[Term] = []
        self.of_action: list[tuple[Symbol, Term | None]] = []
        self.of_goal: list[tuple[Symbol, Term | None]] = []
        self.values: list[tuple[Symbol, Value]] = []
        self.opened: set[Symbol] = set()
        self.action: Term | None = None
        self.home: Term | None = None
        self.named: tuple[int, int] | None = None  # the range of facts that ``action`` consists of
        self.outside: tuple[int, int] | None = None  # the numbers of facts and constants outside ``home``

    def case(self) -> FailingCase:
        # a hypothesis about a single action comes before one about the disjunction of all actions
        for hypothesis in sorted(self.obligation.hypotheses, key=self._breadth):
            if not isinstance(hypothesis.statement, Term) or self.action is not None:
                self.facts.append(hypothesis)
            else:
                self._fact(hypothesis.statement, hypothesis)
        goal = self._goal(self.obligation.goal, False)
        declared = (*self.obligation.declared, *(s for s, _ in self.values))
        opened = replace(
            self.obligation,
            id=f"{self.obligation.id}/case",
            declared=declared,
            hypotheses=tuple(self.facts),
            goal=goal,
            visible=self.obligation.visible | self.opened,
        )
        facts, constants = self.outside or (len(self.facts), len(self.values))
        return FailingCase(
            obligation=opened,
            action=self.action,
            steps=tuple(self.steps),
            of_action=tuple(self.of_action),
            of_goal=tuple(self.of_goal),
            values=tuple(self.values),
            home=self.home,
            given=self._select_first_facts(facts),
            inside=tuple(h.statement for h in self.facts[facts:] if isinstance(h.statement, Term)),
            own=tuple(s for s, _ in self.values[constants:]),
        )

    def _select_first_facts(self, count: int) -> tuple[Term | Sequent, ...]:
        """The first facts, with the action's name in place of its conjuncts."""
        facts = [h.statement for h in self.facts[:count]]
        if self.named is not None and self.action is not None and self.named[1] <= count:
            facts[slice(*self.named)] = [self.action]
        return tuple(dict.fromkeys(facts))

    def _add(self, term: Term, origin: Hypothesis | None, step: bool) -> None:
        definitions = self.obligation.definitions
        self.facts.append(assume(term, definitions) if origin is None else restate(origin, term))
        if step:
            self.steps.append(term)

    def _fact(self, term: Term, origin: Hypothesis | None, step: bool = False) -> None:
        """Expand a fact until it shows which action was taken."""
        if is_builtin(term, "/\\"):
            for part in term.args:
                self._fact(part, origin, step)
        elif not self._changes(term):
            self._add(term, origin, step)
        elif is_builtin(term, "[]_"):
            taken = self.machine.truth(term.args[0], {}, self.frame) is True
            self._fact(term.args[0] if taken else builtin("UNCHANGED", term.args[1]), origin, True)
        elif is_builtin(term, "\\/"):
            true = [p for p in term.args if self.machine.truth(p, {}, self.frame) is True]
            self._fact(true[0], origin, True) if true else self._add(term, origin, True)
        elif isinstance(term, Bind) and term.binder is Binder.EXISTS:
            body = self._instance(term, self.of_action, True, False, origin)
            self._fact(body, origin, True) if body is not None else self._add(term, origin, True)
        elif (definition := self._definition(term)) is not None and isinstance(term, Apply):
            self.opened.add(term.op)
            body = expand_call(definition, term.args)
            if not is_builtin_of(body, ("=", "UNCHANGED")):  # ``Send(m)`` abbreviates an equation
                self.action = term
            before, constants = len(self.facts), len(self.values)
            self._fact(body, origin, True)
            if self.action is term:  # the constants for \E do not occur in the action's name
                self.named = (before, len(self.facts)) if len(self.values) == constants else None
        else:
            self._add(term, origin, True)

    def _goal(self, term: Term, primed: bool) -> Term:
        """Expand the goal down to its false part, as long as it is universal or a conjunction."""
        frame = self.frame.following if primed and self.frame.following is not None else self.frame

        def wrapped(t: Term) -> Term:
            return builtin("'", t) if primed and not _rigid(t) else t

        if is_builtin(term, "'"):
            return self._goal(term.args[0], True)
        if is_builtin(term, "/\\"):
            false = [p for p in term.args if self.machine.truth(p, {}, frame) is False]
            return self._goal(false[0], primed) if false else wrapped(term)
        if is_builtin(term, "=>"):
            if primed:
                self._add(wrapped(term.args[0]), None, False)
            else:
                self._fact(term.args[0], None)
            return self._goal(term.args[1], primed)
        if isinstance(term, Bind) and term.binder is Binder.FORALL:
            body = self._instance(term, self.of_goal, False, primed, None)
            return wrapped(term) if body is None else self._goal(body, primed)
        if is_builtin(term, "~"):
            inner = term.args[0]
            if isinstance(inner, Bind) and inner.binder is Binder.EXISTS:
                body = self._instance(inner, self.of_goal, True, primed, None)
                return wrapped(term) if body is None else self._goal(builtin("~", body), primed)
            return wrapped(term)
        definition = self._definition(term)
        if definition is not None and isinstance(term, Apply) and self._universal(definition.body, 0):
            self.opened.add(term.op)
            self.home = wrapped(term)
            self.outside = len(self.facts), len(self.values)
            return self._goal(expand_call(definition, term.args), primed)
        return wrapped(term)

    def _instance(
        self,
        term: Bind,
        new: list[tuple[Symbol, Term | None]],
        holds: bool,
        primed: bool,
        origin: Hypothesis | None,
    ) -> Term | None:
        """Skolemise with values that make the body equal ``holds``; None if there are none."""
        frame = self.frame.following if primed and self.frame.following is not None else self.frame
        found = next(
            (
                r
                for r in rows(self.machine, term, {}, frame)
                if self.machine.truth(term.body, r, frame) is holds
            ),
            None,
        )
        if found is None:
            return None
        values: list[Term] = []
        for bound in term.bounds:
            symbol = Symbol(self._name(bound.symbol.name), Kind.CONSTANT, scope="case")
            value = found[bound.symbol]
            assert isinstance(value, Value)
            self.constants[symbol] = value
            self.values.append((symbol, value))
            new.append((symbol, bound.domain))
            values.append(ref(symbol))
            if bound.domain is not None:
                later = primed and not _rigid(bound.domain)
                domain = builtin("'", bound.domain) if later else bound.domain
                self._add(builtin("\\in", ref(symbol), domain), origin, False)
        return instantiate(term, values)

    def _breadth(self, hypothesis: Hypothesis) -> int:
        """The number of actions that the hypothesis mentions."""
        if not isinstance(hypothesis.statement, Term) or not self._changes(hypothesis.statement):
            return 0
        seen: set[Symbol] = set()
        todo = [hypothesis.statement]
        while todo:
            for t in subterms(todo.pop()):
                definition = self._definition(t)
                if definition is None or definition.symbol in seen:
                    continue
                if self._changes(definition.body):
                    seen.add(definition.symbol)
                    todo.append(definition.body)
        return len(seen)

    def _name(self, name: str) -> str:
        new = free_name(name.replace("$", "_"), self.taken.__contains__, "_")
        self.taken.add(new)
        return new

    def _definition(self, term: Term) -> Definition | None:
        if not isinstance(term, Apply) or term.op.kind is not Kind.DEFINED:
            return None
        definition = self.obligation.definitions.get(term.op)
        return None if definition is None or definition.recursive else definition

    def _changes(self, term: Term) -> bool:
        return mentions_next(term, self.machine.definitions)

    def _universal(self, body: Term, depth: int) -> bool:
        """Whether the formula is universal or a conjunction, so that it can be expanded further."""
        if isinstance(body, Bind):
            return body.binder is Binder.FORALL
        if is_builtin_of(body, ("/\\", "=>", "'")):
            return True
        if is_builtin(body, "~"):
            return isinstance(body.args[0], Bind) and body.args[0].binder is Binder.EXISTS
        definition = self._definition(body)
        if definition is None:
            return not is_builtin_of(body, ("\\/", "~")) and not isinstance(body, Bind)
        return depth < 20 and self._universal(definition.body, depth + 1)


def _rigid(term: Term) -> bool:
    """Whether the term has the same value in all states."""
    return all(
        t.op.level is Level.CONSTANT and t.op.kind is not Kind.VARIABLE
        for t in subterms(term)
        if isinstance(t, Apply)
    )
