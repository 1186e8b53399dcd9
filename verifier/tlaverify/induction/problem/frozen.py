r"""Frozen variables: no step changes them, so what ``Init`` says about them always holds.

An example is a network topology that is chosen at the start: ``link \in [Node -> Node]``, and
``\A x \in Node : link[x] # x``.
"""

from __future__ import annotations

from collections import Counter

from tlaverify.kernel.mentions import reached, variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, builtin, is_builtin
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts


def list_frozen_facts(system: TransitionSystem) -> tuple[Term, ...]:
    r"""The conjuncts of ``Init`` that mention only frozen variables, except types ``v \in S``."""
    changed = _find_changed_variables(system)
    if changed is None:
        return ()
    frozen = []
    for fact in all_conjuncts(system.init, system.definitions):
        variables = variables_in(fact, system.definitions)
        if variables and changed.isdisjoint(variables) and not _is_type(fact):
            frozen.append(fact)
    return tuple(frozen)


def _is_type(fact: Term) -> bool:
    r"""Whether the formula is ``v \in S`` for a variable v."""
    if not is_builtin(fact, "\\in"):
        return False
    return isinstance(fact.args[0], Apply) and fact.args[0].op.kind is Kind.VARIABLE


def _find_changed_variables(system: TransitionSystem) -> set[Symbol] | None:
    """The variables that a step may change.

    These are the variables that occur primed other than in ``v' = v``, and those outside the subscript of the
    next-state relation.

    None if a definition primes its parameter, so that the variables are unknown.
    """
    out = set(system.variables) - set(variables_in(system.subscript, system.definitions))
    for body in reached([system.next], system.definitions):
        parts = [t for t in subterms(body) if isinstance(t, Apply)]
        primed = Counter(t.args[0] for t in parts if is_builtin(t, "'"))
        primed.subtract(t.args[1] for t in parts if _says_same(t))
        for term in +primed:
            if any(s.kind is Kind.BOUND for s in term.free):
                return None
            out |= set(variables_in(term, system.definitions))
    return out


def _says_same(term: Apply) -> bool:
    """Whether the formula is ``v' = v``."""
    return is_builtin(term, "=") and term.args[0] == builtin("'", term.args[1])
