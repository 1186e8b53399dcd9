"""Determine which action a step took, and with which parameters."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tlaverify.explain.counterexample.blame import rows
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Let, Term, is_builtin
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.values import Undefined, Value

STUTTERING: Final = "a stuttering step"


def action_taken(machine: Machine, facts: Sequence[Term], frame: Frame) -> ActionTaken | None:
    """The innermost named action that is TRUE of the step; None if there is none."""
    for fact in facts:
        found = _find_action(machine, term=fact, env={}, frame=frame, best=None, depth=0)
        if found is not None:
            return found
    return None


def _find_action(
    machine: Machine, term: Term, env: Env, frame: Frame, best: ActionTaken | None, depth: int
) -> ActionTaken | None:
    """Follow the disjuncts, witnesses and definitions that are TRUE."""
    if depth > 30 or machine.truth(term, env, frame) is not True:
        return None
    if isinstance(term, Bind) and term.binder is Binder.EXISTS:
        return _instance(machine, term, env, frame, best, depth=depth)
    if isinstance(term, Let):
        return _find_action(
            machine, term=term.body, env=machine.opened(term, env), frame=frame, best=best, depth=depth + 1
        )
    if not isinstance(term, Apply):
        return best
    if term.op.kind is Kind.DEFINED and term.op in machine.definitions:
        definition = machine.definitions[term.op]
        if not mentions_next(definition.body, machine.definitions):
            return None
        own = _name_action(machine, term, env, frame)
        opened = machine.arguments(definition.params, term.args, env)
        return (
            _find_action(machine, term=definition.body, env=opened, frame=frame, best=own, depth=depth + 1)
            or own
        )
    if is_builtin(term, "\\/"):
        for part in term.args:
            found = _find_action(machine, term=part, env=env, frame=frame, best=best, depth=depth + 1)
            if found is not None:
                return found
        return best
    if is_builtin(term, "/\\") and term.args:
        return _conjunction(machine, term, env, frame, best, depth=depth)
    if is_builtin(term, "[]_"):
        return _find_action(
            machine, term=term.args[0], env=env, frame=frame, best=None, depth=depth + 1
        ) or ActionTaken(STUTTERING)
    return best


def _conjunction(
    machine: Machine, term: Apply, env: Env, frame: Frame, best: ActionTaken | None, depth: int
) -> ActionTaken | None:
    """Inside a named action, conjuncts only add witnesses.  Otherwise one of them may be a named action."""
    for part in term.args:
        if best is None:
            found = _find_action(machine, term=part, env=env, frame=frame, best=None, depth=depth + 1)
            if found is not None:
                return found
        elif isinstance(part, Bind) and part.binder is Binder.EXISTS:
            best = _find_action(machine, term=part, env=env, frame=frame, best=best, depth=depth + 1) or best
    return best


def _instance(
    machine: Machine, term: Bind, env: Env, frame: Frame, best: ActionTaken | None, depth: int
) -> ActionTaken | None:
    for inner in rows(machine, term, env, frame):
        if machine.truth(term.body, inner, frame) is not True:
            continue
        if best is not None and mentions_next(term, machine.definitions):
            chosen = tuple((b.symbol.name, v) for b in term.bounds if isinstance(v := inner[b.symbol], Value))
            best = ActionTaken(best.name, best.arguments, (*best.witnesses, *chosen))
        return _find_action(machine, term=term.body, env=inner, frame=frame, best=best, depth=depth + 1)
    return best


def _name_action(machine: Machine, term: Apply, env: Env, frame: Frame) -> ActionTaken:
    found = [machine.value(a, env, frame) for a in term.args]
    return ActionTaken(term.op.name, tuple(None if isinstance(v, Undefined) else v for v in found))
