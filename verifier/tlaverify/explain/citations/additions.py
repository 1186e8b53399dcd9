"""Search for the facts and definitions to add to a leaf proof that fails.

Growing sets of additions are tried, and the first that succeeds is minimised.  The caller says which facts
may be cited, and how hard the prover tries.
"""

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Symbol, Term
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import called
from tlaverify.obligations.replace import terms_of
from tlaverify.solvers.minimal import bisect

Addition = Hypothesis | Symbol
"""A fact to cite, or an operator whose definition to expand."""

Prover = Callable[[Sequence[Obligation]], Sequence[bool]]
"""Whether each obligation is proved, in the order given."""

_MAX_FACTS: Final = 12
"""The number of steps, or of theorems, in one set.  Each needless fact makes the query harder."""


def find_additions(
    obligation: Obligation,
    facts: Sequence[Hypothesis],
    proved: Prover,
    refuted: bool = False,
    thorough: bool = False,
) -> list[Addition] | None:
    """A small set of additions with which the obligation is proved, or None.

    facts     what may be cited besides the step's own assumptions, the likeliest first.
    refuted   whether there is a counterexample.  It expands all definitions, so only facts can exclude it.
    thorough  whether to end with all the facts, and with the definitions of the library.
    """
    tried: set[frozenset[Addition]] = {frozenset()}
    for additions in _propose_sets(obligation, facts, thorough):
        has_facts = any(isinstance(a, Hypothesis) for a in additions)
        if frozenset(additions) in tried or (refuted and not has_facts):
            continue
        tried.add(frozenset(additions))
        if proved([with_additions(obligation, additions)])[0]:
            return minimal_additions(obligation, additions, proved)
    return None


def _propose_sets(
    obligation: Obligation, facts: Sequence[Hypothesis], thorough: bool
) -> Iterator[list[Addition]]:
    """Definitions alone, then with the assumptions, with earlier steps, and with theorems."""
    own = obligation.unused_assumptions
    all_near, all_far, reached = definitions_around(with_additions(obligation, own))
    near = worth_expanding(all_near)
    far = [s for s in worth_expanding(all_far) if s.scope not in library_modules()]
    others = [h for h in facts if h not in own]
    steps = [h for h in others if h.name.startswith("<")]
    related = [
        h
        for h in others
        if h not in steps and (not isinstance(h.statement, Term) or reached & {*symbols_in(h.statement)})
    ]
    assumed = [*own, *(h for h in related if h.assumed)]
    theorems = [h for h in related if not h.assumed]
    for cited in ([], assumed, [*assumed, *steps[:_MAX_FACTS]], [*assumed, *theorems[:_MAX_FACTS]]):
        yield [*cited, *near]
        yield [*cited, *near, *far]
    if thorough:
        yield [*facts]
        for definitions in (all_near, [*all_near, *all_far]):
            yield [*definitions]
            yield [*definitions, *facts]


def minimal_additions(obligation: Obligation, pool: list[Addition], proved: Prover) -> list[Addition]:
    """Remove the additions that are not needed.  The obligation is known to fail without any."""
    kept = list(pool)
    for dropped in bisect(pool, kept.copy):
        fewer = [addition for addition in kept if addition not in dropped]
        if fewer and proved([with_additions(obligation, fewer)])[0]:
            kept[:] = fewer
    return kept


def with_additions(obligation: Obligation, additions: Sequence[Addition]) -> Obligation:
    """The obligation with additional usable facts and visible definitions."""
    symbols = frozenset(a for a in additions if isinstance(a, Symbol))
    facts = tuple(a for a in additions if isinstance(a, Hypothesis))
    rest = without_unused(obligation, facts)
    return replace(rest, hypotheses=(*facts, *obligation.hypotheses), visible=obligation.visible | symbols)


def without_unused(obligation: Obligation, facts: Container[Hypothesis]) -> Obligation:
    """The obligation without these facts in scope."""
    return replace(
        obligation,
        hidden=tuple(h for h in obligation.hidden if h not in facts),
        around=tuple(h for h in obligation.around if h not in facts),
    )


def definitions_around(obligation: Obligation) -> tuple[list[Symbol], list[Symbol], set[Symbol]]:
    """Return two lists of unexpanded definitions that can be named here, and all symbols in use.

    The obligation mentions the definitions in the first list; their bodies mention those in the second.
    """
    near: dict[Symbol, None] = {}
    far: dict[Symbol, None] = {}
    seen: dict[Symbol, bool] = {}
    stated = (obligation.goal, *(h.statement for h in obligation.hypotheses))
    todo = [(s, True) for term in terms_of(stated) for s in symbols_in(term)]
    while todo:
        symbol, direct = todo.pop(0)
        # A folded definition may lead to a symbol before an expanded one does.
        if symbol in seen and (seen[symbol] or not direct):
            continue
        seen[symbol] = direct
        definition = obligation.definitions.get(symbol)
        if symbol.kind is not Kind.DEFINED or definition is None:
            continue
        if symbol not in obligation.visible and called(symbol, obligation.names):
            (near if direct else far)[symbol] = None
            direct = False
        todo.extend((s, direct) for s in symbols_in(definition.body))
    return list(near), [symbol for symbol in far if symbol not in near], set(seen)


def worth_expanding(definitions: Iterable[Symbol]) -> list[Symbol]:
    """Drop Cardinality and IsFiniteSet from the definitions to expand.

    The encodings add theorems about both (``encodings/cardinality.py``), which only apply to unexpanded uses.
    """
    return [d for d in definitions if d.scope != "FiniteSets"]
