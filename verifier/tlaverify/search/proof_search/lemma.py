"""Theorems as implications from premises to conclusions, with universally quantified variables."""

from __future__ import annotations

from msgspec import Struct

from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.rewrite import conjuncts, replace_symbols
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Apply, Bind, Binder, Symbol, Term, builtin, is_builtin, ref


class HornClause(Struct, frozen=True):
    """A lemma: for all values of ``variables``, ``premises`` give ``conclusions``."""

    variables: frozenset[Symbol]
    premises: tuple[Term, ...]
    conclusions: tuple[Term, ...]


def read_lemma(statement: Term | Sequent) -> HornClause | None:
    """The theorem as a lemma; None if it declares operators or has a nested ASSUME/PROVE as an assumption."""
    variables: dict[Symbol, Term] = {}
    premises: list[Term] = []
    goal = statement if isinstance(statement, Term) else statement.goal
    context = statement.context if isinstance(statement, Sequent) else ()
    for element in context:
        if isinstance(element, Sequent):
            return None
        if isinstance(element, Term):
            premises.extend(conjuncts(replace_symbols(element, variables)))
            continue
        if element.symbol.arity:
            return None
        variable = placeholder(f"?{element.symbol.name}")
        if element.domain is not None:
            premises.append(builtin("\\in", ref(variable), replace_symbols(element.domain, variables)))
        variables[element.symbol] = ref(variable)
    goal = replace_symbols(goal, variables)
    bound = {t.op for t in variables.values() if isinstance(t, Apply)}
    while True:
        if is_builtin(goal, "=>"):
            premises.extend(conjuncts(goal.args[0]))
            goal = goal.args[1]
        elif isinstance(goal, Bind) and goal.binder is Binder.FORALL:
            bounds, goal = open_bind(goal)
            for b in bounds:
                bound.add(b.symbol)
                if b.domain is not None:
                    premises.append(builtin("\\in", ref(b.symbol), b.domain))
        else:
            return HornClause(frozenset(bound), tuple(premises), tuple(conjuncts(goal)))
