"""Terms that the specification computes with, and that are no paths: ``mem[addr[p]]``, ``ends[n] + Skew``.

The pre-image of a goal under an action consists of such terms, so its lemmas often need them.
"""

from collections.abc import Iterator, Sequence
from itertools import starmap
from typing import Final

from tlaverify.induction.problem.finiteness import list_counted_sets
from tlaverify.induction.problem.sites import Domains, walk
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.term import Apply, Bind, Bound, Level, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.grammar.units import TermUnits
from tlaverify.search.infer.mining.paths import Paths

_MAX_NODES: Final = 9
"""A larger term would make a lemma unreadable."""
_MAX_TERMS: Final = 16
"""The number of comparisons grows with the square of the number of terms."""


def list_written_terms(
    system: TransitionSystem, goals: Sequence[Term], paths: Paths, units: TermUnits
) -> list[Term]:
    """The first few such terms of the goals and the actions, with the bound variables of the paths."""
    every = paths.every
    known, keys = {path.term for path in every}, {bound for path in every for bound in path.scope}
    texts = [*goals, *(action.closed for action in system.actions)]
    numbers = [path for path in every if path.values and all(isinstance(v, int) for _, v in path.values)]
    found: dict[Term, None] = {}
    margins: dict[Term, None] = {}  # constants such as timeouts, which are added to the state
    for term, domains in walk(texts, system.own, lambda _: True, lambda _: True):
        if is_builtin_of(term, ("+", "-")) and system.find_variables(term):
            summands = (a for a in _list_summands(term) if isinstance(a, Apply) and not a.args)
            margins |= {a: None for a in summands if a.op in system.constants}
        if is_builtin(term, "=") and is_builtin(remainder := term.args[0], "%"):
            # A guard asks whether a version is even, but the lemma may be about a copy of it.
            unit = units.infer_unit(remainder.args[0], starmap(Bound, domains.items()))
            copies = (path.term for path in numbers if units.infer_unit(path.term, path.scope) is unit)
            modulus, rest = remainder.args[1], term.args[1]
            if all(not t.free and level_of(t, system.definitions) <= Level.STATE for t in (modulus, rest)):
                found |= {builtin("=", builtin("%", copy, modulus), rest): None for copy in copies}
        renamed = _rename_to_keys(term, domains, paths, keys) if _is_small_value(term, system) else None
        if renamed is not None:
            found[renamed] = None
    shifted = [
        builtin("+", path.term, margin)
        for margin in margins
        for path in numbers
        if units.infer_unit(path.term, path.scope) is units.infer_unit(margin, ())
    ]
    # Many tests of a named set only state a type, so they must not displace the other terms.
    lookups = sorted((term for term in found if term not in known), key=lambda t: _tests_named_set(t, system))
    return [*lookups[:_MAX_TERMS], *shifted[:_MAX_TERMS]]


def _list_summands(term: Term) -> Iterator[Term]:
    if is_builtin_of(term, ("+", "-")):
        for argument in term.args:
            yield from _list_summands(argument)
    else:
        yield term


def _is_small_value(term: Term, system: TransitionSystem) -> bool:
    is_test = is_builtin(term, "\\in") and _is_family(term.args[1], system)
    is_test |= is_builtin_of(term, ("<", "<=")) and any(list_counted_sets(term, {}))
    is_test |= _tests_named_set(term, system)
    if not (is_test or is_builtin_of(term, ("APPLY", "Head"))) or len([*subterms(term)]) > _MAX_NODES:
        return False
    return bool(system.find_variables(term)) and level_of(term, system.definitions) <= Level.STATE


def _tests_named_set(term: Term, system: TransitionSystem) -> bool:
    r"""``plate[l] \in Exempt``: what a guard has tested stays true at the next labels."""
    if not is_builtin(term, "\\in") or not isinstance(whole := term.args[1], Apply) or whole.args:
        return False
    is_defined = whole.op in system.own and whole.op.level is Level.CONSTANT
    return whole.op in system.constants or (is_defined and not _is_family(whole, system))


def _is_family(term: Term, system: TransitionSystem) -> bool:
    """Whether the term selects subsets, such as the majorities."""
    family = unfold_head(term, system.own)
    return isinstance(family, Bind) and is_builtin(family.bounds[0].domain, "SUBSET")


def _rename_to_keys(term: Term, domains: Domains, paths: Paths, keys: set[Bound]) -> Term | None:
    """Rename the bound variables to those of the paths; None if no path ranges over one of their domains."""
    own = [symbol for symbol in domains if symbol in term.free]
    sorts = {key.domain for key in keys}
    if len(own) < len(term.free):
        return None
    scope: list[Bound] = []
    for symbol in own:  # an action may be open to only some of the processes
        fitting = [s for s in (domains[symbol], *paths.sets.list_supersets(domains[symbol])) if s in sorts]
        if not fitting:
            return None
        scope.append(paths.choose_key(fitting[0], scope))
    if not keys.issuperset(scope):
        return None
    return substitute(term, {symbol: ref(key.symbol) for symbol, key in zip(own, scope, strict=True)})
