"""Prove ``Spec => []P``: P holds initially, and every step preserves it.

To find the invariant of a loop, replace a constant in its result by the variable that reaches the constant.
Before: ``i = N => sum = Sum(N)``, or ``pc = "done" => sum = Sum(N)`` with the guard ``i <= N``.
After:  ``sum = Sum(i)`` or ``sum = Sum(i - 1)``, and ``i <= N`` or ``i <= N + 1``.

Sources: L. Lamport, "The Temporal Logic of Actions", rules INV1 and TLA2;
D. Gries, "The Science of Programming", 1981, chapter 16: "replacing a constant by a variable".
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

from tlaverify.check.proofs.draft import DraftStep, OpenLeaf, StepsProof
from tlaverify.induction.problem.formulas import is_constant, unfold_conjuncts
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import all_subterms, children, conjuncts, expand_call, replace_terms, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import build_implication, is_declared, is_variable
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Level,
    Num,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.proof_search.inferred import GuessedInvariant
from tlaverify.search.proof_search.problem import Subgoal, number_steps
from tlaverify.search.proof_search.prover import OutOfBudget
from tlaverify.search.proof_search.strategies.strengthen import (
    add_primed,
    close_under_steps,
    find_support,
    list_predicates_in_scope,
    select_inductive_predicates,
)

_FAILED_LEAF: Final = OpenLeaf(tried=True)
_STRENGTHENING_SHARES: Final = 0.5, 0.6
"""Shares of the budget for strengthening P: with module predicates, and with types.

They are cumulative, and leave the rest for the proof itself.
"""

_GUESSES_SHARE: Final = 0.1
"""Share of the budget for the cheap guesses.  A right one needs a few short queries."""

_LONG_INVARIANT_CHARS: Final = 50
"""An invariant of at least this many characters gets a local definition.

A step states it twice, which would not fit into a line.
"""
_MAX_CANDIDATES: Final = 8
"""The largest number of candidates.  Each round of the selection has a query for each."""


def prove_invariance(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove what a specification implies: initial conditions, invariants, and properties of its steps.

    Invariants follow from those that theorems state, or are proved by induction, if necessary together with
    other predicates of the module.  Liveness properties become open steps.
    """
    claim, known, states = problem.claim, problem.invariants, problem.states
    if not claim.always and not problem.select_states(claim.other):
        return
    if len(states) < len(claim.always) and not claim.steps:
        return
    if states and known:
        implied = problem.prove_implication((), known, conjunction(states))
        if implied.is_proved:
            yield number_steps([implied, *_write_other_conclusions(problem, known)])
            return
    if not claim.steps:
        return
    others = [*_write_other_conclusions(problem, known)]
    own_steps = [*_write_induction(problem, states, quickly=True)]
    best = plain = [*own_steps, *others]
    extras = _list_extra_predicates(problem) if _count_failed(best) else ()
    for number, (share, more) in enumerate(extras):
        stronger: list[DraftStep] = []
        if number == 1 and len(states) == len(claim.always):
            yield from _prove_from_guesses(problem)
        if number == 1 and (written := _prove_from_tested_predicates(problem)):
            yield number_steps(written)
        with problem.prover.limit_share(share), suppress(OutOfBudget):
            if own := select_inductive_predicates(problem, more, quickly=number == 0):
                stronger = _prove_from_module_predicates(problem, own, most=_count_failed(best))
        if stronger and _count_failed(stronger) < _count_failed(best):
            best = stronger
        if not _count_failed(best):
            break  # before the next predicates are searched
    found = best if best is not plain else None
    if _count_failed(best) and _count_failed(own_steps) and not _has_lemmas(problem):  # now with long queries
        with suppress(OutOfBudget):
            plain = [*_write_induction(problem, states), *others]
    if found is not None and (not _count_failed(found) or _count_failed(plain)):
        yield number_steps(found)
    yield number_steps(plain)


def _prove_from_guesses(problem: Subgoal) -> Iterator[StepsProof]:
    """Try cheap guesses with short queries, before any guess gets a long one."""
    whole: Sequence[Term] = ()
    with problem.prover.limit_share(_GUESSES_SHARE), suppress(OutOfBudget):
        guesses = (g for g in _list_guesses(problem) if g.types.facts or g.lemmas)
        whole = next(filter(None, (find_support(problem, guess) for guess in guesses)), ())
    if whole:
        steps = [*_write_induction(problem, whole)]
        steps += _write_other_conclusions(problem, (*problem.invariants, conjunction(whole)))
        if not _count_failed(steps):
            steps = _add_invariance_step(problem, steps, whole)
            yield number_steps(name_invariant(problem, steps, whole))


def _list_guesses(problem: Subgoal) -> Iterator[GuessedInvariant]:
    inferred, states = problem.inferred, problem.states
    yield GuessedInvariant(inferred.choose_domains(states))
    starts = _find_starts(problem.initially, problem.definitions)
    for conserved in _guess_conserved(states, starts, problem.definitions):
        types = inferred.choose_types([*states, conserved])
        yield GuessedInvariant(types, [*_guess_shrinking(types.formulas, starts), conserved])
    yield from inferred.guess_in_slices(problem.claim.always)


def _prove_from_tested_predicates(problem: Subgoal) -> list[DraftStep]:
    """Build a proof from module predicates that are inductive in small instances; empty if there are none.

    The steps are likely to hold, so they may stay open for other strategies.
    """
    known, states, definitions = problem.invariants, problem.states, problem.definitions
    if not (written := problem.inferred.select_written(problem.claim.always)):
        return []
    own = [p for p in written[1:] if p not in known and p in list_predicates_in_scope(problem)]
    typed = (t for p in (*known, *own, *states) for t in all_conjuncts(p, definitions))
    mentioned = {t.args[0] for t in typed if is_builtin_of(t, ("\\in", "\\subseteq"))}
    if any(ref(v) not in mentioned for v in variables_in(written[0], definitions)):
        own.insert(0, written[0])
    implied = bool(own and states) and all(problem.hold((*known, *own), [conjunction(states)]))
    whole = own if implied else [*own, *states]
    steps = [*_write_induction(problem, whole)]
    steps += [problem.prove_implication(whole, known, conjunction(states))] if implied else []
    steps += _write_other_conclusions(problem, (*known, conjunction(whole)))
    return name_invariant(problem, steps, whole)


def _list_extra_predicates(problem: Subgoal) -> Iterator[tuple[float, tuple[Term, ...]]]:
    """Yield groups of extra predicates to try, each with a cumulative share of the budget."""
    yield _STRENGTHENING_SHARES[0], ()  # with short queries
    yield _STRENGTHENING_SHARES[0], ()
    if problem.claim.always and (types := problem.inferred.types):
        yield _STRENGTHENING_SHARES[1], types
        for results in _generalise_goals(problem):
            yield _STRENGTHENING_SHARES[1], (*types, *results)


def _count_failed(steps: Sequence[DraftStep]) -> int:
    """Count the steps whose citation search failed. Liveness steps are left to other strategies."""
    return sum(s.proof == _FAILED_LEAF for s in steps)


def _write_induction(
    problem: Subgoal, predicates: Sequence[Term], quickly: bool = False
) -> Iterator[DraftStep]:
    """Two steps: the conjunction of the predicates holds initially, and every step preserves it.

    quickly  leave the second step open if one query does not prove it and there are no lemmas to cite.
    """
    if not predicates:
        return
    whole, always = conjunction(predicates), add_primed(problem.invariants)
    yield problem.prove_implication(problem.initially, problem.invariants, whole)
    given, after = (*predicates, *problem.claim.steps), builtin("'", whole)
    if not quickly or _has_lemmas(problem) or all(problem.hold((*given, *always), [after], quickly=True)):
        yield problem.prove_implication(given, always, after)
    else:
        formula = build_implication((*always, *given), after)
        yield replace(problem.write_step("", formula, _FAILED_LEAF), given=always, formula=formula)


def _has_lemmas(problem: Subgoal) -> bool:
    """Whether theorems about steps can be cited."""
    return any(f.level is Level.ACTION and not f.assumed for f in problem.facts)


def _write_other_conclusions(problem: Subgoal, known: Sequence[Term]) -> Iterator[DraftStep]:
    """Steps for the other conclusions: about the initial state, about all steps, and about liveness."""
    claim = problem.claim
    now = problem.select_states(claim.other)
    actions = [p for p in claim.always if level_of(p, problem.definitions) > Level.STATE]
    if now:
        yield problem.prove_implication(problem.initially, known, conjunction(now))
    if actions:
        step = problem.prove_implication(claim.steps, add_primed(known), conjunction(actions))
        if not step.is_proved:  # leave out the primed invariants: they often follow, and make queries longer
            plain = build_implication((*known, *claim.steps), conjunction(actions))
            step = replace(problem.write_step("", plain, _FAILED_LEAF), given=tuple(known))
        yield step
    for later in claim.other:
        if later not in now:
            yield problem.write_step("", build_implication(claim.assumed, later))


def _prove_from_module_predicates(problem: Subgoal, own: Sequence[Term], most: int) -> list[DraftStep]:
    """Build a proof from inductive predicates of the module, proving the predicates that it uses.

    most  return no steps unless the proof has fewer open steps than this.
    """
    states, every = problem.states, (*problem.invariants, *own)
    steps = list(_write_other_conclusions(problem, every))
    wanted: list[Term] = []
    if states:  # simplest if the other predicates imply the goal
        others, inductive = tuple(p for p in every if p not in states), any(p in own for p in states)
        possible = not inductive or all(problem.hold(others, [conjunction(states)], quickly=True))
        implied = problem.prove_implication((), others, conjunction(states)) if possible else None
        if implied is None or (inductive and not implied.is_proved):
            wanted = [p for p in states if p in own]
            left = [p for p in states if p not in own]
            steps += [problem.prove_implication((), every, conjunction(left))] if left else []
        else:
            steps.append(implied)
    if _count_failed(steps) >= most:
        return []
    used = {p for s in steps for p in s.given}
    wanted += [p for p in own if p not in wanted and (p in used or builtin("'", p) in used)]
    if not wanted:
        return steps
    closed_ = close_under_steps(problem, own, wanted)
    return name_invariant(problem, [*_write_induction(problem, closed_), *steps], closed_)


def _add_invariance_step(problem: Subgoal, steps: list[DraftStep], whole: Sequence[Term]) -> list[DraftStep]:
    """Insert ``Spec => []Inv`` before the liveness steps, whose proofs may need it."""
    later = [s for s in steps if not s.is_proved]
    always = build_implication(problem.claim.assumed, builtin("[]", conjunction(whole)))
    first = [replace(problem.write_step("", always), formula=always)] if later else []
    return [*(s for s in steps if s.is_proved), *first, *later]


def name_invariant(
    problem: Subgoal, steps: Sequence[DraftStep], predicates: Sequence[Term]
) -> list[DraftStep]:
    """The steps with a local definition for the conjunction of the predicates, if it is long.

    DEFINE Inv == /\\ pc \\in [Proc -> {"cs", "idle"}]
                  /\\ \\A p \\in Proc : pc[p] = "cs" => lock
    """
    whole, own, scope = conjunction(predicates), ref(problem.declare("Inv")), problem.obligation.names
    if len(predicates) < 2 or len(show(whole, ONE_LINE, names=scope)) < _LONG_INVARIANT_CHARS:
        return list(steps)
    head = f"DEFINE {own.op.name} == "
    body = ("\n" + " " * len(head)).join("/\\ " + show(p, 80, len(head) + 3, names=scope) for p in predicates)
    names: dict[Term, Term] = {whole: own, **{builtin(op, whole): builtin(op, own) for op in ("'", "[]")}}
    parts = {part for p in predicates for part in conjuncts(p)}

    def rename(step: DraftStep) -> DraftStep:
        if step.formula is None:
            return step
        conclusion = step.formula
        premises: list[Term] = []
        if is_builtin(conclusion, "=>"):
            premises, conclusion = list(conjuncts(conclusion.args[0])), conclusion.args[1]
        left = [names.get(p, p) for p in premises if p not in parts]
        used = (own,) if len(left) < len(premises) else ()
        formula = build_implication((*used, *left), names.get(conclusion, conclusion))
        return replace(step, statement=problem.write_step("", formula).statement)

    return [DraftStep("", head + body), *map(rename, steps)]


def _generalise_goals(problem: Subgoal) -> Iterator[tuple[Term, ...]]:
    """Derive groups of candidate invariants from the claimed conclusions. Candidates may be false."""
    definitions, steps = problem.definitions, problem.claim.steps
    results = [part for goal in problem.states for part in unfold_conjuncts(goal, definitions)]
    implied = [t for t in results if is_builtin(t, "=>")]
    pairs = dict.fromkeys(_find_compared_variables((*(t.args[0] for t in implied), *steps), definitions))
    one = Num(1)
    for before in (False, True):
        found: dict[Term, None] = {}
        for variable, end in pairs:
            for result in implied:
                conclusion = result.args[1]
                if end not in subterms(conclusion):
                    conclusion = unfold_head(conclusion, definitions)
                if end in subterms(conclusion):
                    reached = builtin("-", variable, one) if before else variable
                    last = builtin("+", end, one) if before else end
                    found[replace_terms(conclusion, {end: reached})] = None
                    found[builtin("<=", variable, last)] = None
        if found:
            yield tuple(islice(found, _MAX_CANDIDATES))


def _guess_conserved(
    goals: Iterable[Term], starts: Mapping[Term, Term], definitions: Definitions
) -> Iterator[Term]:
    """``F(x, y) = F(A, B)``, if a goal compares something with F(A, B), and x and y start at A and B.

    If F is defined as ``G(H(A, B))``, the equation for H comes first: it needs no reasoning about G.
    """
    parts = (part for goal in goals for part in unfold_conjuncts(goal, definitions))
    sides = (side for t in all_subterms(parts) if is_builtin(t, "=") for side in t.args)
    for result in dict.fromkeys(s for s in sides if is_constant(s, definitions)):
        inner: Sequence[Term] = ()
        if isinstance(result, Apply) and result.op in definitions and not definitions[result.op].recursive:
            inner = [t for t in children(expand_call(definitions[result.op], result.args)) if not t.free]
        for value in (*inner, result):
            if value not in starts and (now := replace_terms(value, starts)) != value:
                yield builtin("=", now, value)


def _guess_shrinking(types: Iterable[Term], starts: Mapping[Term, Term]) -> Iterator[Term]:
    r"""``x \in SUBSET A`` for each set x that starts at A.  In a sample, another constant may equal A."""
    sets = {t.args[0] for t in types if is_builtin(t, "\\in") and is_builtin(t.args[1], "SUBSET")}
    for start, variable in starts.items():
        if variable in sets:
            yield builtin("\\in", variable, builtin("SUBSET", start))


def _find_starts(initially: Iterable[Term], definitions: Definitions) -> dict[Term, Term]:
    """For some constants, a variable that has it as its initial value."""
    equations = (p for t in initially for p in all_conjuncts(t, definitions) if is_builtin(p, "="))
    return {
        value: variable
        for variable, value in (equation.args for equation in equations)
        if is_declared(value) and variables_in(variable, {})
    }


def _find_compared_variables(
    formulas: Iterable[Term], definitions: Definitions
) -> Iterator[tuple[Term, Term]]:
    """The variables that are compared with constant terms, each with this term; definitions are expanded."""
    for term in reached_subterms(formulas, definitions):
        for own, end in (term.args, term.args[::-1]) if is_builtin_of(term, ("=", "<", "<=")) else ():
            if is_variable(own) and isinstance(end, Apply) and is_constant(end, definitions):
                yield own, end
