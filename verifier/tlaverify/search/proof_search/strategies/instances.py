"""Instantiate lemmas with the terms that an action computes.

Before: the action says ``inbox' = [inbox EXCEPT ![p] = Tail(@)]``, and a lemma is about ``Range(Tail(s))``.
After:  a new step says ``Range(Tail(inbox[p])) = Range(inbox[p]) \\ {Head(inbox[p])}``.
"""

from collections.abc import Collection, Iterator
from itertools import product
from typing import Final

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.encodings.matching import match
from tlaverify.explain.citations.additions import with_additions, worth_expanding
from tlaverify.induction.problem.sites import Site, select_needed
from tlaverify.kernel.binders import forall, open_bind, placeholder
from tlaverify.kernel.rewrite import all_subterms, substitute, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Level, Term, builtin, conjunction, free_name, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.citations import SufficientPremises
from tlaverify.search.proof_search.facts import Citable, HornClause, collect_symbols, select_relevant
from tlaverify.search.proof_search.premise_selection import Selection, list_folded
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.prover import BRIEF
from tlaverify.search.proof_search.shapes import find_assumed_action, strip_context

_MAX_LEMMAS: Final = 8
_MAX_INSTANCES: Final = 4
"""Each instance costs a query, and becomes a step of the proof.  The most relevant lemmas come first."""
_BUDGET_SHARE: Final = 0.01
"""Share of the budget for proving one instance.  A fitting instance follows at once."""


def add_instances(problem: Subgoal) -> Iterator[StepsProof]:
    """Add instances of lemmas for the terms of the assumed action, as unnamed steps."""
    obligation = problem.obligation
    if (action := find_assumed_action(obligation)) is None:
        return
    sites = dict.fromkeys(_list_sites(action, (), problem.definitions))
    bodies = (problem.definitions[d].body for d in list_folded(obligation))
    given = (h.statement for h in obligation.hypotheses)
    known = collect_symbols((problem.goal, *given, *bodies, *(site.term for site in sites)))

    def is_new(statement: Term) -> bool:
        """Whether the statement is not known yet and only uses operators relevant to the obligation."""
        defined = {s for s in collect_symbols((statement,)) if s.kind is Kind.DEFINED}
        return defined <= known and statement not in problem.known

    instances: dict[Citable, list[Term]] = {}
    for fact in problem.facts:
        lemma = fact.lemma if fact.level is Level.CONSTANT and not fact.assumed else None
        if lemma and (new := [*filter(is_new, dict.fromkeys(_list_instances(lemma, sites, problem.goal)))]):
            instances[fact] = new
    steps: list[DraftStep] = []
    for fact in select_relevant([*instances], known, _MAX_LEMMAS):
        for statement in instances[fact][: _MAX_INSTANCES - len(steps)]:
            found = problem.suffices(replace(obligation, goal=statement), share=_BUDGET_SHARE)
            if found := found or _prove_by_theorem(problem, statement, fact):
                steps.append(problem.write_step("", statement, found.write_by(problem.facts)))
    if steps:
        yield add_qed(*steps)


def _prove_by_theorem(problem: Subgoal, goal: Term, theorem: Citable) -> SufficientPremises | None:
    """Try to prove the goal from one theorem, in one query.  The theorem's operators are not expanded."""
    bare = replace(strip_context(problem.obligation), goal=goal)
    folded = worth_expanding(list_folded(replace(bare, hypotheses=())))
    facts = (*(f.hypothesis for f in problem.facts if f.assumed), theorem.hypothesis)
    selection: Selection = (*facts, *(d for d in folded if d not in theorem.symbols))
    effort = problem.prover.prove(with_additions(bare, selection), BRIEF)
    return None if effort is None else SufficientPremises(bare, selection, effort)


def _list_sites(term: Term, around: tuple[Bound, ...], definitions: Definitions) -> Iterator[Site]:
    """The calls in an action, with all quantifiers around them.  Non-constant definitions are expanded."""
    if isinstance(term, Apply) and level_of(term, definitions) > Level.CONSTANT:
        term = unfold_head(term, definitions)
    if isinstance(term, Bind):
        for domain in filter(None, (bound.domain for bound in term.bounds)):
            yield from _list_sites(domain, around, definitions)
        taken = {bound.symbol.name for bound in around}
        bounds, body = open_bind(term, lambda s: placeholder(free_name(s.name, taken.__contains__, "$")))
        yield from _list_sites(body, (*around, *bounds), definitions)
    elif isinstance(term, Apply) and term.args:
        yield Site(term, around)
        for argument in term.args:
            yield from _list_sites(argument, around, definitions)


def _list_instances(lemma: HornClause, sites: Collection[Site], goal: Term) -> Iterator[Term]:
    """The lemma's conclusions, for the values that the sites or their bound variables suggest."""
    whole = conjunction(lemma.conclusions)
    calls = [t for t in all_subterms(lemma.conclusions) if isinstance(t, Apply) and t.args]
    patterns = (call for call in calls if collect_symbols((call,)) and call.op.name != "APPLY")
    matches = [(match(p, site.term, lemma.variables, {}), site.scope) for p, site in product(patterns, sites)]
    # A premise ``x \in Op(S)`` may match a quantifier.  The goal then determines the other variables.
    for scope, premise in product(dict.fromkeys(site.scope for site in sites if site.scope), lemma.premises):
        if not is_call(domain := scope[-1].domain):
            continue
        first = match(premise, builtin("\\in", ref(scope[-1].symbol), domain), lemma.variables, {})
        if first is not None and domain.op in collect_symbols((premise,)):
            more = (match(p, term, lemma.variables, first) for p, term in product(calls, subterms(goal)))
            matches += ((values, scope) for values in (first, *more))
    for values, scope in matches:
        if values is not None and lemma.variables <= values.keys():
            instance = substitute(whole, values)
            yield forall(select_needed(scope, instance), instance)
