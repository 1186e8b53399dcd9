r"""Compare two functions whose values are counts at one argument.

Before: the goal ``ToBag(q') = b'`` and the hypothesis ``ToBag(q) = b``.
After:  the functions of the goal differ at a new constant x, and those of the hypothesis agree there.

Equal domains such as the ranges of two sequences make a solver find witnesses for each other without end.
"""

from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sum_definitions import is_count
from tlaverify.kernel import rules
from tlaverify.kernel.branch import Branch
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Term, builtin, is_builtin, ref


def compare_pointwise(state: Branch, goal: Term, lemmas: Lemmas) -> Term:
    """Returns FALSE if the negated goal has become hypotheses, and otherwise the goal."""
    if not _compares_counts(goal):
        return goal
    equations = [h for h in state.hypotheses if _compares_counts(h)]
    denial = builtin("~", goal)
    differ = rules.modus_ponens(lemmas.instance("DifferSomewhere", *children(goal)), rules.assume(denial))
    count = len(state.constants)
    state.assume(rules.consequence(differ, {denial, *lemmas.stated}))
    point = ref(state.constants[count])
    for h in equations:
        agree = rules.modus_ponens(lemmas.instance("AgreeEverywhere", *children(h), point), rules.assume(h))
        state.assume(rules.consequence(agree, {h, *lemmas.stated}))
        if all(map(is_function, children(h))):  # any other equation may give a variable its form
            state.drop(h)
    return builtin("FALSE")


def _compares_counts(formula: Term) -> bool:
    sides = filter(is_function, formula.args) if is_builtin(formula, "=") else ()
    return any(is_count(term) and term.free for side in sides for term in subterms(side))
