"""Prove an equality by extensionality of sequences, functions or sets.

Before: ``s = t`` where both are sequences.
After:  ``Len(s) = Len(t)``; ``s[i] = t[i]`` for each i in ``1 .. Len(s)``.
"""

from __future__ import annotations

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.operators import SETS
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Bound,
    Kind,
    Level,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import expose_head


def prove_by_extensionality(problem: Subgoal) -> Iterator[StepsProof]:
    """Reduce an equality to two inclusions, or to equal lengths or domains and equal elements."""
    obligation = problem.obligation
    if level_of(obligation.goal, obligation.definitions) is Level.TEMPORAL:
        return
    shown = expose_head(obligation.goal, obligation.definitions)
    if not is_builtin(shown, "="):
        return
    a, b = shown.args
    if any(_is_set(unfold_head(t, obligation.definitions)) for t in (a, b)):
        both = (builtin("\\subseteq", a, b), builtin("\\subseteq", b, a))
        yield add_qed(*(problem.write_step(n, part) for n, part in enumerate(both, 1)))
        return
    index = Symbol(problem.pick_name("i"), Kind.CONSTANT, scope="draft")
    same = builtin("=", *(builtin("APPLY", t, ref(index)) for t in (a, b)))
    ways = [
        (builtin("=", builtin("Len", a), builtin("Len", b)), builtin("..", Num(1), builtin("Len", a))),
        (builtin("=", builtin("DOMAIN", a), builtin("DOMAIN", b)), builtin("DOMAIN", a)),
    ]
    bound = fresh(index.name)
    each = builtin("=", *(builtin("APPLY", t, ref(bound)) for t in (a, b)))
    queries = [
        builtin("=>", builtin("/\\", size, bind(Binder.FORALL, (Bound(bound, domain),), each)), shown)
        for size, domain in ways
    ]
    for (size, domain), enough in zip(ways, problem.follow(queries), strict=True):
        if enough:
            yield add_qed(
                problem.write_step(1, size), problem.write_step(2, Sequent((New(index, domain),), same))
            )
            return


def state_concatenation_indices(problem: Subgoal) -> Iterator[StepsProof]:
    r"""If a formula mentions ``s \o t``, state that ``(s \o t)[Len(s) + i] = t[i]``."""
    obligation = problem.obligation
    if level_of(obligation.goal, obligation.definitions) is Level.TEMPORAL:
        return
    joined = dict.fromkeys(
        t
        for fact in (*problem.known, obligation.goal)
        for t in subterms(fact)
        if is_builtin(t, "\\o") and not t.free
    )
    steps = []
    for element in dict.fromkeys(subterms(obligation.goal)):
        if not is_builtin(element, "APPLY") or element.free:
            continue
        for whole in joined:
            front, back = whole.args
            if back == element.args[0]:
                index = builtin("+", builtin("Len", front), element.args[1])
                steps.append(builtin("=", element, builtin("APPLY", whole, index)))
    if steps:
        yield add_qed(*(problem.write_step(n, t) for n, t in enumerate(steps, 1)))


def _is_set(term: Term) -> bool:
    """Whether the outermost operator of the term makes a set."""
    if isinstance(term, Bind):
        return term.binder in (Binder.FILTER, Binder.MAP)
    return is_builtin_of(term, SETS)
