"""Inductive invariants that are conjunctions of predicates defined in the module.

Start with all predicates. Remove those that Init does not imply or that some step does not preserve, until
the rest is inductive.  Source: C. Flanagan and K. R. M. Leino, "Houdini, an annotation assistant for
ESC/Java", 2001.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.term import Level, Term, builtin, conjunction, ref
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.houdini import houdini
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.proof_search.facts import collect_symbols
from tlaverify.search.proof_search.inferred import GuessedInvariant
from tlaverify.search.proof_search.problem import Subgoal
from tlaverify.solvers.minimal import shrink

_MAX_PREDICATES: Final = 12
"""Maximum number of predicates to try. The latest definitions are preferred, as they use earlier ones."""

_THEOREM_QUERY_SHARE: Final = 0.05
"""Share of the budget for each query that needs a theorem of the module.

Many of the candidates are not inductive.
"""


def add_primed(predicates: Sequence[Term]) -> tuple[Term, ...]:
    """The predicates and their primed versions: invariants hold before and after a step."""
    return (*predicates, *(builtin("'", p) for p in predicates))


def select_inductive_predicates(problem: Subgoal, more: Sequence[Term], quickly: bool) -> list[Term]:
    """The largest inductive subset of the claimed predicates, ``more`` and the module's predicates.

    quickly  give each predicate one short query.
    """
    definitions, initially = problem.definitions, (*problem.initially, *problem.invariants)
    covered = {part for p in (*initially, *problem.states) for part in all_conjuncts(p, definitions)}
    new = (p for p in list_predicates_in_scope(problem) if p not in covered)
    own = [p for p in new if not covered.issuperset(all_conjuncts(p, definitions))]
    further = [*own[-_MAX_PREDICATES:], *(predicate for predicate in more if predicate not in own)]
    left = [*problem.states, *further] if further else []

    def find_failing(kept: list[Term]) -> set[Term]:
        given = (*kept, *problem.claim.steps, *add_primed(problem.invariants))
        after = {p: builtin("'", p) for p in kept}
        return set(kept).difference(_select_preserved(problem, given, after, quickly))

    return houdini(_select_preserved(problem, initially, {p: p for p in left}, quickly), find_failing)


def find_support(problem: Subgoal, guess: GuessedInvariant) -> list[Term]:
    """The claimed predicates and the parts of the guess that make them inductive, by short queries; or []."""
    goals, initially = problem.states, (*problem.initially, *problem.invariants)
    types, lemmas = guess.types, [lemma for lemma in guess.lemmas if lemma not in goals]

    def is_kept(wanted: Sequence[Term], given: Sequence[Term]) -> bool:
        before = (*given, *goals, *problem.claim.steps, *add_primed(problem.invariants))
        return all(problem.hold(before, [builtin("'", conjunction(wanted))], quickly=True))

    while is_kept(goals, kept := [*types.formulas, *lemmas]):
        initial = _select_preserved(problem, initially, {p: p for p in kept}, quickly=True)
        if failing := set(kept).difference(initial):
            types.replace_false(failing)
        elif failing := {p for p in kept if not is_kept([p], kept)}:
            types.replace_unproved(failing)
        else:
            return [*shrink(kept, lambda fewer: is_kept([*fewer, *goals], fewer)), *goals]
        lemmas = [lemma for lemma in lemmas if lemma not in failing]
    return []


def close_under_steps(
    problem: Subgoal, inductive: Sequence[Term], wanted: Sequence[Term]
) -> tuple[Term, ...]:
    """Return ``wanted`` together with the ``inductive`` predicates that are needed to preserve it."""
    out = [*wanted]
    for predicate in out:  # the loop appends to the list
        offered = (*(p for p in inductive if p != predicate), *add_primed(problem.invariants))
        needed = problem.find_needed((predicate, *problem.claim.steps), offered, builtin("'", predicate))
        if needed is None:
            return tuple(inductive)
        out.extend(p for p in needed[0] if p in inductive and p not in out)
    return tuple(out)


def _select_preserved(
    problem: Subgoal, given: Sequence[Term], goals: Mapping[Term, Term], quickly: bool
) -> list[Term]:
    """The predicates whose goals follow from ``given``, if necessary with theorems about them."""
    at_once = problem.hold(given, tuple(goals.values()), quickly)
    return [
        p
        for (p, goal), ok in zip(goals.items(), at_once, strict=True)
        if ok or (_has_theorems(problem, p) and problem.follows(given, goal, _THEOREM_QUERY_SHARE))
    ]


def _has_theorems(problem: Subgoal, predicate: Term) -> bool:
    """Whether the module has action-level theorems that mention all symbols of the predicate."""
    own = collect_symbols((predicate,))
    return any(f.level is Level.ACTION and not f.assumed and own <= f.symbols for f in problem.facts)


def list_predicates_in_scope(problem: Subgoal) -> Iterator[Term]:
    """The state predicates without parameters that are in scope at the theorem."""
    definitions = problem.definitions
    for entry in problem.theorem.context.scope.names.values():
        if isinstance(entry, Defined) and not entry.definition.params and entry.info.level is Level.STATE:
            term = ref(entry.definition.symbol)
            if is_formula(unfold_head(term, definitions)):
                yield term
