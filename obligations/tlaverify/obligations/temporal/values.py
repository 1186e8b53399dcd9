"""Propose values for the variables of a universal fact in a temporal step.  This is a search."""

from collections.abc import Iterator, Sequence
from itertools import islice, product
from typing import Final

from tlaverify.kernel.declarations import is_local
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Apply, Bound, Term, is_builtin, ref

_MAX_INSTANCES: Final = 9


def propose_constants(
    bounds: Sequence[Bound], obligation: Obligation, *, wide: bool
) -> Iterator[tuple[Term, ...]]:
    """Tuples of values for the variables: the proof's constants, or known members of their sets.

    wide  whether to propose more than the likeliest tuple, which has the constants of the same names.
    """
    facts = (
        p for h in obligation.hypotheses if isinstance(h.statement, Term) for p in conjuncts(h.statement)
    )
    members = [fact.args for fact in facts if is_builtin(fact, "\\in")]
    constants: list[Term] = [ref(s) for s in reversed(obligation.declared) if is_local(s) and not s.arity]

    def values(bound: Bound) -> list[Term]:
        found = [element for element, domain in members if domain == bound.domain] or constants
        name = bound.symbol.name.partition("$")[0]
        return sorted(filter(is_rigid, found), key=lambda v: not (isinstance(v, Apply) and v.op.name == name))

    return islice(product(*map(values, bounds)), _MAX_INSTANCES if wide else 1)
