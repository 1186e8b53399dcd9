r"""Compare two functions whose values are counts at one argument.

Before: the goal ``ToBag(q') = b'`` and the hypothesis ``ToBag(q) = b``.
After:  the goal is FALSE.  Its functions differ at a new constant x, and those of the hypothesis agree there.

Equal domains such as the ranges of two sequences make a solver find witnesses for each other without end.
"""

from collections.abc import Iterator, Sequence

from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sum_definitions import is_count
from tlaverify.kernel import rules
from tlaverify.kernel.rewrite import all_subterms, children, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_function, is_universal
from tlaverify.kernel.term import Term, builtin, is_builtin, is_builtin_of


def state_difference(goal: Term, lemmas: Lemmas) -> Fact | None:
    """That the two sides differ somewhere.  It follows from the negated goal.  None for other goals."""
    if not _compares_counts(goal):
        return None
    lemma = lemmas.instance("DifferSomewhere", *children(goal))
    return rules.modus_ponens(lemma, rules.assume(builtin("~", goal)))


def list_instances(known: Sequence[Term], point: Term, lemmas: Lemmas) -> Iterator[tuple[Fact, Term | None]]:
    """What the hypotheses say about counts at the point, each with the one that it replaces, if any."""
    for h in known:
        if _compares_counts(h):
            fact = rules.modus_ponens(
                lemmas.instance("AgreeEverywhere", *children(h), point), rules.assume(h)
            )
            # Any other equation may give a variable its form.
            yield fact, h if all(map(is_function, children(h))) else None
        elif is_universal(h) and len(h.bounds) == 1 and _has_open_count(h):
            yield rules.instantiate(rules.assume(h), [point]), None if h.domains else h  # a law has no domain


def lists_numbers(known: Sequence[Term]) -> bool:
    """Whether a sequence may hold numbers.  A count has another symbol where the point is known as one."""
    types = (term for term in all_subterms(known) if is_builtin(term, "Seq"))
    return any(is_builtin_of(term, ("Nat", "Int", "..")) for term in all_subterms(types))


def _compares_counts(formula: Term) -> bool:
    sides = filter(is_function, formula.args) if is_builtin(formula, "=") else ()
    return any(map(_has_open_count, sides))


def _has_open_count(term: Term) -> bool:
    return any(is_count(part) and part.free for part in subterms(term))
