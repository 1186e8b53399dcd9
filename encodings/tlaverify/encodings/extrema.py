r"""State that sets of numbers have a least and a greatest element, where a CHOOSE asks for one.

Before: ``CHOOSE x \in S : \A y \in S : x <= y`` occurs in the sequent.
After:  ``S # {} /\ (\A x \in S : x \in Nat) => \E x \in S : \A y \in S : x <= y`` is added.

The CHOOSE may also compare a part of each element, as in ``\A n \in S : n.bal <= m.bal``.

A solver for first-order logic cannot derive these facts, because they need induction.
"""

from collections.abc import Iterator, Sequence

from tlaverify.encodings.choices import closed_choices
from tlaverify.encodings.instances import spell_like
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.kernel.binders import bind, lambda_, open_bind
from tlaverify.kernel.rewrite import all_subterms, children, substitute
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import Apply, Bind, Binder, Term, is_builtin, ref


def extremum_facts(
    hypotheses: Sequence[Term], goal: Term, lemmas: Lemmas, sizes: bool = False
) -> Iterator[Fact]:
    """Instances of lemmas that say when the sequent's least and greatest elements exist.

    sizes  whether facts about finite sets follow.  They show that a part of an interval is finite.
    """
    choices = closed_choices(hypotheses, goal)
    if not choices:
        return
    parts = all_subterms((goal, *hypotheses))
    counts = sizes or any(isinstance(t, Apply) and t.op.scope == "FiniteSets" for t in parts)
    for choice in choices:
        yield from _facts(choice, counts, lemmas)


def _facts(choice: Bind, counts: bool, lemmas: Lemmas) -> Iterator[Fact]:
    """The formulas for one CHOOSE.

    counts  whether a set may be shown to be finite.
    """
    (bound,), every = open_bind(choice)
    if bound.domain is None or not is_universal(every):
        return
    if len(every.bounds) != 1 or every.bounds[0].domain != bound.domain or not is_builtin(every.body, "<="):
        return
    (other,), comparison = open_bind(every)
    x, y = bound.symbol, other.symbol
    less, more = children(comparison)
    least, greatest = more == substitute(less, {x: ref(y)}), less == substitute(more, {x: ref(y)})
    if least == greatest or y in (less if least else more).free:
        return
    value = lambda_([x], less if least else more)
    names = ["LeastNatural" if least else "GreatestBounded"]
    if counts:
        names.append("LeastFinite" if least else "GreatestFinite")
    for name in names:
        # This is the premise of the axiom of CHOOSE, which is discharged if it is spelled the same.
        yield spell_like(lemmas.instance(name, value, bound.domain), bind(Binder.EXISTS, (bound,), every))
