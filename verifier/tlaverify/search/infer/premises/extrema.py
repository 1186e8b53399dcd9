r"""Corollaries of the types: a CHOOSE of a greatest or least element has a witness.

    \A f \in File : LET chosen == CHOOSE d \in drafts[f] : \A e \in drafts[f] : e.day <= d.day
                    IN  drafts[f] # {} => chosen \in drafts[f] /\ \A e \in drafts[f] : e.day <= chosen.day

The encoder knows this only for a CHOOSE without bound variables. In a corollary of its own, the variables are
Skolem constants, and the steps of the proof can then use it for all their values.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import Final

from tlaverify.check.session.prove import Prover
from tlaverify.kernel.binders import bind, forall, fresh, instantiate, let, open_bind
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.term import Bind, Binder, Bound, LetDef, Term, builtin, is_builtin, ref
from tlaverify.models.systems.verification_conditions import implication
from tlaverify.search.engine.effort import Effort
from tlaverify.search.infer.grammar.walk import walk
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.solvers.schedule.portfolio import probing

_EFFORT: Final = Effort("", 0.3)
"""A corollary is true only if its set is finite, so many candidates fail."""
_MAX_COROLLARIES: Final = 6
"""Each costs a query, and then becomes a premise of every step."""


def extremum_corollaries(problem: Problem, prover: Prover) -> tuple[Term, ...]:
    """The corollaries for the steps of the system that the prover derives from the types."""
    candidates = list(islice(dict.fromkeys(_candidates(problem)), _MAX_COROLLARIES))
    obligations = (implication(problem.system, problem.typing.formula, c) for c in candidates)
    options = probing(_EFFORT.apply(prover.options))
    return tuple(c for c, o in zip(candidates, obligations, strict=True) if all(prover.proved([o], options)))


def _candidates(problem: Problem) -> Iterator[Term]:
    own = problem.system.own
    for term, sorts in walk([problem.system.next], own, lambda call: call.op in own, lambda _: True, True):
        if not isinstance(term, Bind) or term.binder is not Binder.CHOOSE or mentions_next(term, own):
            continue
        domain, body = term.bounds[0].domain, term.body
        if domain is None or not isinstance(body, Bind) or not is_builtin(body.body, "<="):
            continue
        free, bounds = set(term.free), list[Bound]()
        for symbol, sort in reversed(sorts.items()):
            if symbol in free:
                bounds.insert(0, Bound(symbol, sort))
                free = free - {symbol} | sort.free
        formula = forall(bounds, _has_witness(term, domain, {*problem.system.module.scope.names}))
        if not free and variables_in(formula, own) and not mentions_next(formula, own):
            yield formula


def _has_witness(choice: Bind, domain: Term, taken: set[str]) -> Term:
    """Name the set, because the encoder recognises an extremum only if both binders have the same domain."""
    candidates, chosen = (fresh(unused_name(name, taken), rigid=False) for name in ("candidates", "chosen"))
    (bound,), body = open_bind(choice)
    named = bind(
        Binder.CHOOSE, (Bound(bound.symbol, ref(candidates)),), replace_terms(body, {domain: ref(candidates)})
    )
    witness = builtin("/\\", builtin("\\in", ref(chosen), ref(candidates)), instantiate(named, [ref(chosen)]))
    claim = builtin("=>", builtin("~", builtin("=", ref(candidates), builtin("{}"))), witness)
    return let([LetDef(candidates, (), domain, False), LetDef(chosen, (), named, False)], claim)
