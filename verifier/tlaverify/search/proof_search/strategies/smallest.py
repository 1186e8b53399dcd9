r"""Take the smallest element of a set of natural numbers, by the library's theorem SmallestNatural.

Before: ``S \subseteq Nat``, ``S # {}`` |- ``\E m \in S : \A n \in S : m <= n``.
After:  ``P(k) == k \in S``; ``\E n \in Nat : P(n)``; some n has P, and no smaller number has it.
"""

from collections.abc import Iterator
from typing import Final

from tlaverify.check.proofs.draft import ByProof, StepsProof
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.term import Apply, Binder, Bound, Num, Term, builtin, conjunction, ref
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import expose_head

_RULE: Final = "SmallestNatural"


def pick_smallest(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove an existential goal over a non-empty set of natural numbers."""
    shown = expose_head(problem.goal, problem.definitions)
    domain = shown.bounds[0].domain if is_existential(shown) and len(shown.bounds) == 1 else None
    if domain is None or not problem.can_cite(_RULE):
        return
    predicate = problem.declare("P", 1)
    k, m = (fresh(problem.pick_name(name)) for name in ("k", "m"))

    def state_existence(holds: Term) -> Term:
        return bind(Binder.EXISTS, (Bound(m, builtin("Nat")),), holds)

    number = state_existence(builtin("\\in", ref(m), domain))
    if not all(problem.follow([number])):
        return
    smaller = builtin("..", Num(0), builtin("-", ref(m), Num(1)))
    none = bind(Binder.FORALL, (Bound(k, smaller),), builtin("~", Apply(predicate, (ref(k),))))
    define = problem.define(f"{predicate.name}({k.name})", builtin("\\in", ref(k), domain))
    first = problem.write_step(1, state_existence(Apply(predicate, (ref(m),))))
    least = state_existence(conjunction((Apply(predicate, (ref(m),)), none)))
    yield add_qed(define, first, problem.write_step(2, least, ByProof((f"<{problem.level}>1", _RULE))))
