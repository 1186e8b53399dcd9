"""Show by an example that assumptions are satisfiable (ADR 087).

Lemmas cause nearly all the cost of a search for a contradiction.  But a proved lemma is true in every
interpretation of the assumptions that it rests on.  So if one of these satisfies the theorem's own
assumptions, too, then there is no contradiction to find.
"""

from collections.abc import Container, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import combinations
from typing import Final

from tlaverify.check.audit.citations import LINK
from tlaverify.check.audit.dependencies import Dependencies
from tlaverify.check.falsify.claim import (
    StatedTheorem,
    TheoremClaim,
    split_sequent,
    split_theorem,
    theorems_by_place,
)
from tlaverify.check.falsify.interpretation import SmallInterpretation
from tlaverify.check.falsify.search import SearchOutcome, falsify_claim
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.vacuity.consistency import ask_quickly
from tlaverify.explain.vacuity.contradiction import context_of_assumptions, read_own_premise
from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.identity import identity_of
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.sequent import Definition, Obligation, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import term_of_value
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_STEPS: Final = 8_000
"""The evaluator's steps for each theorem: about 20 ms if it finds nothing."""
_ATOMS: Final = (1, 1, 2)
"""Most assumptions hold in the smallest structure of their kind, such as a graph with one node."""
_LARGER_ATOMS: Final = (2, 3, 3, 1)
"""For the module's assumptions, whose sets should have two elements."""
_MAX_ATOMS: Final = 40
"""The steps do not suffice for larger sets."""


def satisfiable_theorems(
    module: SelectedModule,
    contexts: Mapping[str, Obligation],
    dependencies: Mapping[str, Dependencies],
    options: Options,
    pool: WorkerPool | None,
    *,
    lemmas: Container[str],
) -> list[str]:
    """The ids of the theorems whose own assumptions hold in an example, with all those that they rest on.

    contexts      the theorems to try: by the id of each, its obligation ``facts |- FALSE``.
    dependencies  what the theorems rest on, by id.
    lemmas        the theorems whose own assumptions need not hold.
    """
    stated = {} if module.info is None else theorems_by_place(module.info)
    first: dict[object, str] = {}  # many theorems have only the assumptions of their module
    alike = {}
    claims = {}
    for theorem in module.known:
        name = theorem.outline.id
        place = theorem.outline.place
        if name not in contexts or name not in dependencies or place not in stated:
            continue
        if (claim := _claim(stated[place], dependencies[name], name in lemmas)) is None:
            continue
        alike[name] = first.setdefault((claim.premises, claim.fairness, claim.rules), name)
        if alike[name] == name:
            claims[name] = claim, contexts[name]
    satisfied = _find_examples(claims, options, pool)
    return [name for name in alike if alike[name] in satisfied]


def guess_example(
    context: Obligation, options: Options, pool: WorkerPool | None, effort: int = 1
) -> Interpretation | None:
    """Small values of the constants for which some state satisfies all hypotheses of the context."""
    facts = [h.statement for h in context.hypotheses]
    claim = split_sequent(context.goal, facts, context.declared, context.definitions)
    found = _find_examples({context.id: (claim, context)}, options, pool, _LARGER_ATOMS, effort * _STEPS).get(
        context.id
    )
    return None if found is None else Interpretation(found.constants, definitions=context.definitions)


def proves_for_values(
    meaning: Interpretation,
    formulas: Sequence[Term],
    context: Obligation,
    options: Options,
    pool: WorkerPool | None,
) -> bool:
    """Whether the formulas are quickly proved for these meanings of the constants."""
    operators = [own for symbol, own in meaning.definitions.items() if symbol.kind is Kind.CONSTANT]
    defined = [*map(_state_definition, operators)]
    question = _ask_for_values(meaning.constants, defined, formulas, context)
    return ask_quickly([question], options, pool)[question.id].proved


def _state_definition(operator: Definition) -> Term:
    r"""``\A p : Op(p) = body``."""
    variables = [fresh(parameter.name) for parameter in operator.params]
    arguments = tuple(map(ref, variables))
    equation = builtin("=", Apply(operator.symbol, arguments), expand_call(operator, arguments))
    return forall((Bound(variable, None) for variable in variables), equation)


def _find_examples(
    claims: Mapping[str, tuple[TheoremClaim, Obligation]],
    options: Options,
    pool: WorkerPool | None,
    atoms: Sequence[int] = _ATOMS,
    steps: int = _STEPS,
) -> dict[str, SmallInterpretation]:
    """By their names, the counterexamples to the claims "these premises imply FALSE"."""
    found: dict[str, SmallInterpretation] = {}
    possible: dict[str, tuple[SmallInterpretation, Obligation]] = {}
    for name, (claim, context) in claims.items():
        try:
            outcome = deeply(partial(_find_example, claim, atoms, steps))
        except Exception:  # a shortcut must not end a run; the search for a contradiction follows
            continue
        if outcome.counterexample is not None:
            found[name] = outcome.counterexample
        elif outcome.possible is not None:
            example = outcome.possible.interpretation
            undecided = outcome.possible.undecided
            parts = (
                part
                for p in claim.premises
                if p not in undecided
                for part in all_conjuncts(p, claim.definitions)
            )
            equations = [part for part in parts if is_builtin(part, "=")]
            possible[name] = example, _ask_for_values(example.constants, equations, undecided, context)
    answers = ask_quickly([question for _, question in possible.values()], options, pool)
    return found | {name: example for name, (example, asked) in possible.items() if answers[asked.id].proved}


def _find_example(claim: TheoremClaim, atoms: Sequence[int], steps: int) -> SearchOutcome:
    """Assumptions such as ``Cardinality(S) >= 5`` get a second search, with enough atoms."""
    outcome = falsify_claim(claim, steps, atoms)
    if outcome.counterexample or outcome.possible:
        return outcome
    terms = list(reached_subterms(claim.premises, claim.definitions))
    if not any(isinstance(term, Apply) and term.op.name == "Cardinality" for term in terms):
        return outcome
    largest = max((t.value for t in terms if isinstance(t, Num) and t.value < _MAX_ATOMS), default=0)
    return falsify_claim(claim, steps, (4, max(4, largest + 1)))


def _claim(theorem: StatedTheorem, dependencies: Dependencies, is_lemma: bool) -> TheoremClaim | None:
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
    own = Sequent((), builtin("FALSE")) if is_lemma else read_own_premise(theorem.unit)
    return split_theorem(replace(theorem, assumptions=needed), own)


def _ask_for_values(
    values: Mapping[Symbol, object], known: Sequence[Term], undecided: Sequence[Term], context: Obligation
) -> Obligation:
    r"""Build ``the constants have these values, known, ~undecided |- FALSE``.

    known  formulas that are true for these values.

    The evaluator cannot decide a quantifier over an infinite set, as in "no path in ``Seq(Node)`` is a
    cycle".  For given values, the solver often can.  If a value has no term, the proof covers all values.
    """
    atoms: dict[Value, Symbol] = {}
    facts = [*known]
    for symbol, value in values.items():
        with suppress(ValueError):
            if isinstance(value, Value):
                facts.append(builtin("=", ref(symbol), term_of_value(value, atoms)))
    facts += (negation(builtin("=", ref(a), ref(b))) for a, b in combinations(atoms.values(), 2))
    facts.append(negation(conjunction(undecided)))
    around = replace(context, declared=(*context.declared, *atoms.values()), rests_on=())
    hypotheses = [assume(fact, context.definitions) for fact in facts]
    question = context_of_assumptions(around, hypotheses, f"{context.id}/example")
    assert question is not None
    return question
