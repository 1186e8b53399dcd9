"""A constant operator has equal values for operator arguments that agree everywhere (ADR 074).

These facts would slow down the proofs that do not need them, so only one late strategy adds them.
"""

from collections.abc import Iterable
from itertools import islice
from typing import Final

from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.rewrite import beta, subterms
from tlaverify.kernel.rigidity import is_modal
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bound, Lambda, Level, Term, builtin, conjunction, ref
from tlaverify.obligations.expand import Expander

_MAX_PAIRS: Final = 6


def with_congruences(obligation: Obligation) -> Obligation:
    r"""Add ``(\A x : F(x) = G(x)) /\ a = b => Op(F, a) = Op(G, b)`` for hidden constant operators."""
    expander = Expander(obligation.definitions, obligation.visible)

    def calls(statements: Iterable[object]) -> dict[Apply, None]:
        parts = (t for s in statements if isinstance(s, Term) for t in subterms(expander.expand(s)))
        return dict.fromkeys(t for t in parts if isinstance(t, Apply) and _is_extensional(t, obligation))

    wanted = list(calls([obligation.goal]))
    if not wanted:
        return obligation
    known = list(calls([obligation.goal, *(h.statement for h in obligation.hypotheses)]))
    pairs = ((a, b) for n, a in enumerate(wanted) for b in known[n + 1 :] if a.op == b.op)
    facts = []
    for a, b in islice(pairs, _MAX_PAIRS):
        same = conjunction([_agree(x, y) for x, y in zip(a.args, b.args, strict=True)])
        facts.append(builtin("=>", same, builtin("=", a, b)))
    # As premises of the goal, they claim nothing about later states.
    return (
        replace(obligation, goal=builtin("=>", conjunction(facts), obligation.goal)) if facts else obligation
    )


def _is_extensional(call: Apply, obligation: Obligation) -> bool:
    """Whether the closed call has operator arguments, and depends only on their values in this state."""
    operators = [a for a in call.args if isinstance(a, Lambda)]
    definition = obligation.definitions.get(call.op) if operators else None
    if definition is None or definition.recursive or call.free or call.op.level is not Level.CONSTANT:
        return False
    if len(operators) != sum(p.arity > 0 for p in definition.params):
        return False
    open_parts = (t for operator in operators for t in subterms(operator.body) if t.free)
    return not any(
        is_modal(t) or (isinstance(t, Apply) and t.op.level is not Level.CONSTANT) for t in open_parts
    )


def _agree(a: Term, b: Term) -> Term:
    if not (isinstance(a, Lambda) and isinstance(b, Lambda)):
        return builtin("=", a, b)
    variables = [fresh(p.name) for p in a.params]
    values = tuple(map(ref, variables))
    return forall((Bound(v, None) for v in variables), builtin("=", beta(a, values), beta(b, values)))
