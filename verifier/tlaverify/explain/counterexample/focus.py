r"""Narrow an obligation to the case that a counterexample violates, skolemising its quantifiers.

    Inv /\ (\E a \in Acceptors : Phase2b(a)) => (\A m \in sent : P(m))'

becomes the goal P(m)' with values for a and m, for a counterexample in which Phase2b(a) breaks P(m).
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from tlaverify.explain.counterexample.blame import rows
from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of
from tlaverify.explain.counterexample.machine import machine_of
from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import expand_call, subterms
from tlaverify.kernel.sequent import Definition, Hypothesis, Obligation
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
    r"""The false part of a goal, in terms of new constants.

    of_action  the constants for variables bound by \E in the action.
    values     the values of all new constants in the counterexample.
    """

    goal: Term
    of_action: tuple[Symbol, ...]
    values: tuple[tuple[Symbol, Value], ...]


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
        self.of_action: list[Symbol] = []
        self.values: list[tuple[Symbol, Value]] = []
        self.knows_action = False

    def case(self) -> FailingCase:
        # a hypothesis about a single action comes before one about the disjunction of all actions
        for hypothesis in sorted(self.obligation.hypotheses, key=self._breadth):
            if isinstance(hypothesis.statement, Term) and not self.knows_action:
                self._fact(hypothesis.statement)
        goal = self._goal(self.obligation.goal, False)
        return FailingCase(goal, tuple(self.of_action), tuple(self.values))

    def _fact(self, term: Term) -> None:
        """Expand a fact until it shows which action was taken."""
        if not self._changes(term):
            return
        if is_builtin(term, "/\\"):
            for part in term.args:
                self._fact(part)
        elif is_builtin(term, "[]_"):
            if self.machine.truth(term.args[0], {}, self.frame) is True:
                self._fact(term.args[0])
        elif is_builtin(term, "\\/"):
            if true := [p for p in term.args if self.machine.truth(p, {}, self.frame) is True]:
                self._fact(true[0])
        elif isinstance(term, Bind) and term.binder is Binder.EXISTS:
            if (body := self._instance(term, holds=True, primed=False)) is not None:
                self.of_action += (symbol for symbol, _ in self.values[-len(term.bounds) :])
                self._fact(body)
        elif (definition := self._definition(term)) is not None and isinstance(term, Apply):
            body = expand_call(definition, term.args)
            if not is_builtin_of(body, ("=", "UNCHANGED")):  # ``Send(m)`` abbreviates an equation
                self.knows_action = True
            self._fact(body)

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
            if not primed:
                self._fact(term.args[0])
            return self._goal(term.args[1], primed)
        if isinstance(term, Bind) and term.binder is Binder.FORALL:
            body = self._instance(term, holds=False, primed=primed)
            return wrapped(term) if body is None else self._goal(body, primed)
        if is_builtin(term, "~"):
            inner = term.args[0]
            if isinstance(inner, Bind) and inner.binder is Binder.EXISTS:
                body = self._instance(inner, holds=True, primed=primed)
                return wrapped(term) if body is None else self._goal(builtin("~", body), primed)
            return wrapped(term)
        definition = self._definition(term)
        if definition is not None and isinstance(term, Apply) and self._universal(definition.body, 0):
            return self._goal(expand_call(definition, term.args), primed)
        return wrapped(term)

    def _instance(self, term: Bind, holds: bool, primed: bool) -> Term | None:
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
            values.append(ref(symbol))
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
