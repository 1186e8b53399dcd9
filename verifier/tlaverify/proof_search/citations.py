"""Find the facts and definitions that prove an open leaf.

Several selections of premises are tried, the cheapest and likeliest first. Each is tried with a small budget,
then with a larger one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from tlaverify.explain.citations.missing import Addition, definitions_around, with_additions
from tlaverify.explain.refute import Refutation
from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Bind, Binder, Level, Symbol, Term, is_builtin
from tlaverify.obligations.replace import terms_of
from tlaverify.proof_search.divide import is_divisible
from tlaverify.proof_search.facts import Citable, relevant, symbols_in
from tlaverify.proof_search.premise_selection import (
    Selection,
    distinct,
    first_selections,
    helpful_steps,
    selections,
    temporal_selections,
    without_any_step,
    without_other_conjuncts,
)
from tlaverify.proof_search.prover import BRIEF, LONG, QUICK, TYPED, WHOLE, BudgetedProver, Effort
from tlaverify.proof_search.shapes import needs_induction, terms_assumed
from tlaverify.semantics.levels import level_of

_WHOLE: Final = 1
"""The position of the selection with all assumptions: a counterexample to it refutes the goal itself."""
_MAX_EXPENSIVE_SELECTIONS: Final = 4
"""Selections before this position, and the largest one, are also tried with a large budget."""

_FOR_ANY_STEP: Final = 0.1
"""Share of the budget for a goal about every step of Next: proving it action by action is cheaper."""
_FOR_ONE_ACTION: Final = 0.08
"""Share of the budget for a goal about one action: proving it by cases or conjuncts is cheaper."""
_FOR_ANY_ACTION: Final = 0.02
"""Share of the budget for the goal ``[High]_w``: finding the action of High first is cheaper."""

_BRIEFLY: Final = 0.2
"""Nominal seconds after which a goal that can be divided gets no more queries."""
_SMALL: Final = 0.2
"""If its queries took less, a counterexample is searched for, too."""
_FOR_STATES: Final = 0.6
"""If all that took less for a goal about one state, the other selections are tried, too."""
_LEMMAS: Final = 6
"""The number of theorems about steps that such a goal is tried with."""
_BEFORE_INDUCTION: Final = 0.03
"""Share of the budget for a theorem that most likely needs induction."""

PRAGMAS: Final = ("PTL", "ExpandENABLED")
"""Names in a BY that select a TLAPS backend instead of citing a fact."""


@dataclass(frozen=True, slots=True)
class Premises:
    """The premises of a proof: facts to cite and definitions to expand."""

    facts: tuple[Hypothesis, ...]
    definitions: tuple[Symbol, ...]
    pragmas: tuple[str, ...] = ()
    """Backend pragmas that TLAPS needs: ``PTL``, ``ExpandENABLED``."""
    minimal: bool = False
    """Whether the proof was tried without each premise."""


@dataclass(frozen=True, slots=True)
class Sufficient:
    """A selection of premises that proves an obligation, and the effort of that proof.

    bare  the obligation without these premises.
    """

    bare: Obligation
    selection: Selection
    effort: Effort
    pragmas: tuple[str, ...] = ()

    @property
    def whole(self) -> Premises:
        """All selected premises."""
        return self.found(self.selection)

    def found(self, additions: Sequence[Addition]) -> Premises:
        """The given subset of the premises, sorted into facts and definitions."""
        facts = tuple(a for a in additions if isinstance(a, Hypothesis))
        return Premises(facts, tuple(a for a in additions if isinstance(a, Symbol)), self.pragmas)


def cite(
    obligation: Obligation, facts: Sequence[Citable], prover: BudgetedProver,
    offered: Sequence[Hypothesis] = (),
    share: float = 1.0, part: float = 1.0, thorough: bool = False,
) -> Sufficient | Refutation | None:
    """Search for premises that prove the obligation of an open leaf.

    Returns a counterexample if one is found first, and None if neither is found.

    facts     the theorems and assumptions that may be cited.
    offered   additional hypotheses that may be used, besides the earlier steps of the proof.
    share     the largest share of the budget to spend; below 1, no counterexample is searched for.
    part      like ``share``, but a counterexample is searched for, and the selections are the same.
    thorough  try all selections, even if the goal can be divided.
    """
    own = (*offered, *helpful_steps(obligation))
    lean = own if thorough else without_other_conjuncts(obligation, own)
    if len(lean) < len(own) and (alone := _alone(obligation, facts, lean, prover)) is not None:
        return alone
    bare = replace(obligation, omitted=False, hidden=(), around=())
    temporal = level_of(obligation.goal, obligation.definitions) is Level.TEMPORAL
    pragmas = ("PTL",) if temporal else ("ExpandENABLED",) if _asks_what_is_enabled(obligation) else ()
    bare = replace(bare, backends=bare.backends | {p.lower() for p in pragmas})
    if temporal:
        found = _first_order(obligation, own, prover)
        if found is not None:
            return found
    first = [] if temporal else distinct(first_selections(obligation, own))
    for selection, effort in (*((s, TYPED) for s in first), *((s, WHOLE) for s in first[-1:])):
        taken = prover.prove(with_additions(bare, selection), effort)
        if taken is not None:
            return Sufficient(bare, selection, taken, pragmas)
    deserved = min(share, _share_of(obligation, own))
    if not temporal and not thorough and share == 1 and is_divisible(obligation):
        start = prover.spent
        brief = _briefly(obligation, facts, own, prover, Sufficient(bare, (), WHOLE, pragmas))
        if brief is not None or prover.spent - start > _FOR_STATES or _is_about_a_step(obligation):
            return brief
        deserved = min(deserved, _FOR_ONE_ACTION)  # its queries are small, and it may need other theorems
    if any(f.rule for f in facts) and needs_induction(obligation):
        deserved = min(deserved, _BEFORE_INDUCTION)
    passes = (
        [(QUICK, distinct(temporal_selections(obligation, facts, own)))] if temporal
        else _passes(obligation, facts, own, share, deserved)
    )
    refutable = not temporal and share == 1 and deserved > _FOR_ANY_ACTION
    end = prover.spent + min(part, deserved) * prover.budget
    for effort, chosen in passes:
        for number, selection in enumerate(chosen):
            if prover.spent > end:
                return None
            variant = with_additions(bare, selection)
            enough: Effort | Refutation | None
            if number == _WHOLE and effort is QUICK and refutable:
                enough = prover.decide([variant])[0]
                if isinstance(enough, Refutation):  # also refutes it with any theorems added
                    return enough
            else:
                enough = prover.prove(variant, effort)
            if enough is not None:
                return Sufficient(bare, selection, enough, pragmas)
    return None


def _is_about_a_step(obligation: Obligation) -> bool:
    stated = (obligation.goal, *terms_assumed(obligation))
    return any(level_of(t, obligation.definitions) is Level.ACTION for t in stated)


def _alone(
    obligation: Obligation, facts: Sequence[Citable], own: Sequence[Hypothesis], prover: BudgetedProver
) -> Sufficient | None:
    """One query with all definitions and assumptions, and with the steps ``own`` only."""
    bare = replace(obligation, omitted=False, hidden=(), around=())
    _, _, every, *_ = selections(obligation, facts, own, [])
    taken = prover.prove(with_additions(bare, every), BRIEF)
    return None if taken is None else Sufficient(bare, every, taken)


def _briefly(
    obligation: Obligation, facts: Sequence[Citable], own: Sequence[Hypothesis], prover: BudgetedProver,
    nothing: Sufficient,
) -> Sufficient | Refutation | None:
    """Try the likeliest selections for a goal that can be divided; all passes only for small queries."""
    likely: list[Selection] = []
    near, whole, every, *_ = selections(obligation, facts, own, likely)
    about_steps = [f for f in facts if f.level is Level.ACTION and not f.assumed and not f.schema]
    lemmas = [f.hypothesis for f in relevant(about_steps, symbols_in([obligation.goal]), _LEMMAS)]
    start = prover.spent
    tries = [(every, BRIEF), *([((*near, *lemmas), QUICK)] if lemmas else [])]
    for number, (selection, effort) in enumerate((*tries, *((s, TYPED) for s in likely[:2]), (near, QUICK))):
        if number >= len(tries) and prover.spent - start > _BRIEFLY:
            return None
        if (taken := prover.prove(with_additions(nothing.bare, selection), effort)) is not None:
            return replace(nothing, selection=selection, effort=taken)
    if prover.spent - start > _SMALL:
        return None
    found = prover.decide([with_additions(nothing.bare, whole)])[0]
    return replace(nothing, selection=whole, effort=found) if isinstance(found, Effort) else found


def _passes(
    obligation: Obligation, facts: Sequence[Citable], own: Sequence[Hypothesis], share: float, deserved: float
) -> list[tuple[Effort, list[Selection]]]:
    """The selections to try, with the effort for each; if the share is small, the likely ones come first."""
    likely: list[Selection] = []
    every = list(selections(obligation, facts, own, likely))
    tries = distinct(every)
    # without assumptions, the definitions alone are the first selection, which would only get a small budget
    alone = [every[0]] if deserved == 1 and frozenset(every[0]) == frozenset(every[_WHOLE]) else []
    if share < 1:
        return [(TYPED, distinct(likely)), (QUICK, tries)]
    promising = distinct((*likely, *tries[_WHOLE + 1 : _MAX_EXPENSIVE_SELECTIONS], max(tries, key=len)))
    first = [(TYPED, distinct((*tries[_WHOLE : _WHOLE + 1], *likely)))] if deserved < 1 else []
    return [*first, (LONG, alone), (QUICK, tries), (LONG, promising)]


def _share_of(obligation: Obligation, own: Sequence[Hypothesis]) -> float:
    """The share of the budget to spend on the goal before a strategy splits it."""
    goal = obligation.goal
    if is_builtin(goal, "[]_"):
        return _FOR_ANY_ACTION
    premises = conjuncts(goal.args[0]) if is_builtin(goal, "=>") else ()
    given = without_any_step(obligation, own)
    assumed = terms_of(h.statement for h in (*given, *own))
    if any(is_builtin(t, "[]_") for t in (*premises, *assumed)):
        return _FOR_ANY_STEP
    return 1 if given == obligation.hypotheses else _FOR_ONE_ACTION


def _first_order(
    obligation: Obligation, own: Sequence[Hypothesis], prover: BudgetedProver
) -> Sufficient | None:
    """Prove a quantified temporal formula by first-order reasoning: PTL does not instantiate quantifiers."""
    near, far, _ = definitions_around(replace(obligation, hypotheses=(*own, *obligation.hypotheses)))
    temporal = [d for d in (*near, *far) if d.level is Level.TEMPORAL]
    terms = (obligation.goal, *(obligation.definitions[d].body for d in temporal))
    if not any(_is_quantified(t, obligation) for term in terms for t in subterms(term)):
        return None
    bare = replace(obligation, omitted=False, hidden=(), around=())
    selection: Selection = (*own, *temporal)
    enough = prover.by_solver(with_additions(bare, selection))
    return None if enough is None else Sufficient(bare, selection, enough)


def _is_quantified(term: Term, obligation: Obligation) -> bool:
    quantifier = isinstance(term, Bind) and term.binder in (Binder.FORALL, Binder.EXISTS)
    return quantifier and level_of(term, obligation.definitions) is Level.TEMPORAL


def _asks_what_is_enabled(obligation: Obligation) -> bool:
    """Whether ENABLED occurs in the goal or in a hypothesis."""
    statements = (obligation.goal, *(h.statement for h in obligation.hypotheses))
    return any(is_builtin(t, "ENABLED") for term in terms_of(statements) for t in subterms(term))
