"""Stronger forms of a goal that are easier to prove by induction."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import permutations

from tlaverify.kernel.binders import forall, fresh, instantiate, open_bind
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Term, builtin, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head


def guess_stronger_forms(goal: Term, system: TransitionSystem) -> Iterator[Term]:
    r"""The caller must test these guesses.

    done => P                          P, which is often true all the time
    Cardinality(Range(s)) = Len(s)     \A i, j \in DOMAIN s : s[i] = s[j] => i = j
    """
    claim = unfold_head(goal, system.own)
    if is_builtin(claim, "=>"):
        yield claim.args[1]
    for side in claim.args if is_builtin(claim, "=") else ():
        if isinstance(side, Apply) and side.op.name == "Cardinality":
            image = unfold_head(side.args[0], system.definitions)
            if isinstance(image, Bind) and image.binder is Binder.MAP and len(image.bounds) == 1:
                yield _state_injective(image)


def _state_injective(image: Bind) -> Term:
    bounds = [Bound(fresh(name), image.bounds[0].domain) for name in "ij"]
    elements = [ref(bound.symbol) for bound in bounds]
    values = [instantiate(image, [element]) for element in elements]
    return forall(bounds, builtin("=>", builtin("=", *values), builtin("=", *elements)))


def add_positions(lemma: Term) -> Term:
    r"""Let ``\A i \in D : n = i + s[i]`` also say where each value stands.  No trigger finds ``n - v``."""
    if not isinstance(lemma, Bind) or lemma.binder is not Binder.FORALL or len(lemma.bounds) > 1:
        return lemma
    (index,), law = open_bind(lemma)
    for total, mixed in permutations(law.args) if is_builtin(law, "=") and index.domain else ():
        if index.symbol in total.free or not is_builtin(mixed, "+") or ref(index.symbol) not in mixed.args:
            continue
        value = Bound(fresh("v"), builtin("Int"))
        place = builtin("-", total, ref(value.symbol))
        assert index.domain is not None
        instance = builtin("=>", builtin("\\in", place, index.domain), instantiate(lemma, [place]))
        return builtin("/\\", lemma, forall([value], instance))
    return lemma
