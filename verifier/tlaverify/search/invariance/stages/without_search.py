"""The sources that learn no clauses: the property alone, and the module's own predicates."""

from collections.abc import Sequence
from contextlib import suppress

from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.engine.turns import Cost, suspend_checkpoints
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.problem import NotSearched, Problem
from tlaverify.induction.problem.types import Typing, extract_typing
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.infer.learn.synthesis import Synthesis
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.invariance.candidates import select_predicates
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals, Wait
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.with_lemmas import propose_learned, propose_search
from tlaverify.search.invariance.stages.without_types import (
    list_finite_sets,
    propose_own_types,
    propose_with_domains,
)


def propose_no_lemmas(run: InferenceRun) -> Proposals[None]:
    """The property with its types alone, which suffices for a third of all properties."""
    shared, system = run.shared, run.problem.system
    problem = run.problem = replace(run.problem, typing=shared.typing or run.problem.typing)
    if run.has_costly_goal:
        return
    # Once a goal has needed a circuit, asking the SAT solver is cheaper than a proof that fails.
    is_doubted = bool(shared.open_types or shared.proved.lemmas) and run.get_small_space().oracles
    if is_doubted and run.has_cti(None):
        return
    if not run.has_open_types:
        glance = yield Proposal(problem, budget=Cost.PLAIN)
        if glance.failed and glance.failed.conjunct == glance.proof.types.name:
            shared.open_types.add(problem.typing.formula)
            # In a large system, this takes many seconds, and most goals do better with fewer types.
            if not run.is_large and find_choices((system.next,), system):
                yield from _propose_finite_types(run)
    if not run.has_open_types or problem.searched == problem.typing.formula:
        return
    if problem.steps:  # an invariant first gets the other sources
        yield from propose_own_types(run)
    elif not run.is_large and list_typed(system, problem.searched) and (mine := run.find_mine()):
        yield from propose_with_domains(run, mine, [], Cost.PLAIN)  # it may have better types than ours


def _propose_finite_types(run: InferenceRun) -> Proposals[None]:
    """A greatest element needs a finite set.  The other sources would weaken the types instead."""
    mine = run.find_mine()
    if mine is None or not (finite := tuple(list_finite_sets(run.problem, mine))):
        return
    problem = replace(run.problem, typing=run.problem.typing.with_facts(finite))
    with suspend_checkpoints():
        feedback = yield Proposal(problem, (), Cost.WRITTEN, Aim.TABLE, locate=True)
    if feedback.holds and feedback.result:
        run.shared.add(feedback.result)
        run.problem = problem
        yield Proposal(problem, budget=Cost.PLAIN)


def propose_proved_conjuncts(run: InferenceRun) -> Proposals[None]:
    """What other goals have proved may imply this one.  That needs no action, so it is the cheapest proof."""
    if run.problem.steps:
        return
    implication = (yield from _derive_from_parts(run)) or (yield from _derive_from_related(run))
    if implication is not None:
        yield replace(implication.again, budget=Cost.WRITTEN, aim=Aim.PROOF, is_reported=True)


def _derive_from_parts(run: InferenceRun) -> Proposals[Feedback | None]:
    """For a goal whose conjuncts were lemmas in the proofs of related goals."""
    problem, model = run.problem, run.shared.proved
    if problem.plain is not None and model.find(problem.goal):
        problem = run.problem = replace(problem, plain=None)
    if whole := model.find(problem.searched):
        return (yield from _derive(run, [whole.name]))
    parts = [model.find(part) for part in all_conjuncts(problem.searched, problem.system.definitions)]
    if not parts or None in parts:
        return None
    return (yield from _derive(run, [part.name for part in parts if part]))


def _derive_from_related(run: InferenceRun) -> Proposals[Feedback | None]:
    """Use the conjuncts about the goal's variables, and only one of them if that suffices."""
    own, read = run.problem.system.find_variables(run.problem.searched), {}
    for name, row in run.shared.proved.rows.items():
        common = own & run.problem.system.find_variables(row.formula)
        is_costly = run.is_large and find_choices((row.formula,), run.problem.system)
        if common and not is_costly and not run.shared.proved.whole.graph.is_consequence(name):
            read[name] = common
    if len(read) == run.implied_by or own != set().union(*read.values()):
        return None
    run.implied_by = len(read)
    if run.has_costly_goal:
        return None
    if (from_all := (yield from _derive(run, list(read)))) is None:
        return None
    for name in read:
        if read[name] == own and (from_one := (yield from _derive(run, [name]))):
            return from_one
    return from_all


def _derive(run: InferenceRun, names: Sequence[str]) -> Proposals[Feedback | None]:
    """Returns None unless these proved rows imply the goal."""
    model = run.shared.proved
    formulas = [model.rows[name].formula for name in names]
    problem = model.use_proved_types(run.problem, names)
    feedback = yield Proposal(problem, formulas, Cost.PLAIN, Aim.IMPLICATION)
    return feedback if feedback.holds else None


def propose_own_predicates(run: InferenceRun) -> Proposals[None]:
    """Those of the module's predicates that seem to form an inductive invariant."""
    yield Wait(Cost.WRITTEN)
    run.on_status("trying the module's own predicates")
    problem, space = run.problem, run.get_small_space()
    if not (predicates := list_true_definitions(space.get_instances(problem))):
        return
    own = next(filter(None, (extract_typing(problem.system, p, "") for p in predicates)), None)
    if own is not None and not problem.typing.name and _is_partial(own, predicates, problem):
        # The predicates state the other types in other words, so there is no circuit.
        yield Wait(Cost.FALLBACK)
        yield from select_predicates(replace(problem, typing=own), predicates)
    elif problem.typing.missing is None:
        with suppress(NotExplored, NotSearched):
            synthesis = Synthesis(problem, space.strategy, space=space, proved=run.shared.proved.lemmas)
            if failure := (yield from propose_learned(run, synthesis)):
                yield from propose_search(run, failure)


def _is_partial(own: Typing, predicates: Sequence[Term], problem: Problem) -> bool:
    """Whether the types are only a part of a predicate, and only for some of the variables."""
    return own.formula not in predicates and 0 < len(own.types) < len(problem.system.variables)
