r"""Replace the universally quantified variables of a goal by constants.

``\A k \in Nat : k > 9 => P(k)`` becomes ``k \in Nat, k > 9 |- P(k)``.
"""

from __future__ import annotations

from collections.abc import Mapping
from itertools import count

from msgspec import Struct

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Bind, Binder, Kind, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.unfold import unfold_head


class SkolemisedGoal(Struct, frozen=True):
    """A skolemised goal. Values that make ``stated`` TRUE and ``goal`` FALSE falsify the original goal.

    symbols  the new constants.
    stated   the new hypotheses.
    """

    symbols: tuple[Symbol, ...]
    stated: tuple[Term, ...]
    goal: Term


def skolemise_goal(goal: Term, definitions: Mapping[Symbol, Definition]) -> SkolemisedGoal:
    """Skolemise the goal: strip universal quantifiers, implications and definitions at its root."""
    symbols: list[Symbol] = []
    stated: list[Term] = []
    numbers = count()

    def constant(variable: Symbol) -> Symbol:
        return Symbol(f"{variable.name}!{next(numbers)}", Kind.CONSTANT, scope="witness")

    while True:
        if isinstance(goal, Bind) and goal.binder is Binder.FORALL:
            new, goal = open_bind(goal, constant)
            symbols += [b.symbol for b in new]
            stated += [builtin("\\in", ref(b.symbol), b.domain) for b in new if b.domain is not None]
        elif is_builtin(goal, "=>"):
            stated.append(goal.args[0])
            goal = goal.args[1]
        elif (unfolded := unfold_head(goal, definitions)) is not goal:
            goal = unfolded
        else:
            return SkolemisedGoal(tuple(symbols), tuple(stated), goal)
