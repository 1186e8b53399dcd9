"""Types and lemmas from ``infer``, as hints for the proof search of ``verify prove``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import chain, islice
from typing import Final

from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.goals import SafetyGoal, choose_typing, make_problem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.models.systems.unread import list_slices
from tlaverify.models.traces.trace import Violated
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, has_cti
from tlaverify.search.infer.learn.space import SynthesisSpace
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.infer.mining.mine import WALK_SHARE, Mine
from tlaverify.search.infer.mining.oracles import CircuitOracle, RowOracle, SplicingOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, SupportSearch

_MAX_SLICES: Final = 3
"""Later slices are seldom much smaller than the whole system."""
_SECONDS: Final = 2.0
"""The nominal seconds for choosing lemmas in one slice.  The other strategies need time, too."""


def infer_types(system: TransitionSystem) -> tuple[Term, ...]:
    r"""``x \in S`` for each variable; with intervals also ``x \in Int``.  Empty if no types are found."""
    try:
        typing = choose_typing(system)
    except DiagnosticError:
        return ()
    wider = typing.widen(system.definitions)
    return tuple(dict.fromkeys((*conjuncts(typing.formula), *conjuncts(wider.formula))))


def guess_invariants(system: TransitionSystem, goal: Term) -> Iterator[tuple[Term, ...]]:
    """Groups of predicates that may make the goal inductive, from growing slices of the system."""
    for problem, mine in _walk_slices(system, goal):
        if not mine.is_true(goal):  # the slice lacks a guard
            continue
        yield _list_domains(mine)
        yield (types := tuple(conjuncts(problem.typing.formula)))
        search = SupportSearch(mine, _choose_oracle(problem, mine))
        search.deadline = get_seconds_spent() + _SECONDS
        with suppress(OutOfTime, *TOO_LARGE):
            support = search.find_support([goal], types, Supply.CLAUSES) or {}
            if lemmas := [row for row in support if row != goal]:
                yield *types, *lemmas
                # A lemma may rely on what no ASSUME says, such as that None is in no set.  Another may not.
                yield *types, *filter(mine.is_true, search.premises)


def infer_domains(system: TransitionSystem, variables: Sequence[Symbol]) -> tuple[Term, ...]:
    """``DOMAIN v = S`` for those of the variables that are functions."""
    slices = _walk_slices(system, builtin("<<>>", *map(ref, variables)))
    domains = next((_list_domains(mine) for _, mine in slices), ())
    return tuple(domain for domain in domains if set(variables).issuperset(variables_in(domain, {})))


def _walk_slices(system: TransitionSystem, observed: Term) -> Iterator[tuple[Problem, Mine]]:
    """The slices that can be explored, and then the whole system."""
    for part in chain(islice(list_slices(system, [observed]), _MAX_SLICES), [system]):
        with suppress(DiagnosticError):
            problem = make_problem(part, SafetyGoal(builtin("TRUE"), ""), choose_typing(part, partial=True))
            if walks := gather_evidence(problem, WALK_SHARE):
                yield problem, Mine(walks, [observed], ())


def _list_domains(mine: Mine) -> tuple[Term, ...]:
    return tuple(root.shape for root in mine.paths.roots.values() if is_builtin(root.shape, "="))


def _choose_oracle(problem: Problem, mine: Mine) -> RowOracle:
    with suppress(*TOO_LARGE):
        circuits = CircuitOracle(mine, problem.typing.types)
        if problem.typing.missing is None and circuits.add_instance():
            return circuits
    return SplicingOracle(mine)


def select_definitions(system: TransitionSystem, always: Sequence[Term]) -> tuple[Term, ...]:
    """The types, and predicates of the module that make ``always`` inductive.  It may contain actions."""
    try:
        actions = [a for a in always if mentions_next(a, system.definitions)]
        goal = SafetyGoal(conjunction([p for p in always if p not in actions]), "", tuple(actions))
        problem = make_problem(system, goal, choose_typing(system))
        strategy = STRATEGIES["own-predicates"]
        space = SynthesisSpace(problem, strategy)
        defined, synthesis = (
            list_true_definitions(space.get_instances(problem)),
            Synthesis(problem, strategy, space=space),
        )
        inductive = {_extract_formula(x): x for x in synthesis.state.lemmas}
        if not isinstance(found := synthesis.find_candidate(), LemmaProposal):
            return ()
    except (DiagnosticError, Violated):
        return ()
    lost = {_extract_formula(x) for x in synthesis.state.written} - inductive.keys()
    parts = {d: {d, *all_conjuncts(d, system.definitions)} for d in defined}
    every = [d for d in defined if lost.isdisjoint(parts[d])]
    needed = [d for d in every if not parts[d].isdisjoint(map(_extract_formula, found.lemmas))]
    typing = problem.typing
    types = next((ref(s) for s in system.own if s.name == typing.name), typing.formula)
    for chosen in (needed, every):
        lemmas = [x for term, x in inductive.items() if any(term in parts[d] for d in chosen)]
        if not any(has_cti(synthesis.oracles, lemmas, x) for x in (None, *lemmas)):
            return types, *chosen
    return ()


def _extract_formula(written: Lemma) -> Term:
    return written.literals[0].atom.term
