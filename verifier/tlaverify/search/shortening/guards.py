r"""State lemmas under the guard that other lemmas use, such as ``pc[p] # "idle"``.

Before: ``\A p \in P : 0 < next => ticket[p] < next``
After:  ``\A p \in P : pc[p] # "idle" => ticket[p] < next``

The learner takes any condition that fits the reachable states.  Its lemma may then speak of stale values, and
need further lemmas about those.  These become needless under the common guard.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from copy import copy
from itertools import compress
from typing import Final

from tlaverify.induction.graph.graph import print_formula
from tlaverify.induction.graph.outline import Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.induction.problem.formulas import split_clause
from tlaverify.kernel.binders import exists, forall, open_bind, placeholder
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, conjunction, ref
from tlaverify.search.shortening.consequences import can_change_premise, has_overlapping_lemmas
from tlaverify.search.shortening.names import name_lemma, suggest_titles
from tlaverify.search.shortening.simplify import negate
from tlaverify.search.shortening.steps import check_edits

_ELEMENT: Final = placeholder("element")


def use_common_guard(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    """Restate each lemma that lacks the guard, if all cells can be proved with its new form."""
    if not has_overlapping_lemmas(graph, outline):
        return
    common = find_common_guard(graph.rows[name].formula for name in graph.own_lemmas)
    if common is None:
        return
    for name in graph.own_lemmas:
        if (formula := add_guard(graph.rows[name].formula, *common)) is not None:
            _try_restating(graph, outline, trials, name, formula)


def find_common_guard(lemmas: Iterable[Term]) -> tuple[Term, Term] | None:
    """A set, and the condition on one element that most lemmas have; None unless two lemmas share one."""
    counts: Counter[tuple[Term, Term]] = Counter()
    for lemma in lemmas:
        bounds, given, _ = split_clause(lemma)
        guards = (
            (bound.domain, substitute(condition, {bound.symbol: ref(_ELEMENT)}))
            for bound in bounds
            for condition in given
            if bound.domain and condition.free == {bound.symbol} and variables_in(condition, {})
        )
        counts.update(dict.fromkeys(guards, 1))
    return next((guard for guard, count in counts.most_common(1) if count > 1), None)


def add_guard(lemma: Term, domain: Term, guard: Term) -> Term | None:
    """The lemma with the guard on its witness, or in place of conditions that ignore the element."""
    bounds, given, shown = split_clause(lemma)
    if not given or len(shown) != 1:
        return None
    (result,) = shown

    def list_guards(variables: Iterable[Bound]) -> list[Term]:
        return [substitute(guard, {_ELEMENT: ref(b.symbol)}) for b in variables if b.domain == domain]

    def lacks_guard(formula: Term) -> bool:
        return set(variables_in(guard, {})).isdisjoint(variables_in(formula, {}))

    if isinstance(result, Bind) and result.binder is Binder.EXISTS:
        witnesses, body = open_bind(result)
        if not lacks_guard(lemma) or not (guards := list_guards(witnesses)):
            return None
        result = exists(witnesses, conjunction([*guards, *conjuncts(body)]))
        return forall(bounds, builtin("=>", conjunction(given), result))
    literals = [result, *map(negate, given)]  # the lemma may be the contrapositive
    for literal in filter(lacks_guard, literals):
        own = [bound for bound in bounds if bound.symbol in literal.free]
        is_alone = all(literal.free.isdisjoint(other.free) for other in literals if other != literal)
        if is_alone and (guards := list_guards(own)):
            return forall(own, builtin("=>", conjunction(guards), literal))
    return None


def _try_restating(
    graph: WrittenGraph, outline: Outline, trials: CellTrials, lemma: str, formula: Term
) -> None:
    row = graph.rows[lemma]
    cells = [row.consecution, *graph.find_users(lemma)]
    if row.initiation is None or not can_change_premise(cells, lemma):
        return
    text, restated = print_formula(formula, graph.system), copy(graph)
    restated.rows = graph.rows | {lemma: replace(row, definition=text)}
    if not all(check_edits(restated, outline, trials, [row.initiation])):
        return
    changed = []
    for cell in cells:
        forms = cell, graph.exchange_premise(cell, lemma, graph.conjuncts)  # needless premises go later
        proved = next(compress(forms, check_edits(restated, outline, trials, forms)), None)
        if proved is None:
            return
        changed.append(proved)
    graph.update(changed)
    row.formula, row.definition = formula, text
    graph.reasons.clear()  # they were found for the old lemmas
    if lemma not in suggest_titles(formula)[:1]:
        graph.rename(lemma, outline.take_name(name_lemma(formula, outline.taken)))
