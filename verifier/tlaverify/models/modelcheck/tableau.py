r"""The automaton of a temporal formula: a generalised Büchi automaton with acceptance on transitions.

Conjuncts of the form ``<>[]P \/ []<>Q``, which include WF and SF, stay outside the automaton.  They are
conditions on the cycle, so the automaton does not grow with the number of fairness conditions.

Source: J.-M. Couvreur, "On-the-fly verification of linear temporal logic" (1999), section 3.

``simplify_formula`` comes first, so that the search for lassos has fewer and smaller automata.

1 # 2 => F              becomes   F
A(p, q) \/ A(q, p)      becomes   A(p, q)         if p and q have the same value, also across quantifiers
[](<>P \/ <>Q)          becomes   []<>(P \/ Q)    which needs no automaton; a negated premise WF gives it
"""

from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Term, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.temporal import (
    Connective,
    Ltl,
    StepAtom,
    always,
    both,
    either,
    eventually,
    is_propositional,
    operands,
    under,
)
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored

_MAX_TRANSITIONS: Final = 20_000

_TRUE: Final = both(())
_FALSE: Final = either(())


class StreettPair(Struct, frozen=True):
    """``<>[]stable \\/ []<>recurring``; None stands for FALSE."""

    stable: Ltl | None
    recurring: Ltl | None


class AutomatonEdge(Struct, frozen=True):
    """A transition of an automaton.

    guards     the propositional formulas that the step must satisfy.
    postponed  a bit for each ``<>F`` that this transition leaves to later steps.
    """

    guards: tuple[Ltl, ...]
    target: int
    postponed: int


class Automaton(Struct, frozen=True):
    """The transitions of each node; node 0 is the initial one.

    A cycle is accepted if no bit is postponed on all its transitions, and its steps satisfy the ``pairs``.
    """

    transitions: tuple[tuple[AutomatonEdge, ...], ...]
    pairs: tuple[StreettPair, ...]


def automata(formula: Ltl) -> Iterator[Automaton]:
    """Automata that together accept exactly the behaviours that satisfy the formula.

    Raises NotExplored if one of them is too large.
    """
    conjuncts = operands(formula, "and")
    pairs = {c: pair for c in conjuncts if (pair := _pair(c)) is not None}
    rest = [c for c in conjuncts if c not in pairs]
    split = next((c for c in rest if len(operands(c, "or")) != 1 and not is_propositional(c)), None)
    if split is None:
        yield Automaton(_transitions(tuple(rest)), tuple(pairs.values()))
        return
    for case in operands(split, "or"):
        yield from automata(
            Connective("and", (*operands(case, "and"), *(c for c in conjuncts if c != split)))
        )


def _pair(formula: Ltl) -> StreettPair | None:
    parts = operands(formula, "or")
    stable = [p for part in parts if (p := _stable(part)) is not None]
    recurring = [q for part in parts if (q := under(part, "always", "eventually")) is not None]
    if not parts or len(stable) > 1 or len(stable) + len(recurring) < len(parts):
        return None
    return StreettPair(stable[0] if stable else None, either(recurring) if recurring else None)


def _stable(formula: Ltl) -> Ltl | None:
    r"""``P /\ Q`` for ``<>([]P /\ []Q)``; None for a formula of another form."""
    if not isinstance(formula, Connective) or formula.op != "eventually":
        return None
    parts = [under(part, "always") for part in operands(formula.args[0], "and")]
    return None if None in parts else Connective("and", tuple(p for p in parts if p is not None))


def _transitions(initial: tuple[Ltl, ...]) -> tuple[tuple[AutomatonEdge, ...], ...]:
    """A node is the set of formulas that the rest of the behaviour must satisfy."""
    nodes, numbers = [initial], {frozenset(initial): 0}
    bits: dict[Ltl, int] = {}
    out, count = [], 0
    for node in nodes:  # grows during the iteration
        own: dict[AutomatonEdge, None] = {}
        for guards, later in _expansions(node, (), (), frozenset()):
            target = numbers.setdefault(frozenset(later), len(nodes))
            if target == len(nodes):
                nodes.append(later)
            promises = (f for f in later if isinstance(f, Connective) and f.op == "eventually")
            own[AutomatonEdge(guards, target, sum(bits.setdefault(f, 1 << len(bits)) for f in promises))] = (
                None
            )
            count += 1
            if count > _MAX_TRANSITIONS:
                raise NotExplored("the automaton of the temporal formula is too large")
        out.append(tuple(own))
    return tuple(out)


def _expansions(
    todo: tuple[Ltl, ...], guards: tuple[Ltl, ...], later: tuple[Ltl, ...], done: frozenset[Ltl]
) -> Iterator[tuple[tuple[Ltl, ...], tuple[Ltl, ...]]]:
    """The ways to satisfy ``todo``: what the first step must satisfy, and what the rest must."""
    if not todo:
        yield guards, later
        return
    first, rest, more = todo[0], todo[1:], done | {todo[0]}
    if first in done:
        yield from _expansions(rest, guards, later, done)
    elif not isinstance(first, Connective) or is_propositional(first):
        yield from _expansions(rest, (*guards, first), later, more)
    elif first.op == "and":
        yield from _expansions((*first.args, *rest), guards, later, more)
    elif first.op == "always":
        yield from _expansions((*first.args, *rest), guards, (*later, first), more)
    else:
        for case in first.args:
            yield from _expansions((case, *rest), guards, later, more)
        if first.op == "eventually":
            yield from _expansions(rest, guards, (*later, first), more)


def simplify_formula(instance: Instance, formula: Ltl) -> Ltl:
    """A formula that the same behaviours of the instance satisfy."""
    names: dict[Value, Term] = defaultdict(lambda: ref(fresh("value")))
    # The first of all formulas that differ only in bound variables, or in the order of operands.
    first: dict[object, Ltl] = {}

    def simplify(part: Ltl) -> Ltl:
        if not isinstance(part, StepAtom):
            args = [simplify(arg) for arg in part.args]
            return first.setdefault((part.op, frozenset(args)), _combine(part.op, args))
        bindings, reads = dict(part.bindings), instance.reads(part.term)
        if not reads.now and not reads.after and instance.is_trackable(part.term):
            with suppress(NotExplored):  # the failure is reported where the value is needed
                return _TRUE if instance.holds(part.term, given=bindings) == part.positive else _FALSE
        ground = substitute(part.term, {symbol: names[value] for symbol, value in bindings.items()})
        return first.setdefault((ground, part.positive), part)

    return simplify(formula)


def _combine(op: str, args: list[Ltl]) -> Ltl:
    if op == "and":
        return _FALSE if _FALSE in args else both(args)
    if op == "or":
        return _TRUE if _TRUE in args else either(args)
    if (body := args[0]) in (_TRUE, _FALSE):
        return body
    if op == "eventually":
        return eventually(body)
    goals = [under(part, "eventually") for part in operands(body, "or")]
    return always(body if None in goals else eventually(either(filter(None, goals))))
