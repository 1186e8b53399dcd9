"""Find an invariant that is inductive for fixed constants before the prover sees any of it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain
from math import inf
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.engine.turns import Cost, get_seconds_spent, pause, suspend_checkpoints
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.families import guess_family_facts
from tlaverify.induction.problem.types import Typing
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.strengthening import add_positions
from tlaverify.search.infer.mining.support import OutOfTime, Supply, Support, SupportSearch
from tlaverify.search.invariance.proposal import Aim, Proposal, Proposals
from tlaverify.search.invariance.stages.mined import prove_domains
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts

_SECONDS: Final = 4.0
"""After so many nominal seconds, a goal gets no further proposal."""
_MAX_WASTE: Final = 5.0
"""After so many without a proof, the other goals of the model skip this source."""
_BACKWARDS_SECONDS: Final = 1.0
"""There is always another predecessor, so reading backwards gets so long for a goal, and fails only twice."""
_BACKWARDS: Final = "backwards"
_MANY_VARIABLES: Final = 15
"""With more, the conjectures take seconds, which no goal should wait for only because of the types."""
CELLS: Final = "cells"
"""The name of this source."""


def propose_from_cells(run: InferenceRun) -> Proposals[None]:
    """Raises Violated.  The second round has costlier candidates."""
    system, shared = run.problem.system, run.shared
    if run.problem.model is None:  # the walks are then poor evidence
        return
    # Small goals go first, because the others often need them as lemmas.
    share = len(variables_in(run.problem.searched, system.definitions)) / max(1, len(system.variables))
    for is_second_round in (False, True):
        pause(share + (Cost.PROOF if is_second_round else Cost.WRITTEN))
        yield from propose_proved_conjuncts(run)
        if shared.wasted.get(CELLS, 0.0) > _MAX_WASTE * run.budget:
            return
        run.on_status("choosing lemmas for fixed constants")
        try:
            with suspend_checkpoints():
                if search := find_search(run):
                    yield from _take_turn(run, search, is_second_round)
        except TOO_LARGE:
            shared.note_waste(CELLS, inf)


def _take_turn(run: InferenceRun, search: SupportSearch, is_second_round: bool) -> Proposals[None]:
    for walks in search.mine.evidence:
        walks.check(run.problem.goal)
    began = get_seconds_spent() - search.preparation
    search.deadline = began + _SECONDS
    with suppress(OutOfTime):
        if not _has_hard_types(run, search):
            supply = Supply.CLAUSES if is_second_round else Supply.NOTHING
            yield from _revise_until_proved(run, search, supply)
        if _has_hard_types(run, search):
            yield from _propose_with_few_types(run, search, is_second_round)
    run.shared.note_waste(CELLS, get_seconds_spent() - search.preparation - began)
    if is_second_round:
        yield from _read_backwards(run, search)


def _read_backwards(run: InferenceRun, search: SupportSearch) -> Proposals[None]:
    seconds, began = _BACKWARDS_SECONDS * max(1, run.budget), get_seconds_spent()
    if run.shared.wasted.get(_BACKWARDS, 0.0) >= 2 * seconds:
        return
    search.deadline = began - search.preparation + seconds
    with suppress(OutOfTime):
        if not _has_hard_types(run, search):
            yield from _revise_until_proved(run, search, Supply.PREDECESSORS)
    run.shared.note_waste(_BACKWARDS, get_seconds_spent() - began)


def _has_hard_types(run: InferenceRun, search: SupportSearch) -> bool:
    """Whether the types of all variables would take the prover longer than any goal, or may be false."""
    if run.shared.typing is not None:
        return False
    system = run.problem.system
    has_partial_functions = any(
        is_builtin(t, "UNION") for t in reached_subterms(search.types.values(), system.own)
    )
    if has_partial_functions or (run.is_large and find_uses(system.next, system)):
        return True
    types = _choose_types(run, search).formula
    return not search.is_allowed(types) or (
        len(system.variables) > _MANY_VARIABLES and not search.holds_with(search.mine.written, types)
    )


def _propose_with_few_types(
    run: InferenceRun, search: SupportSearch, is_second_round: bool
) -> Proposals[None]:
    """Try the goal without types, and with those of its own variables.  Mining has more types."""
    problem, goal, mine = run.problem, run.problem.searched, search.mine
    own = variables_in(goal, problem.system.definitions)
    if goal == problem.typing.formula or len(own) == len(problem.system.variables):
        return
    if is_second_round:  # lemmas seldom do without types, so they are left to mining
        support = search.find_support([goal], run.shared.proved.statements, Supply.NOTHING) or {}
        lemmas = [lemma for lemma in dict.fromkeys(chain(*support.values())) if lemma != goal]
        # Bounds on counts often fit together only because the instance is small.
        run.supporting = [] if any(list_counted_sets(conjunction(lemmas), {})) else lemmas
        return
    if search.has_counterexample(goal):
        return
    yield Proposal(replace(problem, typing=problem.typing.restrict(())), depth=Depth.GLANCE)
    if not run.has_costly_goal:
        domains = yield from prove_domains(run, mine, [goal])
        counted = (s for s in list_counted_sets(goal, problem.system.definitions) if s in [*map(ref, own)])
        lemmas = [*_list_own_types(mine, own), *(Apply(IS_FINITE, (s,)) for s in counted)]
        yield Proposal(replace(problem, typing=domains.typing), [*dict.fromkeys(lemmas)], Depth.BRIEF)


def _list_own_types(mine: Mine, variables: Collection[Symbol]) -> Iterator[Term]:
    """The type of each variable that gets no value from others.  Of the rest, only what is a sequence."""
    for variable in variables:
        root = mine.paths.roots[variable]
        if get_dependencies(mine.system).reach([variable]).issubset(variables):
            yield from root.list_type_facts()[-1:]
        else:
            shapes = (path.shape for path in root.list_descendants() if path.shape)
            yield from (shape for shape in shapes if any(is_builtin(t, "Seq") for t in subterms(shape)))


def _revise_until_proved(run: InferenceRun, search: SupportSearch, supply: Supply) -> Proposals[None]:
    account = _BACKWARDS if supply is Supply.PREDECESSORS else CELLS
    while run.shared.wasted.get(account, 0.0) < _MAX_WASTE * run.budget:
        model, typing = run.shared.proved, run.shared.typing or _choose_types(run, search)
        goals = [run.problem.searched, typing.formula]
        if not search.banned.isdisjoint(goals):
            return
        proved = [*filter(model.find, [typing.formula]), *model.statements]
        if (support := search.find_support(goals, proved, supply)) is None:
            return
        if rejected := (yield from _propose(run, search, typing, support)):
            search.banned.add(rejected)
            run.shared.note_waste(account, _MAX_WASTE / 2)  # the next choice is mostly as hard to prove


def find_search(run: InferenceRun) -> SupportSearch | None:
    """None if the model has no circuit.  Raises one of TOO_LARGE when it finds that out."""
    shared, problem = run.shared, run.problem
    if shared.support is None and problem.typing.missing is None and (mine := run.find_mine()):
        typing = shared.typing or _correct_types(problem.typing, mine).widen(
            problem.system.definitions, below=True
        )
        shared.support = SupportSearch(mine, typing.types)
        shared.support.add_instance()
    return shared.support if shared.support and shared.support.circuits else None


def _correct_types(typing: Typing, mine: Mine) -> Typing:
    """A type that was read from the first states may lack the values of a deep walk."""
    false = (v for v, type_ in typing.types.items() if not mine.is_true(builtin("\\in", ref(v), type_)))
    return typing.with_types({**typing.types, **{v: t for v in false for t in mine.paths.roots[v].types[:1]}})


def _choose_types(run: InferenceRun, search: SupportSearch) -> Typing:
    """Widen each type that needs a lemma.  A goal that depends on its bounds gets them as a lemma."""
    given = _correct_types(run.problem.typing, search.mine)
    natural = given.widen(run.problem.system.definitions).types
    may_grow = get_dependencies(run.problem.system).may_grow  # beyond the numbers of the circuit
    typing = given.with_types({v: natural[v] if may_grow(v) else t for v, t in given.types.items()})
    while True:
        facts = {v: builtin("\\in", ref(v), t) for v, t in typing.types.items() if t != search.types[v]}
        lost = [v for v, fact in facts.items() if search.find_core([typing.formula], fact) is None]
        if not lost:
            return _prefer_written_types(typing, search.mine)
        wider = {v: search.types[v] if typing.types[v] == natural[v] else natural[v] for v in lost}
        typing = typing.with_types({**typing.types, **wider})


def _prefer_written_types(typing: Typing, mine: Mine) -> Typing:
    r"""The user's ``log \in [1..n -> S]`` is easier to prove than our guess that it is a sequence."""
    facts: dict[Term, Term] = {ref(v): builtin("\\in", ref(v), t) for v, t in typing.types.items()}
    written = {
        f.args[0]: f
        for f in mine.written
        if is_builtin(f, "\\in")
        and f.args[0] in facts
        and is_builtin(f.args[1], "[->]")
        and variables_in(f.args[1], mine.system.definitions)
    }
    if not written:
        return typing
    return replace(typing, formula=conjunction([*(facts | written).values(), *typing.frozen]), name="")


def _propose(
    run: InferenceRun, search: SupportSearch, typing: Typing, support: Support
) -> Proposals[Term | None]:
    """Returns the row that the prover has rejected; None if a further instance shows why."""
    goal, wrap = run.problem.searched, run.shared.proved.whole.wrap_predicate
    formulas = [f for f in dict.fromkeys(chain(*support.values())) if f not in (goal, typing.formula)]
    needs: dict[Lemma | None, tuple[Lemma, ...]] = {
        None if row == goal else wrap(row): tuple(wrap(premise) for premise in own if premise != goal)
        for row, own in support.items()
        if own or row != typing.formula
    }
    alone = frozenset(wrap(row) for row, own in support.items() if goal not in own)
    lemmas = LemmaProposal(
        tuple(map(wrap, formulas)), needs, families=_guess_families(search.mine, formulas), without_goal=alone
    )
    proposal = Proposal(
        replace(run.problem, typing=typing), lemmas, Depth.PATIENT, locate=True, restate=add_positions
    )
    if formulas and search.implies([typing.formula, *formulas], goal):
        implication = yield replace(proposal, depth=Depth.BRIEF, aim=Aim.IMPLICATION)
        if implication.holds:
            proposal = replace(proposal, continues=implication.proof)
    feedback = yield proposal
    rows = {feedback.proof.lemmas[wrap(formula)].name: formula for formula in formulas}
    rows[feedback.proof.types.name] = typing.formula
    rejected = rows.get(feedback.failed.conjunct, goal) if feedback.failed else goal
    earlier, run.holding = run.holding, run.holding or feedback.again
    if search.add_instance() and any(search.find_core(own, row) is None for row, own in support.items()):
        run.holding = earlier
        return None
    return rejected


def propose_holding(run: InferenceRun) -> Proposals[None]:
    """Give the solvers more time for an invariant that is inductive for fixed constants."""
    if run.holding is not None:
        pause(Cost.FALLBACK)
        yield replace(run.holding, depth=Depth.THOROUGH)


def _guess_families(mine: Mine, lemmas: Sequence[Term]) -> Mapping[Term, Mapping[str, Term]]:
    """The facts about the quorums that the lemmas mention."""
    terms = set(reached_subterms(lemmas, mine.system.own))
    guesses = guess_family_facts([walks.instance for walks in mine.evidence], lemmas) if lemmas else {}
    return {family: facts for family, facts in guesses.items() if family in terms}
