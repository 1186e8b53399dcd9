"""Prove ``\\A i \\in S : F`` for temporal formulas F by proving F for an arbitrary constant.

The temporal abstraction sees ``\\A i : []P(i)`` as an atom unless ``[]`` can be moved out of it.  For
a constant c of which nothing is known, ``[]P(c)`` is a formula of propositional temporal logic.

Before: ``\\A i : Q(i) |- [](\\A i \\in S : P(i) => <>P(i))``.
After:  ``Q(c) |- [](c \\in S => (P(c) => <>P(c)))``.

This is sound: c is fresh, so a proof for c covers every value.  A quantified fact holds for c, too.
"""

from collections.abc import Sequence

from tlaverify.kernel import rules
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.shapes import build_implication, is_universal, list_memberships
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.obligations.actions import expand_actions
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.temporal.distribute import distribute_modalities
from tlaverify.obligations.temporal.local import local_formula
from tlaverify.obligations.temporal.values import propose_constants

_SCOPE = "arbitrary$"  # not a legal module name


def for_arbitrary_constants(obligation: Obligation) -> Obligation | None:
    """Skolemise the goal's universal quantifiers around temporal formulas; None if there are none."""
    expander, levels = Expander(obligation.definitions, obligation.visible), Levels()
    new: list[Symbol] = []

    def constant(symbol: Symbol) -> Symbol:
        new.append(Symbol(f"{symbol.name.split('$')[0]}${len(new) + 1}", Kind.CONSTANT, scope=_SCOPE))
        return new[-1]

    def skolemised(goal: Term) -> Term:
        if is_builtin(goal, "=>"):
            given, inner = goal.args[0], skolemised(goal.args[1])
            known = [instance for part in conjuncts(given) for instance in _instances(part, new)]
            return builtin("=>", given, build_implication(known, inner))
        if not is_universal(goal):
            return goal
        if any(b.symbol.arity for b in goal.bounds) or levels.of(goal.body) is not Level.TEMPORAL:
            return goal
        bounds, body = open_bind(goal, constant)
        inside = list_memberships(bounds)
        body = skolemised(body)
        return build_implication(inside, body)

    goal = skolemised(distribute_modalities(expand_actions(expander.expand(obligation.goal))))
    if not new:
        return None
    facts = [
        restate(h, instance)
        for h in obligation.hypotheses
        if isinstance(h.statement, Term)
        for instance in _instances(distribute_modalities(expand_actions(expander.expand(h.statement))), new)
    ]
    return replace(
        obligation,
        goal=goal,
        hypotheses=(*obligation.hypotheses, *facts),
        declared=(*obligation.declared, *new),
    )


def with_instances(obligation: Obligation, *, wide: bool) -> Obligation | None:
    r"""Add instances of the universal facts for rigid values; None if there are none.

    ``ASSUME NEW i \in S PROVE F(i)`` gives ``c \in S => F(c)``, which holds whenever the fact does.
    """
    facts = []
    for hypothesis in obligation.hypotheses:
        statement = hypothesis.statement
        formula = statement if isinstance(statement, Term) else local_formula(statement)
        if formula is None or not (bounds := rules.prefix(formula)[0]):
            continue
        for values in propose_constants(bounds, obligation, wide=wide):
            if all(is_rigid(value) and not value.free for value in values):
                facts.append(restate(hypothesis, rules.instantiate(rules.assume(formula), values).term))
    return replace(obligation, hypotheses=(*obligation.hypotheses, *facts)) if facts else None


def _instances(fact: Term, constants: Sequence[Symbol]) -> list[Term]:
    """Instantiate a fact ``\\A i \\in S : P`` with each constant; empty if the fact has another form."""
    if not is_universal(fact) or len(fact.bounds) != 1:
        return []
    return [rules.instantiate(rules.assume(fact), [ref(constant)]).term for constant in constants]
