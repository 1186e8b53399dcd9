"""Prove ``IsFiniteSet(S)`` from a finite superset, or from the sets that S is built from.

Before: ``IsFiniteSet(Sent')`` where ``IsFiniteSet(Sent)`` and ``msgs' = msgs \\cup {m}`` are known.
After:  ``Sent' \\subseteq Sent \\cup {m}``; the theorems about finite sets then prove the goal.

Before: ``IsFiniteSet({<<x, y>> : x \\in S, y \\in T} \\cup U)``.
After:  both sides of the union are finite. For the first, ``S \\X T`` is finite, and the set is its image.
"""

from collections.abc import Iterator
from functools import partial
from itertools import combinations, islice
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.induction.problem.finiteness import list_finiteness_premises
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Kind, Term, builtin, is_builtin, ref
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed

_MAX_PARTS: Final = 4
"""The largest number of finite sets, and of elements, that supersets are built from.

Each pair costs a query.
"""


def prove_finiteness(problem: Subgoal) -> Iterator[StepsProof]:
    """Try as a superset: a set known to be finite, the union of two, or one with an additional element."""
    definitions = problem.definitions
    if (wanted := match_finite_set(problem.goal, definitions)) is None:
        return
    known = (match_finite_set(fact, definitions) for fact in problem.known)
    finite = list(islice(dict.fromkeys(s for s in known if s is not None), _MAX_PARTS))
    constants = [s for s in reversed(problem.obligation.declared) if s.kind is Kind.CONSTANT and not s.arity]
    elements = [ref(s) for s in constants[:_MAX_PARTS]]
    larger = [
        *finite,
        *(builtin("\\cup", s, builtin("{}", e)) for s in finite for e in elements),
        *(builtin("\\cup", a, b) for a, b in combinations(finite, 2)),
    ]
    queries = [builtin("\\subseteq", wanted, s) for s in larger]
    for part, holds in zip(queries, problem.follow(queries), strict=True):
        if holds:
            yield add_qed(problem.write_step(1, part))
            break
    if any(symbol.name == "IsFiniteSet" for symbol in definitions):
        shown = unfold_head(wanted, definitions)
        if steps := list_finiteness_premises(shown, wanted, partial(state_finite, problem)):
            yield add_qed(*problem.write_steps(steps))


def state_finite(problem: Subgoal, value: Term) -> Term:
    operator = next(s for s in problem.definitions if s.name == "IsFiniteSet")
    return Apply(operator, (value,))


def match_finite_set(term: Term, definitions: Definitions) -> Term | None:
    """The set S if the formula is ``IsFiniteSet(S)``, possibly primed or defined under another name."""
    while isinstance(term, Apply):
        if is_builtin(term, "'"):
            inner = match_finite_set(term.args[0], definitions)
            return None if inner is None else builtin("'", inner)
        if term.op.kind is not Kind.DEFINED:
            return None
        if term.op.name == "IsFiniteSet":
            return term.args[0]
        definition = definitions.get(term.op)
        if definition is None or definition.recursive:
            return None
        term = expand_call(definition, term.args)
    return None
