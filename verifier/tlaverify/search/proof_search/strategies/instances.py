"""Instantiate lemmas with the terms that an action computes.

Before: the action says ``inbox' = [inbox EXCEPT ![p] = Tail(@)]``, and a lemma is about ``Range(Tail(s))``.
After:  a new step says ``Range(Tail(inbox[p])) = Range(inbox[p]) \\ {Head(inbox[p])}``.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import product
from typing import Final

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.encodings.matching import match
from tlaverify.explain.citations.additions import definitions_around, with_additions, worth_expanding
from tlaverify.kernel.binders import bind, open_bind, placeholder
from tlaverify.kernel.rewrite import map_children, substitute, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    free_name,
    is_builtin,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.citations import Premises
from tlaverify.search.proof_search.facts import Citable, collect_symbols, select_relevant
from tlaverify.search.proof_search.lemma import HornClause, read_lemma
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.prover import BRIEF
from tlaverify.search.proof_search.shapes import find_assumed_action, strip_context

_MAX_LEMMAS: Final = 8
"""The largest number of lemmas that are used, the most relevant first.

Each is matched against all terms of the goal.
"""
_MAX_INSTANCES: Final = 4
"""The largest number of instances that are added.  Each becomes a step of the proof."""
_BUDGET_SHARE: Final = 0.01
"""Share of the budget for proving one instance.  A fitting instance follows at once."""


def add_instances(problem: Subgoal) -> Iterator[StepsProof]:
    """Add instances of lemmas for the terms of the assumed action, as unnamed steps."""
    obligation = problem.obligation
    action = find_assumed_action(obligation)
    if action is None:
        return
    terms = dict.fromkeys(_list_terms(action, (), obligation.definitions))
    near, far, _ = definitions_around(obligation)
    bodies = (obligation.definitions[d].body for d in (*near, *far))
    given = (h.statement for h in obligation.hypotheses)
    known = collect_symbols((obligation.goal, *given, *bodies, *(t for t, _ in terms)))

    def is_new(statement: Term) -> bool:
        """Whether the statement is not known yet and only uses operators relevant to the obligation."""
        defined = {s for s in collect_symbols((statement,)) if s.kind is Kind.DEFINED}
        return defined <= known and statement not in problem.known

    conclusions = {
        f: [s for s in dict.fromkeys(_list_conclusions(f, terms, obligation.goal)) if is_new(s)]
        for f in problem.facts
        if f.level is Level.CONSTANT and not (f.schema or f.assumed or f.rule)
    }
    steps: list[DraftStep] = []
    for fact in select_relevant(
        [f for f, statements in conclusions.items() if statements], known, _MAX_LEMMAS
    ):
        for statement in conclusions[fact][: _MAX_INSTANCES - len(steps)]:
            found = problem.suffices(replace(obligation, goal=statement), share=_BUDGET_SHARE)
            found = found or _prove_by_theorem(problem, statement, fact)
            if found is not None:
                steps.append(problem.write_step("", statement, problem.write_by(found)))
    if steps:
        yield add_qed(*steps)


def _prove_by_theorem(problem: Subgoal, goal: Term, theorem: Citable) -> Premises | None:
    """Try to prove the goal from one theorem, in one query.  The theorem's operators are not expanded."""
    bare = replace(strip_context(problem.obligation), goal=goal)
    near, far, _ = definitions_around(replace(bare, hypotheses=()))
    facts = (*(f.hypothesis for f in problem.facts if f.assumed), theorem.hypothesis)
    definitions = tuple(d for d in worth_expanding((*near, *far)) if d not in theorem.symbols)
    proved = problem.prover.prove(with_additions(bare, (*facts, *definitions)), BRIEF)
    return None if proved is None else Premises(facts, definitions)


def _list_terms(
    term: Term, around: tuple[Bound, ...], definitions: Mapping[Symbol, Definition]
) -> Iterator[tuple[Apply, tuple[Bound, ...]]]:
    """The terms in an action with their enclosing quantifiers; non-constant definitions are expanded."""
    term = _simplify_except(term)
    if isinstance(term, Bind):
        for bound in term.bounds:
            if bound.domain is not None:
                yield from _list_terms(bound.domain, around, definitions)
        taken = {b.symbol.name for b in around}
        bounds, body = open_bind(term, lambda s: placeholder(free_name(s.name, taken.__contains__, "$")))
        yield from _list_terms(body, (*around, *bounds), definitions)
    elif isinstance(term, Apply):
        if term.op.kind is Kind.DEFINED and level_of(term, definitions) > Level.CONSTANT:
            shown = unfold_head(term, definitions)
            if shown != term:
                yield from _list_terms(shown, around, definitions)
                return
        if term.args:
            yield term, around
        for argument in term.args:
            yield from _list_terms(argument, around, definitions)


def _list_conclusions(
    fact: Citable, terms: Collection[tuple[Apply, tuple[Bound, ...]]], goal: Term
) -> Iterator[Term]:
    """Instantiate the theorem's conclusions by matching them with ``terms`` and with bound variables."""
    lemma = read_lemma(fact.hypothesis.statement)
    if lemma is None:
        return
    for pattern, (term, around) in product(_list_patterns(lemma), terms):
        values = match(pattern, term, lemma.variables, {})
        if values is not None and lemma.variables <= values.keys():
            yield _close_formula(substitute(conjunction(lemma.conclusions), values), around)
    for around in dict.fromkeys(around for _, around in terms if around):
        for values in _match_variable(lemma, around[-1], goal):
            yield _close_formula(substitute(conjunction(lemma.conclusions), values), around)


def _match_variable(lemma: HornClause, bound: Bound, goal: Term) -> Iterator[dict[Symbol, Term]]:
    r"""Match a premise with the bound ``x \in Op(S)``, and the lemma's other variables with the goal."""
    if not isinstance(bound.domain, Apply) or bound.domain.op.kind is not Kind.DEFINED:
        return
    chosen = builtin("\\in", ref(bound.symbol), bound.domain)
    for premise in lemma.premises:
        values = match(premise, chosen, lemma.variables, {})
        if values is None or not is_builtin(premise, "\\in") or not collect_symbols((premise.args[1],)):
            continue
        parts = (t for conclusion in lemma.conclusions for t in subterms(conclusion))
        patterns = (t for t in parts if isinstance(t, Apply) and t.args)
        more = (match(p, t, lemma.variables, values) for p, t in product(patterns, subterms(goal)))
        yield from (v for v in (values, *more) if v is not None and lemma.variables <= v.keys())


def _close_formula(formula: Term, around: Sequence[Bound]) -> Term:
    """Close ``formula`` under the quantifiers in ``around`` whose variables occur in it."""
    for bound in reversed(around):
        if bound.symbol in formula.free:
            formula = bind(Binder.FORALL, (bound,), formula)
    return formula


def _list_patterns(lemma: HornClause) -> Iterator[Apply]:
    """The terms in a lemma's conclusions that can be matched to find the values of its variables."""
    for conclusion in lemma.conclusions:
        for t in subterms(conclusion):
            if isinstance(t, Apply) and t.args and collect_symbols((t,)) and not is_builtin(t, "APPLY"):
                yield t


def _simplify_except(term: Term) -> Term:
    """Simplify ``[f EXCEPT ![a] = v][b]``: to v if a and b are the same term, and to ``f[b]`` otherwise.

    The latter is a guess, because different terms can be equal. It only serves to choose instances: each
    instance is proved before it is used.
    """
    new = map_children(term, _simplify_except)
    while is_builtin(new, "APPLY") and is_builtin(new.args[0], "EXCEPT"):
        changed, at = new.args
        assert isinstance(changed, Apply)
        function, place, value = changed.args
        new = value if place == at else builtin("APPLY", function, at)
    return new
