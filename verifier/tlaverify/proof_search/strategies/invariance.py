"""Prove ``Spec => []P``: P holds initially, and every step preserves it.

Source: L. Lamport, "The Temporal Logic of Actions", rules INV1 and TLA2.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import (
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.proof_search.facts import Citable
from tlaverify.proof_search.problem import Subgoal, closed, numbered
from tlaverify.proof_search.prover import OutOfBudget
from tlaverify.proof_search.shapes import Definitions, TemporalGoal, claim_of, implication, terms_assumed
from tlaverify.proof_search.strategies.generalise import generalised
from tlaverify.proof_search.strategies.strengthen import (
    closed_under_steps,
    inductive_predicates,
    predicates_in_scope,
    twice,
)
from tlaverify.proofs.draft import DraftStep, OpenLeaf, StepsProof
from tlaverify.semantics.levels import level_of
from tlaverify.semantics.printing import show
from tlaverify.systems.unfold import all_conjuncts

_TRIED: Final = OpenLeaf(tried=True)
_STRENGTHENING: Final = 0.5, 0.6, 0.75
"""Shares of the budget for additional predicates that make P inductive: those of the module, with types, and
with inferred lemmas."""

_LONG: Final = 50
"""The length of an invariant's text from which it gets a name."""


def invariance(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove what a specification implies: initial conditions, invariants, and properties of its steps.

    Invariants follow from those that theorems state, or are proved by induction, if necessary together with
    other predicates of the module.  Liveness properties become open steps.
    """
    obligation = problem.obligation
    definitions = obligation.definitions
    if level_of(obligation.goal, definitions) is not Level.TEMPORAL:
        return
    claim = claim_of(obligation.goal, terms_assumed(obligation), definitions)
    known = known_invariants(claim, problem.facts, definitions)
    states = [p for p in claim.always if level_of(p, definitions) <= Level.STATE]
    if not (claim.always or any(level_of(p, definitions) <= Level.STATE for p in claim.other)):
        return
    if len(states) < len(claim.always) and not claim.steps:
        return
    if states and known:
        implied = problem.implied((), known, conjunction(states))
        if implied.is_proved:
            yield closed(*numbered([implied, *_others(problem, claim, known)]))
            return
    if not claim.steps:
        return
    others = [*_others(problem, claim, known)]
    own_steps = [*_inductive(problem, claim, known, states, quickly=True)]
    best = plain = [*own_steps, *others]
    for number, (share, more) in enumerate(_additional(problem, claim, states) if _open(best) else ()):
        stronger: list[DraftStep] = []
        if number == 1 and (written := _with_written(problem, claim, known, states)):
            yield closed(*numbered(written))
        with problem.prover.at_most(share), suppress(OutOfBudget):
            own = inductive_predicates(problem, claim, known, states, more, quickly=number == 0)
            if own:
                stronger = _with_own(problem, claim, known, states, own, _open(best))
        if stronger and _open(stronger) < _open(best):
            best = stronger
        if not _open(best):
            break  # before the next predicates are searched
    found = best if best is not plain else None
    if _open(best) and _open(own_steps) and not _has_lemmas(problem):  # now with long queries
        with suppress(OutOfBudget):
            plain = [*_inductive(problem, claim, known, states), *others]
    if found is not None and (not _open(found) or _open(plain)):
        yield closed(*numbered(found))
    yield closed(*numbered(plain))


def _with_written(
    problem: Subgoal, claim: TemporalGoal, known: Sequence[Term], states: Sequence[Term]
) -> list[DraftStep]:
    """The proof with predicates of the module that are inductive in small instances; empty if there are none.

    Its steps are likely to hold, so they may stay open for other strategies.
    """
    definitions = problem.obligation.definitions
    if not (written := problem.inferred.written(claim.always)):
        return []
    own = [p for p in written[1:] if p not in known and p in predicates_in_scope(problem)]
    typed = (t for p in (*known, *own, *states) for t in all_conjuncts(p, definitions))
    said = {t.args[0] for t in typed if is_builtin_of(t, ("\\in", "\\subseteq"))}
    if any(ref(v) not in said for v in variables_in(written[0], definitions)):
        own.insert(0, written[0])
    implied = bool(own and states) and all(problem.hold((*known, *own), [conjunction(states)]))
    whole = own if implied else [*own, *states]
    steps = [*_inductive(problem, claim, known, whole)]
    steps += [problem.implied(whole, known, conjunction(states))] if implied else []
    return with_name(problem, [*steps, *_others(problem, claim, (*known, conjunction(whole)))], whole)


def _additional(
    problem: Subgoal, claim: TemporalGoal, states: Sequence[Term]
) -> Iterator[tuple[float, tuple[Term, ...]]]:
    """Predicates to try besides the module's own, each with the share of the budget for all up to these."""
    yield _STRENGTHENING[0], ()  # with short queries
    yield _STRENGTHENING[0], ()
    if claim.always and problem.inferred.types:
        yield _STRENGTHENING[1], problem.inferred.types
        loops = tuple(generalised(states, claim.steps, problem.obligation.definitions))
        integers = tuple(
            builtin("\\in", t.args[0], builtin("Int")) for t in problem.inferred.types
            if is_builtin(t, "\\in") and is_builtin(t.args[1], "Nat")
        )
        for results in (*loops, *((*integers, *r) for r in loops if integers)):
            yield _STRENGTHENING[1], (*problem.inferred.types, *results)
        if lemmas := problem.inferred.lemmas(claim.always):
            yield _STRENGTHENING[2], (*problem.inferred.types, *lemmas)


def _open(steps: Sequence[DraftStep]) -> int:
    """The number of steps for which citations were searched in vain; liveness is left to other strategies."""
    return sum(s.proof == _TRIED for s in steps)


def _inductive(
    problem: Subgoal,
    claim: TemporalGoal,
    known: Sequence[Term],
    predicates: Sequence[Term],
    quickly: bool = False,
) -> Iterator[DraftStep]:
    """Two steps: the conjunction of the predicates holds initially, and every step preserves it.

    quickly  leave the second step open if one query does not prove it and there are no lemmas to cite.
    """
    if predicates:
        whole = conjunction(predicates)
        yield problem.implied(claim.initially(problem.obligation.definitions), known, whole)
        given, after = (*predicates, *claim.steps), builtin("'", whole)
        if not quickly or _has_lemmas(problem) or problem.hold((*given, *twice(known)), (after,), True)[0]:
            yield problem.implied(given, twice(known), after)
        else:
            formula = implication((*twice(known), *given), after)
            yield replace(problem.step("", formula, _TRIED), given=twice(known), formula=formula)


def _has_lemmas(problem: Subgoal) -> bool:
    """Whether theorems about steps can be cited."""
    return any(f.level is Level.ACTION and not f.assumed for f in problem.facts)


def _others(problem: Subgoal, claim: TemporalGoal, known: Sequence[Term]) -> Iterator[DraftStep]:
    """Steps for the other conclusions: about the initial state, about all steps, and about liveness."""
    definitions = problem.obligation.definitions
    now = [p for p in claim.other if level_of(p, definitions) <= Level.STATE]
    actions = [p for p in claim.always if level_of(p, definitions) > Level.STATE]
    if now:
        yield problem.implied(claim.initially(definitions), known, conjunction(now))
    if actions:
        step = problem.implied(claim.steps, twice(known), conjunction(actions))
        if not step.is_proved:  # leave out the primed invariants: they mostly follow, and make queries longer
            plain = problem.step("", implication((*known, *claim.steps), conjunction(actions)), _TRIED)
            step = replace(plain, given=tuple(known))
        yield step
    for later in claim.other:
        if later not in now:
            yield problem.step("", implication(claim.assumed, later))


def _with_own(
    problem: Subgoal, claim: TemporalGoal, known: Sequence[Term], states: Sequence[Term], own: Sequence[Term],
    most: int,
) -> list[DraftStep]:
    """The proof with inductive predicates of the module; those that it uses are proved, too.

    most  the proof must have fewer open steps than this; else it is empty.
    """
    lemmas = problem.inferred.found  # nothing is searched here
    if lemmas and {*states, *lemmas} <= {*own}:
        said = {*variables_in(conjunction((*claim.always, *lemmas)), problem.obligation.definitions)}
        types = [p for p in own if p in problem.inferred.types and said & {*variables_in(p, {})}]
        whole = (*types, *states, *lemmas)
        steps = [*_inductive(problem, claim, known, whole)]
        steps += _others(problem, claim, (*known, conjunction(whole)))
        if not _open(steps):
            return with_name(problem, _for_liveness(problem, claim, steps, whole), whole)
    every = (*known, *own)
    steps = list(_others(problem, claim, every))
    wanted: list[Term] = []
    if states:  # simplest if the other predicates imply the goal
        others, inductive = tuple(p for p in every if p not in states), any(p in own for p in states)
        possible = not inductive or all(problem.hold(others, [conjunction(states)], quickly=True))
        implied = problem.implied((), others, conjunction(states)) if possible else None
        if implied is None or (inductive and not implied.is_proved):
            wanted = [p for p in states if p in own]
            left = [p for p in states if p not in own]
            steps += [problem.implied((), every, conjunction(left))] if left else []
        else:
            steps.append(implied)
    if _open(steps) >= most:
        return []
    used = {p for s in steps for p in s.given}
    wanted += [p for p in own if p not in wanted and (p in used or builtin("'", p) in used)]
    if not wanted:
        return steps
    closed_ = closed_under_steps(problem, claim, known, own, wanted)
    return with_name(problem, [*_inductive(problem, claim, known, closed_), *steps], closed_)


def _for_liveness(
    problem: Subgoal, claim: TemporalGoal, steps: list[DraftStep], whole: Sequence[Term]
) -> list[DraftStep]:
    """The steps, with ``Spec => []Inv`` before those about liveness, whose proofs may need it."""
    later = [s for s in steps if not s.is_proved]
    always = implication(claim.assumed, builtin("[]", conjunction(whole)))
    first = [replace(problem.step("", always), formula=always)] if later else []
    return [*(s for s in steps if s.is_proved), *first, *later]


def with_name(problem: Subgoal, steps: Sequence[DraftStep], predicates: Sequence[Term]) -> list[DraftStep]:
    """The steps with a local definition for the conjunction of the predicates, if it is long.

        DEFINE Inv == /\\ pc \\in [Proc -> {"cs", "idle"}]
                      /\\ \\A p \\in Proc : pc[p] = "cs" => lock
    """
    whole = conjunction(tuple(predicates))
    name = problem.free("Inv")
    head = f"DEFINE {name} == "
    if len(predicates) < 2 or len(show(whole, 1000, names=problem.obligation.names)) < _LONG:
        return list(steps)
    body = "\n".join(
        " " * (len(head) if n else 0) + "/\\ " + show(p, 80, len(head) + 3, names=problem.obligation.names)
        for n, p in enumerate(predicates)
    )
    own = ref(Symbol(name, Kind.CONSTANT, scope="draft"))
    names: dict[Term, Term] = {whole: own, **{builtin(op, whole): builtin(op, own) for op in ("'", "[]")}}
    parts = {part for p in predicates for part in conjuncts(p)}

    def renamed(step: DraftStep) -> DraftStep:
        if step.formula is None:
            return step
        conclusion = step.formula
        premises: list[Term] = []
        if is_builtin(conclusion, "=>"):
            premises, conclusion = list(conjuncts(conclusion.args[0])), conclusion.args[1]
        left = [names.get(p, p) for p in premises if p not in parts]
        used = (own,) if len(left) < len(premises) else ()
        formula = implication((*used, *left), names.get(conclusion, conclusion))
        return replace(step, statement=problem.step("", formula).statement)

    return [DraftStep("", head + body), *map(renamed, steps)]


def known_invariants(
    claim: TemporalGoal, facts: Sequence[Citable], definitions: Definitions
) -> tuple[Term, ...]:
    """The state predicates P for which a theorem proves ``[]P`` under assumptions that ``claim`` also has."""
    given = frozenset(claim.given)
    out: dict[Term, None] = {}
    for fact in facts:
        statement = fact.hypothesis.statement
        if fact.level is not Level.TEMPORAL or not isinstance(statement, Term):
            continue
        other = claim_of(statement, (), definitions)
        if given.issuperset(other.given):
            out |= dict.fromkeys(p for p in other.always if level_of(p, definitions) <= Level.STATE)
    return tuple(out)
