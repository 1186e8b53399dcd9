r"""Compare two functions whose values are counts at one argument.

Before: the goal ``ToBag(q') = b'`` and the hypothesis ``ToBag(q) = b``.
After:  the goal is FALSE.  Its functions differ at a new constant x, and those of the hypothesis agree there.

Equal domains such as the ranges of two sequences make a solver find witnesses for each other without end.
"""

from collections.abc import Iterator

from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sum_definitions import is_count
from tlaverify.kernel import rules
from tlaverify.kernel.branch import Branch
from tlaverify.kernel.rewrite import all_subterms, children, subterms
from tlaverify.kernel.shapes import is_function, is_universal
from tlaverify.kernel.term import Term, builtin, is_builtin, is_builtin_of, ref


def compare_pointwise(state: Branch, goal: Term, lemmas: Lemmas) -> Iterator[tuple[Branch, Term]]:
    """Sequents that together imply the given one.  For any other goal, that is the only one."""
    if not _compares_counts(goal):
        yield state, goal
        return
    given = state.hypotheses
    denial = builtin("~", goal)
    differ = rules.modus_ponens(lemmas.instance("DifferSomewhere", *children(goal)), rules.assume(denial))
    count = len(state.constants)
    state.assume(rules.consequence(differ, {denial, *lemmas.stated}))
    point = ref(state.constants[count])
    for h in given:
        if _compares_counts(h):
            agree = rules.modus_ponens(
                lemmas.instance("AgreeEverywhere", *children(h), point), rules.assume(h)
            )
            state.assume(rules.consequence(agree, {h, *lemmas.stated}))
            if all(map(is_function, children(h))):  # any other equation may give a variable its form
                state.drop(h)
        elif is_universal(h) and len(h.bounds) == 1 and _has_open_count(h):
            state.add(rules.instantiate(rules.assume(h), [point]))
            if not h.domains:  # a law, which would only slow the solver down
                state.drop(h)
    if not any(map(_is_set_of_lists_of_numbers, all_subterms(given))):
        yield state, builtin("FALSE")
        return
    # A counted set gets another symbol wherever x is known to be a number, so each case must come first.
    is_number = builtin("\\in", point, builtin("Int"))
    for case in (is_number, builtin("~", is_number)):
        branch = state.copy()
        later = [h for h in state.hypotheses if point in subterms(h)]
        for h in later:
            branch.drop(h)
        for h in (case, *later):
            branch.assume_part(h)
        yield branch, builtin("FALSE")


def _compares_counts(formula: Term) -> bool:
    sides = filter(is_function, formula.args) if is_builtin(formula, "=") else ()
    return any(map(_has_open_count, sides))


def _has_open_count(term: Term) -> bool:
    return any(is_count(part) and part.free for part in subterms(term))


def _is_set_of_lists_of_numbers(term: Term) -> bool:
    return is_builtin(term, "Seq") and any(is_builtin_of(t, ("Nat", "Int", "..")) for t in subterms(term))
