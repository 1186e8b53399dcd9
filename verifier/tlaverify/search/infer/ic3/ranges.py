r"""Spare a lemma its quantifiers over all numbers, whose instances a prover must guess.

Before: ``\A i, c \in Nat : i \in DOMAIN q /\ q[i] = [time |-> c] => c <= now``
After:  ``\A i \in DOMAIN q : q[i] = [time |-> q[i].time] => q[i].time <= now``
"""

from collections.abc import Sequence
from typing import NamedTuple

from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Bound, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.ic3.sorts import RangeSorts, list_fields


class RangedLemma(NamedTuple):
    """Quantified variables, the premises about them, and the other formulas in their scope."""

    bounds: Sequence[Bound]
    given: Sequence[Term]
    shown: Sequence[Term] = ()


def narrow_ranges(sorts: RangeSorts, lemma: RangedLemma) -> RangedLemma:
    """An equivalent lemma in states of the types.  A domain may mention earlier variables."""
    for bound in lemma.bounds:
        if bound.domain is not None and sorts.is_infinite(bound.domain):
            lemma = _take_domain(lemma, bound.symbol) or _take_value(sorts, lemma, bound) or lemma
    return lemma._replace(bounds=_sort_bounds(lemma.bounds))


def _has_dependents(lemma: RangedLemma, variable: Symbol) -> bool:
    return any(bound.domain and variable in bound.domain.free for bound in lemma.bounds)


def _take_domain(lemma: RangedLemma, variable: Symbol) -> RangedLemma | None:
    for premise in lemma.given:
        if is_builtin(premise, "\\in") and premise.args[0] == ref(variable):
            members = premise.args[1]
            dependent = {bound.symbol for bound in lemma.bounds if bound.domain and bound.domain.free}
            may_cycle = _has_dependents(lemma, variable) and members.free & dependent
            if is_builtin(members, "DOMAIN") and variable not in members.free and not may_cycle:
                bounds = [Bound(variable, members) if b.symbol == variable else b for b in lemma.bounds]
                return RangedLemma(bounds, [one for one in lemma.given if one != premise], lemma.shown)
    return None


def _take_value(sorts: RangeSorts, lemma: RangedLemma, bound: Bound) -> RangedLemma | None:
    variable = bound.symbol
    for premise in (one for one in lemma.given if is_builtin(one, "=")):
        path, pattern = premise.args
        if not sorts.reads_state(path) or variable in path.free or _has_dependents(lemma, variable):
            continue
        if pattern == ref(variable) and bound.domain is not None:
            value = path
            is_typed = sorts.list_types(path) == [bound.domain]
            tests = [] if is_typed else [builtin("\\in", path, bound.domain)]
        elif is_builtin_of(record := unfold_head(pattern, sorts.definitions), ("REC", "<<>>")):
            keys = [key for key, field in list_fields(record).items() if field == ref(variable)]
            if not keys:
                continue
            value = builtin("APPLY", path, keys[0])
            tests = [premise]
        else:
            continue
        given = (new for one in lemma.given for new in (tests if one == premise else [one]))
        return RangedLemma(
            [other for other in lemma.bounds if other != bound],
            [substitute(one, {variable: value}) for one in given],
            [substitute(one, {variable: value}) for one in lemma.shown],
        )
    return None


def _sort_bounds(bounds: Sequence[Bound]) -> list[Bound]:
    """Each variable after those that its domain mentions."""
    left = list(bounds)
    ordered: list[Bound] = []
    while left:
        waiting = {bound.symbol for bound in left}
        ready = [bound for bound in left if not (bound.domain and bound.domain.free & waiting)]
        ordered += ready
        left = [bound for bound in left if bound not in ready]
    return ordered
