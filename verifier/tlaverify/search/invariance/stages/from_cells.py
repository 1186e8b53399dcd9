"""Find an invariant that is inductive for fixed constants before the prover sees any of it."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import chain
from math import inf
from typing import Final

from tlaverify.induction.engine.turns import Cost, get_seconds_spent, is_overdue, suspend_checkpoints
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.families import guess_facts_for_lemmas
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.types import TypeChoice
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, conjunction, is_builtin, ref
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.mining.mine import MANY_VARIABLES, Mine, add_positions
from tlaverify.search.infer.mining.oracles import CircuitOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, Support, SupportSearch
from tlaverify.search.infer.mining.types import make_candidates
from tlaverify.search.invariance.proposal import Aim, Proposal, Proposals, Wait
from tlaverify.search.invariance.stages.state import CircuitSupport, InferenceRun
from tlaverify.search.invariance.stages.without_search import propose_proved_conjuncts
from tlaverify.search.invariance.stages.without_types import list_finite_sets, propose_own_types

_SECONDS: Final = 4.0
"""After so many nominal seconds, a goal gets no further proposal."""
_MAX_WASTE: Final = 5.0
"""After so many without a proof, the other goals of the model skip this source."""
_SLICE: Final = 1.0
"""The nominal seconds that a supply gets before the other.  If it has the lemmas, it mostly needs less."""
_ROUNDS: Final = (Cost.WRITTEN, [Supply.NOTHING]), (Cost.PROOF, [Supply.CLAUSES, Supply.PREDECESSORS])
"""The cost of each round, and its supplies.  Only the time of the first one counts for ``_MAX_WASTE``."""
_BACKWARDS: Final = Supply.PREDECESSORS.name
CELLS: Final = "cells"
"""The name of this source."""


def propose_from_cells(run: InferenceRun) -> Proposals[None]:
    """Raises Violated.  The second round has costlier candidates."""
    system, shared = run.problem.system, run.shared
    if run.problem.model is None:  # the walks are then poor evidence
        return
    # Small goals go first, because the others often need them as lemmas.
    share = len(system.find_variables(run.problem.searched)) / max(1, len(system.variables))
    for cost, supplies in _ROUNDS:
        yield Wait(share + cost)
        run.check_walks()
        yield from propose_proved_conjuncts(run)
        if shared.wasted.get(CELLS, 0.0) > _MAX_WASTE * run.budget:
            return
        run.on_status("choosing lemmas for fixed constants")
        try:
            with suspend_checkpoints():
                if search := find_search(run):
                    yield from _take_turn(run, search, supplies)
        except GeneratorExit:  # a proposal has proved the goal
            shared.wasted.pop(CELLS, None)
            raise
        except TOO_LARGE:
            shared.note_waste(CELLS, inf)
        if shared.support is None or shared.wasted.get(CELLS) == inf:
            return  # there is no circuit, so a second round would only hold up the later stages


def _take_turn(run: InferenceRun, search: CircuitSupport, supplies: Sequence[Supply]) -> Proposals[None]:
    """Nothing tells which supply has the lemmas, so the one that has wasted less gets the next slice."""
    for walks in search.mine.evidence:
        walks.check(run.problem.goal)
    wasted, spent = run.shared.wasted, dict.fromkeys(supplies, 0.0)
    limits = dict.fromkeys(supplies, _SECONDS)
    # There is always another predecessor, so all goals together may waste only one turn on them.
    limits[Supply.PREDECESSORS] = _SECONDS * max(1, run.budget) - wasted.get(_BACKWARDS, 0.0)
    while not is_overdue() and (active := [one for one in supplies if spent[one] < limits[one]]):
        supply = min(active, key=lambda one: wasted.get(one.name, 0.0))
        began, left = get_seconds_spent() - search.preparation, limits[supply] - spent[supply]
        # The slices grow, because each begins with the rows of the one before.
        search.deadline = began + (min(left, max(_SLICE, spent[supply])) if active[1:] else left)
        earlier = wasted.pop(supply.name, 0.0)  # a proof ends this generator, and so clears the account
        with suppress(OutOfTime):
            if not _has_hard_types(run, search):
                yield from _revise_until_proved(run, search, supply)
            if _has_hard_types(run, search):
                yield from _propose_without_hard_types(run, search, supply)
            limits[supply] = 0
        seconds = get_seconds_spent() - search.preparation - began
        spent[supply] += seconds
        run.shared.note_waste(supply.name, earlier + seconds)
    run.shared.note_waste(CELLS, spent[supplies[0]])


def _propose_without_hard_types(run: InferenceRun, search: CircuitSupport, supply: Supply) -> Proposals[None]:
    """The circuit assumes all types, but a proof mostly needs only those of the variables in its rows."""
    goal = run.problem.searched
    if supply is Supply.NOTHING and _needs_no_lemma(run, search):
        yield from propose_own_types(run)
    # Without types, a failure of the prover costs more than the circuits of the other instances.
    while support := search.find_support([goal], run.shared.proved.statements, supply):
        if not (lemmas := search.list_rows([goal], support)[1:]):
            return
        usable = len(search.oracle.circuits)
        try:
            if _fails_in_further_instance(search, support):
                continue
        except TOO_LARGE:  # the test is optional, and the other goals still need the first circuits
            del search.oracle.circuits[usable:]
        yield from propose_own_types(run, lemmas, may_read_all=supply is not Supply.NOTHING)
        return


def _fails_in_further_instance(search: CircuitSupport, support: Support) -> bool:
    """Make the oracle stricter until it shows that the lemmas have sufficed by chance."""
    while search.oracle.tighten():  # the next instance may still have the same switches
        if any(search.find_core(own, row) is None for row, own in support.items()):
            return True
    return False


def _has_hard_types(run: InferenceRun, search: CircuitSupport) -> bool:
    """Whether the types of all variables would take the prover longer than any goal, or may be false."""
    if run.shared.typing is not None:
        return False
    system = run.problem.system
    parts = reached_subterms(search.oracle.types.values(), system.own)
    has_partial_functions = any(is_builtin(t, "UNION") for t in parts)
    if has_partial_functions or (run.is_large and find_uses(system.next, system)):
        return True
    types = _choose_types(run, search).formula
    if not search.is_allowed(types):
        return True
    written = filter(search.admit, search.mine.written)
    return len(system.variables) > MANY_VARIABLES and search.find_core([*written], types) is None


def _needs_no_lemma(run: InferenceRun, search: CircuitSupport) -> bool:
    """Whether the goal has no counterexample, or only one whose step has no value."""
    goal = run.problem.searched
    return not search.mine.can_break(goal, search.oracle.find_counterexamples([], goal))


def _revise_until_proved(run: InferenceRun, search: CircuitSupport, supply: Supply) -> Proposals[None]:
    account = _BACKWARDS if supply is Supply.PREDECESSORS else CELLS
    while run.shared.wasted.get(account, 0.0) < _MAX_WASTE * run.budget:
        model, typing = run.shared.proved, run.shared.typing or _choose_types(run, search)
        goals = [*run.list_rows(run.problem.searched), typing.formula]
        if not search.banned.isdisjoint([run.problem.searched, *goals]):
            return
        proved = list(dict.fromkeys([*filter(model.find, goals), *model.statements]))
        if (support := search.find_support(goals, proved, supply)) is None:
            return
        if rejected := (yield from _propose(run, search, typing, support)):
            search.banned.add(rejected)
            run.shared.note_waste(account, _MAX_WASTE / 2)  # the next choice is mostly as hard to prove


def find_search(run: InferenceRun) -> CircuitSupport | None:
    """None if the model has no circuit.  Raises one of TOO_LARGE when it finds that out."""
    shared, problem = run.shared, run.problem
    if shared.support is None and problem.typing.missing is None and (mine := run.find_mine()):
        typing = shared.typing or _begin_choice(run, mine).read(problem.typing, problem.system)
        typing = typing if shared.typing else typing.widen(problem.system.definitions, below=True)
        shared.support = SupportSearch(mine, CircuitOracle(mine, typing.types))
        shared.support.oracle.add_instance()
    return shared.support if shared.support and shared.support.oracle.circuits else None


def _begin_choice(run: InferenceRun, mine: Mine) -> TypeChoice:
    """A type that was read from the first states may lack the values of a deep walk."""
    given = run.problem.typing
    choice = TypeChoice.begin_with(given, make_candidates(mine, given.plain))
    while false := [formula for formula in choice.formulas if not mine.is_true(formula)]:
        choice.replace_false(false)
    return choice


def _choose_types(run: InferenceRun, search: CircuitSupport) -> Typing:
    """Widen each type that needs a lemma.  A goal that depends on its bounds gets them as a lemma."""
    system, choice = run.problem.system, _begin_choice(run, search.mine)
    choice.replace_intervals(system)
    while True:
        typing, widest = choice.read(run.problem.typing, system), search.oracle.types
        narrow = (f.formula for f in choice.facts if typing.types[f.variable] != widest[f.variable])
        if not (lost := [fact for fact in narrow if search.find_core([typing.formula], fact) is None]):
            return _prefer_written_types(typing, search.mine)
        choice.replace_false(lost)


def _prefer_written_types(typing: Typing, mine: Mine) -> Typing:
    r"""The user's ``log \in [1..n -> S]`` is easier to prove than our guess that it is a sequence."""
    facts: dict[Term, Term] = {ref(v): builtin("\\in", ref(v), t) for v, t in typing.types.items()}
    functions = (f for f in mine.written if is_builtin(f, "\\in") and is_builtin(f.args[1], "[->]"))
    written = {
        f.args[0]: f for f in functions if f.args[0] in facts and mine.system.find_variables(f.args[1])
    }
    if not written:
        return typing
    return replace(typing, formula=conjunction([*(facts | written).values(), *typing.facts]), name="")


def _propose(
    run: InferenceRun, search: CircuitSupport, typing: Typing, support: Support
) -> Proposals[Term | None]:
    """Returns the row that the prover has rejected; None if a further instance shows why."""
    goal, wrap = run.problem.searched, run.shared.proved.whole.wrap_predicate
    used = dict.fromkeys(chain(run.list_rows(goal), *support.values()))
    formulas = [formula for formula in used if formula not in (goal, typing.formula)]
    needs: dict[Lemma | None, tuple[Lemma, ...]] = {
        None if row == goal else wrap(row): tuple(wrap(premise) for premise in own if premise != goal)
        for row, own in support.items()
        if own or row != typing.formula
    }
    alone = frozenset(wrap(row) for row, own in support.items() if goal not in own)
    families = guess_facts_for_lemmas([walks.instance for walks in search.mine.evidence], formulas)
    lemmas = LemmaProposal(tuple(map(wrap, formulas)), needs, families=families, without_goal=alone)
    proposal = Proposal(
        replace(run.problem, typing=typing), lemmas, Cost.PROOF, locate=True, restate=add_positions
    )
    if formulas and search.oracle.implies([typing.formula, *formulas], goal):
        implication = yield replace(proposal, budget=Cost.WRITTEN, aim=Aim.IMPLICATION)
        if implication.holds:
            proposal = replace(proposal, continues=implication.proof)
    feedback = yield proposal
    rows = {feedback.proof.lemmas[wrap(formula)].name: formula for formula in formulas}
    rows[feedback.proof.types.name] = typing.formula
    rejected = rows.get(feedback.failed.conjunct, goal) if feedback.failed else goal
    if rejected == goal and (finite := list_finite_sets(run.problem, search.mine)):
        yield Proposal(proposal.problem, [*dict.fromkeys([*formulas, *finite])], Cost.PROOF, locate=True)
    earlier, run.holding = run.holding, run.holding or feedback.again
    if _fails_in_further_instance(search, support):
        run.holding = earlier
        return None
    if run.add_refuting_instance(feedback, search.mine):
        run.holding = earlier
        search.oracle.add_instance()
        return None
    return rejected


def propose_holding(run: InferenceRun) -> Proposals[None]:
    """Give the solvers more time for an invariant that is inductive for fixed constants."""
    if run.holding is not None:
        yield Wait(Cost.FALLBACK)
        yield replace(run.holding, budget=Cost.FALLBACK)
