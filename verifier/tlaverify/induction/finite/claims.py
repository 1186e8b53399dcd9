"""Let the evaluator confirm what a model of a circuit claims."""

from __future__ import annotations

from tlaverify.kernel.binders import exists, fresh, open_bind
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Bound,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Undefined
from tlaverify.models.systems.unfold import unfold_head


def evaluate_claim(claim: Term, meaning: Interpretation) -> bool | Undefined:
    """The evaluator may run out of steps in nested powersets, so it first tries only the solver's subsets."""
    subsets = fresh("subsets")

    def narrow(formula: Term) -> Term:
        """The result implies the formula."""
        head = unfold_head(formula, meaning.definitions)
        if is_builtin_of(head, ("/\\", "\\/")):
            return builtin(head.op.name, *map(narrow, head.args))
        if not isinstance(head, Bind) or head.binder is not Binder.EXISTS:
            return formula
        bounds, body = open_bind(head)
        large = {b.symbol: b.domain for b in bounds if is_builtin(b.domain, "SUBSET")}
        tests = [builtin("\\in", ref(symbol), domain) for symbol, domain in large.items()]
        narrower = (Bound(b.symbol, ref(subsets)) if b.symbol in large else b for b in bounds)
        return exists(narrower, conjunction([*tests, narrow(body)]))

    found = frozenset(witness for witness in meaning.witnesses if isinstance(witness, frozenset))
    if found and truth(narrow(claim), replace(meaning, bound={subsets: found})) is True:
        return True
    return truth(claim, meaning)
