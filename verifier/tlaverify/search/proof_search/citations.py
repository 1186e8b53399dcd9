"""Find the facts and definitions that prove an open leaf.

Several selections of premises are tried, the cheapest and likeliest first. Each is tried with a small budget,
then with a larger one.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof
from tlaverify.explain.citations.additions import with_additions
from tlaverify.explain.refute import Refutation
from tlaverify.induction.engine.effort import Effort
from tlaverify.kernel.rewrite import all_subterms, conjuncts, subterms
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.shapes import is_quantified
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, Symbol, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import called
from tlaverify.obligations.replace import terms_of
from tlaverify.search.proof_search.facts import Citable, collect_symbols, select_relevant
from tlaverify.search.proof_search.premise_selection import (
    Selection,
    drop_other_conjuncts,
    drop_repeated,
    list_first_selections,
    list_folded,
    list_selections,
    list_temporal_selections,
    select_facts_without_next,
    select_helpful_steps,
)
from tlaverify.search.proof_search.prover import BRIEF, LONG, QUICK, SHALLOW, TYPED, WHOLE, BudgetedProver
from tlaverify.search.proof_search.shapes import (
    is_divisible,
    list_assumed_terms,
    needs_induction,
    strip_context,
)

_COMPLETE_INDEX: Final = 1
"""Index of the selection that has all assumptions. A counterexample to it refutes the goal itself."""
_MAX_EXPENSIVE_SELECTIONS: Final = 4
"""The first this many selections, and the largest selection, are also tried with a large budget.

Each such failure takes seconds.
"""

_NEXT_STEP_SHARE: Final = 0.1
"""Share of the budget for a goal about every step of Next: proving it action by action is cheaper."""
_ONE_ACTION_SHARE: Final = 0.08
"""Share of the budget for a goal about one action: proving it by cases or conjuncts is cheaper."""
_REFINEMENT_SHARE: Final = 0.02
"""Share of the budget for the goal ``[High]_w``: finding the action of High first is cheaper."""

_DIVISIBLE_GOAL_SECONDS: Final = 0.2
"""Nominal seconds after which a goal that can be divided gets no more queries.

Its parts are usually much easier.
"""
_CHEAP_QUERY_SECONDS: Final = 0.2
"""If the first queries took less than this many nominal seconds, a counterexample search follows.

A quick failure suggests a false goal.
"""
_STATE_GOAL_SECONDS: Final = 0.6
"""If the first attempts on a state predicate took less nominal time, the other selections are tried too.

Each of them will take about as long.
"""
_LOOP_SECONDS: Final = 0.12
"""A first query that takes so many nominal seconds probably has a matching loop, as will a longer one."""
_MAX_GLANCES: Final = 6
"""Together they cost a quarter of one long query."""
_MAX_LEMMAS: Final = 6
"""How many action-level theorems are cited in the first attempt on a divisible goal.

Each brings a whole action into the query.
"""
_PRE_INDUCTION_SHARE: Final = 0.03
"""Share of the budget for a theorem that most likely needs induction.

It is small, because these attempts usually fail.
"""

PRAGMAS: Final = ("PTL", "ExpandENABLED")
"""Names in a BY that select a TLAPS backend instead of citing a fact."""


class SufficientPremises(Struct, frozen=True):
    """Facts to cite and definitions to expand that prove an obligation, and the effort of that proof.

    bare     the obligation without these premises.
    pragmas  backend pragmas that TLAPS needs: ``PTL``, ``ExpandENABLED``.
    minimal  whether every premise was tested for being needed.
    """

    bare: Obligation
    selection: Selection
    effort: Effort
    pragmas: tuple[str, ...] = ()
    minimal: bool = False

    def write_by(self, citable: Sequence[Citable]) -> ByProof:
        """Build the BY clause for these premises: steps first, then theorems in module order."""
        names = {f.hypothesis: f.name for f in citable}
        order = {f.name: n for n, f in enumerate(citable, 1)}
        cited = {names.get(a, a.name): None for a in self.selection if isinstance(a, Hypothesis)}
        definitions = tuple(called(a, self.bare.names) for a in self.selection if isinstance(a, Symbol))
        facts = sorted(cited, key=lambda name: order.get(name, 0))
        return ByProof((*facts, *self.pragmas), definitions, self.minimal)


class _Trials(Struct, frozen=True):
    """Tries selections of premises for the obligation ``bare``."""

    bare: Obligation
    prover: BudgetedProver
    pragmas: tuple[str, ...] = ()

    def prove(self, selections: Iterable[Selection], effort: Effort) -> SufficientPremises | None:
        """The first selection that suffices."""
        for selection in selections:
            if (taken := self.prover.prove(with_additions(self.bare, selection), effort)) is not None:
                return SufficientPremises(self.bare, selection, taken, self.pragmas)
        return None

    def glance(self, selections: Sequence[Selection]) -> SufficientPremises | None:
        """One tiny query for each of the smallest selections, before any gets a long one."""
        return self.prove(sorted(selections, key=len)[:_MAX_GLANCES], SHALLOW)

    def decide(self, selection: Selection) -> SufficientPremises | Refutation | None:
        found = self.prover.decide(with_additions(self.bare, selection))
        if isinstance(found, Effort):
            return SufficientPremises(self.bare, selection, found, self.pragmas)
        return found


def cite(
    obligation: Obligation,
    facts: Sequence[Citable],
    prover: BudgetedProver,
    offered: Sequence[Hypothesis] = (),
    share: float = 1.0,
    part: float = 1.0,
    thorough: bool = False,
) -> SufficientPremises | Refutation | None:
    """Search for premises that prove the obligation of an open leaf.

    Returns a counterexample if one is found first, and None if neither is found.

    facts     the theorems and assumptions that may be cited.
    offered   additional hypotheses that may be used, besides the earlier steps of the proof.
    share     the largest share of the budget to spend; below 1, no counterexample is searched for.
    part      like ``share``, but a counterexample is searched for, and the selections are the same.
    thorough  try all selections, even if the goal can be divided.
    """
    own = (*offered, *select_helpful_steps(obligation))
    lean = own if thorough else drop_other_conjuncts(obligation, own)
    bare = strip_context(obligation)
    if len(lean) < len(own):  # one query with all definitions and assumptions, but fewer steps
        _, _, every, *_ = list_selections(obligation, facts, lean, [])
        if found := _Trials(bare, prover).prove([every], BRIEF):
            return found
    temporal = level_of(obligation.goal, obligation.definitions) is Level.TEMPORAL
    pragmas: tuple[str, ...] = ()
    if temporal:
        pragmas = ("PTL",)
    elif mentions_enabled(obligation):
        pragmas = ("ExpandENABLED",)
    trials = _Trials(replace(bare, backends=bare.backends | {p.lower() for p in pragmas}), prover, pragmas)
    if temporal and (found := _prove_first_order(obligation, own, prover)):
        return found
    first = [] if temporal else drop_repeated(list_first_selections(obligation, own))
    if len(first) > 1 and (found := trials.glance(first)):
        return found
    if found := trials.prove(first, TYPED) or trials.prove(first[-1:], WHOLE):
        return found
    goal_share = min(share, _choose_share(obligation, own))
    if not temporal and not thorough and share == 1 and is_divisible(obligation):
        start = prover.spent
        brief = _try_likeliest(obligation, facts, own, trials)
        if brief is not None or prover.spent - start > _STATE_GOAL_SECONDS or _is_about_a_step(obligation):
            return brief
        # the queries for this goal are small, and the goal may need other theorems
        goal_share = min(goal_share, _ONE_ACTION_SHARE)
    if any(f.rule for f in facts) and needs_induction(obligation):
        goal_share = min(goal_share, _PRE_INDUCTION_SHARE)
    if temporal:
        passes = [(QUICK, drop_repeated(list_temporal_selections(obligation, facts, own)))]
    else:
        passes = _list_passes(obligation, facts, own, share, goal_share)
    refutable = not temporal and share == 1 and goal_share > _REFINEMENT_SHARE
    end = prover.spent + min(part, goal_share) * prover.budget
    for effort, chosen in passes:
        began = prover.spent
        for number, selection in enumerate(chosen):
            if prover.spent > end:
                return None
            if number == _COMPLETE_INDEX and effort is QUICK and refutable:
                if prover.spent - began > _LOOP_SECONDS and (found := trials.glance(chosen)):
                    return found
                # a counterexample to this selection also holds with more theorems
                if (decided := trials.decide(selection)) is not None:
                    return decided
            elif found := trials.prove([selection], effort):
                return found
    return None


def _is_about_a_step(obligation: Obligation) -> bool:
    stated = (obligation.goal, *list_assumed_terms(obligation))
    return any(level_of(t, obligation.definitions) is Level.ACTION for t in stated)


def _try_likeliest(
    obligation: Obligation, facts: Sequence[Citable], own: Sequence[Hypothesis], trials: _Trials
) -> SufficientPremises | Refutation | None:
    """Try the likeliest selections for a divisible goal. Stop early if the queries are expensive."""
    likely: list[Selection] = []
    near, whole, every, *_ = list_selections(obligation, facts, own, likely)
    about_steps = [f for f in facts if f.level is Level.ACTION and not f.assumed and not f.schema]
    lemmas = select_relevant(about_steps, collect_symbols([obligation.goal]), _MAX_LEMMAS)
    with_lemmas = [(*near, *(lemma.hypothesis for lemma in lemmas))] if lemmas else []
    prover, start = trials.prover, trials.prover.spent
    if found := trials.prove([every], BRIEF) or trials.prove(with_lemmas, QUICK):
        return found
    for selection, effort in (*((s, TYPED) for s in likely[:2]), (near, QUICK)):
        if prover.spent - start > _DIVISIBLE_GOAL_SECONDS:
            return None
        if found := trials.prove([selection], effort):
            return found
    return None if prover.spent - start > _CHEAP_QUERY_SECONDS else trials.decide(whole)


def _list_passes(
    obligation: Obligation,
    facts: Sequence[Citable],
    own: Sequence[Hypothesis],
    share: float,
    goal_share: float,
) -> list[tuple[Effort, list[Selection]]]:
    """Return the passes as (effort, selections). With a small ``share``, likely selections come first."""
    likely: list[Selection] = []
    every = list(list_selections(obligation, facts, own, likely))
    tries = drop_repeated(every)
    # with no assumptions, the first selection is already complete, so it also gets a large budget
    alone = [every[0]] if goal_share == 1 and frozenset(every[0]) == frozenset(every[_COMPLETE_INDEX]) else []
    if share < 1:
        return [(TYPED, drop_repeated(likely)), (QUICK, tries)]
    promising = (*likely, *tries[_COMPLETE_INDEX + 1 : _MAX_EXPENSIVE_SELECTIONS], max(tries, key=len))
    typed = (*tries[_COMPLETE_INDEX : _COMPLETE_INDEX + 1], *likely) if goal_share < 1 else ()
    return [(TYPED, drop_repeated(typed)), (LONG, alone), (QUICK, tries), (LONG, drop_repeated(promising))]


def _choose_share(obligation: Obligation, own: Sequence[Hypothesis]) -> float:
    """The share of the budget to spend on the goal before a strategy splits it."""
    goal = obligation.goal
    if is_builtin(goal, "[]_"):
        return _REFINEMENT_SHARE
    premises = conjuncts(goal.args[0]) if is_builtin(goal, "=>") else ()
    given = select_facts_without_next(obligation, own)
    assumed = terms_of(h.statement for h in (*given, *own))
    if any(is_builtin(t, "[]_") for t in (*premises, *assumed)):
        return _NEXT_STEP_SHARE
    return 1 if given == obligation.hypotheses else _ONE_ACTION_SHARE


def _prove_first_order(
    obligation: Obligation, own: Sequence[Hypothesis], prover: BudgetedProver
) -> SufficientPremises | None:
    """Prove a quantified temporal formula by first-order reasoning: PTL does not instantiate quantifiers."""
    definitions = obligation.definitions
    temporal = [d for d in list_folded(obligation, own) if d.level is Level.TEMPORAL]
    terms = (
        t for term in (obligation.goal, *(definitions[d].body for d in temporal)) for t in subterms(term)
    )
    if not any(is_quantified(t) and level_of(t, definitions) is Level.TEMPORAL for t in terms):
        return None
    bare = strip_context(obligation)
    selection: Selection = (*own, *temporal)
    enough = prover.prove_by_solver(with_additions(bare, selection))
    return None if enough is None else SufficientPremises(bare, selection, enough)


def mentions_enabled(obligation: Obligation) -> bool:
    """Whether ENABLED occurs in the goal or in a hypothesis."""
    statements = (obligation.goal, *(h.statement for h in obligation.hypotheses))
    return any(is_builtin(t, "ENABLED") for t in all_subterms(terms_of(statements)))
