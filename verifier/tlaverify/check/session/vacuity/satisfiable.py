"""Show by an example that assumptions are satisfiable (ADR 087).

Lemmas cause nearly all the cost of a search for a contradiction.  But a proved lemma is true in every
interpretation of the assumptions that it rests on.  So if one of these satisfies the theorem's own
assumptions, too, then there is no contradiction to find.
"""

from collections.abc import Mapping
from functools import partial
from itertools import combinations
from typing import Final

from tlaverify.check.audit.citations import LINK
from tlaverify.check.audit.dependencies import Dependencies
from tlaverify.check.falsify.claim import (
    StatedTheorem,
    TheoremClaim,
    claim_of_contradiction,
    split_sequent,
    theorems_by_place,
)
from tlaverify.check.falsify.draw import Lookup
from tlaverify.check.falsify.search import PossibleCounterexample, SearchOutcome, falsify_claim
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.vacuity.consistency import ask_quickly
from tlaverify.explain.vacuity.contradiction import context_of_assumptions
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.identity import identity_of
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Num, Symbol, Term, builtin, conjunction, negation, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import term_of_value
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_STEPS: Final = 8_000
"""The evaluator's steps for each theorem: about 20 ms if it finds nothing."""
_ATOMS: Final = (1, 1, 2)
"""Most assumptions hold in the smallest structure of their kind, such as a graph with one node."""
_MAX_ATOMS: Final = 40
"""The steps do not suffice for larger sets."""


def satisfiable_theorems(
    module: SelectedModule,
    contexts: Mapping[str, Obligation],
    dependencies: Mapping[str, Dependencies],
    options: Options,
    pool: WorkerPool | None,
) -> list[str]:
    """The ids of the theorems whose own assumptions hold in an example, with all those that they rest on.

    contexts      the theorems to try: by the id of each, its obligation ``facts |- FALSE``.
    dependencies  what the theorems rest on, by id.
    """
    stated = {} if module.info is None else theorems_by_place(module.info)
    first: dict[object, str] = {}  # many theorems have only the assumptions of their module
    alike, claims = {}, {}
    for theorem in module.known:
        name, place = theorem.outline.id, theorem.outline.place
        if name not in contexts or name not in dependencies or place not in stated:
            continue
        if (claim := _claim(stated[place], dependencies[name])) is None:
            continue
        alike[name] = first.setdefault((claim.premises, claim.fairness, claim.rules), name)
        if alike[name] == name:
            claims[name] = claim, contexts[name]
    satisfied = _find_examples(claims, options, pool)
    return [name for name in alike if alike[name] in satisfied]


def has_example(context: Obligation, options: Options, pool: WorkerPool | None) -> bool:
    """Whether small values, and a state, were found that satisfy all hypotheses of the context."""
    facts = [h.statement for h in context.hypotheses]
    claim = split_sequent(context.goal, facts, context.declared, context.definitions)
    return bool(_find_examples({context.id: (claim, context)}, options, pool))


def _find_examples(
    claims: Mapping[str, tuple[TheoremClaim, Obligation]], options: Options, pool: WorkerPool | None
) -> set[str]:
    """The names of the claims "these premises imply FALSE" that have a counterexample."""
    satisfied, questions = set(), {}
    for name, (claim, context) in claims.items():
        try:
            outcome = deeply(partial(_find_example, claim))
        except Exception:  # a shortcut must not end a run; the search for a contradiction follows
            continue
        if outcome.counterexample is not None:
            satisfied.add(name)
        elif outcome.possible and (question := _ask_for_undecided(outcome.possible, context)):
            questions[name] = question
    answers = ask_quickly(list(questions.values()), options, pool)
    return satisfied | {name for name, question in questions.items() if answers[question.id].proved}


def _find_example(claim: TheoremClaim) -> SearchOutcome:
    """Assumptions such as ``Cardinality(S) >= 5`` get a second search, with enough atoms."""
    outcome = falsify_claim(claim, _STEPS, _ATOMS)
    if outcome.counterexample or outcome.possible:
        return outcome
    terms = list(reached_subterms(claim.premises, claim.definitions))
    if not any(isinstance(term, Apply) and term.op.name == "Cardinality" for term in terms):
        return outcome
    largest = max((t.value for t in terms if isinstance(t, Num) and t.value < _MAX_ATOMS), default=0)
    return falsify_claim(claim, _STEPS, (4, max(4, largest + 1)))


def _claim(theorem: StatedTheorem, dependencies: Dependencies) -> TheoremClaim | None:
    """The claim that the theorem's assumptions contradict those that it rests on.

    None if a counterexample to it might violate a cited lemma.  That lemma is not proved, or it rests on an
    assumption that may not be among those in scope here.
    """
    used = {identity_of("", d.place) for d in dependencies.named(("assume", "axiom")) if d.place is not None}
    known = {fact: identity_of("", fact.place) for fact in theorem.assumptions}
    if dependencies.open or not used <= {*known.values()}:
        return None
    if used and dependencies.named((LINK,)):  # a link matches assumptions by their meaning, not their place
        return None
    # The proofs of the library are not read, so its assumptions always count as used.
    needed = tuple(fact for fact in theorem.assumptions if fact.library or known[fact] in used)
    return claim_of_contradiction(replace(theorem, assumptions=needed))


def _ask_for_undecided(example: PossibleCounterexample, context: Obligation) -> Obligation | None:
    r"""Build ``the constants have these values, ~undecided |- FALSE``; None if a value has no term.

    The evaluator cannot decide a quantifier over an infinite set, as in "no path in ``Seq(Node)`` is a
    cycle".  For given values, the solver often can.  An operator gets no value, so the proof covers all.
    """
    atoms: dict[Value, Symbol] = {}
    values = {s: v for s, v in example.interpretation.constants.items() if not isinstance(v, Lookup)}
    try:
        facts: list[Term] = [
            builtin("=", ref(symbol), term_of_value(v, atoms)) for symbol, v in values.items()
        ]
    except ValueError:
        return None
    facts += (negation(builtin("=", ref(a), ref(b))) for a, b in combinations(atoms.values(), 2))
    facts.append(negation(conjunction(example.undecided)))
    around = replace(context, declared=(*context.declared, *atoms.values()), rests_on=())
    hypotheses = [assume(fact, context.definitions) for fact in facts]
    return context_of_assumptions(around, hypotheses, f"{context.id}/example")
