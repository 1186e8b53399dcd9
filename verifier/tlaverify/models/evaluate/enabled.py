r"""Evaluate ENABLED A: whether a next state satisfies A.

The search for a next state works as in TLC.  A conjunct ``x' = e`` or ``x' \in S`` assigns a value to x'.
Disjunctions and bounded \E lead to branches; bounded \A becomes a conjunction.  Any other conjunct is tested
as soon as its variables have values.

If a primed variable has no value at the end, a few values are tried.  If none of them satisfies A, the branch
is Undefined.  So the result is FALSE only if every branch is contradictory.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.shapes import is_call, is_existential, is_universal, is_variable
from tlaverify.kernel.term import Apply, Bind, Kind, Let, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.frames import Closure, Env, Frame
from tlaverify.models.evaluate.kleene import any_of
from tlaverify.models.evaluate.values import Truth, Undefined, Value
lazy from tlaverify.models.evaluate.machine import Machine

Task = tuple[Term, Env]


class FalseConjunct(NamedTuple):
    """The end of a branch of an action.  ``satisfied`` counts the conjuncts before it."""

    term: Term
    env: Env
    frame: Frame
    satisfied: int


def enabled(machine: Machine, action: Term, env: Env, frame: Frame) -> Truth:
    found = _search(machine, [(action, env)], [], Frame(frame.state, Frame({}, None)))
    return any_of(branch if isinstance(branch, Undefined) else isinstance(branch, Frame) for branch in found)


def false_conjuncts(machine: Machine, action: Term, before: dict[Symbol, Value]) -> Iterator[FalseConjunct]:
    """Where the branches of an action fail in a state."""
    found = _search(machine, [(action, {})], [], Frame(before, Frame({}, None)))
    return (branch for branch in found if isinstance(branch, FalseConjunct))


def solutions(
    machine: Machine, formula: Term, before: dict[Symbol, Value] | None
) -> Iterator[dict[Symbol, Value]]:
    """Assignments, perhaps partial, that satisfy an action in a state, or else an initial predicate."""
    start = Frame({}, None) if before is None else Frame(before, Frame({}, None))
    for branch in _search(machine, [(formula, {})], [], start):
        if isinstance(branch, Frame):
            yield (branch.following or branch).state


def _search(
    machine: Machine, todo: list[Task], later: list[Task], frame: Frame, satisfied: int = 0
) -> Iterator[Frame | FalseConjunct | Undefined]:
    """For each branch, the frame that satisfies it, or why none does.  The last state of ``frame`` grows."""
    machine.work.spend()
    while todo:
        (term, env), todo = todo[0], todo[1:]
        term, env = open_root(machine, term, env) or (term, env)
        if is_builtin(term, "/\\"):
            todo = [(a, env) for a in term.args] + todo
            continue
        if is_universal(term):
            instances = _instances(machine, term, env, frame)
            if instances is not None:
                todo = instances + todo
                continue
        branches = _branches(machine, term, env, frame)
        if branches is not None:
            for branch in branches:
                yield from _search(machine, [branch, *todo], later, frame, satisfied)
            return
        assigned = _assignment(machine, term, env, frame)
        if assigned is not None:
            symbol, values = assigned
            for value in values:
                grown = Frame({**(frame.following or frame).state, symbol: value}, None)
                if frame.following:
                    grown = Frame(frame.state, grown)
                yield from _search(machine, [*later, *todo], [], grown, satisfied + 1)
            return
        held = machine.truth(term, env, frame)
        if held is False:
            yield FalseConjunct(term, env, frame, satisfied)
            return
        satisfied += 1
        if isinstance(held, Undefined):
            later = [*later, (term, env)]
    if not later or (frame.following is not None and _some_value(machine, later, frame)):
        yield frame
    else:
        yield Undefined("ENABLED of an action that does not determine the next state")


def _some_value(machine: Machine, later: Sequence[Task], frame: Frame) -> bool:
    """Whether some known value of the single unassigned variable makes all formulas TRUE."""
    assert frame.following is not None
    parts = all_subterms(term for term, _ in later)
    primed = {t.args[0].op for t in parts if is_builtin(t, "'") and is_variable(t.args[0])}
    left = [s for s in primed if s not in frame.following.state]
    if len(left) != 1:
        return False
    known = frame.following.state
    for value in (*machine.work.ints, *machine.work.models):
        then = Frame(frame.state, Frame({**known, left[0]: value}, None))
        if all(machine.truth(term, env, then) is True for term, env in later):
            return True
    return False


def open_root(machine: Machine, term: Term, env: Env) -> Task | None:
    """Expand a defined operator at the root, LET, ``[A]_v`` and UNCHANGED."""
    changed = False
    while isinstance(term, Apply | Let):
        machine.work.spend()  # a recursive definition may never reach another operator
        if isinstance(term, Let):
            env = machine.opened(term, env)
            term, changed = term.body, True
        elif term.op in machine.overrides:
            break
        elif term.op.kind is Kind.DEFINED and term.op in machine.definitions:
            definition = machine.definitions[term.op]
            env = machine.arguments(definition.params, term.args, env)
            term, changed = definition.body, True
        elif term.op.kind is Kind.BOUND and isinstance(given := env.get(term.op), Closure):
            env = given.env | machine.arguments(given.params, term.args, env)
            term, changed = given.body, True
        elif is_builtin(term, "[]_"):
            action, sub = term.args
            term, changed = builtin("\\/", action, builtin("UNCHANGED", sub)), True
        elif is_builtin(term, "<<>>_"):
            action, sub = term.args
            term, changed = builtin("/\\", action, builtin("~", builtin("UNCHANGED", sub))), True
        elif is_builtin(term, "UNCHANGED"):
            inside = term.args[0]
            if is_builtin(inside, "<<>>"):
                term = builtin("/\\", *(builtin("UNCHANGED", a) for a in inside.args))
            elif is_call(inside) and not inside.args:
                if inside.op not in machine.definitions:
                    break
                term = builtin("UNCHANGED", machine.definitions[inside.op].body)
                env = {}
            else:
                term = builtin("=", builtin("'", inside), inside)
            changed = True
        else:
            break
    return (term, env) if changed else None


def _branches(machine: Machine, term: Term, env: Env, frame: Frame) -> list[Task] | None:
    if is_builtin(term, "\\/"):
        return [(a, env) for a in term.args]
    if is_builtin(term, "IF"):
        test = machine.truth(term.args[0], env, frame)
        return None if isinstance(test, Undefined) else [(term.args[1 if test else 2], env)]
    if is_existential(term):
        return _instances(machine, term, env, frame)
    return None


def _instances(machine: Machine, term: Bind, env: Env, frame: Frame) -> list[Task] | None:
    """The instances of a quantifier's body; None if its domain cannot be listed."""
    out: list[Env] = [env]
    for bound in term.bounds:
        if bound.domain is None:
            return None
        domain = machine.value(bound.domain, env, frame)
        listed = domain if isinstance(domain, Undefined) else compare.elements(domain, machine.work)
        if isinstance(listed, Undefined):
            return None
        out = [{**e, bound.symbol: x} for e in out for x in listed]
    return [(term.body, e) for e in out]


def _assignment(
    machine: Machine, term: Term, env: Env, frame: Frame
) -> tuple[Symbol, tuple[Value, ...]] | None:
    if not is_builtin_of(term, ("=", "\\in")):
        return None
    target, right = term.args
    if frame.following is not None:
        if not is_builtin(target, "'"):
            return None
        target = target.args[0]
    if not is_variable(target) or target.args:
        return None
    if target.op in (frame.following or frame).state:
        return None
    value = machine.value(right, env, frame)
    if isinstance(value, Undefined):
        return None
    if is_builtin(term, "="):
        return target.op, (value,)
    listed = compare.elements(value, machine.work)
    return None if isinstance(listed, Undefined) else (target.op, listed)
