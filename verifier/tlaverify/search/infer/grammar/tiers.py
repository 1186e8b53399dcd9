r"""Build more atoms from the first ones: quantify parameters, then combine two atoms under one quantifier.

<<n, v>> \in votes                     gives  \E n \in Node : <<n, v>> \in votes
n \in alive,  <<n, v>> \in votes       give   \E n \in q : n \in alive /\ <<n, v>> \notin votes
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations, product
from typing import Final

from tlaverify.induction.problem.type_structure import Template
from tlaverify.kernel.binders import bind, fresh, placeholder
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.samples.atoms import Atom

_MAX_PARAMETERS: Final = 3
"""The number of an atom's ground instances grows exponentially with its parameters."""


def is_bounded(term: Term, definitions: Definitions) -> bool:
    r"""Whether each variable with an infinite domain occurs on the left of a conjunct ``e \in S``.

    A small instance has only some elements of an infinite set, so it cannot evaluate other quantifiers.
    """
    if not isinstance(term, Bind):
        return True
    sorts = ((b.symbol, b.domain) for b in term.bounds if b.domain and not b.domain.free)
    wide = {s for s, sort in sorts if is_builtin_of(unfold_head(sort, definitions), ("Nat", "Int", "Seq"))}
    if term.binder is Binder.EXISTS:
        for part in term.body.args if is_builtin(term.body, "/\\") else (term.body,):
            if is_builtin(part, "\\in"):
                wide -= part.args[0].free
    return not wide and is_bounded(term.body, definitions)


def quantify_atoms(atoms: Sequence[Atom]) -> Iterator[Template]:
    """Each atom with some of its parameters quantified."""
    for atom in atoms:
        bounds = [Bound(p, s) for p, s in zip(atom.parameters, atom.sorts, strict=True)]
        for count in range(1, len(bounds) + 1):
            for chosen in combinations(bounds, count):
                rest = tuple(b for b in bounds if b not in chosen)
                for binder in (Binder.EXISTS, Binder.FORALL):
                    yield Template(bind(binder, chosen, atom.term), rest)


def pair_atoms(atoms: Sequence[Atom], families: Mapping[Term, Term], inside: bool) -> Iterator[Template]:
    r"""``\E x \in S : a(x) /\ b(x)``, where each atom may be negated.

    inside  whether S is a parameter that ranges over a family, such as Quorum.  Else S is the sort of x.
    """
    basic = [a for a in atoms if a.tier == 0 and _is_plain(a.term)]
    for sort in dict.fromkeys(s for a in basic for s in a.sorts):
        if inside and sort not in families:
            continue
        places = [(a, i) for a in basic for i, s in enumerate(a.sorts) if s == sort]
        for (a, i), (b, j) in combinations(places, 2):
            if a is not b:
                for bounds, left, right in _join_atoms(a, i, b, j):
                    x = Bound(_X, sort)
                    if inside:
                        x, bounds = Bound(_X, ref(_SET)), (*bounds, Bound(_SET, families[sort]))
                    if len(bounds) > _MAX_PARAMETERS:
                        continue
                    for one, two in product((left, builtin("~", left)), (right, builtin("~", right))):
                        yield Template(bind(Binder.EXISTS, (x,), builtin("/\\", one, two)), bounds)


def _is_plain(term: Term) -> bool:
    """Whether the formula has no quantifier, or only one over a set in the state."""
    if not isinstance(term, Bind):
        return True
    return any(map(is_variable, all_subterms(term.domains)))


_X: Final = fresh("x")
_SET: Final = fresh("S")


def _join_atoms(a: Atom, i: int, b: Atom, j: int) -> Iterator[tuple[tuple[Bound, ...], Term, Term]]:
    """Apply both atoms to x, as the i-th and j-th argument.

    The other parameters of the second atom are new, or equal to parameters of the first.
    """
    own = [placeholder(f"y{k}") for k in range(len(a.sorts))]
    first = tuple(Bound(own[k], s) for k, s in enumerate(a.sorts) if k != i)
    left = a.apply(ref(_X if k == i else own[k]) for k in range(len(own)))
    others = [k for k in range(len(b.sorts)) if k != j]
    choices = [[None, *(f.symbol for f in first if f.domain == b.sorts[k])] for k in others]
    for pick in product(*choices):
        new = {k: placeholder(f"z{k}") for k, shared in zip(others, pick, strict=True) if shared is None}
        chosen = {k: shared or new[k] for k, shared in zip(others, pick, strict=True)}
        right = b.apply(ref(_X if k == j else chosen[k]) for k in range(len(b.sorts)))
        yield (*first, *(Bound(s, b.sorts[k]) for k, s in new.items())), left, right
