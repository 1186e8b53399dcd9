"""State the axiom of CHOOSE for the CHOOSE terms in a sequent.

For ``c == CHOOSE x \\in S : P(x)`` this is ``(\\E x \\in S : P(x)) => c \\in S /\\ P(c)``.  And equivalent
predicates have the same choice: ``(\\A x : P(x) <=> Q(x)) => (CHOOSE x : P(x)) = (CHOOSE x : Q(x))``.  See
"Specifying Systems", 16.1.2.

The encoder states the first axiom, too, but for values of the sort U: elements of a product or of a set of
records lose their form there.  It does not compare two choices.
"""

from collections.abc import Iterator, Sequence
from itertools import combinations, islice
from typing import Final

from tlaverify.encodings.built import find_space
from tlaverify.kernel.binders import bind, forall, fresh_like, instantiate, open_bind
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, is_builtin, ref

_MAX_CHOOSE_TERMS: Final = 4
"""The largest number of CHOOSE terms, those of the goal first."""


def choice_facts(hypotheses: Sequence[Term], goal: Term, with_empty_set: bool = False) -> Iterator[Term]:
    """Instances of both axioms for the closed CHOOSE terms in the sequent.

    with_empty_set  whether a choice among sets also gets the first axiom with ``{}`` for x.
    """
    choices = closed_choices(hypotheses, goal)
    for c in choices:
        yield builtin("=>", bind(Binder.EXISTS, *open_bind(c)), _satisfies_predicate(c, c))
        if with_empty_set and is_builtin(find_space(c.bounds[0].domain), "SUBSET"):
            yield builtin("=>", _satisfies_predicate(c, builtin("{}")), _satisfies_predicate(c, c))
    for a, b in combinations(choices, 2):
        x = fresh_like(a.bounds[0].symbol)
        same = builtin("<=>", _satisfies_predicate(a, ref(x)), _satisfies_predicate(b, ref(x)))
        yield builtin("=>", forall((Bound(x, None),), same), builtin("=", a, b))


def closed_choices(hypotheses: Sequence[Term], goal: Term) -> list[Bind]:
    """The first closed CHOOSE terms in the sequent."""
    binds = (t for t in all_subterms((goal, *hypotheses)) if isinstance(t, Bind))
    found = dict.fromkeys(t for t in binds if t.binder is Binder.CHOOSE and not t.free)
    return list(islice(found, _MAX_CHOOSE_TERMS))


def _satisfies_predicate(choice: Bind, value: Term) -> Term:
    """The formula that says that ``value`` satisfies the predicate of the CHOOSE."""
    (bound,) = choice.bounds
    body = instantiate(choice, (value,))
    return body if bound.domain is None else builtin("/\\", builtin("\\in", value, bound.domain), body)
