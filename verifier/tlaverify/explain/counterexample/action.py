"""Determine which action a step took, and with which parameters."""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from tlaverify.explain.counterexample.blame import rows
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.term import Apply, Bind, Kind, Let, Term, is_builtin
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.values import Undefined, Value

STUTTERING: Final = "a stuttering step"


def action_taken(machine: Machine, facts: Sequence[Term], frame: Frame) -> ActionTaken | None:
    """The innermost named action that is TRUE of the step; None if there is none."""
    return _Step(machine, frame).find_in_any(facts, {}, None, depth=0)


class _Step(Struct, frozen=True):
    """The search in one step.  ``best`` is always the named action around the term, if there is one."""

    machine: Machine
    frame: Frame

    def find_in_any(
        self, terms: Sequence[Term], env: Env, best: ActionTaken | None, depth: int
    ) -> ActionTaken | None:
        return next(filter(None, (self._find(term, env, best, depth) for term in terms)), best)

    def _find(self, term: Term, env: Env, best: ActionTaken | None, depth: int) -> ActionTaken | None:
        """Follow the disjuncts, witnesses and definitions that are TRUE."""
        machine = self.machine
        if depth > 30 or machine.truth(term, env, self.frame) is not True:
            return None
        if is_existential(term):
            return self._find_in_instance(term, env, best, depth + 1)
        if isinstance(term, Let):
            return self._find(term.body, machine.opened(term, env), best, depth + 1)
        if not isinstance(term, Apply):
            return best
        if term.op.kind is Kind.DEFINED and term.op in machine.definitions:
            definition = machine.definitions[term.op]
            if not mentions_next(definition.body, machine.definitions):
                return None
            values = (machine.value(argument, env, self.frame) for argument in term.args)
            own = ActionTaken(term.op.name, tuple(None if isinstance(v, Undefined) else v for v in values))
            opened = machine.arguments(definition.params, term.args, env)
            return self._find(definition.body, opened, own, depth + 1) or own
        if is_builtin(term, "[]_"):
            return self._find(term.args[0], env, None, depth + 1) or ActionTaken(STUTTERING)
        if is_builtin(term, "\\/") or (is_builtin(term, "/\\") and best is None):
            return self.find_in_any(term.args, env, best, depth + 1)
        if is_builtin(term, "/\\"):  # inside a named action, conjuncts only add witnesses
            for part in term.args:
                if is_existential(part):
                    best = self._find(part, env, best, depth + 1) or best
        return best

    def _find_in_instance(
        self, term: Bind, env: Env, best: ActionTaken | None, depth: int
    ) -> ActionTaken | None:
        for inner in rows(self.machine, term, env, self.frame):
            if self.machine.truth(term.body, inner, self.frame) is not True:
                continue
            if best is not None and mentions_next(term, self.machine.definitions):
                values = ((b.symbol.name, inner[b.symbol]) for b in term.bounds)
                chosen = ((name, value) for name, value in values if isinstance(value, Value))
                best = ActionTaken(best.name, best.arguments, (*best.witnesses, *chosen))
            return self._find(term.body, inner, best, depth)
        return best
