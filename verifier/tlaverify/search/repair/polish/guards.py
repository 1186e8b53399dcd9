r"""State lemmas under the guard that other lemmas use, such as ``pc[p] # "idle"``.

Before: ``\A p \in P : 0 < next => ticket[p] < next``
After:  ``\A p \in P : pc[p] # "idle" => ticket[p] < next``

The learner takes any condition that fits the reachable states.  Its lemma may then speak of stale values, and
need further lemmas about those.  These become needless under the common guard.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from itertools import compress
from typing import Final

from tlaverify.kernel.binders import exists, forall, open_bind, placeholder
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, conjunction, ref
from tlaverify.search.infer.clauses.simplify import clause_of
from tlaverify.search.repair.polish.consequences import can_change_premise, overlapping_invariants
from tlaverify.search.repair.polish.found import provable
from tlaverify.search.repair.polish.invariant import SharedInvariant, claim_of
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.workbench import Workbench

_ELEMENT: Final = placeholder("element")


def use_common_guard(bench: Workbench, joined: JoinedProofs) -> None:
    """Restate each lemma that lacks the guard, if all steps can be proved with its new form."""
    if len(joined.invariants) > 1:  # they may share a lemma
        return
    for invariant in overlapping_invariants(joined):
        lemmas = [name for name in invariant.preserved if name in joined.formulas.keys() - joined.required]
        if (common := common_guard(joined.formulas[name] for name in lemmas)) is None:
            continue
        for name in lemmas:
            if (formula := with_guard(joined.formulas[name], *common)) is not None:
                _try_restating(bench, joined, invariant, name, formula)


def common_guard(lemmas: Iterable[Term]) -> tuple[Term, Term] | None:
    """A set, and the condition on one element that most lemmas have; None unless two lemmas share one."""
    counts: Counter[tuple[Term, Term]] = Counter()
    for lemma in lemmas:
        bounds, given, _ = clause_of(lemma)
        guards = (
            (bound.domain, substitute(condition, {bound.symbol: ref(_ELEMENT)}))
            for bound in bounds
            for condition in given
            if bound.domain and condition.free == {bound.symbol} and variables_in(condition, {})
        )
        counts.update(dict.fromkeys(guards, 1))
    return next((guard for guard, count in counts.most_common(1) if count > 1), None)


def with_guard(lemma: Term, domain: Term, guard: Term) -> Term | None:
    """The lemma with the guard on its witness, or in place of conditions that ignore the element."""
    bounds, given, shown = clause_of(lemma)
    if not given or len(shown) != 1 or {*variables_in(guard, {})} & {*variables_in(lemma, {})}:
        return None
    (result,) = shown

    def guards_of(variables: Iterable[Bound]) -> list[Term]:
        return [substitute(guard, {_ELEMENT: ref(b.symbol)}) for b in variables if b.domain == domain]

    if isinstance(result, Bind) and result.binder is Binder.EXISTS:
        witnesses, body = open_bind(result)
        guards = guards_of(witnesses)
        result = exists(witnesses, conjunction([*guards, *conjuncts(body)]))
    elif any(condition.free for condition in given):
        return None
    else:
        given = guards = guards_of(bounds)
    return forall(bounds, builtin("=>", conjunction(given), result)) if guards else None


def _try_restating(
    bench: Workbench, joined: JoinedProofs, invariant: SharedInvariant, lemma: str, formula: Term
) -> None:
    steps, every = [invariant.preserved[lemma], *invariant.users_of(lemma)], [*invariant.preserved]
    if not can_change_premise(steps, lemma):
        return
    context, unit = joined.context(), replace(joined.above[lemma], statement=joined.text(formula))
    context = replace(context, units=tuple(unit if u.name == lemma else u for u in context.units))
    if not all(provable(bench, context, [claim_of(invariant.initially[lemma])])):
        return
    changed = []
    for step in steps:
        forms = step, invariant.with_conjuncts(step, lemma, every)  # needless premises go later
        proved = next(
            compress(forms, provable(bench, context, [*map(claim_of, forms)], joined.over_numbers)), None
        )
        if proved is None:
            return
        changed.append(proved)
    for step in changed:
        invariant.steps_with(step.label)[step.label] = step
    joined.restate(invariant, lemma, formula)
