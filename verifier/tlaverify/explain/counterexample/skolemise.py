r"""Replace the universally quantified variables of a goal by constants.

``\A k \in Nat : k > 9 => P(k)`` becomes ``k \in Nat, k > 9 |- P(k)``.
"""

from itertools import count

from msgspec import Struct

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_universal, list_memberships
from tlaverify.kernel.term import Kind, Symbol, Term, is_builtin
from tlaverify.models.systems.unfold import unfold_head


class SkolemisedGoal(Struct, frozen=True):
    """A skolemised goal. Values that make ``stated`` TRUE and ``goal`` FALSE falsify the original goal.

    symbols  the new constants.
    stated   the new hypotheses.
    """

    symbols: tuple[Symbol, ...]
    stated: tuple[Term, ...]
    goal: Term


def skolemise_goal(goal: Term, definitions: Definitions) -> SkolemisedGoal:
    """Skolemise the goal: strip universal quantifiers, implications and definitions at its root."""
    symbols: list[Symbol] = []
    stated: list[Term] = []
    numbers = count()

    def constant(variable: Symbol) -> Symbol:
        return Symbol(f"{variable.name}!{next(numbers)}", Kind.CONSTANT, scope="witness")

    while True:
        if is_universal(goal):
            new, goal = open_bind(goal, constant)
            symbols += [b.symbol for b in new]
            stated += list_memberships(new)
        elif is_builtin(goal, "=>"):
            stated.append(goal.args[0])
            goal = goal.args[1]
        elif (unfolded := unfold_head(goal, definitions)) is not goal:
            goal = unfolded
        else:
            return SkolemisedGoal(tuple(symbols), tuple(stated), goal)
